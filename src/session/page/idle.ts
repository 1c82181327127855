/** Defers non-urgent work, such as loading more scripts, until the browser is idle. */

/**
 * Resolves when the browser is idle, or after `withinMs` at the latest. WebKit has no `requestIdleCallback`, so there it always
 * waits the full time.
 */
export function whenBrowserIdle(withinMs: number): Promise<unknown> {
  return new Promise((done) =>
    'requestIdleCallback' in window ? requestIdleCallback(done, { timeout: withinMs }) : setTimeout(done, withinMs),
  );
}

/** The longest time for which non-urgent scripts are deferred, so that the first paint and the first click come before them. */
export const MAX_SCRIPT_DEFERRAL_MS = 250;
