import { describe, expect, it } from 'vitest';
import { type ExperimentTrial, runTrials } from '../../experiments/trials.ts';
import { builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import { importSamples } from '../../importers/read.testkit.ts';
import { mostSevereLeaderReport } from '../../importers/why/severity.ts';
import { assertDefined } from '../../base/assert.ts';
import { courseLessons } from '../../scenarios/course.ts';
import type { Json } from '../../trace/scenario.ts';
import { packLink } from '../links/link.ts';
import {
  experimentHash,
  type ExperimentInput,
  switchExperiment,
  createExperimentInput,
  createExperimentFromLesson,
  planExperimentWithinLimit,
  parseExperimentHash,
} from './experimentInput.ts';
import { experimentFromLogs } from './experimentFromLogs.ts';
import { handleTrialRequest, type TrialResponse } from './trialProtocol.ts';
import { ExperimentRunner, type StartTrialWorker } from './trialWorkers.ts';

const own = { version: 1, name: 'More nodes?', measure: 'failover', vary: { nodes: [3, 5] }, times: 45 };
const linkError = (kind: string): unknown => expect.objectContaining({ reason: expect.objectContaining({ kind }) as unknown });

describe('an experiment’s link', () => {
  it('is just its name if nothing was changed, and an unknown name is rejected', () => {
    expect(experimentHash(createExperimentInput('slow-nodes'))).toBe('#ask=slow-nodes');
    expect(parseExperimentHash('#ask').source).toBe('election-timeout');
    expect(() => parseExperimentHash('#ask=nothing')).toThrow(/nothing/);
  });

  it('round-trips the values, their origins, the selected trial and a custom experiment', () => {
    const changed: ExperimentInput = {
      ...createExperimentInput('election-timeout'),
      values: { writeMs: [1, 10] },
      trial: { column: 3, number: 841 },
    };
    const all = [
      changed,
      { ...changed, origins: { nodes: 'logs', writeMs: 'assumed' } },
      createExperimentInput(own),
      { ...createExperimentInput('elections-a-day'), system: 'Vault' },
    ] satisfies ExperimentInput[];
    for (const asking of all) {
      const read = parseExperimentHash(experimentHash(asking));
      expect([planExperimentWithinLimit(read), read.trial, read.origins]).toEqual([
        planExperimentWithinLimit(asking),
        asking.trial,
        asking.origins,
      ]);
    }
  });

  it('from version 1 still opens', () => {
    const { source, values, trial } = parseExperimentHash(
      '#v1.q.UareAwY8tO7UhRbSIAdDHWcMLOBAlX9IUWYByHNAb0NKD2ghbwkqdYFJKScHWiSAKupMYNwBay1DoGMtdYwtLWNjAQ',
    );
    expect([source, values.writeMs, trial]).toEqual(['election-timeout', [5, 95], { column: 9, number: 399 }]);
  });

  it('is rejected if truncated, or if its trial, fields or values are invalid', () => {
    expect(() => parseExperimentHash(experimentHash(createExperimentInput(own)).slice(0, -20))).toThrow(linkError('cutOff'));
    for (const contents of [[own, {}, [2, 1]], [own, { nodes: 3 }], ['election-timeout', { nodes: 99 }], [null]])
      expect(() => parseExperimentHash(packLink('q', contents))).toThrow(linkError('impossible'));
  });
});

describe('switching experiments', () => {
  const first: ExperimentInput = {
    ...createExperimentInput('election-timeout'),
    values: { nodes: 7, roundTripMs: 900, stallMs: 40 },
    origins: { nodes: 'logs' },
    system: 'Nomad',
  };

  it('keeps the user’s values, even through an experiment without those fields, and the system where it applies', () => {
    const second = switchExperiment(first, 'elections-a-day');
    expect([second.values, planExperimentWithinLimit(second).system]).toEqual([{ roundTripMs: 900, stallMs: 40 }, 'Nomad']);
    const third = switchExperiment({ ...second, values: { ...second.values, roundTripMs: 3 } }, 'slow-nodes');
    expect([third.values, third.origins, planExperimentWithinLimit(third).system]).toEqual([
      { nodes: 7, roundTripMs: 3 },
      { nodes: 'logs' },
      null,
    ]);
  });

  it('carries no values into or out of a published experiment', () => {
    const paper = switchExperiment(first, 'paper-timeouts');
    expect(paper.values).toEqual({});
    expect(switchExperiment({ ...paper, values: { roundTripMs: 1 } }, 'election-timeout')).toMatchObject({
      values: first.values,
      system: 'Nomad',
    });
  });
});

describe('running trials', () => {
  const plan = planExperimentWithinLimit(createExperimentInput(own));
  const inOrder = (dots: readonly ExperimentTrial[]): ExperimentTrial[] =>
    dots.toSorted((a, b) => a.number - b.number || a.column - b.column);

  /** Fake workers that reply one trial at a time when `step` is called. Later workers reply more often. */
  function bench() {
    const threads: { answers: Iterator<TrialResponse> | null; hear: (answer: TrialResponse) => void }[] = [];
    const start: StartTrialWorker = (hear) => {
      const thread: (typeof threads)[number] = { answers: null, hear };
      threads.push(thread);
      return { call: (call) => void (thread.answers = handleTrialRequest(call, () => true)), end: () => void (thread.answers = null) };
    };
    const step = (): boolean =>
      threads
        .flatMap((thread, i) => Array.from({ length: i + 1 }, () => thread))
        .map(({ answers, hear }) => {
          const next = answers?.next();
          if (next?.done === false) hear(next.value);
          return next?.done === false;
        })
        .includes(true);
    return { start, step };
  }

  it.each([1, 2, 7])('gives the same trials on %i threads, even when stopped and resumed', (threads) => {
    const { start, step } = bench();
    const count = new ExperimentRunner(plan, start);
    const told: boolean[] = [];
    const listener = { more: (isComplete: boolean) => void told.push(isComplete), failed: (reason: string) => expect.fail(reason) };
    count.start(listener, threads);
    for (let i = 0; i < 3; i += 1) step();
    count.stop();
    expect([step(), count.size > 0, told.includes(true)]).toEqual([false, true, false]);
    count.start(listener, threads);
    while (step());
    expect(told.indexOf(true)).toBe(told.length - 1);
    expect(inOrder(count.trials)).toEqual([...runTrials(plan)]);
  });

  it('plans no more trials than the page can draw', () => {
    const { columns, question } = planExperimentWithinLimit(createExperimentInput({ ...own, times: 100_000 }));
    expect(columns.length * question.times).toBe(100_000);
  });
});

describe('a prefilled experiment', () => {
  const ofLogs = (...files: string[]): ExperimentInput =>
    experimentFromLogs(assertDefined(mostSevereLeaderReport(importSamples(...files).why), 'a report'), {
      timeout: 'yours',
      caveat: 'Short logs.',
    });

  it('takes values from imported logs, and marks the rest as assumed', () => {
    const asking = ofLogs('etcd-zap/n1.log', 'etcd-zap/n2.log', 'etcd-zap/n3.log');
    expect(asking.origins).toEqual({ nodes: 'logs', roundTripMs: 'logs', writeMs: 'assumed', stallMs: 'logs', failing: 'assumed' });
    // n3 wrote that a heartbeat left over 67 ms after the 200 ms that it allows for.
    expect(asking.values).toMatchObject({ nodes: 3, stallMs: 268 });
    expect(asking.values.roundTripMs).toBeLessThan(5);
  });

  it.each([
    ['disk', 'logs'],
    ['network', 'assumed'],
  ] as const)('with a freeze that fits the cause %s equally well, marks the stall as: %s', (rival, origin) => {
    const report = assertDefined(importSamples('etcd-zap/n1.log').why[0], 'a report');
    const change = {
      ...assertDefined(report.changes[0], 'a change'),
      cause: 'stalled',
      wanted: false,
      isTie: true,
      rivals: [rival],
    } as const;
    const tied = { ...report, changes: [change], timing: { longestStallMs: null, quickestVoteMs: null } };
    expect(experimentFromLogs(tied, { timeout: 'yours', caveat: 'Short.' }).origins?.stallMs).toBe(origin);
  });

  it('assumes three nodes if the logs name fewer', () => {
    const report = assertDefined(mostSevereLeaderReport(importSamples('etcd-zap/n1.log').why), 'a report');
    const input = experimentFromLogs({ ...report, members: report.members.slice(0, 2) }, { timeout: 'yours', caveat: 'Short.' });
    expect([input.origins?.nodes, planExperimentWithinLimit(input).values.nodes]).toEqual(['assumed', 3]);
  });

  it('has the cluster’s own timeout as a column, however far that is from the advice', () => {
    const report = assertDefined(mostSevereLeaderReport(importSamples('etcd-zap/n1.log').why), 'a report');
    const { columns, usual } = planExperimentWithinLimit(
      experimentFromLogs({ ...report, electionTimeout: { ms: 7777, isLogged: true } }, { timeout: 'yours', caveat: 'Short.' }),
    );
    expect(columns[usual ?? -1]?.settings.timeoutMs).toBe(7777);
  });

  it('on a lesson’s card refers to a built-in experiment', () => {
    const asked = courseLessons.flatMap(({ number, card: { ask } }) =>
      ask === null ? [] : [[number, createExperimentFromLesson(ask).source] as [number, Json]],
    );
    expect(asked.map(([number]) => number)).toEqual([3, 18]);
    for (const [, source] of asked) expect(Object.keys(builtInExperimentJson)).toContain(source);
  });
});

describe('the system in an experiment’s file', () => {
  const document = { ...own, vary: { timeoutMs: [500, 1000] }, advice: 'timeout', system: 'TiKV' };

  it('is chosen at first, and a link keeps the user’s later choice', () => {
    const { system, ...withoutSystem } = createExperimentInput(document);
    expect(system).toBe('TiKV');
    expect(parseExperimentHash(experimentHash(withoutSystem)).system).toBeUndefined();
    expect(parseExperimentHash(experimentHash({ ...withoutSystem, system: 'etcd' })).system).toBe('etcd');
  });

  it('is rejected where it would have no effect', () => {
    expect(() => createExperimentInput({ ...document, advice: 'best' })).toThrow(/"timeout" or "fewElections"/);
  });
});
