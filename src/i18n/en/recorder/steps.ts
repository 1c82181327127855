// Puts a scenario's step into words. The common steps have values that can be edited. In the others, only the node can.

import { readScenarioStep } from '../../../scenarios/decode/readStep.ts';
import { isJsonObject, ScenarioError } from '../../../scenarios/decode/reader.ts';
import type { FilterDocument, Json, StepDocument } from '../../../trace/scenario.ts';
import { type EditableText, editableToPlainText, type EditableValue, joinPhrases, phrase } from '../../editableText.ts';
import { fieldsOf } from '../expectedValues.ts';
import { capitalize, readModeWord } from '../nouns.ts';
import { describeCommandAsStep } from './commands.ts';
import { describeExpectation, describeValue, editableNode, editableValue, formatStepNode } from './conditions.ts';

const duration = (ms: number, ...path: string[]) => editableValue(ms, path, `${ms} ms`);

/** An `expect` step continues the word "Assert", which the page colours. */
export function describeScenarioStep(step: StepDocument): EditableText {
  const action = describeAction(step);
  return step.at === undefined ? action : phrase`${action}, at ${duration(step.at, 'at')}`;
}

function describeAction(step: StepDocument): EditableText {
  if ('expect' in step) return phrase`that ${describeExpectation(step.expect, ['expect'])}`;
  if ('let' in step)
    return phrase`Call ${joinPhrases(
      Object.entries(step.let).map(([name, node]) => phrase`${editableNode(node, 'let', name)} “${name}”`),
      ', ',
    )}`;
  if ('repeat' in step) {
    // An id such as "S{i}" is valid only once it has its number.
    const written = JSON.stringify(step.steps);
    const firstRound = JSON.parse(written.replaceAll('{i}', '1')) as StepDocument[];
    const inner = firstRound.map((each) => `${'expect' in each ? 'Assert ' : ''}${editableToPlainText(describeScenarioStep(each))}`);
    return phrase`Repeat ${editableValue(step.repeat, ['repeat'])} times (${written.includes('{i}') ? 'first round: ' : ''}${inner.join('. ')})`;
  }
  return describeWait(step) ?? describeRequest(step) ?? describePartition(step) ?? describeMessages(step) ?? describeCommand(step);
}

function describeWait(step: StepDocument): EditableText | null {
  if ('run' in step) return phrase`Run for ${duration(step.run, 'run')}`;
  if ('runEvents' in step) return phrase`Run ${editableValue(step.runEvents, ['runEvents'])} ${step.runEvents === 1 ? 'event' : 'events'}`;
  if ('quiesce' in step) return ['Deliver until no message is in flight'];
  if ('settle' in step) return ['Deliver all messages and two rounds of heartbeats'];
  if (!('until' in step)) return null;
  const limit = step.within === undefined ? '' : phrase`, for at most ${duration(step.within, 'within')}`;
  return phrase`Wait until ${describeExpectation(step.until, ['until'])}${limit}`;
}

function describeRequest(step: StepDocument): EditableText | null {
  if ('read' in step) {
    const { key, to, mode } = step.read;
    return phrase`Read ${editableValue(key, ['read', 'key'])} from ${editableNode(to, 'read', 'to')}${mode ? ` (${readModeWord(mode)})` : ''}`;
  }
  if (!('propose' in step) || step.propose.set === undefined || step.propose.client !== undefined) return null;
  const write = joinPhrases(
    step.propose.set.map((each, i) => editableValue(each, ['propose', 'set', i])),
    ' = ',
  );
  return phrase`Write ${write} to ${editableNode(step.propose.to, 'propose', 'to')}`;
}

function describePartition(step: StepDocument): EditableText | null {
  if (!('partition' in step) || step.partition.length === 0) return null;
  const groups = step.partition.map((group, i) =>
    group === 'rest'
      ? ['the rest']
      : joinPhrases(
          group.map((node, k) => editableNode(node, 'partition', i, k)),
          ', ',
        ),
  );
  if (groups.length === 1) return step.partition[0] === 'rest' ? ['Connect all nodes'] : phrase`Isolate every node except ${groups.flat()}`;
  return phrase`Partition ${joinPhrases(groups, groups.length === 2 ? ' from ' : ' | ')}`;
}

function describeMessages(step: StepDocument): EditableText | null {
  const action = ['deliver', 'drop', 'duplicate', 'hold', 'delay'].find((key) => key in step);
  if (action === undefined) return null;
  const { type, from, to, nth, count, newest, byMs, ...others } = Reflect.get(step, action) as FilterDocument & { byMs?: number };
  const end = (key: string, nodes: unknown) => {
    const listed = Array.isArray(nodes)
      ? joinPhrases(
          nodes.map((node, i) => editableNode(node, action, key, i)),
          ' or ',
        )
      : null;
    return nodes === undefined ? '' : phrase` ${key} ${listed ?? editableNode(nodes, action, key)}`;
  };
  const kind = [type ?? 'message'].flat().join(' or ');
  const details = Object.entries(others).map(([key, value]) =>
    key === 'entries' ? (value ? 'entries' : 'no entries') : `${key} ${String(value)}`,
  );
  const which = describeChosenMessages(kind, nth, count, newest);
  const delay = byMs === undefined ? '' : phrase` by ${duration(byMs, action, 'byMs')}`;
  return phrase`${capitalize(action)} ${which}${end('from', from)}${end('to', to)}${details.length > 0 ? ` with ${details.join(' and ')}` : ''}${delay}`;
}

function describeChosenMessages(kind: string, nth?: number, count?: number, newest = false): string {
  if (nth !== undefined && nth > 1) return `${kind} number ${nth}${newest ? ' (newest first)' : ''}`;
  const end = newest ? 'newest' : 'first';
  if (nth === 1 || count === 1) return `the ${end} ${kind}`;
  if (count !== undefined) return `the ${end} ${count} ${kind === 'message' ? 'messages' : `${kind} messages`}`;
  return `every ${kind}${newest ? ' (newest first)' : ''}`;
}

function describeCommand({ at: _at, note: _note, ...step }: StepDocument): EditableText {
  const sentence = formatCommand(step as Json, 'addNode' in step ? [] : textsIn(step));
  if (sentence === null) return describeValue(step, []);
  const node = 'addNode' in step || 'stopClient' in step ? null : findSubject(step);
  const [before = '', after, ...more] = node === null ? [] : sentence.split(` ${node.text}`);
  return node === null || after === undefined || more.length > 0 ? [sentence] : phrase`${before} ${node}${after}`;
}

/** Returns the node that a step acts on, as in `{"crash": "S1"}` or `{"slow": {"node": "S1"}}`. */
function findSubject(step: object): EditableValue | null {
  const isNode = (value: unknown): boolean => typeof value === 'string' || (isJsonObject(value) && 'who' in value);
  for (const [action, value] of fieldsOf(step)) {
    if (isNode(value) && action !== 'which' && action !== 'inbox') return editableNode(value, action);
    const field = fieldsOf(value).find(([key]) => ['node', 'via', 'to'].includes(key));
    if (field !== undefined) return editableNode(field[1], action, field[0]);
  }
  return null;
}

/** The document has been validated, so any text in a step may count as a known node, even if the run ended before adding it. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** Null if the step can't be read on its own, as when both ends of a link are the same reference. */
function formatCommand(value: Json, ids: string[]): string | null {
  const scope = { ids, names: { has: () => true, add: () => undefined }, resolve: formatStepNode };
  try {
    const read = readScenarioStep({ path: 'step', value }, { ...scope, mode: 'timed', time: 0 });
    return read.kind === 'command' ? describeCommandAsStep(read.command) : null;
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}
