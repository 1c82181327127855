/**
 * The history of one key as it happens. One way in which it may have gone (the
 * trail) is kept and lengthened by every answer; only where an answer doesn't
 * fit is another way searched, from the newest part backwards. From time to
 * time all possible configurations at one moment (the frontier) take the place
 * of everything before it, so that the cost of an operation doesn't grow.
 */
import { present } from '../../base/assert.ts';
import { answerOf, elementOf, type KeyOperation, type SearchConfiguration, Space, translate } from './searchSpace.ts';
import type { CallAnswer, HistoryLimits, Model } from './objectModel.ts';
import { activeAt, advance, WayOut } from './searchOrder.ts';

/** What was found when no order fitted. */
export interface Misfit<Call> {
  readonly operation: KeyOperation<Call>;
  /** Null: it was refused. */
  readonly answer: { readonly is: CallAnswer } | null;
  /** Operations of the key that had been invoked by then. */
  readonly operations: number;
  /** What the object could hold before the answer. */
  readonly states: readonly (string | null)[];
  /** Others that were under way or may have taken effect since what was kept of the past. */
  readonly concurrent: readonly KeyOperation<Call>[];
}

/** Why nobody can say whether a history is linearizable: it has more than `most` operations or configurations. */
export interface Unjudged {
  readonly limit: keyof HistoryLimits;
  readonly most: number;
}

/** Returns between two attempts to forget. */
const FORGET_EVERY = 32;
/** So many returns make it worth while to forget even while an operation from before them is still open. */
const FORGET_ANYWAY = 512;
/** Configurations that a quick search may look at, besides as many as there are returns. */
const GLANCES = [100, 3_000];
const SPACE_MAX = 20_000;

export class KeyHistory<Call> {
  /** Why the history is followed no further; null as long as it is followed. */
  end: { readonly misfit: Misfit<Call> } | Unjudged | null = null;
  readonly #model: Model<Call>;
  readonly #limits: HistoryLimits;
  #space: Space<Call>;
  #operations: KeyOperation<Call>[] = [];
  #open = new Map<number, KeyOperation<Call>>();
  #returns: KeyOperation<Call>[] = [];
  #frontier: readonly SearchConfiguration[];
  /** One more than there are returns: where one possible way stood at the frontier and after each. */
  #trail: SearchConfiguration[];
  #clock = 0;
  #invoked: number;
  #unknown = 0;
  #forgetAt = 1;
  /** Which limit has made the past incomplete; null: none. */
  #lost: Unjudged | null = null;

  /** `before`: how many operations have led to `state`. */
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

  /** How many operations are remembered. */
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

  /** Nobody will ever hear whether it took effect. */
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

  /** It did not take effect and never will. */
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

  /** A history that goes on from here by itself. */
  clone(): KeyHistory<Call> {
    const copy = new KeyHistory(this.#model, this.#limits, null, this.#invoked, this.#space);
    const copies = new Map(this.#operations.map((operation) => [operation, { ...operation }]));
    const copied = (operation: KeyOperation<Call>): KeyOperation<Call> => present(copies.get(operation), 'a copy');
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

  /** Where the trail stands after the answer, if it simply goes on. */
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

  #findAnotherWay(operation: KeyOperation<Call>, answer: Misfit<Call>['answer']): void {
    const window = { space: this.#space, operations: this.#operations, returns: this.#returns };
    const take = (search: WayOut<Call>, level: number, start: SearchConfiguration): boolean => {
      const way = search.from(level, start);
      if (way !== null) this.#trail = [...this.#trail.slice(0, level), ...way];
      return way !== null;
    };
    const { length } = this.#trail;
    // The wrong turn may lie further back than it shows, so a little is tried from far before much is tried from near.
    for (const glance of GLANCES) {
      for (let back = 1; back <= length; back = back < length ? Math.min(2 * back, length) : length + 1) {
        const level = length - back;
        if (take(new WayOut(window, glance), level, present(this.#trail[level], 'a place on the trail'))) return;
      }
    }
    const search = new WayOut(window, this.#limits.search);
    for (let level = length - 1; level >= 0; level -= 1) {
      if (take(search, level, present(this.#trail[level], 'a place on the trail'))) return;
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

  /** Nothing more can be said about this key, so nothing more is kept. */
  #stop(end: NonNullable<KeyHistory<Call>['end']>): void {
    this.end = end;
    this.#operations = [];
    this.#open.clear();
    this.#returns = [];
    this.#frontier = [];
    this.#trail = [];
    this.#space = new Space(this.#model);
  }

  /** No other operation is remembered, and there was one possible past: so the one that has just returned took effect in the only way there is. */
  #forgetAll(next: SearchConfiguration): void {
    this.#operations = [];
    this.#returns = [];
    this.#frontier = [next];
    this.#trail = [next];
    this.#forgetAt = 1;
    if (this.#space.size > SPACE_MAX) this.#changeSpace();
  }

  /** Puts all possible configurations in the place of what lies before them, where that is cheap. */
  #forget(): void {
    const held = this.#returns.length;
    if (held < this.#forgetAt || held === 0) return;
    const oldest = this.#open.values().next().value;
    let count = held;
    if (oldest !== undefined) {
      if (held < FORGET_EVERY) return;
      // Up to there every answer is known, so nothing need be guessed.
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
      this.#forgetTo(middle, [present(this.#trail[middle], 'a place on the trail')]);
    }
    const dense = passed < count;
    this.#forgetAt = dense ? Math.max(FORGET_EVERY, 2 * this.#returns.length) : left < FORGET_EVERY ? 1 : left + FORGET_EVERY;
  }

  #forgetTo(count: number, frontier: readonly SearchConfiguration[]): void {
    const moment = present(this.#returns[count - 1], 'a return').returnedAt;
    this.#frontier = frontier;
    this.#returns = this.#returns.slice(count);
    this.#trail = this.#trail.slice(count);
    this.#operations = this.#operations.filter(({ returnedAt }) => returnedAt > moment);
    this.#forgetUsed();
    if (this.#space.size > SPACE_MAX) this.#changeSpace();
  }

  /** What has taken effect in every possible past need not be remembered as something that may. */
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
    // Copies of this history may still use the old numbers: their operations are their own.
    for (const operation of this.#operations) {
      operation.call = to.callNumber(operation.what);
      if (operation.status === 'ok') operation.answer = to.answerNumber(from.answer(operation.answer));
    }
    this.#space = to;
  }
}
