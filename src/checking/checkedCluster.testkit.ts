/**
 * Test helpers for the invariant checks: a cluster whose node states a test changes directly, without a simulation, and functions
 * that make common changes such as campaigning or committing.
 */
import { createPrng } from '../base/prng.ts';
import { applyEntry } from '../raft/replicatedState.ts';
import { configAt } from '../raft/configAt.ts';
import { createNode } from '../raft/node.ts';
import { paperRules } from '../raft/rules.ts';
import { encodeSnapshotState } from '../raft/snapshotState.ts';
import type { Message } from '../raft/messages.ts';
import type { FollowerProgress, RaftNode } from '../raft/state.ts';
import type { Configuration, Entry, Log, NodeId, RaftOptions, Snapshot, Term } from '../raft/types.ts';
import type { Disk, ReadonlyNodeView, RequestRecord, TraceEvent } from '../trace/event.ts';
import { type ClusterSetup, emptyClusterSetup, type InitialNodeState } from '../trace/run.ts';
import { testEnvelope, traceEvent } from '../trace/event.testkit.ts';
import type { Violation } from '../trace/verdict.ts';
import { type Checker, createChecker } from './checker.ts';

/** One node of a `CheckedCluster`, with its status, memory and disk open for a test to change. */
export interface MutableTestNode {
  readonly id: NodeId;
  status: ReadonlyNodeView['status'];
  error: string | null;
  node: RaftNode | null;
  disk: Disk;
  clockRate: number;
}

/** Returns a log entry that sets the key `x` to `value`, or a no-op entry if no value is given. */
export function makeEntry(index: number, term: Term, value?: string): Entry {
  return { index, term, command: value === undefined ? null : { set: ['x', value] } };
}

/** Returns a log of no-op entries with the given terms, starting at index 1. */
export function logWithTerms(...terms: Term[]): Entry[] {
  return terms.map((term, i) => makeEntry(i + 1, term));
}

/** Creates the memory of a process that has just started from `disk`. */
function startProcess(id: NodeId, cluster: ClusterSetup, disk: Disk): RaftNode {
  const { voters, learners, options } = cluster;
  const start = { id, options, disk, commitIndex: 0, restarted: false, prng: createPrng(1, 1), now: 0 };
  return createNode({ ...start, config: { voters, votersOutgoing: [], learners } }, paperRules);
}

/** Creates a prepared node's initial memory. Its `commitIndex` is taken as given, even if it is invalid. */
function initialMemoryOf({ id, commitIndex }: InitialNodeState, cluster: ClusterSetup, disk: Disk): RaftNode {
  const node = startProcess(id, cluster, disk);
  if (commitIndex > 0) commitUpTo(node, commitIndex);
  return node;
}

const copyOf = (log: Log): Log => ({ ...log, entries: log.entries.slice() });

/** Returns a leader's replication progress for a follower that holds every entry up to `matchIndex`. */
export function makeProgress(matchIndex: number, nextIndex = matchIndex + 1): FollowerProgress {
  return {
    matchIndex,
    nextIndex,
    state: 'stream',
    inflight: [],
    rollbacks: 0,
    snapshotIndex: 0,
    snapshotOffset: 0,
    heardAt: 0,
    sentAgainAt: 0,
    ackedRound: 0,
    recovery: null,
  };
}

/** A cluster that tests change directly. Every event goes to two checkers: the normal incremental one (`quick`) and a `thorough` one. */
export class CheckedCluster {
  readonly slots: MutableTestNode[];
  readonly quick: Checker;
  readonly thorough: Checker;
  readonly requests: RequestRecord[] = [];
  readonly #cluster: ClusterSetup;
  #events = 0;

  constructor(nodes: readonly Partial<InitialNodeState>[], options: Partial<RaftOptions> = {}) {
    const fresh = emptyClusterSetup(nodes.length, options);
    const cluster: ClusterSetup = {
      ...fresh,
      nodes: fresh.nodes.map((node, i) => ({ ...node, ...nodes[i] })),
    };
    this.#cluster = cluster;
    this.slots = cluster.nodes.map((prepared) => {
      const log = { entries: prepared.log.slice(), snapshotIndex: 0, snapshotTerm: 0 };
      const disk = { currentTerm: prepared.term, votedFor: prepared.votedFor, log, snapshot: null };
      const node = prepared.up ? initialMemoryOf(prepared, cluster, disk) : null;
      return { id: prepared.id, status: prepared.up ? 'up' : 'down', error: null, node, disk, clockRate: 1 };
    });
    this.quick = createChecker(cluster, this.slots);
    this.thorough = createChecker(cluster, this.slots, { thorough: true });
  }

  /** Adds a node with an empty disk, and returns the violations found. */
  join(id: NodeId): readonly Violation[] {
    const disk = emptyDisk();
    const node = startProcess(id, this.#cluster, disk);
    this.slots.push({ id, status: 'up', error: null, node, disk, clockRate: 1 });
    return this.emit(id, { kind: 'command' });
  }

  /** Returns the node with this id. Throws if there is none. */
  slot(id: NodeId): MutableTestNode {
    const slot = this.slots.find((s) => s.id === id);
    if (slot === undefined) throw new RangeError(`no node ${id}`);
    return slot;
  }

  /** Returns the memory of a node. Throws if the node is down. */
  node(id: NodeId): RaftNode {
    const { node } = this.slot(id);
    if (node === null) throw new RangeError(`${id} is down`);
    return node;
  }

  /** Applies `change` to a node as one event, and returns the violations that the incremental checker finds. */
  event(
    id: NodeId,
    change: (node: RaftNode, disk: Disk) => void,
    fields: Partial<Omit<TraceEvent, 'sent'>> & { readonly sent?: readonly Message[] } = {},
  ): readonly Violation[] {
    const slot = this.slot(id);
    if (slot.node !== null) change(slot.node, slot.disk);
    return this.emit(id, fields);
  }

  /** Makes the candidate's term and vote durable, and has each of `voters` durably vote for it. */
  grantVotes(candidate: NodeId, ...voters: NodeId[]): void {
    const term = this.node(candidate).currentTerm;
    this.event(candidate, (node, disk) => Object.assign(disk, { currentTerm: term, votedFor: node.votedFor }));
    for (const voter of voters) {
      this.event(voter, (node, disk) => {
        becomeFollower(node, term, candidate);
        Object.assign(disk, { currentTerm: term, votedFor: candidate });
      });
    }
  }

  /** Crashes a node, discarding its memory. */
  crash(id: NodeId): readonly Violation[] {
    const slot = this.slot(id);
    slot.status = 'down';
    slot.node = null;
    return this.emit(id, { kind: 'command' });
  }

  /** Restarts a node from its disk. `change` can corrupt the recovered memory, to simulate a bug. */
  restart(id: NodeId, change: (node: RaftNode) => void = () => undefined): readonly Violation[] {
    const slot = this.slot(id);
    slot.status = 'up';
    slot.node = startProcess(id, this.#cluster, slot.disk);
    change(slot.node);
    return this.emit(id, { kind: 'command' });
  }

  /** Copies a node's memory to its disk, as a separate event. */
  fsync(id: NodeId): readonly Violation[] {
    return this.event(id, (node, disk) => syncToDisk(node, disk), { kind: 'disk' });
  }

  emit(
    id: NodeId,
    { sent = [], ...fields }: Partial<Omit<TraceEvent, 'sent'>> & { readonly sent?: readonly Message[] },
  ): readonly Violation[] {
    this.#events += 1;
    const event = traceEvent({
      ...fields,
      id: this.#events,
      node: id,
      sent: sent.map((message) => testEnvelope(message)),
    });
    const found = this.quick.afterEvent(event, this.slots, this.requests);
    this.thorough.afterEvent(event, this.slots, this.requests);
    return found;
  }
}

/** Returns the fields that mark a trace event as the delivery of `message`. */
export function deliveryOf(message: Message): Pick<TraceEvent, 'kind' | 'message'> {
  return { kind: 'deliver', message: testEnvelope(message) };
}

/** Copies the node's term, vote, log and snapshot to `disk`. */
export function syncToDisk(node: RaftNode, disk: Disk): void {
  disk.currentTerm = node.currentTerm;
  disk.votedFor = node.votedFor;
  disk.log = copyOf(node.log);
  disk.snapshot = node.snapshot;
}

/** Returns the disk of a new node: term 0, no vote, no entries and no snapshot. */
export function emptyDisk(): Disk {
  return { currentTerm: 0, votedFor: null, log: { entries: [], snapshotIndex: 0, snapshotTerm: 0 }, snapshot: null };
}

/** Returns the `persist` field of an event that truncates the log from `truncateFrom`, if given, and then appends `entries`. */
export function makeDiskWrite(entries: readonly Entry[], truncateFrom: number | null = null): TraceEvent['persist'] {
  return [{ id: 1, hardState: null, truncateFrom, snapshot: null, append: entries }];
}

/** Appends `entries` to the node's in-memory log. */
export function appendToLog(node: RaftNode, ...entries: Entry[]): void {
  node.log.entries.push(...entries);
}

/** Makes the node a candidate in the next term, voting for itself. */
export function becomeCandidate(node: RaftNode): void {
  node.currentTerm += 1;
  node.votedFor = node.id;
  node.role = 'candidate';
}

/** Makes the node leader of its current term, with a `matchIndex` of 0 for each of `peers`. */
export function becomeLeader(node: RaftNode, ...peers: NodeId[]): void {
  node.role = 'leader';
  node.progress = Object.fromEntries(peers.map((peer) => [peer, makeProgress(0, node.log.entries.length + 1)]));
}

/** Makes the node a follower in `term` that has voted for `votedFor`. */
export function becomeFollower(node: RaftNode, term: Term, votedFor: NodeId | null): void {
  node.currentTerm = term;
  node.votedFor = votedFor;
  node.role = 'follower';
  node.progress = {};
}

/** Sets the node's `commitIndex` to `index` and applies the entries of its log up to there. */
export function commitUpTo(node: RaftNode, index: number): void {
  for (const each of node.log.entries) {
    if (each.index > node.lastApplied && each.index <= index) applyEntry({ node, rules: paperRules, notes: null }, each);
  }
  node.commitIndex = index;
  node.lastApplied = index;
}

/** Replaces the node's entries up to `index`, whose term is `term`, with a snapshot of its current state. */
export function compactUpTo(node: RaftNode, index: number, term: Term): void {
  const { config, index: configIndex } = configAt(node.log, node.snapshot, node.bootConfig, Math.min(index, node.lastApplied));
  const { dict, sessions } = node;
  const data = encodeSnapshotState({ dict, sessions, config, configIndex });
  replaceLogWithSnapshot(
    node,
    { lastIncludedIndex: index, lastIncludedTerm: term, data },
    node.log.entries.filter((each) => each.index > index),
  );
}

/** Replaces the node's log with `snapshot` followed by `entries`. Leaves its dictionary and indexes unchanged. */
export function replaceLogWithSnapshot(node: RaftNode, snapshot: Snapshot, entries: readonly Entry[] = []): void {
  const { lastIncludedIndex: snapshotIndex, lastIncludedTerm: snapshotTerm } = snapshot;
  node.snapshot = snapshot;
  node.log = { entries: entries.slice(), snapshotIndex, snapshotTerm };
}

/** Appends a configuration entry with these voters, makes it the node's active configuration, and returns the entry. */
export function appendConfiguration(node: RaftNode, voters: readonly NodeId[], votersOutgoing: readonly NodeId[] = []): Entry {
  const config: Configuration = { voters, votersOutgoing, learners: [] };
  const index = node.log.snapshotIndex + node.log.entries.length + 1;
  const added: Entry = { index, term: node.currentTerm, command: { config } };
  appendToLog(node, added);
  node.config = config;
  node.configIndex = index;
  return added;
}

/**
 * Returns a cluster of three nodes that each hold two no-op entries of term 1. S1 leads term 2 with S2's vote and has appended a
 * no-op at index 3, which only its own disk holds.
 */
export function clusterWithLeader(): CheckedCluster {
  const start = { term: 1, log: logWithTerms(1, 1) };
  const cluster = new CheckedCluster([start, start, start]);
  cluster.event('S1', (node, disk) => {
    becomeCandidate(node);
    syncToDisk(node, disk);
  });
  cluster.event('S2', (node, disk) => {
    becomeFollower(node, 2, 'S1');
    syncToDisk(node, disk);
  });
  cluster.event(
    'S1',
    (node, disk) => {
      becomeLeader(node, 'S2', 'S3');
      appendToLog(node, makeEntry(3, 2));
      syncToDisk(node, disk);
    },
    { persist: makeDiskWrite([makeEntry(3, 2)]) },
  );
  return cluster;
}

/** Returns the cluster of `clusterWithLeader` after S2 has stored entry 3 and S1 has committed it. */
export function clusterWithCommit(): CheckedCluster {
  const cluster = clusterWithLeader();
  cluster.event(
    'S2',
    (node, disk) => {
      appendToLog(node, makeEntry(3, 2));
      syncToDisk(node, disk);
    },
    { persist: makeDiskWrite([makeEntry(3, 2)]) },
  );
  cluster.event('S1', (node) => {
    node.progress['S2'] = makeProgress(3);
    commitUpTo(node, 3);
  });
  return cluster;
}

/** Returns the names of the violated properties without duplicates, in order of first occurrence. */
export function violatedProperties(violations: readonly Violation[]): string[] {
  return [...new Set(violations.map(({ property }) => property))];
}
