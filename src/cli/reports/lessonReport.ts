/** Formats a lesson for its author: the events of each step with their times, the right answers, and the goals. */
import { describeEvent } from '../../i18n/en/events/describeEvent.ts';
import { plainText } from '../../i18n/text.ts';
import type {
  TaskLessonStep,
  Lesson,
  LessonStep,
  MultipleChoiceOption,
  PredictionLessonStep,
  RevealAnswerLessonStep,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { LessonConditionContext } from '../../session/lessons/conditions.ts';
import { correctAnswerOf, findRulesBehindAnswer, feedbackForAnswer, correctOptionIndexes } from '../../session/lessons/lessonAnswers.ts';
import { simulateLessonActions, simulateLessonSegment } from '../../session/lessons/lessonRun.ts';
import { fewestActionsToSolve, goalStatus, isPracticeStepDone } from '../../session/lessons/practice.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { classifyEventSignificance } from '../../trace/eventSignificance.ts';

/** Right answers and reached goals are marked with ✓ on a terminal. In a pipe the mark is x, which scripts may rely on. */
export function formatLessonLines({ number, name, steps }: Lesson, isInteractive = false): string[] {
  const mark = isInteractive ? '✓' : 'x';
  return [`${number} ${name}`, ...steps.flatMap((step, i) => ['', `${i + 1} ${step.kind}, ${whenOf(step)}`, ...linesOf(step, mark)])];
}

function whenOf(step: LessonStep): string {
  return 'until' in step ? `${step.at} to ${step.until} ms` : `at ${step.at} ms`;
}

function linesOf(step: LessonStep, mark: string): string[] {
  switch (step.kind) {
    case 'show':
      return [
        ...eventsOf(simulateLessonSegment(step.run, step.at, step.until)),
        ...nodesOf(simulateLessonSegment(step.run, step.at, step.until)),
      ];
    case 'predict':
      return prediction(step, mark);
    case 'reveal':
      return reveal(step, mark);
    case 'do':
      return practice(step, mark);
    case 'play':
      return nodesOf(simulateLessonSegment(step.run, step.at, step.at));
  }
}

function prediction(step: PredictionLessonStep, mark: string): string[] {
  const seen = simulateLessonSegment(step.run, step.at, step.until);
  const answer = correctAnswerOf(step);
  const options = step.asks.by === 'choice' ? formatOptions(step.asks.options, seen, mark) : [`  answer: ${JSON.stringify(answer)}`];
  return [...eventsOf(seen), ...nodesOf(seen), `  ${step.question}`, ...options, `  hears: ${feedbackForAnswer(step, answer, answer)}`];
}

function reveal(step: RevealAnswerLessonStep, mark: string): string[] {
  const rules = findRulesBehindAnswer(step).map(
    ({ event, left, sign, right, names, so }) => `  event ${event}: ${left} ${sign} ${right} (${names}) ${so}`,
  );
  return [...rules, ...formatOptions(step.saw, simulateLessonSegment(step.run, step.at, step.until), mark)];
}

function practice(step: TaskLessonStep, mark: string): string[] {
  const formatAttempt = (what: string, steps: TaskLessonStep['solve']): string[] => {
    const seen = simulateLessonActions(step.run, step.at, steps);
    const goals = step.goals.map((goal) => goalStatus(goal, seen));
    return [
      `  ${what}, ${seen.time} ms: ${isPracticeStepDone(step, seen) ? 'done' : 'not done'}`,
      ...eventsOf(seen),
      ...goals.map(
        ({ reached, text, figures }) =>
          `  ${reached ? mark : ' '} ${text}${figures === null ? '' : `, ${figures.left} ${figures.sign} ${figures.right}`}`,
      ),
    ];
  };
  return [
    `  fewest known: ${fewestActionsToSolve(step)}`,
    ...formatAttempt('before', []),
    ...formatAttempt('solve', step.solve),
    ...step.ways.flatMap((steps, i) => formatAttempt(`way ${i + 1}`, steps)),
    ...step.misses.flatMap((steps, i) => formatAttempt(`miss ${i + 1}`, steps)),
  ];
}

function formatOptions(options: readonly MultipleChoiceOption[], seen: LessonConditionContext, mark: string): string[] {
  const right = correctOptionIndexes(options, seen);
  return options.map(({ text }, i) => `  ${right.includes(i) ? mark : ' '} ${text}`);
}

function eventsOf({ events }: { readonly events: readonly TraceEvent[] }): string[] {
  return events
    .filter((event) => classifyEventSignificance(event) === 'decision')
    .map((event) => {
      const notes = event.notes.length === 0 ? '' : ` [${event.notes.map(({ what }) => what).join(' ')}]`;
      return `  ${event.time.toFixed(1).padStart(8)}  ${plainText(describeEvent(event))}${notes}`;
    });
}

function nodesOf({ nodes }: Pick<LessonConditionContext, 'nodes'>): string[] {
  return nodes.map(
    ({ id, status, role, currentTerm, entries, commitIndex }) =>
      `  ${id} ${status === 'up' ? role : status}, term ${currentTerm}, log ${entries.map(({ term }) => term).join(' ') || 'empty'}, committed ${commitIndex}`,
  );
}
