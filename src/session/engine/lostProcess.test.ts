/**
 * Tests that the death of a node's worker is recorded as a crash, so that the run stays reproducible whichever worker dies and
 * whenever it does.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { createPrng, nextIntBelow } from '../../base/prng.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { RunRecorder } from '../page/runRecorder.ts';
import { savedRunToScenarioText } from './exportSavedRun.ts';
import { openScenario, exportScenarioText } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';

let page: TestPage;

beforeEach(async () => {
  page = new TestPage();
  await page.open();
});

const reason = 'its worker gave no reply for 4 seconds';

const set = (key: string, value: string, to = page.leader.id) => ({ type: 'propose', to, command: { set: [key, value] } }) as const;

/** Asserts that the run is reproducible, both on one thread and from its exported scenario. */
async function expectSameAgain(): Promise<void> {
  const { workers, inline, events } = page.verify();
  expect(workers).toBe(inline);
  const { frame } = page.state;
  expect(events).toBe(frame.endEvents);
  const again = new TestPage();
  const { remarks } = again.applyUpdate(await openScenario(again.engine, exportScenarioText(page.engine), minimalFailureReasonFormatter));
  expect(remarks?.map(({ tone }) => tone)).toEqual(['info']);
  again.applyUpdate(await again.engine.seekEvent(frame.eventCount));
  expect(again.state.frame.nodes).toEqual(frame.nodes);
  expect(again.verify().inline).toBe(inline);
}

describe('a worker that dies during a step', () => {
  it('is recorded as a crash with its reason, and the run continues and stays reproducible', async () => {
    await page.play(1000);
    const lost = page.leader.id;
    page.host.lose(lost, reason);
    const update = await page.engine.advance(3000, Infinity);
    page.applyUpdate(update);
    expect(update.lost).toEqual([{ node: lost, reason, wasUp: true }]);
    expect(page.node(lost)).toMatchObject({ status: 'down', error: reason });
    const crash = assertDefined(page.state.events.at(-1), 'an event');
    expect(crash).toMatchObject({ kind: 'command', command: { type: 'crash', node: lost, reason }, error: null });
    expect(page.state.frame.branches).toHaveLength(1);
    await page.play(3000);
    expect(page.leader.id).not.toBe(lost);
    await expectSameAgain();
    await page.command({ type: 'restart', node: lost }, 3000);
    await page.play(3500);
    expect(page.node(lost)).toMatchObject({ status: 'up', error: null });
    await expectSameAgain();
  });

  it('loses only the command that it was handling', async () => {
    await page.play(1000);
    await page.command(set('x', '1'), 1000);
    await page.play(1200);
    const lost = page.leader.id;
    page.host.lose(lost, reason);
    const { lost: told } = await page.command(set('y', '2'), 1200);
    expect(told?.map(({ node }) => node)).toEqual([lost]);
    expect(page.state.frame.requests).toHaveLength(1);
    expect(page.state.events.at(-1)?.command).toMatchObject({ type: 'crash' });
    expect(page.state.frame.time).toBe(1200);
    await page.play(3000);
    await expectSameAgain();
  });

  it('starts a branch if recorded events were being replayed, and keeps the original branch', async () => {
    await page.play(2000);
    const old = structuredClone(page.state.frame);
    page.applyUpdate(await page.engine.seekTime(1000));
    page.applyUpdate(await page.engine.advance(1001, Infinity));
    page.host.lose(page.leader.id, reason);
    page.applyUpdate(await page.engine.advance(2000, Infinity));
    expect(page.state.frame.branches.map(({ begunBy }) => begunBy)).toEqual([
      null,
      { type: 'crash', node: page.state.events.at(-1)?.node, reason },
    ]);
    await page.play(3000);
    await expectSameAgain();
    page.applyUpdate(await page.engine.switchBranch(0));
    expect(page.state.frame.nodes).toEqual(old.nodes);
    await expectSameAgain();
  });

  it('crashes both nodes if a second worker dies at the same time', async () => {
    await page.play(1000);
    page.host.lose('S1', reason);
    page.host.lose('S2', reason);
    expect(page.applyUpdate(await page.engine.advance(3000, Infinity)).lost).toHaveLength(2);
    expect(page.state.frame.nodes.map(({ status }) => status)).toEqual(['down', 'down', 'up']);
    await expectSameAgain();
  });

  it('leaves the trace reproducible through 40 rounds of random failures, commands and seeks', async () => {
    const prng = createPrng(8);
    for (let round = 0; round < 40; round += 1) {
      const { time, nodes } = page.state.frame;
      const node = `S${1 + nextIntBelow(prng, 3)}`;
      const isDown = nodes.find(({ id }) => id === node)?.status === 'down';
      // Times that aren't whole microseconds.
      const until = time + nextIntBelow(prng, 200_000) / 1777;
      if (isDown) await page.command({ type: 'restart', node }, time);
      else if (nextIntBelow(prng, 2) === 0) page.host.lose(node, `${reason}, ${round}`);
      else await page.command(set(`k${round}`, 'v', node), time);
      if (nextIntBelow(prng, 4) === 0)
        page.applyUpdate(await page.engine.seekEvent(Math.max(0, page.state.frame.eventCount - nextIntBelow(prng, 30))));
      page.applyUpdate(await page.engine.advance(until, Infinity));
    }
    expect(page.state.events.filter(({ command }) => command?.type === 'crash' && command.reason !== undefined).length).toBeGreaterThan(5);
    const { workers, inline } = page.verify();
    expect(workers).toBe(inline);
  });
});

describe('a worker that fails to start', () => {
  it('on a restart is reported, and its node stays down', async () => {
    await page.play(1000);
    await page.command({ type: 'crash', node: 'S2' }, 1000);
    page.host.broken.set('S2', 'its worker could not be loaded');
    const { lost } = await page.command({ type: 'restart', node: 'S2' }, 1000);
    expect(lost).toEqual([{ node: 'S2', reason: 'its worker could not be loaded', wasUp: false }]);
    expect(page.node('S2')).toMatchObject({ status: 'down', error: null });
    expect(page.state.events.at(-1)?.command?.type).toBe('crash');
    await page.play(2000);
    await expectSameAgain();
  });

  it('when playing from the past is recorded as a crash on a new branch', async () => {
    await page.play(1000);
    page.applyUpdate(await page.engine.seekTime(500));
    page.host.broken.set('S2', 'its worker could not be loaded');
    const { lost } = page.applyUpdate(await page.engine.advance(800, Infinity));
    expect(lost).toMatchObject([{ node: 'S2', wasUp: true }]);
    expect(page.state.frame.branches).toHaveLength(2);
    expect(page.state.events.find(({ command }) => command?.type === 'crash')).toMatchObject({ time: 500, node: 'S2' });
    await expectSameAgain();
  });
});

describe('a worker that dies while idle', () => {
  it('is recorded as one crash when crashLostNodes is called', async () => {
    await page.play(1000);
    const { eventCount } = page.state.frame;
    page.host.lose('S1', 'an error in its worker: boom');
    expect(page.applyUpdate(page.engine.crashLostNodes()).lost).toHaveLength(1);
    expect(page.state.frame).toMatchObject({ eventCount: eventCount + 1, time: 1000 });
    expect(page.node('S1').error).toBe('an error in its worker: boom');
    expect(page.applyUpdate(page.engine.crashLostNodes()).lost).toBeUndefined();
    await page.play(2000);
    await expectSameAgain();
  });

  it('causes no crash while a past moment is shown', async () => {
    await page.play(1000);
    page.applyUpdate(await page.engine.seekTime(500));
    page.host.lose('S1', 'an error in its worker: boom');
    expect(page.applyUpdate(page.engine.crashLostNodes()).lost).toBeUndefined();
    await page.play(2000);
    expect(page.node('S1').status).toBe('up');
    await expectSameAgain();
  });
});

it('a run that the page has saved opens in another engine as it was, with its branches', async () => {
  const keeper = new RunRecorder();
  const take = (update: Parameters<TestPage['applyUpdate']>[0]): void => {
    page.applyUpdate(update);
    keeper.recordUpdate(structuredClone(update), page.state.frame.branch);
  };
  expect(keeper.toSavedRun(page.state, page.state.frame.time)).toBeNull();
  take(await page.engine.open({ setup: page.state.setup, title: 'a title' }));
  take(await page.engine.advance(1000, Infinity));
  take(await page.engine.applyCommands([{ command: set('x', '1'), time: 1000 }]));
  take(await page.engine.advance(1500, Infinity));
  take(await page.engine.seekTime(1100));
  take(await page.engine.applyCommands([{ command: { type: 'crash', node: page.leader.id }, time: 1100 }]));
  take(await page.engine.applyCommands([{ command: { type: 'crash', node: 'S3' }, time: 1200 }]));
  take(await page.engine.seekTime(1150));
  take(await page.engine.advance(1160.5, Infinity));
  const kept = assertDefined(keeper.toSavedRun(page.state, page.state.frame.time), 'a kept run');
  const again = new TestPage();
  again.applyUpdate(await again.engine.reopen(structuredClone(kept)));
  expect(again.state.frame).toEqual(page.state.frame);
  expect(again.state.events).toEqual(page.state.events);
  expect(again.state.title).toBe('a title');
  expect(again.verify()).toEqual(page.verify());
  expect(exportScenarioText(again.engine)).toBe(exportScenarioText(page.engine));
  for (const each of [page, again]) {
    each.applyUpdate(await each.engine.switchBranch(0));
    each.applyUpdate(await each.engine.advance(3000, Infinity));
  }
  expect(again.state.frame).toEqual(page.state.frame);
  // The saved run can also be converted to a scenario without an engine.
  const opened = new TestPage();
  opened.applyUpdate(await openScenario(opened.engine, savedRunToScenarioText(kept), minimalFailureReasonFormatter));
  expect(opened.state.frame.endEvents).toBe(kept.events);
});
