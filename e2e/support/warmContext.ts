/**
 * Browser contexts that outlive a test. A new context fetches and compiles every script again in a new process, which takes about a
 * second of processor time.
 *
 * Every test still gets a new tab and loads the page itself, so no dialog, draft, route, script or history entry of an earlier test can
 * reach it. The earlier tab empties the site's storage and opens the new one, which therefore shares its process and compiled code.
 * A context is closed instead if its test failed, opened other tabs, or changed the context itself.
 */
import { setTimeout } from 'node:timers/promises';
import type { BrowserContext, Page } from 'playwright/test';

/** Methods that change a context for all its later tabs. So does every method of its clock. */
const CONTEXT_CHANGING_METHODS = [
  'addCookies',
  'addInitScript',
  'addListener',
  'exposeBinding',
  'exposeFunction',
  'grantPermissions',
  'on',
  'route',
  'routeFromHAR',
  'routeWebSocket',
  'setDefaultNavigationTimeout',
  'setDefaultTimeout',
  'setExtraHTTPHeaders',
  'setGeolocation',
  'setOffline',
  'setStorageState',
];
const CLOCK_METHODS = ['fastForward', 'install', 'pauseAt', 'resume', 'runFor', 'setFixedTime', 'setSystemTime'];

/** A URL on the site's origin that loads no scripts: the server replies with one line of text. */
const EMPTY_ADDRESS = './between-tests';

/** A tab that doesn't answer in this time is closed with its context. The next test then only starts more slowly. */
const RESET_MS = 10_000;

export class WarmContext {
  readonly context: BrowserContext;
  #page: Page;
  #isChanged = false;
  #tabsOpened = 0;

  private constructor(context: BrowserContext, page: Page) {
    this.context = context;
    this.#page = page;
    const markChanged = (): void => void (this.#isChanged = true);
    // Another tab may write to the storage at any time, even while it closes.
    context.on('page', () => (this.#tabsOpened += 1));
    watchCalls(context, CONTEXT_CHANGING_METHODS, markChanged);
    watchCalls(context.clock, CLOCK_METHODS, markChanged);
  }

  static async of(context: BrowserContext): Promise<WarmContext> {
    return new WarmContext(context, await context.newPage());
  }

  /** Clears the storage and leaves one new tab at about:blank for the next test. Returns false if the context can't be reused. */
  async reset(limitMs = RESET_MS): Promise<boolean> {
    if (this.#isChanged || this.#tabsOpened > 0) return false;
    // Playwright's own timeout doesn't apply to `unrouteAll`, which waits for each of the tab's workers, nor to `evaluate`.
    const isReplaced = this.#replaceTab().then(
      () => true,
      () => false,
    );
    return Promise.race([isReplaced, setTimeout(limitMs, false, { ref: false })]);
  }

  async #replaceTab(): Promise<void> {
    const used = this.#page;
    await used.unrouteAll({ behavior: 'ignoreErrors' });
    // The page saves its run when it is left, so the storage is emptied only after that.
    await used.goto(EMPTY_ADDRESS);
    [this.#page] = await Promise.all([used.waitForEvent('popup'), used.evaluate(emptyStorageAndOpenTab)]);
    this.#tabsOpened = 0;
    await used.close();
  }
}

/** Runs in the page. */
async function emptyStorageAndOpenTab(): Promise<void> {
  for (const { name = '' } of await indexedDB.databases()) {
    await new Promise((onsuccess, onerror) => Object.assign(indexedDB.deleteDatabase(name), { onsuccess, onerror }));
  }
  localStorage.clear();
  sessionStorage.clear();
  const tab = window.open('about:blank');
  if (tab !== null) tab.opener = null;
}

function watchCalls(target: object, methods: readonly string[], onCall: () => void): void {
  for (const name of methods) {
    const method = Reflect.get(target, name) as (...args: unknown[]) => unknown;
    Reflect.set(target, name, (...args: unknown[]) => {
      onCall();
      return method.apply(target, args);
    });
  }
}
