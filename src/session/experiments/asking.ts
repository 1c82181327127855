/**
 * Represents an experiment together with the user's choices for it (field values, system and selected trial), and converts that
 * to and from a URL hash.
 */
import { type ExperimentPlan, planExperiment } from '../../experiments/askDots.ts';
import { builtInExperiment, experimentDocuments } from '../../experiments/askLibrary.ts';
import {
  type ExperimentDefinition,
  validateFieldValue,
  reproducesPublication,
  readExperiment,
  readFieldValues,
} from '../../experiments/askQuestion.ts';
import type { ExperimentSettingName, SettingValues } from '../../experiments/askSettings.ts';
import { MODELLED_SYSTEMS, type ModelledSystem } from '../../experiments/systems.ts';
import { assertDefined } from '../../base/assert.ts';
import { type DocumentValue, readNullable, readInteger, readList, readEnum } from '../../scenarios/decode/reader.ts';
import type { CardExperimentLink } from '../../scenarios/lesson/lessonDocument.ts';
import type { Json } from '../../trace/scenario.ts';
import { kindOf, packLink, unpackLink } from '../links/link.ts';
import { elements, trimmed } from '../links/version1.ts';
import type { DotPlace } from './dotCalls.ts';

export interface Asking {
  /** The name of a built-in experiment, or the whole JSON document of a custom one. */
  readonly source: Json;
  /** The definition that `source` names or contains. */
  readonly question: ExperimentDefinition;
  /** The values of the fields that were changed from their presets. */
  readonly values: SettingValues;
  /**
   * Says for each field whether its value came from a cluster's logs or was assumed. Fields that the user has edited since aren't
   * listed. Null if no logs were used.
   */
  readonly origins: Partial<Record<ExperimentSettingName, ValueOrigin>> | null;
  /** The trial that the user has selected in the plot, if any. */
  readonly dot: DotPlace | null;
  /** The real system to model: the user's choice, or the system that wrote the imported logs. */
  readonly system?: ModelledSystem;
  /** The user's values from earlier experiments, including settings for which this experiment has no field. */
  readonly carried?: Pick<Asking, 'values' | 'origins'>;
}

const valueOrigins = ['logs', 'assumed'] as const;
export type ValueOrigin = (typeof valueOrigins)[number];

export const FIRST_QUESTION = 'election-timeout';

/**
 * Returns the input for an experiment with all fields at their presets. `source` is the name of a built-in experiment or a JSON
 * document.
 * @throws `ScenarioDefect` for an unknown name or an invalid document
 */
export function askingOf(source: Json): Asking {
  const question =
    typeof source === 'string'
      ? assertDefined(builtInExperiment(readEnum({ path: 'question', value: source }, Object.keys(experimentDocuments))), 'the question')
      : readExperiment(source);
  return { source, question, values: {}, origins: null, dot: null };
}

/**
 * Returns the input for the built-in experiment `id`, carrying over the field values and the system that the user has entered so
 * far. An experiment that reproduces a publication keeps its own values, and doesn't pass them on.
 */
export function askingAfter(before: Asking, id: string): Asking {
  const { values: earlier = {}, origins: earlierOrigins = null } = before.carried ?? {};
  const own = reproducesPublication(before.question) ? null : before;
  const elsewhere = Object.entries(earlierOrigins ?? {}).filter(([name]) => own?.values[name as ExperimentSettingName] === undefined);
  const carried = { values: { ...earlier, ...own?.values }, origins: { ...Object.fromEntries(elsewhere), ...own?.origins } };
  const next = { ...askingOf(id), carried, ...(before.system && { system: before.system }) };
  if (reproducesPublication(next.question)) return next;
  const fitting = next.question.fields.flatMap((field) => {
    const value = validateFieldValue(field, carried.values[field.name] ?? null);
    return value === null ? [] : [[field.name, value] as const];
  });
  const origins = Object.entries(carried.origins).filter(([name]) => fitting.some(([field]) => field === name));
  return { ...next, values: Object.fromEntries(fitting), origins: origins.length === 0 ? null : Object.fromEntries(origins) };
}

/**
 * Returns the input for the experiment that a lesson card refers to, with the card's field values.
 * @throws `ScenarioDefect` for an unknown experiment or an invalid value
 */
export function askingOfCard({ question, values }: CardExperimentLink): Asking {
  const asking = askingOf(question);
  return { ...asking, values: readFieldValues(asking.question, { path: 'values', value: values }) };
}

/**
 * The most trials that the page runs for one experiment, because it redraws all of them several times a second. The command line
 * can run more.
 */
const PAGE_DOTS_MAX = 100_000;

/** Plans the experiment, lowering its trials per column so that the total stays within `MAX_PAGE_TRIALS`. */
export function planOf({ question, values, system }: Pick<Asking, 'question' | 'values' | 'system'>): ExperimentPlan {
  const plan = planExperiment(question, values, system);
  const times = Math.min(question.times, Math.floor(PAGE_DOTS_MAX / plan.columns.length));
  return { ...plan, question: { ...question, times } };
}

const NAMED = /^#ask(?:=(.*))?$/;

export function isAskAddress(hash: string): boolean {
  return NAMED.test(hash) || kindOf(hash) === 'q';
}

/**
 * Returns the URL hash for an experiment, including the `#`: a short one such as `#ask=slow-nodes` for an unchanged built-in
 * experiment, otherwise a packed link.
 *
 * Version 1 of the link holds `[name or document, values, [column, number], fields from logs, assumed fields, system]`, and must
 * always remain readable.
 */
export function askAddress(asking: Asking): string {
  const { source, values, origins, dot } = asking;
  const isPlain = Object.keys(values).length === 0 && origins === null && dot === null && planOf(asking).system === null;
  return typeof source === 'string' && isPlain ? `#ask=${source}` : askLink(asking);
}

/**
 * Returns the URL hash of a packed link to an experiment. The link holds the value of every field, so it still opens the same
 * experiment after the built-in presets have changed.
 */
export function askLink(asking: Asking): string {
  const { source, origins, dot } = asking;
  const named = valueOrigins.map((origin) => origins && Object.entries(origins).flatMap(([name, is]) => (is === origin ? [name] : [])));
  const { values, system } = planOf(asking);
  return packLink('q', trimmed([source, values, dot && [dot.column, dot.number], ...named, system], null));
}

/**
 * Parses a URL hash made by `experimentHash` or `experimentLink`.
 * @throws `LinkDefect` for a malformed link
 * @throws `ScenarioDefect` for an unknown experiment name
 */
export function readAskAddress(hash: string): Asking {
  const named = NAMED.exec(hash);
  return named === null ? unpackLink(hash, 'q', readAsking1) : askingOf(named[1] ?? FIRST_QUESTION);
}

function readAsking1(place: DocumentValue): Asking {
  const { at } = elements(place, 'a question', 6);
  const system = readNullable(at(5, 'system'), (name) => readEnum(name, MODELLED_SYSTEMS));
  const asking = { ...askingOf(at(0, 'question').value ?? null), ...(system && { system }) };
  const values = readFieldValues(asking.question, at(1, 'fields'));
  const { columns, question } = planOf({ ...asking, values });
  const dot = readNullable(at(2, 'dot'), (given) => {
    const parts = elements(given, 'a dot', 2);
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
    : (Object.fromEntries(lists.flatMap((list) => list ?? [])) as Asking['origins']);
  return { ...asking, values, dot, origins };
}
