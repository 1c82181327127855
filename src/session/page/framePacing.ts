// Decides how often the page draws. Every frame costs style, layout, paint and compositing, so the page draws no more often than
// smooth motion requires. All times in this file are real ms, taken from the timestamps of `requestAnimationFrame`.

/** The time between two animation frames: 60 frames a second at most, and 30 while nothing moves fast. */
export const FRAME_INTERVAL_MS = { fast: 1000 / 60, slow: 1000 / 30 };

/** Some browsers round their timestamps to whole ms, so a screen refresh may appear to come this much too early. */
const SLACK_MS = 1.5;
/** Motion still looks smooth in steps of up to this many px. */
const MAX_SMOOTH_STEP_PX = 3;
/**
 * Update intervals for slow views: `marks` for slowly moving shapes such as timer arcs, and `text` for the slowest shapes and for
 * counters.
 */
const UPDATE_INTERVAL_MS = { marks: 50, text: 100 };

/**
 * Returns whether to draw at a screen refresh that comes `sinceMs` after the last frame drawn. No remainder is carried over, so
 * frames are always the same number of refreshes apart and motion doesn't judder: a 144 Hz screen gets every third refresh, 48 a
 * second. A clock that stops or goes backwards never delays a frame.
 */
export function isAnimationFrameDue(sinceMs: number, frameMs: number): boolean {
  return sinceMs <= 0 || sinceMs >= frameMs - SLACK_MS;
}

/** Returns whether 30 frames a second look smooth when the fastest shape on screen moves at `pxPerMs`. */
export function allowsLowFrameRate(pxPerMs: number): boolean {
  return pxPerMs * FRAME_INTERVAL_MS.slow <= MAX_SMOOTH_STEP_PX;
}

/**
 * Decides which views to update in each animation frame. Slow views are all updated in the same frames, every 50 or 100 ms, so
 * that the frames in between have little to paint.
 */
export class ViewUpdateThrottle {
  #frameAt = -Infinity;
  #marksAt = -Infinity;
  #textAt = -Infinity;

  /** Starts a frame, and returns a predicate that says whether a view moving at a given speed should be updated in it. Text has speed 0. */
  beginFrame(realMs: number): (pxPerMs: number) => boolean {
    // Update now if waiting for the next opportunity would be too late, assuming that it comes after the same gap as the last one.
    const isLastChance = (tickAt: number, chanceAt: number, everyMs: number): boolean =>
      Math.abs(2 * realMs - tickAt - chanceAt) > everyMs + SLACK_MS;
    const marks = isLastChance(this.#marksAt, this.#frameAt, UPDATE_INTERVAL_MS.marks);
    const text = marks && isLastChance(this.#textAt, this.#marksAt, UPDATE_INTERVAL_MS.text);
    this.#frameAt = realMs;
    if (marks) this.#marksAt = realMs;
    if (text) this.#textAt = realMs;
    return (pxPerMs) => text || pxPerMs * (marks ? UPDATE_INTERVAL_MS.text : UPDATE_INTERVAL_MS.marks) > MAX_SMOOTH_STEP_PX;
  }
}
