// The answers to a lesson's question, and how the chosen one came out.

import { type ReactNode, useId, useMemo } from 'react';
import type { PredictStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { answerOf, heardBy, type LessonAnswer, sameAnswer } from '../../../session/lessons/lessonAnswers.ts';
import type { LessonWords } from '../../../i18n/catalogue.ts';
import { useLessonWords } from '../../state/language.tsx';
import stepBodyStyles from './StepBody.module.css';
import styles from './Outcome.module.css';

interface OutcomeProps {
  readonly asked: PredictStep;
  /** Null: nobody answered. */
  readonly answer: LessonAnswer | null;
  /** The picture is on its way to what there is to say. */
  readonly plays: boolean;
  /** What came of it, in a sentence. */
  readonly title?: string;
  readonly children?: ReactNode;
}

/** What came of a question: it stands with the answer that was given, and what there is to say comes once the picture is there. */
export function Outcome({ asked, answer, plays, title, children }: OutcomeProps) {
  const words = useLessonWords();
  const right = useMemo(() => answerOf(asked), [asked]);
  const given = answer === null ? null : sayAnswer(answer, asked, words);
  const said = sayAnswer(right, asked, words);
  // A title says what the right answer does.
  const verdict = words.verdict(answer !== null && sameAnswer(answer, right), title === undefined ? said : { ...said, text: '' });
  return (
    <>
      <div className={stepBodyStyles.asked}>
        <p>{asked.question}</p>
        {given !== null && (
          <p>
            <strong>{given.mark}</strong> {given.text}
          </p>
        )}
      </div>
      {plays ? (
        <h2 className={stepBodyStyles.question} data-heading tabIndex={-1}>
          {words.watch}
        </h2>
      ) : (
        <>
          <div role="status">
            <h2 className={stepBodyStyles.question} data-heading tabIndex={-1}>
              {title === undefined ? verdict : `${verdict} ${title}`}
            </h2>
          </div>
          <p className={stepBodyStyles.words}>{heardBy(asked, answer ?? right, right)}</p>
          {children}
          {asked.after !== null && <p className={stepBodyStyles.after}>{asked.after}</p>}
        </>
      )}
    </>
  );
}

/** By its letter, with what that stands for; everything else says itself. */
function sayAnswer(answer: LessonAnswer, { asks }: PredictStep, words: LessonWords): { readonly mark: string; readonly text: string } {
  if (answer.by === 'choice')
    return { mark: words.letter(answer.option), text: (asks.by === 'choice' ? asks.options[answer.option]?.text : null) ?? '' };
  if (answer.by === 'node') return { mark: answer.node ?? words.nobody, text: '' };
  return { mark: asks.by === 'drawing' ? words.log(answer.numbers) : words.numbers(answer.numbers), text: '' };
}

export interface OptionRow {
  /** A letter or a number, before it. */
  readonly mark: string;
  readonly text: string;
}

interface OptionsProps {
  /** Id of what asks. */
  readonly label: string;
  readonly options: readonly OptionRow[];
  readonly chosen: number | null;
  readonly onChoose: (option: number) => void;
  readonly small?: boolean;
}

/** Answers of which one is chosen; by its mark's key as well. */
export function Options({ label, options, chosen, onChoose, small = false }: OptionsProps) {
  const name = useId();
  return (
    <div role="radiogroup" aria-labelledby={label} className={styles.options} data-small={small || undefined}>
      {options.map(({ mark, text }, i) => (
        <label key={mark} className={styles.option}>
          <input type="radio" name={name} className={styles.radio} checked={chosen === i} onChange={() => onChoose(i)} data-option />
          <span className={styles.mark} aria-hidden>
            {mark}
          </span>
          <span>{text}</span>
        </label>
      ))}
    </div>
  );
}
