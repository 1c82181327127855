/**
 * Renders the side panel of "Write Raft", the course in which the user implements Raft: the user's position in the course, the
 * current task, its hints and solution, and its tests.
 */
import { GraduationCap, Presentation, RotateCcw, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { usesBuiltInPeers, type BuiltInCourseStep, stepsOfCoursePart } from '../../../grader/course/courseSteps.ts';
import { courseParts } from '../../../grader/testList.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton, SegmentedControl } from '../../components/Controls.tsx';
import { editorStore, showEditorRail, useEditorState } from '../../state/editor/editorStore.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { setPresenting, showOverlayPage } from '../../state/mode.ts';
import { showTab } from '../../state/uiStore.ts';
import { openExercise, showExerciseSolution } from '../../state/editor/openExercise.ts';
import { getTestRunner, STUDENT_CODE_NODE_ID } from '../../state/editor/testResults.ts';
import {
  type CourseExercise,
  findCourseExercise,
  saveExerciseProgress,
  firstUnsolvedExercise,
  adjacentExerciseId,
  ruleExerciseIds,
  useExerciseProgress,
} from '../../state/editor/exercises.ts';
import styles from './CourseRail.module.css';
import { TestList, useTestSummary, useTestResults } from './TestList.tsx';

/** Returns the course task that is open in the editor, or null if the open code isn't part of the course. */
export function useOpenCourseExercise(): CourseExercise | null {
  return findCourseExercise(useEditorState(({ open }) => open?.place));
}

/** Renders text, formatting the spans between backticks as code. */
export function TextWithInlineCode({ text }: { text: string }) {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>));
}

/** Lays out a sidebar of the code editor as a header, a scrolling body and an optional footer. */
export function RailLayout({ head, foot, children }: { head: ReactNode; foot?: ReactNode; children: ReactNode }) {
  return (
    <div className={styles.rail}>
      <header className={styles.head}>{head}</header>
      <div className={styles.body} tabIndex={0}>
        {children}
      </div>
      {foot !== undefined && <div className={styles.foot}>{foot}</div>}
    </div>
  );
}

/** Renders a button that resets the editor to the starter code. A notice then offers to undo the reset. */
export function ResetCodeButton() {
  const page = usePage();
  const words = useWriteRaftWords().rail;
  const reset = (): void => {
    const { open, text } = editorStore.getState();
    if (open === null || text === open.start) return;
    open.kept.replace(open.start, 'reset');
    page.notify('info', words.wasReset, { label: words.undo, run: () => open.kept.replace(text, 'version') });
  };
  return (
    <IconButton label={words.reset} onClick={reset}>
      <RotateCcw size={14} />
    </IconButton>
  );
}

function CourseHead({ place, positionLabel, isSolved }: Pick<TaskRailProps, 'place' | 'positionLabel' | 'isSolved'>) {
  const page = usePage();
  const { title, rail: words, list, tests } = useWriteRaftWords();
  const progress = useExerciseProgress();
  const stages = [
    { name: list.oneRule, places: ruleExerciseIds },
    ...courseParts.map((stage) => ({ name: tests.stages[stage], places: stepsOfCoursePart(stage).map(({ id }) => id) })),
  ];
  const at = stages.findIndex(({ places }) => places.includes(place.id));
  return (
    <>
      <p className={styles.name}>{title}</p>
      <ResetCodeButton />
      <IconButton label={words.present} shortcut="Shift P" onClick={() => setPresenting(true)}>
        <Presentation size={14} />
      </IconButton>
      <IconButton label={words.course} onClick={() => showOverlayPage('course')}>
        <GraduationCap size={15} />
      </IconButton>
      <nav className={styles.bars} aria-label={words.course}>
        {stages.map(({ name, places }, i) => {
          const isDone = places.every((id) => (id === place.id ? isSolved : progress[id]?.done === true));
          return (
            <button
              key={name}
              type="button"
              title={name}
              aria-label={words.goTo(name, isDone)}
              aria-current={i === at ? 'step' : undefined}
              data-done={isDone || undefined}
              onClick={() => void openExercise(page, firstUnsolvedExercise(places))}
            />
          );
        })}
      </nav>
      <p className={styles.place}>
        <span>{words.stage(at, courseParts.length, stages[at]?.name ?? '')}</span>
        <span>{positionLabel}</span>
      </p>
    </>
  );
}

interface TaskRailProps {
  readonly place: CourseExercise;
  /** The task's position within its part of the course, as a label. */
  readonly positionLabel: string;
  readonly task: { readonly question: string; readonly text: string; readonly section: string; readonly hints: readonly string[] };
  readonly isSolved: boolean;
  readonly children: ReactNode;
}

/**
 * Renders what single-rule exercises and course steps have in common: header, task text, hints and navigation. Use the task's id
 * as the React `key`.
 */
export function ExerciseInstructionsRail({ place, positionLabel, task, isSolved, children }: TaskRailProps) {
  const page = usePage();
  const words = useWriteRaftWords().rail;
  const hints = Math.min(task.hints.length, useExerciseProgress()[place.id]?.hints ?? 0);
  const [undo, setUndo] = useState<{ readonly run: () => void } | null>(null);
  const [asked, setAsked] = useState(0);
  const newest = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (asked > 0) newest.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [asked]);
  const [before, after] = [adjacentExerciseId(place.id, -1), adjacentExerciseId(place.id, 1)];
  const help = (): void => {
    if (hints < task.hints.length) saveExerciseProgress(place.id, { hints: hints + 1 });
    else setUndo({ run: showExerciseSolution(place) });
    setAsked(asked + 1);
  };
  const goToNext = (): void => (after === null ? showOverlayPage('course') : void openExercise(page, after));
  const foot = (
    <>
      {before !== null && <Button onClick={() => void openExercise(page, before)}>{words.back}</Button>}
      <Button look="quiet" disabledReason={undo === null ? null : words.solutionShown} onClick={help}>
        {hints < task.hints.length ? words.hint : words.solution}
      </Button>
      <Button className={styles.on} look={isSolved ? 'strong' : 'plain'} onClick={goToNext}>
        {after === null ? words.finish : isSolved ? words.next : words.skip}
      </Button>
    </>
  );
  return (
    <RailLayout head={<CourseHead place={place} positionLabel={positionLabel} isSolved={isSolved} />} foot={foot}>
      <h2 className={styles.question}>{task.question}</h2>
      <p className={styles.text}>
        <TextWithInlineCode text={task.text} /> <span className={styles.section}>{task.section}</span>
      </p>
      <div ref={newest} className={styles.hints} aria-live="polite">
        {task.hints.slice(0, hints).map((hint, i) => (
          <p key={hint}>
            <strong>{words.hintNumber(i + 1)}</strong> <TextWithInlineCode text={hint} />
          </p>
        ))}
        {undo !== null && (
          <p>
            {words.solutionShown}{' '}
            <button
              type="button"
              onClick={() => {
                undo.run();
                setUndo(null);
              }}
            >
              {words.undoSolution}
            </button>
          </p>
        )}
      </div>
      {children}
    </RailLayout>
  );
}

/** Renders the code editor's sidebar for a course step. Renders nothing if the open code isn't a course step. */
export function CourseStepRail() {
  const place = useOpenCourseExercise();
  return place?.is === 'step' ? <OpenStep key={place.id} place={place} step={place.step} /> : null;
}

function OpenStep({ place, step }: { place: CourseExercise; step: BuiltInCourseStep }) {
  const words = useWriteRaftWords();
  const { result } = useTestResults();
  const steps = stepsOfCoursePart(step.part);
  const beside = steps.length === 1 ? '' : words.rail.step(steps.indexOf(step) + 1, steps.length);
  return (
    <ExerciseInstructionsRail place={place} positionLabel={beside} task={words.steps[step.id]} isSolved={result?.kind === 'passed'}>
      <UserNodesSelector isOne={usesBuiltInPeers(step.part)} />
      <GradingFailureWarning />
      <TestList stage={step.part} />
    </ExerciseInstructionsRail>
  );
}

/**
 * Lets the user switch from a test's run to a normally running cluster. If `isOne` is set, the user can also choose to run their
 * code on one node among built-in nodes.
 */
function UserNodesSelector({ isOne }: { isOne: boolean }) {
  const page = usePage();
  const words = useWriteRaftWords().cluster;
  const title = useClusterState((state) => state.title);
  const options = [
    ...(isOne ? [{ value: 'one', label: words.one(STUDENT_CODE_NODE_ID) } as const] : []),
    { value: 'all', label: words.all } as const,
  ];
  const value = options.find(({ label }) => label === title)?.value ?? '';
  const show = (which: string): void => {
    showTab('phone', 'code');
    void getTestRunner(page).showDemoRun(which === 'all');
  };
  return (
    <div className={styles.whose}>
      <SegmentedControl label={words.label} value={value} options={options} onChange={show} onClear={() => show(value)} />
    </div>
  );
}

/** Shows a warning if grading failed for a reason that no single test reports, such as code that hangs. */
export function GradingFailureWarning() {
  const words = useWriteRaftWords();
  const { result } = useTestResults();
  return result?.kind === 'evades' || result?.kind === 'stuck' ? <p className={styles.warning}>{words.unjudged(result)}</p> : null;
}

/** Renders the code editor's sidebar that lists all tests, for code that is written outside the course. */
export function TestsRail() {
  const page = usePage();
  const { testList, tests, rail: words } = useWriteRaftWords();
  const { summary } = useTestResults();
  const testSummary = useTestSummary();
  const close = (): void => {
    showEditorRail(null);
    showTab('phone', 'code');
  };
  const head = (
    <>
      <h2 className={styles.name}>{testList.title}</h2>
      <IconButton label={words.close} onClick={close}>
        <X size={16} />
      </IconButton>
    </>
  );
  return (
    <RailLayout head={head} foot={<Button onClick={() => void getTestRunner(page).showDemoRun(true)}>{words.toCluster}</Button>}>
      <p className={styles.summary}>{summary === null ? testSummary.says : tests.summary(summary)}</p>
      <GradingFailureWarning />
      <TestList stage="holdOut" />
    </RailLayout>
  );
}
