/** Holds the state of the status line: whether it invites a first-time visitor to get started, and which violation is collapsed. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import { latestViolation } from '../../session/facts/brokenInvariants.ts';
import { createLocalStorageItem } from '../../session/page/storage/deviceStorage.ts';
import type { EventId } from '../../trace/ids.ts';
import { showLayoutSection } from './calmParts.ts';

/**
 * The state of the status line between the stage and the timeline. The line shows the invitation to get started, a violation, or
 * the latest event.
 */
interface StatusLineState {
  /** True while the invitation is offered. */
  readonly invites: boolean;
  /** The event of the violation that the user collapsed to one line. */
  readonly folded: EventId | null;
}

const invited = createLocalStorageItem('invited');

export const statusLineStore = createStore<StatusLineState>(() => ({ invites: invited.read() === null, folded: null }));

export function useStatusLine<T>(selector: (state: StatusLineState) => T): T {
  return useStore(statusLineStore, selector);
}

export type StatusLineKind = 'invitation' | 'violation' | 'happened';

/** Returns the event at the playhead if it violated a property, or else null. */
export function violationAtPlayhead({ frame }: Pick<ClusterState, 'frame'>): EventId | null {
  const event = latestViolation(frame)?.event ?? null;
  return event === frame.eventCount ? event : null;
}

export function showFirstVisitInvitation(): void {
  statusLineStore.setState({ invites: true });
  showLayoutSection('ways');
}

/** Hides the status line's invitation for first-time visitors, and doesn't offer it on later visits from this device. */
export function dismissFirstVisitInvitation(): void {
  if (!statusLineStore.getState().invites) return;
  statusLineStore.setState({ invites: false });
  invited.write('yes');
}

/**
 * Shrinks the status line to its normal height, by dismissing the invitation for first-time visitors or collapsing the details of
 * the current invariant violation.
 */
export function collapseStatusLine(state: Pick<ClusterState, 'frame'>): void {
  if (statusLineStore.getState().invites) dismissFirstVisitInvitation();
  else statusLineStore.setState({ folded: violationAtPlayhead(state) });
}
