// Creates a `Page` that is wired to the real browser: Web Workers for the simulation, animation frames, and a watchdog timer.

import { WATCHDOG_TICK_INTERVAL_MS, WatchdogTimer } from '../../hosts/worker/watchdogTimer.ts';
import type { EngineReply, EngineChannel } from '../contract/engineProtocol.ts';
import type { PageController } from '../contract/page.ts';
import { acquireEngineThread } from './channel/engineThread.ts';
import { animationFrameLoop } from './animationFrameLoop.ts';
import { whenBrowserIdle, MAX_SCRIPT_DEFERRAL_MS } from './idle.ts';
import { openInitialRun, type InitialRunSource } from './initialRun.ts';
import { createPlaygroundPage } from './playgroundPage.ts';

/** Creates the `PageController` for a browser, with a running simulation worker and no run open yet. */
export function createBrowserPage(): PageController {
  return createPlaygroundPage({
    engine: connectToNewWorker,
    frames: animationFrameLoop,
    beats: (beat) => {
      const pulse = new WatchdogTimer();
      setInterval(() => {
        const inTime = pulse.beat(performance.now());
        beat(inTime && document.visibilityState === 'visible');
      }, WATCHDOG_TICK_INTERVAL_MS);
    },
  });
}

/** Opens the page's initial run, as `openInitialRun` does, and then starts autosaving. */
export async function startInitialRun(page: PageController, sources: readonly InitialRunSource[]): Promise<void> {
  await openInitialRun(page, sources);
  // Wait until the browser is idle, so that autosaving doesn't delay the first paint.
  void whenBrowserIdle(MAX_SCRIPT_DEFERRAL_MS).then(async () => (await import('./storage/autosave.ts')).getAutosaver(page));
}

/**
 * Starts a network worker and returns the connection to it.
 * @throws Error with a message for the user if the browser doesn't support module workers
 */
export function connectToNewWorker(): EngineChannel {
  const thread = acquireEngineThread();
  if (thread === null) {
    throw new Error('This browser can’t run modules in workers, which the nodes need. Update it.');
  }
  const { worker, death } = thread;
  return {
    send: (message) => {
      worker.postMessage(message);
    },
    onReply: (listener) => {
      worker.onmessage = ({ data }: MessageEvent<EngineReply>) => {
        listener(data);
      };
    },
    close: () => {
      worker.terminate();
    },
    onDeath: (listener) => {
      void death.then(listener);
    },
  };
}
