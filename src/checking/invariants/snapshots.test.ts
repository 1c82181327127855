import { describe, expect, it } from 'vitest';
import { installSnapshot, testSnapshot } from '../../raft/node.testkit.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Snapshot } from '../../raft/types.ts';
import {
  appendToLog,
  deliveryOf,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  makeEntry,
  logWithTerms,
  violatedProperties,
  replaceLogWithSnapshot,
  syncToDisk,
  CheckedCluster,
} from '../checkedCluster.testkit.ts';

/** Three nodes that have set x and committed it: entries 1 and 2 of term 1. */
function started(): CheckedCluster {
  const start = { term: 1, log: [...logWithTerms(1), makeEntry(2, 1, '7')], commitIndex: 2 };
  return new CheckedCluster([start, start, start]);
}

const x7 = { dict: new Map([['x', '7']]) };

/** S3, with an empty log, installs `snapshot` and applies `change` in the same event. */
function installing(snapshot: Snapshot, change: (node: RaftNode) => void = () => undefined): CheckedCluster {
  const start = { term: 1, log: [...logWithTerms(1), makeEntry(2, 1, '7')], commitIndex: 2 };
  const watch = new CheckedCluster([start, start, { term: 1 }]);
  watch.event(
    'S3',
    (node) => {
      replaceLogWithSnapshot(node, snapshot);
      node.dict = new Map([['x', '7']]);
      node.commitIndex = snapshot.lastIncludedIndex;
      node.lastApplied = snapshot.lastIncludedIndex;
      change(node);
    },
    deliveryOf(installSnapshot(snapshot)),
  );
  return watch;
}

describe('the snapshot content check', () => {
  it('accepts identical snapshots taken at the same index', () => {
    const watch = started();
    for (const id of ['S1', 'S2', 'S3']) {
      watch.event(id, (node, disk) => {
        compactUpTo(node, 2, 1);
        syncToDisk(node, disk);
      });
    }
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('reports different snapshots at the same index', () => {
    const watch = started();
    watch.event('S1', (node) => compactUpTo(node, 2, 1));
    const found = watch.event('S2', (node) => {
      replaceLogWithSnapshot(node, testSnapshot(2, 1, { dict: new Map([['x', '8']]) }));
    });
    expect(violatedProperties(found)).toEqual(['Log Matching']);
    expect(found[0]).toMatchObject({ nodes: ['S1', 'S2'], index: 2 });
    expect(found[0]?.detail).toEqual({
      kind: 'snapshotsDiffer',
      node: 'S2',
      index: 2,
      hash: 'f790fef4821f057b',
      other: 'S1',
      otherHash: 'd4fdc780465d520f',
    });
  });

  it('detects a wrong first snapshot only in the thorough checker', () => {
    const watch = started();
    watch.event('S1', (node) => replaceLogWithSnapshot(node, testSnapshot(2, 1, { dict: new Map([['x', '8']]) })));
    expect(watch.quick.violations).toEqual([]);
    expect(violatedProperties(watch.thorough.violations)).toEqual(['Log Matching']);
  });

  it('also compares sessions and configIndex', () => {
    for (const is of [
      { ...x7, configIndex: 1 },
      { ...x7, sessions: new Map([['c', { seq: 1, result: null, usedAt: 2, expired: false }]]) },
    ]) {
      const watch = started();
      watch.event('S1', (node) => compactUpTo(node, 2, 1));
      expect(violatedProperties(watch.event('S2', (node) => replaceLogWithSnapshot(node, testSnapshot(2, 1, is))))).toContain(
        'Log Matching',
      );
    }
  });

  it('reports a compacted log whose snapshot is missing or ends at another index', () => {
    const watch = started();
    const found = watch.event('S1', (node) => {
      node.log = { entries: [], snapshotIndex: 2, snapshotTerm: 1 };
    });
    expect(found[0]?.detail).toEqual({ kind: 'snapshotMissing', node: 'S1', index: 2, term: 1, has: null });
    expect(
      violatedProperties(
        started().event('S1', (node) => {
          compactUpTo(node, 2, 1);
          node.snapshot = testSnapshot(1, 1);
        }),
      ),
    ).toEqual(['Log Matching']);
  });

  it('also covers the snapshot on disk', () => {
    const watch = started();
    watch.event('S1', (node) => compactUpTo(node, 2, 1));
    const found = watch.event('S1', (node, disk) => {
      syncToDisk(node, disk);
      disk.snapshot = testSnapshot(2, 1, { dict: new Map([['x', '8']]) });
    });
    expect(violatedProperties(found)).toEqual(['Log Matching']);
  });
});

describe('the snapshot installation check', () => {
  it('accepts a correct installation followed by further commits', () => {
    const watch = installing(testSnapshot(2, 1, x7));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
    watch.event('S3', (node) => appendToLog(node, makeEntry(3, 1, '8')));
    watch.event('S1', (node) => appendToLog(node, makeEntry(3, 1, '8')));
    watch.event('S3', (node) => commitUpTo(node, 3));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('reports a dict that was not restored from the snapshot', () => {
    const found = installing(testSnapshot(2, 1, x7), (node) => {
      node.dict = new Map();
    }).quick.violations;
    expect(found[0]?.detail).toEqual({ kind: 'restoredOther', node: 'S3', index: 2, key: 'x' });
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
  });

  it('reports a snapshot of uncommitted entries', () => {
    expect(violatedProperties(installing(testSnapshot(3, 1, x7)).quick.violations)).toEqual(['State Machine Safety']);
  });

  it('reports a restart whose state differs from the snapshot', () => {
    const watch = started();
    watch.event('S1', (node, disk) => {
      compactUpTo(node, 2, 1);
      syncToDisk(node, disk);
    });
    watch.crash('S1');
    expect(violatedProperties(watch.restart('S1', (node) => node.dict.set('x', '8')))).toEqual(['State Machine Safety']);
    watch.crash('S1');
    expect(watch.restart('S1')).toEqual([]);
  });

  it('reports a retained log tail that conflicts with the snapshot (hashicorp/raft PR 704)', () => {
    // S1 and S2 have committed 3 of term 2; S3 has 3 and 4 of term 1.
    const start = { term: 2, log: logWithTerms(1, 1, 2), commitIndex: 3 };
    const kept = (keep: boolean): string[] => {
      const watch = new CheckedCluster([start, start, { term: 2, log: logWithTerms(1, 1, 1, 1) }]);
      const snapshot = testSnapshot(3, 2, { dict: new Map() });
      watch.event(
        'S3',
        (node) => {
          replaceLogWithSnapshot(node, snapshot, keep ? [makeEntry(4, 1)] : []);
          node.commitIndex = 3;
          node.lastApplied = 3;
        },
        deliveryOf(installSnapshot(snapshot)),
      );
      return violatedProperties(watch.quick.violations);
    };
    expect(kept(false)).toEqual([]);
    expect(kept(true)).toContain('Log Matching');
  });

  it('reports the loss of committed entries after the snapshot', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => compactUpTo(node, 2, 1));
    const snapshot = testSnapshot(2, 1, { dict: new Map() });
    const found = watch.event(
      'S2',
      (node) => {
        replaceLogWithSnapshot(node, snapshot);
        node.commitIndex = 2;
        node.lastApplied = 2;
      },
      deliveryOf(installSnapshot(snapshot)),
    );
    expect(violatedProperties(found)).toEqual(['Truncation Safety']);
  });
});

describe('compaction', () => {
  it('in the same step as a commit does not hide the committed entries from the checker', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node, disk) => {
      appendToLog(node, makeEntry(4, 2, '7'));
      syncToDisk(node, disk);
    });
    watch.event('S2', (node, disk) => {
      appendToLog(node, makeEntry(4, 2, '7'));
      syncToDisk(node, disk);
    });
    watch.event('S1', (node) => {
      commitUpTo(node, 4);
      compactUpTo(node, 4, 2);
    });
    expect(watch.quick.committed).toEqual({ index: 4, term: 2 });
    const found = watch.event('S3', (node) => {
      node.currentTerm = 2;
      appendToLog(node, makeEntry(3, 2), makeEntry(4, 2, '7'));
      commitUpTo(node, 4);
      node.dict.set('x', '8');
    });
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
    expect(watch.thorough.violations.length).toBeGreaterThan(0);
  });
});
