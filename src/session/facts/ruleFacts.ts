// Data for the page's reference on Raft: the rules grouped as in Figure 2 of the paper, and the nodes to which a glossary term
// currently applies.

import { type KnownRaftBug, bugZoo } from '../../bugs/zoo.ts';
import { documentedRuleId, ruleDescriptions, type RuleId } from '../../raft/ruleDescriptions.ts';
import type { NodeId } from '../../raft/types.ts';
import { exampleScenariosByRule } from '../../scenarios/ruleExamples.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { isStaleLeader } from './clusterFacts.ts';

// The rules of Figure 2 of the Raft paper, grouped into its boxes.

export const figure2Boxes = [
  { box: 'keeps', rules: ['persistsFirst', 'voteAfterTermChange', 'appliesInOrder'] },
  { box: 'askedForVote', rules: ['mayVoteFor', 'logIsUpToDate'] },
  { box: 'sentEntries', rules: ['matchesPrevious', 'truncationPoint', 'ackedIndex', 'followerCommit'] },
  { box: 'everyNode', rules: ['stepsDown', 'isStale'] },
  { box: 'followers', rules: ['startElection', 'resetsElectionTimer'] },
  { box: 'candidates', rules: ['countsVote', 'quorumSize', 'recognisesLeader'] },
  { box: 'leaders', rules: ['sendsHeartbeats', 'leaderAppends', 'backtrack', 'matchAfterAck', 'mayCommit'] },
] as const satisfies readonly { readonly box: string; readonly rules: readonly RuleId[] }[];

export type Figure2Box = (typeof figure2Boxes)[number]['box'];
export type Figure2Rule = (typeof figure2Boxes)[number]['rules'][number];

const inFigure2: ReadonlySet<RuleId> = new Set(figure2Boxes.flatMap(({ rules }) => rules));

/** The documented Raft rules for which the page has a run that demonstrates them. */
export const rulesWithExampleRun = (Object.keys(ruleDescriptions) as RuleId[]).filter((rule) => rule in exampleScenariosByRule);

/** The rules with an example run that are not in Figure 2, but in the rest of the Raft paper or in the dissertation. */
export const rulesBeyondFigure2: readonly RuleId[] = rulesWithExampleRun.filter((rule) => !inFigure2.has(rule));

export function isFigure2Rule(rule: RuleId): rule is Figure2Rule {
  return inFigure2.has(rule);
}

/** Returns the known bugs that work by overriding this rule. */
export function bugsOverridingRule(rule: RuleId): readonly KnownRaftBug[] {
  return bugZoo.filter((bug) => documentedRuleId(bug.rule) === rule);
}

type NodePredicate = (node: NodeFrame, frame: Frame) => boolean;

const inRole =
  (role: NodeFrame['role']): NodePredicate =>
  (node, frame) =>
    node.status !== 'down' && node.role === role && !isStaleLeader(node, frame);

const glossaryPredicates: Readonly<Record<string, NodePredicate>> = {
  leader: inRole('leader'),
  follower: inRole('follower'),
  candidate: inRole('candidate'),
  preCandidate: inRole('preCandidate'),
  learner: inRole('learner'),
  oldLeader: (node, frame) => node.status !== 'down' && isStaleLeader(node, frame),
  paused: ({ status }) => status === 'paused',
  crash: ({ status }) => status === 'down',
  snapshot: ({ snapshot }) => snapshot !== null,
  lease: ({ leaseUntil }, { time }) => leaseUntil !== null && leaseUntil > time,
};

/**
 * Returns the nodes that a glossary term such as `candidate` applies to in this snapshot of the cluster, in cluster order. Null
 * if the term does not describe individual nodes.
 */
export function nodesForGlossaryTerm(term: string, frame: Frame): readonly NodeId[] | null {
  const is = glossaryPredicates[term];
  return is === undefined ? null : frame.nodes.filter((node) => is(node, frame)).map(({ id }) => id);
}
