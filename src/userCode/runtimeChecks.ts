/**
 * Implements the runtime checks that instrumented user code calls (see instrument.ts). They stop endless loops, runaway recursion
 * and excessive allocation, and turn JavaScript errors into diagnostics with a line number.
 *
 * Loops and calls are counted instead of timed, and the current line is tracked in a variable instead of being read from a stack
 * trace. The same mistake therefore gives the same diagnostic on the same line in every JavaScript engine and every replay.
 */
import { findClosestSpelling } from '../base/spelling.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { chargeArrayCopyAllocation, chargeAllocationBudget, MEMORY_LIMIT_MB, resetAllocationBudget } from './allocation.ts';
import { isFrozenBuiltIn } from './frozenBuiltIns.ts';
import { truncateText, formatAsJsLiteral } from './describeValue.ts';

/** An error in user code. Its `slip` field holds the details to show to the user, which are copied into the run's event. */
export class UserCodeError extends Error {
  override readonly name = 'UserCodeError';
  readonly slip: Diagnostic;

  constructor(slip: Diagnostic) {
    super(slip.line === null ? 'a mistake in its code' : `a mistake in line ${slip.line} of its code`);
    this.slip = slip;
  }
}

type WithoutLine<Slip> = Slip extends unknown ? Omit<Slip, 'line'> : never;
/** A diagnostic whose line number is yet to be added. */
export type DiagnosticWithoutLine = WithoutLine<Diagnostic>;

/** A place in the user's source at which the instrumenter inserted a runtime check. */
export interface RuntimeCheckSite {
  readonly line: number;
  /** The source of the checked expression, or the name of the function that starts here. */
  readonly text: string;
  /** The property that is accessed on the expression. Null if there is none or it is computed. */
  readonly field: string | null;
  /** The field of the node that this code modifies, as far as the syntax shows. */
  readonly modifiedField: string | null;
  /** The diagnostic to throw whenever execution reaches this site, such as for an undefined variable. */
  readonly slip: Diagnostic | null;
  /** For a loop, the value of `runtimeCheckState.clock` when it was last entered. */
  beganAt: number;
  /** The value of `runtimeCheckState.clock` at the loop's latest iteration, or at the latest modification made here. */
  lastActiveAt: number;
}

/** The maximum call depth. It is lower than the stack limit of every JavaScript engine. */
const MAX_CALL_DEPTH = 2000;

/**
 * The mutable state of the checks that guard user code while it runs on this thread. The instrumented user code sees this object
 * as `$$`, and generated source refers to its fields `line` and `loading` by name.
 */
export const runtimeCheckState = {
  line: 0,
  depth: 0,
  /** A logical clock that ticks for every loop iteration, call and modification. It is never reset. */
  clock: 0,
  beganAt: 0,
  /** The clock value at which the current budget runs out. */
  endsAt: 0,
  /** True while the top level of a source is running. */
  loading: false,
  sites: [] as readonly RuntimeCheckSite[],
  /** The values of functions' variables while the top level was running, and all that it created. freezeTopLevel.ts freezes both. */
  keptWhileLoading: [] as { value: unknown; line: number }[],
  createdWhileLoading: [] as unknown[],
  /** The first error that a check threw. It is reported even if user code catches it. */
  firstError: null as UserCodeError | null,
  /** The exception that is propagating through user functions, if any. */
  thrown: null as unknown,
  thrownAtLine: 0,
};

/**
 * Stops the running user code by throwing a `UserCodeError`, by default for the current line. If user code catches it, the next
 * loop iteration or call throws it again.
 */
export function throwDiagnostic(diagnostic: DiagnosticWithoutLine, line: number | null = runtimeCheckState.line || null): never {
  runtimeCheckState.firstError ??= new UserCodeError({ ...diagnostic, line });
  runtimeCheckState.endsAt = -1;
  throw runtimeCheckState.firstError;
}

/** The regular expressions that a source's top level created, by the source's sites. A search mustn't continue where another input's ended. */
export const topLevelRegExps = new WeakMap<readonly RuntimeCheckSite[], readonly RegExp[]>();

/** The methods that change a Map, a Set or their weak kinds. */
export const MUTATING_COLLECTION_METHODS = 'add set delete clear getOrInsert getOrInsertComputed'.split(' ');

/**
 * Resets the runtime checks before user code handles one input. `budget` is the number of loop iterations, calls and
 * modifications that it may perform.
 */
export function resetRuntimeChecks(sites: readonly RuntimeCheckSite[], budget: number, logLength = 0): void {
  resetAllocationBudget(logLength);
  for (const regExp of topLevelRegExps.get(sites) ?? []) Reflect.set(regExp, 'lastIndex', 0);
  runtimeCheckState.sites = sites;
  runtimeCheckState.line = 0;
  runtimeCheckState.depth = 0;
  runtimeCheckState.beganAt = runtimeCheckState.clock;
  runtimeCheckState.endsAt = runtimeCheckState.clock + budget;
  runtimeCheckState.firstError = null;
  runtimeCheckState.thrown = null;
}

/**
 * Calls a function of the user's code, and converts any exception into a diagnostic with a line number. The call shares its budget
 * and its first error with all calls since `resetRuntimeChecks`.
 * @throws UserCodeError, and nothing else
 */
export function callUserCode<Result>(call: (...args: never[]) => Result, ...args: unknown[]): Result {
  let result: Result;
  try {
    result = call(...(args as never[]));
  } catch (error) {
    throw runtimeCheckState.firstError ?? toUserCodeError(error);
  }
  if (runtimeCheckState.firstError !== null) throw runtimeCheckState.firstError;
  return result;
}

function toUserCodeError(error: unknown): UserCodeError {
  if (error instanceof UserCodeError) return error;
  const line = (runtimeCheckState.thrown === error ? runtimeCheckState.thrownAtLine : runtimeCheckState.line) || null;
  const says = error instanceof Error ? error.message : typeof error === 'string' ? error : formatAsJsLiteral(error);
  const early = error instanceof ReferenceError ? /['`](\w+)'.* before initialization/.exec(says) : null;
  if (early !== null) return new UserCodeError({ kind: 'tooEarly', name: early[1] ?? '', line });
  if (/call stack|too much recursion/i.test(says)) return new UserCodeError({ kind: 'endlessRecursion', name: null, line });
  if (error instanceof TypeError && /read.?only|not extensible|(non-|un)configurable|redefine|unable to delete/i.test(says)) {
    return new UserCodeError({ kind: 'stateOutside', name: null, line });
  }
  return new UserCodeError({ kind: 'threw', says: truncateText(says.replace(/\$\$\w+(\([^)]*\))?/g, '…'), 200), line });
}

/** Returns the line of user code that last modified this field of the node while handling the current input, or null if none is known. */
export function lastLineThatModified(field: string): number | null {
  let last: RuntimeCheckSite | null = null;
  for (const site of runtimeCheckState.sites)
    if (site.modifiedField === field && site.lastActiveAt > (last?.lastActiveAt ?? runtimeCheckState.beganAt)) last = site;
  return last?.line ?? null;
}

/**
 * Throws the diagnostic for an exhausted budget. Among nested loops it blames one that was entered in the first half of the
 * budget and was still iterating in the second, because inner loops that terminate keep being re-entered.
 */
function throwBudgetExhausted(at: RuntimeCheckSite): never {
  if (runtimeCheckState.firstError !== null) throw runtimeCheckState.firstError;
  const budget = runtimeCheckState.endsAt - runtimeCheckState.beganAt;
  const half = runtimeCheckState.beganAt + budget / 2;
  const loops = runtimeCheckState.sites.filter(
    (site) => site.beganAt > runtimeCheckState.beganAt && site.beganAt < half && site.lastActiveAt > half,
  );
  const loop = loops.sort((a, b) => b.lastActiveAt - a.lastActiveAt)[0];
  if (loop === undefined && runtimeCheckState.depth > 10) throwDiagnostic({ kind: 'endlessRecursion', name: at.text || null }, at.line);
  return throwDiagnostic({ kind: 'endlessLoop', rounds: budget }, (loop ?? at).line);
}

/**
 * Maps each object that was frozen when the user's code was loaded to its path from that code's top level, such as `cache.items`,
 * for use in error messages. The path is empty if the object has no name.
 */
export const topLevelObjectNames = new WeakMap<object, string>();

/** Returns `value`, or throws a diagnostic if it is null or undefined. Generated source calls it as `$$has`. */
function has(value: unknown, { line, text, field }: RuntimeCheckSite): unknown {
  if (value === undefined || value === null) throw new UserCodeError({ kind: 'noValue', text, value: String(value), field, line });
  return value;
}

/** Records a modification at `site`, and throws if `value` is frozen: a built-in, top-level state or a log entry. */
function checkMutable(value: unknown, site: RuntimeCheckSite): void {
  site.lastActiveAt = runtimeCheckState.clock += 1;
  if (typeof value !== 'function' && typeof value !== 'object') return;
  if (Object.isExtensible(value) || !Object.isFrozen(value)) return;
  if (isFrozenBuiltIn(value as object)) throwDiagnostic({ kind: 'changesBuiltIn', name: site.text }, site.line);
  const name = topLevelObjectNames.get(value as object);
  throwDiagnostic(
    name === undefined
      ? { kind: 'changedEntry', text: site.text }
      : { kind: 'stateOutside', name: name || (site.text === 'this' ? null : site.text) },
    site.line,
  );
}

/** Stops the running user code because it exceeded the memory limit. */
export function throwOutOfMemory(line?: number | null): never {
  return throwDiagnostic({ kind: 'outOfMemory', megabytes: MEMORY_LIMIT_MB }, line);
}

function propertyNamesOf(value: unknown): string[] {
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
export const runtimeChecks = {
  /** Runs when a function is entered. Checks the call depth and the budget, and returns the caller's line for `leave`. */
  enter(site: RuntimeCheckSite): number {
    const from = runtimeCheckState.line;
    runtimeCheckState.depth += 1;
    if (runtimeCheckState.depth > MAX_CALL_DEPTH) throwDiagnostic({ kind: 'endlessRecursion', name: site.text || null });
    runtimeCheckState.clock += 1;
    if (runtimeCheckState.clock > runtimeCheckState.endsAt) throwBudgetExhausted(site);
    runtimeCheckState.line = site.line;
    return from;
  },
  /** Runs when a function exits, and restores the caller's line. */
  leave(from: number): void {
    runtimeCheckState.depth -= 1;
    runtimeCheckState.line = from;
  },
  /** Runs when an exception leaves a function. The innermost function records the line that threw it. */
  passing(error: unknown): unknown {
    if (runtimeCheckState.thrown !== error) {
      runtimeCheckState.thrown = error;
      runtimeCheckState.thrownAtLine = runtimeCheckState.line;
    }
    return error;
  },
  /** Restores the statement's line after a call on a later line of the same statement has returned. */
  back(value: unknown, line: number): unknown {
    runtimeCheckState.line = line;
    return value;
  },
  /** Runs once before a loop starts. */
  loop(site: RuntimeCheckSite): void {
    site.beganAt = runtimeCheckState.clock += 1;
  },
  /** Runs at the start of each loop iteration, and checks the budget. */
  round(site: RuntimeCheckSite): void {
    site.lastActiveAt = runtimeCheckState.clock += 1;
    if (runtimeCheckState.clock > runtimeCheckState.endsAt) throwBudgetExhausted(site);
  },
  has,
  /** Runs before a method of `value` is called. Throws if there is no such method, and suggests a similar name. */
  can(value: unknown, site: RuntimeCheckSite): unknown {
    const field = site.field ?? '';
    if (typeof (has(value, site) as Record<string, unknown>)[field] === 'function') return value;
    const near = findClosestSpelling(field, propertyNamesOf(value));
    throw new UserCodeError({ kind: 'notAFunction', text: `${site.text}.${field}`, near: near === field ? null : near, line: site.line });
  },
  /** Runs before a mutating method such as `push` or `add` is called. Also throws if the collection is frozen. */
  alters(value: unknown, site: RuntimeCheckSite): unknown {
    runtimeChecks.can(value, site);
    if (Array.isArray(value) || value instanceof Set || value instanceof Map || value instanceof WeakMap || value instanceof WeakSet) {
      checkMutable(value, site);
    }
    // An array that was enlarged by setting its `length` allocates its memory when it is filled, so it is charged here.
    return runtimeChecks.made(value);
  },
  /** Charges the result of `new` or of a call to the allocation budget. */
  made(value: unknown): unknown {
    return chargeAllocationBudget(value) ? runtimeChecks.created(value) : throwOutOfMemory();
  },
  /** Charges the allocation budget before the items of `value` are copied into an array. */
  copied(value: unknown): unknown {
    return chargeArrayCopyAllocation(value) ? value : throwOutOfMemory();
  },
  /** Runs before a property of `value` is assigned or deleted. Throws if `value` is null, undefined or frozen. */
  to(value: unknown, site: RuntimeCheckSite): unknown {
    checkMutable(has(value, site), site);
    return value;
  },
  /** Runs before `value` is iterated over. Throws if it isn't iterable. */
  each(value: unknown, { line, text }: RuntimeCheckSite): unknown {
    if (typeof (value as Iterable<unknown> | null | undefined)?.[Symbol.iterator] === 'function') return value;
    throw new UserCodeError({ kind: 'notAList', text, value: formatAsJsLiteral(value), line });
  },
  /**
   * Runs before a variable of an enclosing function is assigned. `early` is true if that function ran during loading; its
   * variables are then shared by all nodes and must not change afterwards.
   */
  outer(early: boolean, { line, text }: RuntimeCheckSite): void {
    if (early && !runtimeCheckState.loading) throwDiagnostic({ kind: 'stateOutside', name: text }, line);
  },
  /** Records an object that a function assigns to a local variable during loading, so that it is frozen with the top level. */
  keep(value: unknown): unknown {
    if (runtimeCheckState.loading) runtimeCheckState.keptWhileLoading.push({ value, line: runtimeCheckState.line });
    return value;
  },
  /** Records the value of a literal, of `new` or of a built-in during loading, so that it is frozen with the top level. */
  created(value: unknown): unknown {
    if (runtimeCheckState.loading) runtimeCheckState.createdWhileLoading.push(value);
    return value;
  },
  /** Throws the diagnostic that the instrumenter prepared for this site. */
  fail(site: RuntimeCheckSite): never {
    return throwDiagnostic(site.slip as Diagnostic, site.line);
  },
};
