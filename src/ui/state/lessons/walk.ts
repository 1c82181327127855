/** Going through a lesson: each step opens its part of a run. Comes with the course, since it makes runs itself. */
import type { Page } from '../../../session/contract/page.ts';
import { keptStep, type OpenedStep } from '../../../session/lessons/keptStep.ts';
import { acted, lessonSegment } from '../../../session/lessons/lessonRun.ts';
import { challenges } from '../../../scenarios/challenges.ts';
import { course, type CourseLesson } from '../../../scenarios/course.ts';
import { findTheBug } from '../../../scenarios/findTheBug.ts';
import { roomStore } from '../roomStore.ts';
import { translatedLesson } from '../../../scenarios/translation.ts';
import { pageTranslation } from '../language.ts';
import { goToMoment } from '../storyWalk.ts';
import { showTab, uiStore } from '../uiStore.ts';
import { keepProgress, progressOf } from './courseProgress.ts';
import { attemptOf, changeAttempt, forgetAttempts, showCard } from './lessonAttempts.ts';

/** What is a lesson in its form: the course, challenges, bugs to find. All in the page's language. */
export const lessonsOfKind = {
  lesson: course.map(inPageLanguage),
  challenge: challenges.map(inPageLanguage),
  bug: findTheBug.map(inPageLanguage),
} as const;
export type LessonKind = keyof typeof lessonsOfKind;

function inPageLanguage(lesson: CourseLesson): CourseLesson {
  return translatedLesson(lesson, pageTranslation);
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
    await open(page, { lesson, at, shown: 'outcome', ended, segment: lessonSegment(step.run, step.at, step.until) });
    if (!ended) page.play();
    return;
  }
  const until = step.kind === 'show' ? step.until : step.at;
  await open(page, { lesson, at, shown: step.kind === 'predict' ? 'asks' : 'plain', segment: lessonSegment(step.run, step.at, until) });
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
  await open(page, { lesson, at, shown: 'plain', segment: acted(step.run, step.at, step.solve) });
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
async function open(page: Page, step: OpenedStep): Promise<void> {
  // Or the answer about what was chosen would come between the two steps, and take the focus.
  page.first.select(null);
  const failure = await page.openKept(keptStep(step));
  const { lesson, at } = step;
  if (failure !== null) throw new Error(`lesson ${lesson.id}, step ${at + 1}: ${JSON.stringify(failure)}`);
}
