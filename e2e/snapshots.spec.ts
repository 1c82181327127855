import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { chooseMembership } from './support/members.ts';
import { Playground } from './support/playground.ts';

test('a node’s menu takes a snapshot, and a follower that was down is restored from it', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3, seed: 7 });
  const leader = await playground.leader();
  const [behind = ''] = await playground.others(leader);
  await playground.cluster.crash(behind);
  await playground.cluster.write('x', '1');
  await playground.button('Logs').click();
  await playground.chooseFromNodeMenu(leader, 'Take snapshot now');
  await expect(page.getByTestId(`snapshot-${leader}`)).toHaveText(/≤2$/);
  await expect(playground.cell(leader, 2)).toHaveCount(0);
  // Wait for InstallSnapshot, or an earlier AppendEntries could still deliver the entries.
  await playground.cluster.until(({ inFlight }) => inFlight.some(({ type, to }) => type === 'InstallSnapshot' && to === behind));
  await playground.cluster.restart(behind);
  await playground.cluster.agreement();
  await expect(page.getByTestId(`snapshot-${behind}`)).toHaveText(/≤2$/);
  await playground.expectDicts([behind], 'x', '1');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('after a manual snapshot, a lagging follower receives it in chunks', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 3, seed: 7 });
    const leader = await playground.elect();
    const [behind = '', other = ''] = await playground.others(leader);
    await playground.crash(behind);
    // Make the snapshot larger than one chunk of 1,024 characters.
    await playground.send({ key: 'long', value: 'v'.repeat(1500) });
    await playground.send({ key: 'x', value: '1' });
    await playground.cluster.agreement();
    await playground.expectDicts([leader, other], 'x', '1');

    await chooseMembership(playground, leader, 'Take snapshot now');
    await expect(page.getByTestId(`snapshot-${leader}`)).toHaveText(/≤3$/);
    await expect(playground.cell(leader, 2)).toHaveCount(0);
    await expect(playground.cell(other, 2)).toBeVisible();
    await expect(playground.inspector.getByRole('table', { name: 'Snapshot' })).toContainText('2 keys, 0 sessions');

    // Wait for InstallSnapshot, or an earlier AppendEntries could still deliver the entries.
    await playground.cluster.until(({ inFlight }) => inFlight.some(({ type, to }) => type === 'InstallSnapshot' && to === behind));
    await playground.restart(behind);
    await playground.cluster.until(({ inFlight }) => inFlight.some(({ type }) => type === 'InstallSnapshotReply'));
    await expect(playground.inspector.getByRole('progressbar', { name: 'Received' })).toBeVisible();
    await expect(playground.node(behind)).toContainText(/gets snapshot, \d+ %/);
    await playground.cluster.until(({ nodes }) => nodes[behind]?.snapshotIndex === 3);
    await expect(page.getByText('restored ≤3')).toBeVisible();
    await expect(page.getByTestId(`snapshot-${behind}`)).toHaveText(/≤3$/);
    await playground.expectDicts([behind], 'x', '1');

    await playground.send({ key: 'x', value: '2' });
    await playground.cluster.agreement();
    await playground.expectDicts([leader, other, behind], 'x', '2');
    await expect(playground.cell(behind, 4)).toHaveText(/x = 2/);
  });
});
