/**
 * Helps a watchdog distinguish a dead worker from a machine that was suspended or overloaded.
 *
 * Timeouts are counted in beats (firings of the waiting thread's own interval timer) instead of in elapsed time. If a laptop
 * sleeps, a tab is frozen or the CPU is starved, the next beat comes late, and the caller restarts its count instead of declaring
 * the worker dead.
 */

/** The interval between two ticks of the watchdog timer that detects unresponsive workers, in real milliseconds. */
export const WATCHDOG_TICK_INTERVAL_MS = 500;

/** A gap this long between two beats means that the waiting thread was stalled itself, so it proves nothing about the worker. */
const LATE_BEAT_MS = 2 * WATCHDOG_TICK_INTERVAL_MS;

/** Detects whether the periodic ticks of a watchdog's timer arrive on time. */
export class WatchdogTimer {
  #last: number | null = null;

  /** Records a beat at real time `now`, in ms. Returns true if it came on time; false for a late beat and for the first one. */
  beat(now: number): boolean {
    const before = this.#last;
    this.#last = now;
    return before !== null && now - before < LATE_BEAT_MS;
  }
}
