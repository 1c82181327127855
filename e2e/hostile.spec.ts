import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';
import { formValidationWords } from '../src/i18n/en/formWords.ts';
import { newRunWords } from '../src/i18n/en/runWords.ts';

test.use({ everything: true });

const markup = '<img src=x onerror="document.title=\'broken\'"><b>bold</b>';

test.afterEach(async ({ page }) => {
  await expect(page.locator('img, b')).toHaveCount(0);
});

test('markup in a key and a value is shown as text', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await playground.tab('Events').click();
  await playground.send({ key: markup, value: markup });
  await expect(page.getByRole('region', { name: 'Events', exact: true })).toContainText('<img src=x');
  await playground.tab('Logs').click();
  await playground.cluster.agreement();
  await expect(playground.newestRequest).toContainText('got OK at index');
  await expect(playground.newestRequest).toContainText('<img src=x');
  // The cell shows the key, followed by the value.
  await expect(playground.dict(leader, markup)).toHaveText(/^<img src=x onerror=.*<img src=x onerror=/);
  await expect(page.locator('img, b')).toHaveCount(0);
  await playground.cell(leader, 2).click();
  await expect(playground.inspector).toContainText('<b>bold</b>');
  await playground.select(leader);
  await playground.tab('Terminals and files').click();
  await expect(page.getByRole('log', { name: `Terminal of ${leader}` })).toContainText('<img src=x');
  await expect(page.getByRole('group', { name: `${leader}.state_machine` })).toContainText('<b>bold</b>');
  await expect(page).toHaveTitle(/Raft/);
});

test('an empty key, an oversized value and a request to a crashed node each show an error', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.elect();
  await playground.send({ key: '', value: '1' });
  const problem = page.getByRole('form', { name: 'Client request' }).getByRole('alert');
  await expect(problem).toHaveText('The key is empty; give it a name, such as x.');
  await playground.send({ key: 'x', value: 'v'.repeat(10_240) });
  await expect(problem).toHaveText('The value is 10,240 characters long; at most 8,192 are allowed.');
  await expect(page.getByText('nothing sent yet')).toBeVisible();
  await playground.send({ key: 'x', value: 'v'.repeat(8_192) });
  await expect(problem).toBeHidden();
  const { leader } = await playground.cluster.agreement();
  await expect(playground.newestRequest).toContainText('got OK at index 2');

  const [down = ''] = await playground.others(leader ?? '');
  await playground.crash(down);
  await playground.send({ key: 'x', value: '1', to: down });
  await expect(playground.newestRequest).toContainText(`${down} is down`);
  await playground.crashLeader.click();
  await playground.idle();
  await playground.send({ key: 'x', value: '1' });
  await expect(problem).toContainText('no leader right now');
});

const brokenFiles: readonly [what: string, text: string, sentence: RegExp][] = [
  ['no JSON', '{ "version": 1,, }', /broken\.json: line 1, column 16/],
  ['another version', '{ "version": 2 }', /broken\.json: version: expected the version 1, found 2/],
  [
    'a node that isn’t there',
    JSON.stringify({ version: 1, cluster: { nodes: ['S1'] }, steps: [{ crash: 'S9' }] }),
    /steps\[0\]\.crash: expected .*found "S9"/,
  ],
  ['a picture', '\u0089PNG\r\n\u0000', /broken\.json: line 1, column 1/],
];

test('an invalid scenario file leaves the run unchanged, and the error gives its location', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await playground.send({ key: 'kept', value: 'yes' });
  await playground.cluster.agreement();
  const before = await playground.cluster.now();
  for (const [what, text, sentence] of brokenFiles) {
    await playground.openFile('broken.json', text);
    await expect(playground.messages, what).toContainText(sentence);
    await playground.backToRun();
    await playground.expectDicts([leader], 'kept', 'yes');
    expect(await playground.cluster.now(), what).toEqual(before);
  }
});

test(
  'invalid cluster settings show errors and keep the run; an even cluster size is allowed, with a warning',
  { tag: '@full' },
  async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await page.getByRole('button', { name: 'New run' }).click();
    const dialog = page.getByRole('dialog', { name: 'New run' });
    await dialog.getByRole('button', { name: 'More settings' }).click();
    await dialog.getByRole('textbox', { name: 'Election timeout, lowest' }).fill('900');
    await dialog.getByRole('textbox', { name: 'Heartbeat' }).fill('soon');
    await dialog.getByRole('textbox', { name: 'Loss' }).fill('250');
    await expect(dialog).toContainText(formValidationWords.lowAboveHigh(newRunWords.fields.election.label, 900, 300));
    await expect(dialog).toContainText(
      formValidationWords.number({
        where: newRunWords.fields.heartbeat.label,
        low: 1,
        high: 60_000,
        whole: false,
        unit: ' ms',
        found: 'soon',
      }),
    );
    await expect(dialog).toContainText(
      formValidationWords.number({ where: newRunWords.fields.loss.label, low: 0, high: 100, whole: false, unit: ' %', found: '250' }),
    );
    await expect(dialog.getByRole('textbox', { name: 'Loss' })).toHaveAttribute('aria-invalid', 'true');
    await expect(dialog.getByRole('button', { name: 'Start' })).toBeDisabled();
    await dialog.getByRole('textbox', { name: 'Loss' }).press('Enter');
    await expect(dialog).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    expect(await playground.leader()).toBe(leader);

    await page.getByRole('button', { name: 'New run' }).click();
    await dialog.getByRole('radiogroup', { name: 'Nodes' }).getByRole('radio', { name: '4' }).click();
    await expect(dialog).toContainText(newRunWords.gives(4));
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(dialog).toBeHidden();
    await playground.idle();
    expect(await playground.nodes()).toHaveLength(4);

    // The dialog remembers the last settings, and its collapsed section counts the changed ones.
    await playground.newRun({ seed: 77 });
    await playground.chooseFromMore('Settings of this run');
    const settings = page.getByRole('dialog', { name: 'Settings of this run' });
    await expect(settings.getByRole('radiogroup', { name: 'Nodes' }).getByRole('radio', { name: '4' })).toBeChecked();
    await expect(settings.getByRole('textbox', { name: 'Seed' })).toHaveValue('77');
    await page.keyboard.press('Escape');
    await expect(settings).toBeHidden();
    await playground.key('n');
    await expect(dialog).toContainText('1 changed');
  },
);
