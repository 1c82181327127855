// Decides which mode the page is in. The open run has a mode of its own, which the presenter or an overlay page may cover.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import { isLabRun } from '../../session/facts/lab/isLabRun.ts';
import { hasStoryToShow, isHomeworkRun, isLessonRun } from '../../session/facts/story/storyMoments.ts';
import { type AppScreenName, initialHistoryEntry, isOverlayPageName, type OverlayPageName } from './address/historyEntry.ts';
import { usePage, usePageState } from './PageProvider.tsx';

/** The modes that follow from the open run. `task` is a homework task or an answer to one. */
export type RunMode = 'freePlay' | 'story' | 'lesson' | 'task' | 'editor' | 'comparison' | 'lab' | 'recorder';
export type AppMode = RunMode | Exclude<AppScreenName, 'run'>;

const initialScreen = initialHistoryEntry?.shows ?? 'run';
/** What covers the run, or `run` if nothing does. It survives a reload, but imported logs must first be read again. */
export const screenStore = createStore<AppScreenName>(() => (initialScreen === 'foreign' ? 'run' : initialScreen));

export function modeOfRun(state: ClusterState): RunMode {
  if (state.setup.cluster.code !== undefined) return 'editor';
  if (state.story?.recording) return 'recorder';
  if (isLabRun(state)) return 'lab';
  return isLessonRun(state) ? 'lesson' : isHomeworkRun(state) ? 'task' : hasStoryToShow(state) ? 'story' : 'freePlay';
}

/** Returns the mode of the open run, whether or not it is covered. */
export function useRunMode(): RunMode {
  const mode = useStore(usePage().first.store, modeOfRun);
  return usePageState(({ compared }) => compared !== null) ? 'comparison' : mode;
}

/** Returns the mode that the user sees. */
export function useMode(): AppMode {
  const screen = useStore(screenStore);
  const runMode = useRunMode();
  return screen === 'run' ? runMode : screen;
}

export function isOverlayPageShown(): boolean {
  return isOverlayPageName(screenStore.getState());
}

/** Shows an overlay page in place of the run or the presenter. Null closes the overlay page, as opening a run does. */
export function showOverlayPage(name: OverlayPageName | null): void {
  if (name !== null || isOverlayPageShown()) screenStore.setState(name ?? 'run');
}

/** Enters presentation mode, in place of any overlay page, or leaves it. */
export function setPresenting(presenting: boolean): void {
  if (presenting || screenStore.getState() === 'room') screenStore.setState(presenting ? 'room' : 'run');
}
