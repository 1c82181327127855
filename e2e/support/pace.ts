/** Scripts with which a test sets the pace of the page's frames and timers, and the budget of its background hunt. The page has no code for this. */
import type { Page } from './test.ts';

/**
 * How frames come while something plays. The real playback code gets all of them, each 100 ms after the one before, which is the largest
 * step that it takes. `fast`: as soon as the page can take them, for a story or a lesson, which has an end. `sparse`: at the real speed, ten a second,
 * for a run that plays on while the test waits for something else.
 */
export type FramePace = 'fast' | 'sparse';

const BATCHES = { fast: { frames: 10, pauseMs: 0, lessonPresses: 4 }, sparse: { frames: 1, pauseMs: 100, lessonPresses: 0 } };

/** Call it before the page is opened. */
export async function paceFrames(page: Page, pace: FramePace): Promise<void> {
  await page.addInitScript(replaceFrames, BATCHES[pace]);
  await page.addInitScript(hurryAnimations);
}

/** Runs in the page. Between two batches of frames the page hears its workers, and the browser may paint. */
function replaceFrames(batch: { frames: number; pauseMs: number; lessonPresses: number }): void {
  const STEP_MS = 100;
  // After so many frames in a row, something plays. A shorter row may be waiting for a paint, so it gets the browser's frames.
  const PLAYING_AFTER = 3;
  const onBrowserFrame = requestAnimationFrame.bind(window);
  const later = setTimeout.bind(window);
  const waiting = new Map<number, FrameRequestCallback>();
  let [time, inRow, lastId, isScheduled] = [0, 0, 0, false];

  // On a busy machine the engine would use up its real-time budget early, and playback would need more frames and idle through others.
  // So the engine has no such budget here, and the next frame waits for its answer, or for half a second if it has stopped.
  let answer: Promise<unknown> | null = null;
  const post = Reflect.get(Worker.prototype, 'postMessage') as (...all: unknown[]) => void;
  Worker.prototype.postMessage = function (message: { request?: { op: string; until?: number; budgetMs?: number } }, ...rest: unknown[]) {
    const { request } = message;
    if (request?.op === 'advance' && request.until !== Infinity) request.budgetMs = Infinity;
    if (request?.op === 'advance' || request?.op === 'step') {
      answer = new Promise((heard) => {
        this.addEventListener('message', heard, { once: true });
        later(heard, 500);
      });
    }
    post.call(this, message, ...rest);
  };

  // A lesson has no speed control, and sets a speed for each step. The key for *Faster* works there.
  function hurryLesson(): void {
    if (document.querySelector('section[aria-label=Lesson]') === null) return;
    for (let press = 0; press < batch.lessonPresses; press += 1)
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ']', code: 'BracketRight', bubbles: true }));
  }

  async function runBatch(): Promise<void> {
    for (let left = inRow < PLAYING_AFTER ? 1 : batch.frames; left > 0 && waiting.size > 0 && answer === null; left -= 1) {
      [time, inRow] = [time + STEP_MS, inRow + 1];
      if (inRow === PLAYING_AFTER + 1) hurryLesson();
      for (const [id, callback] of [...waiting]) {
        try {
          if (waiting.delete(id)) callback(time);
        } catch (error) {
          reportError(error);
        }
      }
      // React renders in a microtask.
      await Promise.resolve();
    }
    await answer;
    [answer, isScheduled] = [null, false];
    if (waiting.size === 0) inRow = 0;
    else schedule();
  }
  function schedule(): void {
    if (isScheduled) return;
    isScheduled = true;
    if (inRow < PLAYING_AFTER) onBrowserFrame(() => void runBatch());
    else later(() => void runBatch(), batch.pauseMs);
  }
  window.requestAnimationFrame = (callback) => {
    lastId += 1;
    waiting.set(lastId, callback);
    schedule();
    return lastId;
  };
  window.cancelAnimationFrame = (id) => void waiting.delete(id);
}

/** Runs in the page. CSS animations take a frame or two, and an endless one stands still. */
function hurryAnimations(): void {
  const hurry = ({ target }: Event): void => {
    for (const animation of (target as Element).getAnimations())
      animation.playbackRate = animation.effect?.getComputedTiming().endTime === Infinity ? 0 : 20;
  };
  for (const type of ['animationstart', 'transitionrun']) addEventListener(type, hurry, true);
}

/** The hunt behind the editor gets so many events for each of its rounds, instead of 300,000. Call it before the page is opened. */
export async function limitBackgroundHunt(page: Page, events = 1): Promise<void> {
  await page.addInitScript((limit) => {
    interface Order {
      readonly job?: string;
      readonly input?: object;
    }
    const post = Reflect.get(MessagePort.prototype, 'postMessage') as (...all: unknown[]) => void;
    MessagePort.prototype.postMessage = function (order: Order | null, ...rest: unknown[]) {
      const isHunt = order?.job === 'hunt';
      post.call(this, isHunt ? { ...order, input: { ...order.input, budget: { events: limit } } } : order, ...rest);
    };
  }, events);
}

/** Timers of `ms` and more never fire. Call it before the page is opened. */
export async function withoutTimersFrom(page: Page, ms: number): Promise<void> {
  await page.addInitScript((limit) => {
    const later = setTimeout;
    Object.assign(window, { setTimeout: (work: () => void, delay = 0) => (delay < limit ? later(work, delay) : 0) });
  }, ms);
}
