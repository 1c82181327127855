import { describe, expect, it } from 'vitest';
import type { Note } from '../../raft/notes.ts';
import { installSnapshot, testSnapshot } from '../../raft/node.testkit.ts';
import type { DictCommand, Entry } from '../../raft/types.ts';
import {
  appendToLog,
  deliveryOf,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  clusterWithLeader,
  makeEntry,
  logWithTerms,
  violatedProperties,
  replaceLogWithSnapshot,
  CheckedCluster,
} from '../checkedCluster.testkit.ts';

const applied = (from: number, to: number): { readonly notes: readonly Note[] } => ({
  notes: [{ what: 'applied', rule: 'appliesInOrder', values: { from, to } }],
});

const installed = (lastIncludedIndex: number, lastIncludedTerm: number): Note => ({
  what: 'snapshotInstalled',
  rule: 'keepsTail',
  values: { lastIncludedIndex, lastIncludedTerm, haveTerm: null, kept: 0, dropped: 0 },
});

describe('State Machine Safety', () => {
  it('holds when a follower commits the same entries as the leader', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node) => commitUpTo(node, 3), applied(1, 3));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by a follower that commits its own conflicting entry', () => {
    const watch = clusterWithCommit();
    watch.event('S3', (node) => appendToLog(node, makeEntry(3, 1, '7')));
    const found = watch.event('S3', (node) => commitUpTo(node, 3));
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
    expect(found[0]?.detail).toEqual({
      kind: 'commitsOther',
      node: 'S3',
      entry: { index: 3, term: 1, command: { set: ['x', '7'] } },
      other: 'S1',
      otherEntry: { index: 3, term: 2, command: null },
      commitTerm: 2,
    });
  });

  it('is broken by two nodes that start with different committed entries', () => {
    const watch = new CheckedCluster([
      { log: logWithTerms(1, 1), term: 2, commitIndex: 2 },
      { log: logWithTerms(1, 2), term: 2, commitIndex: 2 },
      {},
    ]);
    expect(violatedProperties(watch.quick.violations)).toContain('State Machine Safety');
  });

  it('is broken by an entry that changed between commit and application', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node) => {
      node.commitIndex = 3;
    });
    watch.event('S2', (node) => {
      node.log.entries[2] = makeEntry(3, 1);
    });
    const found = watch.event('S2', (node) => {
      node.lastApplied = 3;
    });
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
    expect(found[0]?.detail).toEqual({
      kind: 'appliesOther',
      node: 'S2',
      entry: { index: 3, term: 1, command: null },
      other: 'S1',
      otherEntry: { index: 3, term: 2, command: null },
    });
  });

  it('is broken by application that skips or repeats an index', () => {
    for (const from of [2, 3]) {
      const watch = clusterWithCommit();
      const found = watch.event('S2', (node) => commitUpTo(node, 3), applied(from, 3));
      expect(violatedProperties(found)).toEqual(['State Machine Safety']);
      expect(found[0]?.detail).toEqual({ kind: 'appliesOutOfOrder', node: 'S2', from, lastApplied: 0 });
    }
    const watch = clusterWithCommit();
    watch.event('S2', (node) => commitUpTo(node, 2), applied(1, 2));
    expect(violatedProperties(watch.event('S2', (node) => commitUpTo(node, 3), applied(2, 3)))).toEqual(['State Machine Safety']);
  });

  it('requires applying to resume right after an installed snapshot', () => {
    const after = (from: number): string[] => {
      const watch = clusterWithCommit();
      watch.event('S1', (node) => compactUpTo(node, 2, 1));
      watch.event(
        'S3',
        (node) => {
          node.currentTerm = 2;
          replaceLogWithSnapshot(node, testSnapshot(2, 1, { dict: new Map() }), [makeEntry(3, 2)]);
          commitUpTo(node, 3);
        },
        { ...deliveryOf(installSnapshot(testSnapshot(2, 1))), notes: [installed(2, 1), ...applied(from, 3).notes] },
      );
      expect(violatedProperties(watch.thorough.violations)).toEqual(violatedProperties(watch.quick.violations));
      return violatedProperties(watch.quick.violations);
    };
    expect(after(3)).toEqual([]);
    expect(after(1)).toEqual(['State Machine Safety']);
  });

  it('compares committed entries that follow a snapshot', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S3', (node) => {
      appendToLog(node, makeEntry(3, 1, '7'));
      compactUpTo(node, 2, 1);
      commitUpTo(node, 3);
    });
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
    expect(found[0]?.index).toBe(3);
  });

  it('lets a node compact in the step in which it applies', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node) => commitUpTo(node, 2), applied(1, 2));
    watch.event(
      'S2',
      (node) => {
        commitUpTo(node, 3);
        compactUpTo(node, 3, 2);
      },
      applied(3, 3),
    );
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by a compaction that loses the last included term', () => {
    const watch = clusterWithCommit();
    const found = watch.event('S1', (node) => compactUpTo(node, 2, 0));
    expect(violatedProperties(found)).toContain('State Machine Safety');
  });

  it('is broken by a snapshot that ends in an entry nobody committed', () => {
    const watch = clusterWithLeader();
    const found = watch.event(
      'S2',
      (node) => {
        replaceLogWithSnapshot(node, testSnapshot(2, 1, { dict: new Map() }));
        commitUpTo(node, 2);
      },
      deliveryOf(installSnapshot(testSnapshot(2, 1))),
    );
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
    expect(found[0]?.detail).toEqual({ kind: 'snapshotOfUncommitted', node: 'S2', index: 2, term: 1, committed: null });
    const other = clusterWithCommit();
    const wrong = other.event('S3', (node) => {
      node.log = { entries: [], snapshotIndex: 2, snapshotTerm: 0 };
      commitUpTo(node, 2);
    });
    expect(violatedProperties(wrong)).toContain('State Machine Safety');
  });

  it('is broken, for the thorough checker, by dicts that differ at the same lastApplied', () => {
    const watch = clusterWithCommit();
    watch.event('S2', (node) => {
      commitUpTo(node, 3);
      node.dict.set('x', '1');
    });
    expect(watch.quick.violations).toEqual([]);
    expect(violatedProperties(watch.thorough.violations)).toEqual(['State Machine Safety']);
  });
});

const at = (index: number, command: DictCommand): Entry => ({ index, term: 1, command });
const twice: DictCommand = { append: ['list', 'a'], client: 'c', seq: 1 };

/** Two nodes with these entries, which S1 has committed. */
function started(...commands: DictCommand[]): CheckedCluster {
  const log = commands.map((command, i) => at(i + 1, command));
  return new CheckedCluster([
    { term: 1, log, commitIndex: log.length },
    { term: 1, log },
  ]);
}

describe('the check of an applied entry’s effect', () => {
  it('passes when the nodes reach the same state', () => {
    const watch = started({ set: ['x', '7'] }, { append: ['list', 'a'] }, { delete: 'x' });
    for (let index = 1; index <= 3; index += 1) watch.event('S2', (node) => commitUpTo(node, index));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it.each([
    ['set', { set: ['x', '7'] }, '7'],
    ['delete', { delete: 'x' }, null],
    ['append', { append: ['x', 'a'] }, { length: 1, last: 'a' }],
  ] as const)('reports a wrong value after %s', (_, command, wanted) => {
    const watch = started(command);
    const found = watch.event('S2', (node) => {
      commitUpTo(node, 1);
      node.dict.set('x', '8');
    });
    expect(violatedProperties(found)).toEqual(['State Machine Safety']);
    expect(found[0]?.detail).toEqual({ kind: 'otherEffect', node: 'S2', index: 1, key: 'x', has: '8', wanted });
  });

  it('covers every key when one step applies several entries', () => {
    const watch = started({ set: ['x', '1'] }, { set: ['y', '1'] }, { set: ['x', '2'] });
    expect(watch.event('S2', (node) => commitUpTo(node, 3))).toEqual([]);
    const other = started({ set: ['x', '1'] }, { set: ['y', '1'] }, { set: ['x', '2'] });
    const found = other.event('S2', (node) => {
      commitUpTo(node, 3);
      node.dict.delete('y');
    });
    expect(found.map(({ index }) => index)).toEqual([2]);
  });
});

describe('a duplicate client command', () => {
  it('causes no violation if it takes effect once', () => {
    const watch = started(twice, twice, { append: ['list', 'b'] });
    for (let index = 1; index <= 3; index += 1) watch.event('S2', (node) => commitUpTo(node, index));
    expect(watch.node('S2').dict.get('list')).toEqual(['a', 'b']);
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('violates Linearizability if it takes effect twice', () => {
    const watch = started(twice, twice);
    watch.event('S2', (node) => commitUpTo(node, 1));
    const found = watch.event('S2', (node) => {
      commitUpTo(node, 2);
      node.dict.set('list', ['a', 'a']);
    });
    expect(violatedProperties(found)).toEqual(['Linearizability']);
    expect(found[0]?.detail).toEqual({ kind: 'effectTwice', node: 'S2', index: 2, key: 'list', has: ['a', 'a'] });
  });

  it('violates Linearizability if it takes effect twice within one step', () => {
    const watch = started(twice, twice, { append: ['list', 'b'] });
    const found = watch.event('S2', (node) => {
      commitUpTo(node, 3);
      node.dict.set('list', ['a', 'a', 'b']);
    });
    expect(violatedProperties(found)).toEqual(['Linearizability']);
  });
});
