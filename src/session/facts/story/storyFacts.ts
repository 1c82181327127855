// Derives what the side panel shows for a story (a narrated run): its rows and the cursor's position among them. Also chooses
// playback speeds and estimates how long a story takes.

import type { RunSetup } from '../../../trace/run.ts';
import type { Chapter, StoryMoment, ParsedStory } from '../../../trace/scenario.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Frame, RunStory } from '../../contract/frame.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../contract/pageState.ts';
import { isPastMoment, hasReachedMoment, isOnStoryBranch } from './storyMoments.ts';

/** One row in a story's outline: a chapter, lettered `a`, `b`, … like the parts of the paper's figures, or a violation. */
export type StoryRow =
  | { readonly kind: 'chapter'; readonly letter: string; readonly chapter: Chapter; readonly at: StoryMoment }
  | { readonly kind: 'violation'; readonly violation: Violation; readonly at: StoryMoment };

/** The position of the cursor relative to the story. */
export type StoryPosition =
  /** Before the first event. */
  | { readonly is: 'begin' }
  /** In this row's chapter, including its last moment. In a story without chapters, at or after this row's violation. */
  | { readonly is: 'in'; readonly row: StoryRow }
  /** In a story without chapters, after the start but before the first violation. */
  | { readonly is: 'between' }
  /** After the end of the narration. */
  | { readonly is: 'over' }
  /** The user issued a command, which branched off the story at this moment, in the chapter `left`. */
  | ({ readonly is: 'off'; readonly left: StoryRow | null } & StoryMoment)
  /** The run was rebuilt with a different setup, so the story no longer applies. */
  | { readonly is: 'changed' };

/**
 * Returns the story's chapters and violations in event order. A chapter is sorted by its end, so a violation precedes the chapter
 * that contains it.
 */
export function storyRows({ chapters, violations }: RunStory): readonly StoryRow[] {
  const chapterRows = chapters.map((chapter, i): StoryRow => ({
    kind: 'chapter',
    letter: String.fromCharCode(97 + i),
    chapter,
    at: chapter.until,
  }));
  const violationRows = violations.map((violation): StoryRow => ({
    kind: 'violation',
    violation,
    at: { event: violation.event, time: violation.time },
  }));
  return [...violationRows, ...chapterRows].sort((a, b) => a.at.event - b.at.event);
}

/** Locates the cursor within a story. Pass `rows` to avoid computing `storyRows` again. */
export function storyPosition(
  story: RunStory,
  frame: Pick<Frame, 'eventCount' | 'time' | 'branch' | 'branches'>,
  rows = storyRows(story),
): StoryPosition {
  if (story.changed) return { is: 'changed' };
  if (!isOnStoryBranch(story, frame)) {
    const parted = frame.branches.find(({ id }) => id === frame.branch);
    const { partedAfter: event, partedAt: time } = parted ?? { partedAfter: 0, partedAt: 0 };
    return { is: 'off', left: chapterAt(rows, { eventCount: event, time }), event, time };
  }
  if (frame.eventCount === 0) return { is: 'begin' };
  const chapter = chapterAt(rows, frame);
  if (chapter !== null) return { is: 'in', row: chapter };
  if (story.chapters.length > 0 || hasReachedMoment(frame, story.end)) return { is: 'over' };
  const behind = rows.findLast(({ at }) => frame.eventCount >= at.event);
  return behind === undefined ? { is: 'between' } : { is: 'in', row: behind };
}

/** Returns the chapter that contains this moment or ends at it, or null. */
function chapterAt(rows: readonly StoryRow[], frame: Pick<Frame, 'eventCount' | 'time'>): StoryRow | null {
  return rows.find((row) => row.kind === 'chapter' && !isPastMoment(frame, row.at)) ?? null;
}

/** Returns the first row that the cursor has not reached and the last row that it has passed. Each is null if there is none. */
export function adjacentStoryRows(
  rows: readonly StoryRow[],
  frame: Pick<Frame, 'eventCount' | 'time'>,
): { readonly next: StoryRow | null; readonly previous: StoryRow | null } {
  return {
    next: rows.find(({ at }) => !hasReachedMoment(frame, at)) ?? null,
    previous: rows.findLast(({ at }) => isPastMoment(frame, at)) ?? null,
  };
}

// Playback speeds.

/** At the default speed, an average election timeout takes this many real ms, long enough to see whose timer fires first. */
const REAL_MS_PER_ELECTION_TIMEOUT = 4000;
/** The default speed in manual mode, slow enough to see each event. */
const MANUAL_MODE_SPEED = 1 / 10;
/** In manual mode, where virtual time does not advance, each event is displayed as if it took this many virtual ms (a typical latency). */
const NOMINAL_EVENT_MS = 30;
/** The limits, in real ms, for how long one event is displayed in manual mode. */
const EVENT_DISPLAY_MS = { min: 200, max: 2000 };

/**
 * Returns a playback speed, in virtual seconds per real second, at which an election is easy to follow. It is a round number or
 * the reciprocal of one.
 */
export function defaultPlaybackSpeed({ cluster, network }: RunSetup): number {
  if (network.mode === 'manual') return MANUAL_MODE_SPEED;
  const [low, high] = cluster.options.electionTimeoutMs;
  const speed = (low + high) / 2 / REAL_MS_PER_ELECTION_TIMEOUT;
  const round = speed < 1 ? 1 / Number((1 / speed).toPrecision(1)) : Number(speed.toPrecision(1));
  return Math.min(MAX_PLAYBACK_SPEED, Math.max(MIN_PLAYBACK_SPEED, round));
}

/** Returns how many real ms each event is displayed at this speed in manual mode, where virtual time does not advance. */
export function eventDisplayMs(speed: number): number {
  return speed === Infinity ? 0 : Math.min(EVENT_DISPLAY_MS.max, Math.max(EVENT_DISPLAY_MS.min, NOMINAL_EVENT_MS / speed));
}

/** A relaxed reading speed that leaves time to watch the animation. */
const WORDS_PER_MINUTE = 180;

/** Estimates the whole minutes needed to play a story up to `end` at its initial speed and to read its text. At least 1. */
export function estimateStoryMinutes(setup: RunSetup, { speed, chapters, ending }: ParsedStory, end: StoryMoment): number {
  const at = speed ?? defaultPlaybackSpeed(setup);
  const playingMs = setup.network.mode === 'manual' ? end.event * eventDisplayMs(at) : end.time / at;
  const text = [...chapters.flatMap((chapter) => [chapter.name, ...chapter.text]), ending?.saw ?? ''].join(' ');
  return Math.max(1, Math.round(playingMs / 60_000 + text.split(/\s+/).length / WORDS_PER_MINUTE));
}
