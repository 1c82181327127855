/** Lays out the labels on the timeline: the flags that mark commands, and the chapter names of a narrated run. */
import type { ChapterSpan } from '../../../session/facts/story/chapterSpans.ts';
import type { CommandMark } from '../../../session/facts/timeline/timelineData.ts';
import type { LaneLayout } from '../../viz/lanePainting.ts';
import type { TimelineZoomTransform } from './timelineView.ts';

/** A flag above the timeline that marks a command such as a crash or a write, with its row and the space available for its label. */
export interface PlacedCommandFlag {
  readonly flag: CommandMark;
  /** The label, followed by the number of flags merged into this one, if any: `crash S1 +2`. */
  label: string;
  readonly row: number;
  /** The width available for the label, in px. A longer label is shortened with an ellipsis, or omitted if there is hardly any space. */
  room: number;
  labelWidth: number;
  /** The number of other flags at the same position, which aren't drawn. */
  more: number;
}

/** The distance in px from the pole of a flag, which marks a command on the timeline, to the start of its label. */
export const COMMAND_LABEL_GAP = 10;
const FLAG_GAP = 10;
/** Flags closer together than this many px are merged. */
const FLAG_MERGE_PX = 9;
/** The narrowest space, in px, in which the label of a flag (a command's marker on the timeline) is still worth showing. */
export const MIN_COMMAND_LABEL_WIDTH = 22;

/**
 * Assigns the timeline's command markers (flags) to rows so that their labels don't overlap. In time order, each flag takes the
 * first free row. If no row is free, it takes the row whose last flag is oldest, and that flag's label is shortened.
 *
 * `k` is the scale in px per unit of the axis. The result depends only on the scale, so labels don't jump while the timeline
 * pans.
 */
export function placeCommandFlags(
  flags: readonly CommandMark[],
  k: number,
  rows: number,
  labelOf: (flag: CommandMark) => string,
  widthOf: (label: string) => number,
): PlacedCommandFlag[] {
  const last: (PlacedCommandFlag | undefined)[] = Array.from({ length: rows }, () => undefined);
  const placed: PlacedCommandFlag[] = [];
  for (const flag of flags) {
    const px = flag.at * k;
    const poleOf = (row: number): number => (last[row]?.flag.at ?? -Infinity) * k;
    const endOf = (row: number): number => poleOf(row) + COMMAND_LABEL_GAP + (last[row]?.room ?? 0) + FLAG_GAP;
    const all = last.map((_, row) => row);
    const row = all.find((each) => px >= endOf(each)) ?? all.reduce((a, b) => (poleOf(b) < poleOf(a) ? b : a));
    const before = last[row];
    if (before !== undefined && px < poleOf(row) + FLAG_MERGE_PX) {
      before.more += 1;
      before.label = `${labelOf(before.flag)} +${before.more}`;
      before.room = before.labelWidth = widthOf(before.label);
      continue;
    }
    if (before !== undefined) before.room = Math.min(before.room, px - poleOf(row) - COMMAND_LABEL_GAP - FLAG_GAP);
    const label = labelOf(flag);
    const labelWidth = widthOf(label);
    const made: PlacedCommandFlag = { flag, label, row, room: labelWidth, labelWidth, more: 0 };
    last[row] = made;
    placed.push(made);
  }
  return placed;
}

/**
 * Returns the label of a flag that marks a command on the timeline, shortened with an ellipsis to fit its space. Returns an empty
 * string if there is hardly any space.
 */
export function truncateCommandFlagLabel({ label, room, labelWidth }: PlacedCommandFlag): string {
  if (room >= labelWidth) return label;
  if (room < MIN_COMMAND_LABEL_WIDTH) return '';
  const letters = Math.floor((label.length * room) / labelWidth) - 1;
  return `${label.slice(0, Math.max(1, letters)).trimEnd()}…`;
}

/**
 * A chapter of a narrated run, positioned in the timeline's row of chapters. It is drawn as a disc with its letter, followed by
 * its name.
 */
export interface PlacedChapter {
  readonly chapter: ChapterSpan;
  /** The left edge of the disc, in px. */
  readonly x: number;
  /** The x at which the chapter ends or the next chapter's disc begins. */
  readonly to: number;
  /** The chapter's name, shortened to fit. Empty if there is hardly any space. */
  readonly label: string;
}

export const CHAPTER_MARKER_SIZE = 15;
const GAP = 5;
const CHAPTER_GAP = 6;
/** The current chapter's name is bold, which makes it wider than measured by this factor. */
const BOLD_WIDTH_FACTOR = 1.09;
/** The narrowest space in which a chapter's name is still worth showing, in px. */
const MIN_CHAPTER_LABEL_WIDTH = 26;

/**
 * Positions the timeline's labels for the visible chapters of a story (a narrated run). A chapter that began before the visible
 * range is labelled at the left edge. Chapter markers that would overlap are moved next to each other.
 */
export function placeChapters(
  chapters: readonly ChapterSpan[],
  view: TimelineZoomTransform,
  layout: LaneLayout,
  widthOf: (label: string) => number,
): PlacedChapter[] {
  const inView = chapters.filter(
    ({ from, to }) => view.applyX(to) >= layout.left && view.applyX(from) <= layout.right - CHAPTER_MARKER_SIZE,
  );
  let free = layout.left;
  const starts = inView.map(({ from }) => {
    const x = Math.max(free, view.applyX(from));
    free = x + CHAPTER_MARKER_SIZE + 2;
    return x;
  });
  return inView.map((chapter, i) => {
    const x = starts[i] ?? layout.left;
    const to = Math.min(starts[i + 1] ?? Math.max(view.applyX(chapter.to), x + CHAPTER_MARKER_SIZE), layout.right);
    return {
      chapter,
      x,
      to,
      label: fittedName(
        chapter.name,
        (to - CHAPTER_GAP - x - CHAPTER_MARKER_SIZE - GAP) / (chapter.current ? BOLD_WIDTH_FACTOR : 1),
        widthOf,
      ),
    };
  });
}

function fittedName(name: string, room: number, widthOf: (label: string) => number): string {
  const width = widthOf(name);
  if (width <= room) return name;
  if (room < MIN_CHAPTER_LABEL_WIDTH) return '';
  return `${name.slice(0, Math.max(1, Math.floor((name.length * room) / width) - 1)).trimEnd()}…`;
}
