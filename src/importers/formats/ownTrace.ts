// Our own trace, one event a line, as `--trace` writes it; with `--full` it has all that a node is. docs/trace-format.md

import { type CallAnswer, type DictCall, stateOfValue } from '../../checking/linearizability/objectModel.ts';
import type { NodeId, Role } from '../../raft/types.ts';
import type { ForeignEventKind, ForeignMessageType, ForeignOperation, Instant, ReportedState } from '../foreignTrace.ts';
import { countOf, fieldsOf, type JsonFields, known, listOf, nameOf, numberOf, parseFields } from '../jsonFields.ts';
import { WholeLogs } from '../known.ts';
import type { Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';

export const playground: LogFormat = {
  id: 'playground',
  sign: /^\{"id":\d+,"time":[\d.]+,"kind":"(?:start|deliver|lost|inbox|timer|disk|command|client)"/,
  reader: (record) => new PlaygroundReader(record),
  stampOf(line) {
    const ms = /"time":([\d.]+)/.exec(line)?.[1];
    return ms === undefined ? null : { ms: Number(ms), resolution: 0.001 };
  },
};

const types: ReadonlySet<string> = new Set<ForeignMessageType>([
  'RequestVote',
  'RequestVoteReply',
  'PreVote',
  'PreVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'InstallSnapshot',
  'InstallSnapshotReply',
  'TimeoutNow',
]);
const roles: ReadonlySet<string> = new Set<Role>(['follower', 'preCandidate', 'candidate', 'leader', 'learner']);

class PlaygroundReader implements LineReader {
  readonly #record: Recorder;
  readonly #logs = new WholeLogs();
  /** What each node was when a line last said so, as text, so that only changes are told. */
  readonly #last = new Map<NodeId, string>();
  readonly #isUp = new Map<NodeId, boolean>();
  /** Of each copy the message that was sent. */
  readonly #originals = new Map<number, number>();
  readonly #operations: OwnOperations;

  constructor(record: Recorder) {
    this.#record = record;
    this.#operations = new OwnOperations(record);
  }

  line(text: string): void {
    if (text === '') return;
    const line = parseFields(text);
    const time = numberOf(line?.['time']);
    if (line === null || time === undefined) return this.#record.half();
    this.#record.at({ ms: time, resolution: 0.001 });
    if (line['kind'] === 'start') this.#operations.begin(line);
    this.#operations.add(line);
    const acting = nameOf(line['node']) ?? nameOf(fieldsOf(line['command'])?.['node']);
    // What a command does to the network is no node's: but copies are remembered.
    if (acting === undefined) for (const envelope of listOf(line['sent'])) this.#letterOf(envelope);
    const nodes = Object.entries(fieldsOf(line['nodes']) ?? {});
    if (acting !== undefined && !nodes.some(([id]) => id === acting)) this.#tell(acting, line, {});
    for (const [id, value] of nodes) {
      const state = fieldsOf(value);
      if (state !== undefined) this.#node(id, state, id === acting ? line : null);
    }
  }

  end(): void {
    this.#operations.end();
  }

  /** `line`: this node acted in it. Others are told of only when they changed. */
  #node(id: NodeId, state: JsonFields, line: JsonFields | null): void {
    const role = nameOf(state['role']);
    const isUp = state['up'] !== false;
    const was = this.#isUp.get(id);
    this.#isUp.set(id, isUp);
    const says: ReportedState = {
      ...known<ReportedState>({
        role: role !== undefined && roles.has(role) ? (role as Role) : undefined,
        term: countOf(state['term']),
        commit: countOf(state['commitIndex']),
      }),
      vote: nameOf(state['votedFor']) ?? null,
      leader: nameOf(state['leader']) ?? null,
    };
    const snapshot = countOf(state['snapshotIndex']) ?? 0;
    const terms = listOf(state['logTerms']).map((term) => countOf(term) ?? null);
    // Of what is compacted the last term is known.
    const log =
      snapshot === 0 ? this.#logs.changed(id, terms) : this.#logs.changed(id, [countOf(state['snapshotTerm']) ?? null, ...terms], snapshot);
    const text = JSON.stringify([says, isUp, log.last]);
    const hasChanged = text !== this.#last.get(id) || log.terms.length > 0;
    this.#last.set(id, text);
    if (line === null && !hasChanged) return;
    const told = { ...says, log };
    if (isUp && was !== true) this.#record.tell(id, 'start', told);
    else if (!isUp && was === true) this.#record.tell(id, 'stop');
    else if (isUp) this.#tell(id, line, told);
  }

  #tell(id: NodeId, line: JsonFields | null, says: ReportedState): void {
    const sends = listOf(line?.['sent']).flatMap((envelope) => this.#letterOf(envelope) ?? []);
    // A trace without --full doesn't say whether a message was handled, but only a delivery handles one.
    const arrived = line?.['kind'] === 'deliver' ? this.#letterOf(line['message']) : null;
    this.#record.tell(id, kindOf(line, says), says, { sends, ...(arrived === null ? {} : { receives: arrived }) });
  }

  #letterOf(envelope: unknown): Letter | null {
    const outer = fieldsOf(envelope);
    const message = fieldsOf(outer?.['message']);
    const id = countOf(outer?.['id']);
    const [type, from, to] = [message?.['type'], message?.['from'], message?.['to']].map(nameOf);
    if (id === undefined || from === undefined || to === undefined) return null;
    // The network may double a message: its copies were sent when it was.
    const copied = countOf(outer?.['copyOf']);
    const original = copied === undefined ? id : (this.#originals.get(copied) ?? copied);
    if (copied !== undefined) this.#originals.set(id, original);
    const granted = message?.['voteGranted'] ?? message?.['success'] ?? message?.['installed'];
    return {
      type: type !== undefined && types.has(type) ? (type as ForeignMessageType) : 'other',
      from,
      to,
      term: countOf(message?.['term']) ?? null,
      granted: typeof granted === 'boolean' ? granted : null,
      key: `#${original}`,
      hasSend: true,
    };
  }
}

function kindOf(line: JsonFields | null, says: ReportedState): ForeignEventKind {
  switch (line?.['kind']) {
    case 'deliver':
      return 'receive';
    case 'timer':
      return says.role === 'candidate' || says.role === 'preCandidate' ? 'timeout' : 'send';
    case 'disk':
      return 'log';
    default:
      return says.role === undefined ? 'note' : 'role';
  }
}

// What clients of our own runs asked and heard, from the requests of a full trace.

type OpenDictCall = Pick<ForeignOperation, 'client' | 'key' | 'asked'> & { readonly call: DictCall };

/** Reads the lines of a trace in order. */
class OwnOperations {
  readonly #record: Recorder;
  readonly #open = new Map<string, OpenDictCall>();
  readonly #done = new Set<string>();
  /** The run began with entries: what the dict held then would have to be worked out. */
  #isPrepared = false;

  constructor(record: Recorder) {
    this.#record = record;
  }

  begin(start: JsonFields): void {
    this.#isPrepared = Object.values(fieldsOf(start['nodes']) ?? {}).some((node) => listOf(fieldsOf(node)?.['logTerms']).length > 0);
  }

  add(line: JsonFields): void {
    if (this.#isPrepared) return;
    for (const value of listOf(line['requests'])) {
      const request = fieldsOf(value);
      const call = request === undefined ? null : callOf(request);
      if (request !== undefined && call !== null) this.#add(request, call);
    }
  }

  end(): void {
    for (const [id, open] of this.#open) this.#close(id, open, null, 'unknown', null);
  }

  #add(request: JsonFields, { call, key }: { readonly call: DictCall; readonly key: string }): void {
    const command = fieldsOf(request['command']);
    const client = nameOf(command?.['client']);
    // The same command of a session is one operation, however often it is sent: it ends with the first `ok`.
    const id = client === undefined ? `#${countOf(request['id'])}` : `${client} ${countOf(command?.['seq'])}`;
    if (this.#done.has(id)) return;
    const open = this.#open.get(id) ?? { client: client ?? `request ${countOf(request['id'])}`, key, asked: this.#now, call };
    this.#open.set(id, open);
    const { status } = request;
    if (status === 'ok') this.#close(id, open, this.#now, 'ok', answerOf(call, request['result']));
    // An earlier or later try of the same command may still take effect.
    else if (status === 'refused' && client === undefined) this.#close(id, open, this.#now, 'refused', null);
    else if (status === 'unknown' && client === undefined) this.#close(id, open, this.#now, 'unknown', null);
  }

  get #now(): Instant {
    const { file, line, time } = this.#record;
    return { file, line, time };
  }

  #close(
    id: string,
    { client, key, asked, call }: OpenDictCall,
    answered: Instant | null,
    outcome: ForeignOperation['outcome'],
    answer: CallAnswer,
  ): void {
    this.#open.delete(id);
    this.#done.add(id);
    this.#record.operation({ client, key, asked, what: { of: 'dict', call }, answered, outcome, answer });
  }
}

/** null: nothing that has to be linearizable, or nothing that is known. */
function callOf(request: JsonFields): { readonly call: DictCall; readonly key: string } | null {
  const read = nameOf(request['key']);
  if (request['op'] === 'read') return read === undefined || request['mode'] === 'local' ? null : { call: { read }, key: read };
  const command = fieldsOf(request['command']);
  if (request['op'] !== 'propose' || command === undefined) return null;
  const [key, value, next] = listOf(command['set'] ?? command['cas'] ?? command['append']);
  if (typeof command['delete'] === 'string') return { call: { delete: command['delete'] }, key: command['delete'] };
  if (typeof key !== 'string') return null;
  if (typeof next === 'string') return { call: { cas: [key, typeof value === 'string' ? value : null, next] }, key };
  if (typeof value !== 'string') return null;
  return { call: 'set' in command ? { set: [key, value] } : { append: [key, value] }, key };
}

function answerOf(call: DictCall, result: unknown): CallAnswer {
  if ('read' in call)
    return Array.isArray(result) ? stateOfValue(result.map(String)) : typeof result === 'string' ? stateOfValue(result) : null;
  return typeof result === 'string' || typeof result === 'number' || typeof result === 'boolean' ? result : null;
}
