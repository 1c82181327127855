// Lets the simulation worker's long operations report progress and be cancelled, and defines the errors with which an operation
// ends early.
//
// A worker can't receive a message while it is computing, so long work is done in slices of 50 ms. Between slices the worker
// yields to its event loop, where a cancellation can arrive. Once a call has run for 400 ms, it also reports its progress to the
// page about every 100 ms. Typical use, with a generator that yields its progress:
//
//   await work.runToEnd(replayResumably(simulation, host, bound)); // throws WorkCancelledError if cancelled

import type { Resumable } from '../../base/resumable.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { EngineRefusalReason } from '../contract/refusalReason.ts';

/** The number of events that long work simulates between two chances to pause. An event takes a few microseconds. */
export const EVENTS_PER_YIELD = 64;
/** Maximum time to compute before yielding to the event loop. */
const TIME_SLICE_MS = 50;
/** Calls that finish within this time report no progress. */
const PROGRESS_DELAY_MS = 400;
/** Minimum time between two progress reports. */
const PROGRESS_INTERVAL_MS = 100;

/** Thrown when the page cancels the simulation worker's current call. The run is left as it was before the call. */
export class WorkCancelledError extends Error {
  override readonly name = 'WorkCancelledError';
}

/** Time-slices the call that the simulation worker is handling, reports its progress and aborts it when it is cancelled. */
export class CancellableWork {
  readonly #clock: () => number;
  readonly #yieldToEventLoop: () => Promise<void>;
  readonly #cancelledCalls = new Set<number>();
  #call: number | null = null;
  #onProgress: (progress: WorkProgress) => void = () => undefined;
  #pauseAt = 0;
  #nextReportAt = 0;

  /**
   * @param clock returns real time in ms
   * @param yieldToEventLoop lets the worker receive messages, such as a cancellation
   */
  constructor(clock: () => number, yieldToEventLoop: () => Promise<void>) {
    this.#clock = clock;
    this.#yieldToEventLoop = yieldToEventLoop;
  }

  /**
   * Runs `work` as the call with id `call`, reporting to `onProgress` if it takes long.
   * @throws WorkCancelledError
   */
  async runCall<T>(call: number, onProgress: (progress: WorkProgress) => void, work: () => Promise<T>): Promise<T> {
    this.#call = call;
    this.#onProgress = onProgress;
    const now = this.#clock();
    this.#pauseAt = now + TIME_SLICE_MS;
    this.#nextReportAt = now + PROGRESS_DELAY_MS;
    try {
      this.#throwIfCancelled();
      return await work();
    } finally {
      this.#cancelledCalls.delete(call);
      this.#call = null;
      this.#onProgress = () => undefined;
    }
  }

  /** Cancels the call with this id, even if it hasn't started yet. */
  cancel(call: number): void {
    this.#cancelledCalls.add(call);
  }

  /** Returns whether the current time slice is used up. */
  isPauseDue(): boolean {
    return this.#clock() >= this.#pauseAt;
  }

  /**
   * Reports progress if a report is due, and yields to the event loop.
   * @throws WorkCancelledError
   */
  async pause(progress: WorkProgress): Promise<void> {
    if (this.#clock() >= this.#nextReportAt) {
      this.#onProgress(progress);
      this.#nextReportAt = this.#clock() + PROGRESS_INTERVAL_MS;
    }
    await this.#yieldToEventLoop();
    this.#pauseAt = this.#clock() + TIME_SLICE_MS;
    this.#throwIfCancelled();
  }

  /** Pauses if the time slice is used up. Returns false on cancellation instead of throwing, for callers that keep their partial result. */
  async shouldContinue(progress: () => WorkProgress): Promise<boolean> {
    if (!this.isPauseDue()) return true;
    try {
      await this.pause(progress());
      return true;
    } catch (error) {
      if (error instanceof WorkCancelledError) return false;
      throw error;
    }
  }

  /**
   * Runs a resumable computation to completion, pausing whenever a time slice is used up.
   * @throws WorkCancelledError
   */
  async runToEnd<T>(resumable: Resumable<WorkProgress, T>): Promise<T> {
    for (;;) {
      const next = resumable.next();
      if (next.done === true) return next.value;
      if (this.isPauseDue()) await this.pause(next.value);
    }
  }

  #throwIfCancelled(): void {
    if (this.#call !== null && this.#cancelledCalls.has(this.#call)) throw new WorkCancelledError('cancelled');
  }
}

/**
 * Thrown inside the simulation worker when a request from the page can't be carried out. The run is left unchanged, and `reason`
 * is sent to the page.
 */
export class RequestRefusedError extends Error {
  override readonly name = 'RequestRefusedError';
  readonly reason: EngineRefusalReason;

  constructor(reason: EngineRefusalReason) {
    super(reason.kind);
    this.reason = reason;
  }
}
