/** Plays a lesson's step to find the mistakes of its author that reading the file can't show. */
import type {
  LessonStep,
  MultipleChoiceOption,
  PredictionLessonStep,
  RevealAnswerLessonStep,
  TaskLessonStep,
} from '../../scenarios/lesson/lessonDocument.ts';
import { conditionHolds } from '../../session/lessons/conditions.ts';
import { correctAnswerOf, correctOptionIndexes, feedbackForAnswer } from '../../session/lessons/lessonAnswers.ts';
import { simulateLessonActions, simulateLessonSegment } from '../../session/lessons/lessonRun.ts';
import { isPracticeStepDone } from '../../session/lessons/practice.ts';

/** Returns one sentence for each problem. */
export function findLessonStepProblems(step: LessonStep): string[] {
  if (step.kind === 'predict') return predictionProblems(step);
  if (step.kind === 'reveal') return step.saw.length === 0 ? [] : optionProblems(step.saw, step);
  return step.kind === 'do' ? taskProblems(step) : [];
}

function optionProblems(
  options: readonly MultipleChoiceOption[],
  { run, at, until }: PredictionLessonStep | RevealAnswerLessonStep,
): string[] {
  const { length } = correctOptionIndexes(options, simulateLessonSegment(run, at, until));
  return length === 1 ? [] : [`Exactly one "when" must hold at ${until} ms, but ${length === 0 ? 'none does' : `${length} do`}.`];
}

function predictionProblems(step: PredictionLessonStep): string[] {
  const { asks } = step;
  if (asks.by === 'choice') return optionProblems(asks.options, step);
  const answer = correctAnswerOf(step);
  const feedback = feedbackForAnswer(step, answer, answer);
  const isWrong = feedback === '' || ('slips' in asks && asks.slips.some(({ because }) => because === feedback));
  return isWrong ? ['The correct answer has no feedback of its own.'] : [];
}

function taskProblems(step: TaskLessonStep): string[] {
  const check = (name: string, steps: TaskLessonStep['solve'], shouldSolve: boolean): string[] => {
    const seen = simulateLessonActions(step.run, step.at, steps);
    const unmet = steps === step.solve ? step.goals.filter(({ when }) => !conditionHolds(when, seen)) : [];
    return [
      ...(seen.ineffectiveSteps === 0 ? [] : [`${name} has a step that fails or has no effect.`]),
      ...unmet.map(({ text }) => `${name} doesn’t reach the goal “${text}”.`),
      ...(isPracticeStepDone(step, seen) === shouldSolve ? [] : [`${name} ${shouldSolve ? 'doesn’t complete' : 'completes'} the task.`]),
    ];
  };
  return [
    ...check('Doing nothing', [], false),
    ...check('"solve"', step.solve, true),
    ...step.ways.flatMap((steps, i) => check(`Way ${i + 1}`, steps, true)),
    ...step.misses.flatMap((steps, i) => check(`Miss ${i + 1}`, steps, false)),
  ];
}
