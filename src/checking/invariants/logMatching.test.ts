import { describe, expect, it } from 'vitest';
import { installSnapshot, testSnapshot } from '../../raft/node.testkit.ts';
import {
  appendToLog,
  deliveryOf,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  clusterWithLeader,
  makeEntry,
  becomeFollower,
  logWithTerms,
  makeProgress,
  violatedProperties,
  replaceLogWithSnapshot,
  syncToDisk,
  CheckedCluster,
  makeDiskWrite,
} from '../checkedCluster.testkit.ts';

describe('Log Matching', () => {
  it('lets logs conflict where their terms differ (Figure 7)', () => {
    const figure7 = [
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6],
      [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4],
      [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    const watch = new CheckedCluster(figure7.map((terms) => ({ log: logWithTerms(...terms), term: 7 })));
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by initial logs that share an entry but differ before it', () => {
    const watch = new CheckedCluster([
      { log: logWithTerms(1, 2), term: 2 },
      { log: logWithTerms(2, 2), term: 2 },
    ]);
    expect(violatedProperties(watch.quick.violations)).toEqual(['Log Matching']);
    expect(watch.quick.violations[0]).toMatchObject({ event: 0, time: 0, index: 2 });
  });

  it('is broken by another command at the same index and term', () => {
    const watch = clusterWithLeader();
    const found = watch.event(
      'S2',
      (node, disk) => {
        appendToLog(node, makeEntry(3, 2, '7'));
        syncToDisk(node, disk);
      },
      { persist: makeDiskWrite([makeEntry(3, 2, '7')]) },
    );
    expect(violatedProperties(found)).toEqual(['Log Matching']);
    expect(found[0]?.detail).toEqual({
      kind: 'entriesDiffer',
      node: 'S2',
      entry: { index: 3, term: 2, command: { set: ['x', '7'] } },
      other: 'S1',
      otherEntry: { index: 3, term: 2, command: null },
    });
  });

  it('compares entries by value, not by object identity', () => {
    const watch = clusterWithLeader();
    watch.event('S1', (node) => appendToLog(node, makeEntry(4, 2, '7')));
    watch.event('S2', (node) => appendToLog(node, makeEntry(3, 2), makeEntry(4, 2, '7')));
    watch.event('S2', (node) => {
      node.log.entries = structuredClone(node.log.entries);
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by an entry overwritten in place, its old tail kept', () => {
    const watch = new CheckedCluster([{ log: logWithTerms(1, 2), term: 2 }, { log: logWithTerms(1, 1, 1), term: 2 }, {}]);
    const found = watch.event(
      'S2',
      (node) => {
        node.log.entries[1] = makeEntry(2, 2);
      },
      { persist: makeDiskWrite([makeEntry(2, 2), makeEntry(3, 1)]) },
    );
    expect(violatedProperties(found)).toEqual(['Log Matching', 'State Order']);
    expect(found[0]?.index).toBe(3);
  });

  it('holds when the conflicting tail is truncated first', () => {
    const watch = new CheckedCluster([{ log: logWithTerms(1, 2), term: 2 }, { log: logWithTerms(1, 1, 1), term: 2 }, {}]);
    watch.event(
      'S2',
      (node) => {
        node.log.entries = [...logWithTerms(1), makeEntry(2, 2)];
      },
      { persist: makeDiskWrite([makeEntry(2, 2)], 2) },
    );
    watch.fsync('S2');
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('remembers entries that no log holds any more', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node) => {
      node.currentTerm = 3;
      appendToLog(node, makeEntry(3, 3, '1'));
    });
    watch.event('S3', (node) => {
      node.log.entries.length = 2;
    });
    const found = watch.event('S2', (node) => {
      node.currentTerm = 3;
      appendToLog(node, makeEntry(3, 3, '2'));
    });
    expect(violatedProperties(found)).toEqual(['Log Matching']);
  });

  it('checks the entries after a snapshot that ends beyond the node’s previous log', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => appendToLog(node, makeEntry(4, 2, '7')));
    const found = watch.event('S3', (node) => {
      node.currentTerm = 2;
      appendToLog(node, makeEntry(3, 2), makeEntry(4, 2, '8'));
      commitUpTo(node, 3);
      compactUpTo(node, 3, 2);
    });
    expect(violatedProperties(found)).toEqual(['Log Matching']);
  });

  it('treats a snapshot’s last term as the term of the preceding entry', () => {
    const watch = clusterWithLeader();
    watch.event('S2', (node) => appendToLog(node, makeEntry(3, 2)));
    const found = watch.event('S3', (node) => {
      node.currentTerm = 2;
      appendToLog(node, makeEntry(3, 2));
      compactUpTo(node, 2, 2);
    });
    expect(violatedProperties(found)).toContain('Log Matching');
    expect(found[0]?.detail).toEqual({
      kind: 'entriesBeforeDiffer',
      node: 'S3',
      index: 3,
      term: 2,
      prevTerm: 2,
      other: 'S1',
      otherPrevTerm: 1,
    });
  });
});

describe('Leader Append-Only', () => {
  it('holds while a leader appends', () => {
    const watch = clusterWithLeader();
    watch.event('S1', (node) => appendToLog(node, makeEntry(4, 2, '1'), makeEntry(5, 2, '2')));
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by a leader that removes an entry of its own', () => {
    const watch = clusterWithLeader();
    const found = watch.event('S1', (node) => {
      node.log.entries.length = 2;
    });
    expect(violatedProperties(found)).toEqual(['Leader Append-Only']);
    expect(found[0]).toMatchObject({ index: 3, nodes: ['S1'] });
  });

  it('is broken by a leader that overwrites an entry', () => {
    const watch = clusterWithLeader();
    const found = watch.event(
      'S1',
      (node) => {
        node.log.entries[1] = makeEntry(2, 2);
      },
      { persist: makeDiskWrite([makeEntry(2, 2), makeEntry(3, 2)]) },
    );
    expect(violatedProperties(found)).toContain('Leader Append-Only');
  });

  it('is broken by a leader that truncates an entry and appends it again', () => {
    const watch = clusterWithLeader();
    const found = watch.event('S1', () => undefined, { persist: makeDiskWrite([makeEntry(3, 2)], 3) });
    expect(violatedProperties(found)).toEqual(['Leader Append-Only']);
  });

  it('allows overwriting entries after the leader has stepped down', () => {
    const watch = clusterWithLeader();
    watch.event('S1', (node) => {
      becomeFollower(node, 3, null);
      node.log.entries[2] = makeEntry(3, 3);
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('lets a leader compact its log', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => {
      compactUpTo(node, 2, 1);
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });
});

describe('Truncation Safety', () => {
  /** S1 has committed entry 3. S2 has the entry but doesn't know that it is committed. */
  it('is broken by truncating an entry that another node has committed', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S2', (node) => {
      node.log.entries.length = 2;
    });
    expect(violatedProperties(found)).toEqual(['Truncation Safety']);
    expect(found[0]?.detail).toEqual({
      kind: 'cutCommitted',
      node: 'S2',
      where: 'log',
      index: 3,
      lastIndex: 3,
      term: 2,
      other: 'S1',
      commitTerm: 2,
    });
  });

  it('is broken by truncating a committed entry and appending it again', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S2', () => undefined, { persist: makeDiskWrite([makeEntry(3, 2)], 3) });
    expect(violatedProperties(found)).toEqual(['Truncation Safety']);
    expect(found[0]).toMatchObject({ index: 3, detail: { rewrite: { lost: null } } });
  });

  it('points at the entry that is lost, not at one that was written again', () => {
    const found = clusterWithCommit().event('S2', (node) => void node.log.entries.pop(), { persist: makeDiskWrite([makeEntry(2, 1)], 2) });
    expect(found[0]).toMatchObject({ index: 3, detail: { index: 2, rewrite: { lost: { index: 3 } } } });
  });

  it('is broken by a disk that loses a committed entry', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S2', (_, disk) => {
      disk.log.entries.length = 2;
    });
    expect(violatedProperties(found)).toEqual(['Truncation Safety', 'Match Index']);
  });

  it('holds when the truncated entries conflict with the committed ones', () => {
    const watch = new CheckedCluster([
      { log: logWithTerms(1, 2), term: 2, commitIndex: 2 },
      { log: logWithTerms(1, 2), term: 2 },
      { log: logWithTerms(1, 1, 1), term: 2 },
    ]);
    watch.event(
      'S3',
      (node, disk) => {
        node.log.entries = logWithTerms(1, 2);
        syncToDisk(node, disk);
      },
      { persist: makeDiskWrite([makeEntry(2, 2)], 2) },
    );
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('allows truncating a committed entry only in a term before that of the commit (fuzz seed 8586)', () => {
    // S3 has the entry, but in no quorum: S1 and S2 have committed it in term 5, and S3 is still in term 3.
    const copyOfS3 = (): CheckedCluster => {
      const watch = new CheckedCluster([
        { log: logWithTerms(1, 2, 5), term: 5 },
        { log: logWithTerms(1, 2, 5), term: 5 },
        { log: logWithTerms(1, 2), term: 2 },
      ]);
      watch.event('S1', (node) => commitUpTo(node, 3));
      return watch;
    };
    const overwritten = [makeEntry(2, 3)];
    const cutIn = (term: number): CheckedCluster => {
      const watch = copyOfS3();
      watch.event(
        'S3',
        (node) => {
          node.currentTerm = term;
          node.log.entries = [...logWithTerms(1), ...overwritten];
        },
        { persist: makeDiskWrite(overwritten, 2) },
      );
      watch.fsync('S3');
      return watch;
    };
    expect(cutIn(3).quick.violations).toEqual([]);
    expect(cutIn(3).thorough.violations).toEqual([]);
    // Once in memory, once on the disk.
    expect(violatedProperties(cutIn(5).quick.violations)).toEqual(['Truncation Safety']);
    expect(cutIn(5).quick.violations).toHaveLength(2);
  });

  it('is broken by treating a compacted prevLogIndex as a conflict (openraft #511)', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node, disk) => {
      commitUpTo(node, 2);
      compactUpTo(node, 2, 1);
      syncToDisk(node, disk);
    });
    expect(watch.quick.violations).toEqual([]);
    const found = watch.event(
      'S2',
      (node) => {
        node.log.entries = [];
      },
      { persist: makeDiskWrite([], 3) },
    );
    expect(violatedProperties(found)).toEqual(['Truncation Safety']);
  });

  it('holds when a snapshot replaces an uncommitted tail', () => {
    const watch = new CheckedCluster([
      { log: logWithTerms(1, 2, 2), term: 2, commitIndex: 3 },
      { log: logWithTerms(1, 2, 2), term: 2 },
      { log: logWithTerms(1, 1, 1, 1, 1), term: 2 },
    ]);
    const snapshot = testSnapshot(3, 2, { dict: new Map() });
    watch.event(
      'S3',
      (node, disk) => {
        replaceLogWithSnapshot(node, snapshot);
        commitUpTo(node, 3);
        syncToDisk(node, disk);
      },
      { ...deliveryOf(installSnapshot(snapshot)), persist: makeDiskWrite([], 4) },
    );
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('holds when the truncated entries were not committed', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node) => {
      node.currentTerm = 3;
      node.log.entries.push(makeEntry(3, 3), makeEntry(4, 3));
    });
    watch.event('S3', (node) => {
      node.log.entries.length = 2;
    });
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by truncating at the node’s own commitIndex or inside its snapshot', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => {
      compactUpTo(node, 3, 2);
      node.progress['S2'] = makeProgress(3);
    });
    const found = watch.event('S1', () => undefined, { persist: makeDiskWrite([], 3) });
    expect(violatedProperties(found)).toEqual(['Leader Append-Only', 'Truncation Safety']);
    const other = new CheckedCluster([{ log: logWithTerms(1, 1), term: 1 }, {}, {}]);
    other.event('S1', (node) => commitUpTo(node, 1));
    expect(
      violatedProperties(
        other.event(
          'S1',
          (node) => {
            node.log.entries[0] = makeEntry(1, 1, '9');
          },
          { persist: makeDiskWrite([makeEntry(1, 1, '9')], 1) },
        ),
      ),
    ).toContain('Truncation Safety');
  });
});
