/**
 * Propagates the effects of a user's handler to the rest of the simulation. It validates the user's `node` object, copies its
 * Raft fields to the `RaftNode` that the checkers and the page read, writes persistent state to disk, applies commands to the
 * state machine, and replies to clients.
 *
 * User code must name only five fields as Figure 2 does. Whatever else the page shows (the leader, votes, `nextIndex`,
 * `matchIndex`) is inferred from the node's messages if the code has no such field.
 */
import { nextMs } from '../base/prng.ts';
import { entryAt, lastIndex, termAt } from '../raft/log.ts';
import { note } from '../raft/notes.ts';
import { applyEntry } from '../raft/replicatedState.ts';
import { paperRules } from '../raft/rules.ts';
import { decodeState } from '../raft/snapshotState.ts';
import type { Progress, RaftNode } from '../raft/state.ts';
import { addNote } from '../raft/step.ts';
import type { Command, LocalMs, LogIndex, NodeId, RequestId, Role } from '../raft/types.ts';
import { nearest } from '../base/nearest.ts';
import type { WantedValue } from '../trace/code.ts';
import { described, slip } from './guards.ts';
import { entryOf, isRecord, isWhole, sameCommand, sameOwnEntry, snapshotIn, writtenOf } from './ownEntries.ts';
import { lineOfField, packed, type OwnProcess, type OwnStep } from './ownProcess.ts';
import { pack } from './packedValue.ts';

const ROLES = ['follower', 'candidate', 'leader', 'preCandidate'];
/** The fields that a disk write stores in dedicated slots. All other persistent fields are packed together. */
const ON_DISK = ['currentTerm', 'votedFor', 'log', 'snapshot'];

function badField(process: OwnProcess, field: string, wanted: WantedValue): never {
  return slip({ kind: 'badField', field, value: described(process.node[field]), wanted }, lineOfField(process, field));
}

/**
 * Validates the state that a user's handler left behind and copies it to the `RaftNode`. Also saves it (unless the code saves
 * manually), applies commands, and updates the timers.
 * @throws UserCodeError
 */
export function show(step: OwnStep): void {
  const { process, now } = step;
  const { memory, node } = process;
  const { role: roleBefore, currentTerm: termBefore } = memory;
  showPersistent(step);
  const { role: said, commitIndex } = node;
  if (typeof said !== 'string' || !ROLES.includes(said)) {
    slip({ kind: 'badRole', value: described(said), near: nearest(String(said), ROLES.slice(0, 3)) }, lineOfField(process, 'role'));
  }
  if (!isWhole(commitIndex)) badField(process, 'commitIndex', 'whole');
  if (!process.module.savesByHand && memory.own !== undefined) save(step);
  // In a cluster of one there is no message to hold back until a write is durable. The node's election and commits are delayed instead.
  const isAlone = process.peers.length === 0 && memory.writes.length > 0;
  // A commit also waits if the leader sent entries before saving them, because user code treats them as durable once `save()`
  // returns (dissertation §10.2.1).
  const isAheadOfDisk =
    said === 'leader' && commitIndex > memory.durableIndex && memory.writes.some((write) => write.lastIndex >= commitIndex);
  const waits = isAlone || (isAheadOfDisk && process.module.savesByHand);
  let role = said as Role;
  if (isAlone && role === 'leader' && memory.writes.some(({ selfVoteTerm }) => selfVoteTerm !== null)) role = 'candidate';
  else if (role === 'follower' && memory.config.learners.includes(memory.id)) role = 'learner';
  memory.role = role;
  if (!waits || commitIndex <= memory.durableIndex) memory.commitIndex = commitIndex;
  else if (termAt(memory.log, memory.durableIndex) === memory.currentTerm) memory.commitIndex = memory.durableIndex;

  const isNew = role !== roleBefore || memory.currentTerm !== termBefore;
  showLeader(step, isNew);
  if (role === 'candidate' || role === 'preCandidate' || isNew) showVotes(step, isNew && role !== 'leader');
  if (role === 'leader') showProgress(step, isNew);
  if (process.unplaced.length > 0 && step.changed !== null) placeCommands(process, step.changed.from);
  carryOut(step, waits ? memory.commitIndex : Infinity);

  if (role === 'leader') {
    memory.electionDeadline = null;
    memory.heartbeatDeadline ??= now + memory.options.heartbeatMs;
  } else if (roleBefore === 'leader') {
    memory.progress = {};
    memory.heartbeatDeadline = null;
    if (!step.timerReset) startTimer(memory, now);
    loseRequests(step);
  }
}

/** Starts a new, random election timeout. Does nothing on a node that isn't a voter. */
export function startTimer(memory: RaftNode, now: LocalMs): void {
  if (!memory.config.voters.includes(memory.id)) return;
  const [low, high] = memory.options.electionTimeoutMs;
  memory.electionTimeoutMs = nextMs(memory.prng, low, high);
  memory.electionDeadline = now + memory.electionTimeoutMs;
}

/**
 * Validates the term, vote, snapshot and log in the user's state, and copies them to the `RaftNode`.
 * @throws UserCodeError
 */
export function showPersistent(step: OwnStep): void {
  const { process } = step;
  const { memory, node } = process;
  const { currentTerm, votedFor, log } = node;
  if (!isWhole(currentTerm)) badField(process, 'currentTerm', 'whole');
  if (votedFor && votedFor !== -1 && votedFor !== memory.votedFor && !memory.config.voters.includes(votedFor as NodeId)) {
    badField(process, 'votedFor', 'node');
  }
  if (!Array.isArray(log) || log.length < process.module.base) badField(process, 'log', 'list');
  memory.currentTerm = currentTerm;
  memory.votedFor = typeof votedFor === 'string' && votedFor !== '' ? votedFor : null;
  if (process.module.snapshots) showSnapshot(step);
  showLog(step, log);
}

function showSnapshot(step: OwnStep): void {
  const { process } = step;
  const { memory, written } = process;
  const snapshot = snapshotIn(process.node['snapshot'], memory.snapshot);
  if (snapshot === undefined) badField(process, 'snapshot', 'snapshot');
  if (snapshot === memory.snapshot) return;
  const { log } = memory;
  const index = snapshot?.lastIncludedIndex ?? 0;
  // A snapshot older than the previous one is a bug that the checkers will report. It shifts the index of every entry, so the
  // whole log counts as changed.
  const gone = index < log.snapshotIndex ? Infinity : index - log.snapshotIndex;
  if (gone === Infinity) noteChange(step, index + 1, null);
  written.splice(0, gone);
  memory.snapshot = snapshot;
  memory.log = { entries: log.entries.slice(gone), snapshotIndex: index, snapshotTerm: snapshot?.lastIncludedTerm ?? 0 };
}

/** Copies changes in the user's log array to the `RaftNode`. Replacing an entry by an equal one doesn't count as a change. */
function showLog(step: OwnStep, log: unknown[]): void {
  const { process } = step;
  const { written, module, memory } = process;
  const { base, constants } = module;
  const { entries, snapshotIndex } = memory.log;
  const count = log.length - base;
  const most = Math.min(count, written.length);
  let at = 0;
  while (at < most && log[at + base] === written[at]) at += 1;
  if (at === count && at === written.length) return;
  for (; at < count; at += 1) {
    const index = snapshotIndex + at + 1;
    const is = log[at + base];
    const old = entries[at];
    const entry = packed(process, () => entryOf(is, index, constants), `node.log[${at + base}]`);
    if (entry === null) slip({ kind: 'badEntry', index: at + base, value: described(is) }, lineOfField(process, 'log'));
    if (old === undefined || !sameOwnEntry(old, entry)) {
      noteChange(step, index, old?.term ?? null);
      entries[at] = entry;
      written[at] = writtenOf(entry, constants);
    }
    if (is !== written[at]) log[at + base] = written[at];
  }
  if (count < entries.length) noteChange(step, snapshotIndex + count + 1, entries[count]?.term ?? null);
  entries.length = written.length = count;
}

function noteChange(step: OwnStep, from: LogIndex, term: number | null): void {
  const { process } = step;
  if (step.changed === null || from < step.changed.from) step.changed = { from, term };
  if (from >= (process.saved.changedFrom ?? Infinity)) return;
  process.saved = { ...process.saved, changedFrom: from };
  process.memory.durableIndex = Math.min(process.memory.durableIndex, from - 1);
  for (const write of process.memory.writes) write.lastIndex = Math.min(write.lastIndex, from - 1);
}

/** Issues one disk write with all changes to the fields that user code declares persistent. Does nothing if none has changed. */
export function save({ process, persist }: OwnStep): void {
  const { memory, module, saved } = process;
  const { persistent } = module;
  const { log } = memory;
  const currentTerm =
    memory.currentTerm === saved.currentTerm || persistent.includes('currentTerm') ? memory.currentTerm : saved.currentTerm;
  const votedFor = memory.votedFor === saved.votedFor || persistent.includes('votedFor') ? memory.votedFor : saved.votedFor;
  const isHard = currentTerm !== saved.currentTerm || votedFor !== saved.votedFor;
  const keepsLog = persistent.includes('log');
  const snapshot = log.snapshotIndex > saved.snapshotIndex && (keepsLog || persistent.includes('snapshot')) ? memory.snapshot : null;
  const fields = otherFields(process);
  const hasNews = keepsLog && saved.changedFrom !== null;
  if (!isHard && !hasNews && snapshot === null && fields === saved.fields) return;

  const snapshotIndex = snapshot?.lastIncludedIndex ?? saved.snapshotIndex;
  const from = hasNews ? Math.max(saved.changedFrom, saved.snapshotIndex + 1) : Infinity;
  const last = Math.max(snapshotIndex, hasNews ? lastIndex(log) : saved.lastIndex);
  const id = memory.nextWriteId;
  memory.nextWriteId += 1;
  memory.writes.push({ id, lastIndex: last, selfVoteTerm: isHard && votedFor === memory.id ? currentTerm : null });
  const write = {
    id,
    hardState: isHard ? { currentTerm, votedFor } : null,
    truncateFrom: from <= saved.lastIndex ? from : null,
    snapshot,
    append: log.entries.slice(Math.max(from, snapshotIndex + 1) - log.snapshotIndex - 1),
  };
  persist.push(fields === saved.fields || fields === null ? write : { ...write, fields });
  process.saved = { currentTerm, votedFor, lastIndex: last, snapshotIndex, changedFrom: keepsLog ? null : saved.changedFrom, fields };
}

function otherFields(process: OwnProcess): OwnProcess['saved']['fields'] {
  const { module, node, saved } = process;
  let fields: Record<string, unknown> | null = null;
  for (const field of module.persistent) {
    if (!ON_DISK.includes(field) || (field === 'snapshot' && !module.snapshots)) (fields ??= {})[field] = node[field];
  }
  return fields === null ? saved.fields : packed(process, () => pack(fields, module.constants, saved.fields));
}

/** Infers `leaderId` from the messages that the node receives, because user code may give the field another name or omit it. */
function showLeader({ process: { memory }, heard }: OwnStep, isNew: boolean): void {
  const leads = heard?.type === 'AppendEntries' || heard?.type === 'InstallSnapshot';
  if (memory.role === 'leader') memory.leaderId = memory.id;
  else if (leads && heard.term === memory.currentTerm && memory.role !== 'candidate') memory.leaderId = heard.from;
  else if (isNew) memory.leaderId = null;
}

/** Updates a candidate's votes from the replies that it receives, and from the user's `votes` field if there is one. */
function showVotes({ process: { memory, node }, heard }: OwnStep, isNew: boolean): void {
  if (isNew) memory.votes = {};
  if (memory.role === 'follower' || memory.role === 'learner') return;
  const { votes } = node;
  const isAnswer = heard?.type === (memory.role === 'preCandidate' ? 'PreVoteReply' : 'RequestVoteReply');
  if (isAnswer && heard.forTerm >= memory.currentTerm) memory.votes[heard.from] ||= heard.voteGranted;
  if (memory.votedFor === memory.id || memory.role === 'preCandidate') memory.votes[memory.id] = true;
  if (!(votes instanceof Set) && !Array.isArray(votes)) return;
  for (const id of votes as Iterable<NodeId>) if (memory.config.voters.includes(id)) memory.votes[id] = true;
}

function numberFor(table: unknown, peer: NodeId): number | null {
  const value: unknown = table instanceof Map ? table.get(peer) : isRecord(table) ? table[peer] : null;
  return isWhole(value) ? value : null;
}

/** Copies `nextIndex` and `matchIndex` from the user's state, or infers them from the messages if the code names them differently. */
function showProgress({ process, heard, now, sendNow, sendAfterPersist }: OwnStep, isNew: boolean): void {
  const { memory, node, peers } = process;
  if (isNew) memory.progress = {};
  for (const peer of peers) {
    const progress = (memory.progress[peer] ??= firstProgress(memory, now));
    let acked = 0;
    if (heard?.from === peer && 'forTerm' in heard && heard.forTerm === memory.currentTerm) {
      progress.heardAt = now;
      if (heard.type === 'AppendEntriesReply' && heard.success) acked = heard.matchIndex;
      if (heard.type === 'InstallSnapshotReply' && heard.installed) acked = heard.lastIncludedIndex;
    }
    progress.matchIndex = numberFor(node['matchIndex'], peer) ?? Math.max(progress.matchIndex, acked);
    let next = numberFor(node['nextIndex'], peer);
    if (next === null) {
      const sent = [...sendNow, ...sendAfterPersist].findLast(({ to }) => to === peer);
      next = Math.max(progress.matchIndex + 1, sent?.type === 'AppendEntries' ? sent.prevLogIndex + 1 : progress.nextIndex);
    }
    if (next < progress.nextIndex && !isNew) progress.rollbacks += 1;
    progress.nextIndex = next;
  }
}

function firstProgress({ log }: RaftNode, now: LocalMs): Progress {
  const unused = { inflight: [], snapshotIndex: 0, snapshotOffset: 0, ackedRound: 0, recovery: null };
  return { nextIndex: lastIndex(log) + 1, matchIndex: 0, state: 'stream', rollbacks: 0, heardAt: now, sentAgainAt: now, ...unused };
}

/**
 * Matches accepted client commands to the entries appended from index `from` onwards, so that each client gets its reply when its
 * entry is applied.
 */
function placeCommands(process: OwnProcess, from: LogIndex): void {
  const { memory } = process;
  const fresh = memory.log.entries.slice(Math.max(0, from - memory.log.snapshotIndex - 1));
  process.unplaced = process.unplaced.filter(({ request, command }) => {
    const at = fresh.findIndex((entry) => sameCommand(entry.command, command));
    for (const { index, term } of at < 0 ? [] : fresh.splice(at, 1)) memory.proposals.push({ request, index, term });
    return at < 0;
  });
}

/** Executes the queued `apply` and `restore` calls on the state machine, up to log index `upTo`. */
function carryOut(step: OwnStep, upTo: LogIndex): void {
  const { process } = step;
  const { memory, orders } = process;
  let done = 0;
  for (const order of orders) {
    if ('restore' in order) {
      const { dict, sessions } = decodeState(order.restore);
      Object.assign(memory, { dict, sessions });
      process.applied = order.restore.lastIncludedIndex;
      process.changes += 1;
    } else {
      if (!sameCommand(entryAt(memory.log, process.applied + 1)?.command, order.apply))
        passOver(step, Math.min(upTo, memory.commitIndex), order.apply);
      if (process.applied >= upTo) break;
      applyNext(step, order.apply);
    }
    done += 1;
  }
  if (done > 0) process.orders = orders.slice(done);
  const { lastApplied } = process.node;
  passOver(step, Math.min(upTo, isWhole(lastApplied) ? lastApplied : memory.commitIndex));
  memory.lastApplied = isWhole(lastApplied) ? Math.min(lastApplied, upTo) : process.applied;
}

/**
 * Applies the entries that user code may skip because they have no effect: no-ops and retried commands. Stops at an entry whose
 * command is `applied`, the one that the code applies next, since the code evidently hasn't skipped it.
 */
function passOver(step: OwnStep, upTo: LogIndex, applied?: Command): void {
  const { process } = step;
  while (process.applied < upTo) {
    const command = entryAt(process.memory.log, process.applied + 1)?.command;
    if (command === undefined || sameCommand(command, applied) || (command !== null && !isRepeated(process.memory, command))) return;
    applyNext(step, command);
  }
}

function isRepeated({ sessions }: RaftNode, command: Command): boolean {
  if (command === null || !('client' in command)) return false;
  return (command.seq ?? 0) <= (sessions.get(command.client ?? '')?.seq ?? -1);
}

function applyNext(step: OwnStep, command: Command): void {
  const { process } = step;
  const { memory } = process;
  const index = (process.applied += 1);
  if (command !== null) process.changes += 1;
  const applying = { node: memory, rules: paperRules, notes: step.notes };
  const { result, refused } = applyEntry(applying, { index, term: 0, command });
  step.notes = applying.notes;
  if (!memory.proposals.some((proposal) => proposal.index === index)) return;
  for (const { request, term } of memory.proposals.filter((proposal) => proposal.index === index)) {
    if (termAt(memory.log, index) !== term) lose(step, request, index);
    else step.replies.push({ request, status: refused === null ? 'ok' : 'refused', result, reason: refused, leader: memory.leaderId });
  }
  memory.proposals = memory.proposals.filter((proposal) => proposal.index !== index);
}

/** Replies "unknown" to all pending requests, because a leader that steps down can't know whether they will be committed (paper §8). */
function loseRequests(step: OwnStep): void {
  const { process } = step;
  const { memory } = process;
  for (const { request, index } of memory.proposals) lose(step, request, index);
  for (const { request } of process.unplaced) lose(step, request, lastIndex(memory.log) + 1);
  memory.proposals = [];
  if (process.unplaced.length > 0) process.unplaced = [];
}

function lose(step: OwnStep, request: RequestId, index: LogIndex): void {
  const { id: node, leaderId: leader } = step.process.memory;
  addNote(step, note('proposalLost', 'leaderLost', { request, index }));
  step.replies.push({ request, status: 'unknown', result: null, reason: { kind: 'leadLostBeforeApplied', node, index }, leader });
}
