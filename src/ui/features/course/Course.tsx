import { Check } from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef } from 'react';
import type { CourseLesson } from '../../../scenarios/course.ts';
import { Button } from '../../components/Button.tsx';
import { useLessonWords } from '../../state/language.ts';
import { clearProgress, type CourseProgress, useProgress } from '../../state/lessons/courseProgress.ts';
import { lessonsOfKind, openLesson } from '../../state/lessons/walk.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { forgetVotes } from '../../state/presenting/hands.ts';
import { useLayout } from '../../state/roomStore.ts';
import { showOverRun } from '../../state/uiStore.ts';
import { Besides } from './Besides.tsx';
import styles from './Course.module.css';

const course = lessonsOfKind.lesson;

/** The last lesson of each group. */
const GROUP_ENDS = [3, 7, 12, 14, Infinity];

/** All lessons by what they ask; one of them is the one to go on with. */
export function Course() {
  const page = usePage();
  const words = useLessonWords().course;
  const layout = useLayout();
  const progress = useProgress();
  const list = useRef<HTMLElement>(null);
  const next = goOnWith(progress);
  const done = course.filter(({ id }) => progress[id]?.finished === true).length;
  const groups = words.groups.map((name, i) => ({
    name,
    lessons: course.filter(({ number }) => number > (GROUP_ENDS[i - 1] ?? 0) && number <= (GROUP_ENDS[i] ?? 0)),
  }));
  // The keys are the course's from the start.
  useEffect(() => list.current?.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true }), []);
  // The same lesson again is no other run, which would show itself.
  const open = (id: string): void => void openLesson(page, id).then(() => showOverRun(null));
  return (
    <div className={styles.page} data-layout={layout}>
      <main ref={list} className={styles.course} onKeyDown={moveRow}>
        <header className={styles.head}>
          <h2 className={styles.title}>{words.title}</h2>
          <p className={styles.detail}>{words.detail(course.length)}</p>
          <p>{words.done(done, course.length)}</p>
        </header>
        {groups
          .filter(({ lessons }) => lessons.length > 0)
          .map(({ name, lessons }) => (
            <section key={name} className={styles.group} aria-label={name}>
              <h3>{name}</h3>
              <ul>
                {lessons.map((lesson) => (
                  <Row key={lesson.id} lesson={lesson} progress={progress} next={lesson === next} onOpen={open} />
                ))}
              </ul>
            </section>
          ))}
        <footer className={styles.foot}>
          <span>{words.kept}</span>
          <Button look="quiet" disabled={Object.keys(progress).length === 0} onClick={() => saveProgress(progress)}>
            {words.save}
          </Button>
          <Button
            look="quiet"
            disabled={Object.keys(progress).length === 0}
            onClick={() => {
              clearProgress();
              forgetVotes();
              page.notify('info', words.cleared);
            }}
          >
            {words.clear}
          </Button>
        </footer>
      </main>
      <Besides onOpen={open} />
    </div>
  );
}

interface LessonRowProps {
  readonly lesson: CourseLesson;
  readonly progress: CourseProgress;
  readonly next: boolean;
  readonly onOpen: (id: string) => void;
}

function Row({ lesson: { id, number, name, question, minutes, steps }, progress, next, onOpen }: LessonRowProps) {
  const words = useLessonWords().course;
  const known = progress[id];
  const done = known?.finished === true ? steps.length : (known?.done.length ?? 0);
  const end = next ? (
    known === undefined ? (
      words.begin
    ) : (
      words.goOn
    )
  ) : known?.finished === true ? (
    <Check size={16} aria-label={words.finished} />
  ) : (
    words.minutes(minutes)
  );
  return (
    <li>
      <button type="button" className={styles.row} data-row data-next={next || undefined} onClick={() => onOpen(id)}>
        <span className={styles.number}>{number}</span>
        <span className={styles.name}>{name}</span>
        <span className={styles.question}>{question}</span>
        <span className={styles.steps} title={words.steps(done, steps.length)} aria-hidden>
          {steps.map((_, i) => (
            <i key={i} data-done={known?.finished === true || known?.done.includes(i) || undefined} />
          ))}
        </span>
        <span className={styles.end}>{end}</span>
      </button>
    </li>
  );
}

/** The one that was left last, else the first after those that are done. */
function goOnWith(progress: CourseProgress): CourseLesson | null {
  const left = course
    .filter(({ id }) => progress[id]?.finished === false)
    .sort((a, b) => (progress[b.id]?.at ?? 0) - (progress[a.id]?.at ?? 0));
  const lastDone = course.findLastIndex(({ id }) => progress[id]?.finished === true);
  return (
    left[0] ??
    course.find(({ id }, i) => i > lastDone && progress[id] === undefined) ??
    course.find(({ id }) => progress[id] === undefined) ??
    null
  );
}

/** Up and down go from lesson to lesson. */
function moveRow(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-row]')];
  const at = rows.findIndex((row) => row === document.activeElement);
  if (step === undefined || at === -1) return;
  event.preventDefault();
  rows[at + step]?.focus();
}

// Hands the kept progress over as a file.

function saveProgress(progress: CourseProgress): void {
  const url = URL.createObjectURL(new Blob([`${JSON.stringify({ lessons: progress }, null, 2)}\n`], { type: 'application/json' }));
  const link = document.createElement('a');
  link.href = url;
  link.download = 'raft-course.json';
  link.click();
  URL.revokeObjectURL(url);
}
