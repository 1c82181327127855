// Controls presentation mode. It maps key and clicker presses to actions, and advances through a lesson, a story or any other run
// one press at a time.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type CourseLesson, type LecturePlan, lecturePlans } from '../../../scenarios/course.ts';
import type { LessonStep, PredictStep } from '../../../scenarios/lesson/lessonDocument.ts';
import type { Page } from '../../../session/contract/page.ts';
import { isPlayingLessonOutcome, showsStory } from '../../../session/facts/story/storyMoments.ts';
import { conditionContextOf } from '../../../session/lessons/holds.ts';
import { isPracticeStepDone } from '../../../session/lessons/practice.ts';
import { tabOnlyStorage } from '../../../session/page/storage/deviceStorage.ts';
import { entryAtFirst } from '../address/historyEntry.ts';
import { loadWords } from '../language.tsx';
import {
  attemptOf,
  changeAttempt,
  findOut,
  forgetAttempts,
  goToStep,
  isCardShown,
  lessonAfter,
  lessonOf,
  nextStep,
  openLesson,
  playAgain,
  resetStep,
  solve,
} from '../lessons/walk.ts';
import { present } from '../roomStore.ts';
import { stepBack, stepOn } from '../stepping.ts';
import { nextInStory, previousInStory } from '../storyWalk.ts';
import { showOverRun } from '../uiStore.ts';
import { choicesOf, countHands, questionOf, voteAgain } from './hands.ts';

/**
 * An action that a key triggers in presentation mode. The keys are those that clickers send, digits for counting hands, and a few
 * letters.
 */
export type PresenterAct =
  | { readonly is: 'next' | 'previous' | 'again' | 'blank' | 'spotlight' | 'notes' | 'fullScreen' | 'vote' | 'leave' }
  /** Starts typing the hand count for the option with this index, counted from 0. */
  | { readonly is: 'answer'; readonly answer: number }
  /** Appends a digit to that count. `rub` deletes the last digit, and `counted` finishes the entry. */
  | { readonly is: 'digit'; readonly digit: number }
  | { readonly is: 'rub' | 'counted' };

const acts = new Map(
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
    n: 'notes',
    v: 'vote',
    f: 'fullScreen',
    // A clicker's start button sends F5, which would otherwise reload the page in front of the class.
    F5: 'fullScreen',
    Escape: 'leave',
  } as const),
);

/**
 * Maps a key to its action in presentation mode.
 * @param key the value of `KeyboardEvent.key`
 * @param answers the number of options whose hands can be counted; 0 if no poll is open
 * @param counting true if an option has been chosen, so that digits are its count
 * @returns null if the key has no meaning here
 */
export function presenterAct(key: string, answers: number, counting: boolean): PresenterAct | null {
  if (/^\d$/.test(key)) {
    const digit = Number(key);
    if (counting) return { is: 'digit', digit };
    return digit >= 1 && digit <= answers ? { is: 'answer', answer: digit - 1 } : null;
  }
  if (counting && key === 'Backspace') return { is: 'rub' };
  if (counting && key === 'Enter') return { is: 'counted' };
  const act = acts.get(key.length === 1 ? key.toLowerCase() : key);
  return act === undefined ? null : { is: act };
}

interface TalkState {
  /** When the presentation began, in ms since 1970. Earlier polls belong to another class. */
  readonly began: number;
  /** The key of the question whose introduction is over, so that the question itself is shown. */
  readonly asked: string | null;
  /** The option whose hand count is being typed, and the digits typed so far. */
  readonly counting: { readonly answer: number; readonly typed: string } | null;
  readonly blank: boolean;
  readonly spotlight: boolean;
  /** The lecture plan that sets the order of lessons. Null to follow the course's order. */
  readonly plan: LecturePlan | null;
}

/** The state that is saved so that a presentation survives a reload. */
interface KeptTalk {
  readonly began: number;
  /** The lecture plan's length, which identifies it. */
  readonly minutes: number | null;
}

const storage = tabOnlyStorage('talk');
let goesOn = entryAtFirst?.shows === 'room' ? keptTalk() : null;

export const talkStore = createStore<TalkState>(() => {
  const plan = lecturePlans.find(({ minutes }) => minutes === goesOn?.minutes) ?? null;
  return { began: 0, asked: null, counting: null, blank: false, spotlight: false, plan };
});
talkStore.subscribe(({ began, plan }) => storage.write(JSON.stringify({ began, minutes: plan?.minutes ?? null } satisfies KeptTalk)));

function keptTalk(): KeptTalk | null {
  try {
    const { began, minutes } = JSON.parse(storage.read() ?? '') as KeptTalk;
    return Number.isFinite(began) ? { began, minutes } : null;
  } catch {
    return null;
  }
}

export function useTalk<T>(selector: (state: TalkState) => T): T {
  return useStore(talkStore, selector);
}

interface ShownStep {
  readonly lesson: CourseLesson;
  readonly at: number;
  readonly step: LessonStep;
}

/** Returns the current lesson step, or null if the run doesn't belong to a lesson. */
function shownOn(page: Page): ShownStep | null {
  const mark = page.first.store.getState().story?.lesson;
  const lesson = mark === undefined ? null : lessonOf(mark.id);
  const step = lesson?.steps[mark?.step ?? 0];
  return mark === undefined || lesson === null || step === undefined ? null : { lesson, at: mark.step, step };
}

/** Returns true if a prediction step should show its question: it has no introduction, or the teacher has moved past it. */
export function isAsking(lesson: string, at: number, { words }: PredictStep, asked: string | null): boolean {
  return words === '' || asked === questionOf(lesson, at);
}

/** Initialises a presentation. It discards earlier answers to the current lesson, so that the class gets to answer its questions. */
export function beginTalk(page: Page): void {
  talkStore.setState({ began: goesOn?.began ?? Date.now(), asked: null, counting: null, blank: false });
  goesOn = null;
  const shown = shownOn(page);
  if (shown === null || isCardShown(shown.lesson.id)) return;
  forgetAttempts(shown.lesson.id, null);
  const asks = page.first.store.getState().story?.lesson?.asks === true;
  if (shown.step.kind === 'predict' && !asks) void goToStep(page, shown.lesson, shown.at);
}

/** Starts presenting a lecture plan from its first lesson. */
export async function giveTalk(page: Page, plan: LecturePlan): Promise<void> {
  await beginLesson(page, plan.parts[0]?.lesson ?? '');
  talkStore.setState({ plan });
  showOverRun(null);
  present(true);
}

export function endTalk(): void {
  talkStore.setState({ plan: null });
  present(false);
}

/** Returns the lesson after `id`, in the lecture plan if it is part of one and in the course otherwise. Null after the last. */
export function lessonAhead(id: string, plan: LecturePlan | null): CourseLesson | null {
  const at = plan?.parts.findIndex(({ lesson }) => lesson === id) ?? -1;
  return plan === null || at === -1 ? lessonAfter(id) : lessonOf(plan.parts[at + 1]?.lesson ?? '');
}

async function beginLesson(page: Page, id: string): Promise<void> {
  forgetAttempts(id, null);
  await openLesson(page, id, 0);
}

let last: Promise<void> = Promise.resolve();

/** Queues `act`, so that each press starts only after the previous one has finished. */
function inTurn(act: () => Promise<void> | void): void {
  last = last.then(act).catch((error: unknown) => {
    // Report it like any other uncaught error.
    reportError(error);
  });
}

/**
 * Performs the action for a key, and returns whether the key has one. `openNotes` is called synchronously, because browsers allow
 * opening a window only during a key press.
 */
export function pressKey(page: Page, key: string, openNotes: () => void): boolean {
  const shown = shownOn(page);
  const asked = shown?.step.kind === 'predict' && isAsked(shown) ? shown.step : null;
  const { counting } = talkStore.getState();
  const act = presenterAct(key, asked === null ? 0 : choicesOf(asked).length, counting !== null);
  if (act === null) return false;
  if (act.is === 'notes') openNotes();
  else if (shown !== null && asked !== null && hear(act, questionOf(shown.lesson.id, shown.at), choicesOf(asked).length)) return true;
  else perform(page, act.is);
  return true;
}

function isAsked({ lesson, at, step }: ShownStep): boolean {
  return step.kind === 'predict' && !attemptOf(lesson.id, at).found && isAsking(lesson.id, at, step, talkStore.getState().asked);
}

/** Handles the actions that count hands. Returns false for all others. */
function hear(act: PresenterAct, question: string, of: number): boolean {
  const { counting, began } = talkStore.getState();
  const type = (answer: number, typed: string): void => {
    talkStore.setState({ counting: { answer, typed } });
    countHands(question, { answer, of, began }, Number(typed));
  };
  if (act.is === 'answer') talkStore.setState({ counting: { answer: act.answer, typed: '' } });
  else if (act.is === 'digit' && counting !== null) type(counting.answer, `${counting.typed}${act.digit}`.slice(-3));
  else if (act.is === 'rub' && counting !== null) type(counting.answer, counting.typed.slice(0, -1));
  else if (act.is === 'counted') talkStore.setState({ counting: null });
  else if (act.is === 'vote') {
    talkStore.setState({ counting: null });
    voteAgain(question, began);
  } else return false;
  return true;
}

/** Performs an action that doesn't depend on a poll, such as next, previous or blanking the screen. */
export function perform(page: Page, act: PresenterAct['is']): void {
  const { blank } = talkStore.getState();
  if (act === 'blank') talkStore.setState({ blank: !blank });
  else if (act === 'spotlight') talkStore.setState(({ spotlight }) => ({ spotlight: !spotlight }));
  else if (act === 'leave') endTalk();
  else if (act === 'fullScreen') toggleFullScreen();
  else if (act === 'again') inTurn(() => again(page));
  else if (act === 'next' || act === 'previous') {
    talkStore.setState({ counting: null, blank: false });
    // If the screen was blank, the first press only restores it.
    if (!blank) inTurn(() => (act === 'next' ? next(page) : previous(page)));
  }
}

function toggleFullScreen(): void {
  // The browser may refuse; its own full-screen key still works.
  const asked = document.fullscreenElement === null ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  asked.catch(() => undefined);
}

/** Handlers for Next and Previous, for content that is neither a lesson nor a story. */
type ClickerMoves = Readonly<Record<'next' | 'previous', () => Promise<void> | void>>;
let clicker: ClickerMoves | null = null;

/** Routes Next and Previous to `moves`. Returns a function that restores the default behaviour. */
export function takeClicker(moves: ClickerMoves): () => void {
  clicker = moves;
  return () => {
    if (clicker === moves) clicker = null;
  };
}

function next(page: Page): Promise<void> | void {
  if (clicker !== null) return clicker.next();
  const shown = shownOn(page);
  if (shown !== null) return nextInLesson(page, shown);
  if (showsStory(page.first.store.getState())) nextInStory(page);
  else stepOn(page);
}

function previous(page: Page): Promise<void> | void {
  if (clicker !== null) return clicker.previous();
  const shown = shownOn(page);
  if (shown !== null) return previousInLesson(page, shown);
  if (showsStory(page.first.store.getState())) previousInStory(page);
  else stepBack(page);
}

/** Replays the most recent lesson step or story chapter. */
function again(page: Page): void {
  const state = page.first.store.getState();
  if (shownOn(page) !== null) {
    if (state.story?.lesson?.asks === false) playAgain(page);
  } else if (showsStory(state)) {
    previousInStory(page);
    page.play();
  }
}

async function nextInLesson(page: Page, shown: ShownStep): Promise<void> {
  const { lesson, at, step } = shown;
  if (isCardShown(lesson.id)) {
    const ahead = lessonAhead(lesson.id, talkStore.getState().plan);
    if (ahead !== null) await beginLesson(page, ahead.id);
    return;
  }
  const { found, help } = attemptOf(lesson.id, at);
  if (step.kind === 'predict' && !found) {
    if (isAsked(shown)) return findOut(page, lesson, at);
    talkStore.setState({ asked: questionOf(lesson.id, at) });
    return;
  }
  if ((page.store.getState().playing && step.kind !== 'play') || isPlayingLessonOutcome(page.first.store.getState())) {
    // A press during playback skips to the end.
    page.pause();
    page.seekEnd();
    return;
  }
  const solved = step.kind !== 'do' || help.includes('solve') || isPracticeStepDone(step, conditionContextOf(page.first.store.getState()));
  return solved ? nextStep(page, lesson, at, true) : solve(page, lesson, at);
}

async function previousInLesson(page: Page, { lesson, at, step }: ShownStep): Promise<void> {
  const { found, help } = attemptOf(lesson.id, at);
  if (isCardShown(lesson.id)) return goToStep(page, lesson, at);
  if (step.kind === 'predict' && found) return askAgain(page, lesson, at);
  if (step.kind === 'predict' && step.words !== '' && talkStore.getState().asked === questionOf(lesson.id, at)) {
    talkStore.setState({ asked: null });
    return;
  }
  if (step.kind === 'do' && help.includes('solve')) return resetStep(page, lesson, at);
  if (step.kind === 'reveal') return askAgain(page, lesson, at - 1);
  if (at > 0) await goToStep(page, lesson, at - 1);
}

async function askAgain(page: Page, lesson: CourseLesson, at: number): Promise<void> {
  changeAttempt(lesson.id, at, { found: false });
  talkStore.setState({ asked: questionOf(lesson.id, at) });
  await goToStep(page, lesson, at);
}

/** Starts the lecture that a URL such as `#talk=50` names by its length in minutes. Returns false and shows a notice if there is none. */
export async function openTalk(page: Page, minutes: string): Promise<boolean> {
  const talk = lecturePlans.find((each) => String(each.minutes) === minutes);
  if (talk === undefined) page.notify('bad', (await loadWords('first')).story.notFound(minutes));
  else await giveTalk(page, talk);
  return talk !== undefined;
}
