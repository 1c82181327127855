/** Builds the partitions that the partition dialog offers, such as an isolated node. */
import type { NodeId } from '../../raft/types.ts';
import type { PartitionAssignment } from './partitionGroups.ts';

/** Returns a partition with `center` alone in one group and all other nodes in another. */
export function buildIsolatingPartition(nodes: readonly NodeId[], center: NodeId): PartitionAssignment {
  return Object.fromEntries(nodes.map((node) => [node, node === center ? 1 : 0]));
}

/**
 * Splits the cluster in two, so that the leader's side has a majority or a minority of the voters. That side is filled with the
 * voters that follow the leader in cluster order. Those that are `down`, or frozen, go to the minority first, so that the majority can work.
 */
export function partitionAroundLeader(
  nodes: readonly NodeId[],
  leader: NodeId,
  side: 'majority' | 'minority',
  voters: readonly NodeId[] = nodes,
  down: readonly NodeId[] = [],
): PartitionAssignment {
  const majority = Math.floor(voters.length / 2) + 1;
  // The minority side gets as many voters as possible. In a cluster of one or two, it is just the leader.
  const wanted = side === 'majority' ? majority : Math.max(1, voters.length - majority);
  const start = Math.max(0, voters.indexOf(leader));
  const around = [...voters.slice(start), ...voters.slice(0, start)];
  const running = around.filter((node) => !down.includes(node));
  const crashed = around.filter((node) => down.includes(node));
  const preferred = side === 'majority' ? [...running, ...crashed] : [...crashed, ...running];
  // A leader that is leaving the cluster is no voter, so it doesn't count towards its side.
  const others = preferred.filter((node) => node !== leader).slice(0, wanted - Number(voters.includes(leader)));
  const chosen = new Set([leader, ...others]);
  return Object.fromEntries(nodes.map((node) => [node, chosen.has(node) ? 0 : 1]));
}
