/**
 * The page's only requestAnimationFrame. A frame has three phases: first time
 * moves, then elements change, then canvases are drawn, so that nothing draws
 * what is about to change. A callback is called once; with none waiting there
 * are no frames. Screen refreshes that come too soon after the last frame are
 * skipped (framePacing.ts).
 */
import { FRAME_MS, isFrameDue } from './framePacing.ts';

export const framePhases = ['move', 'dom', 'paint'] as const;
export type FramePhase = (typeof framePhases)[number];

/** What was spent in one frame, in real ms. */
export interface FrameTiming extends Readonly<Record<FramePhase, number>> {
  /** When it began. */
  readonly at: number;
}

/** What the browser gives; tests hand in their own. */
export interface FrameBrowser {
  request(callback: (realMs: number) => void): void;
  /** Real ms. */
  now(): number;
  /** Hears what a callback throws; the others are called all the same. */
  report(thrown: unknown): void;
}

/** How many frames back timings are kept: half a minute. */
const KEPT = 1800;

interface FrameJob {
  run: ((realMs: number) => void) | null;
}

export class FrameLoop {
  readonly #browser: FrameBrowser;
  readonly #waiting: Record<FramePhase, FrameJob[]> = { move: [], dom: [], paint: [] };
  readonly #timings: FrameTiming[] = [];
  #frames = 0;
  #requested = false;
  #holds = 0;
  #lastFrameAt = -Infinity;
  /** How long after the last frame the next one is wanted: the shortest wish of the callbacks that wait. */
  #frameMs = Infinity;
  /** The phase under way, by number; between frames, after all of them. */
  #phase: number = framePhases.length;

  constructor(browser: FrameBrowser) {
    this.#browser = browser;
  }

  /**
   * Calls back in that phase: of this frame if the phase is still to come, else of the next. That one comes `frameMs` after the last,
   * or sooner if another callback wants it. Gives the way to take it back.
   */
  onFrame(phase: FramePhase, callback: (realMs: number) => void, frameMs = FRAME_MS.fast): () => void {
    const waiting: FrameJob = { run: callback };
    this.#waiting[phase].push(waiting);
    if (framePhases.indexOf(phase) <= this.#phase) {
      this.#frameMs = Math.min(this.#frameMs, frameMs);
      this.#request();
    }
    return () => {
      waiting.run = null;
    };
  }

  /** 1: no frame is asked for until as many holds are taken back by -1. */
  hold(change: 1 | -1): void {
    this.#holds += change;
    if (this.#frameMs < Infinity) this.#request();
  }

  /** The newest frames that had something to do, oldest first. */
  get timings(): readonly FrameTiming[] {
    const next = this.#frames % KEPT;
    return this.#frames <= KEPT ? [...this.#timings] : [...this.#timings.slice(next), ...this.#timings.slice(0, next)];
  }

  #request(): void {
    if (this.#requested || this.#holds > 0) return;
    this.#requested = true;
    this.#browser.request(this.#frame);
  }

  #frame = (realMs: number): void => {
    this.#requested = false;
    // Sleeping on a timer would save nothing: Chromium answers a late request with the refresh that was to be skipped.
    if (!isFrameDue(realMs - this.#lastFrameAt, this.#frameMs)) return this.#request();
    this.#lastFrameAt = realMs;
    this.#frameMs = Infinity;
    const spent = { at: this.#browser.now(), move: 0, dom: 0, paint: 0 };
    let since = spent.at;
    for (const [number, phase] of framePhases.entries()) {
      this.#phase = number;
      this.#run(phase, realMs);
      const now = this.#browser.now();
      spent[phase] = now - since;
      since = now;
    }
    this.#phase = framePhases.length;
    this.#timings[this.#frames % KEPT] = spent;
    this.#frames += 1;
  };

  #run(phase: FramePhase, realMs: number): void {
    for (const { run } of this.#waiting[phase].splice(0)) {
      try {
        run?.(realMs);
      } catch (error) {
        this.#browser.report(error);
      }
    }
  }
}

/** The page's. */
export const frameLoop = new FrameLoop({
  request: (callback) => {
    requestAnimationFrame(callback);
  },
  now: () => performance.now(),
  report: (thrown) => reportError(thrown),
});

/** Calls back when what was just asked for has been drawn. */
export function afterFrame(callback: () => void): void {
  frameLoop.onFrame('paint', () => frameLoop.onFrame('dom', callback));
}

/** Does something at most once a frame, with the newest argument. */
export interface OncePerFrame<T> {
  (value: T): void;
  cancel(): void;
}

export function oncePerFrame<T>(loop: FrameLoop, phase: FramePhase, run: (value: T) => void): OncePerFrame<T> {
  let newest: T;
  let takeBack: (() => void) | null = null;
  const call = (value: T): void => {
    newest = value;
    takeBack ??= loop.onFrame(phase, () => {
      takeBack = null;
      run(newest);
    });
  };
  return Object.assign(call, {
    cancel: () => {
      takeBack?.();
      takeBack = null;
    },
  });
}
