// Uses recorded events to follow client requests: the attempts of each client operation, and the reply that a pending request
// will get (paper §8).

import type { ClientReply } from '../../raft/contract.ts';
import type { RequestFailureReason } from '../../raft/failureReasons.ts';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { ClientOperation, AutoClientStep } from '../../trace/client.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ClusterState } from '../contract/cluster.ts';
import { logIndexOfRequest } from './eventWindow.ts';
import { findEventForward } from './findEvents.ts';
import { findDoomedEntryBlocks } from './logFacts.ts';

// One attempt at a client operation: the request that was sent, and its outcome (paper §8, dissertation §6.3).

export interface RequestAttempt {
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  readonly node: NodeId;
  readonly sentAt: VirtualMs;
  readonly sentBy: EventId;
  /** When the client learned the outcome, or null if it is still waiting. */
  readonly endedAt: VirtualMs | null;
  readonly outcome: 'waits' | 'lost' | 'ok' | 'redirect' | 'refused' | 'unknown' | 'timesOut';
  /** The reason that the node gave. Null if it gave none, as on success. */
  readonly reason: RequestFailureReason | null;
}

/**
 * Collects the attempts (the first request and its retries) of each client operation, oldest first, from the events in `events`
 * up to event `until`.
 */
export function requestAttemptsByOperation(
  operations: readonly ClientOperation[],
  events: readonly TraceEvent[],
  until: EventId,
): ReadonlyMap<ClientOperation, readonly RequestAttempt[]> {
  const byName = new Map(operations.map((operation) => [operationKey(operation), operation]));
  const attempts = new Map<ClientOperation, RequestAttempt[]>();
  for (const event of events) {
    if (event.id > until) break;
    const operation = event.client === undefined ? undefined : byName.get(operationKey(event.client));
    if (event.client === undefined || operation === undefined) continue;
    const found = attempts.get(operation) ?? [];
    attempts.set(operation, found);
    recordStep(found, event.client, event);
  }
  return attempts;
}

function operationKey({ client, number }: Pick<ClientOperation, 'client' | 'number'>): string {
  return `${number} ${client}`;
}

function recordStep(attempts: RequestAttempt[], step: AutoClientStep, { id, time }: TraceEvent): void {
  if (step.did === 'sends' || step.did === 'loses') {
    const { attempt, node } = step;
    const lost = step.did === 'loses';
    attempts.push({ attempt, node, sentAt: time, sentBy: id, endedAt: null, outcome: lost ? 'lost' : 'waits', reason: null });
    return;
  }
  const last = attempts.at(-1);
  if (last !== undefined) attempts[attempts.length - 1] = { ...last, endedAt: time, ...attemptOutcome(last, step) };
}

function attemptOutcome(last: RequestAttempt, { did, reply, node }: AutoClientStep): Pick<RequestAttempt, 'outcome' | 'reason'> {
  if (did === 'timesOut') return { outcome: last.outcome === 'lost' ? 'lost' : 'timesOut', reason: null };
  if (reply === null || reply.status === 'ok') return { outcome: 'ok', reason: null };
  const { reason, leader } = reply;
  if (reply.status === 'unknown') return { outcome: 'unknown', reason };
  return { outcome: leader !== null && leader !== node ? 'redirect' : 'refused', reason };
}

// A prediction of the reply to a pending client request (paper §8).

export type PredictedClientReply =
  /** The reply is in the run's recorded future, in event `event`. */
  | { readonly kind: 'comes'; readonly status: ClientReply['status']; readonly event: EventId }
  /**
   * The request's entry will never be committed, because a different entry is committed at or before `index`. The node does not
   * know this yet.
   */
  | { readonly kind: 'doomed'; readonly node: NodeId; readonly index: LogIndex }
  /** The outcome depends on whether the node applies entry `index` while it is still the leader. */
  | { readonly kind: 'open'; readonly node: NodeId; readonly index: LogIndex };

/**
 * Predicts the reply to a pending client request. Null if the request is not pending, if a lesson is hiding predictions so as not
 * to give away an answer, or if neither a recorded reply nor a log entry is found for the request.
 */
export function predictClientReply(
  request: RequestRecord,
  { events, frame }: Pick<ClusterState, 'events' | 'frame'>,
): PredictedClientReply | null {
  if (request.status !== 'pending' || frame.hidesConclusions === true) return null;
  const event = findEventForward(events, frame.eventCount, ({ replies }) => replies.some((each) => each.request === request.id));
  const reply = event?.replies.find((each) => each.request === request.id);
  if (event !== null && reply !== undefined) return { kind: 'comes', status: reply.status, event: event.id };
  const index = logIndexOfRequest(request, events);
  return index === null ? null : { kind: isDoomed(frame, request.to, index) ? 'doomed' : 'open', node: request.to, index };
}

/** Uses the same analysis as the log view, so that the two cannot disagree. */
function isDoomed(frame: ClusterState['frame'], node: NodeId, index: LogIndex): boolean {
  const row = frame.nodes.findIndex(({ id }) => id === node);
  return findDoomedEntryBlocks(frame).some(
    ({ fromRow, toRow, from, why }) => fromRow <= row && row <= toRow && from <= index && (why === 'never' || why === 'many'),
  );
}

/** Returns the pending client requests that `node` appended at `index`. */
export function requestsWaitingForEntry(
  node: NodeId,
  index: LogIndex,
  { events, frame }: Pick<ClusterState, 'events' | 'frame'>,
): RequestRecord[] {
  return frame.requests.filter(
    (request) => request.status === 'pending' && request.to === node && logIndexOfRequest(request, events) === index,
  );
}
