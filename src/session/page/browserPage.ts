// The page on what the browser gives: workers, frames, a timer.

import { BEAT_MS, Pulse } from '../../hosts/worker/pulse.ts';
import type { EngineAnswer, EngineLine } from '../contract/engineProtocol.ts';
import type { Page } from '../contract/page.ts';
import { engineThread } from './channel/engineThread.ts';
import { frameLoop } from './frameLoop.ts';
import { browserIdle, LATER_SCRIPTS_MS } from './idle.ts';
import { openFirst, type Source } from './opening.ts';
import { createPageWith } from './playgroundPage.ts';

/** A page with its workers, and no run yet. */
export function browserPage(): Page {
  return createPageWith({
    engine: workerLine,
    frames: frameLoop,
    beats: (beat) => {
      const pulse = new Pulse();
      setInterval(() => {
        const inTime = pulse.beat(performance.now());
        beat(inTime && document.visibilityState === 'visible');
      }, BEAT_MS);
    },
  });
}

/** The same with the run that it opens with: of the first source that has one. */
export function createPage(sources: readonly Source[]): Page {
  const page = browserPage();
  void openFirst(page, sources).then(async () => {
    // From now on what is done is kept; the first picture doesn't wait for it.
    await browserIdle(LATER_SCRIPTS_MS);
    (await import('./storage/keeping.ts')).keepingOf(page);
  });
  return page;
}

// The page's line to the network worker, which it starts.

/** Starts a network worker of its own. @throws Error, a sentence for the user, where the browser can't */
function workerLine(): EngineLine {
  const thread = engineThread();
  if (thread === null) {
    throw new Error(
      'This browser can’t run modules in workers, and each node is one: Chrome 80, Edge 80, Safari 15, Firefox 114 and later can.',
    );
  }
  const { worker, death } = thread;
  return {
    send: (message) => {
      worker.postMessage(message);
    },
    onAnswer: (listener) => {
      worker.onmessage = ({ data }: MessageEvent<EngineAnswer>) => {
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
