// What only this page's chrome knows: open tabs and dialogs. Never part of a run.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClientId } from '../../raft/types.ts';
import type { Cluster, ClusterState, Selection } from '../../session/contract/cluster.ts';
import { latestViolation } from '../../session/facts/brokenInvariants.ts';
import { deviceStorage } from '../../session/page/storage/deviceStorage.ts';
import type { EventId } from '../../trace/names.ts';
import { entryAtFirst, type OverRun } from './address/historyEntry.ts';
import { bringPart, isPartShown, showPart } from './calmParts.ts';
import { roomStore, setRoom } from './roomStore.ts';

/** Where panels have tabs. */
export type TabPlace = 'left' | 'right' | 'phone';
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
/** What a phone shows of a comparison: one of the clusters, or the panel about both with this id. */
export type CompareSide = 'a' | 'b' | (string & {});

interface UiState {
  /** The panel on show in each place, by its id; null: the first. */
  readonly tabs: Readonly<Record<TabPlace, string | null>>;
  readonly dialog: DialogName | null;
  /** What was typed since the dialog was asked for, and before it was there. */
  readonly typedAhead: string;
  /** What is on show in place of the run; null: the run is. */
  readonly over: OverRun | null;
  /** The run is in sight all the same, beside what is over it. */
  readonly inSight: boolean;
  readonly compareSide: CompareSide;
  /** The operation of an acting client whose tries are shown. */
  readonly operation: { readonly client: ClientId; readonly number: number } | null;
  /** A node whose worker is being started; it has a place on the ring already. */
  readonly starting: string | null;
  /** The question that was chosen, for as long as that selection lasts. */
  readonly asked: { readonly about: Selection | null; readonly question: string } | null;
  /** Something is broken, though not in the run on show. It stands in the place of the properties' pill. */
  readonly alarm: { readonly label: string; readonly title: string; readonly open: () => void } | null;
}

/** The panels that were on show last are so again on the next visit: their ids, left, right and on a phone. */
const remembered = deviceStorage('tabs');

function lastTabs(): UiState['tabs'] {
  const [left, right, phone] = (remembered.read() ?? '').split(' ');
  return { left: left || null, right: right || null, phone: phone || null };
}

/** Loaded again, the page shows what it did. Logs have to be read first. */
function overAtFirst(): OverRun | null {
  const shows = entryAtFirst?.shows ?? 'run';
  return shows === 'run' || shows === 'room' || shows === 'foreign' ? null : shows;
}

export const uiStore = createStore<UiState>(() => ({
  tabs: lastTabs(),
  dialog: null,
  typedAhead: '',
  over: overAtFirst(),
  inSight: false,
  compareSide: 'a',
  operation: null,
  starting: null,
  asked: null,
  alarm: null,
}));

export function useUi<T>(selector: (state: UiState) => T): T {
  return useStore(uiStore, selector);
}

/** What is shown is unfolded. */
export function showTab(place: TabPlace, panel: string): void {
  if (place === 'right') {
    showPart('logs');
    if (roomStore.getState().rightFolded) setRoom({ rightFolded: false });
  }
  const tabs = { ...uiStore.getState().tabs, [place]: panel };
  uiStore.setState({ tabs });
  remembered.write([tabs.left, tabs.right, tabs.phone].join(' '));
}

/** The panel beside the stage that a link names; null: none was opened. */
export function panelOnShow(): string | null {
  const { right } = uiStore.getState().tabs;
  if (roomStore.getState().everything) return right;
  return isPartShown('logs') ? (right ?? 'logs') : null;
}

/** Selects something, and of the questions about it this one. */
export function askWhy(cluster: Cluster, about: Selection, question: string): void {
  cluster.select(about);
  uiStore.setState({ asked: { about: cluster.store.getState().selection, question } });
  // Their answers count copies, or follow nextIndex.
  if (question === 'waits' || question === 'behind') bringPart('knows');
}

export function showOperation(operation: UiState['operation']): void {
  uiStore.setState({ operation });
}

export function showCompareSide(compareSide: CompareSide): void {
  uiStore.setState({ compareSide });
}

/** Opens one dialog in place of any other; null closes. */
export function openDialog(dialog: DialogName | null): void {
  uiStore.setState({ dialog, typedAhead: '' });
}

/** A key that was meant for the dialog that is on its way. */
export function typeAhead({ key, ctrlKey, metaKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey'>): void {
  if (key === 'Escape') openDialog(null);
  else if (key === '?' && uiStore.getState().dialog === 'marks') openDialog('help');
  else if (key.length === 1 && !ctrlKey && !metaKey) uiStore.setState(({ typedAhead }) => ({ typedAhead: typedAhead + key }));
}

/** Shows a page in place of the run; null: the run again. Opening a run shows that by itself. */
export function showOverRun(over: OverRun | null): void {
  uiStore.setState({ over });
}

// What the place between stage and time holds: the invitation, a violation, or what has just happened.

interface StatusLineState {
  /** The ways in are on offer. */
  readonly invites: boolean;
  /** The violation that was folded to a line, by its event. */
  readonly folded: EventId | null;
}

const invited = deviceStorage('invited');

export const statusLineStore = createStore<StatusLineState>(() => ({ invites: invited.read() === null, folded: null }));

export function useStatusLine<T>(selector: (state: StatusLineState) => T): T {
  return useStore(statusLineStore, selector);
}

export type StatusKind = 'invitation' | 'violation' | 'happened';

/** What it holds of a cluster at a moment. A violation has its place at the event that it was found in, and nowhere else. */
export function statusKind(
  { frame, derived }: Pick<ClusterState, 'frame' | 'derived'>,
  { invites, folded }: Pick<StatusLineState, 'invites' | 'folded'>,
  compared: boolean,
): StatusKind {
  if (invites && derived === null && !compared) return 'invitation';
  const event = violationHere({ frame });
  return event !== null && event !== folded ? 'violation' : 'happened';
}

/** The event at the playhead, if it broke a property. */
export function violationHere({ frame }: Pick<ClusterState, 'frame'>): EventId | null {
  const event = latestViolation(frame)?.event ?? null;
  return event === frame.eventCount ? event : null;
}

export function invite(): void {
  statusLineStore.setState({ invites: true });
  showPart('ways');
}

/** Remembered on this device. */
export function endInvitation(): void {
  if (!statusLineStore.getState().invites) return;
  statusLineStore.setState({ invites: false });
  invited.write('yes');
}

/** Makes the line its usual height. */
export function foldStatusLine(state: Pick<ClusterState, 'frame'>): void {
  if (statusLineStore.getState().invites) endInvitation();
  else statusLineStore.setState({ folded: violationHere(state) });
}
