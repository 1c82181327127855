import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { centerOf, Playground } from './support/playground.ts';

/** Sends `x=1` to the leader, and pauses with its AppendEntries in flight. */
async function withEntriesFlying(playground: Playground): Promise<{ leader: string; to: string }> {
  // Advance by events, so that heartbeat positions don't depend on the machine's speed.
  await playground.cluster.until(({ leader, nodes }) => leader !== null && nodes[leader]?.commitIndex === 1);
  const leader = await playground.leader();
  await playground.send({ key: 'x', value: '1' });
  await playground.idle();
  await expect(playground.messageInFlight(/^AppendEntries .* 1 entry/)).toHaveCount(4);
  const [, , to = ''] = await playground.others(leader);
  // The messages start at the same point, so advance until they no longer overlap.
  await playground.cluster.until(({ nodes }) => Object.values(nodes).filter(({ log }) => log.length === 2).length === 2);
  return { leader, to: await stillFlying(playground, leader, to) };
}

/** Returns a follower whose AppendEntries is still in flight, preferring `wanted`. */
async function stillFlying(playground: Playground, leader: string, wanted: string): Promise<string> {
  for (const to of [wanted, ...(await playground.others(leader))]) {
    if ((await playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${to}, 1 entry`)).count()) > 0) return to;
  }
  throw new Error('All of them have arrived.');
}

const arrivesIn = (name: string | null): number => Number(/arrives in (\d+) ms/.exec(name ?? '')?.[1]);

test('a message in flight is clicked, read, and dropped; the leader sends it again; the next is delivered at once', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const { leader, to } = await withEntriesFlying(playground);
  const message = playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${to}, 1 entry`));
  await message.locator('circle').first().click();
  const { inspector } = playground;
  await expect(inspector.getByRole('heading', { name: 'AppendEntries: 1 entry' })).toBeVisible();
  await expect(inspector).toContainText(`Message ${leader} → ${to}`);
  const field = (name: string) => inspector.getByRole('row', { name: new RegExp(`^${RegExp.escape(name)} `) });
  await expect(field('term')).toContainText('1');
  await expect(field('leaderId')).toContainText(leader);
  await expect(field('prevLogIndex')).toContainText('1');
  await expect(field('entries[]')).toContainText('2: t1 x = 1');
  await expect(field('leaderCommit')).toContainText('1');

  await playground.clickInInspector('Drop');
  await expect(message).toHaveCount(0);
  await expect(inspector).toContainText('dropped');
  await playground.cluster.until(({ nodes }) => nodes[leader]?.commitIndex === 2);
  await expect(playground.cell(to, 2)).toHaveCount(0);
  await playground.cluster.agreement();
  await playground.expectDicts([to], 'x', '1');

  const [other = ''] = await playground.others(leader, to);
  await playground.send({ key: 'x', value: '2' });
  await playground.cluster.run(10);
  await playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${other}, 1 entry`)).dispatchEvent('click');
  await expect(playground.cell(other, 3)).toHaveCount(0);
  await playground.clickInInspector('Deliver now');
  await expect(playground.cell(other, 3)).toHaveText(/x = 2/);

  await test.step('the sliders for loss and duplication each change their own setting', async () => {
    await playground.choose('Network and disks');
    await page.getByRole('slider', { name: 'Loss' }).press('ArrowRight');
    await page.getByRole('slider', { name: 'Duplication' }).press('End');
    await playground.idle();
    expect(await playground.cluster.scenario()).toMatch(/"loss": ?0\.01\b.*"duplicate": ?1\b/s);
  });
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('What if previews a crash, timeout or delivery without changing the run, and the delivery preview matches the real result', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    const { leader, to } = await withEntriesFlying(playground);
    await playground.select(leader);
    const whatIf = playground.inspector.getByTestId('what-if');
    await expect(whatIf.getByTestId('why')).toBeHidden();
    await whatIf.getByRole('radio', { name: 'crashed' }).click();
    await expect(whatIf.getByRole('heading', { name: `What if ${leader} crashed now?` })).toBeVisible();
    await expect(whatIf).toContainText('could win the election that follows');
    await expect(whatIf.getByRole('listitem').filter({ hasText: 'requests that would end' })).toContainText('outcome unknown');
    await whatIf.getByRole('radio', { name: 'crashed' }).press('ArrowRight');
    // Focus moves asynchronously after the key press.
    await expect(whatIf.getByRole('radio', { name: 'sent heartbeats' })).toBeFocused();
    await page.keyboard.press('Space');
    await expect(whatIf.getByRole('heading', { name: `What if ${leader}’s heartbeat timer fired now?` })).toBeVisible();
    // The What if choice persists when another node is selected. For a follower it uses the election timer.
    await playground.select(to);
    await expect(whatIf.getByRole('heading', { name: `What if ${to}’s election timer fired now?` })).toBeVisible();
    await expect(whatIf).toContainText(/would vote for it|would not/);
    await whatIf.getByRole('radio', { name: 'heard a message' }).click();
    await expect(whatIf.getByRole('heading', { name: new RegExp(`^What if ${to} heard ${leader}’s `) })).toBeVisible();
    await whatIf.getByRole('radio', { name: 'heard a message' }).click();
    await expect(whatIf.getByTestId('why')).toBeHidden();
    await expect(playground.node(leader)).toHaveAccessibleName(/leader/);
    const message = playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${to}, 1 entry`));
    await expect(message).toHaveCount(1);

    await message.locator('circle').first().click();
    const why = playground.inspector.getByTestId('why');
    await expect(why.getByRole('heading', { name: 'What if it arrived now?' })).toBeVisible();
    await expect(why).toContainText(`${to} appends entry 2.`);
    const rules = await why
      .getByRole('listitem')
      .filter({ hasText: 'A follower takes entries only after an entry that both logs share.' })
      .innerText();
    expect(rules).toContain('1: t1 = t1');
    await expect(why.getByRole('listitem').filter({ hasText: 'its log ends at' })).toContainText('1 → 2');
    await playground.clickInInspector('Deliver now');
    await expect(why.getByRole('heading', { name: 'What did it do?' })).toBeVisible();
    await expect(why).toContainText(`${to} appends entry 2.`);
    await expect(playground.cell(to, 2)).toHaveText(/x = 1/);
  });

  test('a message is delayed, and duplicated', async ({ page }) => {
    const playground = await Playground.open(page);
    const { leader, to } = await withEntriesFlying(playground);
    const message = playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${to}, 1 entry`));
    const before = arrivesIn(await message.getAttribute('aria-label'));
    await message.locator('circle').first().click();
    await playground.clickInInspector('Delay');
    await expect(message).toHaveAccessibleName(new RegExp(`arrives in ${before + 50} ms`));
    await playground.clickInInspector('Duplicate');
    await expect(message).toHaveCount(2);
    await playground.clickInInspector('Hold');
    await expect(playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${to}, 1 entry, waits to be delivered`))).toHaveCount(
      1,
    );
    await expect(playground.inspector).toContainText('waits to be delivered');
    await playground.cluster.until(({ nodes }) => nodes[to]?.log.length === 2);
    await expect(message).toHaveCount(1);
    await expect(playground.cell(to, 2)).toHaveText(/x = 1/);
    await playground.clickInInspector('Deliver now');
    await expect(message).toHaveCount(0);
  });

  test('a message has a menu of its own, is copied by Alt-click, and dropped by dragging it off its link', async ({ page }) => {
    const playground = await Playground.open(page);
    const { leader, to } = await withEntriesFlying(playground);
    const message = playground.messageInFlight(new RegExp(`^AppendEntries ${leader} to ${to}, 1 entry`));
    const glyph = message.locator('circle').first();
    await glyph.click({ modifiers: ['Alt'] });
    await playground.idle();
    await expect(message).toHaveCount(2);
    await message.last().locator('circle').first().click({ button: 'right', force: true });
    await page.getByRole('menu', { name: 'Actions on this message' }).getByRole('menuitem', { name: 'Drop' }).click();
    await expect(message).toHaveCount(1);

    const from = await centerOf(glyph);
    const [start, end] = [await playground.positionOf(leader), await playground.positionOf(to)];
    const length = Math.hypot(end.x - start.x, end.y - start.y);
    // Drag the message 120 px, perpendicular to its link.
    const off = { x: (-(end.y - start.y) / length) * 120, y: ((end.x - start.x) / length) * 120 };
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(from.x + off.x / 2, from.y + off.y / 2, { steps: 4 });
    await page.mouse.move(from.x + off.x, from.y + off.y, { steps: 4 });
    await page.mouse.up();
    await playground.idle();
    await expect(message).toHaveCount(0);
    await playground.cluster.until(({ nodes }) => nodes[leader]?.commitIndex === 2);
    await expect(playground.cell(to, 2)).toHaveCount(0);
  });

  test('no leader is elected at 100 % message loss, and one is elected at 0 %', async ({ page }) => {
    const playground = await Playground.open(page);
    await page.getByRole('button', { name: /^Network: / }).click();
    const loss = page.getByRole('slider', { name: 'Loss' });
    await loss.focus();
    await page.keyboard.press('End');
    await expect(page.getByRole('button', { name: /^Network: .*loss 100 %/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await playground.cluster.until(({ term }) => term > 2);
    await expect(playground.fact('leader')).toHaveText('none');
    await page.getByRole('button', { name: /^Network: / }).click();
    await loss.focus();
    await page.keyboard.press('Home');
    await page.keyboard.press('Escape');
    await playground.elect();
  });
});
