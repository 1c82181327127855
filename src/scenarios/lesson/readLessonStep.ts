/** Reads and validates one step of a lesson document: `show`, `predict`, `reveal`, `do` or `play`. */
import type { NodeId } from '../../raft/types.ts';
import {
  COUNT_MAX,
  type DocumentFields,
  type DocumentValue,
  onlyKey,
  optional,
  readFields,
  readFilled,
  readInteger,
  readKnownId,
  readList,
  readNumber,
  readWord,
  readWords,
  refuse,
} from '../decode/reader.ts';
import { readStep } from '../decode/readStep.ts';
import { readCited, readLook } from '../decode/decode.ts';
import type { Scenario, ScenarioStep } from '../decodedScenario.ts';
import {
  type AskedNumber,
  type ComparedValue,
  type DecidingRule,
  type DoStep,
  type Goal,
  type LessonQuestion,
  type LessonStep,
  type Option,
  type ShowStep,
  type SidePanel,
  sidePanels,
  signs,
  type Slip,
} from './lessonDocument.ts';
import { readCondition, readEvent, readFacts, readReading } from './readCondition.ts';

// The four kinds of question in a `predict` step: multiple choice, picking a node, entering numbers, and drawing a log.

const ASKING_KEYS = ['options', 'node', 'reasons', 'numbers', 'draw', 'slips', 'right', 'otherwise'] as const;

const OPTION_WORDS = 20;
const BECAUSE_WORDS = 60;
const LABEL_MAX = 40;
const OPTIONS = { least: 2, most: 5 };
const NUMBER = { low: 0, high: COUNT_MAX };

function readAsked(fields: DocumentFields, runs: ReadonlyMap<string, Scenario>, { run, ids }: StepRun): LessonQuestion {
  const key = onlyKey(fields, ['options', 'node', 'numbers', 'draw']);
  switch (key) {
    case 'options':
      return { by: 'choice', options: readOptions(fields.at(key), ids) };
    case 'node':
      return { by: 'node', facts: readFacts(fields.at(key)), reasons: readReasons(fields.at('reasons'), ids) };
    case 'numbers':
      return {
        by: 'numbers',
        numbers: readList(fields.at(key), 'a list of numbers', 3).map((each) => readNumberAsked(each, runs, run)),
        ...readSlips(fields),
      };
    case 'draw':
      return { by: 'drawing', node: readKnownId(fields.at(key), ids), ...readSlips(fields) };
  }
}

/** Reads multiple-choice options with their feedback. Exactly one must be correct; the lessons' test checks that. */
function readOptions(place: DocumentValue, ids: readonly NodeId[]): Option[] {
  const places = readList(place, 'a list of answers', OPTIONS.most);
  if (places.length < OPTIONS.least) refuse(place, `at least ${OPTIONS.least} answers`, String(places.length));
  return places.map((each) => {
    const fields = readFields(each, ['text', 'when', 'because'], 'an answer (an object)');
    return {
      text: readWords(fields.at('text'), 'an answer', OPTION_WORDS),
      when: readCondition(fields.at('when'), ids),
      because: readWords(fields.at('because'), 'what it hears', BECAUSE_WORDS),
    };
  });
}

function readReasons(place: DocumentValue, ids: readonly NodeId[]): Readonly<Record<string, string>> {
  const choices = [...ids, 'nobody'];
  const fields = readFields(place, choices, 'what each choice hears (an object)');
  return Object.fromEntries(choices.map((choice) => [choice, readWords(fields.at(choice), 'what this choice hears', BECAUSE_WORDS)]));
}

function readNumberAsked(place: DocumentValue, runs: ReadonlyMap<string, Scenario>, run: Scenario): AskedNumber {
  const fields = readFields(place, ['label', 'value', 'run', 'at', 'until'], 'a number that is asked for (an object)');
  const other = fields.has('run') ? readRun(fields.at('run'), runs, run) : null;
  const time = (key: string): number => readNumber(fields.at(key), 'a virtual time', NUMBER);
  return {
    label: readFilled(fields.at('label'), 'a label', LABEL_MAX),
    value: readReading(fields.at('value'), idsOf(other ?? run)),
    of: other === null ? null : { run: other, at: time('at'), until: time('until') },
  };
}

function readSlips(fields: DocumentFields): { readonly slips: readonly Slip[]; readonly right: string; readonly otherwise: string } {
  const heard = (key: string): string => readWords(fields.at(key), 'what this answer hears', BECAUSE_WORDS);
  return {
    slips: optional(fields.at('slips'), [], (at) => readList(at, 'a list of foreseen answers')).map(readSlip),
    right: heard('right'),
    otherwise: heard('otherwise'),
  };
}

function readSlip(place: DocumentValue): Slip {
  const fields = readFields(place, ['said', 'with', 'because'], 'a foreseen answer (an object)');
  const because = readWords(fields.at('because'), 'what it hears', BECAUSE_WORDS);
  const integer = (at: DocumentValue): number => readInteger(at, 'a number', NUMBER);
  return onlyKey(fields, ['said', 'with']) === 'said'
    ? { because, said: readList(fields.at('said'), 'a list of numbers').map(integer) }
    : { because, with: integer(fields.at('with')) };
}

const KINDS = {
  show: ['until', 'speed'],
  predict: ['until', 'speed', 'question', 'after', ...ASKING_KEYS],
  reveal: ['until', 'speed', 'title', 'rules', 'saw'],
  do: ['title', 'goals', 'done', 'hint', 'show', 'solve', 'ways', 'misses', 'after'],
  play: [],
} as const satisfies Record<LessonStep['kind'], readonly string[]>;

/** The maximum number of words in the text of a lesson step. */
export const WORDS_MAX = 60;
const TITLE_WORDS = 16;
const QUESTION_WORDS = 22;
const RULE_WORDS = 30;
const GOAL_WORDS = 14;
const MS = { low: 0, high: COUNT_MAX };
const SPEED = { low: 0.001, high: 100 };

/**
 * Reads one step of a lesson. `runs` are the lesson's scenarios by name. A step that names no run continues that of the previous
 * step, `before`.
 */
export function readLessonStep(place: DocumentValue, runs: ReadonlyMap<string, Scenario>, before: LessonStep | null): LessonStep {
  const kinds = Object.keys(KINDS) as LessonStep['kind'][];
  const kind = readWord(readFields(place, null, 'a step (an object)').at('kind'), kinds);
  const fields = readFields(place, ['kind', 'run', 'at', 'words', 'panel', ...KINDS[kind]], `a step of kind ${kind}`);
  const run = readRun(fields.at('run'), runs, before?.run ?? null);
  const ids = idsOf(run);
  const inherited = before !== null && before.run === run ? before : null;
  const at = readBegin(fields.at('at'), kind, inherited);
  const words = optional(fields.at('words'), '', (text) => readWords(text, 'the words of a step', WORDS_MAX));
  const panel = optional<SidePanel>(fields.at('panel'), 'logs', (name) => readWord(name, sidePanels));
  const base = { run, at, words, panel };
  switch (kind) {
    case 'show':
      return { kind, ...base, ...readPlayed(fields, at, null) };
    case 'predict':
      return {
        kind,
        ...base,
        ...readPlayed(fields, at, null),
        question: readWords(fields.at('question'), 'a question', QUESTION_WORDS),
        asks: readAsked(fields, runs, { run, ids }),
        after: optional<string | null>(fields.at('after'), null, (text) => readWords(text, 'what is said after it', WORDS_MAX)),
      };
    case 'reveal': {
      if (before?.kind !== 'predict') return refuse(place, 'a step of kind "predict" before one of kind "reveal"', before?.kind ?? 'none');
      return {
        kind,
        ...base,
        ...readPlayed(fields, at, before.until),
        title: readWords(fields.at('title'), 'the outcome in a sentence', TITLE_WORDS),
        rules: optional(fields.at('rules'), [], (list) => readList(list, 'a list of rules', 3)).map((each) => readRule(each, ids)),
        saw: optional(fields.at('saw'), [], (list) => readOptions(list, ids)),
      };
    }
    case 'do':
      return { kind, ...base, ...readDo(fields, run, ids) };
    case 'play':
      return { kind, ...base };
  }
}

/**
 * Reads a step's start time. By default a `reveal` starts where its question was asked, and any other step where the previous one
 * ended.
 */
function readBegin(place: DocumentValue, kind: LessonStep['kind'], before: LessonStep | null): number {
  const otherwise = before === null ? 0 : kind === 'reveal' || !('until' in before) ? before.at : before.until;
  return optional(place, otherwise, (at) => readNumber(at, 'a virtual time', MS));
}

function readPlayed(fields: DocumentFields, at: number, otherwise: number | null): Pick<ShowStep, 'until' | 'speed'> {
  const place = fields.at('until');
  const until = place.value === undefined && otherwise !== null ? otherwise : readNumber(place, 'a virtual time', MS);
  if (until < at) refuse(place, `a time not before ${at}, where the step begins`);
  const speed = optional<number | null>(fields.at('speed'), null, (given) => readNumber(given, 'virtual seconds a second', SPEED));
  return { until, speed };
}

function readRule(place: DocumentValue, ids: readonly NodeId[]): DecidingRule {
  const fields = readFields(place, ['event', 'compares', 'names', 'so', 'cites'], 'a rule that decided (an object)');
  const comparison = 'two fields or readings with a sign between them, such as ["entryTerm", "≠", "currentTerm"]';
  const [left, sign, right, ...more] = readList(fields.at('compares'), comparison);
  if (left === undefined || sign === undefined || right === undefined || more.length > 0) return refuse(fields.at('compares'), comparison);
  const compared = (side: DocumentValue): ComparedValue => (typeof side.value === 'string' ? side.value : readReading(side, ids));
  return {
    event: readEvent(fields.at('event'), ids).event,
    compares: [compared(left), readWord(sign, signs), compared(right)],
    names: readWords(fields.at('names'), 'what is compared', TITLE_WORDS),
    so: readWords(fields.at('so'), 'what follows', RULE_WORDS),
    cites: readCited(fields.at('cites')),
  };
}

function readDo(fields: DocumentFields, run: Scenario, ids: readonly NodeId[]): Omit<DoStep, 'kind' | 'run' | 'at' | 'words' | 'panel'> {
  const steps = (place: DocumentValue): ScenarioStep[] => {
    const context = { ids: [...ids], mode: run.setup.network.mode, time: 0 };
    return readList(place, 'a list of steps, as a scenario has them').map((each) => readStep(each, context));
  };
  const show = readFields(fields.at('show'), ['text', 'look'], 'what is shown to who asks (an object)');
  return {
    title: readWords(fields.at('title'), 'what is to be reached', TITLE_WORDS),
    goals: readList(fields.at('goals'), 'a list of goals', 5).map((each) => readGoal(each, ids)),
    done: optional<DoStep['done']>(fields.at('done'), null, (at) => readCondition(at, ids)),
    hint: readWords(fields.at('hint'), 'a hint', RULE_WORDS),
    show: {
      text: readWords(show.at('text'), 'what is shown', RULE_WORDS),
      look: optional<DoStep['show']['look']>(show.at('look'), null, (at) => readLook(at, { ids })),
    },
    solve: steps(fields.at('solve')),
    ways: optional(fields.at('ways'), [], (list) => readList(list, 'other ways')).map(steps),
    misses: optional(fields.at('misses'), [], (list) => readList(list, 'ways that miss')).map(steps),
    after: optional<string | null>(fields.at('after'), null, (text) => readWords(text, 'what is said after it', WORDS_MAX)),
  };
}

function readGoal(place: DocumentValue, ids: readonly NodeId[]): Goal {
  const fields = readFields(place, ['text', 'when', 'compares', 'counts'], 'a goal (an object)');
  const as = (['compares', 'counts'] as const).find((key) => fields.has(key));
  const [left, right] = as === undefined ? [] : readList(fields.at(as), 'two readings').map((each) => readReading(each, ids));
  if (as !== undefined && (left === undefined || right === undefined)) refuse(fields.at(as), 'two readings');
  return {
    text: readWords(fields.at('text'), 'a goal', GOAL_WORDS),
    when: readCondition(fields.at('when'), ids),
    figures: as === undefined || left === undefined || right === undefined ? null : { as, of: [left, right] },
  };
}

// The run that a lesson step refers to.

interface StepRun {
  readonly run: Scenario;
  readonly ids: readonly NodeId[];
}

/** Returns the ids of all nodes in a scenario, including those that its steps add. */
function idsOf({ setup, steps }: Scenario): readonly NodeId[] {
  const added = steps.flatMap((step) => (step.kind === 'command' && step.command.type === 'addNode' ? [step.command.node] : []));
  return [...setup.cluster.nodes.map(({ id }) => id), ...added];
}

function readRun(place: DocumentValue, runs: ReadonlyMap<string, Scenario>, otherwise: Scenario | null): Scenario {
  if (place.value === undefined && otherwise !== null) return otherwise;
  return runs.get(readWord(place, [...runs.keys()])) ?? refuse(place, 'the name of a run');
}
