// Version 1 of the JSON inside a link to a run. To keep links short, objects are written as positional arrays, and trailing nulls
// are omitted:
//
//   [simulation version, title, setup, branches, cursor position, view, story name, story document]
//
// The setup and the commands use the scenario format, so the same parser validates both. This version must stay readable for
// ever: new fields may be appended, but an incompatible change needs a new version in its own file.

import { listUnionMembers } from '../../base/typeLevel.ts';
import type { NodeId } from '../../raft/types.ts';
import { parseJson } from '../../scenarios/decode/json.ts';
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  type JsonValueWithPath,
  readNullable,
  readObjectFields,
  readInteger,
  readKnownNodeId,
  readList,
  readNumber,
  readText,
  readEnum,
  throwUnexpectedValue,
} from '../../scenarios/decode/reader.ts';
import { readKnownBugNames, readRaftOptionOverrides, readRunSetup, RUN_SETUP_JSON_KEYS } from '../../scenarios/decode/readSetup.ts';
import { readScenarioStep, type StepValidationState } from '../../scenarios/decode/readStep.ts';
import { setupToScenarioFields, commandToScenarioStep } from '../../scenarios/export/writeRun.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import { EVENTS_MAX } from '../../trace/inputLimits.ts';
import type { EventId, MessageId } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { ComparedSteps, Json, StepDocument } from '../../trace/scenario.ts';
import type { ClusterSelection } from '../contract/cluster.ts';
import type { ComparisonSetupChange } from '../contract/comparison.ts';
import type { SavedBranch, SavedRun } from '../contract/engineProtocol.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../contract/pageState.ts';
import type { RunFingerprint, RunLinkContents, ShareLinkViewSettings } from './linkContents.ts';

const MAX_TEXT_LENGTH = 200;

export function encodeRunLinkV1({ run, made, view, told, document }: RunLinkContents): readonly unknown[] {
  const { setup, title, branches, branch, events, time } = run;
  const { mark = null, term = null, leader = null, commitIndex = null } = made.seen ?? {};
  const moment = trimTrailingDefaults([branch, events, Math.round(time * 1000), mark, term, commitIndex, leader], 0);
  return trimTrailingDefaults(
    [
      made.core,
      title,
      setupToScenarioFields(setup),
      writeBranches(branches),
      moment,
      view === null ? null : writeView(view),
      told,
      document === undefined ? null : parseJson(document),
    ],
    null,
  );
}

/**
 * Parses and validates the JSON of a version 1 link to a run.
 * @throws `ScenarioError` with the path of the invalid part
 */
export function decodeRunLinkV1(place: JsonValueWithPath): RunLinkContents {
  const { at } = readTuple(place, 'a run', 8);
  const setup = readRunSetup(readObjectFields(at(2, 'setup'), RUN_SETUP_JSON_KEYS));
  const branches = readBranches(at(3, 'branches'), setup);
  const moment = readTuple(at(4, 'moment'), 'a moment', 7);
  const branch = readInteger(moment.at(0, 'moment, branch', 0), 'a branch', { low: 0, high: branches.length - 1 });
  const shown = branches[branch];
  if (shown === undefined) return throwUnexpectedValue(at(3, 'branches'), 'at least one branch');
  const ids = nodeIdsAfterCommands(setup, shown.commands);
  const events = readInteger(moment.at(1, 'moment, events', 0), 'a number of events (where its branch ends)', {
    low: 0,
    high: shown.endEvents,
  });
  // The moment comes from the page's clock, which runs ahead of the simulation between two events.
  const time = Math.min(shown.endTime, readInteger(moment.at(2, 'moment, time', 0), 'microseconds', MICROS_RANGE) / 1000);
  const title = readNullable(at(1, 'title'), (text) => readText(text, 'a title', MAX_TEXT_LENGTH));
  const run: SavedRun = { setup, title, story: null, branches, branch, time, events };
  const core = readInteger(at(0, 'core'), 'a version of the core', { low: 1, high: MAX_SCENARIO_NUMERIC_VALUE });
  // The document is validated when it is opened, like a file.
  const document = at(7, 'document').value;
  return {
    run,
    made: { core, seen: readFingerprint(moment, ids) },
    view: readNullable(at(5, 'view'), (view) => readView(view, ids)),
    told: readNullable(at(6, 'story'), (told) => readText(told, 'the name of a run', MAX_TEXT_LENGTH)),
    ...(document !== null && { document: JSON.stringify(document) }),
  };
}

function readFingerprint({ at }: LinkPayloadArrayReader, ids: readonly NodeId[]): RunFingerprint | null {
  return readNullable(at(3, 'moment, mark'), (mark) => ({
    mark: readText(mark, 'the mark of a trace', MAX_TEXT_LENGTH),
    term: readInteger(at(4, 'moment, term', 0), 'a term', { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE }),
    commitIndex: readInteger(at(5, 'moment, commit index', 0), 'an index', { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE }),
    leader: readNullable(at(6, 'moment, leader'), (id) => readKnownNodeId(id, ids)),
  }));
}

// Helpers for positional arrays.

/** Drops the trailing elements that are null, an empty array or `defaultValue`. The reader restores them as defaults. */
export function trimTrailingDefaults(values: readonly unknown[], defaultValue: unknown): readonly unknown[] {
  const last = values.findLastIndex((value) => value !== null && value !== defaultValue && !(Array.isArray(value) && value.length === 0));
  return values.slice(0, last + 1);
}

/** Reads the elements of an array in a decoded share link, where fields are identified by position instead of by name. */
export interface LinkPayloadArrayReader {
  /** Returns the element at `index`, labelled `path` for error messages. An absent element has the value `missing`, or else null. */
  readonly at: (index: number, path: string, missing?: number) => JsonValueWithPath;
}

/**
 * Checks that the JSON value `place` is null or an array of at most `maxLength` elements, and returns a reader for the elements.
 * `what` names the array in error messages.
 */
export function readTuple(place: JsonValueWithPath, what: string, maxLength: number): LinkPayloadArrayReader {
  const list = place.value === null ? [] : readList(place, what, maxLength);
  return { at: (index, path, missing) => ({ path, value: list[index]?.value ?? missing ?? null }) };
}

// The view settings: `[speed, panel, selection, comparison]`.

const MAX_PANEL_ID_LENGTH = 40;
const SELECTIONS = listUnionMembers<ClusterSelection['kind']>({ node: true, message: true, entry: true, event: true, link: true });

function writeView({ speed, panel, selection, compared }: ShareLinkViewSettings): readonly unknown[] {
  return trimTrailingDefaults([writeSpeed(speed), panel, selection === null ? null : writeSelection(selection), compared], null);
}

function readView(place: JsonValueWithPath, ids: readonly NodeId[]): ShareLinkViewSettings {
  const { at } = readTuple(place, 'a view', 4);
  return {
    speed: readSpeed(at(0, 'speed')),
    panel: readNullable(at(1, 'panel'), (panel) => readText(panel, 'a panel', MAX_PANEL_ID_LENGTH)),
    selection: readNullable(at(2, 'selection'), (selection) => readSelection(selection, ids)),
    compared: readNullable(at(3, 'comparison'), readChange),
  };
}

/** Encodes a speed of 1/n as −n, so that 1/20 is −20 and 1/3 needs no decimals. 0 means as fast as possible. */
function writeSpeed(speed: number | null): number {
  if (speed === null) return 0;
  return speed >= 1 ? speed : -Number((1 / speed).toPrecision(12));
}

function readSpeed(place: JsonValueWithPath): number | null {
  const written = readNumber(place, 'a speed', { low: -1 / MIN_PLAYBACK_SPEED, high: MAX_PLAYBACK_SPEED });
  if (written === 0) return null;
  if (Math.abs(written) < 1) throwUnexpectedValue(place, 'a speed, or −n for one nth of it');
  return written < 0 ? -1 / written : written;
}

function readChange(place: JsonValueWithPath): ComparisonSetupChange {
  const fields = readObjectFields(place, ['options', 'bugs', 'core', 'steps']);
  return {
    ...(fields.has('options') ? { options: readRaftOptionOverrides(fields.at('options')) } : {}),
    ...(fields.has('bugs') ? { bugs: readKnownBugNames(fields.at('bugs')) } : {}),
    ...(fields.has('core') ? { core: true } : {}),
    ...(fields.has('steps') ? { steps: readComparedSteps(fields.at('steps')) } : {}),
  };
}

/** The steps themselves are validated when the second cluster starts, like those of a file. */
function readComparedSteps(place: JsonValueWithPath): ComparedSteps {
  const { at } = readObjectFields(place, ['a', 'b']);
  const read = (side: 'a' | 'b') => readList(at(side), 'steps', EVENTS_MAX).map(({ value }) => value as StepDocument);
  return { a: read('a'), b: read('b') };
}

/** Encodes a selection as, for example, `["event", 12]` or `["entry", "S1", 3]`. */
function writeSelection(selection: ClusterSelection): readonly unknown[] {
  switch (selection.kind) {
    case 'node':
      return ['node', selection.node];
    case 'message':
      return ['message', selection.message];
    case 'entry':
      return ['entry', selection.node, selection.index];
    case 'event':
      return ['event', selection.event];
    case 'link':
      return ['link', selection.a, selection.b];
  }
}

function readSelection(place: JsonValueWithPath, ids: readonly NodeId[]): ClusterSelection {
  const { at } = readTuple(place, 'what is selected', 3);
  const node = (index: number): NodeId => readKnownNodeId(at(index, 'selection'), ids);
  const number = (index: number, high = MAX_SCENARIO_NUMERIC_VALUE): number =>
    readInteger(at(index, 'selection'), 'a number', { low: 1, high });
  const kind = readEnum(at(0, 'selection'), SELECTIONS);
  switch (kind) {
    case 'node':
      return { kind, node: node(1) };
    case 'message':
      return { kind, message: number(1) };
    case 'entry':
      return { kind, node: node(1), index: number(2) };
    case 'event':
      return { kind, event: number(1, EVENTS_MAX) };
    case 'link':
      return { kind, a: node(1), b: node(2) };
  }
}

// Commands, which are encoded as steps of the scenario format.

/** Parses one command. `message` is the id to which the command's relative message id is added. */
function readCommand(place: JsonValueWithPath, message: MessageId, context: StepValidationState): RunCommand {
  const step = readScenarioStep({ ...place, value: withAbsoluteMessageId(message, place.value) }, context);
  if (step.kind === 'command') return step.command;
  const about = step.kind === 'messages' ? step.filter.id : null;
  if (step.kind !== 'messages' || about === null) return throwUnexpectedValue(place, 'a command');
  const { action, byMs } = step;
  return action === 'delay' ? { type: action, message: about, byMs } : { type: action, message: about };
}

/** Converts the relative message id in a step, if it has one, to an absolute id. */
function withAbsoluteMessageId(message: MessageId, step: Json | undefined): Json | undefined {
  if (!isObject(step)) return step;
  return Object.fromEntries(
    Object.entries(step).map(([key, value]) => [
      key,
      isObject(value) && typeof value.id === 'number' ? { ...value, id: message + value.id } : value,
    ]),
  );
}

function isObject(value: Json | undefined): value is { readonly [key: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

// Branches. Each is encoded as its commands and its end. A later branch also names an earlier one and the number of leading
// commands that they share, so that those are written only once.
//
// Times (in microseconds), event counts and message ids are relative to the previous command. Repeated actions therefore produce
// identical text, which compresses well. For example, commands at 100, 200 and 300 ms are each written with the time 100000.

/** Far more branches than a user could tell apart. */
const MAX_BRANCHES = 1000;
const MICROS_RANGE = { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE * 1000 };
const EVENTS_RANGE = { low: 0, high: EVENTS_MAX };

/** The position after a command, relative to which the next command is encoded. */
interface DeltaBase {
  readonly micros: number;
  readonly events: EventId;
  /** The id of the last message that a command targeted. */
  readonly message: MessageId;
}

function advanceBase(base: DeltaBase, { time, afterEvents, command }: RecordedCommand): DeltaBase {
  return { micros: Math.round(time * 1000), events: afterEvents + 1, message: 'message' in command ? command.message : base.message };
}

function baseAfter(commands: readonly RecordedCommand[]): DeltaBase {
  return commands.reduce(advanceBase, { micros: 0, events: 0, message: 0 });
}

/** Returns the ids of the initial nodes, and of the nodes that these commands add. */
export function nodeIdsAfterCommands({ cluster }: RunSetup, commands: readonly RecordedCommand[]): NodeId[] {
  const added = commands.flatMap(({ command }) => (command.type === 'addNode' ? [command.node] : []));
  return [...cluster.nodes.map(({ id }) => id), ...added];
}

function writeBranches(branches: readonly SavedBranch[]): readonly unknown[] {
  return branches.map(({ commands, partedAfter, endTime, endEvents }, place) => {
    const parted = commands.findIndex(({ afterEvents }) => afterEvents >= partedAfter);
    const shared = place === 0 ? 0 : parted < 0 ? commands.length : parted;
    const from = branches.slice(0, place).findIndex((other) => haveSamePrefix(other.commands, commands, shared));
    let base = baseAfter(from < 0 ? [] : commands.slice(0, shared));
    const rows = commands.slice(from < 0 ? 0 : shared).map((recorded) => {
      const row = writeRow(recorded, base);
      base = advanceBase(base, recorded);
      return row;
    });
    return [rows, Math.round(endTime * 1000) - base.micros, endEvents - base.events, ...(place === 0 ? [] : [from, shared])];
  });
}

function writeRow({ time, afterEvents, command }: RecordedCommand, { micros, events, message }: DeltaBase): readonly unknown[] {
  const step = commandToScenarioStep('message' in command ? { ...command, message: command.message - message } : command);
  return [Math.round(time * 1000) - micros, afterEvents - events, step];
}

function haveSamePrefix(a: readonly RecordedCommand[], b: readonly RecordedCommand[], length: number): boolean {
  return a.length >= length && JSON.stringify(a.slice(0, length)) === JSON.stringify(b.slice(0, length));
}

function readBranches(place: JsonValueWithPath, setup: RunSetup): SavedBranch[] {
  const read: SavedBranch[] = [];
  for (const at of readList(place, 'a list of branches', MAX_BRANCHES)) read.push(readBranch(at, setup, read));
  return read;
}

function readBranch(place: JsonValueWithPath, setup: RunSetup, others: readonly SavedBranch[]): SavedBranch {
  const id = others.length;
  const name = `branch ${id + 1}`;
  const [rows, micros, events, from, sharing] = readList(place, 'a branch', 5);
  if (rows === undefined || micros === undefined || events === undefined)
    return throwUnexpectedValue({ ...place, path: name }, 'its commands and its end');
  const source = from === undefined ? -1 : readInteger({ ...from, path: name }, 'an earlier branch', { low: -1, high: id - 1 });
  const known = others[source]?.commands;
  const shared =
    sharing === undefined
      ? 0
      : readInteger({ ...sharing, path: name }, 'a number of shared commands', {
          low: 0,
          high: known?.length ?? MAX_SCENARIO_NUMERIC_VALUE,
        });
  const commands = known?.slice(0, shared) ?? [];
  const ids = nodeIdsAfterCommands(setup, commands);
  let base = baseAfter(commands);
  for (const row of readList(rows, 'a list of commands')) {
    const recorded = readRow({ ...row, path: `${name}, command ${commands.length + 1}` }, base, {
      ids,
      mode: setup.network.mode,
      time: 0,
    });
    commands.push(recorded);
    base = advanceBase(base, recorded);
  }
  const endTime = (base.micros + readInteger({ ...micros, path: `${name}, end` }, 'microseconds', MICROS_RANGE)) / 1000;
  // The value is -1 if the event of the branch's last command has not happened yet.
  const endEvents =
    base.events + readInteger({ ...events, path: `${name}, end` }, 'a number of events', { low: -1, high: EVENTS_MAX - base.events });
  const own = id === 0 ? null : (commands[shared] ?? { time: endTime, afterEvents: endEvents, command: null });
  return { id, partedAt: own?.time ?? 0, partedAfter: own?.afterEvents ?? 0, endTime, endEvents, begunBy: own?.command ?? null, commands };
}

function readRow(
  place: JsonValueWithPath,
  { micros, events, message }: DeltaBase,
  context: Parameters<typeof readCommand>[2],
): RecordedCommand {
  const [time, after, step] = readList(place, 'a command with its time', 3);
  if (time === undefined || after === undefined || step === undefined) return throwUnexpectedValue(place, 'a command with its time');
  const at = (part: JsonValueWithPath): JsonValueWithPath => ({ ...part, path: place.path });
  return {
    time: (micros + readInteger(at(time), 'microseconds', MICROS_RANGE)) / 1000,
    afterEvents: events + readInteger(at(after), 'a number of events', { ...EVENTS_RANGE, high: EVENTS_MAX - events }),
    command: readCommand(at(step), message, context),
  };
}
