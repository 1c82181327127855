/** Browser tests of the page while offline, and while a new version of the site is deployed under an open tab. */
import { expect, type Page, test as base } from './support/test.ts';
import { findFullBrowser } from '../tools/browser.mjs';
import { CHUNK_ERROR_NAME } from '../src/base/downloadError.ts';
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { type DeployedSite, deploySite, NON_LOCAL_HOST_ARGUMENTS } from './support/deployedSite.ts';
import { ExperimentsPageObject, smallExperiment } from './support/experimentsPage.ts';
import { Playground } from './support/playground.ts';
import { helpWords } from '../src/i18n/en/helpWords.ts';
import { fatalErrorWords } from '../src/i18n/en/failure.ts';
import { noticeWords } from '../src/i18n/en/noticeWords.ts';

const test = base.extend<{ site: DeployedSite }>({
  site: async ({}, use) => {
    const site = await deploySite('/some/path/');
    await use(site);
    await site.close();
  },
  baseURL: async ({ site }, use) => use(site.url),
  launchOptions: [
    async ({ launchOptions }, use) => {
      const args = [...(launchOptions.args ?? []), ...NON_LOCAL_HOST_ARGUMENTS];
      const withWindows = await findFullBrowser();
      await use({ ...launchOptions, args, ...(withWindows === null ? {} : { executablePath: withWindows }) });
    },
    { scope: 'worker' },
  ],
  serviceWorkers: 'allow',
});

test.use({ everything: true });

/** Waits until the page says that it works without a connection. */
async function isKept({ page }: Playground): Promise<void> {
  await page.keyboard.press('?');
  await page.keyboard.press('?');
  const help = page.getByRole('dialog', { name: 'How this page works' });
  await expect(help).toContainText(helpWords.kept);
  await page.keyboard.press('Escape');
  await expect(help).toBeHidden();
}

/** Whether the browser has a service worker for the page. */
const workerOf = (page: Page): Promise<'none' | 'one' | 'and a newer one'> =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    return registration === undefined ? 'none' : registration.waiting === null ? 'one' : 'and a newer one';
  });

const comeBack = (page: Page): Promise<boolean> => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));

test.describe('for a new visitor', () => {
  test.use({ everything: false });

  test('the page and its library work without a connection', async ({ page, context }) => {
    const playground = await Playground.openDefault(page);
    await page.evaluate(async () => {
      await navigator.serviceWorker.ready;
    });
    await context.setOffline(true);
    await page.reload();
    await playground.idle();
    await playground.openFromLibrary(/^Figure 8/);
    await expect(page.getByRole('region', { name: 'Story' })).toContainText('Figure 8');
  });

  test('the speaker notes open from the offline copy while the server is gone', { tag: '@full' }, async ({ page, site }) => {
    await page.goto('./#lesson=figure-8&at=1');
    await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Three leaders, one after the other');
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await site.close();
    await page.keyboard.press('Shift+P');
    await expect(page.getByRole('region', { name: 'Slide' })).toContainText('Three leaders, one after the other');
    const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    await expect(notes.getByRole('main')).toContainText('Three leaders, one after the other');
  });

  test('a notice’s Reload uses the offline copy while the server is gone', { tag: '@full' }, async ({ page, site }) => {
    const playground = await Playground.openDefault(page);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await site.close();
    await page.evaluate((name) => reportError(Object.assign(new Error('offline'), { name })), CHUNK_ERROR_NAME);
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
    await playground.elect();
  });
});

test(
  'after one visit, the saved run, library, lessons, user code, experiments and embeds work offline',
  { tag: '@full' },
  async ({ page, site, context }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await isKept(playground);
    const kept = await page.evaluate(async () => {
      const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
      return requests.flat().map(({ url }) => url);
    });
    expect(kept.sort()).toEqual((await site.files()).map((path) => site.url + path).sort());

    await context.setOffline(true);
    await page.reload();
    await expect(playground.messages).toContainText('Here’s your last run');
    expect(await playground.leader()).toBe(leader);
    await playground.openFromLibrary(/^Figure 8/);
    await playground.key('ArrowRight');
    await playground.crash('S1');
    await page.keyboard.press('u');
    await expect(page.locator(':focus')).toHaveAccessibleName(/Start$/);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 1 of');
    await playground.cluster.open({ nodes: 3, code: { text: WHOLE_RAFT } });
    expect(await playground.cluster.leader()).toMatch(/^S\d$/);
    const desk = new ExperimentsPageObject(page);
    await desk.dropFile('mine.json', JSON.stringify(smallExperiment));
    await desk.waitForResult();
    for (const path of ['embed.html', 'embed']) {
      await page.goto(path);
      await expect(page.frameLocator('iframe').first().getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    }
  },
);

test('a cache that another site on the origin has deleted is reported as gone, and refilled', { tag: '@full' }, async ({ page, site }) => {
  const playground = await Playground.open(page);
  await isKept(playground);
  await page.keyboard.press('?');
  await page.keyboard.press('?');
  const claim = page.getByText(helpWords.kept);
  await expect(claim).toBeVisible();

  site.overrideFile('favicon.svg', 'fails the integrity check');
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await comeBack(page);
  await expect(claim).toBeHidden();

  site.overrideFile('favicon.svg', null);
  await comeBack(page);
  await expect(claim).toBeVisible();
  await page.context().setOffline(true);
  await page.reload();
  await playground.openLibrary();
});

/** A minimal copy of the service worker that an earlier version registered on every host except `localhost`. */
const earlierWorker = `
  const { scope } = registration;
  const page = '<h1>An earlier version</h1><script>navigator.serviceWorker.register("serviceWorker.js")</script>';
  const kept = () => caches.open('raft-playground ' + scope + ' 0123456789abcdef');
  oninstall = (event) => event.waitUntil(kept().then((cache) => cache.put(scope, new Response(page, { headers: { 'content-type': 'text/html' } }))));
  onfetch = (event) => event.request.mode === 'navigate' && event.respondWith(kept().then((cache) => cache.match(scope)));
`;

test(
  'on 127.0.0.1 nothing is cached, and an earlier version’s service worker and cache are removed',
  { tag: '@full' },
  async ({ page }) => {
    const local = await deploySite('/', '127.0.0.1');
    local.overrideFile('serviceWorker.js', earlierWorker);
    // Register from a stub page, because the current app would unregister the worker immediately.
    local.overrideFile('embed.html', '<h1>Before</h1>');
    await page.goto(`${local.url}embed`);
    await page.evaluate(async () => {
      await navigator.serviceWorker.register('serviceWorker.js');
      await navigator.serviceWorker.ready;
    });
    local.overrideFile('serviceWorker.js', null);
    await page.goto(local.url);
    await expect(page.getByRole('heading', { name: 'An earlier version' })).toBeVisible();
    await expect.poll(() => workerOf(page)).toBe('none');
    await page.reload();
    await expect(page.getByRole('heading', { name: 'Raft Playground' })).toBeVisible();
    await expect.poll(() => page.evaluate(() => caches.keys())).toEqual([]);
    expect(await workerOf(page)).toBe('none');
    await local.close();
  },
);

test('after a new deployment the open page keeps working, and Update loads the new version', { tag: '@full' }, async ({ page, site }) => {
  const playground = await Playground.open(page);
  await isKept(playground);
  await site.deployNewVersion();

  await playground.play();
  await comeBack(page);
  await expect.poll(() => workerOf(page)).toBe('and a newer one');
  await expect(playground.messages).not.toContainText(noticeWords.text({ kind: 'newerVersion' }));
  await playground.pause();
  await expect(playground.messages).toContainText(noticeWords.text({ kind: 'newerVersion' }));
  // The offer outlasts the run.
  await playground.cluster.open({ nodes: 3 });
  const leader = await playground.elect();

  // The server no longer has the old version's chunks, so the library must load from the cache.
  await playground.openLibrary();
  await playground.backToRun();
  await playground.messages.getByRole('button', { name: 'Update' }).click();
  await expect(page.locator('script[src*="-renewed"]').first()).toBeAttached();
  await expect(playground.messages).toContainText('Here’s your last run');
  expect(await playground.leader()).toBe(leader);
});

test(
  'a link from a later version points to Update, which keeps the link, even while saving data',
  { tag: '@full' },
  async ({ page, site }) => {
    const playground = await Playground.open(page);
    await isKept(playground);
    await site.deployNewVersion();
    await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
    await page.goto('about:blank');
    await page.goto('./#v2.r.abcdef');
    await expect(playground.messages).toContainText('choose Update');
    await playground.messages.getByRole('button', { name: 'Update' }).click();
    await expect(page.locator('script[src*="-renewed"]').first()).toBeAttached();
    await expect(page).toHaveURL(/#v2\.r\.abcdef$/);
  },
);

test.describe('with service workers blocked', () => {
  test.use({ serviceWorkers: 'block' });

  test('a chunk that fails to load shows an error, and a reload restores the run', { tag: '@full' }, async ({ page, site }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await site.deployNewVersion();
    // A minor chunk, such as the glossary's, only causes a notice.
    await playground.facts.getByRole('button', { name: 'term', exact: true }).hover();
    await expect(playground.messages).toContainText(fatalErrorWords.missing);
    await playground.crash(leader);

    await playground.key('o');
    const failure = page.getByRole('alert');
    await expect(failure).toContainText(fatalErrorWords.missing);
    await Promise.all([page.waitForEvent('load'), failure.getByRole('button', { name: 'Reload' }).click()]);
    // The reload has also reopened the library.
    await expect(page.getByRole('heading', { name: 'Library', level: 2 })).toBeVisible();
    await playground.backToRun();
    await playground.expectRole(leader, 'down');
  });
});
