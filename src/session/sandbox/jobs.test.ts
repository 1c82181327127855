/** Jobs from the page's end to the worker's, over a real port and under the real watch, with both ends on this thread. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { BEAT_MS } from '../../hosts/worker/pulse.ts';
import { JobLane } from './jobs.ts';
import { type JobOrder, type SandboxJob, serveJobs } from './jobTable.ts';
import { sandboxThread } from './sandboxThread.ts';

let letGo = 0;
const table: Record<string, SandboxJob> = {
  *count(to: number) {
    for (let at = 1; at <= to; at += 1) yield at % 2 === 0 ? at : null;
    return 'counted';
  },
  *endless() {
    try {
      for (;;) yield 'on';
    } finally {
      letGo += 1;
    }
  },
  *broken() {
    yield null;
    throw new Error('boom');
  },
};

/** The workers that were started. One that is told `hang` says nothing more. */
let workers: { ended: boolean; hangs: boolean; port: MessagePort }[] = [];

const laneOf = (): JobLane =>
  new JobLane((role, listener) =>
    sandboxThread(role, listener, (_role, port) => {
      const worker = { ended: false, hangs: false, port };
      workers.push(worker);
      let ms = 0;
      const breathe = (): Promise<void> => new Promise((turned) => setImmediate(turned));
      const hear = serveJobs(table, { say: (report) => port.postMessage(report), now: () => (ms += 4), breathe });
      port.onmessage = ({ data }: MessageEvent<JobOrder>) => {
        if ('job' in data && data.job === 'hang') {
          worker.hangs = true;
          port.postMessage({ is: 'progress', progress: 'began' });
        }
        if (!worker.hangs) hear(data);
      };
      return () => (worker.ended = true);
    }),
  );

beforeEach(() => {
  workers = [];
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  for (const { port } of workers) port.close();
  vi.useRealTimers();
});

it('tells progress in order, then the result, and keeps its worker for the next job, after one that threw as well', async () => {
  const lane = laneOf();
  const heard: unknown[] = [];
  const ends = await Promise.all([
    lane.run({ job: 'count', input: 6 }, { onProgress: (at) => heard.push(at) }),
    lane.run({ job: 'broken', input: null }, {}),
    lane.run({ job: 'count', input: 1 }, {}),
  ]);
  expect(ends).toEqual([
    { is: 'done', result: 'counted' },
    { is: 'failed', error: expect.stringContaining('boom') as unknown },
    { is: 'done', result: 'counted' },
  ]);
  expect([heard, workers.length]).toEqual([[2, 4, 6], 1]);
});

it('cancels a job that runs and one that waits, and says no more of either', async () => {
  const lane = laneOf();
  const stop = new AbortController();
  const onProgress = vi.fn(() => stop.abort());
  const before = letGo;
  const ends = await Promise.all([
    lane.run({ job: 'endless', input: null }, { signal: stop.signal, onProgress }),
    lane.run({ job: 'endless', input: null }, { signal: stop.signal, onProgress }),
    lane.run({ job: 'count', input: 1 }, {}),
  ]);
  expect(ends.map(({ is }) => is)).toEqual(['cancelled', 'cancelled', 'done']);
  expect([onProgress.mock.calls.length, letGo - before, workers.length]).toEqual([1, 1, 1]);
});

it('ends a silent worker after three beats but never an idle one, and gives the next job a fresh worker, which goes after long rest', async () => {
  const lane = laneOf();
  await lane.run({ job: 'count', input: 1 }, {});
  vi.advanceTimersByTime(100 * BEAT_MS);
  let stuck!: Promise<unknown>;
  await new Promise((began) => {
    stuck = lane.run({ job: 'hang', input: null }, { onProgress: began });
  });
  const next = lane.run({ job: 'count', input: 1 }, {});
  vi.advanceTimersByTime(2 * BEAT_MS);
  expect(workers.map(({ ended }) => ended)).toEqual([false]);
  vi.advanceTimersByTime(BEAT_MS);
  expect([await stuck, await next]).toEqual([{ is: 'stuck' }, { is: 'done', result: 'counted' }]);
  expect(workers.map(({ ended }) => ended)).toEqual([true, false]);
  vi.advanceTimersByTime(3_600_000);
  expect(workers.map(({ ended }) => ended)).toEqual([true, true]);
});

it('ends a worker that floods the page, or whose progress can’t be read', async () => {
  const lane = laneOf();
  expect(await lane.run({ job: 'endless', input: null }, {}).finally(() => workers[0]?.port.dispatchEvent(cancel()))).toMatchObject({
    error: expect.stringContaining('without end') as unknown,
  });
  const unread = (): never => {
    throw new TypeError('no verdict');
  };
  expect(await lane.run({ job: 'count', input: 2 }, { onProgress: unread })).toMatchObject({ is: 'failed' });
  expect(workers.map(({ ended }) => ended)).toEqual([true, true]);
});

/** A worker on this thread can't be ended from outside. */
const cancel = (): Event => new MessageEvent('message', { data: { cancel: true } });
