/** Shortens lines of imported logs for display. */
import { parseRaftLine } from '../../importers/formats/raftLine.ts';
import { asNonEmptyString, parseJsonObject } from '../../importers/jsonFields.ts';
import { stripLogLineWrappers } from '../../importers/wrappers/unwrap.ts';

/** Matches the timestamp, level and source at the start of a text line. */
const PREAMBLE =
  /^\s*(?:raft|\[)?\d{4}[-/]\d\d[-/]\d\d[ T][\d:.]+(?:Z| ?[+-]\d\d:?\d\d)?\]?\s+(?:[A-Z] \| |[A-Z]+: |\[[A-Z]+\] +)?(?:[a-z][\w./]*: )?/;
const OMITTED_KEYS = /^@|^(?:level|ts|caller|logger|msg|local-member-id|cluster-id|stream-\w+-type|round-tripper-name|rtt|stacktrace)$/;
/** Matches `@raft` lines and Jepsen's operations, whose values must be shown as they were compared. */
const HAS_VALUES = /@raft|\s:(?:invoke|ok|fail|info)\b|"process":/;
const MAX_SUMMARY_LENGTH = 260;

/**
 * Returns a line's message without its wrapper (such as a journald prefix), timestamp, level and source, shortened if it is long.
 * It is for views that show those details separately.
 */
export function summarizeLogLine(line: string): string {
  const { text } = stripLogLineWrappers(line, null, HAS_VALUES.test(line));
  const fields = text.startsWith('{') ? parseJsonObject(text) : null;
  const message = fields?.['msg'] ?? fields?.['@message'];
  const rest = Object.entries(fields ?? {}).flatMap(([key, value]) =>
    OMITTED_KEYS.test(key) ? [] : `${key}=${asNonEmptyString(value) ?? JSON.stringify(value)}`,
  );
  const summary = typeof message === 'string' ? [message, ...rest].join(' ') : text.replace(PREAMBLE, '');
  // Omit the middle, because the error text comes last.
  return summary.length <= MAX_SUMMARY_LENGTH
    ? summary
    : `${summary.slice(0, MAX_SUMMARY_LENGTH / 2)} … ${summary.slice(-MAX_SUMMARY_LENGTH / 2)}`;
}

/**
 * Reformats a JSON log line as its time, writer and message, because the message would otherwise be far to the right. Other lines
 * are returned unchanged.
 */
export function compactJsonLogLine(line: string): string {
  if (!line.includes('{"')) return line;
  const time = /\d\d:\d\d:\d\d(?:\.\d{3})?/.exec(line)?.[0];
  return time === undefined
    ? line
    : [time, stripLogLineWrappers(line).writer, summarizeLogLine(line)].filter((part) => part !== '').join(' ');
}

/** The fields of an `@raft` line that are long, or that the page also shows elsewhere. They come last, in this order. */
const TRAILING_FIELDS = ['logFrom', 'log', 'voters', 'at', 't'];
const MAX_REFORMATTED_LENGTH = 20_000;

/** Matches a Jepsen operation that begins with its index or time. The groups are those two, and its other fields. */
const NUMBERED_OPERATION = /^\{((?::(?:index|time) \d+, ){1,2})(:type .*|:process .*)\}$/;

/**
 * Reorders an `@raft` line or a Jepsen operation, so that a narrow panel shows its role, term and vote, or its value. Other lines are
 * returned unchanged.
 */
export function compactProgramLine(line: string): string {
  const [, numbers, operation] = NUMBERED_OPERATION.exec(line) ?? [];
  if (numbers !== undefined) return `{${operation}, ${numbers.slice(0, -2)}}`;
  const { n, ...fields } = (line.length > MAX_REFORMATTED_LENGTH ? null : parseRaftLine(line)) ?? {};
  const node = asNonEmptyString(n);
  if (node === undefined) return line;
  const parts = Object.entries(fields)
    .toSorted(([a], [b]) => TRAILING_FIELDS.indexOf(a) - TRAILING_FIELDS.indexOf(b))
    .map(([key, value]) => `${key}=${JSON.stringify(value).replaceAll(/"([a-z][\w.-]*)"/gi, '$1')}`);
  return [node, ...parts, line.slice(0, line.indexOf('@raft'))].join(' ').trimEnd();
}
