// Renders the slide below the cluster diagram in presentation mode, including a question's possible answers, for which the
// teacher counts raised hands.

import { Check, Minus } from 'lucide-react';
import { type CSSProperties, useMemo } from 'react';
import type { TaskLessonStep, RevealAnswerLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import { findRulesBehindAnswer, findTruncatedLogEntries } from '../../../session/lessons/lessonAnswers.ts';
import { type GoalStatus, goalStatus } from '../../../session/lessons/practice.ts';
import { Button } from '../../components/Button.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { useLesson } from '../../features/lesson/useLesson.ts';
import { usePresenterWords } from '../../state/language.tsx';
import { useUnmetGoalOverlays, useAnswerRevealAnnotations } from '../../state/lessons/lessonNavigation.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { setPollHandCount, pollKeyOf, usePolls, currentPoll } from '../../state/presenting/classPolls.ts';
import { performPresenterAction, usePresentationState } from '../../state/presenting/presentation.ts';
import type { SlideSideContent, Slide } from './slide.ts';
import styles from './SlideView.module.css';

interface AnswersToCountProps {
  readonly answers: readonly string[];
  /** The index of the correct answer. Null until it is revealed, so that all bars look alike. */
  readonly right: number | null;
}

/**
 * Returns the id of the current step's question (the previous step's if `back` is 1), and the hands counted for each answer in
 * this presentation.
 */
function useHands(back: 0 | 1 = 0): { readonly question: string; readonly hands: readonly number[]; readonly all: number } {
  const lesson = useLesson();
  const began = usePresentationState((state) => state.began);
  const question = pollKeyOf(lesson?.lesson.id ?? '', (lesson?.at ?? 0) - back);
  const hands = currentPoll(usePolls(question), began)?.hands ?? [];
  return { question, hands, all: hands.reduce((sum, each) => sum + each, 0) };
}

/** Lists the answers with their hand counts. A click adds one hand, and a number key starts typing a count. */
function AnswersToCount({ answers, right }: AnswersToCountProps) {
  const words = usePresenterWords();
  const { question, hands } = useHands();
  const began = usePresentationState((state) => state.began);
  const counting = usePresentationState((state) => state.counting);
  const maxHands = Math.max(1, ...hands);
  const count = (answer: number, by: number): void =>
    setPollHandCount(question, { answer, of: answers.length, began }, (hands[answer] ?? 0) + by);
  return (
    <ul className={styles.answers} data-many={answers.length > 4 || undefined}>
      {answers.map((text, i) => {
        const raised = hands[i] ?? 0;
        return (
          <li key={i} data-right={right === i || undefined} data-counting={counting?.answer === i || undefined}>
            <button
              type="button"
              className={styles.answer}
              disabled={right !== null}
              aria-label={right === i ? `${text}, ${words.right}, ${words.hands(raised)}` : words.oneMore(text, raised)}
              onClick={() => count(i, 1)}
            >
              <kbd>{i + 1}</kbd>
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

/**
 * Shows the total count and the Reveal button below a question. After the reveal, or in the following step (`back`), shows how
 * many answered correctly.
 */
function PollSummary({ right, back = 0 }: { right: AnswersToCountProps['right']; back?: 0 | 1 }) {
  const page = usePage();
  const words = usePresenterWords();
  const { hands, all } = useHands(back);
  if (right !== null) return all > 0 && <p className={styles.hands}>{words.rightHands(hands[right] ?? 0, all)}</p>;
  return (
    <p className={styles.hands}>
      <Button onClick={() => performPresenterAction(page, 'next')}>{words.reveal}</Button>
      <span>{all > 0 ? words.hands(all) : words.howToCount}</span>
    </p>
  );
}

/** Lengths in characters above which a title, or the text below it, is set in smaller type. */
const LONG = { title: 60, text: 170 } as const;

/**
 * Renders one slide of a classroom presentation: a caption in large type, and beside it a question's answers, the Raft rules that
 * decided an outcome, or a task's goals.
 */
export function SlideView({ slide: { title, text, beside } }: { slide: Slide }) {
  const words = usePresenterWords();
  const long = title !== null && text.join('').length > LONG.text;
  return (
    <section className={styles.slide} aria-label={words.told} data-alone={beside === null || undefined} data-long={long || undefined}>
      <div className={styles.told}>
        <div aria-live="polite">
          {title !== null && (
            <h2 className={styles.title} data-long={title.length > LONG.title || undefined}>
              {title}
            </h2>
          )}
          {text
            .filter((each) => each !== '')
            .map((each, i) => (
              <p key={i} className={styles.text}>
                {each}
              </p>
            ))}
        </div>
        {beside?.is === 'answers' && <PollSummary right={beside.right} />}
        {beside?.is === 'rules' && <PollSummary right={beside.right} back={1} />}
      </div>
      {beside !== null && <SlideAsideView beside={beside} />}
    </section>
  );
}

function SlideAsideView({ beside }: { beside: SlideSideContent }) {
  switch (beside.is) {
    case 'answers':
      return <AnswersToCount {...beside} />;
    case 'goals':
      return <Goals step={beside.step} />;
    case 'rules':
      return <Rules step={beside.step} />;
  }
}

/** Lists the rules that decided the outcome. It also marks in the panels where they fired and which entries were removed. */
function Rules({ step }: { step: RevealAnswerLessonStep }) {
  const rules = useMemo(() => findRulesBehindAnswer(step), [step]);
  const gone = useMemo(() => findTruncatedLogEntries(step), [step]);
  useAnswerRevealAnnotations(rules, gone);
  return (
    <ol className={styles.rules}>
      {rules.map(({ event, left, sign, right, names, so, cites }) => (
        <li key={`${event} ${names}`}>
          <strong>
            {left ?? '–'} {sign} {right ?? '–'}
          </strong>
          <span>{names}</span>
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
  // Select a JSON string, so that frames with the same goal states don't cause a re-render.
  const goals = JSON.parse(
    useClusterState((state) => JSON.stringify(step.goals.map((goal) => goalStatus(goal, buildLessonConditionContext(state))))),
  ) as GoalStatus[];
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
