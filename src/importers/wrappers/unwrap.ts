/** Finds a program's own line inside whatever has carried it: a journal, a container, a terminal, a log store. One for all formats. */
import { type ExportColumns, fromJson, fromRow, type Unwrapped } from './envelopes.ts';

const CLOCK = String.raw`\d\d:\d\d:\d\d(?:[.,]\d{1,9})?`;
const DATED = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]${CLOCK}(?:Z| ?[+-]\d\d:?\d\d)?`;
const BY_MONTH = String.raw`[A-Za-zäé]{3,5}\.? {1,2}\d\d?(?:, \d{4} @)? ${CLOCK}`;
const LEVEL = '(?:TRACE|DEBUG|INFO|WARN|ERROR|ERR)';

/** How lines begin that the programs write themselves. No wrapper looks like these, so they can be searched for. */
const OWN = [
  String.raw`${DATED}(?: [A-Z] \| | +\[${LEVEL}\]|\s+(?:debug|info|warn|error|${LEVEL})\s| (?:raft|etcdserver|rafthttp): |\{\w+\})`,
  String.raw`raft ?\d{4}/`,
  String.raw`\{"(?:level":"\w+","ts"|@level"|@caller"|id":\d+,"time")`,
  String.raw`\[\d{4}/\d\d/\d\d ${CLOCK} [+-]`,
  String.raw`[IWEF]\d{4,6} ${CLOCK} `,
  String.raw`@raft \{`,
].join('|');
const OWN_FIRST = new RegExp(String.raw`^(?:${OWN}|\d{5,9} [A-Z][A-Z\d]{3} |\{:|INFO |\d+\s+:[a-z])`);
const OWN_WITHIN = new RegExp(OWN);

/** What may stand before a line, in any order and number. The first that fits is taken off. */
const PREFIXES = [
  // docker compose, goreman and foreman
  String.raw`(?:(?<time>${CLOCK}) +)?(?<writer>[\w.@-]+) +\|`,
  // journalctl -o short…, with-unit; syslog and rsyslog
  String.raw`(?:<\d+>)?(?:[A-Z][a-z]{2} (?=\d{4}))?(?<time>${BY_MONTH}|${DATED}|\d{10}\.\d+|\[ *\d+\.\d+(?: <[ \d.*]+>)? *\])(?: [A-Z]{3,5}| [+-]\d\d)? (?<writer>\w[\w.-]*) (?!raft:|${LEVEL}:)[A-Za-z\d][\w./@-]*(?:\[\d+\])?:(?= |$)`,
  // kubectl --timestamps, CRI, GitHub Actions; Grafana's text has the time twice
  String.raw`(?:\d{13}\t)?(?<time>${DATED}|${BY_MONTH}|${CLOCK})(?: std(?:out|err) [FP])?(?=\s)`,
  // kubectl --prefix
  String.raw`\[pod/(?<writer>[^/\]]+)/[^\]]*\]`,
  // Loki's logcli
  String.raw`\{(?=\w+=")(?:[^}]*?\b(?:pod|host|hostname|instance)="(?<writer>[^"]*)")?[^}]*\}`,
  // journalctl -o json-sse and json-seq
  String.raw`(?:data: |\x1E)(?=\{)`,
  // RFC 5424
  String.raw`(?:\d+ )?<\d+>1 (?<time>\S+) (?<writer>\S+) \S+ \S+ \S+ (?:-|(?:\[[^\]]*\])+)`,
  // grep -n, cat -n, a quotation
  String.raw`\d+[:\t]|\d+-(?=${DATED}|\D)|>+`,
  // grep in several files
  String.raw`(?<writer>[\w./@-]+?)\.(?:log|txt|out|json)(?:[.-]\d+(?=[:.]))?(?:\.gz)?[:-]`,
].map((source) => new RegExp(`^(?:${source})`));

/** Also as rsyslog spells them out. */
const COLOURS = /(?:\u001B|#033)\[[\d;]{0,30}[mK]/g;
/** No prefix is longer, and a pattern may be slow on a megabyte. */
const PREFIX_MAX = 500;
const LAYERS_MAX = 8;

/** @param columns of a table that a log store has exported */
export function unwrap(line: string, columns: ExportColumns | null = null): Unwrapped {
  const found = (columns === null ? null : fromRow(line, columns)) ?? { text: line, writer: '', time: '' };
  for (let layer = 0; layer < LAYERS_MAX; layer += 1) {
    if (found.text.includes('\u001B') || (layer > 0 && found.text.includes('#0')))
      found.text = found.text.replace(COLOURS, '').replaceAll('#011', '\t');
    found.text = found.text.trim();
    if (OWN_FIRST.test(found.text)) break;
    const inner = peel(found.text, found.writer !== '');
    if (inner === null) break;
    // What stands nearest to the line knows best: a container's name says more than its host's.
    found.text = inner.text;
    if (inner.writer !== '') found.writer = inner.writer;
    if (inner.time !== '') found.time = inner.time;
  }
  return found;
}

/** Whether a line begins here. Else it may be the rest of the line above. */
export function beginsLine(line: string): boolean {
  const { text, writer, time } = unwrap(line);
  return writer !== '' || time !== '' || OWN_FIRST.test(text) || text.startsWith('{"log"');
}

/** Takes one layer off; null: there is none. */
function peel(text: string, isNamed: boolean): Unwrapped | null {
  if (/^\{\s*"/.test(text)) return fromJson(text);
  const head = text.slice(0, PREFIX_MAX);
  for (const prefix of PREFIXES) {
    const found = prefix.exec(head);
    if (found !== null)
      return { text: text.slice(found[0].length), writer: found.groups?.['writer'] ?? '', time: found.groups?.['time'] ?? '' };
  }
  const bare = unquoted(text);
  if (bare !== text) return { text: bare, writer: '', time: '' };
  const at = head.search(OWN_WITHIN);
  return at <= 0 ? null : { text: text.slice(at), writer: isNamed ? '' : nameIn(head.slice(0, at)), time: '' };
}

function unquoted(text: string): string {
  const [, quote, inner] = /^(["'`])(.*)\1,?$/.exec(text) ?? [];
  if (inner === undefined) return text;
  return quote === '"' ? inner.replaceAll(inner.includes('\\"') ? '\\"' : '""', '"') : inner;
}

/** Of a prefix that is none of the known: stern's `[namespace] pod container`, a test's `node-2`, a script's `[n1]`. */
function nameIn(prefix: string): string {
  const words = prefix
    .split(/[\s[\]|,"]+/)
    .map((word) => word.replace(/:$/, ''))
    .filter((word) => /^(?:[a-z][\w./@-]*|\d+\.\d+\.\d+\.\d+)$/i.test(word));
  return words.length > 3 ? '' : (words.at(-2) ?? words[0] ?? '');
}
