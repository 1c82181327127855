/**
 * Renders the text column of "Write Raft", the course in which the user implements Raft: the
 * current task, its hints and solution, and its tests.
 */
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { type BuiltInCourseStep, offsetsStep } from '../../../grader/course/courseSteps.ts';
import { findDeclarationRanges } from '../../../grader/course/declarations.ts';
import { unadaptedFunctionsIn } from '../../../grader/course/stepSources.ts';
import { countTestStatuses } from '../../../grader/testVerdict.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import type { MenuAction } from '../../components/menuEntry.ts';
import { editorStore, goToLine, showEditorColumn, useEditorState } from '../../state/editor/editorStore.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { showPanel } from '../../state/uiStore.ts';
import { resetSource } from '../../state/editor/openEditor.ts';
import { navigateToExercise } from '../../state/lazyModes.ts';
import { showExerciseSolution, solutionOfExercise } from '../../state/editor/openExercise.ts';
import { getTestRunner } from '../../state/editor/testResults.ts';
import {
  type CourseExercise,
  findCourseExercise,
  saveExerciseProgress,
  adjacentExerciseId,
  getSavedLearnerCode,
  useExerciseProgress,
} from '../../state/editor/exercises.ts';
import styles from './TaskColumn.module.css';
import { Groups, ReplayTestButton, TestList, Tests, useTestSummary, useTestResults } from './TestList.tsx';

/** Returns the course task that is open in the editor, or null if the open code isn't part of the course. */
export function useOpenCourseExercise(): CourseExercise | null {
  const id = useEditorState(({ open }) => open?.place);
  return useMemo(() => findCourseExercise(id), [id]);
}

/** Moves the cursor to the first line of a function's body. */
function goToFunction(name: string): void {
  const { text } = editorStore.getState();
  // An unclosed brace further up hides the function from the parser.
  const at = findDeclarationRanges(text).get(name)?.body ?? text.indexOf(`function ${name}(`);
  if (at >= 0) goToLine(text.slice(0, at).split('\n').length + 1);
}

/** Renders text, formatting the spans between backticks as code. Those in `links` are names of functions, and lead to them. */
export function TextWithInlineCode({ text, links = [] }: { text: string; links?: readonly string[] }) {
  return text.split('`').map((part, i) => {
    if (i % 2 === 0) return part;
    return links.includes(part) ? (
      <button key={i} type="button" className={styles.link} onClick={() => goToFunction(part)}>
        <code>{part}</code>
      </button>
    ) : (
      <code key={i}>{part}</code>
    );
  });
}

interface ColumnLayoutProps {
  readonly head?: ReactNode;
  /** Stays in view while the body scrolls. */
  readonly task?: ReactNode;
  readonly foot?: ReactNode;
  readonly children: ReactNode;
}

/** Lays out a column of the code editor as a header, a task, a scrolling body and a footer. */
export function ColumnLayout({ head, task, foot, children }: ColumnLayoutProps) {
  return (
    <div className={styles.column}>
      {head !== undefined && <header className={styles.head}>{head}</header>}
      {task !== undefined && (
        <div className={styles.task} tabIndex={0}>
          {task}
        </div>
      )}
      <div className={styles.body} tabIndex={0}>
        {children}
      </div>
      {foot !== undefined && <div className={styles.foot}>{foot}</div>}
    </div>
  );
}

/** Returns an action that resets the editor to the starter code. */
export function useResetCode(): MenuAction {
  const page = usePage();
  return { label: useWriteRaftWords().column.reset, run: () => void resetSource(page) };
}

interface TaskColumnProps {
  readonly place: CourseExercise;
  readonly task: { readonly question: string; readonly text: string; readonly section: string; readonly hints: readonly string[] };
  readonly isSolved: boolean;
  readonly children: ReactNode;
}

function TaskText({ place, task }: Pick<TaskColumnProps, 'place' | 'task'>) {
  return (
    <>
      <h2 className={styles.question}>{task.question}</h2>
      <p className={styles.text}>
        <TextWithInlineCode text={task.text} links={place.is === 'step' ? place.step.functions : []} />{' '}
        <span className={styles.section}>{task.section}</span>
      </p>
    </>
  );
}

/**
 * Renders what single-rule exercises and course steps have in common: task text, hints and navigation. Use the task's id
 * as the React `key`.
 */
export function TaskColumn({ place, task, isSolved, children }: TaskColumnProps) {
  const page = usePage();
  const words = useWriteRaftWords().column;
  const hints = Math.min(task.hints.length, useExerciseProgress()[place.id]?.hints ?? 0);
  const open = useEditorState((state) => state.open);
  const start = open?.start ?? '';
  const solution = useMemo(() => solutionOfExercise(place, start), [place, start]);
  const isSolution = useEditorState(({ text }) => text === solution);
  // The text that the solution has replaced is the newest version, also after a reload.
  const version = open?.kept.store.getState().versions[0];
  const replaced = isSolution && version?.before === 'solution' ? version.text : null;
  // Code from an earlier step may equal the solution already, and then nothing is replaced.
  const [solutionAskedIn, setSolutionAskedIn] = useState<string | null>(null);
  const showsSolution = replaced !== null || (isSolution && solutionAskedIn === place.id);
  const phone = useLayoutState((state) => state.phone);
  const [asked, setAsked] = useState(0);
  const newest = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (asked > 0) newest.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [asked]);
  const [before, after] = [adjacentExerciseId(place.id, -1), adjacentExerciseId(place.id, 1)];
  const help = (): void => {
    if (hints < task.hints.length) saveExerciseProgress(place.id, { hints: hints + 1 });
    else {
      showExerciseSolution(place);
      setSolutionAskedIn(place.id);
    }
    setAsked(asked + 1);
  };
  const goToNext = (): void => (after === null ? showEditorColumn('ending') : void navigateToExercise(page, after));
  const foot = (
    <>
      {/* A phone has Back and Skip in the top bar's menu. */}
      {before !== null && !phone && <Button onClick={() => void navigateToExercise(page, before)}>{words.back}</Button>}
      <Button look="quiet" disabledReason={showsSolution ? words.solutionShown : null} onClick={help}>
        {hints < task.hints.length ? words.hint : words.solution}
      </Button>
      {(isSolved || after === null || !phone) && (
        <Button className={styles.on} look={isSolved ? 'strong' : 'quiet'} onClick={goToNext}>
          {after === null ? words.finish : isSolved ? words.next : words.skip}
        </Button>
      )}
      {place.is === 'step' && <ReplayTestButton />}
    </>
  );
  return (
    <ColumnLayout task={<TaskText place={place} task={task} />} foot={foot}>
      <div ref={newest} className={styles.hints} aria-live="polite">
        {task.hints.slice(0, hints).map((hint, i) => (
          <p key={hint}>
            <strong>{words.hintNumber(i + 1)}</strong> <TextWithInlineCode text={hint} />
          </p>
        ))}
        {showsSolution && (
          <p>
            {words.solutionShown}{' '}
            {replaced !== null && (
              <button type="button" onClick={() => open?.kept.replace(replaced, 'version')}>
                {words.undoSolution}
              </button>
            )}
          </p>
        )}
      </div>
      {children}
    </ColumnLayout>
  );
}

/** Renders the code editor's column for a course step. Renders nothing if the open code isn't a course step. */
export function CourseStepColumn() {
  const place = useOpenCourseExercise();
  return place?.is === 'step' ? <OpenStep key={place.id} place={place} step={place.step} /> : null;
}

function OpenStep({ place, step }: { place: CourseExercise; step: BuiltInCourseStep }) {
  const words = useWriteRaftWords();
  const isSolved = useTestResults().result?.kind === 'passed';
  const isUnchanged = useEditorState(({ open, text }) => text === open?.start);
  return (
    <TaskColumn place={place} task={words.steps[step.id]} isSolved={isSolved}>
      <UnadaptedFunctionsWarning step={step} />
      {step.part === 'holdOut' && <NoSnapshotsWarning />}
      <GradingFailureWarning />
      <TestList stage={step.part} />
      {isSolved && isUnchanged && <p className={styles.text}>{words.column.alreadySolved}</p>}
    </TaskColumn>
  );
}

/** Explains why the tests of snapshots fail if the learner skipped the step that adapts their functions to them. */
function UnadaptedFunctionsWarning({ step }: { step: BuiltInCourseStep }) {
  const page = usePage();
  const words = useWriteRaftWords().column;
  const names = useEditorState(({ text }) => unadaptedFunctionsIn(step, text, getSavedLearnerCode()).join(', '));
  if (names === '') return null;
  return (
    <p className={styles.warning}>
      {words.unadapted(names)}{' '}
      <button type="button" className={styles.link} onClick={() => void navigateToExercise(page, offsetsStep.id)}>
        {words.goToStep(offsetsStep)}
      </button>
    </p>
  );
}

/** Explains why the tests of snapshots are left out, if they are. */
export function NoSnapshotsWarning() {
  const words = useWriteRaftWords().ending;
  const { leftOut } = countTestStatuses([...useTestResults().verdicts.values()]);
  return leftOut === 0 ? null : <p className={styles.warning}>{words.noSnapshots}</p>;
}

/** Shows a warning if grading failed for a reason that no single test reports, such as code that hangs. */
export function GradingFailureWarning() {
  const words = useWriteRaftWords();
  const { result } = useTestResults();
  return result === null || 'passed' in result ? null : <p className={styles.warning}>{words.unjudged(result)}</p>;
}

/** Renders the code editor's column that lists all tests, for code that is written outside the course. */
export function TestsColumn() {
  const page = usePage();
  const { testList, tests, column: words } = useWriteRaftWords();
  const { summary } = useTestResults();
  const testSummary = useTestSummary();
  const close = (): void => {
    showEditorColumn(null);
    showPanel('code');
  };
  const head = (
    <>
      <h2 className={styles.name}>{testList.title}</h2>
      <IconButton label={words.close} onClick={close}>
        <X size={16} />
      </IconButton>
    </>
  );
  const foot = (
    <>
      <Button onClick={() => void getTestRunner(page).showDemoRun(true)}>{words.toCluster}</Button>
      <ReplayTestButton />
    </>
  );
  return (
    <ColumnLayout head={head} foot={foot}>
      <p className={styles.summary}>{summary === null ? testSummary.says : tests.summary(summary)}</p>
      <GradingFailureWarning />
      <Tests>
        <Groups />
      </Tests>
    </ColumnLayout>
  );
}
