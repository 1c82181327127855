import { describe, expect, it } from 'vitest';
import type { InstallSnapshotReply } from './messages.ts';
import { createTestNode, entriesWithTerms, snapshotReply, testProgress } from './node.testkit.ts';
import { maxCompactableIndex, trackSnapshotCatchUp } from './retention.ts';
import { paperRules } from './rules.ts';
import type { FollowerProgress, FollowerSnapshotCatchUp, RaftNode } from './state.ts';
import { beginStep } from './step.ts';
import type { LocalMs, LogIndex } from './types.ts';

interface LeaderSpec {
  readonly lastApplied?: LogIndex;
  readonly threshold?: number | null;
  /** The time at which the leader decides. Its followers last replied at 0, and the minimum election timeout is 150 ms. */
  readonly now?: LocalMs;
}

/** Creates a leader whose snapshot ends at index 100. Its log ends five entries after `lastApplied`. */
function createLeader({ lastApplied = 120, threshold = 10 }: LeaderSpec): RaftNode {
  const node = createTestNode({ options: { snapshotThreshold: threshold } });
  const terms = Array.from({ length: lastApplied + 5 - 100 }, () => 1);
  Object.assign(node.log, { snapshotIndex: 100, snapshotTerm: 1, entries: entriesWithTerms(terms, 101) });
  node.lastApplied = lastApplied;
  return node;
}

function catchUp(overrides: Partial<FollowerSnapshotCatchUp> = {}): FollowerSnapshotCatchUp {
  return { snapshotIndex: 100, backlogEnd: null, phase: 'catchingUp', reportedFor: null, ...overrides };
}

const receiving = (overrides: Partial<FollowerProgress> = {}): FollowerProgress =>
  testProgress({ state: 'snapshot', snapshotIndex: 100, matchIndex: 3, recovery: catchUp(), ...overrides });

/** A follower that installed the snapshot when the leader's log ended at 110, and has acknowledged five entries since. */
const installed = (phase: FollowerSnapshotCatchUp['phase'], overrides: Partial<FollowerProgress> = {}): FollowerProgress =>
  testProgress({ snapshotIndex: 100, matchIndex: 105, nextIndex: 106, recovery: catchUp({ backlogEnd: 110, phase }), ...overrides });

describe('a reply to a snapshot', () => {
  function recoveryAfter(progress: FollowerProgress, reply: InstallSnapshotReply, leader: LeaderSpec = {}) {
    trackSnapshotCatchUp(beginStep(createLeader(leader), paperRules, 0), progress, reply);
    return progress.recovery;
  }
  const chunkReply = (nextOffset: number, index = 100): InstallSnapshotReply => snapshotReply(index, { installed: false, nextOffset });

  it('starts a catch-up, whose backlog is known once the snapshot is installed', () => {
    const progress = receiving({ recovery: null });
    expect(recoveryAfter(progress, chunkReply(8))).toEqual(catchUp());
    expect(recoveryAfter(progress, snapshotReply(100))).toEqual(catchUp({ backlogEnd: 125 }));
  });

  it('counts as installed even if the leader has taken another snapshot since', () => {
    expect(recoveryAfter(receiving({ recovery: null }), snapshotReply(90))).toEqual(catchUp({ snapshotIndex: 90, backlogEnd: 125 }));
  });

  it('marks a follower that needs a second snapshot as lagging', () => {
    const progress = receiving({ recovery: catchUp({ snapshotIndex: 90, backlogEnd: 95, reportedFor: 90 }) });
    expect(recoveryAfter(progress, chunkReply(8))).toEqual(catchUp({ phase: 'lagging' }));
  });

  it('is ignored without automatic snapshots', () => {
    expect(recoveryAfter(receiving({ recovery: null }), snapshotReply(100), { threshold: null })).toBeNull();
  });

  it('is ignored if the follower is known to have all of that snapshot', () => {
    expect(recoveryAfter(testProgress({ matchIndex: 100 }), snapshotReply(100))).toBeNull();
  });

  it('is ignored if it is about a chunk of a replaced snapshot, or about an older snapshot than the last reply', () => {
    expect(recoveryAfter(receiving({ recovery: null }), chunkReply(8, 90))).toBeNull();
    expect(recoveryAfter(receiving(), snapshotReply(90))).toEqual(catchUp());
  });

  it('limits the backlog when a transfer starts over, and only the first time', () => {
    const progress = receiving({ snapshotOffset: 8 });
    expect(recoveryAfter(progress, chunkReply(16))).toEqual(catchUp());
    expect(recoveryAfter(progress, chunkReply(0))).toEqual(catchUp({ backlogEnd: 125 }));
    expect(recoveryAfter(progress, chunkReply(0), { lastApplied: 150 })).toEqual(catchUp({ backlogEnd: 125 }));
  });

  it('doesn’t take a request for the first chunk as starting over while that chunk is still expected', () => {
    expect(recoveryAfter(receiving(), chunkReply(0))).toEqual(catchUp());
  });
});

/** Returns how far a leader with this follower may compact, the notes that it records, and the follower's catch-up afterwards. */
function decide(progress: FollowerProgress, leader: LeaderSpec = {}) {
  const node = createLeader(leader);
  node.progress = { S2: progress };
  const step = beginStep(node, paperRules, leader.now ?? 0);
  const limit = maxCompactableIndex(step, leader.threshold ?? 10);
  return { limit, notes: (step.notes ?? []).map(({ what, values }) => ({ what, ...values })), recovery: progress.recovery };
}

describe('a leader that is sending a snapshot', () => {
  it('takes no new snapshot, however long the backlog grows', () => {
    expect(decide(receiving(), { lastApplied: 1000 })).toEqual({ limit: 100, notes: [], recovery: catchUp() });
    expect(decide(receiving({ recovery: null }), { lastApplied: 1000 })).toEqual({ limit: 100, notes: [], recovery: null });
  });

  it('limits compaction only once a new snapshot is due', () => {
    expect([109, 110].map((lastApplied) => decide(receiving(), { lastApplied }).limit)).toEqual([109, 100]);
  });

  it('stops waiting after an election timeout of silence, and remembers the follower for four', () => {
    expect(decide(receiving(), { now: 149 }).limit).toBe(100);
    expect(decide(receiving(), { now: 150 })).toEqual({ limit: 120, notes: [], recovery: catchUp() });
    expect(decide(receiving(), { now: 599 }).recovery).toEqual(catchUp());
    expect(decide(receiving(), { now: 600 }).recovery).toBeNull();
    expect(decide(receiving({ heardAt: 1000 }), { now: 1149 }).limit).toBe(100);
    expect(decide(receiving({ recovery: null }), { now: 150 })).toEqual({ limit: 120, notes: [], recovery: null });
  });

  it('gives up on a transfer that has started over once the backlog exceeds its limit', () => {
    const startedOver = (): FollowerProgress => receiving({ recovery: catchUp({ backlogEnd: 110 }) });
    expect(decide(startedOver(), { lastApplied: 164 }).limit).toBe(100);
    expect(decide(startedOver(), { lastApplied: 165 })).toMatchObject({
      limit: 165,
      notes: [{ what: 'logReleased', peer: 'S2', backlog: 65, backlogLimit: 64 }],
      recovery: null,
    });
  });

  it('doesn’t apply the backlog limit of an earlier snapshot', () => {
    const progress = receiving({ recovery: catchUp({ snapshotIndex: 90, backlogEnd: 95 }) });
    expect(decide(progress, { lastApplied: 1000 }).limit).toBe(100);
  });

  it('records logKept if the follower is lagging', () => {
    expect(decide(receiving({ recovery: catchUp({ phase: 'lagging' }) })).notes).toEqual([
      { what: 'logKept', peer: 'S2', from: 101, lastApplied: 120 },
    ]);
  });
});

describe('a leader whose follower has installed a snapshot', () => {
  it('keeps unsent entries, records logKept once, and marks the follower as lagging', () => {
    const progress = installed('catchingUp', { nextIndex: 120 });
    const recovery = catchUp({ backlogEnd: 110, phase: 'lagging', reportedFor: 100 });
    expect(decide(progress)).toEqual({ limit: 105, notes: [{ what: 'logKept', peer: 'S2', from: 106, lastApplied: 120 }], recovery });
    expect(decide(progress)).toEqual({ limit: 105, notes: [], recovery });
  });

  it('compacts entries that it has sent, unless the follower is lagging', () => {
    expect(decide(installed('catchingUp', { nextIndex: 121 })).limit).toBe(120);
    expect(decide(installed('lagging', { nextIndex: 121 })).limit).toBe(105);
  });

  it('keeps nothing for a lagging follower that has every applied entry', () => {
    expect(decide(installed('lagging', { matchIndex: 120, nextIndex: 121 }))).toMatchObject({ limit: 120, notes: [] });
    expect(decide(installed('lagging', { matchIndex: 120, nextIndex: 120 }))).toMatchObject({ limit: 120, notes: [] });
  });

  it('keeps nothing for a follower that has caught up, or never needed a snapshot', () => {
    expect(decide(installed('caughtUp'))).toMatchObject({ limit: 120, notes: [] });
    expect(decide(testProgress({ matchIndex: 105, nextIndex: 106 }))).toEqual({ limit: 120, notes: [], recovery: null });
  });

  it('waits four election timeouts for a lagging follower', () => {
    expect(decide(installed('lagging'), { now: 599 }).limit).toBe(105);
    expect(decide(installed('lagging'), { now: 600 })).toMatchObject({
      limit: 120,
      notes: [{ what: 'logReleased', silentMs: 600, timeoutMs: 600 }],
      recovery: null,
    });
  });

  it.each([
    ['64 entries', 110, 10, 64],
    ['twice the snapshot threshold', 110, 40, 80],
    ['twice the backlog at the installation', 150, 10, 100],
  ])('lets the backlog grow to %s', (_, backlogEnd, threshold, backlogLimit) => {
    const follower = (): FollowerProgress => installed('lagging', { recovery: catchUp({ backlogEnd, phase: 'lagging' }) });
    const lastApplied = 105 + backlogLimit;
    expect(decide(follower(), { threshold, lastApplied }).limit).toBe(105);
    expect(decide(follower(), { threshold, lastApplied: lastApplied + 1 })).toMatchObject({
      limit: lastApplied + 1,
      notes: [{ what: 'logReleased', backlog: backlogLimit + 1, backlogLimit }],
    });
  });

  it('limits the backlog even if the reply to the last chunk was lost', () => {
    const progress = installed('lagging', { recovery: catchUp({ phase: 'lagging' }) });
    expect(decide(progress, { lastApplied: 170 }).limit).toBe(170);
  });

  it('compacts only as far as its slowest lagging follower', () => {
    const node = createLeader({});
    node.progress = { S2: installed('lagging', { matchIndex: 112 }), S3: installed('lagging', { matchIndex: 117 }) };
    expect(maxCompactableIndex(beginStep(node, paperRules, 0), 10)).toBe(112);
  });
});

describe('a catch-up', () => {
  /** No snapshot is due for this leader, whose log ends at 110. */
  const phaseOf = (progress: FollowerProgress, now = 0) => decide(progress, { lastApplied: 105, now }).recovery?.phase ?? null;
  const complete = { matchIndex: 110, nextIndex: 111 };

  it('ends when everything has been sent, and the backlog has been acknowledged', () => {
    expect(phaseOf(installed('catchingUp', complete))).toBe('caughtUp');
    expect(phaseOf(installed('catchingUp', { ...complete, matchIndex: 109 }))).toBe('catchingUp');
    expect(phaseOf(installed('catchingUp', { ...complete, nextIndex: 110 }))).toBe('catchingUp');
    expect(phaseOf(installed('catchingUp', { ...complete, state: 'probe' }))).toBe('catchingUp');
  });

  it('doesn’t end before the follower has reached the leader’s latest snapshot', () => {
    const progress = installed('catchingUp', { matchIndex: 99, nextIndex: 111, recovery: catchUp({ snapshotIndex: 90, backlogEnd: 95 }) });
    expect(phaseOf(progress)).toBe('catchingUp');
  });

  it('doesn’t end for a lagging follower that keeps replying', () => {
    expect(phaseOf(installed('lagging', { ...complete, heardAt: 1000 }), 1599)).toBe('lagging');
  });

  it('is forgotten after one election timeout of silence once it has ended', () => {
    expect([149, 150].map((now) => phaseOf(installed('caughtUp', complete), now))).toEqual(['caughtUp', null]);
  });
});
