// The playback clock, which advances virtual time once per animation frame.
//
// Between two events nothing changes except the positions of messages and timers, so the clock advances without involving the
// engine. It calls the engine only when the next event is due, and never has more than one call in flight. For example, at speed
// 1/20 a 16 ms frame adds 0.8 virtual ms, so an event 8 ms ahead causes one engine call after ten frames. In manual mode virtual
// time stands still, and events are shown one by one at a steady pace.

import type { VirtualMs } from '../../trace/names.ts';
import type { PlaybackClock } from '../contract/page.ts';
import { eventDisplayMs } from '../facts/story/storyFacts.ts';
import { type FrameLoop, oncePerFrame, type OncePerFrame } from './frameLoop.ts';
import { FRAME_MS, isSlow, Ticks } from './framePacing.ts';

/** The interval, in real ms, over which the actual speed is measured. */
const LOOK_MS = 1000;
/** Playback counts as too slow below this fraction of the requested speed. A smaller shortfall isn't worth reporting. */
const HELD = 0.8;
/** A gap between frames longer than this means that the tab was hidden, so the measurement starts again. */
const AWAY_MS = 1000;

/** Measures the actual playback speed once a second, to detect when the engine can't keep up with the requested speed. */
export class HeldSpeed {
  #speed = 0;
  #realMs = 0;
  #from: VirtualMs = 0;
  #reached: number | null = null;

  /** Starts a new measurement at virtual time `now`. */
  restart(now: VirtualMs): void {
    this.#realMs = 0;
    this.#from = now;
    this.#reached = null;
  }

  /**
   * Adds a frame that took `realMs` at the requested `speed` and ended at virtual time `now`. Returns the actual speed if it
   * falls short, otherwise null.
   */
  add(realMs: number, speed: number, now: VirtualMs): number | null {
    if (speed !== this.#speed || realMs > AWAY_MS) {
      this.#speed = speed;
      this.restart(now);
      return null;
    }
    this.#realMs += realMs;
    if (this.#realMs < LOOK_MS) return this.#reached;
    const reached = Math.max(0, now - this.#from) / this.#realMs;
    this.restart(now);
    // Unlimited speed has no target to miss, and zero progress means that the workers are still starting.
    this.#reached = speed !== Infinity && reached > 0 && reached < speed * HELD ? reached : null;
    return this.#reached;
  }
}

/** How much of a 16 ms frame the engine may use. */
const BUDGET_MS = 11;
/** Longer gaps between frames are capped at this, so that a tab that was in the background resumes where it was. */
const LONGEST_FRAME_MS = 100;

/** The callbacks through which the playback clock reads the page's state and drives the engine. */
export interface PlaybackPort {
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
  reached(speed: number | null): void;
}

/** The page's virtual clock. It advances time during playback and notifies the views that animate with it. */
export class Playback implements PlaybackClock {
  readonly #port: PlaybackPort;
  readonly #frames: FrameLoop;
  readonly #tell: OncePerFrame<null>;
  /** Maps each listener to a function that returns the speed of what it draws, in px per virtual ms. */
  readonly #listeners = new Map<(now: VirtualMs) => void, () => number | undefined>();
  readonly #ticks = new Ticks();
  #now: VirtualMs = 0;
  #lastFrame: number | null = null;
  #asked = false;
  #running = false;
  #shownFor = 0;
  /** The current speed in virtual ms per real ms. Null while paused and in manual mode. */
  #flow: number | null = null;
  readonly #held = new HeldSpeed();

  constructor(port: PlaybackPort, frames: FrameLoop) {
    this.#port = port;
    this.#frames = frames;
    this.#tell = oncePerFrame(frames, 'dom', () => {
      const flow = this.#flow;
      const isDue = this.#ticks.next(this.#lastFrame ?? 0);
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
    this.#tell(null);
  }

  /** Starts advancing time, and continues until the delegate reports that playback is paused. */
  run(): void {
    if (this.#running) return;
    this.#running = true;
    this.#lastFrame = null;
    this.#held.restart(this.#now);
    this.#frames.onFrame('move', this.#frame);
  }

  #frame = (realMs: number): void => {
    const { playing, speed, nextEventAt, timeless, seeks } = this.#port.state();
    this.#flow = playing && !timeless ? speed : null;
    if (!playing) {
      this.#running = false;
      // Give the exact final time to listeners that were skipped in the last few frames.
      this.#tell(null);
      this.#port.reached(null);
      return;
    }
    const sinceLast = realMs - (this.#lastFrame ?? realMs);
    const elapsed = Math.min(LONGEST_FRAME_MS, sinceLast);
    this.#port.reached(timeless ? null : this.#held.add(sinceLast, speed, this.#now));
    this.#lastFrame = realMs;
    if (!this.#asked && !seeks) {
      if (timeless) this.#pace(elapsed, speed);
      else this.#move(elapsed, speed, nextEventAt);
    }
    const paces = [...this.#listeners.values()].flatMap((paceOf) => paceOf() ?? []);
    this.#frames.onFrame('move', this.#frame, paces.length > 0 && isSlow(Math.max(...paces) * speed) ? FRAME_MS.slow : FRAME_MS.fast);
  };

  #move(elapsedMs: number, speed: number, nextEventAt: VirtualMs | null): void {
    const wanted = speed === Infinity ? Infinity : this.#now + elapsedMs * speed;
    if (nextEventAt === null || wanted < nextEventAt) {
      this.jump(wanted === Infinity ? this.#now : wanted);
      return;
    }
    this.#ask(this.#port.advance(wanted, BUDGET_MS));
  }

  /** In manual mode, requests the next event once the current one has been on screen for long enough. */
  #pace(elapsedMs: number, speed: number): void {
    this.#shownFor += elapsedMs;
    if (this.#shownFor < eventDisplayMs(speed)) return;
    this.#shownFor = 0;
    this.#ask(this.#port.step());
  }

  #ask(answer: Promise<VirtualMs>): void {
    this.#asked = true;
    answer.then(
      (reached) => {
        this.#asked = false;
        this.jump(reached);
      },
      () => {
        this.#asked = false;
      },
    );
  }
}
