/** Renders the "Write Raft" section of the course page, which lists the parts of that course and the twenty single-rule exercises. */
import { Check } from 'lucide-react';
import { stepsOfCoursePart } from '../../../grader/course/courseSteps.ts';
import { ruleExercises } from '../../../grader/rules/ruleExercises.ts';
import { courseParts } from '../../../grader/testList.ts';
import { Button } from '../../components/Button.tsx';
import { useLessonWords, useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { firstUnsolvedExercise, ruleExerciseIds, useExerciseProgress } from '../../state/editor/exercises.ts';
import styles from './CoursePage.module.css';

/** Returns a function that opens a course task in the editor. The editor and the grader are loaded only then. */
function useOpenTask(): (id: string) => void {
  const page = usePage();
  return (id) => void import('../../state/editor/openExercise.ts').then(({ openExercise }) => openExercise(page, id));
}

export function WriteRaftSection() {
  const { title, list: words, stages, tests, rules } = useWriteRaftWords();
  const { course } = useLessonWords();
  const progress = useExerciseProgress();
  const open = useOpenTask();
  const isDone = (id: string): boolean => progress[id]?.done === true;
  const rows = [
    { name: words.oneRule, about: words.oneRuleAbout, places: ruleExerciseIds },
    ...courseParts.map((stage) => ({
      name: tests.stages[stage],
      about: stages[stage].about,
      places: stepsOfCoursePart(stage).map(({ id }) => id),
    })),
  ];
  return (
    <>
      <header id="write-raft" className={styles.writeHead}>
        <h2 className={styles.title}>{title}</h2>
        <p className={styles.detail}>{words.detail}</p>
      </header>
      <section className={styles.group} aria-label={title}>
        <h3>{words.stages}</h3>
        <ul>
          {rows.map(({ name, about, places }, number) => {
            const done = places.filter(isDone).length;
            return (
              <li key={name}>
                <button type="button" className={styles.row} data-row onClick={() => open(firstUnsolvedExercise(places))}>
                  <span className={styles.number}>{number}</span>
                  <span className={styles.name}>{name}</span>
                  <span className={styles.question}>{about}</span>
                  <span className={styles.steps} aria-hidden>
                    {number > 0 && places.map((id) => <i key={id} data-done={isDone(id) || undefined} />)}
                  </span>
                  <span className={styles.end}>
                    {done === places.length ? <Check size={16} aria-label={course.finished} /> : words.done(done, places.length)}
                  </span>
                </button>
              </li>
            );
          })}
        </ul>
      </section>
      <section className={styles.group} aria-label={words.rules}>
        <h3>{words.rules}</h3>
        <ul className={styles.ruleList}>
          {ruleExercises.map(({ rule }, i) => {
            const id = ruleExerciseIds[i] ?? '';
            return (
              <li key={rule}>
                <Button
                  icon={isDone(id) && <Check size={13} aria-label={course.finished} />}
                  title={rules[rule].question}
                  onClick={() => open(id)}
                >
                  {rules[rule].name}
                </Button>
              </li>
            );
          })}
        </ul>
      </section>
    </>
  );
}

/** Renders a button for the top of the page that scrolls down to the "Write Raft" section. */
export function JumpToWriteRaftButton() {
  const { list: words } = useWriteRaftWords();
  const goThere = (): void => {
    const head = document.getElementById('write-raft');
    head?.scrollIntoView({ block: 'start' });
    head?.nextElementSibling?.querySelector('button')?.focus({ preventScroll: true });
  };
  return <Button onClick={goThere}>{words.goThere}</Button>;
}
