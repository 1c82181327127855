import { expect, it } from 'vitest';
import { compareMetrics, diffSetups } from '../../session/facts/comparedMetrics.ts';
import { emptyRunMetrics } from '../../session/contract/comparison.ts';
import { emptyFrame } from '../../session/contract/pageState.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../../trace/run.ts';
import { clusterComparisonWords } from './compareWords.ts';

const { metrics } = clusterComparisonWords;

it('lists the metrics that differ in one sentence for screen readers', () => {
  const busy = { ...emptyFrame, metrics: { ...emptyRunMetrics, elections: 2, messages: 1234, leaderlessMs: 187.4 } };
  expect(metrics.spoken(compareMetrics(emptyFrame, emptyFrame))).toMatchInlineSnapshot(`"No metric differs so far."`);
  expect(metrics.spoken(compareMetrics(emptyFrame, busy))).toMatchInlineSnapshot(
    `"Elections held: 0 and 2; Time without a working leader: 0 ms and 187 ms; Messages sent: 0 and 1,234."`,
  );
});

it('the leader metric shows the leader’s name, or “none”', () => {
  expect(metrics.value({ kind: 'nobody' })).toBe('none');
  expect(metrics.value({ kind: 'leader', leaders: ['S4'], term: 5, hindered: false })).toBe('S4');
  expect(metrics.value({ kind: 'leader', leaders: ['S4'], term: 5, hindered: true })).toBe('S4, can’t commit');
});

it('labels the two clusters by the setting in which they differ', () => {
  const cluster = emptyClusterSetup(3);
  const a: RunSetup = { seed: 1, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings };
  const named = (b: RunSetup) => {
    const all = diffSetups(a, b);
    return [clusterComparisonWords.subject(all), clusterComparisonWords.side(all, a, 0), clusterComparisonWords.side(all, b, 1)];
  };
  const with_ = (is: Partial<RunSetup['cluster']>): RunSetup => ({ ...a, cluster: { ...cluster, ...is } });
  expect(named(a)).toEqual(['nothing', 'first cluster', 'second cluster']);
  expect(named(with_({ options: { ...cluster.options, preVote: true } }))).toEqual(['PreVote', 'PreVote off', 'PreVote on']);
  expect(named(with_({ bugs: ['commitWithoutMajority'] }))).toEqual(['Bugs', 'no bug', 'commitWithoutMajority']);
});

it('says how many options differ', () => {
  expect(clusterComparisonWords.dialog.differs([])).toMatchInlineSnapshot(`"The same so far."`);
  expect(clusterComparisonWords.dialog.differs(['PreVote'])).toMatchInlineSnapshot(`"Differs in PreVote."`);
  expect(clusterComparisonWords.dialog.differs(['PreVote', 'CheckQuorum'])).toMatchInlineSnapshot(
    `"Differs in 2 options. With only one, it’s easier to see what it does."`,
  );
});
