// The log matrix, a grid with one row per node and one column per log index. This file handles its scrolling, selection and
// keyboard navigation.

import { ArrowRightToLine } from 'lucide-react';
import {
  type CSSProperties,
  Fragment,
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  type RefObject,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import {
  highestCommittedIndex,
  highestTerm,
  lastDiscardedIndex,
  lastLogIndex,
  currentLeader,
} from '../../../session/facts/clusterFacts.ts';
import { type DeletedWrite, findDeletedWrites } from '../../../session/facts/deletedWrites.ts';
import type { ReplicaCountingMode } from '../../../session/facts/entryCopies.ts';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useCellAnimationFlag } from '../../state/motion.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { pointerPositionIn, usePredictedLog, useLessonAnnotations } from '../../state/highlights.ts';
import { layoutStore } from '../../state/layoutStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { placeDeletedCaption } from './DeletedEntries.tsx';
import {
  DELETED_ENTRIES_HEIGHT,
  logColumnRangeOf,
  rowTop,
  type VisibleLogColumns,
  visibleLogColumns,
  columnX,
  scrollLeftFollowingCommit,
  logIndexAtX,
  xAfterColumn,
  type LogColumnRange,
  type MatrixSizes,
  scrollLeftForCell,
} from './geometry.ts';
import { LogLegend } from './LogLegend.tsx';
import {
  visibleLegendItems,
  configForLegend,
  termsForLegendSwatches,
  buildLogMatrixModel,
  encodeLogCellStatuses,
  selectedLogColumns,
  rangeHasNoOp,
} from './matrixModel.ts';
import { LogIndexHeaderRow, LogMatrixOverlay } from './LogMatrixOverlay.tsx';
import { MatrixRow } from './MatrixRow.tsx';
import styles from './LogMatrix.module.css';

const loadLessonParts = () => import('./LogsLessonLayer.tsx');
const PredictedLogRow = lazyComponent(async () => (await loadLessonParts()).PredictedLogRow);
const LessonLayer = lazyComponent(async () => (await loadLessonParts()).LogsLessonLayer);

/**
 * Renders all nodes' logs as rows, aligned by index. Only the columns near the visible area are in the DOM. `plain` hides the
 * count of copies in the column headers. `showsDeleted` keeps the user's deleted writes visible.
 */
export function LogMatrix({
  frame,
  sizes,
  view,
  plain = false,
  showsDeleted = false,
}: {
  frame: Frame;
  sizes: MatrixSizes;
  view: ReplicaCountingMode;
  plain?: boolean;
  showsDeleted?: boolean;
}) {
  const words = useAllWords().logs;
  const selection = useClusterState((state) => state.selection);
  const gate = useCellAnimationFlag(frame);
  const marks = useLessonAnnotations();
  const drawn = usePredictedLog();
  const drawnAt = drawn === null ? -1 : frame.nodes.findIndex(({ id }) => id === drawn.node);
  const deleted = useDeletedWrites(frame, showsDeleted);
  const axis = useAxis(frame.nodes, Math.max((drawn?.terms.length ?? 0) + 1, ...deleted.flat().map(({ entry }) => entry.index)));
  const model = useMemo(() => buildLogMatrixModel(frame, sizes, words.need, view, axis), [frame, sizes, words, view, axis]);
  // A lesson's annotations can extend past the end of the logs.
  const [annotationEnd, setAnnotationEnd] = useState(0);
  const width = Math.max(
    model.width,
    annotationEnd,
    ...deleted.map((row) => (row.length === 0 ? 0 : placeDeletedCaption(row, axis, sizes).end)),
  );
  const scroll = useMatrixScroll(axis, sizes, width, model.commit, annotationEnd, showsDeleted && model.doomedBlocks.length > 0);
  const { first, last } = scroll.columns;
  const rows = frame.nodes.map((node) => encodeLogCellStatuses(frame, node, first, last));
  const leader = view === 'leader' ? model.leader : null;
  // Read from the store's frame, because messages in flight can change while the nodes stay the same.
  const band = useClusterState((state) => selectedLogColumns(state.frame, state.selection), 'shallow');
  const events = useMatrixEvents(frame, axis, sizes, scroll.reveal);
  const extraHeights = deleted.map((row, i) => (i === drawnAt ? sizes.rowPitch : 0) + (row.length === 0 ? 0 : DELETED_ENTRIES_HEIGHT));
  const rowsBottom = rowTop(sizes, extraHeights, frame.nodes.length);
  const height = rowsBottom + sizes.footerHeight;
  const chosen = selection?.kind === 'entry' ? selection : null;
  return (
    <>
      <div className={styles.frame}>
        <div
          ref={scroll.scroller}
          className={styles.scroller}
          role="grid"
          aria-label={words.grid}
          aria-colcount={axis.last - axis.base}
          aria-rowcount={frame.nodes.length + 1}
          aria-activedescendant={chosen === null ? undefined : `log-${chosen.node}-${chosen.index}`}
          tabIndex={0}
          onScroll={scroll.onScroll}
          {...events.handlers}
        >
          <div
            className={styles.canvas}
            role="presentation"
            style={
              {
                width: sizes.rowHeaderWidth + width,
                height,
                '--head': `${sizes.rowHeaderWidth}px`,
                '--cell-height': `${sizes.cellHeight}px`,
              } as CSSProperties
            }
          >
            <div ref={events.hoverBand} hidden className={styles.hover} style={{ width: sizes.column, height: rowsBottom }} />
            {band !== null && (
              <div
                className={styles.band}
                style={{
                  left: sizes.rowHeaderWidth + columnX(axis, sizes, band[0]) - 1.5,
                  width: (band[1] - band[0] + 1) * sizes.column,
                  height: rowsBottom,
                }}
              />
            )}
            <LogIndexHeaderRow
              plain={plain}
              frame={frame}
              view={view}
              leader={model.leader}
              axis={axis}
              sizes={sizes}
              first={first}
              // A lesson's removed entries are drawn in the free column, whose index isn't theirs.
              last={annotationEnd > 0 ? Math.min(last, axis.last - 1) : last}
            />
            {frame.nodes.map((node, i) => (
              <Fragment key={node.id}>
                <MatrixRow
                  frame={frame}
                  node={node}
                  leader={leader}
                  axis={axis}
                  sizes={sizes}
                  columns={scroll.columns}
                  statuses={rows[i] ?? ''}
                  deleted={deleted[i]}
                  selection={selection}
                  gate={gate}
                />
                {drawn !== null && i === drawnAt && (
                  <LazyBoundary fallback={<div style={{ height: sizes.rowPitch }} />}>
                    <PredictedLogRow drawn={drawn} node={node} axis={axis} sizes={sizes} />
                  </LazyBoundary>
                )}
              </Fragment>
            ))}
            <LogMatrixOverlay frame={frame} model={model} sizes={sizes} height={height} extraHeights={extraHeights} />
            {marks !== null && (
              <LazyBoundary>
                <LessonLayer marks={marks} matrix={{ frame, axis, sizes, height: height - 2 }} onWidth={setAnnotationEnd} />
              </LazyBoundary>
            )}
          </div>
        </div>
        {!scroll.following && (
          <button type="button" className={styles.follow} onClick={scroll.follow} title={words.followTitle}>
            <ArrowRightToLine size={13} aria-hidden /> {words.follow}
          </button>
        )}
      </div>
      <LogLegend
        items={visibleLegendItems(frame, rows, leader !== null && frame.nodes.length > 1)}
        term={model.leader?.currentTerm ?? highestTerm(frame)}
        terms={termsForLegendSwatches(frame, rows, first)}
        config={configForLegend(frame, first, last)}
        noOp={rangeHasNoOp(frame, first, last)}
      />
    </>
  );
}

/** Returns the deleted writes to show in each row. Those at an index that every node has compacted have no column. */
function useDeletedWrites(frame: Frame, isShown: boolean): readonly (readonly DeletedWrite[])[] {
  return useMemo(() => {
    const byNode = isShown ? findDeletedWrites(frame) : null;
    const { base } = logColumnRangeOf(frame.nodes);
    return frame.nodes.map(({ id }) => byNode?.get(id)?.filter(({ entry }) => entry.index > base) ?? []);
  }, [frame, isShown]);
}

/** Returns the range of columns, which reaches at least to index `least`. It is the same object for as long as it is unchanged. */
function useAxis(nodes: readonly NodeFrame[], least: LogIndex): LogColumnRange {
  const { base, last: end, hasSnapshot } = logColumnRangeOf(nodes);
  const last = Math.max(end, least);
  return useMemo(() => ({ base, last, hasSnapshot }), [base, last, hasSnapshot]);
}

/**
 * Returns the handlers for selecting by click or key, hovering, and dragging sideways. Hovering moves the highlight directly in
 * the DOM, without a React render.
 */
function useMatrixEvents(frame: Frame, axis: LogColumnRange, sizes: MatrixSizes, reveal: (index: number) => void) {
  const cluster = useCluster();
  const hoverBand = useRef<HTMLDivElement>(null);
  const pan = useDragPan();
  const hover = (event: PointerEvent<HTMLElement>) => {
    const band = hoverBand.current;
    if (band === null) return;
    const inView = pointerPositionIn(event.currentTarget, event).x - sizes.rowHeaderWidth;
    const index = inView < 0 ? null : logIndexAtX(axis, sizes, inView + event.currentTarget.scrollLeft);
    band.hidden = index === null;
    if (index !== null) band.style.transform = `translateX(${sizes.rowHeaderWidth + columnX(axis, sizes, index) - 1.5}px)`;
  };
  const handlers = {
    ...pan,
    onPointerMove(event: PointerEvent<HTMLElement>) {
      pan.onPointerMove(event);
      hover(event);
    },
    onPointerLeave() {
      if (hoverBand.current !== null) hoverBand.current.hidden = true;
    },
    onClick(event: MouseEvent<HTMLElement>) {
      const cell = (event.target as Element).closest<HTMLElement>('[data-node][data-index]');
      const { node, index } = cell?.dataset ?? {};
      if (node !== undefined) cluster.select({ kind: 'entry', node, index: Number(index) });
    },
    onKeyDown(event: KeyboardEvent<HTMLElement>) {
      if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
      const { selection } = cluster.store.getState();
      const from: CellPosition | null = selection?.kind === 'entry' ? selection : null;
      const page = Math.floor((event.currentTarget.clientWidth - sizes.rowHeaderWidth) / sizes.column);
      const to = moveLogCellSelection(frame, from, event.key, page);
      if (to === null) return;
      event.preventDefault();
      event.stopPropagation();
      cluster.select({ kind: 'entry', ...to });
      reveal(to.index);
    },
  };
  return { handlers, hoverBand };
}

// The distance that the mouse must move before a press becomes a drag. Touch needs no handling, because the browser scrolls natively.

const DRAG_THRESHOLD_PX = 4;

interface DragPan {
  onPointerDown(event: PointerEvent<HTMLElement>): void;
  onPointerMove(event: PointerEvent<HTMLElement>): void;
  onPointerUp(event: PointerEvent<HTMLElement>): void;
  /** Suppresses the click that ends a drag. */
  onClickCapture(event: MouseEvent<HTMLElement>): void;
}

function useDragPan(): DragPan {
  const drag = useRef<{ x: number; scrollLeft: number; moved: boolean } | null>(null);
  const justDragged = useRef(false);
  return {
    onPointerDown(event) {
      justDragged.current = false;
      const onScrollbar = event.nativeEvent.offsetY > event.currentTarget.clientHeight;
      if (event.pointerType !== 'mouse' || event.button !== 0 || onScrollbar) return;
      drag.current = { x: event.clientX, scrollLeft: event.currentTarget.scrollLeft, moved: false };
    },
    onPointerMove(event) {
      const from = drag.current;
      if (from === null) return;
      if (event.buttons === 0) {
        drag.current = null;
        return;
      }
      const by = event.clientX - from.x;
      if (!from.moved && Math.abs(by) < DRAG_THRESHOLD_PX) return;
      if (!from.moved) event.currentTarget.setPointerCapture(event.pointerId);
      from.moved = true;
      event.currentTarget.scrollLeft = from.scrollLeft - by / layoutStore.getState().scale;
    },
    onPointerUp() {
      justDragged.current = drag.current?.moved === true;
      drag.current = null;
    },
    onClickCapture(event) {
      if (!justDragged.current) return;
      justDragged.current = false;
      event.stopPropagation();
      event.preventDefault();
    },
  };
}

// A cell of the log matrix (the grid of all nodes' logs), identified by its node and log index.

export interface CellPosition {
  readonly node: NodeId;
  readonly index: LogIndex;
}

/**
 * Returns the cell to select when a navigation key is pressed with `from` selected. `page` is the number of columns that Page Up
 * and Page Down move. Null if the key isn't a navigation key, or if there is no entry to select.
 */
export function moveLogCellSelection(frame: Frame, from: CellPosition | null, key: string, page: number): CellPosition | null {
  const step = stepOf(key, page);
  if (step === null) return null;
  const at = from === null ? -1 : frame.nodes.findIndex((node) => node.id === from.node);
  if (from === null || at < 0) {
    const start = initialCell(frame);
    return start === null || Number.isFinite(step.columns) ? start : moveLogCellSelection(frame, start, key, page);
  }
  if (step.rows === 0) return nearestCell(frame.nodes[at], from.index + step.columns);
  for (let row = at + step.rows; row >= 0 && row < frame.nodes.length; row += step.rows) {
    const place = nearestCell(frame.nodes[row], from.index);
    if (place !== null) return place;
  }
  return from;
}

function stepOf(key: string, page: number): { rows: number; columns: number } | null {
  switch (key) {
    case 'ArrowLeft':
      return { rows: 0, columns: -1 };
    case 'ArrowRight':
      return { rows: 0, columns: 1 };
    case 'ArrowUp':
      return { rows: -1, columns: 0 };
    case 'ArrowDown':
      return { rows: 1, columns: 0 };
    case 'PageUp':
      return { rows: 0, columns: -page };
    case 'PageDown':
      return { rows: 0, columns: page };
    case 'Home':
      return { rows: 0, columns: -Infinity };
    case 'End':
      return { rows: 0, columns: Infinity };
    default:
      return null;
  }
}

/**
 * Returns the cell where keyboard navigation starts: the newest committed entry in the leader's log, or else in the first log
 * that has entries.
 */
function initialCell(frame: Frame): CellPosition | null {
  const leader = currentLeader(frame);
  const index = Math.max(1, highestCommittedIndex(frame));
  for (const node of leader === null ? frame.nodes : [leader, ...frame.nodes]) {
    const place = nearestCell(node, index);
    if (place !== null) return place;
  }
  return null;
}

/** Returns the node's entry that is nearest to `index`, or null if its log has none. */
function nearestCell(node: NodeFrame | undefined, index: number): CellPosition | null {
  if (node === undefined || lastDiscardedIndex(node) === lastLogIndex(node)) return null;
  return { node: node.id, index: Math.min(lastLogIndex(node), Math.max(lastDiscardedIndex(node) + 1, index)) };
}

// The scroll state of the grid of all nodes' logs. The grid scrolls along with the commit index until the user scrolls it.

export interface LogMatrixScrollState {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly columns: VisibleLogColumns;
  readonly following: boolean;
  readonly follow: () => void;
  readonly onScroll: () => void;
  /** Scrolls a column into view. This counts as scrolling by the user, so the matrix stops following the commit line. */
  readonly reveal: (index: LogIndex) => void;
}

// A scroll position within this many px of the one that was set is due to rounding, and not to the user.
const ROUNDING_PX = 2;

function useMatrixScroll(
  axis: LogColumnRange,
  sizes: MatrixSizes,
  contentWidth: number,
  commit: LogIndex,
  /** The right edge of a lesson's annotations in px, which is kept in view. 0 if there are none. */
  annotationEnd: number,
  endsWithNote: boolean,
): LogMatrixScrollState {
  const scroller = useRef<HTMLDivElement>(null);
  const expected = useRef(0);
  const [following, setFollowing] = useState(true);
  const [scrollLeft, setScrollLeft] = useState(0);
  const width = Math.max(0, (useElementSize(scroller)?.width ?? 0) - sizes.rowHeaderWidth);
  const columns = visibleLogColumns(axis, sizes, scrollLeft, width);

  const moveTo = useCallback((left: number) => {
    const element = scroller.current;
    if (element === null) return;
    if (Math.abs(element.scrollLeft - left) > ROUNDING_PX) element.scrollLeft = left;
    expected.current = element.scrollLeft;
    setScrollLeft(element.scrollLeft);
  }, []);

  const line = xAfterColumn(axis, sizes, commit);
  useLayoutEffect(() => {
    if (following && width > 0) moveTo(Math.max(scrollLeftFollowingCommit(line, contentWidth, width, endsWithNote), annotationEnd - width));
  }, [following, line, contentWidth, annotationEnd, endsWithNote, width, moveTo]);

  const onScroll = () => {
    if (scroller.current === null) return;
    const { scrollLeft: left, scrollWidth, clientWidth } = scroller.current;
    // When the panel gets wider, the browser scrolls back to the new end. That isn't the user scrolling away.
    if (Math.abs(left - Math.min(expected.current, scrollWidth - clientWidth)) > ROUNDING_PX) setFollowing(false);
    expected.current = left;
    const next = visibleLogColumns(axis, sizes, left, width);
    if (next.first !== columns.first || next.last !== columns.last || next.firstVisible !== columns.firstVisible) {
      setScrollLeft(left);
    }
  };

  const reveal = (index: LogIndex) => {
    const left = scroller.current?.scrollLeft ?? 0;
    const target = scrollLeftForCell(axis, sizes, index, left, width);
    if (target === left) return;
    setFollowing(false);
    moveTo(target);
  };

  return { scroller, columns, following, follow: () => setFollowing(true), onScroll, reveal };
}
