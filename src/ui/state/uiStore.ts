// Holds UI state that is never part of a run, such as the selected tab and the open dialog.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClientId } from '../../raft/types.ts';
import type { ClusterHandle, ClusterSelection } from '../../session/contract/cluster.ts';
import type { CauseChainStep, Explanation } from '../../session/facts/why/whyQuestions.ts';
import { createLocalStorageItem } from '../../session/page/storage/deviceStorage.ts';
import { autoOpenPart, showPart } from './frameParts.ts';
import { layoutStore, setLayoutPreferences } from './layoutStore.ts';

export type DialogName =
  | 'newRun'
  | 'changeRun'
  | 'network'
  | 'properties'
  | 'partition'
  | 'members'
  | 'nodeSettings'
  | 'help'
  | 'marks'
  | 'palette'
  | 'compare'
  | 'client'
  | 'share'
  | 'clip'
  | 'reading';

interface UiState {
  /** The id of the side panel's selected tab. Null selects the first. */
  readonly panel: string | null;
  /** True if the user has asked for the selection's explanation, where selecting alone doesn't show it. */
  readonly asksWhy: boolean;
  /** The selection that the user last asked "Why?" about, and how many times they have asked. Screen readers hear each answer. */
  readonly whyRequest: { readonly about: ClusterSelection | null; readonly count: number };
  readonly dialog: DialogName | null;
  /** The keys pressed after a dialog was requested and before it finished loading. */
  readonly typedAhead: readonly string[];
  /** True if the overlay page shows the run beside its own content. */
  readonly showsRunBeside: boolean;
  /** The operation of an automatic client whose attempts are displayed. */
  readonly operation: { readonly client: ClientId; readonly number: number } | null;
  /** The node whose worker is starting. The stage already reserves a place for it. */
  readonly startingNode: string | null;
  /** The question that the user picked about a selection. It applies until the selection changes. */
  readonly chosenQuestion: { readonly about: ClusterSelection | null; readonly question: string } | null;
  /** The explanation whose causes the user is visiting, and the one clicked last. It stays until the selection changes. */
  readonly heldExplanation: { readonly about: ClusterSelection; readonly why: Explanation; readonly cause: CauseChainStep } | null;
  /** A failure found outside the displayed run. It replaces the properties badge. */
  readonly alarm: { readonly label: string; readonly title: string; readonly open: () => void } | null;
}

/** Saves the selected tab for the next visit. The tab's id is the second of the item's fields, which spaces separate. */
const tabsStorage = createLocalStorageItem('tabs');

export const uiStore = createStore<UiState>(() => ({
  panel: tabsStorage.read()?.split(' ')[1] || null,
  asksWhy: false,
  whyRequest: { about: null, count: 0 },
  dialog: null,
  typedAhead: [],
  showsRunBeside: false,
  operation: null,
  startingNode: null,
  chosenQuestion: null,
  heldExplanation: null,
  alarm: null,
}));

export function useUiState<T>(selector: (state: UiState) => T): T {
  return useStore(uiStore, selector);
}

/** Selects a tab of the side panel, and leaves the panel open or closed as it is. */
export function selectPanel(panel: string): void {
  uiStore.setState({ panel });
  tabsStorage.write(` ${panel}`);
}

/** Selects a tab and opens the side panel. On a phone, that replaces the stage. */
export function showPanel(panel: string): void {
  selectPanel(panel);
  showPart('side');
  if (layoutStore.getState().rightFolded) setLayoutPreferences({ rightFolded: false });
}

/** Selects a tab, and opens the side panel unless it would replace the stage. */
export function showPanelBesideStage(panel: string): void {
  if (layoutStore.getState().phone) selectPanel(panel);
  else showPanel(panel);
}

/** Shows the explanation of the selection, also in steps where a click only selects. */
export function askWhy(cluster: ClusterHandle): void {
  uiStore.setState({ asksWhy: true });
  recordWhyRequest(cluster);
}

function recordWhyRequest({ store }: ClusterHandle): void {
  uiStore.setState(({ whyRequest }) => ({ whyRequest: { about: store.getState().selection, count: whyRequest.count + 1 } }));
}

/** Selects `about` (such as a node or a log entry), and opens the inspector panel's answer to the "Why?" question `question`. */
export function selectAndAskWhy(cluster: ClusterHandle, about: ClusterSelection, question: string): void {
  cluster.select(about);
  uiStore.setState({ chosenQuestion: { about: cluster.store.getState().selection, question } });
  recordWhyRequest(cluster);
  // The answers to these questions refer to the leader's view of the logs: copy counts and nextIndex.
  if (question === 'waits' || question === 'behind') autoOpenPart('knows');
}

export function selectClientOperation(operation: UiState['operation']): void {
  uiStore.setState({ operation });
}

/** Opens a dialog and closes any other. Null closes the open one. */
export function openDialog(dialog: DialogName | null): void {
  uiStore.setState({ dialog, typedAhead: [] });
}

/** Handles a key pressed while the requested dialog is still loading. Escape cancels the dialog, and other keys are buffered for it. */
export function bufferKeysForDialog({ key, ctrlKey, metaKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey'>): void {
  if (key === 'Escape') openDialog(null);
  else if (key === '?' && uiStore.getState().dialog === 'marks') openDialog('help');
  else if (!ctrlKey && !metaKey) uiStore.setState(({ typedAhead }) => ({ typedAhead: [...typedAhead, key] }));
}
