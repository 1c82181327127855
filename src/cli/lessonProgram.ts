/** The command line of lessons, without the process around it. */
import { ScenarioDefect } from '../scenarios/decode/reader.ts';
import { parseJson } from '../scenarios/decode/json.ts';
import type { DoStep, Lesson, LessonStep, Option, PredictStep, RevealStep } from '../scenarios/lesson/lessonDocument.ts';
import { type NamedLesson, readLesson } from '../scenarios/lesson/readLesson.ts';
import type { SeenMoment } from '../session/lessons/holds.ts';
import { answerOf, decidedRules, heardBy, rightOf } from '../session/lessons/lessonAnswers.ts';
import { acted, lessonSegment } from '../session/lessons/lessonRun.ts';
import { fewestActions, goalNow, isDone } from '../session/lessons/practice.ts';
import type { TraceEvent } from '../trace/event.ts';
import { interestOf } from '../trace/grain.ts';
import { happened } from '../i18n/en/happened/happened.ts';
import { plain } from '../i18n/text.ts';
import { readFileOrName } from './fileOrName.ts';
import type { Terminal } from './scenarioProgram.ts';
import { callOf, Misuse } from './terminal.ts';

const USAGE = `usage: ${callOf('lesson')} FILE | NAME

  FILE  a lesson document; - reads standard input
  NAME  a lesson or challenge that comes with the package, as after #lesson= in its address: first-election`;

/** Prints the lesson; gives the exit code. */
export async function lessonProgram([name]: readonly string[], { print, complain }: Pick<Terminal, 'print' | 'complain'>): Promise<number> {
  try {
    if (name === undefined || name.startsWith('--')) throw new Misuse(USAGE);
    const source = await readFileOrName(name, 'lesson', bundledLessons);
    print(`${lessonLines(typeof source === 'string' ? readLesson(parseJson(source)) : source).join('\n')}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof ScenarioDefect || error instanceof Misuse)) throw error;
    complain(error.message);
    return 2;
  }
}

async function bundledLessons(): Promise<NamedLesson[]> {
  const { course, challenges, findTheBug } = await import('../scenarios/course.ts');
  return [...course, ...challenges, ...findTheBug];
}

// A lesson as its writer wants to see it: events with their times, answers, goals.

export function lessonLines({ number, name, steps }: Lesson): string[] {
  return [`${number} ${name}`, ...steps.flatMap((step, i) => ['', `${i + 1} ${step.kind}, ${whenOf(step)}`, ...linesOf(step)])];
}

function whenOf(step: LessonStep): string {
  return 'until' in step ? `${step.at} to ${step.until} ms` : `at ${step.at} ms`;
}

function linesOf(step: LessonStep): string[] {
  switch (step.kind) {
    case 'show':
      return [...eventsOf(lessonSegment(step.run, step.at, step.until)), ...nodesOf(lessonSegment(step.run, step.at, step.until))];
    case 'predict':
      return prediction(step);
    case 'reveal':
      return reveal(step);
    case 'do':
      return practice(step);
    case 'play':
      return nodesOf(lessonSegment(step.run, step.at, step.at));
  }
}

function prediction(step: PredictStep): string[] {
  const seen = lessonSegment(step.run, step.at, step.until);
  const answer = answerOf(step);
  const options = step.asks.by === 'choice' ? marked(step.asks.options, seen) : [`  answer: ${JSON.stringify(answer)}`];
  return [...eventsOf(seen), ...nodesOf(seen), `  ${step.question}`, ...options, `  hears: ${heardBy(step, answer, answer)}`];
}

function reveal(step: RevealStep): string[] {
  const rules = decidedRules(step).map(
    ({ event, left, sign, right, names, so }) => `  event ${event}: ${left} ${sign} ${right} (${names}) ${so}`,
  );
  return [...rules, ...marked(step.saw, lessonSegment(step.run, step.at, step.until))];
}

function practice(step: DoStep): string[] {
  const tried = (what: string, steps: DoStep['solve']): string[] => {
    const seen = acted(step.run, step.at, steps);
    const goals = step.goals.map((goal) => goalNow(goal, seen));
    return [
      `  ${what}, ${seen.time} ms: ${isDone(step, seen) ? 'done' : 'not done'}`,
      ...eventsOf(seen),
      ...goals.map(
        ({ reached, text, figures }) =>
          `  ${reached ? 'x' : ' '} ${text}${figures === null ? '' : `, ${figures.left} ${figures.sign} ${figures.right}`}`,
      ),
    ];
  };
  return [
    `  fewest known: ${fewestActions(step)}`,
    ...tried('before', []),
    ...tried('solve', step.solve),
    ...step.ways.flatMap((steps, i) => tried(`way ${i + 1}`, steps)),
    ...step.misses.flatMap((steps, i) => tried(`miss ${i + 1}`, steps)),
  ];
}

function marked(options: readonly Option[], seen: SeenMoment): string[] {
  const right = rightOf(options, seen);
  return options.map(({ text }, i) => `  ${right.includes(i) ? 'x' : ' '} ${text}`);
}

function eventsOf({ events }: { readonly events: readonly TraceEvent[] }): string[] {
  return events
    .filter((event) => interestOf(event) === 'decision')
    .map((event) => `  ${event.time.toFixed(1).padStart(8)}  ${plain(happened(event))} [${event.notes.map(({ what }) => what).join(' ')}]`);
}

function nodesOf({ nodes }: Pick<SeenMoment, 'nodes'>): string[] {
  return nodes.map(
    ({ id, status, role, currentTerm, entries, commitIndex }) =>
      `  ${id} ${status === 'up' ? role : status}, term ${currentTerm}, log ${entries.map(({ term }) => term).join(' ') || 'empty'}, committed ${commitIndex}`,
  );
}
