/**
 * Holds the fuzz test that the user starts from the panel, and the counterexample that is open on the stage. Both live in a store
 * so that they survive when their views are unmounted.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import {
  FAULT_CATEGORIES,
  type FaultCategory,
  type FuzzCounterexample,
  type FuzzProgress,
  type FuzzTargetSpec,
} from '../../../fuzzer/huntFind.ts';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { Page } from '../../../session/contract/page.ts';
import { counterexampleToSavedRun } from '../../../session/links/findExports.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { type JobOutcome, startJob } from '../../../session/sandbox/jobs.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { AboutText } from '../../state/editor/staleness.ts';
import { timelineStore } from '../../state/timelineStore.ts';

export interface HuntChoice {
  readonly kind: 'bug' | 'run' | 'core';
  readonly bug: string;
  readonly faults: readonly FaultCategory[];
}

/** A running or finished fuzz test that was started from the panel. */
export interface PanelHunt extends AboutText {
  readonly choice: HuntChoice;
  readonly seed: number;
  /** The latest progress report. Null until the first one arrives. */
  readonly progress: FuzzProgress | null;
  readonly seconds: number;
  /** How the job ended. Null while it is running. */
  readonly end: JobOutcome<FuzzProgress> | null;
}

interface HuntState {
  /** The values in the panel's form. Null to derive them from the current run. */
  readonly choice: HuntChoice | null;
  /** The fuzz test that the panel shows. Null while the panel shows its form. */
  readonly hunt: PanelHunt | null;
  /** The counterexample that is open on the stage, and whether its steps are shown with the paper's rules instead of the faulty ones. */
  readonly staged: { readonly find: FuzzCounterexample; readonly isWithout: boolean } | null;
  /** The run that was open before the first counterexample, for the user to return to. */
  readonly left: SavedRun | null;
}

export const huntStore = createStore<HuntState>(() => ({ choice: null, hunt: null, staged: null, left: null }));

export function useHunt<T>(selector: (state: HuntState) => T): T {
  return useStore(huntStore, selector);
}

let calledOff = new AbortController();
/**
 * The last seed used for each target. The first test uses seed 1, like the command line, and each repetition takes the next seed
 * to try other runs.
 */
const seeds = new Map<string, number>();

function targetOf({ kind, bug, faults }: HuntChoice, { seed: _seed, ...setup }: RunSetup): FuzzTargetSpec {
  const trouble = faults.length < FAULT_CATEGORIES.length ? { faults } : {};
  if (kind === 'run') return { setup, ...trouble };
  return kind === 'bug' ? { bugs: [bug], ...trouble } : trouble;
}

/**
 * Cancels the panel's current fuzz test and runs a new one, publishing its progress in `fuzzStore`. `setup` is that of the
 * current run; its code is already running, so it is trusted.
 */
export async function startHunt(choice: HuntChoice, setup: RunSetup): Promise<void> {
  calledOff.abort();
  calledOff = new AbortController();
  const { signal } = calledOff;
  const target = targetOf(choice, setup);
  const seed = (seeds.get(JSON.stringify(target)) ?? 0) + 1;
  seeds.set(JSON.stringify(target), seed);
  const began = performance.now();
  const text = target.setup?.cluster.code?.text ?? null;
  let hunt: PanelHunt = { text, choice, seed, progress: null, seconds: 0, end: null };
  const tell = (news: Partial<PanelHunt>): void => {
    hunt = { ...hunt, ...news, seconds: (performance.now() - began) / 1000 };
    if (signal === calledOff.signal) huntStore.setState({ choice, hunt });
  };
  const withFind = (progress: FuzzProgress): FuzzProgress => ({
    ...progress,
    counterexample: sameFind(hunt.progress?.counterexample ?? null, progress.counterexample),
  });
  tell({});
  const end = await startJob('hunt', { target, seed, budget: {} }, { signal, onProgress: (now) => tell({ progress: withFind(now) }) });
  tell({ end, ...(end.is === 'done' && { progress: withFind(end.result) }) });
}

/**
 * Returns `known` if `reported` is the same counterexample, otherwise `reported`. Every progress report carries a new copy, and
 * this keeps the object's identity stable.
 */
export function sameFind(known: FuzzCounterexample | null, told: FuzzCounterexample | null): FuzzCounterexample | null {
  return known !== null && known.origin.run === told?.origin.run ? known : told;
}

export function cancelHunt(): void {
  calledOff.abort();
}

// Showing a counterexample on the stage.

const watched = new WeakSet<Page>();
/** True while this module opens a run itself. Opening any other run clears the staged counterexample. */
let opening = false;

function stage(staged: HuntState['staged']): void {
  huntStore.setState({ staged });
  timelineStore.setState({ numbered: staged?.isWithout === false ? staged.find.moments.map(({ event }) => event) : [] });
}

async function opened(page: Page, open: () => Promise<boolean>): Promise<boolean> {
  if (!watched.has(page)) page.watchRuns({ beforeSwitch: () => opening || stage(null) });
  watched.add(page);
  opening = true;
  try {
    return await open();
  } finally {
    opening = false;
  }
}

/**
 * Opens a counterexample's run on the stage, paused at the failure, and remembers the user's previous run. Resolves to whether it
 * was opened.
 */
export async function showFind(page: Page, find: FuzzCounterexample, title: string): Promise<boolean> {
  const before = huntStore.getState().staged === null ? page.toSavedRun() : huntStore.getState().left;
  const { code } = find.run.cluster;
  if (code !== undefined) trustCode(code.text);
  page.endComparison();
  if (!(await opened(page, async () => (await page.openSavedRun(counterexampleToSavedRun(find, title))) === null))) return false;
  huntStore.setState({ left: before });
  stage({ find, isWithout: false });
  return true;
}

/** Replays the steps of the counterexample on the stage with the paper's rules, in place of the bug or the user's code. */
export async function showWithout(page: Page, find: FuzzCounterexample, title: string): Promise<void> {
  page.endComparison();
  if (!(await opened(page, () => page.rerun({ bugs: [], core: true }, title)))) return;
  stage({ find, isWithout: true });
  page.seekEnd();
}

/**
 * Updates the counterexample on the stage after the editor has rerun it with changed code. Null means that its steps no longer
 * fail, which removes its key moments.
 */
export function restage(find: FuzzCounterexample | null): void {
  const { staged } = huntStore.getState();
  if (staged !== null) stage(find === null ? { ...staged, find: { ...staged.find, moments: [] } } : { ...staged, find });
}

/** Reopens the run that the user had before a counterexample was put on the stage. */
export async function backToOwnRun(page: Page): Promise<void> {
  const { left } = huntStore.getState();
  if (left === null) return;
  page.endComparison();
  if ((await page.openSavedRun(left)) !== null || left.setup.cluster.code === undefined) return;
  // The user may have edited the code in the meantime, so rerun with the editor's current source.
  (await import('../../state/editor/writing.ts')).writingOf(page).runText();
}
