// Parses the playground's own trace files, which `--trace` writes with one JSON event per line. With `--full`, each line also has
// the complete node states. See docs/trace-format.md.

import type { NodeId, Role } from '../../raft/types.ts';
import { TraceStates } from '../checks/traceStates.ts';
import type { ForeignEventKind, ForeignMessageType, ReportedState } from '../foreignTrace.ts';
import { countOf, fieldsOf, type JsonFields, known, listOf, nameOf, numberOf, parseFields } from '../jsonFields.ts';
import { WholeLogs } from '../known.ts';
import type { Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { OwnOperations } from './ownOperations.ts';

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
  /** By node: its last state as a string, so that only changes produce an event. */
  readonly #last = new Map<NodeId, string>();
  readonly #isUp = new Map<NodeId, boolean>();
  /** Maps the id of a duplicated message to the id of the original. */
  readonly #originals = new Map<number, number>();
  readonly #operations: OwnOperations;
  readonly #states = new TraceStates();
  #lastId: number | undefined;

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
    const { file, line: number } = this.#record;
    this.#states.add(line, { file, line: number });
    const id = countOf(line['id']) ?? 0;
    if (this.#lastId === undefined && line['nodes'] === undefined && !this.#states.isRecorded) this.#record.lacks('onlyMessages');
    if (id > (this.#lastId ?? Infinity) + 1) this.#record.lacks('eventsMissing');
    if (this.#lastId === undefined) this.#operations.begin(line);
    this.#lastId = id;
    this.#operations.add(line);
    const acting = nameOf(line['node']) ?? nameOf(fieldsOf(line['command'])?.['node']);
    // A command that acts on the network belongs to no node, but the duplicates that it creates must be remembered.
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
    this.#record.gathered.stateFindings.push(...this.#states.findings);
  }

  /** Records a node's state. `line` is set if this node acted in the event. Any other node gets an event only if its state changed. */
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
    // Of the compacted entries, only the last one's term is known.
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
    // A trace without `--full` doesn't say whether a message was handled, but only a `deliver` event can handle one.
    const arrived = line?.['kind'] === 'deliver' ? this.#letterOf(line['message']) : null;
    this.#record.tell(id, kindOf(line, says), says, { sends, ...(arrived === null ? {} : { receives: arrived }) });
  }

  #letterOf(envelope: unknown): Letter | null {
    const outer = fieldsOf(envelope);
    const message = fieldsOf(outer?.['message']);
    const id = countOf(outer?.['id']);
    const [type, from, to] = [message?.['type'], message?.['from'], message?.['to']].map(nameOf);
    if (id === undefined || from === undefined || to === undefined) return null;
    // The network can duplicate a message. All copies share the original's send.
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
