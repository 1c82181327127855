// One row of the key-value data panel: a key, and each node's value for it.

import { type CSSProperties, memo, useState } from 'react';
import { truncateText } from '../../../base/truncateText.ts';
import type { NodeId } from '../../../raft/types.ts';
import { formatDictValue, keyValueFreshness, type KeyValueFreshness, type KeyValueTable } from '../../../session/facts/dictTable.ts';
import { OneShotAnimation, type StyleAnimation } from '../../components/OneShotAnimation.tsx';
import type { LogCellAnimationFlag } from '../../state/motion.ts';
import styles from './KeyValueDataPanel.module.css';

// Longer texts don't fit in a cell, so they are cut to save layout work. The tooltip has the full text.
const MAX_CELL_CHARS = 120;
const FLASH: StyleAnimation = { styles: { opacity: ['1', '0'] }, seconds: 0.6, linear: true };

interface DictCellValue {
  readonly node: NodeId;
  readonly down: boolean;
  readonly value: string;
  readonly mark: KeyValueFreshness;
}

/** Returns the cells of one key's row, one per node. */
export function dictCells(table: KeyValueTable, key: string): DictCellValue[] {
  return table.columns.map((column) => ({
    node: column.node,
    down: column.down,
    value: column.down ? '' : formatDictValue(column.dict.get(key)),
    mark: keyValueFreshness(table, column, key),
  }));
}

interface DictRowProps {
  name: string;
  cells: readonly DictCellValue[];
  /** Shows the key once at the left instead of in every cell. */
  shared: boolean;
  gate: LogCellAnimationFlag;
  style?: CSSProperties;
}

/** Renders one key with each node's value for it. */
export const DictRow = memo(
  function DictRow({ name, cells, shared, gate, style }: DictRowProps) {
    return (
      <div role="row" className={styles.row} style={style}>
        <span role="rowheader" className={shared ? styles.sharedKey : 'spoken'} title={name}>
          {name.slice(0, MAX_CELL_CHARS)}
        </span>
        {cells.map((cell) => (
          <DictCell key={cell.node} name={name} cell={cell} shared={shared} gate={gate} />
        ))}
      </div>
    );
  },
  (before, now) =>
    before.name === now.name &&
    before.shared === now.shared &&
    before.style?.transform === now.style?.transform &&
    before.cells.length === now.cells.length &&
    before.cells.every((cell, i) => sameCell(cell, now.cells[i])),
);

function sameCell(a: DictCellValue, b: DictCellValue | undefined): boolean {
  return a.node === b?.node && a.down === b.down && a.value === b.value && a.mark === b.mark;
}

function DictCell({ name, cell, shared, gate }: { name: string; cell: DictCellValue; shared: boolean; gate: LogCellAnimationFlag }) {
  const [shown, setShown] = useState(cell.value);
  const [flashing, setFlashing] = useState(false);
  if (shown !== cell.value) {
    setShown(cell.value);
    setFlashing(gate.open && !cell.down);
  }
  return (
    <span
      role="cell"
      className={styles.cell}
      data-testid={`dict-${cell.node}-${name}`}
      data-holder={cell.node}
      data-key={name}
      data-mark={cell.mark}
      data-down={cell.down || undefined}
      title={cell.down ? undefined : `${cell.node}: ${name} = ${cell.value}`}
    >
      {flashing && <OneShotAnimation className={styles.flash} change={FLASH} onDone={() => setFlashing(false)} />}
      {!shared && !cell.down && (
        <span className={styles.key} aria-hidden>
          {name.slice(0, MAX_CELL_CHARS)}
        </span>
      )}
      <span className={styles.value}>{truncateText(cell.value, MAX_CELL_CHARS)}</span>
    </span>
  );
}
