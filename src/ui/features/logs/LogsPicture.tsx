// Renders the log matrix for export as an image, with as many columns as fit in a given width.

import { type CSSProperties, useMemo } from 'react';
import type { LogIndex } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { highestCommittedIndex, highestTerm } from '../../../session/facts/clusterFacts.ts';
import type { CommitBlocker } from '../../../session/facts/entryCopies.ts';
import { useAllWords, useLazyDialogWords } from '../../state/language.tsx';
import type { LogCellAnimationFlag } from '../../state/motion.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { logColumnRangeOf, chooseCellWidth, type MatrixSizes, matrixSizesFor, TERM_ONLY_CELL_WIDTH } from './geometry.ts';
import { LogLegend } from './LogLegend.tsx';
import {
  visibleLegendItems,
  configForLegend,
  termsForLegendSwatches,
  type LogMatrixModel,
  buildLogMatrixModel,
  encodeLogCellStatuses,
} from './matrixModel.ts';
import { LogIndexHeaderRow, LogMatrixOverlay } from './LogMatrixOverlay.tsx';
import { MatrixRow } from './MatrixRow.tsx';
import styles from './LogsPicture.module.css';

const NO_MOTION: LogCellAnimationFlag = { open: false };

/**
 * Renders the table of all nodes' Raft logs at a fixed width in px, without scrolling. `formatOmitted` writes the caption that
 * says how many indexes were left out at each end.
 */
export function LogsPicture({ width }: { width: number }) {
  const formatOmitted = useLazyDialogWords().pictures.cut;
  const { logs: words } = useAllWords();
  const frame = useFrameIgnoringHeartbeats();
  const selection = useClusterState((state) => state.selection);
  const { model, sizes, before, after } = useMemo(() => layOutLogsPicture(frame, width, words.need), [frame, width, words]);
  const { axis, leader } = model;
  const [first, last] = [axis.base + 1, axis.last];
  const rows = frame.nodes.map((node) => encodeLogCellStatuses(frame, node, first, last));
  const height = sizes.columnHeaderHeight + frame.nodes.length * sizes.rowPitch + sizes.footerHeight;
  return (
    // Without the hidden overflow, the sticky row headers would stick to the window's edge.
    <div style={{ width, overflow: 'hidden' }}>
      <div
        className={styles.canvas}
        style={{ height, '--head': `${sizes.rowHeaderWidth}px`, '--cell-height': `${sizes.cellHeight}px` } as CSSProperties}
      >
        <LogIndexHeaderRow
          frame={frame}
          view={leader === null ? 'disks' : 'leader'}
          leader={leader}
          axis={axis}
          sizes={sizes}
          first={first}
          last={last}
        />
        {frame.nodes.map((node, i) => (
          <MatrixRow
            key={node.id}
            frame={frame}
            node={node}
            leader={leader}
            axis={axis}
            sizes={sizes}
            columns={{ first, last, firstVisible: first }}
            statuses={rows[i] ?? ''}
            selection={selection}
            gate={NO_MOTION}
          />
        ))}
        <LogMatrixOverlay frame={frame} model={model} sizes={sizes} height={height} />
      </div>
      {before + after > 0 && <p className={styles.cut}>{formatOmitted(before, after)}</p>}
      <div className={styles.keyBelow}>
        <LogLegend
          items={visibleLegendItems(frame, rows, leader !== null && frame.nodes.length > 1)}
          term={leader?.currentTerm ?? highestTerm(frame)}
          terms={termsForLegendSwatches(frame, rows, first)}
          config={configForLegend(frame, first, last)}
        />
      </div>
    </div>
  );
}

export interface LogsPictureLayout {
  readonly model: LogMatrixModel;
  readonly sizes: MatrixSizes;
  /** The number of log indexes left out before the first column. `after` counts those after the last. */
  readonly before: number;
  readonly after: number;
}

/**
 * Chooses the columns for an image of the logs that is `width` px wide. Prefers the newest entries, but always includes the last
 * committed one.
 */
export function layOutLogsPicture(frame: Frame, width: number, formatCommitBlocker: (need: CommitBlocker) => string): LogsPictureLayout {
  const all = logColumnRangeOf(frame.nodes);
  const columns = all.last - all.base + (all.hasSnapshot ? 1 : 0);
  const sizesWithin = (room: number): MatrixSizes => matrixSizesFor(frame.nodes.length, chooseCellWidth(room, columns, false), 'tall');
  const widest = sizesWithin(width);
  // If the notes after the last cell stick out, narrower cells are better than fewer.
  const excess = widest.rowHeaderWidth + buildLogMatrixModel(frame, widest, formatCommitBlocker, 'leader').width - width;
  const sizes = excess > 0 ? sizesWithin(widest.rowHeaderWidth + columns * widest.column - excess) : widest;
  const withCommands = fitColumns(frame, width, sizes, formatCommitBlocker);
  if (withCommands.after === 0) return withCommands;
  // The newest entries matter more than the commands.
  const termsOnly = fitColumns(frame, width, matrixSizesFor(frame.nodes.length, TERM_ONLY_CELL_WIDTH, 'tall'), formatCommitBlocker);
  return termsOnly.after === 0 ? termsOnly : withCommands;
}

function fitColumns(
  frame: Frame,
  width: number,
  sizes: MatrixSizes,
  formatCommitBlocker: (need: CommitBlocker) => string,
): LogsPictureLayout {
  const all = logColumnRangeOf(frame.nodes);
  const maxColumns = Math.floor((width - sizes.rowHeaderWidth) / sizes.column);
  const modelOf = (base: LogIndex, last: LogIndex): LogMatrixModel =>
    buildLogMatrixModel(frame, sizes, formatCommitBlocker, 'leader', { base, last, hasSnapshot: all.hasSnapshot && base === all.base });
  const fits = (model: LogMatrixModel): boolean => sizes.rowHeaderWidth + model.width <= width;
  // The latest start that still includes the last committed entry.
  const latest = Math.max(all.base, highestCommittedIndex(frame) - 1);
  let base = Math.min(latest, Math.max(all.base, all.last - maxColumns));
  while (base < latest && !fits(modelOf(base, all.last))) base += 1;
  let last = Math.min(all.last, base + maxColumns);
  while (last > base + 1 && !fits(modelOf(base, last))) last -= 1;
  return { model: modelOf(base, last), sizes, before: base - all.base, after: Math.max(0, all.last - 1 - last) };
}
