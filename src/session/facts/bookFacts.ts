// Raft's words and rules as the page explains them: the boxes of Figure 2, and whom a word is said of.

import { type Bug, bugZoo } from '../../bugs/zoo.ts';
import { ruleBook, type RuleId } from '../../raft/ruleBook.ts';
import type { NodeId } from '../../raft/types.ts';
import { ruleRuns } from '../../scenarios/ruleRuns.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { isOldLeader } from './clusterFacts.ts';
import { bookId } from './why/askedRules.ts';

// The paper's page of rules, as its boxes have them; and what the book has besides.

export const figure2 = [
  { box: 'keeps', rules: ['persistsFirst', 'voteAfterTermChange', 'appliesInOrder'] },
  { box: 'askedForVote', rules: ['mayVoteFor', 'logIsUpToDate'] },
  { box: 'sentEntries', rules: ['matchesPrevious', 'truncationPoint', 'ackedIndex', 'followerCommit'] },
  { box: 'everyNode', rules: ['stepsDown', 'isStale'] },
  { box: 'followers', rules: ['startElection', 'resetsElectionTimer'] },
  { box: 'candidates', rules: ['countsVote', 'quorumSize', 'recognisesLeader'] },
  { box: 'leaders', rules: ['sendsHeartbeats', 'leaderAppends', 'backtrack', 'matchAfterAck', 'mayCommit'] },
] as const satisfies readonly { readonly box: string; readonly rules: readonly RuleId[] }[];

export type Figure2Box = (typeof figure2)[number]['box'];
export type Figure2Rule = (typeof figure2)[number]['rules'][number];

const inFigure2: ReadonlySet<RuleId> = new Set(figure2.flatMap(({ rules }) => rules));

/** Rules of the book that some run of the page shows at work: those that can be seen. */
export const seeable = (Object.keys(ruleBook) as RuleId[]).filter((rule) => rule in ruleRuns);

/** Of these, what Figure 2 doesn't have: the rest of the paper, and the dissertation. */
export const beyondFigure2: readonly RuleId[] = seeable.filter((rule) => !inFigure2.has(rule));

export function isOfFigure2(rule: RuleId): rule is Figure2Rule {
  return inFigure2.has(rule);
}

/** The zoo's mistakes that are made of this rule. */
export function bugsOf(rule: RuleId): readonly Bug[] {
  return bugZoo.filter((bug) => bookId(bug.rule) === rule);
}

// Which nodes a word of the glossary is said of at a moment.

type Is = (node: NodeFrame, frame: Frame) => boolean;

const inRole =
  (role: NodeFrame['role']): Is =>
  (node, frame) =>
    node.status !== 'down' && node.role === role && !isOldLeader(node, frame);

const said: Readonly<Record<string, Is>> = {
  leader: inRole('leader'),
  follower: inRole('follower'),
  candidate: inRole('candidate'),
  preCandidate: inRole('preCandidate'),
  learner: inRole('learner'),
  oldLeader: (node, frame) => node.status !== 'down' && isOldLeader(node, frame),
  paused: ({ status }) => status === 'paused',
  crash: ({ status }) => status === 'down',
  snapshot: ({ snapshot }) => snapshot !== null,
  lease: ({ leaseUntil }, { time }) => leaseUntil !== null && leaseUntil > time,
};

/** In cluster order; null: the word isn't about single nodes. */
export function nodesThatAre(term: string, frame: Frame): readonly NodeId[] | null {
  const is = said[term];
  return is === undefined ? null : frame.nodes.filter((node) => is(node, frame)).map(({ id }) => id);
}
