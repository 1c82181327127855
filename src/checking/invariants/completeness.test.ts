import { describe, expect, it } from 'vitest';
import { testSnapshot } from '../../raft/node.testkit.ts';
import type { NodeId } from '../../raft/types.ts';
import {
  appendToLog,
  becomeCandidate,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  appendConfiguration,
  clusterWithLeader,
  makeEntry,
  becomeFollower,
  becomeLeader,
  logWithTerms,
  makeProgress,
  violatedProperties,
  syncToDisk,
  CheckedCluster,
  makeDiskWrite,
} from '../checkedCluster.testkit.ts';

describe('Leader Completeness', () => {
  it('holds for a leader with every committed entry', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node, disk) => {
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    watch.grantVotes('S2', 'S3');
    watch.event('S2', (node) => becomeLeader(node, 'S1', 'S3'));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by a later leader that lacks a committed entry', () => {
    const watch = clusterWithCommit();
    watch.event('S3', (node, disk) => {
      becomeFollower(node, 2, null);
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    watch.grantVotes('S3', 'S2');
    const found = watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    expect(violatedProperties(found)).toEqual(['Leader Completeness']);
    expect(found[0]).toMatchObject({
      index: 3,
      nodes: ['S1', 'S3'],
      detail: { kind: 'leaderLacks', node: 'S3', term: 3, index: 3, entryTerm: 2, committedBy: 'S1', commitTerm: 2, has: null },
    });
  });

  it('is broken by a later leader with a different entry at a committed index', () => {
    const watch = clusterWithCommit();
    watch.event('S3', (node, disk) => {
      becomeFollower(node, 2, null);
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    watch.grantVotes('S3', 'S2');
    const found = watch.event('S3', (node) => {
      becomeLeader(node, 'S1', 'S2');
      appendToLog(node, makeEntry(3, 3));
    });
    expect(found[0]?.detail).toEqual({
      kind: 'leaderLacks',
      node: 'S3',
      term: 3,
      index: 3,
      entryTerm: 2,
      committedBy: 'S1',
      commitTerm: 2,
      has: 3,
    });
  });

  it('allows a stale leader to lack an entry committed in a later term', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node, disk) => {
      node.currentTerm = 2;
      becomeCandidate(node);
      appendToLog(node, makeEntry(3, 2));
      syncToDisk(node, disk);
    });
    watch.grantVotes('S3', 'S2');
    watch.event('S3', (node, disk) => {
      becomeLeader(node, 'S1', 'S2');
      appendToLog(node, makeEntry(4, 3));
      syncToDisk(node, disk);
    });
    watch.event('S2', (node, disk) => {
      becomeFollower(node, 3, 'S3');
      appendToLog(node, makeEntry(3, 2), makeEntry(4, 3));
      syncToDisk(node, disk);
    });
    watch.event('S3', (node) => {
      node.progress['S2'] = makeProgress(4);
      commitUpTo(node, 4);
    });
    // S1 still leads term 2 and has heard of none of it.
    watch.event('S1', (node) => appendToLog(node, makeEntry(4, 2)));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('allows a stale leader to commit entries that the newer leader already has', () => {
    const watch = clusterWithLeader();
    const both = [makeEntry(3, 2), makeEntry(4, 2)];
    watch.event('S1', (node, disk) => {
      appendToLog(node, makeEntry(4, 2));
      syncToDisk(node, disk);
    });
    for (const id of ['S2', 'S3']) {
      watch.event(id, (node, disk) => {
        becomeFollower(node, 2, node.votedFor);
        appendToLog(node, ...both);
        syncToDisk(node, disk);
      });
    }
    watch.event('S3', becomeCandidate);
    watch.grantVotes('S3', 'S2');
    watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    watch.event('S1', (node) => commitUpTo(node, 4));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken when an old leader commits what a later one did not have when elected', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(3, 2));
      syncToDisk(node, disk);
    });
    watch.event('S3', (node, disk) => {
      node.currentTerm = 2;
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    watch.grantVotes('S3', 'S2');
    watch.event('S3', (node) => {
      becomeLeader(node, 'S1', 'S2');
      appendToLog(node, makeEntry(3, 3));
    });
    watch.crash('S3');
    expect(watch.quick.violations).toEqual([]);
    const found = watch.event('S1', (node) => {
      node.progress['S2'] = makeProgress(3);
      commitUpTo(node, 3);
    });
    expect(violatedProperties(found)).toEqual(['Leader Completeness']);
    expect(found[0]?.detail).toEqual({
      kind: 'leaderLacks',
      node: 'S3',
      term: 3,
      index: 3,
      entryTerm: 2,
      committedBy: 'S1',
      commitTerm: 2,
      has: 3,
      past: true,
    });
  });

  it('covers entries that are committed in the initial state', () => {
    const watch = new CheckedCluster([
      { log: logWithTerms(1, 1), term: 1, commitIndex: 2 },
      { log: logWithTerms(1, 1), term: 1 },
      { log: logWithTerms(1), term: 1 },
    ]);
    watch.event('S3', becomeCandidate);
    watch.grantVotes('S3', 'S2');
    expect(violatedProperties(watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2')))).toEqual(['Leader Completeness']);
  });

  it('allows S5’s election in Figure 8, where nothing is committed', () => {
    const watch = new CheckedCluster([
      { log: logWithTerms(1, 2), term: 2 },
      { log: logWithTerms(1, 2), term: 2 },
      { log: logWithTerms(1), term: 2 },
      { log: logWithTerms(1), term: 2 },
      { log: logWithTerms(1, 3), term: 3 },
    ]);
    watch.event('S5', becomeCandidate);
    watch.grantVotes('S5', 'S3', 'S4');
    watch.event('S5', (node) => becomeLeader(node, 'S1', 'S2', 'S3', 'S4'));
    expect(watch.thorough.violations).toEqual([]);
    expect(watch.quick.violations).toEqual([]);
  });
});

/** Figure 8 (c): S1 leads term 4 and has copied entry 2 of term 2 to a majority. */
function figure8c(): CheckedCluster {
  const watch = new CheckedCluster([
    { log: logWithTerms(1, 2), term: 3 },
    { log: logWithTerms(1, 2), term: 3 },
    { log: logWithTerms(1, 2), term: 3 },
    { log: logWithTerms(1), term: 3 },
    { log: logWithTerms(1, 3), term: 3 },
  ]);
  watch.event('S1', (node, disk) => {
    becomeCandidate(node);
    syncToDisk(node, disk);
  });
  watch.grantVotes('S1', 'S2', 'S3');
  watch.event('S1', (node, disk) => {
    becomeLeader(node, 'S2', 'S3', 'S4', 'S5');
    appendToLog(node, makeEntry(3, 4));
    syncToDisk(node, disk);
  });
  return watch;
}

describe('Commit Rule', () => {
  it('holds for an entry of the leader’s term on a majority of disks', () => {
    const watch = clusterWithCommit();
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by committing an old term’s entry by counting (Figure 8)', () => {
    const found = figure8c().event('S1', (node) => commitUpTo(node, 2));
    expect(violatedProperties(found)).toEqual(['Commit Rule']);
    expect(found[0]?.detail).toEqual({ kind: 'commitsOfOldTerm', node: 'S1', currentTerm: 4, from: 0, index: 2, term: 2 });
  });

  it('holds when the old entry commits with one of the leader’s term', () => {
    const watch = figure8c();
    for (const id of ['S2', 'S3']) {
      watch.event(id, (node, disk) => {
        node.currentTerm = 4;
        appendToLog(node, makeEntry(3, 4));
        syncToDisk(node, disk);
      });
    }
    watch.event('S1', (node) => commitUpTo(node, 3));
    expect(watch.quick.violations).toEqual([]);
  });

  it('is broken by a commit without a majority', () => {
    const found = clusterWithLeader().event('S1', (node) => commitUpTo(node, 3));
    expect(violatedProperties(found)).toEqual(['Commit Rule']);
    expect(found[0]?.detail).toEqual({
      kind: 'commitsWithoutQuorum',
      node: 'S1',
      index: 3,
      term: 2,
      voters: ['S1', 'S2', 'S3'],
      votersOutgoing: [],
      holders: ['S1'],
    });
  });

  it('is broken when the majority has the entry only in memory', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node) => appendToLog(node, makeEntry(3, 2)), { persist: makeDiskWrite([makeEntry(3, 2)]) });
    expect(violatedProperties(watch.event('S1', (node) => commitUpTo(node, 3)))).toEqual(['Commit Rule']);
  });

  it('is broken by a commit with only half of an even-sized cluster', () => {
    const start = { term: 1, log: logWithTerms(1) };
    const watch = new CheckedCluster([start, start, start, start]);
    for (const id of ['S1', 'S2']) {
      watch.event(id, (node, disk) => {
        node.currentTerm = 2;
        appendToLog(node, makeEntry(2, 2));
        syncToDisk(node, disk);
      });
    }
    watch.event('S1', (node) => {
      node.votedFor = 'S1';
      becomeLeader(node, 'S2', 'S3', 'S4');
    });
    expect(violatedProperties(watch.event('S1', (node) => commitUpTo(node, 2)))).toEqual(['Commit Rule']);
  });

  it('requires both majorities of a joint configuration', () => {
    /** S1 has committed 3 and appended the joint configuration at 4; `holders` besides S1 have it on disk. */
    const joint = (...holders: NodeId[]): string[] => {
      const watch = clusterWithCommit();
      watch.event('S1', (node, disk) => {
        appendConfiguration(node, ['S1', 'S2', 'S3'], ['S1', 'S3']);
        syncToDisk(node, disk);
      });
      for (const id of holders) {
        watch.event(id, (node, disk) => {
          node.currentTerm = 2;
          node.log.entries = watch.node('S1').log.entries.slice();
          syncToDisk(node, disk);
        });
      }
      return violatedProperties(watch.event('S1', (node) => commitUpTo(node, 4)));
    };
    expect(joint('S2')).toEqual(['Commit Rule']);
    expect(joint('S3')).toEqual([]);
    expect(joint()).toEqual(['Commit Rule']);
  });

  it('does not count a leader that is not in its configuration', () => {
    const without = (...holders: NodeId[]): string[] => {
      const watch = clusterWithCommit();
      watch.event('S1', (node, disk) => {
        appendConfiguration(node, ['S2', 'S3']);
        syncToDisk(node, disk);
      });
      for (const id of holders) {
        watch.event(id, (node, disk) => {
          node.currentTerm = 2;
          node.log.entries = watch.node('S1').log.entries.slice();
          node.config = watch.node('S1').config;
          node.configIndex = 4;
          syncToDisk(node, disk);
        });
      }
      return violatedProperties(watch.event('S1', (node) => commitUpTo(node, 4)));
    };
    expect(without('S2')).toEqual(['Commit Rule']);
    expect(without('S2', 'S3')).toEqual([]);
  });

  it('checks a leader that steps down in the step in which it commits', () => {
    const found = clusterWithLeader().event('S1', (node) => {
      commitUpTo(node, 3);
      node.role = 'follower';
      node.progress = {};
    });
    expect(violatedProperties(found)).toEqual(['Commit Rule']);
  });

  it('accepts a quorum of the configuration that was active before the step', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(4, 2));
      syncToDisk(node, disk);
    });
    watch.event('S1', (node, disk) => {
      appendToLog(node, makeEntry(4, 2));
      syncToDisk(node, disk);
    });
    watch.event('S1', (node) => {
      commitUpTo(node, 4);
      appendConfiguration(node, ['S1', 'S3']);
    });
    expect(watch.quick.violations).toEqual([]);
  });

  it('counts a snapshot on disk as a copy of the entry only if the term matches', () => {
    for (const [snapshotTerm, expected] of [
      [2, []],
      [1, ['Commit Rule']],
    ] as const) {
      const watch = clusterWithLeader();
      watch.event('S2', (_, disk) => {
        disk.log = { entries: [], snapshotIndex: 3, snapshotTerm };
        disk.snapshot = testSnapshot(3, snapshotTerm);
      });
      expect(violatedProperties(watch.event('S1', (node) => commitUpTo(node, 3)))).toEqual(expected);
    }
  });

  it('is broken by an old term’s entry that is compacted in the same step', () => {
    const found = figure8c().event('S1', (node) => {
      commitUpTo(node, 2);
      compactUpTo(node, 2, 2);
    });
    expect(violatedProperties(found)).toEqual(['Commit Rule']);
  });

  it('does not apply to a follower’s commit or to the initial commitIndex', () => {
    const watch = new CheckedCluster([{ log: logWithTerms(1, 1), term: 5, commitIndex: 2 }, {}, {}]);
    watch.event('S2', (node) => {
      node.currentTerm = 5;
      appendToLog(node, ...logWithTerms(1, 1));
    });
    watch.event('S2', (node) => commitUpTo(node, 1));
    expect(watch.quick.violations).toEqual([]);
  });
});
