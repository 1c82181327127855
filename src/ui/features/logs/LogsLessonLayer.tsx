// Draws a lesson's annotations on the table of Raft logs: the lesson's goals, the entries that were removed during the run, and
// the log that the user predicted.

import { useLayoutEffect } from 'react';
import type { LogIndex } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { highestCommittedIndex, logEntryAt, lastLogIndex, termAt } from '../../../session/facts/clusterFacts.ts';
import { keepMatchingLessonEvents, type TruncatedLogEntry } from '../../../session/lessons/lessonAnswers.ts';
import type { UnmetGoalPlaceholder } from '../../../session/lessons/practice.ts';
import { termColorVars } from '../../components/termColors.ts';
import { useAllWords, useLessonWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import type { PredictedLog, LessonAnnotations } from '../../state/highlights.ts';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { columnX, hasRoomForWords, xAfterColumn, type LogColumnRange, type MatrixSizes } from './geometry.ts';
import { StruckEntry } from './LogRow.tsx';
import { MAX_REMOVED_ENTRIES, REMOVED_CAPTION_PX, REMOVED_GAP_PX } from './removedEntriesLayout.ts';
import styles from './LogsLessonLayer.module.css';

interface MatrixLayout {
  readonly frame: Frame;
  readonly axis: LogColumnRange;
  readonly sizes: MatrixSizes;
  /** The height of the commit line, in px. */
  readonly height: number;
}

/**
 * Overlays the grid of the nodes' logs with a lesson's annotations: the states that its goals ask for, drawn dashed, and the
 * entries removed during the lesson's run, struck through.
 */
export function LogsLessonLayer({
  marks: { ghosts, gone },
  matrix,
  onWidth,
}: {
  marks: LessonAnnotations;
  matrix: MatrixLayout;
  /** Called with the right edge of the annotations, in px along the index axis. */
  onWidth: (px: number) => void;
}) {
  const { frame, sizes } = matrix;
  const past = useClusterState(
    (state) => keepMatchingLessonEvents(gone, state.events).filter(({ event }) => event <= state.frame.eventCount),
    'shallow',
  );
  // Removed entries can extend past the longest log, so report their right edge and let the matrix scroll that far.
  const end = Math.max(
    0,
    ...frame.nodes.map((node) => {
      const lost = past.filter((each) => each.node === node.id).length;
      return lost === 0 ? 0 : removedEntriesX(node, matrix) + Math.min(lost, MAX_REMOVED_ENTRIES) * sizes.column + REMOVED_CAPTION_PX;
    }),
  );
  useLayoutEffect(() => {
    onWidth(end);
    return () => onWidth(0);
  }, [end, onWidth]);
  return (
    <div className={styles.layer} style={{ left: sizes.rowHeaderWidth }} aria-hidden>
      {ghosts.map((ghost) => {
        if (ghost.is === 'committed') return <GoalCommitLine key="line" index={ghost.index} matrix={matrix} />;
        return ghost.is === 'entry' ? <GoalEntry key={`${ghost.node} ${ghost.index}`} ghost={ghost} matrix={matrix} /> : null;
      })}
      {frame.nodes.map((node, row) => {
        const lost = past.filter((each) => each.node === node.id);
        return lost.length === 0 ? null : <RemovedEntries key={node.id} node={node} row={row} lost={lost} matrix={matrix} />;
      })}
    </div>
  );
}

function GoalCommitLine({ index, matrix: { frame, axis, sizes, height } }: { index: LogIndex; matrix: MatrixLayout }) {
  const { goal: words } = useLessonWords();
  const x = xAfterColumn(axis, sizes, index);
  // Extend the label back to the real commit line, to cover that line's own caption.
  const covered = x - xAfterColumn(axis, sizes, highestCommittedIndex(frame)) - 4;
  return (
    <div data-testid="goal" className={styles.line} style={{ left: x, height }}>
      <span style={{ left: -covered, paddingLeft: covered + 7 }}>{words.committed}</span>
    </div>
  );
}

function GoalEntry({
  ghost: { node: id, index, term },
  matrix: { frame, axis, sizes },
}: {
  ghost: Extract<UnmetGoalPlaceholder, { is: 'entry' }>;
  matrix: MatrixLayout;
}) {
  const { cellTerm } = useAllWords().logs;
  const { goal: words } = useLessonWords();
  const row = frame.nodes.findIndex((node) => node.id === id);
  const node = frame.nodes[row];
  if (node === undefined || index <= axis.base) return null;
  const at = {
    left: columnX(axis, sizes, index),
    top: sizes.columnHeaderHeight + row * sizes.rowPitch,
    width: sizes.cell,
    height: sizes.cellHeight,
  };
  return (
    <div data-testid="goal" data-over={logEntryAt(node, index) !== null || undefined} className={styles.cell} style={at}>
      {term !== null && <span>{cellTerm(term)}</span>}
      <span>{words.entry}</span>
    </div>
  );
}

function removedEntriesX(node: NodeFrame, { axis, sizes }: MatrixLayout): number {
  return columnX(axis, sizes, Math.max(axis.base, lastLogIndex(node)) + 1) + REMOVED_GAP_PX;
}

/** Renders the entries removed from a node's log, to the right of its current entries. */
function RemovedEntries({
  node,
  row,
  lost,
  matrix,
}: {
  node: NodeFrame;
  row: number;
  lost: readonly TruncatedLogEntry[];
  matrix: MatrixLayout;
}) {
  const words = useLessonWords();
  const shown = lost.slice(0, MAX_REMOVED_ENTRIES);
  const indexes = lost.map(({ entry }) => entry.index);
  const isTimed = useIsTimed();
  const { sizes } = matrix;
  return (
    <div
      className={styles.gone}
      style={{ left: removedEntriesX(node, matrix), top: sizes.columnHeaderHeight + row * sizes.rowPitch, height: sizes.cellHeight }}
    >
      {shown.map(({ entry }) => (
        <StruckEntry key={entry.index} entry={entry} width={sizes.cell} />
      ))}
      <p>{words.gone(Math.min(...indexes), Math.max(...indexes), isTimed ? (lost.at(-1)?.time ?? 0) : null)}</p>
    </div>
  );
}

/**
 * Renders the log that the user predicts for a node, as an extra row under its real log. Once the prediction is submitted, the
 * cells that differ are marked.
 */
export function PredictedLogRow({
  drawn: { terms, open },
  node,
  axis,
  sizes,
}: {
  drawn: PredictedLog;
  node: NodeFrame;
  axis: LogColumnRange;
  sizes: MatrixSizes;
}) {
  const words = useAllWords().logs;
  const places = Array.from({ length: axis.last - axis.base }, (_, i) => axis.base + 1 + i);
  return (
    <div className={styles.row} style={{ height: sizes.rowPitch }} aria-hidden>
      <span className={styles.head} style={{ width: sizes.rowHeaderWidth }}>
        {words.drawing}
      </span>
      {places.map((index) => {
        const term = terms[index - 1];
        const at = { left: sizes.rowHeaderWidth + columnX(axis, sizes, index), width: sizes.cell, height: sizes.cellHeight };
        const differs = !open && (term ?? null) !== termAt(node, index);
        if (term === undefined)
          return open || differs ? (
            <i
              key={index}
              className={styles.rowCell}
              style={at}
              data-next={(open && index === terms.length + 1) || undefined}
              data-differs={differs || undefined}
            />
          ) : null;
        return (
          <span
            key={index}
            className={styles.rowCell}
            style={{ ...at, ...termColorVars(term) }}
            data-term
            data-differs={differs || undefined}
          >
            {words.cellTerm(term, hasRoomForWords(sizes.cell))}
          </span>
        );
      })}
    </div>
  );
}
