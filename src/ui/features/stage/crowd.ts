// When the stage draws its messages on a canvas. An SVG mark has words and can get the focus, but costs style, layout and paint
// in every frame in which it moves.

/** While time plays, the canvas takes over above `from` messages, and gives back at `until`: a count near one limit doesn't flicker. */
const PLAYING = { from: 24, until: 12 };
/** While time stands still nothing moves, so SVG is affordable up to here. */
const PAUSED = 300;

/** Whether `count` messages are drawn on the canvas. `wasCrowd` is the answer for the moment before. */
export function isCrowd(count: number, playing: boolean, wasCrowd: boolean): boolean {
  return count > (playing ? (wasCrowd ? PLAYING.until : PLAYING.from) : PAUSED);
}
