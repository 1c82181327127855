// Moves through lessons and tracks the student's progress and answers. Each step opens its own segment of a run. This module
// simulates runs itself, so it is loaded with the course and not with the page.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { challengeLessons, courseLessons, type CourseLesson, findTheBugLessons } from '../../../scenarios/course.ts';
import type { LessonCondition, LessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { translateLesson } from '../../../scenarios/translation.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import type { RuleBehindLessonAnswer, LessonAnswer, TruncatedLogEntry } from '../../../session/lessons/lessonAnswers.ts';
import {
  simulateLessonActions,
  lessonStepToSavedRun,
  simulateLessonSegment,
  type OpenLessonStepOptions,
} from '../../../session/lessons/lessonRun.ts';
import { buildUnmetGoalPlaceholders, type UnmetGoalPlaceholder } from '../../../session/lessons/practice.ts';
import type { TaskSolution } from '../../../session/lessons/taskSolution.ts';
import { createLocalStorageItem, createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { openLeftRun } from '../../../session/page/storage/leftRuns.ts';
import { translateToPageLanguage } from '../language.tsx';
import { useClusterState, usePage } from '../PageProvider.tsx';
import { setLessonAnnotations } from '../highlights.ts';
import { layoutStore } from '../layoutStore.ts';
import { asRecord, filterValidMapEntries, parseJsonOrNull, type ReadonlyStringMap, PersistentMap } from '../persistentStore.ts';
import { lessonWorkKey } from '../runPreview.ts';
import { goToStoryMoment } from '../storyNavigation.ts';
import { uiStore, showPanelBesideStage } from '../uiStore.ts';
import { navigate, revealOpenedRun } from '../navigation.ts';

/** A student's progress in one lesson, saved on this device. */
export interface LessonProgress {
  /** The completed steps, counted from 0. */
  readonly done: readonly number[];
  /** The step that was viewed last. */
  readonly step: number;
  /** True if the summary card at the end of the lesson has ever been reached. */
  readonly finished: boolean;
  /** The fewest actions with which the student reached a goal themselves. Absent if they haven't reached one. */
  readonly actions?: number;
  /** The time of the last update, in ms since 1970. */
  readonly at: number;
}

export type CourseProgress = ReadonlyStringMap<LessonProgress>;

const lessons = new PersistentMap<LessonProgress>(createLocalStorageItem('lessons'), isLessonProgress);

function isCount(value: unknown): boolean {
  return Number.isInteger(value) && Number(value) >= 0;
}

function isCountList(value: unknown): boolean {
  return Array.isArray(value) && value.every(isCount);
}

export function isLessonProgress(value: unknown): value is LessonProgress {
  if (typeof value !== 'object' || value === null) return false;
  const { done, step, finished, at, actions = 0 } = value as Partial<Record<keyof LessonProgress, unknown>>;
  return isCountList(done) && isCount(step) && isCount(actions) && typeof finished === 'boolean' && typeof at === 'number';
}

export function useCourseProgress(): CourseProgress {
  return useStore(lessons.store);
}

export function lessonProgressOf(lesson: string): LessonProgress | null {
  return lessons.store.getState()[lesson] ?? null;
}

/**
 * Updates a lesson's saved progress. `step` is the step being viewed, `done` adds a completed step, and `actions`, the number of
 * actions that the learner needed, is kept only if it beats their best so far.
 */
export function saveLessonProgress(
  lesson: string,
  change: { readonly step?: number; readonly done?: number; readonly finished?: true; readonly actions?: number },
): void {
  lessons.put(lesson, (before = { done: [], step: 0, finished: false, at: 0 }) => {
    const done = change.done === undefined ? before.done : [...new Set([...before.done, change.done])];
    const actions = Math.min(change.actions ?? Infinity, before.actions ?? Infinity);
    const now = { done, step: change.step ?? before.step, finished: change.finished ?? before.finished, at: Date.now() };
    return actions === Infinity ? now : { ...now, actions };
  });
}

/** Deletes the progress and the answers in all lessons. Returns a function that restores them. */
export function clearCourseProgress(): () => void {
  const { tries } = store.getState();
  const restore = lessons.clear();
  store.setState({ tries: {} });
  return () => {
    restore();
    store.setState({ tries });
  };
}

/** A level of help that a student can ask for in a lesson's hands-on step. */
export type LessonHelpLevel = 'hint' | 'show' | 'solve';

/** The student's answers and requests for help in one lesson step. They last until the tab is closed. */
export interface LessonAttempt {
  /** The selected answer, which may not have been checked yet. Null if none is selected. */
  readonly answer: LessonAnswer | null;
  /** True once the question is closed and its outcome is being shown. */
  readonly isRevealed: boolean;
  /** True once the outcome has played far enough for its explanation to appear. */
  readonly isExplained: boolean;
  /** True while the follow-up question about what the student saw is shown. */
  readonly showsFollowUp: boolean;
  /** The options tried for that follow-up question, newest last. */
  readonly followUpTries: readonly number[];
  readonly help: readonly LessonHelpLevel[];
  /** The latest solution of the step's task, or null. */
  readonly solution: TaskSolution | null;
}

const emptyAttempt: LessonAttempt = {
  answer: null,
  isRevealed: false,
  isExplained: false,
  showsFollowUp: false,
  followUpTries: [],
  help: [],
  solution: null,
};

interface AttemptsState {
  /** Attempts by lesson and step. */
  readonly tries: Readonly<Record<string, LessonAttempt>>;
  /** The lesson whose summary card is shown after its last step, or null. */
  readonly card: string | null;
}

const savedAttempts = createSessionStorageItem('lessonAttempts');
const store = createStore<AttemptsState>(() => ({
  tries: filterValidMapEntries(parseJsonOrNull(savedAttempts.read()), isAttempt),
  card: null,
}));
store.subscribe(({ tries }) => savedAttempts.write(JSON.stringify(tries)));

function isAttempt(value: unknown): value is LessonAttempt {
  const { answer, isRevealed, isExplained, showsFollowUp, followUpTries, help, solution } = asRecord(value);
  const { event, commands, actions, goals } = asRecord(solution);
  return (
    (answer === null || isAnswer(answer)) &&
    [isRevealed, isExplained, showsFollowUp].every((flag) => typeof flag === 'boolean') &&
    isCountList(followUpTries) &&
    Array.isArray(help) &&
    (solution === null || (isCount(event) && typeof commands === 'string' && isCount(actions) && isCountList(goals)))
  );
}

function isAnswer(value: unknown): boolean {
  const { by, option, node, numbers } = asRecord(value);
  if (by === 'choice') return isCount(option);
  if (by === 'node') return node === null || typeof node === 'string';
  return (by === 'numbers' || by === 'drawing') && isCountList(numbers);
}

const keyOf = (lesson: string, step: number): string => `${lesson} ${step}`;

export function useLessonAttempt(lesson: string, step: number): LessonAttempt {
  return useStore(store, ({ tries }) => tries[keyOf(lesson, step)] ?? emptyAttempt);
}

export function lessonAttemptOf(lesson: string, step: number): LessonAttempt {
  return store.getState().tries[keyOf(lesson, step)] ?? emptyAttempt;
}

export function updateLessonAttempt(lesson: string, step: number, change: Partial<LessonAttempt>): void {
  store.setState(({ tries }) => ({ tries: { ...tries, [keyOf(lesson, step)]: { ...lessonAttemptOf(lesson, step), ...change } } }));
}

/** Discards the user's attempt at one step of a lesson, or at all of its steps if `step` is null. */
export function clearLessonAttempts(lesson: string, step: number | null): void {
  store.setState(({ tries }) => {
    const isMeant = (key: string): boolean => (step === null ? key.startsWith(`${lesson} `) : key === keyOf(lesson, step));
    return { tries: Object.fromEntries(Object.entries(tries).filter(([key]) => !isMeant(key))) };
  });
}

export function useLessonSummaryShown(lesson: string): boolean {
  return useStore(store, ({ card }) => card === lesson);
}

/** Returns true if the lesson's summary card is shown. */
export function isLessonSummaryShown(lesson: string): boolean {
  return store.getState().card === lesson;
}

function showSummary(lesson: string | null): void {
  store.setState({ card: lesson });
}

/** Everything in the lesson format, translated into the page's language: course lessons, challenges and find-the-bug exercises. */
export const lessonsByKind = {
  lesson: courseLessons.map(inPageLanguage),
  challenge: challengeLessons.map(inPageLanguage),
  bug: findTheBugLessons.map(inPageLanguage),
} as const;
export type LessonKind = keyof typeof lessonsByKind;

function inPageLanguage(lesson: CourseLesson): CourseLesson {
  return translateLesson(lesson, translateToPageLanguage);
}

export function findLesson(id: string): CourseLesson | null {
  return lessonsByKind[lessonKindOf(id)].find((lesson) => lesson.id === id) ?? null;
}

export function lessonKindOf(id: string): LessonKind {
  const kinds = Object.keys(lessonsByKind) as LessonKind[];
  return kinds.find((kind) => lessonsByKind[kind].some((lesson) => lesson.id === id)) ?? 'lesson';
}

/** Returns the next lesson of the same kind, or null after the last. */
export function lessonAfter(id: string): CourseLesson | null {
  const lessons: readonly CourseLesson[] = lessonsByKind[lessonKindOf(id)];
  return lessons[lessons.findIndex((lesson) => lesson.id === id) + 1] ?? null;
}

/**
 * Opens a lesson at step `at`. By default it resumes where the student left off, or restarts if the lesson is finished. Returns
 * false if there is no such lesson.
 */
export async function openLesson(page: PageController, id: string, at?: number): Promise<boolean> {
  const lesson = findLesson(id);
  if (lesson === null) return false;
  const left = lessonProgressOf(id);
  if (left?.finished === true && at === undefined) clearLessonAttempts(id, null);
  const step = at ?? (left === null || left.finished ? 0 : left.step);
  const isResumed = at === undefined && left?.finished === false && (await reopenWork(page, lesson, step));
  if (!isResumed) await startLessonStep(page, lesson, Math.min(step, lesson.steps.length - 1));
  revealOpenedRun();
  return true;
}

/** Reopens a hands-on step with the actions that the student took before leaving it. Returns false if there are none. */
async function reopenWork(page: PageController, { id, steps }: CourseLesson, at: number): Promise<boolean> {
  const step = steps[at];
  if (step === undefined || !isHandsOn(step) || !(await openLeftRun(page, lessonWorkKey(id, at)))) return false;
  showStep(step);
  // Steps with the same commands share a saved run.
  return page.first.store.getState().story?.lesson?.step === at;
}

function isHandsOn(step: LessonStep | undefined): boolean {
  return step?.kind === 'do' || step?.kind === 'play';
}

function showStep({ panel }: LessonStep): void {
  showSummary(null);
  // Avoid needless calls: this opens the side panel, which should show only in steps that need it.
  if ((uiStore.getState().panel ?? 'logs') !== panel || layoutStore.getState().rightFolded) showPanelBesideStage(panel);
}

/** Opens a lesson or, if the student is at work in one of its steps, returns to that run. */
export function navigateToLesson(page: PageController, id: string): Promise<boolean> {
  return navigate(page, async () => {
    const current = page.first.store.getState().story?.lesson;
    const step = current?.id === id && !isLessonSummaryShown(id) ? findLesson(id)?.steps[current.step] : undefined;
    if (lessonProgressOf(id) === null || !isHandsOn(step)) return openLesson(page, id);
    revealOpenedRun();
    return true;
  });
}

/** Opens a step of a lesson, in the state in which the student left it. */
export async function goToLessonStep(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  const attempt = store.getState().tries[keyOf(lesson.id, at)];
  // Discarding an attempt also discards its actions, and a solution that was shown isn't the student's work.
  const mayHaveWork = isHandsOn(lesson.steps[at]) && attempt !== undefined && !attempt.help.includes('solve');
  // The last step's run stays open behind the summary.
  if (mayHaveWork && isLessonSummaryShown(lesson.id)) showSummary(null);
  else if (mayHaveWork && (await reopenWork(page, lesson, at))) saveLessonProgress(lesson.id, { step: at });
  else await startLessonStep(page, lesson, at);
}

/** Opens a step with the lesson's own run. The student's answers are kept, but not their actions. */
export async function startLessonStep(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  const step = lesson.steps[at];
  if (step === undefined) return;
  showStep(step);
  saveLessonProgress(lesson.id, { step: at });
  updateLessonAttempt(lesson.id, at, { showsFollowUp: false });
  const { isRevealed, isExplained } = lessonAttemptOf(lesson.id, at);
  if (step.kind === 'reveal' || (step.kind === 'predict' && isRevealed)) {
    const ended = isExplained || prefersReducedMotion();
    await open(page, { lesson, at, shown: 'outcome', ended, segment: simulateLessonSegment(step.run, step.at, step.until) });
    if (!ended) page.play();
    return;
  }
  const until = step.kind === 'show' ? step.until : step.at;
  await open(page, {
    lesson,
    at,
    shown: step.kind === 'predict' ? 'asks' : 'plain',
    segment: simulateLessonSegment(step.run, step.at, until),
  });
  if (step.kind === 'show') playSegment(page);
}

/** Goes to the lesson's next step, or to the lesson's summary card after the last. If `done`, records the current step as completed. */
export async function goToNextLessonStep(page: PageController, lesson: CourseLesson, at: number, done: boolean): Promise<void> {
  if (done) saveLessonProgress(lesson.id, { done: at });
  if (at + 1 < lesson.steps.length) return goToLessonStep(page, lesson, at + 1);
  page.pause();
  saveLessonProgress(lesson.id, { finished: true });
  showSummary(lesson.id);
}

/**
 * Closes a lesson question that asks the learner to predict what happens, and plays the run to show the answer. If the next
 * lesson step is of the kind `reveal`, the run is played in that step.
 */
export async function revealPredictionOutcome(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  const reveals = lesson.steps[at + 1]?.kind === 'reveal';
  updateLessonAttempt(lesson.id, at, { isRevealed: true, isExplained: false });
  if (reveals) {
    updateLessonAttempt(lesson.id, at + 1, { isExplained: false });
    return goToNextLessonStep(page, lesson, at, true);
  }
  saveLessonProgress(lesson.id, { done: at });
  await goToLessonStep(page, lesson, at);
}

/** Replays the part of the run that the lesson's current step shows. */
export function replayLessonStep(page: PageController): void {
  const { story } = page.first.store.getState();
  if (story?.lesson === undefined) return;
  goToStoryMoment(page, { time: 0, ...story.lesson.begins });
  playSegment(page);
}

/** Plays the solution of a lesson's hands-on step. */
export async function playStepSolution(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  const step = lesson.steps[at];
  if (step?.kind !== 'do') return;
  updateLessonAttempt(lesson.id, at, { help: [...lessonAttemptOf(lesson.id, at).help, 'solve'] });
  await open(page, { lesson, at, shown: 'plain', segment: simulateLessonActions(step.run, step.at, step.solve) });
  playSegment(page);
}

/** Restarts a step and discards the student's attempt at it. */
export async function resetLessonStep(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  clearLessonAttempts(lesson.id, at);
  await startLessonStep(page, lesson, at);
}

/** Plays the rest of a question's outcome if its run opens paused, as after a reload or the browser's Back. */
export function useResumeOutcomePlayback(lesson: string, at: number): void {
  const page = usePage();
  useEffect(() => {
    const resumeOnceOpen = (): void => {
      const { playing, pending } = page.store.getState();
      if (!playing && pending > 0) return;
      unsubscribe();
      if (!playing && phaseNow(page.first.store.getState()) === 'plays') playSegment(page);
    };
    const unsubscribe = page.store.subscribe(resumeOnceOpen);
    resumeOnceOpen();
    return unsubscribe;
  }, [page, lesson, at]);
}

function playSegment(page: PageController): void {
  if (prefersReducedMotion()) page.seekEnd();
  else page.play();
}

/** Returns true if the user prefers reduced motion, in which case steps jump to their end instead of playing. */
function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** Opens a step's segment of the run, at its start or, if `ended`, at its end. Playback stops at the segment's end. */
async function open(page: PageController, step: OpenLessonStepOptions): Promise<void> {
  // Clear the selection first, or the inspector would appear between the two steps and take the focus.
  page.first.select(null);
  const failure = await page.openSavedRun(lessonStepToSavedRun(step));
  const { lesson, at } = step;
  if (failure !== null) throw new Error(`lesson ${lesson.id}, step ${at + 1}: ${JSON.stringify(failure)}`);
}

/**
 * The phase of a lesson's question: waiting for an answer (`asks`), playing the run to show what really happens (`plays`), or
 * showing the explanation (`told`).
 */
export type LessonQuestionPhase = 'asks' | 'plays' | 'told';

/**
 * Returns whether a lesson's question is waiting for an answer, playing the run that answers it, or showing the explanation. Once
 * the explanation is reached, records that in the learner's progress for the step.
 */
export function useLessonQuestionPhase(lesson: string, at: number): LessonQuestionPhase {
  const { isExplained } = useLessonAttempt(lesson, at);
  const phase = useClusterState(phaseNow);
  useEffect(() => {
    if (phase === 'told' && !isExplained) updateLessonAttempt(lesson, at, { isExplained: true });
  }, [phase, isExplained, lesson, at]);
  return phase;
}

function phaseNow({ story }: ClusterState): LessonQuestionPhase {
  if (story?.lesson?.outcome !== true) return 'asks';
  return story.lesson.told === true ? 'told' : 'plays';
}

/**
 * While a lesson reveals an answer, marks in the page's panels where the Raft `rules` fired and which log entries were removed.
 * The marks last as long as the component is mounted.
 */
export function useAnswerRevealAnnotations(rules: readonly RuleBehindLessonAnswer[], gone: readonly TruncatedLogEntry[]): void {
  useEffect(() => {
    setLessonAnnotations({ ghosts: [], rules, gone });
    return () => setLessonAnnotations(null);
  }, [rules, gone]);
}

/**
 * Draws, in the page's panels, previews of the cluster states that a lesson's unmet `goals` ask for, until `done` is true or the
 * component unmounts.
 */
export function useUnmetGoalOverlays(goals: readonly LessonCondition[], done: boolean): void {
  // Select a JSON string, so that frames with the same previews don't cause a re-render.
  const ghosts = useClusterState((state) =>
    done ? '[]' : JSON.stringify(buildUnmetGoalPlaceholders(goals, buildLessonConditionContext(state))),
  );
  useEffect(() => setLessonAnnotations({ ghosts: JSON.parse(ghosts) as UnmetGoalPlaceholder[], rules: [], gone: [] }), [ghosts]);
  useEffect(() => () => setLessonAnnotations(null), []);
}
