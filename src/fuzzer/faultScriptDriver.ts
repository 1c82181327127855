/**
 * Provides the operations in which fault scripts are written, such as partitioning nodes, holding back messages and waiting for a
 * leader. Each one applies commands to a run or lets virtual time pass.
 */
import { nextDurationMs, type Prng } from '../base/prng.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId } from '../raft/types.ts';
import type { RunCommand } from '../trace/command.ts';
import type { Envelope, ReadonlyNodeView } from '../trace/event.ts';
import { isFollowerOf } from './converge.ts';
import { randomChance, pickRandomElement, shuffledCopy } from '../base/random.ts';
import { nodesClaimingLeadership, sendLinearizableRead, proposeWriteAndWait } from './staleReads.ts';
import type { CheckedRun } from './checkedRun.ts';

/** The default limit for waiting on a condition, in maximum election timeouts. */
const MAX_WAIT_TIMEOUTS = 12;

/**
 * Drives a run on behalf of one of the fuzzer's scripted fault sequences. Commands that are forbidden for the implementation
 * being fuzzed, or that aren't applicable at the moment, are silently skipped.
 */
export class FaultScriptDriver {
  readonly run: CheckedRun;
  readonly prng: Prng;
  /** The cluster's minimum and maximum election timeout in ms. Scripts scale their delays by these. */
  readonly minTimeout: number;
  readonly maxTimeout: number;

  constructor(run: CheckedRun, prng: Prng) {
    this.run = run;
    this.prng = prng;
    [this.minTimeout, this.maxTimeout] = run.simulation.setup.cluster.options.electionTimeoutMs;
  }

  get ids(): NodeId[] {
    return this.run.simulation.observed.map(({ id }) => id);
  }

  node(id: NodeId): ReadonlyNodeView['node'] {
    return this.run.simulation.observed.find((one) => one.id === id)?.node ?? null;
  }

  inject(...commands: readonly RunCommand[]): void {
    for (const command of commands) this.run.injectFault(command);
  }

  /** Runs for a random time between `from` and `to` ms. */
  wait(from: number, to = from): void {
    this.run.runUntil(this.run.simulation.now + nextDurationMs(this.prng, from, to));
  }

  /** Runs until `done` returns true. Returns false if that takes more than `timeouts` election timeouts, or if the run fails first. */
  waitUntil(done: () => boolean, timeouts = MAX_WAIT_TIMEOUTS): boolean {
    const { run } = this;
    const end = run.simulation.now + timeouts * this.maxTimeout;
    while (run.finding === null && !done()) if (!run.step(end)) return done();
    return run.finding === null;
  }

  /**
   * Waits for a leader that a majority of its voters follows and that isn't in `except`, and returns the newest one. Null if none
   * appears in time.
   */
  waitForLeader(...except: readonly NodeId[]): NodeId | null {
    this.waitUntil(() => this.#findLeader(except) !== null);
    return this.#findLeader(except);
  }

  #findLeader(except: readonly NodeId[]): NodeId | null {
    const { simulation } = this.run;
    const found = nodesClaimingLeadership(simulation).find((id) => {
      const leader = this.node(id);
      const voters = leader?.config.voters ?? [];
      return (
        !except.includes(id) &&
        voters.filter((voter) => leader !== null && isFollowerOf(this.run, this.node(voter), leader)).length > voters.length / 2
      );
    });
    return found ?? null;
  }

  /** Returns a random node that isn't in `except`. */
  randomNode(...except: readonly NodeId[]): NodeId {
    return pickRandomElement(
      this.prng,
      this.ids.filter((id) => !except.includes(id)),
    );
  }

  others(...except: readonly NodeId[]): NodeId[] {
    return this.ids.filter((id) => !except.includes(id));
  }

  /** Partitions the network into `group` and all other nodes. */
  partition(...group: readonly NodeId[]): void {
    this.inject({ type: 'partition', groups: [group, this.others(...group)] });
  }

  heal(): void {
    this.inject({ type: 'heal', links: null });
  }

  /** Proposes `times` new values to node `to`, without waiting for replies. */
  propose(to: NodeId, times = 1): void {
    const { simulation } = this.run;
    for (let i = 0; i < times; i += 1) this.inject({ type: 'propose', to, command: { set: ['x', `v${simulation.requests.length + 1}`] } });
  }

  write(to: NodeId): boolean {
    return proposeWriteAndWait(this.run, to);
  }

  read(from: NodeId): void {
    sendLinearizableRead(this.run, this.prng, from);
  }

  /** Makes `node` start an election, as if its timer had fired. */
  campaign(node: NodeId): void {
    this.inject({ type: 'campaign', node });
  }

  /** Runs for `ms`, holding back every message that `matches`. Returns the held messages, oldest first. */
  hold(ms: number, matches: (message: Message) => boolean): Envelope[] {
    return this.#intercept('hold', ms, matches);
  }

  /** Runs for `ms`, dropping every message that `matches`. */
  drop(ms: number, matches: (message: Message) => boolean): void {
    this.#intercept('drop', ms, matches);
  }

  #intercept(type: 'hold' | 'drop', ms: number, matches: (message: Message) => boolean): Envelope[] {
    const { run } = this;
    const end = run.simulation.now + ms;
    const touched: Envelope[] = [];
    do {
      for (const envelope of run.simulation.inFlight()) {
        if (envelope.deliverAt === null || !matches(envelope.message)) continue;
        this.inject({ type, message: envelope.id });
        touched.push(envelope);
      }
    } while (run.finding === null && run.step(end));
    return touched;
  }

  /** Delivers held messages in random order, with short random delays. About one in ten stays held, unless `always` is true. */
  release(held: readonly Envelope[], always = false): void {
    for (const { id } of shuffledCopy(this.prng, held)) {
      if (always || randomChance(this.prng, 0.9)) this.inject({ type: 'deliver', message: id });
      if (randomChance(this.prng, 0.3)) this.wait(0, this.minTimeout / 10);
    }
    this.wait(0, this.minTimeout / 10);
  }
}
