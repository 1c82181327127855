import { FreePlayPage } from './support/freePlayPage.ts';
import { keepNotices } from './support/notices.ts';
import { expect, test } from './support/test.ts';
import { addNode, chooseMembership, expectRoleLabel, assignMemberRoles } from './support/members.ts';
import { Playground } from './support/playground.ts';

test('an added node becomes a learner and then a voter by its menu, and the Members dialog demotes two nodes', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3, seed: 7 });
  await playground.cluster.write('x', '1');
  await playground.choose('Add a node');
  await playground.chooseFromNodeMenu('S4', 'Make learner');
  expect((await playground.cluster.agreement()).nodes['S4']?.state).toEqual({ x: '1' });
  await expect(playground.node('S4')).toHaveAccessibleName(/^S4, learner/);
  await playground.chooseFromNodeMenu('S4', 'Make voter');
  expect((await playground.cluster.answer()).status).toBe('ok');
  await playground.expectRole('S4', 'follower');

  const follower = await playground.cluster.who('follower');
  await playground.choose('Members');
  const dialog = page.getByRole('dialog', { name: 'Members' });
  for (const node of ['S4', follower])
    await dialog
      .getByRole('radiogroup', { name: `Place of ${node}` })
      .getByRole('radio', { name: 'Learner' })
      .click();
  await dialog.getByRole('button', { name: 'Propose' }).click();
  await expect(dialog).toBeHidden();
  await playground.cluster.agreement();
  await expect(playground.node('S4')).toHaveAccessibleName(/^S4, learner/);
  await expect(playground.node(follower)).toHaveAccessibleName(/^S[123], learner/);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('an added node catches up as a learner, and counts towards the majority once promoted', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page, { nodes: 3, seed: 7 });
    await playground.elect();
    await playground.send({ key: 'x', value: '1' });
    await addNode(playground, 'S4');
    await expectRoleLabel(playground, 'S4', 'outside');
    await expect(playground.messages).toContainText('S4 is outside the configuration');
    await playground.cluster.agreement();
    await playground.expectDicts(['S1', 'S2', 'S3'], 'x', '1');
    await expect(playground.dict('S4', 'x')).toHaveText(/–$/);

    await page.getByRole('button', { name: 'Make S4 a learner' }).click();
    await playground.cluster.agreement();
    await playground.expectDicts(['S4'], 'x', '1');
    await expectRoleLabel(playground, 'S4', 'learner');
    await expect(page.getByText('majority = 2 of 3')).toBeVisible();

    await chooseMembership(playground, 'S4', 'Make voter');
    await playground.cluster.answer();
    await expect(page.getByText('majority = 3 of 4')).toBeVisible();
    await expectRoleLabel(playground, 'S4', 'follower');
    await expect(playground.newestRequest).toContainText('members S1 S2 S3 S4');
  });

  test('removing the leader shows a warning, goes through joint consensus, and ends with a new leader', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 5, seed: 7 });
    const leader = await playground.elect();
    const dialog = await assignMemberRoles(playground, { [leader]: 'Out' });
    const plan = dialog.getByRole('region', { name: 'What will happen' });
    await expect(plan).toContainText('Joint consensus');
    await expect(plan).toContainText('3 of 5');
    await expect(plan).toContainText(`${leader} leads, but won’t be a voter. It will step down`);
    await dialog.getByRole('button', { name: 'Propose' }).click();
    await expect(dialog).toBeHidden();
    await expect(page.getByText('joint: 3 of 5 and 3 of 4')).toBeVisible();
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`${leader}, leader, leaving`));
    await playground.cluster.until((now) => now.leader !== null && now.leader !== leader);
    await expectRoleLabel(playground, leader, 'outside');
    await expect(page.getByText('majority = 3 of 4')).toBeVisible();
  });

  test('a second change is refused while one is under way, with reason and section', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 5, seed: 7 });
    const leader = await playground.elect();
    const [a = '', b = ''] = await playground.others(leader);
    const first = await assignMemberRoles(playground, { [a]: 'Learner' });
    await first.getByRole('button', { name: 'Propose' }).click();
    await expect(first).toBeHidden();
    const second = await assignMemberRoles(playground, { [b]: 'Out' });
    await second.getByRole('button', { name: 'Propose' }).click();
    await expect(second.getByRole('alert')).toHaveText(
      `${leader} refuses (paper §6, dissertation §4.1): ${leader} has another change under way; one at a time.`,
    );
  });

  test('leadership is handed to a follower', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 3, seed: 7 });
    const leader = await playground.elect();
    const term = await playground.term();
    const [heir = ''] = await playground.others(leader);
    await playground.chooseFromNodeMenu(heir, 'Transfer leadership here');
    await playground.cluster.answer();
    await expect(playground.fact('leader')).toHaveText(heir);
    await expect(playground.newestRequest).toContainText(`${heir} leads`);
    expect(await playground.term()).toBe(term + 1);
  });

  test('an added node gets its own worker, which ends when the run branches from before the addition', async ({ page }) => {
    const playground = await Playground.open(page, { nodes: 3, seed: 7 });
    const workers = (nodes: number) => expect.poll(() => page.workers().length).toBe(nodes + 1);
    await playground.elect();
    await workers(3);
    await addNode(playground, 'S4');
    await workers(4);
    await playground.key('Home');
    await expect(playground.node('S4')).toHaveCount(0);
    await playground.key('End');
    await expectRoleLabel(playground, 'S4', 'outside');
    await playground.key('ArrowLeft');
    await playground.key('ArrowLeft');
    await expect(playground.node('S4')).toHaveCount(0);
    // Any command starts a branch. This one, a timeout of S1, ends no worker itself.
    await playground.key('1');
    await playground.key('t');
    await workers(3);
  });
});

test('the leader’s refusal is in view in the Members dialog, below nine nodes', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const playground = await Playground.open(page, { nodes: 9 });
  const leader = await playground.elect();
  const dialog = page.getByRole('dialog', { name: /Members/ });
  for (const node of ['S7', 'S8', 'S9'].filter((id) => id !== leader).slice(0, 2)) {
    await expect(dialog).toBeHidden();
    await playground.key('m');
    await dialog.getByRole('listitem').filter({ hasText: node }).getByRole('radio', { name: 'Out' }).click();
    await dialog.getByRole('button', { name: 'Propose' }).click();
  }
  await expect(dialog.getByRole('alert')).toBeInViewport({ ratio: 0.9 });
});
