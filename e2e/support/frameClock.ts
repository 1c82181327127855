/**
 * Lets a test deliver the page's animation frames itself. Virtual time only advances in frames, so a playing run stays still
 * between the test's steps. A frame ends when the engine has answered, so the same frames reach the same virtual time however fast or
 * slow the machine is. The engine of a run with user code is in the sandbox, and isn't waited for.
 */
import type { Page } from 'playwright/test';
import { watchEngineCalls } from './engineCalls.ts';

/** The largest step of real time that the playback clock accepts from one frame. */
const FRAME_MS = 100;

interface HeldFrames {
  /** Gives the page `count` frames that are `ms` apart. */
  give(count: number, ms: number): Promise<void>;
  release(): void;
}

type WithFrames = typeof window & { heldFrames?: HeldFrames };

export class FrameClock {
  readonly page: Page;

  private constructor(page: Page) {
    this.page = page;
  }

  /** Takes control of the page's animation frames until `release` or a reload. The page can only become idle during a frame. */
  static async hold(page: Page): Promise<FrameClock> {
    await page.evaluate(`(${String(holdFrames)})(${String(watchEngineCalls)})`);
    return new FrameClock(page);
  }

  /** Delivers frames until `isReached` returns true, checking after every `batch` frames. */
  async runUntil(isReached: () => Promise<boolean>, batch = 1): Promise<void> {
    while (!(await isReached())) await this.run(batch);
  }

  async run(frames: number): Promise<void> {
    await this.page.evaluate(([count, ms]) => (window as WithFrames).heldFrames?.give(count, ms), [frames, FRAME_MS] as const);
  }

  /** Hands the animation frames back to the browser. */
  async release(): Promise<void> {
    await this.page.evaluate(() => (window as WithFrames).heldFrames?.release());
  }
}

/**
 * Replaces `requestAnimationFrame`; runs in the page. Timestamps never go backwards: time added by the test remains as an offset
 * after the release.
 */
async function holdFrames(watchCalls: typeof watchEngineCalls): Promise<void> {
  const request = window.requestAnimationFrame.bind(window);
  const nextFrame = (): Promise<number> => new Promise(request);
  const waiting: FrameRequestCallback[] = [];
  window.requestAnimationFrame = (callback) => waiting.push(callback);
  const answers: Promise<void>[] = [];
  const stopWatching = watchCalls((_, answered) => answers.push(answered));
  /** Waits until the engine has answered every request, including those that the page sends in response to an answer. */
  async function engineAnswered(): Promise<void> {
    do {
      await Promise.all(answers.splice(0));
      await new Promise((resolve) => setTimeout(resolve));
    } while (answers.length > 0);
  }
  // Wait one real frame, in which the callbacks that the page had already requested run. Whole timestamps avoid rounding errors.
  let now = Math.ceil(await nextFrame());
  (window as WithFrames).heldFrames = {
    async give(count, ms) {
      for (let frame = 0; frame < count; frame += 1) {
        await engineAnswered();
        await nextFrame();
        now += ms;
        for (const callback of waiting.splice(0)) callback(now);
      }
      await engineAnswered();
    },
    release() {
      stopWatching();
      let offset: number | null = null;
      window.requestAnimationFrame = (callback) => request((time) => callback(time + (offset ??= now - time)));
      for (const callback of waiting.splice(0)) window.requestAnimationFrame(callback);
    },
  };
}
