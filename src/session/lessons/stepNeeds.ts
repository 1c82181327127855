/** What a lesson's step needs on the page beside stage and text. It follows from what the step says and from the ways that solve it. */
import type { DoStep, Lesson, LessonQuestion, LessonStep, SidePanel } from '../../scenarios/lesson/lesson.ts';
import type { CommandType } from '../../trace/command.ts';
import { acted, lessonSegment } from './lessonRun.ts';

export interface StepNeeds {
  /** What is open beside the stage; null: nothing. */
  readonly side: SidePanel | null;
  /** Each node's data, under the logs. */
  readonly data: boolean;
  /** The reader acts on nodes and messages, and lets time run. */
  readonly acts: boolean;
  /** The form that sends writes and reads. */
  readonly client: boolean;
  /** The tools for cuts, latency and members. */
  readonly tools: boolean;
}

const BY_CLIENT: readonly CommandType[] = ['propose', 'read', 'startClient', 'stopClient'];
const BY_TOOLS: readonly CommandType[] = ['partition', 'cut', 'heal', 'network', 'disk', 'addNode', 'change'];

export function stepNeeds({ steps }: Lesson, at: number): StepNeeds {
  const step = steps[at];
  if (step === undefined) throw new RangeError(`the lesson has no step ${at + 1}`);
  if (step.kind === 'play') return { side: step.panel, data: true, acts: true, client: true, tools: true };
  const given = step.kind === 'do' ? commandsThatSolve(step) : [];
  const client = given.some((type) => BY_CLIENT.includes(type));
  const scene = steps.filter((_, i) => sceneOf(steps, i) === sceneOf(steps, at));
  const text = scene.flatMap(textsOf).join(' ');
  const data = /\bdictionar|’s data\b|\b(its|their) data\b/i.test(text);
  const logs = (data || /\b(logs?|entry|entries)\b/i.test(text)) && scene.some(hasEntries);
  return {
    side: logs || client || step.panel !== 'logs' ? step.panel : null,
    data,
    acts: step.kind === 'do',
    client,
    tools: given.some((type) => BY_TOOLS.includes(type)),
  };
}

/** A question shares its picture with the step that leads up to it and the one that answers it, so that nothing moves between them. */
function sceneOf(steps: readonly LessonStep[], at: number): number {
  const [step, next] = [steps[at], steps[at + 1]];
  if (step?.kind === 'reveal') return at - 1;
  return step?.kind === 'show' && next?.kind === 'predict' && next.run === step.run ? at + 1 : at;
}

function commandsThatSolve({ run, at, solve }: DoStep): CommandType[] {
  const { commands, begun } = acted(run, at, solve);
  return commands.slice(begun).map(({ command }) => command.type);
}

/** Empty logs show nothing, whatever is said of them. */
function hasEntries(step: LessonStep): boolean {
  const { nodes } = lessonSegment(step.run, step.at, 'until' in step ? step.until : step.at);
  return nodes.some(({ entries, snapshotIndex }) => entries.length + snapshotIndex > 0);
}

/** What every reader of the step sees: not what one answer alone hears. */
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
