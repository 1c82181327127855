// What buttons and keys ask of a cluster, and what they hear of it.

import type { ClientId, NodeId } from '../../raft/types.ts';
import type { Cluster } from '../../session/contract/cluster.ts';
import type { CommandResult } from '../../session/contract/engineProtocol.ts';
import type { Page } from '../../session/contract/page.ts';
import { memberChangeCommand, clusterConfig, membershipStatus, nextNodeName } from '../../session/facts/members/memberFacts.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RequestRecord } from '../../trace/event.ts';
import { openDialog, showOperation, showTab, uiStore } from './uiStore.ts';

/** Tells every client that asks by itself to stop; says so if there is none. */
export function stopClients(page: Page, cluster: Cluster): void {
  const acting = cluster.store.getState().frame.clients.filter(({ phase }) => phase !== 'stopped');
  if (acting.length === 0) page.notify('info', { kind: 'noClientActs' });
  for (const { id } of acting) void cluster.command({ type: 'stopClient', client: id });
}

/** The client's lane, with what it is at; null: the requests sent by hand. On a phone that is under the timeline. */
export function showHistory(cluster: Cluster, id: ClientId | null): void {
  const { clients, operations } = cluster.store.getState().frame;
  const at = clients.find((client) => client.id === id)?.operation ?? null;
  const operation = at === null ? undefined : operations.list[at - operations.first];
  showOperation(operation === undefined ? null : { client: operation.client, number: operation.number });
  showTab('right', 'clients');
  showTab('phone', 'timeline');
}

// Asks the cluster something and hears what becomes of it.

/** The request that a command became, once it isn't pending any more; null: somebody went back to before it. */
export function answerTo(cluster: Cluster, { event, request }: CommandResult): Promise<RequestRecord | null> {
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

/** Gives a command, and says so when it is a request that is refused, now or later. */
export async function commandAndTell(page: Page, cluster: Cluster, command: RunCommand): Promise<void> {
  const result = await cluster.command(command);
  if (result === null || (command.type !== 'change' && command.type !== 'transfer')) return;
  const answer = await answerTo(cluster, result);
  if (answer?.status === 'refused') {
    const { describeRequestRefusal: refusalOf } = await import('../../session/facts/members/requestRefusal.ts');
    page.notify('info', { kind: 'requestRefused', ...refusalOf(answer, cluster.store.getState().events) });
  } else if (answer?.status === 'unknown') page.notify('info', { kind: 'outcomeUnknown', node: answer.to, reason: answer.reason });
}

// A node more: its name, its place on the ring while its worker starts, and what to do with it then.

/** Starts a node under the next free name. It is outside of the configuration until a change names it. */
export async function addNode(page: Page, cluster: Cluster): Promise<void> {
  const id = nextNodeName(cluster.store.getState().frame.nodes);
  uiStore.setState({ starting: id });
  const result = await cluster.command({ type: 'addNode', node: id });
  uiStore.setState({ starting: null });
  if (result !== null) sayWhatNow(page, cluster);
}

/** One hint for all that are outside, in place of the one before; it goes when they have got a place. */
function sayWhatNow(page: Page, cluster: Cluster): void {
  const outside = outsideOf(cluster);
  const [first, ...more] = outside;
  if (first === undefined) return;
  page.notify(
    'info',
    { kind: 'outside', nodes: outside },
    more.length > 0
      ? { label: { kind: 'members' }, run: () => openDialog('members') }
      : { label: { kind: 'makeLearner', node: first }, run: () => makeLearner(page, cluster, first) },
  );
  const hint = page.store.getState().notices.at(-1)?.id ?? 0;
  const look = (): void => {
    const shown = page.store.getState().notices.some(({ id }) => id === hint);
    if (shown && outsideOf(cluster).join() === outside.join()) return;
    for (const stop of stops) stop();
    if (shown) page.dismissNotice(hint);
  };
  const stops = [page.store.subscribe(look), cluster.store.subscribe(look)];
}

function outsideOf(cluster: Cluster): NodeId[] {
  const { frame } = cluster.store.getState();
  const { config } = clusterConfig(frame);
  return frame.nodes.map(({ id }) => id).filter((id) => membershipStatus(config, id) === 'outside');
}

function makeLearner(page: Page, cluster: Cluster, id: NodeId): void {
  const change = memberChangeCommand(cluster.store.getState().frame, id, 'learner');
  if (typeof change === 'string') page.notify('info', { kind: 'notNow', node: id, reason: change });
  else void commandAndTell(page, cluster, change);
}
