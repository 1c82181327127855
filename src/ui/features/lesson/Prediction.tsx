import { type ReactNode, useEffect, useId } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { PredictStep } from '../../../scenarios/lesson/lesson.ts';
import type { LessonAnswer } from '../../../session/lessons/lessonAnswers.ts';
import { Glossed } from '../../components/Glossed.tsx';
import { useLessonWords } from '../../state/language.ts';
import { changeAttempt, useAttempt } from '../../state/lessons/lessonAttempts.ts';
import { usePhase } from '../../state/lessons/usePhase.ts';
import { useCluster } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { Drawing } from './Drawing.tsx';
import { Numbers } from './Numbers.tsx';
import { Options } from './Options.tsx';
import { Outcome } from './Outcome.tsx';
import styles from './StepBody.module.css';
import type { LessonView } from './useLesson.ts';

/** A question; once it is over, what came of it. */
export function Prediction({ view: { lesson, at }, step }: { view: LessonView; step: PredictStep }) {
  const { answer } = useAttempt(lesson.id, at);
  const phase = usePhase(lesson.id, at);
  const heading = useId();
  const answered = (given: LessonAnswer): void => changeAttempt(lesson.id, at, { answer: given });
  if (phase !== 'asks') return <Outcome asked={step} answer={answer} plays={phase === 'plays'} />;
  return (
    <>
      {step.words !== '' && (
        <p className={styles.words}>
          <Glossed text={step.words} />
        </p>
      )}
      <h2 id={heading} className={styles.question} data-heading tabIndex={-1}>
        {step.question}
      </h2>
      <Asked step={step} answer={answer} heading={heading} onAnswer={answered} />
    </>
  );
}

interface AskedProps {
  readonly step: PredictStep;
  readonly answer: LessonAnswer | null;
  /** Id of the question. */
  readonly heading: string;
  readonly onAnswer: (answer: LessonAnswer) => void;
}

function Asked({ step: { asks, run }, answer, heading, onAnswer }: AskedProps): ReactNode {
  const words = useLessonWords();
  const numbers = answer !== null && 'numbers' in answer ? answer.numbers : null;
  switch (asks.by) {
    case 'choice':
      return (
        <Options
          label={heading}
          options={asks.options.map(({ text }, i) => ({ mark: words.letter(i), text }))}
          chosen={answer?.by === 'choice' ? answer.option : null}
          onChoose={(option) => onAnswer({ by: 'choice', option })}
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
        <Numbers
          labels={asks.numbers.map(({ label }) => label)}
          numbers={numbers}
          onChange={(given) => onAnswer({ by: 'numbers', numbers: given })}
        />
      );
    case 'drawing':
      return <Drawing node={asks.node} drawn={numbers} onDraw={(given) => onAnswer({ by: 'drawing', numbers: given })} />;
  }
}

interface NodeChoiceProps {
  readonly label: string;
  readonly nodes: readonly NodeId[];
  /** Null: nobody. Undefined: nothing is chosen yet. */
  readonly chosen: NodeId | null | undefined;
  readonly onChoose: (node: NodeId | null) => void;
}

/** One of the nodes, or nobody. A click on the stage chooses too, and what is chosen has its ring there. */
function NodeChoice({ label, nodes, chosen, onChoose }: NodeChoiceProps) {
  const words = useLessonWords();
  const cluster = useCluster();
  const selected = useClusterState(({ selection }) => (selection?.kind === 'node' ? selection.node : null));
  useEffect(() => {
    if (selected !== null && selected !== chosen) onChoose(selected);
    // Only a new selection is an answer.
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
      <p className={styles.words}>{words.pickNode}</p>
      <Options
        label={label}
        options={all.map((node, i) => ({ mark: String(i + 1), text: node ?? words.nobody }))}
        chosen={chosen === undefined ? null : all.indexOf(chosen)}
        onChoose={choose}
        small
      />
    </>
  );
}
