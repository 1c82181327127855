/**
 * Runs the grader's tests whenever the editor's source changes, holds their results, and shows the run of a failing test in the
 * cluster diagram.
 *
 * Tests start once the new source has loaded without errors, and a later change cancels them. Outside an exercise, the long tests
 * run only while the Tests column is open. When the results arrive, the diagram switches to the selected or first failing
 * test, or to a demonstration cluster if none fails. It doesn't switch if the user has opened another run or acted in this one.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { isSameJson } from '../../../base/sameJson.ts';
import { markOfBlame } from '../../../fuzzer/fuzzTypes.ts';
import { usesBuiltInPeers } from '../../../grader/course/courseSteps.ts';
import { extractLearnerDeclarations } from '../../../grader/course/stepSources.ts';
import { type CoursePart, longRunningTests } from '../../../grader/testList.ts';
import type { CodeGradeResult, GradeRequest, TestVerdict } from '../../../grader/testVerdict.ts';
import { plainText } from '../../../i18n/text.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { EditorTestResult } from '../../../session/homework/codeGrade.ts';
import {
  type CodeAnswer,
  type CodeTask,
  readCodeAnswerLink,
  readCodeTaskLink,
  summarizeTestVerdicts,
} from '../../../session/homework/codeHomework.ts';
import { detectShareLinkKind } from '../../../session/links/link.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { isCodeTrusted } from '../../../session/page/code/consent.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import { editorStore, setEditorMarks, registerFailedTestPlayback } from './editorStore.ts';
import { regressionTestStore } from './regressionTests.ts';
import { type ResultWithGradedCode, useIsResultStale } from './staleness.ts';
import { editorSyncStore } from './editorSync.ts';
import { loadWords } from '../language.tsx';
import { isOverlayPageShown, screenStore } from '../mode.ts';
import {
  attachPreviewStory,
  createDemoClusterRun,
  isCodePreviewShown,
  isCodePreviewUnmodified,
  playCodePreviewRun,
  showCodePreviewRun,
  type CodePreviewRun,
} from './previewRuns.ts';
import { waitForChosenRun } from './chosenRun.ts';
import { findCourseExercise, saveExercisePassed } from './exercises.ts';

/** The node that runs the student's code while the others run the built-in Raft. */
export const STUDENT_CODE_NODE_ID = 'S2';

export interface CodeHomework {
  readonly task: CodeTask;
  /** The submitted answer, or null while the student is still writing it. */
  readonly answer: CodeAnswer | null;
}

let lastRead: { readonly place: string; readonly homework: CodeHomework } | null = null;

/**
 * Returns the homework encoded in an exercise id, or null if the id isn't a homework link. The link must have been validated when
 * it was opened.
 */
export function codeHomeworkOf(place: string | undefined): CodeHomework | null {
  const kind = detectShareLinkKind(`#${place}`);
  if (place === undefined || (kind !== 'w' && kind !== 'c')) return null;
  if (lastRead?.place !== place) {
    const answer = kind === 'c' ? readCodeAnswerLink(`#${place}`) : null;
    lastRead = { place, homework: { task: answer?.task ?? readCodeTaskLink(`#${place}`), answer } };
  }
  return lastRead.homework;
}

/**
 * Returns the part of the Write Raft course whose tests apply to an exercise. Outside an exercise, that is the last part, which
 * includes all tests.
 */
export function coursePartOfExercise(place: string | undefined): CoursePart {
  const at = findCourseExercise(place);
  return (at?.is === 'step' ? at.step.part : codeHomeworkOf(place)?.task.stage) ?? 'holdOut';
}

/**
 * Returns which of the editor's columns lists an exercise's tests. The fuzzer runs alongside every one except `course`, where
 * the learner's Raft isn't complete yet.
 */
export function testsColumnOfExercise(place: string | undefined): 'tests' | 'homework' | 'course' | 'holdOut' {
  if (place === undefined) return 'tests';
  return codeHomeworkOf(place) !== null ? 'homework' : coursePartOfExercise(place) === 'holdOut' ? 'holdOut' : 'course';
}

export const testKeyOf = ({ test, name }: Pick<TestVerdict, 'test' | 'name'>): string => (name === undefined ? test : `${test} ${name}`);

interface TestResultsState extends ResultWithGradedCode {
  /** The name of the document that was tested. */
  readonly of: string | null;
  /** The verdicts for `text`, by `testKeyOf`. */
  readonly verdicts: ReadonlyMap<string, TestVerdict>;
  /** The overall result, or null while tests are running. */
  readonly result: EditorTestResult | null;
  /** The grader's full report. Null while tests are running, or if they didn't finish. */
  readonly summary: CodeGradeResult | null;
  /** The key of the test that the user has selected. */
  readonly chosen: string | null;
}

const initialState: TestResultsState = { of: null, text: null, verdicts: new Map(), result: null, summary: null, chosen: null };
const verdictStore = createStore<TestResultsState>(() => initialState);

/**
 * Returns the latest test results. If the source has changed since, `isStale` is set and the overall result is null; the
 * individual verdicts remain, and must be displayed greyed out.
 */
export function useEditorTestResults(): TestResultsState & { readonly isStale: boolean } {
  const state = useStore(verdictStore);
  const isStale = useIsResultStale(state);
  return isStale ? { ...state, result: null, summary: null, isStale } : { ...state, isStale };
}

/**
 * Returns the grader test whose details the editor shows: the selected one while its status is `failed` or `waiting`, or else the
 * first failed test, or else the first waiting one.
 */
export function displayedTestOf({ verdicts, chosen }: Pick<TestResultsState, 'verdicts' | 'chosen'>): TestVerdict | null {
  const picked = verdicts.get(chosen ?? '');
  if (picked !== undefined && (picked.status === 'failed' || picked.status === 'waiting')) return picked;
  const all = [...verdicts.values()];
  return all.find(({ status }) => status === 'failed') ?? all.find(({ status }) => status === 'waiting') ?? null;
}

/**
 * Builds a demonstration run of five nodes with `text` as their code. In the first parts of the course only one node runs it,
 * unless `all` is true.
 */
export async function buildDemoRun(text: string, all = false): Promise<CodePreviewRun> {
  const { open } = editorStore.getState();
  const place = findCourseExercise(open?.place);
  const step = place?.is === 'step' ? place.step : null;
  const isOne = step !== null && usesBuiltInPeers(step.part) && !all;
  const { cluster } = await loadWords('write');
  const code = { text, ...(isOne && { nodes: [STUDENT_CODE_NODE_ID] }) };
  return createDemoClusterRun(
    isOne ? cluster.one(STUDENT_CODE_NODE_ID) : cluster.all,
    code,
    step?.leads === true ? STUDENT_CODE_NODE_ID : 'S1',
    coursePartOfExercise(open?.place) === 'snapshots',
  );
}

async function runOfTest(verdict: TestVerdict | null): Promise<CodePreviewRun | null> {
  if (verdict === null || verdict.finding === null) return null;
  const { run, event } = verdict.finding;
  const words = await loadWords('ownTests');
  return { title: words.titleOf(verdict), run, event, failure: plainText(words.headline(verdict)) };
}

/** Verdicts arrive one at a time, and are batched for this long before the column re-renders. */
const RENDER_BATCH_MS = 60;

class LiveTestRunner {
  readonly #page: PageController;
  #job = new AbortController();
  /** The latest grading request, as JSON. The next field is the source for which the stage was last updated. */
  #lastRequest = '';
  #stagedSource = '';
  /** The latest result that includes the long tests. It also holds for the same code in another document. */
  #complete: { readonly request: GradeRequest; readonly result: CodeGradeResult } | null = null;

  constructor(page: PageController) {
    this.#page = page;
    const update = (): void => this.#update();
    editorSyncStore.subscribe(update);
    regressionTestStore.subscribe(update);
    screenStore.subscribe(update);
    editorStore.subscribe(
      (now, before) =>
        (now.open !== before.open || now.column !== before.column || now.lastValidSource !== before.lastValidSource) && update(),
    );
    page.first.store.subscribe((now, before) => {
      if (now.setup !== before.setup) update();
      if (now.title !== before.title || now.frame.eventCount !== before.frame.eventCount) this.#markFailingLine();
    });
    editorStore.subscribe((now, before) => now.text !== before.text && this.#markFailingLine());
    update();
  }

  /** Selects a test in the column and shows its run on the stage. */
  async selectTest(key: string): Promise<void> {
    verdictStore.setState({ chosen: key });
    const run = await runOfTest(displayedTestOf(verdictStore.getState()));
    if (run !== null) await this.#show(() => showCodePreviewRun(this.#page, run));
  }

  async play(verdict = displayedTestOf(verdictStore.getState())): Promise<void> {
    const run = await runOfTest(verdict);
    if (run !== null) await this.#show(() => playCodePreviewRun(this.#page, run));
  }

  /** Replaces the test's run on the stage with a demonstration cluster. */
  async showDemoRun(all: boolean): Promise<void> {
    const { lastValidSource, open } = editorStore.getState();
    const run = await buildDemoRun(lastValidSource ?? open?.start ?? '', all);
    await this.#show(async () => (await showCodePreviewRun(this.#page, run)) && !isOverlayPageShown() && this.#page.play());
  }

  #show(show: () => Promise<unknown>): Promise<void> {
    // Mark the tested source as run. Otherwise, if the user has edited it since, the editor would treat the run as someone else's code.
    editorStore.getState().open?.kept.markAsRun(verdictStore.getState().text ?? '');
    return runAsPendingOperation(this.#page.store, show).then(() => this.#markFailingLine());
  }

  #request(): GradeRequest | null {
    const { open, column } = editorStore.getState();
    const { checked } = editorSyncStore.getState();
    const { code } = this.#page.first.store.getState().setup.cluster;
    if (open === null || code === undefined || code.rule !== undefined || checked?.runs !== true || !isCodeTrusted(checked.text))
      return null;
    const stage = coursePartOfExercise(open.place);
    const isOne = findCourseExercise(open.place) !== null && usesBuiltInPeers(stage);
    return {
      code: { text: checked.text, ...(isOne && { nodes: [STUDENT_CODE_NODE_ID] }) },
      ...(stage !== 'holdOut' && { stages: [stage] }),
      kept: regressionTestStore.getState()[open.name] ?? [],
      // The long tests take seconds of CPU time, so run them only when their results are visible.
      quick: open.place === undefined && column !== 'tests',
    };
  }

  #update(): void {
    const name = editorStore.getState().open?.name ?? null;
    if (verdictStore.getState().of !== name) {
      this.#job.abort();
      this.#lastRequest = '';
      this.#stagedSource = editorStore.getState().text;
      verdictStore.setState({ ...initialState, of: name });
      registerFailedTestPlayback(null);
      this.#markFailingLine();
    }
    const request = this.#request();
    const asked = JSON.stringify(request);
    const alreadyRanAll = request?.quick === true && this.#lastRequest === JSON.stringify({ ...request, quick: false });
    if (request !== null && asked !== this.#lastRequest && !alreadyRanAll) {
      this.#lastRequest = asked;
      void runAsPendingOperation(this.#page.store, () => this.#grade(request));
    } else void this.#updateStage();
  }

  async #grade(request: GradeRequest): Promise<void> {
    this.#job.abort();
    this.#job = new AbortController();
    const { signal } = this.#job;
    const { text } = request.code;
    const known = verdictStore.getState();
    const verdicts = new Map(text === known.text ? known.verdicts : []);
    // The same source may be graded again with more tests: the long ones, or a new regression test.
    verdictStore.setState({ result: null, summary: null });
    let timer: ReturnType<typeof setTimeout> | null = null;
    const draw = (): void => {
      timer = null;
      if (!signal.aborted) verdictStore.setState({ text, verdicts: new Map(verdicts), result: null });
    };
    const onProgress = (verdict: TestVerdict): void => {
      verdicts.set(testKeyOf(verdict), verdict);
      // The short tests finish almost at once, so keep the previous verdicts on screen until a long test reports.
      if (longRunningTests.includes(verdict.test)) timer ??= setTimeout(draw, RENDER_BATCH_MS);
    };
    const earlier = isSameJson(this.#complete?.request, { ...request, quick: false }) ? this.#complete?.result : undefined;
    const end = await (earlier
      ? Promise.resolve({ is: 'done', result: earlier } as const)
      : startJob('judge', request, { signal, onProgress }));
    if (timer !== null) clearTimeout(timer);
    const { open } = editorStore.getState();
    if (end.is === 'cancelled' || signal.aborted || open === null) return;
    const summary = end.is === 'done' ? end.result : null;
    if (summary !== null && request.quick !== true) this.#complete = { request, result: summary };
    const all = summary?.verdicts ?? [];
    const unfinished: EditorTestResult = end.is === 'failed' ? { kind: 'gradingFailed', error: end.error } : { kind: 'stuck' };
    const result = end.is === 'done' ? summarizeTestVerdicts(coursePartOfExercise(open.place), text, all) : unfinished;
    verdictStore.setState({ text, verdicts: new Map(all.map((verdict) => [testKeyOf(verdict), verdict])), result, summary });
    registerFailedTestPlayback(result.kind === 'notYet' ? () => void this.play() : null);
    const place = findCourseExercise(open.place);
    if (result.kind === 'passed' && place?.is === 'step')
      saveExercisePassed(place.id, text, extractLearnerDeclarations(place.step, open.start, text));
    await this.#updateStage();
    this.#markFailingLine();
  }

  /**
   * After the source has changed, shows the failing test's run, or a demonstration cluster if no test fails. Does nothing if the
   * user has chosen a run.
   */
  async #updateStage(): Promise<void> {
    const state = verdictStore.getState();
    // Wait until the editor has rerun the current run with the new source.
    const { lastValidSource } = editorStore.getState();
    if (state.result === null || lastValidSource === null || lastValidSource === this.#stagedSource || lastValidSource !== state.text)
      return;
    this.#stagedSource = lastValidSource;
    const run = await runOfTest(displayedTestOf(state));
    const { cluster } = await loadWords('write');
    await waitForChosenRun(this.#page);
    if (verdictStore.getState().of !== state.of || this.#stagedSource !== lastValidSource) return;
    // Opening a run would close the overlay page, so try again once the user has closed it.
    if (isOverlayPageShown()) this.#stagedSource = '';
    if (isOverlayPageShown() || !isCodePreviewUnmodified(this.#page)) return;
    const isAtWork = [cluster.all, cluster.one(STUDENT_CODE_NODE_ID)].includes(this.#page.toSavedRun()?.title ?? '');
    if (run !== null && !isCodePreviewShown(this.#page, run)) await this.#show(() => showCodePreviewRun(this.#page, run));
    else if (run !== null) attachPreviewStory(this.#page, run);
    else if (!isAtWork) await this.showDemoRun(false);
  }

  /** Marks the blamed line while the stage is at the event where the displayed test failed. */
  #markFailingLine(): void {
    const state = verdictStore.getState();
    const finding = displayedTestOf(state)?.finding;
    const { frame, story } = this.#page.first.store.getState();
    const isThere = story?.passing === true && story.end.event === finding?.event && frame.eventCount === finding.event;
    const { text, open } = editorStore.getState();
    const isStart = open?.place !== undefined && text === open.start;
    const mark = isThere && state.text === text && !isStart ? markOfBlame(finding.blame) : null;
    if (isSameJson(mark, editorStore.getState().marks.get('tests')?.lines[0] ?? null)) return;
    setEditorMarks('tests', mark && { lines: [mark], suspectLine: mark.line });
  }
}

const runners = new WeakMap<PageController, LiveTestRunner>();

/** Returns the page's test runner. The first call starts it, and from then on the editor's source is graded whenever it changes. */
export function getTestRunner(page: PageController): LiveTestRunner {
  const runner = runners.get(page) ?? new LiveTestRunner(page);
  runners.set(page, runner);
  return runner;
}
