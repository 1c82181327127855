// Finds assertions that a write or a key is absent, before anything has written it. They fail only if a node invents data, and are
// usually left behind when a step is edited or moved.

import { escapeAndTruncate } from '../base/escapeText.ts';
import type { Run } from '../trace/run.ts';
import type { Json } from '../trace/scenario.ts';
import { childJsonPath, isJsonObject } from './decode/reader.ts';
import type { Expectation } from './decodedScenario.ts';
import { PATH_MAX } from './expectation.ts';
import { entriesOf, valueAt } from './jsonAccess.ts';

const OPERATIONS = ['set', 'append', 'cas', 'delete'];

/** A part of an expectation that requires something to be absent. */
export interface AbsenceCheck {
  readonly path: string;
  /** What has to be absent, as JSON text: a key such as `"x"`, or an operation such as `["set",["x","1"]]`. */
  readonly subject: string;
}

export function findAbsenceChecks({ partial, node, everyNode }: Expectation): AbsenceCheck[] {
  const named = entriesOf(partial['nodes']).flatMap(([id, each]) => absenceChecksOfNode(each, childJsonPath('nodes', id)));
  return [...named, ...absenceChecksOfNode(node?.partial, 'node'), ...absenceChecksOfNode(everyNode, 'everyNode')].map(
    ({ path, subject }) => ({ path: escapeAndTruncate(path, PATH_MAX), subject }),
  );
}

/**
 * Returns a function that says whether a prepared log or the run's first `count` commands may have written an `AbsenceCheck`'s
 * subject. An automatic client may write anything.
 */
export function createWriteLookup({ cluster, commands }: Run): (subject: string, count: number) => boolean {
  const writtenAfter = new Map<string, number>();
  const add = (command: unknown, count: number): void => {
    for (const operation of literalOperationsOf(command))
      for (const subject of [JSON.stringify(operation), JSON.stringify([operation[1]].flat()[0])])
        if (!writtenAfter.has(subject)) writtenAfter.set(subject, count);
  };
  for (const { log } of cluster.nodes) for (const { command } of log) add(command, 0);
  for (const [i, { command }] of commands.entries()) if (command.type === 'propose') add(command.command, i + 1);
  const firstClient = commands.findIndex(({ command }) => command.type === 'startClient');
  return (subject, count) => (firstClient >= 0 && firstClient < count) || (writtenAfter.get(subject) ?? Infinity) <= count;
}

function absenceChecksOfNode(expected: Json | undefined, path: string): AbsenceCheck[] {
  const commands = literalOperationsOf(valueAt(expected, ['log', 'not', 'contains', 'command']));
  const keys = entriesOf(valueAt(expected, ['state'])).filter(([, value]) => valueAt(value, ['absent']) === true);
  return [
    ...commands.map((operation) => ({ path: `${path}.log`, subject: JSON.stringify(operation) })),
    ...keys.map(([key]) => ({ path: childJsonPath(`${path}.state`, key), subject: JSON.stringify(key) })),
  ];
}

/** Returns a command's operation with its operands, unless one of them is a matcher. */
function literalOperationsOf(command: unknown): [name: string, operands: Json][] {
  return entriesOf(command).filter(([name, operands]) => OPERATIONS.includes(name) && ![operands].flat().some(isJsonObject));
}
