// Data structures for the linearizability search on one key. States, calls, answers and sets of operations are interned as
// numbers, so that search positions are cheap to compare and each transition of the model is computed only once.

import { assertDefined } from '../../base/assert.ts';
import type { OperationReturnValue, SequentialSpecification } from './objectModel.ts';

// Small immutable sets of numbers. They are interned, so equal sets are the same object, and adding or removing an element is a
// cached lookup.

/** An interned, immutable set of numbers. `plus` and `minus` cache the sets that result from adding or removing one element. */
export interface InternedNumberSet {
  /** Unique among the sets of one `SetTable`. */
  readonly id: number;
  /** In ascending order. */
  readonly elements: readonly number[];
  readonly plus: Map<number, InternedNumberSet>;
  readonly minus: Map<number, InternedNumberSet>;
}

class SetTable {
  readonly empty: InternedNumberSet;
  readonly #byText = new Map<string, InternedNumberSet>();

  constructor() {
    this.empty = this.of([]);
  }

  /** The number of distinct sets created so far. */
  get size(): number {
    return this.#byText.size;
  }

  /** Returns the interned set of `elements`, which must be in ascending order. */
  of(elements: readonly number[]): InternedNumberSet {
    const text = elements.join();
    const known = this.#byText.get(text);
    if (known !== undefined) return known;
    const created: InternedNumberSet = { id: this.#byText.size, elements, plus: new Map(), minus: new Map() };
    this.#byText.set(text, created);
    return created;
  }

  /** Returns `set` with `element` added. */
  with(set: InternedNumberSet, element: number): InternedNumberSet {
    const known = set.plus.get(element);
    if (known !== undefined) return known;
    const elements = set.elements.includes(element) ? set.elements : [...set.elements, element].sort((a, b) => a - b);
    const created = this.of(elements);
    set.plus.set(element, created);
    return created;
  }

  /** Returns `set` with `element` removed. */
  without(set: InternedNumberSet, element: number): InternedNumberSet {
    const known = set.minus.get(element);
    if (known !== undefined) return known;
    const created = this.of(set.elements.filter((each) => each !== element));
    set.minus.set(element, created);
    return created;
  }
}

/** Returns true if every element of `a` is in `b`. Both must come from the same `SetTable`. */
function isSubset(a: InternedNumberSet, b: InternedNumberSet): boolean {
  if (a === b || a.elements.length === 0) return true;
  if (a.elements.length >= b.elements.length) return false;
  let at = 0;
  for (const element of a.elements) {
    while (at < b.elements.length && (b.elements[at] as number) < element) at += 1;
    if (b.elements[at] !== element) return false;
  }
  return true;
}

// Interning of states, calls and answers, and the cache of the model's transitions.

/**
 * The result of one operation in one state of the linearizability checker's sequential model: the next state and the return
 * value, both as their ids in an `InternedTransitionCache`.
 */
export interface ModelTransition {
  readonly next: number;
  readonly answer: number;
}

/** Assigns consecutive numbers, starting at 0, to distinct values. */
class Numbering<T> {
  readonly values: T[] = [];
  readonly #numbers = new Map<unknown, number>();

  numberOf(value: T, key: unknown = value): number {
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.values.length);
    return this.values.push(value) - 1;
  }
}

const CALLS_MAX = 2 ** 24;

/** Numbers the states, calls and answers of one key's linearizability search, and caches the model's transitions between them. */
export class InternedTransitionCache<Call> {
  readonly sets = new SetTable();
  readonly #model: SequentialSpecification<Call>;
  readonly #states = new Numbering<string | null>();
  readonly #answers = new Numbering<OperationReturnValue>();
  readonly #calls = new Numbering<Call>();
  readonly #transitions = new Map<number, ModelTransition>();
  /** The total length of all interned states. */
  #characters = 0;

  constructor(model: SequentialSpecification<Call>) {
    this.#model = model;
  }

  /**
   * Estimated memory use, in units of about 100 bytes. Nothing is ever evicted, so the owner must switch to a new space when this
   * gets large.
   */
  get size(): number {
    return this.sets.size + this.#transitions.size + this.#characters / 50;
  }

  stateNumber(state: string | null): number {
    const before = this.#states.values.length;
    const number = this.#states.numberOf(state);
    if (number === before) this.#characters += state?.length ?? 0;
    return number;
  }

  state(number: number): string | null {
    return this.#states.values[number] ?? null;
  }

  answerNumber(answer: OperationReturnValue): number {
    return this.#answers.numberOf(answer);
  }

  answer(number: number): OperationReturnValue {
    return this.#answers.values[number] ?? null;
  }

  callNumber(call: Call): number {
    return this.#calls.numberOf(call, this.#model.fingerprint(call));
  }

  transition(state: number, call: number): ModelTransition {
    const key = state * CALLS_MAX + call;
    const known = this.#transitions.get(key);
    if (known !== undefined) return known;
    const { next, answer } = this.#model.apply(this.state(state), assertDefined(this.#calls.values[call], 'the call'));
    const created = { next: this.stateNumber(next), answer: this.answerNumber(answer) };
    this.#transitions.set(key, created);
    return created;
  }
}

// Search positions: the object's state, and which operations have taken effect without having returned.

/**
 * One client operation on a key, in the linearizability check. `what` is the call itself; `call` and `answer` are numbers in the
 * key's `InternedTransitionCache`.
 */
export interface KeyOperation<Call> {
  /** The operation's sequence number, in order of invocation. */
  readonly number: number;
  /** The id under which the caller invoked it. */
  readonly id: number;
  readonly what: Call;
  call: number;
  /** `open`: in progress. `ok`: has returned an answer. `unknown`: will never return, and may take effect at any time or never. */
  status: 'open' | 'ok' | 'unknown';
  answer: number;
  /** True if the operation's answer shows that it changed nothing. */
  changedNothing: boolean;
  readonly invokedAt: number;
  /** Infinity until the operation has returned. */
  returnedAt: number;
}

/**
 * A position in the search for a linearization (a "configuration" in Lowe's paper): the object's state and the operations applied
 * early.
 *
 * `done` holds the operations that have taken effect but not yet returned, each with the answer it got. `used` holds the
 * operations of unknown outcome that have taken effect. With equal `state` and `done`, a position whose `used` is a subset of
 * another's is at least as good, since it can still apply the rest.
 */
export interface PartialLinearization {
  readonly state: number;
  readonly done: InternedNumberSet;
  readonly used: InternedNumberSet;
}

const ANSWERS_MAX = 2 ** 21;

/** Packs the interned numbers of a client operation and of its response into one number, an element of `PartialLinearization.done`. */
export function packOperationAndAnswer(operation: number, answer: number): number {
  return operation * ANSWERS_MAX + answer;
}

/** Returns the operation's number from a value packed by `packOperationAndAnswer`. */
export function unpackOperationId(element: number): number {
  return Math.floor(element / ANSWERS_MAX);
}

/** Extracts the number that identifies an operation's result from an integer made by `packOperationAndAnswer`. */
export function unpackAnswerId(element: number): number {
  return element % ANSWERS_MAX;
}

/**
 * Looks up `operation` in `done`, the set of operations that a linearizability search has already ordered. Returns the element
 * that packs the operation with its answer, or null if the operation hasn't taken effect.
 */
export function findLinearizedOperation(done: InternedNumberSet, operation: number): number | null {
  for (const element of done.elements) if (unpackOperationId(element) === operation) return element;
  return null;
}

/** Converts a partial linearization from the ids that one `InternedTransitionCache` assigns to those of another. */
export function renumberPartialLinearization<Call>(
  from: InternedTransitionCache<Call>,
  to: InternedTransitionCache<Call>,
  { state, done, used }: PartialLinearization,
): PartialLinearization {
  const elements = done.elements.map((element) =>
    packOperationAndAnswer(unpackOperationId(element), to.answerNumber(from.answer(unpackAnswerId(element)))),
  );
  return {
    state: to.stateNumber(from.state(state)),
    done: to.sets.of(elements),
    used: to.sets.of(used.elements),
  };
}

const SETS_MAX = 2 ** 26;

/**
 * The set of partial linearizations that a search has visited. One is left out if another has the same object state (`state`),
 * the same applied operations that haven't returned (`done`), and a subset of its applied operations of unknown outcome (`used`).
 * The other can then reach everything that it can.
 */
export class VisitedLinearizationSet {
  readonly #byStateAndDone = new Map<number, PartialLinearization[]>();
  size = 0;

  /** Adds a position. Returns false if the set already has it, or one that is at least as good. */
  add(position: PartialLinearization): boolean {
    const key = position.state * SETS_MAX + position.done.id;
    const existing = this.#byStateAndDone.get(key);
    if (existing === undefined) {
      this.#byStateAndDone.set(key, [position]);
      this.size += 1;
      return true;
    }
    if (existing.some(({ used }) => isSubset(used, position.used))) return false;
    const remaining = existing.filter(({ used }) => !isSubset(position.used, used));
    this.size += 1 + remaining.length - existing.length;
    remaining.push(position);
    this.#byStateAndDone.set(key, remaining);
    return true;
  }

  all(): PartialLinearization[] {
    return [...this.#byStateAndDone.values()].flat();
  }
}
