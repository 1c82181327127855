// Tests which actions are suggested.

import { expect, it } from 'vitest';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { suggestActions } from '../facts/suggestions.ts';

const ALL = ['S1', 'S2', 'S3'];

it.each([
  [[{ crash: 'S3' }], ALL, { type: 'restart', node: 'S3' }],
  [[{ pause: 'S3' }], ALL, { type: 'resume', node: 'S3' }],
  [[{ slow: { node: 'S3', pauses: { everyMs: [10, 10], forMs: [500, 500] } } }, { run: 50 }], ALL, { type: 'crash', node: 'S1' }],
  [[{ disk: { node: 'S3', mode: 'full' } }, { crash: 'S3' }], ALL, { type: 'nodeDisk', node: 'S3', mode: 'timed' }],
  [[{ crash: 'S3' }], ['S1', 'S2'], { type: 'crash', node: 'S1' }],
])('after %j with the voters %j, the second suggestion is %j', async (faults, voters, command) => {
  const page = createPlaygroundPage(new FakeBrowser());
  const steps = [{ campaign: 'S1' }, { run: 100 }, ...faults];
  await page.openScenario(JSON.stringify({ version: 1, cluster: { nodes: ALL, voters }, steps }), '');
  page.seekEnd();
  await waitForEngines();
  expect(suggestActions(page.first.store.getState().frame)[1]?.command).toEqual(command);
});
