/**
 * The page's animation frames, given by the test. Virtual time passes only in frames, so while the test holds them a run that plays
 * stays where it is, however slow or fast the machine is.
 */
import type { Page } from 'playwright/test';

/** The playback clock takes at most this much real time from one frame. */
const FRAME_MS = 100;

interface HeldFrames {
  /** Gives the page `count` frames that are `ms` apart. */
  give(count: number, ms: number): Promise<void>;
  release(): void;
}

type WithFrames = typeof window & { heldFrames?: HeldFrames };

export class FrameClock {
  private constructor(readonly page: Page) {}

  /** From now on the page gets a frame only from the test. It becomes idle only in a frame. A reload ends the hold. */
  static async hold(page: Page): Promise<FrameClock> {
    await page.evaluate(holdFrames);
    return new FrameClock(page);
  }

  /** Gives frames until `isReached` says so, asking it after every `batch` frames. */
  async runUntil(isReached: () => Promise<boolean>, batch = 1): Promise<void> {
    while (!(await isReached())) await this.run(batch);
  }

  async run(frames: number): Promise<void> {
    await this.page.evaluate(([count, ms]) => (window as WithFrames).heldFrames?.give(count, ms), [frames, FRAME_MS] as const);
  }

  /** Frames come from the browser again. */
  async release(): Promise<void> {
    await this.page.evaluate(() => (window as WithFrames).heldFrames?.release());
  }
}

/** Runs in the page. The time that the page sees never goes back: what the test has added stays added after the release. */
async function holdFrames(): Promise<void> {
  const request = window.requestAnimationFrame.bind(window);
  const nextFrame = (): Promise<number> => new Promise(request);
  const waiting: FrameRequestCallback[] = [];
  window.requestAnimationFrame = (callback) => waiting.push(callback);
  // What the page had already asked the browser for comes in this frame.
  let now = await nextFrame();
  (window as WithFrames).heldFrames = {
    async give(count, ms) {
      for (let frame = 0; frame < count; frame += 1) {
        await nextFrame();
        now += ms;
        for (const callback of waiting.splice(0)) callback(now);
      }
    },
    release() {
      let offset: number | null = null;
      window.requestAnimationFrame = (callback) => request((time) => callback(time + (offset ??= now - time)));
      for (const callback of waiting.splice(0)) window.requestAnimationFrame(callback);
    },
  };
}
