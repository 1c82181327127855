// The nodes' logs and dicts side by side: what contradicts, what only lags, and how many may still fail.

import type { DictValue, LogIndex, NodeId } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import {
  committedIndex,
  committedTermAt,
  conflictFrom,
  entryAt,
  foretells,
  isCut,
  lastLogIndex,
  newestLeader,
  termAt,
  votesNeeded,
} from './clusterFacts.ts';
import { votersOf } from './entryCopies.ts';
import { clusterConfig, halvesOf } from './members/memberFacts.ts';

// Entries that another log contradicts, as runs of neighbouring rows: what the note beside the log matrix says.

export interface DoomedRun {
  /** Rows of the first and last node, counted in cluster order from 0. */
  readonly fromRow: number;
  readonly toRow: number;
  /** The first doomed index, and the last one of any of these nodes. */
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** Voters with the first doomed entry in their log, of so many. */
  readonly copies: number;
  readonly voters: number;
  /**
   * `never`: another entry is committed there and these are too few.
   * `many`: a majority held them, and still another entry is committed (P5.4.2, Figure 8).
   * `leader`: nothing is committed there yet, and this leader has other entries, which replace them if they arrive.
   * `believed`: a bug is on or a property broken, so nothing is promised; `believers` take another entry there for committed.
   */
  readonly why: 'never' | 'many' | 'leader' | 'believed';
  readonly believers: readonly NodeId[];
  readonly leader: NodeId | null;
}

/** The runs, top to bottom. Neighbours belong together when the same entry is the first they will lose. */
export function doomedRuns(frame: Frame): DoomedRun[] {
  const runs: DoomedRun[] = [];
  if (frame.asked === true) return runs;
  frame.nodes.forEach((node, row) => {
    const from = conflictFrom(frame, node);
    if (from === Infinity) return;
    const to = lastLogIndex(node);
    const before = runs.at(-1);
    if (before !== undefined && before.toRow === row - 1 && sameEntry(frame, before, node, from)) {
      runs[runs.length - 1] = { ...before, toRow: row, to: Math.max(before.to, to) };
      return;
    }
    const judged = judge(frame, node, from);
    if (judged !== null) runs.push({ fromRow: row, toRow: row, from, to, ...judged });
  });
  return runs;
}

function sameEntry(frame: Frame, run: DoomedRun, node: NodeFrame, from: LogIndex): boolean {
  const other = frame.nodes[run.fromRow];
  return run.from === from && other !== undefined && termOf(other, from) === termOf(node, from);
}

/** Null: another log differs, but neither the newest leader's nor one of a node that goes by its entry. */
function judge(
  frame: Frame,
  node: NodeFrame,
  from: LogIndex,
): Pick<DoomedRun, 'copies' | 'voters' | 'why' | 'leader' | 'believers'> | null {
  const voters = votersOf(frame);
  const copies = voters.filter((voter) => termOf(voter, from) === termOf(node, from)).length;
  const leader = newestLeader(frame);
  const about = { copies, voters: voters.length, leader: leader?.id ?? null };
  if (!foretells(frame)) {
    const believers = believersOfOthers(frame, node, from);
    if (believers.length > 0) return { ...about, why: 'believed', believers };
    return leader === null || termOf(leader, from) === termOf(node, from) ? null : { ...about, why: 'leader', believers };
  }
  const decided = from <= committedIndex(frame) && committedTermAt(frame, from) !== termOf(node, from);
  if (!decided) return { ...about, why: 'leader', believers: [] };
  const many = copies >= votesNeeded(node.config, frame);
  return { ...about, why: many ? 'many' : 'never', believers: [] };
}

/** Who goes by another entry at `index` as committed. */
function believersOfOthers(frame: Frame, node: NodeFrame, index: LogIndex): NodeId[] {
  return frame.nodes.filter((each) => each.commitIndex >= index && termAt(each, index) !== termOf(node, index)).map(({ id }) => id);
}

function termOf(node: NodeFrame, index: LogIndex): number | null {
  return entryAt(node, index)?.term ?? null;
}

// The dicts of all nodes side by side, and whether a difference is a delay or a mistake.

/** What a node's dict can say: it runs, or its memory is gone. */
export interface DictColumn {
  readonly node: NodeId;
  readonly down: boolean;
  readonly applied: LogIndex;
  /** Applied entries fewer than the node that has applied most. */
  readonly behind: number;
  readonly dict: ReadonlyMap<string, DictValue>;
  /** Some value differs from that of a node with the same lastApplied: State Machine Safety is broken. P5.4.3 */
  readonly wrong: boolean;
}

export interface DictTable {
  /** The union of all keys, sorted. */
  readonly keys: readonly string[];
  /** In cluster order. */
  readonly columns: readonly DictColumn[];
  /** The column whose dict the others are compared with; null when every node is down. */
  readonly newest: DictColumn | null;
  /** Keys on which two nodes with the same lastApplied differ. */
  readonly conflicts: ReadonlySet<string>;
  /** A lesson asks: what the dicts are to each other isn't said. */
  readonly asked: boolean;
}

/** How one value stands: as in the newest dict; older; or against a node that has applied as much. */
export type DictMark = 'same' | 'older' | 'wrong';

/** Builds the table. `before` saves sorting again when the keys are the same. */
export function dictTable(nodes: readonly NodeFrame[], before: DictTable | null = null, asked = false): DictTable {
  const running = nodes.filter((node) => node.status !== 'down');
  const most = Math.max(0, ...running.map((node) => node.lastApplied));
  const { conflicts, wrong } = findConflicts(asked ? [] : running);
  const columns = nodes.map((node) => ({
    node: node.id,
    down: node.status === 'down',
    applied: node.lastApplied,
    behind: node.status === 'down' ? 0 : most - node.lastApplied,
    dict: node.dict,
    wrong: wrong.has(node.id),
  }));
  const newest = columns.find((column) => !column.down && column.behind === 0) ?? null;
  return { keys: unionOfKeys(running, before), columns, newest, conflicts, asked };
}

export function dictMark(table: DictTable, column: DictColumn, key: string): DictMark {
  if (column.down || table.newest === null) return 'same';
  if (column.wrong && table.conflicts.has(key)) return 'wrong';
  return sameValue(column.dict.get(key), table.newest.dict.get(key)) ? 'same' : 'older';
}

/** What the dicts are to each other. `agree`: all that run are the same; `all`: and so every node's is. */
export type DictSummary =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'wrong' | 'behind'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'agree'; readonly all: boolean };

export function dictSummary(table: DictTable): DictSummary {
  if (table.asked) return { kind: 'nothing' };
  const those = (is: (column: DictColumn) => boolean) => table.columns.filter(is).map((column) => column.node);
  const wrong = those((column) => column.wrong);
  if (wrong.length > 0) return { kind: 'wrong', nodes: wrong };
  const behind = those((column) => column.behind > 0);
  if (behind.length > 0) return { kind: 'behind', nodes: behind };
  const running = those((column) => !column.down);
  if (running.length < 2 || table.newest === null || table.newest.applied === 0) return { kind: 'nothing' };
  return { kind: 'agree', all: running.length === table.columns.length };
}

/** A value for the eye: text as it is, a list as `[a, b]`; undefined is `–`. */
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

// How many more nodes may fail. P5.1, P6

/**
 * So many more nodes may fail, whichever they are, and a majority that can talk to each other is left: it elects a
 * leader and commits. Negative: none is left now. Null: it depends on which ones, since links are cut so that some
 * reach nodes that others don't. Learners don't count, and of a joint configuration both halves need their majority.
 */
export function spareNodes(frame: Frame): number | null {
  const { config } = clusterConfig(frame);
  const voters = new Set<NodeId>([...config.voters, ...config.votersOutgoing]);
  const up = frame.nodes.filter(({ id, status }) => status === 'up' && voters.has(id)).map(({ id }) => id);
  const reach = up.map((id) => up.filter((other) => other === id || (!isCut(frame, id, other) && !isCut(frame, other, id))));
  const groups = new Set(reach.map((group) => group.join(' ')));
  // Each in one group alone: everybody in it reaches the same ones.
  if (reach.some((group) => group.some((id) => reach[up.indexOf(id)]?.join(' ') !== group.join(' ')))) return null;
  const halves = halvesOf(config, frame);
  const spare = [...groups].map((group) => {
    const ids = new Set(group.split(' '));
    return Math.min(...halves.map(({ voters: of, majority }) => of.filter((id) => ids.has(id)).length - majority));
  });
  return Math.max(-1, ...spare);
}
