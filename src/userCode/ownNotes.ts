/**
 * Infers the notes that explain a step of user code, by comparing the node's state before and after it. The built-in core writes
 * such notes itself, and the page turns them into sentences. A note cites a rule of the paper only if the code followed that
 * rule; otherwise the note is `unlikePaper`.
 */
import type { NodeInput } from '../raft/contract.ts';
import { entryAt, lastIndex, lastTerm, termAt } from '../raft/log.ts';
import type { AppendEntries, AppendEntriesReply, InstallSnapshot, Message, RequestVote, RequestVoteReply } from '../raft/messages.ts';
import { note, type Note, type NoteValues } from '../raft/notes.ts';
import { paperRules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { OwnStep } from './ownProcess.ts';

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

/** Records a node's state before a step, so that `inferNotes` can tell what the step changed. */
export function stateBefore(memory: RaftNode, heard: Message | null): StateBefore {
  const { role, currentTerm, votedFor, leaderId, commitIndex, lastApplied, log } = memory;
  const at = heard?.type === 'AppendEntries' ? heard.prevLogIndex : heard?.type === 'InstallSnapshot' ? heard.lastIncludedIndex : 0;
  const progress = heard !== null && role === 'leader' ? memory.progress[heard.from] : undefined;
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
    vote: heard?.type === 'RequestVoteReply' ? memory.votes[heard.from] : undefined,
    nextIndex: progress?.nextIndex ?? 0,
    matchIndex: progress?.matchIndex ?? 0,
  };
}

interface Telling {
  readonly step: OwnStep;
  readonly memory: RaftNode;
  readonly before: StateBefore;
  readonly notes: Note[];
}

/** Returns the notes that explain a finished step of user code, such as why a vote was granted or an entry committed. */
export function notesOf(step: OwnStep, before: StateBefore, input: NodeInput): readonly Note[] {
  const { heard } = step;
  const { memory } = step.process;
  const notes: Note[] = [];
  const telling = { step, memory, before, notes };
  const { role, currentTerm, log } = memory;
  if (heard !== null) tellHeard(telling, heard);
  if (input.kind === 'persisted') notes.push(note('durable', 'persistsFirst', { lastIndex: memory.durableIndex }));
  if (currentTerm > before.currentTerm && memory.votedFor === memory.id) {
    notes.push(note('electionStarted', 'startElection', { term: currentTerm, timeoutMs: memory.electionTimeoutMs }));
  } else if (input.kind === 'campaign' && before.role === 'leader')
    notes.push(note('campaignIgnored', 'mayCampaign', { role, voter: true }));
  if (role === 'leader') tellLeading(telling, input);
  if (memory.commitIndex > before.commitIndex) tellCommit(telling);
  const installs = heard?.type === 'InstallSnapshot' && log.snapshotIndex !== before.snapshotIndex;
  const from = (installs ? log.snapshotIndex : before.lastApplied) + 1;
  if (step.notes !== null) notes.push(...step.notes);
  if (memory.lastApplied >= from) notes.push(note('applied', 'appliesInOrder', { from, to: memory.lastApplied }));
  if (!installs && log.snapshotIndex > before.snapshotIndex) {
    const bytes = memory.snapshot?.data.length ?? 0;
    notes.push(note('snapshotTaken', 'mayCompact', { from: before.snapshotIndex, to: log.snapshotIndex, term: log.snapshotTerm, bytes }));
  }
  return notes;
}

const neededOf = ({ config }: RaftNode): number => paperRules.quorumSize(config.voters.length);
const votesOf = ({ votes }: RaftNode): number => Object.values(votes).filter(Boolean).length;

function answerOf<Type extends Message['type']>(
  { sendNow, sendAfterPersist }: OwnStep,
  type: Type,
): Extract<Message, { type: Type }> | undefined {
  const is = (message: Message): message is Extract<Message, { type: Type }> => message.type === type;
  return sendAfterPersist.find(is) ?? sendNow.find(is);
}

function tellHeard(telling: Telling, heard: Message): void {
  const { memory, before, notes } = telling;
  const { currentTerm, leaderId } = memory;
  const tookTerm = heard.term > before.currentTerm && currentTerm === heard.term;
  if (memory.role === 'follower' && (tookTerm || (before.role === 'candidate' && leaderId === heard.from))) {
    notes.push(
      note('steppedDown', tookTerm ? 'stepsDown' : 'recognisesLeader', {
        from: before.role,
        currentTerm: before.currentTerm,
        messageTerm: heard.term,
      }),
    );
  }
  if (leaderId === heard.from && (tookTerm || before.leaderId !== leaderId)) {
    notes.push(note('leaderKnown', 'recognisesLeader', { leader: leaderId, term: currentTerm }));
  }
  if (heard.type === 'RequestVote') tellVote(telling, heard);
  else if (heard.type === 'RequestVoteReply') tellCount(telling, heard);
  else if (heard.type === 'AppendEntries') tellAppend(telling, heard);
  else if (heard.type === 'InstallSnapshot') tellInstall(telling, heard);
  else if (heard.type === 'AppendEntriesReply' || heard.type === 'InstallSnapshotReply') {
    tellAnswer(telling, heard.from, heard.type === 'AppendEntriesReply' ? heard : null);
  }
}

function tellVote(telling: Telling, heard: RequestVote): void {
  const { step, memory, before, notes } = telling;
  const answer = answerOf(step, 'RequestVoteReply');
  // A node that knows a leader may ignore the request (paper §6).
  if (answer === undefined)
    return heard.term < before.currentTerm || before.leaderId !== null ? undefined : unlike(telling, 'ignores', 'mayVoteFor');
  const values = {
    candidate: heard.from,
    messageTerm: heard.term,
    currentTerm: memory.currentTerm,
    votedFor: heard.term > before.currentTerm ? null : before.votedFor,
    candidateLastTerm: heard.lastLogTerm,
    candidateLastIndex: heard.lastLogIndex,
    lastLogTerm: before.lastTerm,
    lastLogIndex: before.lastIndex,
  };
  let against: Note['rule'] | null = null;
  if (heard.term < before.currentTerm) against = 'isStale';
  else if (!paperRules.mayVoteFor(values.votedFor, heard.from)) against = 'mayVoteFor';
  else if (!paperRules.logIsUpToDate(heard.lastLogTerm, heard.lastLogIndex, before.lastTerm, before.lastIndex)) against = 'logIsUpToDate';
  const rule = against ?? 'logIsUpToDate';
  if (answer.voteGranted !== (against === null)) unlike(telling, answer.voteGranted ? 'votes' : 'refusesVote', rule);
  else notes.push(note(answer.voteGranted ? 'voteGranted' : 'voteRefused', rule, values));
}

function unlike({ step, notes }: Telling, did: NoteValues['unlikePaper']['did'], rule: Note['rule']): void {
  notes.push(note('unlikePaper', rule, { did, peer: step.heard?.from ?? null }));
}

function tellCount({ memory, before, notes }: Telling, { from, forTerm, voteGranted }: RequestVoteReply): void {
  const { role, currentTerm } = memory;
  if (currentTerm !== before.currentTerm) return;
  if (before.role === 'candidate' && memory.votes[from] !== before.vote) {
    notes.push(note('voteCounted', 'countsVote', { voter: from, granted: voteGranted, votes: votesOf(memory), needed: neededOf(memory) }));
  } else if (role === before.role) {
    const why = forTerm !== currentTerm ? 'earlierTerm' : role === 'candidate' ? 'saidBefore' : 'notWaiting';
    notes.push(note('replyIgnored', 'countsVote', { peer: from, askedTerm: forTerm, currentTerm, role, why }));
  }
}

function tellAppend(telling: Telling, heard: AppendEntries): void {
  const { step, memory, before, notes } = telling;
  const { from: leader, term: messageTerm, prevLogIndex, prevLogTerm, entries } = heard;
  const { haveTerm, lastIndex: lastLogIndex } = before;
  const { changed } = step;
  const answer = answerOf(step, 'AppendEntriesReply');
  const isCompacted = prevLogIndex < before.snapshotIndex;
  const against = messageTerm < before.currentTerm ? 'isStale' : haveTerm === prevLogTerm ? null : 'matchesPrevious';
  if (answer?.success === false) {
    const values = { leader, messageTerm, currentTerm: memory.currentTerm, prevLogIndex, prevLogTerm, haveTerm, lastLogIndex };
    // The paper leaves open how to treat entries that precede the snapshot.
    if (against === null) unlike(telling, 'refuses', 'matchesPrevious');
    else if (!isCompacted || against === 'isStale') notes.push(note('appendRefused', against, values));
    return;
  }
  if (answer === undefined && changed === null) {
    if (against === null && !step.timerReset) unlike(telling, 'ignores', 'matchesPrevious');
    return;
  }
  if (against === 'isStale' || (against !== null && !isCompacted)) return unlike(telling, 'accepts', against);
  const to = prevLogIndex + entries.length;
  const from = Math.min(changed?.from ?? Infinity, to + 1);
  if (changed !== null && changed.term !== null) {
    const newTerm = entries[changed.from - prevLogIndex - 1]?.term ?? changed.term;
    if (newTerm === changed.term) unlike(telling, 'deletes', 'truncationPoint');
    else if (lastIndex(memory.log) <= to)
      notes.push(note('truncated', 'truncationPoint', { from, to: lastLogIndex, haveTerm: changed.term, newTerm }));
  }
  if (entries.length === 0) {
    if (step.timerReset) notes.push(note('heartbeatAccepted', 'resetsElectionTimer', { leader, term: messageTerm }));
  } else if (to < memory.log.snapshotIndex || termAt(memory.log, to) === entries.at(-1)?.term) {
    notes.push(note('appended', 'matchesPrevious', { from, to, already: from - prevLogIndex - 1 }));
  }
}

function tellInstall({ memory, before, notes }: Telling, { lastIncludedIndex, lastIncludedTerm, done }: InstallSnapshot): void {
  const { log, commitIndex } = memory;
  if (log.snapshotIndex !== before.snapshotIndex) {
    const kept = log.entries.length;
    const dropped = Math.max(0, before.lastIndex - lastIncludedIndex - kept);
    notes.push(note('snapshotInstalled', 'keepsTail', { lastIncludedIndex, lastIncludedTerm, haveTerm: before.haveTerm, kept, dropped }));
  } else if (done && lastIncludedIndex <= commitIndex)
    notes.push(note('snapshotStale', 'installsSnapshot', { lastIncludedIndex, commitIndex }));
}

function tellAnswer({ memory, before, notes }: Telling, peer: NodeId, heard: AppendEntriesReply | null): void {
  const progress = memory.progress[peer];
  if (progress === undefined) return;
  const { matchIndex, nextIndex, rollbacks } = progress;
  if (matchIndex > before.matchIndex) notes.push(note('matchAdvanced', 'matchAfterAck', { peer, from: before.matchIndex, to: matchIndex }));
  else if (heard?.success === false && nextIndex < before.nextIndex) {
    // There is no way to tell whether the code used a hint in the rejection, so the note names none.
    notes.push(
      note('rolledBack', 'backtrack', { peer, from: before.nextIndex, to: nextIndex, conflictTerm: null, conflictIndex: 0, rollbacks }),
    );
  }
}

function tellLeading(telling: Telling, input: NodeInput): void {
  const { step, memory, before, notes } = telling;
  const { currentTerm: term, log } = memory;
  if (before.role !== 'leader') {
    const [votes, needed] = [votesOf(memory), neededOf(memory)];
    // Code may wait for more votes than it needs. The note reports just the majority.
    if (votes >= needed) notes.push(note('becameLeader', 'quorumSize', { term, votes: needed, needed }));
    else unlike(telling, 'leads', 'quorumSize');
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

function tellCommit(telling: Telling): void {
  const { step, memory, before, notes } = telling;
  const { commitIndex: to, progress, log, currentTerm } = memory;
  const from = before.commitIndex;
  const { heard } = step;
  if (memory.role === 'leader') {
    const copies = 1 + Object.values(progress).filter(({ matchIndex }) => matchIndex >= to).length;
    const needed = neededOf(memory);
    if (copies < needed || termAt(log, to) !== currentTerm) unlike(telling, 'commits', copies < needed ? 'quorumSize' : 'mayCommit');
    else notes.push(note('commitAdvanced', 'mayCommit', { from, to, copies, needed, leaderCommit: null, proven: null }));
  } else if (heard?.type === 'AppendEntries') {
    const { leaderCommit, prevLogIndex, entries } = heard;
    const proven = prevLogIndex + entries.length;
    if (to > Math.min(leaderCommit, proven)) unlike(telling, 'commits', 'followerCommit');
    else notes.push(note('commitAdvanced', 'followerCommit', { from, to, copies: null, needed: null, leaderCommit, proven }));
  }
}
