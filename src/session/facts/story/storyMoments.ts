/**
 * Compares the playback position with the marked points of a story (a narrated run), to decide where playback stops and whether a
 * lesson's answer must still be hidden.
 */
import type { StoryPlaybackPosition, StoryWithChapterPositions } from '../../../trace/story.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Frame } from '../../contract/frame.ts';
import type { RunFailure, RunStory } from '../../contract/runStory.ts';
import type { ClusterState } from '../../contract/cluster.ts';
import { latestViolation, shouldPauseForViolation } from '../brokenInvariants.ts';

/** The fields of a frame that locate the cursor. */
type FramePosition = Pick<Frame, 'eventCount' | 'time'> & Partial<Pick<Frame, 'nextEventAt'>>;

/** The fields of a cluster's state that decide where playback stops. */
type StoryStopState = Pick<ClusterState, 'story' | 'frame' | 'isStoryHidden'>;

/**
 * Returns whether playback is at or after `moment`, a position in a story (a narrated run).
 *
 * A story saved by an earlier version may name a position that this run does not have, because another event now comes before
 * that time. Playback then cannot get closer than the event that `moment` names, so that counts as reached.
 */
export function hasPlaybackReachedMoment({ eventCount, time, nextEventAt }: FramePosition, moment: StoryPlaybackPosition): boolean {
  return eventCount > moment.event || (eventCount === moment.event && (time >= moment.time || (nextEventAt ?? Infinity) < moment.time));
}

/** Returns whether the current playback position is strictly after `moment`, a point in the run. */
export function isPlaybackPastMoment({ eventCount, time }: FramePosition, moment: StoryPlaybackPosition): boolean {
  return eventCount > moment.event || (eventCount === moment.event && time > moment.time);
}

/**
 * Returns whether the displayed run is still the one that its story (the narration) describes: its starting configuration is
 * unchanged, and the user has not started an alternative history by intervening.
 */
export function isRunFollowingStory(story: RunStory, { branch }: Pick<Frame, 'branch'>): boolean {
  return !story.changed && branch === 0;
}

/** Returns the failed test or assertion if playback has reached it, and the user hasn't changed or continued the run. */
export function failureAtPlayhead({ story, frame }: Pick<ClusterState, 'story' | 'frame'>): RunFailure | null {
  if (story?.failure === undefined || !isRunFollowingStory(story, frame) || frame.eventCount > story.end.event) return null;
  return hasPlaybackReachedMoment(frame, story.failure.at) ? story.failure : null;
}

/**
 * Returns whether a story (a run's narration) has anything to show besides its name: a description, chapters, invariant
 * violations or an ending.
 */
export function hasNarration({ description, chapters, violations, ending }: RunStory): boolean {
  return description !== null || chapters.length > 0 || violations.length > 0 || ending !== null;
}

/**
 * Returns whether a lesson is asking the user to predict what happens next, and playback has not yet gone past the point of that
 * question.
 */
export function isLessonQuestionOpen({ story, frame }: { readonly story: RunStory | null; readonly frame: FramePosition }): boolean {
  return story?.lesson?.asks === true && !isPlaybackPastMoment(frame, story.end);
}

/**
 * Returns whether a lesson is showing the part of the run that reveals the answer to its question, and playback has not reached
 * the end of that part yet.
 */
export function isPlayingPredictionResult({ story, frame }: { readonly story: RunStory | null; readonly frame: Frame }): boolean {
  return story?.lesson?.outcome === true && isRunFollowingStory(story, frame) && !hasPlaybackReachedMoment(frame, story.end);
}

/**
 * Returns whether the answer to the question that a lesson asks the student has yet to be revealed. Until then, the page must not
 * show conclusions that would give it away.
 */
export function isLessonAnswerHidden(state: { readonly story: RunStory | null; readonly frame: Frame }): boolean {
  return isLessonQuestionOpen(state) || (isPlayingPredictionResult(state) && state.story?.lesson?.told !== true);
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
 * Returns the narration of a story (a run told in chapters), without the chapters and ending that playback hasn't reached yet.
 * Null if the run has no narration, or no longer follows the narrated events.
 */
export function narrationUpToCursor({ story, frame }: Pick<ClusterState, 'story' | 'frame'>): StoryWithChapterPositions | null {
  if (story === null || !isRunFollowingStory(story, frame)) return null;
  const { description, cites, level, speed, ending } = story;
  const chapters = story.chapters.filter(({ until }) => hasPlaybackReachedMoment(frame, until));
  return { description, cites, level, speed, chapters, ending: hasPlaybackReachedMoment(frame, story.end) ? ending : null };
}

/**
 * Returns the next position at which playback of a story (a narrated run) stops automatically: the end of a chapter or of the
 * story. Null if none lies ahead, or the story is hidden.
 */
export function findNextStoryPause({ story, frame, isStoryHidden }: StoryStopState): StoryPlaybackPosition | null {
  if (story === null || isStoryHidden || !isRunFollowingStory(story, frame)) return null;
  return [...story.chapters.map(({ until }) => until), story.end].find((moment) => !hasPlaybackReachedMoment(frame, moment)) ?? null;
}

/**
 * Returns the position between the cluster snapshots `before` and `frame` at which playback of a story (a narrated run) should
 * have stopped: the end of a chapter or of the story, or an invariant violation. Null if playback continues. The simulation may
 * already have passed that position; the extra events then stay recorded, to be played later.
 */
export function findPassedPausePoint(before: StoryStopState, frame: Frame): StoryPlaybackPosition | null {
  const stop = findNextStoryPause(before);
  const storyStop = stop !== null && hasPlaybackReachedMoment(frame, stop) ? stop : null;
  // A lesson withholds its verdicts even while it is hidden, so nothing would explain a stop.
  if (before.isStoryHidden && frame.hidesConclusions) return null;
  // The text of a lesson's step describes its whole segment.
  if ((stop !== null && isLessonRun(before)) || !shouldPauseForViolation(before.frame, frame)) return storyStop;
  const latest = latestViolation(frame);
  if (stop !== null && latest !== null && playsPastViolation(before.story, latest)) return storyStop;
  const violation = { event: latest?.event ?? frame.eventCount, time: 0 };
  return storyStop !== null && storyStop.event < violation.event ? storyStop : violation;
}

/**
 * Returns true for a violation within a chapter that follows a broken assumption. The mistake was an earlier step of the operator,
 * and the harm that the text describes shows only at the chapter's end.
 */
export function playsPastViolation(story: RunStory | null, { event, brokenAssumptions }: Violation): boolean {
  return brokenAssumptions !== undefined && story?.chapters.some(({ until }) => event <= until.event) === true;
}

/** Returns whether the run has no narration, lesson or homework task attached. */
export function isFreePlayRun(state: Pick<ClusterState, 'story'>): boolean {
  return !hasStoryToShow(state) && !isLessonRun(state) && !isHomeworkRun(state);
}
