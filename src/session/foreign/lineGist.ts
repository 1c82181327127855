/** What a line says, without its wrapper, time, level and source, for where those are shown beside it. */
import { nameOf, parseFields } from '../../importers/jsonFields.ts';
import { unwrap } from '../../importers/wrappers/unwrap.ts';

const PREAMBLE =
  /^\s*(?:raft|\[)?\d{4}[-/]\d\d[-/]\d\d[ T][\d:.]+(?:Z| ?[+-]\d\d:?\d\d)?\]?\s+(?:[A-Z] \| |[A-Z]+: |\[[A-Z]+\] +)?(?:[a-z][\w./]*: )?/;
const SAYS_NOTHING = /^@|^(?:level|ts|caller|logger|msg|local-member-id|cluster-id|stream-\w+-type|round-tripper-name|rtt|stacktrace)$/;
const GIST_MAX = 260;

export function lineGist(line: string): string {
  const { text } = unwrap(line);
  const fields = text.startsWith('{') ? parseFields(text) : null;
  const message = fields?.['msg'] ?? fields?.['@message'];
  const rest = Object.entries(fields ?? {}).flatMap(([key, value]) =>
    SAYS_NOTHING.test(key) ? [] : `${key}=${nameOf(value) ?? JSON.stringify(value)}`,
  );
  const gist = typeof message === 'string' ? [message, ...rest].join(' ') : text.replace(PREAMBLE, '');
  // The error comes last, so the middle is left out.
  return gist.length <= GIST_MAX ? gist : `${gist.slice(0, GIST_MAX / 2)} … ${gist.slice(-GIST_MAX / 2)}`;
}

/** A line of JSON has its message far to the right, so it's shown as time and gist. Other lines stay as they are. */
export function readableLine(line: string): string {
  if (!line.includes('{"')) return line;
  const time = /\d\d:\d\d:\d\d(?:\.\d{3})?/.exec(line)?.[0];
  return time === undefined ? line : [time, unwrap(line).writer, lineGist(line)].filter((part) => part !== '').join(' ');
}
