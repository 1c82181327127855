// Parses and validates a scenario document. The result is either a `Scenario` or a one-sentence error that says what is wrong and where.

import { listUnionMembers, type KeysOfUnion } from '../../base/typeLevel.ts';
import { bugNames } from '../../bugs/registry.ts';
import type { NodeId } from '../../raft/types.ts';
import {
  type NextRun,
  SCENARIO_VERSION,
  type StoryDocument,
  type StoryLevel,
  type StoryPointer,
  type Until,
} from '../../trace/scenario.ts';
import { PARAGRAPHS_MAX } from '../../trace/inputLimits.ts';
import type { ParsedChapter, ParsedStory } from '../../trace/story.ts';
import type { Scenario } from '../decodedScenario.ts';
import { parseJson } from './json.ts';
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  describeJsonValue,
  type JsonObjectWithPath,
  type JsonValueWithPath,
  requireExactlyOneKey,
  readOptional,
  readBoolean,
  readObjectFields,
  readNonBlankText,
  readInteger,
  readKnownNodeId,
  readList,
  readNumber,
  readValueOrList,
  readText,
  readTrueOnlyFlag,
  readEnum,
  readWordLimitedText,
  throwUnexpectedValue,
  ROOT_JSON_PATH,
  ScenarioError,
} from './reader.ts';
import { readRunSetup, RUN_SETUP_JSON_KEYS } from './readSetup.ts';
import { readScenarioSteps } from './readSteps.ts';

/** The maximum length of a scenario document, in characters. */
export const MAX_SCENARIO_TEXT_LENGTH = 5_000_000;
const NAME_MAX = 200;
const DESCRIPTION_MAX = 10_000;

/**
 * Parses and validates the JSON text of a scenario document.
 * @throws ScenarioError if the text is too long, isn't JSON, or isn't a valid scenario
 */
export function decodeScenario(text: string): Scenario {
  if (text.length > MAX_SCENARIO_TEXT_LENGTH) {
    throw new ScenarioError(ROOT_JSON_PATH, `at most ${MAX_SCENARIO_TEXT_LENGTH} characters`, String(text.length));
  }
  return readScenario({ path: ROOT_JSON_PATH, value: parseJson(text) });
}

/**
 * Validates already parsed JSON as a scenario, and fills in the defaults.
 * @throws ScenarioError
 */
export function readScenario(input: JsonValueWithPath): Scenario {
  const all = readObjectFields(input, null, 'a scenario (an object)');
  if (all.has('runs') && all.has('card')) throwUnexpectedValue(input, 'a scenario', 'a lesson, which has to be built into the site');
  const version = all.at('version');
  if (version.value !== SCENARIO_VERSION) throwUnexpectedValue(version, `the version ${SCENARIO_VERSION}`);
  const fields = readObjectFields(input, [
    'version',
    'name',
    'description',
    ...RUN_SETUP_JSON_KEYS,
    'exact',
    'steps',
    ...STORY_KEYS,
    '$schema',
  ]);
  const text = (key: string, max: number): string | null =>
    readOptional<string | null>(fields.at(key), null, (at) => readText(at, `a ${key}`, max));
  const name = text('name', NAME_MAX);
  const description = text('description', DESCRIPTION_MAX);
  const setup = readRunSetup(fields);
  const { cluster, network } = setup;
  const context = { ids: cluster.nodes.map(({ id }) => id), mode: network.mode, time: 0 };
  const exact = readOptional(fields.at('exact'), false, readBoolean);
  const steps = readScenarioSteps(
    readOptional(fields.at('steps'), [], (at) => readList(at, 'a list of steps')),
    context,
  );
  return {
    name,
    description,
    setup,
    exact,
    steps,
    // Read after the steps, because the story may mention nodes that they add.
    story: readStory(fields, { ids: context.ids, steps: steps.length, bugs: cluster.bugs.length > 0 }),
  };
}

// The story, which narrates the run: `cites`, `level`, `speed`, `chapters` and `ending`.

const STORY_KEYS = listUnionMembers<keyof StoryDocument>({ cites: true, level: true, speed: true, chapters: true, ending: true });
const POINTER_KEYS = listUnionMembers<Exclude<KeysOfUnion<StoryPointer>, 'text'>>({ node: true, entry: true, link: true });
const NEXT_RUN_KEYS = listUnionMembers<Exclude<KeysOfUnion<NextRun>, 'text'>>({
  scenario: true,
  bug: true,
  comparison: true,
  withoutBug: true,
});

/** The facts about a run that its story's references are validated against. */
interface StoryContext {
  readonly ids: readonly NodeId[];
  /** The number of steps in the scenario. */
  readonly steps: number;
  /** True if the cluster has a known bug enabled. */
  readonly bugs: boolean;
}

const CHAPTER_NAME_MAX = 40;
const PARAGRAPH_WORDS_MAX = 60;
const SENTENCE_MAX = 600;
const LINK_TEXT_MAX = 60;
const LINKS_MAX = 3;
/** Each chapter is labelled with one letter. */
const CHAPTERS_MAX = 26;
/** The playback speeds that a scenario document may specify. The range is the same as on the page. */
export const PLAYBACK_SPEED_RANGE = { low: 0.001, high: 100 };

function readStory(fields: JsonObjectWithPath, context: StoryContext): ParsedStory {
  const chapters = readOptional(fields.at('chapters'), [], (at) => readList(at, 'a list of chapters', CHAPTERS_MAX));
  return {
    cites: readOptional(fields.at('cites'), [], (at) => readList(at, 'a list of sections')).map(readPaperCitation),
    level: readOptional<StoryLevel | null>(fields.at('level'), null, readLevel),
    speed: readOptional<number | null>(fields.at('speed'), null, (at) => readNumber(at, 'virtual seconds a second', PLAYBACK_SPEED_RANGE)),
    chapters: readChapters(chapters, context),
    ending: readOptional<ParsedStory['ending']>(fields.at('ending'), null, (at) => readEnding(at, context)),
  };
}

/**
 * Reads a citation: a section of the Raft paper (`P5.4.2`) or dissertation (`T6.4`), a figure (`Figure 8`), the correction to the
 * dissertation (`raft-dev 2015`), or an issue (`etcd #8243`).
 */
export function readPaperCitation(input: JsonValueWithPath): string {
  const text = readText(input, 'a section', LINK_TEXT_MAX);
  return /^([PT]\d+(\.\d+)*|Figure \d+|raft-dev \d{4}|\w+ #\d+)$/.test(text)
    ? text
    : throwUnexpectedValue(input, 'a section such as "P5.4.2" or "T6.4", or "Figure 8"');
}

function readLevel(input: JsonValueWithPath): StoryLevel {
  return readInteger(input, 'a level', { low: 1, high: 3 }) as StoryLevel;
}

function readChapters(inputs: readonly JsonValueWithPath[], context: StoryContext): ParsedChapter[] {
  const chapters: ParsedChapter[] = [];
  for (const [i, input] of inputs.entries()) {
    const fields = readObjectFields(input, ['name', 'until', 'text', 'look'], 'a chapter (an object)');
    const until = readUntil(fields.at('until'), context, i === inputs.length - 1);
    checkOrder(fields.at('until'), until, chapters);
    chapters.push({
      name: readNonBlankText(fields.at('name'), 'a name', CHAPTER_NAME_MAX),
      until,
      text: readParagraphs(fields.at('text')),
      look: readLinks(fields.at('look'), (at) => readStoryHighlightLink(at, context)),
    });
  }
  return chapters;
}

function readUntil(input: JsonValueWithPath, { steps }: StoryContext, last: boolean): Until | null {
  if (input.value === undefined)
    return last ? null : throwUnexpectedValue(input, 'where the chapter ends (only the last may leave it out)');
  const fields = readObjectFields(input, ['step', 'time'], 'a step or a time, such as {"step": 3}');
  const key = requireExactlyOneKey(fields, ['step', 'time']);
  if (key === 'time') return { time: readNumber(fields.at('time'), 'a virtual time', { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE }) };
  const step = readInteger(fields.at('step'), 'the number of a step', { low: 1, high: MAX_SCENARIO_NUMERIC_VALUE });
  return step <= steps ? { step } : throwUnexpectedValue(fields.at('step'), `one of the ${steps} steps, which count from 1`);
}

/** Checks that a chapter ends after all earlier ones. An end given as a step can't be compared with one given as a time. */
function checkOrder(input: JsonValueWithPath, until: Until | null, before: readonly ParsedChapter[]): void {
  for (const { until: earlier } of before) {
    if (until === null || earlier === null) continue;
    if ('step' in until && 'step' in earlier && until.step <= earlier.step)
      throwUnexpectedValue(input, `a step after ${earlier.step}, where an earlier chapter ends`);
    if ('time' in until && 'time' in earlier && until.time <= earlier.time)
      throwUnexpectedValue(input, `a time after ${earlier.time}, where an earlier chapter ends`);
  }
}

function readParagraphs(input: JsonValueWithPath): string[] {
  if (Array.isArray(input.value) && input.value.length === 0) throwUnexpectedValue(input, 'one paragraph or two');
  if (Array.isArray(input.value) && input.value.length > PARAGRAPHS_MAX)
    throwUnexpectedValue(input, `at most ${PARAGRAPHS_MAX} paragraphs`, String(input.value.length));
  return readValueOrList(input, (at) => readWordLimitedText(at, 'a paragraph', PARAGRAPH_WORDS_MAX));
}

/** Reads a reference, in a scenario's narration, to a node, a log entry or a network link that the user should look at. */
export function readStoryHighlightLink(input: JsonValueWithPath, { ids }: Pick<StoryContext, 'ids'>): StoryPointer {
  const fields = readObjectFields(input, ['text', ...POINTER_KEYS], 'something to look at (an object)');
  const text = readNonBlankText(fields.at('text'), 'the words of the link', LINK_TEXT_MAX);
  const key = requireExactlyOneKey(fields, POINTER_KEYS);
  const at = fields.at(key);
  if (key === 'node') return { text, node: readKnownNodeId(at, ids) };
  if (key === 'entry') {
    const entry = readObjectFields(at, ['node', 'index'], 'an entry, such as {"node": "S1", "index": 2}');
    const index = readInteger(entry.at('index'), 'an index', { low: 1, high: MAX_SCENARIO_NUMERIC_VALUE });
    return { text, entry: { node: readKnownNodeId(entry.at('node'), ids), index } };
  }
  const [from, to, ...more] = readList(at, 'two nodes, such as ["S1", "S2"]');
  if (from === undefined || to === undefined || more.length > 0) return throwUnexpectedValue(at, 'two nodes, such as ["S1", "S2"]');
  const link = [readKnownNodeId(from, ids), readKnownNodeId(to, ids)] as const;
  return link[0] === link[1] ? throwUnexpectedValue(to, 'another node than the first') : { text, link };
}

function readEnding(input: JsonValueWithPath, { bugs }: StoryContext): ParsedStory['ending'] {
  const fields = readObjectFields(input, ['saw', 'try'], 'an ending (an object)');
  return {
    saw: readOptional<string | null>(fields.at('saw'), null, (at) => readNonBlankText(at, 'a sentence', SENTENCE_MAX)),
    try: readLinks(fields.at('try'), (at) => readNextRun(at, bugs)),
  };
}

/**
 * Reads a suggestion for what to run next. Scenario and comparison names aren't checked against the library, because the document
 * may come from elsewhere.
 */
function readNextRun(input: JsonValueWithPath, hasBug: boolean): NextRun {
  const fields = readObjectFields(input, ['text', ...NEXT_RUN_KEYS], 'something to try (an object)');
  const text = readNonBlankText(fields.at('text'), 'the words of the link', LINK_TEXT_MAX);
  const key = requireExactlyOneKey(fields, NEXT_RUN_KEYS);
  const at = fields.at(key);
  if (key === 'bug') return { text, bug: readEnum(at, bugNames) };
  if (key === 'scenario') return { text, scenario: readNonBlankText(at, 'the name of a scenario', LINK_TEXT_MAX) };
  if (key === 'comparison') return { text, comparison: readNonBlankText(at, 'the name of a comparison', LINK_TEXT_MAX) };
  return hasBug
    ? { text, withoutBug: readTrueOnlyFlag(at) }
    : throwUnexpectedValue(input, 'a run with a bug, as this says to take it out', describeJsonValue(at.value));
}

function readLinks<T>(input: JsonValueWithPath, read: (input: JsonValueWithPath) => T): T[] {
  return readOptional(input, [], (at) => readList(at, 'a list', LINKS_MAX)).map(read);
}
