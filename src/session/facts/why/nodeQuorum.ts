// Counts votes and copies as a node does, for the answers that say what it needs or can still achieve.

import type { NodeId } from '../../../raft/types.ts';
import type { QuorumSizes } from '../../../trace/whoLeads.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';

/** Returns the node's quorum sizes, or the paper's while the user is meant to find a bug that changes them. */
export function quorumSizesOfNode(frame: Frame, node: NodeFrame): QuorumSizes {
  return frame.hidesConclusions ? {} : node;
}

/** Counts the node's voters for which `agrees` is true, and reports whether they are enough for that node. */
export function countVotesOfNode(frame: Frame, node: NodeFrame, agrees: (voter: NodeId) => boolean): VoteCount {
  return countVotes(node.config, agrees, quorumSizesOfNode(frame, node));
}
