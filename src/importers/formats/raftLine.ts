/**
 * Parses `@raft {…}` lines, the JSON log format that the playground defines for use by any Raft implementation. Text before
 * `@raft` is ignored. See docs/foreign-traces.md.
 */
import type { NodeId, Role } from '../../raft/types.ts';
import type { ForeignEventDraft, Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { countOf, fieldsOf, type JsonFields, known, listOf, nameOf, numberOf, parseFields } from '../jsonFields.ts';
import type { ForeignEventKind, ForeignMessageType, ReportedState } from '../foreignTrace.ts';
import { WholeLogs } from '../known.ts';

const SIGN = /@raft\s*(?=\{)/;

/** The playground's own `@raft {…}` line format, for use by any Raft implementation. */
export const raftLine: LogFormat = {
  id: 'raftLine',
  sign: /@raft\s*\{/,
  reader: (record) => new RaftLineReader(record),
  stampOf(line) {
    const ms = numberOf(fieldsIn(line)?.['t']);
    return ms === undefined ? null : { ms, resolution: 1 };
  },
};

/** Parses the JSON of an `@raft` line. Returns undefined if the line isn't one, and null if it is malformed. */
function fieldsIn(text: string): JsonFields | null | undefined {
  const sign = SIGN.exec(text);
  if (sign === null) return /@raft\s*$/.test(text.slice(-10)) ? null : undefined;
  return parseFields(text.slice(sign.index + sign[0].length));
}

class RaftLineReader implements LineReader {
  readonly #record: Recorder;
  readonly #logs = new WholeLogs();
  readonly #seen = new Set<NodeId>();
  /** By node: its first event in this file, if that line has `start`. */
  readonly #firstStarts = new Map<NodeId, ForeignEventDraft>();

  constructor(record: Recorder) {
    this.#record = record;
  }

  line(text: string): void {
    const line = fieldsIn(text);
    if (line === undefined) return;
    const node = nameOf(line?.['n']);
    if (line === null || node === undefined) return this.#record.half();
    const time = numberOf(line['t']);
    if (time !== undefined) this.#record.at({ ms: time, resolution: 1 });
    const terms = Array.isArray(line['log']) ? line['log'].map((term) => countOf(term) ?? null) : undefined;
    const says = known<ReportedState>({
      role: roleOf(line['role']),
      term: countOf(line['term']),
      vote: NO_VOTE.has(line['vote']) ? null : nameOf(line['vote']),
      commit: countOf(line['commit']),
      log: terms === undefined ? undefined : this.#logs.changed(node, terms),
    });
    const sent = Array.isArray(line['send']) ? listOf(line['send']) : isGiven(line['send']) ? [line['send']] : [];
    const sends = sent.flatMap((each) => letterOf(each, node, true) ?? []);
    const arrived = letterOf(line['recv'], node, false);
    const bad =
      STATE_FIELDS.find((field) => isGiven(line[field]) && says[field] === undefined) ??
      (listOf(line['log']).some((term, i) => term !== null && terms?.[i] === null) ? 'log' : undefined) ??
      (sends.length < sent.length ? 'send' : isGiven(line['recv']) && arrived === null ? 'recv' : undefined);
    if (bad !== undefined) this.#record.lacks('badField', bad);
    const isStart = line['start'] === true;
    const isFirst = !this.#seen.has(node);
    const kind = isStart && !isFirst ? 'start' : kindOf(says, sends, arrived);
    const event = this.#record.tell(node, kind, says, { sends, ...(arrived === null ? {} : { receives: arrived }) });
    if (!isFirst) return;
    this.#seen.add(node);
    const origin = this.#record.gathered.about(node);
    origin.files = (origin.files ?? 0) + 1;
    if (isStart) this.#firstStarts.set(node, event);
  }

  /** Marks a node's first `start` line as a process start if the node has several files, since each process then wrote its own file. */
  end(): void {
    for (const [node, event] of this.#firstStarts) if ((this.#record.gathered.about(node).files ?? 0) > 1) event.kind = 'start';
  }
}

const STATE_FIELDS = ['role', 'term', 'vote', 'commit', 'log'] as const;
/** The values that programs use for "not voted". */
const NO_VOTE: ReadonlySet<unknown> = new Set([null, -1, '']);

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null;
}

/** Chooses a single event kind for a line that reports several things. A receive takes priority, then a send, then state changes. */
export function kindOf(says: ReportedState, sends: readonly Letter[], arrived: Letter | null): ForeignEventKind {
  if (arrived !== null) return 'receive';
  if (sends.length > 0) return 'send';
  if (says.role !== undefined) return 'role';
  if (says.vote !== undefined) return 'vote';
  if (says.commit !== undefined) return 'commit';
  return says.log === undefined ? 'note' : 'log';
}

/** Parses the name of a role, ignoring case and punctuation. Returns undefined if it isn't a role. */
export function roleOf(value: unknown): Role | undefined {
  const word = nameOf(value)
    ?.toLowerCase()
    .replace(/[^a-z]/g, '');
  if (word === 'precandidate') return 'preCandidate';
  return word === 'follower' || word === 'candidate' || word === 'leader' || word === 'learner' ? word : undefined;
}

/** Parses the name of a message type, ignoring case. Returns `other` for an unknown name. */
export function typeOf(name: string): ForeignMessageType {
  return types[name.toLowerCase()] ?? 'other';
}

const types: Readonly<Record<string, ForeignMessageType>> = {
  requestvote: 'RequestVote',
  requestvotereply: 'RequestVoteReply',
  prevote: 'PreVote',
  prevotereply: 'PreVoteReply',
  appendentries: 'AppendEntries',
  appendentriesreply: 'AppendEntriesReply',
  installsnapshot: 'InstallSnapshot',
  installsnapshotreply: 'InstallSnapshotReply',
  timeoutnow: 'TimeoutNow',
};

/**
 * Builds a message endpoint from `{"type": …, "to" | "from": …}`. The message is identified by its `id` if it has one, and
 * otherwise by all its other fields.
 */
function letterOf(value: unknown, node: NodeId, isSent: boolean): Letter | null {
  const message: JsonFields | undefined = fieldsOf(value);
  const other = nameOf(message?.[isSent ? 'to' : 'from']);
  if (message === undefined || other === undefined) return null;
  const name = nameOf(message['type']) ?? '';
  const [from, to] = isSent ? [node, other] : [other, node];
  const rest = Object.entries(message)
    .filter(([key]) => key !== 'to' && key !== 'from')
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  const id = nameOf(message['id']);
  const granted = message['ok'];
  return {
    type: typeOf(name),
    from,
    to,
    term: countOf(message['term']) ?? null,
    granted: typeof granted === 'boolean' ? granted : null,
    key: `${from} ${to} ${id === undefined ? JSON.stringify(rest) : `#${id}`}`,
    hasSend: true,
  };
}
