import { memo, useState } from 'react';
import type { Entry, NodeId } from '../../../raft/types.ts';
import type { CellFate } from '../../../session/facts/clusterFacts.ts';
import { Animated, type StyleChange } from '../../components/Animated.tsx';
import { termVars } from '../../components/term.ts';
import type { MotionGate } from '../../state/motionGate.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { TERM_ONLY } from './geometry.ts';
import styles from './LogCell.module.css';

export interface LogCellProps {
  node: NodeId;
  entry: Entry;
  fate: CellFate;
  /** Position in px from the left end of the axis, and the cell's width. */
  x: number;
  width: number;
  down: boolean;
  selected: boolean;
  /** An invariant was broken by this entry. */
  broken: boolean;
  gate: MotionGate;
}

const FILL: StyleChange = { styles: { clipPath: ['inset(0% 100% 0% 0%)', 'inset(0% 0% 0% 0%)'] }, seconds: 0.18, linear: true };
const isCommitted = (fate: CellFate) => fate === 'committed' || fate === 'committedHere';

/** One entry of one node. Becoming committed fills it from left to right. */
export const LogCell = memo(function LogCell(props: LogCellProps) {
  const { node, entry, fate, x, width, down, selected, broken, gate } = props;
  const [shown, setShown] = useState(fate);
  // While a cell fills, what it was stays visible beneath.
  const [fillingFrom, setFillingFrom] = useState<CellFate | null>(null);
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
      title={useWords().logs.cellTitle(node, entry, fate, down)}
      className={styles.cell}
      data-slim={width === TERM_ONLY || undefined}
      data-down={down || undefined}
      data-selected={selected || undefined}
      data-broken={broken || undefined}
      style={{ ...termVars(entry.term), left: x, width }}
    >
      <CellFace entry={entry} fate={fillingFrom ?? fate} />
      {fillingFrom !== null && (
        <Animated className={styles.fill} change={FILL} onDone={() => setFillingFrom(null)}>
          <CellFace entry={entry} fate={fate} />
        </Animated>
      )}
    </div>
  );
});

/** What the cell looks like; also used for the ghost of a removed one. */
export function CellFace({ entry, fate }: { entry: Entry; fate: CellFate }) {
  const words = useWords().logs;
  return (
    <div className={styles.face} data-fate={fate} data-config={(entry.command !== null && 'config' in entry.command) || undefined}>
      <span className={styles.term}>
        {words.cellTerm(entry.term)} {words.cellStamp(entry.command)}
      </span>
      <span className={styles.command} data-noop={entry.command === null || undefined}>
        {words.cellText(entry.command)}
      </span>
    </div>
  );
}
