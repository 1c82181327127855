/**
 * Views of the programming course "Write Raft" that combine several features: the Code tab for an exercise on one Raft rule,
 * and an exercise or course step in presentation mode.
 */
import { useEffect, useRef, useState } from 'react';
import { declarationLineRanges } from '../../../grader/course/declarations.ts';
import { UserCodeEditor } from '../../features/editor/UserCodeEditor.tsx';
import { TextWithInlineCode, useOpenCourseExercise } from '../../features/editor/TaskColumn.tsx';
import { SystemsWithSameMistake, RuleVerdictView } from '../../features/editor/RuleColumn.tsx';
import { FailureDetails, useTestSummary, useTestResults } from '../../features/editor/TestList.tsx';
import { editorStore, goToLine } from '../../state/editor/editorStore.ts';
import type { SavedCodeDocument } from '../../state/editor/savedSources.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { overrideSlideNavigation } from '../../state/presenting/presentation.ts';
import { openExercise, showRuleExerciseSolution, showExerciseSolution } from '../../state/editor/openExercise.ts';
import { getTestRunner, displayedTestOf } from '../../state/editor/testResults.ts';
import { getRuleGrader } from '../../state/editor/ruleVerdicts.ts';
import { type CourseExercise, adjacentExerciseId } from '../../state/editor/exercises.ts';
import styles from './CourseParts.module.css';

/** The first and last line of a rule, its signature and closing brace, are read-only. */
const READ_ONLY_LINES = [1, 1] as const;

export function RuleExerciseCode() {
  const place = useOpenCourseExercise();
  if (place?.is !== 'rule') return null;
  return (
    <div className={styles.rule}>
      <UserCodeEditor look="rule" readOnlyLines={READ_ONLY_LINES} />
      <RuleVerdictView place={place} />
      <SystemsWithSameMistake place={place} />
    </div>
  );
}

/**
 * Shows the open coding exercise (a single rule or a course step) in the presenter's text column.
 * Each press of the presenter's clicker reveals one more thing.
 */
export function ExercisePresentationView() {
  const place = useOpenCourseExercise();
  return place === null ? null : <PresentedPlace key={place.id} place={place} />;
}

/** One press of the clicker. If `act` changes the source, it returns a function that undoes the change. */
interface ClickerStep {
  readonly hint?: string;
  readonly act?: () => (() => void) | void;
}

/**
 * Returns the sequence of presses. For a rule: a tempting mistake, its run, then the solution. For a step: the failing test's
 * run, the hints, then the solution.
 */
function useClickerSteps(place: CourseExercise): readonly ClickerStep[] {
  const page = usePage();
  const words = useWriteRaftWords();
  const solution = { act: () => showExerciseSolution(place) };
  if (place.is === 'step') {
    return [{ act: () => void getTestRunner(page).play() }, ...words.steps[place.step.id].hints.map((hint) => ({ hint })), solution];
  }
  return [
    { act: () => showRuleExerciseSolution(place, place.exercise.temptingMistake) },
    { act: () => void getRuleGrader(page).play() },
    solution,
  ];
}

/**
 * Brings back the teacher's own source when the exercise is no longer presented, so that a rehearsal doesn't leave the solution there.
 * Returns the function through which every press must act. What was typed after the last press stays.
 */
function useTemporaryReveals(): <T>(act: () => T) => T {
  const last = useRef<{ readonly document: SavedCodeDocument; readonly own: string; readonly revealed: string } | null>(null);
  useEffect(() => {
    const restore = (): void => {
      const reveal = last.current;
      if (reveal !== null && reveal.document.store.getState().text === reveal.revealed) reveal.document.replace(reveal.own, 'version');
    };
    addEventListener('pagehide', restore);
    return () => {
      removeEventListener('pagehide', restore);
      restore();
    };
  }, []);
  return (act) => {
    const { open, text } = editorStore.getState();
    const result = act();
    const revealed = editorStore.getState().text;
    if (open !== null && revealed !== text) last.current = { document: open.kept, own: last.current?.own ?? text, revealed };
    return result;
  };
}

function PresentedPlace({ place }: { place: CourseExercise }) {
  const page = usePage();
  const words = useWriteRaftWords();
  const beats = useClickerSteps(place);
  const reveal = useTemporaryReveals();
  const [undos, setUndos] = useState<readonly ((() => void) | void)[]>([]);
  useEffect(() => {
    const go = async (by: 1 | -1): Promise<void> => {
      const id = adjacentExerciseId(place.id, by);
      if (id !== null) await openExercise(page, id);
    };
    return overrideSlideNavigation({
      next: () => (undos.length < beats.length ? setUndos([...undos, reveal(() => beats[undos.length]?.act?.())]) : go(1)),
      previous: () => {
        if (undos.length === 0) return go(-1);
        reveal(() => undos.at(-1)?.());
        return setUndos(undos.slice(0, -1));
      },
    });
  });
  const task = place.is === 'rule' ? words.rules[place.exercise.rule] : words.steps[place.step.id];
  const writes = place.is === 'step' ? place.step.functions : null;
  // After each press, scroll the step's function into view, then take the focus back from the editor so that the presenter's keys
  // keep working.
  useEffect(() => {
    const [lines] = declarationLineRanges(editorStore.getState().text, writes ?? []);
    if (lines === undefined) return undefined;
    goToLine(Math.ceil((lines[0] + lines[1]) / 2));
    const stop = editorStore.subscribe(({ lineRequest }) => {
      if (lineRequest !== null) return;
      stop();
      document.querySelector<HTMLElement>('[data-presenter]')?.focus();
    });
    return stop;
  }, [writes, undos]);
  return (
    <div className={styles.slide} aria-live="polite">
      <h2>{task.question}</h2>
      <p>
        <TextWithInlineCode text={beats[undos.length - 1]?.hint ?? task.text} />
      </p>
      {place.is === 'step' && <PresentedTest />}
    </div>
  );
}

/** Renders the code of the open exercise, or the user's own Raft, as the presenter's side panel. */
export function PresentedExerciseCode() {
  const place = useOpenCourseExercise();
  return (
    <section key={place?.id} className={styles.code}>
      {place?.is === 'rule' ? <RuleExerciseCode /> : <UserCodeEditor />}
    </section>
  );
}

function PresentedTest() {
  const words = useWriteRaftWords();
  const state = useTestResults();
  const { says } = useTestSummary();
  const open = displayedTestOf(state);
  return (
    <div className={styles.test} data-is={state.result?.kind}>
      <p>{says}</p>
      {open !== null && <h3>{words.tests.titleOf(open)}</h3>}
      {open !== null && <FailureDetails verdict={open} isStale={state.isStale} />}
    </div>
  );
}
