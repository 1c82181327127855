// Finds assertions that a write or a key is absent, in a run that never writes it. They pass whatever the nodes do, and are usually
// left behind when a step's key or value is edited.

import { escapeAndTruncate } from '../base/escapeText.ts';
import type { Run } from '../trace/run.ts';
import type { Json } from '../trace/scenario.ts';
import { childJsonPath, isJsonObject } from './decode/reader.ts';
import type { Expectation } from './decodedScenario.ts';
import { PATH_MAX } from './expectation.ts';

const OPERATIONS = ['set', 'append', 'cas', 'delete'];

/** A part of an expectation that requires something to be absent. */
export interface AbsenceCheck {
  readonly path: string;
  /** Identifies the command or the key, in the form that `findWritten` returns. */
  readonly subject: string;
}

export function findAbsenceChecks({ partial, node, everyNode }: Expectation): AbsenceCheck[] {
  const named = entriesOf(partial['nodes']).flatMap(([id, each]) => absenceChecksOfNode(each, childJsonPath('nodes', id)));
  return [...named, ...absenceChecksOfNode(node?.partial, 'node'), ...absenceChecksOfNode(everyNode, 'everyNode')].map(
    ({ path, subject }) => ({ path: escapeAndTruncate(path, PATH_MAX), subject }),
  );
}

/** Returns the commands and keys that the run writes or starts with. Null if it has an automatic client, which may write anything. */
export function findWritten({ cluster, commands }: Pick<Run, 'cluster' | 'commands'>): ReadonlySet<string> | null {
  if (commands.some(({ command }) => command.type === 'startClient')) return null;
  const prepared = cluster.nodes.flatMap(({ log }) => log.map(({ command }) => command));
  const proposed = commands.flatMap(({ command }) => (command.type === 'propose' ? [command.command] : []));
  const operations = [...prepared, ...proposed].flatMap(literalOperationsOf);
  return new Set(operations.flatMap((operation) => [JSON.stringify(operation), JSON.stringify([operation[1]].flat()[0])]));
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

function entriesOf(value: unknown): [string, Json][] {
  return isJsonObject(value) ? Object.entries(value as Record<string, Json>) : [];
}

function valueAt(root: unknown, keys: readonly string[]): unknown {
  return keys.reduce((value, key) => (isJsonObject(value) ? value[key] : undefined), root);
}
