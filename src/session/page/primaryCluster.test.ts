/**
 * Tests what the page reports, and what it can still do, when its engine is unresponsive or dead. The tests fire the page's
 * watchdog timer themselves.
 */

import { beforeEach, describe, expect, it } from 'vitest';
import type { PageController } from '../contract/page.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { currentLeader } from '../facts/clusterFacts.ts';
import { MAX_SILENT_WATCHDOG_TICKS } from './channel/engineClient.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser, waitForEngines, type FakeEngineWorker } from './fakeBrowser.testkit.ts';

let bench: FakeBrowser;
let page: PageController;
const state = () => ({ ...page.store.getState(), ...page.first.store.getState() });
const newest = (): FakeEngineWorker => bench.lines.at(-1) as FakeEngineWorker;
const says = () => state().notices.at(-1)?.message;

async function beats(count: number, inTime = true): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    bench.beat(inTime);
    await waitForEngines();
  }
}

/** Elects a leader, seeks back, starts a branch with a crash, and steps forward once. */
async function live(): Promise<void> {
  page.setSpeed(Infinity);
  page.play();
  for (let i = 0; i < 40 && currentLeader(state().frame) === null; i += 1) await bench.frame();
  page.pause();
  await waitForEngines();
  page.first.seekEvent(9);
  await waitForEngines();
  void page.first.command({ type: 'crash', node: 'S1' });
  await waitForEngines();
  page.stepForward();
  await waitForEngines();
}

beforeEach(async () => {
  bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
  await page.rerun({}, 'a run of mine');
  await live();
});

describe('an engine that is unresponsive during a request', () => {
  beforeEach(() => {
    newest().stuck = true;
    page.stepForward();
  });

  it('is reported as silent after MAX_SILENT_WATCHDOG_TICKS ticks, and no sooner', async () => {
    await beats(MAX_SILENT_WATCHDOG_TICKS - 1);
    expect(state().trouble).toBeNull();
    await beats(1);
    expect(state().trouble).toEqual({ is: 'silent', seconds: 5 });
  });

  it('is not reported if the page’s own watchdog ticks are late', async () => {
    for (let i = 0; i < 10; i += 1) {
      await beats(MAX_SILENT_WATCHDOG_TICKS - 1);
      await beats(1, false);
    }
    await beats(100, false);
    expect(state().trouble).toBeNull();
  });

  it('is no longer reported once it replies', async () => {
    await beats(MAX_SILENT_WATCHDOG_TICKS);
    newest().stuck = false;
    page.stepForward();
    await waitForEngines();
    expect(state().trouble).toBeNull();
  });

  it('gets twice the timeout after the user chooses to keep waiting', async () => {
    await beats(MAX_SILENT_WATCHDOG_TICKS);
    page.keepWaiting();
    expect(state().trouble).toBeNull();
    await beats(2 * MAX_SILENT_WATCHDOG_TICKS - 1);
    expect(state().trouble).toBeNull();
    await beats(1);
    expect(state().trouble).toEqual({ is: 'silent', seconds: 10 });
  });

  it('can be restarted with the same run, branches and cursor', async () => {
    await beats(MAX_SILENT_WATCHDOG_TICKS);
    const before = state();
    expect(before.frame.branches).toHaveLength(2);
    await page.restartEngine();
    expect(bench.line.closed).toBe(true);
    expect(bench.lines).toHaveLength(2);
    expect(state()).toMatchObject({ trouble: null, phase: 'ready', pending: 0, title: 'a run of mine' });
    expect(state().frame).toEqual(before.frame);
    expect(state().events).toEqual(before.events);
    page.stepForward();
    await waitForEngines();
    expect(state().frame.eventCount).toBe(before.frame.eventCount + 1);
    page.switchBranch(0);
    await waitForEngines();
    expect(state().frame.branch).toBe(0);
  });

  it('is replaced when a new run is opened', async () => {
    await beats(MAX_SILENT_WATCHDOG_TICKS);
    await page.newRun({ ...threeNodeSetup, seed: 4 });
    expect(bench.line.closed).toBe(true);
    expect(state()).toMatchObject({ trouble: null, pending: 0, setup: { seed: 4 } });
    expect(state().frame.branches).toHaveLength(1);
  });

  it('doesn’t block exporting the run or opening a scenario', async () => {
    await beats(MAX_SILENT_WATCHDOG_TICKS);
    const before = state().frame;
    const text = await page.first.exportScenario();
    expect(await page.openScenario(text, 'saved.json')).toBe(true);
    page.first.seekEvent(before.eventCount);
    await waitForEngines();
    expect(state().frame.nodes).toEqual(before.nodes);
  });
});

it('restarting the engine keeps the clock’s time, even between two events', async () => {
  await page.newRun(threeNodeSetup);
  page.setSpeed(1 / 20);
  page.play();
  await bench.frame();
  newest().stuck = true;
  while (newest().calls.at(-1)?.request.op !== 'advance') await bench.frame();
  const now = page.clock.now();
  expect(now).toBeGreaterThan(state().frame.time);
  await beats(MAX_SILENT_WATCHDOG_TICKS);
  expect(state().trouble?.is).toBe('silent');
  await page.restartEngine();
  expect(page.clock.now()).toBeCloseTo(now, 3);
  expect(state()).toMatchObject({ playing: false, frame: { eventCount: 0 } });
});

it('an engine isn’t reported as silent if it has no pending request, or is busy but answers pings', async () => {
  newest().stuck = true;
  await beats(3 * MAX_SILENT_WATCHDOG_TICKS);
  expect(state().trouble).toBeNull();
  newest().stuck = false;
  newest().busy = true;
  page.stepForward();
  await beats(3 * MAX_SILENT_WATCHDOG_TICKS);
  expect(state().trouble).toBeNull();
});

it('an idle engine’s death is reported immediately, and a restart restores its run', async () => {
  const before = state();
  bench.die('boom');
  expect(state().trouble).toEqual({ is: 'died', reason: 'boom' });
  page.stepForward();
  await waitForEngines();
  expect(state().trouble).toEqual({ is: 'died', reason: 'boom' });
  await page.restartEngine();
  expect(state()).toMatchObject({ trouble: null, frame: before.frame });
});

it('an engine that dies while it plays stops the clock', async () => {
  page.play();
  await bench.frame();
  bench.die('boom');
  expect(state()).toMatchObject({ playing: false, trouble: { is: 'died' } });
});

describe('a node worker that dies', () => {
  it('is reported with its reason, the run plays on, and it can be restarted from the message', async () => {
    page.setSpeed(1);
    page.play();
    newest().lose('S2', 'its worker gave no reply for 4 seconds');
    await waitForEngines();
    expect(says()).toEqual({ kind: 'processLost', node: 'S2', reason: 'its worker gave no reply for 4 seconds' });
    expect(state().playing).toBe(true);
    const { id, action } = state().notices.at(-1) ?? { id: 0, action: null };
    expect(action).toEqual({ kind: 'restart', node: 'S2' });
    page.pause();
    page.runNoticeAction(id);
    await waitForEngines();
    expect(state().frame.nodes[1]).toMatchObject({ status: 'up', error: null });
  });

  it('in the first of two clusters crashes in both', async () => {
    expect(await page.compare({ options: { preVote: true } })).toBe(true);
    bench.line.lose('S2', 'boom');
    await waitForEngines();
    expect(state().frame.nodes[1]).toMatchObject({ status: 'down', error: 'boom' });
    expect(page.store.getState().second?.store.getState().frame.nodes[1]).toMatchObject({ status: 'down', error: 'boom' });
    expect(page.store.getState().second?.store.getState().frame.time).toBe(state().frame.time);
  });

  it('in the second of two clusters ends the comparison with its reason', async () => {
    expect(await page.compare({ options: { preVote: true } })).toBe(true);
    page.setSpeed(Infinity);
    page.play();
    await bench.frame();
    await bench.frame();
    newest().lose('S2', 'boom');
    await waitForEngines();
    expect(state().notices.map(({ message }) => message)).toContainEqual({ kind: 'twinLost', reason: 'S2 stopped: boom' });
    expect(page.store.getState().second).toBeNull();
    expect(newest().closed).toBe(true);
    expect(state().frame.nodes[1]?.status).toBe('up');
  });
});

describe('the second cluster’s engine', () => {
  beforeEach(async () => {
    expect(await page.compare({ options: { preVote: true } })).toBe(true);
  });

  it('when it is silent, can be ended with the comparison', async () => {
    newest().stuck = true;
    page.stepForward();
    await waitForEngines();
    await beats(MAX_SILENT_WATCHDOG_TICKS);
    expect(says()).toEqual({ kind: 'twinSilent', seconds: 5 });
    page.runNoticeAction(state().notices.at(-1)?.id ?? 0);
    await waitForEngines();
    expect(state()).toMatchObject({ pending: 0, second: null });
    expect(newest().closed).toBe(true);
    expect(state().trouble).toBeNull();
  });

  it('when it dies, ends the comparison and not the run', async () => {
    newest().die('boom');
    expect(says()).toEqual({ kind: 'twinLost', reason: 'boom' });
    page.stepForward();
    await waitForEngines();
    expect(state()).toMatchObject({ phase: 'ready', pending: 0 });
  });
});

it.each([
  [{}, 5, 9],
  [{}, 10, 10],
  [{ followsCursor: true }, 5, 5],
] as const)('with event 9 selected as %j, going to event %d leaves event %d selected', async (how, target, event) => {
  page.first.seekEvent(9);
  await waitForEngines();
  page.first.select({ kind: 'event', event: 9, ...how });
  page.first.seekEvent(target);
  await waitForEngines();
  expect(state().selection).toMatchObject({ event });
});
