/** Checks that the sentences of an experiment's advice follow from its measurements. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { builtInExperiment } from '../../experiments/builtInExperiments.ts';
import { summarizeTrials } from '../../experiments/experimentResult.ts';
import type { ExperimentSettings, PartialExperimentSettings } from '../../experiments/experimentSettings.ts';
import { buildAdvisedConfigSnippet } from '../../experiments/systemConfig.ts';
import type { ModelledRaftSystem } from '../../experiments/systems.ts';
import { type ExperimentTrial, planExperiment } from '../../experiments/trials.ts';
import { describeExperimentAdvice } from './experimentAdvice.ts';
import { experimentWords } from './experimentWords.ts';

type Outcome = (settings: ExperimentSettings, number: number) => Partial<ExperimentTrial>;

/** Returns the plan and the result of 200 made-up trials in each column. */
function resultOf(id: string, values: PartialExperimentSettings, system: ModelledRaftSystem | null, outcome: Outcome) {
  const plan = planExperiment({ ...assertDefined(builtInExperiment(id), id), times: 200 }, values, system);
  const usual = { ms: 100, cause: 'firstTry', elections: 0, tally: null } as const;
  const trials = plan.columns.flatMap(({ settings }, column) =>
    Array.from({ length: 200 }, (_, i) => ({ ...usual, column, number: i + 1, ...outcome(settings, i + 1) })),
  );
  return [plan, summarizeTrials(plan, trials)] as const;
}

function adviceFor(...experiment: Parameters<typeof resultOf>): string {
  const { headline, detail } = describeExperimentAdvice(...resultOf(...experiment));
  return `${headline} ${detail}`;
}

it('blames the disk write or the stall, whichever silences the leader for longer', () => {
  const text = (stallMs: number, system: ModelledRaftSystem = 'etcd') =>
    adviceFor('election-timeout', { roundTripMs: 2, writeMs: [0, 2000], stallMs }, system, ({ timeoutMs }) => ({ ms: Number(timeoutMs) }));
  expect(text(100)).toMatch(/outlast a disk write of 2 s.* your longest disk write/);
  expect(text(100)).not.toContain('stall');
  expect(text(3000)).toMatch(/outlast a stall of 3 s.* your longest stall/);
  // Consul's heartbeats don't wait for the disk.
  expect(text(1000, 'Consul')).not.toContain('disk');
});

it('doesn’t round the tolerated stall to below the one that the advised timeout outlasts', () => {
  const text = adviceFor('election-timeout', { stallMs: 39_500 }, 'etcd', ({ timeoutMs }) => ({ ms: Number(timeoutMs) }));
  expect(text).toContain('a stall of more than 39.5 s');
});

it.each([200, 120])('counts the %i trials that elected no leader', (never) => {
  const failingAt =
    (timeout: string): Outcome =>
    ({ timeoutMs }, number) => ({ ms: String(timeoutMs) === timeout && number <= never ? null : 100 });
  const counted = `no leader is elected in ${never} of 200 failures`;
  expect(adviceFor('paper-randomness', {}, null, failingAt('150,150'))).toContain(`With 150–150 ms, ${counted}.`);
  expect(adviceFor('election-timeout', {}, null, failingAt('1000'))).toContain(`of 1,000 ms, ${counted}.`);
});

it('compares slow nodes with none, and calls only a small difference little', () => {
  const text = (slowMs: number, trials = 200) =>
    adviceFor('slow-nodes', {}, null, ({ slowNodes }, number) => ({ ms: slowNodes > 1 && number <= trials ? slowMs : 198 }));
  expect(text(332)).toContain('With 3 slow nodes, the median rises from 198 ms to 332 ms.');
  expect(text(332, 20)).toContain('the 95th percentile rises from 198 ms to 332 ms.');
  expect(text(210)).toContain('little difference');
  for (const slowMs of [210, 332, 900]) expect(text(slowMs)).toContain('With 0 slow nodes it’s 198 ms');
});

it('advises a lease only within its bound on clock drift, and reports every kind of read that was stale', () => {
  const text = (clockPercent: number, staleLeases = 0) =>
    adviceFor('stale-reads', { clockPercent }, null, ({ read }, number) => ({
      ms: read === 'local' ? 4000 : read === 'lease' && number <= staleLeases ? 50 : 0,
      tally: [1, read === 'log' ? 24 : read === 'readIndex' ? 20 : 0],
    }));
  for (const clock of [91, 100, 110]) expect(text(clock)).toContain('“lease” is the quickest');
  for (const clock of [80, 90, 111]) expect(text(clock)).toMatch(/“ReadIndex” is the quickest.* aren’t safe.*none was stale/);
  expect(text(70, 3)).toContain('aren’t safe. With “lease”, 3 of 200 reads were stale, by up to 50 ms.');
});

it('states the downtime that it costs to avoid elections', () => {
  const text = (stallMs: number) =>
    adviceFor('elections-a-day', { stallMs, stallsPerDay: 1 }, 'etcd', ({ timeoutMs }) => {
      const ms = Math.min(stallMs, 1.3 * Number(timeoutMs));
      return { ms, elections: ms < stallMs ? 1 : 0, tally: [0, 5000] };
    });
  expect(text(30_000)).toContain('median time without a working leader rises from 1.3 s at 1,000 ms to 30 s at 50,000 ms');
  expect(text(100)).not.toContain('rises');
});

it('says how many elections a daily rate is scaled up from, and forecasts nothing from a few', () => {
  const text = (quiet: number, lossPercent = 20, elections = 0) =>
    adviceFor('elections-a-day', { lossPercent, stallsPerDay: 1 }, 'Consul', ({ timeoutMs }, number) => ({
      elections,
      tally: [Number(timeoutMs) > 3000 && number <= quiet ? 1 : 0, 36_000],
    }));
  expect(text(1)).toMatch(/is uncertain.* 12 a day is scaled up from 1 election in 2 simulated hours.* At 3,000 ms .* may be chance/);
  // The 200 elections after stalls add only one a day, so they don't make the estimate any better.
  expect(text(1, 20, 1)).toMatch(/is uncertain.* 200 elections in 200 stalls and 1 election in/);
  expect(text(50)).toContain('expect about 600 elections a day. That’s based on 50 elections in 2 simulated hours');
  expect(text(0)).toContain('can’t rule out up to 36 elections a day');
  for (const quiet of [0, 1]) expect(text(quiet)).not.toContain('expect');
  expect(text(0, 0)).toContain('expect no elections');
});

it('names the longest timeout that a stall trips, since a shorter one that wasn’t tried may do', () => {
  const text = adviceFor('election-timeout', { stallMs: 8200 }, 'etcd', ({ timeoutMs }) => ({ ms: Number(timeoutMs) }));
  expect(text).toContain('Take 15,000 ms for etcd. 10,000 ms or less may not outlast a stall of 8.2 s.');
});

it('says of exported flags where each input came from, and that the trials had another heartbeat', () => {
  const [plan, result] = resultOf('election-timeout', { stallMs: 8200 }, 'etcd', ({ timeoutMs }) => ({ ms: Number(timeoutMs) }));
  const flags = assertDefined(buildAdvisedConfigSnippet(plan, result), 'the flags');
  const notes = experimentWords.flagNotes(plan, flags, { nodes: 'logs', writeMs: 'assumed' }).notes.join(' ');
  expect(notes).toMatch(/nodes: \d \(from your logs\); round trip: [^;]* \(preset\);.* \(assumed\)/);
  expect(notes).toContain('The trials had a heartbeat of 1,500 ms');
});

it('doesn’t deny the elections after the simulated stall if the cluster has no stalls', () => {
  const text = adviceFor('elections-a-day', { lossPercent: 20, stallsPerDay: 0 }, 'etcd', () => ({ elections: 1, tally: [0, 5000] }));
  expect(text).toContain('these runs had no elections without a stall. Each run ends with a stall. The elections after it don’t count');
});

it('names the timeout that it warns of, which needn’t be the one in the headline', () => {
  const [plan, result] = resultOf('elections-a-day', {}, 'etcd', () => ({ tally: [0, 5000] }));
  expect(experimentWords.warnings(plan, result).join(' ')).toMatch(/A timeout of \d{3} ms is far below etcd’s default/);
});

it('counts the writes that slow nodes never commit, instead of giving their time as “never”', () => {
  const text = adviceFor('slow-nodes', {}, null, ({ slowNodes }) => ({ ms: slowNodes > 1 ? null : 20 }));
  expect(text).toContain('With 2 slow nodes, nothing is committed in 200 of 200 writes.');
});
