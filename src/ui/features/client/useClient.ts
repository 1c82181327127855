// Holds the logic of the client bar: validates the form, builds a request from it, sends the request and follows redirects.

import { useCallback, useMemo, useRef, useState } from 'react';
import type { ClientId, ClientRequest, Command, DictCommand, NodeId, ReadMode } from '../../../raft/types.ts';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { type OperationsFrame, automaticRequestIds } from '../../../session/contract/clientOperations.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { toRequestCommand, validateDictCommand } from '../../../trace/request.ts';
import type { Words } from '../../../i18n/catalogue.ts';
import { autoOpenCalmPart } from '../../state/calmParts.ts';
import { waitForReply } from '../../state/clusterActions.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';

/** The requests that the user has sent by hand, and the operations for sending more. */
export interface ClientBarState {
  /** Requests sent by hand, without those of automatic clients. */
  readonly requests: readonly RequestRecord[];
  readonly followRedirect: boolean;
  readonly setFollowRedirect: (on: boolean) => void;
  readonly send: (to: NodeId, asked: ClientRequest) => void;
}

/** Returns the client bar's state for the current cluster. */
export function useClient(): ClientBarState {
  const cluster = useCluster();
  const requests = useClusterState((state) => state.frame.requests, 'shallow');
  const acting = useClusterState((state) => state.frame.operations);
  const manualRequests = useMemo(() => withoutAutoClientRequests(requests, acting), [requests, acting]);
  const [followRedirect, setFollowRedirect] = useState(false);
  // Kept in a ref so that a reply sees the current setting, not the one at the time of sending.
  const shouldFollow = useRef(followRedirect);
  shouldFollow.current = followRedirect;
  const send = useCallback(
    (to: NodeId, asked: ClientRequest) => void sendWithRedirects(cluster, to, asked, () => shouldFollow.current),
    [cluster],
  );
  return { requests: manualRequests, followRedirect, setFollowRedirect, send };
}

function withoutAutoClientRequests(requests: readonly RequestRecord[], operations: OperationsFrame): readonly RequestRecord[] {
  const acting = automaticRequestIds(operations);
  return acting.size === 0 ? requests : requests.filter(({ id }) => !acting.has(id));
}

// Limits redirects, because two nodes that each believe the other to be leader would forward a request for ever.
const MAX_REDIRECTS = 4;

/**
 * Sends a request to node `to`. If the node refuses and names a leader, resends the request there, provided that `shouldFollow`
 * returns true (paper §8). Follows at most `MAX_REDIRECTS` redirects.
 */
export async function sendWithRedirects(cluster: Cluster, to: NodeId, asked: ClientRequest, shouldFollow: () => boolean): Promise<void> {
  autoOpenCalmPart('logs');
  let next: NodeId | null = to;
  for (let hops = 0; next !== null && hops <= MAX_REDIRECTS; hops += 1) {
    const result = await cluster.command(toRequestCommand(asked, next));
    const answer = result === null ? null : await waitForReply(cluster, result);
    next = answer !== null && shouldFollow() ? leaderNamedIn(answer) : null;
  }
}

function leaderNamedIn({ status, leader, to }: RequestRecord): NodeId | null {
  return status === 'refused' && leader !== to ? leader : null;
}

/** The kinds of request that the client bar can send: writes and reads. */
export type SendableRequest = Extract<ClientRequest, { op: 'propose' | 'read' }>;

/**
 * Stamps a command with a client id and that client's next sequence number (thesis §6.3). An empty `client` means no session, and
 * leaves the command unchanged.
 */
export function stampWithSession(command: DictCommand, client: ClientId, frame: Pick<Frame, 'nodes' | 'requests'>): DictCommand {
  return client === '' ? command : { ...command, client, seq: nextSeq(client, frame) };
}

/** Returns a client's next sequence number: one more than the highest that it has sent or that any node has applied. */
export function nextSeq(client: ClientId, { nodes, requests }: Pick<Frame, 'nodes' | 'requests'>): number {
  let last = 0;
  for (const { sessions } of nodes) last = Math.max(last, sessions.get(client)?.seq ?? 0);
  for (const request of requests) {
    if (request.op !== 'propose' || request.command?.client !== client) continue;
    last = Math.max(last, request.command.seq ?? 0);
  }
  return last + 1;
}

// The operations that the client bar's form offers.

export type DraftOperation = 'set' | 'delete' | 'cas' | 'append' | 'read';

/** The node to send a request to. `'leader'` means whichever node is the newest leader at the time of sending. */
export type RequestTarget = 'leader' | { readonly node: NodeId };

/** The contents of the client bar's form, before validation. */
export interface RequestDraft {
  readonly operation: DraftOperation;
  readonly key: string;
  readonly value: string;
  /** The value that a compare-and-set expects the key to hold. Ignored if `expectAbsent` is set. */
  readonly expected: string;
  readonly expectAbsent: boolean;
  /** The mode to use for a read (thesis §6.4). */
  readonly mode: ReadMode;
  /** The client whose session the command belongs to, or empty for no session (thesis §6.3). */
  readonly client: ClientId;
  readonly target: RequestTarget;
}

export const emptyDraft: RequestDraft = {
  operation: 'set',
  key: '',
  value: '',
  expected: '',
  expectAbsent: false,
  mode: 'readIndex',
  client: '',
  target: 'leader',
};

/** Returns the draft to carry over into another run. Its target and session are reset, since they referred to the old run. */
export function resetDraftForNewRun(draft: RequestDraft): RequestDraft {
  return { ...draft, client: emptyDraft.client, target: emptyDraft.target };
}

/** Returns the state machine command for a draft that writes, or null for a read. */
export function draftCommand(draft: RequestDraft): DictCommand | null {
  const { key, value } = draft;
  switch (draft.operation) {
    case 'set':
      return { set: [key, value] };
    case 'delete':
      return { delete: key };
    case 'cas':
      return { cas: [key, draft.expectAbsent ? null : draft.expected, value] };
    case 'append':
      return { append: [key, value] };
    case 'read':
      return null;
  }
}

/**
 * The result of validating a draft: either the request (not yet stamped with a session) and its target, or a message that says
 * why it can't be sent.
 */
export type DraftValidation =
  | { readonly to: NodeId; readonly asked: SendableRequest; readonly problem: null }
  /** `about` says which part of the form the user has to correct. */
  | { readonly problem: string; readonly about: 'fields' | 'target' };

/** Validates the form and resolves its target to a node. */
export function validateDraft(
  draft: RequestDraft,
  leader: NodeId | null,
  nodes: readonly NodeId[],
  words: Words['client'],
): DraftValidation {
  const command = draftCommand(draft);
  // A read has no command, so validate its key as the key of a delete. The rules for keys are the same.
  const problem = validateDictCommand(command ?? { delete: draft.key });
  if (problem !== null) return { problem: words.problem(problem), about: 'fields' };
  const asked: SendableRequest = command === null ? { op: 'read', key: draft.key, mode: draft.mode } : { op: 'propose', command };
  if (draft.target === 'leader') {
    if (leader !== null) return { to: leader, asked, problem: null };
    return { problem: words.noLeader, about: 'target' };
  }
  const { node } = draft.target;
  if (!nodes.includes(node)) {
    return { problem: words.noNode(node), about: 'target' };
  }
  return { to: node, asked, problem: null };
}

/** Returns the key that a log entry's command reads or writes, or null for a no-op or a configuration entry. */
export function keyOfCommand(command: Command): string | null {
  if (command === null || 'config' in command) return null;
  if ('set' in command) return command.set[0];
  if ('delete' in command) return command.delete;
  if ('cas' in command) return command.cas[0];
  return 'append' in command ? command.append[0] : command.read;
}
