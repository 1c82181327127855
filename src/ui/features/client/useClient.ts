// What the client bar's fields say, the command that they make, and sending it.

import { useCallback, useMemo, useRef, useState } from 'react';
import type { ClientId, ClientRequest, Command, DictCommand, NodeId, ReadMode } from '../../../raft/types.ts';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { type OperationsFrame, requestsOfClients } from '../../../session/contract/operations.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { commandOf, validateCommand } from '../../../trace/request.ts';
import type { Words } from '../../../i18n/catalogue.ts';
import { bringPart } from '../../state/calmParts.ts';
import { answerTo } from '../../state/clusterActs.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';

// Sends requests, and sends refused ones on to the leader when asked to.

export interface ClientBarState {
  /** Those that were asked here, not by clients that act by themselves. */
  readonly requests: readonly RequestRecord[];
  readonly followRedirect: boolean;
  setFollowRedirect(on: boolean): void;
  send(to: NodeId, asked: ClientRequest): void;
}

export function useClient(): ClientBarState {
  const cluster = useCluster();
  const requests = useClusterState((state) => state.frame.requests, 'shallow');
  const acting = useClusterState((state) => state.frame.operations);
  const byHand = useMemo(() => withoutActing(requests, acting), [requests, acting]);
  const [followRedirect, setFollowRedirect] = useState(false);
  // As it is when an answer comes.
  const follows = useRef(followRedirect);
  follows.current = followRedirect;
  const send = useCallback((to: NodeId, asked: ClientRequest) => void sendOn(cluster, to, asked, () => follows.current), [cluster]);
  return { requests: byHand, followRedirect, setFollowRedirect, send };
}

function withoutActing(requests: readonly RequestRecord[], operations: OperationsFrame): readonly RequestRecord[] {
  const acting = requestsOfClients(operations);
  return acting.size === 0 ? requests : requests.filter(({ id }) => !acting.has(id));
}

// Following a redirect: a refused request goes on to the leader that was named. P8

// Two nodes that each take the other for the leader must not play ball for ever.
const MOST_HOPS = 4;

/** Asks `to`, and as long as `follows` says so whoever it names instead. */
export async function sendOn(cluster: Cluster, to: NodeId, asked: ClientRequest, follows: () => boolean): Promise<void> {
  bringPart('logs');
  let next: NodeId | null = to;
  for (let hops = 0; next !== null && hops <= MOST_HOPS; hops += 1) {
    const result = await cluster.command(commandOf(asked, next));
    const answer = result === null ? null : await answerTo(cluster, result);
    next = answer !== null && follows() ? leaderNamedIn(answer) : null;
  }
}

function leaderNamedIn({ status, leader, to }: RequestRecord): NodeId | null {
  return status === 'refused' && leader !== to ? leader : null;
}

// What a client asks of the cluster, in its session.

/** What the client bar sends. */
export type SendableRequest = Extract<ClientRequest, { op: 'propose' | 'read' }>;

/** The command as the next of this client's session; an empty name is no session. T6.3 */
export function inSession(command: DictCommand, client: ClientId, frame: Pick<Frame, 'nodes' | 'requests'>): DictCommand {
  return client === '' ? command : { ...command, client, seq: nextSeq(client, frame) };
}

/** One more than any number of this client that was sent, or that some node has applied. */
export function nextSeq(client: ClientId, { nodes, requests }: Pick<Frame, 'nodes' | 'requests'>): number {
  let last = 0;
  for (const { sessions } of nodes) last = Math.max(last, sessions.get(client)?.seq ?? 0);
  for (const request of requests) {
    if (request.op !== 'propose' || request.command?.client !== client) continue;
    last = Math.max(last, request.command.seq ?? 0);
  }
  return last + 1;
}

// What the client bar's fields say, and the command they make.

export type DraftOperation = 'set' | 'delete' | 'cas' | 'append' | 'read';

/** `leader` follows the newest leader from request to request. */
export type RequestTarget = 'leader' | { readonly node: NodeId };

export interface RequestDraft {
  readonly operation: DraftOperation;
  readonly key: string;
  readonly value: string;
  /** Compare-and-set: what the key must hold; only read unless `expectAbsent`. */
  readonly expected: string;
  readonly expectAbsent: boolean;
  /** How a read is made. T6.4 */
  readonly mode: ReadMode;
  /** Whose session the command belongs to; empty: none. T6.3 */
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

/** What stays of a draft in another run: whom it asks and in whose session were of the old one. */
export function inAnotherRun(draft: RequestDraft): RequestDraft {
  return { ...draft, client: emptyDraft.client, target: emptyDraft.target };
}

/** The command of a draft that changes something; a draft that reads has none. */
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

/** The request a draft makes, without its session, or the sentence that says why it can't be sent. */
export type CheckedRequest =
  | { readonly to: NodeId; readonly asked: SendableRequest; readonly problem: null }
  /** `about`: what has to be changed. */
  | { readonly problem: string; readonly about: 'fields' | 'target' };

export function checkDraft(draft: RequestDraft, leader: NodeId | null, nodes: readonly NodeId[], words: Words['client']): CheckedRequest {
  const command = draftCommand(draft);
  // A key is a key, whatever is done with it.
  const problem = validateCommand(command ?? { delete: draft.key });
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

/** The key that an entry is about; null: none. */
export function keyOf(command: Command): string | null {
  if (command === null || 'config' in command) return null;
  if ('set' in command) return command.set[0];
  if ('delete' in command) return command.delete;
  if ('cas' in command) return command.cas[0];
  return 'append' in command ? command.append[0] : command.read;
}
