// What the rail shows of a story at the moment on show.

import type { RunSetup } from '../../../trace/run.ts';
import type { Chapter, StoryMoment, StoryText } from '../../../trace/scenario.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Frame, RunStory } from '../../contract/frame.ts';
import { SPEED_MAX, SPEED_MIN } from '../../contract/pageState.ts';
import { isPast, isReached, isTold } from './storyMoments.ts';

/** `a`, `b`, … as the paper's figures have them; a violation has its event's number instead. */
export type StoryRow =
  | { readonly kind: 'chapter'; readonly letter: string; readonly chapter: Chapter; readonly at: StoryMoment }
  | { readonly kind: 'violation'; readonly violation: Violation; readonly at: StoryMoment };

/** Where the run on show stands. */
export type StoryPlace =
  /** Before the first event. */
  | { readonly is: 'begin' }
  /** In this row's chapter, its end included; where none is told, at this violation or after it. */
  | { readonly is: 'in'; readonly row: StoryRow }
  /** On the way, where nothing is told yet. */
  | { readonly is: 'between' }
  /** After all that is told. */
  | { readonly is: 'over' }
  /** Somebody has acted: another run, which parted from the story at this moment, in this chapter. */
  | ({ readonly is: 'off'; readonly left: StoryRow | null } & StoryMoment)
  /** The run was made again with something changed. */
  | { readonly is: 'changed' };

/** The story's moments in the order in which they come; what a chapter shows comes before its end. */
export function rowsOf({ chapters, violations }: RunStory): readonly StoryRow[] {
  const told = chapters.map((chapter, i): StoryRow => ({
    kind: 'chapter',
    letter: String.fromCharCode(97 + i),
    chapter,
    at: chapter.until,
  }));
  const broken = violations.map((violation): StoryRow => ({
    kind: 'violation',
    violation,
    at: { event: violation.event, time: violation.time },
  }));
  return [...broken, ...told].sort((a, b) => a.at.event - b.at.event);
}

/** `rows`: the story's, for who has them already. */
export function placeIn(
  story: RunStory,
  frame: Pick<Frame, 'eventCount' | 'time' | 'branch' | 'branches'>,
  rows = rowsOf(story),
): StoryPlace {
  if (story.changed) return { is: 'changed' };
  if (!isTold(story, frame)) {
    const parted = frame.branches.find(({ id }) => id === frame.branch);
    const { partedAfter: event, partedAt: time } = parted ?? { partedAfter: 0, partedAt: 0 };
    return { is: 'off', left: chapterAt(rows, { eventCount: event, time }), event, time };
  }
  if (frame.eventCount === 0) return { is: 'begin' };
  const chapter = chapterAt(rows, frame);
  if (chapter !== null) return { is: 'in', row: chapter };
  if (story.chapters.length > 0 || isReached(frame, story.end)) return { is: 'over' };
  const behind = rows.findLast(({ at }) => frame.eventCount >= at.event);
  return behind === undefined ? { is: 'between' } : { is: 'in', row: behind };
}

/** The chapter that goes on there, or ends. */
function chapterAt(rows: readonly StoryRow[], frame: Pick<Frame, 'eventCount' | 'time'>): StoryRow | null {
  return rows.find((row) => row.kind === 'chapter' && !isPast(frame, row.at)) ?? null;
}

/** The row whose moment comes next, and the last that is behind. Null: there is none. */
export function neighbours(
  rows: readonly StoryRow[],
  frame: Pick<Frame, 'eventCount' | 'time'>,
): { readonly next: StoryRow | null; readonly previous: StoryRow | null } {
  return {
    next: rows.find(({ at }) => !isReached(frame, at)) ?? null,
    previous: rows.findLast(({ at }) => isPast(frame, at)) ?? null,
  };
}

// How fast a run is best watched.

/** An election timeout is watched for so long, in real ms: time enough to see whose runs out first. */
const TIMEOUT_WATCHED_MS = 4000;
/** By hand events follow each other at a pace; this one lets each be seen. */
const BY_HAND = 1 / 10;
/** Without virtual time an event takes as long as this many virtual ms, a usual latency, would at that speed. */
const EVENT_MS = 30;
/** And yet for as many real ms as it takes to see it, and for no more than one waits for. */
const SHOWN_MS = { least: 200, most: 2000 };

/** Virtual seconds a second at which an election can be followed: a round number, or one over a round number. */
export function suitableSpeed({ cluster, network }: RunSetup): number {
  if (network.mode === 'manual') return BY_HAND;
  const [low, high] = cluster.options.electionTimeoutMs;
  const speed = (low + high) / 2 / TIMEOUT_WATCHED_MS;
  const round = speed < 1 ? 1 / Number((1 / speed).toPrecision(1)) : Number(speed.toPrecision(1));
  return Math.min(SPEED_MAX, Math.max(SPEED_MIN, round));
}

/** Real ms for which an event is on the screen where virtual time stands still. */
export function eventStaysMs(speed: number): number {
  return speed === Infinity ? 0 : Math.min(SHOWN_MS.most, Math.max(SHOWN_MS.least, EVENT_MS / speed));
}

// How long a story takes who plays it through and reads its text.

/** Unhurried, with an eye on the stage. */
const WORDS_PER_MINUTE = 180;

/** Whole minutes, at the speed at which the run opens. `end`: where it ends. */
export function minutesOf(setup: RunSetup, { speed, chapters, ending }: StoryText, end: StoryMoment): number {
  const at = speed ?? suitableSpeed(setup);
  const playingMs = setup.network.mode === 'manual' ? end.event * eventStaysMs(at) : end.time / at;
  const text = [...chapters.flatMap((chapter) => [chapter.name, ...chapter.text]), ending?.saw ?? ''].join(' ');
  return Math.max(1, Math.round(playingMs / 60_000 + text.split(/\s+/).length / WORDS_PER_MINUTE));
}
