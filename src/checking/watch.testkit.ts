/**
 * Test helpers for the invariant checks: a cluster whose node states a test changes directly, without a simulation, and functions
 * that make common changes such as campaigning or committing.
 */
import { createPrng } from '../base/prng.ts';
import { applyEntry } from '../raft/replicatedState.ts';
import { configAt } from '../raft/configAt.ts';
import { createNode } from '../raft/node.ts';
import { paperRules } from '../raft/rules.ts';
import { encodeState } from '../raft/snapshotState.ts';
import type { Message } from '../raft/messages.ts';
import type { Progress, RaftNode } from '../raft/state.ts';
import type { Configuration, Entry, Log, NodeId, RaftOptions, Snapshot, Term } from '../raft/types.ts';
import type { Disk, ObservedNode, RequestRecord, TraceEvent } from '../trace/event.ts';
import { type ClusterSetup, freshCluster, type PreparedNode } from '../trace/run.ts';
import { envelopeOf, traceEvent } from '../trace/event.testkit.ts';
import type { Violation } from '../trace/verdict.ts';
import { type Checker, createChecker } from './checker.ts';

/** One node of a `CheckedCluster`, with its status, memory and disk open for a test to change. */
export interface TestSlot {
  readonly id: NodeId;
  status: ObservedNode['status'];
  error: string | null;
  node: RaftNode | null;
  disk: Disk;
  clockRate: number;
}

/** Returns a log entry that sets the key `x` to `value`, or a no-op entry if no value is given. */
export function entry(index: number, term: Term, value?: string): Entry {
  return { index, term, command: value === undefined ? null : { set: ['x', value] } };
}

/** Returns a log of no-op entries with the given terms, starting at index 1. */
export function logOf(...terms: Term[]): Entry[] {
  return terms.map((term, i) => entry(i + 1, term));
}

/** Creates the memory of a process that has just started from `disk`. */
function processOf(id: NodeId, cluster: ClusterSetup, disk: Disk): RaftNode {
  const { voters, learners, options } = cluster;
  const start = { id, options, disk, commitIndex: 0, restarted: false, prng: createPrng(1, 1), now: 0 };
  return createNode({ ...start, config: { voters, votersOutgoing: [], learners } }, paperRules);
}

/** Creates a prepared node's initial memory. Its `commitIndex` is taken as given, even if it is invalid. */
function memoryOf({ id, commitIndex }: PreparedNode, cluster: ClusterSetup, disk: Disk): RaftNode {
  const node = processOf(id, cluster, disk);
  if (commitIndex > 0) commit(node, commitIndex);
  return node;
}

const copyOf = (log: Log): Log => ({ ...log, entries: log.entries.slice() });

/** Returns a leader's replication progress for a follower that holds every entry up to `matchIndex`. */
export function progress(matchIndex: number, nextIndex = matchIndex + 1): Progress {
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
export class TestWatch {
  readonly slots: TestSlot[];
  readonly quick: Checker;
  readonly thorough: Checker;
  readonly requests: RequestRecord[] = [];
  readonly #cluster: ClusterSetup;
  #events = 0;

  constructor(nodes: readonly Partial<PreparedNode>[], options: Partial<RaftOptions> = {}) {
    const fresh = freshCluster(nodes.length, options);
    const cluster: ClusterSetup = {
      ...fresh,
      nodes: fresh.nodes.map((node, i) => ({ ...node, ...nodes[i] })),
    };
    this.#cluster = cluster;
    this.slots = cluster.nodes.map((prepared) => {
      const log = { entries: prepared.log.slice(), snapshotIndex: 0, snapshotTerm: 0 };
      const disk = { currentTerm: prepared.term, votedFor: prepared.votedFor, log, snapshot: null };
      const node = prepared.up ? memoryOf(prepared, cluster, disk) : null;
      return { id: prepared.id, status: prepared.up ? 'up' : 'down', error: null, node, disk, clockRate: 1 };
    });
    this.quick = createChecker(cluster, this.slots);
    this.thorough = createChecker(cluster, this.slots, { thorough: true });
  }

  /** Adds a node with an empty disk, and returns the violations found. */
  join(id: NodeId): readonly Violation[] {
    const disk = emptyDisk();
    const node = processOf(id, this.#cluster, disk);
    this.slots.push({ id, status: 'up', error: null, node, disk, clockRate: 1 });
    return this.emit(id, { kind: 'command' });
  }

  /** Returns the node with this id. Throws if there is none. */
  slot(id: NodeId): TestSlot {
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
    is: Partial<Omit<TraceEvent, 'sent'>> & { readonly sent?: readonly Message[] } = {},
  ): readonly Violation[] {
    const slot = this.slot(id);
    if (slot.node !== null) change(slot.node, slot.disk);
    return this.emit(id, is);
  }

  /** Makes the candidate's term and vote durable, and has each of `voters` durably vote for it. */
  votes(candidate: NodeId, ...voters: NodeId[]): void {
    const term = this.node(candidate).currentTerm;
    this.event(candidate, (node, disk) => Object.assign(disk, { currentTerm: term, votedFor: node.votedFor }));
    for (const voter of voters) {
      this.event(voter, (node, disk) => {
        follow(node, term, candidate);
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
    slot.node = processOf(id, this.#cluster, slot.disk);
    change(slot.node);
    return this.emit(id, { kind: 'command' });
  }

  /** Copies a node's memory to its disk, as a separate event. */
  fsync(id: NodeId): readonly Violation[] {
    return this.event(id, (node, disk) => sync(node, disk), { kind: 'disk' });
  }

  emit(id: NodeId, { sent = [], ...is }: Partial<Omit<TraceEvent, 'sent'>> & { readonly sent?: readonly Message[] }): readonly Violation[] {
    this.#events += 1;
    const event = traceEvent({
      ...is,
      id: this.#events,
      node: id,
      sent: sent.map((message) => envelopeOf(message)),
    });
    const found = this.quick.afterEvent(event, this.slots, this.requests);
    this.thorough.afterEvent(event, this.slots, this.requests);
    return found;
  }
}

/** Returns the fields that mark a trace event as the delivery of `message`. */
export function arrival(message: Message): Pick<TraceEvent, 'kind' | 'message'> {
  return { kind: 'deliver', message: envelopeOf(message) };
}

/** Copies the node's term, vote, log and snapshot to `disk`. */
export function sync(node: RaftNode, disk: Disk): void {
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
export function write(entries: readonly Entry[], truncateFrom: number | null = null): TraceEvent['persist'] {
  return [{ id: 1, hardState: null, truncateFrom, snapshot: null, append: entries }];
}

/** Appends `entries` to the node's in-memory log. */
export function append(node: RaftNode, ...entries: Entry[]): void {
  node.log.entries.push(...entries);
}

/** Makes the node a candidate in the next term, voting for itself. */
export function campaign(node: RaftNode): void {
  node.currentTerm += 1;
  node.votedFor = node.id;
  node.role = 'candidate';
}

/** Makes the node leader of its current term, with a `matchIndex` of 0 for each of `peers`. */
export function lead(node: RaftNode, ...peers: NodeId[]): void {
  node.role = 'leader';
  node.progress = Object.fromEntries(peers.map((peer) => [peer, progress(0, node.log.entries.length + 1)]));
}

/** Makes the node a follower in `term` that has voted for `votedFor`. */
export function follow(node: RaftNode, term: Term, votedFor: NodeId | null): void {
  node.currentTerm = term;
  node.votedFor = votedFor;
  node.role = 'follower';
  node.progress = {};
}

/** Sets the node's `commitIndex` to `index` and applies the entries of its log up to there. */
export function commit(node: RaftNode, index: number): void {
  for (const each of node.log.entries) {
    if (each.index > node.lastApplied && each.index <= index) applyEntry({ node, rules: paperRules, notes: null }, each);
  }
  node.commitIndex = index;
  node.lastApplied = index;
}

/** Replaces the node's entries up to `index`, whose term is `term`, with a snapshot of its current state. */
export function compact(node: RaftNode, index: number, term: Term): void {
  const { config, index: configIndex } = configAt(node.log, node.snapshot, node.bootConfig, Math.min(index, node.lastApplied));
  const { dict, sessions } = node;
  const data = encodeState({ dict, sessions, config, configIndex });
  restore(
    node,
    { lastIncludedIndex: index, lastIncludedTerm: term, data },
    node.log.entries.filter((each) => each.index > index),
  );
}

/** Replaces the node's log with `snapshot` followed by `entries`. Leaves its dictionary and indexes unchanged. */
export function restore(node: RaftNode, snapshot: Snapshot, entries: readonly Entry[] = []): void {
  const { lastIncludedIndex: snapshotIndex, lastIncludedTerm: snapshotTerm } = snapshot;
  node.snapshot = snapshot;
  node.log = { entries: entries.slice(), snapshotIndex, snapshotTerm };
}

/** Appends a configuration entry with these voters, makes it the node's active configuration, and returns the entry. */
export function configure(node: RaftNode, voters: readonly NodeId[], votersOutgoing: readonly NodeId[] = []): Entry {
  const config: Configuration = { voters, votersOutgoing, learners: [] };
  const index = node.log.snapshotIndex + node.log.entries.length + 1;
  const added: Entry = { index, term: node.currentTerm, command: { config } };
  append(node, added);
  node.config = config;
  node.configIndex = index;
  return added;
}

/**
 * Returns a cluster of three nodes that each hold two no-op entries of term 1. S1 leads term 2 with S2's vote and has appended a
 * no-op at index 3, which only its own disk holds.
 */
export function elected(): TestWatch {
  const start = { term: 1, log: logOf(1, 1) };
  const watch = new TestWatch([start, start, start]);
  watch.event('S1', (node, disk) => {
    campaign(node);
    sync(node, disk);
  });
  watch.event('S2', (node, disk) => {
    follow(node, 2, 'S1');
    sync(node, disk);
  });
  watch.event(
    'S1',
    (node, disk) => {
      lead(node, 'S2', 'S3');
      append(node, entry(3, 2));
      sync(node, disk);
    },
    { persist: write([entry(3, 2)]) },
  );
  return watch;
}

/** Returns the cluster of `clusterWithLeader` after S2 has stored entry 3 and S1 has committed it. */
export function committed(): TestWatch {
  const watch = elected();
  watch.event(
    'S2',
    (node, disk) => {
      append(node, entry(3, 2));
      sync(node, disk);
    },
    { persist: write([entry(3, 2)]) },
  );
  watch.event('S1', (node) => {
    node.progress['S2'] = progress(3);
    commit(node, 3);
  });
  return watch;
}

/** Returns the names of the violated properties without duplicates, in order of first occurrence. */
export function properties(violations: readonly Violation[]): string[] {
  return [...new Set(violations.map(({ property }) => property))];
}
