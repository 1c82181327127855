// How often the page draws. Each frame costs style, layout, paint and compositing, so it draws no more often than the eye needs.
// All times here are real ms, taken from the timestamps that requestAnimationFrame passes.

/** The time between two frames: at most 60 a second, and 30 while nothing moves fast. */
export const FRAME_MS = { fast: 1000 / 60, slow: 1000 / 30 };

/** Some browsers round their timestamps to whole ms, so a screen refresh may seem to come this much too early. */
const SLACK_MS = 1.5;
/** A mark that moves in steps of up to this many px seems to glide. */
const SMOOTH_PX = 3;
/** Slow marks, such as timer arcs, are updated every `marks` ms; the slowest, and numbers that count up or down, every `text` ms. */
const TICK_MS = { marks: 50, text: 100 };

/**
 * Whether to draw at a screen refresh that comes `sinceMs` after the last drawn one. No remainder is carried over, so frames are
 * always the same number of refreshes apart and motion doesn't judder: a 144 Hz screen gets every third refresh, 48 a second.
 * A clock that stands still or goes back never holds a frame up.
 */
export function isFrameDue(sinceMs: number, frameMs: number): boolean {
  return sinceMs <= 0 || sinceMs >= frameMs - SLACK_MS;
}

/** Whether 30 frames a second are enough when the fastest mark moves at this speed. */
export function isSlow(pxPerMs: number): boolean {
  return pxPerMs * FRAME_MS.slow <= SMOOTH_PX;
}

/** Decides which views are updated in a frame. Slow views share their frames, so that the frames between have little to paint. */
export class Ticks {
  #frameAt = -Infinity;
  #marksAt = -Infinity;
  #textAt = -Infinity;

  /** Begins a frame. The result says whether a view that moves at a speed is updated in it; speed 0 is text. */
  next(realMs: number): (pxPerMs: number) => boolean {
    // A tick comes now if it would be late at the next chance, which is expected after the same gap as the last one.
    const isLastChance = (tickAt: number, chanceAt: number, everyMs: number): boolean =>
      Math.abs(2 * realMs - tickAt - chanceAt) > everyMs + SLACK_MS;
    const marks = isLastChance(this.#marksAt, this.#frameAt, TICK_MS.marks);
    const text = marks && isLastChance(this.#textAt, this.#marksAt, TICK_MS.text);
    this.#frameAt = realMs;
    if (marks) this.#marksAt = realMs;
    if (text) this.#textAt = realMs;
    return (pxPerMs) => text || pxPerMs * (marks ? TICK_MS.text : TICK_MS.marks) > SMOOTH_PX;
  }
}
