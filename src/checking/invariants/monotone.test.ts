import { describe, expect, it } from 'vitest';
import type { RaftNode } from '../../raft/state.ts';
import { installSnapshot, testSnapshot } from '../../raft/node.testkit.ts';
import type { Disk } from '../../trace/event.ts';
import {
  appendToLog,
  deliveryOf,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  clusterWithLeader,
  emptyDisk,
  makeEntry,
  makeProgress,
  violatedProperties,
  replaceLogWithSnapshot,
  syncToDisk,
  type CheckedCluster,
} from '../checkedCluster.testkit.ts';

/** Applies `change` as one event of S1 and returns the violated properties. */
function broken(watch: CheckedCluster, change: (node: RaftNode, disk: Disk) => void): string[] {
  return violatedProperties(watch.event('S1', change));
}

describe('Monotone State', () => {
  it('is broken when the term decreases in memory and on disk', () => {
    const found = broken(clusterWithCommit(), (node, disk) => {
      node.currentTerm = 1;
      disk.currentTerm = 1;
      node.role = 'follower';
      node.votedFor = null;
    });
    // The log still holds an entry of term 2.
    expect(found).toEqual(['Monotone State', 'State Order']);
  });

  it('is broken when commitIndex or lastApplied decreases', () => {
    expect(
      broken(clusterWithCommit(), (node) => {
        node.lastApplied = 2;
      }),
    ).toEqual(['Monotone State']);
    expect(broken(clusterWithCommit(), (node) => commitUpTo(node, 2))).toEqual(['Monotone State']);
  });

  it('is broken when the term decreases only in memory', () => {
    const found = clusterWithCommit().event('S3', (node) => {
      node.currentTerm = 0;
    });
    expect(violatedProperties(found)).toContain('Monotone State');
  });

  it('reports the field that decreased, with its old and new value', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => {
      node.lastApplied = 1;
    });
    expect(watch.quick.violations[0]?.detail).toEqual({ kind: 'fell', node: 'S1', what: 'lastApplied', from: 3, to: 1 });
  });

  it('is broken when the snapshot index decreases', () => {
    const watch = clusterWithCommit();
    expect(broken(watch, (node) => compactUpTo(node, 3, 2))).toEqual([]);
    const { dict, sessions } = watch.node('S1');
    const earlier = testSnapshot(2, 1, { dict, sessions });
    expect(broken(watch, (node) => replaceLogWithSnapshot(node, earlier, [makeEntry(3, 2)]))).toEqual(['Monotone State']);
  });

  it('is broken when the term on disk decreases or is ahead of memory', () => {
    expect(
      broken(clusterWithCommit(), (_, disk) => {
        disk.currentTerm = 1;
        disk.votedFor = null;
      }),
    ).toEqual(['Monotone State']);
    expect(
      broken(clusterWithCommit(), (_, disk) => {
        disk.currentTerm = 3;
        disk.votedFor = null;
      }),
    ).toEqual(['Monotone State']);
  });

  it('allows a restart to reset volatile state', () => {
    const watch = clusterWithCommit();
    watch.crash('S1');
    watch.restart('S1');
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
    // Committing the same entries again is allowed too.
    watch.event('S1', (node) => commitUpTo(node, 3));
    expect(watch.quick.violations).toEqual([]);
  });

  it('is broken by a restart below the durable term', () => {
    const watch = clusterWithCommit();
    watch.crash('S1');
    const found = watch.restart('S1', (node) => {
      node.currentTerm = 1;
      node.votedFor = null;
    });
    expect(violatedProperties(found)).toContain('Monotone State');
  });

  it('is broken when a matchIndex decreases within the leader’s term', () => {
    expect(
      broken(clusterWithCommit(), (node) => {
        node.progress['S2'] = makeProgress(2);
      }),
    ).toEqual(['Monotone State']);
  });

  it('detects a decreasing matchIndex in a step that also appends', () => {
    expect(
      broken(clusterWithCommit(), (node) => {
        node.log.entries.push(makeEntry(4, 2));
        node.progress['S2'] = makeProgress(2);
      }),
    ).toEqual(['Monotone State']);
  });

  it('lets a new term’s matchIndex begin at 0', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => {
      node.currentTerm = 3;
      node.role = 'candidate';
      node.progress = {};
    });
    watch.grantVotes('S1', 'S2');
    watch.event('S1', (node) => {
      node.role = 'leader';
      node.progress = { S2: makeProgress(0, 4), S3: makeProgress(0, 4) };
    });
    expect(watch.quick.violations).toEqual([]);
  });
});

describe('State Order', () => {
  it('is broken by lastApplied above commitIndex', () => {
    expect(
      broken(clusterWithLeader(), (node) => {
        node.lastApplied = 1;
      }),
    ).toEqual(['State Order']);
  });

  it('is broken by a commitIndex beyond the log', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S1', (node) => {
      node.commitIndex = 4;
    });
    expect(violatedProperties(found)).toEqual(['State Order']);
    expect(found[0]?.detail).toEqual({
      kind: 'indexesOutOfOrder',
      node: 'S1',
      snapshotIndex: 0,
      lastApplied: 3,
      commitIndex: 4,
      lastIndex: 3,
    });
  });

  it('is broken by a snapshot above lastApplied', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S2', (node) => {
      compactUpTo(node, 3, 2);
    });
    expect(violatedProperties(found)).toEqual(['State Order']);
  });

  it('is broken by an entry above currentTerm', () => {
    expect(broken(clusterWithLeader(), (node) => node.log.entries.push(makeEntry(4, 3)))).toEqual(['State Order']);
  });

  it('is broken by terms that decrease along the log', () => {
    expect(broken(clusterWithLeader(), (node) => node.log.entries.push(makeEntry(4, 1)))).toEqual(['State Order']);
  });

  it('is broken by an entry removed from the middle', () => {
    expect(broken(clusterWithLeader(), (node) => node.log.entries.splice(1, 1))).toContain('State Order');
  });

  it('is broken by an entry whose index does not match its position', () => {
    expect(broken(clusterWithLeader(), (node) => node.log.entries.push(makeEntry(5, 2)))).toEqual(['State Order']);
  });
});

describe('Match Index', () => {
  it('holds when the follower has the entries up to matchIndex on disk', () => {
    const watch = clusterWithLeader();
    watch.event('S1', (node) => {
      node.progress['S2'] = makeProgress(2);
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by a matchIndex beyond the follower’s durable log', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node) => appendToLog(node, makeEntry(3, 2)));
    const found = watch.event('S1', (node) => {
      node.progress['S2'] = makeProgress(3);
    });
    expect(violatedProperties(found)).toEqual(['Match Index']);
    expect(found[0]?.detail).toEqual({ kind: 'matchBeyondDisk', node: 'S1', term: 2, peer: 'S2', matchIndex: 3, lastIndex: 2 });
  });

  it('is broken when the follower has a different entry at matchIndex', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(3, 1));
      syncToDisk(node, disk);
    });
    const found = watch.event('S1', (node) => {
      node.progress['S2'] = makeProgress(3);
    });
    expect(violatedProperties(found)).toEqual(['Match Index']);
    expect(found[0]?.detail).toEqual({ kind: 'matchOfOtherTerm', node: 'S1', term: 2, peer: 'S2', matchIndex: 3, ownTerm: 2, peerTerm: 1 });
  });

  it('is not checked for a follower that has moved to a later term', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(3, 2));
      syncToDisk(node, disk);
    });
    watch.event('S2', (node, disk) => {
      node.currentTerm = 3;
      node.votedFor = null;
      node.log.entries.length = 2;
      syncToDisk(node, disk);
    });
    // The acknowledgement of term 2 arrives late.
    watch.event('S1', (node) => {
      node.progress['S2'] = makeProgress(3);
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('holds over a crash that loses only memory, and is broken by one that loses the disk', () => {
    const watch = clusterWithCommit();
    watch.crash('S2');
    watch.restart('S2');
    watch.event('S1', (node) => appendToLog(node, makeEntry(4, 2)));
    expect(watch.quick.violations).toEqual([]);
    watch.crash('S2');
    watch.slot('S2').disk = emptyDisk();
    expect(violatedProperties(watch.restart('S2'))).toEqual(['Truncation Safety', 'Monotone State', 'Match Index']);
  });

  it('holds when the leader or the follower has compacted the entry at matchIndex', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node, disk) => {
      commitUpTo(node, 3);
      compactUpTo(node, 3, 2);
      syncToDisk(node, disk);
    });
    watch.event('S1', (node) => {
      compactUpTo(node, 2, 1);
      node.progress['S3'] = makeProgress(1);
    });
    watch.event('S3', (_, disk) => {
      disk.currentTerm = 1;
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('holds for an installed snapshot only once it is durable', () => {
    for (const [synced, expected] of [
      [true, []],
      [false, ['Match Index']],
    ] as const) {
      const watch = clusterWithCommit();
      watch.event('S1', (node) => compactUpTo(node, 3, 2));
      const snapshot = testSnapshot(3, 2, { dict: new Map() });
      watch.event(
        'S3',
        (node, disk) => {
          node.currentTerm = 2;
          disk.currentTerm = 2;
          replaceLogWithSnapshot(node, snapshot);
          commitUpTo(node, 3);
          if (synced) syncToDisk(node, disk);
        },
        deliveryOf(installSnapshot(snapshot)),
      );
      const found = watch.event('S1', (node) => {
        node.progress['S3'] = makeProgress(3);
      });
      expect(violatedProperties(found)).toEqual(expected);
      expect(violatedProperties(watch.thorough.violations)).toEqual(expected);
    }
  });

  it('is checked for nodes that joined later', () => {
    const watch = clusterWithCommit();
    watch.join('S4');
    watch.join('S5');
    watch.event('S1', (node) => {
      node.progress['S4'] = makeProgress(0, 4);
      node.progress['S5'] = makeProgress(0, 4);
    });
    expect(watch.quick.violations).toEqual([]);
    const found = watch.event('S1', (node) => {
      node.progress['S5'] = makeProgress(1);
    });
    expect(violatedProperties(found)).toEqual(['Match Index']);
    expect(found[0]?.detail).toEqual({ kind: 'matchBeyondDisk', node: 'S1', term: 2, peer: 'S5', matchIndex: 1, lastIndex: 0 });
  });

  it('is not checked for a node that the leader does not replicate to', () => {
    const watch = clusterWithLeader();
    watch.event('S1', (node) => {
      node.progress = { S2: makeProgress(2) };
    });
    watch.event('S3', (_, disk) => {
      disk.log.entries.length = 1;
    });
    expect(watch.quick.violations).toEqual([]);
  });

  it('is broken by a nextIndex that is not above matchIndex', () => {
    const watch = clusterWithLeader();
    const found = watch.event('S1', (node) => {
      node.progress['S2'] = makeProgress(2, 2);
    });
    expect(violatedProperties(found)).toEqual(['Match Index']);
    expect(found[0]?.detail).toEqual({ kind: 'nextNotAfterMatch', node: 'S1', peer: 'S2', nextIndex: 2, matchIndex: 2 });
  });
});
