// Nodes and messages for tests of the core: say only what the test is about.

import { createPrng } from '../base/prng.ts';
import type { NodeInput, Outcome } from './contract.ts';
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
} from './messages.ts';
import { createNode, step } from './node.ts';
import type { Note, NoteKind, NoteOf } from './notes.ts';
import { paperRules, type Rules } from './rules.ts';
import { encodeState, type ReplicatedState } from './snapshotState.ts';
import type { Progress, RaftNode } from './state.ts';
import type { DictCommand, Entry, LocalMs, LogIndex, NodeId, RaftOptions, Snapshot, Term } from './types.ts';

export const testOptions: RaftOptions = {
  electionTimeoutMs: [150, 300],
  heartbeatMs: 50,
  noOpOnElection: true,
  fastBacktracking: true,
  maxEntriesPerAppend: null,
  maxInflightAppends: null,
  probeWithEntries: true,
  preVote: false,
  checkQuorum: false,
  snapshotThreshold: null,
  snapshotChunkBytes: null,
  membership: 'joint',
  clockDriftBound: 0.1,
  maxSessions: null,
  hashicorpTimers: false,
};

/** What a test prepares; `log` lists terms from index 1 on. */
export interface TestNode {
  readonly id?: NodeId;
  readonly voters?: readonly NodeId[];
  readonly votersOutgoing?: readonly NodeId[];
  readonly learners?: readonly NodeId[];
  readonly term?: Term;
  readonly votedFor?: NodeId | null;
  readonly log?: readonly Term[];
  readonly commitIndex?: LogIndex;
  readonly options?: Partial<RaftOptions>;
  readonly now?: LocalMs;
  readonly rules?: Rules;
}

/** Entries from `first` on, one per term, each setting `k` to its own place. */
export function entriesOf(terms: readonly Term[], first: LogIndex = 1): Entry[] {
  return terms.map((term, i) => ({ index: first + i, term, command: { set: ['k', `${first + i}@${term}`] } }));
}

/** A node, S1 of three unless told, that came up with this on its disk. */
export function nodeOf(is: TestNode = {}): RaftNode {
  const log = is.log ?? [];
  return createNode(
    {
      id: is.id ?? 'S1',
      options: { ...testOptions, ...is.options },
      config: {
        voters: is.voters ?? ['S1', 'S2', 'S3'],
        votersOutgoing: is.votersOutgoing ?? [],
        learners: is.learners ?? [],
      },
      disk: {
        currentTerm: is.term ?? log.at(-1) ?? 0,
        votedFor: is.votedFor ?? null,
        log: { entries: entriesOf(log), snapshotIndex: 0, snapshotTerm: 0 },
        snapshot: null,
      },
      commitIndex: is.commitIndex ?? 0,
      restarted: false,
      prng: createPrng(7),
      now: is.now ?? 0,
    },
    is.rules ?? paperRules,
  );
}

type UntimedInput<I> = I extends NodeInput ? Omit<I, 'now'> : never;

/** One input at time `now`. */
export function feed(node: RaftNode, input: UntimedInput<NodeInput>, now: LocalMs = 0, rules: Rules = paperRules): Outcome {
  return step(node, { ...input, now }, rules);
}

/** Hands `message` to `node`. */
export function deliver(node: RaftNode, message: Message, now: LocalMs = 0, rules: Rules = paperRules): Outcome {
  return step(node, { kind: 'message', now, message }, rules);
}

/** Everything handed to the disk so far becomes durable; gives what came of it. */
export function persistAll(node: RaftNode, now: LocalMs = 0, rules: Rules = paperRules): Outcome[] {
  const outcomes: Outcome[] = [];
  for (let write = node.writes[0]; write !== undefined; write = node.writes[0]) {
    outcomes.push(step(node, { kind: 'persisted', now, write: write.id }, rules));
  }
  return outcomes;
}

/** `node` campaigns and every other voter votes for it; its own writes become durable. Gives what it sent as leader. */
export function elect(node: RaftNode, now: LocalMs = 0, rules: Rules = paperRules): Message[] {
  feed(node, { kind: 'campaign' }, now, rules);
  const outcomes = persistAll(node, now, rules);
  for (const from of node.config.voters) {
    if (from === node.id) continue;
    outcomes.push(deliver(node, requestVoteReply({ from, to: node.id, term: node.currentTerm }), now, rules));
  }
  outcomes.push(...persistAll(node, now, rules));
  return outcomes.flatMap(({ sendNow }) => sendNow);
}

/** The same command every time is enough where only its place counts. */
export const setX: DictCommand = { set: ['x', '1'] };

/** The terms of the log, from its first held entry on. */
export function termsOf(node: RaftNode): Term[] {
  return node.log.entries.map(({ term }) => term);
}

/** The one note of that kind. @throws if there is none */
export function noteOf<K extends NoteKind>(outcome: Outcome, what: K): NoteOf<K>['values'] {
  const found = outcome.notes.find((note: Note): note is NoteOf<K> & Note => note.what === what);
  if (found === undefined) {
    throw new Error(`no note ${what} among ${outcome.notes.map((note) => note.what).join(', ')}`);
  }
  return found.values;
}

/** The kinds of notes, in order. */
export function whats(outcome: Outcome): NoteKind[] {
  return outcome.notes.map((note) => note.what);
}

/** What a leader knows of a follower that it has not heard yet. */
export function progressAt(is: Partial<Progress> = {}): Progress {
  return {
    nextIndex: 1,
    matchIndex: 0,
    state: 'stream',
    inflight: [],
    rollbacks: 0,
    snapshotIndex: 0,
    snapshotOffset: 0,
    heardAt: 0,
    sentAgainAt: 0,
    ackedRound: 0,
    recovery: null,
    ...is,
  };
}

/** S2 asks S1 for its vote in term 1, with an empty log. */
export function requestVote(is: Partial<RequestVote> = {}): RequestVote {
  return { type: 'RequestVote', from: 'S2', to: 'S1', term: 1, lastLogIndex: 0, lastLogTerm: 0, transfer: false, ...is };
}

/** S2 grants S1 its vote in term 1. */
export function requestVoteReply(is: Partial<RequestVoteReply> = {}): RequestVoteReply {
  const term = is.term ?? 1;
  return { type: 'RequestVoteReply', from: 'S2', to: 'S1', term, forTerm: term, voteGranted: true, ...is };
}

/** A heartbeat of S2, leader of term 1, to S1. `terms` puts in entries after prevLogIndex. */
export function appendEntries(is: Partial<AppendEntries> & { terms?: readonly Term[] } = {}): AppendEntries {
  const { terms, ...given } = is;
  return {
    type: 'AppendEntries',
    from: 'S2',
    to: 'S1',
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: entriesOf(terms ?? [], (is.prevLogIndex ?? 0) + 1),
    leaderCommit: 0,
    round: 0,
    ...given,
  };
}

/** S2 acknowledges index 1 to S1, leader of term 1. */
export function appendReply(is: Partial<AppendEntriesReply> = {}): AppendEntriesReply {
  const term = is.term ?? 1;
  return {
    type: 'AppendEntriesReply',
    from: 'S2',
    to: 'S1',
    term,
    forTerm: term,
    success: true,
    matchIndex: 1,
    prevLogIndex: 0,
    conflictTerm: null,
    conflictIndex: 0,
    round: 0,
    ...is,
  };
}

// Messages of the later features for tests of the core, each complete unless the test says otherwise.

/** S2 asks S1 whether it would vote for it in term 1, with an empty log. */
export function preVote(is: Partial<PreVote> = {}): PreVote {
  return { type: 'PreVote', from: 'S2', to: 'S1', term: 1, round: 1, lastLogIndex: 0, lastLogTerm: 0, ...is };
}

/** S2, in term 0, would vote for S1 in term 1. */
export function preVoteReply(is: Partial<PreVoteReply> = {}): PreVoteReply {
  return { type: 'PreVoteReply', from: 'S2', to: 'S1', term: 0, forTerm: 1, round: 1, voteGranted: true, ...is };
}

/** S2, leader of term 1, tells S1 to campaign. */
export function timeoutNow(is: Partial<TimeoutNow> = {}): TimeoutNow {
  return { type: 'TimeoutNow', from: 'S2', to: 'S1', term: 1, ...is };
}

/** A snapshot through `index` whose dict holds `k`; three voters from the start unless told. */
export function snapshotOf(index: LogIndex, term: Term, is: Partial<ReplicatedState> = {}): Snapshot {
  const state: ReplicatedState = {
    dict: new Map([['k', `snapshot ${index}`]]),
    sessions: new Map(),
    config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
    configIndex: 0,
    ...is,
  };
  return { lastIncludedIndex: index, lastIncludedTerm: term, data: encodeState(state) };
}

/** S2, leader of term 1, sends S1 the whole of `snapshot` in one chunk. */
export function installSnapshot(snapshot: Snapshot, is: Partial<InstallSnapshot> = {}): InstallSnapshot {
  return { type: 'InstallSnapshot', from: 'S2', to: 'S1', term: 1, ...snapshot, offset: 0, done: true, round: 0, ...is };
}

/** `snapshot` as S2 sends it in chunks of `size` characters. */
export function chunksOf(snapshot: Snapshot, size: number, is: Partial<InstallSnapshot> = {}): InstallSnapshot[] {
  const chunks: InstallSnapshot[] = [];
  for (let offset = 0; offset < snapshot.data.length; offset += size) {
    const data = snapshot.data.slice(offset, offset + size);
    chunks.push(installSnapshot(snapshot, { offset, data, done: offset + size >= snapshot.data.length, ...is }));
  }
  return chunks;
}

/** S2 has installed the snapshot through `lastIncludedIndex` that S1, leader of term 1, sent. */
export function snapshotReply(lastIncludedIndex: LogIndex, is: Partial<InstallSnapshotReply> = {}): InstallSnapshotReply {
  const term = is.term ?? 1;
  const answer = { lastIncludedIndex, installed: true, nextOffset: 0, round: 0 };
  return { type: 'InstallSnapshotReply', from: 'S2', to: 'S1', term, forTerm: term, ...answer, ...is };
}

// A few nodes whose disks are instant and whose messages wait until a test delivers them.

export class TestCluster {
  readonly nodes = new Map<NodeId, RaftNode>();
  /** Sent and neither delivered nor lost, oldest first. */
  inFlight: Message[] = [];
  /** Messages delivered so far. */
  delivered: Message[] = [];
  readonly #rules: Rules;
  #requests = 0;

  constructor(nodes: Readonly<Record<NodeId, TestNode>>, rules: Rules = paperRules) {
    this.#rules = rules;
    const voters = Object.keys(nodes);
    for (const [id, is] of Object.entries(nodes)) this.nodes.set(id, nodeOf({ voters, ...is, id, rules }));
  }

  node(id: NodeId): RaftNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  /** One input, then everything it wrote becomes durable. Gives the outcomes, the input's own first. */
  feed(id: NodeId, input: NodeInput): Outcome[] {
    const node = this.node(id);
    const outcomes = [step(node, input, this.#rules)];
    outcomes.push(...persistAll(node, input.now, this.#rules));
    for (const { sendNow, sendAfterPersist } of outcomes) this.inFlight.push(...sendNow, ...sendAfterPersist);
    return outcomes;
  }

  campaign(id: NodeId): void {
    this.feed(id, { kind: 'campaign', now: 0 });
  }

  heartbeat(id: NodeId): void {
    this.feed(id, { kind: 'heartbeat', now: 0 });
  }

  propose(id: NodeId, command: DictCommand | null): void {
    this.#requests += 1;
    this.feed(id, { kind: 'propose', now: 0, request: this.#requests, command });
  }

  /** Delivers what is in flight now and matches, oldest first; what it causes waits. */
  deliver(matches: (message: Message) => boolean = () => true): void {
    const now = this.inFlight.filter(matches);
    this.inFlight = this.inFlight.filter((message) => !now.includes(message));
    for (const message of now) {
      this.delivered.push(message);
      this.feed(message.to, { kind: 'message', now: 0, message });
    }
  }

  /** Delivers until nothing that matches is in flight. */
  quiesce(matches: (message: Message) => boolean = () => true): void {
    for (let round = 0; this.inFlight.some(matches); round += 1) {
      if (round > 10_000) throw new Error('messages never stop');
      this.deliver(matches);
    }
  }

  /** Loses what is in flight and matches. */
  drop(matches: (message: Message) => boolean = () => true): void {
    this.inFlight = this.inFlight.filter((message) => !matches(message));
  }

  /** Quiet, and everybody has heard the newest commit index. */
  settle(): void {
    this.quiesce();
    for (let round = 0; round < 2; round += 1) {
      for (const [id, { role }] of this.nodes) if (role === 'leader') this.heartbeat(id);
      this.quiesce();
    }
  }
}
