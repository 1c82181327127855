/**
 * Describes what may be keeping a cluster from making progress. The API that browser tests use to drive the page puts these
 * descriptions into the error when a wait fails.
 */
import { formatPercent } from '../../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../../base/escapeText.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { UndisplayedProgressObstacles } from '../../../session/contract/inspection.ts';
import { canSend, isLinkCut, leadershipInFrame, findNode, displayedClusterTerm } from '../../../session/facts/clusterFacts.ts';
import { quorumReachabilityOf, type LeaderCannotCommitReason } from '../../../trace/whoLeads.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import type { RunSetup } from '../../../trace/run.ts';
import { formatNodeError } from '../../../i18n/en/scenarioReport.ts';
import { optionsOfNode, bugsOfNodes } from '../../../trace/nodeOverrides.ts';

const MAX_LISTED_REQUESTS = 5;
const MAX_COMMAND_LENGTH = 80;

const leaderBlockTexts: Readonly<Record<LeaderCannotCommitReason, string>> = {
  paused: 'it is frozen',
  reach: 'it can’t reach a majority',
  terms: 'a majority is in a later term',
};

export function explainNoLeader(frame: Frame): string {
  const { leader, blockedBy } = leadershipInFrame(frame);
  if (leader !== null && blockedBy !== null)
    return `${leader.id} thinks it leads term ${leader.currentTerm}, but ${leaderBlockTexts[blockedBy]}.`;
  const canElect = frame.nodes.some((node) => node.status === 'up' && quorumReachabilityOf(frame, node).majority);
  return canElect ? 'No node leads, though a majority is up and connected.' : 'No node leads, and none can reach a majority.';
}

export function describeRequest(request: RequestRecord): string {
  return `${escapeAndTruncate(subjectOf(request), MAX_COMMAND_LENGTH)} at ${request.to}`;
}

function subjectOf(request: RequestRecord): string {
  switch (request.op) {
    case 'propose':
      return request.command === null ? 'the no-op' : `the write ${JSON.stringify(request.command)}`;
    case 'read':
      return `the read of ${JSON.stringify(request.key)}`;
    case 'change':
      return `the change to the voters ${request.voters.join(', ')}`;
    case 'transfer':
      return `the transfer to ${request.target}`;
  }
}

export function describePendingRequests(frame: Frame, pending: readonly RequestRecord[]): string[] {
  const lines = pending.slice(0, MAX_LISTED_REQUESTS).map((request) => {
    const node = findNode(frame, request.to);
    const why = node === null || quorumReachabilityOf(frame, node).majority ? '' : `, and ${node.id} can’t reach a majority`;
    return `Request ${request.id}, ${describeRequest(request)}, is pending since ${request.submittedAt} ms${why}.`;
  });
  return pending.length > MAX_LISTED_REQUESTS ? [...lines, `${pending.length - MAX_LISTED_REQUESTS} more requests are pending.`] : lines;
}

/** Names the links that lose more than the rest of the network, or are slow enough to delay an election. */
function describeCustomLinks(frame: Frame, shortestTimeout: number): string[] {
  const { network, customLinks = [] } = frame;
  return customLinks
    .filter(({ from, to }) => canSend(frame, from, to))
    .flatMap(({ from, to, loss, latencyMs: [, longest] }) => [
      ...(loss > network.loss ? [`The link from ${from} to ${to} loses ${formatPercent(loss)} of the messages.`] : []),
      ...(longest > Math.max(network.latencyMs[1], shortestTimeout / 2)
        ? [`A message from ${from} to ${to} takes up to ${longest} ms.`]
        : []),
    ]);
}

/** Returns one line for each fault or unusual setting of the nodes, the network and the disks. */
export function describeFaults(frame: Frame, { cluster }: RunSetup, { stops }: UndisplayedProgressObstacles): string[] {
  const { nodes, network, inFlight, inFlightCount, deadLinks = [] } = frame;
  const are = (what: string, ids: readonly NodeId[]): string | false => ids.length > 0 && `${subject(ids)} ${what}.`;
  const idsOf = (is: (node: (typeof nodes)[number]) => boolean): NodeId[] => nodes.filter(is).map(({ id }) => id);
  const held = inFlight.filter(({ deliverAt }) => deliverAt === null).length;
  const shortestTimeout = Math.min(...nodes.map((node) => optionsOfNode(cluster, node).electionTimeoutMs[0]));
  const bugs = bugsOfNodes(cluster, nodes);
  const isManual = network.mode === 'manual';
  const isDiskManual = frame.diskMode === 'manual';
  const lines = [
    ...stops.map(formatNodeError),
    are(
      'down',
      idsOf(({ id, status }) => status === 'down' && !stops.some(({ node }) => node === id)),
    ),
    are(
      'frozen',
      idsOf(({ status }) => status === 'paused'),
    ),
    are(
      'slow',
      idsOf(({ slow }) => slow !== undefined && Object.keys(slow.settings).length > 0),
    ),
    ...describeCuts(frame),
    ...(network.loss < 1 ? deadLinks : []).map(({ from, to }) => `The link from ${from} to ${to} loses every message.`),
    ...(isManual ? [] : describeCustomLinks(frame, shortestTimeout)),
    isManual &&
      `The network is manual, with ${inFlightCount} in flight: step({ settle: true }) delivers messages, timeout(node) fires a timer.`,
    !isManual && held > 0 && `Messages that are held: ${held}. step({ deliver: {} }) delivers them.`,
    !isManual && network.loss > 0 && `The network loses ${formatPercent(network.loss)} of the messages.`,
    !isManual &&
      2 * network.latencyMs[1] > shortestTimeout &&
      `A round trip takes up to ${2 * network.latencyMs[1]} ms, and the shortest election timeout is ${shortestTimeout} ms.`,
    isDiskManual && 'The disks are manual: step({ write: node }) completes a write.',
    !isDiskManual && frame.fsyncMs[1] > shortestTimeout && `A disk write takes up to ${frame.fsyncMs[1]} ms.`,
    bugs.length > 0 && `Bugs that are on: ${bugs.join(', ')}.`,
  ];
  return lines.filter((line) => line !== false);
}

/**
 * Describes the cut links. Nodes that are cut off from the same peers share a line, the smaller side comes first, and no link is
 * mentioned twice.
 */
function describeCuts(frame: Frame): string[] {
  const ids = frame.nodes.map(({ id }) => id);
  const sides = new Map<string, { readonly inside: NodeId[]; readonly outside: NodeId[] }>();
  for (const id of ids) {
    const outside = ids.filter((other) => isLinkCut(frame, id, other) && isLinkCut(frame, other, id));
    const key = JSON.stringify(outside);
    sides.set(key, { inside: [...(sides.get(key)?.inside ?? []), id], outside });
  }
  const named = new Set<NodeId>();
  const lines: string[] = [];
  for (const { inside, outside } of [...sides.values()].sort((a, b) => b.outside.length - a.outside.length)) {
    const others = outside.filter((id) => !named.has(id));
    if (others.length > 0) lines.push(`${subject(inside)} cut off from ${others.join(', ')}.`);
    for (const id of inside) named.add(id);
  }
  for (const from of ids) {
    const unreached = ids.filter((to) => isLinkCut(frame, from, to) && !isLinkCut(frame, to, from));
    if (unreached.length > 0) lines.push(`The link from ${from} to ${unreached.join(', ')} is cut, in that direction only.`);
  }
  return lines;
}

function subject(ids: readonly NodeId[]): string {
  return `${ids.join(', ')} ${ids.length === 1 ? 'is' : 'are'}`;
}

/** Returns one line with the time, the term, and each node's role and commit index. */
export function summarizeCluster(frame: Frame): string {
  const each = frame.nodes.map(
    ({ id, status, role, commitIndex }) => `${id}: ${status === 'up' ? role : status}, committed ${commitIndex}`,
  );
  return `At ${(frame.time / 1000).toFixed(3)} s, event ${frame.eventCount}, term ${displayedClusterTerm(frame)}. ${each.join('; ')}.`;
}
