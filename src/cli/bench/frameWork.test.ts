import { expect, it } from 'vitest';
import { type ChromeTraceEvent, cpuMsPerFrame } from './frameWork.ts';

/** The page's clock shows 100 ms when the trace's clock shows 5 s. */
const stamp: ChromeTraceEvent = { name: 'TimeStamp', pid: 1, tid: 1, ts: 5_000_000 };

function task(pageMs: number, wallMs: number, threadMs: number, tid = 1): ChromeTraceEvent {
  return { name: 'RunTask', pid: 1, tid, ts: stamp.ts + 1000 * (pageMs - 100), dur: 1000 * wallMs, tdur: 1000 * threadMs };
}

it('adds up the thread time of the page’s own thread between drawn frames', () => {
  const before = task(101, 2, 2);
  const first = [task(109.5, 12, 3), task(126, 1, 0.5)];
  const second = [task(142.5, 4, 2), task(150, 5, 5, 2)];
  const unfinished = task(159.5, 4, 4);
  expect(cpuMsPerFrame([stamp, before, ...first, ...second, unfinished], [110, 143, 160], 100)).toEqual([3.5, 2]);
});

it('refuses a trace without thread times', () => {
  expect(() => cpuMsPerFrame([stamp, { ...stamp, name: 'RunTask', dur: 5 }], [110, 143], 100)).toThrow(/thread times/);
});
