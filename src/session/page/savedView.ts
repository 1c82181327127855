/**
 * Captures and restores a run together with its view settings: the selected item, the playback speed and any side-by-side
 * comparison with a second cluster.
 */
import type { ClusterSelection } from '../contract/cluster.ts';
import type { ComparisonSetupChange } from '../contract/comparison.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import type { PageController } from '../contract/page.ts';
import type { RefusalOrErrorMessage } from '../contract/refusalReason.ts';

/** The view settings that are saved with a run and restored when it is reopened. */
export interface SavedViewSettings {
  readonly selection: ClusterSelection | null;
  /** The playback speed. Null stands for unlimited speed, because JSON can't represent Infinity. */
  readonly speed: number | null;
  /** How the second cluster of a comparison differs from the first. Null if there is no comparison. */
  readonly compared: ComparisonSetupChange | null;
}

/** A run together with its view settings, so that undo, the Back button or the list of saved runs can restore it as the user left it. */
export interface RunWithViewSettings {
  readonly run: SavedRun;
  readonly view: SavedViewSettings;
}

/** Captures the current run and its view settings. Null if no run is open yet. */
export function captureRunWithView(page: PageController): RunWithViewSettings | null {
  const run = page.toSavedRun();
  return run === null ? null : { run, view: captureViewSettings(page) };
}

/**
 * Opens a run and restores its view settings. Returns null on success, or else the reason for the failure, in which case the page
 * is unchanged.
 */
export async function openRunWithView(page: PageController, { run, view }: RunWithViewSettings): Promise<RefusalOrErrorMessage | null> {
  const failure = await page.openSavedRun(run);
  if (failure === null) await restoreViewSettings(page, view);
  return failure;
}

/** Captures the page's current selection, speed and comparison. */
export function captureViewSettings({ store, first }: PageController): SavedViewSettings {
  const { speed, compared } = store.getState();
  return {
    selection: first.store.getState().selection,
    speed: speed === Infinity ? null : speed,
    compared,
  };
}

/** Applies saved view settings to the page: the playback speed, any side-by-side comparison, and the selected item. */
export async function restoreViewSettings(page: PageController, { selection, speed, compared }: SavedViewSettings): Promise<void> {
  page.setSpeed(speed ?? Infinity);
  // If the comparison didn't start, the user may have opened another run.
  if (compared !== null && !(await page.compare(compared))) return;
  if (selection !== null) page.first.select(selection);
}
