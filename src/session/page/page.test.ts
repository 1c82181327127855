import { beforeEach, describe, expect, it } from 'vitest';
import { findKnownBug } from '../../bugs/zoo.ts';
import { type KnownBugScenario, knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { sampleForTestTier } from '../../testing/sweep.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { canPlaybackAdvance, currentLeader } from '../facts/clusterFacts.ts';
import type { PageController } from '../contract/page.ts';
import { crashLeader } from './faultActions.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';

let bench: FakeBrowser;
let page: PageController;
const frame = () => page.first.store.getState().frame;

/** Opens a manual-mode run with at least eight events. */
async function openManual(): Promise<void> {
  const steps = [{ campaign: 'S1' }, { settle: true }];
  const document = { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'manual' }, steps };
  expect(await page.openScenario(JSON.stringify(document), 'manual.json')).toBe(true);
}

beforeEach(async () => {
  bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
});

describe('playing', () => {
  it('moves the clock by itself and asks the engine only when an event is due', async () => {
    page.setSpeed(1 / 20);
    page.play();
    await bench.frame();
    const asked = bench.calls.length;
    const begin = page.clock.now();
    await bench.frame(20);
    expect(page.clock.now()).toBeCloseTo(begin + 1, 6);
    expect(bench.calls.length).toBe(asked);
    // The first election timeout is up to 300 virtual ms away.
    for (let i = 0; i < 60; i += 1) await bench.frame(100);
    expect(frame().eventCount).toBeGreaterThan(0);
  });

  it('plays a finished manual run again right after a seek, and stops if the seek leads to its end', async () => {
    await openManual();
    page.seekEnd();
    await waitForEngines();
    for (const target of [0, Infinity]) {
      page.first.seekEvent(target);
      page.play();
      await waitForEngines();
      for (let i = 0; i < 1000 && page.store.getState().playing; i += 1) await bench.frame(100);
      expect([frame().eventCount, page.store.getState().playing]).toEqual([frame().endEvents, false]);
    }
  });

  it('skipWait jumps to the next event and keeps playing', async () => {
    page.setSpeed(1 / 1000);
    page.play();
    await bench.frame();
    const due = frame().nextEventAt;
    page.skipWait();
    for (let i = 0; i < 2; i += 1) await bench.frame();
    // A timer fires, and its node's write is done in the same instant.
    expect(frame().eventCount).toBe(2);
    expect(frame().time).toBeCloseTo(due ?? NaN, 1);
    expect(page.store.getState().playing).toBe(true);
  });

  it('elects a leader within 20 frames at maximum speed', async () => {
    page.setSpeed(Infinity);
    page.play();
    for (let i = 0; i < 20 && currentLeader(frame()) === null; i += 1) await bench.frame();
    expect(currentLeader(frame())).not.toBeNull();
  });

  it('stops when paused', async () => {
    page.play();
    await bench.frame();
    page.pause();
    const now = page.clock.now();
    await bench.frame(90);
    await bench.frame(90);
    expect(page.clock.now()).toBe(now);
  });

  it('keeps the speed within its bounds', () => {
    page.setSpeed(1e9);
    expect(page.store.getState().speed).toBe(100);
    page.setSpeed(0);
    expect(page.store.getState().speed).toBe(1 / 1000);
  });

  it.each([1, 100])('shows the events of a manual run one after the other, each for long enough to see it, at %d×', async (speed) => {
    await openManual();
    expect(frame().eventCount).toBe(0);
    page.setSpeed(speed);
    page.play();
    const seen: number[] = [];
    for (let i = 0; i < 13; i += 1) {
      await bench.frame(100);
      seen.push(frame().eventCount);
    }
    expect(seen).toEqual([0, 0, 1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6]);
  });

  it('resumes a paused manual run, and stops at its end', async () => {
    await openManual();
    expect(canPlaybackAdvance(page.first.store.getState())).toBe(true);
    page.setSpeed(Infinity);
    page.play();
    for (let i = 0; i < 3; i += 1) await bench.frame();
    page.pause();
    expect(frame().eventCount).toBeLessThan(frame().endEvents);
    expect(canPlaybackAdvance(page.first.store.getState())).toBe(true);
    page.toggle();
    for (let i = 0; i < 60; i += 1) await bench.frame();
    expect(frame().eventCount).toBe(frame().endEvents);
    expect(page.store.getState().playing).toBe(false);
    expect(canPlaybackAdvance(page.first.store.getState())).toBe(false);
    page.toggle();
    expect(page.store.getState().playing).toBe(false);
  });

  // The fake workers follow the paper's rules, so a bug only shows in runs that are recorded to their end.
  const byHand = ({ id, text }: KnownBugScenario) => {
    const { network } = JSON.parse(text) as { network: { mode: string } };
    const breaks = findKnownBug(id)?.breaks ?? '';
    return network.mode === 'manual' ? [[id, breaks] as const] : [];
  };
  it.each(sampleForTestTier(knownBugScenarios.flatMap(byHand), 3))(
    '%s: stops at the event that breaks %s, and plays on from there',
    async (name, breaks) => {
      const zoo = knownBugScenarios.find(({ id }) => id === name);
      expect(await page.openScenario(zoo?.text ?? '', 'zoo.json')).toBe(true);
      page.setSpeed(Infinity);
      const brokenAt = () => frame().invariants.find(({ property }) => property === breaks)?.violation?.event;
      // It stops where a chapter ends as well, and the next press goes on.
      for (let presses = 0; presses < 10 && brokenAt() === undefined; presses += 1) {
        page.play();
        for (let i = 0; i < 300 && page.store.getState().playing; i += 1) await bench.frame();
      }
      expect(brokenAt()).toBe(frame().eventCount);
      const at = frame().eventCount;
      if (!canPlaybackAdvance(page.first.store.getState())) return;
      page.play();
      for (let i = 0; i < 3; i += 1) await bench.frame();
      expect(frame().eventCount).toBeGreaterThan(at);
    },
  );
});

describe('notices', () => {
  it('survive a failed import, and are cleared by a new run', async () => {
    page.notify('bad', 'Something of this run.');
    await page.openScenario('{', 'broken.json');
    expect(page.store.getState().notices.map(({ message }) => message)).toContain('Something of this run.');
    await page.newRun(threeNodeSetup);
    expect(page.store.getState().notices).toEqual([]);
  });

  it('about the page survive a new run, with their button', async () => {
    let clicks = 0;
    page.notify('info', 'Something of the page.', { label: 'Undo', run: () => (clicks += 1) }, 'page');
    await page.newRun(threeNodeSetup);
    expect(page.store.getState().notices.map(({ message }) => message)).toEqual(['Something of the page.']);
    const id = page.store.getState().notices[0]?.id ?? 0;
    page.runNoticeAction(id);
    page.runNoticeAction(id);
    expect([clicks, page.store.getState().notices]).toEqual([1, []]);
  });
});

describe('commands', () => {
  const elect = async (): Promise<void> => {
    page.setSpeed(Infinity);
    page.play();
    for (let i = 0; i < 40 && currentLeader(frame()) === null; i += 1) await bench.frame();
    page.pause();
    await waitForEngines();
  };

  it('crash the leader, or show a notice if there is none', async () => {
    crashLeader(page, page.first);
    expect(page.store.getState().notices.at(-1)?.message).toEqual({ kind: 'noLeaderToCrash', inB: false });
    await elect();
    const leader = currentLeader(frame())?.id;
    crashLeader(page, page.first);
    await waitForEngines();
    expect(frame().nodes.find(({ id }) => id === leader)?.status).toBe('down');
  });

  it('resolve with their event ID and request ID', async () => {
    await elect();
    const to = currentLeader(frame())?.id ?? 'nobody';
    const set = { type: 'propose', to, command: { set: ['x', '1'] } } as const;
    // Two identical commands, one that makes no client request, and one that is refused.
    const given = [set, set, { type: 'heal', links: null }, { type: 'restart', node: to }] as const;
    const results = await Promise.all(given.map((command) => page.first.command(command)));
    expect(results.map((result) => result?.request)).toEqual([1, 2, null, undefined]);
    const { events } = page.first.store.getState();
    expect(results.map((result) => events.find(({ id }) => id === result?.event)?.command)).toEqual([...given.slice(0, 3), undefined]);
  });

  it('that are impossible are refused with a notice, and the page stays ready', async () => {
    await elect();
    void page.first.command({ type: 'restart', node: 'S1' });
    await waitForEngines();
    expect(page.store.getState().notices.at(-1)).toMatchObject({
      tone: 'bad',
      message: { kind: 'refused', reason: { kind: 'isNot', node: 'S1', status: 'down' } },
    });
    expect(page.store.getState().phase).toBe('ready');
  });

  it('in the past start a branch, and Undo returns to the same event on the original branch', async () => {
    await elect();
    const before = frame();
    page.first.seekEvent(2);
    await waitForEngines();
    void page.first.command({ type: 'crash', node: 'S1' });
    await waitForEngines();
    expect(frame().branches).toHaveLength(2);
    const notice = page.store.getState().notices.at(-1);
    expect(notice).toMatchObject({ message: { kind: 'branched' }, action: { kind: 'undo' } });
    page.runNoticeAction(notice?.id ?? 0);
    await waitForEngines();
    expect(frame().branch).toBe(0);
    expect(frame().eventCount).toBe(2);
    page.seekEnd();
    await waitForEngines();
    expect(frame().nodes).toEqual(before.nodes);
  });

  it('in the past, between two events, are undone to that exact time', async () => {
    await elect();
    page.seekTime(20.5);
    await waitForEngines();
    const { time, eventCount } = frame();
    void page.first.command({ type: 'crash', node: 'S1' });
    await waitForEngines();
    page.runNoticeAction(page.store.getState().notices.at(-1)?.id ?? 0);
    await waitForEngines();
    expect(frame()).toMatchObject({ branch: 0, time, eventCount });
    expect(time).toBe(20.5);
  });

  it('seekEnd never moves back: time played since the last event is part of the run', async () => {
    page.setSpeed(1 / 20);
    page.play();
    await bench.frame();
    await bench.frame(20);
    const now = page.clock.now();
    expect(now).toBeGreaterThan(frame().endTime);
    page.seekEnd();
    await waitForEngines();
    expect(page.clock.now()).toBe(now);
    expect(page.store.getState().playing).toBe(false);
    const until = frame().endTime;
    expect(until).toBeCloseTo(now, 2);
    page.seekStart();
    await waitForEngines();
    expect(frame().time).toBe(0);
    page.seekEnd();
    await waitForEngines();
    expect(frame()).toMatchObject({ eventCount: frame().endEvents, time: until });
    expect(await page.first.exportScenario()).toContain(`{"run":${until}}`);
  });

  it('are batched when issued faster than the engine replies, and later requests don’t overtake them', async () => {
    await elect();
    const to = currentLeader(frame())?.id ?? 'nobody';
    const asked = bench.calls.length;
    let answers = 0;
    const stop = page.first.store.subscribe((state, before) => {
      if (state.frame !== before.frame) answers += 1;
    });
    for (let i = 0; i < 200; i += 1) void page.first.command({ type: 'propose', to, command: { set: ['x', String(i)] } });
    expect(page.store.getState().pending).toBe(1);
    await Promise.resolve();
    for (let i = 200; i < 300; i += 1) void page.first.command({ type: 'propose', to, command: { set: ['x', String(i)] } });
    await waitForEngines();
    stop();
    expect(page.store.getState().pending).toBe(0);
    expect(bench.calls.slice(asked).map(({ request }) => request.op)).toEqual(['commands', 'commands']);
    expect(answers).toBe(2);
    expect(
      frame()
        .requests.slice(-200)
        .map(({ id }) => id),
    ).toEqual(Array.from({ length: 200 }, (_, i) => 101 + i));
    void page.first.command({ type: 'crash', node: to });
    const text = page.first.exportScenario();
    page.stepForward();
    await waitForEngines();
    expect(bench.calls.slice(asked + 2).map(({ request }) => request.op)).toEqual(['commands', 'export', 'step']);
    expect(await text).toContain('"crash"');
  });

  it('that are all refused leave the clock where it is', async () => {
    await elect();
    page.setSpeed(1 / 1000);
    page.play();
    await bench.frame();
    await bench.frame(90);
    const now = page.clock.now();
    expect(now).toBeGreaterThan(frame().time);
    void page.first.command({ type: 'restart', node: 'S1' });
    await waitForEngines();
    expect(page.clock.now()).toBe(now);
  });

  it('rapid seeks are coalesced, and the last one wins', async () => {
    await elect();
    const asked = bench.calls.length;
    for (let i = 0; i < 30; i += 1) page.first.seekEvent(i % 5);
    page.first.seekEvent(3);
    await waitForEngines();
    expect(frame().eventCount).toBe(3);
    expect(bench.calls.length).toBeLessThan(asked + 5);
  });
});

describe('import, export and failures', () => {
  it('an invalid scenario leaves the run unchanged, and the notice names the file', async () => {
    const before = frame();
    expect(await page.openScenario('{"version": 2}', 'mine.json')).toBe(false);
    expect(frame()).toBe(before);
    expect(page.store.getState().notices.at(-1)?.message).toEqual({
      kind: 'documentRefused',
      document: 'mine.json',
      reason: { kind: 'document', defect: expect.stringMatching(/^version: expected the version 1/) as string },
    });
  });

  it('an exported scenario reproduces the nodes’ state', async () => {
    page.setSpeed(Infinity);
    page.play();
    for (let i = 0; i < 10; i += 1) await bench.frame();
    page.pause();
    await waitForEngines();
    const before = frame();
    const text = await page.first.exportScenario();
    expect(await page.openScenario(text, 'again.json')).toBe(true);
    page.seekEnd();
    await waitForEngines();
    expect(frame().nodes).toEqual(before.nodes);
  });

  it('an exported schedule reproduces the nodes’ state, and a schedule for one event has only the steps it needs', async () => {
    page.setSpeed(Infinity);
    page.play();
    for (let i = 0; i < 10; i += 1) await bench.frame();
    page.pause();
    await waitForEngines();
    const { nodes, eventCount } = frame();
    const logs = (each: typeof nodes) =>
      each.map(({ id, role, currentTerm, commitIndex, entries }) => [id, role, currentTerm, commitIndex, entries]);
    await expect(page.first.exportSchedule(eventCount + 1)).rejects.toMatchObject({ reason: { kind: 'notYet', event: eventCount + 1 } });
    const cone = JSON.parse(await page.first.exportSchedule(1)) as { steps: unknown[] };
    expect(cone.steps).toHaveLength(1);
    expect(await page.openScenario(await page.first.exportSchedule(null), 'byHand.json')).toBe(true);
    page.seekEnd();
    await waitForEngines();
    expect(logs(frame().nodes)).toEqual(logs(nodes));
  });

  it('an engine that fails to start is reported with the reason', async () => {
    const other = new FakeBrowser();
    const unborn = createPlaygroundPage(other);
    const asked = unborn.newRun(threeNodeSetup);
    other.die('the network worker could not be loaded');
    await asked;
    expect(unborn.store.getState()).toMatchObject({
      phase: 'failed',
      failure: 'the network worker could not be loaded',
    });
  });
});
