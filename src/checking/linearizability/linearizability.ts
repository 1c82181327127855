// Checks whether a history of operations is linearizable: whether each operation could have taken effect at a single instant
// between its invocation and its return. The check is incremental and treats each key separately. It follows Wing & Gong's
// algorithm with Lowe's improvements ("Testing for linearizability", 2017).

import { CopyOnWriteMap } from '../copyOnWrite.ts';
import { SingleKeyHistoryChecker, type ExceededSearchLimit } from './singleKeyHistoryChecker.ts';
import {
  type OperationReturnValue,
  defaultLinearizabilityLimits,
  type LinearizabilityCostLimits,
  type SequentialSpecification,
} from './objectModel.ts';

/** The result of a linearizability check. `unknown` means that it reached a cost limit without finding a violation. */
export type LinearizabilityVerdict = 'linearizable' | 'not' | 'unknown';

/** How an operation in a history ended: with an answer, with a refusal, or with an unknown outcome. */
export type OperationEndStatus =
  | { readonly status: 'ok'; readonly answer: OperationReturnValue }
  /** The operation did not take effect and never will. */
  | { readonly status: 'refused' }
  /** The operation may take effect at any later time, or never. */
  | { readonly status: 'unknown' };

/** A linearizability violation: the first response to a client, on one key, that no order of the operations explains. */
export interface NonLinearizableAnswer<Call> {
  readonly key: string;
  readonly operation: InvokedOperation<Call>;
  /** The operation's answer. Null if it was refused although other answers show that it took effect. */
  readonly answer: { readonly is: OperationReturnValue } | null;
  /** The number of operations invoked on the key so far, which is the shortest prefix of its history that isn't linearizable. */
  readonly prefix: number;
  /** The states that the key could have had before the answer. */
  readonly states: readonly (string | null)[];
  /** The other operations that were in progress or may have taken effect. */
  readonly open: readonly InvokedOperation<Call>[];
}

/** An operation in a history: the id under which it was invoked, and its call. */
export interface InvokedOperation<Call> {
  readonly id: number;
  readonly call: Call;
}

export interface LinearizabilityOptions {
  readonly limits?: Partial<LinearizabilityCostLimits>;
  /** Returns a key's state before its first operation. Defaults to the model's `start`. */
  readonly startOf?: (key: string) => string | null;
}

/** An incremental linearizability checker. Report invocations and returns to it in the order in which they happen. */
export interface LinearizabilityChecker<Call> {
  /** Records the start of an operation. `id` must differ from those of all operations in progress. */
  invoke(id: number, key: string, call: Call): void;
  /** Records the end of an operation, and returns the new violation that it reveals, or null. An unknown `id` is ignored. */
  return(id: number, outcome: OperationEndStatus): NonLinearizableAnswer<Call> | null;
  /** Returns the verdict on all keys so far. It is `unknown` if some key exceeded a limit and no key has a violation. */
  verdict(): LinearizabilityVerdict;
  /** The violations found, oldest first, at most one per key. */
  readonly findings: readonly NonLinearizableAnswer<Call>[];
  /** The first key on which the check gave up, and the limit that it exceeded. Null if there is none. */
  readonly exceededLimit: (ExceededSearchLimit & { readonly key: string }) | null;
  /** The number of operations still stored. Tests use it to verify that old operations are dropped. */
  readonly size: number;
  /** Returns an independent copy. A key's history is copied only when either side next changes it. */
  clone(): LinearizabilityChecker<Call>;
}

/** Creates a linearizability checker with an empty history, for keys that each behave like `model`. */
export function createLinearizabilityChecker<Call>(
  model: SequentialSpecification<Call>,
  options: LinearizabilityOptions = {},
): LinearizabilityChecker<Call> {
  const limits = { ...defaultLinearizabilityLimits, ...options.limits };
  return new PerKeyChecker(model, limits, options.startOf ?? (() => model.start));
}

interface SharedHistory<Call> {
  /** Identifies the one checker that may write to `history`. Any other must copy it first. */
  readonly owner: object;
  readonly history: KeyChecker<Call>;
}

class PerKeyChecker<Call> implements LinearizabilityChecker<Call> {
  findings: readonly NonLinearizableAnswer<Call>[] = [];
  exceededLimit: LinearizabilityChecker<Call>['exceededLimit'] = null;
  readonly #model: SequentialSpecification<Call>;
  readonly #limits: LinearizabilityCostLimits;
  readonly #startOf: (key: string) => string | null;
  #owner: object = {};
  #keys = new CopyOnWriteMap<string, SharedHistory<Call>>();
  /** The key of each operation in progress. */
  #keyOf = new Map<number, string>();

  constructor(model: SequentialSpecification<Call>, limits: LinearizabilityCostLimits, startOf: (key: string) => string | null) {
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

  return(id: number, outcome: OperationEndStatus): NonLinearizableAnswer<Call> | null {
    const key = this.#keyOf.get(id);
    if (key === undefined) return null;
    this.#keyOf.delete(id);
    const history = this.#historyOf(key);
    if (history.end !== null) return null;
    if (outcome.status === 'ok') history.recordOk(id, outcome.answer);
    else if (outcome.status === 'refused') history.recordRefused(id);
    else history.recordUnknown(id);
    return history.end === null ? null : this.#recordEnd(key, history.end);
  }

  verdict(): LinearizabilityVerdict {
    if (this.findings.length > 0) return 'not';
    return this.exceededLimit === null ? 'linearizable' : 'unknown';
  }

  clone(): LinearizabilityChecker<Call> {
    const copy = new PerKeyChecker(this.#model, this.#limits, this.#startOf);
    copy.findings = this.findings;
    copy.exceededLimit = this.exceededLimit;
    copy.#keys = this.#keys.clone();
    copy.#keyOf = new Map(this.#keyOf);
    // Give up ownership, so that both the original and the copy must copy a history before changing it.
    this.#owner = {};
    return copy;
  }

  #historyOf(key: string): KeyChecker<Call> {
    const shared = this.#keys.get(key);
    if (shared?.owner === this.#owner) return shared.history;
    const history = shared?.history.clone() ?? new KeyChecker(this.#model, this.#limits, this.#startOf(key));
    this.#keys.set(key, { owner: this.#owner, history });
    return history;
  }

  #recordEnd(key: string, end: NonNullable<KeyChecker<Call>['end']>): NonLinearizableAnswer<Call> | null {
    if ('limit' in end) {
      this.exceededLimit ??= { key, ...end };
      return null;
    }
    const { operation, answer, operations: prefix, states, concurrent } = end.violation;
    const toCallRecord = ({ id, what: call }: typeof operation): InvokedOperation<Call> => ({ id, call });
    const finding = { key, operation: toCallRecord(operation), answer, prefix, states, open: concurrent.map(toCallRecord) };
    this.findings = [...this.findings, finding];
    return finding;
  }
}

// The fast path for one key. While its operations don't overlap, the current state is enough to check each answer. The full
// search (`SingleKeyHistoryChecker`) takes over as soon as two operations overlap, a write's outcome is unknown, or an answer doesn't fit.

class KeyChecker<Call> {
  readonly #model: SequentialSpecification<Call>;
  readonly #limits: LinearizabilityCostLimits;
  #state: string | null;
  /** The only operation in progress, while on the fast path. */
  #current: { readonly id: number; readonly call: Call } | null = null;
  /** The number of operations finished on the fast path. */
  #finishedCount = 0;
  #history: SingleKeyHistoryChecker<Call> | null = null;

  constructor(model: SequentialSpecification<Call>, limits: LinearizabilityCostLimits, state: string | null) {
    this.#model = model;
    this.#limits = limits;
    this.#state = state;
  }

  /** Why checking of this key has stopped; null while it continues. */
  get end(): SingleKeyHistoryChecker<Call>['end'] {
    return this.#history === null ? null : this.#history.end;
  }

  /** The number of operations still stored. */
  get size(): number {
    return this.#history?.size ?? (this.#current === null ? 0 : 1);
  }

  invoke(id: number, call: Call): void {
    if (this.#history === null && this.#current === null) this.#current = { id, call };
    else this.#fullHistory().invoke(id, call);
  }

  recordOk(id: number, answer: OperationReturnValue): void {
    if (this.#history === null && this.#current?.id === id) {
      const effect = this.#model.apply(this.#state, this.#current.call);
      if (effect.answer === answer) {
        this.#state = effect.next;
        this.#finishCurrent();
        return;
      }
    }
    this.#fullHistory().recordOk(id, answer);
  }

  /** Records that an operation's outcome will never be known. */
  recordUnknown(id: number): void {
    if (this.#history === null && this.#current?.id === id && this.#model.isReadOnly(this.#current.call)) this.#finishCurrent();
    else this.#fullHistory().recordUnknown(id);
  }

  /** Records that an operation did not take effect and never will. */
  recordRefused(id: number): void {
    if (this.#history === null && this.#current?.id === id) this.#finishCurrent();
    else this.#fullHistory().recordRefused(id);
  }

  /** Returns an independent copy. */
  clone(): KeyChecker<Call> {
    const copy = new KeyChecker(this.#model, this.#limits, this.#state);
    copy.#current = this.#current;
    copy.#finishedCount = this.#finishedCount;
    copy.#history = this.#history === null ? null : this.#history.clone();
    return copy;
  }

  #finishCurrent(): void {
    this.#current = null;
    this.#finishedCount += 1;
  }

  #fullHistory(): SingleKeyHistoryChecker<Call> {
    if (this.#history !== null) return this.#history;
    const history = new SingleKeyHistoryChecker(this.#model, this.#limits, this.#state, this.#finishedCount);
    if (this.#current !== null) history.invoke(this.#current.id, this.#current.call);
    this.#history = history;
    return history;
  }
}
