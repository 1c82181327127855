/**
 * Checks that a follower catches up from a snapshot while a client keeps writing, and that the log which the leader retains for
 * it is bounded (paper §7).
 */
import { describe, expect, it } from 'vitest';
import { CheckedRun } from '../fuzzer/checkedRun.ts';
import type { ObservedNodeMemory } from '../checking/logView.ts';
import type { NoteKind, NoteValuesByKind } from '../raft/notes.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { NodeId, RaftOptions } from '../raft/types.ts';
import { testRunSetup } from '../simulation/driver.testkit.ts';
import { defaultAutoClientSettings } from '../trace/client.ts';
import type { LinkSettings, RunCommand } from '../trace/command.ts';
import type { TraceEvent } from '../trace/event.ts';
import { emptyClusterSetup } from '../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../trace/traceHash.ts';
import { rulesWithBrokenVariant } from './brokenVariants.ts';
import { sampleForTestTier, chooseByTestTier } from './sweep.ts';

/** A transfer takes about 20 round trips, in which more is written than the six entries that may be in flight. */
const NARROW: Partial<RaftOptions> = {
  preVote: true,
  snapshotThreshold: 4,
  snapshotChunkBytes: 8,
  maxEntriesPerAppend: 3,
  maxInflightAppends: 2,
};
const UNLIMITED = { maxEntriesPerAppend: null, maxInflightAppends: null };
const WITHOUT_RETENTION = rulesWithBrokenVariant('keepsLog', 'keeps the log only while the snapshot is being sent');

interface Start {
  readonly options?: Partial<RaftOptions>;
  readonly role?: 'voter' | 'learner' | 'outsider';
  readonly clients?: number;
  readonly seed?: number;
  readonly rules?: Rules;
}

/** S1 leads S2 and S3, and clients write without a break. S4 missed the first second and has just started. */
class BusyCluster {
  readonly events: TraceEvent[] = [];
  /** The most entries that S1's log has held. */
  longestLog = 0;
  readonly #run: CheckedRun;

  constructor({ options, role = 'voter', clients = 1, seed = 1, rules = paperRules }: Start = {}) {
    const fresh = emptyClusterSetup(4, { ...NARROW, ...options });
    const voters = role === 'voter' ? fresh.voters : ['S1', 'S2', 'S3'];
    this.#run = new CheckedRun(testRunSetup({ seed, cluster: { ...fresh, voters, learners: role === 'learner' ? ['S4'] : [] } }), rules);
    this.#run.simulation.onEvent((event) => {
      this.events.push(event);
      this.longestLog = Math.max(this.longestLog, this.#run.simulation.observed[0]?.node?.log.entries.length ?? 0);
    });
    this.do({ type: 'crash', node: 'S4' }).do({ type: 'campaign', node: 'S1' });
    for (let i = 0; i < clients; i += 1) {
      this.do({
        type: 'startClient',
        client: `c${i}`,
        settings: { ...defaultAutoClientSettings, does: 'set', key: 'x', thinkMs: [5, 10] },
      });
    }
    this.pass(1000).do({ type: 'restart', node: 'S4' });
  }

  do(command: RunCommand): this {
    expect(this.#run.apply(command)).toBe(true);
    return this;
  }

  /** Fails if an invariant breaks meanwhile. */
  pass(ms: number): this {
    this.#run.runUntil(this.#run.simulation.now + ms);
    expect(this.#run.finding).toBeNull();
    return this;
  }

  /** Runs until some node has made a note of this kind. */
  until(what: NoteKind): this {
    for (let ms = 0; this.notes(what).length === 0; ms += 10) {
      expect(ms, `no ${what}`).toBeLessThan(10_000);
      this.pass(10);
    }
    return this;
  }

  linkToS4(settings: LinkSettings): this {
    this.do({ type: 'network', link: { from: 'S1', to: 'S4' }, settings });
    return this.do({ type: 'network', link: { from: 'S4', to: 'S1' }, settings });
  }

  node(id: NodeId): ObservedNodeMemory {
    return this.#run.simulation.observed.find((each) => each.id === id)?.node ?? expect.fail(`${id} is down`);
  }

  notes<K extends NoteKind>(what: K, of?: NodeId): NoteValuesByKind[K][] {
    const notes = this.events.flatMap((event) => (of === undefined || event.node === of ? event.notes : []));
    return notes.filter((note) => note.what === what).map(({ values }) => values as NoteValuesByKind[K]);
  }

  get installs(): number {
    return this.notes('snapshotInstalled', 'S4').length;
  }

  /** How many applied entries S4 is behind S2. */
  get lag(): number {
    return this.node('S2').lastApplied - this.node('S4').lastApplied;
  }
}

describe('while writes outrun the replication window', () => {
  it.each(sampleForTestTier(['voter', 'learner'] as const, 1))(
    'a %s catches up with one snapshot, and then the log is short again',
    (role) => {
      const cluster = new BusyCluster({ role }).pass(3000);
      expect(cluster.installs).toBe(1);
      expect(cluster.lag).toBeLessThanOrEqual(2);
      expect(cluster.notes('logKept')[0]).toMatchObject({ peer: 'S4' });
      expect(cluster.node('S1').log.entries.length).toBeLessThan(8);
      expect(new BusyCluster({ role, rules: WITHOUT_RETENTION }).pass(3000).installs).toBeGreaterThan(3);
    },
  );

  it.each(sampleForTestTier(['single', 'joint'] as const, 1))('a new voter is admitted by a %s change', (membership) => {
    const join = (rules: Rules): BusyCluster =>
      new BusyCluster({ role: 'outsider', options: { membership }, clients: 2, rules })
        .do({ type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3', 'S4'], learners: [] })
        .pass(3000);
    const cluster = join(paperRules);
    expect(cluster.installs).toBe(1);
    expect(cluster.node('S4').config).toEqual({ voters: ['S1', 'S2', 'S3', 'S4'], votersOutgoing: [], learners: [] });
    expect(join(WITHOUT_RETENTION).node('S1').config.voters).not.toContain('S4');
  });

  it('the backlog of a long transfer is kept, however small the threshold', () => {
    const cluster = new BusyCluster({ options: { snapshotThreshold: 1, snapshotChunkBytes: 1 } }).pass(8000);
    expect(cluster.longestLog).toBeGreaterThan(64);
    expect([cluster.installs, cluster.notes('logReleased')]).toEqual([1, []]);
    expect(cluster.lag).toBeLessThanOrEqual(2);
  });

  it.each([
    ['the transfer', 'chunkTaken', 1],
    ['the backlog', 'logKept', 2],
  ] as const)('a leader that takes over during %s sends one snapshot of its own', (_during, moment, installs) => {
    const cluster = new BusyCluster({ clients: 2 }).until(moment).do({ type: 'transfer', from: 'S1', to: 'S3' }).pass(3000);
    expect([cluster.node('S4').leaderId, cluster.installs]).toEqual(['S3', installs]);
    expect(cluster.lag).toBeLessThanOrEqual(4);
  });

  it.each(
    sampleForTestTier(
      [
        ['narrow', 0.1, {}],
        ['narrow', 0.3, {}],
        ['unlimited', 0.1, UNLIMITED],
      ] as const,
      1,
    ),
  )('a lossy link costs at most one snapshot more: %s window, loss %f', (_window, loss, options) => {
    for (const seed of chooseByTestTier([1], [1, 2, 3])) {
      const cluster = new BusyCluster({ options, seed }).linkToS4({ loss, duplicate: 0.1 }).pass(6000);
      expect([1, 2], `seed ${seed}`).toContain(cluster.installs);
      expect(cluster.lag, `seed ${seed}`).toBeLessThan(10);
    }
  });

  it('a follower whose disk writes take longer than an election timeout catches up', () => {
    const cluster = new BusyCluster({ options: { snapshotChunkBytes: null, maxEntriesPerAppend: 10 } });
    const { installs } = cluster.do({ type: 'slow', node: 'S4', settings: { fsyncMs: [200, 200] } }).pass(2000);
    expect(cluster.pass(2000).installs).toBe(installs);
    expect(cluster.lag).toBeLessThan(10);
  });
});

describe('the retained log is bounded', () => {
  it('for a follower that is slower than the writes', () => {
    const slowly = (rules: Rules): BusyCluster =>
      new BusyCluster({ options: { snapshotChunkBytes: 64, maxEntriesPerAppend: 1, maxInflightAppends: 1 }, rules })
        .linkToS4({ latencyMs: [70, 70] })
        .pass(12_000);
    const cluster = slowly(paperRules);
    const released = cluster.notes('logReleased');
    expect(released.length).toBeGreaterThan(1);
    for (const note of released) expect(note).toMatchObject({ peer: 'S4', backlog: 65, backlogLimit: 64 });
    // The limit, less than a threshold before it, and the one entry that isn't applied yet.
    expect(cluster.longestLog).toBeLessThanOrEqual(64 + 4 + 1);
    expect(slowly(rulesWithBrokenVariant('keepsLog', 'keeps the log for a follower that is too slow')).longestLog).toBeGreaterThan(128);
  });

  it('for a follower that stops answering, which catches up when it is back', () => {
    const cluster = new BusyCluster().until('logKept').do({ type: 'crash', node: 'S4' }).pass(700);
    expect(cluster.notes('logReleased')).toMatchObject([{ peer: 'S4', timeoutMs: 600 }]);
    expect(cluster.node('S1').log.entries.length).toBeLessThanOrEqual(4);
    expect(cluster.do({ type: 'restart', node: 'S4' }).pass(2000).installs).toBe(2);
    expect(cluster.lag).toBeLessThanOrEqual(2);
  });

  it('for a follower that answers, but restarts before any transfer ends', () => {
    const cluster = new BusyCluster();
    for (let i = 0; i < 40; i += 1) cluster.pass(200).do({ type: 'crash', node: 'S4' }).do({ type: 'restart', node: 'S4' });
    expect(cluster.installs).toBe(0);
    expect(cluster.notes('logReleased').length).toBeGreaterThan(1);
    expect(cluster.longestLog).toBeLessThanOrEqual(64 + 4 + 1);
  });

  it('by an explicit compact command', () => {
    const cluster = new BusyCluster().until('logKept').do({ type: 'compact', node: 'S1', upTo: null });
    expect(cluster.node('S1').log.snapshotIndex).toBe(cluster.node('S1').lastApplied);
    expect(cluster.pass(2000).installs).toBe(2);
    expect(cluster.lag).toBeLessThanOrEqual(2);
  });
});

it('a run that needs only one snapshot per outage has the same trace hash as in core 5', () => {
  const cluster = new BusyCluster({ options: { snapshotChunkBytes: 64 }, seed: 2 }).pass(1000);
  cluster.do({ type: 'crash', node: 'S4' }).pass(400).do({ type: 'restart', node: 'S4' }).pass(1000);
  const hash = createTraceHash();
  for (const event of cluster.events) hashEvent(hash, event);
  expect([cluster.installs, traceDigest(hash)]).toEqual([2, 'fe6cdc3bb5a29b63']);
});
