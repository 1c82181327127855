import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { setClientName, sendRead, submitRead } from './support/members.ts';
import { Playground } from './support/playground.ts';

test('the request form reads by ReadIndex, and locally at a follower', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3, seed: 7 });
  await playground.cluster.write('x', '7');
  await playground.cluster.agreement();
  const [follower = ''] = await playground.others(await playground.leader());
  await playground.openRequestForm();
  await submitRead(playground, 'x', 'ReadIndex');
  await playground.cluster.answer();
  await expect(playground.newestRequest).toContainText('read x (ReadIndex) is 7');
  await submitRead(playground, 'x', 'local, may be stale', follower);
  await expect(playground.newestRequest).toContainText('is 7, perhaps stale');
  await expect(page.locator('[aria-live]', { hasText: 'is 7, perhaps stale' })).toBeAttached();
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('reads through the log, by ReadIndex, by lease and locally', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 3, seed: 7 });
    const leader = await playground.elect();
    const [follower = ''] = await playground.others(leader);
    const all = await playground.nodes();
    await playground.send({ key: 'x', value: '7' });
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'x', '7');

    await sendRead(playground, 'x', 'through the log');
    await playground.cluster.answer();
    await expect(playground.newestRequest).toContainText('read x (log) is 7 at index 3');

    await sendRead(playground, 'x', 'ReadIndex');
    await playground.select(leader);
    await expect(playground.inspector.getByRole('table', { name: 'Reads that wait' })).toContainText('1 of 2');
    await playground.cluster.answer();
    await expect(playground.newestRequest).toContainText('read x (ReadIndex) is 7');

    // Without CheckQuorum there is no lease, so the read falls back to ReadIndex.
    await sendRead(playground, 'x', 'by lease');
    await expect(page.getByText('A lease needs CheckQuorum. Without it')).toBeVisible();
    await expect(playground.newestRequest).toContainText('waiting');
    await playground.cluster.answer();
    await expect(playground.newestRequest).toContainText('read x (lease) is 7');

    await sendRead(playground, 'x', 'local, may be stale', follower);
    await expect(playground.newestRequest).toContainText('is 7, perhaps stale');
    await sendRead(playground, 'x', 'ReadIndex', follower);
    await expect(playground.newestRequest).toContainText(`${follower} is not the leader`);
  });

  test('a retry is applied once with a client session, and twice without one', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 3, seed: 7 });
    await playground.elect();
    const all = await playground.nodes();
    const retry = async () => {
      await page.getByRole('button', { name: 'Retry', exact: true }).click();
      await page.getByRole('menuitem', { name: /the leader/ }).click();
      await playground.idle();
    };
    await setClientName(playground, 'alice');
    await playground.send({ operation: 'append', key: 'list', value: 'a' });
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'list', '[a]');
    await expect(playground.newestRequest).toContainText('append a to list (alice #1)');
    await retry();
    await playground.cluster.answer();
    await expect(playground.newestRequest).toContainText('appended, 1 in the list at index 3, not applied again');
    await expect(page.getByRole('region', { name: 'Logs', exact: true })).toContainText('+a');
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'list', '[a]');

    await setClientName(playground, '');
    await playground.send({ operation: 'append', key: 'list', value: 'b' });
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'list', '[a, b]');
    await retry();
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'list', '[a, b, b]');
  });
});

test('a lost majority or a handover ends the invitation to write', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3, seed: 7 });
  await playground.cluster.write('x', '7');
  const from = await playground.leader();
  const followers = await playground.others(from);
  const [to = ''] = followers;
  const invitation = page.locator('[aria-live]', { hasText: 'You can write now.' });
  await expect(invitation).toHaveCount(1);
  for (const node of followers) await playground.cluster.step({ crash: node });
  await expect(invitation).toHaveCount(0);
  await playground.cluster.step({ restart: to });
  await expect(invitation).toHaveCount(1);
  await playground.cluster.step({ transfer: { from, to } });
  await expect(invitation).toHaveCount(0);
});

test('a narrow form has room for a reply', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const playground = await FreePlayPage.open(page, { nodes: 3, seed: 7 });
  await playground.cluster.leader();
  await playground.openRequestForm();
  await submitRead(playground, 'x', 'ReadIndex');
  for (const width of [390, 410, 430, 460]) {
    await page.setViewportSize({ width, height: 844 });
    expect((await playground.newestRequest.boundingBox())?.width, `at ${width} px`).toBeGreaterThan(160);
  }
});

test('a lesson’s buttons for a node send the read to that node', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=reads&at=3');
  const { x, y } = await playground.positionOf('S1');
  await page.mouse.click(x, y);
  await page.getByRole('group', { name: 'What you can do' }).getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: /^Write or read/ }).click();
  await expect(page.getByRole('combobox', { name: 'Target node' }).locator('option:checked')).toContainText('S1');
});
