/** Resolves when the browser has nothing else to do, after `withinMs` at the latest. WebKit doesn't say when it is idle, so there it waits that long. */
export function browserIdle(withinMs: number): Promise<unknown> {
  return new Promise((done) =>
    'requestIdleCallback' in window ? requestIdleCallback(done, { timeout: withinMs }) : setTimeout(done, withinMs),
  );
}

/** How long later scripts wait at most, so that the first picture and the first click come before them. */
export const LATER_SCRIPTS_MS = 250;
