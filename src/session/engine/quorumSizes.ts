// Works out how many votes or copies are enough for the nodes, which a known bug or the user's `quorumSize` rule can change.

import { rulesOfNode } from '../../bugs/registry.ts';
import { createNodeProgram } from '../../hosts/nodeProgram.ts';
import { paperRules, type Rules } from '../../raft/rules.ts';
import type { NodeUserCode } from '../../raft/state.ts';
import { countingNodeOf, quorumSizesFor } from '../../simulation/leadershipInput.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';

/** The latest result of `userQuorumSizes`. A slow rule must not run again for every frame. */
let cached: { readonly text: string; readonly nodeCount: number; readonly sizes: number[] | null } | null = null;

/** Returns the node's quorum size for each number of voters up to the cluster's size. Null if the node uses the paper's rule. */
export function quorumSizesOfNode({ observed, setup }: Simulation, { node, bugs = setup.cluster.bugs }: ReadonlyNodeView): number[] | null {
  const nodeCount = observed.length;
  if (node?.code?.rule !== 'quorumSize') return sizesOf(rulesOfNode({ bugs }, paperRules), nodeCount);
  const { text } = node.code;
  if (cached?.text !== text || cached.nodeCount !== nodeCount) cached = { text, nodeCount, sizes: userQuorumSizes(node.code, nodeCount) };
  return cached.sizes;
}

function sizesOf(rules: Rules, nodeCount: number): number[] | null {
  if (rules.quorumSize === paperRules.quorumSize) return null;
  // With a size of 0 nothing is ever committed, so it isn't "enough".
  return [1, ...Array.from({ length: nodeCount }, (_, i) => rules.quorumSize(i + 1) || paperRules.quorumSize(i + 1))];
}

/** Returns null if the user's rule fails. The node reports that error when it calls the rule itself. */
function userQuorumSizes(code: NodeUserCode, nodeCount: number): number[] | null {
  try {
    return sizesOf(createNodeProgram({ bugs: [], code }).rulesWith?.(code) ?? paperRules, nodeCount);
  } catch {
    return null;
  }
}

/**
 * Returns the quorum sizes for statements about the whole cluster, such as "S1 can't reach a majority, so it can't commit". Null for
 * the paper's. A user's rule only lowers them, because such a statement would be false of a node that merely asks for too many.
 */
export function quorumSizesOfCluster(simulation: Simulation): number[] | null {
  const view = countingNodeOf(simulation.observed) ?? simulation.observed.find(({ node }) => node !== null);
  if (view?.node?.code?.rule !== 'quorumSize') return quorumSizesFor(simulation);
  return quorumSizesOfNode(simulation, view)?.map((size, voters) => Math.min(size, paperRules.quorumSize(voters))) ?? null;
}
