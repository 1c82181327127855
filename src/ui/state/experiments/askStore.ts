/**
 * The store of the experiments page. Holds the current experiment, collects its trials as the workers finish them, and opens the
 * run of the selected trial.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { summarizeTrials, type ExperimentResult } from '../../../experiments/askAnswer.ts';
import type { ExperimentTrial, ExperimentPlan, ReplayableTrial } from '../../../experiments/askDots.ts';
import { parseExperimentJson } from '../../../experiments/askQuestion.ts';
import type { ExperimentSettingName, SettingValue } from '../../../experiments/askSettings.ts';
import type { ModelledSystem } from '../../../experiments/systems.ts';
import type { LeaderReport } from '../../../importers/why/leaderReport.ts';
import type { CardExperimentLink } from '../../../scenarios/lesson/lessonDocument.ts';
import { experimentFromLogs } from '../../../session/experiments/askOfLogs.ts';
import { ScenarioError } from '../../../scenarios/decode/reader.ts';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { Page } from '../../../session/contract/page.ts';
import { emptyStory } from '../../../session/facts/story/untold.ts';
import { LinkError } from '../../../session/links/linkContents.ts';
import {
  experimentHash,
  type ExperimentInput,
  createExperimentInput,
  experimentFromLessonCard,
  DEFAULT_EXPERIMENT_ID,
  isExperimentHash,
  planForPage,
  parseExperimentHash,
} from '../../../session/experiments/asking.ts';
import type { TrialId } from '../../../session/experiments/dotCalls.ts';
import { ExperimentRunner, TrialRunLoader } from '../../../session/experiments/dotCount.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { addressBar } from '../address/runHistory.ts';
import { loadWords } from '../language.tsx';
import { timelineStore } from '../timelineStore.ts';
import { showOverRun, uiStore } from '../uiStore.ts';

export interface AskState {
  readonly asking: ExperimentInput;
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

function fresh(asking: ExperimentInput): Omit<AskState, 'invalid'> {
  const plan = planForPage(asking);
  return { asking, plan, ...resultOf(plan, []), count: 'waiting', tookMs: 0, played: null };
}

function resultOf(plan: ExperimentPlan, dots: readonly ExperimentTrial[]): Pick<AskState, 'columns' | 'answer'> {
  const columns = plan.columns.map((): ExperimentTrial[] => []);
  for (const dot of dots) columns[dot.column]?.push(dot);
  for (const own of columns) own.sort((a, b) => (a.ms ?? Number.MAX_VALUE) - (b.ms ?? Number.MAX_VALUE) || a.number - b.number);
  return { columns, answer: summarizeTrials(plan, dots) };
}

export const askStore = createStore<AskState>(() => ({ ...fresh(createExperimentInput(DEFAULT_EXPERIMENT_ID)), invalid: [] }));

export function useAsk<T>(selector: (state: AskState) => T): T {
  return useStore(askStore, selector);
}

let counter = new ExperimentRunner(askStore.getState().plan);
const player = new TrialRunLoader();
/** The page, while it shows the experiment. Null otherwise. */
let shownOn: Page | null = null;
/** The `performance.now()` up to which `tookMs` has been counted. The timer below publishes the next finished trials. */
let since = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The number of trial runs that are being opened. */
let opening = 0;
/** True if an experiment was started while its page was hidden, so the URL hash doesn't name it yet. */
let isNewer = false;

/**
 * Replaces the current experiment and discards its trials. The new trials start at once if the experiments page is visible,
 * otherwise when it opens.
 */
export function ask(asking: ExperimentInput): void {
  halt();
  player.end();
  askStore.setState(fresh(asking));
  counter = new ExperimentRunner(askStore.getState().plan);
  if (shownOn === null) isNewer = true;
  else begin(shownOn);
}

export function setField(name: ExperimentSettingName, value: SettingValue): void {
  const { asking, plan } = askStore.getState();
  if (JSON.stringify(plan.values[name]) === JSON.stringify(value)) return;
  const origins = asking.origins && Object.fromEntries(Object.entries(asking.origins).filter(([field]) => field !== name));
  ask({ ...asking, values: { ...asking.values, [name]: value }, origins, trial: null });
}

export function setSystem(system: ModelledSystem | null): void {
  const { system: before = null, ...asking } = askStore.getState().asking;
  if (system !== before) ask({ ...asking, trial: null, ...(system && { system }) });
}

/** Marks a field as holding invalid text. Returns a function that removes the mark. */
export function markInvalid(name: ExperimentSettingName): () => void {
  askStore.setState(({ invalid }) => ({ invalid: [...invalid, name] }));
  return () => askStore.setState(({ invalid }) => ({ invalid: invalid.filter((other) => other !== name) }));
}

function begin(page: Page): void {
  const { asking, count } = askStore.getState();
  addressBar.rename(experimentHash(asking));
  if (count === 'waiting') countOn();
  if (asking.trial !== null) void showDot(page, asking.trial, false);
  else if (count !== 'waiting') showExample();
}

/** The delay before newly finished trials are drawn. It grows with the number of trials. */
const SHOWN_EVERY = { ms: 120, msPerDot: 0.012 };

/** Starts the trials of the current experiment, or continues them after a stop. */
export function countOn(): void {
  since = performance.now();
  askStore.setState({ count: 'counting' });
  counter.start({
    more(isComplete) {
      if (isComplete) {
        showDots('complete');
        showExample();
      } else timer ??= setTimeout(() => showDots('counting'), SHOWN_EVERY.ms + SHOWN_EVERY.msPerDot * counter.size);
    },
    failed: (failed) => showDots({ failed }),
  });
}

function halt(): void {
  counter.stop();
  clearTimeout(timer);
  timer = undefined;
}

export function stopCounting(): void {
  halt();
  showDots('stopped');
}

function showDots(count: AskState['count']): void {
  clearTimeout(timer);
  timer = undefined;
  const { plan, tookMs } = askStore.getState();
  const now = performance.now();
  askStore.setState({ ...resultOf(plan, counter.trials), count, tookMs: tookMs + now - since });
  since = now;
}

/** Returns the index of the column that the advice recommends. Null if it recommends none. */
export function advisedColumn({ advice }: ExperimentResult): number | null {
  return 'column' in advice ? advice.column : null;
}

/** Opens a slow trial from the most informative column, unless the user has selected one. This shows the user that each dot is a run. */
function showExample(): void {
  const { asking, answer, columns, plan } = askStore.getState();
  if (shownOn === null || asking.trial !== null) return;
  const { advice } = answer;
  const telling = advice.kind === 'freshRead' ? advice.stalest : advice.kind === 'fewElections' ? plan.usual : advisedColumn(answer);
  const own = columns[telling ?? (advice.kind === 'belowMinimum' ? advice.best : 0)] ?? [];
  const dot = own[Math.floor(0.96 * own.length)];
  // A trial that never ended has a run that is too long to open without being asked.
  if (dot !== undefined && dot.ms !== null) void showDot(shownOn, dot, false);
}

/** Selects a trial, records it in the URL hash and opens its run. With `autoplay`, a short run also starts playing. */
export function chooseDot(page: Page, { column, number }: TrialId, plays: boolean): Promise<void> {
  const asking = { ...askStore.getState().asking, dot: { column, number } };
  askStore.setState({ asking });
  addressBar.rename(experimentHash(asking));
  return showDot(page, asking.dot, plays);
}

/** The wall-clock time that playing a selected trial should take. */
const PLAYED_MS = 1500;
/** A run with more events than this is opened at its end instead of being played. */
const PLAYED_EVENTS = 2000;

function showDot(page: Page, place: TrialId, plays: boolean): Promise<void> {
  const { plan } = askStore.getState();
  const isWanted = (): boolean => shownOn !== null && askStore.getState().plan === plan;
  return whileBusy(page.store, async () => {
    const words = await loadWords('numbers');
    const played = await player.load(plan, place).catch((error: unknown) => {
      page.notify('bad', words.notPlayed(error instanceof Error ? error.message : String(error)));
      return null;
    });
    if (played === null || !isWanted()) return;
    const title = words.runTitle(plan, place);
    const story = { ...emptyStory(title, { event: played.endEvents, time: played.endTime }, null), passing: true as const };
    uiStore.setState({ inSight: true });
    timelineStore.setState({ stretch: stretchOf(played) });
    opening += 1;
    const isOpen = await open(page, { ...keptOf(played, title), story });
    opening -= 1;
    if (!isOpen || !isWanted()) return;
    askStore.setState({ played });
    const [from = 0] = played.spans[0] ?? [];
    if (!plays || played.endEvents > PLAYED_EVENTS || played.endTime <= from) return;
    page.setSpeed(Number(((played.endTime - from) / PLAYED_MS).toPrecision(1)));
    page.seekTime(from);
    page.play();
  });
}

/**
 * Returns the time range for the timeline to show: the measured interval with a small margin on both sides, and at least a few
 * message latencies long.
 */
function stretchOf({ spans, endTime, run }: ReplayableTrial): readonly [number, number] {
  const [from = 0] = spans[0] ?? [];
  const length = Math.max(endTime - from, 4 * run.network.latencyMs[1]);
  return [Math.max(0, endTime - 1.06 * length), endTime + 0.07 * length];
}

function keptOf({ run: { version: _version, commands, ...setup }, endTime, endEvents }: ReplayableTrial, title: string): SavedRun {
  const branch = { id: 0, partedAt: 0, partedAfter: 0, begunBy: null, endTime, endEvents, commands };
  return { setup, title, story: null, branches: [branch], branch: 0, time: endTime, events: endEvents };
}

async function open(page: Page, run: SavedRun): Promise<boolean> {
  const failure = await page.openSavedRun(run);
  if (failure !== null && opening <= 1) page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
  return failure === null;
}

/**
 * Leaves the experiments page and opens the selected trial's run as an ordinary run, at its current moment. The browser's Back
 * button returns to the experiment.
 */
export async function openOnStage(page: Page): Promise<void> {
  const run = page.toSavedRun();
  if (run !== null) await open(page, { ...run, story: null });
}

/**
 * Tells the store that the experiments page has become visible, and returns a function to call when it is hidden. Trials run only
 * while the page is visible.
 */
export function attend(page: Page): () => void {
  // After Back, Forward or a reload, the URL hash may name a different experiment.
  const { hash } = addressBar;
  if (!isNewer && isExperimentHash(hash) && hash !== experimentHash(askStore.getState().asking)) void askAt(page, hash);
  isNewer = false;
  shownOn = page;
  begin(page);
  // If any other run is opened, leave the experiments page so that the user sees that run.
  const stop = page.first.store.subscribe((now, before) => {
    if (now.setup === before.setup || opening > 0) return;
    uiStore.setState({ inSight: false });
    showOverRun(null);
  });
  return () => {
    stop();
    halt();
    player.end();
    shownOn = null;
    if (askStore.getState().count === 'counting') showDots('waiting');
    askStore.setState({ played: null });
    timelineStore.setState({ stretch: null });
    uiStore.setState({ inSight: false });
  };
}

/** Starts the experiment in a URL hash and returns true. If the hash is invalid, notifies the user and returns false. */
async function askAt(page: Page, hash: string): Promise<boolean> {
  try {
    ask(parseExperimentHash(hash));
    return true;
  } catch (error) {
    if (error instanceof LinkError) page.notify('bad', (await loadWords('asked')).share.trouble(error.reason));
    else if (error instanceof ScenarioError) page.notify('bad', (await loadWords('numbers')).noSuchQuestion);
    else throw error;
    return false;
  }
}

/**
 * Opens the experiments page with the experiment in a URL hash. Returns true if the hash is valid and the page already has a run
 * underneath.
 */
export async function openAskAddress(page: Page, hash: string): Promise<boolean> {
  if (!(await askAt(page, hash))) return false;
  showOverRun('numbers');
  return page.toSavedRun() !== null;
}

function showQuestion(asking: ExperimentInput): void {
  ask(asking);
  showOverRun('numbers');
}

export async function askAboutLogs(report: LeaderReport): Promise<void> {
  showQuestion(experimentFromLogs(report, (await loadWords('numbers')).ofLogs(report)));
}

export function askFromLesson(card: CardExperimentLink): void {
  showQuestion(experimentFromLessonCard(card));
}

/** Opens the experiment defined in a file, or tells the user what is wrong with the file. */
export async function openQuestionFile(page: Page, name: string, text: string): Promise<void> {
  try {
    const document = parseExperimentJson(text);
    // A file that holds only a JSON string would be taken for the name of a built-in experiment. Wrap it so that it is rejected.
    showQuestion(createExperimentInput(typeof document === 'string' ? [document] : document));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    page.notify('bad', (await loadWords('numbers')).noQuestion(name, error.message));
  }
}
