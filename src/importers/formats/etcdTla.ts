/**
 * Parses the trace that etcd's Raft library writes for validation against its TLA+ specification. It has one JSON object per
 * line, in event order.
 */
import type { NodeId, Role } from '../../raft/types.ts';
import type { Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { countOf, fieldsOf, type JsonFields, known, listOf, nameOf, parseFields } from '../jsonFields.ts';
import type { ForeignEventKind, ForeignMessageType, ReportedState } from '../foreignTrace.ts';
import { stampOf } from './etcdMessages.ts';
import { TlaLogs } from './etcdTlaLogs.ts';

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

class TlaReader implements LineReader {
  readonly #record: Recorder;
  readonly #logs = new TlaLogs();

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
      // Ignore other valid JSON, since other parts of the program may write to the same log.
      if (event !== undefined || parseFields(text) === null) this.#record.half();
      return;
    }
    this.#record.at(stampOf(text));
    const message = fieldsOf(event['msg']);
    const last = countOf(event['log']);
    const role = roles[nameOf(event['role']) ?? ''];
    const term = countOf(state['term']);
    const commit = countOf(state['commit']);
    const log = last === undefined ? undefined : this.#logs.after({ name, node, role, term, commit, last, message });
    const vote = nameOf(state['vote']);
    const voters = listOf(listOf(event['conf'])[0]).flatMap((id) => nameOf(id) ?? []);
    const says: ReportedState = {
      ...known<ReportedState>({ role, term, commit, log }),
      ...(vote === undefined ? {} : { vote: vote === '0' ? null : vote }),
      voters,
    };
    this.#tell(name, node, says, message);
  }

  #tell(name: string, node: NodeId, says: ReportedState, message: JsonFields | undefined): void {
    const letter = message === undefined ? null : letterOf(message);
    // A node's reply to itself is a local step, not a network message.
    const isMail = letter !== null && letter.from !== letter.to;
    if (name.startsWith('Receive')) this.#record.tell(node, 'receive', says, isMail ? { receives: letter } : {});
    else if (name.startsWith('Send')) this.#record.tell(node, 'send', says, isMail ? { sends: [letter] } : {});
    else this.#record.tell(node, kinds[name] ?? 'note', says);
  }
}

function letterOf(message: JsonFields): Letter | null {
  const [type = '', from, to] = [message['type'], message['from'], message['to']].map(nameOf);
  if (from === undefined || to === undefined) return null;
  const isAnswer = type.endsWith('Resp');
  // Put every logged field into the key, to distinguish messages as well as possible.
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
