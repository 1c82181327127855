import { describe, expect, it } from 'vitest';
import { type ExperimentTrial, runTrials } from '../../experiments/askDots.ts';
import { experimentDocuments } from '../../experiments/askLibrary.ts';
import { importSamples } from '../../importers/read.testkit.ts';
import { mostSevereReport } from '../../importers/why/leaderReport.ts';
import { assertDefined } from '../../base/assert.ts';
import { courseLessons } from '../../scenarios/course.ts';
import type { Json } from '../../trace/scenario.ts';
import { packLink } from '../links/link.ts';
import { askAddress, type Asking, askingAfter, askingOf, askingOfCard, planOf, readAskAddress } from './asking.ts';
import { askOfLogs } from './askOfLogs.ts';
import { answerCall, type DotAnswer } from './dotCalls.ts';
import { DotCount, type StartDotThread } from './dotCount.ts';

const own = { version: 1, name: 'More nodes?', measure: 'failover', vary: { nodes: [3, 5] }, times: 45 };
const trouble = (kind: string): unknown => expect.objectContaining({ trouble: expect.objectContaining({ kind }) as unknown });

describe('a question’s address', () => {
  it('is its name while nothing is changed', () => {
    expect(askAddress(askingOf('slow-nodes'))).toBe('#ask=slow-nodes');
    expect(readAskAddress('#ask').source).toBe('election-timeout');
    expect(() => readAskAddress('#ask=nothing')).toThrow(/nothing/);
  });

  it('holds the numbers, the chosen dot, where each number is from, and a teacher’s own question', () => {
    const changed: Asking = { ...askingOf('election-timeout'), values: { writeMs: [1, 10] }, dot: { column: 3, number: 841 } };
    const all = [
      changed,
      { ...changed, origins: { nodes: 'logs', writeMs: 'assumed' } },
      askingOf(own),
      { ...askingOf('elections-a-day'), system: 'Vault' },
    ] satisfies Asking[];
    for (const asking of all) {
      const read = readAskAddress(askAddress(asking));
      expect([planOf(read), read.dot, read.origins]).toEqual([planOf(asking), asking.dot, asking.origins]);
    }
  });

  it('opens as it was written in version 1', () => {
    const { source, values, dot } = readAskAddress(
      '#v1.q.UareAwY8tO7UhRbSIAdDHWcMLOBAlX9IUWYByHNAb0NKD2ghbwkqdYFJKScHWiSAKupMYNwBay1DoGMtdYwtLWNjAQ',
    );
    expect([source, values.writeMs, dot]).toEqual(['election-timeout', [5, 95], { column: 9, number: 399 }]);
  });

  it('is refused when it’s cut off, or names what the question doesn’t have', () => {
    expect(() => readAskAddress(askAddress(askingOf(own)).slice(0, -20))).toThrow(trouble('cutOff'));
    for (const contents of [[own, {}, [2, 1]], [own, { nodes: 3 }], ['election-timeout', { nodes: 99 }], [null]])
      expect(() => readAskAddress(packLink('q', contents))).toThrow(trouble('impossible'));
  });
});

describe('the next question', () => {
  const first: Asking = {
    ...askingOf('election-timeout'),
    values: { nodes: 7, roundTripMs: 900, stallMs: 40 },
    origins: { nodes: 'logs' },
    system: 'Nomad',
  };

  it('has the reader’s numbers and system, also through questions that have no field for them', () => {
    const second = askingAfter(first, 'elections-a-day');
    expect([second.values, planOf(second).system]).toEqual([{ roundTripMs: 900, stallMs: 40 }, 'Nomad']);
    const third = askingAfter({ ...second, values: { ...second.values, roundTripMs: 3 } }, 'slow-nodes');
    expect([third.values, third.origins, planOf(third).system]).toEqual([{ nodes: 7, roundTripMs: 3 }, { nodes: 'logs' }, null]);
  });

  it('neither gives numbers to a published experiment nor takes them from it', () => {
    const paper = askingAfter(first, 'paper-timeouts');
    expect(paper.values).toEqual({});
    expect(askingAfter({ ...paper, values: { roundTripMs: 1 } }, 'election-timeout')).toMatchObject({
      values: first.values,
      system: 'Nomad',
    });
  });
});

describe('counting dots', () => {
  const plan = planOf(askingOf(own));
  const inOrder = (dots: readonly ExperimentTrial[]): ExperimentTrial[] =>
    dots.toSorted((a, b) => a.number - b.number || a.column - b.column);

  /** Threads that answer dot by dot when `step` lets them, the later ones more often. */
  function bench() {
    const threads: { answers: Iterator<DotAnswer> | null; hear: (answer: DotAnswer) => void }[] = [];
    const start: StartDotThread = (hear) => {
      const thread: (typeof threads)[number] = { answers: null, hear };
      threads.push(thread);
      return { call: (call) => void (thread.answers = answerCall(call, () => true)), end: () => void (thread.answers = null) };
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

  it.each([1, 2, 7])('gives the same dots on %i threads, also when it’s stopped on the way', (threads) => {
    const { start, step } = bench();
    const count = new DotCount(plan, start);
    const told: boolean[] = [];
    const listener = { more: (isComplete: boolean) => void told.push(isComplete), failed: (reason: string) => expect.fail(reason) };
    count.go(listener, threads);
    for (let i = 0; i < 3; i += 1) step();
    count.stop();
    expect([step(), count.size > 0, told.includes(true)]).toEqual([false, true, false]);
    count.go(listener, threads);
    while (step());
    expect(told.indexOf(true)).toBe(told.length - 1);
    expect(inOrder(count.dots)).toEqual([...runTrials(plan)]);
  });

  it('makes no more dots than the page can draw', () => {
    const { columns, question } = planOf(askingOf({ ...own, times: 100_000 }));
    expect(columns.length * question.times).toBe(100_000);
  });
});

describe('a question from elsewhere', () => {
  const ofLogs = (...files: string[]): Asking =>
    askOfLogs(assertDefined(mostSevereReport(importSamples(...files).why), 'a report'), { timeout: 'yours', caveat: 'Short logs.' });

  it('has what logs show, and assumes the rest', () => {
    const asking = ofLogs('etcd-zap/n1.log', 'etcd-zap/n2.log', 'etcd-zap/n3.log');
    expect(asking.origins).toEqual({ nodes: 'logs', roundTripMs: 'logs', writeMs: 'assumed', stallMs: 'logs', failing: 'assumed' });
    // n3 wrote that a heartbeat left over 67 ms after the 200 ms that it allows for.
    expect(asking.values).toMatchObject({ nodes: 3, stallMs: 268 });
    expect(asking.values.roundTripMs).toBeLessThan(5);
  });

  it('has the cluster’s own timeout as a column, however far that is from the advice', () => {
    const report = assertDefined(mostSevereReport(importSamples('etcd-zap/n1.log').why), 'a report');
    const { columns, usual } = planOf(
      askOfLogs({ ...report, electionTimeout: { ms: 7777, isLogged: true } }, { timeout: 'yours', caveat: 'Short.' }),
    );
    expect(columns[usual ?? -1]?.settings.timeoutMs).toBe(7777);
  });

  it('is one that the page has, with values for its fields, on every lesson’s card', () => {
    const asked = courseLessons.flatMap(({ number, card: { ask } }) =>
      ask === null ? [] : [[number, askingOfCard(ask).source] as [number, Json]],
    );
    expect(asked.map(([number]) => number)).toEqual([3, 18]);
    for (const [, source] of asked) expect(Object.keys(experimentDocuments)).toContain(source);
  });
});
