/**
 * Verifies the reasons recorded in an event (`Note`s) against the node's state right after the event, with one check per kind of
 * reason.
 */
import { isSameJson } from '../../../base/sameJson.ts';
import type { Message, MessageType } from '../../../raft/messages.ts';
import type { Note, NoteKind, NoteValuesByKind } from '../../../raft/notes.ts';
import type { RaftNode } from '../../../raft/state.ts';
import type { LogIndex, NodeId, RequestId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { TruthByClaim } from './claims.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';

/** An event and the state of its node right after it. */
interface StateAfterEvent {
  readonly now: SimulationGroundTruth;
  readonly event: TraceEvent;
  readonly id: NodeId;
  readonly node: RaftNode;
}

type NoteChecks = { readonly [K in NoteKind]: (values: NoteValuesByKind[K], after: StateAfterEvent) => boolean };

/** Checks whether the event also has a note of one of these kinds. A later action in an event can undo an earlier one. */
const alsoHasNote = ({ event }: StateAfterEvent, ...kinds: NoteKind[]): boolean => event.notes.some(({ what }) => kinds.includes(what));

const receivedMessage = <T extends MessageType>({ event }: StateAfterEvent, type: T): Extract<Message, { type: T }> | null =>
  event.message?.message.type === type ? (event.message.message as Extract<Message, { type: T }>) : null;

/** Checks whether the node's log ends at this index and term. */
const logEndsAt = ({ now, id }: StateAfterEvent, last: LogIndex, term: Term): boolean =>
  now.last(id) === last && (now.termAt(id, last) ?? 0) === term;

const grantedVotes = ({ node }: StateAfterEvent): number =>
  [...new Set([...node.config.voters, ...node.config.votersOutgoing])].filter((id) => node.votes[id] === true).length;

const answered = ({ event }: StateAfterEvent, request: RequestId): boolean => event.replies.some((reply) => reply.request === request);

/** Checks the last index and term that a vote note reports for both the candidate's and the voter's log. */
function reportsBothLogs(after: StateAfterEvent, values: NoteValuesByKind['voteGranted'] | NoteValuesByKind['preVoteGranted']): boolean {
  const asked = receivedMessage(after, 'RequestVote') ?? receivedMessage(after, 'PreVote');
  return (
    asked !== null &&
    asked.from === values.candidate &&
    asked.lastLogIndex === values.candidateLastIndex &&
    asked.lastLogTerm === values.candidateLastTerm &&
    logEndsAt(after, values.lastLogIndex, values.lastLogTerm)
  );
}

const noteChecks: NoteChecks = {
  electionStarted: ({ term }, after) =>
    after.node.currentTerm === term &&
    after.node.votedFor === after.id &&
    (after.node.role === 'candidate' || alsoHasNote(after, 'becameLeader')),
  campaignIgnored: ({ role }, { node }) => node.role === role,
  becameLeader: ({ term, votes, needed }, after) =>
    after.node.role === 'leader' && after.node.currentTerm === term && grantedVotes(after) === votes && votes >= needed,
  steppedDown: ({ currentTerm, messageTerm }, after) =>
    after.node.role !== 'leader' &&
    after.node.currentTerm >= messageTerm &&
    messageTerm >= currentTerm &&
    (after.node.role !== 'candidate' || alsoHasNote(after, 'electionStarted')),
  voteVoid: ({ votedIn, votedFor }, { node }) => node.currentTerm > votedIn || node.votedFor !== votedFor,
  leaderKnown: ({ leader, term }, { node }) => node.leaderId === leader && node.currentTerm === term,
  voteGranted: (values, after) =>
    after.node.votedFor === values.candidate && after.node.currentTerm === values.messageTerm && reportsBothLogs(after, values),
  voteRefused: (values, after) =>
    (after.node.votedFor !== values.candidate || values.messageTerm < after.node.currentTerm) &&
    after.node.currentTerm === values.currentTerm &&
    reportsBothLogs(after, values),
  voteCounted: ({ voter, granted, votes, needed }, after) =>
    (after.node.votes[voter] === granted || after.node.ownVoteAt !== null) &&
    grantedVotes(after) === votes &&
    (after.node.role === 'leader' || votes < needed || after.node.config.votersOutgoing.length > 0),
  replyIgnored: ({ currentTerm, role }, { node }) => node.currentTerm === currentTerm && node.role === role,
  heartbeatSent: ({ term, peers }, after) => {
    const { node, event, now, id } = after;
    // The messages of user code leave once its pending writes are complete.
    const waiting = node.own ? now.slot(id).writes.flatMap(({ gated }) => gated) : [];
    const to = new Set(
      [...event.sent.map(({ message }) => message), ...waiting].flatMap((message) =>
        message.type === 'AppendEntries' || message.type === 'InstallSnapshot' ? [message.to] : [],
      ),
    );
    return node.currentTerm === term && to.size === peers && (node.role === 'leader' || alsoHasNote(after, 'quorumLost', 'steppedDown'));
  },
  heartbeatAccepted: ({ leader, term }, { node }) => node.leaderId === leader && node.currentTerm === term,
  appendRefused: ({ messageTerm, currentTerm, prevLogIndex, haveTerm, lastLogIndex }, { now, id, node }) =>
    node.currentTerm === currentTerm &&
    now.last(id) === lastLogIndex &&
    (messageTerm < currentTerm || (haveTerm === null ? lastLogIndex < prevLogIndex : now.termAt(id, prevLogIndex) === haveTerm)),
  truncated: ({ from, haveTerm, newTerm }, { now, id }) =>
    haveTerm === newTerm ? now.simulation.setup.cluster.bugs.length > 0 : now.termAt(id, from) === newTerm,
  appended: ({ from, to, already }, after) => {
    const { entries = [], prevLogIndex = 0 } = receivedMessage(after, 'AppendEntries') ?? {};
    return (
      prevLogIndex + entries.length === to &&
      already === entries.filter(({ index }) => index < from).length &&
      entries.every(({ index, term }) => after.now.has(after.id, index, term))
    );
  },
  ackedLess: ({ acked, lastLogIndex }, { now, id }) => acked < lastLogIndex && now.last(id) === lastLogIndex,
  proposed: ({ index, term }, { now, id, node }) => node.role === 'leader' && node.currentTerm === term && now.has(id, index, term),
  proposalRefused: ({ leader, role }, { node }) => node.leaderId === leader && node.role === role,
  proposalLost: (_, { node }) => node.role !== 'leader',
  durable: ({ lastIndex }, { node, now, id }) =>
    node.durableIndex === lastIndex && now.hasOnDisk(id, lastIndex, now.termAt(id, lastIndex) ?? now.committed(lastIndex)?.term ?? null),
  matchAdvanced: ({ peer, from, to }, after) =>
    (from < to || hasBug(after.now, 'believes-every-ack')) &&
    (after.node.progress[peer]?.matchIndex === to || after.node.role !== 'leader'),
  ackStale: ({ peer, matchIndex }, { node }) => node.progress[peer]?.matchIndex === matchIndex,
  rolledBack: ({ peer, from, to, rollbacks }, { node }) =>
    from > to && node.progress[peer]?.nextIndex === to && node.progress[peer]?.rollbacks === rollbacks,
  sentAgain: ({ peer, to }, { node, event, ...after }) =>
    (node.progress[peer]?.matchIndex === to - 1 || alsoHasNote({ node, event, ...after }, 'quorumLost', 'steppedDown', 'changeDone')) &&
    event.sent.some(({ message }) => message.to === peer),
  commitAdvanced: ({ from, to, copies, needed, leaderCommit, proven }, { node, now }) =>
    from < to &&
    node.commitIndex >= to &&
    (copies === null || needed === null
      ? to === Math.min(leaderCommit ?? 0, proven ?? 0) || hasBug(now, 'commits-own-last-index')
      : copies >= needed),
  commitHeld: ({ index, entryTerm, currentTerm }, { now, id, node }) =>
    node.commitIndex < index && now.termAt(id, index) === entryTerm && node.currentTerm === currentTerm && entryTerm < currentTerm,
  applied: ({ from, to }, { node }) => from <= to && node.lastApplied >= to,
  requestRefused: ({ request, leader, role }, after) =>
    answered(after, request) && after.node.leaderId === leader && (after.node.role === role || alsoHasNote(after, 'steppedDown')),
  requestLost: ({ request }, after) => answered(after, request) && (after.node.role !== 'leader' || alsoHasNote(after, 'becameLeader')),

  preVoteStarted: ({ term, proposedTerm }, after) =>
    proposedTerm === term + 1 &&
    (alsoHasNote(after, 'electionStarted') || (after.node.role === 'preCandidate' && after.node.currentTerm === term)),
  preVoteGranted: (values, after) => after.node.currentTerm === values.currentTerm && reportsBothLogs(after, values),
  preVoteRefused: (values, after) => after.node.currentTerm === values.currentTerm && reportsBothLogs(after, values),
  preVoteDropped: ({ proposedTerm, currentTerm }, { node, event }) =>
    (proposedTerm <= currentTerm || node.role === 'candidate' || node.role === 'preCandidate') &&
    node.currentTerm === currentTerm &&
    event.sent.length === 0,
  preVoteCounted: ({ voter, granted, votes, needed }, after) =>
    alsoHasNote(after, 'electionStarted') ||
    (after.node.votes[voter] === granted &&
      grantedVotes(after) === votes &&
      (votes < needed || after.node.config.votersOutgoing.length > 0)),
  voteIgnored: ({ candidate, currentTerm, leader, heardMsAgo, leastTimeoutMs }, { node, event }) =>
    node.currentTerm === currentTerm &&
    node.leaderId === leader &&
    (heardMsAgo < leastTimeoutMs || node.options.hashicorpTimers) &&
    event.sent.every(({ message }) => message.to !== candidate),
  contactChecked: ({ heardMsAgo, leastTimeoutMs }, { node }) => node.options.hashicorpTimers && heardMsAgo < leastTimeoutMs,
  answeredAheadOfDisk: ({ acked }, { node }) => node.writes.length > 0 && acked <= node.durableIndex,
  unlikePaper: (_, { node }) => node.own !== undefined,
  ownVoteWaits: ({ term }, { node }) => node.role === 'candidate' && node.currentTerm === term && node.ownVoteAt !== null,
  quorumLost: ({ term, heard: voters, needed }, { node }) =>
    node.role !== 'leader' && node.currentTerm === term && (voters < needed || node.config.votersOutgoing.length > 0),

  transferStarted: ({ target, matchIndex, lastLogIndex }, after) =>
    after.node.transfer?.target === target &&
    after.now.last(after.id) === lastLogIndex &&
    after.node.progress[target]?.matchIndex === matchIndex,
  // The reply that completes the target's log can also commit the leader's removal, which clears its `progress`.
  timeoutNowSent: ({ target, term }, after) =>
    after.node.currentTerm === term &&
    (after.node.role === 'leader' ? after.node.progress[target] : receivedMessage(after, 'AppendEntriesReply'))?.matchIndex ===
      after.now.last(after.id),
  timeoutNowTaken: (_, after) => after.node.role === 'candidate' || alsoHasNote(after, 'becameLeader'),
  timeoutNowIgnored: ({ role, messageTerm, currentTerm }, { node }) =>
    node.role === role && node.currentTerm === currentTerm && messageTerm <= currentTerm,
  transferDone: ({ target, term }, { node }) => node.leaderId === target && node.currentTerm === term && node.transfer === null,
  transferGivenUp: (_, { node }) => node.role === 'leader' && node.transfer === null,
  transferTargetLeft: ({ target }, { node }) => node.transfer === null && !node.config.voters.includes(target),
  changeRests: ({ target }, { node }) =>
    node.transfer?.target === target && (node.change !== null || node.config.votersOutgoing.length > 0),

  snapshotTaken: ({ from, to, bytes }, { node }) => from < to && node.log.snapshotIndex === to && node.snapshot?.data.length === bytes,
  compactRefused: ({ upTo, lastApplied, snapshotIndex, noConfig }, { node }) =>
    node.lastApplied === lastApplied &&
    node.log.snapshotIndex === snapshotIndex &&
    (noConfig ? node.bootConfig.voters.length === 0 : upTo > lastApplied || upTo <= snapshotIndex),
  logKept: ({ peer, from, lastApplied }, { node }) =>
    from <= lastApplied && node.log.snapshotIndex < from && (node.progress[peer]?.matchIndex ?? Infinity) < from,
  logReleased: ({ peer, silentMs, timeoutMs, backlog, backlogLimit }, { node }) =>
    node.progress[peer]?.recovery === null && (silentMs >= timeoutMs || backlog > (backlogLimit ?? Infinity)),
  snapshotSent: ({ peer, lastIncludedIndex, offset, bytes, total }, after) => {
    const { snapshot, progress } = after.node;
    const isThatChunk = (message: Message) =>
      message.type === 'InstallSnapshot' &&
      message.to === peer &&
      message.lastIncludedIndex === lastIncludedIndex &&
      message.offset === offset &&
      message.data.length === bytes;
    return (
      after.event.sent.some(({ message }) => isThatChunk(message)) &&
      (snapshot?.lastIncludedIndex === lastIncludedIndex ? snapshot.data.length === total : alsoHasNote(after, 'snapshotTaken')) &&
      (peer in progress ? progress[peer]?.state === 'snapshot' : alsoHasNote(after, 'changeDone') || alsoHasNote(after, 'quorumLost'))
    );
  },
  chunkTaken: ({ offset, bytes, done }, { node }) => done || node.incoming?.data.length === offset + bytes,
  chunkRefused: ({ messageTerm, currentTerm, offset, expected }, { node }) =>
    node.currentTerm === currentTerm && (messageTerm < currentTerm || offset !== expected),
  snapshotInstalled: ({ lastIncludedIndex, kept }, { now, id, node }) =>
    node.log.snapshotIndex === lastIncludedIndex && now.last(id) === lastIncludedIndex + kept && node.incoming === null,
  snapshotStale: ({ lastIncludedIndex, commitIndex }, { node }) => lastIncludedIndex <= commitIndex && node.commitIndex === commitIndex,

  configInForce: ({ index, config }, after) =>
    after.event.notes.filter(({ what }) => what === 'configInForce').at(-1)?.values !== undefined &&
    after.node.configIndex >= index &&
    (after.node.configIndex !== index || isSameJson(after.node.config, config)),
  configReverted: ({ index, config }, after) =>
    alsoHasNote(after, 'configInForce') || (after.node.configIndex === index && isSameJson(after.node.config, config)),
  catchUpStarted: ({ round, target, peers }, { node }) =>
    node.change?.catchUp?.round === round &&
    node.change.catchUp.target === target &&
    peers.every((peer) => !node.config.voters.includes(peer)),
  caughtUp: ({ peers }, { node }) =>
    peers.every((peer) => [...node.config.voters, ...node.config.learners].includes(peer) || node.change !== null),
  catchUpGivenUp: ({ peer, matchIndex, target }, { node }) =>
    matchIndex < target && node.change === null && !node.config.voters.includes(peer),
  changeDone: ({ index, config }, after) => after.node.commitIndex >= index && config.votersOutgoing.length === 0,

  readStarted: ({ request, readIndex }, after) =>
    after.node.reads.some((read) => read.request === request && read.readIndex === readIndex) || answered(after, request),
  leaseUnsafe: (_, { now, id }) => !now.simulation.isLeaseSafe(id),
  readAwaitsApply: ({ request, readIndex }, after) => after.node.lastApplied < readIndex && !answered(after, request),
  readIndexAsked: ({ request, leader }, { node }) =>
    node.leaderId === leader && node.followerReads.some((read) => read.request === request),
  readIndexStarted: ({ readIndex }, { node }) => node.role === 'leader' && (readIndex === null || readIndex === node.commitIndex),
  readIndexAnswered: ({ readIndex }, { node }) => (readIndex === null ? node.role !== 'leader' : readIndex <= node.commitIndex),
  readIndexIgnored: ({ request }, { node }) => node.followerReads.every((read) => read.request !== request || read.readIndex !== null),
  applyStarted: ({ index }, { node }) => node.lastApplied === index - 1 && index <= node.commitIndex && node.applyDeadline !== null,
  readWaits: ({ commitTerm, currentTerm }, { node }) =>
    commitTerm !== currentTerm && node.currentTerm === currentTerm && node.role === 'leader',
  leaseMissing: ({ sinceMs, leaseMs }, { node }) => (sinceMs === null || sinceMs >= leaseMs) && node.role === 'leader',
  readServed: ({ request, lastApplied, confirmed, needed }, after) =>
    answered(after, request) && after.node.lastApplied >= lastApplied && (confirmed === null || needed === null || confirmed >= needed),

  sessionOpened: ({ client }, after) => after.node.sessions.has(client) || alsoHasNote(after, 'sessionExpired', 'snapshotInstalled'),
  sessionExpired: ({ client }, after) => after.node.sessions.get(client)?.expired !== false,
  commandRepeated: ({ seq, lastSeq, index }, { node }) => seq <= lastSeq && node.lastApplied >= index,
  sessionRefused: ({ index }, { node }) => node.lastApplied >= index,
};

function hasBug(now: SimulationGroundTruth, name: string): boolean {
  return now.simulation.setup.cluster.bugs.includes(name);
}

/** Checks the truth of every note (a recorded reason for a node's decision) in `event`, which must be the event that has just happened. */
export function checkEventNotes(event: TraceEvent, now: SimulationGroundTruth): TruthByClaim {
  const slot = now.slots.find(({ id }) => id === event.node);
  const node = slot?.node;
  if (slot === undefined || node === undefined || node === null)
    return { 'nobody is there to decide anything': event.notes.length === 0 || event.error !== null };
  const after: StateAfterEvent = { now, event, id: slot.id, node };
  const results = event.notes.map(
    (note) =>
      [
        `${note.what}: it is so`,
        (noteChecks[note.what] as (values: Note['values'], after: StateAfterEvent) => boolean)(note.values, after),
      ] as const,
  );
  // Put false claims last, so that a true claim with the same key can't overwrite them.
  return Object.fromEntries(results.sort(([, a], [, b]) => Number(b) - Number(a)));
}
