// Renders the result after the user has answered a lesson's "predict what happens" question.

import { type ReactNode, useId, useMemo } from 'react';
import type { PredictionLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { correctAnswerOf, feedbackForAnswer, type LessonAnswer, isSameAnswer } from '../../../session/lessons/lessonAnswers.ts';
import type { LessonWords } from '../../../i18n/catalogue.ts';
import { useLessonWords } from '../../state/language.tsx';
import stepBodyStyles from './StepBody.module.css';

interface PredictionOutcomeProps {
  readonly asked: PredictionLessonStep;
  /** The user's answer, or null if they gave none. */
  readonly answer: LessonAnswer | null;
  /** True while the run is still playing towards the result. */
  readonly plays: boolean;
  /** A sentence that states the result. */
  readonly title?: string;
  readonly children?: ReactNode;
}

/** Shows a question with the user's answer and, once the run has played to the result, whether the answer was right and why. */
export function PredictionOutcome({ asked, answer, plays, title, children }: PredictionOutcomeProps) {
  const words = useLessonWords();
  const feedback = useId();
  const right = useMemo(() => correctAnswerOf(asked), [asked]);
  const given = answer === null ? null : formatAnswer(answer, asked, words);
  const rightAnswer = formatAnswer(right, asked, words);
  // A title already describes the right answer, so don't repeat its text.
  const verdict = words.verdict(
    answer !== null && isSameAnswer(answer, right),
    title === undefined ? rightAnswer : { ...rightAnswer, text: '' },
  );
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
          <div>
            {/* The heading takes the focus when it appears, so screen readers read it and the feedback without a live region. */}
            <h2 className={stepBodyStyles.question} data-heading tabIndex={-1} aria-describedby={feedback}>
              {title === undefined ? verdict : `${verdict} ${title}`}
            </h2>
          </div>
          <p id={feedback} className={stepBodyStyles.words}>
            {feedbackForAnswer(asked, answer ?? right, right)}
          </p>
          {children}
          {asked.after !== null && <p className={stepBodyStyles.after}>{asked.after}</p>}
        </>
      )}
    </>
  );
}

/** Formats an answer for display: a multiple-choice answer as its letter and text, and any other answer as its value. */
function formatAnswer(
  answer: LessonAnswer,
  { asks }: PredictionLessonStep,
  words: LessonWords,
): { readonly mark: string; readonly text: string } {
  if (answer.by === 'choice')
    return { mark: words.letter(answer.option), text: (asks.by === 'choice' ? asks.options[answer.option]?.text : null) ?? '' };
  if (answer.by === 'node') return { mark: answer.node ?? words.nobody, text: '' };
  return { mark: asks.by === 'drawing' ? words.log(answer.numbers) : words.numbers(answer.numbers), text: '' };
}
