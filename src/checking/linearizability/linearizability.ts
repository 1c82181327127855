// Is a history linearizable: could every operation have taken effect at one
// moment between its invocation and its return? Judged as it happens, key by
// key, after Wing & Gong with Lowe's improvements ("Testing for
// linearizability", 2017).

import { CowMap } from '../cow.ts';
import { KeyHistory, type Unjudged } from './keyHistory.ts';
import { type CallAnswer, defaultLimits, type HistoryLimits, type Model } from './objectModel.ts';

export type LinearizabilityVerdict = 'linearizable' | 'not' | 'unknown';

/** What came of an operation. */
export type CallOutcome =
  | { readonly status: 'ok'; readonly answer: CallAnswer }
  /** It did not take effect and never will. */
  | { readonly status: 'refused' }
  /** It may take effect at any later time, or never. */
  | { readonly status: 'unknown' };

/** The first answer of a key that no order explains: what came before it could be explained. */
export interface UnexplainedAnswer<Call> {
  readonly key: string;
  readonly operation: CallRecord<Call>;
  /** Null: it was refused, but has to have taken effect. */
  readonly answer: { readonly is: CallAnswer } | null;
  /** How many operations on the key had been invoked: the shortest prefix that no order explains. */
  readonly prefix: number;
  /** What the key could hold before the answer. */
  readonly states: readonly (string | null)[];
  /** The others that were under way or may have taken effect. */
  readonly open: readonly CallRecord<Call>[];
}

export interface CallRecord<Call> {
  readonly id: number;
  readonly call: Call;
}

export interface LinearizabilityOptions {
  readonly limits?: Partial<HistoryLimits>;
  /** What a key holds before its first operation; the model's start by default. */
  readonly startOf?: (key: string) => string | null;
}

export interface Linearizability<Call> {
  /** An operation begins. `id` must not be that of one under way. */
  invoke(id: number, key: string, call: Call): void;
  /** It ends. What it shows that wasn't shown before; null: nothing. An unknown `id` is let pass. */
  return(id: number, outcome: CallOutcome): UnexplainedAnswer<Call> | null;
  /** Of the history so far, over all keys: `unknown` when a limit was reached on one and no key is wrong. */
  verdict(): LinearizabilityVerdict;
  /** One a key that is wrong, oldest first. */
  readonly findings: readonly UnexplainedAnswer<Call>[];
  /** The first key that could not be judged to its end, and why; null: none. */
  readonly unjudged: (Unjudged & { readonly key: string }) | null;
  /** How many operations are remembered, for tests of what is forgotten. */
  readonly size: number;
  /** A check that goes on from here by itself. Histories of keys are copied only when one side goes on with them. */
  clone(): Linearizability<Call>;
}

/** A check of the empty history. */
export function createLinearizability<Call>(model: Model<Call>, options: LinearizabilityOptions = {}): Linearizability<Call> {
  const limits = { ...defaultLimits, ...options.limits };
  return new Histories(model, limits, options.startOf ?? (() => model.start));
}

interface SharedHistory<Call> {
  /** Who may write to `history`; everybody else copies it first. */
  readonly owner: object;
  readonly history: QuietKey<Call>;
}

class Histories<Call> implements Linearizability<Call> {
  findings: readonly UnexplainedAnswer<Call>[] = [];
  unjudged: Linearizability<Call>['unjudged'] = null;
  readonly #model: Model<Call>;
  readonly #limits: HistoryLimits;
  readonly #startOf: (key: string) => string | null;
  #owner: object = {};
  #keys = new CowMap<string, SharedHistory<Call>>();
  /** The key of each operation under way. */
  #keyOf = new Map<number, string>();

  constructor(model: Model<Call>, limits: HistoryLimits, startOf: (key: string) => string | null) {
    this.#model = model;
    this.#limits = limits;
    this.#startOf = startOf;
  }

  get size(): number {
    let size = 0;
    for (const [, { history }] of this.#keys.entries()) size += history.size;
    return size;
  }

  invoke(id: number, key: string, call: Call): void {
    this.#keyOf.set(id, key);
    this.#historyOf(key).invoke(id, call);
  }

  return(id: number, outcome: CallOutcome): UnexplainedAnswer<Call> | null {
    const key = this.#keyOf.get(id);
    if (key === undefined) return null;
    this.#keyOf.delete(id);
    const history = this.#historyOf(key);
    if (history.end !== null) return null;
    if (outcome.status === 'ok') history.returned(id, outcome.answer);
    else if (outcome.status === 'refused') history.refused(id);
    else history.lost(id);
    return history.end === null ? null : this.#ended(key, history.end);
  }

  verdict(): LinearizabilityVerdict {
    if (this.findings.length > 0) return 'not';
    return this.unjudged === null ? 'linearizable' : 'unknown';
  }

  clone(): Linearizability<Call> {
    const copy = new Histories(this.#model, this.#limits, this.#startOf);
    copy.findings = this.findings;
    copy.unjudged = this.unjudged;
    copy.#keys = this.#keys.clone();
    copy.#keyOf = new Map(this.#keyOf);
    // Neither side owns the histories any more.
    this.#owner = {};
    return copy;
  }

  #historyOf(key: string): QuietKey<Call> {
    const kept = this.#keys.get(key);
    if (kept?.owner === this.#owner) return kept.history;
    const history = kept?.history.clone() ?? new QuietKey(this.#model, this.#limits, this.#startOf(key));
    this.#keys.set(key, { owner: this.#owner, history });
    return history;
  }

  #ended(key: string, end: NonNullable<QuietKey<Call>['end']>): UnexplainedAnswer<Call> | null {
    if ('limit' in end) {
      this.unjudged ??= { key, ...end };
      return null;
    }
    const { operation, answer, operations: prefix, states, concurrent } = end.misfit;
    const asked = ({ id, what: call }: typeof operation): CallRecord<Call> => ({ id, call });
    const finding = { key, operation: asked(operation), answer, prefix, states, open: concurrent.map(asked) };
    this.findings = [...this.findings, finding];
    return finding;
  }
}

// One key as long as its operations come one after the other: then what it holds says all, and an answer fits or doesn't. From the moment
// when two overlap, or nobody knows what became of one, it has a history (keyHistory.ts).

class QuietKey<Call> {
  readonly #model: Model<Call>;
  readonly #limits: HistoryLimits;
  #state: string | null;
  /** The operation under way. */
  #alone: { readonly id: number; readonly call: Call } | null = null;
  /** Operations before it. */
  #before = 0;
  #history: KeyHistory<Call> | null = null;

  constructor(model: Model<Call>, limits: HistoryLimits, state: string | null) {
    this.#model = model;
    this.#limits = limits;
    this.#state = state;
  }

  /** Why it is followed no further; null as long as it is. */
  get end(): KeyHistory<Call>['end'] {
    return this.#history === null ? null : this.#history.end;
  }

  /** How many operations are remembered. */
  get size(): number {
    return this.#history?.size ?? (this.#alone === null ? 0 : 1);
  }

  invoke(id: number, call: Call): void {
    if (this.#history === null && this.#alone === null) this.#alone = { id, call };
    else this.#remembered().invoke(id, call);
  }

  returned(id: number, answer: CallAnswer): void {
    if (this.#history === null && this.#alone?.id === id) {
      const there = this.#model.apply(this.#state, this.#alone.call);
      if (there.answer === answer) {
        this.#state = there.next;
        this.#over();
        return;
      }
    }
    this.#remembered().returned(id, answer);
  }

  /** Nobody will ever hear whether it took effect. */
  lost(id: number): void {
    if (this.#history === null && this.#alone?.id === id && this.#model.readsOnly(this.#alone.call)) this.#over();
    else this.#remembered().lost(id);
  }

  /** It did not take effect and never will. */
  refused(id: number): void {
    if (this.#history === null && this.#alone?.id === id) this.#over();
    else this.#remembered().refused(id);
  }

  /** A key that goes on from here by itself. */
  clone(): QuietKey<Call> {
    const copy = new QuietKey(this.#model, this.#limits, this.#state);
    copy.#alone = this.#alone;
    copy.#before = this.#before;
    copy.#history = this.#history === null ? null : this.#history.clone();
    return copy;
  }

  #over(): void {
    this.#alone = null;
    this.#before += 1;
  }

  #remembered(): KeyHistory<Call> {
    if (this.#history !== null) return this.#history;
    const history = new KeyHistory(this.#model, this.#limits, this.#state, this.#before);
    if (this.#alone !== null) history.invoke(this.#alone.id, this.#alone.call);
    this.#history = history;
    return history;
  }
}
