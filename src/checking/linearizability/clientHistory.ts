// The history of a run's clients, read from its trace: requests are
// invocations, replies are returns. The same command of a client's session is
// one operation however often it is sent: it begins with the first request and
// ends with the first `ok`. P8, T6.3

import { present, unreachable } from '../../base/assert.ts';
import type { ClientReply } from '../../raft/contract.ts';
import type { ClientId, Command, DictCommand, DictValue, Entry, LogIndex, NodeId, RequestId } from '../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import type { ClusterSetup } from '../../trace/run.ts';
import type { AskedOperation, Breach } from '../../trace/verdict.ts';
import { CowMap, CowSeries } from '../cow.ts';
import { fits, markOf, Replica } from '../replica.ts';
import {
  type CallRecord,
  createLinearizability,
  type Linearizability,
  type LinearizabilityVerdict,
  type UnexplainedAnswer,
} from './linearizability.ts';
import { type CallAnswer, type DictCall, dictModel, keyOfCall, keyState, stateOfValue } from './objectModel.ts';

/** What a client was told that no order explains. */
export interface ClientFinding {
  readonly breach: Breach;
  /** Who told it; empty for an entry that was there from the start. */
  readonly nodes: readonly NodeId[];
}

const NOTHING: readonly ClientFinding[] = [];

export class ClientHistory {
  readonly #check: Linearizability<DictCall>;
  readonly #sessions: SessionHistory;
  /** Prepared entries that may or may not commit: their operations are numbered from -1 down. */
  readonly #entries: readonly Entry[];
  /** How many requests have been taken in; they are numbered from 1. */
  #seen: number;

  private constructor(check: Linearizability<DictCall>, sessions: SessionHistory, entries: readonly Entry[], seen: number) {
    this.#check = check;
    this.#entries = entries;
    this.#sessions = sessions;
    this.#seen = seen;
  }

  /** The empty history of clients of `cluster`. */
  static of(cluster: ClusterSetup): ClientHistory {
    const committed = committedEntries(cluster);
    const { voters, learners, options } = cluster;
    const replica = new Replica({ voters, votersOutgoing: [], learners }, options.maxSessions);
    for (const entry of committed) replica.apply(entry);
    const check = createLinearizability(dictModel, {
      startOf: (key) => stateOfValue(replica.dict.get(key) ?? null),
    });
    const sessions = new SessionHistory();
    for (const [client, { seq, result, expired }] of replica.sessions.entries()) {
      if (!expired) sessions.noteDone(client, seq, result);
    }
    const entries = openEntries(cluster, committed.length);
    entries.forEach(({ command }, i) => {
      const call = callOfEntry(command);
      if (call === null || command === null || 'config' in command || 'read' in command) return;
      // Somebody asked for it before the run began, and nobody will hear whether it commits.
      if (command.client === undefined) {
        check.invoke(-1 - i, keyOfCall(call), call);
        check.return(-1 - i, { status: 'unknown' });
      } else {
        sessions.begin(check, { id: -1 - i, client: command.client, seq: command.seq ?? 0, call });
        sessions.returned(check, -1 - i, 'unknown', null);
      }
    });
    return new ClientHistory(check, sessions, entries, 0);
  }

  /** Whether the history so far is linearizable; `unknown` when that would cost too much. */
  get verdict(): LinearizabilityVerdict {
    return this.#sessions.contradicted ? 'not' : this.#check.verdict();
  }

  /** Takes in what `event` did to `requests`, which are all requests of the run. What it shows that wasn't shown before. */
  afterEvent(event: TraceEvent, requests: readonly RequestRecord[]): readonly ClientFinding[] {
    if (requests.length === this.#seen && event.replies.length === 0) return NOTHING;
    for (; this.#seen < requests.length; this.#seen += 1) this.#begin(present(requests[this.#seen], 'a request'));
    let found = NOTHING;
    for (const reply of event.replies) {
      const record = requests[reply.request - 1];
      const wrong = record === undefined ? null : this.#returned(record, reply);
      if (record === undefined || wrong === null) continue;
      const breach = 'kind' in wrong ? wrong : this.#noOrder(wrong, requests);
      found = [...found, { breach, nodes: [record.to] }];
    }
    return found;
  }

  /** A history that goes on from here by itself. */
  clone(): ClientHistory {
    return new ClientHistory(this.#check.clone(), this.#sessions.clone(), this.#entries, this.#seen);
  }

  #begin(record: RequestRecord): void {
    const call = callOf(record);
    if (call === null) return;
    const { id } = record;
    const stamp = record.op === 'propose' ? record.command : null;
    if (stamp?.client === undefined) this.#check.invoke(id, keyOfCall(call), call);
    else this.#sessions.begin(this.#check, { id, client: stamp.client, seq: stamp.seq ?? 0, call });
  }

  /** What the reply shows to be wrong. */
  #returned(record: RequestRecord, { request, status, result }: ClientReply): Wrong | null {
    const call = callOf(record);
    if (call === null) return null;
    if (this.#sessions.has(request)) return this.#sessions.returned(this.#check, request, status, answerOf(call, result));
    return this.#check.return(request, status === 'ok' ? { status, answer: answerOf(call, result) } : { status });
  }

  #noOrder({ key, operation, answer, prefix, states, open }: UnexplainedAnswer<DictCall>, requests: readonly RequestRecord[]): Breach {
    const asked = ({ id, call }: CallRecord<DictCall>): AskedOperation => ({ call, by: this.#whoAsked(id, requests) });
    const reads = 'read' in operation.call;
    return {
      kind: 'noOrder',
      key,
      operation: asked(operation),
      answer: answer === null ? null : reads ? { found: keyState(answer.is as string | null) } : { returned: answer.is },
      operations: prefix,
      states: states.map(keyState),
      open: open.map(asked),
    };
  }

  #whoAsked(id: number, requests: readonly RequestRecord[]): AskedOperation['by'] {
    if (id > 0) return { request: id, to: present(requests[id - 1], 'a request').to };
    const { index, term } = present(this.#entries[-1 - id], 'an entry');
    return { entry: index, term };
  }
}

/** The longest log of a node that a prepared start counts as committed. */
function committedEntries({ nodes }: ClusterSetup): readonly Entry[] {
  const furthest = nodes.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a), present(nodes[0], 'a node'));
  return furthest.log.slice(0, furthest.commitIndex);
}

/** Prepared entries that may or may not commit, each once however many logs hold it. */
function openEntries({ nodes }: ClusterSetup, committed: LogIndex): Entry[] {
  const entries = new Map<string, Entry>();
  for (const { log } of nodes) {
    for (const entry of log.slice(committed)) {
      entries.set(JSON.stringify([entry.index, entry.term, entry.command]), entry);
    }
  }
  return [...entries.values()];
}

// What requests, entries and answers of a run say in the words of the dict's model. P8

/** What a request asks of the dict; null: nothing, or (a local read) nothing that has to be linearizable. */
function callOf(record: RequestRecord): DictCall | null {
  if (record.op === 'propose') return record.command === null ? null : bareCall(record.command);
  return record.op === 'read' && record.mode !== 'local' ? { read: record.key } : null;
}

/** What a log entry does to the dict; null: nothing. */
function callOfEntry(command: Command): DictCall | null {
  return command === null || 'config' in command || 'read' in command ? null : bareCall(command);
}

/** A command without its session stamp: whoever asks for it, it does the same. */
function bareCall(command: DictCommand): DictCall {
  if ('set' in command) return { set: command.set };
  if ('delete' in command) return { delete: command.delete };
  if ('cas' in command) return { cas: command.cas };
  if ('append' in command) return { append: command.append };
  return unreachable(command);
}

/** A reply's result as the model has it: a read answers a state, everything else what it returned. */
function answerOf(call: DictCall, result: ClientReply['result']): CallAnswer {
  if ('read' in call) return typeof result === 'number' || typeof result === 'boolean' ? String(result) : stateOfValue(result);
  return typeof result === 'object' && result !== null ? JSON.stringify(result) : result;
}

// Commands of client sessions as operations: all tries of one (client, sequence) are one operation, which takes effect at most once, at
// any time between the first try and the first `ok`. A refused try took no effect; an earlier one may have. T6.3

/** What an answer can show: that no order explains it, or that it is the second of one command. */
export type Wrong = UnexplainedAnswer<DictCall> | Extract<Breach, { kind: 'answeredTwoWays' }>;

/** One request that carries a command of a session. */
export interface SessionRequest {
  readonly id: RequestId;
  readonly client: ClientId;
  readonly seq: number;
  readonly call: DictCall;
}

/** One command of one client; replaced, never changed, so that copies may share it. */
interface SessionOperation {
  /** The request with which it began: its id in the history. */
  readonly id: RequestId;
  readonly client: ClientId;
  readonly seq: number;
  readonly call: DictCall | null;
  /** Tries that haven't been answered. */
  readonly pending: number;
  /** A try may have taken effect, or may yet, though nobody said so. */
  readonly mayHave: boolean;
  /**
   * `open`: the history waits for its answer. `done`: answered. `lost`: it may take effect at any time, and its answers
   * aren't looked at any more, as the client went on or sent something else under the same number.
   */
  readonly state: 'open' | 'done' | 'lost';
  readonly answer: CallAnswer;
}

class SessionHistory {
  /** A command was answered in two ways. */
  contradicted = false;
  /** By client and sequence; of a command of which every try was refused nothing is kept. */
  #operations = new CowMap<string, SessionOperation>();
  /** The latest sequence of each client. */
  #latest = new CowMap<ClientId, number>();
  /** The operation of each try that hasn't been answered. */
  #tries = new CowSeries<string>();

  /** Was this request a try that still waits for its answer? */
  has(request: RequestId): boolean {
    return this.#tries.get(request) !== undefined;
  }

  /** A prepared start has applied this command. */
  noteDone(client: ClientId, seq: number, answer: ClientReply['result']): void {
    this.#operations.set(nameOf(client, seq), {
      id: 0,
      client,
      seq,
      call: null,
      pending: 0,
      mayHave: true,
      state: 'done',
      answer: answer as CallAnswer,
    });
    this.#latest.set(client, seq);
  }

  /** A client sends a command, for the first time or again. */
  begin(check: Linearizability<DictCall>, { id, client, seq, call }: SessionRequest): void {
    const place = nameOf(client, seq);
    this.#tries.set(id, place);
    this.#goOn(check, client, seq);
    const before = this.#operations.get(place);
    if (before === undefined) {
      check.invoke(id, keyOfCall(call), call);
      this.#operations.set(place, { id, client, seq, call, pending: 1, mayHave: false, state: 'open', answer: null });
      return;
    }
    const again = { ...before, pending: before.pending + 1 };
    this.#operations.set(place, again);
    if (before.call === null || dictModel.keyOf(before.call) === dictModel.keyOf(call)) return;
    // Two commands under one number: which of them takes effect, if any, nobody will be told.
    check.invoke(id, keyOfCall(call), call);
    check.return(id, { status: 'unknown' });
    if (before.state === 'open') this.#lose(check, place, again);
    else this.#operations.set(place, { ...again, state: 'lost' });
  }

  /** A try was answered. What that shows to be wrong. */
  returned(check: Linearizability<DictCall>, request: RequestId, status: ClientReply['status'], answer: CallAnswer): Wrong | null {
    const place = this.#tries.get(request);
    const before = place === undefined ? undefined : this.#operations.get(place);
    if (place === undefined || before === undefined) return null;
    this.#tries.delete(request);
    const now = { ...before, pending: before.pending - 1, mayHave: before.mayHave || status === 'unknown' };
    this.#operations.set(place, now);
    if (status === 'ok') return this.#answered(check, place, now, answer);
    if (now.state !== 'open' || now.pending > 0) return null;
    if (now.mayHave) {
      if ((this.#latest.get(now.client) ?? 0) > now.seq) this.#lose(check, place, now);
      return null;
    }
    // Nothing of it will ever take effect; should the client try again, that is another operation.
    this.#operations.delete(place);
    return check.return(now.id, { status: 'refused' });
  }

  /** A copy that goes on by itself. */
  clone(): SessionHistory {
    const copy = new SessionHistory();
    copy.contradicted = this.contradicted;
    copy.#operations = this.#operations.clone();
    copy.#latest = this.#latest.clone();
    copy.#tries = this.#tries.clone();
    return copy;
  }

  #answered(check: Linearizability<DictCall>, place: string, operation: SessionOperation, answer: CallAnswer): Wrong | null {
    if (operation.state === 'lost') return null;
    if (operation.state === 'open') {
      this.#operations.set(place, { ...operation, state: 'done', answer });
      return check.return(operation.id, { status: 'ok', answer });
    }
    if (operation.answer === answer) return null;
    this.contradicted = true;
    const { client, seq } = operation;
    return { kind: 'answeredTwoWays', client, seq, first: operation.answer, then: answer };
  }

  /** The client sends command `seq`: those before it won't be sent again, so nobody waits for their answers. */
  #goOn(check: Linearizability<DictCall>, client: ClientId, seq: number): void {
    const latest = this.#latest.get(client);
    if (latest !== undefined && latest >= seq) return;
    this.#latest.set(client, seq);
    if (latest === undefined) return;
    const place = nameOf(client, latest);
    const before = this.#operations.get(place);
    if (before?.state === 'open' && before.pending === 0) this.#lose(check, place, before);
  }

  #lose(check: Linearizability<DictCall>, place: string, operation: SessionOperation): void {
    this.#operations.set(place, { ...operation, state: 'lost' });
    check.return(operation.id, { status: 'unknown' });
  }
}

function nameOf(client: ClientId, seq: number): string {
  return `${seq} ${client}`;
}

// Local reads needn't be linearizable, so they violate nothing: those that were stale are counted. T6.4

type Result = ClientReply['result'];

/** A local read that was answered with something older than what was committed by then. */
export interface StaleRead {
  readonly request: RequestId;
  readonly event: EventId;
  readonly node: NodeId;
  readonly key: string;
  readonly answered: Result;
  /** What the committed entries made of the key by then. */
  readonly committed: DictValue | null;
}

export interface StaleReads {
  readonly count: number;
  readonly latest: StaleRead | null;
}

export const noStaleReads: StaleReads = { count: 0, latest: null };

/** What `before` becomes with the replies of `event`; itself as a rule. */
export function countStaleReads(before: StaleReads, event: TraceEvent, requests: readonly RequestRecord[], { dict }: Replica): StaleReads {
  let seen = before;
  for (const { request, status, result } of event.replies) {
    const record = requests[request - 1];
    if (status !== 'ok' || record?.op !== 'read' || record.mode !== 'local') continue;
    const committed = dict.get(record.key);
    if (isSame(result, committed)) continue;
    const latest = { request, event: event.id, node: record.to, key: record.key, answered: result, committed: committed ?? null };
    seen = { count: seen.count + 1, latest };
  }
  return seen;
}

function isSame(result: Result, committed: Parameters<typeof markOf>[0]): boolean {
  return typeof result !== 'number' && typeof result !== 'boolean' && fits(result ?? undefined, markOf(committed));
}
