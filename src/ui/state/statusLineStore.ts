/** What the place between stage and time holds: the invitation, a violation, or what has just happened. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import { latestViolation } from '../../session/facts/violations.ts';
import type { EventId } from '../../trace/names.ts';
import { deviceStorage } from '../../session/page/keeping/deviceStorage.ts';
import { showPart } from './calmParts.ts';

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
