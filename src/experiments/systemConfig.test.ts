/**
 * Checks the advised timeouts and the exported configuration against each real system's rules, which this file restates
 * independently from the system's documentation.
 */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import { createPrng, nextIntBelow, nextFloat } from '../base/prng.ts';
import { chooseByTestTier } from '../testing/sweep.ts';
import { findRecommendedVariantIndex, summarizeTrials } from './experimentResult.ts';
import { type ExperimentTrial, type ExperimentPlan, runTrials, planExperiment } from './trials.ts';
import { builtInExperiment } from './builtInExperiments.ts';
import {
  type PartialExperimentSettings,
  maxToleratedStallMs,
  minStallSafeTimeoutMs,
  defaultExperimentSettings,
} from './experimentSettings.ts';
import { buildAdvisedConfigSnippet } from './systemConfig.ts';
import { MODELLED_RAFT_SYSTEMS, type ModelledRaftSystem } from './systems.ts';

/** `only`: the timeouts to run. */
function planFor(
  id: string,
  system: ModelledRaftSystem | null,
  values: PartialExperimentSettings,
  times: number,
  only?: readonly number[],
): ExperimentPlan {
  const plan = planExperiment({ ...assertDefined(builtInExperiment(id), id), times }, values, system);
  return only === undefined
    ? plan
    : { ...plan, usual: null, columns: plan.columns.filter((each) => only.includes(Number(each.values.timeoutMs))) };
}

const answerTo = (plan: ExperimentPlan) => summarizeTrials(plan, [...runTrials(plan)]);

type SystemRules = (numbers: readonly number[], roundTripMs: number, stallMs: number) => Record<string, boolean>;

const multiplied: SystemRules = ([multiplier = NaN], roundTripMs, stallMs) => ({
  'from 1 to 10': Number.isInteger(multiplier) && multiplier >= 1 && multiplier <= 10,
  'ten round trips': 1000 * multiplier >= 10 * roundTripMs,
  'the lease outlasts a pause': stallMs === 0 || 500 * multiplier > 100 * multiplier + stallMs + roundTripMs,
});

const RULES: Record<ModelledRaftSystem, SystemRules> = {
  etcd: ([heartbeat = NaN, timeout = NaN], roundTripMs, stallMs) => ({
    'ten round trips': timeout >= 10 * roundTripMs,
    'at most 50 s': timeout <= 50_000,
    'five whole heartbeats or more': Number.isInteger(heartbeat) && timeout % heartbeat === 0 && timeout >= 5 * heartbeat,
    'a heartbeat of at least half a round trip': heartbeat >= roundTripMs / 2,
    'and at most 1.5, or the default on a local network': heartbeat <= (roundTripMs < 10 ? 100 : 1.5 * roundTripMs),
    'the earliest tick outlasts a stall': timeout - 2 * heartbeat > stallMs,
  }),
  Consul: multiplied,
  Vault: multiplied,
  Nomad: multiplied,
  'hashicorp/raft': ([heartbeat = NaN, election = NaN, lease = NaN], roundTripMs, stallMs) => ({
    'ValidateConfig accepts it': lease >= 5 && lease <= heartbeat && heartbeat <= election,
    'ten round trips': heartbeat >= 10 * roundTripMs,
    'the lease outlasts a pause': stallMs === 0 || lease > heartbeat / 10 + stallMs + roundTripMs,
  }),
  TiKV: ([tick = NaN, heartbeatTicks = NaN, ticks = NaN, lease = NaN], roundTripMs, stallMs) => ({
    'whole milliseconds': Number.isInteger(tick) && Number.isInteger(lease),
    'ten ticks, more than a heartbeat': ticks === 10 && heartbeatTicks < ticks,
    'the lease ends a tick early': lease <= tick * (ticks - 1),
    'ten round trips': tick * ticks >= 10 * roundTripMs,
    'the earliest tick outlasts a stall': tick * (ticks - 1 - heartbeatTicks) > stallMs,
  }),
};

describe('timeout advice for random inputs and trial results', () => {
  const CASES = chooseByTestTier(60, 400);
  /** Random inputs, with synthetic trials that favour a random column, and often the shortest timeout. */
  function* cases(system: ModelledRaftSystem | null) {
    for (let seed = 1; seed <= CASES; seed += 1) {
      const prng = createPrng(seed, 1);
      const between = (low: number, high: number): number => Number((low * (high / low) ** nextFloat(prng)).toPrecision(3));
      const roundTripMs = between(0.1, 2000);
      const stallMs = nextIntBelow(prng, 4) === 0 ? 0 : between(1, 40_000);
      const values = {
        roundTripMs: seed % 3 === 0 ? ([roundTripMs / 2, roundTripMs] as const) : roundTripMs,
        stallMs,
        writeMs: between(0.1, 500),
      };
      const plan = planFor(seed % 2 === 0 ? 'election-timeout' : 'elections-a-day', system, values, 1);
      const favoured = nextIntBelow(prng, 2) * nextIntBelow(prng, plan.columns.length);
      const dots = plan.columns.map((_, column): ExperimentTrial => {
        const ms = 100 * (1 + Math.abs(column - favoured));
        return { column, number: 1, ms, cause: 'firstTry', elections: column < favoured ? 1 : 0, tally: [0, 1000] };
      });
      yield { plan, answer: summarizeTrials(plan, dots), roundTripMs, stallMs, values };
    }
  }

  it.each(MODELLED_RAFT_SYSTEMS)('settings for %s follow its rules', (system) => {
    let exported = 0;
    for (const { plan, answer, roundTripMs, stallMs, values } of cases(system)) {
      const flags = buildAdvisedConfigSnippet(plan, answer);
      if (flags === null) continue;
      exported += 1;
      const rules = RULES[system](flags.text.match(/[\d.]*\d/g)?.map(Number) ?? [], roundTripMs, stallMs);
      expect(
        Object.keys(rules).filter((rule) => !rules[rule]),
        `${flags.text} for ${JSON.stringify(values)}`,
      ).toEqual([]);
      expect(flags.timeoutMs).toBeGreaterThanOrEqual(150);
    }
    expect(exported).toBeGreaterThan(0.625 * CASES);
  });

  it('is at least ten round trips and 150 ms if no system is selected', () => {
    for (const { plan, answer, roundTripMs, values } of cases(null)) {
      const advised = plan.columns[findRecommendedVariantIndex(answer) ?? -1]?.settings.timeoutMs;
      expect(answer.advice.kind, JSON.stringify(values)).not.toBe('belowMinimum');
      if (advised !== undefined) expect(advised, JSON.stringify(values)).toBeGreaterThanOrEqual(Math.max(150, 10 * roundTripMs));
    }
  });
});

describe('timeout advice from simulated trials', () => {
  it('a round trip of 130 ms gets etcd’s minimum, beside the shorter timeout that the runs favour', () => {
    const plan = planFor('election-timeout', 'etcd', { roundTripMs: 130, writeMs: [1, 10] }, 30, [400, 1000, 1300, 1500]);
    const answer = answerTo(plan);
    expect(answer.advice).toMatchObject({ column: 2, best: 0, shorter: 'minimum', minimum: { ms: 1300, by: 'roundTrips' } });
    expect(buildAdvisedConfigSnippet(plan, answer)).toMatchObject({
      text: '--heartbeat-interval=130 --election-timeout=1300',
      isFarBelowDefault: false,
    });
  });

  it('an experiment whose timeouts are all too short advises none', () => {
    const plan = planFor('election-timeout', null, { roundTripMs: 130 }, 10, [800, 1000]);
    expect(answerTo(plan).advice).toMatchObject({ kind: 'belowMinimum', minimum: { ms: 1300 } });
  });

  it('a multiplier of 1 is far below the default of Consul and Vault, and is Nomad’s', () => {
    const far = (system: ModelledRaftSystem) => {
      const plan = planFor('election-timeout', system, { roundTripMs: 9 }, 5, [1000]);
      const { isFarBelowDefault, isTooFarApart } = assertDefined(buildAdvisedConfigSnippet(plan, answerTo(plan)), 'flags');
      return [isFarBelowDefault, isTooFarApart];
    };
    expect([far('Consul'), far('Vault'), far('Nomad')]).toEqual([
      [true, false],
      [true, true],
      [false, false],
    ]);
  });

  it('a stall longer than every possible lease gives no configuration snippet', () => {
    const plan = planFor('election-timeout', 'Vault', { stallMs: 5000 }, 1);
    expect([answerTo(plan).advice.kind, buildAdvisedConfigSnippet(plan, answerTo(plan))]).toEqual(['stallsTooLong', null]);
  });

  it('slow writes cost etcd its leader, and not Consul; a pause of over half the timeout does the opposite', () => {
    const perDay = (system: ModelledRaftSystem, values: PartialExperimentSettings) =>
      answerTo(planFor('elections-a-day', system, values, 8, [1000])).columns[0];
    const slowDisk = { writeMs: [1, 2500], stallsPerDay: 0, stallMs: 0 } as const;
    expect([perDay('etcd', slowDisk)?.trippedByStalls, perDay('Consul', slowDisk)?.trippedByStalls]).toEqual([true, false]);
    expect(perDay('etcd', slowDisk)?.figure).toBeGreaterThan(0);
    expect(perDay('Consul', slowDisk)?.figure).toBe(0);
    expect(perDay('etcd', { stallMs: 600 })?.causes).toEqual({ waitedOut: 8 });
    expect(perDay('Consul', { stallMs: 600 })?.causes.replaced).toBeGreaterThan(4);
  });

  // The medians that `npm run bench -- failover` measured; docs/reference/verification.md has them.
  it.each([
    ['etcd', 3, 1270],
    ['hashicorp/raft', 3, 2900],
    ['hashicorp/raft', 5, 2720],
  ] as const)('%s with %i nodes and without PreVote fails over about as the real one does', (system, nodes, realMs) => {
    const plan = planFor('election-timeout', system, { nodes, roundTripMs: 0.5, writeMs: 0 }, 150, [1000]);
    const columns = plan.columns.map((column) => ({ ...column, settings: { ...column.settings, preVote: false } }));
    expect(Math.abs((answerTo({ ...plan, columns }).columns[0]?.half ?? NaN) / realMs - 1)).toBeLessThan(0.2);
  });
});

it.each(['paper', 'ticks', 'hashicorp'] as const)('with %s timers, maxToleratedStallMs inverts minStallSafeTimeoutMs', (timers) => {
  for (const stallMs of [10, 150, 300, 4000]) {
    const settings = { ...defaultExperimentSettings, timers, checkQuorum: true, stallMs };
    expect(maxToleratedStallMs({ ...settings, timeoutMs: minStallSafeTimeoutMs(settings) })).toBeCloseTo(stallMs, 1);
  }
});
