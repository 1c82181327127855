import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';

/** Adds an automatic client through its dialog. `fill` changes the default settings. */
async function addClient(
  page: Page,
  fill: (field: (label: string) => ReturnType<Page['getByLabel']>) => Promise<void> = async () => undefined,
): Promise<void> {
  await page.getByRole('button', { name: 'Add an automatic client' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add a client' });
  await fill((label) => dialog.getByLabel(label, { exact: true }));
  await dialog.getByRole('button', { name: 'Add client' }).click();
  await expect(dialog).toBeHidden();
  await new Playground(page).idle();
}

const interval = (page: Page, name: RegExp) => page.getByRole('group', { name: 'Operations as intervals' }).getByRole('button', { name });

/** Returns the values of the list `key`, from the node that has the longest one. */
async function listOf(playground: Playground, key: string): Promise<string[]> {
  await playground.tab('Logs').click();
  const cells = playground.page.getByTestId(new RegExp(`^dict-S\\d-${key}$`));
  const texts = await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute('title') ?? ''));
  const longest = texts.reduce((a, b) => (b.length > a.length ? b : a));
  return longest.match(/c\d\.\d+/g) ?? [];
}

test('an automatic client sends repeated requests, shown as intervals up to the playhead', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.elect();
  await playground.openRequestForm();
  await addClient(page);
  await expect(page.getByRole('tab', { name: 'Clients', selected: true })).toBeVisible();
  await playground.button('Close the request').click();
  await expect(page.getByTestId('actor-c1')).toHaveAccessibleName(/^Client c1: starts/);
  await playground.cluster.run(1000);
  await expect(interval(page, /^c1 #3: append c1\.3 to list → 3, got OK/)).toBeAttached();
  await expect(page.getByTestId('actor-c1')).toHaveAccessibleName(/^Client c1: append c1\.\d+ to list/);

  await interval(page, /^c1 #1: /).dispatchEvent('click');
  const detail = page.getByRole('region', { name: 'Chosen operation' });
  await expect(detail).toContainText(/Got OK, .* reached a node\./);
  await expect(detail.getByRole('list', { name: 'Tries' }).getByRole('listitem').last()).toContainText('got OK');
  await detail.getByRole('list', { name: 'Tries' }).getByRole('button').first().click();
  await expect(playground.inspector).toContainText('c1 asks');
  await page.keyboard.press('Escape');

  // Clicking the client on the stage shows its current operation.
  await playground.showView('Logs');
  await page.getByTestId('actor-c1').locator(':scope > rect').first().click();
  await expect(detail).toContainText(/c1 #\d/);

  await playground.key('Home');
  await expect(interval(page, /^c1 #/)).toHaveCount(0);
  await expect(page.getByTestId('actor-c1')).toHaveCount(0);
  await playground.key('End');
  await expect(interval(page, /^c1 #3: .* got OK/)).toBeAttached();
  await playground.button('Stop all').click();
  await expect(page.getByTestId('actor-c1')).toHaveAccessibleName(/stopped$/);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('clients retry after the leader crashes, and acknowledged commands are applied once', async ({ page }) => {
    test.slow();
    const playground = await Playground.open(page);
    await playground.elect();
    await addClient(page, (field) => field('Loss').fill('20'));
    await expect(page.getByRole('tab', { name: 'Clients' })).toHaveAttribute('aria-selected', 'true');
    await addClient(page, (field) => field('Timeout').fill('200'));
    await playground.cluster.run(500);
    await expect(interval(page, /^c2 #2: .* got OK/)).toBeAttached();
    await playground.crashLeader.click();
    await playground.idle();
    await playground.cluster.leader();
    await playground.cluster.run(600);
    await expect(interval(page, /^c2 #\d+: .* got OK, ([2-9]|\d\d) tries/)).not.toHaveCount(0);
    await page.getByRole('button', { name: 'Stop all' }).click();
    await playground.idle();
    await expect(page.getByTestId('actor-c1')).toHaveAccessibleName(/stopped$/);
    await expect(page.getByTestId('actor-c2')).toHaveAccessibleName(/stopped$/);
    await expect(page.getByRole('button', { name: 'Stop all' })).toBeHidden();

    const acknowledged = await interval(page, / got OK/).evaluateAll((all) =>
      all.flatMap((each) => each.getAttribute('aria-label')?.match(/c\d\.\d+/) ?? []),
    );
    expect(acknowledged.length).toBeGreaterThan(0);
    const values = await listOf(playground, 'list');
    expect(values).toEqual(expect.arrayContaining(acknowledged));
    expect(values.length).toBeGreaterThan(4);
    expect(new Set(values).size).toBe(values.length);
    await expect(page.getByTestId('invariants-pill')).toContainText('hold');
  });

  test('the command palette opens the Add a client dialog, which rejects an invalid loss rate', async ({ page }) => {
    const playground = await Playground.open(page);
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('combobox', { name: 'Find anything' }).fill('add a client');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Add a client' });
    await dialog.getByLabel('Loss', { exact: true }).fill('200');
    await expect(dialog).toContainText('Loss: expected a number from 0 to 100 %, found “200”.');
    await expect(dialog.getByRole('button', { name: 'Add client' })).toHaveAttribute('aria-disabled', 'true');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await playground.idle();
    await expect(page.getByTestId(/^actor-/)).toHaveCount(0);
  });
});
