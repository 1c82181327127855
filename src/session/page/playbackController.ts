// The playback clock, which advances virtual time once per animation frame.
//
// Between two events nothing changes except the positions of messages and timers, so the clock advances without involving the
// engine (the simulation worker). It calls the engine only when the next event is due, and never has more than one call in
// flight. For example, at speed 1/20 a 16 ms frame adds 0.8 virtual ms, so an event 8 ms ahead causes one engine call after ten
// frames. In manual mode, where messages are delivered only on command, virtual time stands still, and events are shown one by
// one at a steady pace.

import type { VirtualMs } from '../../trace/ids.ts';
import type { PlaybackClock } from '../contract/page.ts';
import { eventDisplayMs } from '../facts/story/playbackSpeed.ts';
import { type AnimationFrameLoop, oncePerFrame, type OncePerFrame } from './animationFrameLoop.ts';
import { FRAME_INTERVAL_MS, allowsLowFrameRate, ViewUpdateThrottle } from './framePacing.ts';

/** The interval, in real ms, over which the actual speed is measured. */
const MEASURE_INTERVAL_MS = 1000;
/** Playback counts as too slow below this fraction of the requested speed. A smaller shortfall isn't worth reporting. */
const MIN_SPEED_RATIO = 0.8;
/** A gap between frames longer than this means that the tab was hidden, so the measurement starts again. */
const HIDDEN_TAB_GAP_MS = 1000;

/** Measures the actual playback speed once a second, to detect when the simulation worker can't keep up with the requested speed. */
export class PlaybackSpeedMonitor {
  #speed = 0;
  #realMs = 0;
  #from: VirtualMs = 0;
  #actualSpeed: number | null = null;

  /** Starts a new measurement at virtual time `now`. */
  restart(now: VirtualMs): void {
    this.#realMs = 0;
    this.#from = now;
    this.#actualSpeed = null;
  }

  /**
   * Adds a frame that took `realMs` at the requested `speed` and ended at virtual time `now`. Returns the actual speed if it
   * falls short, otherwise null.
   */
  add(realMs: number, speed: number, now: VirtualMs): number | null {
    if (speed !== this.#speed || realMs > HIDDEN_TAB_GAP_MS) {
      this.#speed = speed;
      this.restart(now);
      return null;
    }
    this.#realMs += realMs;
    if (this.#realMs < MEASURE_INTERVAL_MS) return this.#actualSpeed;
    const reached = Math.max(0, now - this.#from) / this.#realMs;
    this.restart(now);
    // Unlimited speed has no target to miss, and zero progress means that the workers are still starting.
    this.#actualSpeed = speed !== Infinity && reached > 0 && reached < speed * MIN_SPEED_RATIO ? reached : null;
    return this.#actualSpeed;
  }
}

/** How much of a 16 ms frame the engine may use. */
const ENGINE_BUDGET_MS = 11;
/** Longer gaps between frames are capped at this, so that a tab that was in the background resumes where it was. */
const MAX_FRAME_MS = 100;

/** The callbacks through which the playback clock reads the page's state and advances the simulation. */
export interface PlaybackDelegate {
  /**
   * Returns whether playback is on, its speed, and when the next event is due (null if none is scheduled). `timeless` is true in
   * manual mode, where virtual time stands still and events are shown at a steady pace instead.
   */
  state(): {
    readonly playing: boolean;
    readonly speed: number;
    readonly nextEventAt: VirtualMs | null;
    readonly timeless: boolean;
    /** True while a seek is in progress. The clock waits, and continues from the seek's target. */
    readonly seeks: boolean;
  };
  /** Asks the engine to play until virtual time `until`, and resolves to the time that it reached. Rejects if the engine can't advance. */
  advance(until: VirtualMs, budgetMs: number): Promise<VirtualMs>;
  /** Asks the engine to show the next event, and resolves to its time. Rejects if there is none. */
  step(): Promise<VirtualMs>;
  /** Reports the actual speed when playback can't keep up with the requested one, and null when it can. */
  reportActualSpeed(speed: number | null): void;
}

/** The page's virtual clock. It advances time during playback and notifies the views that animate with it. */
export class PlaybackController implements PlaybackClock {
  readonly #delegate: PlaybackDelegate;
  readonly #frames: AnimationFrameLoop;
  readonly #notifyListeners: OncePerFrame<null>;
  /** Maps each listener to a function that returns the speed of what it draws, in px per virtual ms. */
  readonly #listeners = new Map<(now: VirtualMs) => void, () => number | undefined>();
  readonly #throttle = new ViewUpdateThrottle();
  #now: VirtualMs = 0;
  #lastFrame: number | null = null;
  #isAwaitingEngine = false;
  #running = false;
  #shownFor = 0;
  /** The current speed in virtual ms per real ms. Null while paused and in manual mode. */
  #currentSpeed: number | null = null;
  readonly #speedMonitor = new PlaybackSpeedMonitor();

  constructor(delegate: PlaybackDelegate, frames: AnimationFrameLoop) {
    this.#delegate = delegate;
    this.#frames = frames;
    this.#notifyListeners = oncePerFrame(frames, 'dom', () => {
      const flow = this.#currentSpeed;
      const isDue = this.#throttle.beginFrame(this.#lastFrame ?? 0);
      for (const [listener, paceOf] of this.#listeners) {
        const pace = paceOf();
        if (flow === null || pace === undefined || isDue(pace * flow)) listener(this.#now);
      }
    });
  }

  now(): VirtualMs {
    return this.#now;
  }

  subscribe(listener: (now: VirtualMs) => void, pace: () => number | undefined = () => undefined): () => void {
    this.#listeners.set(listener, pace);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  /** Sets the clock to `time`, and notifies the listeners in the next frame. */
  jump(time: VirtualMs): void {
    this.#now = time;
    this.#notifyListeners(null);
  }

  /** Starts advancing time, and continues until the delegate reports that playback is paused. */
  run(): void {
    if (this.#running) return;
    this.#running = true;
    this.#lastFrame = null;
    this.#speedMonitor.restart(this.#now);
    this.#frames.onFrame('move', this.#frame);
  }

  #frame = (realMs: number): void => {
    const { playing, speed, nextEventAt, timeless, seeks } = this.#delegate.state();
    this.#currentSpeed = playing && !timeless ? speed : null;
    if (!playing) {
      this.#running = false;
      // Give the exact final time to listeners that were skipped in the last few frames.
      this.#notifyListeners(null);
      this.#delegate.reportActualSpeed(null);
      return;
    }
    const sinceLast = realMs - (this.#lastFrame ?? realMs);
    const elapsed = Math.min(MAX_FRAME_MS, sinceLast);
    this.#delegate.reportActualSpeed(timeless ? null : this.#speedMonitor.add(sinceLast, speed, this.#now));
    this.#lastFrame = realMs;
    if (!this.#isAwaitingEngine && !seeks) {
      if (timeless) this.#stepWhenDue(elapsed, speed);
      else this.#advanceTime(elapsed, speed, nextEventAt);
    }
    const paces = [...this.#listeners.values()].flatMap((paceOf) => paceOf() ?? []);
    this.#frames.onFrame(
      'move',
      this.#frame,
      paces.length > 0 && allowsLowFrameRate(Math.max(...paces) * speed) ? FRAME_INTERVAL_MS.slow : FRAME_INTERVAL_MS.fast,
    );
  };

  #advanceTime(elapsedMs: number, speed: number, nextEventAt: VirtualMs | null): void {
    const wanted = speed === Infinity ? Infinity : this.#now + elapsedMs * speed;
    if (nextEventAt === null || wanted < nextEventAt) {
      this.jump(wanted === Infinity ? this.#now : wanted);
      return;
    }
    this.#awaitEngine(this.#delegate.advance(wanted, ENGINE_BUDGET_MS));
  }

  /** In manual mode, requests the next event once the current one has been on screen for long enough. */
  #stepWhenDue(elapsedMs: number, speed: number): void {
    this.#shownFor += elapsedMs;
    if (this.#shownFor < eventDisplayMs(speed)) return;
    this.#shownFor = 0;
    this.#awaitEngine(this.#delegate.step());
  }

  #awaitEngine(answer: Promise<VirtualMs>): void {
    this.#isAwaitingEngine = true;
    answer.then(
      (reached) => {
        this.#isAwaitingEngine = false;
        this.jump(reached);
      },
      () => {
        this.#isAwaitingEngine = false;
      },
    );
  }
}
