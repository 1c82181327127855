// The two linearizability searches that singleKeyHistoryChecker.ts runs over the operations on one key. `advanceSearchFrontier` finds every
// reachable search state, so that older operations can be dropped. `DepthFirstOrderSearch` finds a single order that explains all
// results. Both skip states that they have already visited (Wing & Gong's search with Lowe's memoisation).

import { assertDefined } from '../../base/assert.ts';
import {
  unpackAnswerId,
  packOperationAndAnswer,
  findLinearizedOperation,
  type KeyOperation,
  VisitedLinearizationSet,
  type PartialLinearization,
  type InternedTransitionCache,
} from './internedTransitionCache.ts';

/**
 * The part of a key's history that the linearizability checker still stores and can search. `operations` are in invocation order.
 * `returns` are those that have returned since the point up to which older operations were compacted, in return order.
 */
export interface SearchableHistoryWindow<Call> {
  readonly space: InternedTransitionCache<Call>;
  readonly operations: readonly KeyOperation<Call>[];
  readonly returns: readonly KeyOperation<Call>[];
}

/**
 * Advances the linearizability search past the first `count` operation returns in `window`, and returns every partial ordering
 * reachable from those in `frontier`. Stops early if one return needs more than `maxPositions` orderings; `passed` is the number
 * of returns actually processed.
 */
export function advanceSearchFrontier<Call>(
  window: SearchableHistoryWindow<Call>,
  frontier: readonly PartialLinearization[],
  count: number,
  maxPositions: number,
): { readonly passed: number; readonly frontier: readonly PartialLinearization[] } {
  let current = frontier;
  for (let level = 0; level < count; level += 1) {
    const next = advancePastReturn(window, current, assertDefined(window.returns[level], 'a return'), maxPositions);
    if (next === null) return { passed: level, frontier: current };
    current = next;
  }
  return { passed: count, frontier: current };
}

function advancePastReturn<Call>(
  { space, operations }: SearchableHistoryWindow<Call>,
  from: readonly PartialLinearization[],
  target: KeyOperation<Call>,
  maxPositions: number,
): readonly PartialLinearization[] | null {
  const active = operationsActiveAt(operations, target.returnedAt);
  const visited = new VisitedLinearizationSet();
  const after = new VisitedLinearizationSet();
  const stack: PartialLinearization[] = [];
  const visit = (each: PartialLinearization): void => {
    const to = applyNonMutating(space, each, active);
    if (visited.add(to)) stack.push(to);
  };
  from.forEach(visit);
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    if (visited.size > maxPositions) return null;
    const element = findLinearizedOperation(at.done, target.number);
    if (element === null) for (const to of successors(space, at, active, target, true)) visit(to);
    else if (unpackAnswerId(element) === target.answer) after.add({ ...at, done: space.sets.without(at.done, element) });
  }
  return after.all();
}

/** A position reached after `level` returns, linked to the step that led to it. */
interface PathStep {
  readonly level: number;
  readonly at: PartialLinearization;
  readonly before: PathStep | null;
}

/**
 * A depth-first search for a linearization: one order of the operations that explains every response in the stored part of a
 * key's history. It can be started from several search states in turn, which share one budget and one set of visited states.
 */
export class DepthFirstOrderSearch<Call> {
  /** The budget used so far, roughly the number of positions visited. */
  spent = 0;
  readonly #window: SearchableHistoryWindow<Call>;
  readonly #maxPositions: number;
  readonly #visited: VisitedLinearizationSet[] = [];
  readonly #active: KeyOperation<Call>[][] = [];

  /** The search gives up after about `maxPositions` positions, plus one for each return in the window. */
  constructor(window: SearchableHistoryWindow<Call>, maxPositions: number) {
    this.#window = window;
    this.#maxPositions = maxPositions;
  }

  get exhausted(): boolean {
    return this.spent > this.#maxPositions + this.#window.returns.length;
  }

  /** Returns the object states that the search has reached before the return at index `level`. */
  statesBefore(level: number): (string | null)[] {
    const { space } = this.#window;
    const numbers = new Set((this.#visited[level]?.all() ?? []).map(({ state }) => state));
    return [...numbers].map((number) => space.state(number));
  }

  /**
   * Searches from `start`, a position after `level` returns, to the end of the window. Returns the path's position at each level
   * from `level` on, or null if there is no path or the budget has run out.
   */
  searchFrom(level: number, start: PartialLinearization): PartialLinearization[] | null {
    const { space, returns } = this.#window;
    const stack: PathStep[] = [];
    this.#visit(stack, level, start, null);
    for (let step = stack.pop(); step !== undefined; step = stack.pop()) {
      if (step.level === returns.length) return pathTo(step, level);
      if (this.exhausted) return null;
      const target = assertDefined(returns[step.level], 'a return');
      const element = findLinearizedOperation(step.at.done, target.number);
      if (element === null) {
        const active = this.#activeAt(step.level);
        this.spent += active.length >> 3;
        for (const to of successors(space, step.at, active, target, false)) {
          this.#visit(stack, step.level, to, step);
        }
      } else if (unpackAnswerId(element) === target.answer) {
        const done = space.sets.without(step.at.done, element);
        this.#visit(stack, step.level + 1, { ...step.at, done }, step);
      }
    }
    return null;
  }

  #visit(stack: PathStep[], level: number, each: PartialLinearization, before: PathStep | null): void {
    const at = applyNonMutating(this.#window.space, each, this.#activeAt(level));
    let visited = this.#visited[level];
    if (visited === undefined) {
      visited = new VisitedLinearizationSet();
      this.#visited[level] = visited;
    }
    if (!visited.add(at)) return;
    this.spent += 1;
    stack.push({ level, at, before });
  }

  #activeAt(level: number): KeyOperation<Call>[] {
    const known = this.#active[level];
    if (known !== undefined) return known;
    const { operations, returns } = this.#window;
    const target = returns[level];
    // After the last return, no further operation has to take effect.
    const active = target === undefined ? [] : operationsActiveAt(operations, target.returnedAt);
    this.#active[level] = active;
    return active;
  }
}

/** Follows the links back from `last`, and returns the first position of each level from `level` on. */
function pathTo(last: PathStep, level: number): PartialLinearization[] {
  const path: PartialLinearization[] = [];
  for (let step: PathStep | null = last; step !== null; step = step.before) path[step.level - level] = step.at;
  return path;
}

// Single steps of the search: which operation may take effect next. Between two returns, operations take effect only as far as
// the next return requires (Lowe's just-in-time linearization). The exception is an operation known to have changed nothing, such
// as a read: it is applied as soon as its answer fits, which can't rule out any order.

/** Returns the operations that are in progress at the logical time `moment`, and so may take effect just before it. */
export function operationsActiveAt<Call>(operations: readonly KeyOperation<Call>[], moment: number): KeyOperation<Call>[] {
  const active: KeyOperation<Call>[] = [];
  for (const operation of operations) {
    if (operation.invokedAt > moment) break;
    if (operation.returnedAt >= moment) active.push(operation);
  }
  return active;
}

/** Returns `from` after applying every active operation that is known to change nothing and whose answer fits the current state. */
function applyNonMutating<Call>(
  space: InternedTransitionCache<Call>,
  from: PartialLinearization,
  active: readonly KeyOperation<Call>[],
): PartialLinearization {
  let { done } = from;
  for (const operation of active) {
    if (!operation.changedNothing) continue;
    const { answer } = space.transition(from.state, operation.call);
    if (answer !== operation.answer) continue;
    if (findLinearizedOperation(from.done, operation.number) === null)
      done = space.sets.with(done, packOperationAndAnswer(operation.number, answer));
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
  space: InternedTransitionCache<Call>,
  from: PartialLinearization,
  active: readonly KeyOperation<Call>[],
  target: KeyOperation<Call>,
  guessing: boolean,
): PartialLinearization[] {
  const { state, done, used } = from;
  const found: PartialLinearization[] = [];
  const fitting: PartialLinearization[] = [];
  const tried: number[] = [];
  let last: PartialLinearization | null = null;
  for (const operation of active) {
    const { number, call, status } = operation;
    if (status === 'unknown') {
      // Identical calls of unknown outcome are interchangeable, so try only the first unused one.
      if (used.elements.includes(number) || tried.includes(call)) continue;
      tried.push(call);
    } else if (findLinearizedOperation(done, number) !== null) continue;
    const { next, answer } = space.transition(state, call);
    if (status === 'ok' && answer !== operation.answer) continue;
    if (next === state && (operation.changedNothing || status === 'unknown' || (status === 'open' && !guessing))) continue;
    const to =
      status === 'unknown'
        ? { state: next, done, used: space.sets.with(used, number) }
        : { state: next, done: space.sets.with(done, packOperationAndAnswer(number, answer)), used };
    if (operation === target) last = to;
    else if (status === 'ok') fitting.push(to);
    else found.push(to);
  }
  found.push(...fitting.reverse());
  if (last !== null) found.push(last);
  return found;
}
