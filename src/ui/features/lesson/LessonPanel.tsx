// Renders a lesson in the text column: the current step, the navigation buttons, and the summary card at the end.

import { type KeyboardEvent, type MouseEvent, useEffect, useId, useMemo } from 'react';
import type { CourseLesson } from '../../../scenarios/course.ts';
import type { PlaybackLessonStep, TaskLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { storyPointerToSelection } from '../../../session/facts/story/storyPointer.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import { correctOptionIndexes } from '../../../session/lessons/lessonAnswers.ts';
import { simulateLessonSegment } from '../../../session/lessons/lessonRun.ts';
import { fewestActionsToSolve } from '../../../session/lessons/practice.ts';
import { findRuledOutGoal, findTampering } from '../../../session/lessons/taskObstacles.ts';
import { Button } from '../../components/Button.tsx';
import { GlossaryText } from '../../components/GlossaryText.tsx';
import { GoalList } from '../../components/GoalList.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { ContinueButton, ScrollableTextPane, AnswerFeedbackText } from '../../components/ScrollableTextPane.tsx';
import { useLessonWords, useWords } from '../../state/language.tsx';
import {
  updateLessonAttempt,
  revealPredictionOutcome,
  goToLessonStep,
  type LessonHelpLevel,
  saveLessonProgress,
  lessonAfter,
  lessonsByKind,
  goToNextLessonStep,
  navigateToLesson,
  playStepSolution,
  resetLessonStep,
  startLessonStep,
  useLessonAttempt,
  useLessonSummaryShown,
  useUnmetGoalOverlays,
  useLessonQuestionPhase,
  useCourseProgress,
  useResumeOutcomePlayback,
} from '../../state/lessons/lessonNavigation.ts';
import { navigateToBuiltInRun } from '../../state/builtInRuns.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { skipLessonAnswerPlayback } from '../../state/storyNavigation.ts';
import { showOverlayPage } from '../../state/mode.ts';
import { PredictionStepView } from './Prediction.tsx';
import { RevealAnswerStepView } from './Reveal.tsx';
import {
  type OpenLessonState,
  useDeselectOnAnswer,
  useHasChangedRun,
  useHasStepPlayed,
  useIsTaskInProgress,
  usePredictedLogOverlay,
  useTaskGoals,
  useTaskSolution,
} from './useLesson.ts';
import { navigateAfter } from '../../state/navigation.ts';
import { shortcutKey } from '../../state/keyboard.ts';
import styles from './LessonPanel.module.css';
import body from './StepBody.module.css';

/**
 * Renders the navigation buttons (back, skip and continue), which keep their positions from step to step. During a task, a
 * restart takes the place of *Back*, because a phone has no room for both.
 */
function LessonFoot({ view }: { view: OpenLessonState }) {
  const page = usePage();
  const words = useLessonWords();
  const { lesson, at, step } = view;
  const { answer, showsFollowUp } = useLessonAttempt(lesson.id, at);
  const done = useDone(view);
  const inProgress = useIsTaskInProgress(step);
  const phase = useLessonQuestionPhase(lesson.id, at);
  const asks = step.kind === 'predict' && phase === 'asks';
  const plays = phase === 'plays';
  const sawAhead = step.kind === 'reveal' && step.saw.length > 0 && !showsFollowUp;
  const open = asks ? answer === null : !plays && !sawAhead && !done;
  const last = at + 1 === lesson.steps.length && !sawAhead;
  const restart = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    // This button is about to be removed. Focusing the heading also scrolls back to the task.
    currentTarget.closest('section')?.querySelector<HTMLElement>('[data-heading]')?.focus();
    void resetLessonStep(page, lesson, at);
  };
  const back = ({ detail }: MouseEvent): void => {
    if (showsFollowUp) updateLessonAttempt(lesson.id, at, { showsFollowUp: false });
    // The second click of a double click on a task's restart button lands here.
    else if (step.kind !== 'do' || detail < 2) void goToLessonStep(page, lesson, at - 1);
  };
  const proceed = (): void => {
    if (asks) void revealPredictionOutcome(page, lesson, at);
    else if (sawAhead) updateLessonAttempt(lesson.id, at, { showsFollowUp: true });
    else void goToNextLessonStep(page, lesson, at, true);
  };
  return (
    <>
      {inProgress && <Button onClick={restart}>{words.resetShort}</Button>}
      {!inProgress && at > 0 && <Button onClick={back}>{words.back}</Button>}
      {(asks || open) && (
        <Button look="quiet" onClick={() => void goToNextLessonStep(page, lesson, at, false)}>
          {words.skip}
        </Button>
      )}
      <ContinueButton
        ready={plays || (asks && !open)}
        disabledReason={open ? words.whyNotYet[asks ? 'answer' : showsFollowUp ? 'saw' : 'goal'] : null}
        onClick={({ detail }) => {
          if (!plays) proceed();
          // Ignore the second click of a double click, which would skip the playback that the first one started.
          else if (detail < 2) page.seekEnd();
        }}
      >
        {plays ? words.toTheEnd : asks ? words.findOut : last ? words.finish : words.next}
      </ContinueButton>
    </>
  );
}

/** Returns whether the step's task has been completed, now or earlier: the right observation chosen, or the goal reached. */
function useDone({ lesson, at, step }: OpenLessonState): boolean {
  const { followUpTries } = useLessonAttempt(lesson.id, at);
  const before = useCourseProgress()[lesson.id]?.done.includes(at) === true;
  const reached = useTaskSolution(step) !== null;
  const seen = useMemo(
    () => (step.kind === 'reveal' ? correctOptionIndexes(step.saw, simulateLessonSegment(step.run, step.at, step.until))[0] : undefined),
    [step],
  );
  if (before || reached) return true;
  if (step.kind === 'reveal') return step.saw.length === 0 || (seen !== undefined && followUpTries.includes(seen));
  return step.kind !== 'do';
}

/** Renders the summary at the end of a lesson: the starting situation, the result and the rule. */
function LessonSummary({ lesson: { id, card } }: { lesson: CourseLesson }) {
  const page = usePage();
  const all = useWords();
  const words = useLessonWords().card;
  const { ask } = card;
  return (
    <>
      <h2 className={body.question} data-heading tabIndex={-1}>
        {card.title}
      </h2>
      <dl className={styles.card}>
        <dt>{words.start}</dt>
        <dd>{card.start}</dd>
        <dt>{words.end}</dt>
        <dd>{card.end}</dd>
        <dt>{words.rule}</dt>
        <dd>
          <GlossaryText text={card.rule} /> <PaperSectionTag sections={card.cites} />
        </dd>
      </dl>
      {ask !== null && (
        <section className={`${styles.without} ${styles.ask}`}>
          <p>{ask.text}</p>
          <Button
            onClick={() =>
              void navigateAfter(page, import('../../state/experiments/experimentStore.ts'), ({ openExperimentFromLesson }) =>
                openExperimentFromLesson(ask),
              )
            }
          >
            {all.app.over.numbers}
          </Button>
        </section>
      )}
      {card.without.length > 0 && (
        <section className={styles.without}>
          <h3>{words.without}</h3>
          {card.without.map(({ text, bug }) => (
            <button key={bug} type="button" className={styles.link} onClick={() => void navigateToBuiltInRun(page, all, { bug })}>
              <span>{text}</span>
            </button>
          ))}
        </section>
      )}
      {id === lessonsByKind.lesson.at(-1)?.id && <AfterLastLesson />}
    </>
  );
}

/** Points to what follows the lessons: the challenges, and Write Raft. */
function AfterLastLesson() {
  const page = usePage();
  const words = useLessonWords().afterLast;
  return (
    <section className={styles.without}>
      <h3>{words.title}</h3>
      <button type="button" className={styles.link} onClick={() => void navigateToLesson(page, lessonsByKind.challenge[0]?.id ?? '')}>
        <span>{words.challenges}</span>
      </button>
      <button type="button" className={styles.link} onClick={() => showOverlayPage('write')}>
        <span>{words.write}</span>
      </button>
    </section>
  );
}

/** Renders the summary's buttons: back into the lesson, to the course page, or on to the next lesson. */
function CardFoot({ lesson }: { lesson: CourseLesson }) {
  const page = usePage();
  const words = useLessonWords();
  const next = lessonAfter(lesson.id);
  return (
    <>
      <Button onClick={() => void goToLessonStep(page, lesson, lesson.steps.length - 1)}>{words.back}</Button>
      {next !== null && (
        <Button look="quiet" onClick={() => showOverlayPage('course')}>
          {words.card.course}
        </Button>
      )}
      <ContinueButton
        onClick={() => (next === null ? showOverlayPage('course') : void navigateToLesson(page, next.id))}
        title={next?.question}
      >
        {next === null ? words.card.course : words.next}
      </ContinueButton>
    </>
  );
}

/** Renders a hands-on step: goals that are ticked as the user reaches them, the number of actions taken, and buttons for help. */
function PracticeStep({ view: { lesson, at }, step }: { view: OpenLessonState; step: TaskLessonStep }) {
  const page = usePage();
  const words = useLessonWords();
  const { help } = useLessonAttempt(lesson.id, at);
  const fewest = useMemo(() => fewestActionsToSolve(step), [step]);
  const wanted = useMemo(() => step.goals.map(({ when }) => when), [step]);
  const solution = useTaskSolution(step);
  const goals = useTaskGoals(step, solution);
  const done = solution !== null;
  const actions = useClusterState(
    ({ frame, story }) => solution?.actions ?? Math.max(0, frame.moment.commands - (story?.lesson?.begins.commands ?? 0)),
  );
  const inProgress = useIsTaskInProgress(step);
  // With a `done` condition, the earlier goals describe only one of the ways.
  const unmetGoal = goals.filter(({ reached }) => !reached).at(step.done === null ? 0 : -1)?.text ?? null;
  useUnmetGoalOverlays(wanted, done);
  const description = useId();
  const solvedByUser = done && !help.includes('solve');
  useEffect(() => {
    if (solvedByUser) saveLessonProgress(lesson.id, { done: at, actions });
  }, [solvedByUser, lesson, at, actions]);
  const result = help.includes('solve') ? words.solved : words.done(actions, fewest);
  const progress = [
    ...goals.filter(({ reached }) => reached).map(({ text }) => words.goalMet(text)),
    done ? result : `${words.actions(actions)}.`,
  ].join(' ');
  const ask = (kind: LessonHelpLevel): void => {
    if (kind === 'solve') void playStepSolution(page, lesson, at);
    else updateLessonAttempt(lesson.id, at, { help: [...help.filter((each) => each !== kind), kind] });
    if (kind === 'show' && step.show.look !== null) page.first.select(storyPointerToSelection(step.show.look));
  };
  return (
    <>
      <div>
        <h2 className={body.question} data-heading tabIndex={-1} aria-describedby={step.words === '' ? undefined : description}>
          {step.title}
        </h2>
        {step.words !== '' && (
          <p id={description} className={body.words}>
            <GlossaryText text={step.words} />
          </p>
        )}
      </div>
      <GoalList label={words.goals} of={words.of} was={words.was} goals={goals} />
      <p className={styles.counts} data-testid="task-progress">
        {done ? (
          <strong>{result}</strong>
        ) : (
          <>
            <span>{words.actions(actions)}</span> <span>{words.fewest(fewest)}</span>
          </>
        )}
      </p>
      <LiveAnnouncement text={progress} initialText={progress} minIntervalMs={0} onlyNewSentences />
      {inProgress && <TaskAdvice step={step} unmetGoal={unmetGoal} hasActed={actions > 0} />}
      {!done && (
        <div className={styles.help}>
          {(['hint', 'show', 'solve'] as const).map((kind) => (
            <Button key={kind} onClick={() => ask(kind)}>
              {words.help[kind]}
            </Button>
          ))}
        </div>
      )}
      {!done && help.includes('hint') && <AnswerFeedbackText className={body.words}>{step.hint}</AnswerFeedbackText>}
      {!done && help.includes('show') && <AnswerFeedbackText className={body.words}>{step.show.text}</AnswerFeedbackText>}
      {done && unmetGoal !== null && <AnswerFeedbackText className={body.words}>{words.otherWay}</AnswerFeedbackText>}
      {done && step.after !== null && <AnswerFeedbackText className={body.after}>{step.after}</AnswerFeedbackText>}
    </>
  );
}

/** Says why an unfinished task can no longer be solved or else, while the run is paused, how to go on. */
function TaskAdvice({ step, unmetGoal, hasActed }: { step: TaskLessonStep; unmetGoal: string | null; hasActed: boolean }) {
  const words = useLessonWords();
  const playing = usePageState((state) => state.playing);
  const obstacle = useClusterState((state) => {
    const context = buildLessonConditionContext(state);
    const tampering = findTampering(step, context);
    if (tampering !== null) return words.tampered[tampering];
    const goal = findRuledOutGoal(step, context);
    return goal === null ? null : words.ruledOut(goal, hasActed);
  });
  if (obstacle === null && playing) return null;
  return <AnswerFeedbackText className={body.words}>{obstacle ?? words.paused(unmetGoal)}</AnswerFeedbackText>;
}

/** Says what happened in a step that only plays, once its last event is on screen. */
function TextAfterPlayback({ step }: { step: PlaybackLessonStep }) {
  return useHasStepPlayed(step) && step.after !== null && <AnswerFeedbackText className={body.words}>{step.after}</AnswerFeedbackText>;
}

/** Renders a step's text and question according to its kind. */
function StepBody({ view }: { view: OpenLessonState }) {
  const words = useLessonWords();
  const description = useId();
  const { step } = view;
  switch (step.kind) {
    case 'predict':
      return <PredictionStepView view={view} step={step} />;
    case 'reveal':
      return <RevealAnswerStepView view={view} step={step} />;
    case 'do':
      return <PracticeStep view={view} step={step} />;
    case 'show':
    case 'play':
      return (
        <>
          <h2 className="spoken" data-heading tabIndex={-1} aria-describedby={description}>
            {words.kind[step.kind]}
          </h2>
          <p id={description} className={body.words}>
            <GlossaryText text={step.words} />
          </p>
          {step.kind === 'show' && <TextAfterPlayback step={step} />}
        </>
      );
  }
}

/** Takes the place of a step whose text no longer describes the run, and leads back to it. */
function ChangedRunNotice({ view: { lesson, at } }: { view: OpenLessonState }) {
  const page = usePage();
  const words = useLessonWords().changed;
  return (
    <ScrollableTextPane
      page="changed"
      focused
      footer={
        <ContinueButton ready onClick={() => void startLessonStep(page, lesson, at)}>
          {words.back}
        </ContinueButton>
      }
    >
      <h2 className={body.question} data-heading tabIndex={-1}>
        {words.title}
      </h2>
      <p className={body.words}>{words.text}</p>
    </ScrollableTextPane>
  );
}

/** Renders the text and buttons of the lesson's current step. */
export function LessonContent({ view }: { view: OpenLessonState }) {
  const page = usePage();
  const { lesson, at } = view;
  const card = useLessonSummaryShown(lesson.id);
  const phase = useLessonQuestionPhase(lesson.id, at);
  const hasChangedRun = useHasChangedRun(view.step);
  usePredictedLogOverlay(view);
  useDeselectOnAnswer();
  useResumeOutcomePlayback(lesson.id, at);
  const { showsFollowUp } = useLessonAttempt(lesson.id, at);
  const words = useLessonWords();
  return (
    <div className={styles.panel} onKeyDown={onKey}>
      <p className="spoken">{`${lesson.name}. ${words.step(at + 1, lesson.steps.length)}`}</p>
      {hasChangedRun && !card ? (
        <ChangedRunNotice view={view} />
      ) : (
        <ScrollableTextPane
          page={[lesson.id, at, card, phase, showsFollowUp].join()}
          focused
          footer={card ? <CardFoot lesson={lesson} /> : <LessonFoot view={view} />}
          onClick={() => skipLessonAnswerPlayback(page)}
        >
          {card ? <LessonSummary lesson={lesson} /> : <StepBody key={`${lesson.id} ${at}`} view={view} />}
        </ScrollableTextPane>
      )}
    </div>
  );
}

/**
 * Handles the panel's keys: letters and digits choose an answer, Enter continues, and Esc returns the focus to the page. All
 * other keys reach the page.
 */
function onKey(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget } = event;
  const key = shortcutKey(event);
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof HTMLElement)) return;
  const isRadio = target instanceof HTMLInputElement && target.type === 'radio';
  const types = target instanceof HTMLInputElement && !isRadio;
  const options = types ? [] : [...currentTarget.querySelectorAll<HTMLElement>('[data-option]')];
  const option = options[/^[a-e]$/i.test(key) ? key.toLowerCase().charCodeAt(0) - 97 : Number(key) - 1];
  if (isRadio && (key.startsWith('Arrow') || key === ' ')) {
    // Let the browser move between the radio buttons and select one.
    event.stopPropagation();
    return;
  }
  // Enter presses a button, unless it is the answer that has already been given.
  const takesEnter = target instanceof HTMLButtonElement && !target.matches('[data-option][aria-pressed=true]');
  if (key === 'Escape') target.blur();
  else if (option !== undefined) {
    option.click();
    option.focus();
  } else if (key === 'Enter' && !takesEnter) currentTarget.querySelector<HTMLElement>('[data-primary]')?.click();
  else return;
  event.stopPropagation();
  event.preventDefault();
}
