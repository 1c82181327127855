import { FreePlayPage } from './support/freePlayPage.ts';
import { setClientName } from './support/members.ts';
import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

test('a write is applied on every node, and the client is told if the leader crashes before replying', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.elect();
  await playground.send({ key: 'colour', value: 'teal' });
  await expect(playground.newestRequest).toContainText('colour = teal');
  await expect(playground.newestRequest).toContainText('waiting');
  const all = await playground.nodes();
  for (const node of all) await expect(playground.dict(node, 'colour')).toHaveCount(0);
  await playground.cluster.agreement();
  await playground.expectDicts(all, 'colour', 'teal');
  await expect(playground.newestRequest).toContainText('got OK at index 2');
  for (const node of all) {
    await expect(playground.cell(node, 2)).toHaveText(/colour = teal/);
    await expect(playground.cell(node, 2)).toHaveAttribute('data-fate', 'committed');
  }
  expect(all).toHaveLength(5);

  const leader = await playground.leader();
  await playground.send({ key: 'colour', value: 'red' });
  await playground.takeSuggestedAction(`Crash ${leader}`);
  await playground.expectRole(leader, 'down');
  await expect(playground.newestRequest).toContainText(`${leader} crashed before it could answer`);

  const [follower = ''] = await playground.others(leader);
  await playground.send({ key: 'colour', value: 'blue', to: follower });
  await expect(playground.newestRequest).toContainText(new RegExp(`colour = blue.*${follower}`));
  await playground.cluster.write('colour', 'green');
  await playground.cluster.agreement();
  await playground.expectDicts([follower], 'colour', 'green');
});

test('the client keeps its name while an explanation replaces the form', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.elect();
  await playground.send({ key: 'x', value: '1' });
  await setClientName(playground, 'al');
  await page.getByRole('button', { name: /^Why isn’t x/ }).click();
  await expect(page.getByRole('form', { name: 'Client request' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await playground.send({ key: 'x', value: '2' });
  await expect(playground.newestRequest).toContainText('x = 2 (al #1)');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('compare-and-set, append and delete report their results and update every node', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    const all = await playground.nodes();
    const answered = async (words: RegExp): Promise<void> => {
      await playground.cluster.answer();
      await expect(playground.newestRequest).toHaveText(words);
    };

    await playground.send({ operation: 'compare-and-set', key: 'x', expected: null, value: '1' });
    await answered(/absent→1 swapped at index 2$/);
    await playground.send({ operation: 'compare-and-set', key: 'x', expected: '7', value: '8' });
    await answered(/7→8 not swapped, the comparison failed at index 3$/);
    await playground.send({ operation: 'compare-and-set', key: 'x', expected: '1', value: '9' });
    await answered(/1→9 swapped at index 4$/);
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'x', '9');

    await playground.send({ operation: 'append', key: 'list', value: 'a' });
    await answered(/appended, 1 in the list at index 5$/);
    await playground.send({ operation: 'append', key: 'list', value: 'b' });
    await answered(/appended, 2 in the list at index 6$/);
    await playground.cluster.agreement();
    await playground.expectDicts(all, 'list', '[a, b]');

    await playground.send({ operation: 'delete', key: 'x' });
    await answered(/deleted at index 7$/);
    await playground.send({ operation: 'delete', key: 'x' });
    await answered(/nothing was there at index 8$/);
    await playground.cluster.agreement();
    for (const node of all) await expect(playground.dict(node, 'x')).toHaveCount(0);
    await playground.expectDicts(all, 'list', '[a, b]');
  });

  test('a follower rejects a write and names the leader; a click on Ask, or the “Follow the redirect” switch, resends it there', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const [follower = ''] = await playground.others(leader);
    await playground.send({ key: 'x', value: '1', to: follower });
    await expect(playground.newestRequest).toContainText(`${follower} is not the leader`);
    await expect(playground.newestRequest).toContainText(leader);
    await page.getByRole('button', { name: `Ask ${leader}`, exact: true }).click();
    await playground.cluster.agreement();
    await playground.expectDicts(await playground.nodes(), 'x', '1');
    await expect(playground.newestRequest).toContainText('got OK at index 2');

    await playground.send({ key: 'first', value: '1', to: follower });
    await playground.newestRequest.click();
    await page.getByRole('switch', { name: 'Follow the redirect' }).click();
    await page.keyboard.press('Escape');
    await playground.send({ key: 'second', value: '2', to: follower });
    // The follower has rejected the request, and the leader has accepted the redirected one.
    await expect(playground.newestRequest).toContainText('waiting for a majority');
    await playground.cluster.agreement();
    await playground.expectDicts(await playground.nodes(), 'second', '2');
    await playground.newestRequest.click();
    const requests = page.getByRole('list', { name: 'Recent requests, newest first' }).getByRole('listitem');
    await expect(requests).toHaveCount(5);
    await expect(requests.nth(0)).toContainText(`to ${leader}`);
    await expect(requests.nth(1)).toContainText(`to ${follower}`);
    await expect(playground.dict(leader, 'first')).toHaveCount(0);
  });
});

test('with more than a hundred keys, the data panel renders only those in view, and scrolls to the last', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.elect();
  await playground.cluster.step({ repeat: 120, steps: [{ propose: { to: { who: 'leader' }, set: ['k{i}', 'v'] } }] });
  await playground.cluster.agreement();
  await playground.button('Logs').click();
  const table = page.getByRole('table').filter({ has: page.getByTestId(/^dict-/) });
  await expect(table).toHaveAttribute('aria-rowcount', '121');
  await expect.poll(() => table.getByRole('rowheader').count()).toBeLessThan(50);
  await expect(playground.dict('S1', 'k1')).toBeAttached();
  await table.hover();
  await page.mouse.wheel(0, 5000);
  // Keys are sorted as text.
  await expect(playground.dict('S1', 'k99')).toBeInViewport();
  await expect(playground.dict('S1', 'k1')).toHaveCount(0);
});
