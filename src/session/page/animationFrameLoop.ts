/**
 * Schedules all of the page's per-frame work through a single `requestAnimationFrame` loop.
 *
 * A frame has three phases: `move` advances virtual time, `dom` updates elements, and `paint` draws canvases. This order ensures
 * that nothing is drawn from state that is about to change. Each callback runs once, and no frames are requested while none is
 * waiting. Screen refreshes that come too soon after the previous frame are skipped (see framePacing.ts).
 */
import { FRAME_INTERVAL_MS, isAnimationFrameDue } from './framePacing.ts';

export const animationFramePhases = ['move', 'dom', 'paint'] as const;
export type AnimationFramePhase = (typeof animationFramePhases)[number];

/** The real time spent in each phase of one animation frame, in ms. */
export interface AnimationFrameTiming extends Readonly<Record<AnimationFramePhase, number>> {
  /** When the frame began, in real ms. */
  readonly at: number;
}

/** The browser functions that the animation loop depends on. Tests supply fakes. */
export interface AnimationFrameScheduler {
  request(callback: (realMs: number) => void): void;
  /** Returns real time in ms. */
  now(): number;
  /** Reports an error thrown by a callback. The remaining callbacks still run. */
  report(thrown: unknown): void;
}

/** Number of frames whose timings are retained: half a minute at 60 frames a second. */
const MAX_TIMINGS = 1800;

interface FrameJob {
  run: ((realMs: number) => void) | null;
}

/** Runs one-off callbacks in the next animation frame, in three phases (`move`, `dom`, `paint`), and records how long each phase takes. */
export class AnimationFrameLoop {
  readonly #scheduler: AnimationFrameScheduler;
  readonly #waiting: Record<AnimationFramePhase, FrameJob[]> = { move: [], dom: [], paint: [] };
  readonly #timings: AnimationFrameTiming[] = [];
  #frames = 0;
  #requested = false;
  #holds = 0;
  #lastFrameAt = -Infinity;
  /** The interval from the previous frame to the next one: the shortest that any waiting callback asked for. */
  #frameMs = Infinity;
  /** Index of the phase that is running. Between frames it is one past the last phase. */
  #phase: number = animationFramePhases.length;

  constructor(scheduler: AnimationFrameScheduler) {
    this.#scheduler = scheduler;
  }

  /**
   * Schedules `callback` for `phase` of the current frame if that phase is still to come, otherwise of the next frame. The next
   * frame comes `frameMs` after the previous one, or sooner if another callback asks for that. Returns a function that cancels
   * the callback.
   */
  onFrame(phase: AnimationFramePhase, callback: (realMs: number) => void, frameMs = FRAME_INTERVAL_MS.fast): () => void {
    const waiting: FrameJob = { run: callback };
    this.#waiting[phase].push(waiting);
    if (animationFramePhases.indexOf(phase) <= this.#phase) {
      this.#frameMs = Math.min(this.#frameMs, frameMs);
      this.#request();
    }
    return () => {
      waiting.run = null;
    };
  }

  /** Suspends (1) or resumes (-1) requesting frames. Calls nest: frames resume once every hold has been released. */
  hold(change: 1 | -1): void {
    this.#holds += change;
    if (this.#frameMs < Infinity) this.#request();
  }

  /** The timings of the most recent frames, oldest first. */
  get timings(): readonly AnimationFrameTiming[] {
    const next = this.#frames % MAX_TIMINGS;
    return this.#frames <= MAX_TIMINGS ? [...this.#timings] : [...this.#timings.slice(next), ...this.#timings.slice(0, next)];
  }

  #request(): void {
    if (this.#requested || this.#holds > 0) return;
    this.#requested = true;
    this.#scheduler.request(this.#frame);
  }

  #frame = (realMs: number): void => {
    this.#requested = false;
    // Sleeping on a timer would save nothing: Chromium answers a late request with the very refresh that was to be skipped.
    if (!isAnimationFrameDue(realMs - this.#lastFrameAt, this.#frameMs)) return this.#request();
    this.#lastFrameAt = realMs;
    this.#frameMs = Infinity;
    const spent = { at: this.#scheduler.now(), move: 0, dom: 0, paint: 0 };
    let since = spent.at;
    for (const [number, phase] of animationFramePhases.entries()) {
      this.#phase = number;
      this.#run(phase, realMs);
      const now = this.#scheduler.now();
      spent[phase] = now - since;
      since = now;
    }
    this.#phase = animationFramePhases.length;
    this.#timings[this.#frames % MAX_TIMINGS] = spent;
    this.#frames += 1;
  };

  #run(phase: AnimationFramePhase, realMs: number): void {
    for (const { run } of this.#waiting[phase].splice(0)) {
      try {
        run?.(realMs);
      } catch (error) {
        this.#scheduler.report(error);
      }
    }
  }
}

/** The page's single animation loop, driven by `requestAnimationFrame`. */
export const animationFrameLoop = new AnimationFrameLoop({
  request: (callback) => {
    requestAnimationFrame(callback);
  },
  now: () => performance.now(),
  report: (thrown) => reportError(thrown),
});

/** Runs `callback` after the pending changes have been drawn, in the animation frame that follows the next paint phase. */
export function runAfterNextPaint(callback: () => void): void {
  animationFrameLoop.onFrame('paint', () => animationFrameLoop.onFrame('dom', callback));
}

/** A throttled function that runs at most once per animation frame, with the most recent argument. */
export interface OncePerFrame<T> {
  (value: T): void;
  readonly cancel: () => void;
}

/**
 * Throttles `run` to at most one call per animation frame. The call is made in the given `phase` of the frame, with the most
 * recent argument.
 */
export function oncePerFrame<T>(loop: AnimationFrameLoop, phase: AnimationFramePhase, run: (value: T) => void): OncePerFrame<T> {
  let latestValue: T;
  let cancelPending: (() => void) | null = null;
  const call = (value: T): void => {
    latestValue = value;
    cancelPending ??= loop.onFrame(phase, () => {
      cancelPending = null;
      run(latestValue);
    });
  };
  return Object.assign(call, {
    cancel: () => {
      cancelPending?.();
      cancelPending = null;
    },
  });
}
