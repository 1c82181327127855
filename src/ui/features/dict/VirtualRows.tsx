// The rows of a key-value data panel with many keys. Only the visible ones are in the DOM.

import { useVirtualizer } from '@tanstack/react-virtual';
import type { KeyValueTable } from '../../../session/facts/dictTable.ts';
import type { LogCellAnimationFlag } from '../../state/motion.ts';
import { dictCells, DictRow } from './DictRow.tsx';
import styles from './KeyValueDataPanel.module.css';

const ROW_PX = 20;

interface VirtualRowsProps {
  table: KeyValueTable;
  shared: boolean;
  gate: LogCellAnimationFlag;
  scroller: HTMLDivElement | null;
}

export function VirtualRows({ table, shared, gate, scroller }: VirtualRowsProps) {
  const rows = useVirtualizer({
    count: table.keys.length,
    getScrollElement: () => scroller,
    estimateSize: () => ROW_PX,
    overscan: 8,
  });
  return (
    <div role="rowgroup" className={styles.virtual} style={{ height: rows.getTotalSize() }}>
      {rows.getVirtualItems().map(({ index, start }) => {
        const key = table.keys[index];
        if (key === undefined) return null;
        const style = { position: 'absolute', transform: `translateY(${start}px)` } as const;
        return <DictRow key={key} name={key} cells={dictCells(table, key)} shared={shared} gate={gate} style={style} />;
      })}
    </div>
  );
}
