import { describe, expect, it } from 'vitest';
import type { NodeFrame } from '../contract/frame.ts';
import { makeProgress } from './why/manualCluster.testkit.ts';
import { findCommitBlocker, votersHoldingEntry, type ReplicaCountingMode, votersOf } from './entryCopies.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig as voters } from './frame.testkit.ts';

const match = (matchIndex: number) => makeProgress(matchIndex + 1, matchIndex);

function leaderS1(is: Partial<NodeFrame>): NodeFrame {
  return makeNodeFrame('S1', { role: 'leader', currentTerm: 2, ...is });
}

describe('copies of an entry', () => {
  const leader = leaderS1({ entries: makeEntries([1, 2]), durableIndex: 1, progress: { S2: match(2), S3: match(0) } });
  const onDisk = makeNodeFrame('S2', { entries: makeEntries([1, 2]) });
  const frame = makeFrame([leader, onDisk, makeNodeFrame('S3', { entries: makeEntries([1, 2]), durableIndex: 1 })]);

  it('follow matchIndex and the leader’s own disk in the leader view', () => {
    expect(votersHoldingEntry(frame, 1, 'leader')).toEqual([true, true, false]);
    expect(votersHoldingEntry(frame, 2, 'leader')).toEqual([false, true, false]);
  });

  it('follow the nodes’ disks in the disks view, even if the leader doesn’t know yet', () => {
    expect(votersHoldingEntry(frame, 1, 'disks')).toEqual([true, true, true]);
    expect(votersHoldingEntry(frame, 2, 'disks')).toEqual([false, true, false]);
  });

  it('do not count another entry at the same index', () => {
    const other = makeFrame([leaderS1({ entries: makeEntries([2]) }), makeNodeFrame('S2', { entries: makeEntries([1]) })]);
    expect(votersHoldingEntry(other, 1, 'disks')).toEqual([true, false]);
  });

  it('are of the committed entry even when the newest leader has another', () => {
    const broken = makeFrame([
      leaderS1({ entries: makeEntries([2]) }),
      makeNodeFrame('S2', { entries: makeEntries([1]), commitIndex: 1 }),
      makeNodeFrame('S3', { entries: makeEntries([1]) }),
    ]);
    expect(votersHoldingEntry(broken, 1, 'disks')).toEqual([false, true, true]);
  });

  it('are of the most common entry while no node leads, as in Figure 8 of the paper', () => {
    const holding = (...terms: number[]) => makeFrame(terms.map((term, i) => makeNodeFrame(`S${i + 1}`, { entries: makeEntries([term]) })));
    expect(votersHoldingEntry(holding(2, 2, 3), 1, 'disks')).toEqual([true, true, false]);
    expect(votersHoldingEntry(holding(2, 3), 1, 'disks')).toEqual([false, true]);
  });

  it('include snapshots that cover the entry', () => {
    const snapshot = makeNodeFrame('S2', { snapshotIndex: 5, snapshotTerm: 2, commitIndex: 5 });
    expect(votersHoldingEntry(makeFrame([leaderS1({}), snapshot]), 3, 'disks')).toEqual([false, true]);
  });

  it('count voters only', () => {
    const config = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
    const nodes = ['S1', 'S2', 'S3'].map((id) => makeNodeFrame(id, { config }));
    expect(votersOf(makeFrame(nodes)).map((node) => node.id)).toEqual(['S1', 'S2']);
  });
});

describe('findCommitBlocker', () => {
  it('reports the number of missing copies', () => {
    const config = voters(5);
    const leader = leaderS1({ config, entries: makeEntries([1, 2]), commitIndex: 1, progress: { S2: match(1) } });
    const rest = ['S2', 'S3', 'S4', 'S5'].map((id) => makeNodeFrame(id, { config }));
    expect(findCommitBlocker(makeFrame([leader, ...rest]), 'leader')).toEqual({ kind: 'copies', missing: 2 });
  });

  it.each([
    ['S1 S2 S3 S4', 2],
    ['S1 S4 S5', 2],
    ['S3 S4 S5', 2],
    ['S4 S5', 3],
  ])('counts the copies that both majorities need while the voters S1 S2 S3 change to %s', (next, missing) => {
    const config = { voters: next.split(' '), votersOutgoing: ['S1', 'S2', 'S3'], learners: [] };
    const leader = leaderS1({ config, entries: makeEntries([2]), durableIndex: 1 });
    const rest = ['S2', 'S3', 'S4', 'S5'].map((id) => makeNodeFrame(id, { config }));
    expect(findCommitBlocker(makeFrame([leader, ...rest]), 'leader')).toEqual({ kind: 'copies', missing });
  });

  it('counts an unacknowledged copy as missing in the leader view, but not in the disks view', () => {
    const leader = leaderS1({ entries: makeEntries([2]), progress: { S2: match(0), S3: match(0) } });
    const frame = makeFrame([leader, makeNodeFrame('S2', { entries: makeEntries([2]), durableIndex: 1 }), makeNodeFrame('S3')]);
    expect(['leader', 'disks'].map((view) => findCommitBlocker(frame, view as ReplicaCountingMode))).toEqual([
      { kind: 'copies', missing: 1 },
      { kind: 'copies', missing: 0 },
    ]);
  });

  it('requires an entry of the leader’s own term, however many copies older entries have (Figure 8)', () => {
    const leader = leaderS1({ currentTerm: 4, entries: makeEntries([1, 2]), progress: { S2: match(2), S3: match(2) } });
    const frame = makeFrame([leader, makeNodeFrame('S2'), makeNodeFrame('S3')]);
    expect(findCommitBlocker(frame, 'leader')).toEqual({ kind: 'ownTerm', term: 4 });
  });

  it('counts copies of the first current-term entry if older entries precede it', () => {
    const leader = leaderS1({ entries: makeEntries([1, 1, 2]), progress: { S2: match(2), S3: match(2) } });
    const frame = makeFrame([leader, makeNodeFrame('S2'), makeNodeFrame('S3')]);
    expect(findCommitBlocker(frame, 'leader')).toEqual({ kind: 'copies', missing: 1, of: 3 });
  });

  it('reports a missing leader, and no blocker when everything is committed', () => {
    const waits = makeNodeFrame('S1', { entries: makeEntries([1]) });
    expect(findCommitBlocker(makeFrame([waits]), 'leader')).toEqual({ kind: 'leader' });
    expect(findCommitBlocker(makeFrame([leaderS1({ entries: makeEntries([2]), commitIndex: 1 })]), 'leader')).toEqual({ kind: 'none' });
    expect(findCommitBlocker(makeFrame([makeNodeFrame('S1')]), 'leader')).toEqual({ kind: 'none' });
  });
});
