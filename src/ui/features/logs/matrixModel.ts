// What the matrix draws besides the cells, worked out once per frame.

import type { LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { Selection } from '../../../session/contract/cluster.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import {
  nodesAssumingCommit,
  type LogCellStatus,
  committedIndex,
  entryAt,
  entryStatus,
  lastLogIndex,
  currentLeader,
  termAt,
} from '../../../session/facts/clusterFacts.ts';
import { findCommitBlocker, type CommitBlocker, votersHoldingEntry, type CopyCountSource } from '../../../session/facts/entryCopies.ts';
import { type DoomedEntryBlock, findDoomedEntryBlocks } from '../../../session/facts/logFacts.ts';
import { axisOf, columnX, lineX, type LogColumns, type MatrixSizes } from './geometry.ts';

export interface MatrixModel {
  readonly axis: LogColumns;
  readonly commit: LogIndex;
  /** x of the commit line. */
  readonly line: number;
  readonly need: string;
  /** Who takes everything before the line for committed; null: it is. */
  readonly believers: readonly NodeId[] | null;
  readonly leader: NodeFrame | null;
  readonly runs: readonly DoomedEntryBlock[];
  /** Width of the axis in px, notes at its right end included. */
  readonly width: number;
}

// Widths of the notes right of the last cell, so that they can be scrolled to; a longer one has more lines.
const DOOM_NOTE_PX = 108;
const NEED_PX_PER_CHARACTER = 5.6;

/** `sayNeed`: what the commit line's need reads as, which takes room; `view`: whose knowledge it is. */
export function matrixModel(
  frame: Frame,
  sizes: MatrixSizes,
  sayNeed: (need: CommitBlocker) => string,
  view: CopyCountSource,
  axis: LogColumns = axisOf(frame.nodes),
): MatrixModel {
  const commit = committedIndex(frame);
  const line = lineX(axis, sizes, commit);
  const need = sayNeed(findCommitBlocker(frame, view));
  const runs = findDoomedEntryBlocks(frame).flatMap((run) =>
    run.to <= axis.base || run.from > axis.last ? [] : [{ ...run, to: Math.min(run.to, axis.last) }],
  );
  const ends = [
    columnX(axis, sizes, axis.last + 1),
    line + 8 + need.length * NEED_PX_PER_CHARACTER,
    ...runs.map((run) => bracketX(axis, sizes, run) + DOOM_NOTE_PX),
  ];
  return {
    axis,
    commit,
    line,
    need,
    believers: nodesAssumingCommit(frame),
    leader: currentLeader(frame),
    runs,
    width: Math.ceil(Math.max(...ends)),
  };
}

/** Where the bracket of doomed entries stands: right after the last of them. */
export function bracketX(axis: LogColumns, sizes: MatrixSizes, run: DoomedEntryBlock): number {
  return columnX(axis, sizes, run.to + 1) + 2;
}

/** Copies of one index as letters for the pips; empty where nobody has an entry. */
export function copyLetters(frame: Frame, index: LogIndex, view: CopyCountSource): string {
  const some = index <= committedIndex(frame) || frame.nodes.some((node) => entryAt(node, index) !== null);
  if (!some) return '';
  return votersHoldingEntry(frame, index, view)
    .map((copy) => (copy ? '1' : '0'))
    .join('');
}

/** Columns to highlight because of the selection: of an entry, or of those an AppendEntries in flight carries. */
export function selectedColumns(frame: Frame, selection: Selection | null): readonly [from: LogIndex, to: LogIndex] | null {
  if (selection?.kind === 'entry') return [selection.index, selection.index];
  if (selection?.kind !== 'message') return null;
  const message = frame.inFlight.find((envelope) => envelope.id === selection.message)?.message;
  if (message?.type !== 'AppendEntries') return null;
  const from = message.entries[0]?.index;
  const to = message.entries.at(-1)?.index;
  return from === undefined || to === undefined ? null : [from, to];
}

/** Which of the node's entries broke an invariant, joined by commas. */
export function brokenIndexes(frame: Frame, node: NodeId): string {
  const indexes = new Set<LogIndex>();
  for (const { violation } of frame.invariants) {
    if (violation !== null && violation.index !== null && violation.nodes.includes(node)) indexes.add(violation.index);
  }
  return [...indexes].join(',');
}

// What the cells of one row look like, as a string: one letter a column, so that a row can tell at once whether it changed.

const letters: Record<LogCellStatus, string> = {
  committed: 'c',
  committedHere: 'h',
  believed: 'b',
  durable: 'd',
  memory: 'm',
  doomed: 'x',
};

const byLetter = new Map<string, LogCellStatus>(
  (Object.entries(letters) as [LogCellStatus, string][]).map(([fate, letter]) => [letter, fate]),
);

/** One letter for each index from `first` to `last`; a blank where the node has no entry (any more). */
export function rowFates(frame: Frame, node: NodeFrame, first: LogIndex, last: LogIndex): string {
  const end = lastLogIndex(node);
  let fates = '';
  for (let index = first; index <= last; index += 1) {
    fates += index <= node.snapshotIndex || index > end ? ' ' : letters[cellFate(frame, node, index)];
  }
  return fates;
}

/** The fate at position `at` of a row's string; null where there is no entry. */
export function fateIn(fates: string, at: number): LogCellStatus | null {
  return byLetter.get(fates[at] ?? ' ') ?? null;
}

function cellFate(frame: Frame, node: NodeFrame, index: LogIndex): LogCellStatus {
  const fate = entryStatus(frame, node, index);
  return fate === 'committed' && index > node.durableIndex ? 'committedHere' : fate;
}

/** Everything the key can explain, in its order. */
export type KeyItem = LogCellStatus | 'down' | 'applied' | 'matchIndex' | 'nextIndex';

const keyOrder: readonly KeyItem[] = [
  'committed',
  'committedHere',
  'believed',
  'durable',
  'memory',
  'doomed',
  'down',
  'applied',
  'matchIndex',
  'nextIndex',
];

/** The term of the first entry in view with each fate, so that the key shows a cell that is there. `rows` begin at index `from`. */
export function keyTerms(frame: Frame, rows: readonly string[], from: LogIndex): ReadonlyMap<KeyItem, Term> {
  const terms = new Map<KeyItem, Term>();
  for (const [i, node] of frame.nodes.entries()) {
    for (const [at, letter] of [...(rows[i] ?? '')].entries()) {
      const fate = byLetter.get(letter);
      const term = termAt(node, from + at);
      if (fate === undefined || term === null) continue;
      if (!terms.has(fate)) terms.set(fate, term);
      if (node.status === 'down' && !terms.has('down')) terms.set('down', term);
    }
  }
  return terms;
}

/** The marks that are on screen now, in the key's order. */
export function keyItems(frame: Frame, rows: readonly string[], leaderMarks: boolean): KeyItem[] {
  const shown = new Set<KeyItem>();
  for (const row of rows) for (const letter of row) addFate(shown, letter);
  if (shown.size > 0 && frame.nodes.some((node) => node.status === 'down')) shown.add('down');
  if (frame.nodes.some((node) => node.lastApplied > 0)) shown.add('applied');
  if (leaderMarks) shown.add('matchIndex').add('nextIndex');
  return keyOrder.filter((item) => shown.has(item));
}

/** Whether an entry without a command is among these columns. */
export function showsNoOp({ nodes }: Frame, first: LogIndex, last: LogIndex): boolean {
  for (let index = first; index <= last; index += 1) if (nodes.some((node) => entryAt(node, index)?.command === null)) return true;
  return false;
}

function addFate(shown: Set<KeyItem>, letter: string): void {
  const fate = byLetter.get(letter);
  if (fate !== undefined) shown.add(fate);
}
