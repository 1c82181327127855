/**
 * Serves client reads in four modes (thesis §6.4):
 *
 * - `log` appends the read to the log like a command.
 * - `readIndex` records the commit index, confirms leadership with a heartbeat round, and replies once that index is applied.
 * - `lease` replies at once while the leader's lease is valid, and otherwise falls back to ReadIndex.
 * - `local` replies at once on any node, and may be stale.
 */
import { confirmedHeartbeatRound, leaseStartedAt } from './leadership.ts';
import { termAt } from './log.ts';
import { note, type NoteValuesByKind } from './notes.ts';
import { allVoters } from './members.ts';
import { broadcastHeartbeat, propose } from './replication.ts';
import { refuseUnlessLeader } from './rejections.ts';
import type { RuleId } from './ruleDescriptions.ts';
import { recordDecisionNote, replyToClient, type StepInProgress } from './step.ts';
import type { PendingRead } from './state.ts';
import type { LogIndex, ReadMode, RequestId, Term } from './types.ts';

/** Handles a client's read of `key` in the given mode. Only the leader serves reads, except in `local` mode. */
export function requestRead(step: StepInProgress, request: RequestId, key: string, mode: ReadMode): void {
  if (mode === 'log') {
    propose(step, request, { read: key });
    return;
  }
  if (mode === 'local') {
    serveRead(step, { request, key }, 'local', 'readsLocally', NO_CONFIRMATION);
    return;
  }
  if (refuseUnlessLeader(step, request, 'read')) return;
  if (mode === 'lease' && tryLeaseRead(step, request, key)) return;
  const { node } = step;
  const readIndex = currentReadIndex(step, request);
  if (readIndex !== null) broadcastHeartbeat(step);
  node.reads.push({ request, key, mode, readIndex, round: node.round });
  recordDecisionNote(step, note('readStarted', 'confirmsLeadership', { request, key, mode, readIndex, round: node.round }));
}

/** Returns the index that must be applied before a new read is served. Null if the leader hasn't committed an entry of its own term yet. */
function currentReadIndex(step: StepInProgress, request: RequestId): LogIndex | null {
  const { node, rules } = step;
  const commitTerm = lastCommittedTerm(step);
  if (rules.mayServeReads(commitTerm, node.currentTerm)) return node.commitIndex;
  const { currentTerm } = node;
  recordDecisionNote(step, note('readWaits', 'mayServeReads', { request, commitTerm, currentTerm }));
  return null;
}

function lastCommittedTerm({ node }: StepInProgress): Term {
  return termAt(node.log, node.commitIndex) ?? 0;
}

/** Serves the read and returns true if the leader holds a valid lease. */
function tryLeaseRead(step: StepInProgress, request: RequestId, key: string): boolean {
  const { node, rules, now } = step;
  if (!rules.mayServeReads(lastCommittedTerm(step), node.currentTerm)) return false;
  const [leastTimeoutMs] = node.options.electionTimeoutMs;
  const leaseMs = rules.leaseMs(leastTimeoutMs, node.options.clockDriftBound);
  const since = node.options.checkQuorum && rules.keepsLease(node.leaseVoid) ? leaseStartedAt(step) : null;
  const sinceMs = since === null ? null : now - since;
  if (sinceMs === null || sinceMs >= leaseMs) {
    recordDecisionNote(step, note('leaseMissing', 'leaseMs', { request, leaseMs, sinceMs }));
    return false;
  }
  serveRead(step, { request, key }, 'lease', 'leaseMs', { ...NO_CONFIRMATION, sinceMs, leaseMs });
  return true;
}

type Confirmation = Pick<NoteValuesByKind['readServed'], 'confirmed' | 'needed' | 'sinceMs' | 'leaseMs'>;
const NO_CONFIRMATION: Confirmation = { confirmed: null, needed: null, sinceMs: null, leaseMs: null };

function serveRead(
  step: StepInProgress,
  { request, key }: Pick<PendingRead, 'request' | 'key'>,
  mode: ReadMode,
  rule: RuleId,
  confirmation: Confirmation,
): void {
  const { node } = step;
  const { lastApplied } = node;
  recordDecisionNote(step, note('readServed', rule, { request, key, mode, lastApplied, ...confirmation }));
  const result = node.dict.get(key) ?? null;
  replyToClient(step, { request, status: 'ok', result, reason: null, leader: node.leaderId });
}

/**
 * Serves the pending reads whose round is confirmed and whose read index is applied. Also starts a heartbeat round for reads that
 * were waiting for the term's first commit.
 */
export function serveConfirmedReads(step: StepInProgress): void {
  const { node, rules } = step;
  if (node.reads.some(({ readIndex }) => readIndex === null) && rules.mayServeReads(lastCommittedTerm(step), node.currentTerm)) {
    broadcastHeartbeat(step);
    const { round, commitIndex } = node;
    node.reads = node.reads.map((read) => (read.readIndex === null ? { ...read, readIndex: commitIndex, round } : read));
  }
  const confirmed = confirmedHeartbeatRound(step);
  const isReady = ({ readIndex, round }: PendingRead): boolean =>
    readIndex !== null && rules.confirmsLeadership(round, confirmed) && readIndex <= node.lastApplied;
  if (!node.reads.some(isReady)) return;
  const ready = node.reads.filter(isReady);
  node.reads = node.reads.filter((read) => !isReady(read));
  for (const read of ready) {
    serveRead(step, read, read.mode, 'confirmsLeadership', {
      ...NO_CONFIRMATION,
      confirmed: countConfirmed(step, read.round),
      needed: rules.quorumSize(node.config.voters.length),
    });
  }
}

function countConfirmed({ node }: StepInProgress, round: number): number {
  return allVoters(node.config).filter((id) => id === node.id || (node.progress[id]?.ackedRound ?? 0) >= round).length;
}
