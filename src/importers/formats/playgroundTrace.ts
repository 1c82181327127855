// Parses the playground's own trace files, which `--trace` writes with one JSON event per line. With `--full`, each line also has
// the complete node states. See docs/reference/trace-format.md.

import type { NodeId, Role } from '../../raft/types.ts';
import { TraceStateChecker } from '../checks/traceStates.ts';
import type { ImportedEventKind, ImportedMessageType, LoggedNodeState } from '../importedTrace.ts';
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
import { RaftLogDiffer } from '../knownState.ts';
import type { LoggedSendOrReceive, LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import { TraceClientOperationReader } from './playgroundOperations.ts';

export const playgroundTraceFormat: DetectableFormat = {
  id: 'playground',
  signature: /^\{"id":\d+,"time":[\d.]+,"kind":"(?:start|deliver|lost|inbox|timer|disk|command|client)"/,
  reader: (record) => new PlaygroundReader(record),
  stampOf(line) {
    const ms = /"time":([\d.]+)/.exec(line)?.[1];
    return ms === undefined ? null : { ms: Number(ms), resolution: 0.001 };
  },
};

const messageTypes: ReadonlySet<string> = new Set<ImportedMessageType>([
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

class PlaygroundReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  readonly #logs = new RaftLogDiffer();
  /** By node: its last state as a string, so that only changes produce an event. */
  readonly #last = new Map<NodeId, string>();
  readonly #isUp = new Map<NodeId, boolean>();
  /** Maps the id of a duplicated message to the id of the original. */
  readonly #originals = new Map<number, number>();
  readonly #operations: TraceClientOperationReader;
  readonly #states = new TraceStateChecker();
  #lastId: number | undefined;

  constructor(record: ParsedEventCollector) {
    this.#record = record;
    this.#operations = new TraceClientOperationReader(record);
  }

  line(text: string): void {
    if (text === '') return;
    const line = parseJsonObject(text);
    const time = asNumber(line?.['time']);
    if (line === null || time === undefined) return this.#record.warnMalformed();
    this.#record.setTime({ ms: time, resolution: 0.001 });
    const { file, line: number } = this.#record;
    this.#states.add(line, { file, line: number });
    const id = asWholeNumber(line['id']) ?? 0;
    if (this.#lastId === undefined && line['nodes'] === undefined && !this.#states.isRecorded) this.#record.warnMissing('onlyMessages');
    if (id > (this.#lastId ?? Infinity) + 1) this.#record.warnMissing('eventsMissing');
    if (this.#lastId === undefined) this.#operations.begin(line);
    this.#lastId = id;
    this.#operations.add(line);
    const acting = asNonEmptyString(line['node']) ?? asNonEmptyString(asObject(line['command'])?.['node']);
    // A command that acts on the network belongs to no node, but the duplicates that it creates must be remembered.
    if (acting === undefined) for (const envelope of asArray(line['sent'])) this.#makeEndpoint(envelope);
    const nodes = Object.entries(asObject(line['nodes']) ?? {});
    if (acting !== undefined && !nodes.some(([id]) => id === acting)) this.#addEvent(acting, line, {});
    for (const [id, value] of nodes) {
      const state = asObject(value);
      if (state !== undefined) this.#readNodeState(id, state, id === acting ? line : null);
    }
  }

  end(): void {
    this.#operations.end();
    this.#record.shared.stateFindings.push(...this.#states.findings);
  }

  /** Records a node's state. `line` is set if this node acted in the event. Any other node gets an event only if its state changed. */
  #readNodeState(id: NodeId, state: UnvalidatedJsonObject, line: UnvalidatedJsonObject | null): void {
    const role = asNonEmptyString(state['role']);
    const isUp = state['up'] !== false;
    const was = this.#isUp.get(id);
    this.#isUp.set(id, isUp);
    const reported: LoggedNodeState = {
      ...omitUndefined<LoggedNodeState>({
        role: role !== undefined && roles.has(role) ? (role as Role) : undefined,
        term: asWholeNumber(state['term']),
        commit: asWholeNumber(state['commitIndex']),
      }),
      vote: asNonEmptyString(state['votedFor']) ?? null,
      leader: asNonEmptyString(state['leader']) ?? null,
    };
    const snapshot = asWholeNumber(state['snapshotIndex']) ?? 0;
    const terms = asArray(state['logTerms']).map((term) => asWholeNumber(term) ?? null);
    // Of the compacted entries, only the last one's term is known.
    const log =
      snapshot === 0 ? this.#logs.diff(id, terms) : this.#logs.diff(id, [asWholeNumber(state['snapshotTerm']) ?? null, ...terms], snapshot);
    const text = JSON.stringify([reported, isUp, log.last]);
    const hasChanged = text !== this.#last.get(id) || log.terms.length > 0;
    this.#last.set(id, text);
    if (line === null && !hasChanged) return;
    const withLog = { ...reported, log };
    if (isUp && was !== true) this.#record.addEvent(id, 'start', withLog);
    else if (!isUp && was === true) this.#record.addEvent(id, 'stop');
    else if (isUp) this.#addEvent(id, line, withLog);
  }

  #addEvent(id: NodeId, line: UnvalidatedJsonObject | null, reported: LoggedNodeState): void {
    const sends = asArray(line?.['sent']).flatMap((envelope) => this.#makeEndpoint(envelope) ?? []);
    // A trace without `--full` doesn't say whether a message was handled, but only a `deliver` event can handle one.
    const arrived = line?.['kind'] === 'deliver' ? this.#makeEndpoint(line['message']) : null;
    this.#record.addEvent(id, kindOf(line, reported), reported, { sends, ...(arrived === null ? {} : { receives: arrived }) });
  }

  #makeEndpoint(envelope: unknown): LoggedSendOrReceive | null {
    const outer = asObject(envelope);
    const message = asObject(outer?.['message']);
    const id = asWholeNumber(outer?.['id']);
    const [type, from, to] = [message?.['type'], message?.['from'], message?.['to']].map(asNonEmptyString);
    if (id === undefined || from === undefined || to === undefined) return null;
    // The network can duplicate a message. All copies share the original's send.
    const copied = asWholeNumber(outer?.['copyOf']);
    const original = copied === undefined ? id : (this.#originals.get(copied) ?? copied);
    if (copied !== undefined) this.#originals.set(id, original);
    const granted = message?.['voteGranted'] ?? message?.['success'] ?? message?.['installed'];
    return {
      type: type !== undefined && messageTypes.has(type) ? (type as ImportedMessageType) : 'other',
      from,
      to,
      term: asWholeNumber(message?.['term']) ?? null,
      granted: typeof granted === 'boolean' ? granted : null,
      key: `#${original}`,
      isSendLogged: true,
    };
  }
}

function kindOf(line: UnvalidatedJsonObject | null, reported: LoggedNodeState): ImportedEventKind {
  switch (line?.['kind']) {
    case 'deliver':
      return 'receive';
    case 'timer':
      return reported.role === 'candidate' || reported.role === 'preCandidate' ? 'timeout' : 'send';
    case 'disk':
      return 'log';
    default:
      return reported.role === undefined ? 'note' : 'role';
  }
}
