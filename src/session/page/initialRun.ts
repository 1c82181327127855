// Chooses the run that a page opens with: the one from the URL or the previous visit if there is one, otherwise a default.

import { emptyClusterSetup, type RunSetup } from '../../trace/run.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { PageController } from '../contract/page.ts';
import { emptyFrame } from '../contract/pageState.ts';
import { isChunkLoadError } from '../../base/downloadError.ts';

/**
 * A possible source of the page's initial run, such as the URL. It opens its run and resolves to true. It resolves to false if it
 * has no run, or if the run can't be opened and the user has been told why. A source without a run must find that out without
 * waiting for anything.
 */
export type InitialRunSource = (page: PageController) => Promise<boolean>;

/**
 * Opens the page's initial run from the first of `sources` that has one, falling back to the run for first visits.
 * @throws if a source's script can't be downloaded. A reload then tries that source again, whereas another run would replace it.
 */
export async function openInitialRun(page: PageController, sources: readonly InitialRunSource[]): Promise<void> {
  for (const source of sources) {
    const isOpen = await source(page).catch((error: unknown) => {
      if (isChunkLoadError(error) && page.store.getState().phase !== 'ready') throw error;
      return false;
    });
    // Go by the page's state too: the run's user code may have failed to start, or the user may have opened something else while
    // it was waiting for consent.
    const { phase, pending, notices } = page.store.getState();
    if (phase === 'ready' || (isOpen && pending > 0)) return;
    // Another run would hide the engine's error, so it may open only if a notice has reported that.
    if (phase === 'failed' && (isOpen || notices.length === 0)) return;
  }
  await page.newRun(firstVisitSetup);
}

/** The starting configuration of the run that a first-time visitor sees: five nodes, with timing slow enough to follow by eye. */
export const firstVisitSetup: RunSetup = {
  // This seed gives a single candidate, which wins 55 virtual ms after the first timeout. That is about a second on screen.
  seed: 103,
  cluster: emptyClusterSetup(5),
  network: { mode: 'timed', latencyMs: [20, 40], loss: 0, duplicate: 0, reorder: true },
  // Slow enough that an entry is visibly in memory before it is on disk.
  disk: { fsyncMs: [2, 6] },
};

/** The placeholder state of the page's main cluster until the simulation worker has opened a run. */
export const initialClusterState: ClusterState = {
  setup: firstVisitSetup,
  title: null,
  story: null,
  frame: emptyFrame,
  events: [],
  changes: [],
  selection: null,
  derived: null,
};
