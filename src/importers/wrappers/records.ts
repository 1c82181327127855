/** Exports in which a record isn't one line: whole JSON documents of log stores, and the journal's long forms. */
import { fieldsOf, type JsonFields, listOf, parseFields } from '../jsonFields.ts';
import { fromRecord } from './envelopes.ts';

const JOURNAL = /^(?:__CURSOR=|\w{3} \d{4}-[^[\n]{10,60} \[s=)/m;
const DOCUMENT = /^\s*(?:\[\s*[[{]\s*[{"]|\{[ \t]*\r?\n|\{ ?"(?:events|hits|took|status|data|results|streams)")/;
const HAS_RECORDS = /"(?:@?message|MESSAGE|line|values|textPayload|_source|msg)"\s*:|"log"\s*:\s*"/;
const IS_SCENARIO = /"(?:steps|nodes)"\s*:\s*\[/;
const DEPTH_MAX = 6;

/** Whether a file that begins so is worth `recordLines`. */
export function mayHoldRecords(head: string): boolean {
  return JOURNAL.test(head.slice(0, 500)) || (DOCUMENT.test(head) && HAS_RECORDS.test(head) && !IS_SCENARIO.test(head));
}

/** One line of JSON for each record, in the order of the export; empty: it has none. */
export function recordLines(text: string): string[] {
  if (JOURNAL.test(text.slice(0, 500))) return text.split(/^(?=__CURSOR=|\w{3} \d{4}-)/m).flatMap((entry) => lineOf(journalFields(entry)));
  // `journalctl -o json-pretty` and jq print one document after another.
  return linesIn(parseFields(`{"all":[${text.replaceAll(/^\}\r?\n(?=\{)/gm, '},')}]}`)?.['all'], 0);
}

function journalFields(entry: string): JsonFields {
  const fields = Array.from(entry.matchAll(/^ {0,4}(\w+)=(.*)$/gm), ([, key = '', value]) => [key, value] as const);
  return { time: /^\w{3} (\S+ \S+)/.exec(entry)?.[1], ...Object.fromEntries(fields) };
}

function linesIn(value: unknown, depth: number): string[] {
  if (depth > DEPTH_MAX) return [];
  const record = fieldsOf(value);
  if (record === undefined) {
    const list = listOf(value);
    // CloudWatch Insights has a record as a list of its fields.
    const fields = list.flatMap((each) => {
      const { field, value: held } = fieldsOf(each) ?? {};
      return typeof field === 'string' ? [[field, held] as const] : [];
    });
    return fields.length > 0 ? lineOf(Object.fromEntries(fields)) : list.flatMap((each) => linesIn(each, depth + 1));
  }
  // Loki names a stream once, above its lines.
  const { stream, values } = record;
  if (stream !== undefined && values !== undefined)
    return listOf(values).flatMap((each) => lineOf({ stream, time: listOf(each)[0], line: listOf(each)[1] }));
  const line = lineOf(record);
  return line.length > 0 ? line : Object.values(record).flatMap((each) => linesIn(each, depth + 1));
}

function lineOf(record: JsonFields): string[] {
  const found = fromRecord(record);
  if (found !== null) return [JSON.stringify({ time: found.time, host: found.writer, message: found.text })];
  // The program's own JSON, spread over several lines.
  const own = 'msg' in record || '@module' in record ? fromRecord({ message: record }) : null;
  return own === null ? [] : [own.text];
}
