import { Check } from 'lucide-react';
import { useState } from 'react';
import type { Lesson } from '../../../scenarios/lesson/lesson.ts';
import { talks } from '../../../scenarios/talks.ts';
import { fewestActions } from '../../../session/lessons/practice.ts';
import { Button } from '../../components/Button.tsx';
import { useLessonWords, usePresenterWords } from '../../state/language.ts';
import { useProgress } from '../../state/lessons/courseProgress.ts';
import { lessonsOfKind } from '../../state/lessons/walk.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { giveTalk } from '../../state/presenting/talk.ts';
import styles from './Besides.module.css';
import { RulesSeen } from './RulesSeen.tsx';

const { challenge: challenges, bug: findTheBug } = lessonsOfKind;

/** What stands beside the lessons: challenges, with the fewest actions, and bugs, which are found by number. */
export function Besides({ onOpen }: { onOpen: (id: string) => void }) {
  const words = useLessonWords().course;
  const progress = useProgress();
  const isDone = (id: string): boolean => progress[id]?.finished === true;
  const [bug, setBug] = useState(findTheBug.find(({ id }) => !isDone(id)) ?? findTheBug[0]);
  return (
    <aside className={styles.besides} aria-label={words.challenges}>
      <RulesSeen />
      <section>
        <header className={styles.head}>
          <h3>{words.challenges}</h3>
          <span>{words.actions}</span>
        </header>
        <ul>
          {challenges.map(({ id, name, steps, question }) => (
            <li key={id}>
              <button type="button" className={styles.challenge} title={question} onClick={() => onOpen(id)}>
                <i className={styles.box} data-done={isDone(id) || undefined}>
                  {isDone(id) && <Check size={12} strokeWidth={3} aria-label={words.finished} />}
                </i>
                <span>{name}</span>
                <span className={styles.actions}>{words.actionsOf(progress[id]?.actions ?? null, fewestIn(steps))}</span>
              </button>
            </li>
          ))}
        </ul>
      </section>
      <section>
        <header className={styles.head}>
          <h3>{words.bugs}</h3>
          <span>{words.found(findTheBug.filter(({ id }) => isDone(id)).length, findTheBug.length)}</span>
        </header>
        <ul className={styles.bugs}>
          {findTheBug.map((each) => (
            <li key={each.id}>
              <button
                type="button"
                aria-label={words.bug(each.number, each.name, isDone(each.id))}
                data-done={isDone(each.id) || undefined}
                data-shown={each === bug || undefined}
                onPointerEnter={() => setBug(each)}
                onFocus={() => setBug(each)}
                onClick={() => onOpen(each.id)}
              >
                {each.number}
              </button>
            </li>
          ))}
        </ul>
        {bug !== undefined && (
          <p className={styles.bug} aria-hidden>
            {words.bug(bug.number, bug.name, isDone(bug.id))}
          </p>
        )}
      </section>
      <Talks />
    </aside>
  );
}

function fewestIn(steps: Lesson['steps']): number {
  return steps.reduce((sum, step) => (step.kind === 'do' ? sum + fewestActions(step) : sum), 0);
}

/** Lectures that are ready: their lessons follow one another in front of a class. */
function Talks() {
  const page = usePage();
  const words = usePresenterWords().give;
  return (
    <section>
      <header className={styles.head}>
        <h3>{words.title}</h3>
      </header>
      <ul className={styles.talks}>
        {talks.map((talk) => (
          <li key={talk.minutes}>
            <Button title={words.detail(talk.parts.length)} onClick={() => void giveTalk(page, talk)}>
              {words.talk(talk.minutes)}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
