/**
 * Parses the trace that etcd's Raft library writes for validation against its TLA+ specification. It has one JSON object per
 * line, in event order.
 */
import type { NodeId, Role } from '../../raft/types.ts';
import type { LoggedSendOrReceive, LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import {
  asWholeNumber,
  asObject,
  type UnvalidatedJsonObject,
  omitUndefined,
  asArray,
  asNonEmptyString,
  parseJsonObject,
} from '../jsonFields.ts';
import type { ImportedEventKind, ImportedMessageType, LoggedNodeState } from '../importedTrace.ts';
import { etcdLineTimestamp } from './etcdMessages.ts';
import { TlaLogTracker } from './etcdTlaLogs.ts';

export const etcdTlaFormat: DetectableFormat = {
  id: 'etcdTla',
  signature: /"event":\{"name":"\w+","nid":/,
  reader: (record) => new TlaReader(record),
  stampOf: etcdLineTimestamp,
};

const roles: ReadonlyMap<string, Role> = new Map([
  ['StateFollower', 'follower'],
  ['StatePreCandidate', 'preCandidate'],
  ['StateCandidate', 'candidate'],
  ['StateLeader', 'leader'],
]);

const eventKinds: ReadonlyMap<string, ImportedEventKind> = new Map([
  ['InitState', 'start'],
  ['BecomeFollower', 'role'],
  ['BecomeCandidate', 'role'],
  ['BecomeLeader', 'role'],
  ['Commit', 'commit'],
  ['Replicate', 'log'],
  ['ChangeConf', 'members'],
  ['ApplyConfChange', 'members'],
  ['SendSnapshot', 'snapshot'],
  ['ReceiveSnapshot', 'snapshot'],
]);

const messageTypes: ReadonlyMap<string, ImportedMessageType> = new Map([
  ['MsgVote', 'RequestVote'],
  ['MsgVoteResp', 'RequestVoteReply'],
  ['MsgApp', 'AppendEntries'],
  ['MsgHeartbeat', 'AppendEntries'],
  ['MsgAppResp', 'AppendEntriesReply'],
  ['MsgHeartbeatResp', 'AppendEntriesReply'],
  ['MsgSnap', 'InstallSnapshot'],
]);

class TlaReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  readonly #logs = new TlaLogTracker();

  constructor(record: ParsedEventCollector) {
    this.#record = record;
  }

  line(text: string): void {
    if (text === '') return;
    const event = asObject(parseJsonObject(text)?.['event']);
    const node = asNonEmptyString(event?.['nid']);
    const name = asNonEmptyString(event?.['name']);
    const state = asObject(event?.['state']);
    if (event === undefined || node === undefined || name === undefined || state === undefined) {
      // Ignore other valid JSON, since other parts of the program may write to the same log.
      if (event !== undefined || parseJsonObject(text) === null) this.#record.warnMalformed();
      return;
    }
    this.#record.setTime(etcdLineTimestamp(text));
    const message = asObject(event['msg']);
    const last = asWholeNumber(event['log']);
    const role = roles.get(asNonEmptyString(event['role']) ?? '');
    const term = asWholeNumber(state['term']);
    const commit = asWholeNumber(state['commit']);
    const log = last === undefined ? undefined : this.#logs.update({ name, node, role, term, commit, last, message });
    const vote = asNonEmptyString(state['vote']);
    const voters = asArray(asArray(event['conf'])[0]).flatMap((id) => asNonEmptyString(id) ?? []);
    const reported: LoggedNodeState = {
      ...omitUndefined<LoggedNodeState>({ role, term, commit, log }),
      ...(vote === undefined ? {} : { vote: vote === '0' ? null : vote }),
      voters,
    };
    this.#addEvent(name, node, reported, message);
  }

  #addEvent(name: string, node: NodeId, reported: LoggedNodeState, message: UnvalidatedJsonObject | undefined): void {
    const endpoint = message === undefined ? null : makeEndpoint(message);
    // A node's reply to itself is a local step, not a network message.
    const isNetworkMessage = endpoint !== null && endpoint.from !== endpoint.to;
    if (name.startsWith('Receive')) this.#record.addEvent(node, 'receive', reported, isNetworkMessage ? { receives: endpoint } : {});
    else if (name.startsWith('Send')) this.#record.addEvent(node, 'send', reported, isNetworkMessage ? { sends: [endpoint] } : {});
    else this.#record.addEvent(node, eventKinds.get(name) ?? 'note', reported);
  }
}

function makeEndpoint(message: UnvalidatedJsonObject): LoggedSendOrReceive | null {
  const [type = '', from, to] = [message['type'], message['from'], message['to']].map(asNonEmptyString);
  if (from === undefined || to === undefined) return null;
  const isReply = type.endsWith('Resp');
  // Put every logged field into the key, to distinguish messages as well as possible.
  const rest = ['term', 'entries', 'logTerm', 'index', 'commit', 'vote', 'reject', 'rejectHint'].map((field) => message[field]);
  return {
    type: messageTypes.get(type) ?? 'other',
    from,
    to,
    term: asWholeNumber(message['term']) ?? null,
    granted: isReply ? message['reject'] !== true : null,
    key: `${type} ${from} ${to} ${JSON.stringify(rest)}`,
    isSendLogged: true,
  };
}
