/** Represents long-running work as a generator, so that the caller can report progress, yield to the event loop or cancel it. */

/**
 * Long-running work that can be suspended: a generator that yields progress values `P` and returns the result `T`. The caller
 * decides whether to continue and what to do between yields, so the work itself never reads a clock.
 */
export type Resumable<P, T> = Generator<P, T, undefined>;

/** Runs resumable work to its end synchronously, ignoring its progress, and returns the result. */
export function runToCompletion<T>(work: Resumable<unknown, T>): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}
