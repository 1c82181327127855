// Stores the polls that a teacher takes by show of hands during a presentation, by lesson and step, on this device. Also derives
// the options that a class can vote for.

import { useStore } from 'zustand';
import type { PredictionLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { correctAnswerOf, type LessonAnswer, isSameAnswer } from '../../../session/lessons/lessonAnswers.ts';
import { createLocalStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { PersistentMap } from '../persistentStore.ts';

/** The result of one poll by show of hands. */
export interface ShowOfHandsPoll {
  /** When the poll began, in ms since 1970. */
  readonly at: number;
  /** The number of hands for each option, in the options' order. */
  readonly hands: readonly number[];
}

/** The most raised hands that a classroom poll can count for one answer option. It is more than any class has. */
export const MAX_POLL_HAND_COUNT = 999;
const MAX_SAVED_POLLS = 8;

/** The polls for each question, newest last. Keys look like `figure-8 1`. */
const votes = new PersistentMap<readonly ShowOfHandsPoll[]>(createLocalStorageItem('hands'), isPollList);

export function pollKeyOf(lesson: string, step: number): string {
  return `${lesson} ${step}`;
}

export function isPollList(value: unknown): value is readonly ShowOfHandsPoll[] {
  return Array.isArray(value) && value.every(isPoll);
}

function isPoll(value: unknown): value is ShowOfHandsPoll {
  if (typeof value !== 'object' || value === null) return false;
  const { at, hands } = value as Partial<Record<keyof ShowOfHandsPoll, unknown>>;
  const isCount = (each: unknown): boolean => Number.isInteger(each) && Number(each) >= 0 && Number(each) <= MAX_POLL_HAND_COUNT;
  return typeof at === 'number' && Array.isArray(hands) && hands.every(isCount);
}

const none: readonly ShowOfHandsPoll[] = [];

export function usePolls(question: string): readonly ShowOfHandsPoll[] {
  return useStore(votes.store, () => pollsFor(question));
}

export function pollsFor(question: string): readonly ShowOfHandsPoll[] {
  return votes.store.getState()[question] ?? none;
}

/** Returns the latest show-of-hands poll of the class if it belongs to the presentation that started at time `began`, or else null. */
export function currentPoll(counted: readonly ShowOfHandsPoll[], began: number): ShowOfHandsPoll | null {
  const last = counted.at(-1);
  return last !== undefined && last.at >= began ? last : null;
}

/** Sets the number of raised hands for one option in the current classroom poll, and starts a poll if there is none. */
export function setPollHandCount(
  question: string,
  { answer, of, began }: { readonly answer: number; readonly of: number; readonly began: number },
  hands: number,
): void {
  put(question, (before) => {
    const now = currentPoll(before, began);
    const counted = Array.from({ length: of }, (_, i) =>
      i === answer ? Math.max(0, Math.min(MAX_POLL_HAND_COUNT, hands)) : (now?.hands[i] ?? 0),
    );
    return [...(now === null ? before : before.slice(0, -1)), { at: now?.at ?? Date.now(), hands: counted }];
  });
}

/**
 * Starts a new show-of-hands poll of the class on the same question, and keeps the previous poll. Does nothing if no hands have
 * been counted yet.
 */
export function startNewPoll(question: string, began: number): void {
  put(question, (before) => {
    const now = currentPoll(before, began);
    return now !== null && now.hands.some((hands) => hands > 0) ? [...before, { at: Date.now(), hands: now.hands.map(() => 0) }] : before;
  });
}

/** Deletes all counted hands. Returns a function that restores them. */
export function clearPolls(): () => void {
  return votes.clear();
}

function put(question: string, make: (before: readonly ShowOfHandsPoll[]) => readonly ShowOfHandsPoll[]): void {
  votes.put(question, (before = none) => make(before).slice(-MAX_SAVED_POLLS));
}

// A class can't type an answer. For questions about numbers or logs, the options are therefore the correct answer and the
// anticipated mistakes.

/** An answer option in a classroom poll. Null stands for "something else". */
export type PollOption = LessonAnswer | null;

const known = new WeakMap<PredictionLessonStep, readonly PollOption[]>();

/** Returns the options of a show-of-hands poll on a lesson's question, in an order that doesn't reveal the correct one. */
export function pollOptionsOf(step: PredictionLessonStep): readonly PollOption[] {
  const choices = known.get(step) ?? buildOptions(step);
  known.set(step, choices);
  return choices;
}

function buildOptions(step: PredictionLessonStep): readonly PollOption[] {
  const { asks, run } = step;
  if (asks.by === 'choice') return asks.options.map((_, option) => ({ by: 'choice', option }));
  if (asks.by === 'node') return [...run.setup.cluster.nodes.map(({ id }) => id), null].map((node) => ({ by: 'node', node }));
  const right = correctAnswerOf(step);
  const mistakes = asks.slips.flatMap((mistake): LessonAnswer[] => ('said' in mistake ? [{ by: asks.by, numbers: mistake.said }] : []));
  return [...[right, ...mistakes].sort(byNumbers), null];
}

function byNumbers(a: LessonAnswer, b: LessonAnswer): number {
  const [left, right] = [a, b].map((each) => ('numbers' in each ? each.numbers : []));
  const at = left?.findIndex((number, i) => number !== right?.[i]) ?? -1;
  return at === -1 ? (left?.length ?? 0) - (right?.length ?? 0) : (left?.[at] ?? 0) - (right?.[at] ?? Infinity);
}

/** Returns the index of the correct answer among the options of a classroom poll on a lesson step's question. */
export function correctOptionIndex(step: PredictionLessonStep): number {
  const right = correctAnswerOf(step);
  return pollOptionsOf(step).findIndex((choice) => choice !== null && isSameAnswer(choice, right));
}
