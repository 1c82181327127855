/**
 * Implements the `checkQuorum` option. A leader that hasn't heard from a majority steps down (thesis §6.2), and a node that has
 * recently heard from a leader ignores vote requests ("leader stickiness", paper §6, thesis §4.2.3).
 */
import { refusesBecauseLeaderKnown } from './hashicorpTimers.ts';
import { majorityHeardAt } from './leadership.ts';
import { note } from './notes.ts';
import { allVoters } from './members.ts';
import { becomeFollower, quorumTimeoutMs } from './roles.ts';
import type { LeaderStickinessRuleInput } from './rules.ts';
import { recordDecisionNote, type StepInProgress } from './step.ts';
import type { RequestVote } from './messages.ts';
import type { LocalMs } from './types.ts';

/**
 * Returns how long ago this node last heard from a current leader; on a leader, how long ago it last heard from a majority. A
 * candidate reports no leader, unless CheckQuorum is on and it heard one within the minimum timeout: that leader may still be
 * serving lease reads (thesis §6.4.1).
 */
export function collectLeaderStickinessInputs(step: StepInProgress): LeaderStickinessRuleInput {
  const { node, now } = step;
  const { role, leaderHeardAt, options, released } = node;
  const [leastTimeoutMs] = options.electionTimeoutMs;
  if (role === 'leader') return { heardMsAgo: now - majorityHeardAt(step), leastTimeoutMs };
  const heardMsAgo = leaderHeardAt === null ? null : now - leaderHeardAt;
  const promised = options.checkQuorum && !released && (heardMsAgo ?? Infinity) < leastTimeoutMs;
  const hasLeader = role === 'follower' || role === 'learner' || promised;
  return { heardMsAgo: hasLeader ? heardMsAgo : null, leastTimeoutMs };
}

/**
 * Returns the local time until which this candidate must not help elect a new leader, because its last leader may still hold a
 * read lease (thesis §6.4.1). Null if there is no such promise or it has expired.
 */
export function leaseVoteEmbargoEnd(step: StepInProgress): LocalMs | null {
  const { node, rules, now } = step;
  if (!node.options.checkQuorum || node.released || node.leaderHeardAt === null) return null;
  const facts = collectLeaderStickinessInputs(step);
  const until = node.leaderHeardAt + facts.leastTimeoutMs;
  return until > now && rules.ignoresVoteRequest(facts) ? until : null;
}

/**
 * Returns true, and records a note, if a RequestVote must be dropped without a reply or a term change because a leader was heard
 * recently. Requests caused by a leadership transfer are never dropped (thesis §3.10).
 */
export function ignoresVoteRequest(step: StepInProgress, message: RequestVote): boolean {
  const { node, rules } = step;
  const keepsLeader = refusesBecauseLeaderKnown(node, message.from);
  if (!(node.options.checkQuorum || keepsLeader) || message.transfer || message.term < node.currentTerm) return false;
  // A candidate has voted for itself in this term, so it replies with an ordinary refusal.
  if (node.role === 'candidate' && message.term === node.currentTerm) return false;
  const facts = collectLeaderStickinessInputs(step);
  if (facts.heardMsAgo === null || !(keepsLeader || rules.ignoresVoteRequest(facts))) return false;
  recordDecisionNote(
    step,
    note('voteIgnored', keepsLeader ? 'keepsKnownLeader' : 'ignoresVoteRequest', {
      candidate: message.from,
      messageTerm: message.term,
      currentTerm: node.currentTerm,
      leader: node.leaderId,
      heardMsAgo: facts.heardMsAgo,
      leastTimeoutMs: facts.leastTimeoutMs,
    }),
  );
  return true;
}

/**
 * Makes a leader step down if its quorum deadline has passed and no majority has replied within `quorumTimeoutMs`. If one has,
 * moves the deadline forward (thesis §6.2).
 */
export function checkLeaderQuorum(step: StepInProgress): void {
  const { node, rules, now } = step;
  if (node.quorumDeadline === null || node.quorumDeadline > now) return;
  const timeoutMs = quorumTimeoutMs(node.options);
  const heardAt = majorityHeardAt(step);
  if (heardAt + timeoutMs > now) {
    node.quorumDeadline = heardAt + timeoutMs;
    return;
  }
  const heard = allVoters(node.config).filter((id) => id === node.id || (node.progress[id]?.heardAt ?? 0) + timeoutMs > now).length;
  const needed = rules.quorumSize(node.config.voters.length);
  recordDecisionNote(step, note('quorumLost', 'checkQuorum', { term: node.currentTerm, heard, needed, timeoutMs }));
  becomeFollower(step, node.currentTerm);
}
