/**
 * Compares the cursor with the moments of a story (a narrated run), to decide where playback stops and whether a lesson's answer
 * must still be hidden.
 */
import type { StoryMoment, ResolvedStory } from '../../../trace/scenario.ts';
import type { Frame } from '../../contract/frame.ts';
import type { RunStory } from '../../contract/runStory.ts';
import type { ClusterState } from '../../contract/cluster.ts';
import { latestViolation, shouldPauseForViolation } from '../brokenInvariants.ts';

/** The fields of a frame that locate the cursor. */
type FramePosition = Pick<Frame, 'eventCount' | 'time'> & Partial<Pick<Frame, 'nextEventAt'>>;

/**
 * Returns whether the cursor is at or after `moment`.
 *
 * A story saved by an earlier version may name a moment that this run does not have, because another event now comes before that
 * time. The cursor then cannot get closer than the moment's event, so that counts as reached.
 */
export function hasReachedMoment({ eventCount, time, nextEventAt }: FramePosition, moment: StoryMoment): boolean {
  return eventCount > moment.event || (eventCount === moment.event && (time >= moment.time || (nextEventAt ?? Infinity) < moment.time));
}

/** Returns whether the cursor is strictly after `moment`. */
export function isPastMoment({ eventCount, time }: FramePosition, moment: StoryMoment): boolean {
  return eventCount > moment.event || (eventCount === moment.event && time > moment.time);
}

/** Returns whether the displayed run is still the one that the story narrates: its setup is unchanged and the user has not branched off. */
export function isOnStoryBranch(story: RunStory, { branch }: Pick<Frame, 'branch'>): boolean {
  return !story.changed && branch === 0;
}

/** Returns whether the story has anything to show besides its name: a description, chapters, violations or an ending. */
export function hasNarration({ description, chapters, violations, ending }: RunStory): boolean {
  return description !== null || chapters.length > 0 || violations.length > 0 || ending !== null;
}

/** Returns whether a lesson is asking for a prediction and the user has not yet played past the question. */
export function isLessonQuestionOpen({ story, frame }: { readonly story: RunStory | null; readonly frame: FramePosition }): boolean {
  return story?.lesson?.asks === true && !isPastMoment(frame, story.end);
}

/** Returns whether the run shows the outcome of a lesson's question and the cursor has not reached its end yet. */
export function isPlayingLessonOutcome({ story, frame }: { readonly story: RunStory | null; readonly frame: Frame }): boolean {
  return story?.lesson?.outcome === true && isOnStoryBranch(story, frame) && !hasReachedMoment(frame, story.end);
}

/**
 * Returns whether the answer to a lesson's question has yet to be revealed. Until then, the page must not show conclusions that
 * would give it away.
 */
export function isLessonAnswerHidden(state: { readonly story: RunStory | null; readonly frame: Frame }): boolean {
  return isLessonQuestionOpen(state) || (isPlayingLessonOutcome(state) && state.story?.lesson?.told !== true);
}

/** Returns whether the run has narration to display beside the cluster diagram. */
export function hasStoryToShow({ story }: Pick<ClusterState, 'story'>): boolean {
  return story !== null && hasNarration(story);
}

/** Returns whether the run is a step of a lesson. */
export function isLessonRun({ story }: Pick<ClusterState, 'story'>): boolean {
  return story?.lesson !== undefined;
}

/** Returns whether the run is a homework task or an answer to one. */
export function isHomeworkRun({ story }: Pick<ClusterState, 'story'>): boolean {
  return story?.task !== undefined;
}

/**
 * Returns the story's narration without the chapters and ending that lie after the cursor. Null if the run has no story or has
 * departed from it.
 */
export function narrationUpToCursor({ story, frame }: Pick<ClusterState, 'story' | 'frame'>): ResolvedStory | null {
  if (story === null || !isOnStoryBranch(story, frame)) return null;
  const { description, cites, level, speed, ending } = story;
  const chapters = story.chapters.filter(({ until }) => hasReachedMoment(frame, until));
  return { description, cites, level, speed, chapters, ending: hasReachedMoment(frame, story.end) ? ending : null };
}

/**
 * Returns the next moment at which playback stops automatically, which is the end of a chapter or of the story. Null if none lies
 * ahead.
 */
export function nextStoryStop({ story, frame }: Pick<ClusterState, 'story' | 'frame'>): StoryMoment | null {
  if (story === null || !isOnStoryBranch(story, frame)) return null;
  return [...story.chapters.map(({ until }) => until), story.end].find((moment) => !hasReachedMoment(frame, moment)) ?? null;
}

/**
 * Returns the moment at which playback should have stopped between `before` and `frame`: the end of a chapter or of the story, or
 * a violation. Null if playback continues. The engine may already have passed that moment; the extra events then become the
 * recorded future.
 */
export function findPlaybackStop(before: Pick<ClusterState, 'story' | 'frame'>, frame: Frame): StoryMoment | null {
  const stop = nextStoryStop(before);
  const storyStop = stop !== null && hasReachedMoment(frame, stop) ? stop : null;
  if (isPlayingLessonOutcome(before) || !shouldPauseForViolation(before.frame, frame)) return storyStop;
  const violation = { event: latestViolation(frame)?.event ?? frame.eventCount, time: 0 };
  return storyStop !== null && storyStop.event < violation.event ? storyStop : violation;
}

/** Returns whether the run has no story, lesson or homework task attached. */
export function isFreePlayRun(state: Pick<ClusterState, 'story'>): boolean {
  return !hasStoryToShow(state) && !isLessonRun(state) && !isHomeworkRun(state);
}
