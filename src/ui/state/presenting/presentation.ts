// Controls presentation mode. It maps key and clicker presses to actions, and advances through a lesson, a story (a narrated run)
// or any other run one press at a time.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type CourseLesson, type LecturePlan, lecturePlans } from '../../../scenarios/course.ts';
import type { LessonStep, PredictionLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { isPlayingPredictionResult, hasStoryToShow } from '../../../session/facts/story/storyMoments.ts';
import { findTaskSolution } from '../../../session/lessons/taskSolution.ts';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { initialHistoryEntry } from '../address/historyEntry.ts';
import { loadWords } from '../language.tsx';
import {
  lessonAttemptOf,
  updateLessonAttempt,
  revealPredictionOutcome,
  clearLessonAttempts,
  goToLessonStep,
  isLessonSummaryShown,
  lessonAfter,
  findLesson,
  goToNextLessonStep,
  openLesson,
  replayLessonStep,
  resetLessonStep,
  playStepSolution,
} from '../lessons/lessonNavigation.ts';
import { setPresenting } from '../mode.ts';
import { stepBack, stepForward } from '../stepping.ts';
import { goToNextChapter, goToPreviousChapter } from '../storyNavigation.ts';
import { pollOptionsOf, setPollHandCount, pollKeyOf, startNewPoll } from './classPolls.ts';
import { navigate } from '../navigation.ts';

/**
 * An action that a key triggers in presentation mode. The keys are those that clickers send, letters and digits for counting
 * hands, and a few other letters.
 */
export type PresenterAction =
  | { readonly is: 'next' | 'previous' | 'again' | 'blank' | 'spotlight' | 'panel' | 'notes' | 'fullScreen' | 'vote' | 'leave' }
  /** Starts typing the hand count for the option with this index, counted from 0. */
  | { readonly is: 'answer'; readonly answer: number }
  /** Appends a digit to that count. `rub` deletes the last digit, and `counted` finishes the entry. */
  | { readonly is: 'digit'; readonly digit: number }
  | { readonly is: 'rub' | 'counted' };

const actionsByKey = new Map(
  Object.entries({
    PageDown: 'next',
    ArrowRight: 'next',
    ArrowDown: 'next',
    ' ': 'next',
    Enter: 'next',
    PageUp: 'previous',
    ArrowLeft: 'previous',
    ArrowUp: 'previous',
    Backspace: 'previous',
    // A clicker's blank-screen button sends one of these two keys.
    b: 'blank',
    '.': 'blank',
    r: 'again',
    s: 'spotlight',
    l: 'panel',
    n: 'notes',
    v: 'vote',
    f: 'fullScreen',
    // A clicker's start button sends F5, which would otherwise reload the page in front of the class.
    F5: 'fullScreen',
    Escape: 'leave',
  } as const),
);

/** Returns the letter of the answer with this index, counted from 0. */
export function answerLetter(index: number): string {
  return String.fromCodePoint(0x41 + index);
}

/**
 * Maps a key to its action in presentation mode. An answer is chosen by its letter or its number. B and F are also shortcuts, so
 * while they name an answer, the shortcut takes a second press.
 * @param key the value of `KeyboardEvent.key`
 * @param answers the number of options whose hands can be counted; 0 if no poll is open
 * @param counting the option that has been chosen, if any, so that digits are its count
 * @returns null if the key has no meaning here
 */
export function presenterActionForKey(key: string, answers: number, counting: PresentationState['counting']): PresenterAction | null {
  if (/^\d$/.test(key)) {
    const digit = Number(key);
    if (counting !== null) return { is: 'digit', digit };
    return digit >= 1 && digit <= answers ? { is: 'answer', answer: digit - 1 } : null;
  }
  const answer = Array.from({ length: answers }, (_, i) => answerLetter(i)).indexOf(key.toUpperCase());
  const isSecondPress = counting?.answer === answer && counting.typed === '' && counting.byClick !== true;
  if (answer !== -1 && !isSecondPress) return { is: 'answer', answer };
  if (counting !== null && key === 'Backspace') return { is: 'rub' };
  if (counting !== null && key === 'Enter') return { is: 'counted' };
  const act = actionsByKey.get(key.length === 1 ? key.toLowerCase() : key);
  return act === undefined ? null : { is: act };
}

interface PresentationState {
  /** When the presentation began, in ms since 1970. Earlier polls belong to another class. */
  readonly began: number;
  /** The key of the question whose introduction is over, so that the question itself is shown. */
  readonly asked: string | null;
  /** The option whose hand count is being typed, and the digits typed so far. */
  readonly counting: { readonly answer: number; readonly typed: string; readonly byClick?: boolean } | null;
  readonly blank: boolean;
  readonly spotlight: boolean;
  /** True if the teacher has opened the logs in a step that doesn't need them, or has closed the panel that it needs. */
  readonly isPanelToggled: boolean;
  /** The lecture plan that sets the order of lessons. Null to follow the course's order. */
  readonly plan: LecturePlan | null;
}

/** The state that is saved so that a presentation survives a reload. */
interface SavedPresentation {
  readonly began: number;
  readonly asked?: string | null;
  /** The lecture plan's length, which identifies it. */
  readonly minutes: number | null;
  readonly interruption: Interruption | null;
}

/** The lesson, if any, in which the latest presentation was left, with the time and the lecture plan's length. */
interface Interruption {
  readonly lesson: string | null;
  readonly at: number;
  readonly minutes: number | null;
}

const storage = createSessionStorageItem('talk');
const saved = loadPresentation();
let resumed = initialHistoryEntry?.shows === 'room' ? saved : null;
let interruption = saved?.interruption ?? null;

export const presentationStore = createStore<PresentationState>(() => {
  const plan = findPlan(resumed?.minutes);
  const asked = saved?.asked ?? null;
  return { began: saved?.began ?? 0, asked, counting: null, blank: false, spotlight: false, isPanelToggled: false, plan };
});
presentationStore.subscribe(({ began, asked, plan }) =>
  storage.write(JSON.stringify({ began, asked, minutes: plan?.minutes ?? null, interruption } satisfies SavedPresentation)),
);

function findPlan(length: number | null | undefined): LecturePlan | null {
  return lecturePlans.find(({ minutes }) => minutes === length) ?? null;
}

function loadPresentation(): SavedPresentation | null {
  try {
    const stored = JSON.parse(storage.read() ?? '') as SavedPresentation;
    return Number.isFinite(stored.began) ? stored : null;
  } catch {
    return null;
  }
}

export function usePresentationState<T>(selector: (state: PresentationState) => T): T {
  return useStore(presentationStore, selector);
}

interface ShownStep {
  readonly lesson: CourseLesson;
  readonly at: number;
  readonly step: LessonStep;
}

/** Returns the current lesson step, or null if the run doesn't belong to a lesson. */
function currentLessonStep(page: PageController): ShownStep | null {
  const mark = page.first.store.getState().story?.lesson;
  const lesson = mark === undefined ? null : findLesson(mark.id);
  const step = lesson?.steps[mark?.step ?? 0];
  return mark === undefined || lesson === null || step === undefined ? null : { lesson, at: mark.step, step };
}

/**
 * Returns true if a presented lesson step that asks for a prediction should show its question: the step has no introduction, or
 * the teacher has moved past the introduction.
 */
export function isQuestionShown(lesson: string, at: number, { words }: PredictionLessonStep, asked: string | null): boolean {
  return words === '' || asked === pollKeyOf(lesson, at);
}

/** How long after leaving a lesson the teacher is taken to be in front of the same class. */
const MAX_INTERRUPTION_MS = 30 * 60_000;

/**
 * Initialises presentation mode, in which a teacher shows a lesson to a class. It discards earlier answers to the current lesson,
 * so that the class gets to answer its questions. After a reload or a short interruption, it continues the same lesson or lecture.
 */
export function beginPresentation(page: PageController): void {
  const shown = currentLessonStep(page);
  const asks = page.first.store.getState().story?.lesson?.asks === true;
  if (resumed !== null) {
    resumed = null;
    // The reload may have come before the answer's run had opened.
    if (shown !== null && asks) updateLessonAttempt(shown.lesson.id, shown.at, { isRevealed: false });
    return;
  }
  const left = interruption !== null && Date.now() - interruption.at < MAX_INTERRUPTION_MS ? interruption : null;
  const isSameLesson = left !== null && left.lesson === shown?.lesson.id;
  const plan = findPlan(left?.minutes);
  interruption = null;
  if (isSameLesson || plan !== null) presentationStore.setState({ plan, counting: null, blank: false });
  else presentationStore.setState({ began: Date.now(), asked: null, counting: null, blank: false });
  if (isSameLesson || shown === null || isLessonSummaryShown(shown.lesson.id)) return;
  clearLessonAttempts(shown.lesson.id, null);
  if (shown.step.kind === 'predict' && !asks) void goToLessonStep(page, shown.lesson, shown.at);
}

/** Starts presenting a lecture plan from its first lesson. */
export async function navigateToLecture(page: PageController, plan: LecturePlan): Promise<void> {
  await navigate(page, async (isCurrent) => {
    await openLecture(page, plan);
    if (isCurrent()) setPresenting(true);
  });
}

async function openLecture(page: PageController, plan: LecturePlan): Promise<void> {
  interruption = null;
  resumed = null;
  await beginLesson(page, plan.parts[0]?.lesson ?? '');
  presentationStore.setState({ plan });
}

export function endPresentation(page: PageController): void {
  const lesson = currentLessonStep(page)?.lesson.id ?? null;
  interruption = { lesson, at: Date.now(), minutes: presentationStore.getState().plan?.minutes ?? null };
  presentationStore.setState({ plan: null });
  setPresenting(false);
}

/** Returns the lesson after `id`, in the lecture plan if it is part of one and in the course otherwise. Null after the last. */
export function nextLessonInLecture(id: string, plan: LecturePlan | null): CourseLesson | null {
  const at = plan?.parts.findIndex(({ lesson }) => lesson === id) ?? -1;
  return plan === null || at === -1 ? lessonAfter(id) : findLesson(plan.parts[at + 1]?.lesson ?? '');
}

async function beginLesson(page: PageController, id: string): Promise<void> {
  clearLessonAttempts(id, null);
  await openLesson(page, id, 0);
}

let queue: Promise<void> = Promise.resolve();

/** Queues `act`, so that each press starts only after the previous one has finished. */
function enqueue(act: () => Promise<void> | void): void {
  queue = queue.then(act).catch((error: unknown) => {
    // Report it like any other uncaught error.
    reportError(error);
  });
}

/**
 * Performs the action for a key, and returns whether the key has one. `openNotes` is called synchronously, because browsers allow
 * opening a window only during a key press. It is null for a key from the notes window, which can't switch full screen either.
 */
export function handlePresenterKey(page: PageController, key: string, openNotes: (() => void) | null): boolean {
  const shown = currentLessonStep(page);
  const asked = shown?.step.kind === 'predict' && isPollOpen(shown) ? shown.step : null;
  const { counting, blank } = presentationStore.getState();
  // B always ends a blank screen, even if it is also an answer's letter.
  const answers = asked === null || (blank && key.toLowerCase() === 'b') ? 0 : pollOptionsOf(asked).length;
  const act = presenterActionForKey(key, answers, counting);
  if (act === null || (act.is === 'fullScreen' && openNotes === null)) return false;
  if (act.is === 'notes') openNotes?.();
  else if (shown !== null && asked !== null && handlePollAction(act, pollKeyOf(shown.lesson.id, shown.at), pollOptionsOf(asked).length))
    return true;
  else performPresenterAction(page, act.is);
  return true;
}

function isPollOpen({ lesson, at, step }: ShownStep): boolean {
  return (
    step.kind === 'predict' &&
    !lessonAttemptOf(lesson.id, at).isRevealed &&
    isQuestionShown(lesson.id, at, step, presentationStore.getState().asked)
  );
}

/** Handles the actions that count hands. Returns false for all others. */
function handlePollAction(act: PresenterAction, question: string, of: number): boolean {
  const { counting, began } = presentationStore.getState();
  const type = (answer: number, typed: string): void => {
    presentationStore.setState({ counting: { answer, typed } });
    setPollHandCount(question, { answer, of, began }, Number(typed));
  };
  if (act.is === 'answer') presentationStore.setState({ counting: { answer: act.answer, typed: '' } });
  else if (act.is === 'digit' && counting !== null) type(counting.answer, `${counting.typed}${act.digit}`.slice(-3));
  else if (act.is === 'rub' && counting !== null) type(counting.answer, counting.typed.slice(0, -1));
  else if (act.is === 'counted') presentationStore.setState({ counting: null });
  else if (act.is === 'vote') {
    presentationStore.setState({ counting: null });
    startNewPoll(question, began);
  } else return false;
  return true;
}

/** Performs a presenter's action that doesn't depend on a class poll, such as next, previous or blanking the screen. */
export function performPresenterAction(page: PageController, act: PresenterAction['is']): void {
  const { blank } = presentationStore.getState();
  if (act === 'blank') presentationStore.setState({ blank: !blank });
  else if (act === 'spotlight') presentationStore.setState(({ spotlight }) => ({ spotlight: !spotlight }));
  else if (act === 'panel') presentationStore.setState(({ isPanelToggled }) => ({ isPanelToggled: !isPanelToggled }));
  else if (act === 'leave') endPresentation(page);
  else if (act === 'fullScreen') toggleFullScreen();
  else if (act === 'again') enqueue(() => again(page));
  else if (act === 'next' || act === 'previous') {
    presentationStore.setState({ counting: null, blank: false });
    // If the screen was blank, the first press only restores it.
    if (!blank) enqueue(() => (act === 'next' ? next(page) : previous(page)));
  }
}

function toggleFullScreen(): void {
  // The browser may refuse; its own full-screen key still works.
  const asked = document.fullscreenElement === null ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  asked.catch(() => undefined);
}

/** Handlers for Next and Previous, for content that is neither a lesson nor a story. */
type ClickerHandlers = Readonly<Record<'next' | 'previous', () => Promise<void> | void>>;
let clicker: ClickerHandlers | null = null;

/** Routes a presentation's Next and Previous actions to the handlers in `moves`. Returns a function that restores the default behaviour. */
export function overrideSlideNavigation(moves: ClickerHandlers): () => void {
  clicker = moves;
  return () => {
    if (clicker === moves) clicker = null;
  };
}

function next(page: PageController): Promise<void> | void {
  if (clicker !== null) return clicker.next();
  const shown = currentLessonStep(page);
  if (shown !== null) return nextInLesson(page, shown);
  if (hasStoryToShow(page.first.store.getState())) goToNextChapter(page);
  else stepForward(page);
}

function previous(page: PageController): Promise<void> | void {
  if (clicker !== null) return clicker.previous();
  const shown = currentLessonStep(page);
  if (shown !== null) return previousInLesson(page, shown);
  if (hasStoryToShow(page.first.store.getState())) goToPreviousChapter(page);
  else stepBack(page);
}

/** Replays the most recent lesson step or story chapter. */
function again(page: PageController): void {
  const state = page.first.store.getState();
  if (currentLessonStep(page) !== null) {
    if (state.story?.lesson?.asks === false) replayLessonStep(page);
  } else if (hasStoryToShow(state)) {
    goToPreviousChapter(page);
    page.play();
  }
}

async function nextInLesson(page: PageController, shown: ShownStep): Promise<void> {
  const { lesson, at, step } = shown;
  if (isLessonSummaryShown(lesson.id)) {
    const ahead = nextLessonInLecture(lesson.id, presentationStore.getState().plan);
    if (ahead !== null) await beginLesson(page, ahead.id);
    return;
  }
  const { isRevealed, help, solution } = lessonAttemptOf(lesson.id, at);
  if (step.kind === 'predict' && !isRevealed) {
    if (isPollOpen(shown)) return revealPredictionOutcome(page, lesson, at);
    presentationStore.setState({ asked: pollKeyOf(lesson.id, at) });
    return;
  }
  if ((page.store.getState().playing && step.kind !== 'play') || isPlayingPredictionResult(page.first.store.getState())) {
    // A press during playback skips to the end.
    page.pause();
    page.seekEnd();
    return;
  }
  const solved = step.kind !== 'do' || help.includes('solve') || findTaskSolution(step, page.first.store.getState(), solution) !== null;
  return solved ? goToNextLessonStep(page, lesson, at, true) : playStepSolution(page, lesson, at);
}

async function previousInLesson(page: PageController, { lesson, at, step }: ShownStep): Promise<void> {
  const { isRevealed, help } = lessonAttemptOf(lesson.id, at);
  if (isLessonSummaryShown(lesson.id)) return returnToStep(page, lesson, at);
  if (step.kind === 'predict' && isRevealed) return askAgain(page, lesson, at);
  if (step.kind === 'predict' && step.words !== '' && presentationStore.getState().asked === pollKeyOf(lesson.id, at)) {
    presentationStore.setState({ asked: null });
    return;
  }
  if (step.kind === 'do' && help.includes('solve')) return resetLessonStep(page, lesson, at);
  if (step.kind === 'reveal') return askAgain(page, lesson, at - 1);
  await (at > 0 ? returnToStep(page, lesson, at - 1) : returnToEarlierLesson(page, lesson.id));
}

/** Shows a step as the class last saw it, which for a task may be the end of its solution. */
async function returnToStep(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  await goToLessonStep(page, lesson, at);
  if (!lessonAttemptOf(lesson.id, at).help.includes('solve')) return;
  await playStepSolution(page, lesson, at);
  page.pause();
  page.seekEnd();
}

/** Shows the summary of the lesson that precedes `id` in the lecture plan, if there is one. */
async function returnToEarlierLesson(page: PageController, id: string): Promise<void> {
  const parts = presentationStore.getState().plan?.parts ?? [];
  const earlier = findLesson(parts[parts.findIndex(({ lesson }) => lesson === id) - 1]?.lesson ?? '');
  if (earlier === null) return;
  const last = earlier.steps.length - 1;
  await returnToStep(page, earlier, last);
  await goToNextLessonStep(page, earlier, last, false);
}

async function askAgain(page: PageController, lesson: CourseLesson, at: number): Promise<void> {
  updateLessonAttempt(lesson.id, at, { isRevealed: false });
  presentationStore.setState({ asked: pollKeyOf(lesson.id, at) });
  await goToLessonStep(page, lesson, at);
}

/** Opens the lecture that a URL such as `#talk=50` names by its length in minutes. Returns false and shows a notice if there is none. */
export async function openLectureByLength(page: PageController, minutes: string): Promise<boolean> {
  const talk = lecturePlans.find((each) => String(each.minutes) === minutes);
  if (talk === undefined) page.notify('bad', (await loadWords('first')).story.notFound(minutes));
  else await openLecture(page, talk);
  return talk !== undefined;
}
