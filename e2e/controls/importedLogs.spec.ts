/** Journeys through the controls that move around in imported logs and in their report. */
import { readFileSync } from 'node:fs';
import { dropFiles } from '../support/dropFiles.ts';
import { Playground } from '../support/playground.ts';
import { expect, type Page, test } from '../support/test.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const selectedLine = (page: Page) => page.getByRole('option', { selected: true }).and(page.locator('[id^=line-]'));
const samplePath = (name: string): string => new URL(`../../src/importers/samples/etcd-text/${name}`, import.meta.url).pathname;
const etcdLine = (seconds: number, text: string): string =>
  `${new Date(Date.UTC(2024, 0, 1, 10, 0, seconds)).toISOString().replace('T', ' ').replace('Z', '000')} I | ${text}\n`;

async function choose(page: Page, menu: string | RegExp, item: string): Promise<void> {
  await button(page, menu).click();
  await page.getByRole('menuitem', { name: item }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

test('a missing log is added, and the report leads to the lines and the Raft logs', { tag: '@full' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await Playground.openDefault(page);
  const logs = ['n2.log', 'n3.log'].map((name) => ({ name, text: readFileSync(samplePath(name), 'utf8') }));
  await dropFiles(page, [...logs, { name: 'notes.txt', text: 'dear diary\n' }]);
  const report = page.getByRole('region', { name: 'Why the leader changed' });

  await test.step('add a log, and copy the suggested command', async () => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Add logs…').click()]);
    await chooser.setFiles(samplePath('n1.log'));
    await expect(report.getByRole('heading', { level: 2 })).toHaveText('n1’s process ended.');
    await button(page, 'Copy the command').click();
    await expect(button(page, 'Copied')).toBeVisible();
    await expect(report.getByRole('code')).toHaveText(await page.evaluate(() => navigator.clipboard.readText()));
  });

  await test.step('a statement selects its lines', async () => {
    await button(page, /refused new connections/).click();
    await expect(page.getByRole('region', { name: 'The lines behind it' }).locator('[data-chosen]')).toContainText('n2.log:76');
    await button(page, /n3 became the leader/).click();
    await choose(page, 'Only the evidence', 'Whole files');
    await expect(selectedLine(page)).toContainText('cast MsgVote for n3');
  });

  await test.step('the Raft logs at that line', async () => {
    await page.getByRole('tab', { name: 'Raft logs' }).click();
    const entries = page.getByRole('row', { name: 'n3' }).getByRole('cell');
    await expect(entries).toHaveCount(9);
    await expect(entries.last()).toHaveText('2');
    await page.getByRole('tab', { name: 'Log files' }).click();
  });

  await test.step('another file, and only its Raft lines', async () => {
    await button(page, 'n2.log').click();
    await expect(page.getByRole('menuitem', { name: 'notes.txt' })).toContainText('Not recognised');
    await page.getByRole('menuitem', { name: 'n1.log' }).click();
    const otherLines = page.locator('[role=option]:not([data-parsed])');
    await expect(otherLines).not.toHaveCount(0);
    await choose(page, 'n1.log', 'Raft only');
    await expect(otherLines).toHaveCount(0);
    const next = await selectedLine(page).locator('+ *').textContent();
    await page.getByRole('listbox').press('ArrowDown');
    await expect(selectedLine(page)).toHaveText(next ?? '');
  });

  await test.step('an unread file offers an expression', async () => {
    await button(page, 'Verdicts').click();
    await button(page, 'Read with an expression…').click();
    await expect(page.getByRole('dialog', { name: 'Read notes.txt with an expression' })).toContainText('dear diary');
  });
});

test('the timeline of logs selects events, zooms and pans, and shows another cluster', { tag: '@full' }, async ({ page }) => {
  // A node's term is its time in seconds, plus one.
  const events = (n: string) => Array.from({ length: 21 }, (_, i) => ({ n, t: 1000 * i, role: 'follower', term: i + 1 }));
  const lines = [
    { test: 'TestFirst' },
    ...events('X'),
    { test: 'TestSecond' },
    ...[...events('A'), ...events('B')].sort((a, b) => a.t - b.t),
  ];
  await Playground.openDefault(page);
  await dropFiles(page, [{ name: 'tests.log', text: lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join('') }]);
  const timeline = page.getByRole('group', { name: 'The nodes over time' });
  const lanes = timeline.getByRole('paragraph');
  const cluster = page.getByRole('combobox', { name: 'Which cluster' });
  await cluster.selectOption('0');
  await expect(lanes).toHaveText(['X']);
  await cluster.selectOption('1');
  await expect(lanes).toHaveText(['A', 'B']);
  const { y: top = 0, height = 0, width: nameWidth = 0 } = (await lanes.last().boundingBox()) ?? {};
  const y = top + height / 2;
  const expectTermAt = async (x: number, term: number) => {
    await page.mouse.click(x, y);
    await expect(selectedLine(page)).toContainText(new RegExp(`B role=follower term=${term}\\b`));
  };
  // The axis lies to the right of the names. With everything in view, `right` is six seconds after the middle.
  const { x: left = 0, width = 0 } = (await timeline.boundingBox()) ?? {};
  const axisWidth = width - nameWidth - 30;
  const middle = left + nameWidth + 14 + axisWidth / 2;
  const right = middle + (6 / 21) * axisWidth;
  await expectTermAt(right, 17);
  await expectTermAt(middle, 11);
  await button(page, 'Previous event').click();
  await expect(selectedLine(page)).toContainText('A role=follower term=11');

  for (const key of ['+', '+', '-']) await timeline.press(key);
  await expectTermAt(right, 15);
  await page.mouse.down();
  await page.mouse.move((middle + right) / 2, y, { steps: 2 });
  await page.mouse.up();
  await expect(selectedLine(page)).toContainText('term=15');
  await expectTermAt(right, 17);
  // The wheel takes effect asynchronously, and a click before that moves the view. So each attempt starts from the whole run.
  await expect(async () => {
    await timeline.press('0');
    await expectTermAt(middle, 11);
    await page.mouse.wheel(0, -790);
    await page.evaluate(() => new Promise((resolve) => void requestAnimationFrame(() => requestAnimationFrame(resolve))));
    await page.mouse.click(right, y);
    expect(await selectedLine(page).textContent()).toContain('term=13');
  }).toPass();
});

test('the report lists all of many leader changes, and shows close calls', { tag: '@full' }, async ({ page }) => {
  const id = 'a1a1a1a1a1a1a1a1';
  const terms = Array.from({ length: 12 }, (_, i) => [
    etcdLine(600 * i, `raft: ${id} became leader at term ${i + 2}`),
    etcdLine(600 * i + 590, `raft: ${id} stepped down to follower since quorum is not active`),
    etcdLine(600 * i + 590, `raft: ${id} became follower at term ${i + 2}`),
  ]).flat();
  await Playground.openDefault(page);
  await dropFiles(page, [{ name: 'n1.log', text: terms.slice(0, -2).join('') }]);
  const changes = page.getByRole('group', { name: 'Changes of leader' }).locator('[aria-pressed]');
  await button(page, 'Show all 11').click();
  await expect(changes).toHaveCount(11);
  await changes.nth(4).click();
  await expect(button(page, /n1 became the leader in term 7/)).toBeVisible();
  await button(page, 'Group by cause').click();
  await expect(changes).toHaveCount(1);

  const late = (ms: number) =>
    etcdLine(ms * 1000, `etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for ${ms}ms)`);
  await dropFiles(page, [{ name: 'n1.log', text: [terms[0], late(150), late(450)].join('') }]);
  await button(page, /0\.35\ss left/).click();
  await expect(page.getByRole('region', { name: 'The lines behind it' }).locator('[data-chosen]')).toContainText('n1.log:3');
});

test('the report on logs that are interleaved without names starts with its doubt', { tag: '@full' }, async ({ page }) => {
  const timeOf = (line: string): string => /\d\d:\d\d:\d\d/.exec(line)?.[0] ?? '';
  const lines = ['n1.log', 'n2.log', 'n3.log'].flatMap((name) => readFileSync(samplePath(name), 'utf8').trimEnd().split('\n'));
  lines.sort((a, b) => timeOf(a).localeCompare(timeOf(b)));
  await Playground.openDefault(page);
  await dropFiles(page, [{ name: 'all.log', text: `${lines.join('\n')}\n` }]);
  const report = page.getByRole('region', { name: 'Why the leader changed' });
  await expect(
    report.getByText('This may be wrong, because the lines may be from several nodes, interleaved without host names.'),
  ).toBeInViewport();
});
