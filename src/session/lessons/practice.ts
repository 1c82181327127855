// What a step needs on the page: its parts, its goals, and the picture of what they still want.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ScenarioStep } from '../../scenarios/decodedScenario.ts';
import type {
  ConditionClause,
  DoStep,
  ExpectedValue,
  Goal,
  Lesson,
  LessonCondition,
  LessonQuestion,
  LessonStep,
  SidePanel,
  Sign,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { CommandType } from '../../trace/command.ts';
import { fits, holds, read, type SeenMoment, sightOf } from './holds.ts';
import { acted, lessonSegment } from './lessonRun.ts';

// Goals that are reached by hand.

export interface GoalNow {
  readonly text: string;
  readonly reached: boolean;
  /** What it compares, with the numbers of this moment; null: nothing. */
  readonly figures: { readonly left: number; readonly sign: Sign | 'of'; readonly right: number } | null;
}

export function goalNow({ text, when, figures }: Goal, seen: SeenMoment): GoalNow {
  const [left, right] = figures?.of.map((each) => read(each, seen)) ?? [];
  const compared = figures !== null && left !== undefined && right !== undefined;
  return {
    text,
    reached: holds(when, seen),
    figures: compared ? { left, sign: figures.as === 'counts' ? 'of' : signOf(left, right), right } : null,
  };
}

export function isDone({ goals, done }: DoStep, seen: SeenMoment): boolean {
  return done === null ? goals.every(({ when }) => holds(when, seen)) : holds(done, seen);
}

/** The fewest actions that are known to do it. */
export function fewestActions({ solve, ways }: DoStep): number {
  return Math.min(...[solve, ...ways].map(actionsIn));
}

function actionsIn(steps: readonly ScenarioStep[]): number {
  return steps.filter(({ kind }) => kind !== 'run').length;
}

function signOf(left: number, right: number): Sign {
  if (left === right) return '=';
  return left < right ? '<' : '>';
}

// What a goal wants and isn't so yet, as far as there is a picture of it: drawn where it would be.

export type GoalGhost =
  | { readonly is: 'leader' | 'down'; readonly node: NodeId }
  /** Null: of whichever term. */
  | { readonly is: 'entry'; readonly node: NodeId; readonly index: LogIndex; readonly term: Term | null }
  /** All up to here is committed. */
  | { readonly is: 'committed'; readonly index: LogIndex };

/** More goals at once would hide the cluster that they are about. */
const GOALS_MOST = 2;

/** Of the first goals that aren't reached and have a picture. */
export function ghostsOf(goals: readonly LessonCondition[], seen: SeenMoment): readonly GoalGhost[] {
  const drawn = new Map<string, GoalGhost>();
  let count = 0;
  for (const goal of goals) {
    const fresh = ghostsOfGoal(goal, seen).filter((ghost) => !drawn.has(JSON.stringify(ghost)));
    if (fresh.length === 0) continue;
    for (const ghost of fresh) drawn.set(JSON.stringify(ghost), ghost);
    count += 1;
    if (count === GOALS_MOST) break;
  }
  return [...drawn.values()];
}

/** None of a goal that is reached, and none of what may be reached in several ways: a picture would choose one. */
function ghostsOfGoal(goal: LessonCondition, seen: SeenMoment): readonly GoalGhost[] {
  // What is asked of a node can be looked up only where there is one.
  if (goal.some((clause) => clause.is === 'node' && seen.nodes.every(({ id }) => id !== clause.node))) return [];
  return holds(goal, seen) ? [] : goal.flatMap((clause) => ghostsOfClause(clause, seen));
}

function ghostsOfClause(clause: ConditionClause, seen: SeenMoment): readonly GoalGhost[] {
  switch (clause.is) {
    case 'node':
      return [...nodeGhosts(clause.node, clause.facts, seen), ...commitGhosts(clause.facts, 'commitIndex', seen)];
    case 'every':
      return [...seen.nodes.flatMap(({ id }) => nodeGhosts(id, clause.facts, seen)), ...commitGhosts(clause.facts, 'commitIndex', seen)];
    // Which nodes these are is for the reader to find out; where the commit line stands is all nodes' matter.
    case 'count':
      return fits(clause.nodes, 0) ? [] : commitGhosts(clause.facts, 'commitIndex', seen);
    case 'did':
      return clause.event.note === 'commitAdvanced' && !fits(clause.times, 0) ? commitGhosts(clause.event.with, 'to', seen) : [];
    case 'request':
    case 'broken':
    case 'any':
    case 'not':
      return [];
  }
}

function nodeGhosts(id: NodeId, facts: ExpectedValue, { nodes }: SeenMoment): readonly GoalGhost[] {
  const node = nodes.find((each) => each.id === id);
  if (node === undefined) return [];
  const { role, up, lastIndex, lastTerm, snapshotIndex, entries } = sightOf(node);
  const ghosts: GoalGhost[] = [];
  if (wantedOf(facts, 'role') === 'leader' && role !== 'leader') ghosts.push({ is: 'leader', node: id });
  if (wantedOf(facts, 'up') === false && up) ghosts.push({ is: 'down', node: id });
  const term = wantedOf(facts, 'lastTerm');
  if (typeof term === 'number' && term > lastTerm) ghosts.push({ is: 'entry', node: id, index: lastIndex + 1, term });
  const last = leastOf(wantedOf(facts, 'lastIndex'));
  if (last !== null && last > lastIndex) ghosts.push({ is: 'entry', node: id, index: last, term: null });
  for (const [place, wanted] of Object.entries(wantedOf(facts, 'entries') ?? {})) {
    const index = Number(place);
    const ofTerm = typeof wanted === 'number' ? wanted : null;
    // Another term than some, or none at all, has no picture.
    if (
      index <= snapshotIndex ||
      fits(wanted as ExpectedValue, entries[index]) ||
      (ofTerm === null && leastOf(wanted as ExpectedValue) === null)
    )
      continue;
    ghosts.push({ is: 'entry', node: id, index, term: ofTerm });
  }
  return ghosts;
}

/** Where the commit line is wanted, unless somebody has it there. */
function commitGhosts(facts: ExpectedValue, field: string, { nodes }: SeenMoment): readonly GoalGhost[] {
  const index = leastOf(wantedOf(facts, field));
  return index === null || nodes.some(({ commitIndex }) => commitIndex >= index) ? [] : [{ is: 'committed', index }];
}

function wantedOf(facts: ExpectedValue, field: string): ExpectedValue | undefined {
  return typeof facts === 'object' && facts !== null && !Array.isArray(facts)
    ? (facts as Readonly<Record<string, ExpectedValue>>)[field]
    : undefined;
}

/** `{"least": 2}` as a number; null: it is something else. */
function leastOf(wanted: ExpectedValue | undefined): number | null {
  const least = wanted === undefined ? undefined : wantedOf(wanted, 'least');
  return typeof least === 'number' ? least : null;
}

// What a lesson's step needs on the page beside stage and text. It follows from what the step says and from the ways that solve it.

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
