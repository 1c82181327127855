import { describe, expect, it, test } from 'vitest';
import type { NodeFrame } from '../contract/frame.ts';
import {
  highestCommittedIndex,
  committedTermAt,
  documentTitleFacts,
  firstDoomedIndex,
  logEntryAt,
  entryCommitStatus,
  highestTerm,
  isStaleLeader,
  lastLogIndex,
  currentLeaders,
  currentLeader,
  termAt,
  displayedClusterTerm,
  votesForMajority,
} from './clusterFacts.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';

describe('the current leader', () => {
  it('is the leader of the highest term, not the first one in the cluster', () => {
    const old = makeNodeFrame('S1', { role: 'leader', currentTerm: 2 });
    const now = makeNodeFrame('S2', { role: 'leader', currentTerm: 4 });
    const frame = makeFrame([old, now, makeNodeFrame('S3', { currentTerm: 4 })]);
    expect(currentLeader(frame)?.id).toBe('S2');
    expect(isStaleLeader(old, frame)).toBe(true);
    expect(isStaleLeader(now, frame)).toBe(false);
    expect(currentLeaders(frame)).toEqual([now]);
  });

  it('is nobody when the leader is down; a paused one still leads', () => {
    const down = makeFrame([makeNodeFrame('S1', { role: 'leader', status: 'down' })]);
    const paused = makeFrame([makeNodeFrame('S1', { role: 'leader', status: 'paused' })]);
    expect(currentLeader(down)).toBeNull();
    expect(currentLeader(paused)?.id).toBe('S1');
  });

  it('determines the displayed term, even if another node has a higher one', () => {
    const leader = makeNodeFrame('S1', { role: 'leader', currentTerm: 2 });
    const frame = makeFrame([leader, makeNodeFrame('S2', { currentTerm: 2 }), makeNodeFrame('S3', { role: 'candidate', currentTerm: 3 })]);
    expect(isStaleLeader(leader, frame)).toBe(false);
    expect([displayedClusterTerm(frame), highestTerm(frame)]).toEqual([2, 3]);
    expect(displayedClusterTerm(makeFrame([makeNodeFrame('S3', { currentTerm: 3 })]))).toBe(3);
  });

  it('needs more than half of the voters, or of the larger set in a joint configuration', () => {
    expect([1, 2, 3, 4, 5, 9].map((size) => votesForMajority(makeVoterConfig(size)))).toEqual([1, 2, 2, 3, 3, 5]);
    const joint = { voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S1', 'S2', 'S3', 'S4', 'S5'], learners: [] };
    expect(votesForMajority(joint)).toBe(3);
  });
});

describe('reading a log', () => {
  const node = makeNodeFrame('S1', { snapshotIndex: 12, snapshotTerm: 1, entries: makeEntries([1, 2], 12) });

  it('offsets indexes by the snapshot', () => {
    expect(lastLogIndex(node)).toBe(14);
    expect(logEntryAt(node, 13)?.index).toBe(13);
    expect(logEntryAt(node, 12)).toBeNull();
    expect(logEntryAt(node, 15)).toBeNull();
  });

  it('knows the term at the end of the snapshot, and none before', () => {
    expect([11, 12, 13, 14, 15].map((index) => termAt(node, index))).toEqual([null, 1, 1, 2, null]);
  });
});

/** The example cluster: S5 leads term 4, and S3 is a stale leader of term 2. */
function pictures(): { nodes: NodeFrame[]; fates: (id: string, from: number, to: number) => string[] } {
  const settled = { snapshotIndex: 12, snapshotTerm: 1 };
  const majority = [1, 2, 2, 3, 3, 4];
  const nodes = [
    makeNodeFrame('S1', { ...settled, currentTerm: 4, entries: makeEntries(majority, 12), commitIndex: 18 }),
    makeNodeFrame('S2', {
      ...settled,
      currentTerm: 4,
      entries: makeEntries([...majority, 4], 12),
      commitIndex: 18,
      durableIndex: 18,
    }),
    makeNodeFrame('S3', {
      ...settled,
      role: 'leader',
      currentTerm: 2,
      entries: makeEntries([1, 2, 2, 2, 2, 2], 12),
      commitIndex: 15,
    }),
    makeNodeFrame('S4', { ...settled, currentTerm: 2, entries: makeEntries([1, 2, 2, 2, 2], 12), commitIndex: 15 }),
    makeNodeFrame('S5', {
      ...settled,
      role: 'leader',
      currentTerm: 4,
      entries: makeEntries([...majority, 4], 12),
      commitIndex: 18,
    }),
  ];
  const frame = makeFrame(nodes);
  const fates = (id: string, from: number, to: number) => {
    const node = nodes.find((each) => each.id === id);
    if (node === undefined) throw new Error(id);
    return Array.from({ length: to - from + 1 }, (_, i) => entryCommitStatus(frame, node, from + i));
  };
  return { nodes, fates };
}

describe('an entry’s commit status', () => {
  it('is committed, durable, memory or doomed as expected in a cluster with a stale leader', () => {
    const { nodes, fates } = pictures();
    expect(highestCommittedIndex(makeFrame(nodes))).toBe(18);
    expect(fates('S5', 18, 19)).toEqual(['committed', 'durable']);
    expect(fates('S2', 18, 19)).toEqual(['committed', 'memory']);
    expect(fates('S3', 15, 18)).toEqual(['committed', 'doomed', 'doomed', 'doomed']);
    expect(fates('S4', 15, 17)).toEqual(['committed', 'doomed', 'doomed']);
  });

  it('is committed even where the node itself does not know yet', () => {
    const knows = makeNodeFrame('S1', { entries: makeEntries([1, 1]), commitIndex: 2 });
    const lags = makeNodeFrame('S2', { entries: makeEntries([1, 1]), commitIndex: 0 });
    expect(entryCommitStatus(makeFrame([knows, lags]), lags, 2)).toBe('committed');
  });

  it('is doomed from a conflict with a committed entry onward, but not from a conflict with an uncommitted one', () => {
    const hopes = makeNodeFrame('S1', { role: 'leader', currentTerm: 3, entries: makeEntries([1, 3]) });
    const leader = makeNodeFrame('S1', { role: 'leader', currentTerm: 3, entries: makeEntries([1, 3]), commitIndex: 2 });
    const other = makeNodeFrame('S2', { currentTerm: 3, entries: makeEntries([1, 2, 2, 2]) });
    expect(entryCommitStatus(makeFrame([hopes, other]), other, 2)).toBe('durable');
    const frame = makeFrame([leader, other]);
    expect([1, 2, 3, 4].map((index) => entryCommitStatus(frame, other, index))).toEqual(['committed', 'doomed', 'doomed', 'doomed']);
    expect(firstDoomedIndex(frame, leader)).toBe(Infinity);
  });

  it('is durable, not doomed, if the log is merely longer than the leader’s', () => {
    const leader = makeNodeFrame('S1', { role: 'leader', currentTerm: 3, entries: makeEntries([1]) });
    const longer = makeNodeFrame('S2', { currentTerm: 3, entries: makeEntries([1, 2]) });
    expect(entryCommitStatus(makeFrame([leader, longer]), longer, 2)).toBe('durable');
  });

  it('is doomed by a conflicting committed entry, even on the only leader', () => {
    const old = makeNodeFrame('S1', { role: 'leader', currentTerm: 2, entries: makeEntries([1, 2]) });
    const knows = makeNodeFrame('S2', { currentTerm: 3, entries: makeEntries([1, 3]), commitIndex: 2 });
    expect(entryCommitStatus(makeFrame([old, knows]), old, 2)).toBe('doomed');
    expect(entryCommitStatus(makeFrame([old, knows]), knows, 2)).toBe('committed');
  });

  it('counts an unfsynced doomed entry as doomed, and an unfsynced other one as memory', () => {
    const leader = makeNodeFrame('S1', { role: 'leader', currentTerm: 3, entries: makeEntries([1, 3]), commitIndex: 2 });
    const doomed = makeNodeFrame('S2', { entries: makeEntries([1, 2]), durableIndex: 0 });
    const frame = makeFrame([leader, doomed]);
    expect(entryCommitStatus(frame, doomed, 2)).toBe('doomed');
    expect(entryCommitStatus(makeFrame([doomed]), doomed, 1)).toBe('memory');
  });

  it('is recomputed for a new frame after the log changes', () => {
    const leader = makeNodeFrame('S1', { role: 'leader', currentTerm: 2, entries: makeEntries([2]), commitIndex: 1 });
    const before = makeNodeFrame('S2', { entries: makeEntries([1]) });
    const after = makeNodeFrame('S2', { entries: makeEntries([2]) });
    expect(entryCommitStatus(makeFrame([leader, before]), before, 1)).toBe('doomed');
    expect(entryCommitStatus(makeFrame([leader, after]), after, 1)).toBe('committed');
  });
});

describe('a committed entry after the nodes that knew of the commit have crashed', () => {
  const holds = makeNodeFrame('S2', { entries: makeEntries([1, 3, 3]), commitIndex: 1 });
  const stray = makeNodeFrame('S3', { entries: makeEntries([1, 2]), commitIndex: 1 });
  const frame = makeFrame([makeNodeFrame('S1', { status: 'down' }), holds, stray], { committedEver: { index: 2, term: 3 } });

  it('is still committed, and what conflicts with it is still doomed', () => {
    expect(highestCommittedIndex(frame)).toBe(2);
    expect(committedTermAt(frame, 2)).toBe(3);
    expect([1, 2, 3].map((index) => entryCommitStatus(frame, holds, index))).toEqual(['committed', 'committed', 'durable']);
    expect([1, 2].map((index) => entryCommitStatus(frame, stray, index))).toEqual(['committed', 'doomed']);
  });

  it('counts as uncommitted if the frame has no committedEver', () => {
    expect(highestCommittedIndex(makeFrame([holds, stray]))).toBe(1);
    expect(entryCommitStatus(makeFrame([holds, stray]), holds, 2)).toBe('durable');
  });
});

describe('commit status with different snapshot indexes', () => {
  it('takes committed terms from the node whose log reaches furthest back', () => {
    const compacted = makeNodeFrame('S1', { snapshotIndex: 3, snapshotTerm: 2, commitIndex: 3 });
    const whole = makeNodeFrame('S2', { entries: makeEntries([1, 2, 2]), commitIndex: 2 });
    const stray = makeNodeFrame('S3', { entries: makeEntries([1, 1]) });
    const frame = makeFrame([compacted, whole, stray]);
    expect([1, 2, 3, 4].map((index) => committedTermAt(frame, index))).toEqual([1, 2, 2, null]);
    expect(entryCommitStatus(frame, stray, 1)).toBe('committed');
    expect(entryCommitStatus(frame, stray, 2)).toBe('doomed');
  });

  it('relies on Log Matching if every node that knows of the commit has compacted the entry', () => {
    const compacted = makeNodeFrame('S1', { snapshotIndex: 3, snapshotTerm: 2, commitIndex: 3 });
    const agrees = makeNodeFrame('S2', { entries: makeEntries([1, 2, 2]) });
    const differs = makeNodeFrame('S3', { entries: makeEntries([1, 1, 1]) });
    const frame = makeFrame([compacted, agrees, differs]);
    expect(entryCommitStatus(frame, agrees, 1)).toBe('committed');
    expect(entryCommitStatus(frame, differs, 3)).toBe('doomed');
    expect(entryCommitStatus(frame, compacted, 2)).toBe('committed');
  });
});

const config = makeVoterConfig(3);
const leads = makeNodeFrame('S2', { role: 'leader', currentTerm: 4, config });
const invariant = { number: 4, property: 'Log Matching', section: 'P5.3', sentence: '', figure3: true };
const violation = {
  property: 'Log Matching',
  time: 1,
  event: 1,
  detail: { kind: 'noVoter', node: 'S1', index: 2 } as const,
  nodes: [],
  index: null,
};

test('the document title has the leader, the term and whether the leader is blocked', () => {
  const title = (frame: Parameters<typeof makeFrame>[0]) => documentTitleFacts({ phase: 'ready', trouble: null, frame: makeFrame(frame) });
  const [S1, later] = [makeNodeFrame('S1', { currentTerm: 4 }), makeNodeFrame('S3', { currentTerm: 5 })];
  expect(title([S1, leads])).toEqual({ is: 'leads', leaders: ['S2'], term: 4, hindered: false });
  expect(title([later])).toEqual({ is: 'leaderless', term: 5 });
  // Nobody else was elected: a higher term alone changes nothing.
  expect(title([S1, leads, later])).toEqual({ is: 'leads', leaders: ['S2'], term: 4, hindered: false });
  expect(title([leads, later])).toEqual({ is: 'leads', leaders: ['S2'], term: 4, hindered: true });
});

test('the document title shows a violation instead of the leader', () => {
  const frame = makeFrame([leads], { invariants: [{ ...invariant, violation }] });
  expect(documentTitleFacts({ phase: 'ready', trouble: null, frame })).toEqual({ is: 'violated', property: 'Log Matching' });
});

test('the document title ignores the frame while starting and after the engine has died', () => {
  expect(documentTitleFacts({ phase: 'boot', trouble: null, frame: makeFrame([leads]) })).toEqual({ is: 'starting' });
  expect(documentTitleFacts({ phase: 'ready', trouble: { is: 'died', reason: '' }, frame: makeFrame([leads]) })).toEqual({ is: 'stopped' });
});
