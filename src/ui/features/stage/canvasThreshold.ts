// Decides when the cluster diagram draws messages on a canvas instead of in SVG. An SVG message can have a label and take the
// focus, but it costs style, layout and paint work in every animation frame in which it moves.

/**
 * During playback, switch to the canvas above `from` messages, and back to SVG at `until`. The gap prevents flicker when the
 * count hovers around one limit.
 */
const PLAYING_THRESHOLDS = { from: 24, until: 12 };
/** While playback is paused nothing moves, so SVG is fast enough for up to this many messages. */
const PAUSED_THRESHOLD = 300;

/**
 * Returns whether `count` messages in flight are so many that the cluster diagram should draw them on a canvas. `usedCanvas` is
 * the previous result.
 */
export function shouldUseMessageCanvas(count: number, playing: boolean, usedCanvas: boolean): boolean {
  return count > (playing ? (usedCanvas ? PLAYING_THRESHOLDS.until : PLAYING_THRESHOLDS.from) : PAUSED_THRESHOLD);
}
