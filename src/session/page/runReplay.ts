// Replays a copy of a run in an engine of its own, so that any moment can be drawn without moving the user's run.

import type { SavedRun } from '../contract/engineProtocol.ts';
import type { PageController } from '../contract/page.ts';
import { timelineAxisOf } from '../facts/timeline/timelineData.ts';
import { AnimationFrameLoop } from './animationFrameLoop.ts';
import { createPlaygroundPage, type PageDependencies } from './playgroundPage.ts';

/** The time that the frame loop sees between two frames. It is long enough that the loop never skips one. */
const FRAME_GAP_MS = 1000;

/** A paused page whose clock moves only in `seek`, however long that takes, and whether or not the tab is visible. */
export class RunReplay {
  readonly page: PageController;
  readonly #opening: Promise<unknown>;
  #runFrame: ((realMs: number) => void) | null = null;
  #frameTime = 0;

  constructor(run: SavedRun, workers: Pick<PageDependencies, 'engine' | 'thread'>) {
    this.page = createPlaygroundPage({
      ...workers,
      beats: () => undefined,
      frames: new AnimationFrameLoop({
        request: (callback) => (this.#runFrame = callback),
        now: () => this.#frameTime,
        report: (thrown) => {
          throw thrown;
        },
      }),
    });
    this.#opening = this.page.openSavedRun(run);
  }

  /**
   * Goes to a position on the run's timeline, simulating further if the run hasn't been played that far. It stops after
   * `lastEvent` if that instant has more events.
   * @throws if the engine can't replay the run
   */
  async seek(position: number, lastEvent = Infinity): Promise<void> {
    const { page } = this;
    if ((await this.#opening) !== null) throw new Error('the run could not be opened again');
    const state = page.first.store.getState();
    // A seek is queued, so it may not count as pending at once.
    const sent = this.#nextChange();
    if (timelineAxisOf(state) === 'events') page.first.seekEvent(position);
    else if (position <= state.frame.endTime) page.seekTime(position);
    else if (!(await page.playTo(position))) throw new Error('the run stops before the end of the clip');
    await sent;
    await this.settle();
    if (page.first.store.getState().frame.eventCount <= lastEvent) return;
    const sentAgain = this.#nextChange();
    page.first.seekEvent(lastEvent, position);
    await sentAgain;
    await this.settle();
  }

  /** Waits for the engine and for lazily loaded views, and then gives the time to the views that follow the clock. */
  async settle(): Promise<void> {
    const { store } = this.page;
    while (store.getState().pending > 0) await this.#nextChange();
    const { trouble } = store.getState();
    if (trouble?.is === 'died') throw new Error(trouble.reason.split('\n', 1)[0]);
    const runFrame = this.#runFrame;
    this.#runFrame = null;
    runFrame?.((this.#frameTime += FRAME_GAP_MS));
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => {
      const unsubscribe = this.page.store.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
  }

  close(): void {
    this.page.close();
    // A run with user code moves to another engine while it opens.
    void this.#opening.then(() => this.page.close());
  }
}
