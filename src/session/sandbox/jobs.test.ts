/**
 * Tests sandbox jobs from the page's side to the worker's, over a real message port and with the real watchdog. Both sides run on
 * this thread.
 */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { WATCHDOG_TICK_INTERVAL_MS } from '../../hosts/worker/watchdogTimer.ts';
import { SandboxJobQueue } from './jobs.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { type JobRequest, type SandboxJob, createJobHandler } from './jobTable.ts';
import { startSandboxThread } from './sandboxThread.ts';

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

/** The workers that were started. A worker stops responding after a `hang` job. */
let workers: { ended: boolean; hangs: boolean; port: MessagePort }[] = [];

/** The probes that were started. One answers when the test says so. */
let probes: { ended: boolean; answer(): Promise<void> }[] = [];

function openProbe(port: MessagePort): () => void {
  const probe = {
    ended: false,
    async answer() {
      port.postMessage(1);
      await portsDelivered();
    },
  };
  probes.push(probe);
  return () => {
    probe.ended = true;
    port.close();
  };
}

/** Node delivers messages of ports once in each turn of its event loop. */
async function portsDelivered(): Promise<void> {
  for (let turn = 0; turn < 2; turn += 1) await new Promise((turned) => setImmediate(turned));
}

/** Starts a job whose worker stops responding. */
function hang(lane: SandboxJobQueue): Promise<{ end: Promise<unknown> }> {
  return new Promise((began) => {
    const end = lane.run({ job: 'hang', input: null }, { onProgress: () => began({ end }) });
  });
}

const laneOf = (): SandboxJobQueue =>
  new SandboxJobQueue((role, listener) =>
    startSandboxThread(role, listener, (opened, port) => {
      if (opened === 'probe') return openProbe(port);
      const worker = { ended: false, hangs: false, port };
      workers.push(worker);
      let ms = 0;
      const breathe = (): Promise<void> => new Promise((turned) => setImmediate(turned));
      const hear = createJobHandler(table, {
        postReport: (report) => port.postMessage(report),
        now: () => (ms += 4),
        wording: minimalFailureReasonFormatter,
        yieldToEventLoop: breathe,
      });
      port.onmessage = ({ data }: MessageEvent<JobRequest>) => {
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
  [workers, probes] = [[], []];
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  for (const { port } of workers) port.close();
  vi.useRealTimers();
});

it('reports progress in order and the result, and reuses the worker, even after a job throws', async () => {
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

it('cancels a running and a queued job, and reports no further progress for either', async () => {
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

it('replaces a hung worker after three watchdog ticks and a probe, and ends an idle one only after a long timeout', async () => {
  const lane = laneOf();
  await lane.run({ job: 'count', input: 1 }, {});
  vi.advanceTimersByTime(100 * WATCHDOG_TICK_INTERVAL_MS);
  const { end: stuck } = await hang(lane);
  const next = lane.run({ job: 'count', input: 1 }, {});
  vi.advanceTimersByTime(2 * WATCHDOG_TICK_INTERVAL_MS);
  expect(probes).toEqual([]);
  vi.advanceTimersByTime(WATCHDOG_TICK_INTERVAL_MS);
  await probes[0]?.answer();
  expect(workers.map(({ ended }) => ended)).toEqual([false]);
  vi.advanceTimersByTime(WATCHDOG_TICK_INTERVAL_MS);
  expect(probes.map(({ ended }) => ended)).toEqual([true]);
  expect([await stuck, await next]).toEqual([{ is: 'stuck' }, { is: 'done', result: 'counted' }]);
  expect(workers.map(({ ended }) => ended)).toEqual([true, false]);
  vi.advanceTimersByTime(3_600_000);
  expect(workers.map(({ ended }) => ended)).toEqual([true, true]);
});

it('waits for a silent worker while the machine is too slow to finish a probe, and needs a new probe for the next silence', async () => {
  const lane = laneOf();
  await hang(lane);
  vi.advanceTimersByTime(40 * WATCHDOG_TICK_INTERVAL_MS);
  expect([...workers, ...probes].map(({ ended }) => ended)).toEqual([false, false]);
  await probes[0]?.answer();
  workers[0]?.port.postMessage(null);
  await portsDelivered();
  vi.advanceTimersByTime(40 * WATCHDOG_TICK_INTERVAL_MS);
  expect([...workers, ...probes].map(({ ended }) => ended)).toEqual([false, true, false]);
});

it('ends a silent worker when its probe never starts', async () => {
  const { end } = await hang(laneOf());
  vi.advanceTimersByTime(130 * WATCHDOG_TICK_INTERVAL_MS);
  expect(await end).toEqual({ is: 'stuck' });
  expect(probes.map(({ ended }) => ended)).toEqual([true]);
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
