/** Our own line for anybody's program: `@raft {…}` with whatever stands before it. docs/foreign-traces.md */
import type { NodeId, Role } from '../../raft/types.ts';
import type { Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { countOf, fieldsOf, type JsonFields, known, listOf, nameOf, numberOf, parseFields } from '../jsonFields.ts';
import type { ForeignEventKind, ForeignMessageType, ReportedState } from '../foreignTrace.ts';
import { WholeLogs } from '../known.ts';

const SIGN = '@raft {';

export const raftLine: LogFormat = {
  id: 'raftLine',
  sign: /@raft \{/,
  reader: (record) => new RaftLineReader(record),
  stampOf(line) {
    const at = line.indexOf(SIGN);
    const ms = at < 0 ? undefined : numberOf(parseFields(line.slice(at + SIGN.length - 1))?.['t']);
    return ms === undefined ? null : { ms, resolution: 1 };
  },
};

class RaftLineReader implements LineReader {
  readonly #record: Recorder;
  readonly #logs = new WholeLogs();
  readonly #seen = new Set<NodeId>();

  constructor(record: Recorder) {
    this.#record = record;
  }

  line(text: string): void {
    const at = text.indexOf(SIGN);
    if (at < 0) return;
    const line = parseFields(text.slice(at + SIGN.length - 1));
    const node = nameOf(line?.['n']);
    if (line === null || node === undefined) return this.#record.half();
    const time = numberOf(line['t']);
    if (time !== undefined) this.#record.at({ ms: time, resolution: 1 });
    const terms = Array.isArray(line['log']) ? line['log'].map((term) => countOf(term) ?? null) : undefined;
    const says = known<ReportedState>({
      role: roleOf(line['role']),
      term: countOf(line['term']),
      vote: line['vote'] === null ? null : nameOf(line['vote']),
      commit: countOf(line['commit']),
      log: terms === undefined ? undefined : this.#logs.changed(node, terms),
    });
    const sends = (Array.isArray(line['send']) ? listOf(line['send']) : [line['send']]).flatMap((each) => letterOf(each, node, true) ?? []);
    const arrived = letterOf(line['recv'], node, false);
    const isStart = line['start'] === true;
    if (isStart && this.#seen.has(node)) this.#record.tell(node, 'start', says);
    else this.#record.tell(node, kindOf(says, sends, arrived), says, { sends, ...(arrived === null ? {} : { receives: arrived }) });
    this.#seen.add(node);
  }
}

/** What a line is shown as that tells several things. */
export function kindOf(says: ReportedState, sends: readonly Letter[], arrived: Letter | null): ForeignEventKind {
  if (arrived !== null) return 'receive';
  if (sends.length > 0) return 'send';
  if (says.role !== undefined) return 'role';
  if (says.vote !== undefined) return 'vote';
  if (says.commit !== undefined) return 'commit';
  return says.log === undefined ? 'note' : 'log';
}

/** Whatever case a program writes its roles in. */
export function roleOf(value: unknown): Role | undefined {
  const word = nameOf(value)
    ?.toLowerCase()
    .replace(/[^a-z]/g, '');
  if (word === 'precandidate') return 'preCandidate';
  return word === 'follower' || word === 'candidate' || word === 'leader' || word === 'learner' ? word : undefined;
}

/** Whatever case a program writes them in. */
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

/** `{"type": …, "to" | "from": …}` and whatever else tells it from others: with `id` only that does. */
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
