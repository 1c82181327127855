/**
 * Grades a student's answer to a homework task that is solved by acting on a cluster.
 *
 * The answer is a link containing a run, and nothing that it claims is trusted. First, its task, seed and starting state must
 * match those assigned to the student. Then its commands are replayed, and after every event the allowed actions, the task's
 * limits and the goals are checked. The answer passes as soon as all goals hold at the same time. For example, with the goals "S1
 * is down" and "there is one leader", crashing the leader S1 passes at the event in which its successor is elected, whatever
 * happens afterwards.
 */
import { attachChecker } from '../../hosts/inline/harness.ts';
import { startSameThreadRun, type SameThreadHost, runToEventCount, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import { buildNodeFrame } from '../engine/nodeFrame.ts';
import type { NodeFrame } from '../contract/frame.ts';
import { hashRecentEvents } from '../links/linkContents.ts';
import { MAX_TASK_START_EVENTS, startingRunWithSeed, isValidStudentSeed } from './taskStart.ts';
import {
  type StudentActionKind,
  studentActionKindOf,
  type HomeworkRun,
  type HomeworkAnswer,
  isGoalMet,
  type HomeworkTask,
  type TaskGoal,
} from './task.ts';
import { encodeTaskLinkV1 } from './taskLinks.ts';

/** A student's progress on a homework task at the moment when grading stopped. */
export interface TaskProgress {
  readonly goals: readonly GoalProgress[];
  /** The number of actions performed so far. */
  readonly actions: number;
  /** The virtual time since the start of the task. */
  readonly ms: VirtualMs;
}

/** Whether one goal of a homework task holds when grading stops, and when it was reached. */
export interface GoalProgress {
  readonly goal: TaskGoal;
  readonly holds: boolean;
  /** When the goal first held, or null if it never did. */
  readonly first: { readonly event: EventId; readonly ms: VirtualMs } | null;
  /** When the goal last became true, or null if it never held. Later than `first` if it was undone and reached again. */
  readonly latest: GoalProgress['first'];
}

export type TaskVerdict =
  /** All goals held at the same time. The progress is that of the first such moment. */
  | ({ readonly kind: 'passed' } & TaskProgress)
  /** The answer ended before all goals held at the same time. */
  | ({ readonly kind: 'notYet' } & TaskProgress)
  /** The answer exceeded the task's limit `most` on actions or time before reaching the goals. */
  | ({ readonly kind: 'overLimit'; readonly of: 'actions' | 'time'; readonly most: number } & TaskProgress)
  /** The answer uses a forbidden action. `number` is its position among the actions, starting at 1. */
  | { readonly kind: 'notAllowed'; readonly number: number; readonly action: StudentActionKind | 'nodeSettings' }
  | { readonly kind: 'otherTask'; readonly title: string }
  /** The seed is not this student's. `of` is the student to whom it belongs, if known. */
  | { readonly kind: 'otherSeed'; readonly of: string | null }
  /** The cluster's setup, or the run before the task's start, was altered. */
  | { readonly kind: 'otherStart' }
  /** The answer was made with another version of the simulation, and replays differently in this one. */
  | { readonly kind: 'otherCore'; readonly core: number }
  /** The answer has more events than the grader replays. */
  | { readonly kind: 'tooLong'; readonly most: number };

/** The maximum number of events after the task's start. */
const MAX_GRADED_EVENTS = 200_000;

const taskKeyCache = new WeakMap<HomeworkTask, string>();

/** Serialises a homework task into a string that is equal only for equal tasks. The result is cached. */
export function taskIdentityKey(task: HomeworkTask): string {
  const text = taskKeyCache.get(task) ?? JSON.stringify(encodeTaskLinkV1(task));
  taskKeyCache.set(task, text);
  return text;
}

/**
 * Replays the run that a student submitted as a homework answer, and returns its verdict. `assigned` is the task that the teacher
 * set, which may differ from the one in the answer's link.
 */
export function gradeRunAnswer({ task, name, run }: HomeworkAnswer, assigned: HomeworkTask = task): TaskVerdict {
  if (taskIdentityKey(task) !== taskIdentityKey(assigned)) return { kind: 'otherTask', title: task.title };
  const { setup, branches, events } = run.run;
  const { commands, endEvents } = branches[0] ?? { commands: [], endEvents: 0 };
  const { core } = run.made;
  // If this version simulates the start differently from the student's version, a wrong seed or start is not the student's fault.
  const refused = (verdict: TaskVerdict): TaskVerdict =>
    core !== RUN_VERSION && startsDifferently(assigned, run) ? { kind: 'otherCore', core } : verdict;
  if (!isValidStudentSeed(assigned, name, setup.seed)) return refused({ kind: 'otherSeed', of: null });
  const begins = startingRunWithSeed(assigned, setup.seed);
  if (begins === null) return refused({ kind: 'otherStart' });
  const before = commands.slice(0, begins.commands.length);
  const isChanged = JSON.stringify([setup, before]) !== JSON.stringify([begins.setup, begins.commands]);
  if (isChanged || (commands[before.length]?.afterEvents ?? Infinity) < begins.events) return refused({ kind: 'otherStart' });
  if (Math.max(events, endEvents) > begins.events + MAX_GRADED_EVENTS) return { kind: 'tooLong', most: MAX_GRADED_EVENTS };
  if (core !== RUN_VERSION && !replaysIdentically(run)) return { kind: 'otherCore', core };
  return new AnswerReplay(assigned, run).verdict(begins.events, begins.time, before.length);
}

/**
 * Returns whether the task's start or the answer replays differently in this version. Returns false without replaying if the
 * setups differ, and skips runs that exceed the event limits.
 */
function startsDifferently({ start }: HomeworkTask, answer: HomeworkRun): boolean {
  if (JSON.stringify({ ...answer.run.setup, seed: 0 }) !== JSON.stringify({ ...start.run.setup, seed: 0 })) return false;
  return [start, answer].some((held) => held.run.events <= MAX_TASK_START_EVENTS + MAX_GRADED_EVENTS && !replaysIdentically(held));
}

/** Replays the run and compares its newest events with the hash in its link, because another version may simulate it differently. */
function replaysIdentically({ run: { setup, branches, events: eventCount }, made: { seen } }: HomeworkRun): boolean {
  const events: TraceEvent[] = [];
  const { simulation, host } = startSameThreadRun(setup, branches[0]?.commands);
  simulation.onEvent((event) => events.push(event));
  runToEventCount(simulation, host, eventCount);
  return seen !== null && hashRecentEvents(eventCount, events) === seen.mark;
}

class AnswerReplay {
  readonly #task: HomeworkTask;
  readonly #run: HomeworkRun['run'];
  readonly #simulation: Simulation;
  readonly #host: SameThreadHost;
  readonly #nodeCache: NodeFrameCache;
  readonly #goals: { goal: TaskGoal; holds: boolean; first: GoalProgress['first']; latest: GoalProgress['latest'] }[];
  readonly #violatedProperties: () => readonly string[];
  #actions = 0;

  constructor(task: HomeworkTask, { run }: HomeworkRun) {
    this.#task = task;
    this.#run = run;
    const { simulation, host } = startSameThreadRun(run.setup, run.branches[0]?.commands);
    this.#simulation = simulation;
    this.#host = host;
    this.#nodeCache = new NodeFrameCache(simulation);
    this.#goals = task.goals.map((goal) => ({ goal, holds: false, first: null, latest: null }));
    this.#violatedProperties = () => [];
    // Only `broken` goals need the invariant checker.
    if (task.goals.some(({ kind }) => kind === 'broken')) {
      const checker = attachChecker(simulation);
      this.#violatedProperties = () => checker.violations.map(({ property }) => property);
    }
  }

  verdict(begins: EventId, since: VirtualMs, given: number): TaskVerdict {
    const simulation = this.#simulation;
    const { most, allowed } = this.#task;
    const commands = this.#run.branches[0]?.commands ?? [];
    const end = this.#run.branches[0]?.endEvents ?? 0;
    this.#playTo(begins);
    let done = given;
    for (;;) {
      for (; done < simulation.commandsDone; done += 1) {
        const command = commands[done]?.command;
        const action = command === undefined ? null : studentActionKindOf(command);
        if (action === null) continue;
        this.#actions += 1;
        // No task allows a node to get other options or bugs, since they belong to the setup that the teacher chose.
        if (command !== undefined && ('options' in command || 'bugs' in command))
          return { kind: 'notAllowed', number: this.#actions, action: 'nodeSettings' };
        if (!allowed.includes(action)) return { kind: 'notAllowed', number: this.#actions, action };
      }
      const ms = Math.max(0, simulation.now - since);
      if (most.actions !== null && this.#actions > most.actions)
        return { kind: 'overLimit', of: 'actions', most: most.actions, ...this.#progress(ms) };
      if (most.ms !== null && ms > most.ms) return { kind: 'overLimit', of: 'time', most: most.ms, ...this.#progress(ms) };
      if (this.#checkGoals(ms)) return { kind: 'passed', ...this.#progress(ms) };
      if (simulation.eventCount >= end || !this.#playTo(simulation.eventCount + 1)) return { kind: 'notYet', ...this.#progress(ms) };
    }
  }

  /** Replays until the run has this many events. Returns false if it ends or hits a limit first. */
  #playTo(events: EventId): boolean {
    try {
      while (this.#simulation.eventCount < events) if (!runOneEvent(this.#simulation, this.#host, Infinity)) return false;
      return true;
    } catch (error) {
      if (error instanceof LimitReached) return false;
      throw error;
    }
  }

  /** Updates the goals' progress, and returns whether all of them hold now. */
  #checkGoals(ms: VirtualMs): boolean {
    const broken = this.#violatedProperties();
    if (this.#nodeCache.refresh() || broken.length > 0) {
      const seen = { nodes: this.#nodeCache.nodes, events: [], requests: [], broken };
      for (const each of this.#goals) {
        const holds = isGoalMet(each.goal, seen);
        if (holds && !each.holds) each.latest = { event: this.#simulation.eventCount, ms };
        each.first ??= each.latest;
        each.holds = holds;
      }
    }
    return this.#goals.every((each) => each.holds);
  }

  #progress(ms: VirtualMs): TaskProgress {
    return { goals: this.#goals, actions: this.#actions, ms };
  }
}

/**
 * Keeps the node frames on which goals are evaluated. Most events change nothing that a goal can test, so a frame is rebuilt only
 * when needed.
 */
class NodeFrameCache {
  readonly #simulation: Simulation;
  readonly #lastStates: (readonly unknown[])[] = [];
  readonly nodes: NodeFrame[] = [];

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** Rebuilds the frames of the nodes that have changed, and returns whether there were any. */
  refresh(): boolean {
    let changed = false;
    this.#simulation.observed.forEach((observed, i) => {
      const state = goalRelevantState(observed);
      const before = this.#lastStates[i];
      if (before !== undefined && state.every((each, at) => each === before[at])) return;
      this.#lastStates[i] = state;
      this.nodes[i] = buildNodeFrame(this.#simulation, observed, this.nodes[i] ?? null);
      changed = true;
    });
    return changed;
  }
}

/**
 * Returns values that change whenever a goal's result could. The last entry reveals a log that was truncated and regrown, and the
 * dict changes only when entries or a snapshot are applied.
 */
function goalRelevantState({ status, node, disk }: ReadonlyNodeView): readonly unknown[] {
  const { currentTerm, log } = node ?? disk;
  return [status, node?.role, currentTerm, node?.commitIndex, node?.lastApplied, log.snapshotIndex, log.entries.length, log.entries.at(-1)];
}
