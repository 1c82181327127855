import { useId, useMemo } from 'react';
import type { PredictStep, RevealStep } from '../../../scenarios/lesson/lesson.ts';
import { decidedRules, type DecidedRule, rightOf } from '../../../session/lessons/lessonAnswers.ts';
import { removedEntries } from '../../../session/lessons/removedEntries.ts';
import { lessonSegment } from '../../../session/lessons/lessonRun.ts';
import { Glossed } from '../../components/Glossed.tsx';
import { Reply } from '../../components/Reading.tsx';
import { SectionTag } from '../../components/SectionTag.tsx';
import { termColours } from '../../components/term.ts';
import { useCalm } from '../../state/calmPage.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { changeAttempt, useAttempt } from '../../state/lessons/lessonAttempts.ts';
import { useRevealed } from '../../state/lessons/useMarks.ts';
import { usePhase } from '../../state/lessons/usePhase.ts';
import { playAgain } from '../../state/lessons/walk.ts';
import { useLessonWords } from '../../state/language.ts';
import { Moments } from './Moments.tsx';
import { Options } from './Options.tsx';
import { Outcome } from './Outcome.tsx';
import styles from './Reveal.module.css';
import body from './StepBody.module.css';
import type { LessonView } from './useLesson.ts';

/** What came of the question before; then, on a page of its own, what was seen. */
export function Reveal({ view: { lesson, at }, step }: { view: LessonView; step: RevealStep }) {
  const asked = lesson.steps[at - 1];
  const { answer } = useAttempt(lesson.id, at - 1);
  const plays = usePhase(lesson.id, at) === 'plays';
  const rules = useMemo(() => decidedRules(step), [step]);
  const { looks } = useAttempt(lesson.id, at);
  if (asked?.kind !== 'predict') return null;
  return (
    <>
      {looks ? (
        <Saw lesson={lesson.id} at={at} step={step} />
      ) : (
        <Outcome asked={asked} answer={answer} plays={plays} title={step.title}>
          {step.words !== '' && (
            <p>
              <Glossed text={step.words} />
            </p>
          )}
          <ol className={styles.rules}>
            {rules.map((rule) => (
              <Rule key={rule.number} rule={rule} />
            ))}
          </ol>
        </Outcome>
      )}
      {!plays && <Revealed rules={rules} step={step} asked={asked} />}
    </>
  );
}

/** Marks in the pictures where the rules decided, and what has gone from the logs. */
function Revealed({ rules, step, asked }: { rules: readonly DecidedRule[]; step: RevealStep; asked: PredictStep }) {
  // A drawing stands beside the log that came instead of it, and says more.
  const isDrawn = asked.asks.by === 'drawing';
  const gone = useMemo(() => (isDrawn ? [] : removedEntries(step)), [step, isDrawn]);
  useRevealed(rules, gone);
  return <Moments rules={rules} />;
}

function Rule({ rule: { number, event, left, sign, right, terms, names, so, cites } }: { rule: DecidedRule }) {
  const page = usePage();
  const words = useLessonWords();
  const calm = useCalm();
  return (
    <li className={styles.rule}>
      <button
        type="button"
        className={styles.moment}
        aria-label={words.moment(number)}
        title={words.moment(number)}
        onClick={() => page.first.seekEvent(event)}
      >
        {number}
      </button>
      <p className={styles.numbers}>
        <strong>
          <Compared value={left} isTerm={terms[0]} /> {sign} <Compared value={right} isTerm={terms[1]} />
        </strong>{' '}
        <span>{names}</span>
      </p>
      <p className={styles.so}>
        {so} {!calm && <SectionTag sections={[cites]} />}
      </p>
    </li>
  );
}

/** A term has its colour here too. */
function Compared({ value, isTerm }: { value: DecidedRule['left']; isTerm: boolean }) {
  return <span style={isTerm && typeof value === 'number' ? { color: termColours(value).ink } : undefined}>{value ?? '–'}</span>;
}

/** One click. A wrong observation shows the stretch again, and what contradicts it. */
function Saw({ lesson, at, step }: { lesson: string; at: number; step: RevealStep }) {
  const page = usePage();
  const words = useLessonWords();
  const label = useId();
  const { saw } = useAttempt(lesson, at);
  const right = useMemo(() => rightOf(step.saw, lessonSegment(step.run, step.at, step.until))[0], [step]);
  const last = saw.at(-1) ?? null;
  const done = right !== undefined && saw.includes(right);
  // What was seen wrongly isn't asked again.
  const open = step.saw.flatMap((_, i) => (i === last || !saw.includes(i) ? [i] : []));
  const choose = (row: number): void => {
    const option = open[row] ?? 0;
    changeAttempt(lesson, at, { saw: [...saw.filter((each) => each !== option), option] });
    if (option !== right) playAgain(page);
  };
  return (
    <>
      <h2 id={label} className={body.question} data-heading tabIndex={-1}>
        {words.whatSeen}
      </h2>
      <Options
        label={label}
        options={open.map((option, i) => ({ mark: String(i + 1), text: step.saw[option]?.text ?? '' }))}
        chosen={last === null ? null : open.indexOf(last)}
        onChoose={choose}
      />
      {last !== null && <Reply className={body.words}>{`${step.saw[last]?.because ?? ''}${done ? '' : ` ${words.lookAgain}.`}`}</Reply>}
    </>
  );
}
