// Decides which parts of the UI a lesson's step needs besides the cluster diagram and the text, so that the others can stay hidden.

import type { TaskLessonStep, Lesson, LessonQuestion, LessonStep, LessonSidePanel } from '../../scenarios/lesson/lessonDocument.ts';
import type { CommandType } from '../../trace/command.ts';
import { simulateLessonActions, simulateLessonSegment } from './lessonRun.ts';

export interface LessonStepUiNeeds {
  /** The panel to open beside the diagram, if any. */
  readonly side: LessonSidePanel | null;
  /** True if a phone opens that panel too, in place of the diagram. */
  readonly isSideFirst?: boolean;
  /** Whether to show each node's key-value data under the logs. */
  readonly data: boolean;
  /** Whether the user can act on nodes and messages, and let time run. */
  readonly acts: boolean;
  /** Whether to show the form that sends writes and reads. */
  readonly client: boolean;
  /** Whether to show the tools for partitions, latency and membership. */
  readonly tools: boolean;
}

const CLIENT_COMMANDS: readonly CommandType[] = ['propose', 'read', 'startClient', 'stopClient'];
const TOOL_COMMANDS: readonly CommandType[] = ['partition', 'cut', 'heal', 'network', 'disk', 'addNode', 'change'];

/** Infers which UI elements the lesson step at index `at` needs, from keywords in its text and from the commands in its solution. */
export function lessonStepUiNeeds({ steps, logsFirst }: Lesson, at: number): LessonStepUiNeeds {
  const step = steps[at];
  if (step === undefined) throw new RangeError(`the lesson has no step ${at + 1}`);
  if (step.kind === 'play') return { side: step.panel, data: true, acts: true, client: true, tools: true };
  const given = step.kind === 'do' ? commandsThatSolve(step) : [];
  const client = given.some((type) => CLIENT_COMMANDS.includes(type));
  const scene = steps.filter((_, i) => stepGroupOf(steps, i) === stepGroupOf(steps, at));
  const text = scene.flatMap(textsOf).join(' ');
  const data = /\bdictionar|’s data\b|\b(its|their) data\b/i.test(text);
  const logs = (data || /\b(logs?|entry|entries)\b/i.test(text)) && scene.some(hasEntries);
  return {
    side: logs || client || step.panel !== 'logs' ? step.panel : null,
    ...(logsFirst === true && step.kind !== 'do' && { isSideFirst: true }),
    data,
    acts: step.kind === 'do',
    client,
    tools: given.some((type) => TOOL_COMMANDS.includes(type)),
  };
}

/**
 * Groups a question with the step that leads up to it and the step that reveals its answer, and returns the question's index for
 * all three. They share one layout, so that nothing moves between them.
 */
function stepGroupOf(steps: readonly LessonStep[], at: number): number {
  const [step, next] = [steps[at], steps[at + 1]];
  if (step?.kind === 'reveal') return at - 1;
  return step?.kind === 'show' && next?.kind === 'predict' && next.run === step.run ? at + 1 : at;
}

function commandsThatSolve({ run, at, solve }: TaskLessonStep): CommandType[] {
  const { commands, commandsBeforeStart } = simulateLessonActions(run, at, solve);
  return commands.slice(commandsBeforeStart).map(({ command }) => command.type);
}

/** Returns whether any node has log entries in this step. The logs are not worth showing while they are all empty. */
function hasEntries(step: LessonStep): boolean {
  const { nodes } = simulateLessonSegment(step.run, step.at, 'until' in step ? step.until : step.at);
  return nodes.some(({ entries, snapshotIndex }) => entries.length + snapshotIndex > 0);
}

/** Returns the step's texts that every user sees, without the feedback for particular answers. */
function textsOf(step: LessonStep): string[] {
  switch (step.kind) {
    case 'predict':
      return [step.words, step.question, ...answersOf(step.asks)];
    case 'reveal':
      return [step.words, step.title, ...step.rules.flatMap(({ names, so }) => [names, so]), ...step.saw.map(({ text }) => text)];
    case 'do':
      return [step.words, step.title, step.hint, ...step.goals.map(({ text }) => text)];
    case 'show':
    case 'play':
      return [step.words];
  }
}

function answersOf(asks: LessonQuestion): string[] {
  if (asks.by === 'choice') return asks.options.map(({ text }) => text);
  if (asks.by === 'numbers') return asks.numbers.map(({ label }) => label);
  return asks.by === 'drawing' ? ['log'] : [];
}
