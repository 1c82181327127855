/**
 * Represents an experiment together with the user's choices for it (field values, system and selected trial), and converts that
 * to and from a URL hash.
 */
import { type ExperimentPlan, planExperiment } from '../../experiments/trials.ts';
import { builtInExperiment, builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import {
  type ExperimentDefinition,
  validateExperimentFieldValue,
  isPublishedExperiment,
  readExperimentDefinition,
  readExperimentFieldValues,
} from '../../experiments/experimentDefinition.ts';
import type { ExperimentSettingName, PartialExperimentSettings } from '../../experiments/experimentSettings.ts';
import { MODELLED_RAFT_SYSTEMS, type ModelledRaftSystem } from '../../experiments/systems.ts';
import { assertDefined } from '../../base/assert.ts';
import { type JsonValueWithPath, readNullable, readInteger, readList, readEnum } from '../../scenarios/decode/reader.ts';
import type { LessonExperimentLink } from '../../scenarios/lesson/lessonDocument.ts';
import type { Json } from '../../trace/scenario.ts';
import { detectShareLinkKind, packLink, unpackLink } from '../links/link.ts';
import { readTuple, trimTrailingDefaults } from '../links/version1.ts';
import type { TrialId } from './trialProtocol.ts';

export interface ExperimentInput {
  /** The name of a built-in experiment, or the whole JSON document of a custom one. */
  readonly source: Json;
  /** The definition that `source` names or contains. */
  readonly question: ExperimentDefinition;
  /** The values of the fields that were changed from their presets. */
  readonly values: PartialExperimentSettings;
  /**
   * Says for each field whether its value came from a cluster's logs or was assumed. Fields that the user has edited since aren't
   * listed. Null if no logs were used.
   */
  readonly origins: Partial<Record<ExperimentSettingName, ExperimentValueOrigin>> | null;
  /** The trial that the user has selected in the plot, if any. */
  readonly trial: TrialId | null;
  /** The real system to model: the user's choice, the file's, or the system that wrote the imported logs. */
  readonly system?: ModelledRaftSystem;
  /** The user's values from earlier experiments, including settings for which this experiment has no field. */
  readonly carried?: Pick<ExperimentInput, 'values' | 'origins'>;
}

const valueOrigins = ['logs', 'assumed'] as const;
export type ExperimentValueOrigin = (typeof valueOrigins)[number];

export const DEFAULT_EXPERIMENT_ID = 'election-timeout';

/**
 * Returns the input for an experiment with all fields at their presets. `source` is the name of a built-in experiment or a JSON
 * document.
 * @throws `ScenarioError` for an unknown name or an invalid document
 */
export function createExperimentInput(source: Json): ExperimentInput {
  const question =
    typeof source === 'string'
      ? assertDefined(builtInExperiment(readEnum({ path: 'question', value: source }, Object.keys(builtInExperimentJson))), 'the question')
      : readExperimentDefinition(source);
  return { source, question, values: {}, origins: null, trial: null, ...(question.system && { system: question.system }) };
}

/**
 * Returns the input for the built-in experiment `id`, carrying over the field values that the user has entered so far and the
 * real Raft system (such as etcd) that they chose to model. An experiment that reproduces a publication keeps its own values, and
 * doesn't pass them on.
 */
export function switchExperiment(before: ExperimentInput, id: string): ExperimentInput {
  const { values: earlier = {}, origins: earlierOrigins = null } = before.carried ?? {};
  const current = isPublishedExperiment(before.question) ? null : before;
  const elsewhere = Object.entries(earlierOrigins ?? {}).filter(([name]) => current?.values[name as ExperimentSettingName] === undefined);
  const carried = { values: { ...earlier, ...current?.values }, origins: { ...Object.fromEntries(elsewhere), ...current?.origins } };
  const next = { ...createExperimentInput(id), carried, ...(before.system && { system: before.system }) };
  if (isPublishedExperiment(next.question)) return next;
  const fitting = next.question.fields.flatMap((field) => {
    const value = validateExperimentFieldValue(field, carried.values[field.name] ?? null);
    return value === null ? [] : [[field.name, value] as const];
  });
  const origins = Object.entries(carried.origins).filter(([name]) => fitting.some(([field]) => field === name));
  return { ...next, values: Object.fromEntries(fitting), origins: origins.length === 0 ? null : Object.fromEntries(origins) };
}

/**
 * Returns the input for the experiment that a card in a lesson links to, with the card's field values.
 * @throws `ScenarioError` for an unknown experiment or an invalid value
 */
export function createExperimentFromLesson({ question, values }: LessonExperimentLink): ExperimentInput {
  const input = createExperimentInput(question);
  return { ...input, values: readExperimentFieldValues(input.question, { path: 'values', value: values }) };
}

/**
 * The most trials that the page runs for one experiment, because it redraws all of them several times a second. The command line
 * can run more.
 */
const MAX_PAGE_TRIALS = 100_000;

/** Plans an experiment, lowering the number of runs per combination of settings so that the total stays within `MAX_PAGE_TRIALS`. */
export function planExperimentWithinLimit({
  question,
  values,
  system,
}: Pick<ExperimentInput, 'question' | 'values' | 'system'>): ExperimentPlan {
  const plan = planExperiment(question, values, system);
  const times = Math.min(question.times, Math.floor(MAX_PAGE_TRIALS / plan.columns.length));
  return { ...plan, question: { ...question, times } };
}

const NAMED_EXPERIMENT_HASH = /^#ask(?:=(.*))?$/;

export function isExperimentHash(hash: string): boolean {
  return NAMED_EXPERIMENT_HASH.test(hash) || detectShareLinkKind(hash) === 'q';
}

/**
 * Returns the URL hash for an experiment, including the `#`: a short one such as `#ask=slow-nodes` for an unchanged built-in
 * experiment, otherwise a compressed encoding of the experiment.
 *
 * Version 1 of that encoding holds `[name or document, values, [column, number], fields from logs, assumed fields, system]`, and
 * must always remain readable.
 */
export function experimentHash(input: ExperimentInput): string {
  const { source, values, origins, trial } = input;
  const isPlain =
    Object.keys(values).length === 0 && origins === null && trial === null && planExperimentWithinLimit(input).system === null;
  return typeof source === 'string' && isPlain ? `#ask=${source}` : experimentLink(input);
}

/**
 * Returns the URL hash of a packed link to an experiment. The link holds the value of every field, so it still opens the same
 * experiment after the built-in presets have changed.
 */
export function experimentLink(input: ExperimentInput): string {
  const { source, origins, trial } = input;
  const named = valueOrigins.map((origin) => origins && Object.entries(origins).flatMap(([name, is]) => (is === origin ? [name] : [])));
  const { values, system } = planExperimentWithinLimit(input);
  return packLink('q', trimTrailingDefaults([source, values, trial && [trial.column, trial.number], ...named, system], null));
}

/**
 * Parses a URL hash made by `experimentHash` or `experimentLink`.
 * @throws `LinkError` for a malformed link
 * @throws `ScenarioError` for an unknown experiment name
 */
export function parseExperimentHash(hash: string): ExperimentInput {
  const named = NAMED_EXPERIMENT_HASH.exec(hash);
  return named === null ? unpackLink(hash, 'q', readInputV1) : createExperimentInput(named[1] ?? DEFAULT_EXPERIMENT_ID);
}

function readInputV1(place: JsonValueWithPath): ExperimentInput {
  const { at } = readTuple(place, 'a question', 6);
  const system = readNullable(at(5, 'system'), (name) => readEnum(name, MODELLED_RAFT_SYSTEMS));
  // The link's system replaces the file's, also if it is none.
  const { source, question: definition } = createExperimentInput(at(0, 'question').value ?? null);
  const input = { source, question: definition, ...(system && { system }) };
  const values = readExperimentFieldValues(input.question, at(1, 'fields'));
  const { columns, question } = planExperimentWithinLimit({ ...input, values });
  const trial = readNullable(at(2, 'dot'), (given) => {
    const parts = readTuple(given, 'a dot', 2);
    return {
      column: readInteger(parts.at(0, 'column'), 'a column', { low: 0, high: columns.length - 1 }),
      number: readInteger(parts.at(1, 'number'), 'the number of a dot', { low: 1, high: question.times }),
    };
  });
  const names = question.fields.map(({ name }) => name);
  const lists = valueOrigins.map((origin, i) =>
    readNullable(at(3 + i, origin), (list) =>
      readList(list, 'a list of fields', names.length).map((name) => [readEnum(name, names), origin]),
    ),
  );
  const origins = lists.every((list) => list === null)
    ? null
    : (Object.fromEntries(lists.flatMap((list) => list ?? [])) as ExperimentInput['origins']);
  return { ...input, values, trial, origins };
}
