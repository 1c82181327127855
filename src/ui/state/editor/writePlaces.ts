/**
 * Lists the exercises of the Write Raft course by the ids that follow `#write=` in the URL, and saves the user's progress in each
 * on this device. An exercise is either a single rule or a step of the course.
 */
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
/** All exercise ids in course order: first the rules, then the steps. */
const allPlaces: readonly string[] = [...rulePlaces, ...courseSteps.map(({ id }) => id)];

/** Returns the exercise with this id, or null if the course has none. */
export function coursePlaceOf(id: string | undefined): CoursePlace | null {
  if (id === undefined) return null;
  const exercise = id.startsWith(RULE) ? findRuleExercise(id.slice(RULE.length)) : null;
  if (exercise !== null) return { is: 'rule', id, exercise };
  const step = findCourseStep(id);
  return step === null ? null : { is: 'step', id, step };
}

/** Returns the id of the next (1) or previous (−1) exercise, or null at either end of the course. */
export function placeBeside(id: string, by: 1 | -1): string | null {
  return allPlaces[allPlaces.indexOf(id) + by] ?? null;
}

export interface PlaceProgress {
  /** True if the exercise has ever been passed. */
  readonly done: boolean;
  /** The number of hints that the user has revealed. */
  readonly hints: number;
  /** When the exercise was last opened, in ms since 1970. */
  readonly at: number;
  /**
   * Only for course steps: the initial source that the step was last opened with. `written` holds the user's declarations from
   * when it last passed.
   */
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

/** Resets the completion marks and hints of all exercises. The user's code is kept. */
export function clearWriteProgress(): void {
  for (const id of Object.keys(places.store.getState())) keepPlace(id, { done: false, hints: 0, at: 0 });
}

/** Returns the first of `ids` that hasn't been passed, or the first of all if every one has. */
export function nextOpen(ids: readonly string[], progress: Entries<PlaceProgress> = places.store.getState()): string {
  return ids.find((id) => progress[id]?.done !== true) ?? ids[0] ?? '';
}
