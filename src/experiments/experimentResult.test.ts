/**
 * Checks the results of the built-in experiments against what is known from Raft's rules, from publications and from incident
 * reports. See docs/reference/verification.md.
 */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../testing/sweep.ts';
import { summarizeTrials } from './experimentResult.ts';
import { type ExperimentTrial, trialBatches, runTrial, runTrials, planExperiment } from './trials.ts';
import { builtInExperiment } from './builtInExperiments.ts';
import type { ExperimentDefinition } from './experimentDefinition.ts';
import type { PartialExperimentSettings } from './experimentSettings.ts';
import { MODELLED_RAFT_SYSTEMS } from './systems.ts';

const question = (id: string): ExperimentDefinition => assertDefined(builtInExperiment(id), id);

/** `only`: the columns that matter, by label or least timeout. */
function ask(id: string, values: PartialExperimentSettings, times: number, only?: readonly (string | number)[]) {
  const whole = question(id);
  const columns = whole.columns.filter((column) => only?.includes(column.label ?? Number(column.values.timeoutMs)) ?? true);
  const plan = planExperiment({ ...whole, columns, times }, values);
  const answer = summarizeTrials(plan, [...runTrials(plan)]);
  const place = (key: string | number): number => plan.columns.findIndex(({ label, values: own }) => (label ?? own.timeoutMs) === key);
  const advised = 'column' in answer.advice ? plan.columns[answer.advice.column ?? -1] : undefined;
  return { ...answer, advised, at: (key: string | number) => assertDefined(answer.columns[place(key)], `column ${key}`) };
}

const off = (found: number | null, printed: number): number => Math.abs((found ?? Infinity) / printed - 1);

describe('summarizeTrials', () => {
  const plan = planExperiment({ ...question('election-timeout'), times: 200 }, { roundTripMs: 2, stallMs: 0, writeMs: 0 });
  const dots = (of: (column: number, number: number) => number | null, times = 200): ExperimentTrial[] =>
    plan.columns.flatMap((_, column) =>
      Array.from({ length: times }, (__, i): ExperimentTrial => ({
        column,
        number: i + 1,
        ms: of(column, i + 1),
        cause: 'firstTry',
        elections: 1,
        tally: null,
      })),
    );

  it('ranks trials that never finished above all others in the percentiles', () => {
    const { columns, axisMs } = summarizeTrials(
      plan,
      dots((column, number) => (column === 0 && number > 180 ? null : number === 1 ? 9000 : number)),
    );
    expect(axisMs).toBe(300);
    expect(columns[0]).toMatchObject({ half: 101, p95: null, longest: null, never: 20, beyond: 1 });
    expect(columns[1]).toMatchObject({ half: 101, p95: 191, longest: 9000, never: 0, beyond: 1 });
  });

  it('takes percentiles of all trials, and the mean of those that finished', () => {
    const trials = dots((_, number) => (number === 1000 ? null : number), 1000);
    expect(summarizeTrials(plan, trials).columns[0]).toMatchObject({ dots: 1000, half: 500, p95: 950, p999: 999, mean: 500 });
  });

  it('advises the longest timeout whose result is at most 15 % above the best, once there are 200 trials', () => {
    const ms = (column: number): number => [300, 100, 110, 114, 116][column] ?? 200;
    expect(summarizeTrials(plan, dots(ms)).advice).toMatchObject({ kind: 'timeout', column: 3, shorter: 'gainsLittle' });
    expect(summarizeTrials(plan, dots(ms, 199)).advice).toEqual({ kind: 'counting' });
    expect(
      summarizeTrials(
        plan,
        dots((column, number) => (column === 3 && number > 180 ? 500 : ms(column))),
      ).advice,
    ).toMatchObject({ best: 2 });
  });

  it('gives the same summary when the trials run in batches and out of order', () => {
    const small = planExperiment({ ...question('election-timeout'), times: chooseByTestTier(4, 7) });
    const shared = trialBatches(small, 3)
      .reverse()
      .flatMap((batch) => [...runTrials(structuredClone(small), batch)]);
    expect(shared).toHaveLength(14 * chooseByTestTier(4, 7));
    expect(summarizeTrials(small, shared)).toEqual(summarizeTrials(small, [...runTrials(small)]));
  });
});

describe('an experiment’s trials', () => {
  const experiment = question('election-timeout');

  it('all differ from those with another seed', () => {
    const times = [1, 2].flatMap((seed) => [1, 2].map((number) => runTrial(planExperiment({ ...experiment, seed }), 8, number).dot.ms));
    expect(new Set(times).size).toBe(4);
  });

  it.each(MODELLED_RAFT_SYSTEMS)('for %s always have CheckQuorum, and PreVote by default', (system) => {
    const settings = (given: PartialExperimentSettings) => planExperiment({ ...experiment, given }, {}, system).columns[0]?.settings;
    expect(settings({})).toMatchObject({ preVote: true, checkQuorum: true });
    expect(settings({ preVote: false, checkQuorum: false })).toMatchObject({ preVote: false, checkQuorum: true });
  });
});

describe('the built-in experiments', () => {
  it('never advise a timeout that the cluster’s stalls would trip', () => {
    const values = { roundTripMs: 2, writeMs: [1, 10], stallMs: 580 } as const;
    const { advised, advice } = ask('election-timeout', values, chooseByTestTier(5, 40));
    expect([advised?.settings.timeoutMs, advice]).toMatchObject([800, { shorter: 'stalls' }]);
    // 600 ms is longer than the stall, but not than a heartbeat interval and the stall.
    const times = chooseByTestTier(30, 100);
    const stalled = ask('elections-a-day', values, times, [600, 800]);
    expect([stalled.at(600).causes.replaced, stalled.at(800).causes]).toEqual([expect.any(Number), { waitedOut: times }]);
  });

  it('say so when no timeout helps', () => {
    expect(ask('election-timeout', { failing: 2 }, 2).advice).toEqual({ kind: 'noMajority' });
    expect(ask('election-timeout', { stallMs: 3000 }, 2, [500, 1000]).advice).toMatchObject({ kind: 'stallsTooLong' });
    expect(ask('election-timeout', { roundTripMs: 300, writeMs: 0, stallMs: 0 }, 2, [50]).advice).toEqual({ kind: 'noAnswer' });
  });

  it('count an election a day for each stall that outlasts the timeout, and those that lost messages cause', () => {
    const { at, advised } = ask('elections-a-day', { roundTripMs: 2, writeMs: [1, 10], stallMs: 1000, stallsPerDay: 40 }, 30, [300, 1500]);
    expect(off(at(300).figure, 40)).toBeLessThan(0.1);
    expect([at(1500).figure, advised?.settings.timeoutMs]).toEqual([0, 1500]);
    expect(ask('elections-a-day', { stallsPerDay: 0, lossPercent: 60 }, 30, [300]).at(300).figure).toBeGreaterThan(100);
  });

  it('show that a slow minority is tolerated, but a slow leader is not', () => {
    for (const slowBy of sampleForTestTier(['disk', 'pauses', 'busy'] as const, 1))
      expect(ask('slow-nodes', { nodes: 5, roundTripMs: 2, slowBy }, chooseByTestTier(10, 60)).advised?.settings.slowNodes).toBe(2);
    expect(ask('slow-nodes', { slowFirst: 'leader' }, chooseByTestTier(5, 20)).advised?.settings.slowNodes).toBe(0);
  });

  it('advise PreVote and leadership transfer for a rolling restart', () => {
    const times = chooseByTestTier(3, 12);
    const { at, advised } = ask('rolling-restart', {}, times);
    expect(advised?.label).toBe('PreVote and hand-over');
    expect([at('hand-over').causes, at('PreVote').causes]).toEqual([{ disturbed: times }, { leaderStopped: times }]);
    expect(ask('rolling-restart', { unreachableMs: 0 }, times).advised?.label).toBe('hand-over');
  });

  it('show that throughput is limited by the number of clients or of entries in flight', () => {
    const slowest = (values: PartialExperimentSettings) =>
      ask('commands-a-second', { clients: 8, writeMs: 0, ...values }, chooseByTestTier(1, 3)).columns[3]?.figure ?? null;
    // A round trip takes 100 ms: every client gets ten answers a second, or every message carries one entry.
    expect(off(slowest({ appendsInFlight: 100 }), 80)).toBeLessThan(0.05);
    expect(off(slowest({ appendsInFlight: 2, entriesPerAppend: 1 }), 20)).toBeLessThan(0.05);
  });

  it('find stale local reads, and stale lease reads only with a slow clock', () => {
    const stale = (clockPercent: number) => ask('stale-reads', { clockPercent }, 40).columns.map(({ aboveZero }) => aboveZero > 0);
    expect(stale(100)).toEqual([false, false, false, true, true]);
    expect(stale(20)).toEqual([false, false, true, true, true]);
  });

  it('advise no kind of read that was stale once, and no local read that happened to be fresh', () => {
    const plan = planExperiment({ ...question('stale-reads'), times: 200 }, {});
    const [sample] = runTrials(plan);
    // Later columns answer sooner, and the last two are local.
    const advice = (...stale: readonly number[]) => {
      const dots = plan.columns.flatMap((_, column) =>
        Array.from({ length: 200 }, (__, i) => ({
          ...assertDefined(sample, 'a dot'),
          column,
          number: i + 1,
          ms: i === 0 && stale.includes(column) ? 5 : 0,
          tally: [1, 10 - column] as const,
        })),
      );
      return summarizeTrials(plan, dots).advice;
    };
    expect([advice(), advice(2), advice(0, 1, 2)]).toMatchObject([{ column: 2 }, { column: 1 }, { column: null }]);
  });
});

describe('the paper’s Figure 16', () => {
  onlyInFullTier(it)('is reproduced for the median at 150–155 ms and the worst case at 150–200 ms', () => {
    const { at } = ask('paper-randomness', {}, 1000, ['150–155 ms', '150–200 ms']);
    expect(off(at('150–155 ms').half, 287)).toBeLessThan(0.05);
    expect(off(at('150–200 ms').longest, 513)).toBeLessThan(0.15);
  });

  it('is reproduced without randomness: elections take longer than 10 s', () => {
    expect(ask('paper-randomness', {}, 5, ['150–150 ms']).columns[0]?.never).toBe(5);
  });

  onlyInFullTier(it)('is reproduced for the mean and the worst case at 12–24 ms', () => {
    const { mean, longest } = ask('paper-timeouts', {}, 1000, ['12–24 ms']).at('12–24 ms');
    expect(off(mean, 35)).toBeLessThan(0.1);
    expect(off(longest, 152)).toBeLessThan(0.15);
  });
});

onlyInFullTier(it)('wide-area election times match those in the dissertation', () => {
  const { at } = ask('wide-area', {}, 10_000, ['one down', 'two down']);
  expect(off(at('one down').mean, 475)).toBeLessThan(0.02);
  expect(off(at('two down').mean, 650)).toBeLessThan(0.05);
  expect(off(at('one down').p999, 1500)).toBeLessThan(0.05);
  expect(at('two down').p999).toBeLessThan(3000);
});

describe('incidents in which a timeout was changed', () => {
  onlyInFullTier(it)('hashicorp/raft 393: writes of 50 to 80 ms, and 500 ms in place of 50', () => {
    const { at, advised } = ask(
      'election-timeout',
      { roundTripMs: 0.1, writeMs: [50, 80], stallMs: 80 },
      200,
      [50, 150, 200, 250, 300, 400, 500, 600],
    );
    expect([at(50).trippedByStalls, at(50).half, at(500).trippedByStalls]).toEqual([true, null, false]);
    expect([250, 300, 400, 500]).toContain(advised?.settings.timeoutMs);
  });

  it('gravitational/planet 730: writes that stall for up to 4 s, and 4,000 ms in place of 1,000', () => {
    const values = { roundTripMs: 1, writeMs: [1, 10] } as const;
    expect(ask('election-timeout', { ...values, stallMs: 4000 }, chooseByTestTier(5, 40)).advised?.settings.timeoutMs).toBe(5000);
    const { at } = ask('elections-a-day', { ...values, stallMs: [1000, 4000] }, 60, [1000, 4000]);
    expect(at(4000).figure).toBeLessThan((at(1000).figure ?? 0) / 10);
  });

  onlyInFullTier(it)('cockroachdb/cockroach 91947: round trips of 400 to 600 ms, and 2 s in place of 3', () => {
    const { at, advice } = ask(
      'election-timeout',
      { roundTripMs: [400, 600], writeMs: [1, 10], stallMs: 0 },
      200,
      [600, 800, 1000, 1500, 2000, 3000],
    );
    // The runs agree with the change, but ten round trips are more than any of these.
    expect(advice).toMatchObject({ kind: 'belowMinimum', minimum: { ms: 6000 } });
    expect('best' in advice && advice.best).toBeLessThanOrEqual(4);
    expect(at(2000).half).toBeLessThan(0.8 * (at(3000).half ?? 0));
    expect(at(2000).never).toBe(0);
  });
});

it('counts a hand-over that succeeds after its request has timed out', () => {
  const experiment = assertDefined(builtInExperiment('rolling-restart'), 'the experiment');
  const plan = planExperiment(experiment, { nodes: 5, roundTripMs: 500, unreachableMs: 0 }, null);
  const column = plan.columns.findIndex(({ label }) => label === 'hand-over');
  expect(runTrial(plan, column, 389).reason).toMatchObject({ handedOver: 2, stopped: 0 });
});
