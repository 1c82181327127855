/** Tests that the user's latest choice wins while an earlier one is still loading. */
import { expect, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

/** Holds back a script. `requested` resolves when the page asks for it. */
async function holdScript(page: Page, name: string): Promise<{ requested: Promise<unknown>; release: () => void }> {
  const url = `**/assets/${name}-*.js`;
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, (route) => released.then(() => route.continue()));
  return { requested: page.waitForRequest(url), release };
}

/** Chooses an entry of Explore whose script is held back. `finish` delivers the script, and waits until the page has dealt with it. */
async function chooseSlowly(page: Page, entry: RegExp, script: string, card?: string) {
  const visitor = await Visitor.arrive(page);
  const { requested, release } = await holdScript(page, script);
  await visitor.open('Explore');
  await visitor.press(entry);
  if (card !== undefined) await page.locator(`[data-card="${card}"]`).click();
  await requested;
  const finish = async (): Promise<void> => {
    await expect(page.locator('html')).toHaveAttribute('data-idle', 'false');
    release();
    await visitor.playground.idle();
    visitor.expectNoErrors();
  };
  return { visitor, finish };
}

const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true, level: 2 });

test.describe('while a choice is loading', { tag: '@full' }, () => {
  test('the page says so, and Cancel keeps the user where they are', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Edit a finished Raft/, '*sandboxScript');
    const loading = page.getByRole('region', { name: 'Loading…' });
    await visitor.press('Cancel', loading);
    await expect(loading).toBeHidden();
    await finish();
    await expect(heading(page, 'What do you want to do?')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(visitor.button(/^Start/)).toBeVisible();
  });

  test('a dialog shows that it is loading, until it opens', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const { release } = await holdScript(page, 'CommandPalette');
    await visitor.press(/^Find/);
    const loading = page.getByRole('region', { name: 'Loading…' });
    await expect(loading).toBeVisible();
    release();
    await expect(page.getByRole('dialog')).toBeVisible();
    await expect(loading).toBeHidden();
  });

  test('the example logs don’t replace a dialog in which the user is typing', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Try an example/, 'exampleLogs');
    await visitor.press(/^Paste log lines/);
    const field = page.getByRole('dialog').getByRole('textbox').first();
    await field.fill('my logs');
    // Logs are parsed in a worker after the page is idle again, so check that none was started.
    const workers = await page.evaluateHandle(() => {
      const urls: string[] = [];
      window.Worker = class extends Worker {
        constructor(url: string | URL, options?: WorkerOptions) {
          super(url, options);
          urls.push(String(url));
        }
      };
      return urls;
    });
    await finish();
    expect(await workers.jsonValue()).toEqual([]);
    await expect(field).toHaveValue('my logs');
  });

  test('a comparison doesn’t close the page that the user went to', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Comparisons/, 'comparisonCluster', 'comparison/pre-vote');
    await expect(page.getByRole('main').getByText('Loading…')).toBeVisible();
    await visitor.open('Learn');
    await finish();
    await expect(heading(page, 'Learn')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
  });

  test('Back leaves a comparison, and Forward restores both of its clusters', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Comparisons/, 'comparisonCluster', 'comparison/pre-vote');
    await expect(page).toHaveURL(/#comparison=pre-vote/);
    await page.goBack();
    await expect(heading(page, 'Library')).toBeVisible();
    await finish();
    await expect(heading(page, 'Library')).toBeVisible();
    await expect(visitor.playground.messages).toHaveText('');
    await page.goForward();
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
  });
});
