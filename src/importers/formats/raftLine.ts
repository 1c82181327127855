/**
 * Parses `@raft {…}` lines, the JSON log format that the playground defines for use by any Raft implementation. A logger may
 * quote them, or put text around them. See docs/operate/log-formats.md.
 */
import type { NodeId, Role, Term } from '../../raft/types.ts';
import type { LoggedSendOrReceive, LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import {
  asWholeNumber,
  asObject,
  type UnvalidatedJsonObject,
  omitUndefined,
  asArray,
  asNonEmptyString,
  asNumber,
  parseJsonObject,
} from '../jsonFields.ts';
import type {
  ImportedEventKind,
  ImportedMessageType,
  LoggedNodeState,
  ReportedRaftLogTerms,
  SourcePosition,
  SourcePositions,
} from '../importedTrace.ts';
import { RaftLogDiffer } from '../knownState.ts';
import { FIELDS_BY_PAPER_NAME } from './raftLineNames.ts';

const MARKER = /@raft:?\s*(?=\{)/;

/** The playground's own `@raft {…}` line format, for use by any Raft implementation. */
export const genericRaftLogFormat: DetectableFormat = {
  id: 'raftLine',
  signature: MARKER,
  reader: (record) => new RaftLineReader(record),
  stampOf(line) {
    const ms = parseTime(parseRaftLine(line)?.['t']);
    return ms === undefined ? null : { ms, resolution: 1 };
  },
};

/** Parses the JSON of an `@raft` line. Returns undefined if the line isn't one, and null if it is malformed. */
export function parseRaftLine(text: string): UnvalidatedJsonObject | null | undefined {
  const marker = MARKER.exec(text);
  if (marker === null) return /@raft\s*$/.test(text.slice(-10)) ? null : undefined;
  const rest = text.slice(marker.index + marker[0].length);
  const isQuoted = /^\{\s*\\"/.test(rest);
  const plain = !isQuoted && rest.endsWith('}') ? parseJsonObject(rest) : null;
  // A second marker means that two lines ran together.
  if (plain !== null || MARKER.test(rest)) return plain;
  return parseLeadingObject(isQuoted ? unescapeString(rest.slice(0, closingQuote(rest, 0))) : rest);
}

/** Returns the offset of the first unescaped quote from `from` on, or the end of the text. */
function closingQuote(text: string, from: number): number {
  let at = from;
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at;
}

/** Decodes the contents of a JSON string. Returns an empty string if they are invalid. */
function unescapeString(contents: string): string {
  return asNonEmptyString(parseJsonObject(`{"text":"${contents}"}`)?.['text']) ?? '';
}

/** Parses the JSON object at the start of `text`. Returns null if it is malformed, or if more of its fields follow a stray brace. */
function parseLeadingObject(text: string): UnvalidatedJsonObject | null {
  for (let at = 0, depth = 0; at < text.length; at += 1) {
    if (text[at] === '"') at = closingQuote(text, at + 1);
    else if (text[at] === '{') depth += 1;
    else if (text[at] === '}') depth -= 1;
    if (depth === 0) return /^[\s,}]*"\w+"\s*:/.test(text.slice(at + 1)) ? null : parseJsonObject(text.slice(0, at + 1));
  }
  return null;
}

/** The test that is running at the end of a file. `starts` says how often each test has started. */
interface OpenTest {
  readonly title: string;
  readonly starts: ReadonlyMap<string, number>;
  readonly age: number;
}

/** For each import, by the path that rotated files share. */
const openTests = new WeakMap<object, Map<string, OpenTest>>();

class RaftLineReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  #logs = new RaftLogDiffer();
  /** How often each test has started. */
  #tests = new Map<string, number>();
  /** Equal lists share one array, since a program may print its voters in every line. */
  readonly #voterLists = new Map<string, readonly NodeId[]>();
  readonly #seen = new Set<NodeId>();
  /** By node: the row of its first event in this file, if that line has `start`. */
  readonly #firstStarts = new Map<NodeId, number>();

  constructor(record: ParsedEventCollector) {
    this.#record = record;
  }

  line(text: string): void {
    const line = parseRaftLine(text);
    if (line === undefined) return;
    if (line === null) return this.#record.warnMalformed();
    const node = asNonEmptyString(line['n']);
    if (this.#record.parsedLines === 0 && (node !== undefined || isGiven(line['passed']))) this.#continueRotatedTest();
    if (node === undefined) return this.#testLine(line);
    const time = parseTime(line['t']);
    this.#warnOfMistakes(line, time);
    if (time !== undefined) this.#record.setTime({ ms: time, resolution: 1 });
    const terms = Array.isArray(line['log']) ? line['log'].map((term) => asWholeNumber(term) ?? null) : undefined;
    const reported = omitUndefined<LoggedNodeState>({
      role: parseRole(line['role']),
      term: asWholeNumber(line['term']),
      vote: parseVote(line['vote']),
      commit: asWholeNumber(line['commit']),
      log: terms === undefined ? undefined : this.#readLog(node, terms, line['logFrom']),
      voters: this.#readVoters(line['voters']),
      applied: asWholeNumber(line['apply']),
      cut: Array.isArray(line['cut']) ? line['cut'].flatMap((other) => asNonEmptyString(other) ?? []) : undefined,
    });
    const sent = Array.isArray(line['send']) ? asArray(line['send']) : isGiven(line['send']) ? [line['send']] : [];
    const sends = sent.flatMap((each) => makeEndpoint(each, node, true) ?? []);
    const arrived = makeEndpoint(line['recv'], node, false);
    const bad =
      STATE_FIELDS.find((field) => isGiven(line[field]) && reported[field] === undefined) ??
      (asArray(line['log']).some((term, i) => term !== null && terms?.[i] === null) ? 'log' : undefined) ??
      (sends.length < sent.length ? 'send' : isGiven(line['recv']) && arrived === null ? 'recv' : undefined);
    if (bad !== undefined) this.#record.warnMissing('badField', bad);
    const isStart = line['start'] === true;
    const isFirst = !this.#seen.has(node);
    const kind = isStart && !isFirst ? 'start' : line['stop'] === true ? 'stop' : chooseLineEventKind(reported, sends, arrived);
    const source = isGiven(line['at']) ? parseSourcePositions(line) : undefined;
    const row = this.#record.addEvent(node, kind, reported, { sends, ...(arrived === null ? {} : { receives: arrived }) }, source);
    if (!isFirst) return;
    this.#seen.add(node);
    const info = this.#record.shared.nodeInfo(node);
    info.files = (info.files ?? 0) + 1;
    if (isStart) this.#firstStarts.set(node, row);
  }

  #warnOfMistakes(line: UnvalidatedJsonObject, time: number | undefined): void {
    if (time !== undefined && time > SECONDS_SINCE_1970.from && time < SECONDS_SINCE_1970.to) this.#record.warnMissing('timeInSeconds');
    if (time === undefined && isGiven(line['t'])) this.#record.warnMissing('timeNotNumber');
    const misnamed = findMisnamedField(line);
    if (misnamed !== undefined) this.#record.warnMissing('misnamedField', misnamed);
  }

  /** Reads a line that names no node. It must be the start of a test, which gets a cluster of its own, or its result. */
  #testLine(line: UnvalidatedJsonObject): void {
    const test = asNonEmptyString(line['test']);
    if (test === undefined) return this.#record.warnMalformed();
    this.#record.markLineParsed();
    if (typeof line['passed'] === 'boolean') return this.#record.setTestResult(line['passed']);
    const count = (this.#tests.get(test) ?? 0) + 1;
    this.#tests.set(test, count);
    this.#enterTest(count === 1 ? test : `${test} (${count})`);
    this.#record.restartClock();
    this.#logs = new RaftLogDiffer();
  }

  #enterTest(title: string): void {
    const { shared, path, age } = this.#record;
    this.#record.setCluster(title);
    const byPath = openTests.get(shared) ?? new Map<string, OpenTest>();
    openTests.set(shared, byPath.set(path, { title, starts: this.#tests, age }));
  }

  /** Continues the last test of the file from which this one was rotated, if there is one. */
  #continueRotatedTest(): void {
    const { shared, path, age } = this.#record;
    const open = openTests.get(shared)?.get(path);
    if (open === undefined || open.age <= age) return;
    this.#tests = new Map(open.starts);
    this.#enterTest(open.title);
  }

  /** Ignores anything but a list of names: programs may use this field for something else, such as a count. */
  #readVoters(value: unknown): readonly NodeId[] | undefined {
    if (!Array.isArray(value)) return undefined;
    const names = value.flatMap((each) => asNonEmptyString(each) ?? []).toSorted();
    if (names.length === 0 || names.length < value.length) return undefined;
    const key = JSON.stringify(names);
    if (!this.#voterLists.has(key)) this.#voterLists.set(key, [...new Set(names)]);
    return this.#voterLists.get(key);
  }

  /** Reads a whole log, or the change to a log if `from` is given. Returns undefined if `from` isn't an index. */
  #readLog(node: NodeId, terms: readonly (Term | null)[], from: unknown): ReportedRaftLogTerms | undefined {
    if (!isGiven(from)) return this.#logs.diff(node, terms);
    const index = asWholeNumber(from) ?? 0;
    return index === 0 ? undefined : this.#logs.replaceFrom(node, terms, index);
  }

  /** Marks a node's first `start` line as a process start if the node has several files, since each process then wrote its own file. */
  end(): void {
    const { shared } = this.#record;
    for (const [node, row] of this.#firstStarts) if ((shared.nodeInfo(node).files ?? 0) > 1) shared.events.setKind(row, 'start');
  }
}

/** The range of `t` that is more likely a date in seconds, from 2014 to 2039, than the uptime of a machine in milliseconds. */
const SECONDS_SINCE_1970 = { from: 1.4e9, to: 2.2e9 };

/** Returns `t` in milliseconds. A date in microseconds or nanoseconds is recognised by its size. */
function parseTime(value: unknown): number | undefined {
  const t = asNumber(value);
  return t === undefined || t < 1e14 ? t : t / (t < 1e17 ? 1e3 : 1e6);
}

const STATE_FIELDS = ['role', 'term', 'vote', 'commit', 'log'] as const;
/** The values that programs use for "not voted". */
const NO_VOTE = /^["'<]?(?:-1?|null|nil|none|undefined)?["'>]?[,;]?$/i;

/** Parses the candidate that a node voted for. Returns null for "not voted", and undefined if `value` is neither. */
export function parseVote(value: unknown): NodeId | null | undefined {
  if (value === null || value === '') return null;
  const name = asNonEmptyString(value);
  return name !== undefined && NO_VOTE.test(name) ? null : name;
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null;
}

/** Returns a field that has the paper's name, if the line lacks the field that is meant. `state` may also be a program's own data. */
function findMisnamedField(line: UnvalidatedJsonObject): string | undefined {
  for (const [name, meant] of FIELDS_BY_PAPER_NAME)
    if (name in line && !(meant in line) && (meant !== 'role' || parseRole(line[name]) !== undefined)) return name;
  return undefined;
}

/** Parses a line's `at`: either one position for all its fields, or an object with a position for each. Anything else is ignored. */
function parseSourcePositions(line: UnvalidatedJsonObject): SourcePositions {
  const positions: Record<string, SourcePosition[]> = {};
  for (const field of [...STATE_FIELDS, 'send', 'apply']) {
    const text = asObject(line['at'])?.[field] ?? line['at'];
    const stack = field in line && typeof text === 'string' ? parseCallStack(text) : [];
    if (stack.length > 0) positions[field] = stack;
  }
  return positions;
}

/** Parses a position and its callers, such as `raft.go:90 stepDown < raft.go:147 RequestVote`. */
export function parseCallStack(text: string): SourcePosition[] {
  return text.split(' < ').flatMap((frame) => {
    const [, file, line, name = null] = /^(.+?):(\d{1,9})(?: (.+))?$/s.exec(frame) ?? [];
    return file === undefined ? [] : [{ file, line: Number(line), function: name }];
  });
}

/** Chooses a single event kind for a line that reports several things. A receive takes priority, then a send, then state changes. */
export function chooseLineEventKind(
  reported: LoggedNodeState,
  sends: readonly LoggedSendOrReceive[],
  arrived: LoggedSendOrReceive | null,
): ImportedEventKind {
  if (arrived !== null) return 'receive';
  if (sends.length > 0) return 'send';
  if (reported.role !== undefined) return 'role';
  if (reported.vote !== undefined) return 'vote';
  if (reported.commit !== undefined) return 'commit';
  if (reported.log !== undefined) return 'log';
  return reported.voters === undefined ? 'note' : 'members';
}

/** Parses the name of a role, ignoring case and punctuation. Returns undefined if it isn't a role. */
export function parseRole(value: unknown): Role | undefined {
  const word = asNonEmptyString(value)
    ?.toLowerCase()
    .replace(/[^a-z]/g, '');
  if (word === 'precandidate') return 'preCandidate';
  return word === 'follower' || word === 'candidate' || word === 'leader' || word === 'learner' ? word : undefined;
}

/** Parses the name of a message type, ignoring case. Returns `other` for an unknown name. */
export function parseMessageType(name: string): ImportedMessageType {
  return messageTypes.get(name.toLowerCase()) ?? 'other';
}

const messageTypes: ReadonlyMap<string, ImportedMessageType> = new Map([
  ['requestvote', 'RequestVote'],
  ['requestvotereply', 'RequestVoteReply'],
  ['prevote', 'PreVote'],
  ['prevotereply', 'PreVoteReply'],
  ['appendentries', 'AppendEntries'],
  ['appendentriesreply', 'AppendEntriesReply'],
  ['installsnapshot', 'InstallSnapshot'],
  ['installsnapshotreply', 'InstallSnapshotReply'],
  ['timeoutnow', 'TimeoutNow'],
]);

/**
 * Builds a message endpoint from `{"type": …, "to" | "from": …}`. The message is identified by its `id` if it has one, and
 * otherwise by all its other fields.
 */
function makeEndpoint(value: unknown, node: NodeId, isSent: boolean): LoggedSendOrReceive | null {
  const message: UnvalidatedJsonObject | undefined = asObject(value);
  const other = asNonEmptyString(message?.[isSent ? 'to' : 'from']);
  if (message === undefined || other === undefined) return null;
  const name = asNonEmptyString(message['type']) ?? '';
  const [from, to] = isSent ? [node, other] : [other, node];
  const rest = Object.entries(message)
    .filter(([key]) => key !== 'to' && key !== 'from')
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  const id = asNonEmptyString(message['id']);
  const granted = message['ok'];
  return {
    type: parseMessageType(name),
    from,
    to,
    term: asWholeNumber(message['term']) ?? null,
    granted: typeof granted === 'boolean' ? granted : null,
    key: `${from} ${to} ${id === undefined ? JSON.stringify(rest) : `#${id}`}`,
    isSendLogged: true,
  };
}
