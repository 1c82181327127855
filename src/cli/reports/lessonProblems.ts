/** Plays a lesson's step to find the mistakes of its author that reading the file can't show. */
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { formatScenarioStepProblem } from '../../i18n/en/scenarioReport.ts';
import type {
  LessonStep,
  MultipleChoiceOption,
  PredictionLessonStep,
  RevealAnswerLessonStep,
  TaskLessonStep,
} from '../../scenarios/lesson/lessonDocument.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { conditionHolds, findMatchingNodes } from '../../session/lessons/conditions.ts';
import { correctAnswerOf, correctOptionIndexes, feedbackForAnswer } from '../../session/lessons/lessonAnswers.ts';
import { simulateLessonActions, simulateLessonSegment } from '../../session/lessons/lessonRun.ts';
import { isPracticeStepDone } from '../../session/lessons/practice.ts';

/** Returns a sentence for each step of the lesson's runs that fails or has nothing to do. */
export function findLessonRunProblems(steps: readonly LessonStep[]): string[] {
  return [...new Set(steps.map(({ run }) => run))].flatMap((run) => {
    const { reports } = runScenario(run, createSameThreadSimulation(run.setup), englishScenarioReasonFormatter);
    const place = `The run of step ${steps.findIndex((step) => step.run === run) + 1}`;
    return reports
      .flatMap((report) => formatScenarioStepProblem(report, run.steps.length))
      .map((line) => `${place}: ${line.replace(/^note: /, '')}`);
  });
}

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
  const matching = asks.by === 'node' ? findMatchingNodes(asks.facts, simulateLessonSegment(step.run, step.at, step.until)) : [];
  if (matching.length > 1)
    return [`At most one node may match "node" at ${step.until} ms, but ${matching.length} do: ${matching.join(', ')}.`];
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
  const isTooLate = step.tooLate !== null && conditionHolds(step.tooLate, simulateLessonActions(step.run, step.at, []));
  return [
    ...(isTooLate ? ['"tooLate" already holds when the task begins.'] : []),
    ...check('Doing nothing', [], false),
    ...check('"solve"', step.solve, true),
    ...step.ways.flatMap((steps, i) => check(`Way ${i + 1}`, steps, true)),
    ...step.misses.flatMap((steps, i) => check(`Miss ${i + 1}`, steps, false)),
  ];
}
