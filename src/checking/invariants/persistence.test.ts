import { describe, expect, it } from 'vitest';
import type { AppendEntriesReply } from '../../raft/messages.ts';
import { installSnapshot, testSnapshot, snapshotReply } from '../../raft/node.testkit.ts';
import { appendEntriesReply, requestVote, requestVoteReply } from '../../trace/event.testkit.ts';
import {
  appendToLog,
  deliveryOf,
  becomeCandidate,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  clusterWithLeader,
  makeEntry,
  becomeFollower,
  logWithTerms,
  violatedProperties,
  replaceLogWithSnapshot,
  syncToDisk,
  CheckedCluster,
} from '../checkedCluster.testkit.ts';

const nothing = (): void => undefined;

describe('Persist Before Send, votes', () => {
  it('holds when the vote is on disk', () => {
    const watch = new CheckedCluster([{}, {}, {}, {}, {}]);
    watch.event(
      'S2',
      (node, disk) => {
        becomeFollower(node, 4, 'S5');
        syncToDisk(node, disk);
      },
      { sent: [requestVoteReply()] },
    );
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken when the vote is only in memory', () => {
    const watch = new CheckedCluster([{}, {}, {}, {}, {}]);
    const found = watch.event('S2', (node) => becomeFollower(node, 4, 'S5'), { sent: [requestVoteReply()] });
    expect(violatedProperties(found)).toEqual(['Persist Before Send']);
    expect(found[0]?.detail).toEqual({
      kind: 'voteNotDurable',
      node: 'S2',
      did: 'grants',
      peer: 'S5',
      term: 4,
      disk: { term: 0, votedFor: null },
    });
  });

  it('is broken when only the term is on disk', () => {
    const watch = new CheckedCluster([{}, {}, {}, {}, {}]);
    const found = watch.event(
      'S2',
      (node, disk) => {
        becomeFollower(node, 4, 'S5');
        disk.currentTerm = 4;
      },
      { sent: [requestVoteReply()] },
    );
    expect(violatedProperties(found)).toEqual(['Persist Before Send']);
  });

  it('allows sending an old vote once a later term is on disk, and a rejection without a write', () => {
    const watch = new CheckedCluster([{}, {}, {}, {}, {}]);
    watch.event(
      'S2',
      (node, disk) => {
        becomeFollower(node, 5, 'S1');
        syncToDisk(node, disk);
      },
      { sent: [requestVoteReply()] },
    );
    watch.event('S3', nothing, { sent: [requestVoteReply({ from: 'S3', voteGranted: false })] });
    expect(watch.quick.violations).toEqual([]);
  });

  it('is broken by a candidate that sends RequestVote before its own vote is on disk', () => {
    const watch = new CheckedCluster([{}, {}, {}, {}, {}]);
    const sent = [requestVote({ term: 1 })];
    expect(violatedProperties(watch.event('S5', becomeCandidate, { sent }))).toEqual(['Persist Before Send']);
    const found = watch.event('S5', (node, disk) => syncToDisk(node, disk), { sent });
    expect(found).toEqual([]);
  });
});

describe('Persist Before Send, acknowledgements', () => {
  const ack = (is: Partial<AppendEntriesReply> = {}): AppendEntriesReply =>
    appendEntriesReply({ to: 'S1', term: 2, success: true, matchIndex: 3, ...is });

  it('holds when everything up to matchIndex is on disk', () => {
    const watch = clusterWithLeader();
    watch.event(
      'S2',
      (node, disk) => {
        appendToLog(node, makeEntry(3, 2));
        syncToDisk(node, disk);
      },
      { sent: [ack()] },
    );
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken when the last acknowledged entry is only in memory', () => {
    const found = clusterWithLeader().event('S2', (node) => appendToLog(node, makeEntry(3, 2)), { sent: [ack()] });
    expect(violatedProperties(found)).toEqual(['Persist Before Send']);
    expect(found[0]?.detail).toEqual({
      kind: 'acknowledgedNotDurable',
      node: 'S2',
      term: 2,
      index: 3,
      disk: { is: 'shorter', lastIndex: 2 },
    });
  });

  it('is broken when the disk has a different entry at matchIndex', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(3, 1));
      syncToDisk(node, disk);
    });
    const found = watch.event(
      'S2',
      (node) => {
        node.log.entries[2] = makeEntry(3, 2);
      },
      { sent: [ack()] },
    );
    expect(violatedProperties(found)).toEqual(['Persist Before Send']);
    expect(found[0]?.detail).toEqual({ kind: 'acknowledgedOther', node: 'S2', index: 3, term: 2, diskTerm: 1 });
  });

  it('is broken when the term is not on disk', () => {
    const found = clusterWithLeader().event('S3', (node) => becomeFollower(node, 2, null), {
      sent: [ack({ from: 'S3', matchIndex: 2 })],
    });
    expect(violatedProperties(found)).toEqual(['Persist Before Send']);
    expect(found[0]?.detail).toEqual({ kind: 'acknowledgedNotDurable', node: 'S3', term: 2, index: 2, disk: { is: 'earlier', term: 1 } });
  });

  it('allows acknowledging durable entries after memory has moved to a later term', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(3, 2));
      syncToDisk(node, disk);
    });
    watch.event(
      'S2',
      (node) => {
        becomeFollower(node, 3, null);
        node.log.entries[2] = makeEntry(3, 3);
      },
      { sent: [ack()] },
    );
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('holds for entries covered by a snapshot', () => {
    const watch = clusterWithCommit();
    watch.event(
      'S2',
      (node, disk) => {
        commitUpTo(node, 3);
        compactUpTo(node, 3, 2);
        syncToDisk(node, disk);
      },
      { sent: [ack({ matchIndex: 2 }), ack({ matchIndex: 3 })] },
    );
    watch.event(
      'S2',
      (node, disk) => {
        disk.log = { entries: [makeEntry(3, 2)], snapshotIndex: 2, snapshotTerm: 1 };
        disk.snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, data: node.snapshot?.data ?? '' };
      },
      { sent: [ack({ matchIndex: 2 })] },
    );
    // The only violation is that the snapshot index on disk decreased.
    expect(violatedProperties(watch.quick.violations)).toEqual(['Monotone State']);
  });

  it('holds for an installed snapshot only once it is on disk', () => {
    const snapshot = testSnapshot(3, 2, { dict: new Map() });
    const reply = snapshotReply(3, { from: 'S3', term: 2 });
    const install = (synced: boolean, term = 2): CheckedCluster => {
      const watch = clusterWithCommit();
      watch.event('S1', (node) => compactUpTo(node, 3, 2));
      watch.event(
        'S3',
        (node, disk) => {
          node.currentTerm = 2;
          replaceLogWithSnapshot(node, snapshot);
          commitUpTo(node, 3);
          if (synced) syncToDisk(node, disk);
        },
        { ...deliveryOf(installSnapshot(snapshot, { to: 'S3' })), sent: [{ ...reply, term }] },
      );
      return watch;
    };
    expect(install(true).quick.violations).toEqual([]);
    expect(install(true).thorough.violations).toEqual([]);
    expect(install(true, 1).quick.violations).toEqual([]);
    const found = install(false).quick.violations;
    expect(violatedProperties(found)).toEqual(['Persist Before Send']);
    expect(found[0]?.detail).toEqual({ kind: 'installedNotDurable', node: 'S3', term: 2, index: 3, disk: { is: 'earlier', term: 1 } });
    // The reply to an intermediate chunk doesn't claim that anything is durable.
    const watch = clusterWithCommit();
    watch.event('S3', nothing, { sent: [{ ...reply, installed: false, nextOffset: 7 }] });
    expect(watch.quick.violations).toEqual([]);
  });

  it('is broken by acknowledging a snapshot while the log on disk is shorter or conflicts', () => {
    const said = (terms: readonly number[], diskTerm = 2): string[] => {
      const watch = clusterWithCommit();
      watch.event('S3', (node, disk) => {
        node.currentTerm = 2;
        node.log.entries = logWithTerms(...terms);
        syncToDisk(node, disk);
      });
      if (diskTerm > 2) {
        watch.event('S3', (node, disk) => {
          becomeFollower(node, diskTerm, null);
          syncToDisk(node, disk);
        });
      }
      return violatedProperties(watch.event('S3', nothing, { sent: [snapshotReply(3, { from: 'S3', term: 2 })] }));
    };
    expect(said([1, 1, 2])).toEqual([]);
    expect(said([1, 1])).toEqual(['Persist Before Send']);
    expect(said([1, 1, 1])).toEqual(['Persist Before Send']);
    // In a later term, the acknowledged entries may have been overwritten.
    expect(said([1, 1], 3)).toEqual([]);
  });

  it('does not apply to a rejection, or to an acknowledgement from a term older than the one on disk', () => {
    const watch = clusterWithLeader();
    watch.event('S2', nothing, { sent: [ack({ success: false })] });
    watch.event(
      'S2',
      (node, disk) => {
        becomeFollower(node, 3, null);
        syncToDisk(node, disk);
      },
      { sent: [ack()] },
    );
    expect(watch.quick.violations).toEqual([]);
  });
});
