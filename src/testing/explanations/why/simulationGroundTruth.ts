/**
 * Answers questions about one moment of a run directly from the simulation. It uses nothing that the UI derives from its
 * snapshots of the cluster (`Frame`), so the page's explanations can be checked against it.
 */
import { rulesWithBugs } from '../../../bugs/registry.ts';
import type { Rules } from '../../../raft/rules.ts';
import type { Message } from '../../../raft/messages.ts';
import type { RaftNode } from '../../../raft/state.ts';
import type { Configuration, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { SimulatedNode } from '../../../simulation/slots.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { EventId } from '../../../trace/ids.ts';
import type { RecordedRunHistory, RecordedCommit } from './recordedRunHistory.ts';
import { HandSteppedSimulationCopy } from './handSteppedSimulationCopy.ts';

export class SimulationGroundTruth {
  readonly run: RecordedRunHistory;
  readonly simulation: Simulation;

  constructor(run: RecordedRunHistory, simulation: Simulation) {
    this.run = run;
    this.simulation = simulation;
  }

  /** The id of the event that has just happened. */
  get at(): EventId {
    return this.simulation.eventCount;
  }

  get slots(): readonly SimulatedNode[] {
    return this.simulation.observed as readonly SimulatedNode[];
  }

  slot(id: NodeId): SimulatedNode {
    const found = this.slots.find((slot) => slot.id === id);
    if (found === undefined) throw new Error(`no node ${id}`);
    return found;
  }

  isUp(id: NodeId): boolean {
    return this.slots.some((slot) => slot.id === id && slot.status === 'up');
  }

  /** Returns the node's in-memory state, or an empty object if it is down. */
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

  /** Returns the term of the node's entry at `index`, or null if there is none or it has been compacted. */
  termAt(id: NodeId, index: LogIndex): Term | null {
    const { snapshotIndex, snapshotTerm, entries } = this.log(id);
    return index === snapshotIndex ? snapshotTerm : (entries[index - snapshotIndex - 1]?.term ?? null);
  }

  /** Checks whether the node has this exact entry, or a snapshot that covers its index. */
  has(id: NodeId, index: LogIndex, term: Term | null): boolean {
    return index <= this.log(id).snapshotIndex || (term !== null && this.termAt(id, index) === term);
  }

  /** Like `has`, but for the node's disk. */
  hasOnDisk(id: NodeId, index: LogIndex, term: Term | null): boolean {
    const { snapshotIndex, entries } = this.slot(id).disk.log;
    return index <= snapshotIndex || (term !== null && entries[index - snapshotIndex - 1]?.term === term);
  }

  /** Returns the first commit of the entry at `index` by any node, or null if none has committed it yet. */
  committed(index: LogIndex): RecordedCommit | null {
    return this.run.commitsOf(index).find(({ event }) => event <= this.at) ?? null;
  }

  get committedTo(): LogIndex {
    return this.run.committedTo(this.at);
  }

  /** The configurations of the running nodes, and the last committed one, which only nodes that are down may have. */
  get configs(): Configuration[] {
    const committed = this.run.committedConfigs.findLast(({ event }) => event <= this.at);
    return [committed, ...this.slots.map(({ node }) => node)].flatMap((each) => each?.config ?? []);
  }

  isLinkOpen(from: NodeId, to: NodeId): boolean {
    return !this.simulation.conditions.cuts.some((cut) => cut.from === from && cut.to === to);
  }

  isLinkDead(from: NodeId, to: NodeId): boolean {
    return this.simulation.setup.network.mode === 'timed' && this.run.wasDead(this.at, from, to);
  }

  /** Checks whether a message that is sent now can arrive. */
  canSend(from: NodeId, to: NodeId): boolean {
    return this.isLinkOpen(from, to) && !this.isLinkDead(from, to);
  }

  /** Checks whether two nodes can exchange messages. With `afterStalls`, a slow node that is only stalled counts as running. */
  canTalk(a: NodeId, b: NodeId, when: 'now' | 'afterStalls' = 'now'): boolean {
    const runs = (id: NodeId) =>
      this.isUp(id) ||
      (when === 'afterStalls' && this.slots.some((slot) => slot.id === id && slot.status === 'paused' && slot.slow?.stall));
    return a === b || (runs(a) && runs(b) && this.canSend(a, b) && this.canSend(b, a));
  }

  /** Checks whether a matching message is in flight and will arrive if nothing changes. */
  isInFlight(fits: (message: Message) => boolean): boolean {
    return this.simulation
      .inFlight()
      .some(({ message }) => fits(message) && this.isLinkOpen(message.from, message.to) && this.slot(message.to).status !== 'down');
  }

  /** Checks whether a matching message from `id` is waiting for a disk write before it is sent. */
  isHeldBack(id: NodeId, fits: (message: Message) => boolean): boolean {
    return this.slot(id).writes.some(({ gated }) => gated.some(fits));
  }

  /** Returns the writes that completed while the node was paused, and that it hasn't been told of yet. */
  unnoticedWrites(id: NodeId): SimulatedNode['writes'] {
    const { simulation } = new HandSteppedSimulationCopy(this.simulation);
    return new SimulationGroundTruth(this.run, simulation).slot(id).inbox.flatMap((item) => (item.kind === 'disk' ? [item.done] : []));
  }

  /** Checks whether `id` lacks what it confirmed to `leader`, and still does after another round of replication. */
  staysBehind(leader: NodeId, id: NodeId): boolean {
    const match = this.memory(leader).progress?.[id]?.matchIndex ?? 0;
    const fork = new HandSteppedSimulationCopy(this.simulation);
    fork.replicate(leader, id);
    const then = new SimulationGroundTruth(this.run, fork.simulation);
    const term = this.termAt(leader, match);
    // A snapshot that the leader takes later can repair the log.
    return !this.has(id, match, term) && (!then.has(id, match, term) || then.log(leader).snapshotIndex > this.log(leader).snapshotIndex);
  }

  /** Checks whether a matching message has entered the inbox of `id` and hasn't been handled yet. */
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

  /** Checks whether the nodes that `agrees` accepts form a majority; in a joint configuration, of both voter sets. */
  isMajority({ voters, votersOutgoing }: Configuration, agrees: (id: NodeId) => boolean): boolean {
    return [voters, votersOutgoing].every((half) => half.length === 0 || half.filter(agrees).length * 2 > half.length);
  }

  /** Returns the rules that a node follows, with its bugs. */
  rulesOf(id: NodeId): Rules {
    return rulesWithBugs(this.slots.find((slot) => slot.id === id)?.bugs ?? this.simulation.setup.cluster.bugs);
  }

  /** Like `isMajority`, but with the quorum size that this cluster's rules use, which a bug may change. */
  isQuorumByRules({ voters, votersOutgoing }: Configuration, agrees: (id: NodeId) => boolean): boolean {
    const rules = rulesWithBugs(this.simulation.setup.cluster.bugs);
    return [voters, votersOutgoing].every((half) => half.length === 0 || half.filter(agrees).length >= rules.quorumSize(half.length));
  }

  /** Checks whether `id` would win an election started now, with the current network cuts. */
  wouldWin(id: NodeId): boolean {
    return new HandSteppedSimulationCopy(this.simulation).runElection(id).wins;
  }

  /** Returns the state that would result from applying `command` with nothing else happening. */
  afterCommand(command: RunCommand): SimulationGroundTruth {
    const fork = new HandSteppedSimulationCopy(this.simulation);
    fork.apply(command);
    return new SimulationGroundTruth(this.run, fork.simulation);
  }
}
