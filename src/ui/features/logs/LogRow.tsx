// Renders one node's row in the table of the nodes' logs, with animations for entries that become committed or are truncated.

import { memo, useState } from 'react';
import type { Entry, LogIndex, NodeId } from '../../../raft/types.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { type LogCellStatus, lastDiscardedIndex, storedEntryAt, lastLogIndex } from '../../../session/facts/clusterFacts.ts';
import { OneShotAnimation, type StyleAnimation } from '../../components/OneShotAnimation.tsx';
import { termColorVars } from '../../components/termColors.ts';
import { useAllWords } from '../../state/language.tsx';
import type { LogCellAnimationFlag } from '../../state/motion.ts';
import {
  columnX,
  hasRoomForWords,
  xAfterColumn,
  type LogColumnRange,
  type MatrixSizes,
  NARROW_CELL_WIDTH,
  TERM_ONLY_CELL_WIDTH,
} from './geometry.ts';
import { decodeLogCellStatus } from './matrixModel.ts';
import logCellStyles from './LogCell.module.css';
import styles from './LogRow.module.css';

export interface LogCellProps {
  node: NodeId;
  entry: Entry;
  fate: LogCellStatus;
  /** The cell's left edge, in px from the start of the index axis. */
  x: number;
  width: number;
  down: boolean;
  selected: boolean;
  /** Whether this entry is involved in an invariant violation. */
  broken: boolean;
  gate: LogCellAnimationFlag;
}

const FILL: StyleAnimation = { styles: { clipPath: ['inset(0% 100% 0% 0%)', 'inset(0% 0% 0% 0%)'] }, seconds: 0.18, linear: true };
const isCommitted = (fate: LogCellStatus) => fate === 'committed' || fate === 'committedHere';

/** Renders one log entry of one node. When the entry becomes committed, the cell fills from left to right. */
const LogCell = memo(function LogCell(props: LogCellProps) {
  const { node, entry, fate, x, width, down, selected, broken, gate } = props;
  const description = useAllWords().logs.cellTitle(node, entry, fate, down);
  const [shown, setShown] = useState(fate);
  // The cell's previous status, which stays visible underneath during the fill animation.
  const [fillingFrom, setFillingFrom] = useState<LogCellStatus | null>(null);
  if (shown !== fate) {
    setShown(fate);
    setFillingFrom(gate.open && isCommitted(fate) && !isCommitted(shown) ? shown : null);
  }
  return (
    <div
      role="gridcell"
      id={`log-${node}-${entry.index}`}
      data-testid={`cell-${node}-${entry.index}`}
      data-index={entry.index}
      data-node={node}
      data-fate={fate}
      aria-selected={selected}
      aria-label={description}
      title={description}
      className={logCellStyles.cell}
      data-slim={width <= TERM_ONLY_CELL_WIDTH || undefined}
      data-down={down || undefined}
      data-selected={selected || undefined}
      data-broken={broken || undefined}
      style={{ ...termColorVars(entry.term), left: x, width }}
    >
      <LogCellContent entry={entry} fate={fillingFrom ?? fate} width={width} />
      {fillingFrom !== null && (
        <OneShotAnimation className={logCellStyles.fill} change={FILL} onDone={() => setFillingFrom(null)}>
          <LogCellContent entry={entry} fate={fate} width={width} />
        </OneShotAnimation>
      )}
    </div>
  );
});

/**
 * Renders the visible content of a log cell: the entry's term and command, styled by its status. Also used for entries that have
 * been removed.
 */
function LogCellContent({ entry, fate, width }: { entry: Entry; fate: LogCellStatus; width: number }) {
  const words = useAllWords().logs;
  const stamp = words.cellStamp(entry.command);
  const text = words.cellText(entry.command, hasRoomForWords(width));
  const isTight = width <= NARROW_CELL_WIDTH && text.includes(' = ') && text.length > 'x = 12'.length;
  return (
    <div className={logCellStyles.face} data-fate={fate} data-config={(entry.command !== null && 'config' in entry.command) || undefined}>
      <span className={logCellStyles.term}>
        {words.cellTerm(entry.term, hasRoomForWords(width, stamp !== null))} {stamp}
      </span>
      <span className={logCellStyles.command} data-noop={entry.command === null || undefined} data-tight={isTight || undefined}>
        {text}
      </span>
    </div>
  );
}

/** Renders an entry that a node has deleted, struck out. `oneLine` shows only its command, for the space under a row. */
export function StruckEntry({ entry, width, oneLine = false }: { entry: Entry; width: number; oneLine?: boolean }) {
  return (
    <div className={logCellStyles.struck} data-one-line={oneLine || undefined} style={{ ...termColorVars(entry.term), width }}>
      <LogCellContent entry={entry} fate="memory" width={width} />
    </div>
  );
}

const COLLAPSE: StyleAnimation = { styles: { transform: ['scaleX(1)', 'scaleX(0)'], opacity: ['1', '0.6'] }, seconds: 0.24 };
const none: readonly Entry[] = [];

/** Briefly keeps truncated entries on screen, and collapses them to the left. */
function TruncatedCells({
  entries,
  first,
  last,
  xOf,
  width,
  gate,
}: {
  entries: readonly Entry[];
  first: number;
  last: number;
  xOf: (index: number) => number;
  width: number;
  gate: LogCellAnimationFlag;
}) {
  const [before, setBefore] = useState(entries);
  const [gone, setGone] = useState(none);
  if (before !== entries) {
    setBefore(entries);
    const removed = gate.open ? findTruncatedEntries(before, entries, first, last) : none;
    if (removed.length > 0 || !gate.open) setGone(removed);
  }
  return gone.map((entry) => (
    <div
      key={`${entry.index} ${entry.term}`}
      aria-hidden
      className={logCellStyles.ghost}
      style={{ ...termColorVars(entry.term), left: xOf(entry.index), width }}
    >
      <OneShotAnimation
        className={logCellStyles.collapsing}
        change={COLLAPSE}
        onDone={() => setGone((all) => all.filter((each) => each !== entry))}
      >
        <LogCellContent entry={entry} fate="doomed" width={width} />
      </OneShotAnimation>
    </div>
  ));
}

export interface LogCellsProps {
  node: NodeFrame;
  axis: LogColumnRange;
  sizes: MatrixSizes;
  first: LogIndex;
  last: LogIndex;
  /** The status of each cell from index `first` on, one letter per column (see `encodeLogCellStatuses`). */
  statuses: string;
  selected: LogIndex | null;
  /** The comma-separated indexes of this node's entries that are involved in an invariant violation. */
  broken: string;
  gate: LogCellAnimationFlag;
}

/** Renders one node's log: its snapshot, its entries, and a line under the entries that have been applied. */
export const LogCells = memo(function LogCells(props: LogCellsProps) {
  const { node, axis, sizes, first, last, statuses, selected, broken, gate } = props;
  const words = useAllWords().logs;
  const brokenAt = new Set(broken.split(','));
  const cells = [];
  for (let index = first; index <= last; index += 1) {
    const entry = storedEntryAt(node, index);
    const fate = decodeLogCellStatus(statuses, index - first);
    if (entry === null || fate === null) continue;
    cells.push(
      <LogCell
        key={`${index} ${entry.term}`}
        node={node.id}
        entry={entry}
        fate={fate}
        x={columnX(axis, sizes, index)}
        width={sizes.cell}
        down={node.status === 'down'}
        selected={selected === index}
        broken={brokenAt.has(String(index))}
        gate={gate}
      />,
    );
  }
  return (
    <>
      {lastLogIndex(node) === 0 && (
        <div className={styles.emptySlot} style={{ left: columnX(axis, sizes, axis.base + 1), width: sizes.cell }} />
      )}
      {node.snapshotIndex > 0 && <Snapshot node={node} axis={axis} sizes={sizes} />}
      {cells}
      <TruncatedCells
        entries={node.entries}
        first={first}
        last={last}
        xOf={(index) => columnX(axis, sizes, index)}
        width={sizes.cell}
        gate={gate}
      />
      {node.lastApplied > 0 && node.status !== 'down' && (
        <div
          className={styles.applied}
          style={appliedSpan(axis, sizes, node.lastApplied)}
          title={words.applied(node.id, node.lastApplied)}
        />
      )}
    </>
  );
}, sameCells);

// Compare only the fields that the cells depend on, because a node's timers change all the time.
function sameCells(before: LogCellsProps, now: LogCellsProps): boolean {
  return (
    before.node.entries === now.node.entries &&
    before.node.snapshotIndex === now.node.snapshotIndex &&
    lastDiscardedIndex(before.node) === lastDiscardedIndex(now.node) &&
    before.node.lastApplied === now.node.lastApplied &&
    before.node.status === now.node.status &&
    before.axis.base === now.axis.base &&
    before.axis.hasSnapshot === now.axis.hasSnapshot &&
    before.sizes === now.sizes &&
    before.first === now.first &&
    before.last === now.last &&
    before.statuses === now.statuses &&
    before.selected === now.selected &&
    before.broken === now.broken
  );
}

/** Returns the extent of the line that runs from the start of the log to the end of the last applied entry. */
function appliedSpan(axis: LogColumnRange, sizes: MatrixSizes, applied: LogIndex): { left: number; width: number } {
  const left = axis.hasSnapshot ? 0 : columnX(axis, sizes, axis.base + 1);
  return { left, width: Math.max(8, xAfterColumn(axis, sizes, applied) - left) };
}

// A snapshot block at least this wide (about three columns) has space for its full label.
const WIDE_SNAPSHOT_PX = 150;

/** Renders the block that replaces the compacted entries, from the left edge to the first entry that the node still has. */
function Snapshot({ node, axis, sizes }: { node: NodeFrame; axis: LogColumnRange; sizes: MatrixSizes }) {
  const words = useAllWords().logs;
  const width = columnX(axis, sizes, lastDiscardedIndex(node) + 1) - (sizes.column - sizes.cell) - 1;
  // An exported image may start at a column after the snapshot.
  if (width <= 0) return null;
  return (
    <div
      className={styles.snapshot}
      data-down={node.status === 'down' || undefined}
      style={{ ...termColorVars(node.snapshotTerm), width }}
      title={words.snapshotTitle(node)}
      data-testid={`snapshot-${node.id}`}
    >
      <i className={styles.spine} aria-hidden />
      {width < WIDE_SNAPSHOT_PX ? (
        <span>
          <span className={styles.snapWord}>{words.snapshotShort}</span>
          <span>≤{node.snapshotIndex}</span>
        </span>
      ) : (
        <span className={styles.snapWide}>
          <span className={styles.snapWord}>{words.snapshot(node.snapshotTerm)}</span>
          <span>≤{node.snapshotIndex}</span>
        </span>
      )}
    </div>
  );
}

// A log that loses more entries than this at once was replaced, and not truncated by one message.
const MAX_ANIMATED_ENTRIES = 24;

/**
 * Returns the entries between indexes `first` and `last` that were truncated or overwritten between the logs `before` and `now`.
 * Returns none if there are too many to animate.
 */
export function findTruncatedEntries(before: readonly Entry[], now: readonly Entry[], first: LogIndex, last: LogIndex): Entry[] {
  const nowFrom = now[0]?.index ?? Infinity;
  const beforeFrom = before[0]?.index ?? Infinity;
  const gone: Entry[] = [];
  for (let index = Math.max(first, beforeFrom); index <= last; index += 1) {
    const old = before[index - beforeFrom];
    if (old === undefined) break;
    // Entries before the start of the new log were compacted, not truncated.
    if (index < nowFrom && nowFrom !== Infinity) continue;
    if (now[index - nowFrom]?.term !== old.term) gone.push(old);
    if (gone.length > MAX_ANIMATED_ENTRIES) return [];
  }
  return gone;
}
