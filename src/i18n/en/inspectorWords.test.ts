import { describe, expect, it } from 'vitest';
import { makeEntries, makeFrame, makeNodeFrame } from '../../session/facts/frame.testkit.ts';
import { makeProgress } from '../../session/facts/why/manualCluster.testkit.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import {
  formatHeartbeatRoundAcks,
  formatLogInMemory,
  formatLogOnDisk,
  formatNodeInspectorTitle,
  formatTimeUntil,
} from './inspectorWords.ts';

describe('the inspector’s texts', () => {
  it('split the log into the part on disk and the part only in memory', () => {
    const node = makeNodeFrame('S1', { snapshotIndex: 12, entries: makeEntries([1, 2, 2], 12), durableIndex: 14 });
    expect([formatLogOnDisk(node), formatLogInMemory(node)]).toEqual(['≤12, 13–14', '15']);
    const fresh = makeNodeFrame('S1', { entries: makeEntries([1, 1]), durableIndex: 0 });
    expect([formatLogOnDisk(fresh), formatLogInMemory(fresh)]).toEqual(['none', '1–2']);
    const settled = makeNodeFrame('S1', { snapshotIndex: 12 });
    expect([formatLogOnDisk(settled), formatLogInMemory(settled)]).toEqual(['≤12', 'none']);
  });

  it('don’t put a snapshot on disk before it is saved', () => {
    const logBeforeSnapshot = { snapshotIndex: 2, lastIndex: 5 };
    const node = makeNodeFrame('S1', { snapshotIndex: 12, entries: makeEntries([2], 12), durableIndex: 5, logBeforeSnapshot });
    expect([formatLogOnDisk(node), formatLogInMemory(node)]).toEqual(['≤2, 3–5', '≤12, 13']);
  });

  it('give a node’s role and status, and mark a superseded leader as old', () => {
    const old = makeNodeFrame('S3', { role: 'leader', currentTerm: 2 });
    const frame = makeFrame([old, makeNodeFrame('S5', { role: 'leader', currentTerm: 4 })]);
    expect(formatNodeInspectorTitle(old, frame)).toMatchInlineSnapshot(`"S3, old leader of term 2"`);
    expect(formatNodeInspectorTitle({ ...old, status: 'paused' }, frame)).toMatchInlineSnapshot(`"S3, frozen old leader of term 2"`);
    expect(formatNodeInspectorTitle({ ...old, status: 'down', role: 'follower' }, frame)).toMatchInlineSnapshot(`"S3, down in term 2"`);
    expect(formatNodeInspectorTitle(makeNodeFrame('S1', { role: 'candidate', currentTerm: 5 }), frame)).toMatchInlineSnapshot(
      `"S1, candidate for term 5"`,
    );
  });

  it('format the time until a deadline', () => {
    expect([formatTimeUntil(142.2, 100), formatTimeUntil(100, 100), formatTimeUntil(20_100, 100)]).toEqual([
      'in 42 ms',
      'now',
      'in 20.0 s',
    ]);
  });
});

it('counts heartbeat acknowledgements for each half of a joint configuration', () => {
  const known = { ...makeProgress(1, 0), ackedRound: 7 };
  const config = { voters: ['S1', 'S4'], votersOutgoing: ['S1', 'S2', 'S3'], learners: [] };
  const leader = makeNodeFrame('S1', {
    role: 'leader',
    config,
    progress: { S2: known, S3: { ...known, ackedRound: 6 }, S4: { ...known, ackedRound: 6 } },
  });
  expect(formatHeartbeatRoundAcks(leader, 7)).toMatchInlineSnapshot(`"2 of 2 and 1 of 2"`);
  expect(formatHeartbeatRoundAcks({ ...leader, enough: [0, 1, 1, 1] }, 8)).toBe('1 of 1 and 1 of 1');
  expect(formatHeartbeatRoundAcks(leader, 8)).toMatchInlineSnapshot(`"1 of 2 and 1 of 2"`);
  expect(formatWithCommas(1234567)).toBe('1,234,567');
});
