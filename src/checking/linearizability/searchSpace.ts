// What one key's search calculates with: states, calls and answers by number, and where a linearization may stand.

import { present } from '../../base/assert.ts';
import type { CallAnswer, Model } from './objectModel.ts';

// Small sets of numbers, each kept once, so that equal sets are the same object and a step to another set is one look-up.

export interface SmallSet {
  /** Unique among the sets of one table. */
  readonly id: number;
  /** Ascending. */
  readonly elements: readonly number[];
  readonly plus: Map<number, SmallSet>;
  readonly minus: Map<number, SmallSet>;
}

class SetTable {
  readonly empty: SmallSet;
  readonly #byText = new Map<string, SmallSet>();

  constructor() {
    this.empty = this.of([]);
  }

  /** How many sets there are. */
  get size(): number {
    return this.#byText.size;
  }

  /** The set of `elements`, which ascend. */
  of(elements: readonly number[]): SmallSet {
    const text = elements.join();
    const known = this.#byText.get(text);
    if (known !== undefined) return known;
    const made: SmallSet = { id: this.#byText.size, elements, plus: new Map(), minus: new Map() };
    this.#byText.set(text, made);
    return made;
  }

  /** `set` and `element`. */
  with(set: SmallSet, element: number): SmallSet {
    const known = set.plus.get(element);
    if (known !== undefined) return known;
    const elements = set.elements.includes(element) ? set.elements : [...set.elements, element].sort((a, b) => a - b);
    const made = this.of(elements);
    set.plus.set(element, made);
    return made;
  }

  /** `set` but not `element`. */
  without(set: SmallSet, element: number): SmallSet {
    const known = set.minus.get(element);
    if (known !== undefined) return known;
    const made = this.of(set.elements.filter((each) => each !== element));
    set.minus.set(element, made);
    return made;
  }
}

/** Is every element of `a` in `b`? */
function isSubset(a: SmallSet, b: SmallSet): boolean {
  if (a === b || a.elements.length === 0) return true;
  if (a.elements.length >= b.elements.length) return false;
  let at = 0;
  for (const element of a.elements) {
    while (at < b.elements.length && (b.elements[at] as number) < element) at += 1;
    if (b.elements[at] !== element) return false;
  }
  return true;
}

// The numbers that one key's search calculates with: states, calls and answers by number, and what each call does in each state, found out
// once.

/** What a call does in a state; both are numbers of the space. */
export interface Transition {
  readonly next: number;
  readonly answer: number;
}

/** A two-way table between values and numbers from 0 on. */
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

export class Space<Call> {
  readonly sets = new SetTable();
  readonly #model: Model<Call>;
  readonly #states = new Numbering<string | null>();
  readonly #answers = new Numbering<CallAnswer>();
  readonly #calls = new Numbering<Call>();
  readonly #transitions = new Map<number, Transition>();
  /** Of all states together. */
  #characters = 0;

  constructor(model: Model<Call>) {
    this.#model = model;
  }

  /** How much room this takes, in things of about 100 bytes. Nothing is ever forgotten, so whoever uses a space changes to a new one in time. */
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

  answerNumber(answer: CallAnswer): number {
    return this.#answers.numberOf(answer);
  }

  answer(number: number): CallAnswer {
    return this.#answers.values[number] ?? null;
  }

  callNumber(call: Call): number {
    return this.#calls.numberOf(call, this.#model.keyOf(call));
  }

  transition(state: number, call: number): Transition {
    const key = state * CALLS_MAX + call;
    const known = this.#transitions.get(key);
    if (known !== undefined) return known;
    const { next, answer } = this.#model.apply(this.state(state), present(this.#calls.values[call], 'the call'));
    const made = { next: this.stateNumber(next), answer: this.answerNumber(answer) };
    this.#transitions.set(key, made);
    return made;
  }
}

// Where a linearization may stand: the state of the object, and which operations have taken effect though they haven't returned.

/** One operation of one key. `answer` and `call` are numbers of the key's space. */
export interface KeyOperation<Call> {
  /** Ascends in the order of invocation. */
  readonly number: number;
  /** What its caller calls it. */
  readonly id: number;
  readonly what: Call;
  call: number;
  /** `unknown`: it may take effect at any time or never, and will not return. */
  status: 'open' | 'ok' | 'unknown';
  answer: number;
  /** With its answer it has changed nothing. */
  harmless: boolean;
  readonly invokedAt: number;
  /** Infinity as long as it hasn't. */
  returnedAt: number;
}

/**
 * `done`: operations that have taken effect and will return, each with the
 * answer it then got. `used`: operations of unknown outcome that have taken
 * effect. With the same state and `done`, the fewer are used the better: what
 * has not been used may still be.
 */
export interface SearchConfiguration {
  readonly state: number;
  readonly done: SmallSet;
  readonly used: SmallSet;
}

const ANSWERS_MAX = 2 ** 21;

/** How an operation and its answer stand in `done`. */
export function doneElement(operation: number, answer: number): number {
  return operation * ANSWERS_MAX + answer;
}

export function operationOf(element: number): number {
  return Math.floor(element / ANSWERS_MAX);
}

export function answerOf(element: number): number {
  return element % ANSWERS_MAX;
}

/** The operation's element of `done`, or null while it hasn't taken effect. */
export function elementOf(done: SmallSet, operation: number): number | null {
  for (const element of done.elements) if (operationOf(element) === operation) return element;
  return null;
}

/** The same configuration in the numbers of another space. */
export function translate<Call>(from: Space<Call>, to: Space<Call>, { state, done, used }: SearchConfiguration): SearchConfiguration {
  const elements = done.elements.map((element) => doneElement(operationOf(element), to.answerNumber(from.answer(answerOf(element)))));
  return {
    state: to.stateNumber(from.state(state)),
    done: to.sets.of(elements),
    used: to.sets.of(used.elements),
  };
}

const SETS_MAX = 2 ** 26;

/** Configurations that were met, without those that a better one was met instead of. */
export class Met {
  readonly #byPlace = new Map<number, SearchConfiguration[]>();
  size = 0;

  /** Adds `met`; false when it, or one that can do all it can, is there already. */
  add(met: SearchConfiguration): boolean {
    const place = met.state * SETS_MAX + met.done.id;
    const there = this.#byPlace.get(place);
    if (there === undefined) {
      this.#byPlace.set(place, [met]);
      this.size += 1;
      return true;
    }
    if (there.some(({ used }) => isSubset(used, met.used))) return false;
    const kept = there.filter(({ used }) => !isSubset(met.used, used));
    this.size += 1 + kept.length - there.length;
    kept.push(met);
    this.#byPlace.set(place, kept);
    return true;
  }

  all(): SearchConfiguration[] {
    return [...this.#byPlace.values()].flat();
  }
}
