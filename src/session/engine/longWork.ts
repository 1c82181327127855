// Lets the engine's long operations report progress and be cancelled, and defines the errors with which an operation ends early.
//
// A worker can't receive a message while it is computing, so long work is done in slices of 50 ms. Between slices the worker
// yields to its event loop, where a cancellation can arrive. Once a call has run for 400 ms, it also reports its progress to the
// page about every 100 ms. Typical use, with a generator that yields its progress:
//
//   await work.runToEnd(replayResumably(simulation, host, bound)); // throws WorkCancelledError if cancelled

import type { Resumable } from '../../base/pieces.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { RefusalReason } from '../contract/refused.ts';

/** Maximum time to compute before yielding to the event loop. */
const PIECE_MS = 50;
/** Calls that finish within this time report no progress. */
const QUIET_MS = 400;
/** Minimum time between two progress reports. */
const WORD_MS = 100;

/** Thrown when the page cancels the current call. The run is left as it was before the call. */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

/** Time-slices the engine's current call, reports its progress and aborts it when it is cancelled. */
export class LongWork {
  readonly #clock: () => number;
  readonly #breathe: () => Promise<void>;
  readonly #calledOff = new Set<number>();
  #call: number | null = null;
  #tell: (progress: WorkProgress) => void = () => undefined;
  #pauseAt = 0;
  #wordAt = 0;

  /**
   * @param clock returns real time in ms
   * @param yieldToEventLoop lets the worker receive messages, such as a cancellation
   */
  constructor(clock: () => number, breathe: () => Promise<void>) {
    this.#clock = clock;
    this.#breathe = breathe;
  }

  /**
   * Runs `work` as the call with id `call`, reporting to `onProgress` if it takes long.
   * @throws WorkCancelledError
   */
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

  /** Cancels the call with this id, even if it hasn't started yet. */
  cancel(call: number): void {
    this.#calledOff.add(call);
  }

  /** Returns whether the current time slice is used up. */
  isDue(): boolean {
    return this.#clock() >= this.#pauseAt;
  }

  /**
   * Reports progress if a report is due, and yields to the event loop.
   * @throws WorkCancelledError
   */
  async pause(progress: WorkProgress): Promise<void> {
    if (this.#clock() >= this.#wordAt) {
      this.#tell(progress);
      this.#wordAt = this.#clock() + WORD_MS;
    }
    await this.#breathe();
    this.#pauseAt = this.#clock() + PIECE_MS;
    this.#stopIfCalledOff();
  }

  /** Pauses if the time slice is used up. Returns false on cancellation instead of throwing, for callers that keep their partial result. */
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

  /**
   * Runs a resumable computation to completion, pausing whenever a time slice is used up.
   * @throws WorkCancelledError
   */
  async all<T>(pieces: Resumable<WorkProgress, T>): Promise<T> {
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

/** Thrown inside the engine when a request can't be carried out. The run is left unchanged, and `reason` is sent to the page. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly reason: RefusalReason;

  constructor(reason: RefusalReason) {
    super(reason.kind);
    this.reason = reason;
  }
}
