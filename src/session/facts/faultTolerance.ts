/** Computes how many more node failures the cluster can tolerate. */
import type { NodeId } from '../../raft/types.ts';
import { isAvailable } from '../../trace/whoLeads.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { canSend, currentLeader } from './clusterFacts.ts';
import { displayedClusterMembership, voterSetsOf } from './members/memberFacts.ts';
import { isStuckOnLostEntries } from './deliveryProspects.ts';

/**
 * Returns how many more nodes may fail, whichever they are, while still leaving a connected majority that can elect a leader and
 * commit. Learners do not count, and a joint configuration needs both of its majorities (paper §5.1, §6).
 *
 * The result is negative if there is no such majority now. It is null if the cut links do not divide the nodes into disjoint
 * groups, because the answer then depends on which nodes fail. It is also null while a running voter's disk is full or holds writes.
 */
export function tolerableNodeFailures(frame: Frame): number | null {
  const { config } = displayedClusterMembership(frame);
  const voters = new Set<NodeId>([...config.voters, ...config.votersOutgoing]);
  const leader = currentLeader(frame);
  const isStuck = (node: NodeFrame) => leader !== null && isStuckOnLostEntries(frame, leader, node);
  if (frame.nodes.some((node) => voters.has(node.id) && isAvailable(node) && (node.diskMode ?? 'timed') !== 'timed')) return null;
  const up = frame.nodes.filter((node) => isAvailable(node) && voters.has(node.id) && !isStuck(node)).map(({ id }) => id);
  const reach = up.map((id) => up.filter((other) => other === id || (canSend(frame, id, other) && canSend(frame, other, id))));
  const groups = new Set(reach.map((group) => group.join(' ')));
  // The groups must be disjoint: all nodes in a group must reach the same nodes.
  if (reach.some((group) => group.some((id) => reach[up.indexOf(id)]?.join(' ') !== group.join(' ')))) return null;
  const halves = voterSetsOf(config, frame);
  const spare = [...groups].map((group) => {
    const ids = new Set(group.split(' '));
    return Math.min(...halves.map(({ voters: of, majority }) => of.filter((id) => ids.has(id)).length - majority));
  });
  return Math.max(-1, ...spare);
}
