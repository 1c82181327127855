/**
 * The store of the experiments page. Holds the current experiment, collects its trials (individual simulated runs) as the workers
 * finish them, and opens the run of the selected trial.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { describeError } from '../../../base/downloadError.ts';
import { summarizeTrials, type ExperimentResult } from '../../../experiments/experimentResult.ts';
import type { ExperimentTrial, ExperimentPlan, ReplayableTrial } from '../../../experiments/trials.ts';
import { parseExperimentJson } from '../../../experiments/experimentDefinition.ts';
import type { ExperimentSettingName, ExperimentSettingValue } from '../../../experiments/experimentSettings.ts';
import type { ModelledRaftSystem } from '../../../experiments/systems.ts';
import type { LeaderChangeReport } from '../../../importers/why/leaderReport.ts';
import type { LessonExperimentLink } from '../../../scenarios/lesson/lessonDocument.ts';
import { experimentFromLogs } from '../../../session/experiments/experimentFromLogs.ts';
import { ScenarioError } from '../../../scenarios/decode/reader.ts';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { emptyStory } from '../../../session/facts/story/emptyStory.ts';
import { LinkError } from '../../../session/links/linkContents.ts';
import {
  experimentHash,
  type ExperimentInput,
  createExperimentInput,
  createExperimentFromLesson,
  DEFAULT_EXPERIMENT_ID,
  isExperimentHash,
  planExperimentWithinLimit,
  parseExperimentHash,
  switchExperiment,
} from '../../../session/experiments/experimentInput.ts';
import type { TrialId } from '../../../session/experiments/trialProtocol.ts';
import { ExperimentRunner, TrialRunLoader } from '../../../session/experiments/trialWorkers.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { buildSingleBranchFields } from '../../../session/contract/singleBranch.ts';
import { browserHistoryWriter } from '../address/historyWriter.ts';
import { loadWords } from '../language.tsx';
import { previewRun } from '../runPreview.ts';
import { timelineStore } from '../timelineStore.ts';
import { screenStore, showOverlayPage } from '../mode.ts';
import { navigationStore } from '../navigation.ts';

export interface ExperimentState {
  readonly input: ExperimentInput;
  readonly plan: ExperimentPlan;
  /** The finished trials of each column, sorted by time. Trials that never ended come last. */
  readonly columns: readonly (readonly ExperimentTrial[])[];
  /** The statistics and the advice for the trials that have finished so far. */
  readonly answer: ExperimentResult;
  /**
   * The status of the trials. `waiting`: they will run once the experiments page is visible. `counting`: they are running.
   * `stopped`: the user stopped them.
   */
  readonly count: 'waiting' | 'counting' | 'stopped' | 'complete' | { readonly failed: string };
  /** The wall-clock time spent running trials so far. */
  readonly tookMs: number;
  /** The trial whose run is open on the page. Null if another run is open. */
  readonly played: ReplayableTrial | null;
  /** The fields whose text is not a valid value. While there are any, the result belongs to values that the user can no longer see. */
  readonly invalid: readonly ExperimentSettingName[];
}

function initialState(input: ExperimentInput): Omit<ExperimentState, 'invalid'> {
  const plan = planExperimentWithinLimit(input);
  return { input, plan, ...resultOf(plan, []), count: 'waiting', tookMs: 0, played: null };
}

function resultOf(plan: ExperimentPlan, trials: readonly ExperimentTrial[]): Pick<ExperimentState, 'columns' | 'answer'> {
  const columns = plan.columns.map((): ExperimentTrial[] => []);
  for (const trial of trials) columns[trial.column]?.push(trial);
  for (const columnTrials of columns)
    columnTrials.sort((a, b) => (a.ms ?? Number.MAX_VALUE) - (b.ms ?? Number.MAX_VALUE) || a.number - b.number);
  return { columns, answer: summarizeTrials(plan, trials) };
}

export const experimentStore = createStore<ExperimentState>(() => ({
  ...initialState(createExperimentInput(DEFAULT_EXPERIMENT_ID)),
  invalid: [],
}));

export function useExperiment<T>(selector: (state: ExperimentState) => T): T {
  return useStore(experimentStore, selector);
}

let runner = new ExperimentRunner(experimentStore.getState().plan);
const runLoader = new TrialRunLoader();
/** The page, while it shows the experiment. Null otherwise. */
let activePage: PageController | null = null;
/** The `performance.now()` up to which `tookMs` has been counted. The timer below publishes the next finished trials. */
let lastUpdateAt = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
/** True if an experiment was started while its page was hidden, so the URL hash doesn't name it yet. */
let isHashOutdated = false;

/**
 * Replaces the current experiment and discards its trials (simulated runs). The new trials start at once if the experiments page
 * is visible, otherwise when it opens.
 */
export function startExperiment(input: ExperimentInput): void {
  stopRunner();
  runLoader.end();
  experimentStore.setState(initialState(input));
  runner = new ExperimentRunner(experimentStore.getState().plan);
  if (activePage === null) isHashOutdated = true;
  else activate(activePage);
}

export function setExperimentField(name: ExperimentSettingName, value: ExperimentSettingValue): void {
  const { input, plan } = experimentStore.getState();
  if (JSON.stringify(plan.values[name]) === JSON.stringify(value)) return;
  const origins = input.origins && Object.fromEntries(Object.entries(input.origins).filter(([field]) => field !== name));
  startExperiment({ ...input, values: { ...input.values, [name]: value }, origins, trial: null });
}

export function setModelledRaftSystem(system: ModelledRaftSystem | null): void {
  const { system: before = null, ...input } = experimentStore.getState().input;
  if (system !== before) startExperiment({ ...input, trial: null, ...(system && { system }) });
}

/** Marks a field as holding invalid text. Returns a function that removes the mark. */
export function markExperimentFieldInvalid(name: ExperimentSettingName): () => void {
  experimentStore.setState(({ invalid }) => ({ invalid: [...invalid, name] }));
  return () => experimentStore.setState(({ invalid }) => ({ invalid: invalid.filter((other) => other !== name) }));
}

function activate(page: PageController): void {
  const { input, count } = experimentStore.getState();
  browserHistoryWriter.replaceHash(experimentHash(input));
  if (count === 'waiting') resumeTrials();
  if (input.trial !== null) void showTrial(page, input.trial, false);
  else if (count !== 'waiting') showExampleTrial();
}

/** The delay before newly finished trials are drawn. It grows with the number of trials. */
const REDRAW_INTERVAL = { ms: 120, msPerDot: 0.012 };

/** Starts the trials (individual simulations) of the current experiment, or continues them after a stop. */
export function resumeTrials(): void {
  lastUpdateAt = performance.now();
  experimentStore.setState({ count: 'counting' });
  runner.start({
    more(isComplete) {
      if (isComplete) {
        publishTrials('complete');
        showExampleTrial();
      } else timer ??= setTimeout(() => publishTrials('counting'), REDRAW_INTERVAL.ms + REDRAW_INTERVAL.msPerDot * runner.size);
    },
    failed: (failed) => publishTrials({ failed }),
  });
}

function stopRunner(): void {
  runner.stop();
  clearTimeout(timer);
  timer = undefined;
}

export function stopTrials(): void {
  stopRunner();
  publishTrials('stopped');
}

function publishTrials(count: ExperimentState['count']): void {
  clearTimeout(timer);
  timer = undefined;
  const { plan, tookMs } = experimentStore.getState();
  const now = performance.now();
  experimentStore.setState({ ...resultOf(plan, runner.trials), count, tookMs: tookMs + now - lastUpdateAt });
  lastUpdateAt = now;
}

/**
 * Returns the index of the plot column (one combination of settings) that the experiment's result recommends. Null if it
 * recommends none.
 */
export function getRecommendedSettingsIndex({ advice }: ExperimentResult): number | null {
  return 'column' in advice ? advice.column : null;
}

/** Opens a slow trial from the most informative column, unless the user has selected one. This shows the user that each dot is a run. */
function showExampleTrial(): void {
  const { input, answer, columns, plan } = experimentStore.getState();
  if (activePage === null || input.trial !== null) return;
  const { advice } = answer;
  const exampleColumn =
    advice.kind === 'freshRead' ? advice.stalest : advice.kind === 'fewElections' ? plan.usual : getRecommendedSettingsIndex(answer);
  const columnTrials = columns[exampleColumn ?? (advice.kind === 'belowMinimum' ? advice.best : 0)] ?? [];
  const trial = columnTrials[Math.floor(0.96 * columnTrials.length)];
  // A trial that never ended has a run that is too long to open without being asked.
  if (trial !== undefined && trial.ms !== null) void showTrial(activePage, trial, false);
}

/**
 * Selects a trial (one simulated run of an experiment), records it in the URL hash and opens its run. With `autoplay`, a short
 * run also starts playing.
 */
export function selectTrial(page: PageController, { column, number }: TrialId, autoplay: boolean): Promise<void> {
  const input = { ...experimentStore.getState().input, trial: { column, number } };
  experimentStore.setState({ input });
  browserHistoryWriter.replaceHash(experimentHash(input));
  return showTrial(page, input.trial, autoplay);
}

/** Returns from the selected trial's run to the experiment's inputs. The trial stays marked in the plot. */
export function deselectTrial(): void {
  const input = { ...experimentStore.getState().input, trial: null };
  experimentStore.setState({ input });
  browserHistoryWriter.replaceHash(experimentHash(input));
}

/** The wall-clock time that playing a selected trial should take. */
const PLAYBACK_DURATION_MS = 1500;
/** A run with more events than this is opened at its end instead of being played. */
const MAX_AUTOPLAY_EVENTS = 2000;

function showTrial(page: PageController, trialId: TrialId, autoplay: boolean): Promise<void> {
  const { plan } = experimentStore.getState();
  const isWanted = (): boolean => screenStore.getState() === 'numbers' && experimentStore.getState().plan === plan;
  return runAsPendingOperation(page.store, async () => {
    const words = await loadWords('numbers');
    const played = await runLoader.load(plan, trialId).catch((error: unknown) => {
      page.notify('bad', words.notPlayed(describeError(error)));
      return null;
    });
    // Don't replace a run that Back or a new address is opening.
    await navigationStore.getState().historyHandled;
    if (played === null || !isWanted()) return;
    const title = words.runTitle(plan, trialId);
    const story = { ...emptyStory(title, { event: played.endEvents, time: played.endTime }, null), passing: true as const };
    timelineStore.setState({ stretch: timelineRangeOf(played) });
    const isOpen = await previewRun(page, 'experiment', () => openRun(page, { ...toSavedRun(played, title), story }));
    if (!isOpen || !isWanted()) return;
    experimentStore.setState({ played });
    const [from = 0] = played.spans[0] ?? [];
    if (!autoplay || played.endEvents > MAX_AUTOPLAY_EVENTS || played.endTime <= from) return;
    page.setSpeed(Number(((played.endTime - from) / PLAYBACK_DURATION_MS).toPrecision(1)));
    page.seekTime(from);
    page.play();
  });
}

/**
 * Returns the time range for the timeline to show: the measured interval with a small margin on both sides, and at least a few
 * message latencies long.
 */
function timelineRangeOf({ spans, endTime, run }: ReplayableTrial): readonly [number, number] {
  const [from = 0] = spans[0] ?? [];
  const length = Math.max(endTime - from, 4 * run.network.latencyMs[1]);
  return [Math.max(0, endTime - 1.06 * length), endTime + 0.07 * length];
}

function toSavedRun({ run: { version: _version, commands, ...setup }, endTime, endEvents }: ReplayableTrial, title: string): SavedRun {
  const branches = buildSingleBranchFields({ endTime, endEvents, commands });
  return { setup, title, story: null, ...branches, time: endTime, events: endEvents };
}

async function openRun(page: PageController, run: SavedRun): Promise<boolean> {
  const failure = await page.openSavedRun(run);
  if (failure !== null) page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
  return failure === null;
}

/**
 * Leaves the experiments page and opens the selected trial (one of the experiment's simulated runs) as an ordinary run, at its
 * current playback position. The browser's Back button returns to the experiment.
 */
export async function openTrialInSimulator(page: PageController): Promise<void> {
  const run = page.toSavedRun();
  if (run !== null) await openRun(page, { ...run, story: null });
}

/**
 * Tells the store that the experiments page has become visible, and returns a function to call when it is hidden. An experiment's
 * simulations run only while the page is visible.
 */
export function markExperimentPageVisible(page: PageController): () => void {
  // After Back, Forward or a reload, the URL hash may name a different experiment.
  const { hash } = browserHistoryWriter;
  if (!isHashOutdated && isExperimentHash(hash) && hash !== experimentHash(experimentStore.getState().input))
    void startExperimentFromHash(page, hash);
  isHashOutdated = false;
  activePage = page;
  activate(page);
  return () => {
    stopRunner();
    runLoader.end();
    activePage = null;
    if (experimentStore.getState().count === 'counting') publishTrials('waiting');
    experimentStore.setState({ played: null });
    timelineStore.setState({ stretch: null });
  };
}

/** Starts the experiment in a URL hash and returns true. If the hash is invalid, notifies the user and returns false. */
export async function startExperimentFromHash(page: PageController, hash: string): Promise<boolean> {
  try {
    startExperiment(parseExperimentHash(hash));
    return true;
  } catch (error) {
    if (error instanceof LinkError) page.notify('bad', (await loadWords('asked')).share.trouble(error.reason));
    else if (error instanceof ScenarioError) page.notify('bad', (await loadWords('numbers')).noSuchQuestion);
    else throw error;
    return false;
  }
}

function showExperiment(input: ExperimentInput): void {
  startExperiment(input);
  showOverlayPage('numbers');
}

/** Shows the built-in experiment `id`, with the values that the user has entered so far. */
export function openBuiltInExperiment(id: string): void {
  showExperiment(switchExperiment(experimentStore.getState().input, id));
}

/** The page that *Leave* returns to, or null for the run. It is forgotten when the experiment is left in any way. */
let pageBehindExperiment: 'foreign' | null = null;
screenStore.subscribe(() => (pageBehindExperiment = null));

const questionByReport = new WeakMap<LeaderChangeReport, ExperimentInput['question']>();

/** Shows the experiment for a report on imported logs. If that is still the current experiment, it keeps the values that the user typed. */
export async function openExperimentFromLogs(report: LeaderChangeReport): Promise<void> {
  const { ofLogs } = await loadWords('numbers');
  const current = experimentStore.getState().input;
  const input =
    questionByReport.get(report) === current.question ? { ...current, trial: null } : experimentFromLogs(report, ofLogs(report));
  questionByReport.set(report, input.question);
  showExperiment(input);
  pageBehindExperiment = 'foreign';
}

export function leaveExperiment(): void {
  showOverlayPage(pageBehindExperiment);
}

export function openExperimentFromLesson(card: LessonExperimentLink): void {
  showExperiment(createExperimentFromLesson(card));
}

/** Opens the experiment defined in a file, or tells the user what is wrong with the file. */
export async function openExperimentFile(page: PageController, name: string, text: string): Promise<void> {
  try {
    const document = parseExperimentJson(text);
    // A file that holds only a JSON string would be taken for the name of a built-in experiment. Wrap it so that it is rejected.
    showExperiment(createExperimentInput(typeof document === 'string' ? [document] : document));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    page.notify('bad', (await loadWords('numbers')).noQuestion(name, error.message));
  }
}
