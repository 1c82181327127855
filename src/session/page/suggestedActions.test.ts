// Tests which actions are suggested.

import { expect, it } from 'vitest';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { suggestActions } from '../facts/suggestions.ts';

it.each([
  [['S1', 'S2', 'S3'], { type: 'restart', node: 'S3' }],
  [['S1', 'S2'], { type: 'crash', node: 'S1' }],
])('with S3 down and the voters %j, the second suggestion is %j', async (voters, command) => {
  const page = createPlaygroundPage(new FakeBrowser());
  const steps = [{ campaign: 'S1' }, { run: 100 }, { crash: 'S3' }];
  await page.openScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'], voters }, steps }), '');
  page.seekEnd();
  await waitForEngines();
  expect(suggestActions(page.first.store.getState().frame)[1]?.command).toEqual(command);
});
