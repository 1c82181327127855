// The two searches over one key's history: forward with all configurations, so
// that what lies behind may be forgotten, and for one way through to the end.
// Both remember what they met (Wing & Gong, with Lowe's memory).

import { present } from '../../base/assert.ts';
import { answerOf, doneElement, elementOf, type KeyOperation, Met, type SearchConfiguration, type Space } from './searchSpace.ts';

/** What both searches look at. `returns` are the operations that have returned since the frontier, in that order. */
export interface Window<Call> {
  readonly space: Space<Call>;
  readonly operations: readonly KeyOperation<Call>[];
  readonly returns: readonly KeyOperation<Call>[];
}

/**
 * Every configuration after the first `count` returns that can be reached from
 * `frontier`, or after fewer if one return needs more than `most`: then `passed`
 * is less than `count`.
 */
export function advance<Call>(
  window: Window<Call>,
  frontier: readonly SearchConfiguration[],
  count: number,
  most: number,
): { readonly passed: number; readonly frontier: readonly SearchConfiguration[] } {
  let now = frontier;
  for (let level = 0; level < count; level += 1) {
    const next = passReturn(window, now, present(window.returns[level], 'a return'), most);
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

/** A configuration on the way, after `level` returns. */
interface SearchLevel {
  readonly level: number;
  readonly at: SearchConfiguration;
  readonly before: SearchLevel | null;
}

/** One search for a way from somewhere to the end, which may begin in several places and goes nowhere twice. */
export class WayOut<Call> {
  /** Configurations looked at. */
  spent = 0;
  readonly #window: Window<Call>;
  readonly #most: number;
  readonly #met: Met[] = [];
  readonly #active: KeyOperation<Call>[][] = [];

  /** Gives up after about `most` configurations, and one a return. */
  constructor(window: Window<Call>, most: number) {
    this.#window = window;
    this.#most = most;
  }

  get exhausted(): boolean {
    return this.spent > this.#most + this.#window.returns.length;
  }

  /** The states that were reached before the return of number `level` from 0. */
  statesBefore(level: number): (string | null)[] {
    const { space } = this.#window;
    const numbers = new Set((this.#met[level]?.all() ?? []).map(({ state }) => state));
    return [...numbers].map((number) => space.state(number));
  }

  /** A way from `start`, where `level` returns are passed, to behind the last: where it stands after each return from `level` on. */
  from(level: number, start: SearchConfiguration): SearchConfiguration[] | null {
    const { space, returns } = this.#window;
    const stack: SearchLevel[] = [];
    this.#visit(stack, level, start, null);
    for (let stop = stack.pop(); stop !== undefined; stop = stack.pop()) {
      if (stop.level === returns.length) return wayTo(stop, level);
      if (this.exhausted) return null;
      const target = present(returns[stop.level], 'a return');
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
    // Behind the last return nothing is needed any more.
    const active = target === undefined ? [] : activeAt(operations, target.returnedAt);
    this.#active[level] = active;
    return active;
  }
}

/** The first stop of each level from `level` on, up to `last`. */
function wayTo(last: SearchLevel, level: number): SearchConfiguration[] {
  const way: SearchConfiguration[] = [];
  for (let stop: SearchLevel | null = last; stop !== null; stop = stop.before) way[stop.level - level] = stop.at;
  return way;
}

// The single steps of the search: which operation may take effect next. Between one return and the next, operations are made to take
// effect only as far as that return needs it (just-in-time linearization, Lowe), but what is known to have changed nothing is done as soon
// as its answer fits: nothing is lost by it.

/** The operations that may take effect before `moment`, at which one of them returns: invoked before it, not returned before it. */
export function activeAt<Call>(operations: readonly KeyOperation<Call>[], moment: number): KeyOperation<Call>[] {
  const active: KeyOperation<Call>[] = [];
  for (const operation of operations) {
    if (operation.invokedAt > moment) break;
    if (operation.returnedAt >= moment) active.push(operation);
  }
  return active;
}

/** `from`, with everything done that is known to change nothing and answers what it is known to answer. */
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
 * Where `from` may go by one operation: guesses first, then those whose answer
 * fits, the one for `target` last, since the last is tried first. With
 * `guessing`, an open operation may also have seen the state without changing
 * it; that has to be written down only where the history before is forgotten.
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
      // Of several that do the same, the first goes first.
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
