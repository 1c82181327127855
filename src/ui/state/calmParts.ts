// Tracks which optional parts of the default, simplified layout are visible. A part opens when the user clicks or first needs it,
// never because playback advances. The user's own choices are saved; parts opened by a link or a lesson are not.

import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';
import { layoutStore, setLayoutPreferences } from './layoutStore.ts';

/**
 * An optional section of the default, simplified layout. Besides `logs` and `timeline`, `knows` is the leader's view of the
 * followers' logs, and `ways` is the invitation with ways to get started.
 */
export type OptionalLayoutSection = RememberedPart | 'ways';
type RememberedPart = keyof typeof preferenceKeys;

const preferenceKeys = { logs: 'calmLogs', timeline: 'calmTimeline', knows: 'calmKnows' } as const;

const partsStore = createStore<Readonly<Record<OptionalLayoutSection, boolean>>>(() => ({
  logs: false,
  timeline: layoutStore.getState().calmTimeline === true,
  knows: layoutStore.getState().calmKnows === true,
  ways: false,
}));

export function useLayoutSectionShown(part: OptionalLayoutSection): boolean {
  return useStore(partsStore, (shown) => shown[part]);
}

export function isLayoutSectionShown(part: OptionalLayoutSection): boolean {
  return partsStore.getState()[part];
}

/**
 * Opens or closes an optional section of the simplified layout, such as the logs, at the user's request, and saves that as their
 * preference.
 */
export function setLayoutSectionPreference(part: RememberedPart, shown: boolean): void {
  partsStore.setState({ [part]: shown });
  setLayoutPreferences({ [preferenceKeys[part]]: shown });
}

/** Opens or closes an optional section of the simplified layout, such as the logs, without changing the user's saved preference. */
export function showLayoutSection(part: OptionalLayoutSection, shown = true): void {
  partsStore.setState({ [part]: shown });
}

/**
 * Opens an optional section of the default, simplified layout after a user action that it helps with: for example, the logs after
 * a write. Does nothing in the full layout, or if the user has closed that section before.
 */
export function autoOpenLayoutSection(part: RememberedPart): void {
  const layout = layoutStore.getState();
  if (!layout.everything && layout[preferenceKeys[part]] !== false && !isLayoutSectionShown(part)) setLayoutSectionPreference(part, true);
}

/** Resets whether the simplified layout shows the Raft logs whenever another run is opened. Returns a function that unsubscribes. */
export function resetLogsOnNewRun({ first: { store } }: PageController): () => void {
  if (!isLayoutSectionShown('logs')) resetLogsVisibility(store.getState());
  return store.subscribe((now, before) => {
    if (now.setup !== before.setup) resetLogsVisibility(now);
  });
}

/** Shows the logs only if the user wants them and the run already has a request, so that they never open empty. */
function resetLogsVisibility({ frame }: ClusterState): void {
  showLayoutSection('logs', layoutStore.getState().calmLogs === true && frame.requests.length > 0);
}

/**
 * A React context that is true inside the default, simplified layout. Components there show fewer symbols and numbers, and use
 * plainer words.
 */
export const CalmPageContext = createContext(false);

export function useIsCalmPage(): boolean {
  return useContext(CalmPageContext);
}
