import type { CourseLesson } from '../../../scenarios/course.ts';
import { Button } from '../../components/Button.tsx';
import { Glossed } from '../../components/Glossed.tsx';
import { OnButton } from '../../components/Reading.tsx';
import { SectionTag } from '../../components/SectionTag.tsx';
import { openOffered } from '../../state/offered.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { goToStep, lessonAfter, openLesson } from '../../state/lessons/walk.ts';
import { useLessonWords } from '../../state/language.ts';
import { showOverRun } from '../../state/uiStore.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import styles from './LessonCard.module.css';
import body from './StepBody.module.css';

/** What stays of a lesson: how it begins, how it ends, and the rule. */
export function LessonCard({ lesson: { card } }: { lesson: CourseLesson }) {
  const page = usePage();
  const all = useWords();
  const words = useLessonWords().card;
  return (
    <>
      <h2 className={body.question} data-heading tabIndex={-1}>
        {card.title}
      </h2>
      <dl className={styles.card}>
        <dt>{words.start}</dt>
        <dd>{card.start}</dd>
        <dt>{words.end}</dt>
        <dd>{card.end}</dd>
        <dt>{words.rule}</dt>
        <dd>
          <Glossed text={card.rule} /> <SectionTag sections={card.cites} />
        </dd>
      </dl>
      {card.without.length > 0 && (
        <section className={styles.without}>
          <h3>{words.without}</h3>
          {card.without.map(({ text, bug }) => (
            <button key={bug} type="button" className={styles.link} onClick={() => void openOffered(page, all, { bug })}>
              <span>{text}</span>
            </button>
          ))}
        </section>
      )}
    </>
  );
}

/** Back into the lesson, to the course, or on to the next one. */
export function CardFoot({ lesson }: { lesson: CourseLesson }) {
  const page = usePage();
  const words = useLessonWords();
  const next = lessonAfter(lesson.id);
  return (
    <>
      <Button onClick={() => void goToStep(page, lesson, lesson.steps.length - 1)}>{words.back}</Button>
      {next !== null && (
        <Button look="quiet" onClick={() => showOverRun('course')}>
          {words.card.course}
        </Button>
      )}
      <OnButton onClick={() => (next === null ? showOverRun('course') : void openLesson(page, next.id))} title={next?.question}>
        {next === null ? words.card.course : words.next}
      </OnButton>
    </>
  );
}
