// What the cluster as a whole knows, read off one frame: who leads, how far
// the log is committed, and what will become of every entry. Facts are worked
// out once per frame and kept with it, so that asking per cell is cheap.

import type { Configuration, Entry, LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import type { PageState } from '../contract/pageState.ts';
import { claimedBy, type Counting, type Leadership, leadershipOf, majorityOf } from './whoLeads.ts';

/**
 * What is true of one entry on one node.
 * `committed`: it is the committed entry of its index, whether or not this node knows.
 * `believed`: some node takes it for committed, and nothing is promised, since a bug is on or a property broken.
 * `durable`: on this node's disk, undecided. `memory`: a crash now would lose it.
 * `doomed`: the committed log has another entry there (or at an index before
 * it), so a leader will remove it, as long as the paper's rules hold. P5.3
 */
export type EntryFate = 'committed' | 'believed' | 'durable' | 'memory' | 'doomed';

/** An entry’s fate, and whether a committed one is still missing on this node’s own disk. */
export type CellFate = EntryFate | 'committedHere';

/** The node with this id; null if the cluster has none. */
export function nodeOf(frame: Frame, id: NodeId): NodeFrame | null {
  return frame.nodes.find((node) => node.id === id) ?? null;
}

/** Is the way from one node to the other cut? */
export function isCut(frame: Frame, from: NodeId, to: NodeId): boolean {
  return frame.cuts.some((cut) => cut.from === from && cut.to === to);
}

/** The last index of a node's log; 0 when it is empty. */
export function lastLogIndex(node: NodeFrame): LogIndex {
  return node.snapshotIndex + node.entries.length;
}

/** The entry at `index`; null when the log ends before it or has compacted it away. */
export function entryAt(node: NodeFrame, index: LogIndex): Entry | null {
  return node.entries[index - node.snapshotIndex - 1] ?? null;
}

/** The term at `index`, the snapshot's last entry included; null when the node no longer or not yet has it. */
export function termAt(node: NodeFrame, index: LogIndex): Term | null {
  if (index === node.snapshotIndex) return node.snapshotTerm;
  return entryAt(node, index)?.term ?? null;
}

/** Who leads, what keeps it from committing, and who only thinks it leads: whoLeads.ts says how that is decided. */
export function leadership(frame: Frame): Leadership<NodeFrame> {
  return factsOf(frame).leadership;
}

/** Who leads; null: no node does. It may be unable to commit: `leadership` says why. */
export function newestLeader(frame: Frame): NodeFrame | null {
  return leadership(frame).leader;
}

/** Who leads, the newest leader first: one node, or none; more only where Election Safety is broken. */
export function leadersOf(frame: Frame): readonly NodeFrame[] {
  const { leader, rivals } = leadership(frame);
  return leader === null ? [] : [leader, ...rivals];
}

/** Is there a leader that can’t commit, and is that told? While the page asks, it is for the reader to find out. */
export function isHindered(frame: Frame): boolean {
  return frame.asked !== true && leadership(frame).hindrance !== null;
}

/** The term that is spoken of: the leader’s, though others may be in a later one; without a leader the highest. */
export function termOnShow(frame: Frame): Term {
  return newestLeader(frame)?.currentTerm ?? highestTerm(frame);
}

/** It thinks it leads, and can’t commit any more: it was replaced, or has no majority while others are in a later term. */
export function isOldLeader({ id }: NodeFrame, frame: Frame): boolean {
  return leadership(frame).old.has(id);
}

/** The highest term any node has seen, nodes that are down included. */
export function highestTerm(frame: Frame): Term {
  return factsOf(frame).highestTerm;
}

/**
 * Up to where the log is committed: the highest commitIndex of any node, or
 * what was committed before every node that knew it crashed.
 */
export function committedIndex(frame: Frame): LogIndex {
  return factsOf(frame).committedIndex;
}

/** Who takes the log for committed up to `committedIndex`, where that is no more than a belief; null: it is the truth, or nothing is. */
export function believersOf(frame: Frame): NodeId[] | null {
  const upTo = committedIndex(frame);
  if (upTo === 0 || isSound(frame)) return null;
  return frame.nodes.filter(({ commitIndex, status }) => status !== 'down' && commitIndex === upTo).map(({ id }) => id);
}

/** The term of the committed entry at `index`; null above committedIndex, or where every node has compacted it away. */
export function committedTermAt(frame: Frame, index: LogIndex): Term | null {
  for (const { node, upTo } of factsOf(frame).witnesses) {
    if (upTo < index) return null;
    const term = termAt(node, index);
    if (term !== null) return term;
  }
  return null;
}

/** What becomes of the entry that `node` holds at `index`. An index the log doesn't reach counts as `memory`. */
export function entryFate(frame: Frame, node: NodeFrame, index: LogIndex): EntryFate {
  if (index <= node.snapshotIndex) return 'committed';
  const entry = entryAt(node, index);
  if (entry === null) return 'memory';
  if (isCommittedEntry(frame, node, entry)) return isSound(frame) ? 'committed' : 'believed';
  if (index >= doomedFrom(frame, node)) return 'doomed';
  return index > node.durableIndex ? 'memory' : 'durable';
}

/** Whether the paper's promises hold: by its rules, as long as no property is broken. */
export function isSound({ bugs = [], hasCode, invariants }: Frame): boolean {
  return bugs.length === 0 && !hasCode && invariants.every(({ violation }) => violation === null);
}

/** Whether the page says what will become of an entry: where nothing is sound it can't, and while it asks it won't. */
export function foretells(frame: Frame): boolean {
  return frame.asked !== true && isSound(frame);
}

/**
 * The first index at which another entry is committed than the node has, so that a leader will remove it; Infinity when
 * none, or when nothing can be promised. That the newest leader has another one is no promise: it may fall before it
 * has replaced it, and this node be elected (P Figure 8).
 */
export function doomedFrom(frame: Frame, node: NodeFrame): LogIndex {
  return foretells(frame) ? overruledFrom(frame, node) : Infinity;
}

/** The first index at which the node's log is at odds with the committed log, or with the newest leader's; Infinity: none. */
export function conflictFrom(frame: Frame, node: NodeFrame): LogIndex {
  const leader = newestLeader(frame);
  const withLeader = leader === null || leader === node ? Infinity : firstConflict(node.entries, leader.entries);
  return Math.min(overruledFrom(frame, node), withLeader);
}

function overruledFrom(frame: Frame, node: NodeFrame): LogIndex {
  const { witnesses, overruled } = factsOf(frame);
  const known = overruled.get(node);
  if (known !== undefined) return known;
  const from = conflictWithCommitted(witnesses, node);
  overruled.set(node, from);
  return from;
}

/**
 * How many votes (or copies) make a decision: a majority of the voters. In a
 * joint configuration both halves need one of their own; this is the larger. P5.2, P6
 */
export function votesNeeded(config: Configuration, counting: Counting = {}): number {
  const majority = (voters: readonly unknown[]) => majorityOf(voters.length, counting);
  if (config.votersOutgoing.length === 0) return majority(config.voters);
  return Math.max(majority(config.voters), majority(config.votersOutgoing));
}

/** A node whose log is the committed one up to an index. */
interface Witness {
  readonly node: NodeFrame;
  readonly upTo: LogIndex;
}

interface ClusterFacts {
  readonly leadership: Leadership<NodeFrame>;
  readonly highestTerm: Term;
  readonly committedIndex: LogIndex;
  /** Whom to ask for the committed log: those who reach furthest first, then the one that compacted least. */
  readonly witnesses: readonly Witness[];
  /** From where on another entry is committed than the node has. */
  readonly overruled: Map<NodeFrame, LogIndex>;
}

const factsByFrame = new WeakMap<Frame, ClusterFacts>();

function factsOf(frame: Frame): ClusterFacts {
  const known = factsByFrame.get(frame);
  if (known !== undefined) return known;
  let highest = 0;
  let committed = 0;
  for (const node of frame.nodes) {
    highest = Math.max(highest, node.currentTerm);
    committed = Math.max(committed, node.commitIndex);
  }
  const witnesses = frame.nodes
    .map((node) => ({ node, upTo: Math.max(node.commitIndex, everCommittedIn(frame, node)) }))
    .filter(({ upTo }) => upTo > 0)
    .sort((a, b) => b.upTo - a.upTo || a.node.snapshotIndex - b.node.snapshotIndex);
  committed = Math.max(committed, frame.committedEver?.index ?? 0);
  const facts = {
    leadership: frame.asked === true ? claimedBy(frame) : leadershipOf(frame),
    highestTerm: highest,
    committedIndex: committed,
    witnesses,
    overruled: new Map(),
  };
  factsByFrame.set(frame, facts);
  return facts;
}

/** A log with the highest entry ever committed has everything committed before it as well (Log Matching, P5.3). */
function everCommittedIn(frame: Frame, node: NodeFrame): LogIndex {
  const ever = frame.committedEver;
  return ever !== null && termAt(node, ever.index) === ever.term ? ever.index : 0;
}

function isCommittedEntry(frame: Frame, node: NodeFrame, entry: Entry): boolean {
  if (entry.index > committedIndex(frame)) return false;
  const term = committedTermAt(frame, entry.index);
  if (term !== null) return term === entry.term;
  // Everybody who knows has compacted it away. Where a snapshot ends in an entry
  // that this log has too, everything before agrees as well (Log Matching, P5.3).
  const witness = factsOf(frame).witnesses[0]?.node;
  if (node.commitIndex >= entry.index || witness === undefined) return true;
  return termAt(node, witness.snapshotIndex) === witness.snapshotTerm;
}

/** Only a witness that reaches further back than those before it can tell more than they do. */
function conflictWithCommitted(witnesses: readonly Witness[], node: NodeFrame): LogIndex {
  let from = Infinity;
  let reachesBackTo = Infinity;
  for (const { node: witness, upTo: knows } of witnesses) {
    if (witness.snapshotIndex >= reachesBackTo) continue;
    const upTo = Math.min(knows, reachesBackTo);
    reachesBackTo = witness.snapshotIndex;
    if (witness === node) continue;
    const conflict = firstConflict(node.entries, witness.entries);
    if (conflict <= upTo) from = Math.min(from, conflict);
    else if (node.snapshotIndex < witness.snapshotIndex && !agreesAt(node, witness)) {
      from = Math.min(from, witness.snapshotIndex);
    }
  }
  return from;
}

/** False when the node holds another entry where the witness's snapshot ends. */
function agreesAt(node: NodeFrame, witness: NodeFrame): boolean {
  const term = termAt(node, witness.snapshotIndex);
  return term === null || term === witness.snapshotTerm;
}

// Logs change seldom compared with frames; a pair of unchanged logs is compared once.
const conflicts = new WeakMap<readonly Entry[], WeakMap<readonly Entry[], LogIndex>>();

/** The first index at which both logs have an entry and the terms differ; Infinity when they agree. */
function firstConflict(a: readonly Entry[], b: readonly Entry[]): LogIndex {
  if (a === b) return Infinity;
  let known = conflicts.get(a);
  if (known === undefined) conflicts.set(a, (known = new WeakMap()));
  const before = known.get(b);
  if (before !== undefined) return before;
  const found = findConflict(a, b);
  known.set(b, found);
  return found;
}

function findConflict(a: readonly Entry[], b: readonly Entry[]): LogIndex {
  const startA = a[0]?.index;
  const startB = b[0]?.index;
  if (startA === undefined || startB === undefined) return Infinity;
  const end = Math.min(startA + a.length, startB + b.length);
  for (let index = Math.max(startA, startB); index < end; index += 1) {
    if (a[index - startA]?.term !== b[index - startB]?.term) return index;
  }
  return Infinity;
}

/**
 * Whether there is anything to play: virtual time that runs by itself, or, in
 * manual mode, what was recorded after the cursor or is due without anybody's hand.
 */
export function canPlay({ frame }: Pick<ClusterState, 'frame'>): boolean {
  return frame.network.mode === 'timed' || frame.nextEventAt !== null || frame.eventCount < frame.endEvents;
}

/** What the browser's tab says of the page. */
export type DocumentTitle =
  | { readonly is: 'starting' | 'stopped' }
  | { readonly is: 'violated'; readonly property: string }
  /** `hindered`: it can’t commit. */
  | { readonly is: 'leads'; readonly leaders: readonly NodeId[]; readonly term: Term; readonly hindered: boolean }
  | { readonly is: 'leaderless'; readonly term: Term };

export function documentTitle({
  phase,
  trouble,
  frame,
}: Pick<PageState, 'phase' | 'trouble'> & Pick<ClusterState, 'frame'>): DocumentTitle {
  if (phase === 'boot') return { is: 'starting' };
  if (phase === 'failed' || trouble?.is === 'died') return { is: 'stopped' };
  const violated = frame.invariants.find((invariant) => invariant.violation !== null);
  if (violated !== undefined) return { is: 'violated', property: violated.property };
  const leaders = leadersOf(frame).map(({ id }) => id);
  const term = termOnShow(frame);
  return leaders.length === 0 ? { is: 'leaderless', term } : { is: 'leads', leaders, term, hindered: isHindered(frame) };
}
