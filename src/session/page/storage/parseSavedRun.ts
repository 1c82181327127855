/**
 * Parses the stored text of a saved run as untrusted input, since an older or newer version of the page may have written it. Only
 * the structure is validated here; the simulation worker reports an error if the run can't be replayed.
 */
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  type JsonValueWithPath,
  readNullable,
  readOptional,
  readBoolean,
  readObjectFields,
  readInteger,
  readList,
  readNumber,
  readText,
  throwUnexpectedValue,
  ScenarioError,
} from '../../../scenarios/decode/reader.ts';
import { defaultClientV1 } from '../../../scenarios/defaultsV1.ts';
import { readRunSetup, RUN_SETUP_JSON_KEYS } from '../../../scenarios/decode/readSetup.ts';
import type { RecordedCommand, RunCommand } from '../../../trace/command.ts';
import type { Json, NextRun, StoryLevel, StoryPointer } from '../../../trace/scenario.ts';
import type { Chapter, StoryPlaybackPosition } from '../../../trace/story.ts';
import type { TraceChecksums } from '../../../trace/traceChecksums.ts';
import type { BrokenAssumption, Violation } from '../../../trace/verdict.ts';
import type { SavedBranch, SavedRun } from '../../contract/engineProtocol.ts';
import type { ClusterSelection } from '../../contract/cluster.ts';
import type { ComparisonSetupChange } from '../../contract/comparison.ts';
import type { EngineRefusalReason } from '../../contract/refusalReason.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../contract/pageState.ts';
import type { LessonRunInfo, RunFailure, RunStory, HomeworkRunInfo } from '../../contract/runStory.ts';
import type { SavedViewSettings, RunWithViewSettings } from '../savedView.ts';
import { SAVE_FORMAT_VERSION } from './savedRunRow.ts';

const NON_NEGATIVE_RANGE = { low: 0, high: Number.MAX_SAFE_INTEGER };
const SELECTION_KINDS: readonly string[] = ['node', 'message', 'entry', 'event', 'link'] satisfies ClusterSelection['kind'][];

/** Matches the start of a saved run's text. This tells it apart from a scenario document, which has no `run` key. */
export const SAVED_RUN_TEXT_PATTERN = /^\{("version":\d+,)?"run":/;

/** Parses a saved run and its view settings. Returns the reason instead if the text is malformed or from a newer version. */
export function parseSavedRun(text: string): RunWithViewSettings | EngineRefusalReason {
  try {
    const root = readObjectFields({ path: 'kept', value: JSON.parse(text) as Json }, null);
    // The first version wrote no version number.
    if (readOptional(root.at('version'), 1, count) > SAVE_FORMAT_VERSION) return { kind: 'keptByNewer' };
    return { run: readRun(root.at('run')), view: readView(root.at('view')) };
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof SyntaxError) return { kind: 'document', defect: `${error.message}.` };
    throw error;
  }
}

function readRun(place: JsonValueWithPath): SavedRun {
  const { at } = readObjectFields(place, null);
  const branches = readList(at('branches')).map(readBranch);
  const branch = count(at('branch'));
  if (!branches.some(({ id }) => id === branch)) throwUnexpectedValue(at('branch'), 'one of its branches');
  return {
    setup: readRunSetup(readObjectFields(at('setup'), RUN_SETUP_JSON_KEYS)),
    title: readNullable(at('title'), text),
    story: readNullable(at('story'), readStory),
    branches,
    branch,
    time: time(at('time')),
    events: count(at('events')),
  };
}

function readBranch(place: JsonValueWithPath): SavedBranch {
  const { at, has } = readObjectFields(place, null);
  return {
    id: count(at('id')),
    partedAt: time(at('partedAt')),
    partedAfter: count(at('partedAfter')),
    begunBy: readNullable(at('begunBy'), readCommand),
    endTime: time(at('endTime')),
    endEvents: count(at('endEvents')),
    commands: list(at('commands'), readRecorded),
    ...(has('marks') ? { marks: readMarks(at('marks')) } : {}),
  };
}

function readRecorded(place: JsonValueWithPath): RecordedCommand {
  const { at } = readObjectFields(place, null);
  return { time: time(at('time')), afterEvents: count(at('afterEvents')), command: readCommand(at('command')) };
}

/** Reads a command, checking only that it has a type. The simulation decides whether it is valid. */
function readCommand(place: JsonValueWithPath): RunCommand {
  text(readObjectFields(place, null).at('type'));
  const command = place.value as unknown as RunCommand;
  if (command.type !== 'startClient') return command;
  // Fill in settings that didn't exist when the run was saved. Existing keys must keep their order, because the hash that finds
  // the run's row depends on it.
  const { settings } = command;
  return { ...command, settings: { ...settings, ...defaultClientV1, ...settings } };
}

function readMarks(place: JsonValueWithPath): TraceChecksums {
  const { at } = readObjectFields(place, null);
  return { every: count(at('every')), marks: list(at('marks'), (mark) => readInteger(mark, 'a mark', { low: 0, high: 2 ** 32 })) };
}

function readStory(place: JsonValueWithPath): RunStory {
  const { at, has } = readObjectFields(place, null);
  return {
    name: readNullable(at('name'), text),
    description: readNullable(at('description'), text),
    cites: list(at('cites'), text),
    level: readNullable(at('level'), (level) => readInteger(level, 'a level', { low: 1, high: 3 }) as StoryLevel),
    speed: readNullable(at('speed'), speed),
    chapters: list(at('chapters'), readChapter),
    ending: readNullable(at('ending'), (ending) => {
      const { at: of } = readObjectFields(ending, null);
      return { saw: readNullable(of('saw'), text), try: list(of('try'), readObjectWithText<NextRun>) };
    }),
    violations: list(at('violations'), readViolation),
    end: moment(at('end')),
    document: text(at('document')),
    changed: readBoolean(at('changed')),
    ...(has('lesson') ? { lesson: readLesson(at('lesson')) } : {}),
    ...(has('task') ? { task: readTask(at('task')) } : {}),
    // The engine computes the results again.
    ...(has('recording') ? { recording: { steps: [], nodes: [], violated: [], changedStep: -1 } } : {}),
    ...(has('failure') ? { failure: readFailure(at('failure')) } : {}),
  };
}

function readFailure(place: JsonValueWithPath): RunFailure {
  const { at, has } = readObjectFields(place, null);
  if (has('sentence')) return { kind: 'test', at: moment(at('at')), sentence: text(at('sentence')) };
  const values = { path: text(at('path')), expected: text(at('expected')), got: text(at('got')) };
  return { kind: 'assertion', at: moment(at('at')), step: count(at('step')), ...values };
}

function readChapter(place: JsonValueWithPath): Chapter {
  const { at } = readObjectFields(place, null);
  return {
    name: text(at('name')),
    until: moment(at('until')),
    text: list(at('text'), text),
    look: list(at('look'), readObjectWithText<StoryPointer>),
  };
}

function readViolation(place: JsonValueWithPath): Violation {
  const { at, has } = readObjectFields(place, null);
  text(readObjectFields(at('detail'), null).at('kind'));
  return {
    property: text(at('property')),
    time: time(at('time')),
    event: count(at('event')),
    detail: at('detail').value as unknown as Violation['detail'],
    nodes: list(at('nodes'), text),
    index: readNullable(at('index'), count),
    ...(has('brokenAssumptions') ? { brokenAssumptions: list(at('brokenAssumptions'), readBrokenAssumption) } : {}),
  };
}

function readBrokenAssumption(place: JsonValueWithPath): BrokenAssumption {
  const { at, has } = readObjectFields(place, null);
  return {
    command: readCommand(at('command')) as BrokenAssumption['command'],
    event: count(at('event')),
    ...(has('restarted') ? { restarted: list(at('restarted'), text) } : {}),
  };
}

function readLesson(place: JsonValueWithPath): LessonRunInfo {
  const { at, has } = readObjectFields(place, null);
  return {
    id: text(at('id')),
    step: count(at('step')),
    asks: readBoolean(at('asks')),
    ...(has('outcome') ? { outcome: readBoolean(at('outcome')) } : {}),
    ...(has('told') ? { told: readBoolean(at('told')) } : {}),
    begins: readBeginning(at('begins')),
  };
}

function readTask(place: JsonValueWithPath): HomeworkRunInfo {
  const { at, has } = readObjectFields(place, null);
  return {
    link: text(at('link')),
    name: readNullable(at('name'), text),
    answer: readNullable(at('answer'), text),
    ...(has('isSavedByName') ? { isSavedByName: readBoolean(at('isSavedByName')) } : {}),
    ...(has('forbidden') ? { forbidden: readList(at('forbidden')).map(text) } : {}),
    begins: readBeginning(at('begins')),
  };
}

function readBeginning(place: JsonValueWithPath): LessonRunInfo['begins'] {
  const { at, has } = readObjectFields(place, null);
  return { event: count(at('event')), commands: count(at('commands')), ...(has('time') ? { time: time(at('time')) } : {}) };
}

function readView(place: JsonValueWithPath): SavedViewSettings {
  const { at } = readObjectFields(place, null);
  return {
    selection: readNullable(at('selection'), (selection) => {
      const kind = text(readObjectFields(selection, null).at('kind'));
      return SELECTION_KINDS.includes(kind) ? (selection.value as unknown as ClusterSelection) : null;
    }),
    speed: readNullable(at('speed'), speed),
    // Not validated further: the second cluster refuses to start with unknown settings, and the page says why.
    compared: readNullable(at('compared'), (change) => (readObjectFields(change, null), change.value as ComparisonSetupChange)),
  };
}

/** Reads a `StoryPointer` or `NextRun`, checking only its `text`. The scenario decoder validated the rest before the run was saved. */
function readObjectWithText<T extends StoryPointer | NextRun>(place: JsonValueWithPath): T {
  text(readObjectFields(place, null).at('text'));
  return place.value as unknown as T;
}

function moment(place: JsonValueWithPath): StoryPlaybackPosition {
  const { at } = readObjectFields(place, null);
  return { event: count(at('event')), time: time(at('time')) };
}

function list<T>(place: JsonValueWithPath, read: (place: JsonValueWithPath) => T): T[] {
  return readList(place, 'a list', MAX_SCENARIO_NUMERIC_VALUE).map(read);
}

function text(place: JsonValueWithPath): string {
  return readText(place, 'text', MAX_SCENARIO_NUMERIC_VALUE);
}

function count(place: JsonValueWithPath): number {
  return readInteger(place, 'a number', NON_NEGATIVE_RANGE);
}

function time(place: JsonValueWithPath): number {
  return readNumber(place, 'a time', NON_NEGATIVE_RANGE);
}

function speed(place: JsonValueWithPath): number {
  return readNumber(place, 'a speed', { low: MIN_PLAYBACK_SPEED, high: MAX_PLAYBACK_SPEED });
}
