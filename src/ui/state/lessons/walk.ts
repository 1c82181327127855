// Moves through lessons and tracks the student's progress and answers. Each step opens its own segment of a run. This module
// simulates runs itself, so it is loaded with the course and not with the page.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { challenges, courseLessons, type CourseLesson, findTheBugLessons } from '../../../scenarios/course.ts';
import type { LessonCondition } from '../../../scenarios/lesson/lessonDocument.ts';
import { translateLesson } from '../../../scenarios/translation.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import { conditionContextOf } from '../../../session/lessons/holds.ts';
import type { RevealedRule, LessonAnswer, RemovedEntry } from '../../../session/lessons/lessonAnswers.ts';
import {
  simulateLessonActions,
  lessonStepToSavedRun,
  simulateLessonSegment,
  type OpenStepOptions,
} from '../../../session/lessons/lessonRun.ts';
import { goalPreviews, type GoalPreview } from '../../../session/lessons/practice.ts';
import { deviceStorage } from '../../../session/page/storage/deviceStorage.ts';
import { pageTranslation } from '../language.tsx';
import { useClusterState } from '../PageProvider.tsx';
import { showLessonMarks } from '../pointing.ts';
import { roomStore } from '../roomStore.ts';
import { type Entries, SharedEntries } from '../shared.ts';
import { goToMoment } from '../storyWalk.ts';
import { showTab, uiStore } from '../uiStore.ts';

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

export type CourseProgress = Entries<LessonProgress>;

const lessons = new SharedEntries<LessonProgress>(deviceStorage('lessons'), isProgress);

export function isProgress(value: unknown): value is LessonProgress {
  if (typeof value !== 'object' || value === null) return false;
  const { done, step, finished, at, actions = 0 } = value as Partial<Record<keyof LessonProgress, unknown>>;
  const isCount = (each: unknown): boolean => Number.isInteger(each) && Number(each) >= 0;
  return (
    Array.isArray(done) &&
    done.every(isCount) &&
    isCount(step) &&
    isCount(actions) &&
    typeof finished === 'boolean' &&
    typeof at === 'number'
  );
}

export function useProgress(): CourseProgress {
  return useStore(lessons.store);
}

export function progressOf(lesson: string): LessonProgress | null {
  return lessons.store.getState()[lesson] ?? null;
}

/**
 * Updates a lesson's saved progress. `step` is the step being viewed, `done` adds a completed step, and `actions` is kept only if
 * it beats the record.
 */
export function keepProgress(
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

export function clearProgress(): void {
  lessons.clear();
}

/** A level of help that a student can ask for in a task step. */
export type Help = 'hint' | 'show' | 'solve';

/** The student's answers and requests for help in one lesson step. They last until the page is reloaded. */
export interface LessonAttempt {
  /** The selected answer, which may not have been checked yet. Null if none is selected. */
  readonly answer: LessonAnswer | null;
  /** True once the question is closed and its outcome is being shown. */
  readonly found: boolean;
  /** True once the outcome has played far enough for its explanation to appear. */
  readonly told: boolean;
  /** True while the follow-up question about what the student saw is shown. */
  readonly looks: boolean;
  /** The options tried for that follow-up question, newest last. */
  readonly saw: readonly number[];
  readonly help: readonly Help[];
}

const nothing: LessonAttempt = { answer: null, found: false, told: false, looks: false, saw: [], help: [] };

interface AttemptsState {
  /** Attempts by lesson and step. */
  readonly tries: Readonly<Record<string, LessonAttempt>>;
  /** The lesson whose summary card is shown after its last step, or null. */
  readonly card: string | null;
  readonly folded: boolean;
}

const store = createStore<AttemptsState>(() => ({ tries: {}, card: null, folded: false }));

const keyOf = (lesson: string, step: number): string => `${lesson} ${step}`;

export function useAttempt(lesson: string, step: number): LessonAttempt {
  return useStore(store, ({ tries }) => tries[keyOf(lesson, step)] ?? nothing);
}

export function attemptOf(lesson: string, step: number): LessonAttempt {
  return store.getState().tries[keyOf(lesson, step)] ?? nothing;
}

export function changeAttempt(lesson: string, step: number, change: Partial<LessonAttempt>): void {
  store.setState(({ tries }) => ({ tries: { ...tries, [keyOf(lesson, step)]: { ...attemptOf(lesson, step), ...change } } }));
}

/** Discards the attempt at one step, or at all steps of the lesson if `step` is null. */
export function forgetAttempts(lesson: string, step: number | null): void {
  store.setState(({ tries }) => {
    const isMeant = (key: string): boolean => (step === null ? key.startsWith(`${lesson} `) : key === keyOf(lesson, step));
    return { tries: Object.fromEntries(Object.entries(tries).filter(([key]) => !isMeant(key))) };
  });
}

export function useCard(lesson: string): boolean {
  return useStore(store, ({ card }) => card === lesson);
}

/** Returns true if the lesson's summary card is shown. */
export function isCardShown(lesson: string): boolean {
  return store.getState().card === lesson;
}

function showCard(lesson: string | null): void {
  store.setState({ card: lesson });
}

export function useFolded(): boolean {
  return useStore(store, ({ folded }) => folded);
}

export function foldLesson(folded: boolean): void {
  store.setState({ folded });
}

/** Everything in the lesson format, translated into the page's language: course lessons, challenges and find-the-bug exercises. */
export const lessonsOfKind = {
  lesson: courseLessons.map(inPageLanguage),
  challenge: challenges.map(inPageLanguage),
  bug: findTheBugLessons.map(inPageLanguage),
} as const;
export type LessonKind = keyof typeof lessonsOfKind;

function inPageLanguage(lesson: CourseLesson): CourseLesson {
  return translateLesson(lesson, pageTranslation);
}

export function lessonOf(id: string): CourseLesson | null {
  return lessonsOfKind[kindOf(id)].find((lesson) => lesson.id === id) ?? null;
}

export function kindOf(id: string): LessonKind {
  const kinds = Object.keys(lessonsOfKind) as LessonKind[];
  return kinds.find((kind) => lessonsOfKind[kind].some((lesson) => lesson.id === id)) ?? 'lesson';
}

/** Returns the next lesson of the same kind, or null after the last. */
export function lessonAfter(id: string): CourseLesson | null {
  const lessons: readonly CourseLesson[] = lessonsOfKind[kindOf(id)];
  return lessons[lessons.findIndex((lesson) => lesson.id === id) + 1] ?? null;
}

/**
 * Opens a lesson at step `at`. By default it resumes where the student left off, or restarts if the lesson is finished. Returns
 * false if there is no such lesson.
 */
export async function openLesson(page: Page, id: string, at?: number): Promise<boolean> {
  const lesson = lessonOf(id);
  if (lesson === null) return false;
  const left = progressOf(id);
  if (left?.finished === true && at === undefined) forgetAttempts(id, null);
  const step = at ?? (left === null || left.finished ? 0 : left.step);
  await goToStep(page, lesson, Math.min(step, lesson.steps.length - 1));
  return true;
}

/** Opens a step, in the state in which the student left it. */
export async function goToStep(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  const step = lesson.steps[at];
  if (step === undefined) return;
  showCard(null);
  keepProgress(lesson.id, { step: at });
  // Avoid needless calls: `showTab` opens the side panel, which the calm page should show only in steps that need it.
  if ((uiStore.getState().tabs.right ?? 'logs') !== step.panel || roomStore.getState().rightFolded) showTab('right', step.panel);
  changeAttempt(lesson.id, at, { looks: false });
  const { found, told } = attemptOf(lesson.id, at);
  if (step.kind === 'reveal' || (step.kind === 'predict' && found)) {
    const ended = told || isStill();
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
  if (step.kind === 'show') watch(page);
}

/** Goes to the next step, or to the summary card after the last. If `done`, records the current step as completed. */
export async function nextStep(page: Page, lesson: CourseLesson, at: number, done: boolean): Promise<void> {
  if (done) keepProgress(lesson.id, { done: at });
  if (at + 1 < lesson.steps.length) return goToStep(page, lesson, at + 1);
  page.pause();
  keepProgress(lesson.id, { finished: true });
  showCard(lesson.id);
}

/** Closes a prediction question and plays its outcome, in the following reveal step if there is one. */
export async function findOut(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  const reveals = lesson.steps[at + 1]?.kind === 'reveal';
  changeAttempt(lesson.id, at, { found: true, told: false });
  if (reveals) {
    changeAttempt(lesson.id, at + 1, { told: false });
    return nextStep(page, lesson, at, true);
  }
  keepProgress(lesson.id, { done: at });
  await goToStep(page, lesson, at);
}

/** Replays the current step's segment of the run. */
export function playAgain(page: Page): void {
  const { story } = page.first.store.getState();
  if (story?.lesson === undefined) return;
  goToMoment(page, { time: 0, ...story.lesson.begins });
  watch(page);
}

/** Plays the solution of a task step. */
export async function solve(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  const step = lesson.steps[at];
  if (step?.kind !== 'do') return;
  changeAttempt(lesson.id, at, { help: [...attemptOf(lesson.id, at).help, 'solve'] });
  await open(page, { lesson, at, shown: 'plain', segment: simulateLessonActions(step.run, step.at, step.solve) });
  watch(page);
}

/** Restarts a step and discards the student's attempt at it. */
export async function resetStep(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  forgetAttempts(lesson.id, at);
  await goToStep(page, lesson, at);
}

function watch(page: Page): void {
  if (isStill()) page.seekEnd();
  else page.play();
}

/** Returns true if the user prefers reduced motion, in which case steps jump to their end instead of playing. */
function isStill(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** Opens a step's segment of the run, at its start or, if `ended`, at its end. Playback stops at the segment's end. */
async function open(page: Page, step: OpenStepOptions): Promise<void> {
  // Clear the selection first, or the inspector would appear between the two steps and take the focus.
  page.first.select(null);
  const failure = await page.openSavedRun(lessonStepToSavedRun(step));
  const { lesson, at } = step;
  if (failure !== null) throw new Error(`lesson ${lesson.id}, step ${at + 1}: ${JSON.stringify(failure)}`);
}

/** The phase of a lesson's question: waiting for an answer (`asks`), playing the outcome (`plays`), or showing the explanation (`told`). */
export type Phase = 'asks' | 'plays' | 'told';

/** Returns the phase of the current step, and records in its attempt when the explanation has been reached. */
export function usePhase(lesson: string, at: number): Phase {
  const { told } = useAttempt(lesson, at);
  const phase = useClusterState(phaseNow);
  useEffect(() => {
    if (phase === 'told' && !told) changeAttempt(lesson, at, { told: true });
  }, [phase, told, lesson, at]);
  return phase;
}

function phaseNow({ story }: ClusterState): Phase {
  if (story?.lesson?.outcome !== true) return 'asks';
  return story.lesson.told === true ? 'told' : 'plays';
}

/** Marks in the panels where `rules` fired and which entries were removed, for as long as the component is mounted. */
export function useRevealed(rules: readonly RevealedRule[], gone: readonly RemovedEntry[]): void {
  useEffect(() => {
    showLessonMarks({ ghosts: [], rules, gone });
    return () => showLessonMarks(null);
  }, [rules, gone]);
}

/** Draws previews of the unmet `goals` in the panels, until `done` is true or the component unmounts. */
export function useGhosts(goals: readonly LessonCondition[], done: boolean): void {
  // Select a JSON string, so that frames with the same previews don't cause a re-render.
  const ghosts = useClusterState((state) => (done ? '[]' : JSON.stringify(goalPreviews(goals, conditionContextOf(state)))));
  useEffect(() => showLessonMarks({ ghosts: JSON.parse(ghosts) as GoalPreview[], rules: [], gone: [] }), [ghosts]);
  useEffect(() => () => showLessonMarks(null), []);
}
