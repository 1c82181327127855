/**
 * Leadership transfer: the leader brings the target up to date, sends it TimeoutNow, and gives up after an election timeout
 * (thesis §3.10).
 */
import { isJoint } from './configAt.ts';
import { lastIndex } from './log.ts';
import { note } from './notes.ts';
import type { TransferFailureReason } from './failureReasons.ts';
import { sendEntriesTo } from './replication.ts';
import { refuseRequest, refuseUnlessLeader } from './rejections.ts';
import { recordDecisionNote, replyToClient, sendNow, type StepInProgress } from './step.ts';
import type { PendingLeadershipTransfer } from './state.ts';
import type { ClientReply } from './contract.ts';
import type { NodeId, RequestId } from './types.ts';

/**
 * Handles a client's request to transfer leadership to `target`. Refused unless this node is the leader, the target is another
 * voter, and no transfer is in progress.
 */
export function requestLeadershipTransfer(step: StepInProgress, request: RequestId, target: NodeId): void {
  const { node, now } = step;
  if (refuseUnlessLeader(step, request, 'transfer')) return;
  const reason = validateTransfer(step, target);
  if (reason !== null) {
    refuseRequest(step, request, 'transfer', 'transfersLeadership', reason);
    return;
  }
  const [timeoutMs] = node.options.electionTimeoutMs;
  node.transfer = { request, target, term: node.currentTerm, deadline: now + timeoutMs, told: false };
  const matchIndex = node.progress[target]?.matchIndex ?? 0;
  recordDecisionNote(step, note('transferStarted', 'transfersLeadership', { target, matchIndex, lastLogIndex: lastIndex(node.log) }));
  if (node.change !== null || isJoint(node.config)) recordDecisionNote(step, note('changeRests', 'changeRests', { target }));
  if (matchIndex < lastIndex(node.log)) sendEntriesTo(step, target);
}

function validateTransfer(step: StepInProgress, target: NodeId): TransferFailureReason | null {
  const { node } = step;
  const { id, config, transfer } = node;
  if (target === id) return { kind: 'leadsAlready', node: id };
  if (config.learners.includes(target) && !config.voters.includes(target)) return { kind: 'targetLearns', target };
  if (!config.voters.includes(target)) return { kind: 'targetHasNoVote', node: id, target };
  if (transfer !== null) return { kind: 'handsOverAlready', node: id, target: transfer.target };
  return null;
}

/**
 * Sends TimeoutNow once the target has the whole log, which also invalidates the leader's lease (thesis §6.4.1). Abandons the
 * transfer if the target is no longer a voter.
 */
export function advanceLeadershipTransfer(step: StepInProgress, transfer: PendingLeadershipTransfer): void {
  const { node } = step;
  const { target, told } = transfer;
  if (!node.config.voters.includes(target)) {
    recordDecisionNote(step, note('transferTargetLeft', 'givesUpTransfer', { target }));
    endTransfer(step, transfer, 'refused', { kind: 'targetLeft', node: node.id, target });
    return;
  }
  if (told || node.progress[target]?.matchIndex !== lastIndex(node.log)) return;
  node.transfer = { ...transfer, told: true };
  node.leaseVoid = true;
  recordDecisionNote(step, note('timeoutNowSent', 'transfersLeadership', { target, term: node.currentTerm }));
  sendNow(step, { type: 'TimeoutNow', from: node.id, to: target, term: node.currentTerm });
}

/**
 * Ends a transfer whose deadline has passed. A node that still leads reports `refused` and carries on; one that has stepped down
 * reports `unknown`.
 */
export function expireLeadershipTransfer(step: StepInProgress): void {
  const { node, now } = step;
  const { transfer } = node;
  if (transfer === null || transfer.deadline > now) return;
  const [timeoutMs] = node.options.electionTimeoutMs;
  const { target } = transfer;
  if (node.role === 'leader') {
    recordDecisionNote(step, note('transferGivenUp', 'givesUpTransfer', { target, timeoutMs }));
    endTransfer(step, transfer, 'refused', { kind: 'targetTooSlow', node: node.id, target, timeoutMs });
  } else {
    endTransferAsUnknown(step, transfer, { kind: 'noLeaderSince', node: node.id, target });
  }
}

/**
 * Ends a leadership transfer when the node learns of a new leader. The result is `ok` if that is the transfer's target. If
 * another node leads the very next term, the target can't have led, so the result is `refused`. If terms were skipped, the target
 * may have led in between, so the result is `unknown`.
 */
export function concludeLeadershipTransfer(step: StepInProgress, transfer: PendingLeadershipTransfer, leader: NodeId): void {
  const { node } = step;
  const { target, term } = transfer;
  if (leader === target) {
    recordDecisionNote(step, note('transferDone', 'transfersLeadership', { target, term: node.currentTerm }));
    endTransfer(step, transfer, 'ok', null);
    return;
  }
  const between = node.currentTerm > term + 1;
  const reason: TransferFailureReason = { kind: 'anotherLeads', leader, term: node.currentTerm, target, between };
  if (between) endTransferAsUnknown(step, transfer, reason);
  else endTransfer(step, transfer, 'refused', reason);
}

function endTransferAsUnknown(step: StepInProgress, transfer: PendingLeadershipTransfer, reason: TransferFailureReason): void {
  recordDecisionNote(step, note('requestLost', 'leaderLost', { request: transfer.request, op: 'transfer' }));
  endTransfer(step, transfer, 'unknown', reason);
}

function endTransfer(
  step: StepInProgress,
  { request }: PendingLeadershipTransfer,
  status: ClientReply['status'],
  reason: TransferFailureReason | null,
): void {
  const { node } = step;
  node.transfer = null;
  replyToClient(step, { request, status, result: null, reason, leader: node.leaderId });
}
