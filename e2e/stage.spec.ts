import { FreePlayPage } from './support/freePlayPage.ts';
import { FrameClock } from './support/frameClock.ts';
import { expect, test } from './support/test.ts';
import { Fingers } from './support/fingers.ts';
import { centerOf, Playground } from './support/playground.ts';

test('a click on a node says why it leads and what its crash would do; its menu isolates it, and its badge restarts it', async ({
  page,
}) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.elect();
  await playground.select(leader);
  await expect(playground.node(leader)).toHaveAttribute('aria-pressed', 'true');
  await expect(playground.inspector.getByRole('region', { name: `Why does ${leader} lead?` })).toContainText(
    'won the election for term 1 with 2 votes',
  );
  const whatIf = playground.inspector.getByTestId('what-if');
  await whatIf.getByRole('radio', { name: 'crashed' }).click();
  await expect(whatIf).toContainText('could win the election that follows');
  await playground.chooseFromNodeMenu(leader, 'Isolate');
  await expect(page.locator('[data-cut=both]')).toHaveCount(2);
  await playground.clickInInspector('Crash');
  await playground.expectRole(leader, 'down');
  await playground.node(leader).getByText('Restart').locator('..').click({ force: true });
  await playground.expectRole(leader, 'follower');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a node on the stage: click selects, its menu acts, its badge restarts it', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const { x, y } = await playground.positionOf(leader);
    await page.mouse.click(x, y);
    await expect(playground.inspector.getByRole('heading', { name: new RegExp(`^${leader}, leader of term`) })).toBeVisible();
    await expect(playground.node(leader)).toHaveAttribute('aria-pressed', 'true');

    await playground.chooseFromNodeMenu(leader, 'Freeze');
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, frozen leader`));
    await expect(playground.headline).toContainText('frozen');
    await playground.chooseFromNodeMenu(leader, 'Resume');
    await playground.chooseFromNodeMenu(leader, 'Clock at 2×');
    await expect(playground.node(leader)).toHaveAccessibleName(/clock 2×/);
    await playground.chooseFromNodeMenu(leader, 'Isolate');
    for (const other of await playground.others(leader)) await expect(playground.link(leader, other)).toHaveAttribute('data-cut', 'both');
    await expect(playground.headline).toContainText('can’t reach a majority');
    await playground.chooseFromNodeMenu(leader, 'Reconnect');
    await expect(playground.headline).toHaveText(/leads term \d+\.$/);

    await playground.chooseFromNodeMenu(leader, 'Crash');
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, down`));
    await playground.node(leader).getByText('Restart').locator('..').click({ force: true });
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, follower`));

    // This menu item makes the node the target of the request form.
    await playground.chooseFromNodeMenu(leader, 'Write or read…');
    await expect(page.getByRole('combobox', { name: 'Target node' })).toHaveValue(`node ${leader}`);
    await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
  });

  test('Trigger timeout makes a follower a candidate, and then the leader of the next term', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const term = await playground.term();
    const [follower = ''] = await playground.others(leader);
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.expectRole(follower, 'candidate');
    // A candidate must persist its own vote before it requests others.
    await expect(playground.headline).toContainText(`${follower} hasn’t saved its own vote yet and needs three.`);
    await playground.cluster.until(({ inFlight }) => inFlight.filter(({ type }) => type === 'RequestVote').length === 4);
    await expect(playground.headline).toContainText(`${follower} has one vote and needs three.`);
    await playground.cluster.until((now) => now.leader === follower);
    await playground.expectRole(follower, 'leader');
    expect((await playground.cluster.now()).nodes[follower]?.term).toBe(term + 1);
    await playground.expectRole(leader, 'follower');
  });

  test('the stage and the logs share one selection; after a mouse click, the arrow keys still step and Space still plays', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    await playground.select('S3');
    await expect(playground.node('S3')).toHaveAttribute('aria-pressed', 'true');
    await expect(playground.row('S3')).toHaveAttribute('aria-pressed', 'true');
    await playground.key('4');
    await expect(playground.node('S3')).toHaveAttribute('aria-pressed', 'false');
    await expect(playground.row('S4')).toHaveAttribute('aria-pressed', 'true');
    await playground.key('Escape');
    await expect(playground.node('S4')).toHaveAttribute('aria-pressed', 'false');
    await expect(playground.inspector).toBeHidden();

    const { x, y } = await playground.positionOf('S3');
    await page.mouse.click(x, y);
    const clock = page.getByTestId('clock');
    await playground.key('ArrowRight');
    const before = await clock.innerText();
    // Several events may share a millisecond.
    let steps = 0;
    for (; steps === 0 || ((await clock.innerText()) === before && steps < 20); steps += 1) await playground.key('ArrowRight');
    await expect(clock).not.toHaveText(before);
    for (let step = 0; step < steps; step += 1) await playground.key('ArrowLeft');
    await expect(clock).toHaveText(before);
    await expect(playground.node('S3')).toHaveAttribute('aria-pressed', 'true');

    await playground.crashLeader.click();
    await playground.idle();
    const frames = await FrameClock.hold(page);
    await page.keyboard.press('Space');
    await expect(playground.playButton('Pause')).toBeVisible();
    await frames.runUntil(async () => /^S\d$/.test(await playground.fact('leader').innerText()), 10);
    await frames.release();
    await playground.pause();
    const down = (await playground.nodes()).map((node) =>
      playground
        .row(node)
        .and(page.getByRole('button', { name: /, down\b/ }))
        .count(),
    );
    expect((await Promise.all(down)).reduce((sum, count) => sum + count)).toBe(1);
  });

  test('after tabbing to the stage, the arrow keys move focus between nodes and Enter selects one', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await page.getByTestId('invariants-pill').focus();
    for (let step = 0; step < 6; step += 1) {
      await page.keyboard.press('Tab');
      if (await playground.node('S1').evaluate((mark) => mark === document.activeElement)) break;
    }
    await expect(playground.node('S1')).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await expect(playground.node('S3')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(playground.node('S3')).toHaveAttribute('aria-pressed', 'true');
    expect(await playground.leader()).toBe(leader);
  });

  test('a node is made slow from its menu, and a shared link keeps that setting', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.chooseFromNodeMenu(leader, 'Make it slow…');
    await page.getByRole('menu').getByText('Busy machine').click();
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, slow leader`));
    await page.keyboard.press('Shift+S');
    const link = await page.getByRole('dialog', { name: 'Share' }).getByRole('textbox', { name: 'Link' }).inputValue();
    await page.goto('about:blank');
    await page.goto(link);
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, slow leader`));
    await playground.idle();
    await playground.select(leader);
    await expect(playground.inspector).toContainText('other programs have its processor 90 % of the time');
  });
});

test.describe('on a touch screen', { tag: '@full' }, () => {
  test.use({ everything: true, hasTouch: true });

  test('a finger draws a cut while a palm lands, and moves the end of the cut', async ({ page }) => {
    const playground = await Playground.open(page);
    const fingers = await Fingers.on(page);
    await page.getByRole('button', { name: 'Cut links' }).tap();
    const top = await playground.positionOf('S1');
    await fingers.press({ x: top.x - 150, y: top.y + 55 });
    await fingers.moveBy(100, 0);
    await fingers.press(await playground.positionOf('S3'), 1);
    await fingers.moveBy(150, 0);
    await fingers.liftAll();
    await expect(page.locator('[data-cut=both]')).toHaveCount(4);
    const end = await centerOf(page.locator('[data-handle]').last());
    await fingers.drag(end, top.x - end.x, 0);
    await expect(page.locator('[data-cut=both]')).toHaveCount(2);
  });

  test('a finger grabs the end of a cut that lies on a node’s label', async ({ page }) => {
    const playground = await Playground.open(page);
    const fingers = await Fingers.on(page);
    await page.getByRole('button', { name: 'Cut links' }).tap();
    const top = await playground.positionOf('S1');
    const label = await centerOf(playground.node('S2').locator('text').first());
    await fingers.drag(label, top.x - 150 - label.x, top.y + 55 - label.y);
    await expect(page.locator('[data-cut=both]')).toHaveCount(4);
    await fingers.drag(label, top.x - label.x, top.y + 55 - label.y);
    await expect(page.locator('[data-cut=both]')).toHaveCount(2);
  });

  test('a finger drags a message off its link', async ({ page }) => {
    const playground = await Playground.open(page);
    const fingers = await Fingers.on(page);
    await playground.cluster.until(({ nodes }) => Object.values(nodes).some(({ role }) => role === 'candidate'));
    await playground.cluster.run(10);
    const requests = playground.messageInFlight(/^RequestVote S/);
    await expect(requests).toHaveCount(4);
    await fingers.drag(await centerOf(requests.last().locator('circle').first()), 0, 200);
    await expect(requests).toHaveCount(3);
  });

  test('the end of a long press chooses nothing from the menu that it opened', async ({ page }) => {
    const playground = await Playground.open(page);
    const fingers = await Fingers.on(page);
    await fingers.pen('mousePressed', await playground.positionOf('S1'));
    const crash = await centerOf(page.getByRole('menuitem', { name: /^Crash/ }).first());
    await fingers.pen('mouseMoved', crash);
    await fingers.pen('mouseReleased', crash);
    await page.getByRole('menuitem', { name: /^Freeze/ }).tap();
    await expect(playground.node('S1')).toHaveAccessibleName(/frozen/);
  });
});
