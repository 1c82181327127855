// Tests each check on imported logs twice: with a log that violates the rule, and with a similar log that doesn't.
import { describe, expect, it } from 'vitest';
import { checkResults, importTexts } from './read.testkit.ts';

/** Formats `@raft` lines, each ending in a newline. */
function told(...lines: readonly object[]): string {
  return lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join('');
}

function found(check: string, ...texts: readonly string[]): unknown {
  return checkResults(importTexts(...texts))[check];
}

describe('the checks', () => {
  it('detect two leaders in one term, across files', () => {
    const one = told({ n: 'S1', role: 'leader', term: 2 }, { n: 'S1', role: 'leader', term: 2 });
    expect(found('electionSafety', one, told({ n: 'S2', role: 'leader', term: 3 }))).toBe(2);
    expect(found('electionSafety', one, told({ n: 'S2', role: 'leader', term: 2 }, { n: 'S2', role: 'leader', term: 2 }))).toMatchObject([
      { kind: 'twoLeaders', term: 2, lanes: [0, 1] },
    ]);
  });

  it('detect two votes in one term, also from the replies that candidates received', () => {
    const vote = { type: 'RequestVoteReply', from: 'S3', term: 4, ok: true };
    expect(found('oneVote', told({ n: 'S3', term: 4, vote: 'S1' }, { n: 'S3', term: 5, vote: 'S2' }))).toBe(2);
    expect(found('oneVote', told({ n: 'S3', term: 4, vote: 'S1' }, { n: 'S3', term: 4, vote: 'S2' }))).toMatchObject([
      { voter: 'S3', candidates: ['S1', 'S2'] },
    ]);
    expect(found('oneVote', told({ n: 'S3', term: 4, vote: 'S1' }, { n: 'S3', start: true, term: 4, vote: 'S2' }))).toBe(1);
    expect(found('oneVote', told({ n: 'S1', recv: vote }), told({ n: 'S2', recv: vote }))).toMatchObject([
      { kind: 'twoVotes', voter: 'S3', term: 4 },
    ]);
  });

  it('detect a second vote after a restart, if the first was received', () => {
    const restartAndVote = (vote: string) => [
      { n: 'S3', start: true, term: 4 },
      { n: 'S3', vote },
    ];
    const [first, second] = [restartAndVote('S1'), restartAndVote('S2')];
    const receipt = { n: 'S1', recv: { type: 'RequestVoteReply', from: 'S3', term: 4, ok: true } };
    expect(found('oneVote', told(...first, receipt, ...second))).toMatchObject([{ candidates: ['S1', 'S2'], events: [2, 4] }]);
    // Crashes may have undone all votes but the last, wherever the candidate's clock puts the receipt.
    expect(found('oneVote', told(receipt, ...second, ...first))).toBe(1);
    expect(found('oneVote', told(...first, receipt, ...second, ...first))).toBe(1);
  });

  it('detect a decreasing term or commit index, except across a restart', () => {
    expect(found('monotoneTerm', told({ n: 'S1', term: 4 }, { n: 'S1', term: 3 }))).toMatchObject([{ kind: 'termFell', from: 4, to: 3 }]);
    // It may have crashed before the term was on its disk.
    expect(found('monotoneTerm', told({ n: 'S1', term: 4 }, { n: 'S1', start: true, term: 3 }, { n: 'S1', term: 3 }))).toBe(3);
    expect(found('monotoneCommit', told({ n: 'S1', commit: 4 }, { n: 'S1', commit: 3 }))).toMatchObject([
      { kind: 'commitFell', from: 4, to: 3 },
    ]);
    expect(found('monotoneCommit', told({ n: 'S1', commit: 4 }, { n: 'S1', start: true, commit: 0 }, { n: 'S1', commit: 1 }))).toBe(3);
  });

  it.each<[string, string, object[], object]>([
    ['monotoneCommit', 'one line', [{ n: 'S1', commit: 4 }], { n: 'S1', commit: 5 }],
    ['monotoneCommit', 'a line of each node', [1, 2].map((n) => ({ n: `S${n}`, commit: 4 })), { n: 'S2', commit: 4 }],
    ['monotoneCommit', 'a line of each process', [1, 2].map(() => ({ n: 'S1', start: true, commit: 4 })), { n: 'S1', commit: 4 }],
    ['monotoneTerm', 'a line of each node', [1, 2].map((n) => ({ n: `S${n}`, term: 4 })), { n: 'S2', term: 5 }],
    ['oneVote', 'a vote of each node', [1, 2].map((n) => ({ n: `S${n}`, term: 4, vote: 'S1' })), { n: 'S2', term: 5, vote: 'S2' }],
    ['electionSafety', 'one line', [{ n: 'S1', role: 'leader', term: 4 }], { n: 'S2', role: 'follower', term: 4 }],
  ])('give no verdict on %s from %s, and one with a second value', (check, _, lines, second) => {
    expect(found(check, told(...lines))).toBeUndefined();
    expect(found(check, told(...lines, second))).toBeGreaterThan(0);
  });

  it('detect a commit index beyond the end of the log only if one line reports both', () => {
    expect(found('commitWithinLog', told({ n: 'S1', log: [1, 1], commit: 3 }))).toMatchObject([{ commit: 3, last: 2 }]);
    expect(found('commitWithinLog', told({ n: 'S1', log: [1, 1], commit: 2 }, { n: 'S1', commit: 3 }))).toBe(1);
  });

  it('detect a message that was received but never sent, if the sender’s log covers that time', () => {
    const ask = { type: 'RequestVote', term: 1 };
    const sent = { n: 'S1', send: { ...ask, to: 'S2' } };
    const came = { n: 'S2', recv: { ...ask, from: 'S1' } };
    const later = { n: 'S2', recv: { ...ask, from: 'S1', term: 2 } };
    expect(found('receiveHasSend', told(sent, came, came))).toBe(1);
    expect(found('receiveHasSend', told(sent, came, later))).toMatchObject([{ kind: 'noSend' }]);
    // The file may begin after it was sent.
    expect(found('receiveHasSend', told(later, sent, came))).toBe(1);
  });

  it('ignore a number that may be truncated at the end of the file', () => {
    const text = told({ n: 'S1', term: 11 }, { n: 'S1', term: 12 });
    const etcd =
      'raft2026/11/27 17:44:18 INFO: a1 became follower at term 11\nraft2026/11/27 17:44:19 INFO: a1 became follower at term 12\nraft2026/11/27 17:44:20 INFO: a1 became candidate at term 1';
    expect(found('monotoneTerm', `${text}@raft {"n":"S1","ter`)).toBe(2);
    expect(found('monotoneTerm', etcd)).toBe(2);
    expect(found('monotoneTerm', `${etcd}\n`)).toBe(2);
    expect(found('monotoneTerm', `${etcd}1\n`)).toMatchObject([{ kind: 'termFell', from: 12, to: 11 }]);
  });

  it('treat the Raft groups in one log file separately', () => {
    const line = (region: number, node: number): string =>
      `[2021/06/01 10:40:13.123 +08:00] [INFO] [raft.go:923] ["[region ${region}] ${node} became leader at term 6"]\n`;
    expect(found('electionSafety', line(2, 3) + line(7, 9) + line(7, 9).replace('term 6', 'term 7'))).toBe(3);
    expect(found('electionSafety', line(2, 3) + line(2, 4))).toMatchObject([{ kind: 'twoLeaders' }]);
  });
});

describe('client histories', () => {
  const line = (process: number, type: string, f: string, value: string): string =>
    `{:process ${process}, :type :${type}, :f :${f}, :value ${value}, :time ${process}000000}\n`;

  it('are parsed from EDN and checked per key', () => {
    const write = line(0, 'invoke', 'write', '[7 1]') + line(0, 'ok', 'write', '[7 1]');
    const read = (key: number, value: string): string =>
      line(1, 'invoke', 'read', `[${key} nil]`) + line(1, 'ok', 'read', `[${key} ${value}]`);
    expect(found('linearizability', write + read(7, '1') + read(8, 'nil'))).toBe(3);
    expect(found('linearizability', write + read(7, 'nil'))).toMatchObject([{ history: { key: '7', of: 2 } }]);
  });

  it('get no verdict if only writes succeeded', () => {
    expect(found('linearizability', line(0, 'invoke', 'write', '1') + line(0, 'ok', 'write', '1'))).toBeUndefined();
  });

  it('treat a timed-out write as possibly applied, and a failed write as not applied', () => {
    const lost = line(0, 'invoke', 'write', '5') + line(0, 'info', 'write', ':timed-out');
    const read = line(1, 'invoke', 'read', 'nil') + line(1, 'ok', 'read', '5');
    expect(found('linearizability', lost + read)).toBe(2);
    expect(found('linearizability', lost.replace(':info', ':fail') + read)).toMatchObject([{ history: { of: 2 } }]);
  });
});
