/** Tests which configuration is in force on a node, and the role that it gives the node (paper §6, thesis §4). */
import { describe, expect, it } from 'vitest';
import { configAt, isJoint, isSameConfig, needsElectionTimer } from './configAt.ts';
import { paperRules } from './rules.ts';
import {
  appendEntries,
  deliver,
  entriesWithTerms,
  feedInput,
  createTestNode,
  noteValuesOf,
  testSnapshot,
  noteKindsOf,
} from './node.testkit.ts';
import type { AppendEntries } from './messages.ts';
import type { Configuration, Entry, LogIndex, NodeId, Term } from './types.ts';

const only = (voters: NodeId[], learners: NodeId[] = []): Configuration => ({ voters, votersOutgoing: [], learners });
const entry = (index: LogIndex, term: Term, config: Configuration): Entry => ({ index, term, command: { config } });
const boot = only(['S1', 'S2', 'S3']);
const [wide, narrow] = [only(['S1', 'S2', 'S3', 'S4']), only(['S2', 'S3'])];

/** S2, leader of `term`, sends `entries` after the one at `prevLogIndex`. */
function append(term: Term, prevLogIndex: LogIndex, prevLogTerm: Term, entries: Entry[], leaderCommit = 0): AppendEntries {
  return { ...appendEntries({ term, prevLogIndex, prevLogTerm, leaderCommit }), entries };
}

describe('the active configuration', () => {
  it('P6: is the latest one in the log up to an index, else the snapshot’s, else the initial one', () => {
    const entries = [...entriesWithTerms([1]), entry(2, 1, wide), ...entriesWithTerms([1], 3), entry(4, 1, narrow)];
    const log = { entries, snapshotIndex: 0, snapshotTerm: 0 };
    const inForce = [0, 1, 2, 3, 4].map((upTo) => configAt(log, null, boot, upTo));
    expect(inForce).toEqual([
      { config: boot, index: 0 },
      { config: boot, index: 0 },
      { config: wide, index: 2 },
      { config: wide, index: 2 },
      { config: narrow, index: 4 },
    ]);
    const snapshot = testSnapshot(3, 1, { config: wide, configIndex: 2 });
    const rest = { entries: entries.slice(3), snapshotIndex: 3, snapshotTerm: 1 };
    expect([3, 4].map((upTo) => configAt(rest, snapshot, boot, upTo).index)).toEqual([2, 4]);
  });

  it('P6: is joint when it has outgoing voters', () => {
    expect([isJoint(boot), isJoint({ ...boot, votersOutgoing: ['S9'] })]).toEqual([false, true]);
  });

  it('P6: equals another only if voters, outgoing voters and learners all match', () => {
    const [a, b] = [
      ['S1', 'S2'],
      ['S1', 'S3'],
    ];
    const whole: Configuration = { voters: a, votersOutgoing: a, learners: a };
    expect(isSameConfig(whole, structuredClone(whole))).toBe(true);
    for (const list of ['voters', 'votersOutgoing', 'learners'] as const) {
      for (const other of [b, ['S1'], ['S1', 'S2', 'S3'], []]) expect(isSameConfig(whole, { ...whole, [list]: other })).toBe(false);
    }
  });

  it('P6: is the last one that a follower has appended, even if uncommitted', () => {
    const node = createTestNode();
    const outcome = deliver(node, append(1, 0, 0, [entry(1, 1, wide), entry(2, 1, narrow), ...entriesWithTerms([1], 3)]));
    expect([node.config, node.configIndex, node.commitIndex]).toEqual([narrow, 2, 0]);
    expect(noteValuesOf(outcome, 'configInForce')).toEqual({ index: 2, config: narrow, before: boot });
    expect(noteKindsOf(outcome).filter((what) => what === 'configInForce')).toHaveLength(1);
  });

  it('P6: is not adopted again when its entry is resent', () => {
    const node = createTestNode();
    const entries = [entry(1, 1, wide), ...entriesWithTerms([1], 2)];
    deliver(node, append(1, 0, 0, entries));
    expect(noteKindsOf(deliver(node, append(1, 0, 0, [...entries, ...entriesWithTerms([1], 3)])))).not.toContain('configInForce');
    expect(node.configIndex).toBe(1);
    // Not even when nothing in the message is new.
    expect(noteKindsOf(deliver(node, append(1, 0, 0, entries)))).not.toContain('configInForce');
  });

  it('P6: reverts to the previous one when its entry is truncated', () => {
    const node = createTestNode();
    deliver(node, append(1, 0, 0, [...entriesWithTerms([1]), entry(2, 1, wide), entry(3, 1, narrow)]));
    const outcome = deliver(node, append(2, 2, 1, entriesWithTerms([2], 3)));
    expect([node.config, node.configIndex]).toEqual([wide, 2]);
    expect(noteValuesOf(outcome, 'configReverted')).toEqual({ index: 2, config: wide, before: narrow });
    expect(noteKindsOf(deliver(node, append(3, 2, 1, entriesWithTerms([3], 3))))).not.toContain('configReverted');
    deliver(node, append(4, 1, 1, entriesWithTerms([4], 2)));
    expect([node.config, node.configIndex]).toEqual([boot, 0]);
  });
});

describe('a node’s role in the configuration', () => {
  it('T4.2.1: promotion to voter and demotion to learner take effect on append', () => {
    const node = createTestNode({ id: 'S4', learners: ['S4'] });
    expect([node.role, node.electionDeadline]).toEqual(['learner', null]);
    deliver(node, append(1, 0, 0, [entry(1, 1, wide)]), 100);
    expect([node.role, node.electionDeadline]).toEqual(['follower', 100 + node.electionTimeoutMs]);
    deliver(node, append(1, 1, 1, [entry(2, 1, only(['S1', 'S2', 'S3'], ['S4']))]), 200);
    expect(node.role).toBe('learner');
  });

  it('P6: a promoted learner is a learner again when its promotion is truncated', () => {
    const node = createTestNode({ id: 'S4', learners: ['S4'] });
    deliver(node, append(1, 0, 0, [entry(1, 1, wide)]), 100);
    expect(node.role).toBe('follower');
    deliver(node, append(2, 0, 0, entriesWithTerms([2])), 200);
    expect([node.role, node.electionDeadline]).toEqual(['learner', null]);
  });

  it('T4.2.2: a removed voter keeps its election timer until the removal is committed', () => {
    const node = createTestNode();
    deliver(node, append(1, 0, 0, [entry(1, 1, narrow)]), 100);
    expect([node.role, node.electionDeadline]).toEqual(['follower', 100 + node.electionTimeoutMs]);
    expect(needsElectionTimer(node, paperRules)).toBe(true);
    const before = node.electionDeadline;
    deliver(node, { ...append(1, 1, 1, [], 1) }, 150);
    expect([node.commitIndex, node.electionDeadline, before === null]).toEqual([1, null, false]);
    expect(needsElectionTimer(node, paperRules)).toBe(false);
    expect(noteKindsOf(feedInput(node, { kind: 'timer' }, 5000))).toEqual([]);
    expect(noteKindsOf(feedInput(node, { kind: 'campaign' }, 5000))).toEqual(['campaignIgnored']);
  });

  it('T4.2.2: a node that was never a voter has no election timer', () => {
    const node = createTestNode({ id: 'S9' });
    expect(node.electionDeadline).toBeNull();
    deliver(node, { ...append(1, 0, 0, [entry(1, 1, wide)]), to: 'S9' }, 100);
    expect(node.electionDeadline).toBeNull();
  });

  it('P6: an outgoing voter is still a voter, even if it is also listed as a learner', () => {
    const node = createTestNode({ id: 'S4', votersOutgoing: ['S4'], learners: ['S4'] });
    expect([node.role, node.electionDeadline === null]).toEqual(['follower', false]);
  });

  it('P5.2: a configuration that keeps the node’s role does not restart its election timer', () => {
    const node = createTestNode();
    deliver(node, append(1, 0, 0, []), 100);
    const { electionDeadline, electionTimeoutMs } = node;
    // The AppendEntries restarts the timer once. Adopting the configuration must not restart it again.
    deliver(node, append(1, 0, 0, [entry(1, 1, wide)]), 100);
    const once = createTestNode();
    deliver(once, append(1, 0, 0, []), 100);
    deliver(once, append(1, 0, 0, []), 100);
    expect([node.electionDeadline, electionDeadline]).toEqual([once.electionDeadline, 100 + electionTimeoutMs]);
  });
});
