import { expect, it } from 'vitest';
import { createPlaygroundPage } from '../../session/page/playgroundPage.ts';
import { threeNodeSetup } from '../../session/engine/page.testkit.ts';
import { FakeBrowser, waitForEngines } from '../../session/page/fakeBrowser.testkit.ts';
import { addNode } from './clusterActions.ts';

it('added nodes outside the configuration share one notice, and other notices stay', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(threeNodeSetup);
  page.notify('info', 'Of something else.');
  const told = () => page.store.getState().notices.map((notice) => [notice.message, notice.action]);
  await addNode(page, page.first);
  expect(told()).toEqual([
    ['Of something else.', null],
    [
      { kind: 'outside', nodes: ['S4'] },
      { kind: 'makeLearner', node: 'S4' },
    ],
  ]);
  await addNode(page, page.first);
  expect(told()).toEqual([
    ['Of something else.', null],
    [{ kind: 'outside', nodes: ['S4', 'S5'] }, { kind: 'members' }],
  ]);
  page.seekStart();
  await waitForEngines();
  expect(told()).toEqual([['Of something else.', null]]);
});
