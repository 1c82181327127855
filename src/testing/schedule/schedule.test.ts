/**
 * Checks that a run converted to a schedule (explicit steps on a manual network) replays as the same run, for random runs with
 * every feature and fault. `npm run fuzz -- --schedules 3` runs the same check for longer.
 */
import { describe, expect, it } from 'vitest';
import { runForcedTimingFaults, runMixedFaults } from '../../fuzzer/fuzzRun.ts';
import { compareCausalConeReplay, compareReplayWithOriginal, fuzzExportAndReplay } from '../../cli/fuzz/schedules.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { formatScenarioJson } from '../../scenarios/export/export.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { StepDocument } from '../../trace/scenario.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { startBasicRaftFuzzing } from '../basicRun.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';
import { checkTrace } from '../traceCheck/checkTrace.ts';
import { scenarioTrace } from '../traceCheck/traces.testkit.ts';

const SEEDS = Array.from({ length: 24 }, (_, i) => i + 1);

/** A run that rarely depends on clocks, so that most of its schedules are untimed. */
function untimedRun(seed: number, events = 250) {
  const { run, advance } = startBasicRaftFuzzing(seed);
  advance(events);
  return { run: run.simulation.toRun(), events: run.simulation.eventCount };
}

const stepsOf = (seed: number): readonly StepDocument[] => {
  const { run, events } = untimedRun(seed);
  const { document, timed } = compareReplayWithOriginal(run, events).schedule;
  return timed ? [] : (document.steps ?? []);
};

describe('a schedule', () => {
  it.each(sampleForTestTier(SEEDS, 2))('reproduces its run, in full and cut to one event’s causes (seed %i, all features)', (seed) => {
    expect(fuzzExportAndReplay(seed, { events: 400 }, 2).finding).toBeNull();
  });

  it.each(sampleForTestTier(SEEDS, 2))('reproduces its run, in full and cut to one event’s causes (seed %i, basic Raft)', (seed) => {
    const { run, events } = untimedRun(seed);
    expect(compareReplayWithOriginal(run, events).differences).toEqual([]);
    expect(compareCausalConeReplay(run, events - (seed % 7)).differences).toEqual([]);
  });

  it.each([
    // S3 is outside a configuration that isn't committed: its timer runs, and the step “campaign” would do nothing.
    [
      'the timer of a node outside',
      {
        nodes: ['S1', 'S2', { id: 'S3', log: [{ term: 1, config: { voters: ['S1', 'S2'] } }] }],
        voters: ['S1', 'S2', 'S3'],
      },
      [
        {
          cut: [
            { from: 'S1', to: 'S3' },
            { from: 'S2', to: 'S3' },
          ],
        },
        { run: 900 },
      ],
      'timer',
    ],
    // The heartbeat and CheckQuorum timers expire together, in one event.
    [
      'a clock that jumps',
      { nodes: ['S1', 'S2', 'S3'], options: { checkQuorum: true } },
      [{ campaign: 'S1' }, { run: 100 }, { advance: 1000, node: 'S1' }, { run: 5 }],
      'advance',
    ],
    ['a timer that is due', { nodes: ['S1'] }, [{ run: 400 }, { timer: 'S1' }, { run: 20 }, { timer: 'S1' }], 'heartbeat'],
  ])('has a step for %s', (_what, cluster, steps, action) => {
    const scenario = decodeScenario(JSON.stringify({ version: 1, cluster, steps }));
    const world = createSameThreadSimulation(scenario.setup);
    const { run } = runScenario(scenario, world, englishScenarioReasonFormatter);
    const { differences, schedule } = compareReplayWithOriginal(run, world.simulation.eventCount);
    expect(differences).toEqual([]);
    expect(schedule.document.steps?.some((step) => action in step)).toBe(true);
  });

  it('takes a request from the middle of an inbox, skipping write completions (seed 2156)', () => {
    const { simulation } = runMixedFaults(2156, { events: 500 });
    const { differences, schedule } = compareReplayWithOriginal(simulation.toRun(), simulation.eventCount);
    expect(differences).toEqual([]);
    expect(schedule.document.steps).toContainEqual({ take: 'S1', nth: 5 });
  });

  it('is timed if a snapshot waits for an unresponsive follower (seed 624, forced timing)', () => {
    const { simulation } = runForcedTimingFaults(624, { events: 700 });
    const { differences, schedule } = compareCausalConeReplay(simulation.toRun(), 166);
    expect([differences, schedule.timed]).toEqual([[], true]);
  });

  it('cut to one event’s causes includes that event, even if it has no effect', () => {
    const text = '{"version":1,"cluster":{"nodes":["S1","S2","S3"]},"steps":[{"campaign":"S1"},{"run":100},{"campaign":"S1"}]}';
    const scenario = decodeScenario(text);
    const world = createSameThreadSimulation(scenario.setup);
    const { run } = runScenario(scenario, world, englishScenarioReasonFormatter);
    const { differences, schedule } = compareCausalConeReplay(run, world.simulation.eventCount);
    expect([differences, schedule.document.steps?.at(-1)]).toEqual([[], { campaign: 'S1' }]);
  });

  it('omits a timer step that fired nothing, unless it is the target event', () => {
    const scenario = decodeScenario('{"version":1,"cluster":{"nodes":["S1","S2","S3"]},"steps":[{"timer":"S2"}]}');
    const world = createSameThreadSimulation(scenario.setup);
    const { run } = runScenario(scenario, world, englishScenarioReasonFormatter);
    const whole = compareReplayWithOriginal(run, 1);
    expect([whole.differences, whole.schedule.document.steps]).toEqual([[], []]);
    const asked = compareCausalConeReplay(run, 1);
    expect([asked.differences, asked.schedule.document.steps]).toEqual([[], [{ timer: 'S2', which: 'clock' }]]);
  });

  it('can be built from another schedule’s run, and from a prefix of a run', () => {
    const { run, events } = untimedRun(3);
    const { simulation } = compareReplayWithOriginal(run, events);
    expect(compareReplayWithOriginal(simulation.toRun(), simulation.eventCount).differences).toEqual([]);
    for (const part of [1, 17, 90]) expect(compareReplayWithOriginal(run, part).differences).toEqual([]);
  });

  it.each(
    sampleForTestTier(['forgets-its-vote', 'truncates-always', 'half-is-enough', 'counts-stale-votes', 'changes-members-too-early'], 1),
  )('violates what the run violates, at the same event, with %s', (bug) => {
    const found = SEEDS.map((seed) => runMixedFaults(seed, { bugs: [bug], events: 500 })).filter(({ finding }) => finding !== null);
    expect(found.length).toBeGreaterThan(0);
    for (const { simulation, finding } of found.slice(0, chooseByTestTier(1, 4))) {
      const run = simulation.toRun();
      const whole = compareReplayWithOriginal(run, simulation.eventCount);
      expect(whole.differences).toEqual([]);
      expect(compareCausalConeReplay(run, finding?.event ?? 1).differences).toEqual([]);
    }
  });

  it.each(chooseByTestTier([1], [1, 2, 6, 14]))('produces a trace that passes the independent trace checker (seed %i)', (seed) => {
    const { simulation } = runMixedFaults(seed, { events: 400 });
    const { document } = compareReplayWithOriginal(simulation.toRun(), simulation.eventCount).schedule;
    expect(checkTrace(scenarioTrace(formatScenarioJson(document)))).toEqual([]);
  });

  onlyInFullTier(it)('has only explicit steps if untimed: none is random or waits for time', () => {
    const untimed = SEEDS.map(stepsOf).filter((steps) => steps.length > 0);
    expect(untimed.length).toBeGreaterThan(SEEDS.length / 2);
    const actions = new Set(untimed.flat().flatMap((step) => Object.keys(step)));
    const leftOut = [
      'run',
      'runEvents',
      'settle',
      'quiesce',
      'network',
      'link',
      'delay',
      'hold',
      'startClient',
      'stopClient',
      'clockRate',
      'advance',
      'at',
    ];
    expect(leftOut.filter((action) => actions.has(action))).toEqual([]);
    const needed = ['deliver', 'drop', 'duplicate', 'campaign', 'heartbeat', 'write', 'crash', 'restart', 'pause', 'resume', 'propose'];
    expect(needed.filter((action) => !actions.has(action))).toEqual([]);
  });
});
