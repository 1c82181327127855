// Cluster operations that buttons and shortcuts share, such as adding a node or stopping the clients. They report their outcome
// to the user in notices.

import type { ClientId, NodeId } from '../../raft/types.ts';
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import type { CommandResultIds } from '../../session/contract/engineProtocol.ts';
import type { PageController } from '../../session/contract/page.ts';
import { currentLeader } from '../../session/facts/clusterFacts.ts';
import {
  memberChangeCommand,
  displayedClusterMembership,
  membershipStatus,
  nextNodeName,
} from '../../session/facts/members/memberFacts.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RequestRecord } from '../../trace/event.ts';
import { dismissLatestNoticeWhen } from './outdatedNotices.ts';
import { openDialog, selectClientOperation, uiStore, showPanel } from './uiStore.ts';

/** Stops all automatic clients, or shows a notice if none is running. */
export function stopClients(page: PageController, cluster: ClusterHandle): void {
  const acting = cluster.store.getState().frame.clients.filter(({ phase }) => phase !== 'stopped');
  if (acting.length === 0) page.notify('info', { kind: 'noClientActs' });
  for (const { id } of acting) void cluster.command({ type: 'stopClient', client: id });
}

/**
 * Opens the Clients panel at the current operation of client `id`, or at the requests that the user sent by hand if `id` is null.
 * On a phone that panel is below the timeline.
 */
export function showClientHistory(cluster: ClusterHandle, id: ClientId | null): void {
  const { clients, operations } = cluster.store.getState().frame;
  const at = clients.find((client) => client.id === id)?.operation ?? null;
  const operation = at === null ? undefined : operations.list[at - operations.first];
  selectClientOperation(operation === undefined ? null : { client: operation.client, number: operation.number });
  showPanel('clients');
}

/** Resolves to the command's request once it is no longer pending, or to null if the user rewinds to before the command. */
export function waitForRequestReply(cluster: ClusterHandle, { event, request }: CommandResultIds): Promise<RequestRecord | null> {
  return new Promise((answer) => {
    const look = (): void => {
      const { frame } = cluster.store.getState();
      const record = frame.eventCount < event ? undefined : frame.requests.find(({ id }) => id === request);
      if (record?.status === 'pending') return;
      stop();
      answer(record ?? null);
    };
    const stop = cluster.store.subscribe(look);
    look();
  });
}

/**
 * Sends a command. Both clusters of a comparison get the same commands, and only a leader accepts a write, a membership change or a
 * transfer. If the other cluster has a different leader, the request is therefore sent to that node too.
 */
export function sendToBothLeaders(page: PageController, cluster: ClusterHandle, command: RunCommand): Promise<CommandResultIds | null> {
  const other = cluster === page.first ? page.store.getState().second : page.first;
  const leader = other === null ? undefined : currentLeader(other.store.getState().frame)?.id;
  const copy = leader === undefined ? null : addressedTo(leader, command);
  // The request form shows the first cluster's last reply, so that cluster's leader is asked last.
  if (copy !== null && cluster === page.first) void cluster.command(copy);
  const result = cluster.command(command);
  if (copy !== null && cluster !== page.first) void cluster.command(copy);
  return result;
}

/** Returns a write, a membership change or a transfer as a request to `leader`, or null if that node needs no request of its own. */
function addressedTo(leader: NodeId, command: RunCommand): RunCommand | null {
  if (command.type === 'propose' && leader !== command.to) return { ...command, to: leader };
  if (command.type === 'change' && leader !== command.via) return { ...command, via: leader };
  return command.type === 'transfer' && leader !== command.from && leader !== command.to ? { ...command, from: leader } : null;
}

/**
 * Sends a command. For a membership change or leadership transfer, also waits for the reply and shows a notice if it is refused
 * or its outcome is unknown.
 */
export async function sendCommandAndNotify(page: PageController, cluster: ClusterHandle, command: RunCommand): Promise<void> {
  if (command.type !== 'change' && command.type !== 'transfer') {
    await cluster.command(command);
    return;
  }
  const result = await sendToBothLeaders(page, cluster, command);
  if (result === null) return;
  const answer = await waitForRequestReply(cluster, result);
  if (answer?.status === 'refused') {
    const { describeClientRequestRefusal } = await import('../../session/facts/members/requestRefusal.ts');
    page.notify('info', { kind: 'requestRefused', ...describeClientRequestRefusal(answer, cluster.store.getState().events) });
  } else if (answer?.status === 'unknown') page.notify('info', { kind: 'outcomeUnknown', node: answer.to, reason: answer.reason });
}

/**
 * Starts a node with the next unused name, and offers to make it a member. The node stays outside the configuration until a
 * membership change adds it.
 */
export async function addNode(page: PageController, cluster: ClusterHandle): Promise<void> {
  const id = nextNodeName(cluster.store.getState().frame.nodes);
  uiStore.setState({ startingNode: id });
  const result = await cluster.command({ type: 'addNode', node: id });
  uiStore.setState({ startingNode: null });
  if (result !== null) suggestMembership(page, cluster);
}

/**
 * Shows one notice for all nodes outside the configuration, with a button to add them. The notice is dismissed as soon as that
 * set of nodes changes. The dialog *Members* lists them itself.
 */
function suggestMembership(page: PageController, cluster: ClusterHandle): void {
  const outside = nonMembersOf(cluster);
  const [first, ...more] = outside;
  if (first === undefined || uiStore.getState().dialog === 'members') return;
  page.notify(
    'info',
    { kind: 'outside', nodes: outside },
    more.length > 0
      ? { label: { kind: 'members' }, run: () => openDialog('members') }
      : { label: { kind: 'makeLearner', node: first }, run: () => makeLearner(page, cluster, first) },
  );
  dismissLatestNoticeWhen(page, cluster, () => nonMembersOf(cluster).join() !== outside.join());
}

function nonMembersOf(cluster: ClusterHandle): NodeId[] {
  const { frame } = cluster.store.getState();
  const { config } = displayedClusterMembership(frame);
  return frame.nodes.map(({ id }) => id).filter((id) => membershipStatus(config, id) === 'outside');
}

function makeLearner(page: PageController, cluster: ClusterHandle, id: NodeId): void {
  const change = memberChangeCommand(cluster.store.getState().frame, id, 'learner');
  if (typeof change === 'string') page.notify('info', { kind: 'notNow', node: id, reason: change });
  else void sendCommandAndNotify(page, cluster, change);
}
