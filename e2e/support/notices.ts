/** Keeps the page's notices on screen so that a test can read them. */
import type { Page } from 'playwright/test';

/**
 * Stops notices from dismissing themselves, starting with the page's next load. Most disappear after a few seconds of real time,
 * which a busy machine can spend between two lines of a test. Their timers are recognised by the `dismissNotice` call in the
 * callback's source.
 */
export async function keepNotices(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const start = window.setTimeout.bind(window);
    const unlessDismissing = (callback: TimerHandler, ...rest: [number?, ...unknown[]]): number =>
      String(callback).includes('.dismissNotice(') ? 0 : start(callback, ...rest);
    Object.assign(window, { setTimeout: unlessDismissing });
  });
}
