/**
 * What a rewritten text calls while it runs (rewrite.ts). Loops and calls are counted, and the line is kept here and not
 * read from a stack: so a slip is the same one, in the same line, in every engine and every time.
 */
import { nearest } from '../base/nearest.ts';
import type { CodeSlip } from '../trace/code.ts';
import { chargeCopy, chargeValue, MEMORY_LIMIT_MB, resetAllocation } from './allocation.ts';
import { isFrozenBuiltIn } from './frozenBuiltIns.ts';

/** Hosts take `slip` into the event. */
export class Slipped extends Error {
  override readonly name = 'Slipped';
  readonly slip: CodeSlip;

  constructor(slip: CodeSlip) {
    super(slip.line === null ? 'a mistake in its code' : `a mistake in line ${slip.line} of its code`);
    this.slip = slip;
  }
}

type WithoutLine<Slip> = Slip extends unknown ? Omit<Slip, 'line'> : never;
export type UnplacedSlip = WithoutLine<CodeSlip>;

/** A place in the text that a guard stands at. */
export interface GuardSite {
  readonly line: number;
  /** What is written there, or a function's name. */
  readonly text: string;
  /** What is asked of it; of a comparison, the operator. */
  readonly field: string | null;
  /** The field of the node that is changed there, as far as the text shows. */
  readonly changes: string | null;
  /** What goes wrong whenever the code gets there. */
  readonly slip: CodeSlip | null;
  /** When a loop began, and when it last went round or a field was changed, on `guard.clock`. */
  beganAt: number;
  at: number;
}

/** Calls inside calls. Every engine's stack holds more. */
const DEPTH_MAX = 2000;

export const guard = {
  line: 0,
  depth: 0,
  /** Counts rounds, calls and changes, for ever. */
  clock: 0,
  beganAt: 0,
  endsAt: 0,
  /** The text's top level runs. */
  loading: false,
  sites: [] as readonly GuardSite[],
  /** What the text has made while it was loading. */
  kept: [] as unknown[],
  /** It counts even if the code catches it. */
  slipped: null as Slipped | null,
  thrown: null as unknown,
  thrownAt: 0,
};

/** Stops the code that runs. */
export function slip(what: UnplacedSlip, line: number | null = guard.line || null): never {
  guard.slipped ??= new Slipped({ ...what, line });
  guard.endsAt = -1;
  throw guard.slipped;
}

/** Begins the work on one input, which may take `budget` rounds and calls. */
export function beginGuarding(sites: readonly GuardSite[], budget: number, logLength = 0): void {
  resetAllocation(logLength);
  guard.sites = sites;
  guard.line = 0;
  guard.depth = 0;
  guard.beganAt = guard.clock;
  guard.endsAt = guard.clock + budget;
  guard.slipped = null;
  guard.thrown = null;
}

/** Calls a function of the text. @throws Slipped, and nothing else */
export function guarded<Result>(call: (...args: never[]) => Result, ...args: unknown[]): Result {
  let result: Result;
  try {
    result = call(...(args as never[]));
  } catch (error) {
    throw guard.slipped ?? slippedOf(error);
  }
  if (guard.slipped !== null) throw guard.slipped;
  return result;
}

function slippedOf(error: unknown): Slipped {
  if (error instanceof Slipped) return error;
  const line = (guard.thrown === error ? guard.thrownAt : guard.line) || null;
  const says = error instanceof Error ? error.message : typeof error === 'string' ? error : described(error);
  const early = error instanceof ReferenceError ? /['`](\w+)'.* before initialization/.exec(says) : null;
  if (early !== null) return new Slipped({ kind: 'tooEarly', name: early[1] ?? '', line });
  if (/call stack|too much recursion/i.test(says)) return new Slipped({ kind: 'endlessRecursion', name: null, line });
  if (error instanceof TypeError && /read.?only|not extensible|non-configurable|unable to delete/i.test(says)) {
    return new Slipped({ kind: 'stateOutside', name: null, line });
  }
  return new Slipped({ kind: 'threw', says: cut(says.replace(/\$\$\w+(\([^)]*\))?/g, '…'), 200), line });
}

/** The line that changed this field of the node last, in the work at hand; null: none is known to have. */
export function lineOfChange(field: string): number | null {
  let last: GuardSite | null = null;
  for (const site of guard.sites) if (site.changes === field && site.at > (last?.at ?? guard.beganAt)) last = site;
  return last?.line ?? null;
}

/** Of nested loops the endless one has gone round in the second half of the budget, and began in the first. */
function exhausted(at: GuardSite): never {
  if (guard.slipped !== null) throw guard.slipped;
  const budget = guard.endsAt - guard.beganAt;
  const half = guard.beganAt + budget / 2;
  const loops = guard.sites.filter((site) => site.beganAt > guard.beganAt && site.beganAt < half && site.at > half);
  const loop = loops.sort((a, b) => b.at - a.at)[0];
  if (loop === undefined && guard.depth > 10) slip({ kind: 'endlessRecursion', name: at.text || null }, at.line);
  return slip({ kind: 'endlessLoop', rounds: budget }, (loop ?? at).line);
}

/** What was frozen when the text was loaded, by its name there. */
export const outsideNames = new WeakMap<object, string>();

function has(value: unknown, { line, text, field }: GuardSite): unknown {
  if (value === undefined || value === null) throw new Slipped({ kind: 'noValue', text, value: String(value), field, line });
  return value;
}

function mayChange(value: unknown, site: GuardSite): void {
  site.at = guard.clock += 1;
  if (typeof value !== 'function' && typeof value !== 'object') return;
  if (Object.isExtensible(value) || !Object.isFrozen(value)) return;
  if (isFrozenBuiltIn(value as object)) slip({ kind: 'changesBuiltIn', name: site.text }, site.line);
  const name = outsideNames.get(value as object);
  slip(name === undefined ? { kind: 'changedEntry', text: site.text } : { kind: 'stateOutside', name: name || site.text }, site.line);
}

export function outOfMemory(line?: number | null): never {
  return slip({ kind: 'outOfMemory', megabytes: MEMORY_LIMIT_MB }, line);
}

function namesOf(value: unknown): string[] {
  const names: string[] = [];
  for (let at: unknown = Object(value); at !== null && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    names.push(...Object.getOwnPropertyNames(at));
  }
  return names.sort();
}

/** Each is known to the rewritten text as `$$` and its name. */
export const guards = {
  /** A function begins; gives the line that it was called from. */
  enter(site: GuardSite): number {
    const from = guard.line;
    guard.depth += 1;
    if (guard.depth > DEPTH_MAX) slip({ kind: 'endlessRecursion', name: site.text || null });
    guard.clock += 1;
    if (guard.clock > guard.endsAt) exhausted(site);
    guard.line = site.line;
    return from;
  },
  leave(from: number): void {
    guard.depth -= 1;
    guard.line = from;
  },
  /** The first function that an error passes knows its line. */
  passing(error: unknown): unknown {
    if (guard.thrown !== error) {
      guard.thrown = error;
      guard.thrownAt = guard.line;
    }
    return error;
  },
  /** A call in a later line of a statement has returned. */
  back(value: unknown, line: number): unknown {
    guard.line = line;
    return value;
  },
  loop(site: GuardSite): void {
    site.beganAt = guard.clock += 1;
  },
  round(site: GuardSite): void {
    site.at = guard.clock += 1;
    if (guard.clock > guard.endsAt) exhausted(site);
  },
  has,
  /** A method of `value` is called. */
  can(value: unknown, site: GuardSite): unknown {
    const field = site.field ?? '';
    if (typeof (has(value, site) as Record<string, unknown>)[field] === 'function') return value;
    const near = nearest(field, namesOf(value));
    throw new Slipped({ kind: 'notAFunction', text: `${site.text}.${field}`, near: near === field ? null : near, line: site.line });
  },
  /** A method such as push or add is called. */
  alters(value: unknown, site: GuardSite): unknown {
    guards.can(value, site);
    if (Array.isArray(value) || value instanceof Set || value instanceof Map || value instanceof WeakMap || value instanceof WeakSet) {
      mayChange(value, site);
    }
    // A list that was made long by its `length` takes its memory when it's filled.
    return guards.made(value);
  },
  /** `new` or a call has returned `value`. */
  made(value: unknown): unknown {
    return chargeValue(value) ? value : outOfMemory();
  },
  /** The items of `value` are about to be copied into a list. */
  copied(value: unknown): unknown {
    return chargeCopy(value) ? value : outOfMemory();
  },
  /** A field of `value` is assigned to, or deleted. */
  to(value: unknown, site: GuardSite): unknown {
    mayChange(has(value, site), site);
    return value;
  },
  each(value: unknown, { line, text }: GuardSite): unknown {
    if (typeof (value as Iterable<unknown> | null | undefined)?.[Symbol.iterator] === 'function') return value;
    throw new Slipped({ kind: 'notAList', text, value: described(value), line });
  },
  /** A variable of an outer function is assigned to; `early`: that function ran while the text was loading. */
  outer(early: boolean, { line, text }: GuardSite): void {
    if (early && !guard.loading) slip({ kind: 'stateOutside', name: text }, line);
  },
  keep(value: unknown): unknown {
    if (guard.loading) guard.kept.push(value);
    return value;
  },
  fail(site: GuardSite): never {
    return slip(site.slip as CodeSlip, site.line);
  },
};

export function cut(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most - 1)}…` : text;
}

/** A value as code would write it, in short. */
export function described(value: unknown, depth = 0): string {
  if (typeof value === 'string') return `'${cut(value, 40)}'`;
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth > 1) return '…';
  const list = (items: readonly string[]): string => [...items.slice(0, 5), ...(items.length > 5 ? ['…'] : [])].join(', ');
  const items = (values: Iterable<unknown>): string => list([...values].slice(0, 6).map((item) => described(item, depth + 1)));
  if (Array.isArray(value)) return `[${items(value.slice(0, 6))}]`;
  if (value instanceof Set) return `{${items(value)}}`;
  const fields = value instanceof Map ? [...(value as Map<unknown, unknown>)] : Object.entries(value);
  if (fields.length === 0) return '{}';
  return `{ ${list(fields.slice(0, 6).map(([key, item]) => `${String(key)}: ${described(item, depth + 1)}`))} }`;
}
