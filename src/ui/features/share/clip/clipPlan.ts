// Decides which stretch of a run a clip shows, and the moment of each frame.

import { assertDefined } from '../../../../base/assert.ts';
import type { SavedRun } from '../../../../session/contract/engineProtocol.ts';
import { defaultPlaybackSpeed, eventDisplayMs } from '../../../../session/facts/story/playbackSpeed.ts';
import { isFreePlayRun, isRunFollowingStory } from '../../../../session/facts/story/storyMoments.ts';
import { type TermMark, type TimelineAxis, timelineAxisOf } from '../../../../session/facts/timeline/timelineData.ts';

/** Positions are virtual ms, or event numbers in a run without a clock. */
export interface ClipPlan {
  readonly axis: TimelineAxis;
  readonly from: number;
  readonly to: number;
  readonly speed: number;
  /** The latest position that can be chosen. */
  readonly end: number;
  /** Later events are left out, because a chapter often begins in the instant in which the one before it ends. */
  readonly lastEvent?: number | undefined;
}

export interface ClipChapter extends Pick<ClipPlan, 'from' | 'to' | 'lastEvent'> {
  readonly letter: string;
  readonly name: string;
}

export type ClipEdge = 'from' | 'to';

export type ClipPlanProblem = 'empty' | 'range' | 'tooLong';

export const MAX_CLIP_SECONDS = 120;
/** The size below which a GIF is easy to share. */
export const GIF_TARGET_BYTES = 3_000_000;
/** A suggested clip's longest duration, and how much it shows before its first command, after its last and after an election, in seconds. */
const SUGGESTED = { longest: 30, before: 1, after: 9, afterElection: 4 };
const SPEEDS: Readonly<Record<TimelineAxis, readonly number[]>> = {
  time: [1 / 200, 1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1 / 2, 1, 2, 10],
  events: [1 / 50, 1 / 20, 1 / 10, 1 / 5],
};

/** Returns the speeds to offer, slowest first. They include the plan's own. */
export function clipSpeeds({ axis, speed }: ClipPlan): number[] {
  return [...new Set([...SPEEDS[axis], speed])].sort((a, b) => a - b);
}

function positionsPerSecond({ axis, speed }: Pick<ClipPlan, 'axis' | 'speed'>): number {
  return axis === 'time' ? 1000 * speed : 1000 / eventDisplayMs(speed);
}

export function clipSeconds(plan: ClipPlan): number {
  // The last event stays on screen for as long as the others.
  return (plan.to - plan.from + (plan.axis === 'events' ? 1 : 0)) / positionsPerSecond(plan);
}

/** Returns the position that the clip shows at `progress`, which goes from 0 to 1. */
export function clipPositionAt({ axis, from, to }: ClipPlan, progress: number): number {
  return Math.min(to, axis === 'time' ? from + (to - from) * progress : Math.floor(from + (to - from + 1) * progress));
}

/** Returns the position of every frame. The first is `from` and the last is `to`. */
export function clipFramePositions(plan: ClipPlan, framesPerSecond: number): number[] {
  const length = Math.max(2, Math.round(clipSeconds(plan) * framesPerSecond));
  return Array.from({ length }, (_, i) => clipPositionAt(plan, i / (length - 1)));
}

/** Estimates how many whole seconds of a GIF of this size would be below the target. Returns null if all of it is. */
export function secondsWithinGifTarget(plan: ClipPlan, bytes: number): number | null {
  return bytes < GIF_TARGET_BYTES ? null : Math.max(1, Math.ceil((clipSeconds(plan) * GIF_TARGET_BYTES) / bytes) - 1);
}

/** Returns the ends that aren't positions in the run, or both if they are but the start doesn't come first. */
export function findInvalidClipEdges(plan: ClipPlan): ClipEdge[] {
  const both: ClipEdge[] = ['from', 'to'];
  const outside = both.filter((edge) => !(plan[edge] >= 0 && plan[edge] <= plan.end));
  return outside.length > 0 || plan.from < plan.to ? outside : both;
}

export function findClipPlanProblem(plan: ClipPlan): ClipPlanProblem | null {
  if (plan.end === 0) return 'empty';
  if (findInvalidClipEdges(plan).length > 0) return 'range';
  return Math.round(clipSeconds(plan)) > MAX_CLIP_SECONDS ? 'tooLong' : null;
}

/** Returns the stretch of each chapter, if the run follows a story. A chapter without duration gets the second that leads up to it. */
export function listClipChapters(run: SavedRun, plan: ClipPlan): ClipChapter[] {
  const chapters = run.story !== null && isRunFollowingStory(run.story, run) ? run.story.chapters : [];
  const unit = plan.axis === 'time' ? 'time' : 'event';
  return chapters.flatMap(({ name, until }, i) => {
    const to = until[unit];
    const start = Math.floor(chapters[i - 1]?.until[unit] ?? -1) + 1;
    const from = start < to ? start : Math.max(0, Math.floor(to - positionsPerSecond(plan)));
    return from < to && to <= plan.end ? [{ letter: String.fromCharCode(97 + i), name, from, to, lastEvent: until.event }] : [];
  });
}

/** Suggests the whole of a story or scenario, and otherwise the latest commands before the playhead with their consequences. */
export function suggestClipPlan(run: SavedRun, playbackSpeed: number, terms: readonly TermMark[]): ClipPlan {
  const axis = timelineAxisOf(run);
  const isTimed = axis === 'time';
  const speed = Number.isFinite(playbackSpeed) ? playbackSpeed : defaultPlaybackSpeed(run.setup);
  const branch = assertDefined(
    run.branches.find(({ id }) => id === run.branch),
    'the open branch',
  );
  const playhead = isTimed ? run.time : run.events;
  const played = Math.ceil(Math.max(playhead, isTimed ? branch.endTime : branch.endEvents));
  const second = positionsPerSecond({ axis, speed });
  const commands = branch.commands.map(({ time, afterEvents }) => (isTimed ? time : afterEvents));
  const latest = commands.findLast((position) => position <= playhead) ?? commands[0] ?? SUGGESTED.before * second;
  // After a split vote, the next leader comes later than the usual end.
  const lastChance = latest + (SUGGESTED.longest - SUGGESTED.before - SUGGESTED.afterElection) * second;
  const elected = terms.find(({ at, hasLeader }) => hasLeader && at > latest && at < lastChance)?.at ?? latest;
  const settled = Math.ceil(Math.max(latest + SUGGESTED.after * second, elected + SUGGESTED.afterElection * second));
  // Only free play is simulated further. In a lesson, that would give away the answer.
  const end = isTimed && isFreePlayRun(run) ? Math.max(played, settled) : played;

  const { story } = run;
  if (story !== null && isRunFollowingStory(story, run) && story.end.event > 0 && branch.endEvents <= story.end.event) {
    const whole = { axis, from: 0, to: played, speed, end };
    const plans = clipSpeeds(whole).flatMap((each) => (each < speed ? [] : [{ ...whole, speed: each }]));
    const fitting = plans.find((plan) => findClipPlanProblem(plan) === null);
    if (fitting !== undefined) return fitting;
  }
  const to = Math.min(end, settled);
  const earliest = commands.find((position) => to - position <= (SUGGESTED.longest - SUGGESTED.before) * second) ?? 0;
  return { axis, from: Math.max(0, Math.floor(earliest - SUGGESTED.before * second)), to, speed, end };
}
