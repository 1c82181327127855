// Shows the user's writes that a node has deleted, struck out under the node's row in the log matrix.

import type { NodeId } from '../../../raft/types.ts';
import type { DeletedWrite } from '../../../session/facts/deletedWrites.ts';
import { useAllWords } from '../../state/language.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { columnX, type LogColumnRange, type MatrixSizes } from './geometry.ts';
import { StruckEntry } from './LogRow.tsx';
import styles from './MatrixRow.module.css';

/** The width in px that is reserved for the caption of each deleted entry. */
const CAPTION_PX = 100;

/**
 * Places the caption of a row's deleted entries: before them if it fits there, and otherwise after them. `end` is the right edge of
 * entries and caption together.
 */
export function placeDeletedCaption(deleted: readonly DeletedWrite[], axis: LogColumnRange, sizes: MatrixSizes) {
  const xs = deleted.map(({ entry }) => columnX(axis, sizes, entry.index));
  const [start, after] = [Math.min(...xs), Math.max(...xs) + sizes.column];
  const width = CAPTION_PX * Math.min(2, new Set(deleted.map(({ time }) => time)).size);
  return start >= width ? { left: 0, width: start, before: true, end: after } : { left: after, width, before: false, end: after + width };
}

interface DeletedEntriesProps {
  readonly node: NodeId;
  readonly deleted: readonly DeletedWrite[];
  readonly axis: LogColumnRange;
  readonly sizes: MatrixSizes;
  /** Leaves space above for the leader's matchIndex and nextIndex markers. */
  readonly belowMarkers: boolean;
}

/** Renders each deleted entry in the column that it had, and says when it was deleted. */
export function DeletedEntries({ node, deleted, axis, sizes, belowMarkers }: DeletedEntriesProps) {
  const words = useAllWords().logs;
  const isTimed = useIsTimed();
  const { left, width, before } = placeDeletedCaption(deleted, axis, sizes);
  return (
    <div role="presentation" className={styles.deleted} style={{ top: sizes.cellHeight + (belowMarkers ? 14 : 7) }}>
      {deleted.map(({ entry, time }) => {
        const description = words.deletedTitle(node, entry, isTimed ? time : null);
        return (
          <div
            key={entry.index}
            role="gridcell"
            aria-label={description}
            title={description}
            style={{ left: columnX(axis, sizes, entry.index) }}
          >
            <StruckEntry entry={entry} width={sizes.cell} oneLine />
          </div>
        );
      })}
      <p aria-hidden data-before={before || undefined} style={{ left, width }}>
        <span>{isTimed ? words.deletedAt(deleted.map(({ time }) => time)) : words.deleted}</span>
      </p>
    </div>
  );
}
