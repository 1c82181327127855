// Checks Raft's 16 invariants (listed in invariants.ts, explained in docs/learn/raft-algorithm.md) after every event of a simulated run.
//
// The checker observes nodes from outside and keeps its own records: a history of the whole run (`GhostState`) and each node's
// state after its previous event (`PreviousNodeState`). Only what an event changed is checked, so the cost per event doesn't grow
// with the length of the run. Most events change nothing relevant and cost a few comparisons.

import type { DiskWrite } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { ReadonlyNodeView, RequestRecord, TraceEvent } from '../trace/event.ts';
import type { ClusterSetup } from '../trace/run.ts';
import type { BrokenAssumption, ViolationDetail, Violation } from '../trace/verdict.ts';
import { GhostState } from './ghostState.ts';
import type { InvariantName } from './invariants.ts';
import { checkCommitRule, checkLeaderCompleteness, checkAllLeadersComplete } from './invariants/completeness.ts';
import { checkConfigurations, markInitialConfigsChecked } from './invariants/configurations.ts';
import {
  recordVoteOnDisk,
  checkLeaderWasElected,
  checkOldVoteNotSaved,
  checkPreVoteRules,
  checkVoteNotChanged,
  checkMajorityBecomesLeader,
  recordPreVote,
  recordReceivedVote,
  trackPendingWrites,
} from './invariants/electionSafety.ts';
import { checkAppendOnly, checkLogMatching, checkTruncationKeepsCommitted, firstReplacedIndex } from './invariants/logMatching.ts';
import {
  checkDiskMonotone,
  checkMatchIndexesForPeer,
  checkNodeStateMonotone,
  checkIndexOrdering,
  checkMatchIndexes,
} from './invariants/monotone.ts';
import { checkPersistBeforeSend } from './invariants/persistence.ts';
import { checkStateMatchesSnapshot, checkSnapshot } from './invariants/snapshots.ts';
import { checkAppliedEntriesCommitted, checkCommittedEntriesAgree, checkStoreAfterApply } from './invariants/stateMachine.ts';
import { ClientHistoryChecker } from './linearizability/clientHistoryChecker.ts';
import { countStaleReads, emptyStaleReadStats, type StaleReadStats } from './linearizability/staleReads.ts';
import type { LinearizabilityVerdict } from './linearizability/linearizability.ts';
import { entryAt, sameEntry, type ObservedNodeMemory } from './logView.ts';
import {
  recordCrash,
  recordNodeDiskState,
  recordNodeVolatileState,
  recordProcessStart,
  isDiskUnchanged,
  isMemoryUnchanged,
  type InvariantCheckContext,
  PreviousNodeState,
} from './checkContext.ts';
import { isDiskRewrite } from '../trace/diskCommand.ts';
import { acceptForcedConfig, breaksAssumption, forgetEarlierDisk, nodesLeftOut, withRestartAfterRecovery } from './diskRewrites.ts';

export interface CheckerOptions {
  /** Compares whole logs and dictionaries after every event, instead of only what changed. Slow, so meant for tests. */
  readonly thorough?: boolean;
}

/** Checks the invariants of one run, event by event. */
export interface Checker {
  /**
   * Checks one event, in which only `event.node` may have changed, and returns the violations that haven't been reported before.
   *
   * `observed` is the state of all nodes after the event, in cluster order. `requests` lists all client requests of the run so
   * far; without it, replies to clients aren't checked.
   */
  afterEvent(event: TraceEvent, observed: readonly ReadonlyNodeView[], requests?: readonly RequestRecord[]): readonly Violation[];
  /** Whether the replies that clients have got so far are linearizable; `unknown` if the search reached a cost limit. */
  readonly linearizable: LinearizabilityVerdict;
  /** Local reads that returned something other than the committed value. They are allowed, so they are only counted (dissertation §6.4). */
  readonly staleReads: StaleReadStats;
  /** The violations so far, oldest first, at most 10 per property. A violation in the run's initial state has event number 0. */
  readonly violations: readonly Violation[];
  /** The commands so far that Raft isn't meant to survive. */
  readonly brokenAssumptions: readonly BrokenAssumption[];
  /** Returns whether `node` could be replaced now without breaking an assumption. */
  isSafeToReplace(node: NodeId): boolean;
  /** The highest entry that any node has ever considered committed, even if that node has crashed since. Null if there is none yet. */
  readonly committed: { readonly index: LogIndex; readonly term: Term } | null;
  /** Returns the term of the entry that was first committed at `index`, if any. */
  committedTermAt(index: LogIndex): Term | undefined;
  /** Returns an independent copy, for a checkpoint. Costs a few pointers per 256 log entries. */
  clone(): Checker;
}

/** Creates the invariant checker for a run that starts with `cluster`, and checks the nodes' initial state, given in `observed`. */
export function createChecker(cluster: ClusterSetup, observed: readonly ReadonlyNodeView[], options: CheckerOptions = {}): Checker {
  const ids = cluster.nodes.map(({ id }) => id);
  const checker = new RunChecker(ids, createGhostState(cluster), ClientHistoryChecker.of(cluster), options.thorough ?? false);
  checker.begin(cluster, observed);
  return checker;
}

function createGhostState({ nodes, voters, learners, options }: ClusterSetup): GhostState {
  return new GhostState(nodes.length, { voters, votersOutgoing: [], learners }, options.maxSessions);
}

/** Records a received vote or pre-vote. Must run before the checks of the same event, which count these votes. */
function recordVoteReply(previous: PreviousNodeState, message: Message | undefined): void {
  if (message?.type === 'RequestVoteReply') recordReceivedVote(previous, message);
  else if (message?.type === 'PreVoteReply') recordPreVote(previous, message);
}

function isAlreadyReported(known: readonly Violation[], detail: ViolationDetail): boolean {
  if (known.length === 0) return false;
  // A violation that differs only in its `past` flag is the same violation.
  const textOf = (violationDetail: ViolationDetail): string => JSON.stringify({ ...violationDetail, past: undefined });
  const text = textOf(detail);
  return known.some((violation) => textOf(violation.detail) === text);
}

const NO_VIOLATIONS: readonly Violation[] = [];
const NO_REQUESTS: readonly RequestRecord[] = [];
const MAX_VIOLATIONS_PER_PROPERTY = 10;

class RunChecker implements Checker, InvariantCheckContext {
  ids: readonly NodeId[];
  readonly ghost: GhostState;
  readonly clients: ClientHistoryChecker;
  readonly thorough: boolean;
  previousStates: PreviousNodeState[];
  observed: readonly ReadonlyNodeView[] = [];
  violations: Violation[] = [];
  staleReads: StaleReadStats = emptyStaleReadStats;
  #positions: Map<NodeId, number>;
  brokenAssumptions: readonly BrokenAssumption[] = [];
  /** The nodes that the latest `recover` left out, as long as they are down and their disks unchanged. */
  #leftOut: readonly NodeId[] = [];
  #event: TraceEvent | null = null;
  #found: Violation[] | null = null;
  #dicts = new Map<LogIndex, RecordedKeyValueState>();

  constructor(ids: readonly NodeId[], ghost: GhostState, clients: ClientHistoryChecker, thorough: boolean) {
    this.ids = ids;
    this.ghost = ghost;
    this.clients = clients;
    this.thorough = thorough;
    this.previousStates = ids.map(() => new PreviousNodeState(ids.length));
    this.#positions = new Map(ids.map((id, at) => [id, at]));
  }

  begin(cluster: ClusterSetup, observed: readonly ReadonlyNodeView[]): void {
    this.observed = observed;
    recordPreparedLogs(this, cluster);
    observed.forEach((observedNode, at) => {
      const previous = this.previousStates[at];
      if (previous === undefined) return;
      checkDisk(this, at, previous, observedNode);
      if (observedNode.node !== null) checkProcessStart(this, at, previous, observedNode.node, null);
    });
    this.#found = null;
  }

  get linearizable(): LinearizabilityVerdict {
    return this.clients.verdict;
  }

  afterEvent(
    event: TraceEvent,
    observed: readonly ReadonlyNodeView[],
    requests: readonly RequestRecord[] = NO_REQUESTS,
  ): readonly Violation[] {
    if (observed.length > this.ids.length) this.#addNodes(observed);
    if (event.node === null) return NO_VIOLATIONS;
    const at = this.#positions.get(event.node);
    if (at === undefined) return NO_VIOLATIONS;
    const observedNode = observed[at];
    const previous = this.previousStates[at];
    if (observedNode === undefined || previous === undefined) return NO_VIOLATIONS;
    this.observed = observed;
    this.#event = event;

    const { command } = event;
    if (command !== null && isDiskRewrite(command)) {
      if (breaksAssumption(this, command)) this.brokenAssumptions = [...this.brokenAssumptions, { command, event: event.id }];
      if (command.type === 'recover') acceptForcedConfig(this, observedNode);
      else forgetEarlierDisk(this, at, previous, observedNode);
      this.#leftOut = command.type === 'recover' ? nodesLeftOut(observed, command) : this.#leftOut.filter((id) => id !== event.node);
    } else if (command?.type === 'restart' && this.#leftOut.includes(event.node)) {
      this.brokenAssumptions = withRestartAfterRecovery(this.brokenAssumptions, event.node);
      this.#leftOut = this.#leftOut.filter((id) => id !== event.node);
    }
    const { node } = observedNode;
    if (event.kind === 'deliver') recordVoteReply(previous, event.message?.message);
    trackPendingWrites(previous, observedNode, event);
    if (node === null) {
      if (previous.up) recordCrash(previous);
    } else if (!previous.up) checkProcessStart(this, at, previous, node, event);
    else if (event.persist.length > 0 || this.thorough || !isMemoryUnchanged(previous, node)) {
      checkMemory(this, at, previous, node, event);
    }
    if (this.thorough || !isDiskUnchanged(previous, observedNode.disk)) checkDisk(this, at, previous, observedNode);
    if (node !== null && node.role === 'leader') checkMatchIndexes(this, at, previous, node);
    if (node !== null && node.role === 'candidate') checkMajorityBecomesLeader(this, previous, node, observedNode);
    if (event.sent.length > 0) checkPersistBeforeSend(this, at, observedNode, event);
    for (const { detail, nodes } of this.clients.afterEvent(event, requests)) {
      this.report('Linearizability', detail, nodes, null);
    }
    if (event.replies.length > 0) this.staleReads = countStaleReads(this.staleReads, event, requests, this.ghost.referenceState);
    if (this.thorough) checkThoroughly(this, node, this.#dicts);

    const found = this.#found;
    if (found === null) return NO_VIOLATIONS;
    this.#found = null;
    return found;
  }

  isSafeToReplace(node: NodeId): boolean {
    return !breaksAssumption(this, { type: 'replace', node });
  }

  get committed(): Checker['committed'] {
    const { committed } = this.ghost;
    const entry = committed.get(committed.length - 1)?.entry;
    return entry === undefined ? null : { index: entry.index, term: entry.term };
  }

  committedTermAt(index: LogIndex): Term | undefined {
    return this.ghost.committed.get(index)?.entry.term;
  }

  report(property: InvariantName, detail: ViolationDetail, nodes: readonly NodeId[], index: LogIndex | null): void {
    const { violations } = this;
    const known = violations.filter((v) => v.property === property);
    // A violation that persists over several events is reported once.
    if (known.length >= MAX_VIOLATIONS_PER_PROPERTY || isAlreadyReported(known, detail)) return;
    const event = this.#event;
    const violation: Violation = {
      property,
      time: event?.time ?? 0,
      event: event?.id ?? 0,
      detail,
      nodes,
      index,
      ...(this.brokenAssumptions.length > 0 && { brokenAssumptions: this.brokenAssumptions }),
    };
    this.violations = [...violations, violation];
    this.#found = [...(this.#found ?? []), violation];
  }

  /** Starts tracking nodes that have joined the cluster. They come last in `observed` and have no history. */
  #addNodes(observed: readonly ReadonlyNodeView[]): void {
    const joined = observed.slice(this.ids.length).map(({ id }) => id);
    this.ids = [...this.ids, ...joined];
    this.#positions = new Map(this.ids.map((id, at) => [id, at]));
    for (const previous of this.previousStates) for (let i = 0; i < joined.length; i += 1) previous.addNode();
    for (let i = 0; i < joined.length; i += 1) {
      this.ghost.addNode();
      this.previousStates.push(new PreviousNodeState(this.ids.length));
    }
  }

  clone(): Checker {
    const copy = new RunChecker(this.ids, this.ghost.clone(), this.clients.clone(), this.thorough);
    copy.previousStates = this.previousStates.map((previous) => previous.clone());
    copy.violations = this.violations;
    copy.staleReads = this.staleReads;
    copy.brokenAssumptions = this.brokenAssumptions;
    copy.#leftOut = this.#leftOut;
    copy.#positions = this.#positions;
    copy.#dicts = new Map(this.#dicts);
    return copy;
  }
}

// The extra checks of thorough mode. They are too slow for normal runs; tests use them to validate the incremental checks.

/** A node's key-value store as JSON, recorded at one `lastApplied` index to compare with other nodes that reach the same index. */
export interface RecordedKeyValueState {
  readonly node: NodeId;
  readonly text: string;
}

/**
 * Checks every leader against every committed entry, every leader's `matchIndex` values, all entries that `node` has committed,
 * and its dictionary against the one recorded at the same `lastApplied`.
 */
function checkThoroughly(
  context: InvariantCheckContext,
  node: ObservedNodeMemory | null,
  dicts: Map<LogIndex, RecordedKeyValueState>,
): void {
  checkAllLeadersComplete(context);
  for (let peer = 0; peer < context.ids.length; peer += 1) checkMatchIndexesForPeer(context, peer);
  if (node === null) return;
  checkAllCommitted(context, node);
  checkDict(context, node, dicts);
}

function checkAllCommitted(context: InvariantCheckContext, node: ObservedNodeMemory): void {
  for (let index = node.log.snapshotIndex + 1; index <= node.commitIndex; index += 1) {
    const entry = entryAt(node.log, index);
    const committed = context.ghost.committed.get(index);
    if (entry === undefined || committed === undefined) return;
    if (sameEntry(entry, committed.entry)) continue;
    context.report(
      'State Machine Safety',
      { kind: 'commitsOther', node: node.id, entry, other: committed.node, otherEntry: committed.entry, commitTerm: committed.commitTerm },
      [...new Set([committed.node, node.id])],
      index,
    );
    return;
  }
}

function checkDict(context: InvariantCheckContext, node: ObservedNodeMemory, dicts: Map<LogIndex, RecordedKeyValueState>): void {
  const text = JSON.stringify([...node.dict].sort(([a], [b]) => (a < b ? -1 : 1)));
  const before = dicts.get(node.lastApplied);
  if (before === undefined) dicts.set(node.lastApplied, { node: node.id, text });
  else if (before.text !== text) {
    context.report(
      'State Machine Safety',
      { kind: 'dictsDiffer', node: node.id, lastApplied: node.lastApplied, dict: text, other: before.node, otherDict: before.text },
      [before.node, node.id],
      node.lastApplied,
    );
  }
}

// The order of the checks for one step of one node. The log is checked first, because the other checks rely on it.

/** Checks a process that has just started, as if it had taken one step from the state on its disk. */
function checkProcessStart(
  context: InvariantCheckContext,
  at: number,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  event: TraceEvent | null,
): void {
  recordProcessStart(previous);
  checkMemory(context, at, previous, node, event);
}

/** Checks how a node's memory differs from `previous`, then updates `previous`. */
function checkMemory(
  context: InvariantCheckContext,
  at: number,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  event: TraceEvent | null,
): void {
  const compacted = node.log.snapshotIndex !== previous.snapshotIndex;
  const restored = (compacted && deliversSnapshot(event)) || isFirstStep(previous);
  const configMayHaveChanged = checkLog(context, previous, node, event === null ? NO_WRITES : event.persist);
  checkNodeStateMonotone(context, previous, node);
  checkIndexOrdering(context, node);
  const ballotChanged = node.currentTerm !== previous.currentTerm || node.votedFor !== previous.votedFor;
  if (isFirstStep(previous) || ballotChanged || node.role !== previous.role) {
    checkVoteNotChanged(context, at, previous, node, event);
    if (event !== null && node.currentTerm > previous.currentTerm) checkOldVoteNotSaved(context, previous, node, event);
    if (ballotChanged && event !== null && !isFirstStep(previous)) checkPreVoteRules(context, previous, node, event);
    if (node.role !== previous.role || node.currentTerm !== previous.currentTerm) previous.match.fill(0);
    if (checkLeaderWasElected(context, previous, node)) checkLeaderCompleteness(context, node);
  }
  if (node.commitIndex > previous.commitIndex) {
    checkCommitRule(context, previous, node);
    checkCommittedEntriesAgree(context, previous, node, restored);
  }
  if (compacted) checkSnapshot(context, node.id, node.log, node.snapshot);
  if (restored) checkStateMatchesSnapshot(context, node);
  if (node.lastApplied !== previous.lastApplied) {
    checkAppliedEntriesCommitted(context, previous, node, event);
    if (node.lastApplied > previous.lastApplied)
      checkStoreAfterApply(context, node, Math.max(previous.lastApplied, restored ? node.log.snapshotIndex : 0));
  }
  if (configMayHaveChanged || compacted || node.configIndex !== previous.configIndex || node.config !== previous.config)
    checkConfigurations(context, previous, node);
  recordNodeVolatileState(previous, node, context.ghost.copyLogIfNeeded(node.log));
}

/** Returns true until the first step of a process has been checked; only then does `previous` have a configuration. */
function isFirstStep(previous: PreviousNodeState): boolean {
  return previous.config === null;
}

/** Returns true if the event delivers a leader's snapshot, as opposed to the node compacting its own log. */
function deliversSnapshot(event: TraceEvent | null): boolean {
  if (event === null) return false;
  if (event.kind === 'deliver' && event.message?.message.type === 'InstallSnapshot') return true;
  // If the snapshot came in an opaque message, only the note shows it.
  return event.notes.some(({ what }) => what === 'snapshotInstalled');
}

const NO_WRITES: readonly DiskWrite[] = [];

/** Checks the changes to a node's in-memory log. Returns true if a configuration entry may have been added or removed. */
function checkLog(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  persist: readonly DiskWrite[],
): boolean {
  const { ghost, thorough } = context;
  const { log, id } = node;
  const appended = lowestAppended(persist);
  const replaced = firstReplacedIndex(ghost, log, previous, thorough ? 0 : appended);
  // A truncation followed by appending the same entries is visible only in the disk writes.
  const cut = Math.min(replaced, lowestTruncated(persist));
  if (cut <= previous.lastIndex) {
    checkAppendOnly(context, previous, node, cut);
    const term = Math.max(previous.currentTerm, node.currentTerm);
    checkTruncationKeepsCommitted(context, id, previous, cut, term, 'log', cut > log.snapshotIndex ? replaced : cut);
  }
  return checkLogMatching(context, id, log, thorough ? 1 : Math.min(cut, appended)) || cut <= previous.configIndex;
}

function lowestTruncated(persist: readonly DiskWrite[]): LogIndex {
  let lowest = Infinity;
  for (const { truncateFrom } of persist) {
    if (truncateFrom !== null && truncateFrom < lowest) lowest = truncateFrom;
  }
  return lowest;
}

function lowestAppended(persist: readonly DiskWrite[]): LogIndex {
  let lowest = Infinity;
  for (const { append } of persist) lowest = Math.min(lowest, append[0]?.index ?? Infinity);
  return lowest;
}

/** Checks how a node's disk differs from `previous`, then updates `previous`. */
function checkDisk(context: InvariantCheckContext, at: number, previous: PreviousNodeState, observedNode: ReadonlyNodeView): void {
  const { ghost, thorough } = context;
  const { disk, id } = observedNode;
  const { log } = disk;
  checkDiskMonotone(context, previous, id, disk);
  recordVoteOnDisk(context, at, previous, disk);
  const old = {
    lastIndex: previous.diskLastIndex,
    lastTerm: previous.diskLastTerm,
    log: previous.diskLog,
    snapshotIndex: previous.diskSnapshotIndex,
    commitIndex: 0,
  };
  const replaced = firstReplacedIndex(ghost, log, old, thorough ? 0 : Infinity);
  const lost = replaced <= previous.diskLastIndex;
  if (lost) checkTruncationKeepsCommitted(context, id, old, replaced, Math.max(previous.diskTerm, disk.currentTerm), 'disk');
  checkLogMatching(context, id, log, thorough ? 1 : replaced);
  if (log.snapshotIndex !== previous.diskSnapshotIndex && disk.snapshot !== observedNode.node?.snapshot) {
    checkSnapshot(context, id, log, disk.snapshot);
  }
  recordNodeDiskState(previous, disk, ghost.copyLogIfNeeded(log));
  if (lost) checkMatchIndexesForPeer(context, at);
}

// Runs that start with prepared logs: reconstructs the history that such a cluster must have had.

/**
 * Records the prepared logs and their committed entries in the ghost state. The term in which an entry was committed is unknown,
 * so the earliest possible one, the entry's own, is used. Logs may conflict in their uncommitted parts (Figures 7 and 8 of the
 * paper).
 */
function recordPreparedLogs(context: InvariantCheckContext, cluster: ClusterSetup): void {
  const { committed } = context.ghost;
  for (const { id, log, commitIndex } of cluster.nodes) {
    checkLogMatching(context, id, { entries: log, snapshotIndex: 0, snapshotTerm: 0 }, 1);
    markInitialConfigsChecked(context, id, log);
    for (const entry of log.slice(0, commitIndex)) {
      const before = committed.get(entry.index);
      if (before === undefined) {
        committed.set(entry.index, { entry, commitTerm: entry.term, node: id });
      } else if (!sameEntry(before.entry, entry)) {
        context.report(
          'State Machine Safety',
          { kind: 'committedTwoWays', node: id, entry, other: before.node, otherEntry: before.entry },
          [before.node, id],
          entry.index,
        );
        break;
      }
    }
  }
  context.ghost.applyCommitted();
}
