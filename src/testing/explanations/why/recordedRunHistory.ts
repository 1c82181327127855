/** Records a whole run by reading the nodes' state after every event, so that claims about the past and the future can be checked. */
import { startSameThreadRun, runToEventCount } from '../../../hosts/inline/sameThreadHost.ts';
import type { Note, NoteKind, NoteValuesByKind } from '../../../raft/notes.ts';
import type { Configuration, LogIndex, NodeId, Role, Term } from '../../../raft/types.ts';
import type { LinkEnd } from '../../../trace/command.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/ids.ts';
import { isLinkDeadAfter } from '../linkLoss.ts';
import type { ReplayableRun } from './runs.ts';
import { isDiskRewrite, type DiskContents } from '../../../trace/diskCommand.ts';

/** The state of the node at which an event happened, right after that event. */
export interface NodeAfterEvent {
  readonly node: NodeId;
  readonly status: ReadonlyNodeView['status'];
  readonly role: Role;
  readonly term: Term;
  readonly commitIndex: LogIndex;
  readonly isVoter: boolean;
  readonly disk: DiskContents;
}

/** The event at which a node marked an entry as committed. */
export interface RecordedCommit {
  readonly event: EventId;
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly term: Term;
}

export class RecordedRunHistory {
  readonly events: TraceEvent[] = [];
  /** The state of each event's node, by event id. Null for an event without a node. */
  readonly #states: (NodeAfterEvent | null)[] = [null];
  readonly commits: RecordedCommit[] = [];
  /** The configurations that were committed, in order, each with the first event after which a node knew that. */
  readonly committedConfigs: { event: EventId; index: LogIndex; config: Configuration }[] = [];
  /** The events that wiped, restored or recovered a disk, or lost its writes. */
  readonly rewrites: TraceEvent[] = [];
  /** The link directions that were cut after each event, by event id. */
  readonly #cuts: (readonly LinkEnd[])[] = [];
  /** The highest commit index that any node had reached, by event id. */
  readonly #reached: LogIndex[] = [];
  /** The terms in each node's log by index, including entries that have since been compacted. */
  readonly #terms = new Map<NodeId, (Term | undefined)[]>();
  readonly #networkChanges: TraceEvent[] = [];
  readonly #setup: ReplayableRun['setup'];
  readonly #ids: readonly NodeId[];
  readonly #commitsByIndex: ReadonlyMap<LogIndex, readonly RecordedCommit[]>;
  readonly #notesByKind: ReadonlyMap<NoteKind, readonly { event: EventId; note: Note }[]>;

  constructor({ setup, commands, events: count }: ReplayableRun) {
    this.#setup = setup;
    const { simulation, host } = startSameThreadRun(setup, commands);
    for (const each of simulation.observed) this.#commit(null, each, 0);
    const highest = (): LogIndex => Math.max(this.#reached.at(-1) ?? 0, ...simulation.observed.map(({ node }) => node?.commitIndex ?? 0));
    this.#reached.push(highest());
    this.#cuts.push(simulation.conditions.cuts);
    const before = new Map(simulation.observed.map(({ id, node }) => [id, node?.commitIndex ?? 0]));
    simulation.onEvent((event, observed) => {
      this.events.push(event);
      if (event.command?.type === 'network') this.#networkChanges.push(event);
      if (event.command !== null && isDiskRewrite(event.command) && event.command.type !== 'replace') this.rewrites.push(event);
      this.#reached.push(highest());
      this.#cuts.push(
        event.command !== null && linkCommands.has(event.command.type) ? simulation.conditions.cuts : (this.#cuts.at(-1) ?? []),
      );
      const of = observed.find(({ id }) => id === event.node);
      this.#states.push(of === undefined ? null : nodeStateOf(of));
      if (of === undefined) return;
      this.#commit(event, of, before.get(of.id) ?? 0);
      before.set(of.id, of.node?.commitIndex ?? 0);
    });
    runToEventCount(simulation, host, count);
    this.#ids = simulation.observed.map(({ id }) => id);
    this.#commitsByIndex = Map.groupBy(this.commits, ({ index }) => index);
    const allNotes = this.events.flatMap(({ id, notes }) => notes.map((note) => ({ event: id, note })));
    this.#notesByKind = Map.groupBy(allNotes, ({ note }) => note.what);
  }

  #commit(event: TraceEvent | null, { id, node }: ReadonlyNodeView, before: LogIndex): void {
    if (node === null) return;
    if (node.configIndex <= node.commitIndex && node.configIndex > (this.committedConfigs.at(-1)?.index ?? 0))
      this.committedConfigs.push({ event: event?.id ?? 0, index: node.configIndex, config: node.config });
    // Remember terms across events: an entry that is committed and compacted in one event was in the log before.
    const terms: (Term | undefined)[] = this.#terms.get(id) ?? [];
    this.#terms.set(id, terms);
    // One that also arrived in that event is only in the message.
    const message = event?.notes.some(({ what }) => what === 'appended') ? event.message?.message : undefined;
    for (const { index, term } of message?.type === 'AppendEntries' ? message.entries : []) terms[index] = term;
    for (const { index, term } of node.log.entries) terms[index] = term;
    // An installed snapshot doesn't reveal the terms of the entries that it covers, so forget them.
    const brought = event?.message?.message.type === 'InstallSnapshot' ? node.log.snapshotIndex : 0;
    if (brought > 0) terms.fill(undefined, 0, brought + 1);
    for (let index = before + 1; index <= node.commitIndex; index += 1) {
      const term = terms[index];
      if (term !== undefined) this.commits.push({ event: event?.id ?? 0, node: id, index, term });
    }
  }

  /** Returns the first event that forced a configuration, or rewrote a disk whose log reached `index`. Infinity if there is none. */
  firstRewriteOf(index: LogIndex): EventId {
    const affects = ({ id, node, command }: TraceEvent) =>
      command?.type === 'recover' || (node !== null && (this.nodeStateAt(id - 1, node)?.disk.last ?? 0) >= index);
    return this.rewrites.find(affects)?.id ?? Infinity;
  }

  /** Returns every node's commits of `index`, oldest first. */
  commitsOf(index: LogIndex): readonly RecordedCommit[] {
    return this.#commitsByIndex.get(index) ?? [];
  }

  /** Checks whether an event up to and including `at` has a note of this kind that `wanted` accepts. */
  hasNote<K extends NoteKind>(at: EventId, what: K, wanted: (values: NoteValuesByKind[K]) => boolean): boolean {
    return (this.#notesByKind.get(what) ?? []).some(({ event, note }) => event <= at && wanted(note.values as NoteValuesByKind[K]));
  }

  /** Returns the commits of `index` that a prediction about entry `about` covers. It holds unless a disk is rewritten. */
  guaranteedCommits(index: LogIndex, about = index): RecordedCommit[] {
    const end = this.firstRewriteOf(about);
    return this.commitsOf(index).filter(({ event }) => event < end);
  }

  /** Returns the highest commit index that any node had reached by event `at`. */
  committedTo(at: EventId): LogIndex {
    return this.#reached[at] ?? 0;
  }

  /** Checks whether the link from `from` to `to` was cut right after the event. */
  wasCut(event: EventId, from: NodeId, to: NodeId): boolean {
    return (this.#cuts[event] ?? []).some((cut) => cut.from === from && cut.to === to);
  }

  /** Checks whether the link lost every new message right after the event. */
  wasDead(event: EventId, from: NodeId, to: NodeId): boolean {
    const commands = this.#networkChanges.filter(({ id }) => id <= event).flatMap(({ command }) => command ?? []);
    return isLinkDeadAfter(this.#setup, commands, from, to);
  }

  /** Returns the node's state right after the event, or null if no event had involved the node by then. */
  nodeStateAt(event: EventId, node: NodeId): NodeAfterEvent | null {
    const last = this.before(event, (each) => each.node === node);
    return last === null ? null : this.stateAfter(last.id);
  }

  stateAfter(event: EventId): NodeAfterEvent | null {
    return this.#states[event] ?? null;
  }

  /** Returns the first event after `at`, up to `until`, that `wanted` accepts, or null. */
  after(at: EventId, wanted: (event: TraceEvent, state: NodeAfterEvent | null) => boolean, until: EventId = Infinity): TraceEvent | null {
    for (let i = at; i < this.events.length && i < until; i += 1) {
      const event = this.events[i];
      if (event !== undefined && wanted(event, this.stateAfter(event.id))) return event;
    }
    return null;
  }

  /** Returns the last event up to and including `at` that `wanted` accepts, or null. */
  before(at: EventId, wanted: (event: TraceEvent, state: NodeAfterEvent | null) => boolean): TraceEvent | null {
    for (let i = at - 1; i >= 0; i -= 1) {
      const event = this.events[i];
      if (event !== undefined && wanted(event, this.stateAfter(event.id))) return event;
    }
    return null;
  }

  /**
   * Returns the last event before the next command after `at` that could help the cluster, such as a restart, a healed link or a
   * membership change. Ending a link's total loss counts too. Infinity if there is none.
   */
  lastEventBeforeRepair(at: EventId): EventId {
    const links = this.#ids.flatMap((from) => this.#ids.map((to) => [from, to] as const));
    const dead = links.filter((link) => this.wasDead(at, ...link));
    const repairs = ({ id, command }: TraceEvent) =>
      repairCommands.has(command?.type ?? '') || (command?.type === 'network' && dead.some((link) => !this.wasDead(id, ...link)));
    return (this.after(at, repairs)?.id ?? Infinity) - 1;
  }
}

const linkCommands: ReadonlySet<string> = new Set(['partition', 'cut', 'heal', 'addNode']);

const repairCommands: ReadonlySet<string> = new Set(['restart', 'resume', 'take', 'heal', 'partition', 'change', 'addNode', 'replace']);

function nodeStateOf({ id, status, node, disk }: ReadonlyNodeView): NodeAfterEvent {
  return {
    node: id,
    status,
    role: node?.role ?? 'follower',
    term: node?.currentTerm ?? disk.currentTerm,
    commitIndex: node?.commitIndex ?? disk.log.snapshotIndex,
    isVoter: node !== null && (node.config.voters.includes(id) || node.config.votersOutgoing.includes(id)),
    disk: { term: disk.currentTerm, votedFor: disk.votedFor, last: disk.log.snapshotIndex + disk.log.entries.length },
  };
}
