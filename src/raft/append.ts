/**
 * The follower's side of log replication: checks an AppendEntries against the log, removes conflicting entries, appends new ones
 * and replies (paper §5.3).
 */
import { advanceFollowerCommit } from './commit.ts';
import { adoptAppendedConfig, revertTruncatedConfig } from './config.ts';
import { ackHeartbeatBeforePersist } from './hashicorpTimers.ts';
import { followLeader } from './roles.ts';
import { firstIndexOfTerm, lastIndex, appendOrOverwriteEntry, termAt } from './log.ts';
import { note, type Note, type NoteOfKind } from './notes.ts';
import { recordDecisionNote, truncateLog, sendAfterPersist, type StepInProgress } from './step.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';
import type { RaftNode } from './state.ts';
import type { LogIndex, NodeId, Term } from './types.ts';

/**
 * Handles an AppendEntries by receiver rules 1–5 of the paper's Figure 2. The caller has already adopted the message's term if it
 * was higher.
 */
export function onAppendEntries(step: StepInProgress, message: AppendEntries): void {
  const { node, rules } = step;
  if (rules.isStale(message.term, node.currentTerm)) {
    refuseAppend(step, message, 'isStale', null);
    return;
  }
  const { prevLogIndex } = message;
  // Compacted entries were committed, so they match every leader's log (paper §7).
  const compacted = prevLogIndex < node.log.snapshotIndex;
  const haveTerm = termAt(node.log, prevLogIndex);
  followLeader(step, message.from, message.term, !compacted && haveTerm !== message.prevLogTerm);
  if (!compacted && !rules.matchesPrevious(haveTerm, message.prevLogTerm)) {
    refuseAppend(step, message, 'matchesPrevious', haveTerm);
    return;
  }
  if (message.entries.length > 0) appendMissingEntries(step, message);
  else if (node.options.hashicorpTimers)
    recordDecisionNote(step, note('heartbeatAccepted', 'checksLastContact', { leader: message.from, term: message.term }));
  else recordDecisionNote(step, heartbeatNote(message.from, message.term));
  const proven = prevLogIndex + message.entries.length;
  const last = lastIndex(node.log);
  if (message.leaderCommit > node.commitIndex) advanceFollowerCommit(step, message.leaderCommit, proven, last);
  const acked = rules.ackedIndex(proven, last);
  if (acked < last) recordDecisionNote(step, note('ackedLess', 'ackedIndex', { leader: message.from, acked, lastLogIndex: last }));
  const reply: AppendEntriesReply = {
    type: 'AppendEntriesReply',
    from: node.id,
    to: message.from,
    term: node.currentTerm,
    forTerm: message.term,
    success: true,
    matchIndex: acked,
    prevLogIndex,
    conflictTerm: null,
    conflictIndex: 0,
    round: message.round,
  };
  if (!ackHeartbeatBeforePersist(step, message, reply)) sendAfterPersist(step, reply);
}

let lastHeartbeatNote: NoteOfKind<'heartbeatAccepted'> | null = null;

/**
 * Returns the note for an accepted heartbeat, reusing the previous object if it is equal. These are the most common notes, and
 * without sharing a stored trace needs about 10 % more memory. Notes are immutable, so the cache doesn't affect determinism.
 */
function heartbeatNote(leader: NodeId, term: Term): Note {
  if (lastHeartbeatNote?.values.leader !== leader || lastHeartbeatNote.values.term !== term) {
    lastHeartbeatNote = {
      what: 'heartbeatAccepted',
      rule: 'resetsElectionTimer',
      values: { leader, term },
    };
  }
  return lastHeartbeatNote;
}

/**
 * Removes conflicting entries and appends the missing ones. Without a conflict nothing is removed, even if the log is longer than
 * the message (paper §5.3).
 */
function appendMissingEntries(step: StepInProgress, message: AppendEntries): void {
  const { node, rules } = step;
  const { entries, prevLogIndex } = message;
  const conflict = firstConflict(node, message);
  const cut = rules.truncationPoint({
    firstConflict: conflict,
    prevLogIndex,
    lastLogIndex: lastIndex(node.log),
    snapshotIndex: node.log.snapshotIndex,
  });
  if (cut !== null && cut <= lastIndex(node.log)) removeConflictingEntries(step, cut, message);
  let already = 0;
  let from: LogIndex | null = null;
  for (const entry of entries) {
    if (entry.index <= node.log.snapshotIndex || termAt(node.log, entry.index) === entry.term) {
      already += 1;
      continue;
    }
    appendOrOverwriteEntry(node.log, entry);
    from ??= entry.index;
  }
  const to = prevLogIndex + entries.length;
  recordDecisionNote(step, note('appended', 'matchesPrevious', { from: from ?? to + 1, to, already }));
  if (from === null) return;
  step.appendedFrom = from;
  adoptAppendedConfig(step, from);
}

/** Returns the first index at which the log and the message have different terms, or null if there is no conflict. */
function firstConflict(node: RaftNode, message: AppendEntries): LogIndex | null {
  for (const entry of message.entries) {
    if (entry.index <= node.log.snapshotIndex) continue;
    const have = termAt(node.log, entry.index);
    if (have === null) return null;
    if (have !== entry.term) return entry.index;
  }
  return null;
}

function removeConflictingEntries(step: StepInProgress, cut: LogIndex, message: AppendEntries): void {
  const { node } = step;
  const to = lastIndex(node.log);
  const haveTerm = termAt(node.log, cut) ?? 0;
  const newTerm = message.entries.find((entry) => entry.index === cut)?.term ?? message.term;
  truncateLog(step, cut);
  recordDecisionNote(step, note('truncated', 'truncationPoint', { from: cut, to, haveTerm, newTerm }));
  revertTruncatedConfig(step);
}

/** Refuses an AppendEntries, with the conflict hint that lets the leader skip back a whole term (paper §5.3). */
function refuseAppend(step: StepInProgress, message: AppendEntries, rule: 'isStale' | 'matchesPrevious', haveTerm: Term | null): void {
  const { node } = step;
  const { prevLogIndex } = message;
  recordDecisionNote(
    step,
    note('appendRefused', rule, {
      leader: message.from,
      messageTerm: message.term,
      currentTerm: node.currentTerm,
      prevLogIndex,
      prevLogTerm: message.prevLogTerm,
      haveTerm,
      lastLogIndex: lastIndex(node.log),
    }),
  );
  sendAfterPersist(step, {
    type: 'AppendEntriesReply',
    from: node.id,
    to: message.from,
    term: node.currentTerm,
    forTerm: message.term,
    success: false,
    matchIndex: 0,
    prevLogIndex,
    conflictTerm: haveTerm,
    conflictIndex: haveTerm === null ? lastIndex(node.log) + 1 : firstIndexOfTerm(node.log, prevLogIndex),
    round: message.round,
  });
}
