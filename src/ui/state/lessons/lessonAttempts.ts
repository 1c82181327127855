/** What somebody has answered and tried in the lessons of this visit. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LessonAnswer } from '../../../session/lessons/lessonAnswers.ts';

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

export function showCard(lesson: string | null): void {
  store.setState({ card: lesson });
}

export function useFolded(): boolean {
  return useStore(store, ({ folded }) => folded);
}

export function foldLesson(folded: boolean): void {
  store.setState({ folded });
}
