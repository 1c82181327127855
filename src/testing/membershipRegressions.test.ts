/**
 * Regression tests for membership changes: violations of the Configurations invariant (number 13) that fuzzing found, and changes
 * that interfered with a leadership transfer.
 */
import { describe, expect, it, test } from 'vitest';
import { createNode } from '../raft/node.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import {
  appendReply,
  deliver,
  electLeader,
  entriesWithTerms,
  installSnapshot,
  createTestNode,
  testSnapshot,
} from '../raft/node.testkit.ts';
import type { RaftNode } from '../raft/state.ts';
import type { Configuration, Entry } from '../raft/types.ts';
import { SimulationDriver, testRunSetup } from '../simulation/driver.testkit.ts';
import { emptyClusterSetup } from '../trace/run.ts';
import { rulesWithBrokenVariant } from './brokenVariants.ts';

const three = ['S1', 'S2', 'S3'];
const joint: Configuration = { voters: three, votersOutgoing: ['S1', 'S2'], learners: [] };

/** S1 of three with these entries on its disk. */
function nodeWith(entries: readonly Entry[], commitIndex: number): RaftNode {
  const template = createTestNode({ term: entries.at(-1)?.term ?? 0 });
  const { id, options, bootConfig: config, currentTerm, votedFor, prng } = template;
  const log = { entries: entries.slice(), snapshotIndex: 0, snapshotTerm: 0 };
  const disk = { currentTerm, votedFor, log, snapshot: null };
  return createNode({ id, options, config, disk, commitIndex, restarted: false, prng, now: 0 }, paperRules);
}

test('fuzz seed 8586: a new leader leaves a joint configuration only when it has committed an entry of its own term (T4.1)', () => {
  const node = nodeWith([...entriesWithTerms([1]), { index: 2, term: 1, command: { config: joint } }], 2);
  electLeader(node);
  expect([node.role, node.config, node.log.entries.length]).toEqual(['leader', joint, 3]);
  deliver(node, appendReply({ from: 'S2', term: 2, matchIndex: 3, prevLogIndex: 2 }));
  expect(node.commitIndex).toBe(3);
  expect([node.config.votersOutgoing, node.configIndex]).toEqual([[], 4]);
});

test('a snapshot’s configuration replaces a different one with the same index (P7)', () => {
  const lost: Configuration = { voters: ['S1', 'S9'], votersOutgoing: [], learners: [] };
  const node = nodeWith([...entriesWithTerms([1]), { index: 2, term: 1, command: { config: lost } }], 0);
  expect(node.config).toEqual(lost);
  const snapshot = testSnapshot(3, 2, { config: joint, configIndex: 2 });
  deliver(node, installSnapshot(snapshot, { term: 2 }));
  expect([node.config, node.configIndex]).toEqual([joint, 2]);
});

const four = ['S1', 'S2', 'S3', 'S4'];

describe.each([
  ['a voter leaves, through a joint configuration', 'joint', four, three, 0],
  ['a voter comes, which catches up first', 'single', three, four, 30],
] as const)('a leadership transfer requested while %s', (_what, membership, voters, after, delay) => {
  /** Requests a transfer to S2 within 20 ms after `delay`, on a fault-free cluster, and returns the transfer's status. */
  function handedOver(seed: number, rules: Rules): string {
    const cluster = { ...emptyClusterSetup(4, { membership }), voters };
    const driver = new SimulationDriver(testRunSetup({ seed, cluster }), [], rules);
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runFor(500);
    driver.apply({ type: 'change', via: 'S1', voters: after, learners: [] });
    driver.runFor(delay + (seed % 20));
    driver.apply({ type: 'transfer', from: 'S1', to: 'S2' });
    driver.runFor(1000);
    return String(driver.simulation.requests.at(-1)?.status);
  }

  const seeds = Array.from({ length: 36 }, (_, i) => i + 1);
  it('T3.10: succeeds regardless of timing', () => {
    expect(seeds.map((seed) => handedOver(seed, paperRules))).toEqual(seeds.map(() => 'ok'));
  });

  it('T3.10: often fails if the membership change continues during it', () => {
    const rules = rulesWithBrokenVariant('changeRests', 'appends a configuration while handing over');
    expect(seeds.filter((seed) => handedOver(seed, rules) !== 'ok').length).toBeGreaterThan(4);
  });
});
