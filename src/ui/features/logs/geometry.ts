/**
 * Computes positions in the log matrix. All columns have the same width, so the visible ones follow from the scroll position
 * alone, however long the log is. x coordinates are in px from the start of the index axis, which is to the right of the row
 * headers.
 */
import type { LogIndex, Term } from '../../../raft/types.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { lastDiscardedIndex, lastLogIndex } from '../../../session/facts/clusterFacts.ts';

// Leaves space for the commit line before the first cell when there is no snapshot slot.
const MARGIN = 4;
const GAP = 3;

/** The dimensions of the log matrix (the grid of all nodes' logs), in px. */
export interface MatrixSizes {
  /** The width of the row headers. */
  readonly rowHeaderWidth: number;
  readonly snapshot: number;
  readonly column: number;
  readonly cell: number;
  readonly cellHeight: number;
  /** The distance from the top of one row to the next. Includes the space under the cells for the applied line and the leader's markers. */
  readonly rowPitch: number;
  /** The height of the column headers. */
  readonly columnHeaderHeight: number;
  readonly footerHeight: number;
}

const ROW_HEADER_WIDTH = 86;
/**
 * The cell widths used when there is space to spare, widest first. There are only a few, so that the width seldom changes as a
 * log grows.
 */
const WIDE_CELL_WIDTHS = [96, 66, 50] as const;

/** Reserve at least this many columns, so that the text next to a single column has space too. */
const MIN_COLUMNS = 2;

/** Returns whether a cell of this width has room for words before its numbers, as in "entry 12". `long` asks for a few more characters. */
export function hasRoomForWords(cell: number, long = false): boolean {
  return cell >= WIDE_CELL_WIDTHS[long ? 0 : 1];
}

/** The height in px that a row of the log matrix gains when it shows deleted entries. */
export const DELETED_ENTRIES_HEIGHT = 26;

/** Returns the y of a row of the log matrix. `extraHeights` has the height that each row takes in addition to the row pitch. */
export function rowTop(sizes: MatrixSizes, extraHeights: readonly number[], row: number): number {
  return extraHeights.slice(0, row).reduce((top, extra) => top + extra, sizes.columnHeaderHeight + row * sizes.rowPitch);
}

/** The width in px of a log cell that shows only its term, as in the paper's Figure 7. */
export const TERM_ONLY_CELL_WIDTH = 27;
/** The width in px of the narrowest log cell that shows a command. */
export const NARROW_CELL_WIDTH = 38;
const ONE_DIGIT_CELL_WIDTH = 22;

/**
 * Returns the cell width for the table of the nodes' logs, which has `width` px for its row headers and `columns` columns. Cells
 * have a minimum width, so the result may need scrolling. Pass `highestTerm` to allow narrow cells that show only the term.
 */
export function chooseCellWidth(width: number, columns: number, narrow: boolean, highestTerm?: Term): number {
  const each = (width - ROW_HEADER_WIDTH - MARGIN) / Math.max(MIN_COLUMNS, columns) - GAP;
  if (highestTerm !== undefined && each < 41)
    return highestTerm < 10 && each < TERM_ONLY_CELL_WIDTH ? ONE_DIGIT_CELL_WIDTH : TERM_ONLY_CELL_WIDTH;
  return WIDE_CELL_WIDTHS.find((wide) => wide <= each) ?? (narrow ? NARROW_CELL_WIDTH : 41);
}

/**
 * The height class of the browser window. `tall` allows the full row spacing. `low` is typical of a projector, where five rows
 * must be as compact as possible.
 */
export type WindowHeightClass = 'tall' | 'usual' | 'low';

/** Returns the dimensions of the log matrix. Rows are closer together for more nodes and in lower windows. */
export function matrixSizesFor(nodes: number, cell: number, window: WindowHeightClass): MatrixSizes {
  return {
    rowHeaderWidth: ROW_HEADER_WIDTH,
    snapshot: 42,
    column: cell + GAP,
    cell,
    cellHeight: window === 'low' ? 30 : 34,
    rowPitch: pitchFor(nodes, window),
    columnHeaderHeight: 41,
    footerHeight: 16,
  };
}

function pitchFor(nodes: number, window: WindowHeightClass): number {
  if (nodes <= 3) return 61;
  if (window === 'low') return 46;
  if (nodes <= 5) return window === 'tall' ? 61 : 51;
  return nodes <= 7 ? 52 : 50;
}

/** The range of log indexes that the log matrix has columns for. */
export interface LogColumnRange {
  /** The index before the first column. Every node has compacted its log up to here. */
  readonly base: LogIndex;
  /** The index of the last column, which is the next free slot of the longest log. */
  readonly last: LogIndex;
  /** Whether any node has a snapshot. If so, the matrix has a slot for snapshots at the left. */
  readonly hasSnapshot: boolean;
}

/** Returns the range of columns needed to show the logs of all these nodes. */
export function logColumnRangeOf(nodes: readonly NodeFrame[]): LogColumnRange {
  const base = nodes.length === 0 ? 0 : Math.min(...nodes.map(lastDiscardedIndex));
  return {
    base,
    last: Math.max(base, ...nodes.map(lastLogIndex)) + 1,
    hasSnapshot: nodes.some((node) => node.snapshotIndex > 0),
  };
}

/** Returns the x coordinate of the left edge of the column for log index `index`, in the grid that shows the nodes' logs. */
export function columnX(axis: LogColumnRange, sizes: MatrixSizes, index: LogIndex): number {
  return (axis.hasSnapshot ? sizes.snapshot : MARGIN) + (index - axis.base - 1) * sizes.column;
}

/** Returns the x of a vertical line just after the cell for `index` in the grid of logs, such as the line that marks the commit index. */
export function xAfterColumn(axis: LogColumnRange, sizes: MatrixSizes, index: LogIndex): number {
  return columnX(axis, sizes, index + 1) - 2.25;
}

/** Returns the log index of the log matrix's column at `x`, or null if `x` is outside the columns. */
export function logIndexAtX(axis: LogColumnRange, sizes: MatrixSizes, x: number): LogIndex | null {
  const start = columnX(axis, sizes, axis.base + 1);
  const index = axis.base + 1 + Math.floor((x - start) / sizes.column);
  return index <= axis.base || index > axis.last ? null : index;
}

/** The columns (log indexes) to render in the table of the nodes' logs, at the current scroll position. */
export interface VisibleLogColumns {
  /** The first column to render. The range extends a little past both edges of the visible area. */
  readonly first: LogIndex;
  readonly last: LogIndex;
  /** The first column that is at least half visible. */
  readonly firstVisible: LogIndex;
}

// The rendered range moves in steps of this many columns, so that scrolling seldom causes a render.
const WINDOW_STEP = 4;
const OVERSCAN_COLUMNS = 6;

/** Returns the columns to render when the log matrix is scrolled by `scrollLeft` px and `width` px of it are visible. */
export function visibleLogColumns(axis: LogColumnRange, sizes: MatrixSizes, scrollLeft: number, width: number): VisibleLogColumns {
  const start = columnX(axis, sizes, axis.base + 1);
  const left = (scrollLeft - start) / sizes.column;
  const right = (scrollLeft + width - start) / sizes.column;
  const first = Math.floor((Math.floor(left) - OVERSCAN_COLUMNS) / WINDOW_STEP) * WINDOW_STEP;
  const last = Math.ceil((Math.ceil(right) + OVERSCAN_COLUMNS) / WINDOW_STEP) * WINDOW_STEP;
  const clampIndex = (index: number) => Math.min(axis.last, Math.max(axis.base + 1, index));
  return {
    first: clampIndex(axis.base + 1 + first),
    last: clampIndex(axis.base + last),
    firstVisible: clampIndex(axis.base + 1 + Math.round(left)),
  };
}

/**
 * Returns the scroll position at which the grid of logs follows the line that marks the commit index. It shows as much as
 * possible after the line, while keeping at least half of the view for the entries before it.
 */
export function scrollLeftFollowingCommit(lineAt: number, contentWidth: number, width: number, endsWithNote = false): number {
  const showEnd = contentWidth - width;
  const keepHistory = lineAt - width / 2;
  // Without a note the last column is empty, so showing it isn't worth hiding the first entry.
  return showEnd < WIDE_CELL_WIDTHS[2] && !endsWithNote ? 0 : Math.max(0, Math.round(Math.min(showEnd, keepHistory)));
}

/** Returns the scroll position that brings the cell for `index` into view, or the current position if it is already visible. */
export function scrollLeftForCell(axis: LogColumnRange, sizes: MatrixSizes, index: LogIndex, scrollLeft: number, width: number): number {
  const left = columnX(axis, sizes, index);
  if (left < scrollLeft) return Math.max(0, left - sizes.column);
  if (left + sizes.column > scrollLeft + width) return left + 2 * sizes.column - width;
  return scrollLeft;
}
