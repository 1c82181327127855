/** Implements PreVote: a node asks whether it could win an election before it increments its term (thesis §9.6). */
import { collectLeaderStickinessInputs } from './checkQuorum.ts';
import { refusesBecauseLeaderKnown } from './hashicorpTimers.ts';
import { lastIndex, lastTerm } from './log.ts';
import { note, type PreVoteDecisionInputs } from './notes.ts';
import { hasQuorum } from './quorum.ts';
import { allVoters } from './members.ts';
import { noteIgnoredVote } from './rejections.ts';
import { becomePreCandidate, startElectionTimer } from './roles.ts';
import type { RuleId } from './ruleDescriptions.ts';
import type { Rules, VoteReplyFacts } from './rules.ts';
import { recordDecisionNote, sendAfterPersist, sendNow, type StepInProgress } from './step.ts';
import type { PreVote, PreVoteReply, RequestVoteReply } from './messages.ts';
import type { NodeId } from './types.ts';

/** Becomes a pre-candidate and sends PreVote to every other voter. Returns true if the node's own pre-vote is already a majority. */
export function startPreVote(step: StepInProgress): boolean {
  const { node } = step;
  becomePreCandidate(step);
  node.preVoteRound += 1;
  startElectionTimer(step);
  const proposedTerm = node.currentTerm + 1;
  const { currentTerm: term, electionTimeoutMs: timeoutMs } = node;
  recordDecisionNote(step, note('preVoteStarted', 'preVote', { term, proposedTerm, timeoutMs }));
  // A PreVote promises nothing, so it needn't wait for the disk.
  for (const to of allVoters(node.config)) {
    if (to === node.id) continue;
    sendNow(step, {
      type: 'PreVote',
      from: node.id,
      to,
      term: proposedTerm,
      round: node.preVoteRound,
      lastLogIndex: lastIndex(node.log),
      lastLogTerm: lastTerm(node.log),
    });
  }
  return countPreVote(step, node.id, true);
}

/** Replies whether this node would vote for the sender in the proposed term. Changes neither its term nor its vote. */
export function onPreVote(step: StepInProgress, message: PreVote): void {
  const { node, rules } = step;
  const values: PreVoteDecisionInputs = {
    candidate: message.from,
    proposedTerm: message.term,
    currentTerm: node.currentTerm,
    candidateLastTerm: message.lastLogTerm,
    candidateLastIndex: message.lastLogIndex,
    lastLogTerm: lastTerm(node.log),
    lastLogIndex: lastIndex(node.log),
    ...collectLeaderStickinessInputs(step),
  };
  const refusedBy = refusingRule(step, values);
  const stale = rules.isStale(message.term, node.currentTerm);
  if (stale && !rules.answersStalePreVote(message.term, node.currentTerm)) {
    recordDecisionNote(step, note('preVoteDropped', 'answersStalePreVote', values));
    return;
  }
  if (!stale && !rules.answersPreVote(node.role === 'candidate' || node.role === 'preCandidate')) {
    recordDecisionNote(step, note('preVoteDropped', 'answersPreVote', values));
    return;
  }
  if (refusedBy === null) recordDecisionNote(step, note('preVoteGranted', 'logIsUpToDate', values));
  else recordDecisionNote(step, note('preVoteRefused', refusedBy, values));
  sendAfterPersist(step, {
    type: 'PreVoteReply',
    from: node.id,
    to: message.from,
    term: node.currentTerm,
    forTerm: message.term,
    round: message.round,
    voteGranted: refusedBy === null,
  });
}

/** Returns the first rule that would forbid the vote, or null if the vote would be granted. */
function refusingRule(step: StepInProgress, values: PreVoteDecisionInputs): RuleId | null {
  const { node, rules } = step;
  const { proposedTerm, candidate } = values;
  if (rules.isStale(proposedTerm, node.currentTerm)) return 'isStale';
  if (refusesBecauseLeaderKnown(node, candidate)) return 'keepsKnownLeader';
  if (rules.ignoresVoteRequest(values)) return 'ignoresVoteRequest';
  if (proposedTerm === node.currentTerm && !rules.mayVoteFor(node.votedFor, candidate)) return 'mayVoteFor';
  if (!rules.mayGrantVotes(node.role === 'learner')) return 'mayGrantVotes';
  return isCandidateLogUpToDate(rules, values) ? null : 'logIsUpToDate';
}

/** Returns true if the candidate's log is at least as up to date as the voter's, according to `rules` (paper §5.4.1). */
export function isCandidateLogUpToDate(rules: Rules, values: ComparedLogs): boolean {
  const { candidateLastTerm, candidateLastIndex, lastLogTerm, lastLogIndex } = values;
  return rules.logIsUpToDate(candidateLastTerm, candidateLastIndex, lastLogTerm, lastLogIndex);
}

type ComparedLogs = Pick<PreVoteDecisionInputs, 'candidateLastTerm' | 'candidateLastIndex' | 'lastLogTerm' | 'lastLogIndex'>;

/**
 * Counts a pre-vote reply, and returns true if a majority has granted the pre-vote. A voter's reply can change in either
 * direction within one term, so only replies to the latest round count. An old refusal would hide a new grant, and an old grant
 * would raise the term although the voter has since heard from a leader.
 */
export function tallyPreVoteReply(step: StepInProgress, message: PreVoteReply): boolean {
  const { node, rules } = step;
  const facts: VoteReplyFacts = {
    askedTerm: message.forTerm - 1,
    currentTerm: node.currentTerm,
    isLatestRound: message.round === node.preVoteRound,
    isCandidate: node.role === 'preCandidate',
    saysNothingNew: isRedundantVote(node, message),
  };
  if (rules.countsVote(facts) && node.role === 'preCandidate') return countPreVote(step, message.from, message.voteGranted);
  noteIgnoredVote(step, message.from, facts);
  return false;
}

/**
 * Returns true if a vote reply adds nothing to `votes`: it is a duplicate, or the voter has already granted. A grant overrides an
 * earlier refusal, but a refusal never withdraws a grant.
 */
export function isRedundantVote(
  { votes }: { readonly votes: Readonly<Record<NodeId, boolean>> },
  { from, voteGranted }: Pick<PreVoteReply | RequestVoteReply, 'from' | 'voteGranted'>,
): boolean {
  return votes[from] === true || votes[from] === voteGranted;
}

function countPreVote(step: StepInProgress, voter: NodeId, granted: boolean): boolean {
  const { node, rules } = step;
  node.votes[voter] = granted;
  const votes = allVoters(node.config).filter((id) => node.votes[id] === true).length;
  const needed = rules.quorumSize(node.config.voters.length);
  const proposedTerm = node.currentTerm + 1;
  recordDecisionNote(step, note('preVoteCounted', 'preVote', { voter, granted, votes, needed, proposedTerm }));
  return hasQuorum(rules, node.config, node.votes);
}
