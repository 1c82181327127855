import { useState } from 'react';
import type { Entry } from '../../../raft/types.ts';
import { Animated, type StyleChange } from '../../components/Animated.tsx';
import { termVars } from '../../components/term.ts';
import { CellFace } from './LogCell.tsx';
import styles from './LogCell.module.css';
import type { MotionGate } from '../../state/motionGate.ts';
import { removedEntries } from './removed.ts';

const COLLAPSE: StyleChange = { styles: { transform: ['scaleX(1)', 'scaleX(0)'], opacity: ['1', '0.6'] }, seconds: 0.24 };
const none: readonly Entry[] = [];

/** Truncated entries collapse leftward where they stood; then they are gone. */
export function Ghosts({
  entries,
  first,
  last,
  xOf,
  width,
  gate,
}: {
  entries: readonly Entry[];
  first: number;
  last: number;
  xOf: (index: number) => number;
  width: number;
  gate: MotionGate;
}) {
  const [before, setBefore] = useState(entries);
  const [gone, setGone] = useState(none);
  if (before !== entries) {
    setBefore(entries);
    const removed = gate.open ? removedEntries(before, entries, first, last) : none;
    if (removed.length > 0 || !gate.open) setGone(removed);
  }
  return gone.map((entry) => (
    <div
      key={`${entry.index} ${entry.term}`}
      aria-hidden
      className={styles.ghost}
      style={{ ...termVars(entry.term), left: xOf(entry.index), width }}
    >
      <Animated className={styles.collapsing} change={COLLAPSE} onDone={() => setGone((all) => all.filter((each) => each !== entry))}>
        <CellFace entry={entry} fate="doomed" />
      </Animated>
    </div>
  ));
}
