/**
 * Infers the notes (recorded reasons for a node's decisions) that explain a step of user code, by comparing the node's state
 * before and after it. The built-in Raft writes such notes itself, and the page turns them into sentences. A note cites a rule of
 * the paper only if the code followed that rule; otherwise the note is `unlikePaper`.
 */
import type { NodeInput } from '../raft/contract.ts';
import { entryAt, lastIndex, lastTerm, termAt } from '../raft/log.ts';
import type { AppendEntries, AppendEntriesReply, InstallSnapshot, Message, RequestVote, RequestVoteReply } from '../raft/messages.ts';
import { note, type Note, type NoteValuesByKind } from '../raft/notes.ts';
import { paperRules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { UserStepEffectCollector } from './userProcess.ts';

/** The parts of a node's state before a step that are needed to infer its notes. */
interface StateBefore {
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly leaderId: NodeId | null;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly snapshotIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** The term in the node's log at the incoming message's `prevLogIndex` or `lastIncludedIndex`. */
  readonly haveTerm: Term | null;
  /** The vote recorded for the incoming message's sender. `nextIndex` and `matchIndex` refer to that sender too. */
  readonly vote: boolean | undefined;
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
}

/** Records a node's state before a step, so that `inferDecisionNotes` can tell what the step changed and explain the node's decisions. */
export function captureStateBeforeStep(memory: RaftNode, inbound: Message | null): StateBefore {
  const { role, currentTerm, votedFor, leaderId, commitIndex, lastApplied, log } = memory;
  const at = inbound?.type === 'AppendEntries' ? inbound.prevLogIndex : inbound?.type === 'InstallSnapshot' ? inbound.lastIncludedIndex : 0;
  const progress = inbound !== null && role === 'leader' ? memory.progress[inbound.from] : undefined;
  return {
    role,
    currentTerm,
    votedFor,
    leaderId,
    commitIndex,
    lastApplied,
    snapshotIndex: log.snapshotIndex,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    haveTerm: termAt(log, at),
    vote: inbound?.type === 'RequestVoteReply' ? memory.votes[inbound.from] : undefined,
    nextIndex: progress?.nextIndex ?? 0,
    matchIndex: progress?.matchIndex ?? 0,
  };
}

interface NoteContext {
  readonly step: UserStepEffectCollector;
  readonly memory: RaftNode;
  readonly before: StateBefore;
  readonly notes: Note[];
}

/**
 * Infers the decisions (`Note`s) that a user's Raft code made while handling one input, such as why a vote was granted or an
 * entry committed.
 */
export function inferDecisionNotes(step: UserStepEffectCollector, before: StateBefore, input: NodeInput): readonly Note[] {
  const { inbound } = step;
  const { memory } = step.process;
  const notes: Note[] = [];
  const context = { step, memory, before, notes };
  const { role, currentTerm, log } = memory;
  if (inbound !== null) noteMessage(context, inbound);
  if (input.kind === 'persisted') notes.push(note('durable', 'persistsFirst', { lastIndex: memory.durableIndex }));
  // Code that takes a message's term may wrongly keep its old vote for itself.
  if (currentTerm > before.currentTerm && memory.votedFor === memory.id && (inbound === null || role !== 'follower')) {
    notes.push(note('electionStarted', 'startElection', { term: currentTerm, timeoutMs: memory.electionTimeoutMs }));
  } else if (input.kind === 'campaign' && before.role === 'leader')
    notes.push(note('campaignIgnored', 'mayCampaign', { role, voter: true }));
  if (role === 'leader') noteLeaderActions(context, input);
  if (memory.commitIndex > before.commitIndex) noteCommit(context);
  const isOpaque = step.process.module.opaqueMessages === true;
  const installs = installsSnapshot(context);
  if (installs && isOpaque) noteSnapshotInstalled(context, log.snapshotIndex, log.snapshotTerm);
  const from = (installs ? log.snapshotIndex : before.lastApplied) + 1;
  if (step.notes !== null) notes.push(...step.notes);
  if (memory.lastApplied >= from) notes.push(note('applied', 'appliesInOrder', { from, to: memory.lastApplied }));
  if (!installs && log.snapshotIndex > before.snapshotIndex) {
    const bytes = memory.snapshot?.data.length ?? 0;
    notes.push(note('snapshotTaken', 'mayCompact', { from: before.snapshotIndex, to: log.snapshotIndex, term: log.snapshotTerm, bytes }));
  }
  return notes;
}

/** Returns whether the node's new snapshot is a leader's. It may instead store one of its own, which it was offered earlier. */
function installsSnapshot({ step: { inbound, restored, process }, memory: { log }, before }: NoteContext): boolean {
  if (log.snapshotIndex === before.snapshotIndex) return false;
  if (process.module.opaqueMessages === true) return restored;
  return (
    inbound?.type === 'InstallSnapshot' &&
    (restored || log.snapshotIndex === inbound.lastIncludedIndex || log.snapshotIndex > before.lastApplied)
  );
}

const quorumOf = ({ config }: RaftNode): number => paperRules.quorumSize(config.voters.length);
const countVotes = ({ votes }: RaftNode): number => Object.values(votes).filter(Boolean).length;

function findSentMessage<Type extends Message['type']>(
  { sendNow, sendAfterPersist }: UserStepEffectCollector,
  type: Type,
): Extract<Message, { type: Type }> | undefined {
  const is = (message: Message): message is Extract<Message, { type: Type }> => message.type === type;
  return sendAfterPersist.find(is) ?? sendNow.find(is);
}

function noteMessage(context: NoteContext, inbound: Message): void {
  const { memory, before, notes } = context;
  const { currentTerm, leaderId } = memory;
  const tookTerm = inbound.term > before.currentTerm && currentTerm === inbound.term;
  if (memory.role === 'follower' && (tookTerm || (before.role === 'candidate' && leaderId === inbound.from))) {
    notes.push(
      note('steppedDown', tookTerm ? 'stepsDown' : 'recognisesLeader', {
        from: before.role,
        currentTerm: before.currentTerm,
        messageTerm: inbound.term,
      }),
    );
  }
  if (leaderId === inbound.from && (tookTerm || before.leaderId !== leaderId)) {
    notes.push(note('leaderKnown', 'recognisesLeader', { leader: leaderId, term: currentTerm }));
  }
  if (inbound.type === 'RequestVote') noteVoteRequest(context, inbound);
  else if (inbound.type === 'RequestVoteReply') noteVoteReply(context, inbound);
  else if (inbound.type === 'AppendEntries') noteAppendEntries(context, inbound);
  else if (inbound.type === 'InstallSnapshot') noteInstallSnapshot(context, inbound);
  else if (inbound.type === 'AppendEntriesReply' || inbound.type === 'InstallSnapshotReply') {
    noteReplicationReply(context, inbound.from, inbound.type === 'AppendEntriesReply' ? inbound : null);
  }
}

function noteVoteRequest(context: NoteContext, inbound: RequestVote): void {
  const { step, memory, before, notes } = context;
  const reply = findSentMessage(step, 'RequestVoteReply');
  // A node that knows a leader may ignore the request (paper §6).
  if (reply === undefined)
    return inbound.term < before.currentTerm || before.leaderId !== null ? undefined : noteDeviation(context, 'ignores', 'mayVoteFor');
  const values = {
    candidate: inbound.from,
    messageTerm: inbound.term,
    currentTerm: memory.currentTerm,
    votedFor: inbound.term > before.currentTerm ? null : before.votedFor,
    candidateLastTerm: inbound.lastLogTerm,
    candidateLastIndex: inbound.lastLogIndex,
    lastLogTerm: before.lastTerm,
    lastLogIndex: before.lastIndex,
  };
  let rejectingRule: Note['rule'] | null = null;
  if (inbound.term < before.currentTerm) rejectingRule = 'isStale';
  else if (!paperRules.mayVoteFor(values.votedFor, inbound.from)) rejectingRule = 'mayVoteFor';
  else if (!paperRules.logIsUpToDate(inbound.lastLogTerm, inbound.lastLogIndex, before.lastTerm, before.lastIndex))
    rejectingRule = 'logIsUpToDate';
  const rule = rejectingRule ?? (reply.voteGranted ? 'logIsUpToDate' : ruleBehindRefusal(memory, inbound));
  if (reply.voteGranted !== (rejectingRule === null)) noteDeviation(context, reply.voteGranted ? 'votes' : 'refusesVote', rule);
  else notes.push(note(reply.voteGranted ? 'voteGranted' : 'voteRefused', rule, values));
}

/** Returns the first rule that a node's state doesn't meet after it has refused a vote that Figure 2 grants. */
function ruleBehindRefusal({ currentTerm, votedFor }: RaftNode, { term, from }: RequestVote): Note['rule'] {
  if (currentTerm < term) return 'stepsDown';
  if (votedFor === null) return 'logIsUpToDate';
  return votedFor === from ? 'mayVoteFor' : 'voteAfterTermChange';
}

function noteDeviation({ step, notes }: NoteContext, did: NoteValuesByKind['unlikePaper']['did'], rule: Note['rule']): void {
  // Opaque messages hide the votes and acknowledgements that would justify the step.
  if (step.process.module.opaqueMessages === true) return;
  notes.push(note('unlikePaper', rule, { did, peer: step.inbound?.from ?? null }));
}

function noteVoteReply({ memory, before, notes }: NoteContext, { from, forTerm, voteGranted }: RequestVoteReply): void {
  const { role, currentTerm } = memory;
  if (currentTerm !== before.currentTerm) return;
  if (before.role === 'candidate' && memory.votes[from] !== before.vote) {
    notes.push(
      note('voteCounted', 'countsVote', { voter: from, granted: voteGranted, votes: countVotes(memory), needed: quorumOf(memory) }),
    );
  } else if (role === before.role) {
    const why = forTerm !== currentTerm ? 'earlierTerm' : role === 'candidate' ? 'saidBefore' : 'notWaiting';
    notes.push(note('replyIgnored', 'countsVote', { peer: from, askedTerm: forTerm, currentTerm, role, why }));
  }
}

function noteAppendEntries(context: NoteContext, inbound: AppendEntries): void {
  const { step, memory, before, notes } = context;
  const { from: leader, term: messageTerm, prevLogIndex, prevLogTerm, entries } = inbound;
  const { haveTerm, lastIndex: lastLogIndex } = before;
  const { logChange } = step;
  const reply = findSentMessage(step, 'AppendEntriesReply');
  const isCompacted = prevLogIndex < before.snapshotIndex;
  const rejectingRule = messageTerm < before.currentTerm ? 'isStale' : haveTerm === prevLogTerm ? null : 'matchesPrevious';
  if (reply?.success === false) {
    const values = { leader, messageTerm, currentTerm: memory.currentTerm, prevLogIndex, prevLogTerm, haveTerm, lastLogIndex };
    // The paper leaves open how to treat entries that precede the snapshot.
    if (rejectingRule === null) noteDeviation(context, 'refuses', 'matchesPrevious');
    else if (!isCompacted || rejectingRule === 'isStale') notes.push(note('appendRefused', rejectingRule, values));
    return;
  }
  if (reply === undefined && logChange === null) {
    if (rejectingRule === null && !step.timerReset) noteDeviation(context, 'ignores', 'matchesPrevious');
    return;
  }
  if (rejectingRule === 'isStale' || (rejectingRule !== null && !isCompacted)) return noteDeviation(context, 'accepts', rejectingRule);
  const to = prevLogIndex + entries.length;
  const from = Math.min(logChange?.from ?? Infinity, to + 1);
  if (logChange !== null && logChange.term !== null) {
    const newTerm = entries[logChange.from - prevLogIndex - 1]?.term ?? logChange.term;
    if (newTerm === logChange.term) noteDeviation(context, 'deletes', 'truncationPoint');
    else if (lastIndex(memory.log) <= to)
      notes.push(note('truncated', 'truncationPoint', { from, to: lastLogIndex, haveTerm: logChange.term, newTerm }));
  }
  if (entries.length === 0) {
    if (step.timerReset) notes.push(note('heartbeatAccepted', 'resetsElectionTimer', { leader, term: messageTerm }));
  } else if (to < memory.log.snapshotIndex || termAt(memory.log, to) === entries.at(-1)?.term) {
    notes.push(note('appended', 'matchesPrevious', { from, to, already: from - prevLogIndex - 1 }));
  }
}

function noteSnapshotInstalled({ memory, before, notes }: NoteContext, lastIncludedIndex: LogIndex, lastIncludedTerm: Term): void {
  const kept = memory.log.entries.length;
  const dropped = Math.max(0, before.lastIndex - lastIncludedIndex - kept);
  notes.push(note('snapshotInstalled', 'keepsTail', { lastIncludedIndex, lastIncludedTerm, haveTerm: before.haveTerm, kept, dropped }));
}

function noteInstallSnapshot(context: NoteContext, { lastIncludedIndex, lastIncludedTerm, done }: InstallSnapshot): void {
  const { memory, notes } = context;
  const { commitIndex } = memory;
  if (installsSnapshot(context)) noteSnapshotInstalled(context, lastIncludedIndex, lastIncludedTerm);
  else if (done && lastIncludedIndex <= commitIndex)
    notes.push(note('snapshotStale', 'installsSnapshot', { lastIncludedIndex, commitIndex }));
}

function noteReplicationReply({ memory, before, notes }: NoteContext, peer: NodeId, inbound: AppendEntriesReply | null): void {
  const progress = memory.progress[peer];
  if (progress === undefined) return;
  const { matchIndex, nextIndex, rollbacks } = progress;
  if (matchIndex > before.matchIndex) notes.push(note('matchAdvanced', 'matchAfterAck', { peer, from: before.matchIndex, to: matchIndex }));
  else if (inbound?.success === false && nextIndex < before.nextIndex) {
    // There is no way to tell whether the code used a hint in the rejection, so the note names none.
    notes.push(
      note('rolledBack', 'backtrack', { peer, from: before.nextIndex, to: nextIndex, conflictTerm: null, conflictIndex: 0, rollbacks }),
    );
  }
}

function noteLeaderActions(context: NoteContext, input: NodeInput): void {
  const { step, memory, before, notes } = context;
  const { currentTerm: term, log } = memory;
  if (before.role !== 'leader') {
    const [votes, needed] = [countVotes(memory), quorumOf(memory)];
    // Code may wait for more votes than it needs. The note reports just the majority.
    if (votes >= needed) notes.push(note('becameLeader', 'quorumSize', { term, votes: needed, needed }));
    else noteDeviation(context, 'leads', 'quorumSize');
  }
  for (let index = before.lastIndex + 1; index <= lastIndex(log); index += 1) {
    const entry = entryAt(log, index);
    const request = 'request' in input && entry?.command !== null ? input.request : null;
    notes.push(
      note('proposed', entry?.command === null ? 'noOpOnElection' : 'leaderAppends', { index, term: entry?.term ?? term, request }),
    );
  }
  const sent = step.sendNow.length === 0 ? step.sendAfterPersist : [...step.sendNow, ...step.sendAfterPersist];
  if (sent.length > 0 && (input.kind === 'timer' || input.kind === 'heartbeat' || before.role !== 'leader')) {
    notes.push(note('heartbeatSent', 'sendsHeartbeats', { term, peers: new Set(sent.map(({ to }) => to)).size }));
  }
}

function noteCommit(context: NoteContext): void {
  const { step, memory, before, notes } = context;
  const { commitIndex: to, progress, log, currentTerm } = memory;
  const from = before.commitIndex;
  const { inbound } = step;
  if (memory.role === 'leader') {
    const copies = 1 + Object.values(progress).filter(({ matchIndex }) => matchIndex >= to).length;
    const needed = quorumOf(memory);
    if (copies < needed || termAt(log, to) !== currentTerm) noteDeviation(context, 'commits', copies < needed ? 'quorumSize' : 'mayCommit');
    else notes.push(note('commitAdvanced', 'mayCommit', { from, to, copies, needed, leaderCommit: null, proven: null }));
  } else if (inbound?.type === 'AppendEntries') {
    const { leaderCommit, prevLogIndex, entries } = inbound;
    const proven = prevLogIndex + entries.length;
    if (to > Math.min(leaderCommit, proven)) noteDeviation(context, 'commits', 'followerCommit');
    else notes.push(note('commitAdvanced', 'followerCommit', { from, to, copies: null, needed: null, leaderCommit, proven }));
  }
}
