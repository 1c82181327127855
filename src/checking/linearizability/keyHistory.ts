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
 * has used it. The search is exponential in the worst case and is bounded by `HistoryLimits`. Reaching a limit can make the
 * verdict "unknown", but never causes a false violation.
 */
import { assertDefined } from '../../base/assert.ts';
import { answerOf, elementOf, type KeyOperation, type SearchConfiguration, Space, translate } from './searchSpace.ts';
import type { CallAnswer, HistoryLimits, Model } from './objectModel.ts';
import { activeAt, advance, WayOut } from './searchOrder.ts';

/** Describes the first operation on a key whose outcome no order of the operations can explain. */
export interface Misfit<Call> {
  readonly operation: KeyOperation<Call>;
  /** The operation's answer, or null if it was refused. */
  readonly answer: { readonly is: CallAnswer } | null;
  /** The number of operations invoked on the key up to that point. */
  readonly operations: number;
  /** The states that the key could have had before the answer. */
  readonly states: readonly (string | null)[];
  /** The other operations that were in progress, or whose outcome is unknown and which may still take effect. */
  readonly concurrent: readonly KeyOperation<Call>[];
}

/** Says why the linearizability check gave up on a key: the limit named `limit`, whose value is `most`, was exceeded. */
export interface Unjudged {
  readonly limit: keyof HistoryLimits;
  readonly most: number;
}

/** The number of returns between two attempts to compact the history while operations are open. */
const FORGET_EVERY = 32;
/** With this many stored returns, compact half of them even if an operation invoked before them is still open. */
const FORGET_ANYWAY = 512;
/** The budgets of the quick searches tried before the full one, in positions. Each search gets one more position per stored return. */
const GLANCES = [100, 3_000];
/** The size above which a `SearchSpace` is replaced with a fresh one, to free its caches. */
const SPACE_MAX = 20_000;

/** An incremental linearizability check for the possibly concurrent operations on one key. */
export class KeyHistory<Call> {
  /** Why checking of this key has stopped: a violation or an exceeded limit. Null while it continues. */
  end: { readonly misfit: Misfit<Call> } | Unjudged | null = null;
  readonly #model: Model<Call>;
  readonly #limits: HistoryLimits;
  #space: Space<Call>;
  #operations: KeyOperation<Call>[] = [];
  #open = new Map<number, KeyOperation<Call>>();
  #returns: KeyOperation<Call>[] = [];
  #frontier: readonly SearchConfiguration[];
  /** One valid order, as its position at the frontier and after each stored return. One element longer than `#returns`. */
  #trail: SearchConfiguration[];
  #clock = 0;
  #invoked: number;
  #unknown = 0;
  #forgetAt = 1;
  /** The first limit that forced possible orders to be discarded, or null. Once set, a failed search doesn't prove a violation. */
  #lost: Unjudged | null = null;

  /** Starts from a key that holds `state` after `before` earlier operations. */
  constructor(model: Model<Call>, limits: HistoryLimits, state: string | null, before: number, space = new Space(model)) {
    this.#model = model;
    this.#limits = limits;
    this.#invoked = before;
    this.#space = space;
    const { empty } = this.#space.sets;
    const start = { state: this.#space.stateNumber(state), done: empty, used: empty };
    this.#frontier = [start];
    this.#trail = [start];
  }

  /** The number of operations still stored. */
  get size(): number {
    return this.#operations.length;
  }

  invoke(id: number, what: Call): void {
    if (this.end !== null) return;
    this.#clock += 1;
    this.#invoked += 1;
    const call = this.#space.callNumber(what);
    const number = this.#invoked;
    const operation: KeyOperation<Call> = {
      number,
      id,
      what,
      call,
      status: 'open',
      answer: -1,
      harmless: false,
      invokedAt: this.#clock,
      returnedAt: Infinity,
    };
    this.#operations.push(operation);
    this.#open.set(id, operation);
  }

  /** Records that an operation has succeeded with `answer`. Sets `end` if no order explains the answer. */
  returned(id: number, answer: CallAnswer): void {
    const operation = this.#close(id);
    if (operation === null) return;
    operation.status = 'ok';
    operation.answer = this.#space.answerNumber(answer);
    operation.harmless = this.#model.changesNothing(operation.what, answer);
    this.#clock += 1;
    operation.returnedAt = this.#clock;
    this.#returns.push(operation);
    const next = this.#lengthened(operation);
    if (next === null) this.#findAnotherWay(operation, { is: answer });
    else if (this.#operations.length === 1 && this.#frontier.length === 1) return this.#forgetAll(next);
    else this.#trail.push(next);
    if (this.end === null) this.#forget();
  }

  /** Records that an operation's outcome will never be known. It may take effect at any later time, or never. */
  lost(id: number): void {
    const operation = this.#close(id);
    if (operation === null) return;
    operation.status = 'unknown';
    const used = this.#someHave(operation);
    if (this.#model.readsOnly(operation.what)) this.#remove(operation);
    else if (this.#unknown >= this.#limits.unknown && !used) {
      this.#remove(operation);
      this.#lost ??= { limit: 'unknown', most: this.#limits.unknown };
    } else {
      this.#unknown += 1;
      const moved = (each: SearchConfiguration): SearchConfiguration => this.#asUsed(each, operation);
      this.#frontier = this.#frontier.map(moved);
      this.#trail = this.#trail.map(moved);
    }
    this.#forget();
  }

  /** Records that an operation did not take effect and never will. Backtracks if the path relied on it. */
  refused(id: number): void {
    const operation = this.#close(id);
    if (operation === null) return;
    this.#clock += 1;
    this.#remove(operation);
    const without = (each: SearchConfiguration): boolean => elementOf(each.done, operation.number) === null;
    this.#frontier = this.#frontier.filter(without);
    const fitting = this.#trail.findIndex((each) => !without(each));
    if (fitting !== -1) {
      this.#trail.length = fitting;
      this.#findAnotherWay(operation, null);
    }
    if (this.end === null) this.#forget();
  }

  /** Returns an independent copy. */
  clone(): KeyHistory<Call> {
    const copy = new KeyHistory(this.#model, this.#limits, null, this.#invoked, this.#space);
    const copies = new Map(this.#operations.map((operation) => [operation, { ...operation }]));
    const copied = (operation: KeyOperation<Call>): KeyOperation<Call> => assertDefined(copies.get(operation), 'a copy');
    copy.end = this.end;
    copy.#operations = this.#operations.map(copied);
    copy.#open = new Map([...this.#open].map(([id, operation]) => [id, copied(operation)]));
    copy.#returns = this.#returns.map(copied);
    copy.#frontier = this.#frontier;
    copy.#trail = this.#trail.slice();
    copy.#clock = this.#clock;
    copy.#unknown = this.#unknown;
    copy.#forgetAt = this.#forgetAt;
    copy.#lost = this.#lost;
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

  #someHave({ number }: KeyOperation<Call>): boolean {
    const has = ({ done }: SearchConfiguration): boolean => elementOf(done, number) !== null;
    return this.#frontier.some(has) || this.#trail.some(has);
  }

  #asUsed(each: SearchConfiguration, { number }: KeyOperation<Call>): SearchConfiguration {
    const { sets } = this.#space;
    const element = elementOf(each.done, number);
    if (element === null) return each;
    return { state: each.state, done: sets.without(each.done, element), used: sets.with(each.used, number) };
  }

  /** Returns the position reached by appending the returned operation to the path, or null if its answer doesn't fit there. */
  #lengthened({ number, call, answer }: KeyOperation<Call>): SearchConfiguration | null {
    const last = this.#trail.at(-1);
    if (last === undefined) return null;
    const element = elementOf(last.done, number);
    if (element !== null) {
      if (answerOf(element) !== answer) return null;
      return { ...last, done: this.#space.sets.without(last.done, element) };
    }
    const there = this.#space.transition(last.state, call);
    return there.answer === answer ? { ...last, state: there.next } : null;
  }

  /** Searches for a new path that explains `operation`. If there is none, stops with a violation or an exceeded limit. */
  #findAnotherWay(operation: KeyOperation<Call>, answer: Misfit<Call>['answer']): void {
    const window = { space: this.#space, operations: this.#operations, returns: this.#returns };
    const take = (search: WayOut<Call>, level: number, start: SearchConfiguration): boolean => {
      const way = search.from(level, start);
      if (way !== null) this.#trail = [...this.#trail.slice(0, level), ...way];
      return way !== null;
    };
    const { length } = this.#trail;
    // The wrong choice may be far back. Try every backtracking distance with a small budget before raising the budget.
    for (const glance of GLANCES) {
      for (let back = 1; back <= length; back = back < length ? Math.min(2 * back, length) : length + 1) {
        const level = length - back;
        if (take(new WayOut(window, glance), level, assertDefined(this.#trail[level], 'a place on the trail'))) return;
      }
    }
    const search = new WayOut(window, this.#limits.search);
    for (let level = length - 1; level >= 0; level -= 1) {
      if (take(search, level, assertDefined(this.#trail[level], 'a place on the trail'))) return;
    }
    for (const start of this.#frontier) if (take(search, 0, start)) return;
    if (search.exhausted) this.#stop({ limit: 'search', most: this.#limits.search });
    else if (this.#lost !== null) this.#stop(this.#lost);
    else {
      const level = this.#returns.length - (answer === null ? 0 : 1);
      const concurrent = activeAt(this.#operations, this.#clock).filter((each) => each !== operation);
      const states = search.statesBefore(level);
      this.#stop({ misfit: { operation, answer, operations: this.#invoked, states, concurrent } });
    }
  }

  /** Stops checking this key and frees its history. */
  #stop(end: NonNullable<KeyHistory<Call>['end']>): void {
    this.end = end;
    this.#operations = [];
    this.#open.clear();
    this.#returns = [];
    this.#frontier = [];
    this.#trail = [];
    this.#space = new Space(this.#model);
  }

  /** Compacts in the simplest case. With one stored operation and one frontier position, `next` is the only possible result. */
  #forgetAll(next: SearchConfiguration): void {
    this.#operations = [];
    this.#returns = [];
    this.#frontier = [next];
    this.#trail = [next];
    this.#forgetAt = 1;
    if (this.#space.size > SPACE_MAX) this.#changeSpace();
  }

  /** Moves the frontier forward and drops the returns before it, as far as that is possible within the limits. */
  #forget(): void {
    const held = this.#returns.length;
    if (held < this.#forgetAt || held === 0) return;
    const oldest = this.#open.values().next().value;
    let count = held;
    if (oldest !== undefined) {
      if (held < FORGET_EVERY) return;
      // Stop where the oldest open operation was invoked. Up to there all answers are known, so nothing has to be guessed.
      count = this.#returns.findIndex(({ returnedAt }) => returnedAt > oldest.invokedAt);
      if (count === -1) count = held;
      if (count < held / 2 && held >= FORGET_ANYWAY) count = held >> 1;
    }
    const window = { space: this.#space, operations: this.#operations, returns: this.#returns };
    const { passed, frontier } = advance(window, this.#frontier, count, this.#limits.frontier);
    if (passed > 0) this.#forgetTo(passed, frontier);
    const left = this.#returns.length;
    if (left > this.#limits.window) {
      this.#lost ??= { limit: 'window', most: this.#limits.window };
      const middle = left >> 1;
      this.#forgetTo(middle, [assertDefined(this.#trail[middle], 'a place on the trail')]);
    }
    const dense = passed < count;
    this.#forgetAt = dense ? Math.max(FORGET_EVERY, 2 * this.#returns.length) : left < FORGET_EVERY ? 1 : left + FORGET_EVERY;
  }

  #forgetTo(count: number, frontier: readonly SearchConfiguration[]): void {
    const moment = assertDefined(this.#returns[count - 1], 'a return').returnedAt;
    this.#frontier = frontier;
    this.#returns = this.#returns.slice(count);
    this.#trail = this.#trail.slice(count);
    this.#operations = this.#operations.filter(({ returnedAt }) => returnedAt > moment);
    this.#forgetUsed();
    if (this.#space.size > SPACE_MAX) this.#changeSpace();
  }

  /** Drops the operations of unknown outcome that have taken effect in every remaining position, since they can't take effect again. */
  #forgetUsed(): void {
    const all = [...this.#frontier, ...this.#trail];
    const [first, ...others] = all;
    const common = (first?.used.elements ?? []).filter((number) => others.every(({ used }) => used.elements.includes(number)));
    if (common.length === 0) return;
    const { sets } = this.#space;
    const without = (each: SearchConfiguration): SearchConfiguration => ({
      ...each,
      used: common.reduce((used, number) => sets.without(used, number), each.used),
    });
    this.#frontier = this.#frontier.map(without);
    this.#trail = this.#trail.map(without);
    this.#operations = this.#operations.filter(({ number }) => !common.includes(number));
    this.#unknown -= common.length;
  }

  #changeSpace(): void {
    const from = this.#space;
    const to = new Space(this.#model);
    const translated = (each: SearchConfiguration): SearchConfiguration => translate(from, to, each);
    this.#frontier = this.#frontier.map(translated);
    this.#trail = this.#trail.map(translated);
    // Renumbering in place is safe: clones that still use the old space have their own copies of the operations.
    for (const operation of this.#operations) {
      operation.call = to.callNumber(operation.what);
      if (operation.status === 'ok') operation.answer = to.answerNumber(from.answer(operation.answer));
    }
    this.#space = to;
  }
}
