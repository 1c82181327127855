// Extracts a program's original log line from the structured records of Docker, journald and log stores such as Loki, Elastic and
// CloudWatch. It handles JSON lines, CSV and other tables, and exports in which a record spans several lines.

import { asObject, type UnvalidatedJsonObject, asArray, asNonEmptyString, parseJsonObject } from '../jsonFields.ts';

/**
 * A log line without its wrapper (a prefix or a record added by journald, Docker or a log store), and the information from that
 * wrapper.
 */
export interface UnwrappedLine {
  /** The line as the program logged it. */
  text: string;
  /** The host, pod or container that the wrapper names. Empty if it names none. */
  writer: string;
  /** The wrapper's timestamp, unparsed. Empty if it has none. */
  time: string;
  /** If `writer` is a container: the host that it runs on. */
  host?: string;
  process?: { readonly program: string; readonly id: string };
}

/** The names that log stores use for each field, in order of preference. */
const TEXT_KEYS = ['log', 'MESSAGE', 'message', 'line', 'Line', '@message', 'textPayload', '_raw', 'body', 'content'];
const TIME_KEYS = ['@timestamp', 'timestamp', 'time', 'Time', '__REALTIME_TIMESTAMP', '_time', 'ts', 'date', 'tsNs'];
const POD_KEYS = ['kubernetes.pod.name', 'kubernetes.pod_name', 'kubernetes_pod_name', 'k8s.pod.name', 'k8s_pod_name', 'pod', 'pod_name'];
const HOST_KEYS = ['_HOSTNAME', 'host.name', 'host_name', 'hostname', 'host', 'instance'];
const CONTAINER_KEYS = ['container.name', 'container_name', 'container'];
const WRITER_KEYS = [...POD_KEYS, 'CONTAINER_NAME', 'logStreamName', '@logStream', ...HOST_KEYS, ...CONTAINER_KEYS];
/** The nested objects in which log stores may keep a record's fields. */
const NESTED_KEYS = ['_source', 'fields', 'labels', 'stream', 'resource.labels'];
const MAX_LABELS_LENGTH = 2000;
const HAS_TEXT = new RegExp(`"(?:${TEXT_KEYS.join('|')})" ?: ?["[{]`);

/**
 * Unwraps a line that is a JSON record from Docker, journald or a log store. Returns null for any other line, such as the
 * program's own JSON.
 */
export function unwrapJsonLine(line: string): UnwrappedLine | null {
  const record = HAS_TEXT.test(line) ? parseJsonObject(line.endsWith(',') ? line.slice(0, -1) : line) : null;
  return record === null ? null : unwrapRecord(record);
}

function unwrapRecord(record: UnvalidatedJsonObject): UnwrappedLine | null {
  if ('@module' in record || 'raft_id' in record || 'msg' in record) return null;
  const places = [record, ...NESTED_KEYS.map((nest) => asObject(valueAt(record, nest))).filter((nest) => nest !== undefined)];
  // Splunk's fields are under `result`, but a program's own record can have that key too.
  const result = asObject(record['result']);
  if (result !== undefined && '_raw' in result) places.push(result);
  const first = (keys: readonly string[]): string => {
    for (const key of keys) {
      for (const place of places) {
        const text = textIn(valueAt(place, key));
        if (text !== undefined) return text;
      }
    }
    return '';
  };
  const text = first(TEXT_KEYS);
  if (text === '') return null;
  const found: UnwrappedLine = { text, writer: first(WRITER_KEYS), time: first(TIME_KEYS) };
  // These fields are journald's.
  const [container, host, id] = ['CONTAINER_NAME', '_HOSTNAME', '_PID'].map((key) => asNonEmptyString(record[key]));
  if (container === found.writer && host !== undefined) found.host = host;
  else if (id !== undefined) found.process = { program: asNonEmptyString(record['SYSLOG_IDENTIFIER']) ?? '', id };
  return found;
}

/** Returns the pod, host or container in Loki labels such as `{job="vault", pod="vault-0"}`, or an empty string if there is none. */
export function writerFromLokiLabels(labels: string): string {
  const values = new Map(Array.from(labels.matchAll(/(\w+)(?:=|": ?)"([^"]*)"/g), ([, key, value]) => [key, value]));
  return WRITER_KEYS.map((key) => values.get(key)).find((value) => value !== undefined) ?? '';
}

const PATHS = new Map([...WRITER_KEYS, ...NESTED_KEYS].filter((key) => key.includes('.')).map((key) => [key, key.split('.')]));

/** Looks up a key such as `host.name`, which may be a single key or a path through nested objects. */
function valueAt(record: UnvalidatedJsonObject, key: string): unknown {
  return record[key] ?? PATHS.get(key)?.reduce<unknown>((value, step) => asObject(value)?.[step], record);
}

function textIn(value: unknown): string | undefined {
  // journald writes a text with colour codes as an array of bytes, and Elastic wraps every field in an array.
  if (Array.isArray(value))
    return value.length > 1 && value.every((byte) => typeof byte === 'number')
      ? value.map((byte) => String.fromCharCode(byte)).join('')
      : asNonEmptyString(value[0]);
  // CloudWatch parses a JSON line into an object, so convert it back.
  const parsed = asObject(value);
  if (parsed === undefined) return asNonEmptyString(value);
  if (!('msg' in parsed || '@module' in parsed || 'log' in parsed)) return undefined;
  return JSON.stringify(Object.fromEntries(Object.entries(parsed).filter(([, each]) => typeof each !== 'object')));
}

/**
 * The layout of a table of log lines exported from a log management system: its separator, and the index of each relevant column
 * (-1 if absent).
 */
export interface LogTableColumnLayout {
  readonly separator: string;
  readonly count: number;
  readonly text: number;
  readonly writer: number;
  readonly labels: number;
  readonly time: number;
}

/** Looks for a table's header row in these lines and returns the table's layout. Returns null if there is no header. */
export function findTableHeader(lines: readonly string[]): LogTableColumnLayout | null {
  // `aws logs filter-log-events --output text` prints no header.
  if (lines.some((line) => /^EVENTS\t\d+\t\d{13}\t/.test(line)))
    return { separator: '\t', count: 6, text: 4, writer: 3, labels: -1, time: 5 };
  for (const line of lines) {
    if (line.length > 10_000 || /\d\d:\d\d|\{|":/.test(line)) continue;
    for (const separator of [',', ';', '\t', '|']) {
      const headers = splitCells(line, separator).map((head) => head.trim().toLowerCase());
      const column = (keys: readonly string[]): number => keys.map((key) => headers.indexOf(key.toLowerCase())).find((at) => at >= 0) ?? -1;
      const text = column([...TEXT_KEYS, 'msg']);
      if (text >= 0 && headers.length > 1)
        return {
          separator,
          count: headers.length,
          text,
          writer: column([...WRITER_KEYS, 'node', 'server']),
          labels: column(['labels']),
          time: column(TIME_KEYS),
        };
    }
  }
  return null;
}

/**
 * Extracts the original log line from one row of logs that were exported as a table. Returns null if the row has no cell with the
 * log line.
 */
export function unwrapTableRow(line: string, columns: LogTableColumnLayout): UnwrappedLine | null {
  const isEscaped = columns.separator === '|' && line.includes('\\|');
  const cells = isEscaped ? line.split(/(?<!\\)\|/).map((cell) => cell.replaceAll('\\|', '|')) : splitCells(line, columns.separator);
  // Surplus cells come from unescaped bars in the message, such as the one after etcd's level.
  const surplus = columns.separator === '|' ? cells.length - columns.count : 0;
  if (surplus > 0)
    cells.splice(
      columns.text,
      surplus + 1,
      line
        .split('|')
        .slice(columns.text, columns.text + surplus + 1)
        .join('|'),
    );
  // The aws command doesn't quote a message that contains tabs.
  if (cells[0] === 'EVENTS' && cells.length > 6) cells.splice(4, cells.length - 5, cells.slice(4, -1).join('\t'));
  const text = cells[columns.text];
  const writer = cells[columns.writer]?.trim() ?? writerFromLokiLabels(cells[columns.labels]?.slice(0, MAX_LABELS_LENGTH) ?? '');
  return text === undefined ? null : { text, writer, time: cells[columns.time]?.trim() ?? '' };
}

/** Splits a row into cells. An unclosed quote ends at the end of the line, because log stores keep the line break inside the cell. */
function splitCells(line: string, separator: string): string[] {
  const cells: string[] = [];
  const next = (mark: string, from: number): number => (line.indexOf(mark, from) + 1 || line.length + 1) - 1;
  for (let at = 0; at <= line.length; at = next(separator, at) + 1) {
    while (line[at] === ' ') at += 1;
    if (line[at] === '"') {
      let end = next('"', at + 1);
      while (line[end + 1] === '"') end = next('"', end + 2);
      cells.push(line.slice(at + 1, end).replaceAll('""', '"'));
      at = end;
    } else cells.push(line.slice(at, next(separator, at)));
  }
  return cells;
}

// Exports in which a record isn't a single line: the JSON documents of log stores, and journald's verbose formats.

const JOURNAL = /^(?:__CURSOR=|\w{3} \d{4}-[^[\n]{10,60} \[s=)/m;
const DOCUMENT = /^\s*(?:\[\s*[[{]\s*[{"]|\{[ \t]*\r?\n|\{ ?"(?:events|hits|took|status|data|results|streams)")/;
const HAS_RECORDS = /"(?:@?message|MESSAGE|line|values|textPayload|_source|msg)"\s*:|"log"\s*:\s*"/;
const IS_SCENARIO = /"(?:steps|nodes)"\s*:\s*\[/;
const MAX_DEPTH = 6;

/** Returns whether `head`, the start of a file, looks like an export that `splitExportIntoRecords` can convert. */
export function looksLikeLogExport(head: string): boolean {
  return JOURNAL.test(head.slice(0, 500)) || (DOCUMENT.test(head) && HAS_RECORDS.test(head) && !IS_SCENARIO.test(head));
}

/**
 * Converts a log store's JSON document or a verbose journald export to one JSON line per record, in the same order. Returns an
 * empty list if it has no records.
 */
export function splitExportIntoRecords(text: string): string[] {
  if (JOURNAL.test(text.slice(0, 500))) return text.split(/^(?=__CURSOR=|\w{3} \d{4}-)/m).flatMap((entry) => lineOf(journalFields(entry)));
  // `journalctl -o json-pretty` and jq print several documents in a row, so wrap them in an array.
  return linesIn(parseJsonObject(`{"all":[${text.replaceAll(/^\}\r?\n(?=\{)/gm, '},')}]}`)?.['all'], 0);
}

function journalFields(entry: string): UnvalidatedJsonObject {
  const fields = Array.from(entry.matchAll(/^ {0,4}(\w+)=(.*)$/gm), ([, key = '', value]) => [key, value] as const);
  return { time: /^\w{3} (\S+ \S+)/.exec(entry)?.[1], ...Object.fromEntries(fields) };
}

function linesIn(value: unknown, depth: number): string[] {
  if (depth > MAX_DEPTH) return [];
  const record = asObject(value);
  if (record === undefined) {
    const list = asArray(value);
    // CloudWatch Insights represents a record as a list of its fields.
    const fields = list.flatMap((each) => {
      const { field, value: held } = asObject(each) ?? {};
      return typeof field === 'string' ? [[field, held] as const] : [];
    });
    return fields.length > 0 ? lineOf(Object.fromEntries(fields)) : list.flatMap((each) => linesIn(each, depth + 1));
  }
  // Loki names a stream once, followed by all its lines.
  const { stream, values } = record;
  if (stream !== undefined && values !== undefined)
    return asArray(values).flatMap((each) => lineOf({ stream, time: asArray(each)[0], line: asArray(each)[1] }));
  const line = lineOf(record);
  return line.length > 0 ? line : Object.values(record).flatMap((each) => linesIn(each, depth + 1));
}

function lineOf(record: UnvalidatedJsonObject): string[] {
  const found = unwrapRecord(record);
  if (found !== null) {
    const { time, writer, host, process, text: message } = found;
    const names = host === undefined ? { host: writer } : { CONTAINER_NAME: writer, _HOSTNAME: host };
    return [JSON.stringify({ time, ...names, SYSLOG_IDENTIFIER: process?.program, _PID: process?.id, message })];
  }
  // The record is the program's own JSON, pretty-printed over several lines.
  const own = 'msg' in record || '@module' in record ? unwrapRecord({ message: record }) : null;
  return own === null ? [] : [own.text];
}
