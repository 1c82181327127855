// The two searches that keyHistory.ts runs over the operations on one key. `advanceFrontier` finds every reachable position, so
// that older operations can be dropped. `PathSearch` finds a single order that explains all answers. Both skip positions that
// they have already visited (Wing & Gong's search with Lowe's memoisation).

import { assertDefined } from '../../base/assert.ts';
import { answerOf, doneElement, elementOf, type KeyOperation, Met, type SearchConfiguration, type Space } from './searchSpace.ts';

/**
 * The part of a key's history that is still stored and can be searched. `operations` are in invocation order; `returns` are those
 * that have returned since the frontier, in return order.
 */
export interface Window<Call> {
  readonly space: Space<Call>;
  readonly operations: readonly KeyOperation<Call>[];
  readonly returns: readonly KeyOperation<Call>[];
}

/**
 * Returns every search position reachable from `frontier` after the window's first `count` returns. Stops early if one return
 * needs more than `maxPositions`; `passed` is the number of returns actually processed.
 */
export function advance<Call>(
  window: Window<Call>,
  frontier: readonly SearchConfiguration[],
  count: number,
  most: number,
): { readonly passed: number; readonly frontier: readonly SearchConfiguration[] } {
  let now = frontier;
  for (let level = 0; level < count; level += 1) {
    const next = passReturn(window, now, assertDefined(window.returns[level], 'a return'), most);
    if (next === null) return { passed: level, frontier: now };
    now = next;
  }
  return { passed: count, frontier: now };
}

function passReturn<Call>(
  { space, operations }: Window<Call>,
  from: readonly SearchConfiguration[],
  target: KeyOperation<Call>,
  most: number,
): readonly SearchConfiguration[] | null {
  const active = activeAt(operations, target.returnedAt);
  const met = new Met();
  const after = new Met();
  const stack: SearchConfiguration[] = [];
  const visit = (each: SearchConfiguration): void => {
    const to = settled(space, each, active);
    if (met.add(to)) stack.push(to);
  };
  from.forEach(visit);
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    if (met.size > most) return null;
    const element = elementOf(at.done, target.number);
    if (element === null) for (const to of successors(space, at, active, target, true)) visit(to);
    else if (answerOf(element) === target.answer) after.add({ ...at, done: space.sets.without(at.done, element) });
  }
  return after.all();
}

/** A position reached after `level` returns, linked to the step that led to it. */
interface SearchLevel {
  readonly level: number;
  readonly at: SearchConfiguration;
  readonly before: SearchLevel | null;
}

/**
 * A depth-first search for one order of the operations that explains every answer in a window. It can be started from several
 * positions in turn, which share one budget and one set of visited positions.
 */
export class WayOut<Call> {
  /** The budget used so far, roughly the number of positions visited. */
  spent = 0;
  readonly #window: Window<Call>;
  readonly #most: number;
  readonly #met: Met[] = [];
  readonly #active: KeyOperation<Call>[][] = [];

  /** The search gives up after about `maxPositions` positions, plus one for each return in the window. */
  constructor(window: Window<Call>, most: number) {
    this.#window = window;
    this.#most = most;
  }

  get exhausted(): boolean {
    return this.spent > this.#most + this.#window.returns.length;
  }

  /** Returns the object states that the search has reached before the return at index `level`. */
  statesBefore(level: number): (string | null)[] {
    const { space } = this.#window;
    const numbers = new Set((this.#met[level]?.all() ?? []).map(({ state }) => state));
    return [...numbers].map((number) => space.state(number));
  }

  /**
   * Searches from `start`, a position after `level` returns, to the end of the window. Returns the path's position at each level
   * from `level` on, or null if there is no path or the budget has run out.
   */
  from(level: number, start: SearchConfiguration): SearchConfiguration[] | null {
    const { space, returns } = this.#window;
    const stack: SearchLevel[] = [];
    this.#visit(stack, level, start, null);
    for (let stop = stack.pop(); stop !== undefined; stop = stack.pop()) {
      if (stop.level === returns.length) return wayTo(stop, level);
      if (this.exhausted) return null;
      const target = assertDefined(returns[stop.level], 'a return');
      const element = elementOf(stop.at.done, target.number);
      if (element === null) {
        const active = this.#activeAt(stop.level);
        this.spent += active.length >> 3;
        for (const to of successors(space, stop.at, active, target, false)) {
          this.#visit(stack, stop.level, to, stop);
        }
      } else if (answerOf(element) === target.answer) {
        const done = space.sets.without(stop.at.done, element);
        this.#visit(stack, stop.level + 1, { ...stop.at, done }, stop);
      }
    }
    return null;
  }

  #visit(stack: SearchLevel[], level: number, each: SearchConfiguration, before: SearchLevel | null): void {
    const at = settled(this.#window.space, each, this.#activeAt(level));
    let met = this.#met[level];
    if (met === undefined) {
      met = new Met();
      this.#met[level] = met;
    }
    if (!met.add(at)) return;
    this.spent += 1;
    stack.push({ level, at, before });
  }

  #activeAt(level: number): KeyOperation<Call>[] {
    const known = this.#active[level];
    if (known !== undefined) return known;
    const { operations, returns } = this.#window;
    const target = returns[level];
    // After the last return, no further operation has to take effect.
    const active = target === undefined ? [] : activeAt(operations, target.returnedAt);
    this.#active[level] = active;
    return active;
  }
}

/** Follows the links back from `last`, and returns the first position of each level from `level` on. */
function wayTo(last: SearchLevel, level: number): SearchConfiguration[] {
  const way: SearchConfiguration[] = [];
  for (let stop: SearchLevel | null = last; stop !== null; stop = stop.before) way[stop.level - level] = stop.at;
  return way;
}

// Single steps of the search: which operation may take effect next. Between two returns, operations take effect only as far as
// the next return requires (Lowe's just-in-time linearization). The exception is an operation known to have changed nothing, such
// as a read: it is applied as soon as its answer fits, which can't rule out any order.

/** Returns the operations that are in progress at the logical time `moment`, and so may take effect just before it. */
export function activeAt<Call>(operations: readonly KeyOperation<Call>[], moment: number): KeyOperation<Call>[] {
  const active: KeyOperation<Call>[] = [];
  for (const operation of operations) {
    if (operation.invokedAt > moment) break;
    if (operation.returnedAt >= moment) active.push(operation);
  }
  return active;
}

/** Returns `from` after applying every active operation that is known to change nothing and whose answer fits the current state. */
function settled<Call>(space: Space<Call>, from: SearchConfiguration, active: readonly KeyOperation<Call>[]): SearchConfiguration {
  let { done } = from;
  for (const operation of active) {
    if (!operation.harmless) continue;
    const { answer } = space.transition(from.state, operation.call);
    if (answer !== operation.answer) continue;
    if (elementOf(from.done, operation.number) === null) done = space.sets.with(done, doneElement(operation.number, answer));
  }
  return done === from.done ? from : { state: from.state, done, used: from.used };
}

/**
 * Returns the positions reachable from `from` by applying one operation. The caller pops them off a stack, so the most promising
 * come last: first operations without a known answer, then those whose answer fits, then `target`.
 *
 * With `guessing`, an open operation may also take effect without changing the state. That needs recording only when the earlier
 * history is about to be dropped.
 */
function successors<Call>(
  space: Space<Call>,
  from: SearchConfiguration,
  active: readonly KeyOperation<Call>[],
  target: KeyOperation<Call>,
  guessing: boolean,
): SearchConfiguration[] {
  const { state, done, used } = from;
  const found: SearchConfiguration[] = [];
  const fitting: SearchConfiguration[] = [];
  const tried: number[] = [];
  let last: SearchConfiguration | null = null;
  for (const operation of active) {
    const { number, call, status } = operation;
    if (status === 'unknown') {
      // Identical calls of unknown outcome are interchangeable, so try only the first unused one.
      if (used.elements.includes(number) || tried.includes(call)) continue;
      tried.push(call);
    } else if (elementOf(done, number) !== null) continue;
    const { next, answer } = space.transition(state, call);
    if (status === 'ok' && answer !== operation.answer) continue;
    if (next === state && (operation.harmless || status === 'unknown' || (status === 'open' && !guessing))) continue;
    const to =
      status === 'unknown'
        ? { state: next, done, used: space.sets.with(used, number) }
        : { state: next, done: space.sets.with(done, doneElement(number, answer)), used };
    if (operation === target) last = to;
    else if (status === 'ok') fitting.push(to);
    else found.push(to);
  }
  found.push(...fitting.reverse());
  if (last !== null) found.push(last);
  return found;
}
