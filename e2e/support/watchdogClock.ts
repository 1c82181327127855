/** The timer by which the page and the engine count how long a worker has been silent, moved by the test instead of by real time. */
import { WATCHDOG_BEAT_MS } from '../../src/hosts/worker/pulse.ts';
import type { Page, Worker } from './test.ts';

interface Beating {
  /** Lets every watchdog of this thread beat once, so many ms after its last beat. Gives their number. */
  beat(afterMs: number): number;
}

/** Runs in the page or in a worker. Only the watchdogs have an interval of `beatMs`. */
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
  private constructor(private readonly thread: Pick<Worker, 'evaluate'>) {}

  /** Of the page, which watches the engine. Call it before the page is opened. */
  static async ofPage(page: Page): Promise<WatchdogClock> {
    await page.addInitScript(holdBeats, WATCHDOG_BEAT_MS);
    return new WatchdogClock(page);
  }

  /** Of the engine, which watches the nodes. It holds from the next run on. */
  static async ofEngine(engine: Worker): Promise<WatchdogClock> {
    await engine.evaluate(holdBeats, WATCHDOG_BEAT_MS);
    return new WatchdogClock(engine);
  }

  /** `afterMs`: the time between two beats. More than a second means that the watching thread itself had no processor time. */
  async beat(times = 1, afterMs = WATCHDOG_BEAT_MS): Promise<void> {
    for (let beat = 0; beat < times; beat += 1) {
      const watchdogs = await this.thread.evaluate((ms) => (globalThis as unknown as Beating).beat(ms), afterMs);
      if (watchdogs === 0) throw new Error('This thread has no watchdog that the test can move.');
    }
  }
}
