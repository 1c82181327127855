// Feeds a run's client requests and replies to the linearizability checker: a request is an invocation, and a reply is a return.
// All retries of one command in a client session count as a single operation, from the first request to the first `ok` (paper §8,
// dissertation §6.3).

import { assertDefined, unreachable } from '../../base/assert.ts';
import type { ClientReply } from '../../raft/contract.ts';
import type { ClientId, Command, DictCommand, Entry, LogIndex, NodeId, RequestId } from '../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { ClusterSetup } from '../../trace/run.ts';
import type { KeyOperationWithOrigin, ViolationDetail } from '../../trace/verdict.ts';
import { CopyOnWriteMap, CopyOnWriteIntMap } from '../copyOnWrite.ts';
import { ReferenceStateMachine } from '../referenceStateMachine.ts';
import {
  type InvokedOperation,
  createLinearizabilityChecker,
  type LinearizabilityChecker,
  type LinearizabilityVerdict,
  type NonLinearizableAnswer,
} from './linearizability.ts';
import {
  type OperationReturnValue,
  type KeyValueOperation,
  dictSequentialSpec,
  keyOfCall,
  decodeKeyState,
  encodeKeyState,
} from './objectModel.ts';

/** A reply to a client that violates linearizability. */
export interface NonLinearizableReply {
  /** The details of the violation. */
  readonly detail: ViolationDetail;
  /** The node that sent the reply. */
  readonly nodes: readonly NodeId[];
}

const NO_VIOLATIONS: readonly NonLinearizableReply[] = [];

/** Tracks the client operations of one run and checks them for linearizability as the replies arrive. */
export class ClientHistoryChecker {
  readonly #check: LinearizabilityChecker<KeyValueOperation>;
  readonly #sessions: SessionHistory;
  /** The uncommitted entries of the prepared initial logs, which may commit later. Their operations have the ids −1, −2, … */
  readonly #entries: readonly Entry[];
  /** The number of requests processed so far. Requests have the ids 1, 2, … */
  #requestCount: number;

  private constructor(check: LinearizabilityChecker<KeyValueOperation>, sessions: SessionHistory, entries: readonly Entry[], seen: number) {
    this.#check = check;
    this.#entries = entries;
    this.#sessions = sessions;
    this.#requestCount = seen;
  }

  /** Creates the history at the start of a run, taking the entries in the cluster's prepared logs into account. */
  static of(cluster: ClusterSetup): ClientHistoryChecker {
    const committed = committedEntries(cluster);
    const { voters, learners, options } = cluster;
    const reference = new ReferenceStateMachine({ voters, votersOutgoing: [], learners }, options.maxSessions);
    for (const entry of committed) reference.apply(entry);
    const check = createLinearizabilityChecker(dictSequentialSpec, {
      startOf: (key) => encodeKeyState(reference.dict.get(key) ?? null),
    });
    const sessions = new SessionHistory();
    for (const [client, { seq, result, expired }] of reference.sessions.entries()) {
      if (!expired) sessions.recordApplied(client, seq, result);
    }
    const entries = uncommittedEntries(cluster, committed.length);
    entries.forEach(({ command }, i) => {
      const call = callOfEntry(command);
      if (call === null || command === null || 'config' in command || 'read' in command) return;
      // The entry was proposed before the run began, so no client will learn whether it commits.
      if (command.client === undefined) {
        check.invoke(-1 - i, keyOfCall(call), call);
        check.return(-1 - i, { status: 'unknown' });
      } else {
        sessions.begin(check, { id: -1 - i, client: command.client, seq: command.seq ?? 0, call });
        sessions.recordReply(check, -1 - i, 'unknown', null);
      }
    });
    return new ClientHistoryChecker(check, sessions, entries, 0);
  }

  /** Whether the history so far is linearizable; `unknown` if the search reached a cost limit. */
  get verdict(): LinearizabilityVerdict {
    return this.#sessions.contradicted ? 'not' : this.#check.verdict();
  }

  /**
   * Processes the new requests and the replies of `event`, and returns any new violations. `requests` lists all requests of the
   * run so far.
   */
  afterEvent(event: TraceEvent, requests: readonly RequestRecord[]): readonly NonLinearizableReply[] {
    if (requests.length === this.#requestCount && event.replies.length === 0) return NO_VIOLATIONS;
    for (; this.#requestCount < requests.length; this.#requestCount += 1)
      this.#begin(assertDefined(requests[this.#requestCount], 'a request'));
    let found = NO_VIOLATIONS;
    for (const reply of event.replies) {
      const record = requests[reply.request - 1];
      const violation = record === undefined ? null : this.#recordReply(record, reply);
      if (record === undefined || violation === null) continue;
      const detail = 'kind' in violation ? violation : this.#toViolationDetail(violation, requests);
      found = [...found, { detail, nodes: [record.to] }];
    }
    return found;
  }

  /** Returns an independent copy. */
  clone(): ClientHistoryChecker {
    return new ClientHistoryChecker(this.#check.clone(), this.#sessions.clone(), this.#entries, this.#requestCount);
  }

  #begin(record: RequestRecord): void {
    const call = callOf(record);
    if (call === null) return;
    const { id } = record;
    const stamp = record.op === 'propose' ? record.command : null;
    if (stamp?.client === undefined) this.#check.invoke(id, keyOfCall(call), call);
    else this.#sessions.begin(this.#check, { id, client: stamp.client, seq: stamp.seq ?? 0, call });
  }

  /** Records a reply, and returns the violation that it reveals, or null. */
  #recordReply(record: RequestRecord, { request, status, result }: ClientReply): ClientReplyViolation | null {
    const call = callOf(record);
    if (call === null) return null;
    if (this.#sessions.has(request)) return this.#sessions.recordReply(this.#check, request, status, answerOf(call, result));
    return this.#check.return(request, status === 'ok' ? { status, answer: answerOf(call, result) } : { status });
  }

  #toViolationDetail(
    { key, operation, answer, prefix, states, open }: NonLinearizableAnswer<KeyValueOperation>,
    requests: readonly RequestRecord[],
  ): ViolationDetail {
    const describeOperation = ({ id, call }: InvokedOperation<KeyValueOperation>): KeyOperationWithOrigin => ({
      call,
      by: this.#originOf(id, requests),
    });
    const reads = 'read' in operation.call;
    return {
      kind: 'noOrder',
      key,
      operation: describeOperation(operation),
      answer: answer === null ? null : reads ? { found: decodeKeyState(answer.is as string | null) } : { returned: answer.is },
      operations: prefix,
      states: states.map(decodeKeyState),
      open: open.map(describeOperation),
    };
  }

  #originOf(id: number, requests: readonly RequestRecord[]): KeyOperationWithOrigin['by'] {
    if (id > 0) return { request: id, to: assertDefined(requests[id - 1], 'a request').to };
    const { index, term } = assertDefined(this.#entries[-1 - id], 'an entry');
    return { entry: index, term };
  }
}

/** Returns the longest log prefix that any node considers committed in the prepared initial state. */
function committedEntries({ nodes }: ClusterSetup): readonly Entry[] {
  const furthest = nodes.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a), assertDefined(nodes[0], 'a node'));
  return furthest.log.slice(0, furthest.commitIndex);
}

/** Returns the uncommitted entries of the prepared logs, without duplicates. */
function uncommittedEntries({ nodes }: ClusterSetup, committed: LogIndex): Entry[] {
  const entries = new Map<string, Entry>();
  for (const { log } of nodes) {
    for (const entry of log.slice(committed)) {
      entries.set(JSON.stringify([entry.index, entry.term, entry.command]), entry);
    }
  }
  return [...entries.values()];
}

// Conversion of a run's requests, entries and replies to the calls and answers of `dictSequentialSpec` (paper §8).

/** Returns the dictionary call that a request makes. Null if it makes none, or is a local read, which needn't be linearizable. */
function callOf(record: RequestRecord): KeyValueOperation | null {
  if (record.op === 'propose') return record.command === null ? null : withoutSession(record.command);
  return record.op === 'read' && record.mode !== 'local' ? { read: record.key } : null;
}

/** Returns the dictionary write in a log entry's command, or null if there is none. */
function callOfEntry(command: Command): KeyValueOperation | null {
  return command === null || 'config' in command || 'read' in command ? null : withoutSession(command);
}

/** Returns the command without its client id and sequence number, which don't affect what it does. */
function withoutSession(command: DictCommand): KeyValueOperation {
  if ('set' in command) return { set: command.set };
  if ('delete' in command) return { delete: command.delete };
  if ('cas' in command) return { cas: command.cas };
  if ('append' in command) return { append: command.append };
  return unreachable(command);
}

/** Converts a reply's result to the model's form: the encoded state for a read, and the returned value for any other call. */
function answerOf(call: KeyValueOperation, result: ClientReply['result']): OperationReturnValue {
  if ('read' in call) return typeof result === 'number' || typeof result === 'boolean' ? String(result) : encodeKeyState(result);
  return typeof result === 'object' && result !== null ? JSON.stringify(result) : result;
}

// Client sessions (dissertation §6.3). All attempts with the same client and sequence number are one operation. It takes effect
// at most once, at any time between the first attempt and the first `ok`. A refused attempt had no effect, but an earlier attempt
// may have had one.

/** A violation revealed by a reply: either no order of the operations explains it, or the same command got a different answer before. */
export type ClientReplyViolation = NonLinearizableAnswer<KeyValueOperation> | Extract<ViolationDetail, { kind: 'answeredTwoWays' }>;

/** A client request that is one attempt (the first or a retry) at a command in a client session. */
export interface ClientCommandAttempt {
  readonly id: RequestId;
  readonly client: ClientId;
  readonly seq: number;
  readonly call: KeyValueOperation;
}

/** One command of one client, covering all its attempts. Immutable, so that clones of the history can share it. */
interface SessionOperation {
  /** The id of the first attempt, which is also the operation's id in the linearizability checker. */
  readonly id: RequestId;
  readonly client: ClientId;
  readonly seq: number;
  readonly call: KeyValueOperation | null;
  /** The number of attempts that haven't been answered. */
  readonly pending: number;
  /** True if an attempt ended with an unknown outcome, so the command may have taken effect or may still do so. */
  readonly mayHaveApplied: boolean;
  /**
   * `open`: waiting for an answer. `done`: answered. `lost`: the client has moved on, or has reused the sequence number for
   * another command; the operation may take effect at any time, and its answers are ignored.
   */
  readonly state: 'open' | 'done' | 'lost';
  readonly answer: OperationReturnValue;
}

class SessionHistory {
  /** True once a command has got two different answers. */
  contradicted = false;
  /** The operations by client and sequence number. One whose attempts were all refused is removed. */
  #operations = new CopyOnWriteMap<string, SessionOperation>();
  /** The highest sequence number that each client has used. */
  #latest = new CopyOnWriteMap<ClientId, number>();
  /** For each unanswered attempt, by request id: the key of its operation in `#operations`. */
  #attempts = new CopyOnWriteIntMap<string>();

  /** Returns true if the request is an unanswered attempt at a session command. */
  has(request: RequestId): boolean {
    return this.#attempts.get(request) !== undefined;
  }

  /** Records a command that is already applied in the prepared initial state. */
  recordApplied(client: ClientId, seq: number, answer: ClientReply['result']): void {
    this.#operations.set(operationKey(client, seq), {
      id: 0,
      client,
      seq,
      call: null,
      pending: 0,
      mayHaveApplied: true,
      state: 'done',
      answer: answer as OperationReturnValue,
    });
    this.#latest.set(client, seq);
  }

  /** Records an attempt at a command, whether the first or a retry. */
  begin(check: LinearizabilityChecker<KeyValueOperation>, { id, client, seq, call }: ClientCommandAttempt): void {
    const key = operationKey(client, seq);
    this.#attempts.set(id, key);
    this.#advanceSequence(check, client, seq);
    const before = this.#operations.get(key);
    if (before === undefined) {
      check.invoke(id, keyOfCall(call), call);
      this.#operations.set(key, { id, client, seq, call, pending: 1, mayHaveApplied: false, state: 'open', answer: null });
      return;
    }
    const retried = { ...before, pending: before.pending + 1 };
    this.#operations.set(key, retried);
    if (before.call === null || dictSequentialSpec.fingerprint(before.call) === dictSequentialSpec.fingerprint(call)) return;
    // Two different commands share one sequence number, so the replies can't show which of them takes effect, if any.
    check.invoke(id, keyOfCall(call), call);
    check.return(id, { status: 'unknown' });
    if (before.state === 'open') this.#abandon(check, key, retried);
    else this.#operations.set(key, { ...retried, state: 'lost' });
  }

  /** Records the reply to an attempt, and returns the violation that it reveals, or null. */
  recordReply(
    check: LinearizabilityChecker<KeyValueOperation>,
    request: RequestId,
    status: ClientReply['status'],
    answer: OperationReturnValue,
  ): ClientReplyViolation | null {
    const key = this.#attempts.get(request);
    const before = key === undefined ? undefined : this.#operations.get(key);
    if (key === undefined || before === undefined) return null;
    this.#attempts.delete(request);
    const now = { ...before, pending: before.pending - 1, mayHaveApplied: before.mayHaveApplied || status === 'unknown' };
    this.#operations.set(key, now);
    if (status === 'ok') return this.#recordOk(check, key, now, answer);
    if (now.state !== 'open' || now.pending > 0) return null;
    if (now.mayHaveApplied) {
      if ((this.#latest.get(now.client) ?? 0) > now.seq) this.#abandon(check, key, now);
      return null;
    }
    // Every attempt was refused, so the command had no effect. A later retry counts as a new operation.
    this.#operations.delete(key);
    return check.return(now.id, { status: 'refused' });
  }

  /** Returns an independent copy. */
  clone(): SessionHistory {
    const copy = new SessionHistory();
    copy.contradicted = this.contradicted;
    copy.#operations = this.#operations.clone();
    copy.#latest = this.#latest.clone();
    copy.#attempts = this.#attempts.clone();
    return copy;
  }

  #recordOk(
    check: LinearizabilityChecker<KeyValueOperation>,
    key: string,
    operation: SessionOperation,
    answer: OperationReturnValue,
  ): ClientReplyViolation | null {
    if (operation.state === 'lost') return null;
    if (operation.state === 'open') {
      this.#operations.set(key, { ...operation, state: 'done', answer });
      return check.return(operation.id, { status: 'ok', answer });
    }
    if (operation.answer === answer) return null;
    this.contradicted = true;
    const { client, seq } = operation;
    return { kind: 'answeredTwoWays', client, seq, first: operation.answer, then: answer };
  }

  /**
   * Records that a client has moved on to sequence number `seq`. It won't retry its previous command, so if that is still open
   * with no attempt pending, its outcome stays unknown.
   */
  #advanceSequence(check: LinearizabilityChecker<KeyValueOperation>, client: ClientId, seq: number): void {
    const latest = this.#latest.get(client);
    if (latest !== undefined && latest >= seq) return;
    this.#latest.set(client, seq);
    if (latest === undefined) return;
    const key = operationKey(client, latest);
    const before = this.#operations.get(key);
    if (before?.state === 'open' && before.pending === 0) this.#abandon(check, key, before);
  }

  #abandon(check: LinearizabilityChecker<KeyValueOperation>, key: string, operation: SessionOperation): void {
    this.#operations.set(key, { ...operation, state: 'lost' });
    check.return(operation.id, { status: 'unknown' });
  }
}

function operationKey(client: ClientId, seq: number): string {
  return `${seq} ${client}`;
}
