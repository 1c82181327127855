/**
 * Holds the fuzz test that the user starts from the fuzzer's panel, and the counterexample that is open in the cluster diagram.
 * Both live in a store so that they survive when their views are unmounted.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import {
  FAULT_CATEGORIES,
  type FaultCategory,
  type FuzzCounterexample,
  type FuzzProgress,
  type FuzzTargetSpec,
  scenarioWithAssertions,
} from '../../../fuzzer/fuzzTypes.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { counterexampleToSavedRun } from '../../../session/links/counterexampleLink.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { type JobOutcome, startJob } from '../../../session/sandbox/jobs.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { ResultWithGradedCode } from '../../state/editor/staleness.ts';
import { previewRun, previewStore, returnFromPreview } from '../../state/runPreview.ts';
import { showPanelBesideStage } from '../../state/uiStore.ts';
import { timelineStore } from '../../state/timelineStore.ts';

export interface FuzzFormValues {
  readonly kind: 'bug' | 'run' | 'core';
  readonly bug: string;
  readonly faults: readonly FaultCategory[];
}

/** A running or finished fuzz test that was started from the fuzzer's panel. */
export interface FuzzTestState extends ResultWithGradedCode {
  readonly choice: FuzzFormValues;
  readonly seed: number;
  /** The latest progress report. Null until the first one arrives. */
  readonly progress: FuzzProgress | null;
  /** The counterexamples reported so far, each better than the one before. */
  readonly found: readonly FuzzCounterexample[];
  readonly seconds: number;
  /** How the job ended. Null while it is running. */
  readonly end: JobOutcome<FuzzProgress> | null;
}

interface FuzzStoreState {
  /** The values in the panel's form. Null to derive them from the current run. */
  readonly choice: FuzzFormValues | null;
  /** The fuzz test that the panel shows. Null while the panel shows its form. */
  readonly test: FuzzTestState | null;
  /**
   * The counterexample that is open on the stage, and whether its steps are shown with the paper's rules instead of the faulty ones.
   * `isOutdated` is set while its steps no longer fail with the editor's code.
   */
  readonly staged: { readonly counterexample: FuzzCounterexample; readonly usesPaperRules: boolean; readonly isOutdated?: true } | null;
}

export const fuzzStore = createStore<FuzzStoreState>(() => ({ choice: null, test: null, staged: null }));

export function useFuzzStore<T>(selector: (state: FuzzStoreState) => T): T {
  return useStore(fuzzStore, selector);
}

let controller = new AbortController();
/**
 * The last seed used for each target. The first test uses seed 1, like the command line, and each repetition takes the next seed
 * to try other runs.
 */
const lastSeeds = new Map<string, number>();

function targetSpecOf({ kind, bug, faults }: FuzzFormValues, { seed: _seed, ...setup }: RunSetup): FuzzTargetSpec {
  const faultOption = faults.length < FAULT_CATEGORIES.length ? { faults } : {};
  if (kind === 'run') return { setup, ...faultOption };
  return kind === 'bug' ? { bugs: [bug], ...faultOption } : faultOption;
}

/**
 * Cancels the fuzzer panel's current test and runs a new one, publishing its progress in `fuzzStore`. `setup` is the starting
 * configuration of the current run. Any user code in it is already running, and is therefore trusted.
 */
export async function startFuzzTest(choice: FuzzFormValues, setup: RunSetup): Promise<void> {
  controller.abort();
  controller = new AbortController();
  const { signal } = controller;
  const target = targetSpecOf(choice, setup);
  const seed = (lastSeeds.get(JSON.stringify(target)) ?? 0) + 1;
  lastSeeds.set(JSON.stringify(target), seed);
  const began = performance.now();
  const text = target.setup?.cluster.code?.text ?? null;
  let test: FuzzTestState = { text, choice, seed, progress: null, found: [], seconds: 0, end: null };
  const update = (change: Partial<FuzzTestState>): void => {
    const latest = change.progress?.counterexample;
    const found = latest && !test.found.includes(latest) ? [...test.found, latest] : test.found;
    test = { ...test, ...change, found, seconds: (performance.now() - began) / 1000 };
    if (signal === controller.signal) fuzzStore.setState({ choice, test });
  };
  const withStableCounterexample = (progress: FuzzProgress): FuzzProgress => ({
    ...progress,
    counterexample: reuseIfSameCounterexample(test.progress?.counterexample ?? null, progress.counterexample),
  });
  update({});
  const end = await startJob(
    'hunt',
    { target, seed, budget: {} },
    { signal, onProgress: (now) => update({ progress: withStableCounterexample(now) }) },
  );
  update({ end, ...(end.is === 'done' && { progress: withStableCounterexample(end.result) }) });
}

/**
 * Returns `known` if `reported` is the same counterexample, otherwise `reported`. Every progress report carries a new copy, and
 * this keeps the object's identity stable.
 */
export function reuseIfSameCounterexample(
  known: FuzzCounterexample | null,
  reported: FuzzCounterexample | null,
): FuzzCounterexample | null {
  return known !== null && known.origin.run === reported?.origin.run ? known : reported;
}

/** Returns the test's counterexample that is on the stage, so that the panel describes that one, or else its best. */
export function describedCounterexample({ test, staged }: FuzzStoreState): FuzzCounterexample | null {
  return test?.found.find((each) => each === staged?.counterexample) ?? test?.found.at(-1) ?? null;
}

export function cancelFuzzTest(): void {
  controller.abort();
}

// Showing a counterexample on the stage.

function setStaged(staged: FuzzStoreState['staged']): void {
  fuzzStore.setState({ staged });
  previewStore.setState({ scenario: null });
  timelineStore.setState({ numbered: staged?.usesPaperRules === false ? staged.counterexample.moments.map(({ event }) => event) : [] });
}

previewStore.subscribe(({ owner }) => owner !== 'fuzzer' && fuzzStore.getState().staged !== null && setStaged(null));

/**
 * Opens the run of a fuzzer counterexample, paused at the failure, and remembers the user's previous run. Resolves to whether it
 * was opened.
 */
export async function showCounterexample(page: PageController, counterexample: FuzzCounterexample, title: string): Promise<boolean> {
  const { code } = counterexample.run.cluster;
  if (code !== undefined) trustCode(code.text);
  page.endComparison();
  const run = counterexampleToSavedRun(counterexample, title);
  if (!(await previewRun(page, 'fuzzer', async () => (await page.openSavedRun(run)) === null))) return false;
  setStaged({ counterexample, usesPaperRules: false });
  if (counterexample.assertions?.length)
    previewStore.setState({ scenario: JSON.stringify({ ...scenarioWithAssertions(counterexample), name: title }) });
  if (code === undefined) showPanelBesideStage('hunt');
  return true;
}

/** Replays the displayed fuzzer counterexample with the Raft paper's correct rules, in place of the enabled bug or the user's code. */
export async function replayWithCorrectRules(page: PageController, counterexample: FuzzCounterexample, title: string): Promise<void> {
  page.endComparison();
  if (!(await previewRun(page, 'fuzzer', () => page.rerun({ bugs: [], core: true }, title)))) return;
  setStaged({ counterexample, usesPaperRules: true });
  if (counterexample.run.cluster.code === undefined) showPanelBesideStage('hunt');
  page.seekEnd();
}

/**
 * Updates the displayed counterexample (a failing run that the fuzzer found) after the editor has rerun it with changed code.
 * Null means that its steps no longer fail, which removes the highlighted moments that explain the failure.
 */
export function updateShownCounterexample(counterexample: FuzzCounterexample | null): void {
  const { staged } = fuzzStore.getState();
  if (staged !== null)
    setStaged(
      counterexample === null
        ? { ...staged, counterexample: { ...staged.counterexample, moments: [] }, isOutdated: true }
        : { counterexample, usesPaperRules: staged.usesPaperRules },
    );
}

/** Reopens the run that the user had open before viewing one of the fuzzer's counterexamples. */
export async function returnToPreviousRun(page: PageController): Promise<void> {
  page.endComparison();
  if (!(await returnFromPreview(page, 'fuzzer')) || page.first.store.getState().setup.cluster.code === undefined) return;
  // The user may have edited the code in the meantime, so rerun with the editor's current source.
  (await import('../../state/editor/editorSync.ts')).getEditorRunSync(page).rerunNow();
}
