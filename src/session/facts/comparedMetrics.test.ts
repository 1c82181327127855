import { expect, it } from 'vitest';
import { emptyRunMetrics, type RunMetrics } from '../contract/comparison.ts';
import { emptyFrame } from '../contract/pageState.ts';
import type { Frame } from '../contract/frame.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';
import { compareMetrics, pickKeyMetrics } from './comparedMetrics.ts';

it('shows every metric of both and marks what differs', () => {
  const busy = { ...emptyFrame, metrics: { ...emptyRunMetrics, elections: 2, messages: 1234, leaderlessMs: 187.4 } };
  const rows = compareMetrics(emptyFrame, busy);
  expect(rows.map(({ id }) => id)).toEqual([
    'term',
    'leader',
    'elections',
    'leaders',
    'leaderless',
    'messages',
    'refusals',
    'rollbacks',
    'refusedWrites',
    'committed',
  ]);
  expect(rows.filter(({ differs }) => differs).map(({ id, a, b }) => [id, a, b])).toEqual([
    ['elections', { kind: 'count', count: 0 }, { kind: 'count', count: 2 }],
    ['leaderless', { kind: 'ms', ms: 0 }, { kind: 'ms', ms: 187 }],
    ['messages', { kind: 'count', count: 0 }, { kind: 'count', count: 1234 }],
  ]);
});

it('compares who leads and whether it can commit, and not in which term', () => {
  const led = (leader: string, term: number, status: 'up' | 'down' = 'up') =>
    makeFrame(
      makeVoterConfig(3).voters.map((id) =>
        makeNodeFrame(id, id === leader ? { role: 'leader', currentTerm: term } : { currentTerm: term, status }),
      ),
    );
  const differs = (a: Frame, b: Frame) => compareMetrics(a, b).find(({ id }) => id === 'leader')?.differs;
  expect([differs(led('S1', 1), led('S1', 2)), differs(led('S1', 1), led('S2', 2)), differs(led('S1', 1), led('S1', 1, 'down'))]).toEqual([
    false,
    true,
    true,
  ]);
});

function keyMetricIds(a: Partial<RunMetrics>, b: Partial<RunMetrics>, limit: number): string[] {
  const frameWith = (metrics: Partial<RunMetrics>): Frame => ({ ...emptyFrame, metrics: { ...emptyRunMetrics, ...metrics } });
  return pickKeyMetrics(compareMetrics(frameWith(a), frameWith(b)), limit).map(({ id }) => id);
}

it('picks only metrics that differ', () => {
  expect(keyMetricIds({ leaders: 1, messages: 9 }, { leaders: 1, messages: 9 }, 3)).toEqual([]);
  expect(keyMetricIds({ leaders: 1, messages: 9 }, { leaders: 1, messages: 8 }, 3)).toEqual(['messages']);
});

it('picks the most significant metrics, up to the limit', () => {
  const busy = { elections: 6, leaders: 2, leaderlessMs: 14, messages: 300 };
  expect(keyMetricIds(busy, {}, 3)).toEqual(['leaders', 'leaderless', 'elections']);
  expect(keyMetricIds(busy, {}, 1)).toEqual(['leaders']);
});

it('leaves out a metric that repeats the values of another', () => {
  expect(keyMetricIds({ rollbacks: 24, refusals: 24 }, { rollbacks: 2, refusals: 2 }, 3)).toEqual(['rollbacks']);
  expect(keyMetricIds({ rollbacks: 24, refusals: 24 }, { rollbacks: 2, refusals: 3 }, 3)).toEqual(['rollbacks', 'refusals']);
});

it('keeps refused writes whose counts happen to equal those of another metric', () => {
  expect(keyMetricIds({}, { rollbacks: 1, refusedWrites: 1 }, 3)).toEqual(['rollbacks', 'refusedWrites']);
});
