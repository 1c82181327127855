// Defines the inputs of the invariant checks: `PreviousNodeState`, which records a node as it was before the current event, and
// `CheckContext`, which gives access to the whole cluster and its history.

import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { ObservedNode } from '../trace/event.ts';
import type { Breach } from '../trace/verdict.ts';
import type { Ghost } from './ghost.ts';
import type { Property } from './invariants.ts';
import { lastEntryOf, lastIndexOf, type SeenConfig, type SeenDisk, type SeenEntry, type SeenLog, type SeenNode } from './logView.ts';

const NOBODY: readonly NodeId[] = [];

/**
 * One node's memory and disk as they were after its previous event. The checks compare the node with this record to find what
 * changed.
 *
 * Only the last index and term of each log are stored. While Log Matching holds, `GhostState.termInLog` can reconstruct the rest.
 */
export class Shadow {
  up = false;
  /** True if the node runs user code instead of the built-in Raft. Not reset by a crash. */
  isOwn = false;
  currentTerm: Term = 0;
  votedFor: NodeId | null = null;
  /** The vote seen in memory during `currentTerm`, even if the node has cleared it since. */
  keptVote: NodeId | null = null;
  role: Role = 'follower';
  commitIndex: LogIndex = 0;
  lastApplied: LogIndex = 0;
  snapshotIndex: LogIndex = 0;
  lastIndex: LogIndex = 0;
  lastTerm: Term = 0;
  lastEntry: SeenEntry | undefined = undefined;
  /** A full copy of the log once Log Matching has been violated; null before that. */
  log: SeenLog | null = null;
  config: SeenConfig | null = null;
  configIndex: LogIndex = 0;
  /** The other nodes whose pre-votes this pre-candidate has received in its current round. */
  preVotes: readonly NodeId[] = NOBODY;
  preVoteRound = 0;
  /** The other nodes whose votes this candidate has received in its current term. */
  votesHeard: readonly NodeId[] = NOBODY;
  /** The number of disk writes that the process has issued and whose completion it hasn't handled yet. */
  writesUnheard = 0;
  /** The node's `matchIndex` for every node, in cluster order. All zeros unless the node is leader. */
  match: LogIndex[];

  diskTerm: Term = 0;
  diskVotedFor: NodeId | null = null;
  diskSnapshotIndex: LogIndex = 0;
  diskLastIndex: LogIndex = 0;
  diskLastTerm: Term = 0;
  diskLastEntry: SeenEntry | undefined = undefined;
  diskLog: SeenLog | null = null;

  constructor(nodes: number) {
    this.match = new Array<LogIndex>(nodes).fill(0);
  }

  /** Makes room in `match` for a node that has joined the cluster. */
  grow(): void {
    this.match.push(0);
  }

  /** Returns an independent copy. O(nodes). */
  clone(): Shadow {
    const copy = new Shadow(0);
    Object.assign(copy, this);
    copy.match = this.match.slice();
    return copy;
  }
}

/** Returns true if the node's term, vote, role, indexes, configuration and last entry are all unchanged since `recordMemory`. */
export function sameMemory(s: Shadow, n: SeenNode): boolean {
  const { log } = n;
  return (
    n.currentTerm === s.currentTerm &&
    n.commitIndex === s.commitIndex &&
    n.lastApplied === s.lastApplied &&
    n.role === s.role &&
    n.votedFor === s.votedFor &&
    n.config === s.config &&
    log.snapshotIndex === s.snapshotIndex &&
    lastIndexOf(log) === s.lastIndex &&
    lastEntryOf(log) === s.lastEntry
  );
}

/** Returns true if the term, vote, snapshot index and last entry on the disk are all unchanged since `recordDisk`. */
export function sameDisk(s: Shadow, disk: SeenDisk): boolean {
  const { log } = disk;
  return (
    disk.currentTerm === s.diskTerm &&
    disk.votedFor === s.diskVotedFor &&
    log.snapshotIndex === s.diskSnapshotIndex &&
    lastIndexOf(log) === s.diskLastIndex &&
    lastEntryOf(log) === s.diskLastEntry
  );
}

/** Copies the node's current in-memory state into `previous`. `logCopy` is the result of `GhostState.copyLogIfNeeded`. */
export function noteMemory(s: Shadow, n: SeenNode, kept: SeenLog | null): void {
  const { log } = n;
  if (n.role !== 'candidate' || n.currentTerm !== s.currentTerm) s.votesHeard = NOBODY;
  s.isOwn = n.own !== undefined;
  s.currentTerm = n.currentTerm;
  s.votedFor = n.votedFor;
  s.role = n.role;
  s.commitIndex = n.commitIndex;
  s.lastApplied = n.lastApplied;
  s.snapshotIndex = log.snapshotIndex;
  s.lastIndex = lastIndexOf(log);
  s.lastEntry = lastEntryOf(log);
  s.lastTerm = s.lastEntry === undefined ? log.snapshotTerm : s.lastEntry.term;
  s.log = kept;
  s.config = n.config;
  s.configIndex = n.configIndex;
  if (n.role !== 'preCandidate') s.preVotes = NOBODY;
}

/** Copies the node's current on-disk state into `previous`. `logCopy` is the result of `GhostState.copyLogIfNeeded`. */
export function noteDisk(s: Shadow, disk: SeenDisk, kept: SeenLog | null): void {
  const { log } = disk;
  s.diskTerm = disk.currentTerm;
  s.diskVotedFor = disk.votedFor;
  s.diskSnapshotIndex = log.snapshotIndex;
  s.diskLastIndex = lastIndexOf(log);
  s.diskLastEntry = lastEntryOf(log);
  s.diskLog = kept;
  s.diskLastTerm = s.diskLastEntry === undefined ? log.snapshotTerm : s.diskLastEntry.term;
}

/** Records that the node has crashed and lost its volatile state, including a vote that existed only in memory. */
export function noteCrash(s: Shadow): void {
  s.up = false;
  s.role = 'follower';
  s.keptVote = null;
  s.config = null;
  s.configIndex = 0;
  s.preVotes = NOBODY;
  s.preVoteRound = 0;
  s.votesHeard = NOBODY;
  s.writesUnheard = 0;
  s.match.fill(0);
}

/** Records that a process has started. Resets the in-memory fields to what is on disk, so that its first step is checked against that. */
export function noteStart(s: Shadow): void {
  s.up = true;
  s.currentTerm = s.diskTerm;
  s.votedFor = s.diskVotedFor;
  s.keptVote = s.diskVotedFor;
  s.role = 'follower';
  s.commitIndex = s.diskSnapshotIndex;
  s.lastApplied = s.diskSnapshotIndex;
  s.snapshotIndex = s.diskSnapshotIndex;
  s.lastIndex = s.diskLastIndex;
  s.lastTerm = s.diskLastTerm;
  s.lastEntry = s.diskLastEntry;
  s.log = s.diskLog;
}

/**
 * Gives an invariant check access to the cluster, its history, and a way to report violations. `observed` is the state after the
 * current event, and `previousStates` the state before it. All arrays are in cluster order.
 */
export interface Scene {
  readonly ids: readonly NodeId[];
  readonly ghost: Ghost;
  readonly shadows: readonly Shadow[];
  readonly observed: readonly ObservedNode[];
  /** Compares whole logs instead of only what changed. Tests use it to validate the incremental checks. */
  readonly thorough: boolean;
  /** Reports a violation of `property`, with the nodes involved and the log index concerned, if any. */
  report(property: Property, detail: Breach, nodes: readonly NodeId[], index: LogIndex | null): void;
}
