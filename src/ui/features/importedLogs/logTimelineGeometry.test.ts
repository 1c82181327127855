import { expect, it } from 'vitest';
import type { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import { logAxisTicks } from './logTimelineGeometry.ts';

const logs = { read: { axis: { of: 'time' }, trace: { files: [{ clock: 'date' }] } } } as unknown as ImportedLogs;

it.each([2, 6, 40, 2000])('an axis over %i days shows dates', (days) => {
  const from = Date.UTC(2020, 5, 1, 10);
  const labels = logAxisTicks(logs, { from, to: from + days * 86_400_000 }, 8).map(({ label }) => label);
  expect(new Set(labels.filter((label) => /^202\d-\d\d-\d\d$/.test(label))).size).toBeGreaterThan(1);
  expect(labels).not.toContain('00:00:00');
});

it('labels no fractions of a second if the timestamps have none', () => {
  const from = Date.UTC(2026, 5, 1, 10);
  const coarse = { read: { ...logs.read, axis: { of: 'time', resolution: 1000 } } } as unknown as ImportedLogs;
  expect(logAxisTicks(coarse, { from, to: from + 1100 }, 8).map(({ at }) => at - from)).toEqual([0, 1000]);
});

it('repeats no label in a run of a few milliseconds', () => {
  const run = { read: { ...logs.read, trace: { files: [{ clock: 'run' }] } } } as unknown as ImportedLogs;
  expect(logAxisTicks(run, { from: 0, to: 2 }, 8).map(({ label }) => label)).toEqual(['0.000 s', '0.001 s', '0.002 s']);
});
