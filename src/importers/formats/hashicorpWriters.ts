/**
 * Finds the address of a hashicorp/raft server whose role changes don't give it. In JSON they never do, and a follower may have none.
 * Other servers refer to it by that address, so without the link it would count as two members.
 */
import type { LeaderLossEvidence, LeaderLossEvidenceKind } from '../why/evidence.ts';
import { MAX_MEMBERS, MIN_CLUSTER_SIZE } from '../why/stateIndex.ts';

/** What the files of one host, pod or process say about who wrote them. */
export interface WriterClues {
  /** The name of the host, the pod or the file. */
  readonly name: string;
  /** The addresses, ids or names that its lines use for itself. */
  readonly own: readonly string[];
  /** The addresses in its last logged configuration. */
  readonly listed: readonly string[];
  readonly evidence: ReadonlySet<LeaderLossEvidence | undefined>;
}

export interface WriterIdentity {
  /** The address, or else the server id. */
  readonly node: string;
  /** True if that follows only from what the other servers logged. */
  readonly isInferred: boolean;
}

/** A server never logs these about itself. */
const ABOUT_PEER: ReadonlySet<LeaderLossEvidenceKind> = new Set([
  'link',
  'linkUp',
  'replicationEnds',
  'noContact',
  'missed',
  'follows',
  'content',
  'laterAnswer',
]);

export const hasPort = (address: string): boolean => /:\d+$/.test(address);

/** @param addresses the address of each id or name; some are hosts without a port */
export function identifyWriters(writers: readonly WriterClues[], addresses: ReadonlyMap<string, string>): Map<WriterClues, WriterIdentity> {
  const nodeOf = (id: string): string => (hasPort(addresses.get(id) ?? '') ? (addresses.get(id) ?? id) : id);
  const peersOf = new Map(writers.map((writer) => [writer, new Set(peersIn(writer).map(nodeOf))]));
  const found = new Map<WriterClues, WriterIdentity>();
  for (const [writer, peers] of peersOf) {
    const node = [...writer.own, writer.name].map(nodeOf).find(hasPort);
    if (node !== undefined && !peers.has(node)) found.set(writer, { node, isInferred: false });
  }
  const stated = writers.flatMap(({ own }) => own.map(nodeOf).filter(hasPort));
  const named = [
    ...new Set([...stated, ...writers.flatMap(({ listed }) => listed), ...[...peersOf.values()].flatMap((peers) => [...peers])]),
  ];
  // An id that no line links to an address may be a second name for a known server.
  const nodes = named.length > writers.length ? named.filter(hasPort) : named;
  const hasEveryLog = writers.length >= Math.max(MIN_CLUSTER_SIZE, nodes.length);
  // A writer's own name is among `nodes` if a whole cluster is named, or if another server has named all its peers.
  const hasEveryName = (writer: WriterClues): boolean =>
    nodes.length >= Math.max(MIN_CLUSTER_SIZE, writers.length) ||
    writers.some((other) => other !== writer && (peersOf.get(other)?.size ?? 0) >= Math.max(MIN_CLUSTER_SIZE, writers.length) - 1);
  while (writers.length > 1 && Math.max(writers.length, nodes.length) <= MAX_MEMBERS) {
    const taken = new Set([...stated, ...Array.from(found.values(), ({ node }) => node)]);
    const pairs = writers
      .filter((writer) => !found.has(writer) && !writer.own.map(nodeOf).some(hasPort))
      .flatMap((writer) => nodes.flatMap((node) => (taken.has(node) || peersOf.get(writer)?.has(node) === true ? [] : { writer, node })));
    const [byWriter, byNode] = [Map.groupBy(pairs, ({ writer }) => writer), Map.groupBy(pairs, ({ node }) => node)];
    const forced = pairs.filter(
      ({ writer, node }) => (hasEveryLog && byNode.get(node)?.length === 1) || (byWriter.get(writer)?.length === 1 && hasEveryName(writer)),
    );
    // Two conclusions that contradict each other show that the logs aren't one for each server.
    const pair = forced.find((one) => forced.every((other) => other === one || (other.writer !== one.writer && other.node !== one.node)));
    if (pair === undefined) break;
    found.set(pair.writer, { node: pair.node, isInferred: true });
  }
  return found;
}

const peersIn = ({ evidence }: WriterClues): string[] =>
  [...evidence].flatMap((item) => (item !== undefined && ABOUT_PEER.has(item.kind) && item.detail !== 'anyPeer' ? (item.peer ?? []) : []));
