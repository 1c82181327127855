// Validates lesson documents and converts them to `Lesson` objects. An invalid document gives a one-sentence error
// that says what is wrong and where.

import { bugNames } from '../../bugs/registry.ts';
import { type Json, SCENARIO_VERSION } from '../../trace/scenario.ts';
import { readPaperCitation, readScenario } from '../decode/decode.ts';
import {
  type JsonObjectWithPath,
  type JsonValueWithPath,
  readOptional,
  readObjectFields,
  readNonBlankText,
  readInteger,
  readList,
  readBoolean,
  readEnum,
  readWordLimitedText,
  throwUnexpectedValue,
  ROOT_JSON_PATH,
} from '../decode/reader.ts';
import type { Scenario } from '../decodedScenario.ts';
import type { Lesson, LessonSummaryCard, LessonStep } from './lessonDocument.ts';
import { readLessonStep } from './readLessonStep.ts';

export const NAME_MAX = 40;
const QUESTION_MAX = 60;
const CARD_WORDS = 30;
const NUMBER = { low: 1, high: 99 };
const MINUTES = { low: 1, high: 10 };

export interface LessonWithId extends Lesson {
  /** The id by which links and saved progress refer to the lesson. */
  readonly id: string;
}

/**
 * Reads lesson documents, given by id, and returns the lessons sorted by number.
 * @throws ScenarioError
 */
export function readLessons(documents: Readonly<Record<string, Json>>): LessonWithId[] {
  return Object.entries(documents)
    .map(([id, document]) => ({ id, ...readLesson(document) }))
    .sort((a, b) => a.number - b.number);
}

/**
 * Validates a lesson document and converts it to a `Lesson`.
 * @throws ScenarioError
 */
export function readLesson(document: Json): Lesson {
  const fields = readObjectFields(
    { path: ROOT_JSON_PATH, value: document },
    ['number', 'name', 'question', 'minutes', 'logsFirst', 'runs', 'steps', 'card'],
    'a lesson (an object)',
  );
  const runs = readRuns(fields.at('runs'));
  const steps: LessonStep[] = [];
  for (const input of readList(fields.at('steps'), 'a list of steps')) steps.push(readLessonStep(input, runs, steps.at(-1) ?? null));
  if (steps.length === 0) throwUnexpectedValue(fields.at('steps'), 'at least one step');
  return {
    number: readInteger(fields.at('number'), 'its place in the course', NUMBER),
    name: readNonBlankText(fields.at('name'), 'a name', NAME_MAX),
    question: readNonBlankText(fields.at('question'), 'what it asks, in a line', QUESTION_MAX),
    minutes: readInteger(fields.at('minutes'), 'how long it takes, in minutes', MINUTES),
    logsFirst: readOptional(fields.at('logsFirst'), false, readBoolean),
    steps,
    card: readCard(fields.at('card')),
  };
}

/** Reads a lesson's runs: scenarios by name, in the format of docs/reference/scenario-format.md, where `version` is optional. */
function readRuns(input: JsonValueWithPath): ReadonlyMap<string, Scenario> {
  const fields: JsonObjectWithPath = readObjectFields(input, null, 'runs by name (an object)');
  return new Map(
    fields.keys.map((name) => {
      const { path, value } = fields.at(name);
      readObjectFields({ path, value }, null, 'a scenario (an object)');
      const scenario = readScenario({ path, value: { version: SCENARIO_VERSION, name, ...(value as Readonly<Record<string, Json>>) } });
      return scenario.setup.network.mode === 'timed'
        ? [name, scenario]
        : throwUnexpectedValue(fields.at(name), 'a timed run (a manual one has nothing to play)');
    }),
  );
}

export function readSummaryCardSentence(input: JsonValueWithPath): string {
  return readWordLimitedText(input, 'a sentence', CARD_WORDS);
}

function readCard(input: JsonValueWithPath): LessonSummaryCard {
  const fields = readObjectFields(input, ['title', 'start', 'end', 'rule', 'cites', 'without', 'ask'], 'a card (an object)');
  return {
    title: readNonBlankText(fields.at('title'), 'a title', QUESTION_MAX),
    start: readSummaryCardSentence(fields.at('start')),
    end: readSummaryCardSentence(fields.at('end')),
    rule: readSummaryCardSentence(fields.at('rule')),
    cites: readList(fields.at('cites'), 'a list of sections').map(readPaperCitation),
    without: readOptional(fields.at('without'), [], (at) => readList(at, 'a list of bugs')).map((each) => {
      const bug = readObjectFields(each, ['text', 'bug'], 'a bug, and what it does (an object)');
      return { text: readNonBlankText(bug.at('text'), 'what it does', QUESTION_MAX), bug: readEnum(bug.at('bug'), bugNames) };
    }),
    ask: readOptional<LessonSummaryCard['ask']>(fields.at('ask'), null, (at) => {
      const ask = readObjectFields(at, ['text', 'question', 'values'], 'a question with numbers (an object)');
      const [text, question] = [
        readSummaryCardSentence(ask.at('text')),
        readNonBlankText(ask.at('question'), 'the name of a question', QUESTION_MAX),
      ];
      return { text, question, values: ask.at('values').value ?? {} };
    }),
  };
}
