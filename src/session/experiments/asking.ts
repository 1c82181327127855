/** A question as somebody has filled it in: from an address, a file or a cluster's logs, and as an address again. */
import { type AskPlan, planQuestion } from '../../experiments/askDots.ts';
import { builtInQuestion, questionDocuments } from '../../experiments/askLibrary.ts';
import { type AskQuestion, fittingValue, isPublished, readAskQuestion, readFieldValues } from '../../experiments/askQuestion.ts';
import type { AskSettingName, AskValues } from '../../experiments/askSettings.ts';
import { FLAG_SYSTEMS, type FlagSystem } from '../../experiments/systems.ts';
import { present } from '../../base/assert.ts';
import { type DocumentValue, nullable, readInteger, readList, readWord } from '../../scenarios/decode/reader.ts';
import type { CardQuestion } from '../../scenarios/lesson/lessonDocument.ts';
import type { Json } from '../../trace/scenario.ts';
import { kindOf, packLink, unpackLink } from '../links/link.ts';
import { elements, trimmed } from '../links/version1.ts';
import type { DotPlace } from './dotCalls.ts';

export interface Asking {
  /** The name of a question that comes with the page, or a question's whole document. */
  readonly source: Json;
  readonly question: AskQuestion;
  /** Of the fields that were changed. */
  readonly values: AskValues;
  /** Where each value is from, if a cluster's logs have filled the fields. What somebody has typed since isn't listed. */
  readonly origins: Partial<Record<AskSettingName, ValueOrigin>> | null;
  /** The dot that somebody has chosen. */
  readonly dot: DotPlace | null;
  /** The reader's choice, or the one that wrote those logs. */
  readonly system?: FlagSystem;
  /** The reader's numbers from earlier questions, also those for which this one has no field. */
  readonly carried?: Pick<Asking, 'values' | 'origins'>;
}

const valueOrigins = ['logs', 'assumed'] as const;
export type ValueOrigin = (typeof valueOrigins)[number];

export const FIRST_QUESTION = 'election-timeout';

/** @throws ScenarioDefect: a document that is no question, or a name that none has */
export function askingOf(source: Json): Asking {
  const question =
    typeof source === 'string'
      ? present(builtInQuestion(readWord({ path: 'question', value: source }, Object.keys(questionDocuments))), 'the question')
      : readAskQuestion(source);
  return { source, question, values: {}, origins: null, dot: null };
}

/** Another of the page's questions, with the numbers and the system that the reader has given so far. Published experiments keep their own. */
export function askingAfter(before: Asking, id: string): Asking {
  const { values: earlier = {}, origins: earlierOrigins = null } = before.carried ?? {};
  const own = isPublished(before.question) ? null : before;
  const elsewhere = Object.entries(earlierOrigins ?? {}).filter(([name]) => own?.values[name as AskSettingName] === undefined);
  const carried = { values: { ...earlier, ...own?.values }, origins: { ...Object.fromEntries(elsewhere), ...own?.origins } };
  const next = { ...askingOf(id), carried, ...(before.system && { system: before.system }) };
  if (isPublished(next.question)) return next;
  const fitting = next.question.fields.flatMap((field) => {
    const value = fittingValue(field, carried.values[field.name] ?? null);
    return value === null ? [] : [[field.name, value] as const];
  });
  const origins = Object.entries(carried.origins).filter(([name]) => fitting.some(([field]) => field === name));
  return { ...next, values: Object.fromEntries(fitting), origins: origins.length === 0 ? null : Object.fromEntries(origins) };
}

/** @throws ScenarioDefect */
export function askingOfCard({ question, values }: CardQuestion): Asking {
  const asking = askingOf(question);
  return { ...asking, values: readFieldValues(asking.question, { path: 'values', value: values }) };
}

/** More dots than this are for the command line: the page draws every one, several times a second. */
const PAGE_DOTS_MAX = 100_000;

export function planOf({ question, values, system }: Pick<Asking, 'question' | 'values' | 'system'>): AskPlan {
  const plan = planQuestion(question, values, system);
  const times = Math.min(question.times, Math.floor(PAGE_DOTS_MAX / plan.columns.length));
  return { ...plan, question: { ...question, times } };
}

const NAMED = /^#ask(?:=(.*))?$/;

export function isAskAddress(hash: string): boolean {
  return NAMED.test(hash) || kindOf(hash) === 'q';
}

/**
 * From the `#` on: `#ask=slow-nodes` for a question as it comes with the page, else a link. Version 1 of that holds
 * `[name or document, values, [column, number], fields from logs, assumed fields, system]`, and this file reads it for ever.
 */
export function askAddress(asking: Asking): string {
  const { source, values, origins, dot } = asking;
  const isPlain = Object.keys(values).length === 0 && origins === null && dot === null && planOf(asking).system === null;
  return typeof source === 'string' && isPlain ? `#ask=${source}` : askLink(asking);
}

/** It holds every field, so it asks the same when a question's own values have changed. */
export function askLink(asking: Asking): string {
  const { source, origins, dot } = asking;
  const named = valueOrigins.map((origin) => origins && Object.entries(origins).flatMap(([name, is]) => (is === origin ? [name] : [])));
  const { values, system } = planOf(asking);
  return packLink('q', trimmed([source, values, dot && [dot.column, dot.number], ...named, system], null));
}

/** @throws LinkDefect of a link; ScenarioDefect of a name that no question has */
export function readAskAddress(hash: string): Asking {
  const named = NAMED.exec(hash);
  return named === null ? unpackLink(hash, 'q', readAsking1) : askingOf(named[1] ?? FIRST_QUESTION);
}

function readAsking1(place: DocumentValue): Asking {
  const { at } = elements(place, 'a question', 6);
  const system = nullable(at(5, 'system'), (name) => readWord(name, FLAG_SYSTEMS));
  const asking = { ...askingOf(at(0, 'question').value ?? null), ...(system && { system }) };
  const values = readFieldValues(asking.question, at(1, 'fields'));
  const { columns, question } = planOf({ ...asking, values });
  const dot = nullable(at(2, 'dot'), (given) => {
    const parts = elements(given, 'a dot', 2);
    return {
      column: readInteger(parts.at(0, 'column'), 'a column', { low: 0, high: columns.length - 1 }),
      number: readInteger(parts.at(1, 'number'), 'the number of a dot', { low: 1, high: question.times }),
    };
  });
  const names = question.fields.map(({ name }) => name);
  const lists = valueOrigins.map((origin, i) =>
    nullable(at(3 + i, origin), (list) => readList(list, 'a list of fields', names.length).map((name) => [readWord(name, names), origin])),
  );
  const origins = lists.every((list) => list === null)
    ? null
    : (Object.fromEntries(lists.flatMap((list) => list ?? [])) as Asking['origins']);
  return { ...asking, values, dot, origins };
}
