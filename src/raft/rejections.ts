// Helpers for ignoring stale replies and refusing client requests. Each records the reason as a `Note` for the UI to show (paper §5.1, §8).

import type { AppendEntriesReply, InstallSnapshotReply } from './messages.ts';
import { note } from './notes.ts';
import type { RequestFailureReason } from './failureReasons.ts';
import type { RuleId } from './ruleDescriptions.ts';
import type { VoteReplyFacts } from './rules.ts';
import { recordDecisionNote, replyToClient, type StepInProgress } from './step.ts';
import type { NodeId, RequestId, ClientRequestKind } from './types.ts';

/**
 * Records why a reply to AppendEntries or InstallSnapshot is ignored: it is for another term, from a non-member, or this node no
 * longer leads.
 */
export function noteIgnoredReply(
  step: StepInProgress,
  { from: peer, forTerm: askedTerm }: AppendEntriesReply | InstallSnapshotReply,
): void {
  const { currentTerm, role } = step.node;
  const why = askedTerm !== currentTerm ? 'earlierTerm' : role === 'leader' ? 'stranger' : 'notWaiting';
  recordDecisionNote(step, note('replyIgnored', 'countsAck', { peer, askedTerm, currentTerm, role, why }));
}

/** Records that a reply is ignored because its sender has been removed and added again since the request was sent (paper §6). */
export function noteReplyFromBeforeRejoin(
  step: StepInProgress,
  { from: peer, forTerm: askedTerm }: AppendEntriesReply | InstallSnapshotReply,
): void {
  const { currentTerm, role } = step.node;
  recordDecisionNote(step, note('replyIgnored', 'countsAckAfterRejoin', { peer, askedTerm, currentTerm, role, why: 'earlierMembership' }));
}

/** Records why a reply to RequestVote or PreVote is ignored. */
export function noteIgnoredVote(step: StepInProgress, peer: NodeId, facts: VoteReplyFacts): void {
  const { role } = step.node;
  const { askedTerm, currentTerm, isCandidate, isLatestRound } = facts;
  const sameTermReason = isCandidate ? (isLatestRound ? 'saidBefore' : 'earlierRound') : 'notWaiting';
  const why = askedTerm === currentTerm ? sameTermReason : 'earlierTerm';
  recordDecisionNote(step, note('replyIgnored', 'countsVote', { peer, askedTerm, currentTerm, role, why }));
}

/** Refuses a client request: records an explanation (`Note`) that cites `rule`, and replies with `reason`. */
export function refuseRequest(
  step: StepInProgress,
  request: RequestId,
  op: ClientRequestKind,
  rule: RuleId,
  reason: RequestFailureReason,
): void {
  const { leaderId: leader, role } = step.node;
  recordDecisionNote(step, note('requestRefused', rule, { request, op, leader, role, reason }));
  replyToClient(step, { request, status: 'refused', result: null, reason, leader });
}

/** Refuses a client request if this node isn't the leader. Returns true if it refused (paper §8). */
export function refuseUnlessLeader(step: StepInProgress, request: RequestId, op: ClientRequestKind): boolean {
  const { node } = step;
  if (node.role === 'leader') return false;
  const { id, leaderId: leader, role } = node;
  const reason = { kind: 'notLeader', node: id, leader } as const;
  if (op === 'propose') recordDecisionNote(step, note('proposalRefused', 'onlyLeaderAccepts', { request, leader, role }));
  else recordDecisionNote(step, note('requestRefused', 'onlyLeaderAccepts', { request, op, leader, role, reason }));
  replyToClient(step, { request, status: 'refused', result: null, reason, leader });
  return true;
}
