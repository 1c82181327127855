/**
 * Simulates the cluster for one measured run (trial) of an experiment, with the real Raft implementation. Gives the functions
 * that take the measurements helpers to apply commands, wait for conditions, and record elections and the time without a leader.
 */
import { createPrng, nextDurationMs, type Prng } from '../base/prng.ts';
import { startSameThreadRun, applyCommandNow, type SameThreadRun, runOneEvent } from '../hosts/inline/sameThreadHost.ts';
import type { NodeId, Term } from '../raft/types.ts';
import { LimitReached } from '../simulation/limits.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { RunCommand, NodeSlownessSettings } from '../trace/command.ts';
import type { ReadonlyNodeView, TraceEvent } from '../trace/event.ts';
import type { VirtualMs } from '../trace/ids.ts';
import { defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../trace/run.ts';
import {
  settingDefinitions,
  type ExperimentSettings,
  type ClusterTiming,
  type MillisecondRange,
  resolveClusterTiming,
} from './experimentSettings.ts';

/**
 * An election that produced no leader. `by` is the reason:
 * - `split`: several candidates competed.
 * - `behind`: the candidates' logs were out of date.
 * - `late`: the votes arrived too late.
 * - `kept`: a voter ignored the request because it still trusted the old leader.
 */
export interface ElectionWithoutWinner {
  readonly term: Term;
  readonly candidates: readonly NodeId[];
  readonly by: 'split' | 'behind' | 'late' | 'kept';
}

/** A summary of the elections since `TrialCluster.watchElections` was called. */
export interface ElectionHistory {
  /** The time until the first node started an election. Null if none did. */
  readonly waitedMs: number | null;
  readonly lost: readonly ElectionWithoutWinner[];
  /** Every election that was won, oldest first. */
  readonly won: readonly { readonly node: NodeId; readonly term: Term }[];
  /** The slowest disk write of a term and vote. Null if none took any time. */
  readonly slowestWrite: { readonly node: NodeId; readonly ms: number } | null;
}

/** Thrown when one run of an experiment (a trial) exceeds its limit of events, or another limit of the simulation. */
export class TrialTooLong extends Error {
  override readonly name = 'TrialTooLong';
}

const MAX_TRIAL_EVENTS = 200_000;
/** A trial gives up waiting after this many maximum election timeouts, and counts as one that never ends. */
const MAX_WAIT_TIMEOUTS = 100;
const TRIAL_STREAM = 0x61736b;

/** The simulated cluster for one run (trial) of an experiment. For speed, it checks no invariants. */
export class TrialCluster {
  readonly settings: ExperimentSettings;
  readonly timing: ClusterTiming;
  readonly simulation: Simulation;
  readonly ids: readonly NodeId[];
  /** The random generator for the measure's own choices, such as when the leader crashes. */
  readonly prng: Prng;
  readonly #run: SameThreadRun;

  constructor(settings: ExperimentSettings, seed: number) {
    this.settings = settings;
    this.timing = resolveClusterTiming(settings);
    this.prng = createPrng(seed, TRIAL_STREAM);
    this.#run = startSameThreadRun(trialSetup(settings, this.timing, seed));
    this.simulation = this.#run.simulation;
    this.ids = this.simulation.setup.cluster.voters;
  }

  get now(): VirtualMs {
    return this.simulation.now;
  }

  /** The default limit for `waitUntil`, in virtual ms. */
  get maxWaitMs(): number {
    return MAX_WAIT_TIMEOUTS * this.timing.timeout[1];
  }

  randomMs([low, high]: MillisecondRange): number {
    return nextDurationMs(this.prng, low, high);
  }

  apply(command: RunCommand): void {
    applyCommandNow(this.simulation, this.#run.host, command);
  }

  runFor(ms: number): void {
    this.waitUntil(() => false, ms);
  }

  /**
   * Runs events until `condition` holds. Returns false if that doesn't happen within `ms`.
   * @throws TrialTooLong if the trial exceeds its limit of events
   */
  waitUntil(condition: () => boolean, ms = this.maxWaitMs): boolean {
    const end = Math.round((this.now + ms) * 1000) / 1000;
    try {
      while (!condition()) {
        if (this.simulation.eventCount >= MAX_TRIAL_EVENTS) throw new TrialTooLong();
        if (!runOneEvent(this.simulation, this.#run.host, end)) return false;
      }
    } catch (error) {
      throw error instanceof LimitReached ? new TrialTooLong() : error;
    }
    return true;
  }

  /**
   * Makes S1 the leader at time 0. The election runs with an instant network and instant disks, because an experiment may use
   * settings under which no election is ever won. `prepare` runs before their real speeds are restored.
   */
  startWithLeader(prepare?: () => void): void {
    const { network, disk } = this.simulation.setup;
    const hasDisk = disk.fsyncMs[1] > 0;
    this.apply({ type: 'network', link: null, settings: { latencyMs: [0, 0], loss: 0 } });
    if (hasDisk) this.apply({ type: 'disk', settings: { fsyncMs: [0, 0] } });
    this.apply({ type: 'campaign', node: 'S1' });
    this.runFor(0);
    prepare?.();
    this.apply({ type: 'network', link: null, settings: { latencyMs: network.latencyMs, loss: network.loss } });
    if (hasDisk) this.apply({ type: 'disk', settings: disk });
    this.applySlowness();
  }

  /** The nodes that are slow. S1, the initial leader, is chosen first or last, depending on `slowFirst`. */
  get slowIds(): readonly NodeId[] {
    const { slowFirst, slowNodes } = this.settings;
    return (slowFirst === 'leader' ? this.ids : this.ids.toReversed()).slice(0, slowNodes);
  }

  applySlowness(): void {
    const { slowIds } = this;
    for (const node of this.ids) {
      const settings = {
        ...(this.settings.waitsForDisk && { waitsForDisk: true }),
        ...(slowIds.includes(node) && slownessOf(this.settings)),
      };
      if (Object.keys(settings).length > 0) this.apply({ type: 'slow', node, settings });
    }
  }

  /**
   * Returns the node that can accept writes, or null. It must be a leader that is up and not transferring its leadership, and a
   * majority must not have moved past its term. The short stalls of a slow node don't disqualify it.
   */
  leader(): ReadonlyNodeView | null {
    const { observed } = this.simulation;
    for (const observedNode of observed) {
      const { node } = observedNode;
      if (node?.role !== 'leader' || node.transfer !== null || (observedNode.status !== 'up' && !observedNode.slow?.stall)) continue;
      let behind = 0;
      for (const other of observed) if (other.node !== null && other.node.currentTerm <= node.currentTerm) behind += 1;
      if (2 * behind > observed.length) return observedNode;
    }
    return null;
  }

  /** The highest term of any node. */
  get term(): Term {
    return Math.max(...this.simulation.observed.map(({ node, disk }) => (node ?? disk).currentTerm));
  }

  /** Starts recording elections. Returns a function that summarises those seen so far. */
  watchElections(): () => ElectionHistory {
    const since = this.now;
    const terms = new Map<Term, { candidates: NodeId[]; behind: Set<NodeId> }>();
    const termsWithIgnoredVotes = new Set<Term>();
    const won: ElectionHistory['won'][number][] = [];
    const writes = new Map<number, VirtualMs>();
    let waitedMs: number | null = null;
    let slowestWrite: ElectionHistory['slowestWrite'] = null;
    this.simulation.onEvent(({ id, kind, cause, node, notes, persist, time }: TraceEvent) => {
      if (node === null) return;
      if (persist[0]?.hardState) writes.set(id, time);
      if (kind === 'disk' && cause !== null) {
        const ms = time - (writes.get(cause) ?? time);
        writes.delete(cause);
        if (ms > (slowestWrite?.ms ?? 0)) slowestWrite = { node, ms };
      }
      for (const note of notes) {
        if (note.what === 'electionStarted') {
          waitedMs ??= time - since;
          const election = terms.get(note.values.term) ?? { candidates: [], behind: new Set() };
          election.candidates.push(node);
          terms.set(note.values.term, election);
        } else if (note.what === 'becameLeader') won.push({ node, term: note.values.term });
        else if (note.what === 'voteRefused' && note.rule === 'logIsUpToDate')
          terms.get(note.values.messageTerm)?.behind.add(note.values.candidate);
        // With PreVote an ignored request can't be the reason: a majority had already given up the old leader.
        else if (note.what === 'voteIgnored' && note.rule === 'keepsKnownLeader' && !this.settings.preVote)
          termsWithIgnoredVotes.add(note.values.messageTerm);
      }
    });
    return () => {
      const last = won.at(-1)?.term ?? Infinity;
      const lost = [...terms]
        .filter(([term]) => term < last && !won.some((each) => each.term === term))
        .map(([term, { candidates, behind }]): ElectionWithoutWinner => {
          const by = candidates.every((id) => behind.has(id))
            ? 'behind'
            : termsWithIgnoredVotes.has(term)
              ? 'kept'
              : candidates.length > 1
                ? 'split'
                : 'late';
          return { term, candidates: candidates.toSorted(), by };
        });
      return { waitedMs, lost: lost.sort((a, b) => a.term - b.term), won: won.slice(), slowestWrite };
    };
  }

  /**
   * Starts recording the intervals without a leader. Returns a function that lists them; an interval that is still open ends at
   * the time of that call.
   */
  watchLeaderlessSpans(): () => MillisecondRange[] {
    const gaps: MillisecondRange[] = [];
    let since: VirtualMs | null = this.leader() === null ? this.now : null;
    this.simulation.onEvent(({ time }) => {
      const hasLeader = this.leader() !== null;
      if (hasLeader && since !== null && time > since) gaps.push([since, time]);
      since = hasLeader ? null : (since ?? time);
    });
    return () => (since === null ? gaps.slice() : [...gaps, [since, this.now]]);
  }
}

function trialSetup(settings: ExperimentSettings, { roundTrip, write, timeout, heartbeatMs }: ClusterTiming, seed: number): RunSetup {
  const { nodes, preVote, checkQuorum, lossPercent } = settings;
  // The default, which is the highest allowed value, means no limit.
  const limit = (name: 'entriesPerAppend' | 'appendsInFlight'): number | null =>
    settings[name] === settingDefinitions[name][1] ? null : settings[name];
  return {
    seed,
    cluster: emptyClusterSetup(nodes, {
      electionTimeoutMs: timeout,
      heartbeatMs,
      preVote,
      checkQuorum,
      hashicorpTimers: settings.timers === 'hashicorp',
      maxEntriesPerAppend: limit('entriesPerAppend'),
      maxInflightAppends: limit('appendsInFlight'),
    }),
    // Messages arrive in order, as over TCP.
    network: { ...defaultNetworkSettings, latencyMs: [roundTrip[0] / 2, roundTrip[1] / 2], loss: lossPercent / 100, reorder: false },
    disk: { fsyncMs: write },
  };
}

function slownessOf({ slowBy, slowMs }: ExperimentSettings): NodeSlownessSettings {
  if (slowBy === 'busy') return { busy: 0.9 };
  const long: MillisecondRange = [slowMs / 2, slowMs];
  return slowBy === 'disk' ? { fsyncMs: long } : { pauses: { everyMs: [1, slowMs], forMs: long } };
}
