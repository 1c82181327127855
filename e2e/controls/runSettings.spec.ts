/** Browser tests of the dialogs that configure a run, a node or a comparison, and of the buttons that follow a violation. */
import { Playground } from '../support/playground.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

test.use({ everything: true });

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });
const side = (page: Page, letter: 'A' | 'B') => page.getByRole('region', { name: `Cluster ${letter}, ` });

test('the settings of a new run and of the network reach the run, and cancelled ones don’t', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page, { nodes: 3, seed: 77 });
  const dialog = page.getByRole('dialog');
  const scenario = async (): Promise<unknown> => JSON.parse(await playground.cluster.scenario());
  await test.step('New run', async () => {
    await button(page, 'New run').click();
    await button(dialog, 'More settings').click();
    await dialog.getByRole('textbox', { name: /^Heartbeat/ }).fill('400');
    await expect(dialog).toContainText('400 ms');
    await dialog.getByRole('radio', { name: 'The present run' }).click();
    const seed = dialog.getByRole('textbox', { name: 'Seed' });
    await expect(seed).toHaveValue('77');
    await button(dialog, 'Another seed').click();
    await expect(seed).not.toHaveValue('77');
    const chosen = Number(await seed.inputValue());
    await dialog.locator('summary').click();
    for (const name of ['Reordering', 'PreVote', /votes-blindly$/, /half-is-enough$/, /votes-blindly$/])
      await dialog.getByRole('switch', { name, exact: true }).click();
    await button(dialog, 'Start').click();
    await expect.poll(scenario).toMatchObject({
      seed: chosen,
      cluster: { nodes: ['S1', 'S2', 'S3'], options: { preVote: true }, bugs: ['half-is-enough'] },
      network: { reorder: false },
    });
  });
  await test.step('Network and disks', async () => {
    await button(page, /^Network: /).click();
    await dialog.getByRole('switch', { name: 'Reordering' }).click();
    await dialog.getByRole('slider', { name: 'Disk write, highest' }).press('ArrowRight');
    await playground.key('Escape');
    expect(await scenario()).toMatchObject({ steps: [{ network: { reorder: true } }, { disk: { fsyncMs: [0, 1] } }] });
  });
  await test.step('an invalid option of one node', async () => {
    const before = await scenario();
    await playground.chooseFromNodeMenu('S1', 'Options and bugs…');
    const limit = dialog.getByPlaceholder('no limit').first();
    await limit.fill('many');
    await expect(limit).toHaveAccessibleDescription(/“many”/);
    await expect(button(dialog, 'Restart S1')).toBeDisabled();
    await limit.fill('2');
    await button(dialog, 'Cancel').click();
    await expect(dialog).toBeHidden();
    expect(await scenario()).toEqual(before);
  });
});

/** Opens a run of four nodes with a bug, and stops at the first violation: a leader elected by two votes. */
async function openViolation(page: Page): Promise<Playground> {
  const playground = await Playground.open(page, { nodes: 4, bugs: ['half-is-enough'] });
  await playground.cluster.partition(['S1', 'S2'], ['S3', 'S4']);
  await playground.cluster.until(({ violations }) => violations.length > 0);
  return playground;
}

test('a violation is played past, found again, explained, compared and run without the bug', { tag: '@full' }, async ({ page }) => {
  const playground = await openViolation(page);
  const bar = page.getByRole('group', { name: 'After the violation' });
  const { event } = await playground.cluster.now();
  const goToViolation = async () => {
    await page.getByTestId('invariants-pill').click();
    const list = page.getByRole('region', { name: 'List of properties' });
    await button(list, /^Go to /)
      .first()
      .click();
    await expect(list).toBeHidden();
    await expect.poll(() => playground.cluster.now()).toMatchObject({ event });
    await button(page, /^Back: /).click();
  };
  await test.step('Keep playing, and back by the list of properties', async () => {
    const clock = page.getByTestId('clock');
    const seconds = async () => Number.parseFloat(await clock.innerText());
    const before = await seconds();
    await playground.playUntil(
      async () => (await seconds()) > before,
      () => button(bar, 'Keep playing').click(),
    );
    await playground.cluster.run(100);
    await goToViolation();
  });
  await test.step('Why', async () => {
    await button(bar, /^Why/).click();
    await expect(playground.inspector).toContainText('leader of term 1');
    await button(page, /^Back: /).click();
  });
  await test.step('Compare both', async () => {
    await playground.playUntil(
      () => side(page, 'B').isVisible(),
      () => button(bar, 'Compare both').click(),
    );
    await playground.key('End');
    await expect(button(side(page, 'A'), /^S\d, leader/)).toHaveCount(2);
    await expect(button(side(page, 'B'), /^S\d, (follower|candidate)/)).toHaveCount(4);
    await button(page, /^Leave/).click();
  });
  await test.step('Without the bug', async () => {
    await goToViolation();
    await playground.playUntil(
      () => button(page, /^bug on: /).isHidden(),
      () => button(bar, 'Without the bug').click(),
    );
    expect(await playground.cluster.run(1000)).toMatchObject({ leaders: [], violations: [] });
  });
});

test('the Compare dialog switches a bug off or opens a built-in comparison, whose timeline seeks', { tag: '@full' }, async ({ page }) => {
  const playground = await openViolation(page);
  const dialog = page.getByRole('dialog', { name: 'Compare with a second cluster' });
  await playground.cluster.run(500);
  await test.step('taking a change back, and cancelling', async () => {
    await playground.key('v');
    await dialog.getByRole('switch', { name: 'PreVote' }).click();
    await button(dialog, 'Leave it as it is').click();
    await expect(button(dialog, 'Compare')).toBeDisabled();
    await dialog.getByPlaceholder('no limit').first().fill('many');
    await expect(dialog).toContainText('“many”');
    await button(dialog, 'Cancel').click();
    await expect(dialog).toBeHidden();
  });
  await test.step('cluster B without the bug', async () => {
    await playground.key('v');
    await dialog.getByRole('switch', { name: 'Bug: half-is-enough' }).click();
    await button(dialog, 'Compare').click();
    await expect(button(side(page, 'B'), /^S\d, (follower|candidate)/)).toHaveCount(4);
  });
  await test.step('the shared timeline', async () => {
    const slider = page.getByRole('slider', { name: 'Playhead of both clusters' });
    await slider.click({ position: { x: 5, y: 20 } });
    for (const letter of ['A', 'B'] as const) await expect(button(side(page, letter), /^S\d, follower, term 0/)).toHaveCount(4);
    await button(page, /^Leave/).click();
  });
  await test.step('a built-in comparison', async () => {
    await playground.key('v');
    await button(dialog, /backtracking/i)
      .last()
      .click();
    await expect(side(page, 'B').getByRole('heading', { name: 'Fast backtracking on' })).toBeVisible();
  });
});
