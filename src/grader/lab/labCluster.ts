/**
 * What the Raft lab of MIT 6.5840 tests with, on virtual time: servers by number, connect and disconnect, crash and start,
 * Start, nCommitted, one. Every property is checked on the way, and what the lab's applier checks.
 *
 * Two things differ, so that no right Raft fails. An index counts the clients' commands, and not a new leader's empty
 * entry. And a Raft that is slower or more talkative than the lab allows gets a remark, if it comes to the right end.
 */
import { createPrng, nextBelow, type Prng } from '../../base/prng.ts';
import type { Message } from '../../raft/messages.ts';
import type { Entry, NodeId } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { freshCluster, type RunSetup } from '../../trace/run.ts';
import { commandIn, type JudgedProgram, JudgedRun, LIST } from '../judgedRun.ts';
import type { TestMismatch } from '../testVerdict.ts';

/** The lab's RaftElectionTimeout: within this time a new leader should be there. */
export const ELECTION_MS = 1000;

/** The lab's SnapShotInterval: each server takes a snapshot whenever this many more entries are applied. */
export const SNAPSHOT_INTERVAL = 10;

/** What a slow Raft gets on a reliable network, after the lab's own time is up: back by an entry a heartbeat, and forward again. */
const PATIENCE = { ms: 10_000, msPerEntry: 300 };
const MOST_EVENTS = 400_000;

export interface LabStart {
  readonly size: number;
  readonly unreliable?: boolean;
  readonly snapshots?: boolean;
  /** No message overtakes another on its link. */
  readonly inOrder?: boolean;
}

/** One of a test's threads: it yields how long it sleeps, in virtual milliseconds. */
export type LabTask<T = void> = Generator<number, T, undefined>;

interface Started {
  readonly index: number;
  readonly term: number;
}

function setupOf({ size, inOrder = false }: LabStart, seed: number): RunSetup {
  return {
    seed,
    // A heartbeat ten times a second is the lab's limit.
    cluster: freshCluster(size, { electionTimeoutMs: [300, 600], heartbeatMs: 100, noOpOnElection: false }),
    network: { mode: 'timed', latencyMs: [0, 1], loss: 0, duplicate: 0, reorder: !inOrder },
    disk: { fsyncMs: [0, 0] },
  };
}

export class LabCluster extends JudgedRun {
  readonly servers: readonly number[];
  /** Requests (no replies) so far. */
  requests = 0;
  /** Size of all messages so far; counted from when it's first set. */
  bytes: number | null = null;
  /** How many times a server has taken its state from a snapshot. */
  restored = 0;
  /** Two of three replies take up to 2.2 s longer. */
  longReordering = false;
  readonly #start: LabStart;
  readonly #prng: Prng;
  readonly #connected: boolean[];
  /** How many commands each server has applied in this life, and what was applied by whoever was first. */
  readonly #counts: number[];
  readonly #agreed: string[] = [];
  #disagreed: TestMismatch | null = null;
  readonly #waiting = new Map<NodeId, { readonly state: string; readonly count: number }>();
  readonly #toCompact: NodeId[] = [];
  readonly #toDelay: number[] = [];
  /** Tasks that `together` is to run besides its own. */
  readonly #spawned: LabTask<unknown>[] = [];
  #isUnreliable = false;
  /** How many commands are overdue. Until they are committed, the network is reliable whatever the test has asked for. */
  #overdue = 0;

  constructor(start: LabStart, judged: JudgedProgram, seed: number) {
    super(setupOf(start, seed), judged, MOST_EVENTS);
    this.#start = start;
    this.#prng = createPrng(seed, 0x6d6974);
    this.servers = Array.from({ length: start.size }, (_, i) => i);
    this.#connected = this.servers.map(() => true);
    this.#counts = this.servers.map(() => 0);
  }

  boot(): void {
    this.begin((event) => this.#hear(event));
    if (this.#start.unreliable === true) this.setUnreliable(true);
  }

  id(server: number): NodeId {
    return `S${(server % this.servers.length) + 1}`;
  }

  #hear({ sent, node, notes, command, kind, message: heard }: TraceEvent): void {
    for (const { id, message, deliverAt } of command?.type === 'delay' ? [] : sent) {
      const isReply = message.type.endsWith('Reply');
      if (!isReply) this.requests += 1;
      if (this.bytes !== null) this.bytes += sizeOf(message);
      if (isReply && this.longReordering && this.#overdue === 0 && deliverAt !== null && this.random(900) < 600) this.#toDelay.push(id);
    }
    if (node === null || (notes.length === 0 && command === null && kind !== 'deliver')) return;
    const server = Number(node.slice(1)) - 1;
    const applied = this.applied(node);
    const before = command?.type === 'restart' ? 0 : (this.#counts[server] ?? 0);
    this.#counts[server] = applied.length;
    if (applied.length <= before) return;
    for (let at = before; at < applied.length; at += 1) {
      const got = applied[at] ?? '';
      const wanted = (this.#agreed[at] ??= got);
      if (got !== wanted) this.#disagreed ??= { kind: 'appliedOther', node, place: at + 1, wanted, got };
    }
    if (command?.type === 'restart' || heard?.message.type === 'InstallSnapshot') this.restored += 1;
    else if (this.#start.snapshots === true && intervalOf(applied.length) > intervalOf(before)) this.#toCompact.push(node);
  }

  /** A whole number in [0, bound). */
  random(bound: number): number {
    return nextBelow(this.#prng, bound);
  }

  /** Size of the largest log on a disk, as JSON. */
  get logBytes(): number {
    return Math.max(...this.simulation.observed.map(({ disk }) => JSON.stringify(disk.log.entries).length));
  }

  /** Lets time pass; false: `most` events weren't enough. A broken property doesn't end the test, since worse may come of it. Lost data does. */
  runTo(time: number, most: number): boolean {
    for (let events = 0; events < most; events += 1) {
      if (!this.next(time)) return true;
      if (this.#disagreed !== null) this.fail(this.#disagreed, 'unsafe');
      if (this.broken?.harm === 'losesData') this.fail({ kind: 'property', violation: this.broken.violation }, 'losesData');
      for (let message = this.#toDelay.pop(); message !== undefined; message = this.#toDelay.pop()) {
        this.do({ type: 'delay', message, byMs: 200 + this.random(1 + this.random(2000)) });
      }
      for (let node = this.#toCompact.shift(); node !== undefined; node = this.#toCompact.shift()) {
        this.do({ type: 'compact', node, upTo: null });
      }
    }
    return false;
  }

  /** Runs tasks side by side until all have ended. Of two that wake at one moment, the one listed first goes first. */
  *together(tasks: readonly LabTask<unknown>[]): LabTask {
    let waiting = tasks.map((task) => ({ task, at: this.now }));
    while (waiting.length > 0) {
      const next = waiting.reduce((first, each) => (each.at < first.at ? each : first));
      if (next.at > this.now) yield next.at - this.now;
      const { done, value } = next.task.next();
      if (done === true) waiting = waiting.filter((each) => each !== next);
      else next.at = this.now + value;
      for (const task of this.#spawned.splice(0)) waiting.push({ task, at: this.now });
    }
  }

  /** Within `together`: one task more, which the caller doesn't wait for. */
  spawn(task: LabTask<unknown>): void {
    this.#spawned.push(task);
  }

  connect(...servers: readonly number[]): void {
    this.#join(servers, true);
  }

  disconnect(...servers: readonly number[]): void {
    this.#join(servers, false);
  }

  #join(servers: readonly number[], is: boolean): void {
    for (const server of servers) this.#connected[server % this.servers.length] = is;
    const group = this.servers.filter((server) => this.isConnected(server)).map((server) => this.id(server));
    this.do({ type: 'partition', groups: group.length > 0 ? [group] : [] });
  }

  isConnected(server: number): boolean {
    return this.#connected[server % this.servers.length] === true;
  }

  isUp(server: number): boolean {
    return this.seen(this.id(server)).status === 'up';
  }

  /** Kills the servers; they are cut off as well, until they are connected. */
  crash(...servers: readonly number[]): void {
    this.disconnect(...servers);
    for (const server of servers) this.do({ type: 'crash', node: this.id(server) });
  }

  /** New processes from the disks (killing the old ones first), connected. */
  restart(...servers: readonly number[]): void {
    this.crash(...servers);
    for (const server of servers) this.do({ type: 'restart', node: this.id(server) });
    this.connect(...servers);
  }

  setUnreliable(unreliable: boolean): void {
    this.#isUnreliable = unreliable;
    this.#setNetwork();
  }

  #setNetwork(): void {
    const settings =
      this.#isUnreliable && this.#overdue === 0 ? ({ latencyMs: [0, 27], loss: 0.1 } as const) : ({ latencyMs: [0, 1], loss: 0 } as const);
    this.do({ type: 'network', link: null, settings });
  }

  term(server: number): number {
    return this.seen(this.id(server)).node?.currentTerm ?? 0;
  }

  leads(server: number): boolean {
    return this.seen(this.id(server)).node?.role === 'leader';
  }

  /** Hands a command to the server; null when it is no leader. */
  propose(server: number, command: string | number): Started | null {
    if (!this.leads(server)) return null;
    const to = this.id(server);
    this.do({ type: 'propose', to, command: { append: [LIST, String(command)] } });
    const { node } = this.seen(to);
    if (node === null) return null;
    const open = node.log.entries.slice(node.lastApplied - node.log.snapshotIndex) as readonly Entry[];
    const commands = open.map(commandIn).filter((each) => each !== null);
    // A leader may gather commands, and put them into its log with its next heartbeat.
    const gathered = commands.at(-1) === String(command) ? 0 : this.#gathered(to, open.length + node.lastApplied);
    const index = this.applied(to).length + commands.length + gathered;
    return { index, term: node.currentTerm };
  }

  /** Counts one more command that a leader has taken since its log got to `lastIndex`. */
  #gathered(leader: NodeId, lastIndex: number): number {
    const state = `${lastIndex} in ${this.seen(leader).node?.currentTerm}`;
    const known = this.#waiting.get(leader);
    const count = known?.state === state ? known.count + 1 : 1;
    this.#waiting.set(leader, { state, count });
    return count;
  }

  /** How many servers have applied something at `index`, and what. */
  nCommitted(index: number): { count: number; command: string | null } {
    const count = this.#counts.filter((each) => each >= index).length;
    return { count, command: count === 0 ? null : (this.#agreed[index - 1] ?? null) };
  }

  expectUnapplied(place: number): void {
    if (this.nCommitted(place).count > 0) this.fail({ kind: 'appliedTooSoon', place }, 'unsafe');
  }

  expectPlace(command: string | number, got: number | undefined, ...wanted: [number, ...number[]]): void {
    if (got === undefined || !wanted.includes(got)) {
      this.fail({ kind: 'wrongPlace', command: String(command), wanted: wanted[0], got: got ?? null }, 'differs');
    }
  }

  atMost(what: Extract<TestMismatch, { kind: 'overLimit' }>['what'], got: number, most: number): void {
    if (got > most) this.remark ??= this.finding({ kind: 'overLimit', what, most, got: Math.round(got) }, 'differs');
  }

  /** The leader of the newest term among the connected servers. The lab allows 5 s for one to be there. */
  *checkOneLeader(): LabTask<number> {
    const began = this.now;
    for (let round = 0; round < 30; round += 1) {
      yield 450 + this.random(100);
      const leaders = this.servers.filter((server) => this.isConnected(server) && this.leads(server));
      const [newest] = leaders.sort((a, b) => this.term(b) - this.term(a));
      if (newest === undefined) continue;
      if (round >= 10) this.atMost('electionMs', this.now - began, 5000);
      return newest;
    }
    return this.fail({ kind: 'noLeader', ms: this.now - began }, 'noProgress');
  }

  /** The term that all connected servers have to agree on. */
  checkTerms(): number {
    const terms = [...new Set(this.servers.filter((server) => this.isConnected(server)).map((server) => this.term(server)))];
    return terms.length === 1 ? (terms[0] ?? 0) : this.fail({ kind: 'termsDiffer', terms }, 'differs');
  }

  checkNoLeader(): void {
    const leader = this.servers.find((server) => this.isConnected(server) && this.leads(server));
    if (leader !== undefined) this.fail({ kind: 'leaderOfMinority', node: this.id(leader) }, 'differs');
  }

  /** Has `command` committed on at least this many servers, and gives its index. The lab allows 10 s, and 2 s without `retry`. */
  *one(command: string | number, servers: number, retry: boolean): LabTask<number> {
    const began = this.now;
    const allowed = retry ? 10_000 : 2000;
    let isOverdue = false;
    let patience = PATIENCE.ms;
    const known = this.#agreed.length;
    for (let server = 0, isTaken = false; this.now - began < allowed + patience; server += 1) {
      if (!isOverdue && this.now - began >= allowed) {
        isOverdue = true;
        patience += PATIENCE.msPerEntry * Math.max(...this.simulation.observed.map(({ disk }) => disk.log.entries.length));
        this.#overdue += 1;
        this.#setNetwork();
      }
      if (retry) isTaken = false;
      for (let i = 0; i < this.servers.length && !isTaken; i += 1) {
        isTaken = this.isConnected(server + i) && this.propose(server + i, command) !== null;
      }
      if (!isTaken) yield 50;
      for (const waited = this.now; isTaken && this.now - waited < (isOverdue ? 10_000 : 2000); yield 20) {
        // A leader that gathers commands gives them their places later, so the command is looked for by its value.
        const index = this.#agreed.indexOf(String(command), known) + 1;
        if (index === 0 || this.nCommitted(index).count < servers) continue;
        if (isOverdue) {
          this.atMost('ms', this.now - began, allowed);
          this.#overdue -= 1;
          this.#setNetwork();
        }
        return index;
      }
    }
    return this.fail({ kind: 'noAgreement', command: String(command), servers, ms: this.now - began }, 'noProgress');
  }

  /** The command at `index` once this many servers have it; null when a term above `startTerm` shows that they may never. */
  *wait(index: number, servers: number, startTerm: number | null): LabTask<string | null> {
    const began = this.now;
    for (let round = 0, pause = 10; round < 30 && this.nCommitted(index).count < servers; round += 1) {
      yield pause;
      if (pause < 1000) pause *= 2;
      if (startTerm !== null && this.servers.some((server) => this.term(server) > startTerm)) return null;
    }
    const { count, command } = this.nCommitted(index);
    if (count >= servers) return command;
    return this.fail({ kind: 'noAgreement', command: command ?? String(index), servers, ms: this.now - began }, 'noProgress');
  }
}

function intervalOf(applied: number): number {
  return Math.floor((applied + 1) / SNAPSHOT_INTERVAL);
}

/** Messages without entries count the same, whatever their fields are called. */
function sizeOf(message: Message): number {
  const { length } = JSON.stringify(message);
  return length > 1000 ? length : 100;
}
