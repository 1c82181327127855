/**
 * Separates clusters whose logs were imported together, such as the two etcd clusters of Kubernetes, or Consul and Nomad on the
 * same hosts.
 */
import type { EventList } from './eventList.ts';
import type { ImportedEvent, ImportedFile } from './importedTrace.ts';
import type { NodeId } from '../raft/types.ts';
import type { CrossFileImportState } from './recorder.ts';

/** A group of nodes that are connected because their lines mention each other. */
interface NodeGroup {
  /** The first event of each node in the group. */
  readonly firstEvents: ImportedEvent[];
  product: string | undefined;
  clusterId: string | undefined;
  /** True if some line lists the group's members. */
  isListed: boolean;
}

/**
 * Splits the untitled default cluster if the logs prove that its nodes belong to several clusters. Proof is a different product,
 * port or cluster id, or member lists that have no node in common. Following different leaders is no proof, since a broken
 * cluster looks the same. Only server logs are considered.
 *
 * @returns the number of clusters that the default cluster has become
 */
export function splitLogsIntoClusters(shared: CrossFileImportState, events: EventList, files: readonly ImportedFile[]): number {
  const only = shared.clusters.findIndex(({ title }) => title === null);
  const nodeGroups = findNodeGroups(
    shared,
    events.filter(({ file, lane }) => files[file]?.isServerLog === true && shared.lanes[lane]?.cluster === only),
  );
  const sole = nodeGroups.find(({ product }) => product !== undefined && product !== 'etcd')?.product;
  // Nodes on one machine each have their own port, so a port identifies a cluster only if several nodes share it.
  const portOf = (first: ImportedEvent | undefined): string => /:\d+$/.exec(shared.lanes[first?.lane ?? -1]?.node ?? '')?.[0] ?? '';
  const ports = [
    ...Map.groupBy(
      nodeGroups.flatMap(({ firstEvents }) => firstEvents),
      portOf,
    ),
  ];
  const isByPort = ports.length > 1 && ports.every(([port, nodes]) => port !== '' && nodes.length > 1);
  const products = Map.groupBy(
    nodeGroups,
    ({ product, firstEvents }) => (product ?? sole ?? 'hashicorp/raft') + (isByPort ? portOf(firstEvents[0]) : ''),
  );
  const clusters = [...products].flatMap(([product, all]) => {
    const known = all.filter(({ isListed, clusterId }) => isListed || clusterId !== undefined);
    // An etcd member has the same id in every line, so an unlisted node belongs to another cluster. In other products, a node may
    // have two names.
    const isSplit = known.length > 1 || (product === 'etcd' && known[0]?.isListed === true);
    const parts = isSplit ? [...Map.groupBy(all, (nodeGroup) => (known.includes(nodeGroup) ? nodeGroup : null)).values()] : [all];
    return parts.map((part) => {
      const firsts = part.flatMap((nodeGroup) => nodeGroup.firstEvents);
      const name = part[0]?.clusterId ?? shared.lanes[firsts[0]?.lane ?? -1]?.node;
      return { firsts, title: parts.length > 1 ? `${product} ${name}` : product };
    });
  });
  if (clusters.length < 2) return clusters.length;
  clusters.forEach(({ firsts, title }, i) => {
    const cluster = i === 0 ? only : shared.clusters.length;
    shared.clusters[cluster] = { title, passed: null, file: firsts[0]?.file ?? 0, line: firsts[0]?.line ?? 1 };
    for (const { lane } of firsts) shared.lanes[lane] = { cluster, node: shared.lanes[lane]?.node ?? '' };
  });
  return clusters.length;
}

/** Groups the nodes that mention each other or share a cluster id, using union-find. */
function findNodeGroups(shared: CrossFileImportState, events: EventList): NodeGroup[] {
  const parents = new Map<string, string>();
  const rootOf = (name: string): string => {
    let found = name;
    for (let next = parents.get(found); next !== undefined; next = parents.get(found)) found = next;
    if (found !== name) parents.set(name, found);
    return found;
  };
  const mentions = new Map<NodeId, Set<string>>();
  const join = (node: NodeId, other: string | null | undefined): void => {
    if (typeof other !== 'string' || mentions.get(node)?.has(other) === true) return;
    mentions.set(node, (mentions.get(node) ?? new Set<string>()).add(other));
    if (rootOf(node) !== rootOf(other)) parents.set(rootOf(other), rootOf(node));
  };
  const firsts = new Map<NodeId, ImportedEvent>();
  const listed = new Set<NodeId>();
  const lists = new Map<readonly NodeId[], NodeId>();
  const lastVoteTarget = new Map<NodeId, NodeId>();
  for (const event of events) {
    const { reported, sends, receives } = event;
    const node = shared.lanes[event.lane]?.node ?? '';
    if (!firsts.has(node)) firsts.set(node, event);
    join(node, reported.leader);
    if (receives !== null) join(node, shared.endpoints[receives]?.from);
    // Skip a member list that was already handled for this node, since logs repeat it often.
    const voters = reported.voters === undefined || lists.get(reported.voters) === node ? [] : reported.voters;
    if (voters.length > 0) lists.set(voters, node);
    for (const voter of voters) {
      join(node, voter);
      listed.add(node);
    }
    for (const endpoint of sends) {
      const { to = node, type } = shared.endpoints[endpoint] ?? {};
      join(node, to);
      if (type !== 'RequestVote' && type !== 'PreVote') continue;
      // A candidate sends its request to every voter, so requests to several nodes count as a member list.
      if ((lastVoteTarget.get(node) ?? to) !== to) listed.add(node);
      lastVoteTarget.set(node, to);
    }
  }
  for (const node of firsts.keys()) join(node, shared.nodeInfo(node).clusterId?.concat(' as a whole'));
  const groups = [...Map.groupBy([...firsts], ([node]) => rootOf(node)).values()].flatMap((members) =>
    splitByClusterId(shared, members, events, mentions),
  );
  return groups.map((members) => {
    const facts = members.map(([node]) => shared.nodeInfo(node));
    return {
      firstEvents: members.map(([, first]) => first),
      product: facts.find(({ product }) => product !== undefined)?.product,
      clusterId: facts.find(({ clusterId }) => clusterId !== undefined)?.clusterId,
      isListed: members.some(([node]) => listed.has(node)),
    };
  });
}

type NodeAndFirstEvent = readonly [NodeId, ImportedEvent];

/**
 * Splits nodes that mention each other but log different cluster ids, because a restored member can keep its id in a new cluster. If
 * that member's log shows the change, they stay together. A node without a cluster id joins the cluster whose members it
 * mentions, not counting those that are in several. If that doesn't decide it, it joins the latest cluster before its last line.
 */
function splitByClusterId(
  shared: CrossFileImportState,
  members: NodeAndFirstEvent[],
  events: EventList,
  mentions: ReadonlyMap<NodeId, ReadonlySet<string>>,
): NodeAndFirstEvent[][] {
  const idOf = ([node]: NodeAndFirstEvent): string | undefined => shared.nodeInfo(node).clusterId;
  const known = members.filter((member) => idOf(member) !== undefined);
  if (new Set(known.map(idOf)).size < 2 || known.some(([node]) => shared.nodeInfo(node).hasChangedClusterId === true)) return [members];
  const namesIn = (node: NodeId): string[] => [node, ...(mentions.get(node) ?? [])];
  // Null if several clusters have the name.
  const idByName = new Map<string, string | null | undefined>();
  for (const member of known)
    for (const name of namesIn(member[0]))
      idByName.set(name, idByName.has(name) && idByName.get(name) !== idOf(member) ? null : idOf(member));
  const inferId = ([node, first]: NodeAndFirstEvent): string | undefined => {
    const ids = [...new Set(namesIn(node).flatMap((name) => idByName.get(name) ?? []))];
    if (ids.length === 1) return ids[0];
    const end = events.findLast(({ lane }) => lane === first.lane)?.time ?? Infinity;
    const latest = known.findLast(([, { time }]) => (time ?? 0) <= end);
    return latest && idOf(latest);
  };
  return [...Map.groupBy(members, (member) => idOf(member) ?? inferId(member)).values()];
}
