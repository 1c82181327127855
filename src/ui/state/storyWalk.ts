/** Going through a story, by key, button or tap; and what only the page knows of it. */
import { createStore } from 'zustand/vanilla';
import { neighbours, placeIn, rowsOf, type StoryPlace } from '../../session/facts/story/storyFacts.ts';
import { canPlay } from '../../session/facts/canPlay.ts';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { Page } from '../../session/contract/page.ts';
import { isTold, nextStop, showsTask } from '../../session/facts/story/moments.ts';
import type { RunStory } from '../../session/contract/runStory.ts';
import type { StoryMoment } from '../../trace/storyText.ts';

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
  return state.story !== null && nextStop(state) === null;
}

/** A story's run has come to its end: play begins it again. Not homework, which begins later. */
export function isToldToEnd(state: ClusterState): boolean {
  return state.story !== null && !canPlay(state) && isTold(state.story, state.frame) && !showsTask(state);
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
  const inOutcome = story?.lesson?.outcome === true && isTold(story, frame) && frame.eventCount <= story.end.event;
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
  const place = placeIn(story, frame);
  if (place.is === 'changed') tellAgain(page);
  else if (place.is === 'off') goToMoment(page, place);
  else if (isToldOut(state)) storyRail.setState({ ending: story });
  else if (page.store.getState().playing || matchMedia('(prefers-reduced-motion: reduce)').matches)
    goToMoment(page, neighbours(rowsOf(story), frame).next?.at ?? story.end);
  else page.play();
}

/** Back from the ending to the last chapter, else to where the chapter before ended. */
export function previousInStory(page: Page): void {
  const { story, frame } = page.first.store.getState();
  if (story === null) return;
  const place = placeIn(story, frame);
  if (place.is === 'off') goToMoment(page, place);
  else if (storyRail.getState().ending === story) storyRail.setState({ ending: null });
  else if (place.is !== 'changed') goToMoment(page, neighbours(rowsOf(story), frame).previous?.at ?? { event: 0, time: 0 });
}

/** The run is past all chapters, or stands at the end of the last, and somebody has `asked` for what follows. */
export function isEndingOpen({ is }: StoryPlace, toldOut: boolean, asked: boolean): boolean {
  return is === 'over' || (is === 'in' && toldOut && asked);
}
