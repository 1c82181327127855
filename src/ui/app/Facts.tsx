import { believersOf, committedIndex, isHindered, leadersOf, termOnShow } from '../../session/facts/clusterFacts.ts';
import { Explained } from '../components/Explained.tsx';
import { termColours } from '../components/term.ts';
import { TermNumeral } from '../components/TermNumeral.tsx';
import { useClusterState } from '../state/useClusterState.ts';
import { useWords } from '../state/WordsProvider.tsx';
import styles from './Facts.module.css';

/** The three facts everybody asks for first. */
export function Facts({ short = false }: { short?: boolean }) {
  const { facts: words } = useWords().app;
  const term = useClusterState(({ frame }) => termOnShow(frame));
  const leaders = useClusterState(({ frame }) => leadersOf(frame).map(({ id }) => id), 'shallow');
  const hindered = useClusterState(({ frame }) => isHindered(frame));
  const leader = leaders.length === 0 ? words.nobody : leaders.join(', ');
  const commitIndex = useClusterState((state) => committedIndex(state.frame));
  // With a bug on it is no more than what this node takes for committed.
  const believer = useClusterState((state) => believersOf(state.frame)?.[0] ?? null);
  return (
    <dl className={styles.facts} aria-label={words.label}>
      <div>
        <dt>
          <Explained what="leader" now={leader}>
            {words.leader}
          </Explained>
        </dt>
        {leaders.length === 0 ? (
          <dd className={styles.none}>{leader}</dd>
        ) : (
          <dd style={{ color: termColours(term).ink }}>
            {leader}
            {hindered && <span className={styles.hindered}>, {words.hindered}</span>}
          </dd>
        )}
      </div>
      <div>
        <dt>
          <Explained what="term" now={String(term)}>
            {words.term}
          </Explained>
        </dt>
        <dd>
          <TermNumeral term={term} />
        </dd>
      </div>
      <div>
        <dt>
          <Explained what="commitIndex" now={String(commitIndex)}>
            {short ? words.commitIndexShort : words.commitIndex(believer)}
          </Explained>
        </dt>
        <dd>{commitIndex}</dd>
      </div>
    </dl>
  );
}
