import { expect, it } from 'vitest';
import { createPlaygroundPage } from '../../session/page/playgroundPage.ts';
import { threeNodeSetup } from '../../session/engine/page.testkit.ts';
import { FakeBrowser, waitForEngines } from '../../session/page/fakeBrowser.testkit.ts';
import { currentLeader } from '../../session/facts/clusterFacts.ts';
import { addNode, sendToBothLeaders } from './clusterActions.ts';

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

it.each([0, 1])(
  'a change of members that is made in cluster %i of a comparison reaches both leaders, and is undone in both',
  async (side) => {
    const page = createPlaygroundPage(new FakeBrowser());
    const steps = [{ campaign: 'S1' }, { run: 100 }, { campaign: 'S2' }, { run: 100 }];
    await page.openScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps }), '');
    await page.compare({ options: { preVote: true } });
    page.seekEnd();
    await waitForEngines();
    const clusters = [page.first, page.store.getState().second ?? page.first];
    const leaders = () => clusters.map(({ store }) => currentLeader(store.getState().frame));
    expect(leaders().map((leader) => leader?.id)).toEqual(['S2', 'S1']);
    const via = leaders()[side]?.id ?? '';
    await sendToBothLeaders(page, clusters[side] ?? page.first, { type: 'change', via, voters: ['S1', 'S2'], learners: [] });
    await waitForEngines();
    expect(leaders().map((leader) => leader?.config.voters.join())).toEqual(['S1,S2', 'S1,S2']);
    expect(page.first.store.getState().frame.requests.at(-1)?.status).toBe('pending');
    page.undo();
    await waitForEngines();
    expect(leaders().map((leader) => leader?.config.voters.length)).toEqual([3, 3]);
  },
);
