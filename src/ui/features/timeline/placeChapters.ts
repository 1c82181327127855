/** Places a story's chapters in their row: a disc with the letter where one begins, and as much of its name as fits. */
import type { ChapterSpan } from '../../../session/facts/story/chapterSpans.ts';
import type { Layout } from '../../viz/laneLayout.ts';
import type { TimelineView } from './timelineView.ts';

export interface PlacedChapter {
  readonly chapter: ChapterSpan;
  /** Left edge of the disc. */
  readonly x: number;
  /** Where the chapter ends, or the next one's disc begins. */
  readonly to: number;
  /** The name, cut to its room; empty when there is hardly any. */
  readonly label: string;
}

export const DISC = 15;
const GAP = 5;
const BETWEEN = 6;
/** The current chapter's name is bold, and so much wider than it was measured. */
const BOLD = 1.09;
/** Less room than this shows no letter worth reading. */
const LEAST_ROOM = 26;

/**
 * The chapters in view. One that began before what is in view has its name at the left edge, and discs of chapters
 * that end in nearly the same moment stand beside each other.
 */
export function placeChapters(
  chapters: readonly ChapterSpan[],
  view: TimelineView,
  layout: Layout,
  widthOf: (label: string) => number,
): PlacedChapter[] {
  const inView = chapters.filter(({ from, to }) => view.applyX(to) >= layout.left && view.applyX(from) <= layout.right - DISC);
  let free = layout.left;
  const starts = inView.map(({ from }) => {
    const x = Math.max(free, view.applyX(from));
    free = x + DISC + 2;
    return x;
  });
  return inView.map((chapter, i) => {
    const x = starts[i] ?? layout.left;
    const to = Math.min(starts[i + 1] ?? Math.max(view.applyX(chapter.to), x + DISC), layout.right);
    return { chapter, x, to, label: fitted(chapter.name, (to - BETWEEN - x - DISC - GAP) / (chapter.current ? BOLD : 1), widthOf) };
  });
}

function fitted(name: string, room: number, widthOf: (label: string) => number): string {
  const width = widthOf(name);
  if (width <= room) return name;
  if (room < LEAST_ROOM) return '';
  return `${name.slice(0, Math.max(1, Math.floor((name.length * room) / width) - 1)).trimEnd()}…`;
}
