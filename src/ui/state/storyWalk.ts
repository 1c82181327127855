// Going through a story, by key, button or tap; and where each was left on this device.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { RunStory } from '../../session/contract/frame.ts';
import type { Page } from '../../session/contract/page.ts';
import { canPlay } from '../../session/facts/clusterFacts.ts';
import { adjacentStoryRows, storyPosition, storyRows, type StoryPosition } from '../../session/facts/story/storyFacts.ts';
import { hasReachedMoment, isOnStoryBranch, nextStoryStop, showsHomework } from '../../session/facts/story/storyMoments.ts';
import { deviceStorage, inheritedTabStorage } from '../../session/page/storage/deviceStorage.ts';
import type { StoryMoment } from '../../trace/scenario.ts';
import { type Entries, SharedEntries } from './shared.ts';

// Going through a story, by key, button or tap; and what only the page knows of it.

interface StoryRailState {
  /** Null: as there is room. */
  readonly folded: boolean | null;
  /** The story whose ending is read, at the end of its last chapter. */
  readonly ending: RunStory | null;
}

export const storyRail = createStore<StoryRailState>(() => ({ folded: null, ending: null }));

export function foldStory(folded: boolean): void {
  storyRail.setState({ folded });
}

/** Shows a moment of the story, from wherever the run has got to. */
export function goToMoment(page: Page, { event, time }: StoryMoment): void {
  storyRail.setState({ ending: null });
  if (page.first.store.getState().frame.branch !== 0) page.switchBranch(0);
  page.first.seekEvent(event, time);
}

/** Nothing of the story is ahead: what follows is its ending. */
export function isToldOut(state: Pick<ClusterState, 'story' | 'frame'>): boolean {
  return state.story !== null && nextStoryStop(state) === null;
}

/** A story's run has come to its end: play begins it again. Not homework, which begins later. */
export function isToldToEnd(state: ClusterState): boolean {
  return state.story !== null && !canPlay(state) && isOnStoryBranch(state.story, state.frame) && !showsHomework(state);
}

/** Plays, pauses, or begins again where nothing is left to play. */
export function toggleOrAgain(page: Page): void {
  const { second, playing } = page.store.getState();
  if (second === null && !playing && isToldToEnd(page.first.store.getState())) tellAgain(page);
  else page.toggle();
}

/** While the picture shows what came of a lesson's question: it is at the end at once. Gives whether it was so. */
export function hurry(page: Page): boolean {
  const { story, frame } = page.first.store.getState();
  // Its end counts, too: right after *Again* the picture is still there.
  const inOutcome = story?.lesson?.outcome === true && isOnStoryBranch(story, frame) && frame.eventCount <= story.end.event;
  const hurries = page.store.getState().playing && inOutcome;
  if (hurries) page.seekEnd();
  return hurries;
}

/** The story from its beginning, as it was told. */
export function tellAgain(page: Page): void {
  const { story } = page.first.store.getState();
  if (story?.changed === true) void page.openScenario(story.document, story.name ?? '');
  else goToMoment(page, { event: 0, time: 0 });
}

/**
 * Plays on to where the next chapter ends. While it plays, and for who wants
 * less motion, goes there at once. After the last, opens the ending.
 */
export function nextInStory(page: Page): void {
  const state = page.first.store.getState();
  const { story, frame } = state;
  if (story === null) return;
  const place = storyPosition(story, frame);
  if (place.is === 'changed') tellAgain(page);
  else if (place.is === 'off') goToMoment(page, place);
  else if (isToldOut(state)) storyRail.setState({ ending: story });
  else if (page.store.getState().playing || matchMedia('(prefers-reduced-motion: reduce)').matches)
    goToMoment(page, adjacentStoryRows(storyRows(story), frame).next?.at ?? story.end);
  else page.play();
}

/** Back from the ending to the last chapter, else to where the chapter before ended. */
export function previousInStory(page: Page): void {
  const { story, frame } = page.first.store.getState();
  if (story === null) return;
  const place = storyPosition(story, frame);
  if (place.is === 'off') goToMoment(page, place);
  else if (storyRail.getState().ending === story) storyRail.setState({ ending: null });
  else if (place.is !== 'changed') goToMoment(page, adjacentStoryRows(storyRows(story), frame).previous?.at ?? { event: 0, time: 0 });
}

/** The run is past all chapters, or stands at the end of the last, and somebody has `asked` for what follows. */
export function isEndingOpen({ is }: StoryPosition, toldOut: boolean, asked: boolean): boolean {
  return is === 'over' || (is === 'in' && toldOut && asked);
}

// Which stories were seen to their end on this device, and where others were left.

export interface Bookmark {
  /** The chapter that was read last, from 1, and how many there are. */
  readonly chapter: number;
  readonly of: number;
  /** Where that chapter begins. */
  readonly from: StoryMoment;
  /** It was seen to its end, now or earlier. */
  readonly seen: boolean;
  /** When, in ms since 1970. */
  readonly at: number;
}

export type Bookmarks = Entries<Bookmark>;

/** Where a story stands, as it is remembered; null: nothing of it was watched yet. */
export function bookmarkOf({ story, frame }: Pick<ClusterState, 'story' | 'frame'>, at: number, before?: Bookmark): Bookmark | null {
  if (story === null || !isOnStoryBranch(story, frame) || frame.eventCount === 0) return null;
  const { chapters, end } = story;
  const of = Math.max(1, chapters.length);
  const chapter = Math.min(of, 1 + chapters.filter(({ until }) => hasReachedMoment(frame, until)).length);
  const from = chapters[chapter - 2]?.until ?? { event: 0, time: 0 };
  return { chapter, of, from, seen: before?.seen === true || hasReachedMoment(frame, end), at };
}

export function isBookmark(value: unknown): value is Bookmark {
  if (typeof value !== 'object' || value === null) return false;
  const { chapter, of, from, seen, at } = value as Partial<Record<keyof Bookmark, unknown>>;
  if (typeof from !== 'object' || from === null || typeof seen !== 'boolean') return false;
  const { event, time } = from as Partial<Record<keyof StoryMoment, unknown>>;
  return [chapter, of, event, time, at].every((number) => typeof number === 'number' && number >= 0 && Number.isFinite(number));
}

/** The offered run that was opened last; it is on show as long as the page's story has this document. */
interface OpenStory {
  readonly key: string;
  readonly document: string;
}

const marks = new SharedEntries<Bookmark>(deviceStorage('stories'), isBookmark);
/** It is still open after a reload. */
const reading = inheritedTabStorage('story');
let open = lastOpen(reading.read() ?? '');

function lastOpen(text: string): OpenStory | null {
  const at = text.indexOf('\n');
  return at < 0 ? null : { key: text.slice(0, at), document: text.slice(at + 1) };
}

export function useBookmarks(): Bookmarks {
  return useStore(marks.store);
}

/** The run with this document is about to be opened: what is seen of it belongs to `key`. Gives where it was left. */
export function beginBookmark(key: string, document: string): Bookmark | null {
  open = { key, document };
  reading.write(`${key}\n${document}`);
  return marks.store.getState()[key] ?? null;
}

/** The offered run whose story is on show, by its key; null: there is none, or it is somebody's own. */
export function offeredOnShow({ story }: Pick<ClusterState, 'story'>): string | null {
  return open !== null && story?.document === open.document ? open.key : null;
}

/** Remembers how far the offered run on show was seen. Gives how to stop. */
export function keepBookmarks(page: Page): () => void {
  return page.first.store.subscribe((state, before) => {
    if (open === null || state.story?.document !== open.document || state.frame === before.frame) return;
    const known = marks.store.getState()[open.key];
    const now = bookmarkOf(state, Date.now(), known);
    if (now === null || (known !== undefined && known.chapter === now.chapter && known.seen === now.seen)) return;
    marks.put(open.key, (before) => ({ ...now, seen: now.seen || before?.seen === true }));
  });
}
