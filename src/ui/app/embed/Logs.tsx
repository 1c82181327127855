import { lazy, useMemo, useRef } from 'react';
import { useBox } from '../../state/useBox.ts';
import { useNodesFrame } from '../../state/useNodesFrame.ts';
import styles from './Logs.module.css';

/** px of a cell: of a short log, and where more columns want room. */
const CELL = { few: 44, many: 38 } as const;
const FEW = 4;
/** px of a row: what cells and their marks need, and what is enough. */
const PITCH = { least: 42, most: 51 } as const;

/** Every node's log as it is on the disks, in rows as high as there is room for. */
export const Logs = lazy(async () => {
  const { axisOf, LogMatrix, sizesFor } = await import('../LogsView.tsx');
  return {
    default: function Logs() {
      const frame = useNodesFrame();
      const place = useRef<HTMLDivElement>(null);
      const height = useBox(place)?.height ?? 0;
      const count = frame.nodes.length;
      const { base, last } = axisOf(frame.nodes);
      const cell = last - base <= FEW ? CELL.few : CELL.many;
      const sizes = useMemo(() => {
        const usual = sizesFor(count, cell, 'usual');
        const room = Math.floor((height - usual.heads - usual.foot) / count);
        return { ...usual, pitch: Math.min(PITCH.most, Math.max(PITCH.least, room)) };
      }, [count, cell, height]);
      return (
        <div ref={place} className={styles.logs}>
          <LogMatrix frame={frame} sizes={sizes} view="disks" />
        </div>
      );
    },
  };
});
