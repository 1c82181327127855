// Homework as data: what a teacher can ask of a run, and what came of it.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ExpectedValue, Goal, LessonCondition, MeasuredNumber } from '../../scenarios/lesson/lessonDocument.ts';
import type { CommandType, RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { NodeFrame } from '../contract/frame.ts';
import { holds, type SeenMoment } from '../lessons/holds.ts';
import { type GoalNow, goalNow } from '../lessons/practice.ts';
import type { LinkContents } from '../links/linkContents.ts';

// Homework as data: what a teacher asks of a run, and what came of it. Both travel as links; no server knows of them.

/** A run with one branch, at a moment, and the core that made it. */
export type HeldRun = Pick<LinkContents, 'run' | 'made'>;

export interface Task {
  readonly title: string;
  /** What there is to do, in the teacher's words. */
  readonly text: string;
  /** Ends where the task begins. */
  readonly start: HeldRun;
  readonly allowed: readonly ActionKind[];
  /** It is done when all hold at once. */
  readonly goals: readonly TaskGoal[];
  /** Most actions, and most virtual time since it began; null: as much as it takes. */
  readonly most: { readonly actions: number | null; readonly ms: VirtualMs | null };
  /** Everybody gets another seed, made from the name, and with it a cluster that begins alike and goes on differently. */
  readonly ownSeeds: boolean;
}

/** It holds its task, so that its link alone can be judged. */
export interface HomeworkAnswer {
  readonly task: Task;
  readonly name: string;
  readonly run: HeldRun;
}

export const TITLE_MAX = 80;
export const TEXT_MAX = 1000;
export const NAME_MAX = 80;
export const GOALS_MAX = 5;

/** What may be used is said in a few words, so commands that serve one purpose go together. */
export const actionKinds = [
  'request',
  'crash',
  'restart',
  'pause',
  'cut',
  'timeout',
  'message',
  'members',
  'clients',
  'conditions',
] as const;
export type ActionKind = (typeof actionKinds)[number];

const kindsOfCommands: Readonly<Record<CommandType, ActionKind>> = {
  propose: 'request',
  read: 'request',
  crash: 'crash',
  restart: 'restart',
  pause: 'pause',
  resume: 'pause',
  partition: 'cut',
  cut: 'cut',
  heal: 'cut',
  campaign: 'timeout',
  heartbeat: 'timeout',
  timer: 'timeout',
  deliver: 'message',
  drop: 'message',
  duplicate: 'message',
  delay: 'message',
  hold: 'message',
  take: 'message',
  change: 'members',
  transfer: 'members',
  addNode: 'members',
  compact: 'members',
  startClient: 'clients',
  stopClient: 'clients',
  network: 'conditions',
  disk: 'conditions',
  write: 'conditions',
  slow: 'conditions',
  code: 'conditions',
  clockRate: 'conditions',
  advance: 'conditions',
};

/** What somebody did with this command; null: nobody gave it, a process has died by itself. */
export function actionOf(command: RunCommand): ActionKind | null {
  return command.type === 'crash' && command.reason !== undefined ? null : kindsOfCommands[command.type];
}

/** The types of command that belong to none of the task's allowed actions. */
export function forbiddenCommands({ allowed }: Pick<Task, 'allowed'>): readonly string[] {
  return Object.entries(kindsOfCommands).flatMap(([type, kind]) => (allowed.includes(kind) ? [] : [type]));
}

export function actionsIn(commands: readonly RecordedCommand[]): readonly ActionKind[] {
  return commands.map(({ command }) => actionOf(command)).filter((action) => action !== null);
}

// What can be asked for: predicates over a moment, each as a condition of a lesson. Their sentences are in i18n/en/homeworkWords.ts.

export type TaskGoal =
  | { readonly kind: 'leader'; readonly node: NodeId }
  /** So many nodes are leader at once. */
  | { readonly kind: 'leaders'; readonly count: number }
  | { readonly kind: 'down'; readonly node: NodeId }
  /** Some node is in this term or a later one. */
  | { readonly kind: 'term'; readonly term: Term }
  /** The node's commitIndex is this or more. */
  | { readonly kind: 'committed'; readonly node: NodeId; readonly index: LogIndex }
  /** Every node's is. */
  | { readonly kind: 'committedByAll'; readonly index: LogIndex }
  /** The node holds this entry. */
  | { readonly kind: 'entry'; readonly node: NodeId; readonly index: LogIndex; readonly term: Term }
  /** No node holds it. */
  | { readonly kind: 'gone'; readonly index: LogIndex; readonly term: Term }
  /** The node has applied this. */
  | { readonly kind: 'value'; readonly node: NodeId; readonly key: string; readonly value: string }
  /** The property was violated. */
  | { readonly kind: 'broken'; readonly property: string };

export function conditionOf(goal: TaskGoal): LessonCondition {
  const of = (node: NodeId, facts: ExpectedValue): LessonCondition => [{ is: 'node', node, facts }];
  switch (goal.kind) {
    case 'leader':
      return of(goal.node, { role: 'leader' });
    case 'leaders':
      return [{ is: 'count', facts: { role: 'leader' }, nodes: goal.count }];
    case 'down':
      return of(goal.node, { up: false });
    case 'term':
      return [{ is: 'count', facts: { term: { least: goal.term } }, nodes: { least: 1 } }];
    case 'committed':
      return of(goal.node, { commitIndex: { least: goal.index } });
    case 'committedByAll':
      return [{ is: 'every', facts: { commitIndex: { least: goal.index } } }];
    case 'entry':
      return of(goal.node, { entries: { [goal.index]: goal.term } });
    case 'gone':
      return [{ is: 'count', facts: { entries: { [goal.index]: goal.term } }, nodes: 0 }];
    case 'value':
      return of(goal.node, { state: { [goal.key]: goal.value } });
    case 'broken':
      return [{ is: 'broken', property: goal.property }];
  }
}

/** Of a node that isn't there nothing holds: it may have been added later. */
function isThere(goal: TaskGoal, { nodes }: SeenMoment): boolean {
  return !('node' in goal) || nodes.some(({ id }) => id === goal.node);
}

export function isMet(goal: TaskGoal, seen: SeenMoment): boolean {
  return isThere(goal, seen) && holds(conditionOf(goal), seen);
}

/** The goal as a checklist shows it, called `text`. */
export function taskGoalNow(goal: TaskGoal, text: string, seen: SeenMoment): GoalNow {
  if (!isThere(goal, seen)) return { text, reached: false, figures: null };
  return goalNow({ text, when: conditionOf(goal), figures: figuresOf(goal) }, seen);
}

function figuresOf(goal: TaskGoal): Goal['figures'] {
  const number = (value: number): MeasuredNumber => ({ is: 'number', number: value });
  switch (goal.kind) {
    case 'committed':
      return { as: 'compares', of: [{ is: 'field', node: goal.node, path: ['commitIndex'] }, number(goal.index)] };
    case 'leaders':
      return { as: 'compares', of: [{ is: 'nodes', facts: { role: 'leader' } }, number(goal.count)] };
    default:
      return null;
  }
}

export interface OfferedGoals {
  readonly now: readonly TaskGoal[];
  /** What could come of this moment. */
  readonly notYet: readonly TaskGoal[];
}

/** Keys of a dict that are offered, the first ones. */
const KEYS = 4;
/** A condition means something else by these. */
export const OPERATORS: readonly string[] = ['least', 'most', 'not', 'in'];

/** A moment, and what most goals are about. */
interface Offering extends Pick<SeenMoment, 'nodes' | 'broken'> {
  readonly term: Term;
  /** commitIndex of the node that is furthest, and of the one that is furthest behind. */
  readonly highest: LogIndex;
  readonly lowest: LogIndex;
  readonly last: { readonly index: LogIndex; readonly term: Term } | null;
}

/** Of each kind what may be asked for, from the commonest on. */
const offers: { readonly [K in TaskGoal['kind']]: (of: Offering) => readonly Extract<TaskGoal, { readonly kind: K }>[] } = {
  leader: ({ nodes }) => nodes.map(({ id }) => ({ kind: 'leader', node: id })),
  leaders: () => [0, 1, 2].map((count) => ({ kind: 'leaders', count })),
  term: ({ term }) => [term, term + 1].filter((each) => each > 0).map((each) => ({ kind: 'term', term: each })),
  committed: ({ nodes, highest }) =>
    nodes.flatMap(({ id, commitIndex }) =>
      places(commitIndex, highest + 1).map((index) => ({ kind: 'committed' as const, node: id, index })),
    ),
  committedByAll: ({ lowest, highest }) => places(lowest, highest, highest + 1).map((index) => ({ kind: 'committedByAll', index })),
  down: ({ nodes }) => nodes.map(({ id }) => ({ kind: 'down', node: id })),
  entry: ({ nodes, last }) => (last === null ? [] : nodes.map(({ id }) => ({ kind: 'entry', node: id, ...last }))),
  gone: ({ last }) => (last === null ? [] : [{ kind: 'gone', ...last }]),
  value: ({ nodes }) =>
    nodes.flatMap(({ id, dict }) =>
      [...dict]
        .slice(0, KEYS)
        .flatMap(([key, value]) =>
          typeof value === 'string' && !OPERATORS.includes(key) ? [{ kind: 'value' as const, node: id, key, value }] : [],
        ),
    ),
  broken: ({ broken }) => broken.map((property) => ({ kind: 'broken', property })),
};

/** Each once, without the place before the first. */
function places(...indexes: readonly LogIndex[]): readonly LogIndex[] {
  return [...new Set(indexes)].filter((index) => index > 0);
}

/** What can be asked for at this moment: what holds, and what doesn't. */
export function offeredGoals(seen: SeenMoment): OfferedGoals {
  const { nodes } = seen;
  const committed = nodes.map(({ commitIndex }) => commitIndex);
  const term = Math.max(0, ...nodes.map(({ currentTerm }) => currentTerm));
  const of: Offering = { ...seen, term, highest: Math.max(0, ...committed), lowest: Math.min(...committed), last: newestEntry(nodes) };
  const all = Object.values(offers).flatMap((offer): readonly TaskGoal[] => offer(of));
  const now = all.filter((goal) => isMet(goal, seen));
  return { now, notYet: all.filter((goal) => !now.includes(goal)) };
}

/** The last entry of the longest log. */
function newestEntry(nodes: readonly NodeFrame[]): { readonly index: LogIndex; readonly term: Term } | null {
  const entries = nodes.flatMap((node) => node.entries.slice(-1));
  const [newest] = entries.sort((a, b) => b.index - a.index || b.term - a.term);
  return newest === undefined ? null : { index: newest.index, term: newest.term };
}
