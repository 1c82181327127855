// Finds valid parts of an expectation that can't match what their author meant. Under `not` or `absent`, they would pass silently.

import { escapeAndTruncate } from '../base/escapeText.ts';
import type { Json, MatcherDocument, ScenarioNodeState, ScenarioState } from '../trace/scenario.ts';
import { childJsonPath, isJsonObject } from './decode/reader.ts';
import { hasMatcherKey } from './decode/readExpectation.ts';
import type { Expectation } from './decodedScenario.ts';
import { PATH_MAX } from './expectation.ts';
import { entriesOf, valueAt } from './jsonAccess.ts';

export interface ExpectationMistake {
  readonly path: string;
  readonly mistake: 'impossibleCommand' | 'otherType' | 'roundOutsideRepeat' | 'notWritten' | 'nodeDown' | 'inSnapshot' | 'partOfReason';
}

export function* findExpectationMistakes({ partial, node, everyNode }: Expectation, state: ScenarioState): Generator<ExpectationMistake> {
  yield* mistakesIn(partial, state, '');
  yield* partialReasons(partial, state);
  for (const [id, each] of entriesOf(partial['nodes'])) yield* mistakesAboutNode(each, state.nodes[id], childJsonPath('nodes', id));
  const parts: [expected: Json, actual: ScenarioNodeState | undefined, path: string][] = [];
  if (node !== undefined) parts.push([node.partial, state.nodes[node.id], 'node']);
  if (everyNode !== undefined) for (const each of Object.values(state.nodes)) if (each.up) parts.push([everyNode, each, 'everyNode']);
  for (const part of parts) {
    yield* mistakesIn(...part);
    yield* mistakesAboutNode(...part);
  }
}

/** Finds the parts that hold only because the node is down, or has discarded the start of its log. */
function* mistakesAboutNode(expected: Json, actual: ScenarioNodeState | undefined, path: string): Generator<ExpectationMistake> {
  if (actual === undefined) return;
  if (!actual.up && valueAt(expected, ['up']) === undefined) {
    if (valueAt(expected, ['role']) !== undefined) yield mistakeAt(`${path}.role`, 'nodeDown');
    if (valueAt(expected, ['state']) !== undefined) yield mistakeAt(`${path}.state`, 'nodeDown');
  }
  if (isOnlyInSnapshot(valueAt(expected, ['log', 'not', 'contains', 'command', 'set']), actual))
    yield mistakeAt(`${path}.log`, 'inSnapshot');
}

/** Returns whether a node has applied the `set` with these operands, and no longer has its entry. */
function isOnlyInSnapshot(operands: unknown, { firstIndex, state, log }: ScenarioNodeState): boolean {
  const [key, value] = Array.isArray(operands) ? (operands as readonly unknown[]) : [];
  if (firstIndex === 1 || typeof key !== 'string' || typeof value !== 'string' || valueAt(state, [key]) !== value) return false;
  return !log.some(({ command }) => JSON.stringify(valueAt(command, ['set'])) === JSON.stringify(operands));
}

/** Finds a forbidden reason that is only a part of an actual one. */
function* partialReasons(partial: Json, state: ScenarioState): Generator<ExpectationMistake> {
  for (const list of ['requests', 'refusals'] as const) {
    const text = valueAt(partial, [list, 'not', 'contains', 'reason']);
    if (typeof text === 'string' && state[list].some(({ reason }) => reason !== text && reason?.includes(text)))
      yield mistakeAt(`${list}.not.contains.reason`, 'partOfReason');
  }
}

function mistakeAt(path: string, mistake: ExpectationMistake['mistake']): ExpectationMistake {
  return { path: escapeAndTruncate(path, PATH_MAX), mistake };
}

/** `actual` is undefined if there is no single value to compare with, as under `contains`. */
function* mistakesIn(expected: Json, actual: unknown, path: string): Generator<ExpectationMistake> {
  // Inside a `repeat`, every `{i}` has been replaced by now.
  if (typeof expected === 'string' && expected.includes('{i}') && expected !== actual) yield mistakeAt(path, 'roundOutsideRepeat');
  if (Array.isArray(expected)) {
    // Lists of different lengths aren't compared by element, and reading an element may compute it.
    const list = Array.isArray(actual) && actual.length === expected.length ? actual : undefined;
    for (const [i, each] of (expected as readonly Json[]).entries()) yield* mistakesIn(each, elementAt(list, i), `${path}[${i}]`);
  } else if (!isJsonObject(expected)) return;
  else if (hasMatcherKey(expected) && !isJsonObject(actual)) yield* mistakesInMatcher(expected, actual, path);
  else for (const [key, each] of Object.entries(expected)) yield* mistakesInField(key, each, actual, childJsonPath(path, key));
}

function* mistakesInField(key: string, expected: Json, parent: unknown, path: string): Generator<ExpectationMistake> {
  const actual = isJsonObject(parent) && Object.hasOwn(parent, key) ? parent[key] : undefined;
  if (key.includes('{i}') && actual === undefined) yield mistakeAt(path, 'roundOutsideRepeat');
  if (key === 'command' && isImpossibleCommand(expected)) yield mistakeAt(path, 'impossibleCommand');
  yield* mistakesIn(expected, actual, path);
}

function* mistakesInMatcher(matcher: MatcherDocument, actual: unknown, path: string): Generator<ExpectationMistake> {
  const { not, oneOf, last, contains } = matcher;
  if (not !== undefined && needsOtherType(not, actual)) yield mistakeAt(path, 'otherType');
  if (not !== undefined) yield* mistakesIn(not, actual, `${path}.not`);
  if (Array.isArray(oneOf)) for (const each of oneOf as readonly Json[]) yield* mistakesIn(each, actual, `${path}.oneOf`);
  if (last !== undefined) yield* mistakesIn(last, elementAt(actual, -1), `${path}.last`);
  if (contains !== undefined) yield* mistakesIn(contains, undefined, `${path}.contains`);
}

function elementAt(list: unknown, index: number): unknown {
  return Array.isArray(list) ? list.at(index) : undefined;
}

/** Validation can't tell the type of a stored value or a request's result, which only the run shows. */
function needsOtherType(expected: Json, actual: unknown): boolean {
  if (expected === null || actual === null || actual === undefined) return false;
  if (!isJsonObject(expected)) return typeof expected !== typeof actual;
  const { atLeast, atMost, oneOf, length, last, contains }: MatcherDocument = expected;
  if ((length ?? last ?? contains) !== undefined && !Array.isArray(actual)) return true;
  if ((atLeast ?? atMost) !== undefined && typeof actual !== 'number') return true;
  return oneOf?.every((each) => needsOtherType(each, actual)) ?? false;
}

/** A command has one operation, with all its operands. Only the old value of a `cas` may be null. */
function isImpossibleCommand(command: Json): boolean {
  if (!isJsonObject(command)) return false;
  const operations = Object.entries(command).filter(
    ([name, operands]) => ['set', 'append', 'cas', 'delete', 'read', 'config'].includes(name) && !hasMatcherKey(operands),
  );
  if (operations.length > 1) return true;
  const [name, operands] = operations[0] ?? [];
  if (!Array.isArray(operands)) return false;
  return operands.length !== (name === 'cas' ? 3 : 2) || operands[0] === null || operands.at(-1) === null;
}
