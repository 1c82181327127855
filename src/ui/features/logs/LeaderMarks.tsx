import { memo } from 'react';
import type { LogIndex, NodeId, Term } from '../../../raft/types.ts';
import { termVars } from '../../components/term.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { columnX, type LogColumns, type MatrixSizes } from './geometry.ts';
import styles from './LeaderMarks.module.css';
import { Explained } from '../../components/Explained.tsx';

interface MarkProps {
  leader: NodeId;
  term: Term;
  peer: NodeId;
  axis: LogColumns;
  sizes: MatrixSizes;
}

/** What the newest leader believes of one follower: matchIndex as a dot, nextIndex as a triangle. */
export const LeaderMarks = memo(function LeaderMarks({
  leader,
  term,
  peer,
  axis,
  sizes,
  match,
  next,
  free,
}: MarkProps & {
  match: LogIndex;
  next: LogIndex;
  /** The follower's log ends before `next`. */
  free: boolean;
}) {
  const words = useWords().logs;
  const middle = (index: LogIndex) => columnX(axis, sizes, index) + sizes.cell / 2;
  return (
    // For a pointer. The leader's inspector has the same numbers as a table.
    <div className={styles.lane} style={termVars(term)} aria-hidden>
      {free && <i className={styles.slot} style={{ left: columnX(axis, sizes, Math.max(next, axis.base + 1)), width: sizes.cell }} />}
      {match > axis.base && (
        <span className={styles.mark} style={{ left: middle(match) }} title={words.matchTitle(leader, peer, match)}>
          <Explained what="matchIndex" now={words.matchTitle(leader, peer, match)} inText>
            <i className={styles.dot} />
          </Explained>
        </span>
      )}
      <span className={styles.mark} style={{ left: middle(Math.max(next, axis.base + 1)) }} title={words.nextTitle(leader, peer, next)}>
        <Explained what="nextIndex" now={words.nextTitle(leader, peer, next)} inText>
          <Triangle />
        </Explained>
      </span>
    </div>
  );
});

/** matchIndex when its column is out of view to the left: a dot with its number beside the row head. */
export const PinnedMatch = memo(function PinnedMatch({
  leader,
  term,
  peer,
  match,
}: {
  leader: NodeId;
  term: Term;
  peer: NodeId;
  match: LogIndex;
}) {
  return (
    <span className={styles.pinned} style={termVars(term)} title={useWords().logs.matchTitle(leader, peer, match)}>
      {match}
      <i className={styles.dot} />
    </span>
  );
});

export function Triangle() {
  return (
    <svg width="12" height="10" viewBox="-6 -5.5 12 10" aria-hidden>
      <path d="M0-4 4.75 3.75H-4.75Z" fill="var(--bg)" stroke="var(--term-line)" strokeWidth="1.5" />
    </svg>
  );
}
