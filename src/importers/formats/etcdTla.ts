/** The trace that etcd's Raft writes for its TLA+ specification: one JSON object a line, in the order of the events. */
import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { countOf, fieldsOf, type JsonFields, known, listOf, nameOf, parseFields } from '../jsonFields.ts';
import type { ForeignEventKind, ForeignMessageType, LogSaid, ReportedState } from '../foreignTrace.ts';
import { stampOf } from './etcdMessages.ts';

export const etcdTla: LogFormat = {
  id: 'etcdTla',
  sign: /"event":\{"name":"\w+","nid":/,
  reader: (record) => new TlaReader(record),
  stampOf,
};

const roles: Readonly<Record<string, Role>> = {
  StateFollower: 'follower',
  StatePreCandidate: 'preCandidate',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

const kinds: Readonly<Record<string, ForeignEventKind>> = {
  InitState: 'start',
  BecomeFollower: 'role',
  BecomeCandidate: 'role',
  BecomeLeader: 'role',
  Commit: 'commit',
  Replicate: 'log',
  ChangeConf: 'members',
  ApplyConfChange: 'members',
  SendSnapshot: 'snapshot',
  ReceiveSnapshot: 'snapshot',
};

const types: Readonly<Record<string, ForeignMessageType>> = {
  MsgVote: 'RequestVote',
  MsgVoteResp: 'RequestVoteReply',
  MsgApp: 'AppendEntries',
  MsgHeartbeat: 'AppendEntries',
  MsgAppResp: 'AppendEntriesReply',
  MsgHeartbeatResp: 'AppendEntriesReply',
  MsgSnap: 'InstallSnapshot',
};

/** What is known of a log: where it ends, and terms by index. */
interface TlaLog {
  last: LogIndex;
  readonly terms: Map<LogIndex, Term>;
}

/** Entries that a follower was sent: what its log holds once it says that it ends after them. */
interface SentEntries {
  readonly after: number;
  readonly terms: readonly (Term | null)[];
}

class TlaReader implements LineReader {
  readonly #record: Recorder;
  readonly #logs = new Map<NodeId, TlaLog>();
  readonly #offered = new Map<NodeId, SentEntries>();
  /** A line names any number of entries; this many are worked out in all, which no honest trace needs. */
  #left = 1_000_000;

  constructor(record: Recorder) {
    this.#record = record;
  }

  line(text: string): void {
    if (text === '') return;
    const event = fieldsOf(parseFields(text)?.['event']);
    const node = nameOf(event?.['nid']);
    const name = nameOf(event?.['name']);
    const state = fieldsOf(event?.['state']);
    if (event === undefined || node === undefined || name === undefined || state === undefined) {
      // Other parts of the program may write to the same log.
      if (parseFields(text) === null) this.#record.half();
      return;
    }
    this.#record.at(stampOf(text));
    const message = fieldsOf(event['msg']);
    const last = countOf(event['log']);
    const role = roles[nameOf(event['role']) ?? ''];
    const term = countOf(state['term']);
    const log = last === undefined ? undefined : this.#logOf(node, last, role === 'leader' ? (term ?? null) : null);
    const vote = nameOf(state['vote']);
    const voters = listOf(listOf(event['conf'])[0]).flatMap((id) => nameOf(id) ?? []);
    const says: ReportedState = {
      ...known<ReportedState>({ role, term, commit: countOf(state['commit']), log }),
      ...(vote === undefined ? {} : { vote: vote === '0' ? null : vote }),
      voters,
    };
    this.#tell(name, node, says, message);
  }

  #tell(name: string, node: NodeId, says: ReportedState, message: JsonFields | undefined): void {
    const letter = message === undefined ? null : letterOf(message);
    // A node answers itself: that is no message, but what it has done.
    const isMail = letter !== null && letter.from !== letter.to;
    if (name.startsWith('Receive')) {
      if (letter?.type === 'AppendEntries') this.#offer(node, letter.from, message ?? {});
      this.#record.tell(node, 'receive', says, isMail ? { receives: letter } : {});
    } else if (name.startsWith('Send')) this.#record.tell(node, 'send', says, isMail ? { sends: [letter] } : {});
    else this.#record.tell(node, kinds[name] ?? 'note', says);
  }

  /** The entries of a message are those that its leader has at those places. */
  #offer(node: NodeId, leader: NodeId, message: JsonFields): void {
    const after = countOf(message['index']) ?? 0;
    const count = countOf(message['entries']) ?? 0;
    if (count === 0) return;
    const theirs = this.#logs.get(leader)?.terms;
    this.#offered.set(node, { after, terms: this.#some(count, (i) => theirs?.get(after + 1 + i) ?? null) });
  }

  /** What is new of a log that ends at `last`. `leading`: the term in which its node leads, so that what it adds is of it. */
  #logOf(node: NodeId, last: LogIndex, leading: Term | null): LogSaid {
    const log = this.#logs.get(node) ?? { last: 0, terms: new Map<LogIndex, Term>() };
    this.#logs.set(node, log);
    const offered = this.#offered.get(node);
    const isOffered = offered !== undefined && offered.after + offered.terms.length === last;
    if (!isOffered && last === log.last) return { last, from: last + 1, terms: [] };
    const from = isOffered ? offered.after + 1 : Math.min(last, log.last) + 1;
    const terms = isOffered ? offered.terms : this.#some(last + 1 - from, () => leading);
    if (isOffered) this.#offered.delete(node);
    for (const index of log.terms.keys()) if (index >= from && index > last) log.terms.delete(index);
    terms.forEach((term, i) => {
      if (term === null) log.terms.delete(from + i);
      else log.terms.set(from + i, term);
    });
    log.last = last;
    return { last, from, terms };
  }

  #some(count: number, termOf: (i: number) => Term | null): readonly (Term | null)[] {
    if (count > this.#left) return [];
    this.#left -= count;
    return Array.from({ length: count }, (_, i) => termOf(i));
  }
}

function letterOf(message: JsonFields): Letter | null {
  const [type = '', from, to] = [message['type'], message['from'], message['to']].map(nameOf);
  if (from === undefined || to === undefined) return null;
  const isAnswer = type.endsWith('Resp');
  // Everything that the trace says of a message tells it from others.
  const rest = ['term', 'entries', 'logTerm', 'index', 'commit', 'vote', 'reject', 'rejectHint'].map((field) => String(message[field]));
  return {
    type: types[type] ?? 'other',
    from,
    to,
    term: countOf(message['term']) ?? null,
    granted: isAnswer ? message['reject'] !== true : null,
    key: `${type} ${from} ${to} ${rest.join(' ')}`,
    hasSend: true,
  };
}
