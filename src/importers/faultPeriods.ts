/** Finds the periods in which each node of imported logs was down or cut off, from the lines that report stops and cut links. */
import { partitionPoint } from '../base/partitionPoint.ts';
import type { EventList } from './eventList.ts';
import type { NodeId } from '../raft/types.ts';
import type { FaultPeriod, ImportedNodeTimeline } from './importedTrace.ts';

interface Member {
  readonly node: NodeId;
  readonly periods: FaultPeriod[];
  open: Omit<FaultPeriod, 'to'> | null;
  /** The event since which the node is up. Null while it is down, and before its first line. */
  upSince: number | null;
  cut: readonly NodeId[];
  voters: readonly NodeId[];
}

/**
 * Returns the periods of each lane. One change of the network takes a line from each node, so consecutive faults with the same
 * time count as one change.
 */
export function findFaultPeriods(lanes: readonly Pick<ImportedNodeTimeline, 'cluster' | 'node'>[], events: EventList): FaultPeriod[][] {
  const members = lanes.map(({ node }): Member => ({ node, periods: [], open: null, upSince: null, cut: [], voters: [] }));
  const namedInCuts = new Map<number | undefined, Set<NodeId>>();
  events.forEach(({ lane, reported: { cut } }) => {
    const cluster = lanes[lane]?.cluster;
    for (const id of cut ?? []) namedInCuts.set(cluster, (namedInCuts.get(cluster) ?? new Set<NodeId>()).add(id));
  });
  let change: { readonly from: number; readonly time: number | null; readonly cluster: number | undefined } | undefined;
  const finishChange = (): void => {
    const cluster = members.filter((_, lane) => lanes[lane]?.cluster === change?.cluster);
    if (change !== undefined) updateConnections(cluster, namedInCuts.get(change.cluster) ?? [], change.from);
    change = undefined;
  };
  events.forEach(({ lane, kind, reported, time }, at) => {
    const member = members[lane];
    const cluster = lanes[lane]?.cluster;
    if (member === undefined) return;
    const { voters = member.voters } = reported;
    const isChange = voters !== member.voters || kind === 'stop' || reported.cut !== undefined || member.upSince === null;
    if (change !== undefined && (!isChange || change.time !== time || change.cluster !== cluster)) finishChange();
    if (isChange && namedInCuts.size > 0) change ??= { from: at, time, cluster };
    member.voters = voters;
    member.cut = reported.cut ?? (kind === 'stop' ? [] : member.cut);
    if (kind === 'stop') {
      member.upSince = null;
      enter(member, { state: 'down', peers: [] }, at);
    } else if (member.upSince === null && (member.open === null || kind !== 'note' || reported.cut === undefined)) {
      // A test may report the links of a node that is down, which doesn't bring it back.
      member.upSince = at;
      enter(member, null, at);
    }
  });
  finishChange();
  return members.map(({ periods, open }) => (open === null ? periods : [...periods, { ...open, to: null }]));
}

function updateConnections(cluster: readonly Member[], named: Iterable<NodeId>, from: number): void {
  const up = cluster.filter(({ upSince }) => upSince !== null);
  // A node that is named in a cut, but has no log, is taken to be up.
  const unlogged = new Set([...named].filter((id) => !cluster.some(({ node }) => node === id)));
  const isCut = (a: Member, b: Member): boolean => a !== b && (a.cut.includes(b.node) || b.cut.includes(a.node));
  const lacksMajority = (member: Member, listed: readonly NodeId[]): boolean => {
    const listsNodes = cluster.some(({ node }) => listed.includes(node));
    const voters = new Set(listsNodes ? [member.node, ...listed] : [...cluster.map(({ node }) => node), ...unlogged]);
    const down = cluster.filter(({ node, upSince }) => upSince === null && voters.has(node)).length;
    const cutOff = [...up.filter((other) => isCut(member, other)).map(({ node }) => node), ...member.cut.filter((id) => unlogged.has(id))];
    const lost = cutOff.filter((id) => voters.has(id)).length;
    return lost > 0 && 2 * (lost + down) >= voters.size;
  };
  // During a change of voters, a node can be part of a majority by the list of a voter that it reaches.
  const isPartitioned = (member: Member): boolean =>
    up
      .filter((other) => other === member || (!isCut(member, other) && other.voters.includes(other.node)))
      .every(({ voters }) => lacksMajority(member, voters));
  const connected = up.filter((member) => !isPartitioned(member));
  for (const member of up) {
    const at = Math.max(from, member.upSince ?? from);
    const peers = connected.filter((other) => isCut(member, other)).map(({ node }) => node);
    if (!connected.includes(member)) enter(member, { state: 'partitioned', peers: [] }, at);
    else enter(member, peers.length === 0 ? null : { state: 'linksCut', peers }, at);
  }
}

function enter(member: Member, next: Pick<FaultPeriod, 'state' | 'peers'> | null, at: number): void {
  const { open } = member;
  if (open?.state === next?.state && open?.peers.join() === next?.peers.join()) return;
  if (open !== null) member.periods.push({ ...open, to: at });
  member.open = next && { ...next, from: at };
}

/** Returns the period that a node is in after the event with index `moment`, if any. */
export function faultAt({ faults }: Pick<ImportedNodeTimeline, 'faults'>, moment: number): FaultPeriod | undefined {
  const last = faults[partitionPoint(faults, ({ from }) => from <= moment) - 1];
  return moment < (last?.to ?? Infinity) ? last : undefined;
}
