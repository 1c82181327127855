// Provides hooks for the open lesson: its current step, and the Raft log that the user draws to answer a question.

import { useEffect, useMemo } from 'react';
import type { CourseLesson } from '../../../scenarios/course.ts';
import type { LessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import { simulateLessonSegment } from '../../../session/lessons/lessonRun.ts';
import { isPracticeStepDone } from '../../../session/lessons/practice.ts';
import { findLesson, useLessonAttempt, useLessonQuestionPhase } from '../../state/lessons/lessonNavigation.ts';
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

/** Returns whether `step` describes one particular run, unlike a task or free play, and the user has changed that run. */
export function useHasChangedRun(step: LessonStep): boolean {
  return useClusterState(({ story, frame, events }) => {
    if (story === null || step.kind === 'do' || step.kind === 'play') return false;
    // A command at the step's end starts no branch, because there are no later events to keep.
    return !isRunFollowingStory(story, frame) || events.some(({ id, kind }) => id > story.end.event && kind === 'command');
  });
}

/** Returns whether `step` is a task in which the user has acted or let time run, and whose goals aren't met. */
export function useIsTaskInProgress(step: LessonStep): boolean {
  return useClusterState((state) => {
    const { story, frame } = state;
    if (step.kind !== 'do' || story?.lesson === undefined) return false;
    const hasBegun = frame.eventCount > story.lesson.begins.event || frame.time > step.at;
    return hasBegun && !isPracticeStepDone(step, buildLessonConditionContext(state));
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
