/** Tests how `WorkerHost` reuses workers, and handles those that die or hang. They are fakes; e2e/workers.spec.ts covers real threads. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createPrng } from '../../base/prng.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeStartParams } from '../../raft/node.ts';
import { defaultDiskSettings, defaultNetworkSettings, defaultRaftOptions, emptyClusterSetup } from '../../trace/run.ts';
import { CRASH_REASON_MAX } from '../../trace/inputLimits.ts';
import { restoreCheckpointOnHost, runUntilTimeAsync } from '../drive.ts';
import { ProcessLost } from '../host.ts';
import { runOneEvent, startSameThreadRun } from '../inline/sameThreadHost.ts';
import { createNodeWorkerHandler } from './nodeProcess.ts';
import type { MessagePortHandover, NodeWorkerRequest } from './protocol.ts';
import { WATCHDOG_TICK_INTERVAL_MS } from './watchdogTimer.ts';
import { WorkerHost } from './workerHost.ts';

/** A fake worker that runs the real node handler over a real port. Set `dumb` to stop it from replying. */
class StandIn {
  static all: StandIn[] = [];
  onerror: ((event: { message?: string; preventDefault: () => void }) => void) | null = null;
  dumb = false;
  ended = false;
  #port: MessagePort | null = null;

  constructor() {
    StandIn.all.push(this);
  }

  postMessage({ port }: MessagePortHandover): void {
    const answer = createNodeWorkerHandler();
    this.#port = port;
    port.onmessage = (event: MessageEvent<NodeWorkerRequest>) => {
      if (!this.dumb) port.postMessage(answer(event.data));
    };
  }

  terminate(): void {
    this.ended = true;
    this.#port?.close();
  }
}

const start = (id: string): NodeStartParams => ({
  id,
  options: defaultRaftOptions,
  config: { voters: ['S1'], votersOutgoing: [], learners: [] },
  disk: { currentTerm: 0, votedFor: null, log: { entries: [], snapshotIndex: 0, snapshotTerm: 0 }, snapshot: null },
  commitIndex: 0,
  restarted: false,
  prng: createPrng(11),
  now: 0,
});
const beat = { kind: 'timer', now: 400 } as const;

let host: WorkerHost;
let idleLosses = 0;
const worker = (i: number): StandIn => StandIn.all[i] as StandIn;
const lossOf = async (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => 'an answer',
    (error: unknown) => error,
  );

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  vi.stubGlobal('Worker', StandIn);
  StandIn.all = [];
  idleLosses = 0;
  host = new WorkerHost(() => (idleLosses += 1));
  await host.start(start('S1'));
});

afterEach(() => {
  host.dispose();
  expect(vi.getTimerCount()).toBe(0);
  vi.useRealTimers();
});

it('a worker that does not reply for 4 seconds is terminated, and the step fails with ProcessLost', async () => {
  worker(0).dumb = true;
  const step = lossOf(host.step('S1', beat));
  vi.advanceTimersByTime(8 * WATCHDOG_TICK_INTERVAL_MS);
  expect(worker(0).ended).toBe(false);
  vi.advanceTimersByTime(WATCHDOG_TICK_INTERVAL_MS);
  expect(worker(0).ended).toBe(true);
  expect(await step).toEqual(new ProcessLost('S1', 'its worker gave no reply for 4 seconds'));
  // Further steps fail until the node is started again.
  expect(await lossOf(host.step('S1', beat))).toBeInstanceOf(ProcessLost);
  await host.start(start('S1'));
  expect(worker(1).ended).toBe(false);
  expect(host.lostWhileIdle()).toBeNull();
});

it('an overdue worker is not terminated while mayBeSlow returns true', async () => {
  host.dispose();
  const mayBeSlow = vi.fn((_call: object) => true);
  host = new WorkerHost(undefined, { start: (name) => new Worker('', { name }), stepTimeoutBeats: 3, mayBeSlow });
  await host.start(start('S1'));
  worker(1).dumb = true;
  const step = lossOf(host.step('S1', beat));
  vi.advanceTimersByTime(3 * WATCHDOG_TICK_INTERVAL_MS);
  expect(mayBeSlow).not.toHaveBeenCalled();
  vi.advanceTimersByTime(40 * WATCHDOG_TICK_INTERVAL_MS);
  expect(worker(1).ended).toBe(false);
  expect(new Set(mayBeSlow.mock.calls.flat()).size).toBe(1);
  mayBeSlow.mockReturnValue(false);
  vi.advanceTimersByTime(WATCHDOG_TICK_INTERVAL_MS);
  expect(await step).toBeInstanceOf(ProcessLost);
});

it('a worker does not time out because the host thread was suspended', async () => {
  worker(0).dumb = true;
  const step = lossOf(host.step('S1', beat));
  const clock = performance.now.bind(performance);
  let slept = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => clock() + slept);
  for (let i = 0; i < 20; i += 1) {
    vi.advanceTimersByTime(5 * WATCHDOG_TICK_INTERVAL_MS);
    // The machine sleeps: the clock advances, but no timer fires.
    slept += 3_600_000;
  }
  now.mockRestore();
  expect(worker(0).ended).toBe(false);
  host.stop('S1');
  expect(await step).toBeInstanceOf(ProcessLost);
});

it('an idle worker does not time out', () => {
  vi.advanceTimersByTime(1000 * WATCHDOG_TICK_INTERVAL_MS);
  expect(worker(0).ended).toBe(false);
});

it('a worker that is still loading times out after 30 seconds', async () => {
  const slow = lossOf(host.start(start('S2')));
  worker(1).dumb = true;
  vi.advanceTimersByTime(59 * WATCHDOG_TICK_INTERVAL_MS);
  expect(worker(1).ended).toBe(false);
  vi.advanceTimersByTime(2 * WATCHDOG_TICK_INTERVAL_MS);
  expect(await slow).toEqual(new ProcessLost('S2', 'its worker gave no reply for 30 seconds'));
});

it('an uncaught worker error is reported as ProcessLost, both during a step and while idle', async () => {
  const preventDefault = vi.fn();
  worker(0).dumb = true;
  const step = lossOf(host.step('S1', beat));
  worker(0).onerror?.({ message: `Uncaught Error: ${'x'.repeat(500)}\n at somewhere`, preventDefault });
  const loss = (await step) as ProcessLost;
  expect(loss.message).toMatch(/^an error in its worker: Error: x+…$/);
  expect(loss.message).toHaveLength(CRASH_REASON_MAX);
  expect(idleLosses).toBe(0);
  await host.start(start('S1'));
  worker(1).onerror?.({ message: 'Uncaught boom', preventDefault });
  expect(idleLosses).toBe(1);
  expect(host.lostWhileIdle()).toEqual(new ProcessLost('S1', 'an error in its worker: boom'));
  expect(preventDefault).toHaveBeenCalledTimes(2);
  await host.start(start('S1'));
  // If the script can't be loaded, browsers send a plain Event, which has no message.
  worker(2).onerror?.({ preventDefault });
  expect(host.lostWhileIdle()?.message).toBe('its worker could not be loaded');
});

it('an uncaught error in one worker leaves the other workers running', async () => {
  await host.start(start('S2'));
  worker(0).onerror?.({ message: 'boom', preventDefault: () => undefined });
  expect(StandIn.all.map(({ ended }) => ended)).toEqual([true, false]);
  expect(await lossOf(host.step('S2', beat))).toBe('an answer');
});

it('adopt starts a new worker if the current one is dead or busy', async () => {
  const memory = cloneNode(host.memory('S1'));
  worker(0).dumb = true;
  const step = lossOf(host.step('S1', beat));
  expect(await host.adopt(memory)).toEqual(memory);
  expect(await step).toBeInstanceOf(ProcessLost);
  expect(StandIn.all.map(({ ended }) => ended)).toEqual([true, false]);
  worker(1).onerror?.({ message: 'boom', preventDefault: () => undefined });
  expect(await host.adopt(memory)).toEqual(memory);
  expect(host.lostWhileIdle()).toBeNull();
  expect(StandIn.all.map(({ ended }) => ended)).toEqual([true, true, false]);
});

it('another run keeps the healthy workers of its own nodes, and terminates the others', async () => {
  for (const id of ['S2', 'S3', 'S4']) await host.start(start(id));
  const memory = cloneNode(host.memory('S1'));
  await host.step('S1', beat);
  worker(1).onerror?.({ message: 'boom', preventDefault: () => undefined });
  host.reuseForRun(emptyClusterSetup(3));
  expect(StandIn.all.map(({ ended }) => ended)).toEqual([false, true, false, true]);
  expect(host.lostWhileIdle()).toBeNull();
  expect(await host.adopt(memory)).toEqual(memory);
  expect(host.memory('S1')).toEqual(memory);
  expect(StandIn.all).toHaveLength(4);
});

it('reused workers follow the bugs of each run, and keep nothing from the run before', async () => {
  const endStates = [];
  for (const bugs of [[], ['half-is-enough'], []]) {
    const setup = { seed: 3, cluster: { ...emptyClusterSetup(2), bugs }, network: defaultNetworkSettings, disk: defaultDiskSettings };
    const inline = startSameThreadRun(setup);
    const simulation = await restoreCheckpointOnHost(inline.simulation.checkpoint(), host.reuseForRun(setup.cluster));
    await runUntilTimeAsync(simulation, host, 1000, () => false);
    while (runOneEvent(inline.simulation, inline.host, 1000));
    expect(simulation.checkpoint()).toEqual(inline.simulation.checkpoint());
    endStates.push(simulation.checkpoint().slots);
  }
  expect(endStates[1], 'the bug changes the run').not.toEqual(endStates[0]);
  expect(StandIn.all).toHaveLength(2);
});
