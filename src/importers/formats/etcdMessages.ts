/** The message in a line of etcd's Raft or of raft-rs: each program that has one of them logs in its own way. */
import { nameOf, parseFields } from '../jsonFields.ts';
import { epochStamp, monthStamp, type Stamp, stampAt } from '../stamps.ts';

export interface EtcdMessage {
  /** In the words of etcd's Raft. */
  readonly message: string;
  /** Which of many Raft groups it is of, where the line says; null: there is one. */
  readonly group: string | null;
}

/** `2018-12-18 18:38:55.202325 I | `, before the name of the package that writes. */
const CAPNSLOG = /^\d{4}-\d\d-\d\d [\d:.]+ [A-Z] \| /;
/** `raft2023/06/01 10:40:13 INFO: `, `2015/01/25 04:56:35 raft: ` */
const GO_LOG = /^(?:raft ?[\d/]{10} [\d:.]+ [A-Z]+|[\d/]{10} [\d:.]+ raft): /;
/** How Raft's messages begin, behind any other logger. */
const WITHIN =
  /(?<=^|[\s"])(?:(?:newRaft|raft\.node:) [0-9a-f]{1,16} |found conflict at index |[0-9a-f]{1,16} (?:\[(?:term|log_?term|commit|firstindex|q|quorum)\b|became |is starting a|received (?:Msg|vote)|has received |switched to conf|stepped down |no leader at |sen(?:ds|t) Msg))/;
/** Messages are short, and so is what loggers write before them. */
const LOOKED_AT = 2000;

/** null: another part of the program wrote the line. */
export function messageIn(whole: string): EtcdMessage | null {
  const line = whole.length > LOOKED_AT ? whole.slice(0, LOOKED_AT) : whole;
  if (line.startsWith('{')) return ofJson(line);
  // Most lines of a log aren't Raft's, and this is the quickest way to know.
  if (CAPNSLOG.test(line)) {
    const at = line.indexOf('|') + 2;
    return line.startsWith('raft: ', at) ? { message: line.slice(at + 6), group: null } : null;
  }
  const before = GO_LOG.exec(line)?.[0];
  if (before !== undefined) return { message: line.slice(before.length), group: null };
  if (line.includes('raft_id')) return line.startsWith('[') ? ofTikv(line) : ofSlog(line);
  const at = line.search(WITHIN);
  if (at < 0) return null;
  // `[region 7]` of older TiKV, `[n1,s1,r7/1:/Table]` of CockroachDB
  const [, region, range] = /\[(region \d+)\]|[[,](r\d+)\//.exec(line.slice(0, at)) ?? [];
  return { message: line.slice(at).replace(/(?:["\t]| +\{| +\w+=[^(]).*/, ''), group: region ?? range ?? null };
}

/** Taken out by hand: parsing a million objects of which few are Raft's would take most of the time. */
function ofJson(line: string): EtcdMessage | null {
  const message = /"msg": ?"((?:newRaft|raft\.node:|found conflict|[0-9a-f]{1,16}) [^"]*)"/.exec(line)?.[1];
  if (message !== undefined) return { message, group: null };
  const fields = line.includes('"raft_id"') ? parseFields(line) : null;
  if (fields === null) return null;
  const value = (key: string): string => (fields[key] === true ? 'true' : (nameOf(fields[key]) ?? ''));
  return ofRaftRs(value('message') || value('msg'), value);
}

/** `[2021/06/01 10:40:13.123 +08:00] [INFO] [raft.rs:923] ["…"] [key=value] ["two words"="…"]` */
function ofTikv(line: string): EtcdMessage | null {
  // Editors take `raft.rs:923` for a host, and paste it as a Markdown link.
  const found = /\.(?:rs|go):\d+(?:\/?\))?\] \[(?:"([^"]*)"|(\w+))\]/.exec(line);
  if (found === null) return null;
  const pairs = line.slice(found.index + found[0].length).matchAll(/\["?([\w ]+)"?=(?:"([^"]*)"|([^\]]*))\]/g);
  const values = new Map(Array.from(pairs, ([, key, quoted, plain]) => [key, quoted ?? plain]));
  // A line that is cut before its region belongs to no known group.
  return line.endsWith(']') ? ofRaftRs(found[1] ?? found[2] ?? '', (key) => values.get(key) ?? '') : null;
}

/** `INFO became leader at term 2, term: 2, raft_id: 1` of slog, or `INFO raft::raft: … term=2 raft_id=1` of tracing. */
function ofSlog(line: string): EtcdMessage | null {
  const [, message, rest = ''] =
    /(?:INFO|WARN|DEBU?G) +(?:raft::\w+[:\]] )?((?:\[[^\]]*\]|[^,[])*?)((?:, [\w ]+: | (?:msg |last )?\w+=).*)$/.exec(line) ?? [];
  if (message === undefined) return null;
  const pairs = rest.matchAll(/ ((?:msg |last )?\w+)(?:: |=)(\[[^\]]*\]|Configuration .*\}|[^\s,]+)/g);
  const values = new Map(Array.from(pairs, ([, key, value]) => [key, value]));
  return ofRaftRs(message.trim(), (key) => values.get(key) ?? '');
}

/** raft-rs is a port of etcd's Raft that has moved parts of each message into keys. They're put back. */
function ofRaftRs(said: string, value: (key: string) => string): EtcdMessage | null {
  const [id, region] = [value('raft_id'), value('region_id')];
  if (id === '') return null;
  const state = `term: ${value('term')}, commit: ${value('commit')}, lastindex: ${value('last index')}, lastterm: ${value('last term')}`;
  const own = said.startsWith(`${id} `) ? said.slice(id.length + 1) : said;
  return {
    message: said === 'newRaft' ? `newRaft ${id} [${state}]` : `${id} ${inEtcdWords(own.replaceAll('log_term', 'logterm'), value)}`,
    group: region === '' ? null : `region ${region}`,
  };
}

function inEtcdWords(said: string, value: (key: string) => string): string {
  const term = value('term');
  const type = value('msg type') || value('msg_type') || value('type') || value('msg');
  switch (said) {
    case 'starting a new election':
      return `is starting a new election at term ${term}`;
    case 'broadcasting vote request':
      return `[logterm: ${value('log_term')}, index: ${value('log_index')}] sent ${type} request to ${value('to').replaceAll(/[^\d,]/g, '')} at term ${term}`;
    case 'received votes response':
      return `received ${type}${value('vote') === 'true' ? '' : ' rejection'} from ${value('from')} at term ${term}`;
    case 'switched to configuration':
      return `has the voters ${Array.from(value('config').matchAll(/voters: \{([\d, ]*)\}/g), ([, ids]) => ids).join(',')}`;
  }
  const later = /^received a message with higher term from (\d+)$/.exec(said)?.[1];
  if (later !== undefined)
    return `[term: ${term}] received a ${type} message with higher term from ${later} [term: ${value('message_term')}]`;
  // It says "vote" of a pre-vote too. Without the type, the line proves neither.
  return said
    .replace(/\] (cast|rejected|ignored) vote /, (_, how: string) => `] ${how} ${type} `)
    .replace(']: lease', () => `] at term ${term}: lease`)
    .replace(/sent request to (\d+)$/, (_, to: string) => `sent ${type} request to ${to} at term ${term}`);
}

/** The time of any line of such a log, whoever wrote it. */
export function stampOf(line: string): Stamp | null {
  const first = line.charCodeAt(0);
  if (first >= 0x30 && first <= 0x39) return stampAt(line);
  if (first === 0x5b) return stampAt(line, 1);
  if (first === 0x7b) return stampOfJson(line);
  if (line.startsWith('raft')) return stampAt(line, line[4] === ' ' ? 5 : 4);
  if (line.startsWith('time="')) return stampAt(line, 6);
  const [, year, month, day, clock = ''] = /^[IWEF](\d\d)?(\d\d)(\d\d) (\S+)/.exec(line) ?? [];
  if (month === undefined) return null;
  return year === undefined ? monthStamp(Number(month), Number(day), clock) : stampAt(`20${year}-${month}-${day} ${clock}`);
}

/** zap writes text or seconds, as it is told to. */
function stampOfJson(line: string): Stamp | null {
  const found = /"(?:ts|time|@?timestamp)": ?(?:"|([\d.]+))/.exec(line);
  if (found === null) return null;
  return found[1] === undefined ? stampAt(line, found.index + found[0].length) : epochStamp(found[1]);
}
