/** The checklist that shows which goals of a lesson or homework task the current run has reached. */
import { Check } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { GoalStatus } from '../../session/lessons/practice.ts';
import { useCluster } from '../state/PageProvider.tsx';
import styles from './GoalList.module.css';

/**
 * Renders goals as a read-only checklist, each with the two numbers that it compares. `of` is the word between the numbers of a
 * count ("2 of 3"). `was` is the note shown at a goal that was reached earlier but no longer is.
 */
export function GoalList({ label, of, was, goals }: { label: string; of: string; was: string; goals: readonly GoalStatus[] }) {
  const lost = useLostGoals(goals);
  return (
    <ul className={styles.goals} aria-label={label}>
      {goals.map(({ text, reached, figures }) => (
        <li key={text} className={styles.goal}>
          <span role="checkbox" aria-checked={reached} aria-label={text} aria-readonly className={styles.box}>
            {reached && <Check size={12} strokeWidth={3} aria-hidden />}
          </span>
          <span>
            <span aria-hidden>{text}</span>
            {lost.includes(text) && <span className={styles.was}> {was}</span>}
          </span>
          {figures !== null && (
            <span className={styles.figures}>
              {figures.left} {figures.sign === 'of' ? of : figures.sign} {figures.right}
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}

/**
 * Returns the texts of the goals that were reached earlier in the run but no longer are. The list is cleared when the user goes
 * back in time.
 */
function useLostGoals(goals: readonly GoalStatus[]): readonly string[] {
  const { store } = useCluster();
  const [lost, setLost] = useState<readonly string[]>([]);
  const last = useRef<{ reached: readonly string[]; events: number }>({ reached: [], events: 0 });
  const reached = goals
    .filter((goal) => goal.reached)
    .map(({ text }) => text)
    .join('\n');
  useEffect(() => {
    const { eventCount } = store.getState().frame;
    const now = reached.split('\n');
    const before = last.current;
    last.current = { reached: now, events: eventCount };
    const gone = eventCount > before.events ? before.reached.filter((text) => text !== '' && !now.includes(text)) : [];
    setLost((all) => [...all.filter((text) => !now.includes(text)), ...gone]);
  }, [store, reached]);
  useEffect(
    () =>
      store.subscribe(({ frame }, before) => {
        if (frame.eventCount < before.frame.eventCount) setLost([]);
      }),
    [store],
  );
  return lost;
}
