/** What a run came to, from its beginning to its end, read off the nodes themselves after every event. */
import { startInlineRun, runToEventCount } from '../../../hosts/inline/inlineHost.ts';
import type { LogIndex, NodeId, Role, Term } from '../../../raft/types.ts';
import type { LinkEnd } from '../../../trace/command.ts';
import type { ObservedNode, TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/names.ts';
import type { MadeRun } from './runs.ts';

/** How the node of an event stood after it. */
export interface NodeAfterEvent {
  readonly node: NodeId;
  readonly status: ObservedNode['status'];
  readonly role: Role;
  readonly term: Term;
  readonly commitIndex: LogIndex;
}

/** From this event on some node took the entry for committed. */
export interface Commit {
  readonly event: EventId;
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly term: Term;
}

export class RunRecord {
  readonly events: TraceEvent[] = [];
  /** By event id; null: the event was about no node. */
  readonly #stood: (NodeAfterEvent | null)[] = [null];
  readonly commits: Commit[] = [];
  /** By event id: the directions that were cut after it. */
  readonly #cuts: (readonly LinkEnd[])[] = [];
  /** By event id: up to where the log had been committed. */
  readonly #reached: LogIndex[] = [];
  /** Of each node's log, by index; what it compacted stays. */
  readonly #terms = new Map<NodeId, (Term | undefined)[]>();

  constructor({ setup, commands, events: count }: MadeRun) {
    const { simulation, host } = startInlineRun(setup, commands);
    for (const each of simulation.observed) this.#commit(null, each, 0);
    const highest = (): LogIndex => Math.max(this.#reached.at(-1) ?? 0, ...simulation.observed.map(({ node }) => node?.commitIndex ?? 0));
    this.#reached.push(highest());
    this.#cuts.push(simulation.conditions.cuts);
    const before = new Map(simulation.observed.map(({ id, node }) => [id, node?.commitIndex ?? 0]));
    simulation.onEvent((event, observed) => {
      this.events.push(event);
      this.#reached.push(highest());
      this.#cuts.push(event.command !== null && cuts.has(event.command.type) ? simulation.conditions.cuts : (this.#cuts.at(-1) ?? []));
      const of = observed.find(({ id }) => id === event.node);
      this.#stood.push(of === undefined ? null : stoodOf(of));
      if (of === undefined) return;
      this.#commit(event, of, before.get(of.id) ?? 0);
      before.set(of.id, of.node?.commitIndex ?? 0);
    });
    runToEventCount(simulation, host, count);
  }

  #commit(event: TraceEvent | null, { id, node }: ObservedNode, before: LogIndex): void {
    if (node === null) return;
    // What is committed and compacted at once has been in the log before.
    const terms: (Term | undefined)[] = this.#terms.get(id) ?? [];
    this.#terms.set(id, terms);
    for (const { index, term } of node.log.entries) terms[index] = term;
    // Of what a snapshot brought, nobody can say here which entries it stands for.
    const brought = event?.message?.message.type === 'InstallSnapshot' ? node.log.snapshotIndex : 0;
    if (brought > 0) terms.fill(undefined, 0, brought + 1);
    for (let index = before + 1; index <= node.commitIndex; index += 1) {
      const term = terms[index];
      if (term !== undefined) this.commits.push({ event: event?.id ?? 0, node: id, index, term });
    }
  }

  /** Up to where somebody had taken the log for committed. */
  committedTo(at: EventId): LogIndex {
    return this.#reached[at] ?? 0;
  }

  /** Was that direction cut when the event had happened? */
  wasCut(event: EventId, from: NodeId, to: NodeId): boolean {
    return (this.#cuts[event] ?? []).some((cut) => cut.from === from && cut.to === to);
  }

  /** How the node stood when the event had happened; null: nothing had happened to it. */
  stoodThen(event: EventId, node: NodeId): NodeAfterEvent | null {
    const last = this.before(event, (each) => each.node === node);
    return last === null ? null : this.stoodAfter(last.id);
  }

  stoodAfter(event: EventId): NodeAfterEvent | null {
    return this.#stood[event] ?? null;
  }

  /** The first event after `at` that `wanted` accepts. */
  after(at: EventId, wanted: (event: TraceEvent, stood: NodeAfterEvent | null) => boolean, until: EventId = Infinity): TraceEvent | null {
    for (let i = at; i < this.events.length && i < until; i += 1) {
      const event = this.events[i];
      if (event !== undefined && wanted(event, this.stoodAfter(event.id))) return event;
    }
    return null;
  }

  /** The last event up to `at` that `wanted` accepts. */
  before(at: EventId, wanted: (event: TraceEvent, stood: NodeAfterEvent | null) => boolean): TraceEvent | null {
    for (let i = at - 1; i >= 0; i -= 1) {
      const event = this.events[i];
      if (event !== undefined && wanted(event, this.stoodAfter(event.id))) return event;
    }
    return null;
  }

  /** The last event after `at` before somebody helps: starts a node again, mends a link, changes the members. */
  unhelped(at: EventId): EventId {
    return (this.after(at, ({ command }) => command !== null && helps.has(command.type))?.id ?? Infinity) - 1;
  }
}

const cuts: ReadonlySet<string> = new Set(['partition', 'cut', 'heal', 'addNode']);

const helps: ReadonlySet<string> = new Set(['restart', 'resume', 'take', 'heal', 'partition', 'change', 'addNode']);

function stoodOf({ id, status, node, disk }: ObservedNode): NodeAfterEvent {
  return {
    node: id,
    status,
    role: node?.role ?? 'follower',
    term: node?.currentTerm ?? disk.currentTerm,
    commitIndex: node?.commitIndex ?? disk.log.snapshotIndex,
  };
}
