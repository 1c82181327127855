/** Tells apart clusters whose logs were brought together, such as Kubernetes' two etcds, or Consul and Nomad on the same hosts. */
import type { NodeId } from '../raft/types.ts';
import type { ForeignEventDraft, Gathered } from './recorder.ts';

/** Nodes that name each other. */
interface Circle {
  /** The first event of each. */
  readonly firsts: ForeignEventDraft[];
  product: string | undefined;
  clusterId: string | undefined;
  /** Some line lists its members. */
  isListed: boolean;
}

/**
 * Nodes are of one cluster unless lines say otherwise: by their product, port or cluster's id, or by lists of members that
 * have no node in common. Following two leaders isn't such a sign, since that is how a broken cluster looks.
 *
 * @param events of servers' logs
 * @returns how many clusters there are now in place of the one without a title
 */
export function splitClusters(gathered: Gathered, events: readonly ForeignEventDraft[]): number {
  const only = gathered.clusters.findIndex(({ title }) => title === null);
  const circles = circlesOf(
    gathered,
    events.filter(({ lane }) => gathered.lanes[lane]?.cluster === only),
  );
  const sole = circles.find(({ product }) => product !== undefined && product !== 'etcd')?.product;
  // Nodes on one machine have a port each, so only a port that several nodes share stands for a cluster.
  const portOf = (first: ForeignEventDraft | undefined): string => /:\d+$/.exec(gathered.lanes[first?.lane ?? -1]?.node ?? '')?.[0] ?? '';
  const ports = [
    ...groupBy(
      circles.flatMap(({ firsts }) => firsts),
      portOf,
    ),
  ];
  const isByPort = ports.length > 1 && ports.every(([port, nodes]) => port !== '' && nodes.length > 1);
  const products = groupBy(circles, ({ product, firsts }) => (product ?? sole ?? 'hashicorp/raft') + (isByPort ? portOf(firsts[0]) : ''));
  const clusters = [...products].flatMap(([product, all]) => {
    const known = all.filter(({ isListed, clusterId }) => isListed || clusterId !== undefined);
    // etcd's members have one name everywhere, so a node that isn't listed is a stranger. Others may go by two names.
    const isSplit = known.length > 1 || (product === 'etcd' && known[0]?.isListed === true);
    const parts = isSplit ? [...groupBy(all, (circle) => (known.includes(circle) ? circle : null)).values()] : [all];
    return parts.map((part) => {
      const firsts = part.flatMap((circle) => circle.firsts);
      const name = part[0]?.clusterId ?? gathered.lanes[firsts[0]?.lane ?? -1]?.node;
      return { firsts, title: parts.length > 1 ? `${product} ${name}` : product };
    });
  });
  if (clusters.length < 2) return clusters.length;
  clusters.forEach(({ firsts, title }, i) => {
    const cluster = i === 0 ? only : gathered.clusters.length;
    gathered.clusters[cluster] = { title, passed: null, file: firsts[0]?.file ?? 0, line: firsts[0]?.line ?? 1 };
    for (const { lane } of firsts) gathered.lanes[lane] = { cluster, node: gathered.lanes[lane]?.node ?? '' };
  });
  return clusters.length;
}

function circlesOf(gathered: Gathered, events: readonly ForeignEventDraft[]): Circle[] {
  const above = new Map<string, string>();
  const top = (name: string): string => {
    let found = name;
    for (let next = above.get(found); next !== undefined; next = above.get(found)) found = next;
    if (found !== name) above.set(name, found);
    return found;
  };
  const join = (node: NodeId, other: string | null | undefined): void => {
    if (typeof other === 'string' && top(node) !== top(other)) above.set(top(other), top(node));
  };
  const firsts = new Map<NodeId, ForeignEventDraft>();
  const listed = new Set<NodeId>();
  const lists = new Map<readonly NodeId[], NodeId>();
  const asked = new Map<NodeId, NodeId>();
  for (const event of events) {
    const { says, sends, receives } = event;
    const node = gathered.lanes[event.lane]?.node ?? '';
    if (!firsts.has(node)) firsts.set(node, event);
    join(node, says.leader);
    if (receives !== null) join(node, gathered.letters[receives]?.from);
    // The same configuration comes again and again.
    const voters = says.voters === undefined || lists.get(says.voters) === node ? [] : says.voters;
    if (voters.length > 0) lists.set(voters, node);
    for (const voter of voters) {
      join(node, voter);
      listed.add(node);
    }
    for (const letter of sends) {
      const { to = node, type } = gathered.letters[letter] ?? {};
      join(node, to);
      if (type !== 'RequestVote' && type !== 'PreVote') continue;
      // A candidate asks every voter.
      if ((asked.get(node) ?? to) !== to) listed.add(node);
      asked.set(node, to);
    }
  }
  for (const node of firsts.keys()) join(node, gathered.about(node).clusterId?.concat(' as a whole'));
  return Array.from(groupBy([...firsts], ([node]) => top(node)).values(), (members) => {
    const facts = members.map(([node]) => gathered.about(node));
    return {
      firsts: members.map(([, first]) => first),
      product: facts.find(({ product }) => product !== undefined)?.product,
      clusterId: facts.find(({ clusterId }) => clusterId !== undefined)?.clusterId,
      isListed: members.some(([node]) => listed.has(node)),
    };
  });
}

export function groupBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return groups;
}
