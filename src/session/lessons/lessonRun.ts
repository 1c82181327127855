// Simulates parts of a lesson's run on the calling thread, to evaluate the lesson's conditions and to turn a step of the lesson
// into a run that the page can open.

import { runToCompletion } from '../../base/resumable.ts';
import type { CourseLesson } from '../../scenarios/course.ts';
import { minimalFailureReasonFormatter, type Scenario, type ScenarioStep } from '../../scenarios/decodedScenario.ts';
import { runScenarioResumable } from '../../scenarios/runner.ts';
import type { ScenarioRunEnvironment } from '../../scenarios/world.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import { createSameThreadSimulation } from '../engine/inlineWorld.ts';
import { buildNodeFrame } from '../engine/nodeFrame.ts';
import { emptyStory } from '../facts/story/emptyStory.ts';
import { buildSingleBranchFields } from '../contract/singleBranch.ts';
import { NOMINAL_EVENT_MS, roundSpeed } from '../facts/story/playbackSpeed.ts';
import type { LessonConditionContext } from './conditions.ts';

/** A stretch of a lesson's simulated run: its events, the state at its end, and all commands needed to replay it. */
export interface LessonRunSegment extends LessonConditionContext {
  readonly commands: readonly RecordedCommand[];
  /** The run's event counts at the start and at the end of the segment. */
  readonly from: EventId;
  readonly to: EventId;
  readonly time: VirtualMs;
  /** The number of commands issued before the segment starts. */
  readonly commandsBeforeStart: number;
  /** The number of extra steps that failed or had nothing to do. */
  readonly ineffectiveSteps: number;
}

const commandCache = new WeakMap<Scenario, readonly RecordedCommand[]>();

/** Returns the commands that the whole scenario issues, with their positions in the run. The result is cached. */
function commandsOf(scenario: Scenario): readonly RecordedCommand[] {
  const known = commandCache.get(scenario);
  if (known !== undefined) return known;
  const world = createSameThreadSimulation(scenario.setup);
  const { commands } = runToCompletion(runScenarioResumable(scenario, world, minimalFailureReasonFormatter)).run;
  commandCache.set(scenario, commands);
  return commands;
}

/**
 * Simulates a lesson's scenario up to `until`, and returns the segment that starts at `from`. Each of the two moments comes after
 * the events that are due at that time, but before any command issued at exactly that time.
 */
export function simulateLessonSegment(scenario: Scenario, from: VirtualMs, until: VirtualMs): LessonRunSegment {
  return simulate(scenario, from, until, []);
}

/** Simulates the scenario up to time `at`, then carries out `steps` in place of the rest of the scenario. */
export function simulateLessonActions(scenario: Scenario, at: VirtualMs, steps: readonly ScenarioStep[]): LessonRunSegment {
  return simulate(scenario, at, at, steps);
}

function simulate(scenario: Scenario, from: VirtualMs, until: VirtualMs, steps: readonly ScenarioStep[]): LessonRunSegment {
  const commands = commandsOf(scenario).filter(({ time }) => time < until);
  const events: TraceEvent[] = [];
  const world = createSameThreadSimulation(scenario.setup, { commands, listener: (event) => events.push(event) });
  const { simulation } = world;
  runTo(world, from);
  // Commands issued at exactly `from` belong to the segment.
  const begun = events.findIndex(({ kind, time }) => kind === 'command' && time >= from);
  const first = begun === -1 ? events.length : begun;
  runTo(world, until);
  const { reports } = runToCompletion(runScenarioResumable({ ...scenario, steps }, world, minimalFailureReasonFormatter));
  return {
    nodes: simulation.observed.map((observed) => buildNodeFrame(simulation, observed, null)),
    events: events.slice(first),
    requests: simulation.requests,
    broken: world.violations().map(({ property }) => property),
    commands: simulation.toRun().commands,
    from: first,
    to: simulation.eventCount,
    time: simulation.now,
    commandsBeforeStart: commands.filter(({ time }) => time < from).length,
    ineffectiveSteps: reports.length,
  };
}

function runTo({ runOne }: ScenarioRunEnvironment, time: VirtualMs): void {
  while (runOne(time));
}

// Opening a lesson's step as a run.

/** How many real ms a step takes to play, unless the lesson sets a speed. */
const STEP_PLAYBACK_MS = 6000;
/** The same for the outcome of a question. After the speed is rounded, this gives 2 to 5 seconds. */
const OUTCOME_PLAYBACK_MS = 3700;

/**
 * How a lesson's step is displayed. `asks` shows the run while the learner is asked to predict something, and hides anything that
 * would give the answer away. `outcome` plays the run on to show what really happens. `plain` does neither.
 */
export type LessonStepDisplayMode = 'asks' | 'outcome' | 'plain';

/** The arguments of `lessonStepToSavedRun`. `at` is the index of the step in the lesson. */
export interface OpenLessonStepOptions {
  readonly lesson: CourseLesson;
  readonly at: number;
  readonly segment: LessonRunSegment;
  readonly shown: LessonStepDisplayMode;
  /** If true, the run opens at the end of the step instead of its start. */
  readonly ended?: boolean;
}

/**
 * Builds the run that the page opens for a lesson's step. The run ends where the step ends, so that the timeline cannot reveal
 * what comes next.
 */
export function lessonStepToSavedRun({ lesson: { id, name, steps }, at, segment, shown, ended = false }: OpenLessonStepOptions): SavedRun {
  const step = steps[at];
  if (step === undefined) throw new RangeError(`lesson ${id} has no step ${at + 1}`);
  const { commands, from, to, time, commandsBeforeStart } = segment;
  const lengthMs = step.run.setup.network.mode === 'manual' ? (to - from) * NOMINAL_EVENT_MS : time - step.at;
  const speed = ('speed' in step ? step.speed : null) ?? speedFor(lengthMs, shown === 'outcome' ? OUTCOME_PLAYBACK_MS : STEP_PLAYBACK_MS);
  const begins = { event: from, commands: commandsBeforeStart, time: step.at };
  const outcome = shown === 'outcome' ? { outcome: true } : {};
  return {
    setup: step.run.setup,
    title: name,
    story: { ...emptyStory(name, { event: to, time }, speed), lesson: { id, step: at, asks: shown === 'asks', ...outcome, begins } },
    ...buildSingleBranchFields({ endTime: time, endEvents: to, commands }),
    time: ended ? time : begins.time,
    events: ended ? to : from,
  };
}

/**
 * Returns a speed (a round number or its reciprocal) at which the segment plays in about `watchedMs`. Null if the segment has no
 * duration.
 */
function speedFor(segmentMs: VirtualMs, watchedMs: number): number | null {
  return segmentMs <= 0 ? null : roundSpeed(segmentMs / watchedMs);
}
