// Defines the inputs of the invariant checks: `PreviousNodeState`, which records a node as it was before the current event, and
// `InvariantCheckContext`, which gives access to the whole cluster and its history.

import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';
import type { ViolationDetail } from '../trace/verdict.ts';
import type { GhostState } from './ghostState.ts';
import type { InvariantName } from './invariants.ts';
import {
  lastEntryOf,
  lastIndexOf,
  type ObservedConfig,
  type ObservedDisk,
  type ObservedEntry,
  type ObservedLog,
  type ObservedNodeMemory,
} from './logView.ts';

const NO_NODES: readonly NodeId[] = [];
const NO_VOTES: readonly never[] = [];

/**
 * One node's memory and disk as they were after its previous event. The checks compare the node with this record to find what
 * changed.
 *
 * Only the last index and term of each log are stored. While Log Matching holds, `GhostState.termInLog` can reconstruct the rest.
 */
export class PreviousNodeState {
  up = false;
  /** True if the node runs user code instead of the built-in Raft. Not reset by a crash. */
  runsUserCode = false;
  currentTerm: Term = 0;
  votedFor: NodeId | null = null;
  /** The vote seen in memory during `currentTerm`, even if the node has cleared it since. */
  voteInTerm: NodeId | null = null;
  /** The recent writes that paired a new term with the vote from an earlier one. Not reset by a crash. */
  carriedVotes: readonly { readonly term: Term; readonly votedFor: NodeId }[] = NO_VOTES;
  role: Role = 'follower';
  commitIndex: LogIndex = 0;
  lastApplied: LogIndex = 0;
  snapshotIndex: LogIndex = 0;
  lastIndex: LogIndex = 0;
  lastTerm: Term = 0;
  lastEntry: ObservedEntry | undefined = undefined;
  /** A full copy of the log once Log Matching has been violated; null before that. */
  log: ObservedLog | null = null;
  config: ObservedConfig | null = null;
  configIndex: LogIndex = 0;
  /** The other nodes whose pre-votes this pre-candidate has received in its current round. */
  preVotes: readonly NodeId[] = NO_NODES;
  preVoteRound = 0;
  /** The other nodes whose votes this candidate has received in its current term. */
  votesReceived: readonly NodeId[] = NO_NODES;
  /** The number of disk writes that the process has issued and whose completion it hasn't handled yet. */
  pendingWrites = 0;
  /** The node's `matchIndex` for every node, in cluster order. All zeros unless the node is leader. */
  match: LogIndex[];

  diskTerm: Term = 0;
  diskVotedFor: NodeId | null = null;
  diskSnapshotIndex: LogIndex = 0;
  diskLastIndex: LogIndex = 0;
  diskLastTerm: Term = 0;
  diskLastEntry: ObservedEntry | undefined = undefined;
  diskLog: ObservedLog | null = null;
  /** The highest term and index on the node's disk before commands took data from it. Null if none has. */
  lostDisk: { readonly term: Term; readonly lastIndex: LogIndex } | null = null;

  constructor(nodes: number) {
    this.match = new Array<LogIndex>(nodes).fill(0);
  }

  /** Makes room in `match` for a node that has joined the cluster. */
  addNode(): void {
    this.match.push(0);
  }

  /** Returns an independent copy. O(nodes). */
  clone(): PreviousNodeState {
    const copy = new PreviousNodeState(0);
    Object.assign(copy, this);
    copy.match = this.match.slice();
    return copy;
  }
}

/** Returns true if the node's term, vote, role, indexes, configuration and last entry are all unchanged since `recordNodeVolatileState`. */
export function isMemoryUnchanged(previous: PreviousNodeState, node: ObservedNodeMemory): boolean {
  const { log } = node;
  return (
    node.currentTerm === previous.currentTerm &&
    node.commitIndex === previous.commitIndex &&
    node.lastApplied === previous.lastApplied &&
    node.role === previous.role &&
    node.votedFor === previous.votedFor &&
    node.config === previous.config &&
    log.snapshotIndex === previous.snapshotIndex &&
    lastIndexOf(log) === previous.lastIndex &&
    lastEntryOf(log) === previous.lastEntry
  );
}

/** Returns true if the term, vote, snapshot index and last entry on the disk are all unchanged since `recordNodeDiskState`. */
export function isDiskUnchanged(previous: PreviousNodeState, disk: ObservedDisk): boolean {
  const { log } = disk;
  return (
    disk.currentTerm === previous.diskTerm &&
    disk.votedFor === previous.diskVotedFor &&
    log.snapshotIndex === previous.diskSnapshotIndex &&
    lastIndexOf(log) === previous.diskLastIndex &&
    lastEntryOf(log) === previous.diskLastEntry
  );
}

/**
 * Copies the node's current in-memory state into `previous`, for the invariant checks to compare with its later state. `logCopy`
 * is the result of `GhostState.copyLogIfNeeded`.
 */
export function recordNodeVolatileState(previous: PreviousNodeState, node: ObservedNodeMemory, logCopy: ObservedLog | null): void {
  const { log } = node;
  if (node.role !== 'candidate' || node.currentTerm !== previous.currentTerm) previous.votesReceived = NO_NODES;
  previous.runsUserCode = node.own !== undefined;
  previous.currentTerm = node.currentTerm;
  previous.votedFor = node.votedFor;
  previous.role = node.role;
  previous.commitIndex = node.commitIndex;
  previous.lastApplied = node.lastApplied;
  previous.snapshotIndex = log.snapshotIndex;
  previous.lastIndex = lastIndexOf(log);
  previous.lastEntry = lastEntryOf(log);
  previous.lastTerm = previous.lastEntry === undefined ? log.snapshotTerm : previous.lastEntry.term;
  previous.log = logCopy;
  previous.config = node.config;
  previous.configIndex = node.configIndex;
  if (node.role !== 'preCandidate') previous.preVotes = NO_NODES;
}

/** Copies the node's current on-disk state into `previous`. `logCopy` is the result of `GhostState.copyLogIfNeeded`. */
export function recordNodeDiskState(previous: PreviousNodeState, disk: ObservedDisk, logCopy: ObservedLog | null): void {
  const { log } = disk;
  previous.diskTerm = disk.currentTerm;
  previous.diskVotedFor = disk.votedFor;
  previous.diskSnapshotIndex = log.snapshotIndex;
  previous.diskLastIndex = lastIndexOf(log);
  previous.diskLastEntry = lastEntryOf(log);
  previous.diskLog = logCopy;
  previous.diskLastTerm = previous.diskLastEntry === undefined ? log.snapshotTerm : previous.diskLastEntry.term;
}

/** Records that the node has crashed and lost its volatile state, including a vote that existed only in memory. */
export function recordCrash(previous: PreviousNodeState): void {
  previous.up = false;
  previous.role = 'follower';
  previous.voteInTerm = null;
  previous.config = null;
  previous.configIndex = 0;
  previous.preVotes = NO_NODES;
  previous.preVoteRound = 0;
  previous.votesReceived = NO_NODES;
  previous.pendingWrites = 0;
  previous.match.fill(0);
}

/** Records that a process has started. Resets the in-memory fields to what is on disk, so that its first step is checked against that. */
export function recordProcessStart(previous: PreviousNodeState): void {
  previous.up = true;
  previous.currentTerm = previous.diskTerm;
  previous.votedFor = previous.diskVotedFor;
  previous.voteInTerm = previous.diskVotedFor;
  previous.role = 'follower';
  previous.commitIndex = previous.diskSnapshotIndex;
  previous.lastApplied = previous.diskSnapshotIndex;
  previous.snapshotIndex = previous.diskSnapshotIndex;
  previous.lastIndex = previous.diskLastIndex;
  previous.lastTerm = previous.diskLastTerm;
  previous.lastEntry = previous.diskLastEntry;
  previous.log = previous.diskLog;
}

/**
 * Gives an invariant check access to the cluster, its history, and a way to report violations. `observed` is the state after the
 * current event, and `previousStates` the state before it. All arrays are in cluster order.
 */
export interface InvariantCheckContext {
  readonly ids: readonly NodeId[];
  readonly ghost: GhostState;
  readonly previousStates: readonly PreviousNodeState[];
  readonly observed: readonly ReadonlyNodeView[];
  /** Compares whole logs instead of only what changed. Tests use it to validate the incremental checks. */
  readonly thorough: boolean;
  /** Reports a violation of `property`, with the nodes involved and the log index concerned, if any. */
  report(property: InvariantName, detail: ViolationDetail, nodes: readonly NodeId[], index: LogIndex | null): void;
}
