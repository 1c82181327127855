// Strips the wrappers that journald, container runtimes, terminals and log stores add around a program's log line, so that no
// format has to handle them. Wrappers can be nested, and are removed one layer at a time. For example, this line has two:
//
//   cp-0  | 2026-11-27T17:44:46.335Z raft2026/11/27 17:44:46 INFO: 8f5e became leader at term 2
//
// It gives the writer `cp-0`, the wrapper's time, and the text from `raft2026` on.

import { systemDefinitions } from '../systems/definitions.ts';
import { toPlainText } from './plainText.ts';
import { type LogTableColumnLayout, unwrapJsonLine, unwrapTableRow, type UnwrappedLine, writerFromLokiLabels } from './storeRecords.ts';

const CLOCK = String.raw`\d\d:\d\d:\d\d(?:[.,]\d{1,9})?`;
const DATED = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]${CLOCK}(?:Z| ?[+-]\d\d:?\d\d)?`;
const BY_MONTH = String.raw`(?:[A-Za-z\u00C0-\u1FFF]{3,5}|\d\d?[月월])\.? {1,2}\d\d?(?:, \d{4} @)? ${CLOCK}`;
const LEVEL = '(?:TRACE|DEBUG|INFO|WARN|ERROR|ERR)';

/** Patterns for the start of the programs' own lines. No wrapper looks like these, so they can also be searched for within a line. */
const PROGRAM_LINE_START = [
  String.raw`${DATED}(?: [A-Z] \| | +\[${LEVEL}\]|\s+(?:debug|info|warn|error|${LEVEL})\s| (?:raft|etcdserver|rafthttp): |\{\w+\})`,
  String.raw`(?:raft ?|\[raft\] )\d{4}/`,
  String.raw`\{"(?:level":"\w+","ts"|@level"|@caller"|id":\d+,"time")`,
  String.raw`\[\d{4}/\d\d/\d\d ${CLOCK} [+-]`,
  String.raw`[IWEF]\d{4,6} ${CLOCK} `,
  String.raw`@raft:? \{`,
  ...systemDefinitions.map(({ lineStart }) => lineStart.source),
].join('|');
/** The level and package with which etcd's text lines begin if their timestamps were removed. */
const ETCD_LEVEL = String.raw`[CEWNIDT] \| [a-z][\w/.-]*: (?!${PROGRAM_LINE_START})`;
export const UNPREFIXED_LOG_LINE_PATTERN = new RegExp(
  String.raw`^(?:${PROGRAM_LINE_START}|${ETCD_LEVEL}|\d{5,9} [A-Z][A-Z\d]{3} |\{:|INFO |\d+\s+:[a-z])`,
);
const CONTAINS_PROGRAM_LINE = new RegExp(PROGRAM_LINE_START);
const PROGRAM_LINE_STARTS = new RegExp(`(?:^| )(?:${PROGRAM_LINE_START})`, 'g');

/** Returns how many log lines begin in this text, at its start or after a space. */
export const countProgramLineStarts = (text: string): number => text.match(PROGRAM_LINE_STARTS)?.length ?? 0;

/**
 * The patterns of the prefixes that tools such as docker compose or syslog put before a log line, in any order and number. They
 * are stripped one at a time, each time by the first pattern that matches.
 */
export const LOG_LINE_PREFIXES = [
  // docker compose, goreman and foreman
  String.raw`(?:(?<time>${CLOCK}) +)?(?!${ETCD_LEVEL})(?<writer>[\w.@-]+) +\|`,
  // journalctl -o short…, with-unit; syslog and rsyslog
  String.raw`(?:<\d+>)?(?:[A-Z][a-z]{2} (?=\d{4}))?(?<time>${BY_MONTH}|${DATED}|\d{10}\.\d+|\[ *\d+\.\d+(?: <[ \d.*]+>)? *\])(?: [A-Z]{3,5}| [+-]\d\d)? (?<writer>\w[\w.-]*) (?!raft:|${LEVEL}:)(?<program>[A-Za-z\d][\w./@-]*)(?:\[(?<pid>\d+)\])?:(?= |$)`,
  // kubectl --timestamps, CRI, GitHub Actions, and Grafana's text export, which has the time twice
  String.raw`(?:\d{13}\t)?(?<time>${DATED}|${BY_MONTH}|${CLOCK})(?: std(?:out|err) [FP])?(?=\s)`,
  // pdsh, and names added by hand
  String.raw`(?<writer>[a-z][\w-]*\d):(?= (?:${DATED}|${CLOCK}))`,
  // kubectl --prefix
  String.raw`\[pod/(?<writer>[^/\]]+)/[^\]]*\]`,
  // Loki's logcli
  String.raw`\{(?=\w+=")(?<labels>[^}]*)\}`,
  // journalctl -o json-sse and json-seq
  String.raw`(?:data: |\x1E)(?=\{)`,
  // RFC 5424
  String.raw`(?:\d+ )?<\d+>1 (?<time>\S+) (?<writer>\S+) \S+ \S+ \S+ (?:-|(?:\[[^\]]*\])+)`,
  // grep -n, cat -n, and quoting with >
  String.raw`\d+[:\t]|\d+-(?=${DATED}|\D)|>+`,
  // grep over several files
  String.raw`(?<writer>[\w./@-]+?)\.(?:log|txt|out|json)(?:\.\d{1,3}(?=-)|-\d{8}(?=-)|[.-]\d+(?=[:.]))?(?:\.gz)?[:-]`,
  // grep -n over files with other names
  String.raw`(?<writer>[A-Za-z./][\w./@-]*?)(?::\d+:|-\d+-)(?= *(?:${PROGRAM_LINE_START}|${BY_MONTH}))`,
  // A chat's code block, which begins in the same line
  '```',
].map((source) => new RegExp(`^(?:${source})`));

/** Matches rsyslog's escaped form of ANSI colour codes. */
const COLOR_CODES = /#033\[[\d;]{0,30}[mK]/g;
/**
 * The maximum length of a prefix that tools such as syslog add to a log line. The limit is needed because a prefix's pattern can
 * be slow on a huge line.
 */
export const MAX_LINE_PREFIX_LENGTH = 500;
const MAX_LAYERS = 8;

/**
 * Removes all wrappers (what log collectors add, such as a journald prefix) from a log line. Returns its text, together with the
 * time and the name of the line's writer that the wrappers give.
 * @param columns the table layout, if the file is a table that a log store exported
 * @param keepsValues see `toPlainText`
 */
export function stripLogLineWrappers(line: string, columns: LogTableColumnLayout | null = null, keepsValues = false): UnwrappedLine {
  const found: UnwrappedLine = (columns === null ? null : unwrapTableRow(line, columns)) ?? { text: line, writer: '', time: '' };
  for (let layer = 0; layer < MAX_LAYERS; layer += 1) {
    if (layer > 0 && found.text.includes('#0')) found.text = found.text.replace(COLOR_CODES, '').replaceAll('#011', '\t');
    found.text = toPlainText(found.text, keepsValues).trim();
    if (found.text.endsWith('```')) found.text = found.text.slice(0, -3);
    if (UNPREFIXED_LOG_LINE_PATTERN.test(found.text)) break;
    const inner = removeOuterWrapper(found.text, found.writer !== '');
    if (inner === null) break;
    // The innermost wrapper wins, since a container's name is more specific than its host's.
    found.text = inner.text;
    if (inner.writer !== '') {
      const host = inner.host ?? found.writer;
      if (host !== '') found.host = host;
      found.writer = inner.writer;
    }
    if (inner.process !== undefined) found.process = inner.process;
    if (inner.time !== '') found.time = inner.time;
  }
  return found;
}

/** Removes the outermost wrapper. Returns null if there is none. */
function removeOuterWrapper(text: string, isNamed: boolean): UnwrappedLine | null {
  if (/^\{\s*"/.test(text)) return unwrapJsonLine(text);
  const head = text.slice(0, MAX_LINE_PREFIX_LENGTH);
  for (const prefix of LOG_LINE_PREFIXES) {
    const found = prefix.exec(head);
    if (found === null) continue;
    const { labels, writer = labels === undefined ? '' : writerFromLokiLabels(labels), time = '', program = '', pid } = found.groups ?? {};
    const inner = { text: text.slice(found[0].length), writer, time };
    return pid === undefined ? inner : { ...inner, process: { program, id: pid } };
  }
  const bare = unquoted(text);
  if (bare !== text) return { text: bare, writer: '', time: '' };
  const at = head.search(CONTAINS_PROGRAM_LINE);
  return at <= 0 ? null : { text: text.slice(at), writer: isNamed ? '' : guessWriter(head.slice(0, at)), time: '' };
}

function unquoted(text: string): string {
  const [, quote, inner] = /^(["'`])(.*)\1,?$/.exec(text) ?? [];
  // A line like `"type": "invoke",` isn't quoted text, but a part of a multi-line JSON object.
  if (inner === undefined || /^"[\w-]+" ?: ?"/.test(text)) return text;
  return quote === '"' ? inner.replaceAll(inner.includes('\\"') ? '\\"' : '""', '"') : inner;
}

/** Guesses the writer from an unrecognised prefix, such as stern's `[namespace] pod container`, a test's `node-2` or a script's `[n1]`. */
function guessWriter(prefix: string): string {
  // An unfinished call is another program's output, such as strace's, which the log line has interrupted.
  if (/\w\([^)]*$|\) += /.test(prefix)) return '';
  const words = prefix
    .split(/[\s[\]|,"]+/)
    .map((word) => word.replace(/[:-]$/, ''))
    .filter((word) => /^(?:[a-z][\w./@-]*|\d+\.\d+\.\d+\.\d+)$/i.test(word));
  return words.length > 3 ? '' : (words.at(-2) ?? words[0] ?? '');
}
