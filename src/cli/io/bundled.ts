/** Lists the scenarios and lessons that ship with the package, and resolves arguments that name either one of them or a file. */
import { existsSync } from 'node:fs';
import { didYouMean } from '../../base/spelling.ts';
import { quoteForMessage } from '../../base/quote.ts';
import type { LessonWithId } from '../../scenarios/lesson/readLesson.ts';
import { UsageError } from '../parser/usageError.ts';
import { isFile, readTextFile } from './files.ts';
import { CLI_PROGRAM_NAME, resolveUserPath } from './invocation.ts';
import { alignColumns } from './style.ts';
import { joinLines } from './terminal.ts';

/** A bundled scenario, lesson or other item whose id can be given instead of a file name. */
export interface BundledScenarioOrLesson {
  readonly id: string;
  readonly name: string;
}

/**
 * Returns all bundled scenarios, which are imported lazily because they are slow to load. `kind` is the key in the page's URL, as in
 * `#bug=ID`.
 */
export async function bundledScenarios(): Promise<(BundledScenarioOrLesson & { readonly text: string; readonly kind: string })[]> {
  const { libraryScenarios } = await import('../../scenarios/library.ts');
  const { knownBugScenarios } = await import('../../scenarios/scenarioZoo.ts');
  const { optionComparisonPresets } = await import('../../scenarios/comparisons.ts');
  return Object.entries({ scenario: libraryScenarios, bug: knownBugScenarios, comparison: optionComparisonPresets }).flatMap(
    ([kind, items]) => items.map(({ id, name, text }) => ({ id, name, text, kind })),
  );
}

export async function bundledLessons(): Promise<LessonWithId[]> {
  const { courseLessons, challengeLessons, findTheBugLessons } = await import('../../scenarios/course.ts');
  return [...courseLessons, ...challengeLessons, ...findTheBugLessons];
}

/**
 * Returns whether an argument could be the id of a built-in item, such as a scenario. An existing file wins, so that a new id
 * never hides a user's file.
 */
export function mayNameBundledScenario(argument: string): boolean {
  return /^\w[\w-]*$/.test(argument) && !isFile(argument);
}

/**
 * Returns the text of the file `argument`, or else the first built-in item (such as a scenario or lesson) with that id.
 * @param command the command whose `--list` the error message suggests
 * @throws UsageError if there is neither
 */
export async function readFileOrExample<T extends { readonly id: string }>(
  argument: string,
  command: string,
  bundled: () => readonly T[] | Promise<readonly T[]>,
): Promise<string | T> {
  if (!mayNameBundledScenario(argument)) return readTextFile(argument);
  const items = await bundled();
  const found = items.find(({ id }) => id === argument);
  if (found !== undefined) return found;
  if (existsSync(resolveUserPath(argument))) return readTextFile(argument);
  const suggestion = didYouMean(
    argument,
    items.map(({ id }) => id),
  );
  throw new UsageError(
    `There is no file or bundled ${command} ${quoteForMessage(argument)}${suggestion}.\nTo list the names: ${CLI_PROGRAM_NAME} ${command} --list`,
  );
}

/**
 * Formats the list of built-in items that `--list` prints. If items share an id, only the first is listed, since only it can be
 * selected.
 */
export function formatBundledScenarioList(items: readonly BundledScenarioOrLesson[]): string {
  const reachable = items.filter((item) => items.find(({ id }) => id === item.id) === item);
  return joinLines(alignColumns(reachable.map(({ id, name }) => [id, name])));
}
