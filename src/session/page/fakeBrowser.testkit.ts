/** Test doubles for what a page needs from the browser (engine workers, animation frames and a timer), all running on one thread. */
import { minimalFailureReasonFormatter, type FailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import type { EngineReply, NumberedEngineRequest, EngineCancelMessage, EngineChannel, EnginePing } from '../contract/engineProtocol.ts';
import { Engine } from '../engine/engine.ts';
import { createEngineRequestHandler } from '../engine/requestHandler.ts';
import { createUserCodeHandler } from '../engine/handlerRun.ts';
import { MirrorHost } from '../engine/page.testkit.ts';
import { AnimationFrameLoop } from './animationFrameLoop.ts';
import type { PageDependencies } from './playgroundPage.ts';

/** The real `setTimeout`, captured before a test installs fake timers. */
const realTimeout = setTimeout;

/** Number of calls that the engines have not answered yet. */
let outstanding = 0;

/** Resolves once all test engines have answered their calls, and the promises that were waiting for them have run. */
export async function waitForEngines(): Promise<void> {
  for (let quiet = 0; quiet < 40; quiet += 1) {
    await Promise.resolve();
    // An engine that is importing a module needs a turn of the event loop. Awaiting promises isn't enough.
    while (outstanding > 0) {
      await nextEventLoopTurn();
      quiet = 0;
    }
  }
}

/** Waits for one turn of the event loop. */
function nextEventLoopTurn(): Promise<void> {
  return new Promise((resolve) => void realTimeout(resolve, 0));
}

/**
 * Stands in for an engine's worker in tests. It runs a real engine on this thread, records the calls that it receives, and can
 * simulate a busy, stuck or dead worker.
 */
export class FakeEngineWorker implements EngineChannel {
  readonly calls: NumberedEngineRequest[] = [];
  closed = false;
  #dead = false;
  /** How far each reading advances the engine's clock, in ms, so that time budgets run out. */
  tickMs = 0.1;
  #ticks = 0;
  host = new MirrorHost();
  wording: FailureReasonFormatter = minimalFailureReasonFormatter;
  /** Simulates an endless loop: neither calls nor pings are answered. */
  stuck = false;
  /** Simulates a busy worker: only pings are answered. */
  busy = false;
  #engine = new Engine(
    ({ bugs }) => (this.host = new MirrorHost({ bugs })),
    () => (this.#ticks += this.tickMs),
  );
  #answer = createEngineRequestHandler(
    this.#engine,
    (said) => {
      this.#replyListener(structuredClone(said));
    },
    () => Promise.resolve(this.wording),
    createUserCodeHandler(this.#engine),
  );
  #replyListener: (answer: EngineReply) => void = () => undefined;
  #deathListener: (reason: string) => void = () => undefined;

  send(call: NumberedEngineRequest | EngineCancelMessage | EnginePing): void {
    if ('ping' in call) {
      if (!this.stuck && !this.#dead) this.#replyListener({ alive: true });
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
      this.#replyListener(structuredClone(answer));
    });
  }

  onReply(listener: (answer: EngineReply) => void): void {
    this.#replyListener = listener;
  }

  onDeath(listener: (reason: string) => void): void {
    this.#deathListener = listener;
  }

  close(): void {
    this.closed = true;
  }

  /** Simulates the death of an idle node's process. */
  lose(node: string, reason: string): void {
    this.host.lose(node, reason);
    this.#replyListener({ lost: true });
  }

  die(reason: string): void {
    this.#dead = true;
    this.#deathListener(reason);
  }
}

/** A fake browser for testing a page. It draws a frame only on request, and runs engines on this thread. */
export class FakeBrowser implements PageDependencies {
  /** The page's first engine. */
  readonly line = new FakeEngineWorker();
  /** Every engine that was started, oldest first: the page's first one, then those for comparisons and replacements. */
  readonly lines: FakeEngineWorker[] = [];
  /** Fires the page's watchdog timer once. */
  beat: (inTime?: boolean) => void = () => undefined;
  #now = 0;
  #waiting: ((realMs: number) => void) | null = null;

  readonly frames = new AnimationFrameLoop({
    request: (callback) => {
      this.#waiting = callback;
    },
    now: () => this.#now,
    report: (thrown) => {
      throw thrown;
    },
  });

  /** All engines except the first, oldest first. */
  get others(): readonly FakeEngineWorker[] {
    return this.lines.slice(1);
  }

  get calls(): readonly NumberedEngineRequest[] {
    return this.line.calls;
  }

  engine = (): EngineChannel => {
    const line = this.lines.length === 0 ? this.line : new FakeEngineWorker();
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

  /** Draws one frame `ms` after the previous one, and waits for the engines to answer. */
  async frame(ms = 16): Promise<void> {
    this.#now += ms;
    const callback = this.#waiting;
    this.#waiting = null;
    callback?.(this.#now);
    await waitForEngines();
  }
}
