/** One moment as the simulation has it. Nothing here is asked of the page, or of what it works out from a frame. */
import { rulesWithBugs } from '../../../bugs/registry.ts';
import type { Message } from '../../../raft/messages.ts';
import type { RaftNode } from '../../../raft/state.ts';
import type { Configuration, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { NodeSlot } from '../../../simulation/slots.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { EventId } from '../../../trace/names.ts';
import type { RunRecord, Commit } from './record.ts';
import { Trial } from './trial.ts';

export class Now {
  readonly run: RunRecord;
  readonly simulation: Simulation;

  constructor(run: RunRecord, simulation: Simulation) {
    this.run = run;
    this.simulation = simulation;
  }

  /** The event that has just happened. */
  get at(): EventId {
    return this.simulation.eventCount;
  }

  get slots(): readonly NodeSlot[] {
    return this.simulation.observed as readonly NodeSlot[];
  }

  slot(id: NodeId): NodeSlot {
    const found = this.slots.find((slot) => slot.id === id);
    if (found === undefined) throw new Error(`no node ${id}`);
    return found;
  }

  isUp(id: NodeId): boolean {
    return this.slots.some((slot) => slot.id === id && slot.status === 'up');
  }

  /** What its process has in mind; of one that is down, nothing. */
  memory(id: NodeId): Partial<RaftNode> {
    return this.slots.find((slot) => slot.id === id)?.node ?? {};
  }

  term(id: NodeId): Term {
    const { node, disk } = this.slot(id);
    return node?.currentTerm ?? disk.currentTerm;
  }

  leads(id: NodeId, term: Term): boolean {
    return this.memory(id).role === 'leader' && this.term(id) === term;
  }

  last(id: NodeId): LogIndex {
    const { snapshotIndex, entries } = this.log(id);
    return snapshotIndex + entries.length;
  }

  log(id: NodeId): RaftNode['log'] {
    const { node, disk } = this.slot(id);
    return node?.log ?? disk.log;
  }

  /** Null: there is no entry, or it is compacted away. */
  termAt(id: NodeId, index: LogIndex): Term | null {
    const { snapshotIndex, snapshotTerm, entries } = this.log(id);
    return index === snapshotIndex ? snapshotTerm : (entries[index - snapshotIndex - 1]?.term ?? null);
  }

  /** Does the node hold this very entry, or a snapshot that has its effect? */
  has(id: NodeId, index: LogIndex, term: Term | null): boolean {
    return index <= this.log(id).snapshotIndex || (term !== null && this.termAt(id, index) === term);
  }

  /** The same of its disk. */
  hasOnDisk(id: NodeId, index: LogIndex, term: Term | null): boolean {
    const { snapshotIndex, entries } = this.slot(id).disk.log;
    return index <= snapshotIndex || (term !== null && entries[index - snapshotIndex - 1]?.term === term);
  }

  /** From the first time that somebody took the entry at `index` for committed; null: nobody ever has. */
  committed(index: LogIndex): Commit | null {
    return this.run.commits.find((commit) => commit.index === index && commit.event <= this.at) ?? null;
  }

  get committedTo(): LogIndex {
    return this.run.committedTo(this.at);
  }

  isOpen(from: NodeId, to: NodeId): boolean {
    return !this.simulation.conditions.cuts.some((cut) => cut.from === from && cut.to === to);
  }

  talk(a: NodeId, b: NodeId): boolean {
    return a === b || (this.isUp(a) && this.isUp(b) && this.isOpen(a, b) && this.isOpen(b, a));
  }

  /** Is such a message on its way, to arrive if nothing changes? */
  comes(fits: (message: Message) => boolean): boolean {
    return this.simulation
      .inFlight()
      .some(({ message }) => fits(message) && this.isOpen(message.from, message.to) && this.slot(message.to).status !== 'down');
  }

  /** Does such a message of `id` wait for its disk? */
  isHeldBack(id: NodeId, fits: (message: Message) => boolean): boolean {
    return this.slot(id).writes.some(({ gated }) => gated.some(fits));
  }

  /** Is such a message in the inbox of `id`, or just taken out of it? */
  isInInbox(id: NodeId, fits: (message: Message) => boolean): boolean {
    const { node, events } = { node: id, events: this.run.events };
    for (let i = this.at - 1; i >= 0; i -= 1) {
      const event = events[i];
      if (event?.node !== node) continue;
      if (event.command?.type === 'crash') return false;
      const { kind, message } = event;
      if (kind !== 'inbox' || message === null || !fits(message.message)) continue;
      return !events.slice(i + 1, this.at).some((later) => later.kind === 'deliver' && later.message?.id === message.id);
    }
    return false;
  }

  /** Are these a majority, of both halves while there are two? */
  isMajority({ voters, votersOutgoing }: Configuration, agrees: (id: NodeId) => boolean): boolean {
    return [voters, votersOutgoing].every((half) => half.length === 0 || half.filter(agrees).length * 2 > half.length);
  }

  /** The same as these nodes count, bugs included. */
  isEnough({ voters, votersOutgoing }: Configuration, agrees: (id: NodeId) => boolean): boolean {
    const { quorumSize } = rulesWithBugs(this.simulation.setup.cluster.bugs);
    return [voters, votersOutgoing].every((half) => half.length === 0 || half.filter(agrees).length >= quorumSize(half.length));
  }

  /** Does `id` win an election that it begins now, as far as the network lets it? */
  wouldWin(id: NodeId): boolean {
    return new Trial(this.simulation).elects(id).wins;
  }

  /** What is so after `command`, while nothing else happens. */
  having(command: RunCommand): Now {
    const trial = new Trial(this.simulation);
    trial.does(command);
    return new Now(this.run, trial.simulation);
  }
}
