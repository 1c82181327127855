/** Reads and validates one step of a lesson document: `show`, `predict`, `reveal`, `do` or `play`. */
import type { NodeId } from '../../raft/types.ts';
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  type JsonObjectWithPath,
  type JsonValueWithPath,
  requireExactlyOneKey,
  readOptional,
  readObjectFields,
  readNonBlankText,
  readInteger,
  readKnownNodeId,
  readList,
  readNumber,
  readEnum,
  readWordLimitedText,
  throwUnexpectedValue,
} from '../decode/reader.ts';
import { readScenarioSteps } from '../decode/readSteps.ts';
import { PLAYBACK_SPEED_RANGE, readPaperCitation, readStoryHighlightLink } from '../decode/decode.ts';
import type { Scenario, ScenarioStep } from '../decodedScenario.ts';
import {
  type NumberToPredict,
  type LessonComparisonOperand,
  type OutcomeDecidingRaftRule,
  type TaskLessonStep,
  type LessonGoal,
  type LessonQuestion,
  type LessonStep,
  type MultipleChoiceOption,
  type PlaybackLessonStep,
  type LessonSidePanel,
  lessonSidePanels,
  comparisonOperators,
  type AnticipatedWrongAnswer,
} from './lessonDocument.ts';
import { readLessonCondition, readEventPattern, readNodeStatePattern, readConstantOrMeasurement } from './readCondition.ts';

/** A step's run is simulated in one go, which blocks the page. */
const LESSON_TIME = { low: 0, high: 600_000 };

// The four kinds of question in a `predict` step: multiple choice, picking a node, entering numbers, and drawing a log.

const QUESTION_KEYS = ['options', 'node', 'reasons', 'numbers', 'draw', 'slips', 'right', 'otherwise'] as const;

const OPTION_WORDS = 20;
/** The maximum number of words in a lesson's explanation of an answer. */
export const MAX_EXPLANATION_WORDS = 60;
const LABEL_MAX = 40;
const OPTIONS = { least: 2, most: 5 };
const NUMBER = { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE };

function readQuestion(fields: JsonObjectWithPath, runs: ReadonlyMap<string, Scenario>, { run, ids }: StepRun): LessonQuestion {
  const key = requireExactlyOneKey(fields, ['options', 'node', 'numbers', 'draw']);
  switch (key) {
    case 'options':
      return { by: 'choice', options: readOptions(fields.at(key), ids) };
    case 'node':
      return { by: 'node', facts: readNodeStatePattern(fields.at(key)), reasons: readReasons(fields.at('reasons'), ids) };
    case 'numbers':
      return {
        by: 'numbers',
        numbers: readList(fields.at(key), 'a list of numbers', 3).map((each) => readNumberToPredict(each, runs, run)),
        ...readAnswerFeedback(fields),
      };
    case 'draw':
      return { by: 'drawing', node: readKnownNodeId(fields.at(key), ids), ...readAnswerFeedback(fields) };
  }
}

/** Reads multiple-choice options with their feedback. Exactly one must be correct; the lessons' test checks that. */
function readOptions(input: JsonValueWithPath, ids: readonly NodeId[]): MultipleChoiceOption[] {
  const inputs = readList(input, 'a list of answers', OPTIONS.most);
  if (inputs.length < OPTIONS.least) throwUnexpectedValue(input, `at least ${OPTIONS.least} answers`, String(inputs.length));
  return inputs.map((each) => {
    const fields = readObjectFields(each, ['text', 'when', 'because'], 'an answer (an object)');
    return {
      text: readWordLimitedText(fields.at('text'), 'an answer', OPTION_WORDS),
      when: readLessonCondition(fields.at('when'), ids),
      because: readWordLimitedText(fields.at('because'), 'what it hears', MAX_EXPLANATION_WORDS),
    };
  });
}

function readReasons(input: JsonValueWithPath, ids: readonly NodeId[]): Readonly<Record<string, string>> {
  const choices = [...ids, 'nobody'];
  const fields = readObjectFields(input, choices, 'what each choice hears (an object)');
  return Object.fromEntries(
    choices.map((choice) => [choice, readWordLimitedText(fields.at(choice), 'what this choice hears', MAX_EXPLANATION_WORDS)]),
  );
}

function readNumberToPredict(input: JsonValueWithPath, runs: ReadonlyMap<string, Scenario>, run: Scenario): NumberToPredict {
  const fields = readObjectFields(input, ['label', 'value', 'run', 'at', 'until'], 'a number that is asked for (an object)');
  const other = fields.has('run') ? readRun(fields.at('run'), runs, run) : null;
  const time = (key: string): number => readNumber(fields.at(key), 'a virtual time', LESSON_TIME);
  return {
    label: readNonBlankText(fields.at('label'), 'a label', LABEL_MAX),
    value: readConstantOrMeasurement(fields.at('value'), idsOf(other ?? run)),
    of: other === null ? null : { run: other, at: time('at'), until: time('until') },
  };
}

function readAnswerFeedback(fields: JsonObjectWithPath): {
  readonly slips: readonly AnticipatedWrongAnswer[];
  readonly right: string;
  readonly otherwise: string;
} {
  const readFeedback = (key: string): string => readWordLimitedText(fields.at(key), 'what this answer hears', MAX_EXPLANATION_WORDS);
  return {
    slips: readOptional(fields.at('slips'), [], (at) => readList(at, 'a list of foreseen answers')).map(readAnticipatedMistake),
    right: readFeedback('right'),
    otherwise: readFeedback('otherwise'),
  };
}

function readAnticipatedMistake(input: JsonValueWithPath): AnticipatedWrongAnswer {
  const fields = readObjectFields(input, ['said', 'with', 'because'], 'a foreseen answer (an object)');
  const because = readWordLimitedText(fields.at('because'), 'what it hears', MAX_EXPLANATION_WORDS);
  const integer = (at: JsonValueWithPath): number => readInteger(at, 'a number', NUMBER);
  return requireExactlyOneKey(fields, ['said', 'with']) === 'said'
    ? { because, said: readList(fields.at('said'), 'a list of numbers').map(integer) }
    : { because, with: integer(fields.at('with')) };
}

const KEYS_BY_KIND = {
  show: ['until', 'speed', 'after'],
  predict: ['until', 'speed', 'question', 'after', ...QUESTION_KEYS],
  reveal: ['until', 'speed', 'title', 'rules', 'saw'],
  do: ['title', 'goals', 'done', 'tooLate', 'hint', 'show', 'solve', 'ways', 'misses', 'after'],
  play: [],
} as const satisfies Record<LessonStep['kind'], readonly string[]>;

/** The maximum number of words in the text of a lesson step. */
export const MAX_STEP_TEXT_WORDS = 60;
const TITLE_WORDS = 16;
/** The maximum number of words in a question to the learner. */
export const MAX_QUESTION_WORDS = 22;
const RULE_WORDS = 30;
const GOAL_WORDS = 14;

function readAfter(fields: JsonObjectWithPath): string | null {
  return readOptional<string | null>(fields.at('after'), null, (text) =>
    readWordLimitedText(text, 'what is said after it', MAX_STEP_TEXT_WORDS),
  );
}

/**
 * Reads one step of a lesson. `runs` are the lesson's scenarios by name. A step that names no run continues that of the previous
 * step, `before`.
 */
export function readLessonStep(input: JsonValueWithPath, runs: ReadonlyMap<string, Scenario>, before: LessonStep | null): LessonStep {
  const kinds = Object.keys(KEYS_BY_KIND) as LessonStep['kind'][];
  const kind = readEnum(readObjectFields(input, null, 'a step (an object)').at('kind'), kinds);
  const fields = readObjectFields(input, ['kind', 'run', 'at', 'words', 'panel', ...KEYS_BY_KIND[kind]], `a step of kind ${kind}`);
  const run = readRun(fields.at('run'), runs, before?.run ?? null);
  const ids = idsOf(run);
  const inherited = before !== null && before.run === run ? before : null;
  const at = readStartTime(fields.at('at'), kind, inherited);
  const words = readOptional(fields.at('words'), '', (text) => readWordLimitedText(text, 'the words of a step', MAX_STEP_TEXT_WORDS));
  const panel = readOptional<LessonSidePanel>(fields.at('panel'), 'logs', (name) => readEnum(name, lessonSidePanels));
  const base = { run, at, words, panel };
  switch (kind) {
    case 'show':
      return { kind, ...base, ...readPlayback(fields, at, null), after: readAfter(fields) };
    case 'predict':
      return {
        kind,
        ...base,
        ...readPlayback(fields, at, null),
        question: readWordLimitedText(fields.at('question'), 'a question', MAX_QUESTION_WORDS),
        asks: readQuestion(fields, runs, { run, ids }),
        after: readAfter(fields),
      };
    case 'reveal': {
      if (before?.kind !== 'predict')
        return throwUnexpectedValue(input, 'a step of kind "predict" before one of kind "reveal"', before?.kind ?? 'none');
      return {
        kind,
        ...base,
        ...readPlayback(fields, at, before.until),
        title: readWordLimitedText(fields.at('title'), 'the outcome in a sentence', TITLE_WORDS),
        rules: readOptional(fields.at('rules'), [], (list) => readList(list, 'a list of rules', 3)).map((each) => readRule(each, ids)),
        saw: readOptional(fields.at('saw'), [], (list) => readOptions(list, ids)),
      };
    }
    case 'do':
      return { kind, ...base, ...readTask(fields, run, ids) };
    case 'play':
      return { kind, ...base };
  }
}

/**
 * Reads a step's start time. By default a `reveal` starts where its question was asked, and any other step where the previous one
 * ended.
 */
function readStartTime(input: JsonValueWithPath, kind: LessonStep['kind'], before: LessonStep | null): number {
  const fallback = before === null ? 0 : kind === 'reveal' || !('until' in before) ? before.at : before.until;
  return readOptional(input, fallback, (at) => readNumber(at, 'a virtual time', LESSON_TIME));
}

function readPlayback(fields: JsonObjectWithPath, at: number, fallback: number | null): Pick<PlaybackLessonStep, 'until' | 'speed'> {
  const input = fields.at('until');
  const until = input.value === undefined && fallback !== null ? fallback : readNumber(input, 'a virtual time', LESSON_TIME);
  if (until < at) throwUnexpectedValue(input, `a time not before ${at}, where the step begins`);
  const speed = readOptional<number | null>(fields.at('speed'), null, (given) =>
    readNumber(given, 'virtual seconds a second', PLAYBACK_SPEED_RANGE),
  );
  return { until, speed };
}

function readRule(input: JsonValueWithPath, ids: readonly NodeId[]): OutcomeDecidingRaftRule {
  const fields = readObjectFields(input, ['event', 'compares', 'names', 'so', 'cites'], 'a rule that decided (an object)');
  const comparison = 'two fields or readings with a sign between them, such as ["entryTerm", "≠", "currentTerm"]';
  const [left, operator, right, ...more] = readList(fields.at('compares'), comparison);
  if (left === undefined || operator === undefined || right === undefined || more.length > 0)
    return throwUnexpectedValue(fields.at('compares'), comparison);
  const compared = (side: JsonValueWithPath): LessonComparisonOperand =>
    typeof side.value === 'string' ? side.value : readConstantOrMeasurement(side, ids);
  return {
    event: readEventPattern(fields.at('event'), ids).event,
    compares: [compared(left), readEnum(operator, comparisonOperators), compared(right)],
    names: readWordLimitedText(fields.at('names'), 'what is compared', TITLE_WORDS),
    so: readWordLimitedText(fields.at('so'), 'what follows', RULE_WORDS),
    cites: readPaperCitation(fields.at('cites')),
  };
}

function readTask(
  fields: JsonObjectWithPath,
  run: Scenario,
  ids: readonly NodeId[],
): Omit<TaskLessonStep, 'kind' | 'run' | 'at' | 'words' | 'panel'> {
  const steps = (input: JsonValueWithPath): ScenarioStep[] => {
    const context = { ids: [...ids], mode: run.setup.network.mode, time: 0 };
    return readScenarioSteps(readList(input, 'a list of steps, as a scenario has them'), context);
  };
  const show = readObjectFields(fields.at('show'), ['text', 'look'], 'what is shown to who asks (an object)');
  return {
    title: readWordLimitedText(fields.at('title'), 'what is to be reached', TITLE_WORDS),
    goals: readList(fields.at('goals'), 'a list of goals', 5).map((each) => readGoal(each, ids)),
    done: readOptional<TaskLessonStep['done']>(fields.at('done'), null, (at) => readLessonCondition(at, ids)),
    tooLate: readOptional<TaskLessonStep['tooLate']>(fields.at('tooLate'), null, (at) => readLessonCondition(at, ids)),
    hint: readWordLimitedText(fields.at('hint'), 'a hint', RULE_WORDS),
    show: {
      text: readWordLimitedText(show.at('text'), 'what is shown', RULE_WORDS),
      look: readOptional<TaskLessonStep['show']['look']>(show.at('look'), null, (at) => readStoryHighlightLink(at, { ids })),
    },
    solve: steps(fields.at('solve')),
    ways: readOptional(fields.at('ways'), [], (list) => readList(list, 'other ways')).map(steps),
    misses: readOptional(fields.at('misses'), [], (list) => readList(list, 'ways that miss')).map(steps),
    after: readAfter(fields),
  };
}

function readGoal(input: JsonValueWithPath, ids: readonly NodeId[]): LessonGoal {
  const fields = readObjectFields(input, ['text', 'when', 'compares', 'counts'], 'a goal (an object)');
  const as = (['compares', 'counts'] as const).find((key) => fields.has(key));
  const [left, right] = as === undefined ? [] : readList(fields.at(as), 'two readings').map((each) => readConstantOrMeasurement(each, ids));
  if (as !== undefined && (left === undefined || right === undefined)) throwUnexpectedValue(fields.at(as), 'two readings');
  return {
    text: readWordLimitedText(fields.at('text'), 'a goal', GOAL_WORDS),
    when: readLessonCondition(fields.at('when'), ids),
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

function readRun(input: JsonValueWithPath, runs: ReadonlyMap<string, Scenario>, fallback: Scenario | null): Scenario {
  if (input.value === undefined && fallback !== null) return fallback;
  return runs.get(readEnum(input, [...runs.keys()])) ?? throwUnexpectedValue(input, 'the name of a run');
}
