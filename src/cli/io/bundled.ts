/** The scenarios and lessons that come with the package, and arguments that name either one of them or a file. */
import { existsSync } from 'node:fs';
import { didYouMean } from '../../base/spelling.ts';
import { quote } from '../../base/quote.ts';
import type { LessonWithId } from '../../scenarios/lesson/readLesson.ts';
import { UsageError } from '../parser/usageError.ts';
import { isFile, readTextFile } from './files.ts';
import { PROGRAM, userPath } from './invocation.ts';
import { alignColumns } from './style.ts';
import { asText } from './terminal.ts';

/** Something that can be named instead of a file. */
export interface BundledItem {
  readonly id: string;
  readonly name: string;
}

/** `kind` is the key in the page's address, as in `#bug=ID`. Loaded on demand, since all of them together take time. */
export async function bundledScenarios(): Promise<(BundledItem & { readonly text: string; readonly kind: string })[]> {
  const { libraryScenarios: library } = await import('../../scenarios/library.ts');
  const { zooScenarios } = await import('../../scenarios/scenarioZoo.ts');
  const { comparisonPresets: comparisons } = await import('../../scenarios/comparisons.ts');
  return Object.entries({ scenario: library, bug: zooScenarios, comparison: comparisons }).flatMap(([kind, items]) =>
    items.map(({ id, name, text }) => ({ id, name, text, kind })),
  );
}

export async function bundledLessons(): Promise<LessonWithId[]> {
  const { courseLessons: course, challenges, findTheBugLessons: findTheBug } = await import('../../scenarios/course.ts');
  return [...course, ...challenges, ...findTheBug];
}

/** Whether an argument may be a name. An existing file wins, so that a new bundled name never hides a user's file. */
export function mayBeName(argument: string): boolean {
  return /^\w[\w-]*$/.test(argument) && !isFile(argument);
}

/** The text of the file `argument`, or else the first bundled item with that id. `command` is the one that lists them. @throws UsageError */
export async function readFileOrName<T extends { readonly id: string }>(
  argument: string,
  command: string,
  bundled: () => readonly T[] | Promise<readonly T[]>,
): Promise<string | T> {
  if (!mayBeName(argument)) return readTextFile(argument);
  const items = await bundled();
  const found = items.find(({ id }) => id === argument);
  if (found !== undefined) return found;
  if (existsSync(userPath(argument))) return readTextFile(argument);
  const suggestion = didYouMean(
    argument,
    items.map(({ id }) => id),
  );
  throw new UsageError(
    `There is no file or bundled ${command} ${quote(argument)}${suggestion}.\nTo list the names: ${PROGRAM} ${command} --list`,
  );
}

/** The output of `--list`. Of items with the same id, only the first can be named. */
export function listNames(items: readonly BundledItem[]): string {
  const reachable = items.filter((item) => items.find(({ id }) => id === item.id) === item);
  return asText(alignColumns(reachable.map(({ id, name }) => [id, name])));
}
