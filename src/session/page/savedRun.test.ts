/** Tests that a run saved by one page opens identically on another. */
import { beforeEach, expect, it } from 'vitest';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { currentLeader } from '../facts/clusterFacts.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import type { PageController } from '../contract/page.ts';
import { readRunLink, writeRunLink } from '../links/link.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';

let page: PageController;

/** What a page shows, and the hash of the whole trace up to there. */
function shown({ first, clock }: PageController) {
  const { frame, events, title, story, setup } = first.store.getState();
  const hash = createTraceHash();
  for (const event of events) hashEvent(hash, event);
  return { frame, events, title, story, setup, hash: traceDigest(hash), now: clock.now() };
}

/** Returns a copy of the saved run, as storage would. */
function stored(of: PageController): SavedRun {
  return structuredClone(of.toSavedRun()) as SavedRun;
}

/** Elects a leader, seeks back, crashes a node, steps forward, and stops between two events. */
beforeEach(async () => {
  const bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
  page.setSpeed(Infinity);
  page.play();
  for (let i = 0; i < 40 && currentLeader(page.first.store.getState().frame) === null; i += 1) await bench.frame();
  page.first.seekEvent(9);
  await waitForEngines();
  await page.first.command({ type: 'crash', node: 'S1' });
  for (let i = 0; i < 3; i += 1) page.stepForward();
  await waitForEngines();
  page.seekTime(page.clock.now() - 0.5);
  await waitForEngines();
});

it('a saved run opens on another page with the same events, branches and cursor', async () => {
  const other = createPlaygroundPage(new FakeBrowser());
  expect(await other.openSavedRun(stored(page))).toBeNull();
  expect(shown(other)).toEqual(shown(page));
  expect(other.store.getState()).toMatchObject({ phase: 'ready', playing: false, pending: 0 });
  expect(other.toSavedRun()).toEqual(page.toSavedRun());
  for (const each of [page, other]) each.switchBranch(0);
  await waitForEngines();
  expect(shown(other)).toEqual(shown(page));
  expect(shown(other).frame.branches).toHaveLength(2);
});

it('a saved run includes its story and the position in it', async () => {
  await page.openScenario(await page.first.exportScenario(), 'told.json');
  const other = createPlaygroundPage(new FakeBrowser());
  await other.openSavedRun(stored(page));
  expect(shown(other)).toEqual(shown(page));
  expect(shown(other).story).not.toBeNull();
});

it('an invalid saved run is rejected with a reason, and leaves the page unchanged', async () => {
  const run = stored(page);
  const before = shown(page);
  expect(await page.openSavedRun({ ...run, branch: 7 })).toEqual({ kind: 'notMade', error: 'missing: branch 7' });
  expect(
    await page.openSavedRun({ ...run, setup: { ...run.setup, cluster: { ...run.setup.cluster, bugs: ['none such'] } } }),
  ).toMatchObject({
    kind: 'notMade',
  });
  expect(shown(page)).toEqual(before);
  page.stepForward();
  await waitForEngines();
  expect(page.store.getState().trouble).toBeNull();
});

it.each(['playing', 'paused'])('a link opens if it was made between two events, while %s', async (state) => {
  const browser = new FakeBrowser();
  const [sender, receiver] = [createPlaygroundPage(browser), createPlaygroundPage(new FakeBrowser())];
  await sender.newRun(threeNodeSetup);
  // At this speed, the clock stops between two microseconds.
  sender.setSpeed(5 / 7);
  for (let links = 0; links < 12; links += 1) {
    sender.play();
    for (let frames = 0; frames < 3; frames += 1) await browser.frame();
    if (state === 'paused') sender.pause();
    await waitForEngines();
    const link = writeRunLink({ run: stored(sender), made: { core: 1, seen: null }, view: null, told: null });
    expect(await receiver.openSavedRun(readRunLink(link).run)).toBeNull();
    expect(shown(receiver)).toMatchObject({ hash: shown(sender).hash, now: shown(sender).frame.time });
  }
});
