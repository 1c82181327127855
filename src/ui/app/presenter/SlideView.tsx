// Renders a slide in the presenter's text column, including a question's answers, for which the teacher counts raised hands.

import { Check, Minus } from 'lucide-react';
import { type CSSProperties, useMemo } from 'react';
import type { TaskLessonStep, RevealAnswerLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { findRulesBehindAnswer, findTruncatedLogEntries } from '../../../session/lessons/lessonAnswers.ts';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { useLesson, useTaskGoals, useTaskSolution } from '../../features/lesson/useLesson.ts';
import { usePresenterWords } from '../../state/language.tsx';
import { useUnmetGoalOverlays, useAnswerRevealAnnotations } from '../../state/lessons/lessonNavigation.ts';
import { setPollHandCount, pollKeyOf, usePolls, currentPoll } from '../../state/presenting/classPolls.ts';
import { answerLetter, presentationStore, usePresentationState } from '../../state/presenting/presentation.ts';
import { FittedSlide } from './FittedSlide.tsx';
import type { SlideExtra, Slide } from './slide.ts';
import styles from './SlideView.module.css';

interface AnswersToCountProps {
  readonly answers: readonly string[];
  /** The index of the correct answer. Null until it is revealed, so that all bars look alike. */
  readonly right: number | null;
}

const sumOf = (hands: readonly number[]): number => hands.reduce((sum, each) => sum + each, 0);

/**
 * Returns the id of the question that the current step asks or answers, and the hands counted for each answer in this presentation:
 * in the latest vote, and in the one before it.
 */
function useHands(): { readonly question: string; readonly hands: readonly number[]; readonly earlier: readonly number[] } {
  const lesson = useLesson();
  const began = usePresentationState((state) => state.began);
  const question = pollKeyOf(lesson?.lesson.id ?? '', (lesson?.at ?? 0) - (lesson?.step.kind === 'reveal' ? 1 : 0));
  const polls = usePolls(question);
  return { question, hands: currentPoll(polls, began)?.hands ?? [], earlier: currentPoll(polls.slice(0, -1), began)?.hands ?? [] };
}

/** Many answers of at most this many characters, such as names of nodes, go in two columns. */
const SHORT_ANSWER_LENGTH = 8;

/** Lists the answers with their hand counts. A click adds one hand. Digits after a click or after an answer's letter replace its count. */
function AnswersToCount({ answers, right }: AnswersToCountProps) {
  const words = usePresenterWords();
  const { question, hands } = useHands();
  const began = usePresentationState((state) => state.began);
  const counting = usePresentationState((state) => state.counting);
  const maxHands = Math.max(1, ...hands);
  const count = (answer: number, by: number): void => {
    setPollHandCount(question, { answer, of: answers.length, began }, (hands[answer] ?? 0) + by);
    presentationStore.setState({ counting: { answer, typed: '', byClick: true } });
  };
  return (
    <ul
      className={styles.answers}
      data-short={(answers.length > 4 && answers.every(({ length }) => length <= SHORT_ANSWER_LENGTH)) || undefined}
    >
      {answers.map((text, i) => {
        const raised = hands[i] ?? 0;
        return (
          <li key={i} data-right={right === i || undefined} data-counting={counting?.answer === i || undefined}>
            <button
              type="button"
              className={styles.answer}
              disabled={right !== null}
              aria-keyshortcuts={answerLetter(i)}
              aria-label={`${answerLetter(i)}, ${right === i ? `${text}: ${words.hands(raised)}, ${words.right}` : words.oneMore(text, raised)}`}
              onClick={() => count(i, 1)}
            >
              <kbd>{answerLetter(i)}</kbd>
              <span className={styles.countText}>{text}</span>
              <i className={styles.bar} style={{ '--share': raised / maxHands } as CSSProperties} />
              <span className={styles.count}>{counting?.answer === i || raised > 0 ? raised : ''}</span>
            </button>
            {right === null && raised > 0 && (
              <button type="button" className={styles.less} aria-label={words.oneLess(text)} onClick={() => count(i, -1)}>
                <Minus size={12} />
              </button>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Shows the total count, or how to count, below a question. After the reveal, shows how many answered correctly. */
function PollSummary({ right, isClosed = false }: { right: number | null; isClosed?: boolean }) {
  const words = usePresenterWords();
  const { hands, earlier } = useHands();
  const all = sumOf(hands);
  if (right !== null) {
    const before = sumOf(earlier) > 0 ? words.rightHandsBefore(earlier[right] ?? 0, sumOf(earlier)) : '';
    return all > 0 && <p className={styles.hands}>{`${words.rightHands(hands[right] ?? 0, all)} ${before}`.trim()}</p>;
  }
  return <p className={styles.hands}>{all > 0 ? words.hands(all) : isClosed ? words.votingClosed : words.howToCount}</p>;
}

/**
 * Renders a slide's text, and below it a question's answers, the Raft rules that decided an outcome, or a task's goals. With
 * `announces`, screen readers read each new text.
 */
export function SlideView({ slide: { context, title, text, extra }, announces }: { slide: Slide; announces: boolean }) {
  return (
    <FittedSlide>
      <div className={styles.text} aria-live={announces ? 'polite' : 'off'} data-secondary={extra !== null || undefined}>
        {context !== undefined && <p data-optional={extra?.is === 'answers' || undefined}>{context}</p>}
        {title !== null && <h2>{title}</h2>}
        {text
          .filter((paragraph) => paragraph !== '')
          .map((paragraph, i) => (
            <p key={i}>{paragraph}</p>
          ))}
      </div>
      {extra !== null && <SlideExtraView extra={extra} />}
    </FittedSlide>
  );
}

function SlideExtraView({ extra }: { extra: SlideExtra }) {
  switch (extra.is) {
    case 'answers':
      return (
        <>
          <AnswersToCount {...extra} />
          <PollSummary {...extra} />
        </>
      );
    case 'goals':
      return <Goals step={extra.step} />;
    case 'rules':
      return (
        <>
          <Rules step={extra.step} />
          <PollSummary right={extra.right} />
        </>
      );
  }
}

/** Lists the rules that decided the outcome. It also marks in the panels where they fired and which entries were removed. */
function Rules({ step }: { step: RevealAnswerLessonStep }) {
  const rules = useMemo(() => findRulesBehindAnswer(step), [step]);
  const gone = useMemo(() => findTruncatedLogEntries(step), [step]);
  useAnswerRevealAnnotations(rules, gone);
  return (
    <ol className={styles.rules}>
      {rules.map(({ number, so, cites }) => (
        <li key={number}>
          <p>
            {so} <PaperSectionTag sections={[cites]} />
          </p>
        </li>
      ))}
    </ol>
  );
}

function Goals({ step }: { step: TaskLessonStep }) {
  const words = usePresenterWords();
  const goals = useTaskGoals(step, useTaskSolution(step));
  const wanted = useMemo(() => step.goals.map(({ when }) => when), [step]);
  useUnmetGoalOverlays(
    wanted,
    goals.every(({ reached }) => reached),
  );
  return (
    <ul className={styles.goals} aria-label={words.goals}>
      {goals.map(({ text, reached }) => (
        <li key={text}>
          <span role="checkbox" aria-checked={reached} aria-readonly aria-label={text} className={styles.box}>
            {reached && <Check size={13} strokeWidth={3} aria-hidden />}
          </span>
          <span aria-hidden>{text}</span>
        </li>
      ))}
    </ul>
  );
}
