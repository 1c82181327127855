// Moves through a story (a narrated run) one section at a time, and saves a bookmark for each built-in story on this device.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { RunStory } from '../../session/contract/runStory.ts';
import type { PageController } from '../../session/contract/page.ts';
import { canPlaybackAdvance } from '../../session/facts/clusterFacts.ts';
import { adjacentStoryRows, storyPosition } from '../../session/facts/story/storyFacts.ts';
import {
  hasPlaybackReachedMoment,
  isRunFollowingStory,
  findNextStoryPause,
  isHomeworkRun,
} from '../../session/facts/story/storyMoments.ts';
import { createLocalStorageItem, createInheritedTabStorage } from '../../session/page/storage/deviceStorage.ts';
import type { StoryPlaybackPosition } from '../../trace/story.ts';
import { type ReadonlyStringMap, PersistentMap } from './persistentStore.ts';

/** The state of a story that isn't part of the run. */
interface StoryEndingState {
  /** The story whose ending the user has opened after its last chapter, or null. */
  readonly ending: RunStory | null;
}

export const storyEndingStore = createStore<StoryEndingState>(() => ({ ending: null }));

/**
 * Seeks to a moment of the open story (a narrated run). If the user has intervened and so started a new branch of the run,
 * switches back to the narrated branch first.
 */
export function goToStoryMoment(page: PageController, { event, time }: StoryPlaybackPosition): void {
  storyEndingStore.setState({ ending: null });
  if (page.first.store.getState().frame.branch !== 0) page.switchBranch(0);
  page.first.seekEvent(event, time);
}

/**
 * Returns true if playback of a story (a narrated run) has passed every point at which it pauses automatically, so that only the
 * story's closing page remains.
 */
export function isAtLastStoryStop(state: Pick<ClusterState, 'story' | 'frame'>): boolean {
  return state.story !== null && findNextStoryPause(state) === null;
}

/**
 * Returns true if a story (a narrated run) has played to its end, so that Play should restart it. False for homework, which
 * doesn't begin at the start of its run, and for a run that the user has continued past the end.
 */
export function isStoryFinished(state: ClusterState): boolean {
  const { story, frame } = state;
  if (story === null || frame.eventCount > story.end.event) return false;
  return !canPlaybackAdvance(state) && isRunFollowingStory(story, frame) && !isHomeworkRun(state);
}

/** Toggles playback, or restarts the story (a narrated run) if it has finished. */
export function togglePlayOrRestart(page: PageController): void {
  const { second, playing } = page.store.getState();
  if (second === null && !playing && isStoryFinished(page.first.store.getState())) restartStory(page);
  else page.toggle();
}

/** If a lesson is playing what really happens after the user's prediction, skips to the end of that playback. Returns whether it did. */
export function skipLessonAnswerPlayback(page: PageController): boolean {
  const { story, frame } = page.first.store.getState();
  // Include the end event itself, because just after *Again* the frame is still there.
  const inOutcome = story?.lesson?.outcome === true && isRunFollowingStory(story, frame) && frame.eventCount <= story.end.event;
  const skips = page.store.getState().playing && inOutcome;
  if (skips) page.seekEnd();
  return skips;
}

/** Restarts the open story (a narrated run). If the user has changed the run's configuration, reopens the original scenario. */
export function restartStory(page: PageController): void {
  const { story } = page.first.store.getState();
  if (story?.changed === true) void page.openScenario(story.document, story.name ?? '');
  else goToStoryMoment(page, { event: 0, time: 0 });
}

/**
 * Plays a story (a narrated run) to the end of its next chapter. Jumps there instead if playback is already running or the user
 * prefers reduced motion. After the last chapter, opens the story's closing text.
 */
export function goToNextChapter(page: PageController): void {
  const state = page.first.store.getState();
  const { story, frame } = state;
  if (story === null) return;
  const place = storyPosition(story, frame);
  if (place.is === 'changed') restartStory(page);
  else if (place.is === 'off') goToStoryMoment(page, place);
  else if (isAtLastStoryStop(state)) storyEndingStore.setState({ ending: story });
  else if (page.store.getState().playing || matchMedia('(prefers-reduced-motion: reduce)').matches)
    goToStoryMoment(page, adjacentStoryRows(story, frame).next?.at ?? story.end);
  else page.play();
}

/** Steps back in a story (a narrated run): from its closing page to the last chapter, or else to the end of the previous chapter. */
export function goToPreviousChapter(page: PageController): void {
  const { story, frame } = page.first.store.getState();
  if (story === null) return;
  const place = storyPosition(story, frame);
  if (place.is === 'off') goToStoryMoment(page, place);
  else if (storyEndingStore.getState().ending === story) storyEndingStore.setState({ ending: null });
  else if (place.is !== 'changed') goToStoryMoment(page, adjacentStoryRows(story, frame).previous?.at ?? { event: 0, time: 0 });
}

/** Records how far the user got in a story (a narrated run) on this device. */
export interface StoryBookmark {
  /** The chapter that was read last, counted from 1. `of` is the number of chapters. */
  readonly chapter: number;
  readonly of: number;
  /** The start of that chapter. */
  readonly from: StoryPlaybackPosition;
  /** True if the story has ever been watched to its end. */
  readonly seen: boolean;
  /** When the bookmark was saved, in ms since 1970. */
  readonly at: number;
}

export type StoryBookmarks = ReadonlyStringMap<StoryBookmark>;

/**
 * Returns a bookmark for the current position in a story (a narrated run). Null if there is no story, nothing has been played
 * yet, or the user has branched off from the narrated events.
 */
export function createStoryBookmark(
  { story, frame }: Pick<ClusterState, 'story' | 'frame'>,
  at: number,
  before?: StoryBookmark,
): StoryBookmark | null {
  if (story === null || !isRunFollowingStory(story, frame) || frame.eventCount === 0) return null;
  const { chapters, end } = story;
  const of = Math.max(1, chapters.length);
  const chapter = Math.min(of, 1 + chapters.filter(({ until }) => hasPlaybackReachedMoment(frame, until)).length);
  const from = chapters[chapter - 2]?.until ?? { event: 0, time: 0 };
  return { chapter, of, from, seen: before?.seen === true || hasPlaybackReachedMoment(frame, end), at };
}

export function isBookmark(value: unknown): value is StoryBookmark {
  if (typeof value !== 'object' || value === null) return false;
  const { chapter, of, from, seen, at } = value as Partial<Record<keyof StoryBookmark, unknown>>;
  if (typeof from !== 'object' || from === null || typeof seen !== 'boolean') return false;
  const { event, time } = from as Partial<Record<keyof StoryPlaybackPosition, unknown>>;
  return [chapter, of, event, time, at].every((number) => typeof number === 'number' && number >= 0 && Number.isFinite(number));
}

/** The built-in story that was opened last. It is still open for as long as the page's story has this document. */
interface OpenStory {
  readonly key: string;
  readonly document: string;
}

const bookmarks = new PersistentMap<StoryBookmark>(createLocalStorageItem('stories'), isBookmark);
/** Stores the open story for this tab, so that it is still recognised after a reload. */
const openStoryStorage = createInheritedTabStorage('story');
let open = parseOpenStory(openStoryStorage.read() ?? '');

function parseOpenStory(text: string): OpenStory | null {
  const at = text.indexOf('\n');
  return at < 0 ? null : { key: text.slice(0, at), document: text.slice(at + 1) };
}

export function useBookmarks(): StoryBookmarks {
  return useStore(bookmarks.store);
}

/**
 * Declares that the story (narrated run) in the scenario text `document` is about to open, so that the user's progress through it
 * is saved under `key`. Returns the progress that is already saved, if any.
 */
export function beginTrackingStoryProgress(key: string, document: string): StoryBookmark | null {
  open = { key, document };
  openStoryStorage.write(`${key}\n${document}`);
  return bookmarks.store.getState()[key] ?? null;
}

/** Returns the key of the built-in story (a narrated run) that is open. Null if no story is open, or it isn't a built-in one. */
export function currentStoryKey({ story }: Pick<ClusterState, 'story'>): string | null {
  return open !== null && story?.document === open.document ? open.key : null;
}

/** Saves the user's position in the open built-in story (a narrated run) as they move through it. Returns a function that unsubscribes. */
export function trackBookmarks(page: PageController): () => void {
  return page.first.store.subscribe((state, before) => {
    if (open === null || state.story?.document !== open.document || state.frame === before.frame) return;
    const known = bookmarks.store.getState()[open.key];
    const now = createStoryBookmark(state, Date.now(), known);
    if (now === null || (known !== undefined && known.chapter === now.chapter && known.seen === now.seen)) return;
    bookmarks.put(open.key, (before) => ({ ...now, seen: now.seen || before?.seen === true }));
  });
}
