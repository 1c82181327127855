// Implements the `expect` step of a scenario, which compares a partial description of the cluster's state with the actual state.

import { escapeAndTruncate } from '../base/escapeText.ts';
import type { Json, ScenarioState } from '../trace/scenario.ts';
import { childJsonPath } from './decode/reader.ts';

/** The maximum lengths, in characters, of each side of a reported difference and of its path. */
const SIDE_MAX = 400;
const PATH_MAX = 120;
/** Stop collecting differences after about this many. */
const DIFFERENCES_MAX = 100;

/** One mismatch found by an `expect` step: its path in the state, and the expected and actual values as JSON. */
export interface ExpectationMismatch {
  readonly path: string;
  readonly expected: string;
  readonly got: string;
}

/**
 * Returns the differences between an `expect` step and the actual state, stopping after about a hundred.
 *
 * Objects are compared only on the keys that `expected` has. Lists must match in length and element by element. A number matches
 * a log entry with that term. Everything else must be equal, except that reason texts may use either kind of apostrophe.
 */
export function findExpectationMismatches(expected: Json, actual: unknown, path = ''): ExpectationMismatch[] {
  if (Array.isArray(expected)) return listDifferences(expected as readonly Json[], actual, path);
  if (isObject(expected)) return objectDifferences(expected, actual, path);
  if (typeof expected === 'number' && isLogEntry(actual)) return findExpectationMismatches(expected, actual.term, path);
  return expected === actual || (REASON_PATH.test(path) && normalizeApostrophes(expected) === normalizeApostrophes(actual))
    ? []
    : [difference(path, expected, actual)];
}

/** Matches the paths in the state that hold generated English text. */
const REASON_PATH = /^(requests|refusals|violations)\[\d+\]\.(reason|detail)$/;

/** Replaces straight apostrophes with typographic ones, because older documents use the straight kind. */
function normalizeApostrophes(value: unknown): unknown {
  return typeof value === 'string' ? value.replaceAll("'", '’') : value;
}

function listDifferences(expected: readonly Json[], actual: unknown, path: string): ExpectationMismatch[] {
  if (!Array.isArray(actual)) return [difference(path, expected, actual)];
  const elements = actual as readonly unknown[];
  const isShortLog = expected.every((each) => typeof each === 'number') && elements.every(isLogEntry);
  const got = isShortLog ? elements.map((entry) => (isLogEntry(entry) ? entry.term : entry)) : elements;
  if (expected.length !== got.length) return [difference(path, expected, got)];
  const found = expected.flatMap((each, i) => findExpectationMismatches(each, got[i], `${path}[${i}]`));
  // For a list of primitives, showing both lists whole is clearer than listing single elements.
  return found.length > 0 && expected.every(isPrimitive) ? [difference(path, expected, got)] : found;
}

function objectDifferences(expected: Readonly<Record<string, Json>>, actual: unknown, path: string): ExpectationMismatch[] {
  if (!isObject(actual)) return [difference(path, expected, actual)];
  const found: ExpectationMismatch[] = [];
  for (const key of Object.keys(expected)) {
    if (found.length >= DIFFERENCES_MAX) break;
    const value = Object.hasOwn(actual, key) ? actual[key] : undefined;
    found.push(...findExpectationMismatches(expected[key] as Json, value, childJsonPath(path, key)));
  }
  return found;
}

function difference(path: string, expected: Json, got: unknown): ExpectationMismatch {
  const sides = [JSON.stringify(expected), got === undefined ? 'nothing' : JSON.stringify(got)] as const;
  return { path: escapeAndTruncate(path, PATH_MAX), expected: excerpt(sides[0], sides[1]), got: excerpt(sides[1], sides[0]) };
}

/** Returns `text` for an error message. A long text is cut down to the part around its first difference from `other`. */
function excerpt(text: string, other: string): string {
  if (text.length <= SIDE_MAX) return escapeAndTruncate(text, SIDE_MAX);
  let same = 0;
  while (same < text.length && text[same] === other[same]) same += 1;
  const from = Math.max(0, same - SIDE_MAX / 4);
  return `${from === 0 ? '' : '…'}${escapeAndTruncate(text.slice(from, from + SIDE_MAX), SIDE_MAX)}${from + SIDE_MAX < text.length ? '…' : ''}`;
}

function isPrimitive(value: Json): boolean {
  return typeof value !== 'object' || value === null;
}

function isLogEntry(value: unknown): value is { readonly term: number } {
  return typeof value === 'object' && value !== null && 'term' in value && 'index' in value && 'command' in value;
}

/** Returns true if an `expect` step checks this top-level field of the state. */
export function isFieldInExpectation(expected: Json, field: keyof ScenarioState): boolean {
  return isObject(expected) && Object.hasOwn(expected, field);
}

/**
 * Finds the parts of an `expect` step that look like a check but can't fail. Objects are compared only on the keys given, so
 * `"state": {}` reads as "empty" but matches any dictionary.
 *
 * Returns the path of each `{}` whose actual value has keys, or `['']` if the whole step checks no value. A `{}` inside a list
 * isn't reported: it is a placeholder, and the list's length is still checked.
 */
export function findVacuousExpectations(expected: Json, actual: unknown): string[] {
  const paths = emptyObjects(expected, actual, '');
  return paths.length > 0 && !checksAnyValue(expected) ? [''] : paths;
}

function emptyObjects(expected: Json, actual: unknown, path: string): string[] {
  if (!isObject(expected) || !isObject(actual)) return [];
  const entries = Object.entries(expected);
  if (entries.length === 0) return Object.keys(actual).length === 0 ? [] : [escapeAndTruncate(path, PATH_MAX)];
  return entries.flatMap(([key, value]) => emptyObjects(value, Object.hasOwn(actual, key) ? actual[key] : null, childJsonPath(path, key)));
}

function checksAnyValue(expected: Json): boolean {
  return !isObject(expected) || Object.values(expected).some(checksAnyValue);
}

function isObject(value: unknown): value is Readonly<Record<string, Json>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
