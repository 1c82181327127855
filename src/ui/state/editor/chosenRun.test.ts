import { beforeEach, expect, it } from 'vitest';
import type { PageController } from '../../../session/contract/page.ts';
import { threeNodeSetup } from '../../../session/engine/page.testkit.ts';
import { FakeBrowser } from '../../../session/page/fakeBrowser.testkit.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { navigateNow } from '../navigation.ts';
import { watchForLaterRun } from './chosenRun.ts';

let page: PageController;
beforeEach(async () => {
  page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(threeNodeSetup);
});

const navigateToAnotherRun = (): Promise<boolean> => navigateNow(page, () => page.newRun({ ...threeNodeSetup }));

it('a run that the user navigates to afterwards is a later choice', async () => {
  const hasChosenAnother = watchForLaterRun(page);
  await navigateToAnotherRun();
  expect(hasChosenAnother()).toBe(true);
});

it('a run that opens late for an earlier navigation is no later choice', async () => {
  const earlier = navigateToAnotherRun();
  const hasChosenAnother = watchForLaterRun(page);
  await earlier;
  expect(hasChosenAnother()).toBe(false);
});

it('a navigation that keeps the run is no later choice', async () => {
  const hasChosenAnother = watchForLaterRun(page);
  await navigateNow(page, () => Promise.resolve());
  expect(hasChosenAnother()).toBe(false);
});
