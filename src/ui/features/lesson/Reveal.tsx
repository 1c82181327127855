// Renders the lesson step that comes after the student has predicted what the cluster will do. It reveals what happened, lists
// the Raft rules that decided it, and asks what the student observed.

import { type CSSProperties, useId, useMemo } from 'react';
import { createPortal } from 'react-dom';
import type { PredictionLessonStep, RevealAnswerLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { eventAxisPosition } from '../../../session/facts/timeline/timelineData.ts';
import {
  type RuleBehindLessonAnswer,
  findRulesBehindAnswer,
  keepMatchingLessonEvents,
  findTruncatedLogEntries,
  correctOptionIndexes,
} from '../../../session/lessons/lessonAnswers.ts';
import { simulateLessonSegment } from '../../../session/lessons/lessonRun.ts';
import { GlossaryText } from '../../components/GlossaryText.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { AnswerFeedbackText } from '../../components/ScrollableTextPane.tsx';
import { useShowsEverything } from '../../state/frameParts.ts';
import { useLessonWords } from '../../state/language.tsx';
import {
  updateLessonAttempt,
  replayLessonStep,
  useLessonAttempt,
  useLessonQuestionPhase,
  useAnswerRevealAnnotations,
} from '../../state/lessons/lessonNavigation.ts';
import { useCluster, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { timelineOf, useTimelineState } from '../../state/timelineStore.ts';
import { PredictionOutcome } from './PredictionOutcome.tsx';
import { AnswerButtons } from './AnswerOptions.tsx';
import type { OpenLessonState } from './useLesson.ts';
import styles from './Reveal.module.css';
import body from './StepBody.module.css';

/** The size range of the timeline markers, in px. They shrink when the lanes are close together. */
const MAX_MARKER_PX = 18;
const MIN_MARKER_PX = 14;

/** Places each rule's number on the timeline, at the event that the rule decided. A click seeks to that event. */
function RuleMarkers({ rules }: { rules: readonly RuleBehindLessonAnswer[] }) {
  const cluster = useCluster();
  const words = useLessonWords();
  const picture = useTimelineState((state) => state.picture);
  const moments = useClusterState(({ events }) => keepMatchingLessonEvents(rules, events), 'shallow');
  if (picture === null) return null;
  const { axis, lanes } = timelineOf(cluster);
  const { left, right, width, pitch } = picture.layout;
  const size = Math.max(MIN_MARKER_PX, Math.min(MAX_MARKER_PX, pitch));
  return createPortal(
    <div className={styles.moments} style={{ clipPath: `inset(0 ${width - right - size / 2}px 0 ${left - size / 2}px)` }}>
      {moments.map((moment, i) => {
        const y = picture.layout.lanes[lanes.indexOf(moment.node ?? '')];
        if (y === undefined) return null;
        // Offset the markers of rules that decided the same event, so that they don't overlap.
        const before = moments.slice(0, i).filter(({ event }) => event === moment.event).length;
        const label = words.moment(moment.number);
        return (
          <button
            key={moment.number}
            type="button"
            // Keyboard users reach the same buttons in the lesson panel.
            tabIndex={-1}
            aria-label={label}
            title={`${label}: ${moment.so}`}
            className={styles.momentsMoment}
            style={
              {
                '--at': eventAxisPosition(axis, { id: moment.event, time: moment.time }),
                '--aside': before * (size + 1),
                top: y,
                width: size,
                height: size,
              } as CSSProperties
            }
            onClick={() => cluster.seekEvent(moment.event)}
          >
            {moment.number}
          </button>
        );
      })}
    </div>,
    picture.element,
  );
}

/**
 * Renders the lesson step that follows a "what will happen?" question. It shows what really happened and then, on a separate
 * page, asks what the user observed.
 */
export function RevealAnswerStepView({ view: { lesson, at }, step }: { view: OpenLessonState; step: RevealAnswerLessonStep }) {
  const asked = lesson.steps[at - 1];
  const { answer } = useLessonAttempt(lesson.id, at - 1);
  const plays = useLessonQuestionPhase(lesson.id, at) === 'plays';
  const rules = useMemo(() => findRulesBehindAnswer(step), [step]);
  const { showsFollowUp } = useLessonAttempt(lesson.id, at);
  if (asked?.kind !== 'predict') return null;
  return (
    <>
      {showsFollowUp ? (
        <ObservationQuestion lesson={lesson.id} at={at} step={step} />
      ) : (
        <PredictionOutcome asked={asked} answer={answer} plays={plays} title={step.title}>
          {step.words !== '' && (
            <p>
              <GlossaryText text={step.words} />
            </p>
          )}
          <ol className={styles.rules}>
            {rules.map((rule) => (
              <Rule key={rule.number} rule={rule} />
            ))}
          </ol>
        </PredictionOutcome>
      )}
      {!plays && <RevealHighlights rules={rules} step={step} asked={asked} />}
    </>
  );
}

/** Highlights, in the other views, where the rules decided and which log entries were removed. */
function RevealHighlights({
  rules,
  step,
  asked,
}: {
  rules: readonly RuleBehindLessonAnswer[];
  step: RevealAnswerLessonStep;
  asked: PredictionLessonStep;
}) {
  // If the user drew a log, it is shown beside the actual log, which says more than marking removed entries.
  const isDrawn = asked.asks.by === 'drawing';
  const gone = useMemo(() => (isDrawn ? [] : findTruncatedLogEntries(step)), [step, isDrawn]);
  useAnswerRevealAnnotations(rules, gone);
  return <RuleMarkers rules={rules} />;
}

function Rule({ rule: { number, event, so, cites } }: { rule: RuleBehindLessonAnswer }) {
  const page = usePage();
  const words = useLessonWords();
  const everything = useShowsEverything();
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
      <p className={styles.so}>
        {so} {everything && <PaperSectionTag sections={[cites]} />}
      </p>
    </li>
  );
}

/** Asks what the user observed, answered with one click. A wrong choice replays the segment and explains what contradicts it. */
function ObservationQuestion({ lesson, at, step }: { lesson: string; at: number; step: RevealAnswerLessonStep }) {
  const page = usePage();
  const words = useLessonWords();
  const label = useId();
  const { followUpTries } = useLessonAttempt(lesson, at);
  const right = useMemo(() => correctOptionIndexes(step.saw, simulateLessonSegment(step.run, step.at, step.until))[0], [step]);
  const last = followUpTries.at(-1) ?? null;
  const choose = (option: number): void => {
    updateLessonAttempt(lesson, at, { followUpTries: [...followUpTries.filter((each) => each !== option), option] });
    if (option !== right) replayLessonStep(page);
  };
  return (
    <>
      <h2 id={label} className={body.question} data-heading tabIndex={-1}>
        {words.whatSeen}
      </h2>
      <AnswerButtons
        label={label}
        options={step.saw.map(({ text }, i) => ({ mark: String(i + 1), text }))}
        chosen={last}
        onChoose={choose}
      />
      {last !== null && (
        <AnswerFeedbackText className={body.words}>{words.observation(last === right, step.saw[last]?.because ?? '')}</AnswerFeedbackText>
      )}
    </>
  );
}
