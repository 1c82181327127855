// Long work of the engine, done in pieces: in between the worker's event loop
// turns, which is where a cancel comes in, and the page hears how far it is.

import type { Pieces } from '../../base/pieces.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { Refused } from '../contract/refused.ts';

/** How long a piece may take before the event loop has its turn. */
const PIECE_MS = 50;
/** Nobody has to hear of what is done sooner than this. */
const QUIET_MS = 400;
/** Between two words about how far it is. */
const WORD_MS = 100;

/** Somebody called the work off: nothing has changed. */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

export class LongWork {
  readonly #clock: () => number;
  readonly #breathe: () => Promise<void>;
  readonly #calledOff = new Set<number>();
  #call: number | null = null;
  #tell: (progress: WorkProgress) => void = () => undefined;
  #pauseAt = 0;
  #wordAt = 0;

  /** `clock`: real milliseconds. `breathe`: lets the event loop turn. */
  constructor(clock: () => number, breathe: () => Promise<void>) {
    this.#clock = clock;
    this.#breathe = breathe;
  }

  /** Does the work of one call, which `tell` hears about when it takes long. @throws Cancelled */
  async of<T>(call: number, tell: (progress: WorkProgress) => void, work: () => Promise<T>): Promise<T> {
    this.#call = call;
    this.#tell = tell;
    const now = this.#clock();
    this.#pauseAt = now + PIECE_MS;
    this.#wordAt = now + QUIET_MS;
    try {
      this.#stopIfCalledOff();
      return await work();
    } finally {
      this.#calledOff.delete(call);
      this.#call = null;
      this.#tell = () => undefined;
    }
  }

  /** Calls off what a call asks for, also when it has not begun. */
  cancel(call: number): void {
    this.#calledOff.add(call);
  }

  /** Is it time for a pause? */
  isDue(): boolean {
    return this.#clock() >= this.#pauseAt;
  }

  /** Lets the event loop turn. @throws Cancelled */
  async pause(progress: WorkProgress): Promise<void> {
    if (this.#clock() >= this.#wordAt) {
      this.#tell(progress);
      this.#wordAt = this.#clock() + WORD_MS;
    }
    await this.#breathe();
    this.#pauseAt = this.#clock() + PIECE_MS;
    this.#stopIfCalledOff();
  }

  /** After a pause, if it is time for one; false: somebody called it off, and what was done stays. */
  async goesOn(progress: () => WorkProgress): Promise<boolean> {
    if (!this.isDue()) return true;
    try {
      await this.pause(progress());
      return true;
    } catch (error) {
      if (error instanceof Cancelled) return false;
      throw error;
    }
  }

  /** All the pieces, with pauses. @throws Cancelled */
  async all<T>(pieces: Pieces<WorkProgress, T>): Promise<T> {
    for (;;) {
      const next = pieces.next();
      if (next.done === true) return next.value;
      if (this.isDue()) await this.pause(next.value);
    }
  }

  #stopIfCalledOff(): void {
    if (this.#call !== null && this.#calledOff.has(this.#call)) throw new Cancelled('called off');
  }
}

// What was asked for can't be done, and nothing has changed.

export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly reason: Refused;

  constructor(reason: Refused) {
    super(reason.kind);
    this.reason = reason;
  }
}
