/**
 * Renders the "One rule" exercises, in which the user writes a single Raft rule as a function. Shows the function's inputs, the
 * verdict, and real systems that made the same mistake.
 */
import { Check, Circle, PencilLine, TriangleAlert, X } from 'lucide-react';
import { useEffect } from 'react';
import { ruleArgumentsByName, type RuleTestCaseResult, formatRuleValue } from '../../../grader/rules/ruleCases.ts';
import type { ObservedRuleCall } from '../../../grader/rules/ruleFailure.ts';
import { summarizeInvariants } from '../../../session/facts/invariantsPill.ts';
import { RichTextView } from '../../components/RichTextView.tsx';
import { setEditorMarks } from '../../state/editor/editorStore.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { getRuleGrader, useRuleVerdict } from '../../state/editor/ruleVerdicts.ts';
import { type RuleExerciseRef } from '../../state/editor/exercises.ts';
import styles from './TaskColumn.module.css';
import { TaskColumn, useOpenCourseExercise } from './TaskColumn.tsx';

/**
 * Returns the verdict on the user's function in a single-rule exercise, and the test case that illustrates it. That is the case
 * shown in the cluster diagram, unless the function is wrong but gets that case right; then it is the exercise's first failing
 * test case.
 */
export function useRuleExerciseVerdict({ id, exercise }: RuleExerciseRef) {
  const page = usePage();
  useEffect(() => void getRuleGrader(page), [page]);
  const { verdict, scene, text, isStale } = useRuleVerdict(id);
  const onStage = scene?.call ?? null;
  const example: ObservedRuleCall | RuleTestCaseResult | null =
    verdict?.is === 'wrong' && onStage?.isRight !== false ? verdict.table.wrong : onStage;
  const mistake = verdict?.is === 'wrong' ? exercise.mistakes[verdict.table.mistake ?? -1] : undefined;
  return { verdict, text: text ?? '', isStale, told: example, mistake, at: example === onStage ? onStage : null };
}

/**
 * Renders the side panel for an exercise in which the student implements a single Raft rule. Renders nothing if the editor's open
 * document isn't such an exercise.
 */
export function RuleExerciseColumn() {
  const place = useOpenCourseExercise();
  return place?.is === 'rule' ? <OpenRule key={place.id} place={place} /> : null;
}

function OpenRule({ place }: { place: RuleExerciseRef }) {
  const { rules, rule: words } = useWriteRaftWords();
  const { verdict, isStale, told, at } = useRuleExerciseVerdict(place);
  const task = rules[place.exercise.rule];
  const numbers = told === null ? {} : ruleArgumentsByName(place.exercise, told.args);
  return (
    <TaskColumn place={place} task={task} isSolved={!isStale && verdict?.is === 'right'}>
      <section className={styles.numbers}>
        <h3>{words.inHand(at)}</h3>
        <dl>
          {Object.entries(task.numbers).map(([name, meaning]) => (
            <div key={name}>
              <dt>
                <code>{name}</code>
              </dt>
              <dd>{name in numbers && formatRuleValue(numbers[name])}</dd>
              <dd>{meaning}</dd>
            </div>
          ))}
        </dl>
      </section>
    </TaskColumn>
  );
}

const verdictIcons = {
  unwritten: PencilLine,
  broken: PencilLine,
  slip: TriangleAlert,
  stuck: TriangleAlert,
  failed: TriangleAlert,
  wrong: X,
  right: Check,
};

/** Shows the verdict on the user's rule function. Also annotates its `return` line with the value returned in the example case. */
export function RuleVerdictView({ place }: { place: RuleExerciseRef }) {
  const page = usePage();
  const { rules, rule: words, slip, sandboxError, testList } = useWriteRaftWords();
  const { verdict, text, isStale, told, mistake, at } = useRuleExerciseVerdict(place);
  const { exercise } = place;
  const task = rules[exercise.rule];
  const isClean = useClusterState(({ frame }) => summarizeInvariants(frame.invariants, false).state === 'holds');
  const isEmpty = verdict?.is === 'unwritten';
  const gives = !isStale && (verdict?.is === 'wrong' || verdict?.is === 'right') ? told?.gives : undefined;
  useEffect(() => {
    const line = text.split('\n').findLastIndex((each) => /\breturn\b/.test(each)) + 1;
    const isOneReturn = text.match(/\breturn\b/g)?.length === 1;
    const lines = gives === undefined || !isOneReturn ? [] : [{ line, tone: 'decided', lane: <strong>{gives}</strong> } as const];
    // If nothing has been written yet, highlight the empty line to show where to write.
    setEditorMarks('rule', { lines: isEmpty ? [{ line: 2, tone: 'decided' }] : lines, alone: true });
    return () => setEditorMarks('rule', null);
  }, [text, gives, isEmpty]);

  const is = verdict?.is ?? 'unwritten';
  const Mark = isStale ? Circle : verdictIcons[is];
  const headline =
    verdict?.is === 'slip'
      ? slip(verdict.slip)
      : verdict?.is === 'failed'
        ? sandboxError(verdict.error)
        : ((mistake && task.mistakes[mistake.name]) ?? words.headlines[verdict?.is ?? 'unwritten']);
  const situation = told === null ? '' : task.situation(ruleArgumentsByName(exercise, told.args), at?.node ?? words.aNode);
  return (
    <div className={styles.ruling} data-verdict={isStale ? 'stale' : is} role="status">
      <Mark size={14} aria-hidden />
      <p className={styles.headline}>{isStale ? testList.running : headline}</p>
      <span className={styles.small}>{verdict !== null && 'table' in verdict && words.cases(verdict.table.right, verdict.table.of)}</span>
      {is === 'unwritten' && <p>{`${situation} ${words.how}`}</p>}
      {is === 'right' && <p>{isClean && !isStale ? `${task.protects} ${words.clean}` : task.protects}</p>}
      {verdict?.is === 'wrong' && told !== null && (
        <p>
          {`${situation} ${words.gives(told)} `}
          <RichTextView noLinks text={words.harm(verdict.scene, verdict.fuzzProgress)} />{' '}
          {verdict.scene.failure !== null && (
            <button type="button" title="Ctrl Enter" onClick={() => void getRuleGrader(page).play()}>
              {testList.play}
            </button>
          )}
        </p>
      )}
    </div>
  );
}

/** Lists the real systems that made the user's mistake. Shown only if the user's function behaves like that mistake in every case. */
export function SystemsWithSameMistake({ place }: { place: RuleExerciseRef }) {
  const words = useWriteRaftWords().rule;
  const { mistake, isStale } = useRuleExerciseVerdict(place);
  const seenIn = mistake?.seenIn ?? [];
  if (seenIn.length === 0) return null;
  return (
    <section className={styles.systems} data-stale={isStale || undefined}>
      <h3>{words.seenIn(seenIn.length)}</h3>
      <ul>
        {seenIn.map((each) => (
          <li key={each.system}>
            <strong>{each.system}</strong>
            <span className={styles.small}>{words.source(each)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
