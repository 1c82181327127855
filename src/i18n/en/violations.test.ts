import { expect, test } from 'vitest';
import type { ViolationDetail } from '../../trace/verdict.ts';
import { plainText } from '../text.ts';
import { describeViolationExactly, explainInvariantViolation } from './violations.ts';

test.each<[ViolationDetail, string]>([
  [
    { kind: 'voteNotDurable', node: 'S2', did: 'grants', peer: 'S5', term: 4, disk: { term: 0, votedFor: null } },
    'S2 granted S5 its vote in term 4, but its disk holds term 0 and no vote.',
  ],
  [
    { kind: 'acknowledgedNotDurable', node: 'S2', term: 2, index: 3, disk: { is: 'shorter', lastIndex: 2 } },
    'S2 acknowledged entries up to 3 in term 2, but its disk holds them only up to 2.',
  ],
  [
    { kind: 'acknowledgedOther', node: 'S2', index: 3, term: 2, diskTerm: 1 },
    'S2 acknowledged entry 3 of term 2, but its disk holds one of term 1 there.',
  ],
  [
    { kind: 'acknowledgedNotDurable', node: 'S3', term: 2, index: 2, disk: { is: 'earlier', term: 1 } },
    'S3 acknowledged entries up to 2 in term 2, but its disk is still in term 1.',
  ],
  [
    { kind: 'installedNotDurable', node: 'S3', term: 2, index: 3, disk: { is: 'earlier', term: 1 } },
    'S3 said in term 2 that it has everything up to 3, but its disk is still in term 1.',
  ],
  [
    { kind: 'snapshotsDiffer', node: 'S2', index: 2, hash: 'f790fef4821f057b', other: 'S1', otherHash: 'd4fdc780465d520f' },
    'S2’s snapshot through 2 holds something else than S1’s (f790fef4821f057b and d4fdc780465d520f).',
  ],
  [
    { kind: 'snapshotMissing', node: 'S1', index: 2, term: 1, has: null },
    'S1’s log begins after entry 2 (term 1), but it has no snapshot.',
  ],
  [{ kind: 'restoredOther', node: 'S3', index: 2, key: 'x' }, 'S3 restored its snapshot through 2, but its x is not as in the snapshot.'],
  [
    { kind: 'cutCommitted', node: 'S2', where: 'log', index: 3, lastIndex: 3, term: 2, other: 'S1', commitTerm: 2 },
    'S2’s log was cut at 3, having reached to 3: it held entry 3 of term 2, which S1 had committed in term 2.',
  ],
  [
    { kind: 'commitsOfOldTerm', node: 'S1', currentTerm: 4, from: 0, index: 2, term: 2 },
    'S1 leads term 4 and advanced its commitIndex from 0 to 2, but entry 2 is of term 2.',
  ],
  [
    { kind: 'commitsWithoutQuorum', node: 'S1', index: 3, term: 2, voters: ['S1', 'S2', 'S3'], votersOutgoing: [], holders: ['S1'] },
    'S1 committed entry 3 of term 2, but of 3 voters only 1 (S1) hold it on disk and 2 are needed.',
  ],
  [
    {
      kind: 'twoChanges',
      node: 'S1',
      index: 5,
      term: 2,
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
      before: { config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] }, index: 4 },
    },
    'S1’s log holds configuration S1, S2, S3 at 5 of term 2, while the one before, S1, S2 at 4, is not committed.',
  ],
  [
    {
      kind: 'changedTooSoon',
      node: 'S1',
      index: 4,
      term: 2,
      config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] },
      commitIndex: 0,
      commitTerm: 0,
    },
    'S1 appended configuration S1, S2 at 4 as leader of term 2, having committed nothing of that term: its last committed entry 0 is of term 0.',
  ],
  [
    {
      kind: 'goesByOther',
      node: 'S2',
      goesBy: { config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] }, index: 0 },
      latest: { config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] }, index: 4 },
      lastIndex: 4,
    },
    'S2 goes by configuration S1, S2, S3 of entry 0, but the latest in its log up to 4 is S1, S2 of entry 4.',
  ],
  [
    {
      kind: 'commitsOther',
      node: 'S3',
      entry: { index: 3, term: 1, command: { set: ['x', '7'] } },
      other: 'S1',
      otherEntry: { index: 3, term: 2, command: null },
      commitTerm: 2,
    },
    'S3 commits 3 (term 1, {"set":["x","7"]}), but S1 had committed 3 (term 2, no-op) in term 2.',
  ],
  [
    {
      kind: 'appliesOther',
      node: 'S2',
      entry: { index: 3, term: 1, command: null },
      other: 'S1',
      otherEntry: { index: 3, term: 2, command: null },
    },
    'S2 has applied 3 (term 1, no-op), but S1 had committed 3 (term 2, no-op).',
  ],
  [
    { kind: 'appliesOutOfOrder', node: 'S2', from: 2, lastApplied: 0 },
    'S2 applied entries from 2 on, but its lastApplied was 0, so 1 was next.',
  ],
  [
    { kind: 'snapshotOfUncommitted', node: 'S2', index: 2, term: 1, committed: null },
    'S2’s snapshot ends with entry 2 of term 1, which nobody has committed.',
  ],
  [{ kind: 'secondLeader', node: 'S3', term: 2, first: 'S1' }, 'S3 became leader of term 2, which S1 was already elected to lead.'],
  [
    {
      kind: 'electedWithoutQuorum',
      node: 'S3',
      term: 3,
      voters: ['S3'],
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
    },
    'S3 became leader of term 3 with the votes of S3, which are no quorum of S1, S2, S3.',
  ],
  [
    { kind: 'leadsWithoutOwnVote', node: 'S3', term: 3, votedFor: 'S2' },
    'S3 leads term 3, but its vote in that term is for S2, not for S3.',
  ],
  [{ kind: 'fell', node: 'S1', what: 'lastApplied', from: 3, to: 1 }, 'S1’s lastApplied fell from 3 to 1.'],
  [
    { kind: 'indexesOutOfOrder', node: 'S1', snapshotIndex: 0, lastApplied: 3, commitIndex: 4, lastIndex: 3 },
    'S1 breaks snapshotIndex 0 ≤ lastApplied 3 ≤ commitIndex 4 ≤ last index 3.',
  ],
  [
    { kind: 'matchBeyondDisk', node: 'S1', term: 2, peer: 'S2', matchIndex: 3, lastIndex: 2 },
    'S1, leader of term 2, has matchIndex 3 for S2, but S2’s disk holds entries only up to 2.',
  ],
  [
    { kind: 'matchOfOtherTerm', node: 'S1', term: 2, peer: 'S2', matchIndex: 3, ownTerm: 2, peerTerm: 1 },
    'S1, leader of term 2, has matchIndex 3 for S2, but entry 3 is of term 2 in its own log and of term 1 on S2’s disk.',
  ],
  [
    { kind: 'nextNotAfterMatch', node: 'S1', peer: 'S2', nextIndex: 2, matchIndex: 2 },
    'S1 would send S2 entry 2 next, although its matchIndex for it is 2 already.',
  ],
  [
    { kind: 'leaderLacks', node: 'S3', term: 3, index: 3, entryTerm: 2, committedBy: 'S1', commitTerm: 2, has: 3 },
    'S3 leads term 3 without entry 3 of term 2, which S1 committed in term 2; it has an entry of term 3 there.',
  ],
  [
    { kind: 'leaderLacks', node: 'S3', term: 3, index: 3, entryTerm: 2, committedBy: 'S1', commitTerm: 2, has: null, past: true },
    'S3 led term 3 without entry 3 of term 2, which S1 committed in term 2; it had nothing there.',
  ],
  [
    { kind: 'secondVote', node: 'S2', term: 1, first: 'S1', second: 'S3', shown: 'memory' },
    'S2 voted for S1 in term 1 and now, in memory, for S3 in the same term.',
  ],
  [{ kind: 'voteTakenBack', node: 'S2', term: 1, votedFor: 'S2' }, 'S2 voted for S2 in term 1 and has taken that back in the same term.'],
  [
    {
      kind: 'wonAndDoesNotLead',
      node: 'S1',
      term: 1,
      voters: ['S1', 'S2'],
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
    },
    'S1 was given the votes of S1, S2 for term 1, a quorum of S1, S2, S3, and doesn’t lead.',
  ],
  [
    {
      kind: 'entriesDiffer',
      node: 'S2',
      entry: { index: 3, term: 2, command: { set: ['x', '7'] } },
      other: 'S1',
      otherEntry: { index: 3, term: 2, command: null },
    },
    `S2 holds 3 (term 2, {"set":["x","7"]}), but in S1’s log index 3 of term 2 was 3 (term 2, no-op).`,
  ],
  [
    { kind: 'entriesBeforeDiffer', node: 'S3', index: 3, term: 2, prevTerm: 2, other: 'S1', otherPrevTerm: 1 },
    'Entry 3 of term 2 follows an entry of term 2 in S3’s log, but followed one of term 1 in S1’s.',
  ],
  [
    { kind: 'entriesBeforeDiffer', node: 'S3', index: 3, term: 2, prevTerm: 2, other: 'S3', otherPrevTerm: 1 },
    'Entry 3 of term 2 follows an entry of term 2 in S3’s log, but followed one of term 1 there before.',
  ],
  [
    { kind: 'campaignsUnasked', node: 'S1', term: 1, voters: ['S1', 'S2'] },
    'S1 campaigns in term 1 with PreVote on, but only S1, S2 would have voted for it.',
  ],
  [
    { kind: 'preVoteBinds', node: 'S1', did: 'answers', before: { term: 0, votedFor: null }, after: { term: 1, votedFor: 'S2' } },
    'S1 answered a PreVote and went from term 0 and no vote to term 1 and a vote for S2.',
  ],
  [
    { kind: 'otherEffect', node: 'S2', index: 1, key: 'x', has: '8', wanted: '7' },
    'With everything up to 1 applied, x is "8" on S2, but the committed entries make it "7".',
  ],
  [
    { kind: 'otherEffect', node: 'S2', index: 1, key: 'x', has: '8', wanted: null },
    'With everything up to 1 applied, x is "8" on S2, but the committed entries make it null.',
  ],
  [
    { kind: 'effectTwice', node: 'S2', index: 2, key: 'list', has: ['a', 'a'] },
    'S2 has applied entry 2, a command that came again, and list is ["a","a"] now: it took effect twice.',
  ],
  [{ kind: 'entryMisplaced', node: 'S1', index: 2, itsIndex: 3 }, 'The entry at place 2 of S1’s log calls itself entry 3.'],
  [
    { kind: 'termFallsInLog', node: 'S1', index: 3, term: 1, prevTerm: 2 },
    'In S1’s log, entry 3 has term 1, lower than term 2 of the entry before it.',
  ],
  [
    { kind: 'leaderOverwrites', node: 'S1', term: 2, index: 3, lastIndex: 4 },
    'S1 leads term 2 and removed or overwrote entry 3 of its own log, which reached to 4.',
  ],
  [
    { kind: 'cutIntoSnapshot', node: 'S1', where: 'log', index: 2, lastIndex: 5, snapshotIndex: 3 },
    'S1’s log was cut at 2, having reached to 5: that reaches into its snapshot, which ends at 3 and holds only committed entries.',
  ],
  [
    { kind: 'cutBelowCommitIndex', node: 'S1', where: 'disk', index: 2, lastIndex: 5, commitIndex: 3 },
    'S1’s disk was cut at 2, having reached to 5, although its own commitIndex was 3.',
  ],
  [{ kind: 'fell', node: 'S1', what: 'durable currentTerm', from: 3, to: 2 }, 'S1’s durable currentTerm fell from 3 to 2.'],
  [
    {
      kind: 'noOrder',
      key: 'x',
      operation: { call: { append: ['x', 'a'] }, by: { request: 4, to: 'S1' } },
      answer: { returned: 1 },
      operations: 3,
      states: [{ text: '2' }],
      open: [],
    },
    'append “a” (request 4 to S1) answered 1, but no order of the first 3 operations on x gives that: x could only be “2”.',
  ],
  [
    {
      kind: 'noOrder',
      key: 'x',
      operation: { call: { set: ['x', 'a'] }, by: { entry: 2, term: 1 } },
      answer: null,
      operations: 2,
      states: [],
      open: [],
    },
    'set “a” (entry 2 of term 1) was refused, but without it no order of the first 2 operations on x gives the replies that clients have had.',
  ],
  [
    {
      kind: 'noOrder',
      key: 'x',
      operation: { call: { delete: 'x' }, by: { request: 4, to: 'S1' } },
      answer: { returned: false },
      operations: 4,
      states: [{ text: 'c' }, { text: 'a' }, { text: 'b' }, { text: 'b' }],
      open: [
        { call: { set: ['x', 'b'] }, by: { request: 2, to: 'S1' } },
        { call: { cas: ['x', 'a', 'c'] }, by: { request: 3, to: 'S2' } },
      ],
    },
    'delete (request 4 to S1) answered false, but no order of the first 4 operations on x gives that: x could only be “a”, “b” or “c”, even with set “b” (request 2 to S1) and compare-and-set “a” → “c” (request 3 to S2) still open.',
  ],
  [
    {
      kind: 'noOrder',
      key: 'x',
      operation: { call: { read: 'x' }, by: { request: 1, to: 'S1' } },
      answer: { found: { items: 1 } },
      operations: 1,
      states: [{ absent: true }],
      open: [],
    },
    'read (request 1 to S1) answered a list of 1 item, but x could only be absent.',
  ],
  [
    { kind: 'answeredTwoWays', client: 'c', seq: 1, first: 1, then: 2 },
    'Command 1 of c was answered 1 first and 2 when it came again: it took effect twice.',
  ],
])('describes the violation %j', (breach, sentence) => {
  expect(plainText(describeViolationExactly(breach))).toBe(sentence);
});

test.each([
  [1, 'a vote for itself'],
  [0, 'that term or a vote for itself'],
])('says what a candidate’s disk in term %i lacks', (term, lacks) => {
  const detail = { kind: 'voteNotDurable', node: 'S2', did: 'asks', peer: 'S1', term: 1, disk: { term, votedFor: null } } as const;
  expect(plainText(explainInvariantViolation(detail))).toBe(`S2 asked for votes in term 1 without having saved ${lacks}.`);
});
