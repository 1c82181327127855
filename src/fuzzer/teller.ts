/**
 * Provides the operations in which fault scripts are written, such as partitioning nodes, holding back messages and waiting for a
 * leader. Each one applies commands to a run or lets virtual time pass.
 */
import { nextMs, type Prng } from '../base/prng.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId } from '../raft/types.ts';
import type { RunCommand } from '../trace/command.ts';
import type { Envelope, ObservedNode } from '../trace/event.ts';
import { follows } from './converge.ts';
import { chance, pick, shuffled } from './randomSetup.ts';
import { believers, readFrom, write } from './swarm.ts';
import type { WatchedRun } from './watchedRun.ts';

/** The default limit for waiting on a condition, in maximum election timeouts. */
const PATIENCE = 12;

/**
 * Drives a run on behalf of a fault script. Commands that the target forbids, or that aren't applicable at the moment, are
 * silently skipped.
 */
export class Teller {
  readonly run: WatchedRun;
  readonly prng: Prng;
  /** The cluster's minimum and maximum election timeout in ms. Scripts scale their delays by these. */
  readonly low: number;
  readonly high: number;

  constructor(run: WatchedRun, prng: Prng) {
    this.run = run;
    this.prng = prng;
    [this.low, this.high] = run.simulation.setup.cluster.options.electionTimeoutMs;
  }

  get ids(): NodeId[] {
    return this.run.simulation.observed.map(({ id }) => id);
  }

  node(id: NodeId): ObservedNode['node'] {
    return this.run.simulation.observed.find((one) => one.id === id)?.node ?? null;
  }

  give(...commands: readonly RunCommand[]): void {
    for (const command of commands) this.run.try(command);
  }

  /** Runs for a random time between `from` and `to` ms. */
  wait(from: number, to = from): void {
    this.run.to(this.run.simulation.now + nextMs(this.prng, from, to));
  }

  /** Runs until `done` returns true. Returns false if that takes more than `timeouts` election timeouts, or if the run fails first. */
  until(done: () => boolean, timeouts = PATIENCE): boolean {
    const { run } = this;
    const end = run.simulation.now + timeouts * this.high;
    while (run.finding === null && !done()) if (!run.one(end)) return done();
    return run.finding === null;
  }

  /**
   * Waits for a leader that a majority of its voters follows and that isn't in `except`, and returns the newest one. Null if none
   * appears in time.
   */
  leader(...but: readonly NodeId[]): NodeId | null {
    this.until(() => this.#led(but) !== null);
    return this.#led(but);
  }

  #led(but: readonly NodeId[]): NodeId | null {
    const { simulation } = this.run;
    const found = believers(simulation).find((id) => {
      const leader = this.node(id);
      const voters = leader?.config.voters ?? [];
      return (
        !but.includes(id) &&
        voters.filter((voter) => leader !== null && follows(this.run, this.node(voter), leader)).length > voters.length / 2
      );
    });
    return found ?? null;
  }

  /** Returns a random node that isn't in `except`. */
  any(...but: readonly NodeId[]): NodeId {
    return pick(
      this.prng,
      this.ids.filter((id) => !but.includes(id)),
    );
  }

  others(...but: readonly NodeId[]): NodeId[] {
    return this.ids.filter((id) => !but.includes(id));
  }

  /** Partitions the network into `group` and all other nodes. */
  apart(...group: readonly NodeId[]): void {
    this.give({ type: 'partition', groups: [group, this.others(...group)] });
  }

  heal(): void {
    this.give({ type: 'heal', links: null });
  }

  /** Proposes `times` new values to node `to`, without waiting for replies. */
  propose(to: NodeId, times = 1): void {
    const { simulation } = this.run;
    for (let i = 0; i < times; i += 1) this.give({ type: 'propose', to, command: { set: ['x', `v${simulation.requests.length + 1}`] } });
  }

  write(to: NodeId): boolean {
    return write(this.run, to);
  }

  read(from: NodeId): void {
    readFrom(this.run, this.prng, from);
  }

  /** Makes `node` start an election, as if its timer had fired. */
  campaign(node: NodeId): void {
    this.give({ type: 'campaign', node });
  }

  /** Runs for `ms`, holding back every message that `matches`. Returns the held messages, oldest first. */
  hold(ms: number, meant: (message: Message) => boolean): Envelope[] {
    return this.#each('hold', ms, meant);
  }

  /** Runs for `ms`, dropping every message that `matches`. */
  lose(ms: number, meant: (message: Message) => boolean): void {
    this.#each('drop', ms, meant);
  }

  #each(type: 'hold' | 'drop', ms: number, meant: (message: Message) => boolean): Envelope[] {
    const { run } = this;
    const end = run.simulation.now + ms;
    const touched: Envelope[] = [];
    do {
      for (const envelope of run.simulation.inFlight()) {
        if (envelope.deliverAt === null || !meant(envelope.message)) continue;
        this.give({ type, message: envelope.id });
        touched.push(envelope);
      }
    } while (run.finding === null && run.one(end));
    return touched;
  }

  /** Delivers held messages in random order, with short random delays. About one in ten stays held, unless `always` is true. */
  release(held: readonly Envelope[], always = false): void {
    for (const { id } of shuffled(this.prng, held)) {
      if (always || chance(this.prng, 0.9)) this.give({ type: 'deliver', message: id });
      if (chance(this.prng, 0.3)) this.wait(0, this.low / 10);
    }
    this.wait(0, this.low / 10);
  }
}
