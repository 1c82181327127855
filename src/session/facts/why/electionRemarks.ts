// Finds what holds up an election beyond the votes of one node: a split vote, slow disks, and followers of a replaced leader.

import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { canSend, currentLeader, findNode, highestTerm } from '../clusterFacts.ts';
import type { ExplanationRemark } from './whyQuestions.ts';
import { countVotesOfNode } from './nodeQuorum.ts';

/** Reports that the latest term has several candidates and no leader, and that too few votes are left for any of them. */
export function splitVoteRemarks(frame: Frame): ExplanationRemark[] {
  const term = highestTerm(frame);
  const candidates = frame.nodes.filter(
    ({ role, status, currentTerm }) => role === 'candidate' && status !== 'down' && currentTerm === term,
  );
  const canWin = (node: NodeFrame) =>
    countVotesOfNode(frame, node, (voter) => node.votes[voter] === true || mayVoteFor(findNode(frame, voter), node.id)).reached;
  const mayVoteFor = (voter: NodeFrame | null, id: string) =>
    voter !== null && (voter.diskTerm === term && voter.diskVotedFor !== null ? voter.diskVotedFor === id : voter.status !== 'down');
  // If no candidate can reach a majority, the election would fail without a rival too.
  const reachesMajority = (node: NodeFrame) =>
    countVotesOfNode(frame, node, (voter) => findNode(frame, voter)?.status === 'up' && canSend(frame, node.id, voter)).reached;
  const isSplit = candidates.length > 1 && (frame.ledTerm ?? 0) < term && candidates.some(reachesMajority) && !candidates.some(canWin);
  return isSplit ? [{ kind: 'splitVote', term, nodes: candidates.map(({ id }) => id) }] : [];
}

/** Names those of the `writing` nodes whose disk needs longer for any write than the candidate waits for votes. */
export function slowDiskRemarks(frame: Frame, candidate: NodeFrame, writing: readonly string[]): ExplanationRemark[] {
  const { electionAt, electionTimeoutMs: timeoutMs } = candidate;
  const isTooSlow = ({ diskMode = frame.diskMode, slow }: NodeFrame) =>
    diskMode !== 'manual' && (slow?.settings.fsyncMs ?? frame.fsyncMs)[0] > timeoutMs;
  const nodes = frame.nodes.filter((node) => writing.includes(node.id) && isTooSlow(node)).map(({ id }) => id);
  return electionAt === null || nodes.length === 0 ? [] : [{ kind: 'slowDisks', nodes, timeoutMs }];
}

/** Returns, for each replaced leader that still runs, those of `among` that follow it and that its heartbeats can reach. */
export function oldLeaderRemarks(frame: Frame, among: readonly NodeFrame[]): Extract<ExplanationRemark, { kind: 'followOldLeader' }>[] {
  const latestTerm = currentLeader(frame)?.currentTerm ?? Infinity;
  return frame.nodes.flatMap(({ id: leader, role, status, currentTerm: term, progress }) => {
    if (role !== 'leader' || status !== 'up' || term >= latestTerm) return [];
    const nodes = among
      .filter((each) => each.status === 'up' && each.role === 'follower' && each.leaderId === leader && each.currentTerm === term)
      .map(({ id }) => id)
      .filter((id) => id in progress && canSend(frame, leader, id));
    return nodes.length === 0 ? [] : [{ kind: 'followOldLeader', leader, term, nodes }];
  });
}
