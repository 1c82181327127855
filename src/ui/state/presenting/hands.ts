// Hands that were counted in a room, by lesson, step and answer. Kept on this device.

import { useStore } from 'zustand';
import type { PredictStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { correctAnswerOf, type LessonAnswer, isSameAnswer } from '../../../session/lessons/lessonAnswers.ts';
import { deviceStorage } from '../../../session/page/storage/deviceStorage.ts';
import { SharedEntries } from '../shared.ts';

/** One show of hands. */
export interface ShowOfHands {
  /** When it began, in ms since 1970. */
  readonly at: number;
  /** Hands for each answer, in their order. */
  readonly hands: readonly number[];
}

/** More hands than any room has. */
export const HANDS_MOST = 999;
const VOTES_KEPT = 8;

/** By question: `figure-8 1`. Newest last. */
const votes = new SharedEntries<readonly ShowOfHands[]>(deviceStorage('hands'), areVotes);

export function questionOf(lesson: string, step: number): string {
  return `${lesson} ${step}`;
}

export function areVotes(value: unknown): value is readonly ShowOfHands[] {
  return Array.isArray(value) && value.every(isVote);
}

function isVote(value: unknown): value is ShowOfHands {
  if (typeof value !== 'object' || value === null) return false;
  const { at, hands } = value as Partial<Record<keyof ShowOfHands, unknown>>;
  const isCount = (each: unknown): boolean => Number.isInteger(each) && Number(each) >= 0 && Number(each) <= HANDS_MOST;
  return typeof at === 'number' && Array.isArray(hands) && hands.every(isCount);
}

const none: readonly ShowOfHands[] = [];

export function useVotes(question: string): readonly ShowOfHands[] {
  return useStore(votes.store, (all) => all[question] ?? none);
}

export function votesOn(question: string): readonly ShowOfHands[] {
  return votes.store.getState()[question] ?? none;
}

/** The vote that goes on now: the last, if it began in this presentation. */
export function voteNow(counted: readonly ShowOfHands[], began: number): ShowOfHands | null {
  const last = counted.at(-1);
  return last !== undefined && last.at >= began ? last : null;
}

/** `hands` for an answer, in the vote that goes on or a new one. */
export function countHands(
  question: string,
  { answer, of, began }: { readonly answer: number; readonly of: number; readonly began: number },
  hands: number,
): void {
  put(question, (before) => {
    const now = voteNow(before, began);
    const counted = Array.from({ length: of }, (_, i) => (i === answer ? Math.max(0, Math.min(HANDS_MOST, hands)) : (now?.hands[i] ?? 0)));
    return [...(now === null ? before : before.slice(0, -1)), { at: now?.at ?? Date.now(), hands: counted }];
  });
}

/** Begins another vote; the one before stays beside it. */
export function voteAgain(question: string, began: number): void {
  put(question, (before) => {
    const now = voteNow(before, began);
    return now !== null && now.hands.some((hands) => hands > 0) ? [...before, { at: Date.now(), hands: now.hands.map(() => 0) }] : before;
  });
}

export function forgetVotes(): void {
  votes.clear();
}

function put(question: string, make: (before: readonly ShowOfHands[]) => readonly ShowOfHands[]): void {
  votes.put(question, (before = none) => make(before).slice(-VOTES_KEPT));
}

// What hands can be raised for. A room has no fields to type into: of numbers and logs, those that somebody will have are offered.

/** Null: something else. */
export type HandsChoice = LessonAnswer | null;

const known = new WeakMap<PredictStep, readonly HandsChoice[]>();

/** In an order that doesn’t tell which is right. */
export function choicesOf(step: PredictStep): readonly HandsChoice[] {
  const choices = known.get(step) ?? found(step);
  known.set(step, choices);
  return choices;
}

function found(step: PredictStep): readonly HandsChoice[] {
  const { asks, run } = step;
  if (asks.by === 'choice') return asks.options.map((_, option) => ({ by: 'choice', option }));
  if (asks.by === 'node') return [...run.setup.cluster.nodes.map(({ id }) => id), null].map((node) => ({ by: 'node', node }));
  const right = correctAnswerOf(step);
  const slips = asks.slips.flatMap((slip): LessonAnswer[] => ('said' in slip ? [{ by: asks.by, numbers: slip.said }] : []));
  return [...[right, ...slips].sort(byNumbers), null];
}

function byNumbers(a: LessonAnswer, b: LessonAnswer): number {
  const [left, right] = [a, b].map((each) => ('numbers' in each ? each.numbers : []));
  const at = left?.findIndex((number, i) => number !== right?.[i]) ?? -1;
  return at === -1 ? (left?.length ?? 0) - (right?.length ?? 0) : (left?.[at] ?? 0) - (right?.[at] ?? Infinity);
}

/** The place of the right one among them. */
export function rightChoice(step: PredictStep): number {
  const right = correctAnswerOf(step);
  return choicesOf(step).findIndex((choice) => choice !== null && isSameAnswer(choice, right));
}
