// Supports the hands-on steps of lessons: evaluates their goals, previews the unmet ones, and decides which parts of the UI a step needs.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ScenarioStep } from '../../scenarios/decodedScenario.ts';
import type {
  ConditionClause,
  TaskStep,
  ExpectedValue,
  LessonGoal,
  Lesson,
  LessonCondition,
  LessonQuestion,
  LessonStep,
  LessonSidePanel,
  ComparisonOperator,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { CommandType } from '../../trace/command.ts';
import { fits, holds, read, type SeenMoment, sightOf } from './holds.ts';
import { acted, lessonSegment } from './lessonRun.ts';

// The current status of one goal, as shown in the checklist of a lesson or a homework task.

export interface GoalNow {
  readonly text: string;
  readonly reached: boolean;
  /** The current values that the goal compares, such as "2 of 3". Null if the goal shows no numbers. */
  readonly figures: { readonly left: number; readonly sign: ComparisonOperator | 'of'; readonly right: number } | null;
}

export function goalNow({ text, when, figures }: LessonGoal, seen: SeenMoment): GoalNow {
  const [left, right] = figures?.of.map((each) => read(each, seen)) ?? [];
  const compared = figures !== null && left !== undefined && right !== undefined;
  return {
    text,
    reached: holds(when, seen),
    figures: compared ? { left, sign: figures.as === 'counts' ? 'of' : signOf(left, right), right } : null,
  };
}

/** Returns whether a hands-on step is complete: its `done` condition holds or, if it has none, all its goals do. */
export function isDone({ goals, done }: TaskStep, seen: SeenMoment): boolean {
  return done === null ? goals.every(({ when }) => holds(when, seen)) : holds(done, seen);
}

/** Returns the number of actions in the step's shortest known solution. Waiting does not count as an action. */
export function fewestActions({ solve, ways }: TaskStep): number {
  return Math.min(...[solve, ...ways].map(actionsIn));
}

function actionsIn(steps: readonly ScenarioStep[]): number {
  return steps.filter(({ kind }) => kind !== 'run').length;
}

function signOf(left: number, right: number): ComparisonOperator {
  if (left === right) return '=';
  return left < right ? '<' : '>';
}

// The desired state of an unmet goal, which the page draws as a placeholder where it would appear: for example, an entry that a
// node should have.

export type GoalGhost =
  | { readonly is: 'leader' | 'down'; readonly node: NodeId }
  /** `term` is null if the goal does not require one particular term. */
  | { readonly is: 'entry'; readonly node: NodeId; readonly index: LogIndex; readonly term: Term | null }
  /** The log should be committed up to `index`. */
  | { readonly is: 'committed'; readonly index: LogIndex };

/** Previewing more goals at once would obscure the cluster. */
const GOALS_MOST = 2;

/** Returns the previews for the first unmet goals that can be drawn, at most `MAX_PREVIEWED_GOALS` of them. */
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

/** Returns no previews for a goal that is met, or for a clause with alternatives, where a preview would have to pick one. */
function ghostsOfGoal(goal: LessonCondition, seen: SeenMoment): readonly GoalGhost[] {
  // A condition on a node can be evaluated only if the node exists.
  if (goal.some((clause) => clause.is === 'node' && seen.nodes.every(({ id }) => id !== clause.node))) return [];
  return holds(goal, seen) ? [] : goal.flatMap((clause) => ghostsOfClause(clause, seen));
}

function ghostsOfClause(clause: ConditionClause, seen: SeenMoment): readonly GoalGhost[] {
  switch (clause.is) {
    case 'node':
      return [...nodeGhosts(clause.node, clause.facts, seen), ...commitGhosts(clause.facts, 'commitIndex', seen)];
    case 'every':
      return [...seen.nodes.flatMap(({ id }) => nodeGhosts(id, clause.facts, seen)), ...commitGhosts(clause.facts, 'commitIndex', seen)];
    // The user has to work out which nodes to use. Only the commit index, which concerns all nodes, is previewed.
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
    // Skip entries that are compacted or already match, and conditions that cannot be drawn, such as "not term 2" or "no entry".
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

/** Previews the commit index that the goal requires, unless some node has already reached it. */
function commitGhosts(facts: ExpectedValue, field: string, { nodes }: SeenMoment): readonly GoalGhost[] {
  const index = leastOf(wantedOf(facts, field));
  return index === null || nodes.some(({ commitIndex }) => commitIndex >= index) ? [] : [{ is: 'committed', index }];
}

function wantedOf(facts: ExpectedValue, field: string): ExpectedValue | undefined {
  return typeof facts === 'object' && facts !== null && !Array.isArray(facts)
    ? (facts as Readonly<Record<string, ExpectedValue>>)[field]
    : undefined;
}

/** Returns the number in a pattern such as `{"least": 2}`, or null if the pattern has no lower bound. */
function leastOf(wanted: ExpectedValue | undefined): number | null {
  const least = wanted === undefined ? undefined : wantedOf(wanted, 'least');
  return typeof least === 'number' ? least : null;
}

// The parts of the UI that a lesson's step needs besides the cluster diagram and the text.

export interface StepNeeds {
  /** The panel to open beside the diagram, if any. */
  readonly side: LessonSidePanel | null;
  /** Whether to show each node's key-value data under the logs. */
  readonly data: boolean;
  /** Whether the user can act on nodes and messages, and let time run. */
  readonly acts: boolean;
  /** Whether to show the form that sends writes and reads. */
  readonly client: boolean;
  /** Whether to show the tools for partitions, latency and membership. */
  readonly tools: boolean;
}

const BY_CLIENT: readonly CommandType[] = ['propose', 'read', 'startClient', 'stopClient'];
const BY_TOOLS: readonly CommandType[] = ['partition', 'cut', 'heal', 'network', 'disk', 'addNode', 'change'];

/** Infers which parts of the UI the step at index `at` needs, from keywords in its text and from the commands in its solution. */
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

/**
 * Groups a question with the step that leads up to it and the step that reveals its answer, and returns the question's index for
 * all three. They share one layout, so that nothing moves between them.
 */
function sceneOf(steps: readonly LessonStep[], at: number): number {
  const [step, next] = [steps[at], steps[at + 1]];
  if (step?.kind === 'reveal') return at - 1;
  return step?.kind === 'show' && next?.kind === 'predict' && next.run === step.run ? at + 1 : at;
}

function commandsThatSolve({ run, at, solve }: TaskStep): CommandType[] {
  const { commands, begun } = acted(run, at, solve);
  return commands.slice(begun).map(({ command }) => command.type);
}

/** Returns whether any node has log entries in this step. The logs are not worth showing while they are all empty. */
function hasEntries(step: LessonStep): boolean {
  const { nodes } = lessonSegment(step.run, step.at, 'until' in step ? step.until : step.at);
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
