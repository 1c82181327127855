/** What a page needs of a browser, on one thread, for tests. */
import { kindsOnly, type Wording } from '../../scenarios/decodedScenario.ts';
import type { EngineAnswer, EngineCall, EngineCancel, EngineLine, EnginePing } from '../contract/engineProtocol.ts';
import { Engine } from '../engine/engine.ts';
import { createHandler } from '../engine/handle.ts';
import { answerAboutCode } from '../engine/handlerRun.ts';
import { MirrorHost } from '../engine/page.testkit.ts';
import { FrameLoop } from './frameLoop.ts';
import type { PageParts } from './playgroundPage.ts';

/** Of the time before a test holds the timers. */
const realTimeout = setTimeout;

/** Calls that the engines have yet to answer. */
let outstanding = 0;

/** The engines have answered, and what waited for that has gone on. */
export async function settled(): Promise<void> {
  for (let quiet = 0; quiet < 40; quiet += 1) {
    await Promise.resolve();
    // An engine that fetches code has to be let: no chain of promises brings it.
    while (outstanding > 0) {
      await turn();
      quiet = 0;
    }
  }
}

/** The event loop turns once. */
function turn(): Promise<void> {
  return new Promise((resolve) => void realTimeout(resolve, 0));
}

/** An engine on this thread, and the calls it got. */
export class TestLine implements EngineLine {
  readonly calls: EngineCall[] = [];
  closed = false;
  #dead = false;
  /** How long a look at the engine's clock takes; a little, so that its budget ends. */
  tickMs = 0.1;
  #ticks = 0;
  host = new MirrorHost();
  wording: Wording = kindsOnly;
  /** Its thread does something without end: nothing is answered. */
  stuck = false;
  /** Its thread has much to do, and comes round to pings only. */
  busy = false;
  #engine = new Engine(
    (bugs) => (this.host = new MirrorHost({ bugs })),
    () => (this.#ticks += this.tickMs),
  );
  #answer = createHandler(
    this.#engine,
    (said) => {
      this.#heard(structuredClone(said));
    },
    () => Promise.resolve(this.wording),
    answerAboutCode(this.#engine),
  );
  #heard: (answer: EngineAnswer) => void = () => undefined;
  #died: (reason: string) => void = () => undefined;

  send(call: EngineCall | EngineCancel | EnginePing): void {
    if ('ping' in call) {
      if (!this.stuck && !this.#dead) this.#heard({ alive: true });
      return;
    }
    if ('cancel' in call) {
      this.#engine.work.cancel(call.cancel);
      return;
    }
    this.calls.push(call);
    if (this.#dead || this.stuck || this.busy) return;
    outstanding += 1;
    void this.#answer(call).then((answer) => {
      outstanding -= 1;
      this.#heard(structuredClone(answer));
    });
  }

  onAnswer(listener: (answer: EngineAnswer) => void): void {
    this.#heard = listener;
  }

  onDeath(listener: (reason: string) => void): void {
    this.#died = listener;
  }

  close(): void {
    this.closed = true;
  }

  /** A process dies while nothing is asked of it. */
  lose(node: string, reason: string): void {
    this.host.lose(node, reason);
    this.#heard({ lost: true });
  }

  die(reason: string): void {
    this.#dead = true;
    this.#died(reason);
  }
}

/** A browser that draws a frame when told to, and engines on this thread. */
export class Bench implements PageParts {
  /** The page's first engine. */
  readonly line = new TestLine();
  /** Every engine that was started, oldest first: the page's, then those of second clusters and those that replaced others. */
  readonly lines: TestLine[] = [];
  /** One beat of the page's timer. */
  beat: (inTime?: boolean) => void = () => undefined;
  #now = 0;
  #waiting: ((realMs: number) => void) | null = null;

  readonly frames = new FrameLoop({
    request: (callback) => {
      this.#waiting = callback;
    },
    now: () => this.#now,
    report: (thrown) => {
      throw thrown;
    },
  });

  /** Those of second clusters, oldest first. */
  get others(): readonly TestLine[] {
    return this.lines.slice(1);
  }

  get calls(): readonly EngineCall[] {
    return this.line.calls;
  }

  engine = (): EngineLine => {
    const line = this.lines.length === 0 ? this.line : new TestLine();
    this.lines.push(line);
    return line;
  };

  beats = (beat: (inTime: boolean) => void): void => {
    this.beat = (inTime = true) => {
      beat(inTime);
    };
  };

  die(reason: string): void {
    this.line.die(reason);
  }

  /** Draws one frame, `ms` after the last, and lets the engines answer what they were asked. */
  async frame(ms = 16): Promise<void> {
    this.#now += ms;
    const callback = this.#waiting;
    this.#waiting = null;
    callback?.(this.#now);
    await settled();
  }
}
