// Tracks which optional parts of the calm page (the simplified layout) are visible. A part opens when the user clicks or first
// needs it, never because playback advances. The user's own choices are saved; parts opened by a link or a lesson are not.

import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { Page } from '../../session/contract/page.ts';
import { roomStore, setRoom } from './roomStore.ts';

/**
 * An optional part of the calm page. Besides `logs` and `timeline`, `knows` is the leader's view of the followers' logs, and
 * `ways` is the invitation with ways to get started.
 */
export type CalmPart = RememberedPart | 'ways';
type RememberedPart = keyof typeof choiceOf;

const choiceOf = { logs: 'calmLogs', timeline: 'calmTimeline', knows: 'calmKnows' } as const;

const partsStore = createStore<Readonly<Record<CalmPart, boolean>>>(() => ({
  logs: false,
  timeline: roomStore.getState().calmTimeline === true,
  knows: roomStore.getState().calmKnows === true,
  ways: false,
}));

export function useCalmPart(part: CalmPart): boolean {
  return useStore(partsStore, (shown) => shown[part]);
}

export function isPartShown(part: CalmPart): boolean {
  return partsStore.getState()[part];
}

/** Opens or closes a part at the user's request, and saves that as their preference. */
export function choosePart(part: RememberedPart, shown: boolean): void {
  partsStore.setState({ [part]: shown });
  setRoom({ [choiceOf[part]]: shown });
}

/** Opens or closes a part without changing the user's saved preference. */
export function showPart(part: CalmPart, shown = true): void {
  partsStore.setState({ [part]: shown });
}

/**
 * Opens a part because the user has just done something that it helps with, such as a write for the logs. Does nothing in the
 * full layout, or if the user has closed that part before.
 */
export function bringPart(part: RememberedPart): void {
  const room = roomStore.getState();
  if (!room.everything && room[choiceOf[part]] !== false && !isPartShown(part)) choosePart(part, true);
}

/** Resets the visibility of the logs whenever another run is opened. Returns a function that unsubscribes. */
export function followParts({ first: { store } }: Page): () => void {
  if (!isPartShown('logs')) beginLogs(store.getState());
  return store.subscribe((now, before) => {
    if (now.setup !== before.setup) beginLogs(now);
  });
}

/** Shows the logs only if the user wants them and the run already has a request, so that they never open empty. */
function beginLogs({ frame }: ClusterState): void {
  showPart('logs', roomStore.getState().calmLogs === true && frame.requests.length > 0);
}

/** True for components inside the calm page, which then show fewer marks and numbers, and use plainer words. */
export const CalmPage = createContext(false);

export function useCalm(): boolean {
  return useContext(CalmPage);
}
