/** Where a reader can be in "Write Raft", as the address names it after `#write=`, and how far they have come on this device. */
import { useStore } from 'zustand';
import { findCourseStep, courseSteps, type KnownCourseStep } from '../../../grader/course/courseSteps.ts';
import type { DeclarationsByName, LearnerCodeByStep } from '../../../grader/course/stepTexts.ts';
import { type ExerciseRuleName, findRuleExercise, type RuleExercise, ruleExercises } from '../../../grader/rules/ruleExercises.ts';
import { deviceStorage } from '../../../session/page/storage/deviceStorage.ts';
import { type Entries, fieldsIn, SharedEntries } from '../shared.ts';

export interface RulePlace {
  readonly is: 'rule';
  readonly id: string;
  readonly exercise: RuleExercise<ExerciseRuleName>;
}

export type CoursePlace = RulePlace | { readonly is: 'step'; readonly id: string; readonly step: KnownCourseStep };

const RULE = 'rule/';

export const rulePlaces: readonly string[] = ruleExercises.map(({ rule }) => RULE + rule);
/** The rules, then the steps. */
const allPlaces: readonly string[] = [...rulePlaces, ...courseSteps.map(({ id }) => id)];

/** Null: it's no place of the course. */
export function coursePlaceOf(id: string | undefined): CoursePlace | null {
  if (id === undefined) return null;
  const exercise = id.startsWith(RULE) ? findRuleExercise(id.slice(RULE.length)) : null;
  if (exercise !== null) return { is: 'rule', id, exercise };
  const step = findCourseStep(id);
  return step === null ? null : { is: 'step', id, step };
}

/** Null: the course ends there. */
export function placeBeside(id: string, by: 1 | -1): string | null {
  return allPlaces[allPlaces.indexOf(id) + by] ?? null;
}

export interface PlaceProgress {
  /** It has passed, now or earlier. */
  readonly done: boolean;
  /** How many hints were asked for. */
  readonly hints: number;
  /** When it was last open, in ms since 1970. */
  readonly at: number;
  /** Of a step: the text that it last began with, and what the reader had written when it last passed. */
  readonly start?: string;
  readonly written?: DeclarationsByName;
}

function isPlaceProgress(value: unknown): value is PlaceProgress {
  const { done, hints, at, start = '', written = {} } = fieldsIn(value);
  const isText = (each: unknown): boolean => typeof each === 'string';
  const hasTexts = isText(start) && written === fieldsIn(written) && Object.values(fieldsIn(written)).every(isText);
  return typeof done === 'boolean' && Number.isInteger(hints) && typeof at === 'number' && hasTexts;
}

const places = new SharedEntries<PlaceProgress>(deviceStorage('write'), isPlaceProgress);

export function useWriteProgress(): Entries<PlaceProgress> {
  return useStore(places.store);
}

export function progressAt(id: string): PlaceProgress | undefined {
  return places.store.getState()[id];
}

export function keepPlace(id: string, change: Partial<PlaceProgress>): void {
  places.put(id, (before = { done: false, hints: 0, at: 0 }) => ({ ...before, ...change }));
}

export function writtenSteps(): LearnerCodeByStep {
  return Object.fromEntries(courseSteps.map(({ id }) => [id, progressAt(id)?.written]));
}

/** The ticks and the hints. What the reader wrote stays. */
export function clearWriteProgress(): void {
  for (const id of Object.keys(places.store.getState())) keepPlace(id, { done: false, hints: 0, at: 0 });
}

/** Of these places the first that isn't done, or the first of all. */
export function nextOpen(ids: readonly string[], progress: Entries<PlaceProgress> = places.store.getState()): string {
  return ids.find((id) => progress[id]?.done !== true) ?? ids[0] ?? '';
}
