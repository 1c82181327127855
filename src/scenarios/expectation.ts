// Compares a partial description of the cluster's state, which may contain matchers, with the actual state.

import { escapeAndTruncate } from '../base/escapeText.ts';
import type { Json, MatcherDocument, ScenarioState } from '../trace/scenario.ts';
import { childJsonPath, isJsonObject } from './decode/reader.ts';
import { hasMatcherKey } from './decode/readExpectation.ts';
import type { Expectation } from './decodedScenario.ts';

/** The maximum lengths, in characters, of each side of a reported difference and of its path. */
const SIDE_MAX = 400;
export const PATH_MAX = 120;
/** Stop collecting differences after this many. */
const DIFFERENCES_MAX = 100;

type StatePath = readonly (string | number)[];

/** A place where the state isn't as expected. The values are JSON: `expected` may be a matcher, and `actual` is undefined if absent. */
export interface StateDifference {
  readonly path: StatePath;
  readonly expected: unknown;
  readonly actual: unknown;
}

/** One mismatch found by an `expect` or `until` step: as short texts for a message, and in full as `data`. */
export interface ExpectationMismatch {
  readonly path: string;
  readonly expected: string;
  readonly got: string;
  readonly data: StateDifference;
}

/**
 * Yields the differences between a validated expectation and the actual state.
 *
 * Objects are compared only on the keys that `expected` has. Lists must match in length and element by element. A number matches
 * a log entry with that term. Everything else must be equal, except that reason texts may use either kind of apostrophe.
 */
export function* findDifferences(expected: Json, actual: unknown, path: StatePath = []): Generator<StateDifference> {
  if (Array.isArray(expected)) yield* listDifferences(expected as readonly Json[], actual, path);
  else if (!isJsonObject(expected)) {
    const value = typeof expected === 'number' ? termOrValue(actual) : actual;
    const isEqual = isReason(path) ? normalizeApostrophes(expected) === normalizeApostrophes(value) : expected === value;
    if (!isEqual) yield { path, expected, actual: value };
  } else if (hasMatcherKey(expected) && !isJsonObject(termOrValue(actual))) yield* matcherDifferences(expected, actual, path);
  else if (!isJsonObject(actual)) yield { path, expected, actual };
  else {
    for (const [key, each] of Object.entries(expected)) {
      yield* findDifferences(each, Object.hasOwn(actual, key) ? actual[key] : undefined, [...path, key]);
    }
  }
}

function matches(expected: Json, actual: unknown, path: StatePath): boolean {
  return findDifferences(expected, actual, path).next().done === true;
}

function* matcherDifferences(matcher: MatcherDocument, actual: unknown, path: StatePath): Generator<StateDifference> {
  const { atLeast, atMost, oneOf, not, absent, length, last, contains } = matcher;
  const value = termOrValue(actual);
  const list = Array.isArray(actual) ? (actual as readonly unknown[]) : null;
  const holds =
    (atLeast === undefined || (typeof value === 'number' && value >= atLeast)) &&
    (atMost === undefined || (typeof value === 'number' && value <= atMost)) &&
    (oneOf === undefined || oneOf.some((each) => matches(each, actual, path))) &&
    (not === undefined || !matches(not, actual, path)) &&
    (absent === undefined || absent === (actual === undefined)) &&
    (contains === undefined || (list !== null && list.some((each, i) => matches(contains, each, [...path, i])))) &&
    (length === undefined || list !== null) &&
    (last === undefined || (list !== null && list.length > 0));
  if (!holds) yield { path, expected: matcher, actual };
  else if (list !== null) {
    if (length !== undefined) yield* findDifferences(length, list.length, [...path, 'length']);
    if (last !== undefined) yield* findDifferences(last, list.at(-1), [...path, list.length - 1]);
  }
}

function* listDifferences(expected: readonly Json[], actual: unknown, path: StatePath): Generator<StateDifference> {
  if (!Array.isArray(actual) || expected.length !== actual.length) yield { path, expected, actual };
  else if (!expected.every(isPrimitive)) for (const [i, each] of expected.entries()) yield* findDifferences(each, actual[i], [...path, i]);
  // For a list of primitives, showing both lists whole is clearer than listing single elements.
  else if (!expected.every((each, i) => matches(each, actual[i], [...path, i]))) yield { path, expected, actual };
}

/** Returns true for the paths in the state that hold generated English text, such as `requests[0].reason`. */
function isReason([, index, field]: StatePath): boolean {
  return typeof index === 'number' && (field === 'reason' || field === 'detail');
}

/** Replaces straight apostrophes with typographic ones, because older documents use the straight kind. */
function normalizeApostrophes(value: unknown): unknown {
  return typeof value === 'string' ? value.replaceAll("'", '’') : value;
}

/** Formats the first hundred differences, and copies their actual values, which may be views of a simulation that goes on. */
export function collectMismatches(differences: Iterable<StateDifference>): ExpectationMismatch[] {
  const found: ExpectationMismatch[] = [];
  for (const each of differences) if (found.push(toMismatch(each)) === DIFFERENCES_MAX) break;
  return found;
}

function toMismatch({ path, expected, actual }: StateDifference): ExpectationMismatch {
  const isListOfTerms = Array.isArray(expected) && Array.isArray(actual) && expected.every((each) => typeof each === 'number');
  const wanted = JSON.stringify(expected);
  const got = actual === undefined ? 'nothing' : JSON.stringify(isListOfTerms ? actual.map(termOrValue) : actual);
  const place = path.reduce<string>((text, key) => (typeof key === 'number' ? `${text}[${key}]` : childJsonPath(text, key)), '');
  return {
    path: escapeAndTruncate(place, PATH_MAX),
    expected: excerpt(wanted, got),
    got: excerpt(got, wanted),
    data: { path, expected, actual: actual === undefined ? undefined : JSON.parse(got) },
  };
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

/** Returns the term of a log entry, and any other value as it is. */
function termOrValue(value: unknown): unknown {
  return isJsonObject(value) && typeof value['term'] === 'number' && typeof value['command'] === 'object' ? value['term'] : value;
}

/**
 * Finds the parts of an `expect` step that look like a check but can't fail. Objects are compared only on the keys given, so
 * `"state": {}` reads as "empty" but matches any dictionary.
 *
 * Returns the path of each `{}` whose actual value has keys, or `['']` if the whole step checks no value. A `{}` inside a list
 * isn't reported: it is a placeholder, and the list's length is still checked.
 */
export function findVacuousExpectations(expectation: Expectation, actual: ScenarioState): string[] {
  const { partial, agree, violated } = expectation;
  const parts = [partial, ...expectedNodeStates(expectation, actual)];
  const paths = parts.flatMap((part) => emptyObjects(part, actual, ''));
  const checksSomething = agree !== undefined || violated !== undefined || parts.some(checksAnyValue);
  return paths.length > 0 && !checksSomething ? [''] : paths.filter((path) => path !== '');
}

/** Rewrites `node` and `everyNode` as parts of the state, with the ids of the nodes that they stand for now. */
export function expectedNodeStates({ node, everyNode }: Expectation, state: ScenarioState): Json[] {
  const parts = node === undefined ? [] : [{ [node.id]: node.partial }];
  if (everyNode !== undefined) for (const [id, { up }] of Object.entries(state.nodes)) if (up) parts.push({ [id]: everyNode });
  return parts.map((nodes) => ({ nodes }));
}

function emptyObjects(expected: Json, actual: unknown, path: string): string[] {
  if (!isJsonObject(expected) || !isJsonObject(actual)) return [];
  const entries = Object.entries(expected);
  if (entries.length === 0) return Object.keys(actual).length === 0 ? [] : [escapeAndTruncate(path, PATH_MAX)];
  return entries.flatMap(([key, value]) => emptyObjects(value, Object.hasOwn(actual, key) ? actual[key] : null, childJsonPath(path, key)));
}

function checksAnyValue(expected: Json): boolean {
  return !isJsonObject(expected) || Object.values(expected).some(checksAnyValue);
}
