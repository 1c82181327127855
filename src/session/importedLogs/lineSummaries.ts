/** Shortens lines of imported logs for display. */
import { asNonEmptyString, parseJsonObject } from '../../importers/jsonFields.ts';
import { stripLogLineWrappers } from '../../importers/wrappers/unwrap.ts';

/** Matches the timestamp, level and source at the start of a text line. */
const PREAMBLE =
  /^\s*(?:raft|\[)?\d{4}[-/]\d\d[-/]\d\d[ T][\d:.]+(?:Z| ?[+-]\d\d:?\d\d)?\]?\s+(?:[A-Z] \| |[A-Z]+: |\[[A-Z]+\] +)?(?:[a-z][\w./]*: )?/;
const OMITTED_KEYS = /^@|^(?:level|ts|caller|logger|msg|local-member-id|cluster-id|stream-\w+-type|round-tripper-name|rtt|stacktrace)$/;
const MAX_SUMMARY_LENGTH = 260;

/**
 * Returns a line's message without its wrapper (such as a journald prefix), timestamp, level and source, shortened if it is long.
 * It is for views that show those details separately.
 */
export function summarizeLogLine(line: string): string {
  const { text } = stripLogLineWrappers(line);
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
