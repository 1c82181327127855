import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importSamples } from '../read.testkit.ts';
import type { LeaderChange } from '../why/leaderReport.ts';
import { LiveFindingTracker } from './findingTracker.ts';

it('reports the second loss of a leader that went on in its term after the first', () => {
  const trace = importSamples(...['n1', 'n2', 'n3'].map((node) => `etcd-faults/frozen/${node}.log`));
  const report = assertDefined(trace.why[0], 'a report');
  const change = assertDefined(report.changes[0], 'a change');
  const lost = { ...change, to: null, term: null };
  const resumed = { ...change, to: change.from, term: assertDefined(report.firstLeader, 'a first leader').term };
  const tracker = new LiveFindingTracker();
  const reported = (...changes: LeaderChange[]) =>
    [0, 5000]
      .flatMap((now) => tracker.confirmed({ trace: { ...trace, why: [{ ...report, changes }] }, verdicts: [] }, now))
      .map(({ kind }) => kind);
  expect(reported(lost)).toEqual(['leader', 'change']);
  expect(reported(resumed)).toEqual(['change']);
  expect(reported(resumed, lost)).toEqual(['change']);
  expect(reported(resumed, lost)).toEqual([]);
});
