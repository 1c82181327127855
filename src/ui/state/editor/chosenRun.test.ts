import { beforeEach, expect, it, vi } from 'vitest';
import type { PageController } from '../../../session/contract/page.ts';
import { threeNodeSetup } from '../../../session/engine/page.testkit.ts';
import { FakeBrowser } from '../../../session/page/fakeBrowser.testkit.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { navigateNow, navigationStore } from '../navigation.ts';
import { waitForChosenRun, watchForLaterRun } from './chosenRun.ts';

let page: PageController;
beforeEach(async () => {
  page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(threeNodeSetup);
});

const navigateToAnotherRun = (): Promise<boolean> => navigateNow(page, () => page.newRun({ ...threeNodeSetup }));

it.each<[string, () => unknown]>([
  ['Undo', () => page.undo()],
  ['a new run', () => page.newRun(threeNodeSetup)],
  ['a scenario', () => page.openScenario('{ "version": 1, "cluster": { "nodes": ["A"] }, "steps": [] }', 'one.json')],
  ['a rerun', () => page.rerun({ bugs: [] }, null)],
])('waits until %s has replaced the run, also outside a navigation', async (_, open) => {
  await page.newRun({ ...threeNodeSetup, seed: 99 });
  const opened = vi.fn<() => void>();
  page.watchRuns({ beforeSwitch: () => undefined, opened });
  open();
  await waitForChosenRun(page);
  expect(opened).toHaveBeenCalledOnce();
});

it('stops waiting for a run that the engine refuses', async () => {
  const opened = page.openScenario('not a scenario', 'bad.json');
  await waitForChosenRun(page);
  expect([await opened, page.store.getState().openingRuns]).toEqual([false, 0]);
});

it('a run that the user navigates to afterwards is a later choice', async () => {
  const hasChosenAnother = watchForLaterRun(page);
  await navigateToAnotherRun();
  expect(await hasChosenAnother()).toBe(true);
});

it('a run that is still opening for a later navigation is a later choice', async () => {
  const hasChosenAnother = watchForLaterRun(page);
  const later = navigateToAnotherRun();
  expect(await hasChosenAnother()).toBe(true);
  await later;
});

it('doesn’t wait for a move in the history that waits for the caller', async () => {
  const { promise: firstMove, resolve: finishFirstMove } = Promise.withResolvers<void>();
  navigationStore.setState({ historyHandled: firstMove });
  const hasChosenAnother = watchForLaterRun(page);
  const secondMove = firstMove.then(() => undefined);
  navigationStore.setState({ historyHandled: secondMove });
  const later = navigateNow(page, () => secondMove);
  expect(await hasChosenAnother()).toBe(false);
  finishFirstMove();
  await later;
});

it('a run that opens late for an earlier navigation is no later choice', async () => {
  const earlier = navigateToAnotherRun();
  const hasChosenAnother = watchForLaterRun(page);
  await earlier;
  expect(await hasChosenAnother()).toBe(false);
});

it('a navigation that keeps the run is no later choice', async () => {
  const hasChosenAnother = watchForLaterRun(page);
  await navigateNow(page, () => Promise.resolve());
  expect(await hasChosenAnother()).toBe(false);
});
