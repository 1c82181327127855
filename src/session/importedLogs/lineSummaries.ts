/** Shortens lines of imported logs for display. */
import { EdnReader, formatEdn, isEdnMap } from '../../importers/formats/edn.ts';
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

const LEADING_OPERATION_KEYS = [':process', ':type', ':f', ':value'];

/** Reformats a map of a Jepsen history like a line of its text form: `0 :ok :write 1`, and then the other fields. Null for other lines. */
function compactJepsenOperation(line: string): string | null {
  if (!line.startsWith('{:') || line.length > MAX_REFORMATTED_LENGTH) return null;
  const reader = new EdnReader();
  const read = reader.read(line, 0);
  if (typeof read === 'string' || !isEdnMap(read.value) || line.slice(reader.position).trim() !== '') return null;
  const { fields } = read.value;
  if (!LEADING_OPERATION_KEYS.every((key) => fields.has(key))) return null;
  const others = [...fields].filter(([key]) => !LEADING_OPERATION_KEYS.includes(key)).flat();
  return [...LEADING_OPERATION_KEYS.map((key) => fields.get(key) ?? null), ...others].map(formatEdn).join(' ');
}

/**
 * Reformats an `@raft` line or a Jepsen operation, so that a narrow panel shows its role, term and vote, or its value. Other lines are
 * returned unchanged.
 */
export function compactProgramLine(line: string): string {
  const { n, ...fields } = (line.length > MAX_REFORMATTED_LENGTH ? null : parseRaftLine(line)) ?? {};
  const node = asNonEmptyString(n);
  if (node === undefined) return compactJepsenOperation(line) ?? line;
  const parts = Object.entries(fields)
    .toSorted(([a], [b]) => TRAILING_FIELDS.indexOf(a) - TRAILING_FIELDS.indexOf(b))
    .map(([key, value]) => `${key}=${JSON.stringify(value).replaceAll(/"([a-z][\w.-]*)"/gi, '$1')}`);
  return [node, ...parts, line.slice(0, line.indexOf('@raft'))].join(' ').trimEnd();
}
