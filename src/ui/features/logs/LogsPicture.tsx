// Renders the log matrix for export as an image, with as many columns as fit in a given width.

import { type CSSProperties, useMemo } from 'react';
import type { LogIndex } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { committedIndex, highestTerm } from '../../../session/facts/clusterFacts.ts';
import type { CommitBlocker } from '../../../session/facts/entryCopies.ts';
import { useAllWords } from '../../state/language.tsx';
import type { MotionGate } from '../../state/motion.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { useNodesFrame } from '../../state/timelineStore.ts';
import type { axisOf, cellWidth, MatrixSizes, sizesFor } from './geometry.ts';
import type { LogKey } from './LogKey.tsx';
import type { keyItems, keyTerms, MatrixModel, matrixModel, rowFates } from './matrixModel.ts';
import type { MatrixHeads, MatrixOverlay } from './MatrixOverlay.tsx';
import type { MatrixRow } from './MatrixRow.tsx';
import styles from './LogsPicture.module.css';

/** The Logs panel's components and helpers. They are passed in, because they are part of the panel's lazily loaded chunk. */
interface Parts extends Measures {
  readonly keyItems: typeof keyItems;
  readonly keyTerms: typeof keyTerms;
  readonly LogKey: typeof LogKey;
  readonly MatrixHeads: typeof MatrixHeads;
  readonly MatrixOverlay: typeof MatrixOverlay;
  readonly MatrixRow: typeof MatrixRow;
  readonly rowFates: typeof rowFates;
}

const still: MotionGate = { open: false };

/**
 * Renders the log matrix at a fixed width in px, without scrolling. `formatOmitted` writes the caption that says how many indexes
 * were left out at each end.
 */
export function LogsPicture({ width, sayCut, parts }: { width: number; sayCut: (before: number, after: number) => string; parts: Parts }) {
  const { keyItems, keyTerms, LogKey, MatrixHeads, MatrixOverlay, MatrixRow, rowFates } = parts;
  const { logs: words } = useAllWords();
  const frame = useNodesFrame();
  const selection = useClusterState((state) => state.selection);
  const { model, sizes, before, after } = useMemo(() => picturedLogs(frame, width, words.need, parts), [frame, width, words, parts]);
  const { axis, leader } = model;
  const [first, last] = [axis.base + 1, axis.last];
  const rows = frame.nodes.map((node) => rowFates(frame, node, first, last));
  const height = sizes.heads + frame.nodes.length * sizes.pitch + sizes.foot;
  return (
    // Without the hidden overflow, the sticky row headers would stick to the window's edge.
    <div style={{ width, overflow: 'hidden' }}>
      <div
        className={styles.canvas}
        style={{ height, '--head': `${sizes.head}px`, '--cell-height': `${sizes.cellHeight}px` } as CSSProperties}
      >
        <MatrixHeads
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
            fates={rows[i] ?? ''}
            selection={selection}
            gate={still}
          />
        ))}
        <MatrixOverlay frame={frame} model={model} sizes={sizes} height={height} drawnAt={-1} />
      </div>
      {before + after > 0 && <p className={styles.cut}>{sayCut(before, after)}</p>}
      <div className={styles.keyBelow}>
        <LogKey
          items={keyItems(frame, rows, leader !== null && frame.nodes.length > 1)}
          term={leader?.currentTerm ?? highestTerm(frame)}
          terms={keyTerms(frame, rows, first)}
        />
      </div>
    </div>
  );
}

/** The log matrix's layout functions. They are passed in, because they are part of the Logs panel's lazily loaded chunk. */
export interface Measures {
  readonly axisOf: typeof axisOf;
  readonly cellWidth: typeof cellWidth;
  readonly matrixModel: typeof matrixModel;
  readonly sizesFor: typeof sizesFor;
}

export interface PicturedLogs {
  readonly model: MatrixModel;
  readonly sizes: MatrixSizes;
  /** The number of log indexes left out before the first column. `after` counts those after the last. */
  readonly before: number;
  readonly after: number;
}

/**
 * Chooses the columns for an image of the logs that is `width` px wide. Prefers the newest entries, but always includes the last
 * committed one.
 */
export function picturedLogs(
  frame: Frame,
  width: number,
  sayNeed: (need: CommitBlocker) => string,
  { axisOf, cellWidth, matrixModel, sizesFor }: Measures,
): PicturedLogs {
  const all = axisOf(frame.nodes);
  const sizes = sizesFor(frame.nodes.length, cellWidth(width, all.last - all.base + (all.hasSnapshot ? 1 : 0), false), 'tall');
  const most = Math.floor((width - sizes.head) / sizes.column);
  const modelOf = (base: LogIndex, last: LogIndex): MatrixModel =>
    matrixModel(frame, sizes, sayNeed, 'leader', { base, last, hasSnapshot: all.hasSnapshot && base === all.base });
  const fits = (model: MatrixModel): boolean => sizes.head + model.width <= width;
  // The latest start that still includes the last committed entry.
  const latest = Math.max(all.base, committedIndex(frame) - 1);
  let base = Math.min(latest, Math.max(all.base, all.last - most));
  while (base < latest && !fits(modelOf(base, all.last))) base += 1;
  let last = Math.min(all.last, base + most);
  while (last > base + 1 && !fits(modelOf(base, last))) last -= 1;
  return { model: modelOf(base, last), sizes, before: base - all.base, after: Math.max(0, all.last - 1 - last) };
}
