/** Writes the run of a failed test as `@raft` lines, which the page can open without the program that took part in it. */
import type { TestFailureDetail } from '../../grader/testVerdict.ts';
import { runToEventCount, startSameThreadRun } from '../../hosts/inline/sameThreadHost.ts';
import type { NodeId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope, ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import { asOpaqueMessage } from '../../trace/opaqueMessage.ts';
import type { LabTraceLine, TraceMessage } from '../lab/traceLines.ts';

type LineFields = Omit<LabTraceLine, 't' | 'n'>;
type NodeMemory = NonNullable<ReadonlyNodeView['node']>;
/** What a node's lines have said since it started. */
type LoggedState = Required<Pick<LineFields, 'role' | 'term' | 'vote' | 'commit' | 'log' | 'voters'>>;

/** Replays a failed test up to its failure, and returns its lines. The thread must be able to run the tested program. */
export function replayAsTraceLines({ run, event }: Pick<TestFailureDetail, 'run' | 'event'>): readonly LabTraceLine[] {
  const { simulation, host } = startSameThreadRun(run, run.commands);
  const writer = new RunLineWriter(simulation);
  simulation.onEvent((each) => writer.add(each));
  runToEventCount(simulation, host, event);
  return writer.lines;
}

function describeMessage({ message }: Envelope, id: MessageId): TraceMessage {
  const key = String(id);
  const opaque = asOpaqueMessage(message);
  if (opaque !== null) return { type: opaque.name, id: key };
  const ok = 'voteGranted' in message ? message.voteGranted : 'success' in message ? message.success : undefined;
  return { type: message.type, id: key, term: message.term, ...(ok !== undefined && { ok }) };
}

/** An entry in a snapshot keeps the term that was logged for it, unless the snapshot came from elsewhere. */
function stateOf({ role, currentTerm, votedFor, commitIndex, log, config }: NodeMemory, before: LoggedState | undefined): LoggedState {
  const { snapshotIndex, snapshotTerm, entries } = log;
  const compacted =
    before?.log[snapshotIndex - 1] === snapshotTerm
      ? before.log.slice(0, snapshotIndex)
      : Array.from({ length: snapshotIndex }, (_, i) => (i === snapshotIndex - 1 ? snapshotTerm : null));
  return {
    role,
    term: currentTerm,
    vote: votedFor,
    commit: commitIndex,
    log: [...compacted, ...entries.map(({ term }) => term)],
    voters: config.voters,
  };
}

function changedFields(before: LoggedState, now: LoggedState): LineFields {
  let kept = 0;
  while (kept < now.log.length && now.log[kept] === before.log[kept]) kept += 1;
  const isNewTerm = now.term !== before.term;
  return {
    ...((isNewTerm || now.role !== before.role) && { role: now.role }),
    ...(isNewTerm && { term: now.term }),
    ...((isNewTerm || now.vote !== before.vote) && { vote: now.vote }),
    ...(now.commit !== before.commit && { commit: now.commit }),
    ...(now.voters.join() !== before.voters.join() && { voters: now.voters }),
    ...(kept < Math.max(now.log.length, before.log.length) && { logFrom: kept + 1, log: now.log.slice(kept) }),
  };
}

class RunLineWriter {
  readonly lines: LabTraceLine[] = [];
  readonly #simulation: Simulation;
  readonly #states = new Map<NodeId, LoggedState>();
  /** The message that each duplicate derives from. Only that one was sent, so the lines use its id. */
  readonly #originals = new Map<MessageId, MessageId>();
  readonly #cuts = new Map<NodeId, string>();

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    for (const view of simulation.observed) this.#write(view.id, this.#stateFields(view));
  }

  add({ node, kind, message, sent, command }: TraceEvent): void {
    for (const { id, copyOf } of sent) if (copyOf !== null) this.#originals.set(id, this.#originalOf(copyOf));
    const view = this.#simulation.observed.find(({ id }) => id === node);
    if (view !== undefined) {
      const received =
        kind === 'deliver' && message !== null
          ? { recv: { ...describeMessage(message, this.#originalOf(message.id)), from: message.message.from } }
          : {};
      this.#write(view.id, { ...received, ...this.#stateFields(view) });
      // A command that delays or holds a message puts it on the network again.
      for (const each of message !== null && kind === 'command' ? [] : sent)
        if (each.copyOf === null) this.#write(view.id, { send: { ...describeMessage(each, each.id), to: each.message.to } });
    }
    if (command !== null) this.#writeCuts();
  }

  #originalOf(id: MessageId): MessageId {
    return this.#originals.get(id) ?? id;
  }

  #write(n: NodeId, fields: LineFields): void {
    if (Object.keys(fields).length > 0) this.lines.push({ t: this.#simulation.now, n, ...fields });
  }

  #stateFields({ id, node }: ReadonlyNodeView): LineFields {
    if (node === null) {
      this.#cuts.delete(id);
      return this.#states.delete(id) ? { stop: true } : {};
    }
    const before = this.#states.get(id);
    const now = stateOf(node, before);
    this.#states.set(id, now);
    return before === undefined ? { start: true, ...now } : changedFields(before, now);
  }

  #writeCuts(): void {
    const { cuts } = this.#simulation.conditions;
    for (const id of this.#states.keys()) {
      const cut = cuts.flatMap(({ from, to }) => (from === id ? [to] : [])).toSorted();
      if (cut.join() !== (this.#cuts.get(id) ?? '')) this.#write(id, { cut });
      this.#cuts.set(id, cut.join());
    }
  }
}
