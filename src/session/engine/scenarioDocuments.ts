// Opens scenario documents in the simulation worker, and exports its run as a scenario document, either an ordinary one or one in
// which every delivery, loss and timer is an explicit step.

import { unreachable } from '../../base/assert.ts';
import { runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import { type FailureReasonFormatter, type Scenario, unrolled } from '../../scenarios/decodedScenario.ts';
import { runToScenarioDocument, formatScenarioJson } from '../../scenarios/export/export.ts';
import { runScenarioResumable, type ScenarioStepProblem } from '../../scenarios/runner.ts';
import type { ScenarioEnvironmentFactory } from '../../scenarios/schedule/schedule.ts';
import type { ScenarioRunEnvironment } from '../../scenarios/world.ts';
import { roundToMicros } from '../../simulation/clock.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { Chapter, ParsedChapter, StoryPlaybackPosition, StoryWithChapterPositions } from '../../trace/story.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import type { Violation } from '../../trace/verdict.ts';
import type { EngineNotice, EngineUpdate } from '../contract/engineProtocol.ts';
import type { RunFailure, RunStory } from '../contract/runStory.ts';
import { hasNarration } from '../facts/story/storyMoments.ts';
import type { Engine } from './engine.ts';
import { createSameThreadSimulation } from './inlineWorld.ts';
import { RequestRefusedError } from './cancellableWork.ts';
import { startRecordedRun, type OffscreenRun } from './prepareRun.ts';

/** Maximum number of problems with a scenario that are shown to the user. */
const MAX_REMARKS = 4;

/**
 * Runs a scenario document to its end on this thread, then shows the resulting run from its start.
 * @throws RequestRefusedError if the document is invalid, with the path, the expected value and the value found. The previous run
 * stays open.
 */
export async function openScenario(engine: Engine, text: string, wording: FailureReasonFormatter): Promise<EngineUpdate> {
  const endsRecording = engine.story?.recording !== undefined && engine.story.document === text;
  const scenario = decodeOrRefuse(text);
  const prepared = startRecordedRun(scenario.setup, []);
  const { simulation } = prepared.world;
  const ends = new ChapterEndTracker(simulation, scenario.story.chapters);
  let firstMismatchAt: StoryPlaybackPosition | undefined;
  const work = runScenarioResumable(scenario, scenarioWorld(prepared), wording, ends.afterStep, () => (firstMismatchAt ??= ends.now()));
  const { reports, run } = await engine.work.runToEnd(work);
  const problems = (isStoryOfBug(scenario) ? reports.filter(({ kind }) => kind !== 'mismatch') : reports).flatMap(remarksOf);
  const [failure] = problems.flatMap(({ fact }): RunFailure[] =>
    fact.kind === 'mismatch' ? [{ ...fact, kind: 'assertion', at: firstMismatchAt ?? ends.now() }] : [],
  );
  const { name, description } = scenario;
  const narration = { ...scenario.story, name, description, chapters: ends.chapters(), end: ends.now() };
  const story: RunStory = {
    ...narration,
    violations: firstViolationPerProperty(prepared.world.checker.violations),
    document: text,
    changed: false,
    ...(failure && { failure }),
  };
  const { history } = prepared;
  history.commands = run.commands;
  history.endTime = Math.max(history.endTime, simulation.now);
  const update = await engine.openPrepared(prepared, { title: scenario.name, known: true });
  const remarks = problems.slice(0, MAX_REMARKS);
  const opened: EngineNotice = {
    tone: 'info',
    fact: endsRecording ? { kind: 'recordingStopped' } : { kind: 'opened', name, events: simulation.eventCount },
  };
  // A scenario with narration visibly opens, so it needs no "opened" notice.
  return { ...update, story, remarks: hasNarration(story) ? remarks : [opened, ...remarks] };
}

/**
 * Whether a scenario is the story of a known bug. Its expectations describe the run without the bug, and its chapters say what
 * goes wrong, so the page shows no failed assertion.
 */
function isStoryOfBug({ story, steps }: Scenario): boolean {
  const offersRunWithoutBug = story.ending?.try.some((link) => 'withoutBug' in link) ?? false;
  return offersRunWithoutBug && !steps.flatMap(unrolled).some((step) => 'violated' in step);
}

/** Returns the first violation of each property, in the original order. */
function firstViolationPerProperty(violations: readonly Violation[]): Violation[] {
  return violations.filter(({ property }, i) => violations.findIndex((each) => each.property === property) === i);
}

export function scenarioWorld({ world: { simulation, checker }, host }: OffscreenRun): ScenarioRunEnvironment {
  const hash = createTraceHash();
  simulation.onEvent((event) => hashEvent(hash, event));
  return {
    simulation,
    runOne: (until) => runOneEvent(simulation, host, until),
    violations: () => checker.violations,
    linearizable: () => (checker.linearizable === 'unknown' ? null : checker.linearizable === 'linearizable'),
    traceHash: () => traceDigest(hash),
  };
}

/** Returns the run up to the playback position as the text of a scenario document that reproduces the same trace. */
export function exportScenarioText(engine: Engine, narration: StoryWithChapterPositions | null = null): string {
  return formatScenarioJson(runToScenarioDocument(engine.exportRun(), narration));
}

/**
 * Maximum length of a run that can be exported as a schedule. A schedule has a step for nearly every event, so a longer one would
 * be unreadable.
 */
const MAX_SCHEDULE_EVENTS = 20_000;

/**
 * Returns the run up to the current playback position as a schedule: a scenario in which every delivery, timer and disk write is
 * an explicit step. If `event` is given, only the steps that led to that event are included. The schedule writer is loaded on
 * demand.
 * @throws RequestRefusedError if the run is too long, or if `event` lies after the playback position
 */
export async function exportStepwiseScenarioText(engine: Engine, event: EventId | null): Promise<string> {
  const exported = engine.exportRun();
  const { endEvents } = exported;
  if (endEvents > MAX_SCHEDULE_EVENTS) {
    throw new RequestRefusedError({ kind: 'longSchedule', events: endEvents, most: MAX_SCHEDULE_EVENTS });
  }
  if (event !== null && event > endEvents) throw new RequestRefusedError({ kind: 'notYet', event });
  const { buildCausalSchedule, buildExplicitEventSchedule } = await import('../../scenarios/schedule/schedule.ts');
  const makeWorld: ScenarioEnvironmentFactory = (setup, commands) => createSameThreadSimulation(setup, { commands });
  const { document } = event === null ? buildExplicitEventSchedule(exported, makeWorld) : buildCausalSchedule(exported, event, makeWorld);
  return formatScenarioJson(document);
}

export function decodeOrRefuse(text: string): ReturnType<typeof decodeScenario> {
  try {
    return decodeScenario(text);
  } catch (error) {
    if (error instanceof ScenarioError) throw new RequestRefusedError({ kind: 'document', defect: error.message });
    throw error;
  }
}

function remarksOf(report: ScenarioStepProblem): EngineNotice[] {
  switch (report.kind) {
    case 'mismatch':
      // One assertion can differ on every node, and that many notices would cover the cluster.
      return report.differences.slice(0, 1).map(({ path, expected, got }) => ({
        tone: 'bad',
        fact: { kind: 'mismatch', step: report.step, path, expected, got },
      }));
    case 'failed':
      return [{ tone: 'bad', fact: { kind: 'stepFailed', step: report.step, reason: report.reason } }];
    case 'broken':
      return [{ tone: 'bad', fact: { kind: 'stepBroke', step: report.step, node: report.node, reason: report.reason } }];
    case 'idle':
      return [];
    default:
      return unreachable(report);
  }
}

/** Records the position in the run at which each section (chapter) of a scenario's narration ends, while that scenario is being run. */
export class ChapterEndTracker {
  readonly #simulation: Simulation;
  readonly #chapters: readonly ParsedChapter[];
  /** Indexed by chapter. Undefined until that chapter's end has been reached. */
  readonly #ends: (StoryPlaybackPosition | undefined)[] = [];
  #lastEventAt: VirtualMs = 0;

  /** `simulation` must be at its start. */
  constructor(simulation: Simulation, chapters: readonly ParsedChapter[]) {
    this.#simulation = simulation;
    this.#chapters = chapters;
    simulation.onEvent(({ id, time }) => {
      this.#lastEventAt = time;
      // A chapter whose end time has passed ended just before this event.
      for (const [i, { until }] of chapters.entries()) {
        if (until !== null && 'time' in until && roundToMicros(until.time) < time)
          this.#ends[i] ??= { event: id - 1, time: roundToMicros(until.time) };
      }
    });
  }

  /** Ends the chapters that last until scenario step `step`. Call it once that step and all events due by then are complete. */
  afterStep = (step: number): void => {
    for (const [i, { until }] of this.#chapters.entries()) {
      if (until !== null && 'step' in until && until.step === step) this.#ends[i] = this.now();
    }
  };

  /**
   * Returns the run's current moment. In manual mode this uses the time of the last event, because playback never advances the
   * clock beyond it.
   */
  now(): StoryPlaybackPosition {
    const { now, eventCount, setup } = this.#simulation;
    return { event: eventCount, time: setup.network.mode === 'manual' ? this.#lastEventAt : now };
  }

  /**
   * Returns the chapters with their end moments. A chapter whose end was never reached ends with the run, and no chapter ends
   * before the previous one.
   */
  chapters(): Chapter[] {
    const end = this.now();
    let before: StoryPlaybackPosition = { event: 0, time: 0 };
    return this.#chapters.map((chapter, i) => {
      const { until } = chapter;
      const fallback = until !== null && 'time' in until ? { event: end.event, time: Math.min(end.time, roundToMicros(until.time)) } : end;
      const found = this.#ends[i] ?? fallback;
      if (found.event > before.event || (found.event === before.event && found.time > before.time)) before = found;
      return { ...chapter, until: before };
    });
  }
}
