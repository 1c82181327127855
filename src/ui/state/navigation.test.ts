import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { PageController } from '../../session/contract/page.ts';
import { threeNodeSetup } from '../../session/engine/page.testkit.ts';
import { FakeBrowser } from '../../session/page/fakeBrowser.testkit.ts';
import { createPlaygroundPage } from '../../session/page/playgroundPage.ts';
import { screenStore, showOverlayPage } from './mode.ts';
import { cancelNavigation, navigate, navigateNow, navigateAfter, navigationStore, revealOpenedRun } from './navigation.ts';
import { openDialog } from './uiStore.ts';

let page: PageController;
beforeEach(() => {
  page = createPlaygroundPage(new FakeBrowser());
  showOverlayPage('library');
});
afterEach(() => {
  screenStore.setState('run');
  openDialog(null);
  navigationStore.setState(navigationStore.getInitialState());
});

async function openAndPlay(): Promise<void> {
  await page.newRun(threeNodeSetup);
  page.play();
  revealOpenedRun();
}

it('a navigation opens its run after the download, and the page is busy until then', async () => {
  const done = navigateAfter(page, Promise.resolve(), openAndPlay);
  expect(page.store.getState().pending).toBe(1);
  await done;
  expect(screenStore.getState()).toBe('run');
  expect(page.store.getState()).toMatchObject({ playing: true, pending: 0 });
  expect(navigationStore.getState().current).toBeNull();
});

it('a navigation dismisses earlier errors that offer no action, and keeps its own', async () => {
  page.notify('bad', 'bad link');
  page.notify('bad', 'not saved', { label: 'Share', run: () => undefined });
  page.notify('info', 'hint');
  await navigateAfter(page, Promise.resolve(), () => page.notify('bad', 'bad file'));
  expect(page.store.getState().notices.map(({ message }) => message)).toEqual(['not saved', 'hint', 'bad file']);
});

it.each([
  ['cancels it', cancelNavigation],
  ['closes the overlay page', () => showOverlayPage(null)],
  ['goes to another page', () => showOverlayPage('course')],
  ['opens a dialog', () => openDialog('palette')],
  ['chooses something else', () => void navigateAfter(page, Promise.resolve(), () => true)],
])('a navigation opens nothing if the user %s during the download', async (_, act) => {
  const open = vi.fn<() => void>();
  const done = navigateAfter(page, Promise.resolve(), open);
  act();
  expect(await done).toBe(false);
  expect(open).not.toHaveBeenCalled();
});

it('a run that is already opening stays paused behind the page that the user went to', async () => {
  const done = navigateNow(page, openAndPlay);
  showOverlayPage('course');
  await done;
  expect(screenStore.getState()).toBe('course');
  expect(page.store.getState().playing).toBe(false);
});

it('a run that is already opening doesn’t cancel the download of a later choice', async () => {
  const earlier = navigateNow(page, openAndPlay);
  expect(await navigateAfter(page, earlier, () => 'later')).toBe('later');
});

it.each(['before', 'during'])('a navigation doesn’t wait for Back if the engine stops responding %s it', async (when) => {
  navigationStore.setState({ historyHandled: new Promise(() => undefined) });
  const stopResponding = () => page.store.setState({ trouble: { is: 'silent', seconds: 5 } });
  if (when === 'before') stopResponding();
  const done = navigate(page, () => page.newRun(threeNodeSetup));
  if (when === 'during') stopResponding();
  expect(await done).toBe(true);
  expect(page.store.getState().trouble).toBeNull();
});

it('a failed download is an error only if the user is still waiting for it', async () => {
  const fail = () => navigateAfter(page, Promise.reject(new Error('offline')), () => true);
  await expect(fail()).rejects.toThrow('offline');
  expect(navigationStore.getState().current).toBeNull();
  const cancelled = fail();
  cancelNavigation();
  expect(await cancelled).toBe(false);
});
