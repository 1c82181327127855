// Provides hooks for the open lesson: its current step, and the Raft log that the user draws to answer a question.

import { useEffect, useLayoutEffect, useMemo } from 'react';
import type { CourseLesson } from '../../../scenarios/course.ts';
import type { LessonStep, TaskLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import { simulateLessonSegment } from '../../../session/lessons/lessonRun.ts';
import { type GoalStatus, goalStatus } from '../../../session/lessons/practice.ts';
import { findTaskSolution, type TaskSolution } from '../../../session/lessons/taskSolution.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { findLesson, updateLessonAttempt, useLessonAttempt, useLessonQuestionPhase } from '../../state/lessons/lessonNavigation.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { setPredictedLog } from '../../state/highlights.ts';

/** The open lesson and its current step. */
export interface OpenLessonState {
  readonly lesson: CourseLesson;
  /** The index of the current step, from 0. */
  readonly at: number;
  readonly step: LessonStep;
}

/** Returns the lesson that the current run belongs to, or null if there is none. */
export function useLesson(): OpenLessonState | null {
  const id = useClusterState(({ story }) => story?.lesson?.id ?? null);
  const at = useClusterState(({ story }) => story?.lesson?.step ?? 0);
  const lesson = id === null ? null : findLesson(id);
  const step = lesson?.steps[at];
  return lesson === null || step === undefined ? null : { lesson, at, step };
}

/**
 * Shows the log that the student draws as an answer in a lesson in the Logs panel, under the node's real log. It stays there
 * after the correct answer is revealed, for comparison.
 */
export function usePredictedLogOverlay({ lesson, at, step }: OpenLessonState): void {
  const question = step.kind === 'reveal' ? at - 1 : at;
  const asked = lesson.steps[question];
  const node = asked?.kind === 'predict' && asked.asks.by === 'drawing' ? asked.asks.node : null;
  const { answer } = useLessonAttempt(lesson.id, question);
  const open = useLessonQuestionPhase(lesson.id, at) === 'asks';
  useEffect(() => {
    if (node === null || (!open && answer === null)) return;
    setPredictedLog({ node, terms: answer !== null && 'numbers' in answer ? answer.numbers : [], open });
    return () => setPredictedLog(null);
  }, [node, answer, open]);
}

/** Returns whether `step` is one that only plays, and its last event is on screen. */
export function useHasStepPlayed(step: LessonStep | null): boolean {
  const lastEvent = useMemo(() => (step?.kind === 'show' ? simulateLessonSegment(step.run, step.at, step.until).to : Infinity), [step]);
  return useClusterState(({ frame }) => frame.eventCount >= lastEvent);
}

/** Returns whether the user has changed the run that `step` describes. A task describes only the part before its start. */
export function useHasChangedRun(step: LessonStep): boolean {
  const beforeTask = useMemo(() => (step.kind === 'do' ? simulateLessonSegment(step.run, 0, step.at).events : []), [step]);
  return useClusterState(({ story, frame, events }) => {
    if (story === null || step.kind === 'play') return false;
    if (step.kind === 'do') return frame.branch !== 0 && beforeTask.some((original) => isReplaced(original, eventAt(events, original.id)));
    // A command at the step's end starts no branch, because there are no later events to keep.
    return !isRunFollowingStory(story, frame) || events.some(({ id, kind }) => id > story.end.event && kind === 'command');
  });
}

function isReplaced({ time, node, command }: TraceEvent, now: TraceEvent | null): boolean {
  return now !== null && (now.time !== time || now.node !== node || now.command?.type !== command?.type);
}

/** Returns the solution of the open task if playback has reached one, or null. Records it in the student's attempt. */
export function useTaskSolution(step: LessonStep | null): TaskSolution | null {
  const view = useLesson();
  const [lesson, at] = [view?.lesson.id ?? '', view?.at ?? 0];
  const known = useLessonAttempt(lesson, at).solution;
  // Select as JSON, so that frames with the same solution cause no re-render.
  const json = useClusterState((state) => JSON.stringify(step?.kind === 'do' ? findTaskSolution(step, state, known) : null));
  const solution = useMemo(() => JSON.parse(json) as TaskSolution | null, [json]);
  useLayoutEffect(() => {
    if (solution !== null) updateLessonAttempt(lesson, at, { solution });
  }, [solution, lesson, at]);
  return solution;
}

/** Returns the checklist of the open task. The goals that `solution` met stay ticked. */
export function useTaskGoals(step: TaskLessonStep, solution: TaskSolution | null): GoalStatus[] {
  // Select as JSON, so that frames with unchanged goals cause no re-render.
  const goals = JSON.parse(
    useClusterState((state) => JSON.stringify(step.goals.map((goal) => goalStatus(goal, buildLessonConditionContext(state))))),
  ) as GoalStatus[];
  return goals.map((goal, i) => (!goal.reached && solution?.goals.includes(i) === true ? { ...goal, reached: true, figures: null } : goal));
}

/** Returns whether `step` is an unsolved task in which the user has acted or let time run. */
export function useIsTaskInProgress(step: LessonStep): boolean {
  const isSolved = useTaskSolution(step) !== null;
  return useClusterState(({ story, frame }) => {
    if (isSolved || step.kind !== 'do' || story?.lesson === undefined) return false;
    return frame.eventCount > story.lesson.begins.event || frame.time > step.at;
  });
}

/** Clears the selection when a question's answer appears. The inspector is withheld until then, and would open over the answer. */
export function useDeselectOnAnswer(): void {
  const cluster = useCluster();
  useEffect(
    () =>
      cluster.store.subscribe(({ story }, before) => {
        if (story?.lesson?.told === true && before.story?.lesson?.told !== true) cluster.select(null);
      }),
    [cluster],
  );
}
