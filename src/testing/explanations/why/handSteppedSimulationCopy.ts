/**
 * Forks a simulation into a copy where nothing happens by itself: no time passes, no message arrives and no disk write finishes
 * until the test says so. Used to try out what an explanation predicts.
 */
import { rulesWithBugs } from '../../../bugs/registry.ts';
import { applyCommandNow, SameThreadHost, restoreSameThreadRun, runOneEvent } from '../../../hosts/inline/sameThreadHost.ts';
import { BuiltInRaftProgram } from '../../../hosts/nodeProgram.ts';
import type { Message } from '../../../raft/messages.ts';
import type { Rules } from '../../../raft/rules.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { SimulatedNode } from '../../../simulation/slots.ts';
import type { SimulationState } from '../../../simulation/simulationState.ts';
import type { LinkEnd, RunCommand } from '../../../trace/command.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { longestElectionTimeoutMs } from '../../../trace/nodeOverrides.ts';

/** The most heartbeat rounds that a leader needs to find where the other logs match its own. */
const MAX_ROUNDS = 40;

/** The most elections that a candidate needs to pass every term it hears of and reach one in which no node has voted. */
const MAX_ELECTIONS = 4;

/** A wrong Raft may answer every reply with another request. */
const MAX_DELIVERIES = 2000;

/** For each copy, the links that deliver no message sent after event `since`. This stands in for total loss, which manual mode ignores. */
const losses = new WeakMap<Simulation, { since: number; links: readonly LinkEnd[] }>();

/** Takes `campaign` for the expiry of a running election timer. A node that is being removed ignores the command, but not its timer. */
class TimeoutProgram extends BuiltInRaftProgram {
  override step(...[node, input]: Parameters<BuiltInRaftProgram['step']>): ReturnType<BuiltInRaftProgram['step']> {
    return super.step(node, input.kind === 'campaign' && node.electionDeadline !== null ? { ...input, kind: 'election' } : input);
  }
}

/** The result of an election that a test held on a copy of the simulation. */
export interface HypotheticalElectionResult {
  readonly wins: boolean;
  /** The nodes whose last reply to the candidate granted the vote. Those whose last reply refused it are in `no`. */
  readonly yes: ReadonlySet<NodeId>;
  readonly no: ReadonlySet<NodeId>;
}

export class HandSteppedSimulationCopy {
  readonly simulation: Simulation;
  readonly #host: SameThreadHost;
  readonly events: TraceEvent[] = [];

  /** With `rules`, the built-in Raft runs with these, in place of the run's bugs or code. */
  constructor(of: Simulation, rules?: Rules) {
    const { cluster } = of.setup;
    this.#host =
      cluster.code && !rules ? SameThreadHost.of(cluster) : new SameThreadHost(new TimeoutProgram(rules ?? rulesWithBugs(cluster.bugs)));
    this.simulation = restoreSameThreadRun(toManualMode(of.checkpoint()), this.#host, []);
    losses.set(this.simulation, losses.get(of) ?? { since: of.eventCount, links: of.conditions.deadLinks });
    this.simulation.onEvent((event) => this.events.push(event));
  }

  /**
   * A further fork, advanced by the longest election timeout, so that no node ignores a vote request because it recently heard a
   * leader (dissertation §4.2.3).
   */
  get later(): HandSteppedSimulationCopy {
    const fork = new HandSteppedSimulationCopy(this.simulation);
    const longest = longestElectionTimeoutMs(this.simulation.setup.cluster, this.simulation.observed);
    fork.apply({ type: 'advance', node: null, byMs: longest, look: false });
    return fork;
  }

  /** Applies a command, processes the events that are due immediately, and returns the command's own event. */
  apply(command: RunCommand): TraceEvent | null {
    const before = this.events.length;
    // A full disk would fail a write at once. Here that too waits until the test completes the write.
    const full = command.type === 'write' ? [] : this.#slots.filter(({ diskMode }) => diskMode === 'full');
    for (const slot of full) slot.diskMode = 'manual';
    applyCommandNow(this.simulation, this.#host, command);
    while (runOneEvent(this.simulation, this.#host, this.simulation.now));
    for (const slot of full) slot.diskMode = 'full';
    return this.events[before] ?? null;
  }

  /** Resumes a frozen node, leaving its queued inputs in the inbox. */
  resume(node: NodeId): void {
    const command = { type: 'resume', node, keepInbox: true } as const;
    if (this.simulation.checkCommand(command) === null) this.apply(command);
  }

  /** Delivers a message from the network or from its receiver's inbox, and returns the event. Null if the message is in neither. */
  deliver({ id, message: { to } }: Envelope): TraceEvent | null {
    const waits =
      this.#slots.find((each) => each.id === to)?.inbox.findIndex((item) => item.kind === 'message' && item.envelope.id === id) ?? -1;
    const before = this.events.length;
    if (waits >= 0) this.apply({ type: 'take', node: to, nth: waits + 1 });
    else if (this.simulation.inFlight(id).length > 0) this.apply({ type: 'deliver', message: id });
    return this.events.slice(before).find(({ kind, message }) => kind !== 'command' && message?.id === id) ?? null;
  }

  /** Completes the pending disk writes of all nodes that are up. */
  flushDisks(): void {
    for (let writer; (writer = this.#slots.find(({ status, writes }) => status === 'up' && writes.length > 0)) !== undefined;)
      this.apply({ type: 'write', node: writer.id });
    for (const { id: node, status, inbox } of this.#slots) {
      for (let nth; status === 'up' && (nth = inbox.findIndex(({ kind }) => kind === 'disk') + 1) > 0;)
        this.apply({ type: 'take', node, nth });
    }
  }

  /** Starts an election on `candidate` and delivers its vote requests and replies wherever a link is open. */
  runElection(candidate: NodeId): HypotheticalElectionResult {
    const answers = new Map<NodeId, boolean>();
    const command = { type: 'campaign', node: candidate } as const;
    const leads = (): boolean => this.#slots.some(({ id, node }) => id === candidate && node?.role === 'leader');
    if (this.simulation.checkCommand(command) !== null || leads()) return { wins: false, ...splitVotes(answers) };
    // Flush the disks first, so that messages which were waiting for a write aren't counted as part of this election.
    this.flushDisks();
    if (this.simulation.checkCommand(command) !== null) return { wins: false, ...splitVotes(answers) };
    const began = this.simulation.eventCount;
    this.apply(command);
    this.#deliverMatching(
      ({ sentBy, message: { type, from, to } }) => sentBy > began && type.includes('Vote') && (from === candidate || to === candidate),
      () => false,
      (message) => 'voteGranted' in message && answers.set(message.from, message.voteGranted),
    );
    return { wins: leads(), ...splitVotes(answers) };
  }

  /** Lets every leader learn of later terms, from messages already in flight and from nodes that reject a heartbeat. */
  deliverLaterTerms(): void {
    const leaders = this.#slots.filter(({ status, node }) => status === 'up' && node?.role === 'leader').map(({ id }) => id);
    const termOf = (id: NodeId): Term => this.#slots.find((slot) => slot.id === id)?.node?.currentTerm ?? 0;
    const isLater = ({ message: { to, term } }: Envelope): boolean => leaders.includes(to) && term > termOf(to);
    this.#deliverMatching(isLater, () => false);
    for (const node of leaders)
      if (this.simulation.checkCommand({ type: 'heartbeat', node }) === null) this.apply({ type: 'heartbeat', node });
    this.#deliverMatching(
      (envelope) => isLater(envelope) || (leaders.includes(envelope.message.from) && termOf(envelope.message.to) > envelope.message.term),
      () => false,
    );
  }

  /** Checks whether `candidate` eventually wins if it is the only node that keeps starting elections. */
  couldWin(candidate: NodeId): boolean {
    const { later } = this;
    return Array.from({ length: MAX_ELECTIONS }).some(() => later.runElection(candidate).wins);
  }

  /** Checks whether `leader` can commit one more entry if no message to or from it is lost. */
  canCommitMore(leader: NodeId): boolean {
    const commitIndex = (): number => this.#slots.find(({ id }) => id === leader)?.node?.commitIndex ?? 0;
    this.apply({ type: 'propose', to: leader, command: null });
    const log = this.#slots.find(({ id }) => id === leader)?.node?.log;
    const last = (log?.snapshotIndex ?? 0) + (log?.entries.length ?? 0);
    const done = (): boolean => commitIndex() >= last;
    for (let rounds = 0; rounds < MAX_ROUNDS && !done(); rounds += 1) {
      this.#deliverMatching(
        ({ message: { type, from, to } }) => (from === leader || to === leader) && !type.includes('Vote') && type !== 'TimeoutNow',
        done,
      );
      this.apply({ type: 'advance', node: null, byMs: this.simulation.setup.cluster.options.electionTimeoutMs[0], look: false });
      if (this.simulation.checkCommand({ type: 'heartbeat', node: leader }) === null) this.apply({ type: 'heartbeat', node: leader });
    }
    return done();
  }

  /** Sends a heartbeat, and lets `leader` and `peer` exchange messages until none is left. */
  replicate(leader: NodeId, peer: NodeId): void {
    if (this.simulation.checkCommand({ type: 'heartbeat', node: leader }) === null) this.apply({ type: 'heartbeat', node: leader });
    this.#deliverMatching(
      ({ message: { from, to } }) => (from === leader && to === peer) || (from === peer && to === leader),
      () => false,
    );
  }

  /** Alternately flushes the disks and delivers the next message that `matters` accepts, until none is left or `enough` returns true. */
  #deliverMatching(
    matters: (envelope: Envelope) => boolean,
    enough: () => boolean,
    heard: (message: Message) => unknown = () => null,
  ): void {
    for (let count = 0; count < MAX_DELIVERIES; count += 1) {
      this.flushDisks();
      const next = this.simulation.inFlight().find((envelope) => !this.#isLost(envelope) && matters(envelope));
      if (next === undefined || enough()) return;
      // A reply still counts as given if its receiver has just stopped on a full disk.
      const { from, to } = next.message;
      const hasStopped = this.#slots.some(({ id, status, diskMode }) => id === to && status === 'down' && diskMode === 'full');
      const isStillGiven = hasStopped && !this.simulation.conditions.cuts.some((cut) => cut.from === from && cut.to === to);
      if (this.deliver(next)?.kind === 'deliver' || isStillGiven) heard(next.message);
    }
  }

  #isLost({ sentBy, message }: Envelope): boolean {
    const loss = losses.get(this.simulation);
    return loss !== undefined && sentBy > loss.since && loss.links.some(({ from, to }) => from === message.from && to === message.to);
  }

  get #slots(): readonly SimulatedNode[] {
    return this.simulation.observed as readonly SimulatedNode[];
  }
}

function splitVotes(answers: ReadonlyMap<NodeId, boolean>): Pick<HypotheticalElectionResult, 'yes' | 'no'> {
  const those = (said: boolean) => new Set([...answers].flatMap(([id, answer]) => (answer === said ? [id] : [])));
  return { yes: those(true), no: those(false) };
}

function toManualMode(state: SimulationState): SimulationState {
  const { setup, network, disk, slots, clients } = state;
  const messages = [
    ...state.held.values(),
    ...state.queue.flatMap((item) => (item.kind === 'message' && !item.arrived ? [item.envelope] : [])),
  ];
  for (const slot of slots) {
    for (const write of slot.writes) write.doneAt = Infinity;
    if (slot.diskMode === 'timed') delete slot.diskMode;
    // No time passes in the copy, so a new stall would never end. A node that is stalled now stays frozen, as the answers assume.
    if (slot.slow) slot.slow = { ...slot.slow, stall: null, settings: { ...slot.slow.settings, waitsForDisk: false } };
  }
  // Inputs that were queued for a just-resumed node go back into its inbox.
  for (const item of state.queue)
    if ((item.kind === 'message' && item.arrived) || (item.kind === 'disk' && item.durable)) slots[item.position]?.inbox.push(item);
  return {
    ...state,
    setup: { ...setup, network: { ...setup.network, mode: 'manual' } },
    network: { ...network, settings: { ...network.settings, mode: 'manual' } },
    disk: { ...disk, mode: 'manual' },
    queue: [],
    held: new Map(messages.sort((a, b) => a.id - b.id).map((envelope) => [envelope.id, { ...envelope, deliverAt: null }])),
    clients: clients.map((client) => ({ ...client, wakeAt: null })),
  };
}
