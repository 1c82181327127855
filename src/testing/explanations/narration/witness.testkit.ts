// An independent record of a run, against which the narration is checked. It shares no code with the narration: it reads the
// simulation's own state after every event, and recognises a write by its value rather than by index and term.

import type { Entry, ReadonlyLog } from '../../../raft/types.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../../trace/event.ts';
import { isLinkDeadAfter } from '../linkLoss.ts';

export interface SeenWrite {
  readonly value: string;
  readonly request: number;
  readonly had: Set<string>;
  readonly saved: Set<string>;
  readonly deleted: Set<string>;
  readonly crashedWithIt: Set<string>;
  holders: string[];
  entry: Entry | null;
  committed: boolean;
}

export interface SeenAction {
  readonly command: RunCommand;
  /** The nodes that were in the role of leader just before the action. */
  readonly leaders: readonly string[];
  /** The committed log just before the action. */
  readonly committed: readonly Entry[];
  /** The nodes that lacked part of `committed`. */
  readonly lacking: readonly string[];
  /** Whether the latest write was still undecided just before the action. */
  readonly writeWasOpen: boolean;
  readonly electionsBefore: number;
}

export const valueOf = ({ command }: Entry): string | null => (command !== null && 'set' in command ? command.set[1] : null);

export class Witness {
  readonly simulation: Simulation;
  readonly writes: SeenWrite[] = [];
  readonly actions: SeenAction[] = [];
  /** Every election that was won, with the winner's log at that moment. */
  readonly elections: { node: string; term: number; log: readonly Entry[]; votes: number }[] = [];
  /** The longest log that any node has considered committed. */
  committed: readonly Entry[] = [];
  readonly failedPredictions: string[] = [];
  /** The nodes that were said to time out next, since the last timeout or command. */
  readonly #predicted = new Set<string>();
  /** For each entry that was ever in a log, by index and term, the log that ends with it. */
  readonly #prefixes = new Map<string, readonly Entry[]>();

  constructor(simulation: Simulation) {
    this.simulation = simulation;
    simulation.onEvent((event) => this.#see(event));
  }

  /** Records a command that is about to be given. */
  beforeAction(command: RunCommand): void {
    const write = this.writes.at(-1);
    const { committed } = this;
    this.#predicted.clear();
    this.actions.push({
      command,
      committed,
      leaders: this.nodes.filter(({ node }) => node?.role === 'leader').map(({ id }) => id),
      lacking: this.nodes.filter(({ id }) => this.countMissing(id, committed) > 0).map(({ id }) => id),
      writeWasOpen: write !== undefined && !write.committed && this.existsAnywhere(write),
      electionsBefore: this.elections.length,
    });
    if (command.type !== 'propose') return;
    const value = valueOf({ index: 0, term: 0, command: command.command }) ?? '';
    const sets = { had: new Set<string>(), saved: new Set<string>(), deleted: new Set<string>(), crashedWithIt: new Set<string>() };
    this.writes.push({ value, request: this.simulation.requests.length, ...sets, holders: [], entry: null, committed: false });
  }

  get nodes(): readonly ReadonlyNodeView[] {
    return this.simulation.observed;
  }

  /** The nodes that run, or will do so again without a command. */
  get available(): string[] {
    return this.nodes.filter(({ status, slow }) => status === 'up' || (status === 'paused' && slow?.stall)).map(({ id }) => id);
  }

  get majority(): number {
    return (this.nodes.length >> 1) + 1;
  }

  node(id: string): ReadonlyNodeView {
    const found = this.nodes.find((node) => node.id === id);
    if (found === undefined) throw new Error(`There is no node ${id}.`);
    return found;
  }

  /** Returns a log from its first entry on, including those that a snapshot has replaced. */
  wholeLog({ entries, snapshotIndex, snapshotTerm }: ReadonlyLog): readonly Entry[] {
    return [...(this.#prefixes.get(`${snapshotIndex} ${snapshotTerm}`) ?? []), ...entries];
  }

  /** Every entry that was ever in a log. */
  get entries(): Entry[] {
    return [...this.#prefixes.values()].flatMap((log) => log.at(-1) ?? []);
  }

  /** Returns the log in a node's memory, or on its disk if it is down. */
  logOf(id: string): readonly Entry[] {
    const { node, disk } = this.node(id);
    return this.wholeLog((node ?? disk).log);
  }

  /** Returns each set of voters in which a running node needs a majority: two during a joint configuration. */
  voterSetsOf(id: string): (readonly string[])[] {
    const { voters = [], votersOutgoing = [] } = this.node(id).node?.config ?? {};
    return votersOutgoing.length === 0 ? [voters] : [votersOutgoing, voters];
  }

  /** The voters of the last committed configuration entry, which no running node may know. Empty if there is none. */
  get committedVoters(): string[] {
    const config = this.committed.flatMap(({ command }) => (command !== null && 'config' in command ? [command.config] : [])).at(-1);
    return [...new Set([...(config?.voters ?? []), ...(config?.votersOutgoing ?? [])])];
  }

  isMemberFor(id: string, other: string): boolean {
    return [...this.voterSetsOf(id).flat(), ...(this.node(id).node?.config.learners ?? [])].includes(other);
  }

  /** Returns whether `id` and `others` are a majority by the configuration of `id`. */
  isQuorum(id: string, others: readonly string[]): boolean {
    return this.voterSetsOf(id).every((voters) => 2 * voters.filter((each) => each === id || others.includes(each)).length > voters.length);
  }

  isOpen(from: string, to: string): boolean {
    return !this.isDead(from, to) && !this.simulation.conditions.cuts.some((cut) => cut.from === from && cut.to === to);
  }

  isDead(from: string, to: string): boolean {
    const commands = this.actions.map(({ command }) => command);
    return isLinkDeadAfter(this.simulation.setup, commands, from, to);
  }

  /** Returns the other members that are available, and that the messages of `id` get to. */
  reachedBy(id: string): string[] {
    return this.available.filter((other) => other !== id && this.isMemberFor(id, other) && this.isOpen(id, other));
  }

  /** Returns those of them whose replies get back. */
  peersOf(id: string): string[] {
    return this.reachedBy(id).filter((other) => this.isOpen(other, id));
  }

  countMissing(id: string, entries: readonly Entry[]): number {
    const log = this.logOf(id);
    return entries.filter(({ index, term }) => log[index - 1]?.term !== term).length;
  }

  /** Searches all of the nodes' state and all queued work for the value. */
  existsAnywhere(write: SeenWrite): boolean {
    if (write.holders.length > 0) return true;
    const { slots, queue, held } = this.simulation.checkpoint();
    // The history that `loseWrites` needs belongs to the simulation. No node can read it.
    const nodes = slots.map(({ undoableWrites: _history, ...slot }) => ({
      ...slot,
      // A completed write is never applied again, so only the messages that wait for it can still carry the value.
      inbox: slot.inbox.map((item) => (item.kind === 'disk' ? item.done.gated : item)),
    }));
    const queued = queue.map((item) => (item.kind === 'disk' && item.durable ? item.done.gated : item));
    return JSON.stringify([nodes, queued, [...held.values()]]).includes(`"${write.value}"`);
  }

  replyTo({ request }: SeenWrite): string | undefined {
    return this.simulation.requests[request]?.status;
  }

  /** Records a prediction, to check at the next timeout. Returns whether the node's timer is running. */
  expectNextTimeout(id: string): boolean {
    this.#predicted.add(id);
    return this.simulation.timersOf(id).electionAt !== null;
  }

  #see(event: TraceEvent): void {
    if (event.notes.some(({ what }) => what === 'electionStarted' || what === 'preVoteStarted')) {
      for (const id of this.#predicted) if (id !== event.node) this.failedPredictions.push(`${event.node} timed out before ${id}`);
      this.#predicted.clear();
    }
    for (const { id, node } of this.nodes) {
      if (node === null) continue;
      const log = this.logOf(id);
      if (id === event.node) for (const { index, term } of node.log.entries) this.#prefixes.set(`${index} ${term}`, log.slice(0, index));
      if (node.commitIndex > this.committed.length) this.committed = log.slice(0, node.commitIndex);
      if (node.role !== 'leader' || this.elections.some(({ term }) => term === node.currentTerm)) continue;
      const votes = this.nodes.filter((voter) => voter.disk.currentTerm > node.currentTerm || voter.disk.votedFor === id).length;
      this.elections.push({ node: id, term: node.currentTerm, log, votes });
    }
    for (const write of this.writes) {
      const isIt = (entry: Entry) => valueOf(entry) === write.value;
      const holders = this.nodes.filter(({ id }) => this.logOf(id).some(isIt));
      for (const id of write.holders) {
        if (!holders.includes(this.node(id))) (event.command?.type === 'crash' ? write.crashedWithIt : write.deleted).add(id);
      }
      write.holders = holders.map(({ id }) => id);
      write.entry ??= holders.flatMap(({ id }) => this.logOf(id)).find(isIt) ?? null;
      for (const id of write.holders) write.had.add(id);
      for (const { id, disk } of this.nodes) if (this.wholeLog(disk.log).some(isIt)) write.saved.add(id);
      write.committed = this.committed.some(isIt);
    }
  }
}
