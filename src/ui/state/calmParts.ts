// Which parts the calm page has on show. They come with their use and by a click of the reader, never because time goes on. What the
// reader opens or closes is remembered; what a link or a lesson opens isn't.

import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { Page } from '../../session/contract/page.ts';
import { roomStore, setRoom } from './roomStore.ts';

/** `knows`: what the leader knows of the logs. `ways`: the ways to begin. */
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

/** The reader opens or closes it. */
export function choosePart(part: RememberedPart, shown: boolean): void {
  partsStore.setState({ [part]: shown });
  setRoom({ [choiceOf[part]]: shown });
}

/** Shown for what it is about, whatever the reader has chosen. */
export function showPart(part: CalmPart, shown = true): void {
  partsStore.setState({ [part]: shown });
}

/** The reader does what it is for. A reader who has closed it knows where it is. */
export function bringPart(part: RememberedPart): void {
  const room = roomStore.getState();
  if (!room.everything && room[choiceOf[part]] !== false && !isPartShown(part)) choosePart(part, true);
}

/** Keeps the parts in step with the run on show; gives how to stop. */
export function followParts({ first: { store } }: Page): () => void {
  if (!isPartShown('logs')) beginLogs(store.getState());
  return store.subscribe((now, before) => {
    if (now.setup !== before.setup) beginLogs(now);
  });
}

/** The logs of another run wait for its first write, so that they never open empty. */
function beginLogs({ frame }: ClusterState): void {
  showPart('logs', roomStore.getState().calmLogs === true && frame.requests.length > 0);
}

/** Whether what is drawn here stands on the calm page: with fewer marks and figures, and plainer words. */
export const CalmPage = createContext(false);

export function useCalm(): boolean {
  return useContext(CalmPage);
}
