/** Builders of trace events and messages for tests. Everything has a default, so a test specifies only what it is about. */
import type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  Message,
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
} from '../raft/messages.ts';
import type { Entry } from '../raft/types.ts';
import type { Envelope, TraceEvent } from './event.ts';

/** Builds a trace event. By default it is a delivery at S2, at 0 ms, with no effects. */
export function traceEvent(overrides: Partial<TraceEvent> = {}): TraceEvent {
  return {
    id: 1,
    time: 0,
    kind: 'deliver',
    node: 'S2',
    cause: null,
    message: null,
    command: null,
    sent: [],
    removed: [],
    persist: [],
    replies: [],
    notes: [],
    error: null,
    ...overrides,
  };
}

/** Wraps `message` in an envelope. By default event 1 sent it at 0 ms, and it arrives at 10 ms. */
export function testEnvelope(message: Message, overrides: Partial<Envelope> = {}): Envelope {
  return { id: 1, message, sentBy: 1, sentAt: 0, deliverAt: 10, lost: null, copyOf: null, ...overrides };
}

/** Builds an AppendEntries. By default it is a heartbeat from S3, whose log is empty, to S2 in term 2. */
export function appendEntries(overrides: Partial<AppendEntries> = {}): AppendEntries {
  return {
    type: 'AppendEntries',
    from: 'S3',
    to: 'S2',
    term: 2,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
    round: 1,
    ...overrides,
  };
}

/** Builds an AppendEntriesReply. By default S2, in term 4, refuses S3's request at index 0. */
export function appendEntriesReply(overrides: Partial<AppendEntriesReply> = {}): AppendEntriesReply {
  return {
    type: 'AppendEntriesReply',
    from: 'S2',
    to: 'S3',
    term: overrides.term ?? 4,
    forTerm: overrides.term ?? 4,
    success: false,
    matchIndex: 0,
    prevLogIndex: 0,
    conflictTerm: null,
    conflictIndex: 0,
    round: 1,
    ...overrides,
  };
}

/** Builds a RequestVote. By default S5 asks S2 in term 4. */
export function requestVote(overrides: Partial<RequestVote> = {}): RequestVote {
  return { type: 'RequestVote', from: 'S5', to: 'S2', term: 4, lastLogIndex: 0, lastLogTerm: 0, transfer: false, ...overrides };
}

/** Builds a RequestVoteReply. By default S2 grants S5 its vote in term 4. */
export function requestVoteReply(overrides: Partial<RequestVoteReply> = {}): RequestVoteReply {
  const term = overrides.term ?? 4;
  return { type: 'RequestVoteReply', from: 'S2', to: 'S5', term, forTerm: term, voteGranted: true, ...overrides };
}

/** Builds a PreVote. By default S5 asks S2 about term 5. */
export function preVote(overrides: Partial<PreVote> = {}): PreVote {
  return { type: 'PreVote', from: 'S5', to: 'S2', term: 5, round: 1, lastLogIndex: 0, lastLogTerm: 0, ...overrides };
}

/** Builds a PreVoteReply. By default S2, in term 4, would vote for S5 in term 5. */
export function preVoteReply(overrides: Partial<PreVoteReply> = {}): PreVoteReply {
  return { type: 'PreVoteReply', from: 'S2', to: 'S5', term: 4, forTerm: 5, round: 1, voteGranted: true, ...overrides };
}

/** Builds an InstallSnapshot. By default S3, in term 2, sends S2 a whole snapshot that ends at index 12 of term 1. */
export function installSnapshot(overrides: Partial<InstallSnapshot> = {}): InstallSnapshot {
  return {
    type: 'InstallSnapshot',
    from: 'S3',
    to: 'S2',
    term: 2,
    lastIncludedIndex: 12,
    lastIncludedTerm: 1,
    offset: 0,
    data: 'snapshot',
    done: true,
    round: 1,
    ...overrides,
  };
}

/** Builds an InstallSnapshotReply. By default S2 tells S3 that it has installed the snapshot through index 12. */
export function installSnapshotReply(overrides: Partial<InstallSnapshotReply> = {}): InstallSnapshotReply {
  return {
    type: 'InstallSnapshotReply',
    from: 'S2',
    to: 'S3',
    term: overrides.term ?? 2,
    forTerm: overrides.term ?? 2,
    lastIncludedIndex: 12,
    installed: true,
    nextOffset: 0,
    round: 1,
    ...overrides,
  };
}

/** Builds a TimeoutNow. By default S3, the leader of term 2, sends it to S2. */
export function timeoutNow(overrides: Partial<TimeoutNow> = {}): TimeoutNow {
  return { type: 'TimeoutNow', from: 'S3', to: 'S2', term: 2, ...overrides };
}

/** Builds no-op entries of `term` for the indexes `from` to `to`, inclusive. */
export function noOpEntries(from: number, to: number, term: number): Entry[] {
  return Array.from({ length: to - from + 1 }, (_, i) => ({ index: from + i, term, command: null }));
}
