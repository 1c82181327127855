/**
 * Init scripts with which a test controls the page's frame rate, its timers and the budget of the background fuzzer. The page
 * itself has no hooks for this.
 */
import { watchEngineCalls } from './engineCalls.ts';
import type { Page } from './test.ts';

/**
 * How often animation frames arrive during playback. Each frame advances the clock by 100 ms, the largest step that the playback
 * code accepts.
 *
 * - `fast`: as quickly as the page can handle them. Use it for a story or lesson, which has an end.
 * - `sparse`: ten per second, which is real speed. Use it for a run that keeps playing while the test waits for something else.
 */
export type FramePace = 'fast' | 'sparse';

const BATCHES = { fast: { frames: 10, pauseMs: 0, lessonPresses: 4 }, sparse: { frames: 1, pauseMs: 100, lessonPresses: 0 } };

/** Sets the frame pace and speeds up CSS animations. Call it before the page is opened. */
export async function paceFrames(page: Page, pace: FramePace): Promise<void> {
  await page.addInitScript(`(${String(replaceFrames)})(${JSON.stringify(BATCHES[pace])}, ${String(watchEngineCalls)})`);
  await page.addInitScript(hurryAnimations);
}

/**
 * Replaces `requestAnimationFrame` with batches of synthetic frames; runs in the page. Between batches, worker messages are
 * handled and the browser may paint.
 */
function replaceFrames(batch: { frames: number; pauseMs: number; lessonPresses: number }, watchCalls: typeof watchEngineCalls): void {
  const STEP_MS = 100;
  // This many consecutive frames mean that playback is running. A shorter sequence may be waiting for a paint, so it gets real frames.
  const PLAYING_AFTER = 3;
  const onBrowserFrame = requestAnimationFrame.bind(window);
  const later = setTimeout.bind(window);
  const waiting = new Map<number, FrameRequestCallback>();
  let [time, inRow, lastId, isScheduled] = [0, 0, 0, false];

  // A frame that comes before the engine's answer would be wasted. So it waits, but only for half a second, as the engine may hang.
  let answer: Promise<unknown> | null = null;
  watchCalls((op, answered) => {
    if (op === 'advance' || op === 'step') answer = Promise.race([answered, new Promise((resolve) => later(resolve, 500))]);
  });

  // A lesson has no speed control and sets its own speed for each step, but the *Faster* shortcut still works.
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

/** Makes CSS animations finish within a frame or two, and freezes infinite ones. Runs in the page. */
function hurryAnimations(): void {
  const hurry = ({ target }: Event): void => {
    for (const animation of (target as Element).getAnimations())
      animation.playbackRate = animation.effect?.getComputedTiming().endTime === Infinity ? 0 : 20;
  };
  for (const type of ['animationstart', 'transitionrun']) addEventListener(type, hurry, true);
}

/** Limits each round of the editor's background fuzzer to `events` events instead of 300,000. Call it before the page is opened. */
export async function limitBackgroundFuzzer(page: Page, events = 1): Promise<void> {
  await page.addInitScript((limit) => {
    interface Order {
      readonly job?: string;
      readonly input?: object;
    }
    const post = Reflect.get(MessagePort.prototype, 'postMessage') as (...all: unknown[]) => void;
    MessagePort.prototype.postMessage = function (order: Order | null, ...rest: unknown[]) {
      const isFuzzJob = order?.job === 'hunt';
      post.call(this, isFuzzJob ? { ...order, input: { ...order.input, budget: { events: limit } } } : order, ...rest);
    };
  }, events);
}

/** Stops all timeouts of `ms` or longer from firing. Call it before the page is opened. */
export async function disableLongTimers(page: Page, ms: number): Promise<void> {
  await page.addInitScript((limit) => {
    const later = setTimeout;
    Object.assign(window, { setTimeout: (work: () => void, delay = 0) => (delay < limit ? later(work, delay) : 0) });
  }, ms);
}
