// Encodes homework tasks and their answers as URL fragments, and parses and validates such links.

import { invariants } from '../../checking/invariants.ts';
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  type JsonValueWithPath,
  readNullable,
  readNonBlankText,
  readInteger,
  readKnownNodeId,
  readList,
  readText,
  readEnum,
  throwUnexpectedValue,
} from '../../scenarios/decode/reader.ts';
import { KEY_MAX, NODES_MAX, VALUE_MAX } from '../../trace/inputLimits.ts';
import { packLink, unpackLink } from '../links/link.ts';
import { readTuple, nodeIdsAfterCommands, decodeRunLinkV1, trimTrailingDefaults, encodeRunLinkV1 } from '../links/version1.ts';
import {
  studentActionKinds,
  MAX_TASK_GOALS,
  type HomeworkRun,
  type HomeworkAnswer,
  MAX_STUDENT_NAME_LENGTH,
  CONDITION_OPERATORS,
  type HomeworkTask,
  type TaskGoal,
  MAX_TASK_TEXT_LENGTH,
  MAX_TASK_TITLE_LENGTH,
} from './task.ts';

export function writeTaskLink(task: HomeworkTask): string {
  return packLink('t', encodeTaskLinkV1(task));
}

export function writeAnswerLink(answer: HomeworkAnswer): string {
  return packLink('a', writeAnswerV1(answer));
}

/**
 * Parses the URL fragment of a homework task's link.
 * @throws LinkError
 */
export function readTaskLink(hash: string): HomeworkTask {
  return unpackLink(hash, 't', readTaskV1);
}

/**
 * Parses the URL fragment of a link to a student's answer.
 * @throws LinkError
 */
export function readAnswerLink(hash: string): HomeworkAnswer {
  return unpackLink(hash, 'a', readAnswerV1);
}

// Version 1 of the link format, which must stay readable for ever. Trailing nulls are omitted, and runs are encoded as in
// links/version1.ts.
//
//   task:   [title, text, start, allowed, goals, max actions, max microseconds, per-student seeds]
//   answer: [task, name, run]

const COUNT_RANGE = { low: 1, high: MAX_SCENARIO_NUMERIC_VALUE };

/** For each kind of goal, the fields that follow the kind in its encoded array. */
const goalFields = {
  leader: ['node'],
  leaders: ['count'],
  down: ['node'],
  term: ['term'],
  committed: ['node', 'index'],
  committedByAll: ['index'],
  entry: ['node', 'index', 'term'],
  gone: ['index', 'term'],
  value: ['node', 'key', 'value'],
  broken: ['property'],
} as const satisfies { readonly [K in TaskGoal['kind']]: readonly (keyof Extract<TaskGoal, { readonly kind: K }>)[] };
const goalKinds = Object.keys(goalFields) as TaskGoal['kind'][];

/** Encodes a task as the JSON array of version 1 of the link format. */
export function encodeTaskLinkV1({ title, text, start, allowed, goals, most, ownSeeds }: HomeworkTask): readonly unknown[] {
  const micros = most.ms === null ? null : Math.round(most.ms * 1000);
  return trimTrailingDefaults(
    [title, text, writeRun(start), allowed, goals.map(writeGoal), most.actions, micros, ownSeeds ? 1 : null],
    null,
  );
}

/** @throws `ScenarioError` with the path of the invalid part */
function readTaskV1(place: JsonValueWithPath): HomeworkTask {
  const { at } = readTuple(place, 'a task', 8);
  const start = readRun(at(2, 'start'));
  const ids = nodeIdsAfterCommands(start.run.setup, start.run.branches[0]?.commands ?? []);
  const goals = readList(at(4, 'goals'), 'a list of goals', MAX_TASK_GOALS);
  if (goals.length === 0) throwUnexpectedValue(at(4, 'goals'), 'at least one goal');
  const micros = readNullable(at(6, 'most time'), (most) =>
    readInteger(most, 'microseconds', { low: 1, high: MAX_SCENARIO_NUMERIC_VALUE * 1000 }),
  );
  return {
    title: readNonBlankText(at(0, 'title'), 'a title', MAX_TASK_TITLE_LENGTH),
    text: readText(at(1, 'text'), 'what there is to do', MAX_TASK_TEXT_LENGTH),
    start,
    allowed: readList(at(3, 'allowed'), 'a list of actions', studentActionKinds.length).map((kind) => readEnum(kind, studentActionKinds)),
    goals: goals.map((goal, i) => readGoal({ ...goal, path: `goal ${i + 1}` }, ids)),
    most: {
      actions: readNullable(at(5, 'most actions'), (most) => readInteger(most, 'a number of actions', COUNT_RANGE)),
      ms: micros === null ? null : micros / 1000,
    },
    ownSeeds: readInteger(at(7, 'own seeds', 0), 'whether everybody has a seed', { low: 0, high: 1 }) === 1,
  };
}

function writeAnswerV1({ task, name, run }: HomeworkAnswer): readonly unknown[] {
  return [encodeTaskLinkV1(task), name, writeRun(run)];
}

/** @throws `ScenarioError` with the path of the invalid part */
function readAnswerV1(place: JsonValueWithPath): HomeworkAnswer {
  const { at } = readTuple(place, 'an answer', 3);
  return {
    task: readTaskV1(at(0, 'task')),
    name: readNonBlankText(at(1, 'name'), 'a name', MAX_STUDENT_NAME_LENGTH),
    run: readRun(at(2, 'run')),
  };
}

function writeRun({ run, made }: HomeworkRun): readonly unknown[] {
  return encodeRunLinkV1({ run, made, view: null, told: null });
}

function readRun(place: JsonValueWithPath): HomeworkRun {
  const { run, made } = decodeRunLinkV1(place);
  return run.branches.length === 1
    ? { run, made }
    : throwUnexpectedValue({ path: place.path, value: null }, 'a run with one branch', `${run.branches.length}`);
}

function writeGoal(goal: TaskGoal): readonly unknown[] {
  const fields: Readonly<Record<string, unknown>> = { ...goal };
  return [goal.kind, ...goalFields[goal.kind].map((field) => fields[field])];
}

function readGoal(place: JsonValueWithPath, ids: readonly string[]): TaskGoal {
  const { at } = readTuple(place, 'a goal', 4);
  const node = (): string => readKnownNodeId(at(1, place.path), ids);
  const number = (nth: number, low = 1): number => readInteger(at(nth, place.path), 'a number', { low, high: MAX_SCENARIO_NUMERIC_VALUE });
  const kind = readEnum(at(0, place.path), goalKinds);
  switch (kind) {
    case 'leader':
    case 'down':
      return { kind, node: node() };
    case 'leaders':
      return { kind, count: readInteger(at(1, place.path), 'a number of nodes', { low: 0, high: NODES_MAX }) };
    case 'term':
      return { kind, term: number(1) };
    case 'committed':
      return { kind, node: node(), index: number(2) };
    case 'committedByAll':
      return { kind, index: number(1) };
    case 'entry':
      return { kind, node: node(), index: number(2), term: number(3, 0) };
    case 'gone':
      return { kind, index: number(1), term: number(2, 0) };
    case 'value': {
      const key = readText(at(2, place.path), 'a key', KEY_MAX);
      if (CONDITION_OPERATORS.includes(key)) throwUnexpectedValue(at(2, place.path), 'a key that is no word of conditions');
      return { kind, node: node(), key, value: readText(at(3, place.path), 'a value', VALUE_MAX) };
    }
    case 'broken':
      return {
        kind,
        property: readEnum(
          at(1, place.path),
          invariants.map(({ property }) => property),
        ),
      };
  }
}
