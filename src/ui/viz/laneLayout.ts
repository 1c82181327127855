/** Where everything of the timeline stands, in CSS px of its own box. */

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Between these lie the lanes; left of them the nodes' names. */
  readonly left: number;
  readonly right: number;
  /** Middle of the row of chapters; null: there is none. */
  readonly chapters: number | null;
  /** Middles of the rows of flags, top first. */
  readonly flagRows: readonly number[];
  readonly lanesTop: number;
  readonly lanesBottom: number;
  readonly pitch: number;
  readonly lanes: readonly number[];
  /** Thickness of a leader's bar. */
  readonly bar: number;
  /** Middle of the axis labels. */
  readonly axis: number;
}

const AXIS = 26;
const FLAG_ROW = 16;
/** What stands above a lane, such as an election's triangle and term. */
const MARKS = 14;
const CHAPTER_ROW = 22;
/** With chapters above them, lanes closer than this give a row of flags away. */
const TIGHT = 17;

/** Lays out `count` lanes in a box. Nine lanes fit where five do; a tall box gives them air. `told`: a story's chapters have a row above. */
export function layoutOf(width: number, height: number, count: number, told = false): Layout {
  const top = told ? CHAPTER_ROW : 0;
  const tight = told && (height - top - 2 * FLAG_ROW - AXIS) / count < TIGHT;
  const rows = height < 140 || tight ? 1 : 2;
  const lanesTop = top + rows * FLAG_ROW;
  const most = height > 240 ? 96 : 42;
  const room = height - lanesTop - AXIS;
  // 0.6 of a pitch above the first lane, and never less than its marks need; 0.52 below the last.
  const pitch = Math.max(6, Math.min(most, room / (count + 0.12), (room - MARKS) / (count - 0.48)));
  const first = lanesTop + Math.max(MARKS, 0.6 * pitch);
  const lanes = Array.from({ length: count }, (_, i) => Math.round(first + i * pitch) + 0.5);
  const lanesBottom = Math.round(first + (count - 1 + 0.52) * pitch);
  return {
    width,
    height,
    left: width < 432 ? 50 : 64,
    right: Math.max(80, width - (width < 600 ? 8 : 16)),
    chapters: told ? 9 : null,
    flagRows: Array.from({ length: rows }, (_, i) => top + 9 + i * 15),
    lanesTop,
    lanesBottom,
    pitch,
    lanes,
    bar: Math.max(4, Math.min(7, pitch * 0.3)),
    axis: lanesBottom + 11.5,
  };
}
