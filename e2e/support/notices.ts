import type { Page } from 'playwright/test';

/**
 * Most notices go after some seconds of real time, which a busy machine can spend between two lines of a test. From its next load on,
 * the page keeps them until something else closes them. Their timers are recognized by the method that they call.
 */
export async function keepNotices(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const start = window.setTimeout.bind(window);
    const unlessDismissing = (callback: TimerHandler, ...rest: [number?, ...unknown[]]): number =>
      String(callback).includes('.dismissNotice(') ? 0 : start(callback, ...rest);
    Object.assign(window, { setTimeout: unlessDismissing });
  });
}
