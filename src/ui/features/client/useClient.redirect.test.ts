import { beforeEach, expect, it } from 'vitest';
import { threeNodeSetup } from '../../../session/engine/page.testkit.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { FakeBrowser, waitForEngines } from '../../../session/page/fakeBrowser.testkit.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { sendWithRedirects } from './useClientBarState.ts';

let bench: FakeBrowser;
let page: PageController;
const frame = () => page.first.store.getState().frame;
const asked = { op: 'propose', command: { set: ['x', '7'] } } as const;
const leader = () => currentLeader(frame())?.id ?? 'nobody';
const follower = () => frame().nodes.find(({ id, status }) => id !== leader() && status === 'up')?.id ?? 'nobody';
const sentTo = () => frame().requests.map(({ to, status }) => [to, status]);

async function playTo(time: number): Promise<void> {
  page.play();
  for (let i = 0; i < 500 && page.clock.now() < time; i += 1) await bench.frame(20);
  page.pause();
  await waitForEngines();
}

beforeEach(async () => {
  bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
  page.setSpeed(1);
  await playTo(400);
});

it('a refused request is redirected to the leader named in the refusal', async () => {
  void sendWithRedirects(page.first, follower(), asked, () => true);
  await waitForEngines();
  expect(sentTo()).toEqual([
    [follower(), 'refused'],
    [leader(), 'pending'],
  ]);
});

it('a request isn’t redirected if redirects are off or the node accepts it', async () => {
  void sendWithRedirects(page.first, follower(), asked, () => false);
  void sendWithRedirects(page.first, leader(), asked, () => true);
  await waitForEngines();
  await playTo(700);
  expect(sentTo()).toEqual([
    [follower(), 'refused'],
    [leader(), 'ok'],
  ]);
});

it('two identical requests are redirected independently', async () => {
  void sendWithRedirects(page.first, follower(), asked, () => true);
  void sendWithRedirects(page.first, follower(), asked, () => true);
  await waitForEngines();
  expect(sentTo()).toEqual([
    [follower(), 'refused'],
    [follower(), 'refused'],
    [leader(), 'pending'],
    [leader(), 'pending'],
  ]);
});

it.each([
  ['is redirected when it is refused later', false],
  ['isn’t redirected after the user rewinds to before it', true],
])('a pending request %s', async (_, rewinds) => {
  page.seekEnd();
  await waitForEngines();
  // A paused follower refuses the request only when it resumes.
  const paused = follower();
  await page.first.command({ type: 'pause', node: paused });
  const before = frame().eventCount;
  void sendWithRedirects(page.first, paused, asked, () => true);
  await waitForEngines();
  if (rewinds) {
    page.first.seekEvent(before);
    await waitForEngines();
    page.seekEnd();
    await waitForEngines();
  }
  expect(sentTo()).toEqual([[paused, 'pending']]);
  await page.first.command({ type: 'resume', node: paused });
  await playTo(frame().time + 200);
  expect(sentTo()).toEqual([[paused, 'refused'], ...(rewinds ? [] : [[leader(), 'ok']])]);
});
