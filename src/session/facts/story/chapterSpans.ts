/** Where a story's chapters lie on the timeline. */
import type { StoryMoment } from '../../../trace/scenario.ts';
import type { ClusterState } from '../../contract/cluster.ts';
import { axisOf, positionOf } from '../timeline/timelineData.ts';
import { placeIn, rowsOf } from './storyFacts.ts';

export interface ChapterSpan {
  /** `a`, `b`, … */
  readonly letter: string;
  readonly name: string;
  /** On the timeline's axis. */
  readonly from: number;
  readonly to: number;
  /** Where it ends, and who asks for it is led. */
  readonly until: StoryMoment;
  /** The moment on show is in it. */
  readonly current: boolean;
}

/** The chapters that the run on show has: all of the story's, or those before somebody acted. */
export function chapterSpans(state: Pick<ClusterState, 'story' | 'frame' | 'setup'>): ChapterSpan[] {
  const { story, frame } = state;
  if (story === null || story.changed) return [];
  const axis = axisOf(state);
  const at = ({ event, time }: StoryMoment): number => positionOf(axis, { id: event, time });
  const rows = rowsOf(story);
  const place = placeIn(story, frame, rows);
  const parted = place.is === 'off' ? at(place) : Infinity;
  const spans: ChapterSpan[] = [];
  let from = 0;
  for (const row of rows) {
    if (row.kind !== 'chapter' || from >= parted) continue;
    const to = Math.min(parted, at(row.at));
    const { letter, chapter } = row;
    spans.push({ letter, name: chapter.name, from, to, until: chapter.until, current: place.is === 'in' && place.row === row });
    from = to;
  }
  return spans;
}
