/**
 * Views of the programming course "Write Raft" that combine several features: the Code tab for an exercise on one Raft rule,
 * and an exercise or course step in presentation mode.
 */
import { useEffect, useLayoutEffect, useState } from 'react';
import { declarationLineRanges } from '../../../grader/course/declarations.ts';
import { UserCodeEditor } from '../../features/editor/UserCodeEditor.tsx';
import { TextWithInlineCode, useOpenCourseExercise } from '../../features/editor/TaskColumn.tsx';
import { SystemsWithSameMistake, RuleVerdictView } from '../../features/editor/RuleColumn.tsx';
import { FailureDetails, useTestSummary, useTestResults } from '../../features/editor/TestList.tsx';
import { editorStore, goToLine } from '../../state/editor/editorStore.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { overrideSlideNavigation } from '../../state/presenting/presentation.ts';
import { showRuleExerciseSolution, showExerciseSolution } from '../../state/editor/openExercise.ts';
import { navigateToExercise } from '../../state/lazyModes.ts';
import { getTestRunner, displayedTestOf } from '../../state/editor/testResults.ts';
import { getRuleGrader } from '../../state/editor/ruleVerdicts.ts';
import { type CourseExercise, adjacentExerciseId, exerciseProgressOf } from '../../state/editor/exercises.ts';
import type { ExerciseNotes } from '../presenter/slide.ts';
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

interface NotesReceiver {
  /** Receives the speaker notes whenever they change, and null at the end. */
  readonly onNotes: (notes: ExerciseNotes | null) => void;
}

/**
 * Shows the open coding exercise (a single rule or a course step) in the presenter's text column.
 * Each press of the presenter's clicker reveals one more thing.
 */
export function ExercisePresentationView({ onNotes }: NotesReceiver) {
  const place = useOpenCourseExercise();
  return place === null ? null : <PresentedPlace key={place.id} place={place} onNotes={onNotes} />;
}

/** One press of the clicker. If `act` changes the source, it returns a function that undoes the change. */
interface ClickerStep {
  /** What the speaker notes call it. */
  readonly name: string;
  readonly hint?: string;
  /** Whether the failing test's details take the place of the task's text. A slide has no room for both. */
  readonly explainsFailure?: boolean;
  readonly act?: () => (() => void) | void;
}

/**
 * Returns the sequence of presses. For a rule: a tempting mistake, its run, then the solution. For a step: the failing test's
 * run, the hints, then the solution.
 */
function useClickerSteps(place: CourseExercise): readonly ClickerStep[] {
  const page = usePage();
  const words = useWriteRaftWords();
  const solution = { name: words.reveals.solution, act: () => showExerciseSolution(place) };
  if (place.is === 'step') {
    return [
      { name: words.reveals.run, explainsFailure: true, act: () => void getTestRunner(page).play() },
      ...words.steps[place.step.id].hints.map((hint) => ({ name: words.reveals.hint, hint })),
      solution,
    ];
  }
  return [
    { name: words.reveals.mistake, act: () => showRuleExerciseSolution(place, place.exercise.temptingMistake) },
    { name: words.reveals.run, act: () => void getRuleGrader(page).play() },
    solution,
  ];
}

function PresentedPlace({ place, onNotes }: NotesReceiver & { place: CourseExercise }) {
  const page = usePage();
  const words = useWriteRaftWords();
  const beats = useClickerSteps(place);
  const [undos, setUndos] = useState<readonly ((() => void) | void)[]>([]);
  // The teacher's own answer would give the exercise away, and the class's suggestions mustn't replace it.
  useLayoutEffect(() => {
    const { open, text } = editorStore.getState();
    return open?.kept.editTemporarily(exerciseProgressOf(place.id)?.done === true ? open.start : text);
  }, [place.id]);
  useEffect(() => {
    const go = async (by: 1 | -1): Promise<void> => {
      const id = adjacentExerciseId(place.id, by);
      if (id !== null) await navigateToExercise(page, id);
    };
    return overrideSlideNavigation({
      next: () => (undos.length < beats.length ? setUndos([...undos, beats[undos.length]?.act?.()]) : go(1)),
      previous: () => {
        if (undos.length === 0) return go(-1);
        undos.at(-1)?.();
        return setUndos(undos.slice(0, -1));
      },
    });
  });
  const task = place.is === 'rule' ? words.rules[place.exercise.rule] : words.steps[place.step.id];
  const say = [task.text, ...(place.is === 'rule' ? [place.exercise.solution] : beats.flatMap(({ hint }) => hint ?? []))];
  // The notes are serialised so that the effect below runs only when their content changes.
  const notes = JSON.stringify({
    title: task.question,
    say: say.map((text) => text.replaceAll('`', '')),
    moments: beats.map(({ name }) => name),
    at: undos.length - 1,
    next: beats[undos.length]?.name ?? null,
  } satisfies ExerciseNotes);
  useEffect(() => {
    onNotes(JSON.parse(notes) as ExerciseNotes);
    return () => onNotes(null);
  }, [notes, onNotes]);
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
  const { hint, explainsFailure = false } = beats[undos.length - 1] ?? {};
  return (
    <div className={styles.slide} aria-live="polite">
      <h2>{task.question}</h2>
      {!explainsFailure && (
        <p>
          <TextWithInlineCode text={hint ?? task.text} />
        </p>
      )}
      {place.is === 'step' && <PresentedTest isBrief={!explainsFailure} />}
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

/** `isBrief` leaves out the failure's details. */
function PresentedTest({ isBrief }: { isBrief: boolean }) {
  const words = useWriteRaftWords();
  const state = useTestResults();
  const { says } = useTestSummary();
  const open = displayedTestOf(state);
  return (
    <div className={styles.test} data-is={state.result?.kind}>
      <p>{says}</p>
      {open !== null && <h3>{words.tests.titleOf(open)}</h3>}
      {open !== null && !isBrief && <FailureDetails verdict={open} isStale={state.isStale} />}
    </div>
  );
}
