import { FrameClock } from './support/frameClock.ts';
import { Playground } from './support/playground.ts';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, type Page } from './support/test.ts';
import { builtSite } from '../tools/site.mjs';

/** Returns the page's visible text. */
async function words(page: Page): Promise<string> {
  return (await page.locator('body').innerText()).replace(/\s+/g, ' ').trim();
}

const fileAddress = async (): Promise<string> => pathToFileURL(join(await builtSite(), 'index.html')).href;

/** Opens the page, and returns the startup error messages that were visible at any time while it loaded. */
async function seenWhileStarting(page: Page): Promise<string[]> {
  await page.addInitScript(() => {
    // Check for visible messages on every DOM mutation.
    const seen: string[] = [];
    Object.assign(window, { seen });
    const look = (): void => {
      for (const sentence of document.querySelectorAll<HTMLElement>('.unstarted'))
        if (sentence.offsetParent !== null) seen.push(sentence.innerText);
    };
    new MutationObserver(look).observe(document, { childList: true, subtree: true, attributes: true });
  });
  await page.goto('./');
  await expect(page.getByRole('heading', { name: 'Raft Playground' })).toBeVisible();
  await expect(page.locator('.unstarted')).toHaveCount(0);
  return page.evaluate(() => (window as unknown as { seen: string[] }).seen);
}

test('a missing or unparsable script shows a startup error', async ({ page }) => {
  await page.route('**/assets/index-*.js', (route) => route.fulfill({ status: 404 }));
  await page.goto('./');
  await expect(page.getByText('The page’s scripts could not be loaded')).toBeVisible();
  await page.unrouteAll();
  await page.route('**/assets/index-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'const a = 1 ??? 2;' }));
  await page.goto('./');
  await expect(page.getByText('This browser is too old for the page')).toBeVisible();
});

test('opened from file://, the page explains that it needs a web server', { tag: '@full' }, async ({ page }) => {
  await page.goto(await fileAddress());
  await expect(page.getByText('Browsers don’t load a page’s modules')).toBeVisible();
  expect(await words(page)).toBe(
    'Browsers don’t load a page’s modules and workers from files: run npm start in the project’s folder, or put the built site (npm run build) on any web server.',
  );
});

test('with JavaScript disabled, the page asks for JavaScript and a web server', { tag: '@full' }, async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  for (const address of [baseURL ?? '', await fileAddress()]) {
    await page.goto(address);
    expect(await words(page)).toBe(
      'Raft Playground runs a Raft cluster in this page, so it needs JavaScript, and a web server: npm start in the project’s folder, or any other.',
    );
  }
  await context.close();
});

test('a browser without module workers gets a startup error', { tag: '@full' }, async ({ page }) => {
  await page.addInitScript(() => {
    // Ignore the options argument, as browsers without module workers do.
    const Given = window.Worker;
    window.Worker = class extends Given {
      constructor(address: string | URL) {
        super(address);
      }
    };
  });
  await page.goto('./');
  await expect(page.getByText('This browser can’t run modules in workers')).toBeVisible();
});

test('no startup error flashes during a normal load', { tag: '@full' }, async ({ page }) => {
  expect(await seenWhileStarting(page)).toEqual([]);
});

test(
  'under a strict Content Security Policy with Trusted Types, no startup error flashes and a leader is elected',
  { tag: '@full' },
  async ({ page }) => {
    await page.route('**/*', async (route) => {
      const response = await route.fetch();
      await route.fulfill({
        response,
        headers: { ...response.headers(), 'content-security-policy': "default-src 'self'; require-trusted-types-for 'script'" },
      });
    });
    expect(await seenWhileStarting(page)).toEqual([]);
    const frames = await FrameClock.hold(page);
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await frames.runUntil(
      () =>
        page
          .getByRole('heading', { name: /leads term 1/ })
          .first()
          .isVisible(),
      10,
    );
  },
);

test('on a server without the sandbox’s file, the page says so and plays runs without code', { tag: '@full' }, async ({ page }) => {
  await page.route('**/sandbox.html', (route) => route.fulfill({ status: 404 }));
  await page.goto('./#write');
  const { messages, cluster } = new Playground(page);
  await expect(messages).toContainText('sandbox.html couldn’t be downloaded');
  expect(await cluster.leader()).toMatch(/^S\d$/);
});
