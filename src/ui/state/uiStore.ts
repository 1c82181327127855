// Holds UI state that is never part of a run, such as the selected tabs and the open dialog.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClientId } from '../../raft/types.ts';
import type { ClusterHandle, ClusterSelection } from '../../session/contract/cluster.ts';
import { createLocalStorageItem } from '../../session/page/storage/deviceStorage.ts';
import { autoOpenLayoutSection, showLayoutSection } from './calmParts.ts';
import { layoutStore, setLayoutPreferences } from './layoutStore.ts';

/** An area of the layout that has tabs. */
export type TabbedLayoutArea = 'left' | 'right' | 'phone';
export type DialogName =
  | 'newRun'
  | 'changeRun'
  | 'network'
  | 'properties'
  | 'partition'
  | 'members'
  | 'help'
  | 'marks'
  | 'palette'
  | 'compare'
  | 'client'
  | 'share'
  | 'reading';
/** The tab shown on a phone while two clusters are compared: cluster `a` or `b`, or the id of a panel that compares them. */
export type PhoneComparisonTab = 'a' | 'b' | (string & {});

interface UiState {
  /** The id of the selected panel in each tab area. Null selects the first. */
  readonly tabs: Readonly<Record<TabbedLayoutArea, string | null>>;
  readonly dialog: DialogName | null;
  /** Characters typed after a dialog was requested and before it finished loading. */
  readonly typedAhead: string;
  /** True if the overlay page shows the run beside its own content. */
  readonly showsRunBeside: boolean;
  readonly compareSide: PhoneComparisonTab;
  /** The operation of an automatic client whose attempts are displayed. */
  readonly operation: { readonly client: ClientId; readonly number: number } | null;
  /** The node whose worker is starting. The stage already reserves a place for it. */
  readonly startingNode: string | null;
  /** The question that the user picked about a selection. It applies until the selection changes. */
  readonly chosenQuestion: { readonly about: ClusterSelection | null; readonly question: string } | null;
  /** A failure found outside the displayed run. It replaces the properties badge. */
  readonly alarm: { readonly label: string; readonly title: string; readonly open: () => void } | null;
}

/** Saves the selected tabs for the next visit, as the panel ids for left, right and phone, separated by spaces. */
const tabsStorage = createLocalStorageItem('tabs');

function loadTabs(): UiState['tabs'] {
  const [left, right, phone] = (tabsStorage.read() ?? '').split(' ');
  return { left: left || null, right: right || null, phone: phone || null };
}

export const uiStore = createStore<UiState>(() => ({
  tabs: loadTabs(),
  dialog: null,
  typedAhead: '',
  showsRunBeside: false,
  compareSide: 'a',
  operation: null,
  startingNode: null,
  chosenQuestion: null,
  alarm: null,
}));

export function useUiState<T>(selector: (state: UiState) => T): T {
  return useStore(uiStore, selector);
}

/** Selects a tab. For the right-hand column, also opens the column if it is closed or collapsed. */
export function showTab(place: TabbedLayoutArea, panel: string): void {
  if (place === 'right') {
    showLayoutSection('logs');
    if (layoutStore.getState().rightFolded) setLayoutPreferences({ rightFolded: false });
  }
  const tabs = { ...uiStore.getState().tabs, [place]: panel };
  uiStore.setState({ tabs });
  tabsStorage.write([tabs.left, tabs.right, tabs.phone].join(' '));
}

/** Selects `about` (such as a node or a log entry), and opens the inspector panel's answer to the "Why?" question `question`. */
export function selectAndAskWhy(cluster: ClusterHandle, about: ClusterSelection, question: string): void {
  cluster.select(about);
  uiStore.setState({ chosenQuestion: { about: cluster.store.getState().selection, question } });
  // The answers to these questions refer to the leader's view of the logs: copy counts and nextIndex.
  if (question === 'waits' || question === 'behind') autoOpenLayoutSection('knows');
}

export function selectClientOperation(operation: UiState['operation']): void {
  uiStore.setState({ operation });
}

/** Opens a dialog and closes any other. Null closes the open one. */
export function openDialog(dialog: DialogName | null): void {
  uiStore.setState({ dialog, typedAhead: '' });
}

/** Handles a key pressed while the requested dialog is still loading. Escape cancels the dialog, and characters are buffered for it. */
export function bufferKeysForDialog({ key, ctrlKey, metaKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey'>): void {
  if (key === 'Escape') openDialog(null);
  else if (key === '?' && uiStore.getState().dialog === 'marks') openDialog('help');
  else if (key.length === 1 && !ctrlKey && !metaKey) uiStore.setState(({ typedAhead }) => ({ typedAhead: typedAhead + key }));
}
