/** Switches the autopilot, which injects random faults, on and off. The autopilot itself (randomFaultAutopilot.ts) is loaded on demand. */
import type { VirtualMs } from '../../trace/ids.ts';
import type { Frame } from '../contract/frame.ts';
import type { PageController } from '../contract/page.ts';
import type { AutopilotFaultRate } from '../contract/pageState.ts';
import type { RandomFaultAutopilot } from './randomFaultAutopilot.ts';

/**
 * Connects the autopilot, which injects random faults, to the page's main cluster. During playback, passes the autopilot every
 * new cluster state and issues the commands that it returns.
 */
export class AutopilotController {
  readonly #page: PageController;
  #autopilot: RandomFaultAutopilot | null = null;
  /** The last frame passed to the autopilot. Store changes that keep the frame, such as a new selection, are ignored. */
  #lastFrame: Frame | null = null;

  constructor(page: PageController) {
    this.#page = page;
    page.first.store.subscribe(({ frame }) => {
      if (this.#autopilot === null || frame === this.#lastFrame || !page.store.getState().playing) return;
      this.#lastFrame = frame;
      for (const command of this.#autopilot.commandsFor(frame)) void page.first.command(command);
    });
  }

  /**
   * Sets the autopilot's pace, or switches it off for null. Its seed depends on the event count, so switching it on again later
   * gives different faults.
   */
  setPace(pace: AutopilotFaultRate | null): void {
    const { setup, frame } = this.#page.first.store.getState();
    this.#autopilot = null;
    this.#page.store.setState({ autopilot: pace });
    if (pace !== null) void this.#start(pace, setup.seed + frame.eventCount, setup.cluster.options.electionTimeoutMs[1]);
  }

  /** Loads the autopilot's module on demand, and starts it unless the pace has changed meanwhile. */
  async #start(pace: AutopilotFaultRate, seed: number, longestTimeoutMs: VirtualMs): Promise<void> {
    const { RandomFaultAutopilot } = await import('./randomFaultAutopilot.ts').catch((error: unknown) => {
      // The page reports the unhandled error, and must not play on as if the autopilot were on.
      this.setPace(null);
      this.#page.pause();
      throw error;
    });
    if (this.#page.store.getState().autopilot === pace) this.#autopilot = new RandomFaultAutopilot(seed, pace, longestTimeoutMs);
  }
}
