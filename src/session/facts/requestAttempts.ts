// What became of a message, and of each try of an operation; and what its client will be told. P8

import type { ClientReply } from '../../raft/contract.ts';
import type { ReplyReason } from '../../raft/notes.ts';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { ClientOperation, ClientStep } from '../../trace/client.ts';
import type { Envelope, RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId, VirtualMs } from '../../trace/names.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { Frame } from '../contract/frame.ts';
import { type Events, findAhead, findBack, requestIndex } from './eventWindow.ts';
import { doomedRuns } from './logFacts.ts';

// The tries of one operation: every request that was sent for it, and what became of each. P8, T6.3

export interface RequestAttempt {
  /** From 1. */
  readonly attempt: number;
  readonly node: NodeId;
  readonly sentAt: VirtualMs;
  readonly sentBy: EventId;
  /** When that was known to the client; null: it still waits. */
  readonly endedAt: VirtualMs | null;
  readonly outcome: 'waits' | 'lost' | 'ok' | 'redirect' | 'refused' | 'unknown' | 'timesOut';
  /** What the node said, in one clause; null: nothing, or that it is done. */
  readonly reason: ReplyReason | null;
}

/** Tries by operation, oldest first, as far as `events` reach back and up to event `until`. */
export function attemptsOf(
  operations: readonly ClientOperation[],
  events: readonly TraceEvent[],
  until: EventId,
): ReadonlyMap<ClientOperation, readonly RequestAttempt[]> {
  const byName = new Map(operations.map((operation) => [nameOf(operation), operation]));
  const tries = new Map<ClientOperation, RequestAttempt[]>();
  for (const event of events) {
    if (event.id > until) break;
    const operation = event.client === undefined ? undefined : byName.get(nameOf(event.client));
    if (event.client === undefined || operation === undefined) continue;
    const found = tries.get(operation) ?? [];
    tries.set(operation, found);
    takeStep(found, event.client, event);
  }
  return tries;
}

function nameOf({ client, number }: Pick<ClientOperation, 'client' | 'number'>): string {
  return `${number} ${client}`;
}

function takeStep(tries: RequestAttempt[], step: ClientStep, { id, time }: TraceEvent): void {
  if (step.did === 'sends' || step.did === 'loses') {
    const { attempt, node } = step;
    const lost = step.did === 'loses';
    tries.push({ attempt, node, sentAt: time, sentBy: id, endedAt: null, outcome: lost ? 'lost' : 'waits', reason: null });
    return;
  }
  const last = tries.at(-1);
  if (last !== undefined) tries[tries.length - 1] = { ...last, endedAt: time, ...endOf(last, step) };
}

function endOf(last: RequestAttempt, { did, reply, node }: ClientStep): Pick<RequestAttempt, 'outcome' | 'reason'> {
  if (did === 'timesOut') return { outcome: last.outcome === 'lost' ? 'lost' : 'timesOut', reason: null };
  if (reply === null || reply.status === 'ok') return { outcome: 'ok', reason: null };
  const { reason, leader } = reply;
  if (reply.status === 'unknown') return { outcome: 'unknown', reason };
  return { outcome: leader !== null && leader !== node ? 'redirect' : 'refused', reason };
}

// What a client that waits for its answer will be told. P8

export type ClientAnswer =
  /** The run's future is known, and has it. */
  | { readonly kind: 'comes'; readonly status: ClientReply['status']; readonly event: EventId }
  /** Another entry is committed at `index` or before it, so this one never will be. The node doesn't know that. */
  | { readonly kind: 'doomed'; readonly node: NodeId; readonly index: LogIndex }
  /** It hangs on whether the node applies entry `index` while it still leads. */
  | { readonly kind: 'open'; readonly node: NodeId; readonly index: LogIndex };

/** Null: it has its answer, what it asked has no place in the log, or that is what a lesson asks. */
export function answerAhead(request: RequestRecord, { events, frame }: Pick<ClusterState, 'events' | 'frame'>): ClientAnswer | null {
  if (request.status !== 'pending' || frame.asked === true) return null;
  const event = findAhead(events, frame.eventCount, ({ replies }) => replies.some((each) => each.request === request.id));
  const reply = event?.replies.find((each) => each.request === request.id);
  if (event !== null && reply !== undefined) return { kind: 'comes', status: reply.status, event: event.id };
  const index = requestIndex(request, events);
  return index === null ? null : { kind: isDoomed(frame, request.to, index) ? 'doomed' : 'open', node: request.to, index };
}

/** As the logs say it, so the two can't disagree. */
function isDoomed(frame: ClusterState['frame'], node: NodeId, index: LogIndex): boolean {
  const row = frame.nodes.findIndex(({ id }) => id === node);
  return doomedRuns(frame).some(
    ({ fromRow, toRow, from, why }) => fromRow <= row && row <= toRow && from <= index && (why === 'never' || why === 'many'),
  );
}

/** The requests that wait for entry `index` of `node`. */
export function askersOf(node: NodeId, index: LogIndex, { events, frame }: Pick<ClusterState, 'events' | 'frame'>): RequestRecord[] {
  return frame.requests.filter((request) => request.status === 'pending' && request.to === node && requestIndex(request, events) === index);
}

// What has become of a message, as the events tell it.

/** Where a message is at the cursor. */
export type MessageFate =
  | { readonly kind: 'inFlight' }
  | { readonly kind: 'notSent' }
  | { readonly kind: 'lost'; readonly event: TraceEvent | null }
  | { readonly kind: 'removed'; readonly event: TraceEvent }
  | { readonly kind: 'inbox'; readonly event: TraceEvent }
  | { readonly kind: 'delivered'; readonly event: TraceEvent };

/** The envelope with this id, from the frame or from the events that sent it; null when neither knows it any more. */
export function findEnvelope(frame: Frame, events: Events, id: MessageId): Envelope | null {
  const flying = frame.inFlight.find((envelope) => envelope.id === id);
  if (flying !== undefined) return flying;
  const carries = (event: TraceEvent): boolean => event.message?.id === id || event.sent.some((envelope) => envelope.id === id);
  const event = findBack(events, frame.eventCount, carries) ?? findAhead(events, frame.eventCount, carries);
  if (event === null) return null;
  // A delay takes the message off and puts it back with another arrival: what was sent last holds.
  return event.sent.find((envelope) => envelope.id === id) ?? event.message;
}

/** What has become of the message at the cursor. */
export function fateOf(frame: Frame, events: Events, envelope: Envelope): MessageFate {
  if (frame.inFlight.some((each) => each.id === envelope.id)) return { kind: 'inFlight' };
  if (envelope.sentBy > frame.eventCount) return { kind: 'notSent' };
  const event = findBack(events, frame.eventCount, (each) => each.message?.id === envelope.id || each.removed.includes(envelope.id));
  if (event === null) return envelope.lost === null ? { kind: 'inFlight' } : { kind: 'lost', event };
  if (event.removed.includes(envelope.id)) {
    // A delayed or held message is taken off and put back under its own name.
    const again = event.sent.some((each) => each.id === envelope.id);
    return again ? { kind: 'inFlight' } : { kind: 'removed', event };
  }
  if (event.kind === 'lost') return { kind: 'lost', event };
  if (event.kind === 'inbox') return { kind: 'inbox', event };
  return { kind: 'delivered', event };
}
