/**
 * Lists the exercises of the Write Raft course by the ids that follow `#write=` in the URL, and saves the user's progress in each
 * on this device. An exercise is either a single rule or a step of the course.
 */
import { useStore } from 'zustand';
import { findCourseStep, courseSteps, type BuiltInCourseStep } from '../../../grader/course/courseSteps.ts';
import type { LearnerCodeByStep } from '../../../grader/course/stepSources.ts';
import type { DeclarationsByName } from '../../../grader/course/declarations.ts';
import { type ExerciseRuleName, findRuleExercise, type RuleExercise, ruleExercises } from '../../../grader/rules/ruleExercises.ts';
import { createLocalStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { screenStore } from '../mode.ts';
import { type ReadonlyStringMap, asRecord, PersistentMap } from '../persistentStore.ts';
import { editorStore } from './editorStore.ts';

export interface RuleExerciseRef {
  readonly is: 'rule';
  readonly id: string;
  readonly exercise: RuleExercise<ExerciseRuleName>;
}

export type CourseExercise = RuleExerciseRef | { readonly is: 'step'; readonly id: string; readonly step: BuiltInCourseStep };

const RULE_ID_PREFIX = 'rule/';

export const ruleExerciseIds: readonly string[] = ruleExercises.map(({ rule }) => RULE_ID_PREFIX + rule);
export const courseStepIds: readonly string[] = courseSteps.map(({ id }) => id);
/** All exercise ids in course order: first the rules, then the steps. */
export const exerciseIds: readonly string[] = [...ruleExerciseIds, ...courseStepIds];

/** Returns the exercise with this id, or null if the course has none. */
export function findCourseExercise(id: string | undefined): CourseExercise | null {
  if (id === undefined) return null;
  const exercise = id.startsWith(RULE_ID_PREFIX) ? findRuleExercise(id.slice(RULE_ID_PREFIX.length)) : null;
  if (exercise !== null) return { is: 'rule', id, exercise };
  const step = findCourseStep(id);
  return step === null ? null : { is: 'step', id, step };
}

/** Returns the id of the next (1) or previous (−1) exercise, or null at either end of the course. */
export function adjacentExerciseId(id: string, by: 1 | -1): string | null {
  return exerciseIds[exerciseIds.indexOf(id) + by] ?? null;
}

export interface ExerciseProgress {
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

function isExerciseProgress(value: unknown): value is ExerciseProgress {
  const { done, hints, at, start = '', written = {} } = asRecord(value);
  const isText = (each: unknown): boolean => typeof each === 'string';
  const hasTexts = isText(start) && written === asRecord(written) && Object.values(asRecord(written)).every(isText);
  return typeof done === 'boolean' && Number.isInteger(hints) && typeof at === 'number' && hasTexts;
}

const savedProgress = new PersistentMap<ExerciseProgress>(createLocalStorageItem('write'), isExerciseProgress);

export function useExerciseProgress(): ReadonlyStringMap<ExerciseProgress> {
  return useStore(savedProgress.store);
}

export function exerciseProgressOf(id: string): ExerciseProgress | undefined {
  return savedProgress.store.getState()[id];
}

export function saveExerciseProgress(id: string, change: Partial<ExerciseProgress>): void {
  savedProgress.put(id, (before = { done: false, hints: 0, at: 0 }) => ({ ...before, ...change }));
}

/** Records that `source` has passed an exercise. A presentation's code doesn't count, even if its verdict arrives afterwards. */
export function saveExercisePassed(id: string, source: string, written?: DeclarationsByName): void {
  if (screenStore.getState() !== 'room' && source === editorStore.getState().text)
    saveExerciseProgress(id, { done: true, ...(written && { written }) });
}

export function getSavedLearnerCode(): LearnerCodeByStep {
  return Object.fromEntries(courseSteps.map(({ id }) => [id, exerciseProgressOf(id)?.written]));
}

/** Resets the completion marks and hints of all exercises. The user's code is kept. Returns a function that restores them. */
export function clearExerciseProgress(): () => void {
  const before = Object.entries(savedProgress.store.getState());
  for (const [id] of before) saveExerciseProgress(id, { done: false, hints: 0, at: 0 });
  return () => before.forEach(([id, { done, hints, at }]) => saveExerciseProgress(id, { done, hints, at }));
}

/** Returns the first of the coding exercises `ids` that the learner hasn't passed, or the first of all if every one has. */
export function firstUnsolvedExercise(
  ids: readonly string[],
  progress: ReadonlyStringMap<ExerciseProgress> = savedProgress.store.getState(),
): string {
  return ids.find((id) => progress[id]?.done !== true) ?? ids[0] ?? '';
}
