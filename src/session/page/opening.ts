// What a page opens with: what the first source has that has something, else the first run.

import { freshCluster, type RunSetup } from '../../trace/run.ts';
import type { ClusterState, Selection } from '../contract/cluster.ts';
import type { SetupChange } from '../contract/comparing.ts';
import type { KeptRun } from '../contract/engineProtocol.ts';
import type { Page } from '../contract/page.ts';
import { emptyFrame } from '../contract/pageState.ts';
import type { Failure } from '../contract/refused.ts';

/**
 * A place where somebody may have left a run to begin with, such as the page's address. Opens it and gives true; false:
 * nothing is there, or it can't be opened, and the page says why. The engine starts meanwhile. A source that has nothing
 * knows that without waiting for anything.
 */
export type Source = (page: Page) => Promise<boolean>;

/** `sources` by their rank: one that comes later is asked only when those before have nothing. */
export async function openFirst(page: Page, sources: readonly Source[]): Promise<void> {
  for (const source of sources) {
    // Whatever goes wrong there, a page has a run.
    const isOpen = await source(page).catch(() => false);
    // A run's code may have failed to start. And while it waited for a click, the reader may have opened something else.
    const { phase, pending } = page.store.getState();
    if (phase === 'ready' || (isOpen && (phase === 'failed' || pending > 0))) return;
  }
  await page.newRun(firstRun);
}

// The run that a newcomer sees: five nodes, timing that the eye can follow.

export const firstRun: RunSetup = {
  // One candidate, and a leader 55 virtual ms after the first timeout: about a second on the screen.
  seed: 103,
  cluster: freshCluster(5),
  network: { mode: 'timed', latencyMs: [20, 40], loss: 0, duplicate: 0, reorder: true },
  // Slow enough that an entry is seen in memory before it is on disk.
  disk: { fsyncMs: [2, 6] },
};

/** The page's cluster before its workers are up. */
export const bootCluster: ClusterState = {
  setup: firstRun,
  title: null,
  story: null,
  frame: emptyFrame,
  events: [],
  changes: [],
  selection: null,
  derived: null,
};

// How a run is looked at: kept with it, and so again when it is opened.

export interface KeptView {
  readonly selection: Selection | null;
  /** Null: as fast as it can, which no file can say. */
  readonly speed: number | null;
  /** What is different in the second cluster; null: there is none. */
  readonly compared: SetupChange | null;
}

/** A run that was left behind, to be opened again as it was looked at: by undo, by Back, from those that the browser keeps. */
export interface LeftRun {
  readonly run: KeptRun;
  readonly view: KeptView;
}

/** The run on show, as it would be left now; null: there is none yet. */
export function runOnShow(page: Page): LeftRun | null {
  const run = page.kept();
  return run === null ? null : { run, view: viewOf(page) };
}

/** Gives why it can't be opened; then the page stays as it is. */
export async function openLeft(page: Page, { run, view }: LeftRun): Promise<Failure | null> {
  const failure = await page.openKept(run);
  if (failure === null) await showView(page, view);
  return failure;
}

export function viewOf({ store, first }: Page): KeptView {
  const { speed, second } = store.getState();
  return {
    selection: first.store.getState().selection,
    speed: speed === Infinity ? null : speed,
    compared: second?.store.getState().derived?.change ?? null,
  };
}

export async function showView(page: Page, { selection, speed, compared }: KeptView): Promise<void> {
  page.setSpeed(speed ?? Infinity);
  if (compared !== null) await page.compare(compared);
  if (selection !== null) page.first.select(selection);
}
