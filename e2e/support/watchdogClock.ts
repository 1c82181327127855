/** Lets a test drive the watchdog timers with which the page and the engine measure how long a worker has been silent. */
import type { RaftCluster } from '../../src/cli/playwright/raftCluster.ts';
import { WATCHDOG_TICK_INTERVAL_MS } from '../../src/hosts/worker/watchdogTimer.ts';
import type { Page, Worker } from './test.ts';

interface Beating {
  /** Fires every watchdog of this thread once, `afterMs` after its previous tick. Returns the number of watchdogs. */
  beat(afterMs: number): number;
}

/** Intercepts the watchdogs' `setInterval` calls, recognised by their interval `beatMs`. Runs in the page or in a worker. */
function holdBeats(beatMs: number): void {
  const [start, stop] = [setInterval.bind(globalThis), clearInterval.bind(globalThis)];
  const held = new Map<number, () => void>();
  let [lastId, time] = [0, 0];
  const beating: Beating = {
    beat(afterMs) {
      time += afterMs;
      performance.now = () => time;
      for (const watchdog of [...held.values()]) watchdog();
      Reflect.deleteProperty(performance, 'now');
      return held.size;
    },
  };
  Object.assign(globalThis, beating, {
    setInterval(run: () => void, ms?: number) {
      if (ms !== beatMs) return start(run, ms);
      lastId -= 1;
      held.set(lastId, run);
      return lastId;
    },
    clearInterval: (id: number) => held.delete(id) || stop(id),
  });
}

export class WatchdogClock {
  readonly #thread: Pick<Worker, 'evaluate'>;

  private constructor(thread: Pick<Worker, 'evaluate'>) {
    this.#thread = thread;
  }

  /** Takes control of the page's watchdog, which monitors the engine. Call it before the page is opened. */
  static async ofPage(page: Page): Promise<WatchdogClock> {
    await page.addInitScript(holdBeats, WATCHDOG_TICK_INTERVAL_MS);
    return new WatchdogClock(page);
  }

  /** Takes control of the engine's watchdog, which monitors the nodes. This replaces the open run. */
  static async ofEngine(engine: Worker, cluster: RaftCluster): Promise<WatchdogClock> {
    await engine.evaluate(holdBeats, WATCHDOG_TICK_INTERVAL_MS);
    // The watchdog's real timer runs for as long as any node has a worker. A run with another node name terminates them all.
    await cluster.open({ nodes: ['other'] });
    return new WatchdogClock(engine);
  }

  /**
   * Fires the watchdogs `times` times, `afterMs` apart. A gap of more than a second tells them that their own thread was starved
   * of processor time.
   */
  async beat(times = 1, afterMs = WATCHDOG_TICK_INTERVAL_MS): Promise<void> {
    for (let beat = 0; beat < times; beat += 1) {
      const watchdogs = await this.#thread.evaluate((ms) => (globalThis as unknown as Beating).beat(ms), afterMs);
      if (watchdogs === 0) throw new Error('This thread has no watchdog that the test can move.');
    }
  }
}
