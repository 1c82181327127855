/**
 * Implements the runtime checks that instrumented user code calls (see instrument.ts). They stop endless loops, runaway recursion
 * and excessive allocation, and turn JavaScript errors into diagnostics with a line number.
 *
 * Loops and calls are counted instead of timed, and the current line is tracked in a variable instead of being read from a stack
 * trace. The same mistake therefore gives the same diagnostic on the same line in every JavaScript engine and every replay.
 */
import { nearest } from '../base/nearest.ts';
import type { CodeSlip } from '../trace/code.ts';
import { chargeCopy, chargeValue, MEMORY_LIMIT_MB, resetAllocation } from './allocation.ts';
import { isFrozenBuiltIn } from './frozenBuiltIns.ts';

/** An error in user code. Its `slip` field holds the diagnostic, which hosts copy into the trace event. */
export class Slipped extends Error {
  override readonly name = 'Slipped';
  readonly slip: CodeSlip;

  constructor(slip: CodeSlip) {
    super(slip.line === null ? 'a mistake in its code' : `a mistake in line ${slip.line} of its code`);
    this.slip = slip;
  }
}

type WithoutLine<Slip> = Slip extends unknown ? Omit<Slip, 'line'> : never;
/** A diagnostic whose line number is yet to be added. */
export type UnplacedSlip = WithoutLine<CodeSlip>;

/** A place in the user's source at which the instrumenter inserted a runtime check. */
export interface GuardSite {
  readonly line: number;
  /** The source of the checked expression, or the name of the function that starts here. */
  readonly text: string;
  /** The property that is accessed on the expression. Null if there is none or it is computed. */
  readonly field: string | null;
  /** The field of the node that this code modifies, as far as the syntax shows. */
  readonly changes: string | null;
  /** The diagnostic to throw whenever execution reaches this site, such as for an undefined variable. */
  readonly slip: CodeSlip | null;
  /** For a loop, the value of `runtimeState.clock` when it was last entered. */
  beganAt: number;
  /** The value of `runtimeState.clock` at the loop's latest iteration, or at the latest modification made here. */
  at: number;
}

/** The maximum call depth. It is lower than the stack limit of every JavaScript engine. */
const DEPTH_MAX = 2000;

/**
 * The mutable state of the runtime checks on this thread. Instrumented code sees it as `$$`, and generated source refers to
 * `line` and `loading` by name.
 */
export const guard = {
  line: 0,
  depth: 0,
  /** A logical clock that ticks for every loop iteration, call and modification. It is never reset. */
  clock: 0,
  beganAt: 0,
  /** The clock value at which the current budget runs out. */
  endsAt: 0,
  /** True while the top level of a source is running. */
  loading: false,
  sites: [] as readonly GuardSite[],
  /** Objects that functions created while the top level was running. They are frozen afterwards, since a closure may still hold them. */
  kept: [] as unknown[],
  /** The first error that a check threw. It is reported even if user code catches it. */
  slipped: null as Slipped | null,
  /** The exception that is propagating through user functions, if any. */
  thrown: null as unknown,
  thrownAt: 0,
};

/**
 * Stops the running user code by throwing a `UserCodeError`, by default for the current line. If user code catches it, the next
 * loop iteration or call throws it again.
 */
export function slip(what: UnplacedSlip, line: number | null = guard.line || null): never {
  guard.slipped ??= new Slipped({ ...what, line });
  guard.endsAt = -1;
  throw guard.slipped;
}

/**
 * Resets the runtime checks before user code handles one input. `budget` is the number of loop iterations, calls and
 * modifications that it may perform.
 */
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

/**
 * Calls a function of the user's code, and converts any exception into a diagnostic with a line number.
 * @throws UserCodeError, and nothing else
 */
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

/** Returns the line that last modified this field of the node while handling the current input, or null if none is known. */
export function lineOfChange(field: string): number | null {
  let last: GuardSite | null = null;
  for (const site of guard.sites) if (site.changes === field && site.at > (last?.at ?? guard.beganAt)) last = site;
  return last?.line ?? null;
}

/**
 * Throws the diagnostic for an exhausted budget. Among nested loops it blames one that was entered in the first half of the
 * budget and was still iterating in the second, because inner loops that terminate keep being re-entered.
 */
function exhausted(at: GuardSite): never {
  if (guard.slipped !== null) throw guard.slipped;
  const budget = guard.endsAt - guard.beganAt;
  const half = guard.beganAt + budget / 2;
  const loops = guard.sites.filter((site) => site.beganAt > guard.beganAt && site.beganAt < half && site.at > half);
  const loop = loops.sort((a, b) => b.at - a.at)[0];
  if (loop === undefined && guard.depth > 10) slip({ kind: 'endlessRecursion', name: at.text || null }, at.line);
  return slip({ kind: 'endlessLoop', rounds: budget }, (loop ?? at).line);
}

/**
 * Maps each object that was frozen when its source was loaded to its path from the top level, such as `cache.items`, for
 * diagnostics. The path is empty if the object has no name.
 */
export const outsideNames = new WeakMap<object, string>();

/** Returns `value`, or throws a diagnostic if it is null or undefined. Generated source calls it as `$$has`. */
function has(value: unknown, { line, text, field }: GuardSite): unknown {
  if (value === undefined || value === null) throw new Slipped({ kind: 'noValue', text, value: String(value), field, line });
  return value;
}

/** Records a modification at `site`, and throws if `value` is frozen: a built-in, top-level state or a log entry. */
function mayChange(value: unknown, site: GuardSite): void {
  site.at = guard.clock += 1;
  if (typeof value !== 'function' && typeof value !== 'object') return;
  if (Object.isExtensible(value) || !Object.isFrozen(value)) return;
  if (isFrozenBuiltIn(value as object)) slip({ kind: 'changesBuiltIn', name: site.text }, site.line);
  const name = outsideNames.get(value as object);
  slip(name === undefined ? { kind: 'changedEntry', text: site.text } : { kind: 'stateOutside', name: name || site.text }, site.line);
}

/** Stops the running user code because it exceeded the memory limit. */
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

/**
 * The checks that instrumented code calls. Generated source refers to each one as `$$` plus its key, such as `$$enter`, so the
 * keys must match the strings in instrument.ts.
 */
export const guards = {
  /** Runs when a function is entered. Checks the call depth and the budget, and returns the caller's line for `leave`. */
  enter(site: GuardSite): number {
    const from = guard.line;
    guard.depth += 1;
    if (guard.depth > DEPTH_MAX) slip({ kind: 'endlessRecursion', name: site.text || null });
    guard.clock += 1;
    if (guard.clock > guard.endsAt) exhausted(site);
    guard.line = site.line;
    return from;
  },
  /** Runs when a function exits, and restores the caller's line. */
  leave(from: number): void {
    guard.depth -= 1;
    guard.line = from;
  },
  /** Runs when an exception leaves a function. The innermost function records the line that threw it. */
  passing(error: unknown): unknown {
    if (guard.thrown !== error) {
      guard.thrown = error;
      guard.thrownAt = guard.line;
    }
    return error;
  },
  /** Restores the statement's line after a call on a later line of the same statement has returned. */
  back(value: unknown, line: number): unknown {
    guard.line = line;
    return value;
  },
  /** Runs once before a loop starts. */
  loop(site: GuardSite): void {
    site.beganAt = guard.clock += 1;
  },
  /** Runs at the start of each loop iteration, and checks the budget. */
  round(site: GuardSite): void {
    site.at = guard.clock += 1;
    if (guard.clock > guard.endsAt) exhausted(site);
  },
  has,
  /** Runs before a method of `value` is called. Throws if there is no such method, and suggests a similar name. */
  can(value: unknown, site: GuardSite): unknown {
    const field = site.field ?? '';
    if (typeof (has(value, site) as Record<string, unknown>)[field] === 'function') return value;
    const near = nearest(field, namesOf(value));
    throw new Slipped({ kind: 'notAFunction', text: `${site.text}.${field}`, near: near === field ? null : near, line: site.line });
  },
  /** Runs before a mutating method such as `push` or `add` is called. Also throws if the collection is frozen. */
  alters(value: unknown, site: GuardSite): unknown {
    guards.can(value, site);
    if (Array.isArray(value) || value instanceof Set || value instanceof Map || value instanceof WeakMap || value instanceof WeakSet) {
      mayChange(value, site);
    }
    // An array that was enlarged by setting its `length` allocates its memory when it is filled, so it is charged here.
    return guards.made(value);
  },
  /** Charges the result of `new` or of a call to the allocation budget. */
  made(value: unknown): unknown {
    return chargeValue(value) ? value : outOfMemory();
  },
  /** Charges the allocation budget before the items of `value` are copied into an array. */
  copied(value: unknown): unknown {
    return chargeCopy(value) ? value : outOfMemory();
  },
  /** Runs before a property of `value` is assigned or deleted. Throws if `value` is null, undefined or frozen. */
  to(value: unknown, site: GuardSite): unknown {
    mayChange(has(value, site), site);
    return value;
  },
  /** Runs before `value` is iterated over. Throws if it isn't iterable. */
  each(value: unknown, { line, text }: GuardSite): unknown {
    if (typeof (value as Iterable<unknown> | null | undefined)?.[Symbol.iterator] === 'function') return value;
    throw new Slipped({ kind: 'notAList', text, value: described(value), line });
  },
  /**
   * Runs before a variable of an enclosing function is assigned. `early` is true if that function ran during loading; its
   * variables are then shared by all nodes and must not change afterwards.
   */
  outer(early: boolean, { line, text }: GuardSite): void {
    if (early && !guard.loading) slip({ kind: 'stateOutside', name: text }, line);
  },
  /** Records an object that a function assigns to a local variable during loading, so that it is frozen with the top level. */
  keep(value: unknown): unknown {
    if (guard.loading) guard.kept.push(value);
    return value;
  },
  /** Throws the diagnostic that the instrumenter prepared for this site. */
  fail(site: GuardSite): never {
    return slip(site.slip as CodeSlip, site.line);
  },
};

/** Shortens `text` to at most `maxLength` characters, ending in an ellipsis if anything was removed. */
export function cut(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most - 1)}…` : text;
}

/** Formats a value as a short JavaScript literal for a diagnostic. Long strings, long collections and deep nesting are abbreviated. */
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
