// Tests each check on Raft logs with lines that violate it, and with similar lines that a correct cluster could write.
import { describe, expect, it } from 'vitest';
import { checkResults, importTexts, verdictOf } from '../read.testkit.ts';

function lines(...states: readonly object[]): string {
  return states.map((state) => `@raft ${JSON.stringify(state)}\n`).join('');
}

function found(check: string, ...texts: readonly string[]): unknown {
  return checkResults(importTexts(...texts))[check];
}

function violated(...texts: readonly string[]): string[] {
  return Object.entries(checkResults(importTexts(...texts))).flatMap(([check, result]) => (Array.isArray(result) ? check : []));
}

const first = { n: 'S1', role: 'leader', term: 1, log: [1, 1], commit: 2 };

describe('State Machine Safety', () => {
  it('is broken by two terms at a committed index, also in a last line without a line break', () => {
    const text = lines(first, { n: 'S2', role: 'follower', term: 2, log: [1, 2], commit: 2 });
    for (const each of [text, text.trimEnd()])
      expect(found('stateMachineSafety', each)).toMatchObject([{ index: 2, terms: [1, 2], events: [0, 1] }]);
  });

  it('takes log and commit index from separate lines', () => {
    expect(found('stateMachineSafety', lines(first, { n: 'S2', term: 2, log: [1, 2] }, { n: 'S2', commit: 2 }))).toMatchObject([
      { index: 2 },
    ]);
  });

  it('holds only for entries that two nodes commit with known terms', () => {
    expect(found('stateMachineSafety', lines(first, { n: 'S2', log: [1, 2], commit: 1 }))).toBe(1);
    for (const other of [{ n: 'S2', log: [null, null], commit: 2 }, { n: 'S2', log: [1, 1] }, first])
      expect(verdictOf(importTexts(lines(first, other)), 'stateMachineSafety')).toMatchObject({
        result: 'unasked',
        why: 'nothingToCompare',
      });
  });

  it('uses no log that may be out of date', () => {
    const stale = lines(first, { n: 'S2', term: 2, log: [1, 2] });
    expect(violated(stale + lines({ n: 'S2', start: true }, { n: 'S2', commit: 2 }))).toEqual([]);
    expect(violated(stale + lines({ n: 'S2', commit: 2 }, { n: 'S2', commit: 3 }))).toEqual([]);
    expect(violated(`${stale}@raft {"n":"S2","log":[1,\n${lines({ n: 'S2', commit: 2 })}`)).toEqual([]);
  });
});

describe('Log Matching', () => {
  const logs = (...all: readonly (readonly (number | null)[])[]): string => lines(...all.map((log, i) => ({ n: `S${i}`, log })));

  it.each([
    [[1, 1, 3], [1, 2, 3], 2],
    [[1, 2, 2], [1, 1, 2], 2],
    [[1, null, 3], [2, null, 3], 1],
    [[null, 2, 2], [1, 1, 2], 2],
  ])('is broken by %j and %j', (a, b, earlier) => {
    for (const text of [logs(a, b), logs(b, a)]) expect(found('logMatching', text)).toMatchObject([{ index: 3, earlier }]);
  });

  it('holds for the logs of Figure 7, and for compacted ones', () => {
    const leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
    expect(found('logMatching', logs(leader, [1, 1, 1, 4], [...leader, 7, 7], [1, 1, 1, 4, 4, 4, 4], [1, 1, 1, 2, 2, 2, 3, 3]))).toBe(10);
    expect(found('logMatching', logs([1, 2, 3, 3], [null, null, 3, 3]))).toBe(2);
    expect(found('logMatching', logs([1, 2, 3], [null, null, 3]))).toBeUndefined();
  });
});

describe('Leader Completeness', () => {
  it.each([[[1]], [[1, 2]], [[null]]])('is broken by a later leader with %j, in either order of the files', (log) => {
    const later = lines({ n: 'S2', term: 1, log }, { n: 'S2', role: 'leader', term: 2 });
    expect(found('leaderCompleteness', lines(first), later)).toMatchObject([{ term: 2, index: 2 }]);
    expect(found('leaderCompleteness', later, lines(first))).toMatchObject([{ term: 2, index: 2 }]);
  });

  it('is not violated by an earlier leader that is logged later, and has no verdict for unknown terms', () => {
    expect(
      violated(lines({ n: 'S2', role: 'leader', term: 2, log: [2, 2], commit: 2 }, { n: 'S1', role: 'leader', term: 1, log: [1] })),
    ).toEqual([]);
    expect(found('leaderCompleteness', lines(first, { n: 'S2', role: 'leader', term: 2, log: [null, null, 2] }))).toBeUndefined();
    expect(found('leaderCompleteness', lines(first, { n: 'S2', role: 'leader', term: 2, log: [1, 1, 2] }))).toBe(1);
  });

  it('is checked in etcd logs, from a member’s state at startup and the winner’s vote request', () => {
    const line = (second: number, text: string): string => `raft2026/11/27 17:44:${second} INFO: ${text}\n`;
    const loaded = line(10, 'newRaft a1 [peers: [], term: 3, commit: 9, applied: 0, lastindex: 9, lastterm: 3]');
    const wins = (end: string): string =>
      line(20, 'b1 became candidate at term 4') +
      line(20, `b1 [${end}] sent MsgVote request to a1 at term 4`) +
      line(21, 'b1 became leader at term 4');
    expect(found('leaderCompleteness', loaded, wins('logterm: 3, index: 8'))).toMatchObject([{ index: 9 }]);
    expect(found('leaderCompleteness', loaded, wins('logterm: 2, index: 20'))).toMatchObject([{ index: 9 }]);
    expect(found('leaderCompleteness', loaded, wins('logterm: 3, index: 20'))).toBe(1);
    // Nothing says that c1 is of the same cluster.
    expect(violated(loaded.replace('a1', 'c1'), wins('logterm: 3, index: 8'))).toEqual([]);
  });
});

describe('a node whose term lags behind its commit index', () => {
  // The leader of term 2 rightly lacks entry 1, and makes S4 drop it. The entry is committed in term 3.
  const before = lines(
    { n: 'S4', term: 1, log: [1] },
    { n: 'S2', role: 'leader', term: 2, log: [2] },
    { n: 'S4', term: 2, log: [2] },
    { n: 'S1', role: 'leader', term: 3, log: [1] },
    { n: 'S1', log: [1, 3], commit: 2 },
  );
  const request = (type: string, from = 'S1', to = 'S3', term = 3): string =>
    lines({ n: from, send: { type, id: to, to, term } }, { n: to, recv: { type, id: to, from, term } });
  const commits = (n: string): string => lines({ n, term: 1, log: [1], commit: 1 });

  it.for([
    ['a later leader’s snapshot', request('InstallSnapshot') + lines({ n: 'S3', term: 1, log: [null], commit: 1 })],
    ['a snapshot in a trace without messages', lines({ n: 'S3', term: 2, log: [null, null], commit: 2 })],
    ['a later leader’s heartbeat', request('AppendEntries') + commits('S3')],
    ['a commit index that was passed on', request('AppendEntries') + request('AppendEntries', 'S3', 'S5', 1) + commits('S5')],
    ['a restart that lost the term', lines({ n: 'S3', term: 3 }, { n: 'S3', start: true, term: 0, log: [null], commit: 1 })],
  ] as const)('causes no false violation after %s', ([, text]) => {
    expect(violated(before + text)).toEqual([]);
  });

  it('has its reported term trusted if nothing shows that it lags', () => {
    expect(violated(before + request('RequestVote') + commits('S3'))).toEqual(['leaderCompleteness', 'truncationSafety']);
  });

  it('doesn’t break the Commit Rule with a later leader’s commit index', () => {
    const leads = lines({ n: 'S3', role: 'leader', term: 2, log: [1], commit: 0 });
    expect(violated(leads + request('AppendEntries') + lines({ n: 'S3', commit: 1 }))).toEqual([]);
  });
});

describe('Truncation Safety', () => {
  const follower = { n: 'S2', role: 'follower', term: 1, log: [1, 1], commit: 0 };

  it('is broken by removing what the node itself or another has committed', () => {
    expect(found('truncationSafety', lines(follower, { n: 'S2', log: [1] }, first))).toMatchObject([{ index: 2, events: [2, 0, 1] }]);
    expect(found('truncationSafety', lines({ n: 'S2', log: [1, 1], commit: 2 }, { n: 'S2', log: [1, 2] }))).toMatchObject([{ index: 2 }]);
  });

  it('lets a restart lose entries, a snapshot cover them, and an earlier leader replace them', () => {
    expect(violated(lines(first, follower, { n: 'S2', start: true, log: [1] }))).toEqual([]);
    expect(violated(lines(first, { ...follower, t: 1, commit: 1 }), lines({ n: 'S2', t: 2, start: true, log: [1], commit: 0 }))).toEqual(
      [],
    );
    expect(violated(lines(first, follower, { n: 'S2', log: [null, null] }))).toEqual([]);
    const committedLater = { n: 'S1', role: 'leader', term: 3, log: [1, 1, 3], commit: 3 };
    expect(violated(lines(committedLater, follower, { n: 'S2', term: 2, log: [1, 2] }))).toEqual([]);
    expect(found('truncationSafety', lines(first, follower, { n: 'S2', log: [1, 1, 1] }))).toBe(1);
  });
});

it('Leader Append-Only is violated only if a leader removes entries within its own term', () => {
  const leader = { n: 'S1', role: 'leader', term: 2, log: [1, 2] };
  expect(found('leaderAppendOnly', lines(leader, { n: 'S1', log: [1] }))).toMatchObject([{ term: 2, index: 2 }]);
  expect(found('leaderAppendOnly', lines(leader, { n: 'S1', log: [null, 2, 2] }))).toBe(1);
  expect(violated(lines(leader, { n: 'S1', term: 3, log: [1, 3] }))).toEqual([]);
  expect(violated(lines(leader, { n: 'S1', role: 'leader', term: 4, log: [1, 3, 4] }))).toEqual([]);
});

it('the Commit Rule is broken where a leader itself commits up to an entry of an earlier term', () => {
  const leader = { n: 'S1', role: 'leader', term: 4, log: [1, 2, 4], commit: 1 };
  expect(found('commitRule', lines(leader, { n: 'S1', commit: 2 }))).toMatchObject([{ term: 4, index: 2, entryTerm: 2 }]);
  expect(found('commitRule', lines(leader, { n: 'S1', commit: 3 }))).toBe(1);
  expect(violated(lines({ ...leader, commit: 2 }))).toEqual([]);
  expect(violated(lines({ n: 'S2', term: 2, log: [1, 2], commit: 2 }, leader, { n: 'S1', commit: 2 }))).toEqual([]);
  expect(violated(lines({ ...leader, log: [0, 1, 4] }, { n: 'S1', commit: 2 }))).toEqual([]);
});

describe('etcd’s trace for TLA+', () => {
  const event = (name: string, nid: string, role: string, [term, log, commit]: readonly number[], msg?: object): string =>
    `${JSON.stringify({ event: { name, nid, state: { term, vote: '0', commit }, role: `State${role}`, log, msg } })}\n`;
  const leads = (nid: string, term: number, commit: number): string =>
    event('BecomeLeader', nid, 'Leader', [term, 1, 1]) +
    event('Replicate', nid, 'Leader', [term, 2, 1]) +
    event('Commit', nid, 'Leader', [term, 2, commit]);

  it('shows two leaders that commit their own entry at one index', () => {
    expect(violated(leads('1', 2, 2) + leads('2', 3, 2))).toEqual(['leaderCompleteness', 'stateMachineSafety']);
  });

  it('follows an entry that is replaced without a change of the log’s length', () => {
    const ends = { from: '2', to: '1', term: 3 };
    const answer = (reject: boolean): string =>
      event('ReceiveAppendEntriesRequest', '1', 'Follower', [3, 2, 1], { type: 'MsgApp', ...ends, index: 1, logTerm: 1, entries: 1 }) +
      event('SendAppendEntriesResponse', '1', 'Follower', [3, 2, 2], { type: 'MsgAppResp', from: '1', to: '2', term: 3, index: 2, reject });
    expect(found('stateMachineSafety', leads('1', 2, 1) + leads('2', 3, 2) + answer(false))).toBe(1);
    expect(found('stateMachineSafety', leads('1', 2, 1) + leads('2', 3, 2) + answer(true))).toMatchObject([{ index: 2, terms: [3, 2] }]);
  });

  it('handles huge log lengths, and reports no violation for entries from before its first line', () => {
    const text = event('Ready', '1', 'Leader', [5, 2 ** 40, 2 ** 40]) + event('Ready', '2', 'Leader', [6, 2 ** 40, 2 ** 40]);
    expect(violated(text + event('Commit', '2', 'Leader', [6, 2 ** 50, 2 ** 50]))).toEqual([]);
  });
});
