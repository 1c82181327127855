/**
 * Grades a student's answer to a homework task that is solved by acting on a cluster.
 *
 * The answer is a link containing a run, and nothing that it claims is trusted. First, its task, seed and starting state must
 * match those assigned to the student. Then its commands are replayed, and after every event the allowed actions, the limits and
 * the goals are checked. The answer passes as soon as all goals hold at the same time. For example, with the goals "S1 is down"
 * and "there is one leader", crashing the leader S1 passes at the event in which its successor is elected, whatever happens
 * afterwards.
 */
import { createChecker } from '../../checking/checker.ts';
import { startInlineRun, type InlineHost, runToEventCount, runOneEvent } from '../../hosts/inline/inlineHost.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import { buildNodeFrame } from '../engine/nodeFrame.ts';
import type { NodeFrame } from '../contract/frame.ts';
import { markOf } from '../links/linkContents.ts';
import { BEGINNING_EVENTS_MAX, beginningWith, isSeedOf } from './beginning.ts';
import { type ActionKind, actionOf, type HeldRun, type HomeworkAnswer, isMet, type Task, type TaskGoal } from './task.ts';
import { writeTask1 } from './taskLinks.ts';

/** A student's progress on a task at the moment when grading stopped. */
export interface Reached {
  readonly goals: readonly GoalReached[];
  /** The number of actions performed so far. */
  readonly actions: number;
  /** The virtual time since the start of the task. */
  readonly ms: VirtualMs;
}

/** Whether one goal of a task holds when grading stops, and when it first did. */
export interface GoalReached {
  readonly goal: TaskGoal;
  readonly holds: boolean;
  /** When the goal first held, or null if it never did. */
  readonly first: { readonly event: EventId; readonly ms: VirtualMs } | null;
}

export type TaskVerdict =
  /** All goals held at the same time. The progress is that of the first such moment. */
  | ({ readonly kind: 'passed' } & Reached)
  /** The answer ended before all goals held at the same time. */
  | ({ readonly kind: 'notYet' } & Reached)
  /** The answer exceeded the task's limit `most` on actions or time before reaching the goals. */
  | ({ readonly kind: 'overLimit'; readonly of: 'actions' | 'time'; readonly most: number } & Reached)
  /** The answer uses a forbidden action. `number` is its position among the actions, starting at 1. */
  | { readonly kind: 'notAllowed'; readonly number: number; readonly action: ActionKind }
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
const EVENTS_MOST = 200_000;

const texts = new WeakMap<Task, string>();

/** Serialises a task into a string that is equal only for equal tasks. The result is cached. */
export function textOf(task: Task): string {
  const text = texts.get(task) ?? JSON.stringify(writeTask1(task));
  texts.set(task, text);
  return text;
}

/**
 * Replays an answer and returns its verdict. `assigned` is the task that the teacher set, which may differ from the one in the
 * answer's link.
 */
export function judge({ task, name, run }: HomeworkAnswer, asked: Task = task): TaskVerdict {
  if (textOf(task) !== textOf(asked)) return { kind: 'otherTask', title: task.title };
  const { setup, branches, events } = run.run;
  const [{ commands = [], endEvents = 0 } = {}] = branches;
  const { core } = run.made;
  // If this version simulates the start differently from the student's version, a wrong seed or start is not the student's fault.
  const refused = (verdict: TaskVerdict): TaskVerdict =>
    core !== RUN_VERSION && beginsDifferently(asked, run) ? { kind: 'otherCore', core } : verdict;
  if (!isSeedOf(asked, name, setup.seed)) return refused({ kind: 'otherSeed', of: null });
  const begins = beginningWith(asked, setup.seed);
  if (begins === null) return refused({ kind: 'otherStart' });
  const before = commands.slice(0, begins.commands.length);
  const isChanged = JSON.stringify([setup, before]) !== JSON.stringify([begins.setup, begins.commands]);
  if (isChanged || (commands[before.length]?.afterEvents ?? Infinity) < begins.events) return refused({ kind: 'otherStart' });
  if (Math.max(events, endEvents) > begins.events + EVENTS_MOST) return { kind: 'tooLong', most: EVENTS_MOST };
  if (core !== RUN_VERSION && !playsAlike(run)) return { kind: 'otherCore', core };
  return new Judging(asked, run).verdict(begins.events, begins.time, before.length);
}

/**
 * Returns whether the task's start or the answer replays differently in this version. Returns false without replaying if the
 * setups differ, and skips runs that exceed the event limits.
 */
function beginsDifferently({ start }: Task, answer: HeldRun): boolean {
  if (JSON.stringify({ ...answer.run.setup, seed: 0 }) !== JSON.stringify({ ...start.run.setup, seed: 0 })) return false;
  return [start, answer].some((held) => held.run.events <= BEGINNING_EVENTS_MAX + EVENTS_MOST && !playsAlike(held));
}

/** Replays the run and compares its newest events with the hash in its link, because another version may simulate it differently. */
function playsAlike({ run: { setup, branches, events: eventCount }, made: { seen } }: HeldRun): boolean {
  const events: TraceEvent[] = [];
  const { simulation, host } = startInlineRun(setup, branches[0]?.commands);
  simulation.onEvent((event) => events.push(event));
  runToEventCount(simulation, host, eventCount);
  return seen !== null && markOf(eventCount, events) === seen.mark;
}

class Judging {
  readonly #task: Task;
  readonly #run: HeldRun['run'];
  readonly #simulation: Simulation;
  readonly #host: InlineHost;
  readonly #look: NodeWatch;
  readonly #goals: { goal: TaskGoal; holds: boolean; first: GoalReached['first'] }[];
  readonly #broken: () => readonly string[];
  #actions = 0;

  constructor(task: Task, { run }: HeldRun) {
    this.#task = task;
    this.#run = run;
    const { simulation, host } = startInlineRun(run.setup, run.branches[0]?.commands);
    this.#simulation = simulation;
    this.#host = host;
    this.#look = new NodeWatch(simulation);
    this.#goals = task.goals.map((goal) => ({ goal, holds: false, first: null }));
    this.#broken = () => [];
    // Only `broken` goals need the invariant checker.
    if (task.goals.some(({ kind }) => kind === 'broken')) {
      const checker = createChecker(run.setup.cluster, simulation.observed, { thorough: false });
      simulation.onEvent((event, observed) => checker.afterEvent(event, observed, simulation.requests));
      this.#broken = () => checker.violations.map(({ property }) => property);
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
        const action = command === undefined ? null : actionOf(command);
        if (action === null) continue;
        this.#actions += 1;
        if (!allowed.includes(action)) return { kind: 'notAllowed', number: this.#actions, action };
      }
      const ms = Math.max(0, simulation.now - since);
      if (most.actions !== null && this.#actions > most.actions)
        return { kind: 'overLimit', of: 'actions', most: most.actions, ...this.#reached(ms) };
      if (most.ms !== null && ms > most.ms) return { kind: 'overLimit', of: 'time', most: most.ms, ...this.#reached(ms) };
      if (this.#ask(ms)) return { kind: 'passed', ...this.#reached(ms) };
      if (simulation.eventCount >= end || !this.#playTo(simulation.eventCount + 1)) return { kind: 'notYet', ...this.#reached(ms) };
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
  #ask(ms: VirtualMs): boolean {
    const broken = this.#broken();
    if (this.#look.again() || broken.length > 0) {
      const seen = { nodes: this.#look.nodes, events: [], requests: [], broken };
      for (const each of this.#goals) {
        each.holds = isMet(each.goal, seen);
        if (each.holds) each.first ??= { event: this.#simulation.eventCount, ms };
      }
    }
    return this.#goals.every((each) => each.holds);
  }

  #reached(ms: VirtualMs): Reached {
    return { goals: this.#goals, actions: this.#actions, ms };
  }
}

/**
 * Keeps the node frames on which goals are evaluated. Most events change nothing that a goal can test, so a frame is rebuilt only
 * when needed.
 */
class NodeWatch {
  readonly #simulation: Simulation;
  readonly #stood: (readonly unknown[])[] = [];
  readonly nodes: NodeFrame[] = [];

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** Rebuilds the frames of the nodes that have changed, and returns whether there were any. */
  again(): boolean {
    let changed = false;
    this.#simulation.observed.forEach((observed, i) => {
      const stands = standing(observed);
      const before = this.#stood[i];
      if (before !== undefined && stands.every((each, at) => each === before[at])) return;
      this.#stood[i] = stands;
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
function standing({ status, node, disk }: ObservedNode): readonly unknown[] {
  const { currentTerm, log } = node ?? disk;
  return [status, node?.role, currentTerm, node?.commitIndex, node?.lastApplied, log.snapshotIndex, log.entries.length, log.entries.at(-1)];
}
