/** Tracks client requests, from their submission to a node until the reply (paper §8). */
import { unreachable } from '../base/assert.ts';
import type { ClientReply, NodeInput } from '../raft/contract.ts';
import type { RequestAbortReason } from '../raft/failureReasons.ts';
import type { LocalMs, NodeId, RequestId } from '../raft/types.ts';
import type { ClientRequestCommand } from '../trace/command.ts';
import { requestReceiver, toClientRequest } from '../trace/request.ts';
import type { SimulationState } from './simulationState.ts';

/** Converts a request command to the input that the node's `step` takes. */
export function requestToNodeInput(command: ClientRequestCommand, request: RequestId, now: LocalMs): NodeInput {
  const clientRequest = toClientRequest(command);
  switch (clientRequest.op) {
    case 'propose':
      return { kind: 'propose', now, request, command: clientRequest.command };
    case 'read':
      return { kind: 'read', now, request, key: clientRequest.key, mode: clientRequest.mode };
    case 'change':
      return { kind: 'change', now, request, voters: clientRequest.voters, learners: clientRequest.learners };
    case 'transfer':
      return { kind: 'transfer', now, request, target: clientRequest.target };
    default:
      return unreachable(clientRequest);
  }
}

/** Records a new pending request and returns its id. */
export function registerPendingRequest(state: SimulationState, command: ClientRequestCommand): RequestId {
  const id = state.requests.length + 1;
  state.requests.push({
    id,
    to: requestReceiver(command),
    ...toClientRequest(command),
    submittedAt: state.now,
    status: 'pending',
    result: null,
    reason: null,
    leader: null,
    resolvedAt: null,
  });
  return id;
}

/** Records the results in `replies` on their requests. Requests that are no longer pending stay unchanged. */
export function resolveClientRequests(state: SimulationState, replies: readonly ClientReply[]): void {
  for (const { request, status, result, reason, leader } of replies) {
    const record = state.requests[request - 1];
    if (record?.status !== 'pending') continue;
    state.requests[request - 1] = {
      ...record,
      status,
      result,
      reason,
      leader,
      resolvedAt: state.now,
    };
  }
}

/**
 * Fails all pending requests of node `id`, whose process has died, and returns the replies. Reads are `refused`; all others are
 * `unknown`, since they may still take effect.
 */
export function failCrashedNodeRequests(state: SimulationState, id: NodeId, reason: RequestAbortReason): ClientReply[] {
  const replies: ClientReply[] = state.requests
    .filter((record) => record.status === 'pending' && record.to === id)
    .map((record) => ({
      request: record.id,
      status: record.op === 'read' ? 'refused' : 'unknown',
      result: null,
      reason,
      leader: null,
    }));
  resolveClientRequests(state, replies);
  return replies;
}
