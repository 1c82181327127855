import { describe, expect, it } from 'vitest';
import { traceEvent } from '../trace/event.testkit.ts';
import { invariants } from './invariants.ts';
import {
  becomeCandidate,
  clusterWithCommit,
  clusterWithLeader,
  becomeLeader,
  logWithTerms,
  violatedProperties,
  syncToDisk,
  CheckedCluster,
} from './checkedCluster.testkit.ts';

describe('createChecker', () => {
  it('returns the same empty array for every event without a violation', () => {
    const watch = clusterWithLeader();
    const first = watch.event('S1', () => undefined);
    expect(first).toEqual([]);
    expect(watch.event('S2', () => undefined)).toBe(first);
    expect(watch.quick.afterEvent(traceEvent({ node: null }), watch.slots)).toBe(first);
  });

  it('reports the time, event and nodes of a violation', () => {
    const watch = clusterWithLeader();
    watch.event(
      'S1',
      (node) => {
        node.votedFor = null;
      },
      { time: 12.5 },
    );
    expect(watch.quick.violations).toEqual([
      {
        property: 'One Vote',
        time: 12.5,
        event: 4,
        detail: { kind: 'voteTakenBack', node: 'S1', term: 2, votedFor: 'S1' },
        nodes: ['S1'],
        index: null,
      },
      {
        property: 'Votes For Oneself',
        time: 12.5,
        event: 4,
        detail: { kind: 'leadsWithoutOwnVote', node: 'S1', term: 2, votedFor: null },
        nodes: ['S1'],
        index: null,
      },
    ]);
  });

  it('reports a repeated violation once, and at most ten of a kind', () => {
    const watch = clusterWithCommit();
    for (let i = 0; i < 40; i += 1) {
      watch.event('S1', (node) => {
        node.lastApplied = 3 + (i % 30);
      });
    }
    const order = watch.quick.violations.filter((v) => v.property === 'State Order');
    expect(order).toHaveLength(10);
    expect(new Set(order.map((v) => JSON.stringify(v.detail))).size).toBe(10);
  });

  it('a clone keeps the earlier commits and is unaffected by later events in the original', () => {
    const watch = clusterWithCommit();
    const before = watch.quick.clone();
    const wrong = (): void => {
      watch.event('S3', (node, disk) => {
        becomeCandidate(node);
        node.currentTerm = 3;
        syncToDisk(node, disk);
      });
      watch.grantVotes('S3', 'S2');
      watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    };
    wrong();
    expect(violatedProperties(watch.quick.violations)).toEqual(['Leader Completeness']);
    expect(before.violations).toEqual([]);
    // The clone sees the same end state in one event and remembers the commit from before.
    const found = before.afterEvent(traceEvent({ node: 'S3' }), watch.slots);
    expect(violatedProperties(found)).toEqual(['Leader Completeness']);
    expect(watch.quick.clone().violations).toEqual(watch.quick.violations);
  });

  it('checks nodes that join later, also in a clone taken before they joined', () => {
    const watch = clusterWithCommit();
    const before = watch.quick.clone();
    expect(watch.join('S4')).toEqual([]);
    watch.event('S4', (node, disk) => {
      node.currentTerm = 2;
      node.votedFor = 'S1';
      syncToDisk(node, disk);
    });
    const second = watch.event('S4', (node) => {
      node.votedFor = 'S2';
    });
    expect(violatedProperties(second)).toEqual(['One Vote']);
    watch.crash('S4');
    watch.restart('S4');
    expect(watch.quick.violations).toHaveLength(1);
    expect(violatedProperties(watch.thorough.violations)).toEqual(['One Vote']);
    expect(before.afterEvent(traceEvent({ node: 'S4' }), watch.slots)).toEqual([]);
    watch.join('S5');
    const wrong = watch.event('S5', (node) => {
      node.currentTerm = 2;
      node.votedFor = 'S5';
      becomeLeader(node, 'S1');
    });
    expect(violatedProperties(wrong)).toEqual(['Election Safety']);
    expect(violatedProperties(before.afterEvent(traceEvent({ node: 'S5' }), watch.slots))).toEqual(['Election Safety']);
  });

  it('checks the initial state of a running node at once, and that of a stopped node when it restarts', () => {
    const watch = new CheckedCluster([{ log: logWithTerms(1), term: 1, commitIndex: 2 }, { log: logWithTerms(2), term: 1, up: false }, {}]);
    expect(watch.quick.violations.map(({ property, event, nodes }) => [property, event, nodes])).toEqual([['State Order', 0, ['S1']]]);
    expect(violatedProperties(watch.restart('S2'))).toEqual(['State Order']);
  });

  it('checks the node list passed with each event, not a cached one', () => {
    const watch = clusterWithLeader();
    const slots = structuredClone(watch.slots);
    const node = slots[1]?.node;
    if (node === null || node === undefined) throw new Error('S2 is up');
    node.commitIndex = 9;
    expect(violatedProperties(watch.quick.afterEvent(traceEvent({ node: 'S2' }), slots))).toEqual(['State Order']);
  });
});

describe('invariants', () => {
  it('are numbered 1 to 16, and the five from Figure 3 are marked', () => {
    expect(invariants.map(({ number }) => number)).toEqual(Array.from({ length: 16 }, (_, i) => i + 1));
    expect(invariants.filter(({ figure3 }) => figure3).map(({ property }) => property)).toEqual([
      'Election Safety',
      'Leader Append-Only',
      'Log Matching',
      'Leader Completeness',
      'State Machine Safety',
    ]);
  });
});
