import { describe, expect, it } from 'vitest';
import { installSnapshot, testSnapshot } from '../../raft/node.testkit.ts';
import type { NodeId } from '../../raft/types.ts';
import {
  appendToLog,
  deliveryOf,
  becomeCandidate,
  commitUpTo,
  clusterWithCommit,
  compactUpTo,
  appendConfiguration,
  clusterWithLeader,
  makeEntry,
  becomeLeader,
  violatedProperties,
  replaceLogWithSnapshot,
  syncToDisk,
  CheckedCluster,
  makeDiskWrite,
} from '../checkedCluster.testkit.ts';

/** Returns the properties that S1, the leader with entry 3 committed, violates by appending this configuration. */
function appending(voters: readonly NodeId[], outgoing: readonly NodeId[] = []): string[] {
  return violatedProperties(clusterWithCommit().event('S1', (node) => appendConfiguration(node, voters, outgoing)));
}

describe('Configurations', () => {
  it('hold through a whole joint change', () => {
    const watch = clusterWithCommit();
    const holds = (): void => {
      watch.event('S1', (node, disk) => syncToDisk(node, disk));
      for (const id of ['S2', 'S3']) {
        watch.event(id, (node, disk) => {
          const { log, config, configIndex } = watch.node('S1');
          node.currentTerm = 2;
          node.log.entries = log.entries.slice();
          Object.assign(node, { config, configIndex });
          syncToDisk(node, disk);
        });
      }
    };
    watch.event('S1', (node) => appendConfiguration(node, ['S1', 'S2', 'S3', 'S4'], ['S1', 'S2', 'S3']));
    holds();
    watch.event('S1', (node) => {
      commitUpTo(node, 4);
      appendConfiguration(node, ['S1', 'S2', 'S3', 'S4']);
    });
    holds();
    watch.join('S4');
    watch.event('S1', (node) => {
      commitUpTo(node, 5);
      compactUpTo(node, 5, 2);
    });
    expect(watch.thorough.violations).toEqual([]);
    expect(watch.quick.violations).toEqual([]);
  });

  it('are broken by a second change before the first is committed', () => {
    const watch = clusterWithCommit();
    expect(watch.event('S1', (node) => appendConfiguration(node, ['S1', 'S2']))).toEqual([]);
    const found = watch.event('S1', (node) => appendConfiguration(node, ['S1', 'S2', 'S3']));
    expect(violatedProperties(found)).toEqual(['Configurations']);
    expect(found[0]?.detail).toEqual({
      kind: 'twoChanges',
      node: 'S1',
      index: 5,
      term: 2,
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
      before: { config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] }, index: 4 },
    });
    const leaving = clusterWithCommit();
    leaving.event('S1', (node) => appendConfiguration(node, ['S1', 'S2', 'S3', 'S4'], ['S1', 'S2', 'S3']));
    expect(violatedProperties(leaving.event('S1', (node) => appendConfiguration(node, ['S1', 'S2', 'S3', 'S4'])))).toEqual([
      'Configurations',
    ]);
  });

  it('are broken by a leader that has committed nothing of its own term (the bug of 2015)', () => {
    const found = clusterWithLeader().event('S1', (node) => appendConfiguration(node, ['S1', 'S2']));
    expect(violatedProperties(found)).toEqual(['Configurations']);
    expect(found[0]?.detail).toEqual({
      kind: 'changedTooSoon',
      node: 'S1',
      index: 4,
      term: 2,
      config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] },
      commitIndex: 0,
      commitTerm: 0,
    });
  });

  it('are broken by a configuration whose quorums may not overlap those of the previous one', () => {
    expect(appending(['S1', 'S2', 'S3', 'S4'])).toEqual([]);
    expect(appending(['S1', 'S2', 'S3', 'S4', 'S5'])).toEqual(['Configurations']);
    expect(appending(['S1', 'S2', 'S3', 'S4', 'S5'], ['S1', 'S2', 'S3'])).toEqual([]);
    expect(appending(['S4'])).toEqual(['Configurations']);
    expect(appending(['S4'], ['S1', 'S2', 'S3'])).toEqual([]);
    expect(appending([])).toEqual(['Configurations']);
  });

  it('are broken by a node that ignores an appended configuration or keeps a truncated one', () => {
    const watch = clusterWithCommit();
    watch.event('S1', (node) => appendConfiguration(node, ['S1', 'S2']));
    const joint = watch.node('S1').log.entries.slice(3);
    const late = watch.event('S2', (node) => appendToLog(node, ...joint));
    expect(violatedProperties(late)).toEqual(['Configurations']);
    expect(late[0]?.detail).toEqual({
      kind: 'goesByOther',
      node: 'S2',
      goesBy: { config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] }, index: 0 },
      latest: { config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] }, index: 4 },
      lastIndex: 4,
    });
    const other = clusterWithCommit();
    other.event('S3', (node) => {
      node.currentTerm = 2;
      appendToLog(node, makeEntry(3, 2));
    });
    other.event('S1', (node) => appendConfiguration(node, ['S1', 'S2']));
    other.event('S3', (node) => {
      appendToLog(node, ...other.node('S1').log.entries.slice(3));
      Object.assign(node, { config: other.node('S1').config, configIndex: 4 });
    });
    expect(other.quick.violations).toEqual([]);
    // An entry of term 3 overwrites the configuration entry, but S3 keeps using that configuration.
    const cut = other.event(
      'S3',
      (node) => {
        node.currentTerm = 3;
        node.log.entries[3] = makeEntry(4, 3);
      },
      { persist: makeDiskWrite([makeEntry(4, 3)], 4) },
    );
    expect(violatedProperties(cut)).toEqual(['Configurations']);
  });

  it('are broken by a node that installs a snapshot without adopting its configuration', () => {
    const config = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    const restored = (takesOver: boolean): string[] => {
      const watch = clusterWithCommit();
      watch.event('S1', (node, disk) => {
        appendConfiguration(node, ['S1', 'S2']);
        syncToDisk(node, disk);
      });
      watch.event('S2', (node, disk) => {
        node.log.entries = watch.node('S1').log.entries.slice();
        Object.assign(node, { config, configIndex: 4 });
        syncToDisk(node, disk);
      });
      watch.event('S1', (node) => {
        commitUpTo(node, 4);
        compactUpTo(node, 4, 2);
      });
      const snapshot = testSnapshot(4, 2, { dict: new Map(), config, configIndex: 4 });
      watch.event(
        'S3',
        (node) => {
          node.currentTerm = 2;
          replaceLogWithSnapshot(node, snapshot);
          commitUpTo(node, 4);
          if (takesOver) Object.assign(node, { config, configIndex: 4 });
        },
        deliveryOf(installSnapshot(snapshot)),
      );
      expect(violatedProperties(watch.thorough.violations)).toEqual(violatedProperties(watch.quick.violations));
      return violatedProperties(watch.quick.violations);
    };
    expect(restored(true)).toEqual([]);
    expect(restored(false)).toEqual(['Configurations']);
  });

  it('may include several uncommitted changes in the initial log', () => {
    const change = (index: number, voters: readonly NodeId[]) =>
      ({ index, term: 1, command: { config: { voters, votersOutgoing: [], learners: [] } } }) as const;
    const log = [change(1, ['S1', 'S2']), change(2, ['S1'])];
    const watch = new CheckedCluster([{ log, term: 1 }, { log, term: 1 }, {}]);
    expect(watch.quick.violations).toEqual([]);
    watch.event('S1', becomeCandidate);
    watch.event('S1', (node, disk) => {
      syncToDisk(node, disk);
      becomeLeader(node);
    });
    expect(watch.thorough.violations).toEqual([]);
  });
});
