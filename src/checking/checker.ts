// Checks Raft's 16 invariants (listed in invariants.ts, explained in docs/raft.md) after every event of a simulated run.
//
// The checker observes nodes from outside and keeps its own records: a history of the whole run (`GhostState`) and each node's
// state after its previous event (`PreviousNodeState`). Only what an event changed is checked, so the cost per event doesn't grow
// with the length of the run. Most events change nothing relevant and cost a few comparisons.

import type { DiskWrite } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { ObservedNode, RequestRecord, TraceEvent } from '../trace/event.ts';
import type { ClusterSetup } from '../trace/run.ts';
import type { Breach, Violation } from '../trace/verdict.ts';
import { Ghost } from './ghost.ts';
import type { Property } from './invariants.ts';
import { checkCommitRule, checkElected, checkEveryLeader } from './invariants/completeness.ts';
import { checkConfigurations, noteConfigurations } from './invariants/configurations.ts';
import {
  bindVote,
  checkLeadership,
  checkPreVote,
  checkVoteInMemory,
  checkWon,
  notePreVote,
  noteVote,
  noteWrites,
} from './invariants/electionSafety.ts';
import { checkAppendOnly, checkLogMatching, checkTruncation, firstReplaced } from './invariants/logMatching.ts';
import { checkDiskMonotone, checkLeadersOf, checkMonotone, checkOrder, checkProgress } from './invariants/monotone.ts';
import { checkSent } from './invariants/persistence.ts';
import { checkRestored, checkSnapshot } from './invariants/snapshots.ts';
import { checkApplied, checkCommitted, checkEffects } from './invariants/stateMachine.ts';
import { ClientHistory, countStaleReads, noStaleReads, type StaleReads } from './linearizability/clientHistory.ts';
import type { LinearizabilityVerdict } from './linearizability/linearizability.ts';
import { entryAt, sameEntry, type SeenNode } from './logView.ts';
import { noteCrash, noteDisk, noteMemory, noteStart, sameDisk, sameMemory, type Scene, Shadow } from './shadow.ts';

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
  afterEvent(event: TraceEvent, observed: readonly ObservedNode[], requests?: readonly RequestRecord[]): readonly Violation[];
  /** Whether the replies that clients have got so far are linearizable; `unknown` if the search reached a cost limit. */
  readonly linearizable: LinearizabilityVerdict;
  /** Local reads that returned something other than the committed value. They are allowed, so they are only counted (dissertation §6.4). */
  readonly staleReads: StaleReads;
  /** The violations so far, oldest first, at most 10 per property. A violation in the run's initial state has event number 0. */
  readonly violations: readonly Violation[];
  /** The highest entry that any node has ever considered committed, even if that node has crashed since. Null if there is none yet. */
  readonly committed: { readonly index: LogIndex; readonly term: Term } | null;
  /** Returns an independent copy, for a checkpoint. Costs a few pointers per 256 log entries. */
  clone(): Checker;
}

/** Creates the invariant checker for a run that starts with `cluster`, and checks the nodes' initial state, given in `observed`. */
export function createChecker(cluster: ClusterSetup, observed: readonly ObservedNode[], options: CheckerOptions = {}): Checker {
  const ids = cluster.nodes.map(({ id }) => id);
  const watch = new RunChecker(ids, ghostOf(cluster), ClientHistory.of(cluster), options.thorough ?? false);
  watch.begin(cluster, observed);
  return watch;
}

function ghostOf({ nodes, voters, learners, options }: ClusterSetup): Ghost {
  return new Ghost(nodes.length, { voters, votersOutgoing: [], learners }, options.maxSessions);
}

/** Records a received vote or pre-vote. Must run before the checks of the same event, which count these votes. */
function noteAnswer(s: Shadow, message: Message | undefined): void {
  if (message?.type === 'RequestVoteReply') noteVote(s, message);
  else if (message?.type === 'PreVoteReply') notePreVote(s, message);
}

function isTold(known: readonly Violation[], detail: Breach): boolean {
  if (known.length === 0) return false;
  // A violation that differs only in its `past` flag is the same violation.
  const textOf = (breach: Breach): string => JSON.stringify({ ...breach, past: undefined });
  const text = textOf(detail);
  return known.some((violation) => textOf(violation.detail) === text);
}

const NONE: readonly Violation[] = [];
const NO_REQUESTS: readonly RequestRecord[] = [];
const MOST_OF_EACH = 10;

class RunChecker implements Checker, Scene {
  ids: readonly NodeId[];
  readonly ghost: Ghost;
  readonly clients: ClientHistory;
  readonly thorough: boolean;
  shadows: Shadow[];
  observed: readonly ObservedNode[] = [];
  violations: Violation[] = [];
  staleReads: StaleReads = noStaleReads;
  #positions: Map<NodeId, number>;
  #event: TraceEvent | null = null;
  #found: Violation[] | null = null;
  #dicts = new Map<LogIndex, SeenDict>();

  constructor(ids: readonly NodeId[], ghost: Ghost, clients: ClientHistory, thorough: boolean) {
    this.ids = ids;
    this.ghost = ghost;
    this.clients = clients;
    this.thorough = thorough;
    this.shadows = ids.map(() => new Shadow(ids.length));
    this.#positions = new Map(ids.map((id, at) => [id, at]));
  }

  begin(cluster: ClusterSetup, observed: readonly ObservedNode[]): void {
    this.observed = observed;
    prepareGhost(this, cluster);
    observed.forEach((o, at) => {
      const s = this.shadows[at];
      if (s === undefined) return;
      stepDisk(this, at, s, o);
      if (o.node !== null) stepStart(this, at, s, o.node, null);
    });
    this.#found = null;
  }

  get linearizable(): LinearizabilityVerdict {
    return this.clients.verdict;
  }

  afterEvent(event: TraceEvent, observed: readonly ObservedNode[], requests: readonly RequestRecord[] = NO_REQUESTS): readonly Violation[] {
    if (observed.length > this.ids.length) this.#grow(observed);
    if (event.node === null) return NONE;
    const at = this.#positions.get(event.node);
    if (at === undefined) return NONE;
    const o = observed[at];
    const s = this.shadows[at];
    if (o === undefined || s === undefined) return NONE;
    this.observed = observed;
    this.#event = event;

    const { node } = o;
    if (event.kind === 'deliver') noteAnswer(s, event.message?.message);
    noteWrites(s, o, event);
    if (node === null) {
      if (s.up) noteCrash(s);
    } else if (!s.up) stepStart(this, at, s, node, event);
    else if (event.persist.length > 0 || this.thorough || !sameMemory(s, node)) {
      stepMemory(this, at, s, node, event);
    }
    if (this.thorough || !sameDisk(s, o.disk)) stepDisk(this, at, s, o);
    if (node !== null && node.role === 'leader') checkProgress(this, at, s, node);
    if (node !== null && node.role === 'candidate') checkWon(this, s, node, o);
    if (event.sent.length > 0) checkSent(this, at, o, event);
    for (const { breach, nodes } of this.clients.afterEvent(event, requests)) {
      this.report('Linearizability', breach, nodes, null);
    }
    if (event.replies.length > 0) this.staleReads = countStaleReads(this.staleReads, event, requests, this.ghost.replica);
    if (this.thorough) checkThoroughly(this, node, this.#dicts);

    const found = this.#found;
    if (found === null) return NONE;
    this.#found = null;
    return found;
  }

  get committed(): Checker['committed'] {
    const { committed } = this.ghost;
    const entry = committed.get(committed.length - 1)?.entry;
    return entry === undefined ? null : { index: entry.index, term: entry.term };
  }

  report(property: Property, detail: Breach, nodes: readonly NodeId[], index: LogIndex | null): void {
    const { violations } = this;
    const known = violations.filter((v) => v.property === property);
    // A violation that persists over several events is reported once.
    if (known.length >= MOST_OF_EACH || isTold(known, detail)) return;
    const event = this.#event;
    const violation: Violation = {
      property,
      time: event?.time ?? 0,
      event: event?.id ?? 0,
      detail,
      nodes,
      index,
    };
    this.violations = [...violations, violation];
    this.#found = [...(this.#found ?? []), violation];
  }

  /** Starts tracking nodes that have joined the cluster. They come last in `observed` and have no history. */
  #grow(observed: readonly ObservedNode[]): void {
    const joined = observed.slice(this.ids.length).map(({ id }) => id);
    this.ids = [...this.ids, ...joined];
    this.#positions = new Map(this.ids.map((id, at) => [id, at]));
    for (const s of this.shadows) for (let i = 0; i < joined.length; i += 1) s.grow();
    for (let i = 0; i < joined.length; i += 1) {
      this.ghost.grow();
      this.shadows.push(new Shadow(this.ids.length));
    }
  }

  clone(): Checker {
    const copy = new RunChecker(this.ids, this.ghost.clone(), this.clients.clone(), this.thorough);
    copy.shadows = this.shadows.map((s) => s.clone());
    copy.violations = this.violations;
    copy.staleReads = this.staleReads;
    copy.#positions = this.#positions;
    copy.#dicts = new Map(this.#dicts);
    return copy;
  }
}

// The extra checks of thorough mode. They are too slow for normal runs; tests use them to validate the incremental checks.

/** A node's dictionary as JSON, recorded at one `lastApplied` index to compare with other nodes that reach the same index. */
export interface SeenDict {
  readonly node: NodeId;
  readonly text: string;
}

/**
 * Checks every leader against every committed entry, every leader's `matchIndex` values, all entries that `node` has committed,
 * and its dictionary against the one recorded at the same `lastApplied`.
 */
function checkThoroughly(scene: Scene, n: SeenNode | null, dicts: Map<LogIndex, SeenDict>): void {
  checkEveryLeader(scene);
  for (let peer = 0; peer < scene.ids.length; peer += 1) checkLeadersOf(scene, peer);
  if (n === null) return;
  checkAllCommitted(scene, n);
  checkDict(scene, n, dicts);
}

function checkAllCommitted(scene: Scene, n: SeenNode): void {
  for (let index = n.log.snapshotIndex + 1; index <= n.commitIndex; index += 1) {
    const entry = entryAt(n.log, index);
    const committed = scene.ghost.committed.get(index);
    if (entry === undefined || committed === undefined) return;
    if (sameEntry(entry, committed.entry)) continue;
    scene.report(
      'State Machine Safety',
      { kind: 'commitsOther', node: n.id, entry, other: committed.node, otherEntry: committed.entry, commitTerm: committed.commitTerm },
      [...new Set([committed.node, n.id])],
      index,
    );
    return;
  }
}

function checkDict(scene: Scene, n: SeenNode, dicts: Map<LogIndex, SeenDict>): void {
  const text = JSON.stringify([...n.dict].sort(([a], [b]) => (a < b ? -1 : 1)));
  const before = dicts.get(n.lastApplied);
  if (before === undefined) dicts.set(n.lastApplied, { node: n.id, text });
  else if (before.text !== text) {
    scene.report(
      'State Machine Safety',
      { kind: 'dictsDiffer', node: n.id, lastApplied: n.lastApplied, dict: text, other: before.node, otherDict: before.text },
      [before.node, n.id],
      n.lastApplied,
    );
  }
}

// The order of the checks for one step of one node. The log is checked first, because the other checks rely on it.

/** Checks a process that has just started, as if it had taken one step from the state on its disk. */
function stepStart(scene: Scene, at: number, s: Shadow, n: SeenNode, event: TraceEvent | null): void {
  noteStart(s);
  stepMemory(scene, at, s, n, event);
}

/** Checks how a node's memory differs from `previous`, then updates `previous`. */
function stepMemory(scene: Scene, at: number, s: Shadow, n: SeenNode, event: TraceEvent | null): void {
  const compacted = n.log.snapshotIndex !== s.snapshotIndex;
  const restored = (compacted && installs(event)) || isStart(s);
  const configures = checkLog(scene, s, n, event === null ? NO_WRITES : event.persist);
  checkMonotone(scene, s, n);
  checkOrder(scene, n);
  const ballotChanged = n.currentTerm !== s.currentTerm || n.votedFor !== s.votedFor;
  if (isStart(s) || ballotChanged || n.role !== s.role) {
    checkVoteInMemory(scene, at, s, n, event);
    if (ballotChanged && event !== null && !isStart(s)) checkPreVote(scene, s, n, event);
    if (n.role !== s.role || n.currentTerm !== s.currentTerm) s.match.fill(0);
    if (checkLeadership(scene, s, n)) checkElected(scene, n);
  }
  if (n.commitIndex > s.commitIndex) {
    checkCommitRule(scene, s, n);
    checkCommitted(scene, s, n, restored);
  }
  if (compacted) checkSnapshot(scene, n.id, n.log, n.snapshot);
  if (restored) checkRestored(scene, n);
  if (n.lastApplied !== s.lastApplied) {
    checkApplied(scene, s, n, event);
    if (n.lastApplied > s.lastApplied) checkEffects(scene, n, Math.max(s.lastApplied, restored ? n.log.snapshotIndex : 0));
  }
  if (configures || compacted || n.configIndex !== s.configIndex || n.config !== s.config) checkConfigurations(scene, s, n);
  noteMemory(s, n, scene.ghost.kept(n.log));
}

/** Returns true until the first step of a process has been checked; only then does `previous` have a configuration. */
function isStart(s: Shadow): boolean {
  return s.config === null;
}

/** Returns true if the event delivers a leader's snapshot, as opposed to the node compacting its own log. */
function installs(event: TraceEvent | null): boolean {
  return event?.kind === 'deliver' && event.message?.message.type === 'InstallSnapshot';
}

const NO_WRITES: readonly DiskWrite[] = [];

/** Checks the changes to a node's in-memory log. Returns true if a configuration entry may have been added or removed. */
function checkLog(scene: Scene, s: Shadow, n: SeenNode, persist: readonly DiskWrite[]): boolean {
  const { ghost, thorough } = scene;
  const { log, id } = n;
  const appended = lowestAppended(persist);
  const replaced = firstReplaced(ghost, log, s, thorough ? 0 : appended);
  // A truncation followed by appending the same entries is visible only in the disk writes.
  const cut = Math.min(replaced, lowestCut(persist));
  if (cut <= s.lastIndex) {
    checkAppendOnly(scene, s, n, cut);
    checkTruncation(scene, id, s, cut, Math.max(s.currentTerm, n.currentTerm), 'log');
  }
  return checkLogMatching(scene, id, log, thorough ? 1 : Math.min(cut, appended)) || cut <= s.configIndex;
}

function lowestCut(persist: readonly DiskWrite[]): LogIndex {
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
function stepDisk(scene: Scene, at: number, s: Shadow, o: ObservedNode): void {
  const { ghost, thorough } = scene;
  const { disk, id } = o;
  const { log } = disk;
  checkDiskMonotone(scene, s, id, disk);
  if (disk.votedFor !== null) bindVote(scene, at, disk.currentTerm, disk.votedFor, 'disk');
  const old = { lastIndex: s.diskLastIndex, lastTerm: s.diskLastTerm, log: s.diskLog, snapshotIndex: s.diskSnapshotIndex, commitIndex: 0 };
  const replaced = firstReplaced(ghost, log, old, thorough ? 0 : Infinity);
  const lost = replaced <= s.diskLastIndex;
  if (lost) checkTruncation(scene, id, old, replaced, Math.max(s.diskTerm, disk.currentTerm), 'disk');
  checkLogMatching(scene, id, log, thorough ? 1 : replaced);
  if (log.snapshotIndex !== s.diskSnapshotIndex && disk.snapshot !== o.node?.snapshot) {
    checkSnapshot(scene, id, log, disk.snapshot);
  }
  noteDisk(s, disk, ghost.kept(log));
  if (lost) checkLeadersOf(scene, at);
}

// Runs that start with prepared logs: reconstructs the history that such a cluster must have had.

/**
 * Records the prepared logs and their committed entries in the ghost state. The term in which an entry was committed is unknown,
 * so the earliest possible one, the entry's own, is used. Logs may conflict in their uncommitted parts (Figures 7 and 8 of the
 * paper).
 */
function prepareGhost(scene: Scene, cluster: ClusterSetup): void {
  const { committed } = scene.ghost;
  for (const { id, log, commitIndex } of cluster.nodes) {
    checkLogMatching(scene, id, { entries: log, snapshotIndex: 0, snapshotTerm: 0 }, 1);
    noteConfigurations(scene, id, log);
    for (const entry of log.slice(0, commitIndex)) {
      const before = committed.get(entry.index);
      if (before === undefined) {
        committed.set(entry.index, { entry, commitTerm: entry.term, node: id });
      } else if (!sameEntry(before.entry, entry)) {
        scene.report(
          'State Machine Safety',
          { kind: 'committedTwoWays', node: id, entry, other: before.node, otherEntry: before.entry },
          [before.node, id],
          entry.index,
        );
        break;
      }
    }
  }
  scene.ghost.advanceReplica();
}
