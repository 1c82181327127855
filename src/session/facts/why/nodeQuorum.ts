// Counts votes and copies as a node does, for the answers that say what it needs or can still achieve.

import { rulesWithBugs } from '../../../bugs/registry.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { QuorumSizes } from '../../../trace/whoLeads.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';

/** Returns the quorum sizes of the node's rules, which a bug can change. They are the paper's while the user is meant to find the bug. */
export function quorumSizesOfNode(frame: Frame, node: NodeFrame): QuorumSizes {
  const rules = rulesWithBugs(frame.hidesConclusions ? [] : (node.bugs ?? frame.bugs ?? []));
  return { enough: Array.from({ length: frame.nodes.length + 1 }, (_, voters) => rules.quorumSize(voters)) };
}

/** Counts the node's voters for which `agrees` is true, and reports whether they are enough for that node. */
export function countVotesOfNode(frame: Frame, node: NodeFrame, agrees: (voter: NodeId) => boolean): VoteCount {
  return countVotes(node.config, agrees, quorumSizesOfNode(frame, node));
}
