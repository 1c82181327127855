// The playback clock. Between two events virtual time runs on here by itself;
// the engine is asked only when the next event is due, and never twice at once.

import type { VirtualMs } from '../../trace/names.ts';
import type { PlaybackClock } from '../contract/page.ts';
import { eventStaysMs } from '../facts/story/storyFacts.ts';
import { type FrameLoop, oncePerFrame, type OncePerFrame } from './frameLoop.ts';
import { FRAME_MS, isSlow, Ticks } from './framePacing.ts';

// Whether the speed that was asked for is held: looked at once a second, while time plays.

/** Real ms between two looks. */
const LOOK_MS = 1000;
/** Less than this share of what was asked for isn't held; a little less is nobody's trouble. */
const HELD = 0.8;
/** After a longer gap between frames the page wasn't looked at, and nothing is held against it. */
const AWAY_MS = 1000;

export class HeldSpeed {
  #speed = 0;
  #realMs = 0;
  #from: VirtualMs = 0;
  #reached: number | null = null;

  /** Time begins to play, or jumps. */
  restart(now: VirtualMs): void {
    this.#realMs = 0;
    this.#from = now;
    this.#reached = null;
  }

  /** So many real ms at `speed` have led to `now`. Gives the speed that is reached instead; null: it is held. */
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
    // Nothing can be asked of "as fast as it can", nor of workers that are starting.
    this.#reached = speed !== Infinity && reached > 0 && reached < speed * HELD ? reached : null;
    return this.#reached;
  }
}

/** How much of a frame's 16 ms the engine may use. */
const BUDGET_MS = 11;
/** A tab that was in the background goes on from where it was, not from where it would be. */
const LONGEST_FRAME_MS = 100;

export interface PlaybackPort {
  /**
   * Whether time runs, how fast, and when the next event is due (null: never by
   * itself). `timeless`: virtual time stands still, and events follow one another
   * at a pace instead.
   */
  state(): {
    readonly playing: boolean;
    readonly speed: number;
    readonly nextEventAt: VirtualMs | null;
    readonly timeless: boolean;
    /** Another moment was asked for and isn't there yet: time goes on from that one. */
    readonly seeks: boolean;
  };
  /** Has the engine go on to `until`; gives the virtual time it got to. Rejects when it can't. */
  advance(until: VirtualMs, budgetMs: number): Promise<VirtualMs>;
  /** Has the engine show the next event. Rejects when there is none. */
  step(): Promise<VirtualMs>;
  /** The speed that is reached where the one that was asked for can't be held; null: it is. */
  reached(speed: number | null): void;
}

export class Playback implements PlaybackClock {
  readonly #port: PlaybackPort;
  readonly #frames: FrameLoop;
  readonly #tell: OncePerFrame<null>;
  /** Each listener with its pace. */
  readonly #listeners = new Map<(now: VirtualMs) => void, () => number | undefined>();
  readonly #ticks = new Ticks();
  #now: VirtualMs = 0;
  #lastFrame: number | null = null;
  #asked = false;
  #running = false;
  #shownFor = 0;
  /** Virtual ms per real ms; null while time doesn't flow: paused, or played event by event. */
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

  /** Shows another moment at once. */
  jump(time: VirtualMs): void {
    this.#now = time;
    this.#tell(null);
  }

  /** Lets time run while the port says that it plays. */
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
      // Listeners that were left out of the last frames get the exact time.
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

  /** The next event, when the one before has been on the screen for long enough. */
  #pace(elapsedMs: number, speed: number): void {
    this.#shownFor += elapsedMs;
    if (this.#shownFor < eventStaysMs(speed)) return;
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
