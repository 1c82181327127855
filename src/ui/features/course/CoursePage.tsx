// Renders the course page, which lists the lessons, challenges and find-the-bug exercises with the user's progress, and shows
// which Raft rules the user has seen fire.

import { Check } from 'lucide-react';
import { type KeyboardEvent, Suspense, useEffect, useRef, useState } from 'react';
import { ruleDescriptions, type RuleId } from '../../../raft/ruleDescriptions.ts';
import { type CourseLesson, lecturePlans } from '../../../scenarios/course.ts';
import type { Lesson } from '../../../scenarios/lesson/lessonDocument.ts';
import { rulesBeyondFigure2, figure2Boxes, isFigure2Rule, rulesWithExampleRun } from '../../../session/facts/ruleFacts.ts';
import { fewestActionsToSolve } from '../../../session/lessons/practice.ts';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary } from '../../components/lazyComponent.tsx';
import { translateToPageLanguage, useLazyDialogWords, useLessonWords, usePresenterWords } from '../../state/language.tsx';
import {
  clearCourseProgress,
  type CourseProgress,
  lessonsByKind,
  openLesson,
  useCourseProgress,
} from '../../state/lessons/lessonNavigation.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { clearPolls } from '../../state/presenting/classPolls.ts';
import { startLecture } from '../../state/presenting/presentation.ts';
import { useLayoutBreakpoint } from '../../state/layoutStore.ts';
import { useSeenRaftRules } from '../../state/rulesSeen.ts';
import { showOverlayPage } from '../../state/mode.ts';
import { clearExerciseProgress, useExerciseProgress } from '../../state/editor/exercises.ts';
import styles from './CoursePage.module.css';
import { downloadTextFile } from '../../state/files.ts';
import { JumpToWriteRaftButton, WriteRaftSection } from './WriteRaftSection.tsx';

/** The boxes of the paper's Figure 2 as this page groups them. The rules for all node roles form one group. */
const groups: readonly {
  readonly name: 'keeps' | 'askedForVote' | 'sentEntries' | 'nodes' | 'beyond';
  readonly rules: readonly RuleId[];
}[] = [
  { name: 'keeps', rules: figure2Boxes[0].rules },
  { name: 'askedForVote', rules: figure2Boxes[1].rules },
  { name: 'sentEntries', rules: figure2Boxes[2].rules },
  { name: 'nodes', rules: figure2Boxes.slice(3).flatMap(({ rules }) => rules) },
  { name: 'beyond', rules: rulesBeyondFigure2 },
];

/**
 * Shows a square for each rule, filled once the rule has fired in any run on this device. The rest of the page renders without
 * waiting for it.
 */
function RuleCoverage() {
  return (
    <Suspense>
      <RuleCoverageGroups />
    </Suspense>
  );
}

function RuleCoverageGroups() {
  const { coverage, rules: short } = useLazyDialogWords().figure2;
  const seen = useSeenRaftRules();
  const count = (rules: readonly RuleId[]): number => rules.filter((rule) => seen.has(rule)).length;
  return (
    <section aria-label={coverage.title}>
      <h3 className={styles.seenHead}>
        {coverage.title} <span>{coverage.of(count(rulesWithExampleRun), rulesWithExampleRun.length)}</span>
      </h3>
      <dl>
        {groups.map(({ name, rules }) => (
          <div key={name} className={styles.seenGroup}>
            <dt>{coverage.groups[name]}</dt>
            <dd>
              <span className={styles.squares} aria-hidden>
                {rules.map((rule) => (
                  <i
                    key={rule}
                    data-seen={seen.has(rule) || undefined}
                    title={isFigure2Rule(rule) ? short[rule] : translateToPageLanguage(ruleDescriptions[rule].sentence)}
                  />
                ))}
              </span>
              <span className={styles.count}>{coverage.of(count(rules), rules.length)}</span>
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

const { challenge: challenges, bug: findTheBug } = lessonsByKind;

/** Renders the sidebar: rule coverage, the challenges with their action counts, the find-the-bug exercises by number, and the lectures. */
function CourseSidebar({ onOpen }: { onOpen: (id: string) => void }) {
  const words = useLessonWords().course;
  const progress = useCourseProgress();
  const isDone = (id: string): boolean => progress[id]?.finished === true;
  const [bug, setBug] = useState(findTheBug.find(({ id }) => !isDone(id)) ?? findTheBug[0]);
  return (
    <aside className={styles.besides} aria-label={words.challenges}>
      <RuleCoverage />
      <section>
        <header className={styles.besidesHead}>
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
                <span className={styles.actions}>{words.actionsOf(progress[id]?.actions ?? null, minActionsOf(steps))}</span>
              </button>
            </li>
          ))}
        </ul>
      </section>
      <section>
        <header className={styles.besidesHead}>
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

function minActionsOf(steps: Lesson['steps']): number {
  return steps.reduce((sum, step) => (step.kind === 'do' ? sum + fewestActionsToSolve(step) : sum), 0);
}

/** Lists the prepared lectures. Each is a sequence of lessons to present to a class. */
function Talks() {
  const page = usePage();
  const words = usePresenterWords().give;
  return (
    <section>
      <header className={styles.besidesHead}>
        <h3>{words.title}</h3>
      </header>
      <ul className={styles.talks}>
        {lecturePlans.map((talk) => (
          <li key={talk.minutes}>
            <Button title={words.detail(talk.parts.length)} onClick={() => void startLecture(page, talk)}>
              {words.talk(talk.minutes)}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

const course = lessonsByKind.lesson;

/** The number of the last lesson in each group. */
const GROUP_ENDS = [3, 7, 12, 14, Infinity];

/** Lists all lessons with their questions, and highlights the one to continue with. */
export function CoursePage() {
  const page = usePage();
  const words = useLessonWords().course;
  const layout = useLayoutBreakpoint();
  const progress = useCourseProgress();
  const list = useRef<HTMLElement>(null);
  const written = Object.entries(useExerciseProgress()).flatMap(([id, { done }]) => (done ? [id] : []));
  const isEmpty = Object.keys(progress).length + written.length === 0;
  const next = suggestLesson(progress);
  const done = course.filter(({ id }) => progress[id]?.finished === true).length;
  const groups = words.groups.map((name, i) => ({
    name,
    lessons: course.filter(({ number }) => number > (GROUP_ENDS[i - 1] ?? 0) && number <= (GROUP_ENDS[i] ?? 0)),
  }));
  // Focus the suggested lesson, so that the arrow keys work immediately.
  useEffect(() => list.current?.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true }), []);
  // Close this page explicitly. It closes by itself when another run opens, but reopening the current lesson opens none.
  const open = (id: string): void => void openLesson(page, id).then(() => showOverlayPage(null));
  return (
    <div className={styles.page} data-layout={layout}>
      <main ref={list} className={styles.course} onKeyDown={moveRow}>
        <header className={styles.head}>
          <h2 className={styles.title}>{words.title}</h2>
          <p className={styles.detail}>{words.detail(course.length)}</p>
          <p>{words.done(done, course.length)}</p>
          <LazyBoundary>
            <JumpToWriteRaftButton />
          </LazyBoundary>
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
        <LazyBoundary>
          <WriteRaftSection />
        </LazyBoundary>
        <footer className={styles.foot}>
          <span>{words.kept}</span>
          <Button look="quiet" disabled={isEmpty} onClick={() => downloadProgress(progress, written)}>
            {words.save}
          </Button>
          <Button
            look="quiet"
            disabled={isEmpty}
            onClick={() => {
              clearCourseProgress();
              clearExerciseProgress();
              clearPolls();
              page.notify('info', words.cleared);
            }}
          >
            {words.clear}
          </Button>
        </footer>
      </main>
      <CourseSidebar onOpen={open} />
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

/**
 * Returns the most recently visited unfinished lesson, or else the first unstarted lesson after the last finished one, or else
 * any unstarted lesson. Null if all are finished.
 */
function suggestLesson(progress: CourseProgress): CourseLesson | null {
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

/** Moves the focus between lessons on the up and down arrow keys. */
function moveRow(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-row]')];
  const at = rows.findIndex((row) => row === document.activeElement);
  if (step === undefined || at === -1) return;
  event.preventDefault();
  rows[at + step]?.focus();
}

/** Downloads the saved progress as a JSON file. */
function downloadProgress(progress: CourseProgress, written: readonly string[]): void {
  const json = JSON.stringify({ lessons: progress, ...(written.length > 0 && { written }) }, null, 2);
  downloadTextFile(`${json}\n`, 'raft-course.json', 'application/json');
}
