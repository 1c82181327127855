/**
 * Propagates the effects of a user's handler to the rest of the simulation. It validates the user's `node` object, copies its
 * Raft fields to the `RaftNode` that the checkers and the page read, writes persistent state to disk, applies commands to the
 * state machine, and replies to clients.
 *
 * User code must name only five fields as Figure 2 does. Whatever else the page shows (the leader, votes, `nextIndex`,
 * `matchIndex`) is inferred from the node's messages if the code has no such field.
 */
import { nextDurationMs } from '../base/prng.ts';
import { entryAt, lastIndex, termAt } from '../raft/log.ts';
import { note } from '../raft/notes.ts';
import { applyEntry } from '../raft/replicatedState.ts';
import { paperRules } from '../raft/rules.ts';
import { decodeSnapshotState } from '../raft/snapshotState.ts';
import type { FollowerProgress, RaftNode } from '../raft/state.ts';
import { recordDecisionNote } from '../raft/step.ts';
import type { Command, LocalMs, LogIndex, NodeId, RequestId, Role } from '../raft/types.ts';
import { findClosestSpelling } from '../base/spelling.ts';
import { asOpaqueMessage } from '../trace/opaqueMessage.ts';
import type { ExpectedValueKind } from '../trace/userCodeReport.ts';
import { throwDiagnostic } from './runtimeChecks.ts';
import { formatAsJsLiteral } from './describeValue.ts';
import { entryFromUserCode, isSameCommand, isSameUserEntry, parseUserSnapshot, entryForUserCode } from './userEntries.ts';
import { isRecord, isWholeNumber } from '../base/typeGuards.ts';
import { lineThatSetField, packOrThrowDiagnostic, type UserProcess, type UserStepEffectCollector } from './userProcess.ts';
import { packUserValue } from './packedValue.ts';

const ROLES = ['follower', 'candidate', 'leader', 'preCandidate'];
/** The fields that a disk write stores in dedicated slots. All other persistent fields are packed together. */
const STANDARD_DISK_FIELDS = ['currentTerm', 'votedFor', 'log', 'snapshot'];

function badField(process: UserProcess, field: string, wanted: ExpectedValueKind): never {
  return throwDiagnostic(
    { kind: 'badField', field, value: formatAsJsLiteral(process.node[field]), wanted },
    lineThatSetField(process, field),
  );
}

/**
 * Validates the state that a user's handler left behind and copies it to the `RaftNode`. Also saves it (unless the code saves
 * manually), applies commands, and updates the timers.
 * @throws UserCodeError
 */
export function syncNodeAfterHandler(step: UserStepEffectCollector): void {
  const { process, now } = step;
  const { memory, node } = process;
  const { role: roleBefore, currentTerm: termBefore } = memory;
  syncPersistentState(step);
  const { role: userRole, commitIndex } = node;
  if (typeof userRole !== 'string' || !ROLES.includes(userRole)) {
    throwDiagnostic(
      { kind: 'badRole', value: formatAsJsLiteral(userRole), near: findClosestSpelling(String(userRole), ROLES.slice(0, 3)) },
      lineThatSetField(process, 'role'),
    );
  }
  if (!isWholeNumber(commitIndex)) badField(process, 'commitIndex', 'whole');
  if (!process.module.savesByHand && memory.own !== undefined) savePersistentState(step);
  // In a cluster of one there is no message to hold back until a write is durable. The node's election and commits are delayed instead.
  const isAlone = process.peers.length === 0 && memory.writes.length > 0;
  // A commit also waits if the leader sent entries before saving them, because user code treats them as durable once `save()`
  // returns (dissertation §10.2.1).
  const isAheadOfDisk =
    userRole === 'leader' && commitIndex > memory.durableIndex && memory.writes.some((write) => write.lastIndex >= commitIndex);
  const waitsForDisk = isAlone || (isAheadOfDisk && process.module.savesByHand);
  let role = userRole as Role;
  if (isAlone && role === 'leader' && memory.writes.some(({ selfVoteTerm }) => selfVoteTerm !== null)) role = 'candidate';
  else if (role === 'follower' && memory.config.learners.includes(memory.id)) role = 'learner';
  memory.role = role;
  if (!waitsForDisk || commitIndex <= memory.durableIndex) memory.commitIndex = commitIndex;
  else if (termAt(memory.log, memory.durableIndex) === memory.currentTerm) memory.commitIndex = memory.durableIndex;

  const isNewRoleOrTerm = role !== roleBefore || memory.currentTerm !== termBefore;
  const isElectionOver = isNewRoleOrTerm || memory.currentTerm !== step.startTerm;
  syncLeaderId(step, isElectionOver);
  if (role === 'candidate' || role === 'preCandidate' || isElectionOver) syncVotes(step, isElectionOver && role !== 'leader');
  if (role === 'leader') syncProgress(step, isNewRoleOrTerm);
  if (process.unplaced.length > 0 && step.logChange !== null) trackAppendedCommands(process, step.logChange.from);
  executeOperations(step, waitsForDisk ? memory.commitIndex : Infinity);

  if (role === 'leader') {
    memory.electionDeadline = null;
    memory.heartbeatDeadline ??= now + memory.options.heartbeatMs;
  } else if (roleBefore === 'leader') {
    memory.progress = {};
    memory.heartbeatDeadline = null;
    if (!step.timerReset) startElectionTimer(memory, now);
    abandonRequests(step);
  }
}

/** Starts a new, random election timeout. Does nothing on a node that isn't a voter. */
export function startElectionTimer(memory: RaftNode, now: LocalMs): void {
  if (!memory.config.voters.includes(memory.id)) return;
  const [low, high] = memory.options.electionTimeoutMs;
  memory.electionTimeoutMs = nextDurationMs(memory.prng, low, high);
  memory.electionDeadline = now + memory.electionTimeoutMs;
}

/**
 * Validates the term, vote, snapshot and log in the user's state, and copies them to the `RaftNode`.
 * @throws UserCodeError
 */
export function syncPersistentState(step: UserStepEffectCollector): void {
  const { process } = step;
  const { memory, node } = process;
  const { currentTerm, votedFor, log } = node;
  if (!isWholeNumber(currentTerm)) badField(process, 'currentTerm', 'whole');
  if (votedFor && votedFor !== -1 && votedFor !== memory.votedFor && !memory.config.voters.includes(votedFor as NodeId)) {
    badField(process, 'votedFor', 'node');
  }
  if (!Array.isArray(log) || log.length < process.module.placeholderCount) badField(process, 'log', 'list');
  memory.currentTerm = currentTerm;
  memory.votedFor = typeof votedFor === 'string' && votedFor !== '' ? votedFor : null;
  if (process.module.snapshots) syncSnapshot(step);
  syncLog(step, log);
}

function syncSnapshot(step: UserStepEffectCollector): void {
  const { process } = step;
  const { memory, userEntries } = process;
  const snapshot = parseUserSnapshot(process.node['snapshot'], memory.snapshot);
  if (snapshot === undefined) badField(process, 'snapshot', 'snapshot');
  if (snapshot === memory.snapshot) return;
  const { log } = memory;
  const index = snapshot?.lastIncludedIndex ?? 0;
  // A snapshot older than the previous one is a bug that the checkers will report. It shifts the index of every entry, so the
  // whole log counts as changed.
  const gone = index < log.snapshotIndex ? Infinity : index - log.snapshotIndex;
  if (gone === Infinity) recordLogChange(step, index + 1, null);
  userEntries.splice(0, gone);
  memory.snapshot = snapshot;
  memory.log = { entries: log.entries.slice(gone), snapshotIndex: index, snapshotTerm: snapshot?.lastIncludedTerm ?? 0 };
}

/** Copies changes in the user's log array to the `RaftNode`. Replacing an entry by an equal one doesn't count as a change. */
function syncLog(step: UserStepEffectCollector, log: unknown[]): void {
  const { process } = step;
  const { userEntries, module, memory } = process;
  const { placeholderCount, constants } = module;
  const { entries, snapshotIndex } = memory.log;
  const count = log.length - placeholderCount;
  const commonLength = Math.min(count, userEntries.length);
  let at = 0;
  while (at < commonLength && log[at + placeholderCount] === userEntries[at]) at += 1;
  if (at === count && at === userEntries.length) return;
  for (; at < count; at += 1) {
    const index = snapshotIndex + at + 1;
    const userEntry = log[at + placeholderCount];
    const old = entries[at];
    const entry = packOrThrowDiagnostic(
      process,
      () => entryFromUserCode(userEntry, index, constants),
      `node.log[${at + placeholderCount}]`,
    );
    if (entry === null)
      throwDiagnostic(
        { kind: 'badEntry', index: at + placeholderCount, value: formatAsJsLiteral(userEntry) },
        lineThatSetField(process, 'log'),
      );
    if (old === undefined || !isSameUserEntry(old, entry)) {
      recordLogChange(step, index, old?.term ?? null);
      entries[at] = entry;
      userEntries[at] = entryForUserCode(entry, constants);
    }
    if (userEntry !== userEntries[at]) log[at + placeholderCount] = userEntries[at];
  }
  if (count < entries.length) recordLogChange(step, snapshotIndex + count + 1, entries[count]?.term ?? null);
  entries.length = userEntries.length = count;
}

function recordLogChange(step: UserStepEffectCollector, from: LogIndex, term: number | null): void {
  const { process } = step;
  if (step.logChange === null || from < step.logChange.from) step.logChange = { from, term };
  if (from >= (process.saved.changedFrom ?? Infinity)) return;
  process.saved = { ...process.saved, changedFrom: from };
  process.memory.durableIndex = Math.min(process.memory.durableIndex, from - 1);
  for (const write of process.memory.writes) write.lastIndex = Math.min(write.lastIndex, from - 1);
}

/** Issues one disk write with all changes to the fields that user code declares persistent. Does nothing if none has changed. */
export function savePersistentState({ process, persist }: UserStepEffectCollector): void {
  const { memory, module, saved } = process;
  const { persistentFields } = module;
  const { log } = memory;
  const currentTerm =
    memory.currentTerm === saved.currentTerm || persistentFields.includes('currentTerm') ? memory.currentTerm : saved.currentTerm;
  const votedFor = memory.votedFor === saved.votedFor || persistentFields.includes('votedFor') ? memory.votedFor : saved.votedFor;
  const hardStateChanged = currentTerm !== saved.currentTerm || votedFor !== saved.votedFor;
  const keepsLog = persistentFields.includes('log');
  const snapshot = log.snapshotIndex > saved.snapshotIndex && (keepsLog || persistentFields.includes('snapshot')) ? memory.snapshot : null;
  const fields = packExtraFields(process);
  const hasLogChanges = keepsLog && saved.changedFrom !== null;
  if (!hardStateChanged && !hasLogChanges && snapshot === null && fields === saved.fields) return;

  const snapshotIndex = snapshot?.lastIncludedIndex ?? saved.snapshotIndex;
  const from = hasLogChanges ? Math.max(saved.changedFrom, saved.snapshotIndex + 1) : Infinity;
  const last = Math.max(snapshotIndex, hasLogChanges ? lastIndex(log) : saved.lastIndex);
  const id = memory.nextWriteId;
  memory.nextWriteId += 1;
  memory.writes.push({ id, lastIndex: last, selfVoteTerm: hardStateChanged && votedFor === memory.id ? currentTerm : null });
  const write = {
    id,
    hardState: hardStateChanged ? { currentTerm, votedFor } : null,
    truncateFrom: from <= saved.lastIndex ? from : null,
    snapshot,
    append: log.entries.slice(Math.max(from, snapshotIndex + 1) - log.snapshotIndex - 1),
  };
  persist.push(fields === saved.fields || fields === null ? write : { ...write, fields });
  process.saved = { currentTerm, votedFor, lastIndex: last, snapshotIndex, changedFrom: keepsLog ? null : saved.changedFrom, fields };
}

function packExtraFields(process: UserProcess): UserProcess['saved']['fields'] {
  const { module, node, saved } = process;
  let fields: Record<string, unknown> | null = null;
  for (const field of module.persistentFields) {
    // An external program has no `extra` until it saves one, and needs no write for that.
    if (saved.fields === null && !(field in node)) continue;
    if (!STANDARD_DISK_FIELDS.includes(field) || (field === 'snapshot' && !module.snapshots)) (fields ??= {})[field] = node[field];
  }
  return fields === null ? saved.fields : packOrThrowDiagnostic(process, () => packUserValue(fields, module.constants, saved.fields));
}

/** Infers `leaderId` from the messages that the node receives, because user code may give the field another name or omit it. */
function syncLeaderId({ process: { memory }, inbound }: UserStepEffectCollector, isNewRoleOrTerm: boolean): void {
  const leads =
    inbound !== null &&
    (inbound.type === 'AppendEntries' || inbound.type === 'InstallSnapshot' || asOpaqueMessage(inbound)?.role === 'leader');
  if (memory.role === 'leader') memory.leaderId = memory.id;
  else if (leads && inbound.term === memory.currentTerm && memory.role !== 'candidate') memory.leaderId = inbound.from;
  else if (isNewRoleOrTerm) memory.leaderId = null;
}

/** Updates a candidate's votes from the replies that it receives, and from the user's `votes` field if there is one. */
function syncVotes({ process: { memory, node }, inbound }: UserStepEffectCollector, isNewRoleOrTerm: boolean): void {
  if (isNewRoleOrTerm) memory.votes = {};
  if (memory.role === 'follower' || memory.role === 'learner') return;
  const { votes } = node;
  const isVoteReply = inbound?.type === (memory.role === 'preCandidate' ? 'PreVoteReply' : 'RequestVoteReply');
  if (isVoteReply && inbound.forTerm >= memory.currentTerm) memory.votes[inbound.from] ||= inbound.voteGranted;
  if (memory.votedFor === memory.id || memory.role === 'preCandidate') memory.votes[memory.id] = true;
  if (!(votes instanceof Set) && !Array.isArray(votes)) return;
  for (const id of votes as Iterable<NodeId>) if (memory.config.voters.includes(id)) memory.votes[id] = true;
}

function numberFor(table: unknown, peer: NodeId): number | null {
  const value: unknown = table instanceof Map ? table.get(peer) : isRecord(table) ? table[peer] : null;
  return isWholeNumber(value) ? value : null;
}

/** Copies `nextIndex` and `matchIndex` from the user's state, or infers them from the messages if the code names them differently. */
function syncProgress({ process, inbound, now, sendNow, sendAfterPersist }: UserStepEffectCollector, isNewRoleOrTerm: boolean): void {
  const { memory, node, peers } = process;
  if (isNewRoleOrTerm) memory.progress = {};
  for (const peer of peers) {
    const progress = (memory.progress[peer] ??= initialProgress(memory, now));
    let acked = 0;
    if (inbound?.from === peer && 'forTerm' in inbound && inbound.forTerm === memory.currentTerm) {
      progress.heardAt = now;
      if (inbound.type === 'AppendEntriesReply' && inbound.success) acked = inbound.matchIndex;
      if (inbound.type === 'InstallSnapshotReply' && inbound.installed) acked = inbound.lastIncludedIndex;
    }
    progress.matchIndex = numberFor(node['matchIndex'], peer) ?? Math.max(progress.matchIndex, acked);
    let next = numberFor(node['nextIndex'], peer);
    if (next === null) {
      const sent = [...sendNow, ...sendAfterPersist].findLast(({ to }) => to === peer);
      next = Math.max(progress.matchIndex + 1, sent?.type === 'AppendEntries' ? sent.prevLogIndex + 1 : progress.nextIndex);
    }
    if (next < progress.nextIndex && !isNewRoleOrTerm) progress.rollbacks += 1;
    progress.nextIndex = next;
  }
}

function initialProgress({ log }: RaftNode, now: LocalMs): FollowerProgress {
  const unused = { inflight: [], snapshotIndex: 0, snapshotOffset: 0, ackedRound: 0, recovery: null };
  return { nextIndex: lastIndex(log) + 1, matchIndex: 0, state: 'stream', rollbacks: 0, heardAt: now, sentAgainAt: now, ...unused };
}

/**
 * Matches accepted client commands to the entries appended from index `from` onwards, so that each client gets its reply when its
 * entry is applied.
 */
function trackAppendedCommands(process: UserProcess, from: LogIndex): void {
  const { memory } = process;
  const fresh = memory.log.entries.slice(Math.max(0, from - memory.log.snapshotIndex - 1));
  process.unplaced = process.unplaced.filter(({ request, command }) => {
    const at = fresh.findIndex((entry) => isSameCommand(entry.command, command));
    for (const { index, term } of at < 0 ? [] : fresh.splice(at, 1)) memory.proposals.push({ request, index, term });
    return at < 0;
  });
}

/** Executes the queued `apply` and `restore` calls on the state machine, up to log index `upTo`. */
function executeOperations(step: UserStepEffectCollector, upTo: LogIndex): void {
  const { process } = step;
  const { memory, orders } = process;
  let done = 0;
  for (const operation of orders) {
    if ('restore' in operation) {
      const { dict, sessions } = decodeSnapshotState(operation.restore);
      Object.assign(memory, { dict, sessions });
      process.applied = operation.restore.lastIncludedIndex;
      process.changes += 1;
      process.skipped = [];
    } else if (!takeSkippedEntry(process, operation.apply)) {
      if (!isSameCommand(entryAt(memory.log, process.applied + 1)?.command, operation.apply))
        applySkippedEntries(step, Math.min(upTo, memory.commitIndex), operation.apply);
      if (process.applied >= upTo) break;
      applyNext(step, operation.apply);
    }
    done += 1;
  }
  if (done > 0) process.orders = orders.slice(done);
  const { lastApplied } = process.node;
  const skipped = applySkippedEntries(step, Math.min(upTo, isWholeNumber(lastApplied) ? lastApplied : memory.commitIndex));
  if (skipped.length > 0 && !isWholeNumber(lastApplied)) process.skipped = [...process.skipped, ...skipped];
  memory.lastApplied = isWholeNumber(lastApplied) ? Math.min(lastApplied, upTo) : process.applied;
}

/** Returns true if the code applies an entry that has been applied for it already. Forgets the entries that the code has passed. */
function takeSkippedEntry(process: UserProcess, command: Command): boolean {
  if (process.skipped.length === 0) return false;
  const at = process.skipped.findIndex((skipped) => isSameCommand(skipped, command));
  process.skipped = at < 0 ? [] : process.skipped.slice(at + 1);
  return at >= 0;
}

/**
 * Applies and returns the entries that user code may skip because they have no effect: no-ops and retried commands. Stops at an entry whose
 * command is `applied`, the one that the code applies next, since the code evidently hasn't skipped it.
 */
function applySkippedEntries(step: UserStepEffectCollector, upTo: LogIndex, applied?: Command): Command[] {
  const { process } = step;
  const skipped: Command[] = [];
  while (process.applied < upTo) {
    const command = entryAt(process.memory.log, process.applied + 1)?.command;
    if (command === undefined || isSameCommand(command, applied) || (command !== null && !isRepeated(process.memory, command))) break;
    applyNext(step, command);
    skipped.push(command);
  }
  return skipped;
}

function isRepeated({ sessions }: RaftNode, command: Command): boolean {
  if (command === null || !('client' in command)) return false;
  return (command.seq ?? 0) <= (sessions.get(command.client ?? '')?.seq ?? -1);
}

function applyNext(step: UserStepEffectCollector, command: Command): void {
  const { process } = step;
  const { memory } = process;
  const index = (process.applied += 1);
  if (command !== null) process.changes += 1;
  const applying = { node: memory, rules: paperRules, notes: step.notes };
  const { result, refused } = applyEntry(applying, { index, term: 0, command });
  step.notes = applying.notes;
  if (!memory.proposals.some((proposal) => proposal.index === index)) return;
  for (const { request, term } of memory.proposals.filter((proposal) => proposal.index === index)) {
    if (termAt(memory.log, index) !== term) abandonRequest(step, request, index);
    else step.replies.push({ request, status: refused === null ? 'ok' : 'refused', result, reason: refused, leader: memory.leaderId });
  }
  memory.proposals = memory.proposals.filter((proposal) => proposal.index !== index);
}

/** Replies "unknown" to all pending requests, because a leader that steps down can't know whether they will be committed (paper §8). */
function abandonRequests(step: UserStepEffectCollector): void {
  const { process } = step;
  const { memory } = process;
  for (const { request, index } of memory.proposals) abandonRequest(step, request, index);
  for (const { request } of process.unplaced) abandonRequest(step, request, lastIndex(memory.log) + 1);
  memory.proposals = [];
  if (process.unplaced.length > 0) process.unplaced = [];
}

function abandonRequest(step: UserStepEffectCollector, request: RequestId, index: LogIndex): void {
  const { id: node, leaderId: leader } = step.process.memory;
  recordDecisionNote(step, note('proposalLost', 'leaderLost', { request, index }));
  step.replies.push({ request, status: 'unknown', result: null, reason: { kind: 'leadLostBeforeApplied', node, index }, leader });
}
