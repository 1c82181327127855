import { beforeEach, expect, it } from 'vitest';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import type { PageController } from '../contract/page.ts';
import { loadChunk } from './chunkLoading.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser } from './fakeBrowser.testkit.ts';
import { firstVisitSetup, openInitialRun, type InitialRunSource } from './initialRun.ts';

const nothing: InitialRunSource = () => Promise.resolve(false);
const run: InitialRunSource = async (page) => {
  await page.newRun(threeNodeSetup);
  return true;
};
let page: PageController;
const opened = () => page.first.store.getState().setup;

beforeEach(() => {
  page = createPlaygroundPage(new FakeBrowser());
});

it('opens the run of the first source that has one, and calls no later source', async () => {
  const never = () => {
    throw new Error('asked for nothing');
  };
  await openInitialRun(page, [nothing, run, never]);
  expect(opened()).toEqual(threeNodeSetup);
});

it('opens the first-visit run if there is no source', async () => {
  await openInitialRun(page, []);
  expect(opened()).toEqual(firstVisitSetup);
});

it('falls back to the first-visit run if a source fails, and keeps its notice', async () => {
  const broken: InitialRunSource = (to) => {
    to.notify('bad', 'The link ends in the middle.');
    return Promise.reject(new Error('boom'));
  };
  await openInitialRun(page, [broken]);
  expect(opened()).toEqual(firstVisitSetup);
  expect(page.store.getState().notices.map(({ message }) => message)).toEqual(['The link ends in the middle.']);
});

const failedDownload = () => loadChunk<boolean>(() => Promise.reject(new TypeError('Failed to fetch')));

it('opens no other run in place of one whose script can’t be downloaded', async () => {
  await expect(openInitialRun(page, [failedDownload, run])).rejects.toThrow('Failed to fetch');
  expect(page.store.getState().phase).toBe('boot');
});

it('keeps a run that had opened before a download failed', async () => {
  await openInitialRun(page, [(to) => run(to).then(failedDownload)]);
  expect(opened()).toEqual(threeNodeSetup);
});

it.each([
  { notice: null, phase: 'failed' },
  { notice: 'The run can’t be opened.', phase: 'ready' },
])('ends up $phase if a source stops the engine and leaves the notice $notice', async ({ notice, phase }) => {
  const stopsEngine: InitialRunSource = (to) => {
    to.store.setState({ phase: 'failed', failure: 'Failed to fetch' });
    if (notice !== null) to.notify('bad', notice);
    return Promise.resolve(false);
  };
  await openInitialRun(page, [stopsEngine]);
  expect(page.store.getState().phase).toBe(phase);
});
