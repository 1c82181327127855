// Converts a running simulation into the input of trace/whoLeads.ts, so that the simulation worker and the UI agree on which node
// is the leader.

import { rulesWithBugs } from '../bugs/registry.ts';
import { paperRules } from '../raft/rules.ts';
import type { Configuration, Role } from '../raft/types.ts';
import type { Simulation } from './simulation.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';
import { NODES_MAX } from '../trace/inputLimits.ts';
import type { LeaderDetectionInput, NodeWithRole } from '../trace/whoLeads.ts';

/** Placeholder for a node that is down, whose configuration is never consulted. */
const NO_CONFIG: Configuration = { voters: [], votersOutgoing: [], learners: [] };

/** Returns the simulation's current state in the form needed to determine the leader and majorities. */
export function leaderDetectionInputOf({
  observed,
  conditions: { cuts, deadLinks },
  setup,
}: Pick<Simulation, 'observed' | 'conditions' | 'setup'>): LeaderDetectionInput {
  const quorumSizes = quorumSizesFor({ observed, setup });
  return { nodes: observed.map(toLeadershipNode), cuts, deadLinks, ...(quorumSizes === null ? null : { enough: quorumSizes }) };
}

function toLeadershipNode({ id, status, node, disk }: ReadonlyNodeView): NodeWithRole {
  return {
    id,
    status,
    role: node?.role ?? 'follower',
    currentTerm: node?.currentTerm ?? disk.currentTerm,
    config: node?.config ?? NO_CONFIG,
  };
}

/** Returns the node whose count of votes or copies matters: the leader with the highest term, or else such a candidate. */
export function countingNodeOf(observed: readonly ReadonlyNodeView[]): ReadonlyNodeView | undefined {
  const termOf = ({ node }: ReadonlyNodeView) => node?.currentTerm ?? 0;
  const newest = (role: Role) => observed.filter(({ node }) => node?.role === role).sort((a, b) => termOf(b) - termOf(a))[0];
  return newest('leader') ?? newest('candidate');
}

/**
 * Returns the quorum size in use, indexed by the number of voters. Null if it is the paper's majority. If the nodes have different
 * bugs, it is that of `countingNodeOf`.
 */
export function quorumSizesFor({ observed, setup }: Pick<Simulation, 'observed' | 'setup'>): number[] | null {
  const counting = observed.some(({ bugs }) => bugs) ? countingNodeOf(observed)?.node : undefined;
  const rules = rulesWithBugs(counting?.bugs ?? setup.cluster.bugs);
  if (rules.quorumSize === paperRules.quorumSize) return null;
  return Array.from({ length: NODES_MAX + 1 }, (_, voters) => rules.quorumSize(voters));
}
