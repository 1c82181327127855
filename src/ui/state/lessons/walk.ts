// Going through a lesson: each step opens its part of a run. Comes with the course, since it makes runs itself.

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

// Which lessons were done on this device, and where others were left.

export interface LessonProgress {
  /** Steps that were done, from 0. */
  readonly done: readonly number[];
  /** The one that was looked at last. */
  readonly step: number;
  /** Its card was reached, now or earlier. */
  readonly finished: boolean;
  /** The fewest actions with which a goal was reached by hand; absent: none was. */
  readonly actions?: number;
  /** When, in ms since 1970. */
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

/** Remembers that this step is looked at; `done`: and that this one is done. */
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

// What somebody has answered and tried in the lessons of this visit.

/** How much help was asked for. */
export type Help = 'hint' | 'show' | 'solve';

export interface LessonAttempt {
  /** Chosen, and perhaps not held against the run yet; null: nothing. */
  readonly answer: LessonAnswer | null;
  /** The question is over: what came is on show. */
  readonly found: boolean;
  /** The picture has got to what there is to say of it. */
  readonly told: boolean;
  /** The page that asks what was seen is on show. */
  readonly looks: boolean;
  /** Of what was seen, the answers that were tried, newest last. */
  readonly saw: readonly number[];
  readonly help: readonly Help[];
}

const nothing: LessonAttempt = { answer: null, found: false, told: false, looks: false, saw: [], help: [] };

interface AttemptsState {
  /** By lesson and step. */
  readonly tries: Readonly<Record<string, LessonAttempt>>;
  /** The lesson whose last step is done, and whose card is on show. */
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

/** The step, or the whole lesson (null), as if nobody had been there. */
export function forgetAttempts(lesson: string, step: number | null): void {
  store.setState(({ tries }) => {
    const isMeant = (key: string): boolean => (step === null ? key.startsWith(`${lesson} `) : key === keyOf(lesson, step));
    return { tries: Object.fromEntries(Object.entries(tries).filter(([key]) => !isMeant(key))) };
  });
}

export function useCard(lesson: string): boolean {
  return useStore(store, ({ card }) => card === lesson);
}

/** The card of this lesson is on show. */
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

/** What is a lesson in its form: the course, challenges, bugs to find. All in the page's language. */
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

/** The next of its kind; null: it is the last. */
export function lessonAfter(id: string): CourseLesson | null {
  const lessons: readonly CourseLesson[] = lessonsOfKind[kindOf(id)];
  return lessons[lessons.findIndex((lesson) => lesson.id === id) + 1] ?? null;
}

/** Opens a lesson where it was left, or from its beginning when it is done. Gives whether there is one of that name. */
export async function openLesson(page: Page, id: string, at?: number): Promise<boolean> {
  const lesson = lessonOf(id);
  if (lesson === null) return false;
  const left = progressOf(id);
  if (left?.finished === true && at === undefined) forgetAttempts(id, null);
  const step = at ?? (left === null || left.finished ? 0 : left.step);
  await goToStep(page, lesson, Math.min(step, lesson.steps.length - 1));
  return true;
}

/** Shows a step as it was left. */
export async function goToStep(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  const step = lesson.steps[at];
  if (step === undefined) return;
  showCard(null);
  keepProgress(lesson.id, { step: at });
  // The calm page opens the side only in steps that need it.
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

/** The next step, or the card after the last. `done`: this one is. */
export async function nextStep(page: Page, lesson: CourseLesson, at: number, done: boolean): Promise<void> {
  if (done) keepProgress(lesson.id, { done: at });
  if (at + 1 < lesson.steps.length) return goToStep(page, lesson, at + 1);
  page.pause();
  keepProgress(lesson.id, { finished: true });
  showCard(lesson.id);
}

/** Ends the question, and shows what comes: here, or in the reveal that follows. */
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

/** Plays the step's stretch again. */
export function playAgain(page: Page): void {
  const { story } = page.first.store.getState();
  if (story?.lesson === undefined) return;
  goToMoment(page, { time: 0, ...story.lesson.begins });
  watch(page);
}

/** Does what is asked for, for all to see. */
export async function solve(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  const step = lesson.steps[at];
  if (step?.kind !== 'do') return;
  changeAttempt(lesson.id, at, { help: [...attemptOf(lesson.id, at).help, 'solve'] });
  await open(page, { lesson, at, shown: 'plain', segment: simulateLessonActions(step.run, step.at, step.solve) });
  watch(page);
}

/** The step from its beginning, as if nobody had been there. */
export async function resetStep(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  forgetAttempts(lesson.id, at);
  await goToStep(page, lesson, at);
}

function watch(page: Page): void {
  if (isStill()) page.seekEnd();
  else page.play();
}

/** Who wants less motion is at the end at once. */
function isStill(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** Shows a stretch, from its beginning unless it is `ended`; what follows it is known as far as it goes, and playing stops there. */
async function open(page: Page, step: OpenStepOptions): Promise<void> {
  // Or the answer about what was chosen would come between the two steps, and take the focus.
  page.first.select(null);
  const failure = await page.openSavedRun(lessonStepToSavedRun(step));
  const { lesson, at } = step;
  if (failure !== null) throw new Error(`lesson ${lesson.id}, step ${at + 1}: ${JSON.stringify(failure)}`);
}

// How far a lesson's question has come.

/** It asks; what came of it plays; or the picture has got to what there is to say of it. */
export type Phase = 'asks' | 'plays' | 'told';

/** Of the step on show. */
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

// Brings into the panels what a lesson speaks of, as long as it does.

/** Where these rules decided, and what has gone from the logs. */
export function useRevealed(rules: readonly RevealedRule[], gone: readonly RemovedEntry[]): void {
  useEffect(() => {
    showLessonMarks({ ghosts: [], rules, gone });
    return () => showLessonMarks(null);
  }, [rules, gone]);
}

/** What these goals want and isn't so yet; nothing once all is `done`. */
export function useGhosts(goals: readonly LessonCondition[], done: boolean): void {
  // Compared as text: most frames say the same.
  const ghosts = useClusterState((state) => (done ? '[]' : JSON.stringify(goalPreviews(goals, conditionContextOf(state)))));
  useEffect(() => showLessonMarks({ ghosts: JSON.parse(ghosts) as GoalPreview[], rules: [], gone: [] }), [ghosts]);
  useEffect(() => () => showLessonMarks(null), []);
}
