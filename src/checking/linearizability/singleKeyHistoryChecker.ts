/**
 * Checks the operations on one key for linearizability, incrementally, as they are invoked and return.
 *
 * A history is linearizable if every operation can be given one instant between its invocation and its return, so that running
 * them in that order gives the observed answers. For example:
 *
 *   A: set x = 1   |--------------|
 *   B: set x = 2       |-----|
 *   C: read x                        |---| returns 2
 *
 * The class keeps one order that explains all answers so far, the *path*: a list of search positions, one per return. Usually a
 * returning operation can simply be appended. Here that gives B, A, which leaves x = 1. C's answer doesn't fit, so `#backtrack`
 * searches for another order, revising the most recent choices first, and finds A, B, C. Had C returned 3, no order would fit,
 * and that is a violation.
 *
 * To keep the cost per operation from growing, `#compact` periodically replaces the older operations with the *frontier*: every
 * position that they can lead to. After A and B, the frontier is {x = 1, x = 2}. Backtracking never has to go further back than
 * the frontier.
 *
 * An operation whose outcome is unknown may take effect at any later time, or never, so it is kept until every remaining position
 * has used it. The search is exponential in the worst case and is bounded by `LinearizabilityCostLimits`. Reaching a limit can make the
 * verdict "unknown", but never causes a false violation.
 */
import { assertDefined } from '../../base/assert.ts';
import {
  unpackAnswerId,
  findLinearizedOperation,
  type KeyOperation,
  type PartialLinearization,
  InternedTransitionCache,
  renumberPartialLinearization,
} from './internedTransitionCache.ts';
import type { OperationReturnValue, LinearizabilityCostLimits, SequentialSpecification } from './objectModel.ts';
import { operationsActiveAt, advanceSearchFrontier, DepthFirstOrderSearch } from './searchOrder.ts';

/** Describes the first operation on a key whose outcome no order of the operations can explain. */
export interface KeyLinearizabilityViolation<Call> {
  readonly operation: KeyOperation<Call>;
  /** The operation's answer, or null if it was refused. */
  readonly answer: { readonly is: OperationReturnValue } | null;
  /** The number of operations invoked on the key up to that point. */
  readonly operations: number;
  /** The states that the key could have had before the answer. */
  readonly states: readonly (string | null)[];
  /** The other operations that were in progress, or whose outcome is unknown and which may still take effect. */
  readonly concurrent: readonly KeyOperation<Call>[];
}

/** Says why the linearizability check gave up on a key: the limit named `limit`, whose value is `max`, was exceeded. */
export interface ExceededSearchLimit {
  readonly limit: keyof LinearizabilityCostLimits;
  readonly max: number;
}

/** The number of returns between two attempts to compact the history while operations are open. */
const COMPACT_INTERVAL = 32;
/** With this many stored returns, compact half of them even if an operation invoked before them is still open. */
const FORCE_COMPACT_AT = 512;
/** The budgets of the quick searches tried before the full one, in positions. Each search gets one more position per stored return. */
const QUICK_SEARCH_BUDGETS = [100, 3_000];
/** The size above which a `InternedTransitionCache` is replaced with a fresh one, to free its caches. */
const MAX_SPACE_SIZE = 20_000;

/** An incremental linearizability check for the possibly concurrent operations on one key. */
export class SingleKeyHistoryChecker<Call> {
  /** Why checking of this key has stopped: a violation or an exceeded limit. Null while it continues. */
  end: { readonly violation: KeyLinearizabilityViolation<Call> } | ExceededSearchLimit | null = null;
  readonly #model: SequentialSpecification<Call>;
  readonly #limits: LinearizabilityCostLimits;
  #space: InternedTransitionCache<Call>;
  #operations: KeyOperation<Call>[] = [];
  #open = new Map<number, KeyOperation<Call>>();
  #returns: KeyOperation<Call>[] = [];
  #frontier: readonly PartialLinearization[];
  /** One valid order, as its position at the frontier and after each stored return. One element longer than `#returns`. */
  #path: PartialLinearization[];
  #clock = 0;
  #invokedCount: number;
  #unknownCount = 0;
  #compactAt = 1;
  /** The first limit that forced possible orders to be discarded, or null. Once set, a failed search doesn't prove a violation. */
  #exceededLimit: ExceededSearchLimit | null = null;

  /** Starts from a key that holds `state` after `before` earlier operations. */
  constructor(
    model: SequentialSpecification<Call>,
    limits: LinearizabilityCostLimits,
    state: string | null,
    before: number,
    space = new InternedTransitionCache(model),
  ) {
    this.#model = model;
    this.#limits = limits;
    this.#invokedCount = before;
    this.#space = space;
    const { empty } = this.#space.sets;
    const start = { state: this.#space.stateNumber(state), done: empty, used: empty };
    this.#frontier = [start];
    this.#path = [start];
  }

  /** The number of operations still stored. */
  get size(): number {
    return this.#operations.length;
  }

  invoke(id: number, what: Call): void {
    if (this.end !== null) return;
    this.#clock += 1;
    this.#invokedCount += 1;
    const call = this.#space.callNumber(what);
    const number = this.#invokedCount;
    const operation: KeyOperation<Call> = {
      number,
      id,
      what,
      call,
      status: 'open',
      answer: -1,
      changedNothing: false,
      invokedAt: this.#clock,
      returnedAt: Infinity,
    };
    this.#operations.push(operation);
    this.#open.set(id, operation);
  }

  /** Records that an operation has succeeded with `answer`. Sets `end` if no order explains the answer. */
  recordOk(id: number, answer: OperationReturnValue): void {
    const operation = this.#close(id);
    if (operation === null) return;
    operation.status = 'ok';
    operation.answer = this.#space.answerNumber(answer);
    operation.changedNothing = this.#model.changesNothing(operation.what, answer);
    this.#clock += 1;
    operation.returnedAt = this.#clock;
    this.#returns.push(operation);
    const next = this.#extendPath(operation);
    if (next === null) this.#backtrack(operation, { is: answer });
    else if (this.#operations.length === 1 && this.#frontier.length === 1) return this.#compactAll(next);
    else this.#path.push(next);
    if (this.end === null) this.#compact();
  }

  /** Records that an operation's outcome will never be known. It may take effect at any later time, or never. */
  recordUnknown(id: number): void {
    const operation = this.#close(id);
    if (operation === null) return;
    operation.status = 'unknown';
    const used = this.#isAppliedSomewhere(operation);
    if (this.#model.isReadOnly(operation.what)) this.#remove(operation);
    else if (this.#unknownCount >= this.#limits.unknown && !used) {
      this.#remove(operation);
      this.#exceededLimit ??= { limit: 'unknown', max: this.#limits.unknown };
    } else {
      this.#unknownCount += 1;
      const moved = (each: PartialLinearization): PartialLinearization => this.#moveToUsed(each, operation);
      this.#frontier = this.#frontier.map(moved);
      this.#path = this.#path.map(moved);
    }
    this.#compact();
  }

  /** Records that an operation did not take effect and never will. Backtracks if the path relied on it. */
  recordRefused(id: number): void {
    const operation = this.#close(id);
    if (operation === null) return;
    this.#clock += 1;
    this.#remove(operation);
    const without = (each: PartialLinearization): boolean => findLinearizedOperation(each.done, operation.number) === null;
    this.#frontier = this.#frontier.filter(without);
    const firstInvalid = this.#path.findIndex((each) => !without(each));
    if (firstInvalid !== -1) {
      this.#path.length = firstInvalid;
      this.#backtrack(operation, null);
    }
    if (this.end === null) this.#compact();
  }

  /** Returns an independent copy. */
  clone(): SingleKeyHistoryChecker<Call> {
    const copy = new SingleKeyHistoryChecker(this.#model, this.#limits, null, this.#invokedCount, this.#space);
    const copies = new Map(this.#operations.map((operation) => [operation, { ...operation }]));
    const copied = (operation: KeyOperation<Call>): KeyOperation<Call> => assertDefined(copies.get(operation), 'a copy');
    copy.end = this.end;
    copy.#operations = this.#operations.map(copied);
    copy.#open = new Map([...this.#open].map(([id, operation]) => [id, copied(operation)]));
    copy.#returns = this.#returns.map(copied);
    copy.#frontier = this.#frontier;
    copy.#path = this.#path.slice();
    copy.#clock = this.#clock;
    copy.#unknownCount = this.#unknownCount;
    copy.#compactAt = this.#compactAt;
    copy.#exceededLimit = this.#exceededLimit;
    return copy;
  }

  #close(id: number): KeyOperation<Call> | null {
    if (this.end !== null) return null;
    const operation = this.#open.get(id) ?? null;
    this.#open.delete(id);
    return operation;
  }

  #remove(operation: KeyOperation<Call>): void {
    this.#operations = this.#operations.filter((each) => each !== operation);
  }

  #isAppliedSomewhere({ number }: KeyOperation<Call>): boolean {
    const has = ({ done }: PartialLinearization): boolean => findLinearizedOperation(done, number) !== null;
    return this.#frontier.some(has) || this.#path.some(has);
  }

  #moveToUsed(each: PartialLinearization, { number }: KeyOperation<Call>): PartialLinearization {
    const { sets } = this.#space;
    const element = findLinearizedOperation(each.done, number);
    if (element === null) return each;
    return { state: each.state, done: sets.without(each.done, element), used: sets.with(each.used, number) };
  }

  /** Returns the position reached by appending the returned operation to the path, or null if its answer doesn't fit there. */
  #extendPath({ number, call, answer }: KeyOperation<Call>): PartialLinearization | null {
    const last = this.#path.at(-1);
    if (last === undefined) return null;
    const element = findLinearizedOperation(last.done, number);
    if (element !== null) {
      if (unpackAnswerId(element) !== answer) return null;
      return { ...last, done: this.#space.sets.without(last.done, element) };
    }
    const transition = this.#space.transition(last.state, call);
    return transition.answer === answer ? { ...last, state: transition.next } : null;
  }

  /** Searches for a new path that explains `operation`. If there is none, stops with a violation or an exceeded limit. */
  #backtrack(operation: KeyOperation<Call>, answer: KeyLinearizabilityViolation<Call>['answer']): void {
    const window = { space: this.#space, operations: this.#operations, returns: this.#returns };
    const trySearch = (search: DepthFirstOrderSearch<Call>, level: number, start: PartialLinearization): boolean => {
      const path = search.searchFrom(level, start);
      if (path !== null) this.#path = [...this.#path.slice(0, level), ...path];
      return path !== null;
    };
    const { length } = this.#path;
    // The wrong choice may be far back. Try every backtracking distance with a small budget before raising the budget.
    for (const budget of QUICK_SEARCH_BUDGETS) {
      for (let back = 1; back <= length; back = back < length ? Math.min(2 * back, length) : length + 1) {
        const level = length - back;
        if (trySearch(new DepthFirstOrderSearch(window, budget), level, assertDefined(this.#path[level], 'a place on the trail'))) return;
      }
    }
    const search = new DepthFirstOrderSearch(window, this.#limits.search);
    for (let level = length - 1; level >= 0; level -= 1) {
      if (trySearch(search, level, assertDefined(this.#path[level], 'a place on the trail'))) return;
    }
    for (const start of this.#frontier) if (trySearch(search, 0, start)) return;
    if (search.exhausted) this.#stop({ limit: 'search', max: this.#limits.search });
    else if (this.#exceededLimit !== null) this.#stop(this.#exceededLimit);
    else {
      const level = this.#returns.length - (answer === null ? 0 : 1);
      const concurrent = operationsActiveAt(this.#operations, this.#clock).filter((each) => each !== operation);
      const states = search.statesBefore(level);
      this.#stop({ violation: { operation, answer, operations: this.#invokedCount, states, concurrent } });
    }
  }

  /** Stops checking this key and frees its history. */
  #stop(end: NonNullable<SingleKeyHistoryChecker<Call>['end']>): void {
    this.end = end;
    this.#operations = [];
    this.#open.clear();
    this.#returns = [];
    this.#frontier = [];
    this.#path = [];
    this.#space = new InternedTransitionCache(this.#model);
  }

  /** Compacts in the simplest case. With one stored operation and one frontier position, `next` is the only possible result. */
  #compactAll(next: PartialLinearization): void {
    this.#operations = [];
    this.#returns = [];
    this.#frontier = [next];
    this.#path = [next];
    this.#compactAt = 1;
    if (this.#space.size > MAX_SPACE_SIZE) this.#renewSpace();
  }

  /** Moves the frontier forward and drops the returns before it, as far as that is possible within the limits. */
  #compact(): void {
    const returnCount = this.#returns.length;
    if (returnCount < this.#compactAt || returnCount === 0) return;
    const oldest = this.#open.values().next().value;
    let count = returnCount;
    if (oldest !== undefined) {
      if (returnCount < COMPACT_INTERVAL) return;
      // Stop where the oldest open operation was invoked. Up to there all answers are known, so nothing has to be guessed.
      count = this.#returns.findIndex(({ returnedAt }) => returnedAt > oldest.invokedAt);
      if (count === -1) count = returnCount;
      if (count < returnCount / 2 && returnCount >= FORCE_COMPACT_AT) count = returnCount >> 1;
    }
    const window = { space: this.#space, operations: this.#operations, returns: this.#returns };
    const { passed, frontier } = advanceSearchFrontier(window, this.#frontier, count, this.#limits.frontier);
    if (passed > 0) this.#compactTo(passed, frontier);
    const left = this.#returns.length;
    if (left > this.#limits.window) {
      this.#exceededLimit ??= { limit: 'window', max: this.#limits.window };
      const middle = left >> 1;
      this.#compactTo(middle, [assertDefined(this.#path[middle], 'a place on the trail')]);
    }
    const dense = passed < count;
    this.#compactAt = dense ? Math.max(COMPACT_INTERVAL, 2 * this.#returns.length) : left < COMPACT_INTERVAL ? 1 : left + COMPACT_INTERVAL;
  }

  #compactTo(count: number, frontier: readonly PartialLinearization[]): void {
    const moment = assertDefined(this.#returns[count - 1], 'a return').returnedAt;
    this.#frontier = frontier;
    this.#returns = this.#returns.slice(count);
    this.#path = this.#path.slice(count);
    this.#operations = this.#operations.filter(({ returnedAt }) => returnedAt > moment);
    this.#dropUsedOperations();
    if (this.#space.size > MAX_SPACE_SIZE) this.#renewSpace();
  }

  /** Drops the operations of unknown outcome that have taken effect in every remaining position, since they can't take effect again. */
  #dropUsedOperations(): void {
    const all = [...this.#frontier, ...this.#path];
    const [first, ...others] = all;
    const common = (first?.used.elements ?? []).filter((number) => others.every(({ used }) => used.elements.includes(number)));
    if (common.length === 0) return;
    const { sets } = this.#space;
    const without = (each: PartialLinearization): PartialLinearization => ({
      ...each,
      used: common.reduce((used, number) => sets.without(used, number), each.used),
    });
    this.#frontier = this.#frontier.map(without);
    this.#path = this.#path.map(without);
    this.#operations = this.#operations.filter(({ number }) => !common.includes(number));
    this.#unknownCount -= common.length;
  }

  #renewSpace(): void {
    const from = this.#space;
    const to = new InternedTransitionCache(this.#model);
    const translated = (each: PartialLinearization): PartialLinearization => renumberPartialLinearization(from, to, each);
    this.#frontier = this.#frontier.map(translated);
    this.#path = this.#path.map(translated);
    // Renumbering in place is safe: clones that still use the old space have their own copies of the operations.
    for (const operation of this.#operations) {
      operation.call = to.callNumber(operation.what);
      if (operation.status === 'ok') operation.answer = to.answerNumber(from.answer(operation.answer));
    }
    this.#space = to;
  }
}
