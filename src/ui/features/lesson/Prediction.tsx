// Renders a lesson step that asks the user to predict what happens. The answer is an option, a node, some numbers or a drawn log.

import { type ReactNode, useEffect, useId } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { PredictionLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { highestTerm, currentLeader, findNode } from '../../../session/facts/clusterFacts.ts';
import type { LessonAnswer } from '../../../session/lessons/lessonAnswers.ts';
import { Button } from '../../components/Button.tsx';
import { GlossaryText } from '../../components/GlossaryText.tsx';
import { termColors, termColorVars } from '../../components/termColors.ts';
import { useLessonWords } from '../../state/language.tsx';
import { updateLessonAttempt, useLessonAttempt, useLessonQuestionPhase } from '../../state/lessons/lessonNavigation.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { PredictionOutcome } from './PredictionOutcome.tsx';
import { AnswerOptions } from './AnswerOptions.tsx';
import type { OpenLessonState } from './useLesson.ts';
import styles from './Prediction.module.css';
import stepBodyStyles from './StepBody.module.css';
import { NumberInputs } from './NumberInputs.tsx';

/** Renders the terms of a predicted log as a row of dashed cells. `next` adds an empty cell for the next entry. */
function Cells({ terms, next = false }: { terms: readonly number[]; next?: boolean }) {
  const words = useLessonWords().drawing;
  return (
    <ol className={styles.cells}>
      {terms.map((term, i) => (
        <li key={i} style={termColorVars(term)} data-term aria-label={words.place(i + 1, term)}>
          t{term}
        </li>
      ))}
      {next && <li data-next aria-label={words.place(terms.length + 1, null)} />}
    </ol>
  );
}

/** The most entries that a lesson's log has space for. */
const MAX_LOG_LENGTH = 14;

interface DrawingProps {
  readonly node: NodeId;
  readonly drawn: readonly number[] | null;
  readonly onDraw: (terms: readonly number[]) => void;
}

/** Lets the user enter the log that they expect, as a sequence of terms. A digit appends an entry, and Backspace removes the last one. */
function LogInput({ node, drawn, onDraw }: DrawingProps) {
  const words = useLessonWords();
  const highest = useClusterState(({ frame }) => highestTerm(frame));
  const own = useTerms(node);
  const leader = useClusterState(({ frame }) => currentLeader(frame)?.id ?? null);
  const led = useTerms(leader ?? node);
  const cells = drawn ?? [];
  const add = (term: number): void => {
    if (cells.length < MAX_LOG_LENGTH) onDraw([...cells, term]);
  };
  const remove = (): void => onDraw(cells.slice(0, -1));
  const starts = [
    { label: words.drawing.own(node), terms: own },
    ...(leader === null || leader === node ? [] : [{ label: words.drawing.own(leader), terms: led }]),
    { label: words.drawing.nothing, terms: [] },
  ];
  return (
    <div className={styles.drawing}>
      <div
        role="group"
        tabIndex={0}
        aria-label={words.drawing.label(node)}
        className={styles.row}
        onKeyDown={(event) => {
          const term = Number(event.key);
          if (event.key === 'Backspace') remove();
          else if (event.key !== ' ' && term >= 1 && term <= highest) add(term);
          else return;
          event.preventDefault();
          event.stopPropagation();
        }}
      >
        <Cells terms={cells} next />
      </div>
      <p className={styles.label}>{words.drawing.terms}</p>
      <div className={styles.terms}>
        {Array.from({ length: highest }, (_, i) => i + 1).map((term) => (
          <button
            key={term}
            type="button"
            aria-label={words.drawing.term(term)}
            className={styles.term}
            style={{ background: termColors(term).fill, color: termColors(term).on }}
            onClick={() => add(term)}
          >
            {term}
          </button>
        ))}
        <Button
          onClick={remove}
          disabled={cells.length === 0}
          aria-label={words.drawing.remove}
          title={cells.length === 0 ? undefined : words.drawing.remove}
        >
          ←
        </Button>
      </div>
      <p className={styles.label}>{words.drawing.begin}</p>
      <div className={styles.starts}>
        {starts.map(({ label, terms }) => (
          <Button key={label} onClick={() => onDraw(terms)}>
            {label}
          </Button>
        ))}
      </div>
    </div>
  );
}

function useTerms(id: NodeId): readonly number[] {
  return useClusterState(({ frame }) => findNode(frame, id)?.entries.map(({ term }) => term) ?? [], 'shallow');
}

/**
 * Shows a lesson step that asks the learner to predict what the cluster will do and, once the simulation continues, what really
 * happened.
 */
export function PredictionStepView({ view: { lesson, at }, step }: { view: OpenLessonState; step: PredictionLessonStep }) {
  const { answer } = useLessonAttempt(lesson.id, at);
  const phase = useLessonQuestionPhase(lesson.id, at);
  const heading = useId();
  const premise = useId();
  const answered = (given: LessonAnswer | null): void => updateLessonAttempt(lesson.id, at, { answer: given });
  if (phase !== 'asks') return <PredictionOutcome asked={step} answer={answer} plays={phase === 'plays'} />;
  return (
    <>
      {step.words !== '' && (
        <p id={premise} className={stepBodyStyles.words}>
          <GlossaryText text={step.words} />
        </p>
      )}
      {/* The focus starts here, after the paragraph that the question depends on. */}
      <h2
        id={heading}
        aria-describedby={step.words === '' ? undefined : premise}
        className={stepBodyStyles.question}
        data-heading
        tabIndex={-1}
      >
        {step.question}
      </h2>
      <AnswerInput step={step} answer={answer} heading={heading} onAnswer={answered} />
    </>
  );
}

interface AnswerInputProps {
  readonly step: PredictionLessonStep;
  readonly answer: LessonAnswer | null;
  /** The id of the question's heading element. */
  readonly heading: string;
  readonly onAnswer: (answer: LessonAnswer | null) => void;
}

function AnswerInput({ step: { asks, run }, answer, heading, onAnswer }: AnswerInputProps): ReactNode {
  const words = useLessonWords();
  const numbers = answer !== null && 'numbers' in answer ? answer.numbers : null;
  switch (asks.by) {
    case 'choice':
      return (
        <AnswerOptions
          label={heading}
          options={asks.options.map(({ text }, i) => ({ mark: words.letter(i), text }))}
          chosen={answer?.by === 'choice' ? answer.option : null}
          onChoose={(option) => onAnswer({ by: 'choice', option })}
          namesMarks
        />
      );
    case 'node':
      return (
        <NodeChoice
          label={heading}
          nodes={run.setup.cluster.nodes.map(({ id }) => id)}
          chosen={answer?.by === 'node' ? answer.node : undefined}
          onChoose={(node) => onAnswer({ by: 'node', node })}
        />
      );
    case 'numbers':
      return (
        <NumberInputs
          labels={asks.numbers.map(({ label }) => label)}
          numbers={numbers}
          onChange={(given) => onAnswer(given === null ? null : { by: 'numbers', numbers: given })}
        />
      );
    case 'drawing':
      return <LogInput node={asks.node} drawn={numbers} onDraw={(given) => onAnswer({ by: 'drawing', numbers: given })} />;
  }
}

interface NodeChoiceProps {
  readonly label: string;
  readonly nodes: readonly NodeId[];
  /** The chosen node, null for "nobody", or undefined if nothing has been chosen yet. */
  readonly chosen: NodeId | null | undefined;
  readonly onChoose: (node: NodeId | null) => void;
}

/** Lets the user choose a node, or nobody. The choice is kept in sync with the selection on the stage. */
function NodeChoice({ label, nodes, chosen, onChoose }: NodeChoiceProps) {
  const words = useLessonWords();
  const cluster = useCluster();
  const selected = useClusterState(({ selection }) => (selection?.kind === 'node' ? selection.node : null));
  useEffect(() => {
    if (selected !== null && selected !== chosen) onChoose(selected);
    // Only a change of selection counts as an answer.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [selected]);
  const all = [...nodes, null];
  const choose = (option: number): void => {
    const node = all[option] ?? null;
    cluster.select(node === null ? null : { kind: 'node', node });
    onChoose(node);
  };
  return (
    <>
      <p className={stepBodyStyles.words}>{words.pickNode}</p>
      <AnswerOptions
        label={label}
        options={all.map((node, i) => ({ mark: String(i + 1), text: node ?? words.nobody }))}
        chosen={chosen === undefined ? null : all.indexOf(chosen)}
        onChoose={choose}
        small
      />
    </>
  );
}
