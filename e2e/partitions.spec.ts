import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { centerOf, Playground } from './support/playground.ts';

test('a line drawn across the links cuts the leader off; its write is lost when the cut is healed', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const old = await playground.leader();
  const ring = await playground.nodes();
  const companion = ring[(ring.indexOf(old) + 1) % ring.length] ?? '';
  await playground.slice([old, companion]);
  await expect(page.locator('[data-cut=both]')).toHaveCount(6);
  await expect(playground.link(old, companion)).toHaveAttribute('data-cut', 'none');
  await playground.send({ key: 'x', value: 'lost', to: old });
  await expect(playground.headline).toHaveText('x = lost is waiting.');
  await playground.cluster.leader();
  await playground.cluster.agreement(...ring.filter((node) => node !== old && node !== companion));
  await playground.expectRole(old, 'old leader');
  await expect(playground.cell(old, 2)).toHaveAttribute('data-fate', 'doomed');

  await playground.takeSuggestedAction('Heal the network');
  await playground.cluster.agreement();
  await playground.expectRole(old, 'follower');
  await expect(playground.headline).toHaveText('x = lost is gone.');
  await expect(playground.narration.getByRole('list', { name: 'Your writes' })).toContainText(`deleted from ${old} and ${companion}`);
  // The entry stays in its column, under the node's row.
  await expect(page.getByRole('grid').getByText(/^deleted at \d\.\d{3} s$/)).toHaveCount(2);
  await expect(playground.cell(old, 1)).toHaveText(/^term 2/);
  const [struck, header, above] = await Promise.all(
    [
      playground.log(old).filter({ hasText: 'lost' }),
      page.getByRole('columnheader', { name: 'entry 2', exact: true }),
      playground.cell(old, 1),
    ].map((each) => each.boundingBox()),
  );
  expect(struck?.x).toBe(header?.x);
  expect(struck?.y).toBeGreaterThan((above?.y ?? Infinity) + (above?.height ?? 0));

  // The headline names the write until the next action.
  await playground.cluster.run(1000);
  await expect(playground.headline).toHaveText('x = lost is gone.');
  await playground.button('Why was x = lost deleted?').click();
  await expect(playground.headline).toContainText('deletes entries 1–2');
  await playground.button(/^Back: /).click();
  await playground.cluster.write('x', 'kept');
  await playground.cluster.agreement();
  await expect(playground.headline).toHaveText('x = kept is committed.');
  await playground.expectDicts([old], 'x', 'kept');

  await playground.choose('Partition the network into groups');
  const dialog = page.getByRole('dialog', { name: 'Partition' });
  await dialog.getByRole('button', { name: 'Leader in the minority' }).click();
  const groups = dialog.getByRole('list', { name: 'Groups' }).getByRole('listitem');
  await expect(groups.filter({ hasText: await playground.leader() })).toContainText('2 of 5, no majority');
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(page.locator('[data-cut=both]')).toHaveCount(6);
});

for (const [writes, isEntryInView] of [
  [4, true],
  [20, false],
] as const) {
  test(`after ${writes} writes are deleted, Logs says so without scrolling`, { tag: '@full' }, async ({ page }) => {
    const playground = await FreePlayPage.open(page);
    const { cluster } = playground;
    const old = await playground.leader();
    const others = (await playground.nodes()).filter((node) => node !== old);
    await cluster.step({ partition: [[old], others] });
    await playground.send({ key: 'x', value: 'first', to: old });
    for (let i = 2; i <= writes; i += 1) await cluster.step({ propose: { to: old, set: ['x', `${i}`] } });
    await cluster.leader();
    await cluster.agreement(...others);
    await playground.takeSuggestedAction('Heal the network');
    await cluster.agreement();
    const grid = page.getByRole('grid');
    await expect(grid.getByText(/^deleted at /)).toBeInViewport({ ratio: 0.95 });
    const entry = grid.getByRole('gridcell', { name: /former entry/ }).last();
    await expect(entry).toContainText(`${writes}`);
    if (isEntryInView) await expect(entry).toBeInViewport({ ratio: 0.95 });
  });
}

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  /** Draws a cut that leaves the leader with one neighbour: those two can't commit, and the other three elect a new leader. */
  test('a leader cut off with the minority commits nothing; the majority goes on; healed, its entry is overwritten', async ({ page }) => {
    const playground = await Playground.open(page);
    const old = await playground.elect();
    const ring = await playground.nodes();
    const companion = ring[(ring.indexOf(old) + 1) % ring.length] ?? '';
    const majority = await playground.others(old, companion);
    await playground.slice([old, companion]);
    for (const a of [old, companion]) {
      for (const b of majority) await expect(playground.link(a, b)).toHaveAttribute('data-cut', 'both');
    }
    await expect(playground.link(old, companion)).toHaveAttribute('data-cut', 'none');
    await expect(page.getByRole('region', { name: 'Cluster' })).toContainText(/partitioned\s*at \d/);
    await playground.send({ key: 'x', value: 'lost', to: old });
    await playground.send({ key: 'y', value: 'lost too', to: old });
    await playground.send({ key: 'z', value: 'lost as well', to: old });
    await playground.cluster.leader();
    await expect(playground.cell(companion, 2)).toHaveText(/x = lost/);
    await expect(playground.cell(companion, 4)).toHaveText(/z = lost/);
    await playground.expectRole(old, 'old leader');
    await expect(playground.headline).toContainText(`${old} still thinks it leads term`);
    const next = await playground.leader();
    expect(majority).toContain(next);
    await expect(playground.dict(old, 'x')).toHaveCount(0);

    await playground.send({ key: 'x', value: 'kept' });
    await playground.cluster.agreement(...majority);
    await playground.expectDicts(majority, 'x', 'kept');
    for (const node of [old, companion]) {
      await expect(playground.cell(node, 2)).toHaveAttribute('data-fate', 'doomed');
      expect(await playground.dict(node, 'x').innerText()).not.toContain('lost');
    }
    await expect(playground.newestRequest).toContainText('got OK at index 3');

    await playground.healAll();
    await playground.cluster.agreement();
    await playground.expectDicts(await playground.nodes(), 'x', 'kept');
    await playground.expectRole(old, 'follower');
    expect((await playground.cluster.now()).nodes[old]?.term).toBe(await playground.term());
    for (const node of [old, companion]) {
      await expect(playground.cell(node, 2)).toHaveAttribute('data-fate', 'committed');
      await expect(playground.cell(node, 3)).toHaveText(/x = kept/);
      await expect(playground.cell(node, 4)).toHaveCount(0);
    }
    await playground.newestRequest.click();
    const first = page.getByRole('list', { name: 'Recent requests, newest first' }).getByRole('listitem').last();
    await expect(first).toContainText('x = lost');
    await expect(first).toContainText(/stopped leading|lost|may still commit/);
  });

  test('a link is cut and healed from its context menu; the Partition dialog offers presets and shows which group has a majority', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    // At time 0 there is no message on the link to intercept the click.
    await playground.key('Home');
    const link = playground.link('S1', 'S2');
    const onIt = async (): Promise<void> => {
      const { x, y } = await centerOf(link);
      await page.mouse.click(x, y, { button: 'right' });
    };
    await onIt();
    await page.getByRole('menuitem', { name: 'Cut S1 → S2 only' }).click();
    await expect(link).toHaveAttribute('data-cut', 'ab');
    await onIt();
    await page.getByRole('menuitem', { name: 'Cut both ways' }).click();
    await expect(link).toHaveAttribute('data-cut', 'both');
    await onIt();
    await page.getByRole('menuitem', { name: 'Inspect' }).click();
    await expect(playground.inspector.getByRole('heading', { name: 'S1 – S2, cut' })).toBeVisible();
    await playground.cluster.step({ link: { from: 'S2', to: 'S1', latencyMs: [90, 90], loss: 0.25 } });
    await expect(playground.inspector.getByRole('row', { name: /^latency/ })).toHaveText(/20–40 ms\s*90 ms/);
    await expect(playground.inspector.getByRole('row', { name: /^loss/ })).toHaveText(/0 %\s*25 %/);
    await playground.clickInInspector('Heal S2 → S1');
    await expect(link).toHaveAttribute('data-cut', 'ab');
    await onIt();
    await page.getByRole('menuitem', { name: 'Heal', exact: true }).click();
    await expect(link).toHaveAttribute('data-cut', 'none');

    const leader = await playground.elect();
    const dialog = await playground.chooseGroups();
    const groups = dialog.getByRole('list', { name: 'Groups' });
    await expect(groups).toHaveText(/5 of 5, a majority/);
    await dialog.getByRole('button', { name: 'Leader in the minority' }).click();
    await expect(groups.getByRole('listitem').filter({ hasText: leader })).toContainText('2 of 5, no majority');
    await dialog.getByRole('button', { name: 'All nodes alone' }).click();
    await expect(groups.getByRole('listitem')).toHaveCount(5);
    await dialog.getByRole('button', { name: 'Isolate the leader' }).click();
    await expect(groups.getByRole('listitem').filter({ hasText: leader })).toHaveText(new RegExp(`^${leader}\\s*1 of 5, no majority$`));
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await playground.cluster.leader();
    await playground.expectRole(leader, 'old leader');
  });
});

test('an explanation stays while the stage shows each of its causes', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const leader = await playground.cluster.leader();
  await playground.cluster.agreement();
  await playground.button(`Why did ${leader} win?`).click();
  const causes = page.getByRole('list', { name: 'How it came about' }).getByRole('button');
  await expect(causes.first()).toBeVisible();
  const texts = await causes.allTextContents();
  await causes.first().click();
  await playground.expectRole(leader, 'candidate');
  await expect(causes).toHaveText(texts);
  await expect(causes.first()).toBeFocused();
  await causes.last().click();
  await playground.expectRole(leader, 'leader');
  await expect(causes).toHaveText(texts);
});

test('the causes in a manual run have event numbers, because its time stands still', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#scenario=stickiness&at=b');
  const { x, y } = await playground.positionOf('S3');
  await page.mouse.click(x, y);
  await expect(page.getByRole('list', { name: 'How it came about' })).toHaveText(/^#\d+S3’s election timer/);
});

test('a slide and an embed say that a write was lost, as the page does', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const { cluster } = playground;
  const old = await playground.leader();
  await cluster.cutOff(old);
  await cluster.startWrite('x', 'lost', { to: old });
  const next = await cluster.leader();
  await cluster.heal();
  await cluster.agreement();
  const link = await cluster.link();
  await page.keyboard.press('Shift+P');
  const slide = page.getByRole('region', { name: 'Slide' });
  await expect(slide.getByRole('heading')).toHaveText('x = lost is gone.');
  await expect(slide.getByRole('paragraph').last()).toContainText(`${next} leads`);
  await page.goto(`./?embed=1${link.slice(link.indexOf('#'))}`);
  await expect(page.getByRole('heading', { level: 2 })).toHaveText(`x = lost is gone. ${next} leads term 2.`);
});
