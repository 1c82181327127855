// Chooses the run that a page opens with: the one from the URL or the previous visit if there is one, otherwise a default. Also
// captures and restores a run together with its view settings.

import { freshCluster, type RunSetup } from '../../trace/run.ts';
import type { ClusterState, Selection } from '../contract/cluster.ts';
import type { SetupChange } from '../contract/comparison.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import type { Page } from '../contract/page.ts';
import { emptyFrame } from '../contract/pageState.ts';
import type { FailureReason } from '../contract/refusalReason.ts';

/**
 * A possible source of the page's initial run, such as the URL. It opens its run and resolves to true. It resolves to false if it
 * has no run, or if the run can't be opened and the user has been told why. A source without a run must find that out without
 * waiting for anything.
 */
export type InitialRunSource = (page: Page) => Promise<boolean>;

/** Opens the page's initial run from the first of `sources` that has one, falling back to the run for first visits. */
export async function openInitialRun(page: Page, sources: readonly InitialRunSource[]): Promise<void> {
  for (const source of sources) {
    // Ignore errors from a source: the page must end up with some run.
    const isOpen = await source(page).catch(() => false);
    // Go by the page's state too: the run's user code may have failed to start, or the user may have opened something else while
    // it was waiting for consent.
    const { phase, pending } = page.store.getState();
    if (phase === 'ready' || (isOpen && (phase === 'failed' || pending > 0))) return;
  }
  await page.newRun(firstVisitSetup);
}

/** The setup that a first-time visitor sees: five nodes, with timing slow enough to follow by eye. */
export const firstVisitSetup: RunSetup = {
  // This seed gives a single candidate, which wins 55 virtual ms after the first timeout. That is about a second on screen.
  seed: 103,
  cluster: freshCluster(5),
  network: { mode: 'timed', latencyMs: [20, 40], loss: 0, duplicate: 0, reorder: true },
  // Slow enough that an entry is visibly in memory before it is on disk.
  disk: { fsyncMs: [2, 6] },
};

/** The placeholder state of the first cluster until the engine has opened a run. */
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

/** The view settings that are saved with a run and restored when it is reopened. */
export interface SavedView {
  readonly selection: Selection | null;
  /** The playback speed. Null stands for unlimited speed, because JSON can't represent Infinity. */
  readonly speed: number | null;
  /** How the second cluster of a comparison differs from the first. Null if there is no comparison. */
  readonly compared: SetupChange | null;
}

/** A run together with its view settings, so that undo, the Back button or the list of saved runs can restore it as the user left it. */
export interface RunWithView {
  readonly run: SavedRun;
  readonly view: SavedView;
}

/** Captures the current run and its view settings. Null if no run is open yet. */
export function captureRunWithView(page: Page): RunWithView | null {
  const run = page.toSavedRun();
  return run === null ? null : { run, view: captureView(page) };
}

/**
 * Opens a run and restores its view settings. Returns null on success, or else the reason for the failure, in which case the page
 * is unchanged.
 */
export async function openRunWithView(page: Page, { run, view }: RunWithView): Promise<FailureReason | null> {
  const failure = await page.openSavedRun(run);
  if (failure === null) await restoreView(page, view);
  return failure;
}

/** Captures the page's current selection, speed and comparison. */
export function captureView({ store, first }: Page): SavedView {
  const { speed, second } = store.getState();
  return {
    selection: first.store.getState().selection,
    speed: speed === Infinity ? null : speed,
    compared: second?.store.getState().derived?.change ?? null,
  };
}

/** Applies a saved speed, comparison and selection to the page. */
export async function restoreView(page: Page, { selection, speed, compared }: SavedView): Promise<void> {
  page.setSpeed(speed ?? Infinity);
  if (compared !== null) await page.compare(compared);
  if (selection !== null) page.first.select(selection);
}
