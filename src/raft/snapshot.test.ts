import { describe, expect, it } from 'vitest';
import { createPrng } from '../base/prng.ts';
import type { NodeStepEffects } from './contract.ts';
import type { InstallSnapshotReply } from './messages.ts';
import { createNode, type NodeStartParams } from './node.ts';
import { paperRules } from './rules.ts';
import { decodeSnapshotState } from './snapshotState.ts';
import type { RaftNode } from './state.ts';
import {
  appendEntries,
  appendReply,
  snapshotChunks,
  deliver,
  electLeader,
  entriesWithTerms,
  feedInput,
  installSnapshot,
  createTestNode,
  noteValuesOf,
  persistAll,
  requestVote,
  setXCommand,
  testSnapshot,
  snapshotReply,
  logTermsOf,
  testOptions,
  noteKindsOf,
} from './node.testkit.ts';
import type { Configuration, DictCommand, Entry, LogIndex, RaftOptions, Snapshot } from './types.ts';

// Taking snapshots, and starting from one. P7, T5

function loneLeader(options: Partial<RaftOptions> = {}): RaftNode {
  const node = createTestNode({ voters: ['S1'], options });
  electLeader(node);
  return node;
}

function apply(node: RaftNode, command: DictCommand): NodeStepEffects {
  feedInput(node, { kind: 'propose', request: 1, command });
  return persistAll(node)[0] ?? expect.fail();
}

const compact = (node: RaftNode, upTo: LogIndex | null = null): NodeStepEffects => feedInput(node, { kind: 'compact', upTo });

describe('a snapshot', () => {
  it('P7: replaces the compacted entries, and is persisted with its last index and term', () => {
    const node = createTestNode({ log: [1, 1, 2, 2], commitIndex: 3 });
    const outcome = compact(node);
    expect(noteValuesOf(outcome, 'snapshotTaken')).toEqual({ from: 0, to: 3, term: 2, bytes: node.snapshot?.data.length });
    expect(node.log).toEqual({ entries: entriesWithTerms([2], 4), snapshotIndex: 3, snapshotTerm: 2 });
    expect(node.snapshot).toMatchObject({ lastIncludedIndex: 3, lastIncludedTerm: 2 });
    expect(outcome.persist).toEqual([{ id: 1, hardState: null, truncateFrom: null, snapshot: node.snapshot, append: [] }]);
    expect(decodeSnapshotState(node.snapshot ?? expect.fail())).toEqual({
      dict: new Map([['k', '3@2']]),
      sessions: new Map(),
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
      configIndex: 0,
    });
    expect([node.commitIndex, node.lastApplied, node.dict.get('k')]).toEqual([3, 3, '3@2']);
  });

  it('P7: taken below lastApplied contains the state at that index, also after an earlier snapshot', () => {
    const node = loneLeader({ maxSessions: 1 });
    apply(node, { append: ['l', 'a'], client: 'A', seq: 1 });
    apply(node, { append: ['l', 'b'], client: 'B', seq: 1 });
    apply(node, { append: ['l', 'c'], client: 'B', seq: 2 });
    apply(node, { delete: 'l' });
    const states = [2, 3, 4].map((upTo) => {
      compact(node, upTo);
      expect([node.log.snapshotIndex, node.snapshot?.lastIncludedIndex]).toEqual([upTo, upTo]);
      return decodeSnapshotState(node.snapshot ?? expect.fail());
    });
    expect(states.map(({ dict }) => dict.get('l'))).toEqual([['a'], ['a', 'b'], ['a', 'b', 'c']]);
    expect(states.map(({ sessions }) => [...sessions].map(([client, { seq, expired }]) => [client, seq, expired]))).toEqual([
      [['A', 1, false]],
      [
        ['A', 1, true],
        ['B', 1, false],
      ],
      [
        ['A', 1, true],
        ['B', 2, false],
      ],
    ]);
    expect([node.dict.size, node.lastApplied, logTermsOf(node)]).toEqual([0, 5, [1]]);
  });

  it('P7: is refused beyond lastApplied, and at or before the previous snapshot', () => {
    const node = createTestNode({ log: [1, 1, 1, 1], commitIndex: 3 });
    expect(noteValuesOf(compact(node, 4), 'compactRefused')).toEqual({ upTo: 4, lastApplied: 3, snapshotIndex: 0 });
    compact(node, 2);
    for (const upTo of [1, 2]) {
      const outcome = compact(node, upTo);
      expect(noteValuesOf(outcome, 'compactRefused')).toEqual({ upTo, lastApplied: 3, snapshotIndex: 2 });
      expect(outcome.persist).toEqual([]);
    }
    expect(node.log.snapshotIndex).toBe(2);
  });

  it('P7: a node that has applied nothing has nothing to compact', () => {
    const node = createTestNode({ log: [1] });
    expect(noteKindsOf(compact(node))).toEqual(['compactRefused']);
    expect(node.snapshot).toBeNull();
  });

  it('P6, P7: contains the configuration as of its last index, not the latest one', () => {
    const node = createTestNode({ voters: ['S1', 'S2'], log: [1] });
    const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
    node.log.entries.push({ index: 2, term: 1, command: { config } }, ...entriesWithTerms([1], 3));
    electLeader(node);
    deliver(node, appendReply({ term: 2, matchIndex: 4 }));
    expect(node.lastApplied).toBe(4);
    compact(node, 1);
    expect(decodeSnapshotState(node.snapshot ?? expect.fail())).toMatchObject({ config: { learners: [] }, configIndex: 0 });
    compact(node, 3);
    expect(decodeSnapshotState(node.snapshot ?? expect.fail())).toMatchObject({ config, configIndex: 2 });
    compact(node, 4);
    expect(decodeSnapshotState(node.snapshot ?? expect.fail())).toMatchObject({ config, configIndex: 2 });
  });
});

describe('snapshotThreshold', () => {
  it('P7: triggers a snapshot each time that many entries have been applied', () => {
    const node = loneLeader({ snapshotThreshold: 3 });
    const taken = [2, 3, 4, 5, 6, 7].map(() => noteKindsOf(apply(node, setXCommand)).includes('snapshotTaken'));
    expect(taken).toEqual([false, true, false, false, true, false]);
    expect([node.log.snapshotIndex, node.lastApplied]).toEqual([6, 7]);
  });

  it('P7: triggers no snapshot when unset', () => {
    const node = loneLeader();
    for (let i = 0; i < 50; i += 1) apply(node, setXCommand);
    expect(node.snapshot).toBeNull();
  });

  it('P7: a step that applies and compacts an entry writes only the snapshot', () => {
    const node = createTestNode({ voters: ['S1'], options: { snapshotThreshold: 1, noOpOnElection: false } });
    electLeader(node);
    const outcome = apply(node, { set: ['x', '1'] });
    expect(outcome.persist).toMatchObject([{ append: [], snapshot: { lastIncludedIndex: 1 } }]);
    expect([node.log.entries, node.durableIndex]).toEqual([[], 1]);
  });

  it('P7: is deferred during a snapshot transfer, until the follower is silent for an election timeout', () => {
    const node = createTestNode({ voters: ['S1', 'S2', 'S3'], log: [1, 1, 1], commitIndex: 3, options: { snapshotThreshold: 3 } });
    electLeader(node, 1000);
    expect(node.log.snapshotIndex).toBe(3);
    // S2 lacks what is compacted.
    deliver(node, appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 3, conflictIndex: 1 }), 1000);
    expect(node.progress['S2']?.state).toBe('snapshot');
    const commit = (index: number, now: number): string[] => {
      feedInput(node, { kind: 'propose', request: index, command: setXCommand }, now);
      persistAll(node, now);
      return noteKindsOf(deliver(node, appendReply({ from: 'S3', term: 2, matchIndex: index, prevLogIndex: index - 1 }), now));
    };
    for (const index of [5, 6]) expect(commit(index, 1140)).not.toContain('snapshotTaken');
    expect([node.lastApplied, node.log.snapshotIndex]).toEqual([6, 3]);
    // S2 has not answered for an election timeout: it is not waited for any longer.
    expect(commit(7, 1149)).not.toContain('snapshotTaken');
    expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 1150))).toEqual(['snapshotTaken']);
    expect(node.log.snapshotIndex).toBe(7);
  });
});

describe('a process that starts from a snapshot', () => {
  const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };

  function start(snapshot: Snapshot | null, entries: Entry[], commitIndex = 0, is: Partial<NodeStartParams> = {}): RaftNode {
    const [snapshotIndex, snapshotTerm] = [snapshot?.lastIncludedIndex ?? 0, snapshot?.lastIncludedTerm ?? 0];
    const log = { entries, snapshotIndex, snapshotTerm };
    return createNode(
      {
        id: 'S1',
        options: testOptions,
        config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
        disk: { currentTerm: 3, votedFor: null, log, snapshot },
        commitIndex,
        restarted: false,
        prng: createPrng(1),
        now: 0,
        ...is,
      },
      paperRules,
    );
  }

  it('P7: restores the snapshot’s state and applies later committed entries', () => {
    const sessions = new Map([['A', { seq: 4, result: null, usedAt: 5, expired: false }]]);
    const node = start(testSnapshot(5, 2, { config, configIndex: 3, sessions }), entriesWithTerms([2, 3], 6), 6);
    expect(node).toMatchObject({ commitIndex: 6, lastApplied: 6, durableIndex: 7, config, configIndex: 3 });
    expect([node.dict.get('k'), node.sessions]).toEqual(['6@2', sessions]);
  });

  it('P7: knows that everything in the snapshot is committed', () => {
    const node = start(testSnapshot(5, 2), entriesWithTerms([2, 3], 6));
    expect([node.commitIndex, node.lastApplied, node.dict.get('k'), node.config.voters.length]).toEqual([5, 5, 'snapshot 5', 3]);
  });

  it('P6: uses the last configuration in its log, even if uncommitted', () => {
    const entries: Entry[] = [{ index: 6, term: 2, command: { config: { ...config, learners: ['S7'] } } }, ...entriesWithTerms([3], 7)];
    const node = start(testSnapshot(5, 2, { config, configIndex: 3 }), entries);
    expect([node.config.learners, node.configIndex]).toEqual([['S7'], 6]);
  });

  it('T6.4.1: with CheckQuorum, ignores RequestVote for the minimum election timeout after a restart', () => {
    const options = { ...testOptions, checkQuorum: true };
    const ignores = (is: Partial<NodeStartParams>, now: number): boolean =>
      noteKindsOf(deliver(start(null, [], 0, { now: 1000, ...is }), requestVote({ term: 9 }), now)).includes('voteIgnored');
    expect(ignores({ restarted: true, options }, 1149)).toBe(true);
    expect(ignores({ restarted: true, options }, 1150)).toBe(false);
    expect(ignores({ restarted: false, options }, 1149)).toBe(false);
    expect(start(null, [], 0, { restarted: true }).leaderHeardAt).toBeNull();
  });

  it('P5.2: starts with empty state if there is no snapshot', () => {
    const node = start(null, []);
    expect([node.lastApplied, node.dict.size, node.sessions.size, node.configIndex]).toEqual([0, 0, 0, 0]);
  });
});

// The follower's side of snapshots. P7, Figure 13

function replyOf(outcome: NodeStepEffects): InstallSnapshotReply {
  const [reply] = outcome.sendAfterPersist;
  if (reply?.type !== 'InstallSnapshotReply') throw new Error('no answer to the chunk');
  expect([outcome.sendNow, outcome.sendAfterPersist.length]).toEqual([[], 1]);
  return reply;
}

describe('installing a snapshot', () => {
  it('P7: replaces the follower’s dict, sessions, configuration and commitIndex', () => {
    const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
    const sessions = new Map([['A', { seq: 4, result: 1, usedAt: 5, expired: false }]]);
    const snapshot = testSnapshot(5, 1, { config, configIndex: 3, sessions });
    const node = createTestNode({ log: [1] });
    node.dict.set('old', 'x');
    const outcome = deliver(node, installSnapshot(snapshot, { round: 4 }), 100);
    expect(node).toMatchObject({ commitIndex: 5, lastApplied: 5, config, configIndex: 3, snapshot, sessions, incoming: null });
    expect(node.dict).toEqual(new Map([['k', 'snapshot 5']]));
    expect(node.log).toEqual({ entries: [], snapshotIndex: 5, snapshotTerm: 1 });
    expect(outcome.persist).toEqual([{ id: 1, hardState: null, truncateFrom: null, snapshot, append: [] }]);
    expect(replyOf(outcome)).toEqual(snapshotReply(5, { from: 'S1', to: 'S2', round: 4 }));
    expect(noteValuesOf(outcome, 'snapshotInstalled')).toEqual({
      lastIncludedIndex: 5,
      lastIncludedTerm: 1,
      haveTerm: null,
      kept: 0,
      dropped: 0,
    });
    expect(noteValuesOf(outcome, 'configInForce')).toMatchObject({ index: 3, config });
  });

  it('P7, Fig. 13: keeps the later entries if the log matches at the snapshot’s last index', () => {
    const node = createTestNode({ log: [1, 1, 1, 1, 1] });
    const outcome = deliver(node, installSnapshot(testSnapshot(3, 1)));
    expect(node.log).toEqual({ entries: entriesWithTerms([1, 1], 4), snapshotIndex: 3, snapshotTerm: 1 });
    expect(noteValuesOf(outcome, 'snapshotInstalled')).toMatchObject({ haveTerm: 1, kept: 2, dropped: 0 });
    expect(outcome.persist).toMatchObject([{ truncateFrom: null, append: [], snapshot: { lastIncludedIndex: 3 } }]);
    expect([node.commitIndex, node.dict.get('k'), node.durableIndex]).toEqual([3, 'snapshot 3', 5]);
  });

  it('P7, Fig. 13: discards a conflicting log, also on disk', () => {
    const node = createTestNode({ log: [1, 1, 1, 1, 1] });
    const outcome = deliver(node, installSnapshot(testSnapshot(3, 2), { term: 3 }));
    expect(node.log).toEqual({ entries: [], snapshotIndex: 3, snapshotTerm: 2 });
    expect(noteValuesOf(outcome, 'snapshotInstalled')).toMatchObject({ haveTerm: 1, kept: 0, dropped: 2 });
    expect(outcome.persist).toMatchObject([{ truncateFrom: 4, append: [], snapshot: { lastIncludedIndex: 3 } }]);
    persistAll(node);
    expect(node.durableIndex).toBe(3);
  });

  it('P7, Fig. 13: replaces a conflicting log that ends at the snapshot’s last index, without truncating', () => {
    const node = createTestNode({ log: [1, 1, 1] });
    const outcome = deliver(node, installSnapshot(testSnapshot(3, 2), { term: 3 }));
    expect(node.log).toEqual({ entries: [], snapshotIndex: 3, snapshotTerm: 2 });
    expect(noteValuesOf(outcome, 'snapshotInstalled')).toMatchObject({ kept: 0, dropped: 0 });
    expect(outcome.persist).toMatchObject([{ truncateFrom: null }]);
  });

  it('P7: a stale snapshot is acknowledged but changes nothing', () => {
    const node = createTestNode({ log: [1, 1, 1, 1], commitIndex: 3 });
    for (const index of [2, 3]) {
      const outcome = deliver(node, installSnapshot(testSnapshot(index, 1)));
      expect(noteValuesOf(outcome, 'snapshotStale')).toEqual({ lastIncludedIndex: index, commitIndex: 3 });
      expect(replyOf(outcome)).toMatchObject({ installed: true, lastIncludedIndex: index, nextOffset: 0 });
      expect(outcome.persist).toEqual([]);
    }
    expect([logTermsOf(node), node.log.snapshotIndex, node.dict.get('k')]).toEqual([[1, 1, 1, 1], 0, '3@1']);
  });

  it('P6: a configuration after the snapshot stays in force', () => {
    const node = createTestNode({ log: [1, 1] });
    const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    deliver(node, { ...appendEntries({ prevLogIndex: 2, prevLogTerm: 1 }), entries: [{ index: 3, term: 1, command: { config } }] });
    expect(node.configIndex).toBe(3);
    const outcome = deliver(node, installSnapshot(testSnapshot(2, 1)));
    expect([node.config, node.configIndex, noteKindsOf(outcome).includes('configInForce')]).toEqual([config, 3, false]);
  });

  it('P6: adopts the snapshot’s configuration if either its index or its members differ', () => {
    const node = createTestNode();
    deliver(node, installSnapshot(testSnapshot(5, 1, { configIndex: 3 })));
    expect([node.configIndex, node.config.voters.length]).toEqual([3, 3]);
    const other = createTestNode();
    const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    deliver(other, { ...appendEntries(), entries: [{ index: 1, term: 1, command: { config } }] });
    deliver(other, installSnapshot(testSnapshot(5, 2, { config: { ...config, learners: ['S3'] }, configIndex: 1 }), { term: 2 }));
    expect([other.configIndex, other.config.learners]).toEqual([1, ['S3']]);
  });

  it('P6: drops a configuration whose entry is discarded with the log', () => {
    const node = createTestNode({ log: [1, 1] });
    const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    deliver(node, { ...appendEntries({ prevLogIndex: 2, prevLogTerm: 1 }), entries: [{ index: 3, term: 1, command: { config } }] });
    deliver(node, installSnapshot(testSnapshot(2, 2), { term: 3 }));
    expect([node.config.voters.length, node.configIndex]).toEqual([3, 0]);
  });
});

describe('snapshot chunks', () => {
  const snapshot = testSnapshot(5, 1);
  const chunks = snapshotChunks(snapshot, 40);
  const [first, second, third] = [chunks[0] ?? expect.fail(), chunks[1] ?? expect.fail(), chunks[2] ?? expect.fail()];

  it('Fig. 13: are assembled in order, and the last one installs the snapshot', () => {
    const node = createTestNode();
    for (const chunk of chunks.slice(0, -1)) {
      const outcome = deliver(node, chunk);
      expect(node.commitIndex).toBe(0);
      expect(replyOf(outcome)).toMatchObject({ installed: false, nextOffset: chunk.offset + 40 });
      expect(noteValuesOf(outcome, 'chunkTaken')).toEqual({
        leader: 'S2',
        lastIncludedIndex: 5,
        offset: chunk.offset,
        bytes: 40,
        done: false,
      });
    }
    expect(node.incoming).toMatchObject({ leader: 'S2', term: 1, lastIncludedIndex: 5, lastIncludedTerm: 1 });
    const outcome = deliver(node, chunks.at(-1) ?? expect.fail());
    expect([replyOf(outcome).installed, noteValuesOf(outcome, 'chunkTaken').done]).toEqual([true, true]);
    expect([node.snapshot, node.incoming, node.dict.get('k')]).toEqual([snapshot, null, 'snapshot 5']);
  });

  it('Fig. 13: an out-of-order chunk is rejected with the expected offset', () => {
    const node = createTestNode();
    const early = deliver(node, second);
    expect(replyOf(early)).toMatchObject({ installed: false, nextOffset: 0 });
    expect(noteValuesOf(early, 'chunkRefused')).toEqual({
      leader: 'S2',
      messageTerm: 1,
      currentTerm: 1,
      lastIncludedIndex: 5,
      offset: 40,
      expected: 0,
    });
    deliver(node, first);
    expect(replyOf(deliver(node, first))).toMatchObject({ installed: false, nextOffset: 40 });
    expect(replyOf(deliver(node, third))).toMatchObject({ installed: false, nextOffset: 40 });
    expect(node.incoming?.data).toBe(first.data);
  });

  it('Fig. 13: a partial snapshot is discarded when a different one starts', () => {
    const others = [{ from: 'S3' }, { term: 2 }, { lastIncludedIndex: 6 }, { lastIncludedTerm: 0 }];
    for (const other of others) {
      const node = createTestNode();
      deliver(node, first);
      if (other.from !== undefined) node.leaderId = 'S3';
      const outcome = deliver(node, { ...second, ...other });
      expect(replyOf(outcome)).toMatchObject({ installed: false, nextOffset: 0 });
      deliver(node, { ...first, ...other });
      expect(node.incoming).toMatchObject({ leader: 'S2', term: 1, lastIncludedIndex: 5, lastIncludedTerm: 1, ...rename(other) });
    }
  });

  it('P7: a partial snapshot is discarded once its entries were committed through AppendEntries', () => {
    const node = createTestNode();
    deliver(node, first);
    deliver(node, appendEntries({ terms: [1, 1, 1, 1, 1], leaderCommit: 5 }));
    const outcome = deliver(node, second);
    expect([replyOf(outcome).installed, node.incoming]).toEqual([true, null]);
  });

  it('P5.1: a stale leader’s chunk is rejected without changing state', () => {
    const node = createTestNode({ term: 3 });
    const { electionDeadline } = node;
    const outcome = deliver(node, first, 50);
    expect(replyOf(outcome)).toMatchObject({ term: 3, installed: false, nextOffset: 0 });
    expect(noteValuesOf(outcome, 'chunkRefused')).toMatchObject({ messageTerm: 1, currentTerm: 3, expected: 0 });
    expect([node.incoming, node.leaderId, node.electionDeadline]).toEqual([null, null, electionDeadline]);
  });

  it('P5.2: a chunk counts as leader contact: the election timer restarts and a candidate steps down', () => {
    const node = createTestNode();
    feedInput(node, { kind: 'campaign' });
    deliver(node, first, 70);
    expect([node.role, node.leaderId, node.electionDeadline]).toEqual(['follower', 'S2', 70 + node.electionTimeoutMs]);
    const leader = createTestNode();
    electLeader(leader);
    expect(() => deliver(leader, first)).toThrow(/S1 leads term 1 and hears S2 lead it too/);
  });

  it('P Fig. 2: each chunk gets one reply, which waits for pending disk writes', () => {
    const node = createTestNode();
    deliver(node, requestVote());
    for (const chunk of chunks)
      expect(deliver(node, chunk)).toMatchObject({ sendNow: [], sendAfterPersist: [{ type: 'InstallSnapshotReply' }] });
  });
});

/** Maps a message's field names to those of `node.incoming`. */
function rename({ from, ...rest }: { from?: string }): object {
  return from === undefined ? rest : { leader: from, ...rest };
}

describe('the rule that restores the configuration', () => {
  it('can keep the node’s own configuration instead of the snapshot’s', () => {
    const node = createTestNode();
    const config: Configuration = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    const snapshot = testSnapshot(5, 1, { config, configIndex: 4 });
    deliver(node, installSnapshot(snapshot), 0, { ...paperRules, restoredConfig: (_, own) => own });
    expect([node.log.snapshotIndex, node.config.voters, node.configIndex]).toEqual([5, ['S1', 'S2', 'S3'], 0]);
  });
});
