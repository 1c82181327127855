// The lesson on show, and the log that is drawn in answer to it.

import { useEffect } from 'react';
import type { CourseLesson } from '../../../scenarios/course.ts';
import type { LessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { lessonOf, useAttempt, usePhase } from '../../state/lessons/walk.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { showDrawnLog } from '../../state/pointing.ts';

export interface LessonView {
  readonly lesson: CourseLesson;
  /** The step on show, from 0. */
  readonly at: number;
  readonly step: LessonStep;
}

/** The lesson whose run is on show; null: it is no lesson's. */
export function useLesson(): LessonView | null {
  const id = useClusterState(({ story }) => story?.lesson?.id ?? null);
  const at = useClusterState(({ story }) => story?.lesson?.step ?? 0);
  const lesson = id === null ? null : lessonOf(id);
  const step = lesson?.steps[at];
  return lesson === null || step === undefined ? null : { lesson, at, step };
}

/** What is drawn here stands in the logs too, under the node's own; beside the answer, to be compared. */
export function useDrawing({ lesson, at, step }: LessonView): void {
  const question = step.kind === 'reveal' ? at - 1 : at;
  const asked = lesson.steps[question];
  const node = asked?.kind === 'predict' && asked.asks.by === 'drawing' ? asked.asks.node : null;
  const { answer } = useAttempt(lesson.id, question);
  const open = usePhase(lesson.id, at) === 'asks';
  useEffect(() => {
    if (node === null || (!open && answer === null)) return;
    showDrawnLog({ node, terms: answer !== null && 'numbers' in answer ? answer.numbers : [], open });
    return () => showDrawnLog(null);
  }, [node, answer, open]);
}
