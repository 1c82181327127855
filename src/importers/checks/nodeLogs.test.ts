/** Tests what a voter's lines prove about a leader whose own log is missing. */
import { expect, it } from 'vitest';
import { checkResults, importTexts } from '../read.testkit.ts';

/** Writes an etcd log with one line each second, in which A, B and C stand for member ids. */
const etcd = (...lines: readonly string[]): string =>
  lines
    .map((text, i) => `2026-01-01 00:00:1${i}.000000 I | raft: ${text.replaceAll(/\b[ABC]\b/g, (id) => id.toLowerCase().repeat(16))}\n`)
    .join('');
const committer = etcd('newRaft C [peers: [A,B,C], term: 2, commit: 20, applied: 0, lastindex: 20, lastterm: 2]');
const STARTS = 'newRaft B [peers: [A,B,C], term: 2, commit: 0, applied: 0, lastindex: 5, lastterm: 2]';
const VOTES = 'B [logterm: 2, index: 5, vote: 0] cast MsgVote for A [logterm: 2, index: 9] at term 3';
const FOLLOWS = 'raft.node: B elected leader A at term 3';
const completenessOf = (...logs: readonly string[]): unknown => checkResults(importTexts(committer, ...logs)).leaderCompleteness;

it('finds the committed entries that the request for a vote lacked', () => {
  expect(completenessOf(etcd(STARTS, VOTES, FOLLOWS))).toMatchObject([{ leader: 'a'.repeat(16), term: 3, index: 10, lastIndex: 20 }]);
});

it('counts a leader that had them as checked', () => {
  expect(completenessOf(etcd(STARTS, VOTES.replace('9', '20'), FOLLOWS))).toBe(1);
});

it('reports a leader once, by its own lines if there are any', () => {
  const own = etcd('A [logterm: 2, index: 9] sent MsgVote request to C at term 3', 'A became leader at term 3');
  expect(completenessOf(etcd(STARTS, VOTES, FOLLOWS), own)).toMatchObject([{ lanes: [0, 2] }]);
});

it.each([
  ['no line shows a winner', [STARTS, VOTES]],
  ['another node wins', [STARTS, VOTES, FOLLOWS.replace('A', 'C')]],
  ['the candidate wins a later term', [STARTS, VOTES, FOLLOWS.replace('3', '4')]],
  ['it was a pre-vote', [STARTS, VOTES.replace('MsgVote', 'MsgPreVote'), FOLLOWS]],
  ['the voter restarts in between', [STARTS, VOTES, STARTS.replace('term: 2', 'term: 3'), FOLLOWS]],
  ['the voter doesn’t list the node that committed', [STARTS.replace('A,B,C', ''), VOTES, FOLLOWS]],
])('concludes nothing if %s', (_, lines) => {
  expect(completenessOf(etcd(...lines))).toBeUndefined();
});
