// Scenario documents in and out of the engine.

import { unreachable } from '../../base/assert.ts';
import { runOne } from '../../hosts/inline/inlineHost.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { ScenarioDefect } from '../../scenarios/decode/reader.ts';
import type { Wording } from '../../scenarios/decodedScenario.ts';
import { exportScenario, printScenario } from '../../scenarios/export/export.ts';
import { scenarioPieces, type StepReport } from '../../scenarios/runner.ts';
import type { MakeWorld } from '../../scenarios/schedule/schedule.ts';
import type { ScenarioWorld } from '../../scenarios/world.ts';
import { toMicros } from '../../simulation/clock.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { Chapter, ChapterText, StoryMoment, ToldRun } from '../../trace/scenario.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import type { Violation } from '../../trace/verdict.ts';
import type { EngineRemark, EngineUpdate } from '../contract/engineProtocol.ts';
import type { RunStory } from '../contract/frame.ts';
import { hasText } from '../facts/story/storyMoments.ts';
import type { Engine } from './engine.ts';
import { createInlineWorld } from './inlineWorld.ts';
import { Refusal } from './longWork.ts';
import { prepare, type PreparedRun } from './prepare.ts';

/** At most this many of a scenario's remarks are shown. */
const REMARK_LIMIT = 4;

/**
 * Runs a document through on one thread, then shows it from its beginning.
 *
 * @throws Refusal with the path, what was expected and what was found; nothing has changed then
 */
export async function openScenario(engine: Engine, text: string, wording: Wording): Promise<EngineUpdate> {
  const scenario = decode(text);
  const prepared = prepare(scenario.setup, []);
  const { simulation } = prepared.world;
  const ends = new ChapterEnds(simulation, scenario.story.chapters);
  const { reports, run } = await engine.work.all(scenarioPieces(scenario, scenarioWorld(prepared), wording, ends.afterStep));
  const { name, description } = scenario;
  const told = { ...scenario.story, name, description, chapters: ends.chapters(), end: ends.now() };
  const story: RunStory = { ...told, violations: firstOfEach(prepared.world.checker.violations), document: text, changed: false };
  const { history } = prepared;
  history.commands = run.commands;
  history.endTime = Math.max(history.endTime, simulation.now);
  const update = await engine.openPrepared(prepared, { title: scenario.name, known: true });
  // A bug that is on is there to break what is expected; that shows when it is played.
  const meant = scenario.setup.cluster.bugs.length > 0 ? reports.filter(({ kind }) => kind !== 'mismatch') : reports;
  const remarks = meant.flatMap((report) => remarksOf(report)).slice(0, REMARK_LIMIT);
  const opened: EngineRemark = { tone: 'info', fact: { kind: 'opened', name, events: simulation.eventCount } };
  // What has a text shows that it is open.
  return { ...update, story, remarks: hasText(story) ? remarks : [opened, ...remarks] };
}

/** The first violation of each property, in their order. */
function firstOfEach(violations: readonly Violation[]): Violation[] {
  return violations.filter(({ property }, i) => violations.findIndex((each) => each.property === property) === i);
}

function scenarioWorld({ world: { simulation, checker }, host }: PreparedRun): ScenarioWorld {
  const hash = createTraceHash();
  simulation.onEvent((event) => hashEvent(hash, event));
  return {
    simulation,
    runOne: (until) => runOne(simulation, host, until),
    violations: () => checker.violations,
    linearizable: () => (checker.linearizable === 'unknown' ? null : checker.linearizable === 'linearizable'),
    traceHash: () => traceDigest(hash),
  };
}

/** The run up to the cursor as a document that makes the same trace again. */
export function scenarioText(engine: Engine, told: ToldRun | null = null): string {
  return printScenario(exportScenario(engine.exported(), told));
}

/** A schedule has a step for nearly every event: beyond this nobody reads it. */
const SCHEDULE_EVENTS_MAX = 20_000;

/**
 * The run up to the cursor by hand, or only what led to `event`. The writer of
 * schedules is fetched when it is asked for.
 *
 * @throws Refusal when the run is too long, or `event` isn't in it
 */
export async function scheduleText(engine: Engine, event: EventId | null): Promise<string> {
  const exported = engine.exported();
  const { endEvents } = exported;
  if (endEvents > SCHEDULE_EVENTS_MAX) {
    throw new Refusal({ kind: 'longSchedule', events: endEvents, most: SCHEDULE_EVENTS_MAX });
  }
  if (event !== null && event > endEvents) throw new Refusal({ kind: 'notYet', event });
  const { coneScheduleOf, scheduleOf } = await import('../../scenarios/schedule/schedule.ts');
  const makeWorld: MakeWorld = (setup, commands) => createInlineWorld(setup, { commands });
  const { document } = event === null ? scheduleOf(exported, makeWorld) : coneScheduleOf(exported, event, makeWorld);
  return printScenario(document);
}

function decode(text: string): ReturnType<typeof decodeScenario> {
  try {
    return decodeScenario(text);
  } catch (error) {
    if (error instanceof ScenarioDefect) throw new Refusal({ kind: 'document', defect: error.message });
    throw error;
  }
}

function remarksOf(report: StepReport): EngineRemark[] {
  switch (report.kind) {
    case 'mismatch':
      return report.differences.map(({ path, expected, got }) => ({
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

// Finds out, while a scenario is run through, at which moments its chapters end.

export class ChapterEnds {
  readonly #simulation: Simulation;
  readonly #chapters: readonly ChapterText[];
  /** By the chapter's place; missing: not come to yet. */
  readonly #ends: (StoryMoment | undefined)[] = [];
  #lastEventAt: VirtualMs = 0;

  /** `simulation` stands at its beginning. */
  constructor(simulation: Simulation, chapters: readonly ChapterText[]) {
    this.#simulation = simulation;
    this.#chapters = chapters;
    simulation.onEvent(({ id, time }) => {
      this.#lastEventAt = time;
      // Whatever was to last until an earlier time ended before this event.
      for (const [i, { until }] of chapters.entries()) {
        if (until !== null && 'time' in until && toMicros(until.time) < time)
          this.#ends[i] ??= { event: id - 1, time: toMicros(until.time) };
      }
    });
  }

  /** Step `step` is done, with all that was due by then. */
  afterStep = (step: number): void => {
    for (const [i, { until }] of this.#chapters.entries()) {
      if (until !== null && 'step' in until && until.step === step) this.#ends[i] = this.now();
    }
  };

  /** Where the run stands. By hand time is that of the last event, since nothing runs on to a later one when it is shown again. */
  now(): StoryMoment {
    const { now, eventCount, setup } = this.#simulation;
    return { event: eventCount, time: setup.network.mode === 'manual' ? this.#lastEventAt : now };
  }

  /** The chapters with their ends; what the run has not come to ends with it. None ends before the one before it. */
  chapters(): Chapter[] {
    const end = this.now();
    let before: StoryMoment = { event: 0, time: 0 };
    return this.#chapters.map((chapter, i) => {
      const { until } = chapter;
      const asked = until !== null && 'time' in until ? { event: end.event, time: Math.min(end.time, toMicros(until.time)) } : end;
      const found = this.#ends[i] ?? asked;
      if (found.event > before.event || (found.event === before.event && found.time > before.time)) before = found;
      return { ...chapter, until: before };
    });
  }
}
