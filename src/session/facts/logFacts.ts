// Compares the nodes' logs and key-value state machines (dicts) with each other, to tell conflicts from mere lag. Also computes
// how many more node failures the cluster can tolerate.

import type { DictValue, LogIndex, NodeId } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import {
  committedIndex,
  committedTermAt,
  firstConflictIndex,
  entryAt,
  canPredictOutcome,
  isLinkCut,
  lastLogIndex,
  currentLeader,
  termAt,
  votesNeeded,
} from './clusterFacts.ts';
import { votersOf } from './entryCopies.ts';
import { clusterConfig, voterSetsOf } from './members/memberFacts.ts';

// A block of log entries that conflict with the committed log or the leader's log. It spans adjacent rows of the log matrix,
// which shows one explanation beside each block.

export interface DoomedEntryBlock {
  /** The rows of the first and last node, as zero-based positions in cluster order. */
  readonly fromRow: number;
  readonly toRow: number;
  /** `from` is the first conflicting index, and `to` the last index in any of these nodes' logs. */
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** The number of voters that hold the first conflicting entry, out of `voters`. */
  readonly copies: number;
  readonly voters: number;
  /**
   * Why the entries are expected to be removed.
   * - `never`: a different entry is committed there, and this one is on a minority of voters.
   * - `many`: a different entry is committed there, although this one is on a majority (paper §5.4.2, Figure 8).
   * - `leader`: nothing is committed there yet, but the leader's entries will overwrite these if they arrive.
   * - `believed`: Raft's guarantees do not apply to this run, and `believers` consider a different entry committed.
   */
  readonly why: 'never' | 'many' | 'leader' | 'believed';
  readonly believers: readonly NodeId[];
  readonly leader: NodeId | null;
}

/**
 * Returns the blocks of conflicting entries from top to bottom. Adjacent nodes share a block if their first conflicting entry is
 * the same. Empty while a lesson hides conclusions.
 */
export function findDoomedEntryBlocks(frame: Frame): DoomedEntryBlock[] {
  const blocks: DoomedEntryBlock[] = [];
  if (frame.hidesConclusions === true) return blocks;
  frame.nodes.forEach((node, row) => {
    const from = firstConflictIndex(frame, node);
    if (from === Infinity) return;
    const to = lastLogIndex(node);
    const before = blocks.at(-1);
    if (before !== undefined && before.toRow === row - 1 && sameEntry(frame, before, node, from)) {
      blocks[blocks.length - 1] = { ...before, toRow: row, to: Math.max(before.to, to) };
      return;
    }
    const classified = classifyConflict(frame, node, from);
    if (classified !== null) blocks.push({ fromRow: row, toRow: row, from, to, ...classified });
  });
  return blocks;
}

function sameEntry(frame: Frame, block: DoomedEntryBlock, node: NodeFrame, from: LogIndex): boolean {
  const other = frame.nodes[block.fromRow];
  return block.from === from && other !== undefined && termOf(other, from) === termOf(node, from);
}

/**
 * Explains the node's conflict at index `from`. Null if the conflict is neither with the leader's log nor with a node that
 * considers its own entry committed.
 */
function classifyConflict(
  frame: Frame,
  node: NodeFrame,
  from: LogIndex,
): Pick<DoomedEntryBlock, 'copies' | 'voters' | 'why' | 'leader' | 'believers'> | null {
  const voters = votersOf(frame);
  const copies = voters.filter((voter) => termOf(voter, from) === termOf(node, from)).length;
  const leader = currentLeader(frame);
  const about = { copies, voters: voters.length, leader: leader?.id ?? null };
  if (!canPredictOutcome(frame)) {
    const believers = nodesCommittingOtherEntry(frame, node, from);
    if (believers.length > 0) return { ...about, why: 'believed', believers };
    return leader === null || termOf(leader, from) === termOf(node, from) ? null : { ...about, why: 'leader', believers };
  }
  const decided = from <= committedIndex(frame) && committedTermAt(frame, from) !== termOf(node, from);
  if (!decided) return { ...about, why: 'leader', believers: [] };
  const many = copies >= votesNeeded(node.config, frame);
  return { ...about, why: many ? 'many' : 'never', believers: [] };
}

/** Returns the nodes that consider `index` committed but have a different entry there than `node`. */
function nodesCommittingOtherEntry(frame: Frame, node: NodeFrame, index: LogIndex): NodeId[] {
  return frame.nodes.filter((each) => each.commitIndex >= index && termAt(each, index) !== termOf(node, index)).map(({ id }) => id);
}

function termOf(node: NodeFrame, index: LogIndex): number | null {
  return entryAt(node, index)?.term ?? null;
}

// Comparing the dicts of all nodes.

/** One node's column in the table of key-value state machines. A node that is down has lost its dict. */
export interface DictColumn {
  readonly node: NodeId;
  readonly down: boolean;
  readonly applied: LogIndex;
  /** How many entries this node has applied fewer than the most advanced running node. */
  readonly behind: number;
  readonly dict: ReadonlyMap<string, DictValue>;
  /** True if a value differs from that of a node with the same lastApplied, which violates State Machine Safety (paper §5.4.3). */
  readonly wrong: boolean;
}

/** The key-value state machines of all nodes, with one row per key and one column per node. */
export interface DictTable {
  /** The union of all keys, sorted. */
  readonly keys: readonly string[];
  /** One column per node, in cluster order. */
  readonly columns: readonly DictColumn[];
  /** The most up-to-date column, with which the others are compared. Null if every node is down. */
  readonly newest: DictColumn | null;
  /** The keys on which two nodes with the same lastApplied differ. */
  readonly conflicts: ReadonlySet<string>;
  /** True while a lesson hides conclusions, in which case no conflicts or summary are reported. */
  readonly hidesConclusions: boolean;
}

/**
 * Compares one value with the most up-to-date dict. `older` means that the node lags behind, and `wrong` that it disagrees with a
 * node that has applied the same number of entries.
 */
export type DictValueStatus = 'same' | 'older' | 'wrong';

/** Builds the table of all nodes' dicts. Pass the previous table as `before` to avoid sorting an unchanged set of keys again. */
export function buildDictTable(nodes: readonly NodeFrame[], before: DictTable | null = null, hidesConclusions = false): DictTable {
  const running = nodes.filter((node) => node.status !== 'down');
  const maxApplied = Math.max(0, ...running.map((node) => node.lastApplied));
  const { conflicts, wrong } = findConflicts(hidesConclusions ? [] : running);
  const columns = nodes.map((node) => ({
    node: node.id,
    down: node.status === 'down',
    applied: node.lastApplied,
    behind: node.status === 'down' ? 0 : maxApplied - node.lastApplied,
    dict: node.dict,
    wrong: wrong.has(node.id),
  }));
  const newest = columns.find((column) => !column.down && column.behind === 0) ?? null;
  return { keys: unionOfKeys(running, before), columns, newest, conflicts, hidesConclusions };
}

export function dictValueStatus(table: DictTable, column: DictColumn, key: string): DictValueStatus {
  if (column.down || table.newest === null) return 'same';
  if (column.wrong && table.conflicts.has(key)) return 'wrong';
  return sameValue(column.dict.get(key), table.newest.dict.get(key)) ? 'same' : 'older';
}

/** A one-line verdict on the dicts. `agree` means that all running nodes have the same data; `all` is set if no node is down. */
export type DictSummary =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'wrong' | 'behind'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'agree'; readonly all: boolean };

export function summarizeDictTable(table: DictTable): DictSummary {
  if (table.hidesConclusions) return { kind: 'nothing' };
  const nodesWhere = (is: (column: DictColumn) => boolean) => table.columns.filter(is).map((column) => column.node);
  const wrong = nodesWhere((column) => column.wrong);
  if (wrong.length > 0) return { kind: 'wrong', nodes: wrong };
  const behind = nodesWhere((column) => column.behind > 0);
  if (behind.length > 0) return { kind: 'behind', nodes: behind };
  const running = nodesWhere((column) => !column.down);
  if (running.length < 2 || table.newest === null || table.newest.applied === 0) return { kind: 'nothing' };
  return { kind: 'agree', all: running.length === table.columns.length };
}

/** Formats a dict value for display: a string as it is, a list as `[a, b]`, and a missing value as `–`. */
export function formatDictValue(value: DictValue | undefined): string {
  if (value === undefined) return '–';
  return typeof value === 'string' ? value : `[${value.join(', ')}]`;
}

function findConflicts(running: readonly NodeFrame[]): { conflicts: Set<string>; wrong: Set<NodeId> } {
  const conflicts = new Set<string>();
  const wrong = new Set<NodeId>();
  const firstByApplied = new Map<LogIndex, NodeFrame>();
  for (const node of running) {
    const first = firstByApplied.get(node.lastApplied);
    if (first === undefined) {
      firstByApplied.set(node.lastApplied, node);
      continue;
    }
    const differing = differingKeys(first.dict, node.dict);
    for (const key of differing) conflicts.add(key);
    if (differing.length > 0) wrong.add(first.id).add(node.id);
  }
  return { conflicts, wrong };
}

function differingKeys(a: NodeFrame['dict'], b: NodeFrame['dict']): string[] {
  if (a === b) return [];
  const differing: string[] = [];
  for (const [key, value] of a) if (!sameValue(value, b.get(key))) differing.push(key);
  for (const key of b.keys()) if (!a.has(key)) differing.push(key);
  return differing;
}

function sameValue(a: DictValue | undefined, b: DictValue | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || typeof a === 'string' || typeof b === 'string') return false;
  return a.length === b.length && a.every((item, i) => item === b[i]);
}

function unionOfKeys(running: readonly NodeFrame[], before: DictTable | null): readonly string[] {
  const keys = new Set<string>();
  for (const node of running) for (const key of node.dict.keys()) keys.add(key);
  if (before !== null && before.keys.length === keys.size && before.keys.every((key) => keys.has(key))) {
    return before.keys;
  }
  return [...keys].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

/**
 * Returns how many more nodes may fail, whichever they are, while still leaving a connected majority that can elect a leader and
 * commit. Learners do not count, and a joint configuration needs both of its majorities (paper §5.1, §6).
 *
 * The result is negative if there is no such majority now. It is null if the cut links do not divide the nodes into disjoint
 * groups, because the answer then depends on which nodes fail.
 */
export function tolerableNodeFailures(frame: Frame): number | null {
  const { config } = clusterConfig(frame);
  const voters = new Set<NodeId>([...config.voters, ...config.votersOutgoing]);
  const up = frame.nodes.filter(({ id, status }) => status === 'up' && voters.has(id)).map(({ id }) => id);
  const reach = up.map((id) => up.filter((other) => other === id || (!isLinkCut(frame, id, other) && !isLinkCut(frame, other, id))));
  const groups = new Set(reach.map((group) => group.join(' ')));
  // The groups must be disjoint: all nodes in a group must reach the same nodes.
  if (reach.some((group) => group.some((id) => reach[up.indexOf(id)]?.join(' ') !== group.join(' ')))) return null;
  const halves = voterSetsOf(config, frame);
  const spare = [...groups].map((group) => {
    const ids = new Set(group.split(' '));
    return Math.min(...halves.map(({ voters: of, majority }) => of.filter((id) => ids.has(id)).length - majority));
  });
  return Math.max(-1, ...spare);
}
