/** What a client that waits for its answer will be told. P8 */
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { ClientReply } from '../../raft/contract.ts';
import type { RequestRecord } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import type { ClusterState } from '../contract/cluster.ts';
import { doomedRuns } from './doomedRuns.ts';
import { requestIndex } from './requestStory.ts';
import { findAhead } from './events.ts';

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
