/**
 * Defines an experiment and reads one from its JSON file: the fields that the user can change, the settings that are compared
 * (one column of results each), what is measured, and how many trials are run. docs/operate/experiments.md specifies the file
 * format.
 */
import { formatQuotedList } from '../base/quote.ts';
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  type JsonObjectWithPath,
  type JsonValueWithPath,
  requireExactlyOneKey,
  readOptional,
  readBoolean,
  readObjectFields,
  readNonBlankText,
  readInteger,
  readList,
  readNumber,
  readEnum,
  throwUnexpectedValue,
  ROOT_JSON_PATH,
  ScenarioError,
} from '../scenarios/decode/reader.ts';
import { parseJson } from '../scenarios/decode/json.ts';
import type { Json } from '../trace/scenario.ts';
import {
  experimentSettingNames,
  settingDefinitions,
  type ExperimentSettingName,
  type ExperimentSettingValue,
  type SettingTypeAndRange,
  type PartialExperimentSettings,
  readSettingValue,
  parseSettingText,
} from './experimentSettings.ts';
import { MODELLED_RAFT_SYSTEMS, type ModelledRaftSystem } from './systems.ts';

const CLUSTER_SETTINGS: readonly ExperimentSettingName[] = [
  'nodes',
  'roundTripMs',
  'lossPercent',
  'writeMs',
  'waitsForDisk',
  'timeoutMs',
  'heartbeatShare',
  'timers',
  'preVote',
  'checkQuorum',
  'entriesPerAppend',
  'appendsInFlight',
  'slowNodes',
  'slowBy',
  'slowMs',
  'slowFirst',
];

/**
 * The quantities that a trial can measure. Each lists the settings that it uses in addition to `CLUSTER_SETTINGS`, and the advice
 * rules that apply to it.
 */
const MEASURES = {
  failover: { settings: ['failing', 'logs', 'begin', 'until', 'stallMs'], advice: ['timeout'] },
  stall: { settings: ['stallMs', 'stallsPerDay', 'writeEveryMs'], advice: ['fewElections'] },
  write: { settings: ['clients'], advice: ['slowNodes'] },
  rollingRestart: { settings: ['handOver', 'downMs', 'unreachableMs'], advice: [] },
  read: { settings: ['read', 'readAt', 'writeEveryMs', 'cutOffMs', 'clockPercent'], advice: ['freshRead'] },
} as const;

export type ExperimentMetricName = keyof typeof MEASURES;
/**
 * The method by which an experiment derives its advice, such as an election timeout to use, from the statistics of each
 * combination of settings that it tried.
 */
export type ExperimentAdviceMethod = 'compare' | 'best' | (typeof MEASURES)[ExperimentMetricName]['advice'][number];

/** The setting that an experiment must vary, and vary alone, for each of these advice rules to make sense. */
const VARIED_SETTING_FOR_ADVICE: Partial<Record<ExperimentAdviceMethod, ExperimentSettingName>> = {
  timeout: 'timeoutMs',
  fewElections: 'timeoutMs',
  slowNodes: 'slowNodes',
};

/** A setting that the user can change, with its label, its preset value and the values that it allows. */
export type ExperimentInputField = SettingTypeAndRange & {
  readonly name: ExperimentSettingName;
  readonly label: string;
  readonly value: ExperimentSettingValue;
};

const PUBLISHED_STATISTICS = ['half', 'mean', 'p999', 'longest'] as const;
/** The statistics that a publication reports for one combination of an experiment's settings, in ms. `half` is the median. */
export type PublishedReferenceStatistics = Partial<Record<(typeof PUBLISHED_STATISTICS)[number], number>>;

/** One combination of settings that an experiment compares with the others. */
export interface ExperimentVariant {
  /** Null if the column is labelled with its values. */
  readonly label: string | null;
  readonly values: PartialExperimentSettings;
  /** The published statistics to compare this column with. Empty if there are none. */
  readonly printed: PublishedReferenceStatistics;
}

/** An experiment as its file defines it, with the defaults filled in. */
export interface ExperimentDefinition {
  readonly name: string;
  readonly description: string | null;
  readonly measure: ExperimentMetricName;
  readonly fields: readonly ExperimentInputField[];
  /** The settings that are fixed for all columns. */
  readonly given: PartialExperimentSettings;
  /**
   * The settings whose combinations of values form the columns; the last one changes fastest. Empty if the file lists its columns
   * explicitly.
   */
  readonly varies: readonly ExperimentSettingName[];
  readonly columns: readonly ExperimentVariant[];
  /** The maximum number of columns to run from a long list of timeouts. The plan picks those that suit the field values. */
  readonly atMost: number;
  /**
   * The baseline column to compare with, such as etcd's default timeout. If `isDefault` is true, the default of the system that
   * the user chooses replaces it.
   */
  readonly usual: { readonly label: string; readonly values: PartialExperimentSettings; readonly isDefault: boolean } | null;
  /** The number of trials per column. */
  readonly times: number;
  readonly seed: number;
  readonly advice: ExperimentAdviceMethod;
  /** The real system to model, unless the user chooses otherwise. */
  readonly system: ModelledRaftSystem | null;
  readonly scale: 'linear' | 'log';
  /** Sentences that tell the user what the experiment's model leaves out. */
  readonly leavesOut: readonly string[];
}

export function recommendsElectionTimeout({ advice }: ExperimentDefinition): boolean {
  return VARIED_SETTING_FOR_ADVICE[advice] === 'timeoutMs';
}

/**
 * Returns whether the experiment repeats one from a publication. Such an experiment keeps the publication's field values instead
 * of taking over the user's.
 */
export function isPublishedExperiment({ columns }: ExperimentDefinition): boolean {
  return columns.some(({ printed }) => Object.keys(printed).length > 0);
}

const MAX_FIELDS = 5;
const MAX_COLUMNS = 40;
/** The allowed number of trials (simulated runs) for each combination of settings that an experiment tries. */
export const TRIAL_COUNT_RANGE = { low: 1, high: 100_000 };
const KEYS = ['version', 'name', 'description', 'measure', 'fields', 'given', 'vary', 'columns'].concat([
  'atMost',
  'usual',
  'times',
  'seed',
  'advice',
  'system',
  'scale',
  'leavesOut',
]);

/**
 * Parses and validates the text of an experiment file.
 * @throws `ScenarioError` if the text is not a valid experiment
 */
export function decodeExperiment(text: string): ExperimentDefinition {
  return readExperimentDefinition(parseExperimentJson(text));
}

/**
 * Parses the text of an experiment file as JSON. The text may be wrapped in a Markdown code block.
 * @throws `ScenarioError` if the text is not valid JSON
 */
export function parseExperimentJson(text: string): Json {
  // Blank the fence lines instead of removing them, so that errors report the right line number.
  return parseJson(text.replace(/^\uFEFF?[ \t]*(?:```|~~~).*$/gm, ''));
}

/**
 * Validates a JSON value as an experiment definition and fills in its defaults.
 * @throws `ScenarioError` if the value is not a valid experiment
 */
export function readExperimentDefinition(value: Json): ExperimentDefinition {
  const place = { path: ROOT_JSON_PATH, value };
  const loose = readObjectFields(place, null, 'a question (an object)');
  if (loose.at('version').value !== 1) throwUnexpectedValue(loose.at('version'), 'the version 1');
  if (loose.has('cluster')) throwUnexpectedValue(place, 'a question', 'a scenario');
  const document = readObjectFields(place, KEYS);
  const measure = readEnum(document.at('measure'), Object.keys(MEASURES) as ExperimentMetricName[]);
  const names = new SettingUsage(measure);
  const fields = readOptional(document.at('fields'), [], (at) => readExperimentFields(at, names));
  const given = readOptional(document.at('given'), {}, (at) => readValues(names.claim(at)));
  const { varies, columns } =
    requireExactlyOneKey(document, ['vary', 'columns']) === 'vary'
      ? readVary(document.at('vary'), names)
      : readColumns(document.at('columns'), names);
  const advice = readOptional(document.at('advice'), 'compare', (at) =>
    readEnum<ExperimentAdviceMethod>(at, ['compare', 'best', ...MEASURES[measure].advice]),
  );
  const advised = VARIED_SETTING_FOR_ADVICE[advice];
  if (advised !== undefined && varies.join() !== advised)
    throwUnexpectedValue(
      document.at('advice'),
      `"vary" to have "${advised}" and nothing else for this advice`,
      formatQuotedList(varies) || '"columns"',
    );
  if (document.has('atMost') && varies.join() !== 'timeoutMs')
    throwUnexpectedValue(document.at('atMost'), '"vary" to have "timeoutMs" and nothing else', formatQuotedList(varies) || '"columns"');
  if (document.has('system') && advised !== 'timeoutMs')
    throwUnexpectedValue(document.at('system'), 'the advice "timeout" or "fewElections" with a system', `"${advice}"`);
  return {
    name: readNonBlankText(document.at('name'), 'a name', 200),
    description: readOptional<string | null>(document.at('description'), null, (at) => readNonBlankText(at, 'a description', 1000)),
    measure,
    fields,
    given,
    varies,
    columns,
    atMost: readOptional(document.at('atMost'), MAX_COLUMNS, (at) => readInteger(at, 'a count', { low: 5, high: MAX_COLUMNS })),
    usual: readOptional<ExperimentDefinition['usual']>(document.at('usual'), null, (at) => {
      const usual = readObjectFields(at, ['label', 'isDefault', ...new Set(columns.flatMap(({ values }) => Object.keys(values)))]);
      return { label: readLabel(usual), values: readValues(usual), isDefault: readOptional(usual.at('isDefault'), false, readBoolean) };
    }),
    times: readOptional(document.at('times'), 1000, (at) => readInteger(at, 'a count', TRIAL_COUNT_RANGE)),
    seed: readOptional(document.at('seed'), 1, (at) => readInteger(at, 'a seed', { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE })),
    advice,
    system: readOptional(document.at('system'), null, (at) => readEnum(at, MODELLED_RAFT_SYSTEMS)),
    scale: readOptional(document.at('scale'), 'linear', (at) => readEnum(at, ['linear', 'log'])),
    leavesOut: readOptional(document.at('leavesOut'), [], (at) =>
      readList(at, 'a list of sentences', 8).map((each) => readNonBlankText(each, 'a sentence', 300)),
    ),
  };
}

/**
 * Tracks which part of an experiment file sets each setting. Rejects a setting that the measure ignores or that is set in two
 * places, because the experiment would then silently measure something other than its author intended.
 */
class SettingUsage {
  readonly #measure: ExperimentMetricName;
  readonly #claimed = new Map<string, string>();

  constructor(measure: ExperimentMetricName) {
    this.#measure = measure;
  }

  /** Reads an object whose keys are either in `others`, or settings that the measure uses and no other part has claimed. */
  check(place: JsonValueWithPath, others: readonly string[] = []): JsonObjectWithPath {
    const fields = readObjectFields(place, [...others, ...experimentSettingNames], 'an object of settings');
    const known: readonly string[] = [...others, ...CLUSTER_SETTINGS, ...MEASURES[this.#measure].settings];
    for (const key of fields.keys) {
      const before = this.#claimed.get(key);
      if (!known.includes(key)) throwUnexpectedValue(fields.at(key), `a setting that the measure "${this.#measure}" looks at`, `"${key}"`);
      if (before !== undefined) throwUnexpectedValue(fields.at(key), 'each setting in one place', `"${key}" in "${before}" too`);
    }
    return fields;
  }

  claim(place: JsonValueWithPath): JsonObjectWithPath {
    const fields = this.check(place);
    for (const key of fields.keys) this.#claimed.set(key, place.path);
    return fields;
  }
}

function settingsIn({ keys }: JsonObjectWithPath): ExperimentSettingName[] {
  return keys.filter((key): key is ExperimentSettingName => Object.hasOwn(settingDefinitions, key));
}

function readValues(fields: JsonObjectWithPath): PartialExperimentSettings {
  return Object.fromEntries(settingsIn(fields).map((name) => [name, readSettingValue(fields.at(name), settingDefinitions[name][0])]));
}

function readLabel(fields: JsonObjectWithPath): string {
  return readNonBlankText(fields.at('label'), 'a label', 60);
}

function readExperimentFields(place: JsonValueWithPath, names: SettingUsage): ExperimentInputField[] {
  const fields = names.claim(place);
  if (fields.keys.length > MAX_FIELDS) throwUnexpectedValue(place, `at most ${MAX_FIELDS} fields`, String(fields.keys.length));
  return settingsIn(fields).map((name) => {
    const [fullKind] = settingDefinitions[name];
    const field = readObjectFields(
      fields.at(name),
      ['label', 'value', ...('range' in fullKind ? ['range'] : [])],
      'a field as {label, value}',
    );
    const kind = 'range' in fullKind && field.has('range') ? readNarrowedRange(field.at('range'), fullKind) : fullKind;
    return { ...kind, name, label: readLabel(field), value: readSettingValue(field.at('value'), kind) };
  });
}

function readNarrowedRange(
  place: JsonValueWithPath,
  fullKind: Extract<SettingTypeAndRange, { readonly range: unknown }>,
): SettingTypeAndRange {
  const [low, high, more] = readList(place, 'a range as [least, most]').map((end) => readNumber(end, 'an end', fullKind.range));
  if (low === undefined || high === undefined || more !== undefined || low > high)
    return throwUnexpectedValue(place, 'a range as [least, most]');
  return { ...fullKind, range: { low, high } };
}

type ParsedColumns = Pick<ExperimentDefinition, 'varies' | 'columns'>;

function readVary(place: JsonValueWithPath, names: SettingUsage): ParsedColumns {
  const fields = names.claim(place);
  const varies = settingsIn(fields);
  if (varies.length < 1 || varies.length > 2) throwUnexpectedValue(place, 'one or two settings, each with a list of values');
  let all: PartialExperimentSettings[] = [{}];
  for (const name of varies) {
    const values = readNonEmptyList(fields.at(name), 'a list of values').map((at) => readSettingValue(at, settingDefinitions[name][0]));
    const sizes = values.flatMap((value) => (typeof value === 'number' ? [value] : []));
    if (sizes.some((size, i) => size <= (sizes[i - 1] ?? -1))) throwUnexpectedValue(fields.at(name), 'numbers that rise');
    all = all.flatMap((before) => values.map((value) => ({ ...before, [name]: value })));
  }
  if (all.length > MAX_COLUMNS) throwUnexpectedValue(place, `at most ${MAX_COLUMNS} columns`, String(all.length));
  return { varies, columns: all.map((values) => ({ label: null, values, printed: {} })) };
}

function readColumns(place: JsonValueWithPath, names: SettingUsage): ParsedColumns {
  const columns = readNonEmptyList(place, 'a list of columns').map((at): ExperimentVariant => {
    const column = names.check(at, ['label', 'printed']);
    const printed = readOptional(column.at('printed'), {}, (figures) => {
      const entries = readObjectFields(figures, PUBLISHED_STATISTICS);
      return Object.fromEntries(
        entries.keys.map((key) => [key, readNumber(entries.at(key), 'a time in ms', { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE })]),
      );
    });
    return { label: readLabel(column), values: readValues(column), printed };
  });
  return { varies: [], columns };
}

function readNonEmptyList(place: JsonValueWithPath, what: string): JsonValueWithPath[] {
  const list = readList(place, what, MAX_COLUMNS);
  return list.length > 0 ? list : throwUnexpectedValue(place, `${what} that is not empty`);
}

const UP_TO = /^\s*(?:up to|at most|under|below|max\.?|<=?|≤)\s*/i;

/**
 * Parses text that the user typed into a field. `up to 95` means the range from the field's minimum to 95. Null if the text is
 * not a valid value for the field, or is out of its range.
 */
export function parseExperimentFieldInput(field: ExperimentInputField, text: string): ExperimentSettingValue | null {
  if (field.kind !== 'span' || !UP_TO.test(text)) return validateExperimentFieldValue(field, parseSettingText(text));
  return validateExperimentFieldValue(field, [field.range.low, parseSettingText(text.replace(UP_TO, ''))]);
}

/** Returns `value` if it is valid for `field`. Null if it has the wrong type or is out of the field's range. */
export function validateExperimentFieldValue(field: ExperimentInputField, value: Json): ExperimentSettingValue | null {
  try {
    return readSettingValue({ path: field.name, value }, field);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/**
 * Reads values for an experiment's fields from an object keyed by setting name, such as the one in a link.
 * @throws `ScenarioError` for an unknown field or an invalid value
 */
export function readExperimentFieldValues({ fields }: ExperimentDefinition, place: JsonValueWithPath): PartialExperimentSettings {
  const entries = readObjectFields(
    place,
    fields.map(({ name }) => name),
  );
  return Object.fromEntries(
    fields.filter(({ name }) => entries.has(name)).map((field) => [field.name, readSettingValue(entries.at(field.name), field)]),
  );
}
