import { dropFiles } from './support/dropFiles.ts';
import { Playground } from './support/playground.ts';
import { expect, type Page, test } from './support/test.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function simulate(page: Page, files: readonly (readonly [string, string])[]): Promise<Playground> {
  const playground = await Playground.openDefault(page);
  await dropFiles(
    page,
    files.map(([name, text]) => ({ name, text })),
  );
  await button(page, 'Simulate these elections').click();
  return playground;
}

const LINES = [
  { n: 'A', role: 'leader', term: 1 },
  { n: 'B', role: 'follower', term: 1 },
  { n: 'C', role: 'follower', term: 1 },
  { n: 'A', stop: true },
  { n: 'B', role: 'leader', term: 2 },
  { n: 'C', role: 'follower', term: 2 },
  { n: 'B', stop: true },
  { n: 'C', stop: true },
];
const LOG = ['test.log', LINES.map((line, t) => `@raft ${JSON.stringify({ t, ...line })}\n`).join('')] as const;

test('a replay that ends with every node down says that it is over, and starts again', { tag: '@full' }, async ({ page }) => {
  const playground = await simulate(page, [LOG]);
  await expect(page.getByText('Election 1 of 2.')).toBeVisible();
  await button(page, 'Start the replay').click();
  await expect(playground.node('A')).toHaveAccessibleName(/^A, leader/);
  await expect(button(page, 'Play')).toBeVisible();
  await button(page, 'Next').click();
  await expect(page.getByText('The run followed the logs up to here.')).toBeVisible();
  await expect(page.getByText('A is down. B campaigns in term 2 and wins. B and C are down.').first()).toBeVisible();
  await button(page, 'Again').last().click();
  await expect(button(page, 'Start the replay')).toBeVisible();
});

test('after the user crashes a node, the replay no longer claims to follow the logs', async ({ page }) => {
  const playground = await simulate(page, [LOG]);
  await expect(button(page, 'Start the replay')).toBeVisible();
  await playground.chooseFromNodeMenu('A', 'Crash');
  await expect(page.getByText('this run no longer follows the logs').first()).toBeVisible();
  await expect(button(page, 'Term 1: A wins')).toHaveCount(0);
  await button(page, 'Return to the replay').click();
  await expect(playground.node('A')).toHaveAccessibleName(/^A, follower/);
  await expect(button(page, 'Term 1: A wins').first()).toBeVisible();
});

test('the replay of one of several Raft groups is named after it', { tag: '@full' }, async ({ page }) => {
  const tests = ['TestFirst', 'TestSecond'].map((name) => `@raft {"test":"${name}"}\n${LOG[1]}`);
  await simulate(page, [['tests.log', tests.join('')]]);
  await expect(page.getByRole('heading', { name: 'Following TestSecond' })).toBeVisible();
});

test('a win that the votes don’t back has no green mark, and its banner leads to the line', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page);
  await dropFiles(page, [{ name: LOG[0], text: LOG[1].replaceAll('"term"', '"voters":["A","B","C"],"term"') }]);
  await expect(page.getByText('Majority not confirmed')).toHaveAttribute('data-outcome', 'partial');
  await expect(page.getByRole('region', { name: 'Result of the checks' })).toContainText('no majority for 2 of 2 elections');
  await expect(page.getByRole('option', { selected: true })).toContainText('A role=leader term=1');
  await page.getByPlaceholder('Find in').fill('term=2');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('option', { selected: true })).toContainText('B role=leader term=2');
});

test('on a phone, the notice about a new branch leaves the way back to the replay free', { tag: '@full' }, async ({ page }) => {
  const playground = await simulate(page, [LOG]);
  await expect(button(page, 'Start the replay')).toBeVisible();
  await playground.chooseFromNodeMenu('A', 'Crash');
  await expect(button(page, 'Return to the replay')).toBeVisible();
  await page.setViewportSize({ width: 390, height: 844 });
  // The list keeps its place after the notice has timed out.
  const notices = page.locator('ul[data-place]');
  await expect(async () => {
    const bottom = await notices.evaluate((list) => list.getBoundingClientRect().bottom);
    expect((await button(page, 'Return to the replay').boundingBox())?.y).toBeGreaterThan(bottom);
  }).toPass();
});

test('a replay whose code can’t be fetched says what to do, and works once it can', { tag: '@full' }, async ({ page, context }) => {
  await context.route('**/replayElections-*.js', (route) => route.abort(), { times: 1 });
  await simulate(page, [LOG]);
  await expect(page.getByText('restart the command that served the page').first()).toBeVisible();
  await button(page, 'Simulate these elections').click();
  await expect(button(page, 'Start the replay')).toBeVisible();
});
