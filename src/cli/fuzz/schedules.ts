/** Is a run's schedule the same as the run, and does a cone come to its event? docs/reference/scenario-format.md, "Schedules" */
import { createPrng, nextIntBelow } from '../../base/prng.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { formatScenario } from '../../scenarios/export/export.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { comparableNodeStateOf, comparableStateOf, differingStateKeys } from '../../scenarios/schedule/comparableState.ts';
import { buildCausalSchedule, type WorldFactory, type Schedule, buildSchedule } from '../../scenarios/schedule/schedule.ts';
import type { ScenarioWorld } from '../../scenarios/world.ts';
import { createInlineWorld } from '../../session/engine/inlineWorld.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { Run } from '../../trace/run.ts';
import type { DetectedFailure } from '../../fuzzer/checkedRun.ts';
import { describeFailure } from '../../i18n/en/fuzzWords.ts';
import { englishReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { plainText } from '../../i18n/text.ts';
import { runManualFaults, runSlowNodeFaults, type FuzzRunOptions, type FuzzRunResult, runBroadFaults } from '../../fuzzer/fuzzRun.ts';

const makeWorld: WorldFactory = (setup, commands) => createInlineWorld(setup, { commands });

/** A fuzz result whose finding is already worded. */
export interface ScheduleFuzzResult extends Omit<FuzzRunResult, 'finding' | 'waiting'> {
  readonly finding: (Omit<DetectedFailure, 'harm'> & { readonly detail: string }) | null;
}

/** A schedule that was made and carried out. */
export interface ScheduleComparison {
  readonly schedule: Schedule;
  /** Of the schedule's own run. */
  readonly simulation: Simulation;
  /** What isn't as it was in the run; empty: nothing. */
  readonly differences: readonly string[];
}

/** The trouble of `seed`, broad, slow or by hand, held against its schedule and against the cones of so many events: that of what was found, else any. */
export function fuzzSchedules(seed: number, options: FuzzRunOptions, cones: number): ScheduleFuzzResult {
  const arm = options.arm ?? (seed % 5 === 0 ? 'slow' : seed % 2 === 0 ? 'hands' : 'broad');
  const { simulation, finding, isUndecided } = (arm === 'hands' ? runManualFaults : arm === 'slow' ? runSlowNodeFaults : runBroadFaults)(
    seed,
    options,
  );
  const { eventCount } = simulation;
  const run = simulation.toRun();
  const prng = createPrng(seed, 0x636f_6e65);
  const told = (which: string, { differences }: ScheduleComparison): string[] => differences.map((difference) => `${which}: ${difference}`);
  const wrong = told('the schedule', compareSchedule(run, eventCount));
  for (let left = cones; left > 0; left -= 1) {
    const id = left === 1 && finding !== null ? finding.event : 1 + nextIntBelow(prng, eventCount);
    wrong.push(...told(`the cone of event ${id}`, compareCone(run, id)));
  }
  const [detail] = wrong;
  const found = detail === undefined ? null : { property: 'A schedule is the same run', detail, event: eventCount, time: simulation.now };
  // With a bug on, the run is meant to go wrong. Without one, that is a failure, however well its schedule agrees.
  const isOwnFault = finding !== null && (options.bugs ?? []).length === 0;
  const own = isOwnFault
    ? { property: finding.property, detail: plainText(describeFailure(finding.harm)), event: finding.event, time: finding.time }
    : null;
  return { seed, arm, events: eventCount, finding: own ?? found, undecided: isUndecided, run };
}

/** Events 1 to `endEvents` of `run` against their schedule: every state, request and message at the end, and every violation on the way. */
export function compareSchedule(run: Run, endEvents: EventId): ScheduleComparison {
  const schedule = buildSchedule({ run, title: null, endEvents }, makeWorld);
  const [original, wrong] = watched(run);
  while (original.simulation.eventCount < endEvents && original.runOne(Infinity));
  const { world, idle, wrong: wrongAgain } = carriedOut(schedule);
  const before = comparableStateOf(original.simulation, schedule.timed);
  const states = differingStateKeys(before, comparableStateOf(world.simulation, schedule.timed)).map((name) => `${name} differs`);
  const violations = wrong.join('; ') === wrongAgain.join('; ') ? [] : [`violations: ${wrong.join('; ')} and ${wrongAgain.join('; ')}`];
  return { schedule, simulation: world.simulation, differences: [...idle, ...states, ...violations] };
}

/** The cone of event `id`: each node as it was after one of its events, that of `id` after `id`, and what is violated at `id` is violated. */
export function compareCone(run: Run, id: EventId): ScheduleComparison {
  const schedule = buildCausalSchedule({ run, title: null, endEvents: id }, id, makeWorld);
  const seen = new Set<string>();
  let last: TraceEvent | null = null;
  const original = createInlineWorld(run, {
    commands: run.commands,
    listener: (event, observed) => {
      observed.forEach((each) => each.id === event.node && seen.add(nodeIn(original.simulation, each)));
      if (event.id === id) last = event;
    },
  });
  const nodeIn = (simulation: Simulation, each: ObservedNode, requests: Schedule['requests'] | null = null): string =>
    `${each.id} ${comparableNodeStateOf(simulation, each, schedule.timed, requests)}`;
  for (const each of original.simulation.observed) seen.add(nodeIn(original.simulation, each));
  while (original.simulation.eventCount < id && original.runOne(Infinity));
  const violated = original.violations().filter(({ event }) => event === id);
  // What the disk does at once may have come along.
  const notes = notesOf(last);
  while (original.simulation.nextEventAt() === original.simulation.now && original.runOne(original.simulation.now));
  const { world, idle, events, wrong } = carriedOut(schedule);
  const states = world.simulation.observed
    .filter((each) => !seen.has(nodeIn(world.simulation, each, schedule.requests)))
    .map((each) => `${each.id} differs`);
  const lacking = violated
    .filter(({ property }) => !wrong.some((told) => told.startsWith(property)))
    .map(({ property }) => `${property} isn't violated`);
  const comes = notes === '' || events.some((event) => notesOf(event) === notes);
  return {
    schedule,
    simulation: world.simulation,
    differences: [...idle, ...states, ...lacking, ...(comes ? [] : [`no event of ${notes}`])],
  };
}

/** Node and kinds of notes: what an event is, whatever its number and time. */
function notesOf(event: TraceEvent | null): string {
  if (event?.node === null || event === null || event.notes.length === 0) return '';
  return `${event.node}: ${event.notes.map(({ what }) => what).join(', ')}`;
}

function watched(run: Run): [ScenarioWorld, string[]] {
  const wrong: string[] = [];
  const world = createInlineWorld(run, { commands: run.commands, listener: (event) => noteViolations(world, event, wrong) });
  return [world, wrong];
}

/** Keeps what is violated by `event`: property, node and what happened. */
function noteViolations(world: ScenarioWorld, event: TraceEvent, wrong: string[]): void {
  for (const { property } of world.violations().filter((violation) => violation.event === event.id))
    wrong.push(`${property} by ${notesOf(event)}`);
}

function carriedOut({ document }: Schedule): {
  readonly world: ScenarioWorld;
  readonly idle: readonly string[];
  readonly events: readonly TraceEvent[];
  readonly wrong: readonly string[];
} {
  const scenario = decodeScenario(formatScenario(document));
  const events: TraceEvent[] = [];
  const wrong: string[] = [];
  const world = createInlineWorld(scenario.setup, {
    listener: (event) => {
      events.push(event);
      noteViolations(world, event, wrong);
    },
  });
  const { reports } = runScenario(scenario, world, englishReasonFormatter);
  const idle = reports.flatMap((report) =>
    report.kind === 'idle' || report.kind === 'failed' ? [`step ${report.step}: ${report.reason.kind}`] : [],
  );
  return { world, idle, events, wrong };
}
