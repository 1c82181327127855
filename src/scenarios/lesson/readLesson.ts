// Validates lesson documents and converts them to `Lesson` objects, and builds the "Find the bug" exercises. An invalid document
// gives a one-sentence error that says what is wrong and where.

import { bugNames } from '../../bugs/registry.ts';
import { type Bug, findBug } from '../../bugs/zoo.ts';
import { ruleDescriptions } from '../../raft/ruleDescriptions.ts';
import { paperRules } from '../../raft/rules.ts';
import { type Json, SCENARIO_VERSION } from '../../trace/scenario.ts';
import { decodeScenario, readCitation, readScenario } from '../decode/decode.ts';
import {
  type DocumentFields,
  type DocumentValue,
  readOptional,
  readFields,
  readNonBlankText,
  readInteger,
  readList,
  readEnum,
  readWordLimitedText,
  rejectValue,
  ROOT_PATH,
} from '../decode/reader.ts';
import type { Scenario, ScenarioStep } from '../decodedScenario.ts';
import { zooScenarios } from '../scenarioZoo.ts';
import type { Lesson, LessonCard, LessonCondition, LessonStep, AnswerOption, PredictStep, ShowStep } from './lessonDocument.ts';
import { readLessonStep, MAX_STEP_WORDS } from './readLessonStep.ts';

const NAME_MAX = 40;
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
  const fields = readFields(
    { path: ROOT_PATH, value: document },
    ['number', 'name', 'question', 'minutes', 'runs', 'steps', 'card'],
    'a lesson (an object)',
  );
  const runs = readRuns(fields.at('runs'));
  const steps: LessonStep[] = [];
  for (const input of readList(fields.at('steps'), 'a list of steps')) steps.push(readLessonStep(input, runs, steps.at(-1) ?? null));
  if (steps.length === 0) rejectValue(fields.at('steps'), 'at least one step');
  return {
    number: readInteger(fields.at('number'), 'its place in the course', NUMBER),
    name: readNonBlankText(fields.at('name'), 'a name', NAME_MAX),
    question: readNonBlankText(fields.at('question'), 'what it asks, in a line', QUESTION_MAX),
    minutes: readInteger(fields.at('minutes'), 'how long it takes, in minutes', MINUTES),
    steps,
    card: readCard(fields.at('card')),
  };
}

/** Reads a lesson's runs: scenarios by name, in the format of docs/reference/scenario-format.md, where `version` is optional. */
function readRuns(input: DocumentValue): ReadonlyMap<string, Scenario> {
  const fields: DocumentFields = readFields(input, null, 'runs by name (an object)');
  return new Map(
    fields.keys.map((name) => {
      const { path, value } = fields.at(name);
      readFields({ path, value }, null, 'a scenario (an object)');
      const scenario = readScenario({ path, value: { version: SCENARIO_VERSION, name, ...(value as Readonly<Record<string, Json>>) } });
      return scenario.setup.network.mode === 'timed'
        ? [name, scenario]
        : rejectValue(fields.at(name), 'a timed run (a manual one has nothing to play)');
    }),
  );
}

function readCardSentence(input: DocumentValue): string {
  return readWordLimitedText(input, 'a sentence', CARD_WORDS);
}

function readCard(input: DocumentValue): LessonCard {
  const fields = readFields(input, ['title', 'start', 'end', 'rule', 'cites', 'without', 'ask'], 'a card (an object)');
  return {
    title: readNonBlankText(fields.at('title'), 'a title', QUESTION_MAX),
    start: readCardSentence(fields.at('start')),
    end: readCardSentence(fields.at('end')),
    rule: readCardSentence(fields.at('rule')),
    cites: readList(fields.at('cites'), 'a list of sections').map(readCitation),
    without: readOptional(fields.at('without'), [], (at) => readList(at, 'a list of bugs')).map((each) => {
      const bug = readFields(each, ['text', 'bug'], 'a bug, and what it does (an object)');
      return { text: readNonBlankText(bug.at('text'), 'what it does', QUESTION_MAX), bug: readEnum(bug.at('bug'), bugNames) };
    }),
    ask: readOptional<LessonCard['ask']>(fields.at('ask'), null, (at) => {
      const ask = readFields(at, ['text', 'question', 'values'], 'a question with numbers (an object)');
      const [text, question] = [
        readCardSentence(ask.at('text')),
        readNonBlankText(ask.at('question'), 'the name of a question', QUESTION_MAX),
      ];
      return { text, question, values: ask.at('values').value ?? {} };
    }),
  };
}

// "Find the bug" exercises, read from `../find-the-bug.json`. Each shows a run that fails because of a known bug, and offers four
// rules of which one is that bug.

/**
 * A "Find the bug" exercise: a lesson that shows a failing run, then asks which of four rules is the bug. Its id and name don't
 * reveal the answer.
 */
export interface FindTheBugLesson extends LessonWithId {
  readonly bug: Bug;
  readonly steps: readonly [ShowStep, PredictStep];
}

const RULE_COUNT = 4;
const RULE_WORDS = 20;
const BECAUSE_WORDS = 60;
const QUESTION_WORDS = 22;
const BUG_MINUTES = 2;
/** The virtual time inserted between the steps of a manual run, which would otherwise all happen at once. */
const PACE_MS = 20;
/** A manual run that never picks single messages is converted to a timed one. Each `settle` becomes this long a wait, at `LATENCY_MS`. */
const SETTLE_MS = 150;
const LATENCY_MS = 10;

const ALWAYS: LessonCondition = [];
const NEVER: LessonCondition = [{ is: 'any', of: [] }];

/**
 * Reads the document of all "Find the bug" exercises.
 * @throws ScenarioError
 */
export function readFindTheBugLessons(document: Json): FindTheBugLesson[] {
  const fields = readFields({ path: ROOT_PATH, value: document }, ['question', 'bugs'], 'a question, and the bugs (an object)');
  const question = readWordLimitedText(fields.at('question'), 'a question', QUESTION_WORDS);
  return readList(fields.at('bugs'), 'a list of bugs').map((input) => readFindTheBugLesson(input, question));
}

function readFindTheBugLesson(input: DocumentValue, question: string): FindTheBugLesson {
  const fields = readFields(input, ['bug', 'name', 'words', 'rules', 'card'], 'a bug to find (an object)');
  const bug = findBug(readEnum(fields.at('bug'), bugNames)) ?? rejectValue(fields.at('bug'), 'a bug of the zoo');
  const { run, until } = anonymousRunOf(bug);
  const options = readList(fields.at('rules'), 'a list of rules', RULE_COUNT).map((each) => readRule(each, bug));
  if (options.length < RULE_COUNT) rejectValue(fields.at('rules'), `${RULE_COUNT} rules`, String(options.length));
  const words = readWordLimitedText(fields.at('words'), 'what is to be seen', MAX_STEP_WORDS);
  const name = readNonBlankText(fields.at('name'), 'a name that doesn’t tell which bug it is', NAME_MAX);
  const card = readFields(fields.at('card'), ['end', 'rule', 'cites'], 'a card (an object)');
  return {
    bug,
    id: `find-${bug.number}`,
    number: bug.number,
    name,
    question,
    minutes: BUG_MINUTES,
    card: {
      title: name,
      start: options.find(({ when }) => when === ALWAYS)?.text ?? rejectValue(fields.at('rules'), `the rule ${bug.rule}`),
      end: readCardSentence(card.at('end')),
      rule: readCardSentence(card.at('rule')),
      cites: readList(card.at('cites'), 'a list of sections').map(readCitation),
      ask: null,
      without: [{ text: bug.seenIn, bug: bug.name }],
    },
    steps: [
      { kind: 'show', run, at: 0, until, words, panel: 'logs', speed: null },
      {
        kind: 'predict',
        run,
        at: until,
        until,
        speed: null,
        words: '',
        panel: 'logs',
        question,
        asks: { by: 'choice', options },
        after: null,
      },
    ],
  };
}

/** Reads one of the offered rules. The correct answer is the rule that the bug overrides, so the document needn't mark it. */
function readRule(input: DocumentValue, bug: Bug): AnswerOption {
  const fields = readFields(input, ['rule', 'text', 'because'], 'a rule as the code has it (an object)');
  const rule = readEnum(fields.at('rule'), Object.keys({ ...ruleDescriptions, ...paperRules }));
  return {
    text: readWordLimitedText(fields.at('text'), 'a rule', RULE_WORDS),
    when: rule === bug.rule ? ALWAYS : NEVER,
    because: readWordLimitedText(fields.at('because'), 'what it hears', BECAUSE_WORDS),
  };
}

/** Returns the bug's scenario without the name and story that would give the answer away, spread over time so that it can be played. */
function anonymousRunOf({ name }: Bug): { readonly run: Scenario; readonly until: number } {
  const { setup, exact, steps } = decodeScenario(zooScenarios.find(({ id }) => id === name)?.text ?? '');
  const run = { name: null, description: null, exact, story: { cites: [], level: null, speed: null, chapters: [], ending: null } };
  if (setup.network.mode === 'timed') return { run: { ...run, setup, steps }, until: durationOf(steps) };
  if (steps.every(({ kind }) => kind === 'command' || kind === 'settle')) {
    const network = { ...setup.network, mode: 'timed', latencyMs: [LATENCY_MS, LATENCY_MS] } as const;
    const timed = steps.map((step): ScenarioStep => (step.kind === 'settle' ? { kind: 'run', byMs: SETTLE_MS } : step));
    return { run: { ...run, setup: { ...setup, network }, steps: timed }, until: durationOf(timed) };
  }
  return {
    run: { ...run, setup, steps: steps.map((step, i) => ({ ...step, at: (i + 1) * PACE_MS })) },
    until: (steps.length + 1) * PACE_MS,
  };
}

function durationOf(steps: readonly ScenarioStep[]): number {
  return steps.reduce((time, step) => time + (step.kind === 'run' ? step.byMs : 0), 0);
}
