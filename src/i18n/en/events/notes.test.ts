import { describe, expect, it } from 'vitest';
import { note, type Note, type VoteDecisionInputs } from '../../../raft/notes.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { plainText } from '../../text.ts';
import { describeNote } from './describeEvent.ts';
import {
  appendEntries,
  appendEntriesReply,
  testEnvelope,
  noOpEntries,
  preVoteReply,
  timeoutNow,
  traceEvent,
} from '../../../trace/event.testkit.ts';
import { findUnlinkedMentions, type BasicNoteKind, type NoteTestCase } from './notes.testkit.ts';

const vote: VoteDecisionInputs = {
  candidate: 'S5',
  messageTerm: 4,
  currentTerm: 4,
  votedFor: null,
  candidateLastTerm: 3,
  candidateLastIndex: 17,
  lastLogTerm: 3,
  lastLogIndex: 17,
};

const refusedAppend = {
  leader: 'S3',
  messageTerm: 4,
  currentTerm: 4,
  prevLogIndex: 18,
  prevLogTerm: 4,
  haveTerm: null,
  lastLogIndex: 15,
};

/** Every kind of note of elections and replication; the others are in features.test.ts. */
const told: Record<BasicNoteKind, readonly NoteTestCase[]> = {
  electionStarted: [
    [
      note('electionStarted', 'startElection', { term: 4, timeoutMs: 214 }),
      'S2’s election timer fires: it becomes a candidate for term 4 and votes for itself.',
      null,
    ],
  ],
  campaignIgnored: [
    [
      note('campaignIgnored', 'mayCampaign', { role: 'leader', voter: true }),
      'S2 doesn’t start an election: it is already the leader.',
      null,
    ],
    [
      note('campaignIgnored', 'mayCampaign', { role: 'learner', voter: false }),
      'S2 doesn’t start an election: it isn’t a voter in its own configuration.',
      null,
    ],
  ],
  becameLeader: [
    [
      note('becameLeader', 'quorumSize', { term: 4, votes: 3, needed: 3 }),
      'S2 becomes leader of term 4 with 3 of the 3 votes it needs.',
      '3 ≥ 3',
    ],
    [
      note('becameLeader', 'quorumSize', { term: 1, votes: 1, needed: 1 }),
      'S2 becomes leader of term 1: its own vote is all it needs.',
      '1 ≥ 1',
    ],
    [note('becameLeader', 'quorumSize', { term: 4, votes: 4, needed: 2 }), 'S2 becomes leader of term 4 with 4 votes.', '4 ≥ 2'],
  ],
  steppedDown: [
    [
      note('steppedDown', 'stepsDown', { from: 'leader', currentTerm: 2, messageTerm: 4 }),
      'S2 steps down: S3’s AppendEntries 16–18 carries term 4, and S2 led term 2.',
      '4 > 2',
    ],
    [
      note('steppedDown', 'stepsDown', { from: 'candidate', currentTerm: 2, messageTerm: 4 }),
      'S2 gives up its candidacy for term 2: S3’s AppendEntries 16–18 carries term 4.',
      '4 > 2',
    ],
    [
      note('steppedDown', 'recognisesLeader', { from: 'candidate', currentTerm: 4, messageTerm: 4 }),
      'S2 gives up its candidacy: S3’s AppendEntries 16–18 shows that term 4 has a leader.',
      '4 = 4',
    ],
    [
      note('steppedDown', 'stepsDown', { from: 'follower', currentTerm: 2, messageTerm: 4 }),
      'S2 switches to term 4 after S3’s AppendEntries 16–18: it was in term 2.',
      '4 > 2',
    ],
    [
      note('steppedDown', 'recognisesLeader', { from: 'preCandidate', currentTerm: 4, messageTerm: 4 }),
      'S2 gives up its pre-vote: S3’s AppendEntries 16–18 shows that term 4 has a leader.',
      '4 = 4',
    ],
    [
      note('steppedDown', 'stepsDown', { from: 'preCandidate', currentTerm: 2, messageTerm: 4 }),
      'S2 gives up its pre-vote: S3’s AppendEntries 16–18 carries term 4, and S2 was in term 2.',
      '4 > 2',
    ],
    [
      note('steppedDown', 'removedLeader', { from: 'leader', currentTerm: 4, messageTerm: 4 }),
      'S2 steps down: it isn’t a voter in the newly committed configuration.',
      null,
    ],
  ],
  voteVoid: [
    [
      note('voteVoid', 'voteAfterTermChange', { votedFor: 'S5', votedIn: 2, currentTerm: 4 }),
      'S2’s vote for S5 no longer counts: it was for term 2.',
      '4 > 2',
    ],
    [
      note('voteVoid', 'voteAfterTermChange', { votedFor: 'S2', votedIn: 2, currentTerm: 4 }),
      'S2’s vote for itself no longer counts: it was for term 2.',
      '4 > 2',
    ],
    // The bug that forgets a vote within its term.
    [
      note('voteVoid', 'voteAfterTermChange', { votedFor: 'S5', votedIn: 4, currentTerm: 4 }),
      'S2 forgets whom it voted for in term 4.',
      null,
    ],
  ],
  leaderKnown: [[note('leaderKnown', 'recognisesLeader', { leader: 'S5', term: 4 }), 'S2 learns that S5 leads term 4.', null]],
  voteGranted: [
    [note('voteGranted', 'logIsUpToDate', vote), 'S2 votes for S5 in term 4: both logs end with entry 17 from term 3.', 't3@17 ≥ t3@17'],
    [
      note('voteGranted', 'logIsUpToDate', { ...vote, lastLogIndex: 16 }),
      'S2 votes for S5 in term 4: S5’s log ends with entry 17 from term 3, and its own ends with entry 16 from term 3.',
      't3@17 ≥ t3@16',
    ],
  ],
  voteRefused: [
    [
      note('voteRefused', 'isStale', { ...vote, messageTerm: 2 }),
      'S2 refuses to vote for S5: the request is from term 2, and S2 is already in term 4.',
      '2 < 4',
    ],
    [
      note('voteRefused', 'mayVoteFor', { ...vote, votedFor: 'S1' }),
      'S2 refuses to vote for S5: in term 4 it has already voted for S1.',
      'S1 ≠ S5',
    ],
    [
      note('voteRefused', 'mayVoteFor', { ...vote, votedFor: 'S2' }),
      'S2 refuses to vote for S5: in term 4 it has already voted for itself.',
      'S2 ≠ S5',
    ],
    [
      note('voteRefused', 'logIsUpToDate', { ...vote, candidateLastTerm: 0, candidateLastIndex: 0 }),
      'S2 refuses to vote for S5: S5’s log is empty, and its own ends with entry 17 from term 3.',
      't0@0 < t3@17',
    ],
  ],
  voteCounted: [
    [
      note('voteCounted', 'countsVote', { voter: 'S1', granted: true, votes: 2, needed: 3 }),
      'S2 counts S1’s vote: it has 2 of the 3 it needs.',
      '2 < 3',
    ],
    [
      note('voteCounted', 'countsVote', { voter: 'S2', granted: true, votes: 1, needed: 3 }),
      'S2 counts its own vote, now that its write is on disk: it has 1 of the 3 it needs.',
      '1 < 3',
    ],
    [
      note('voteCounted', 'countsVote', { voter: 'S1', granted: false, votes: 1, needed: 3 }),
      'S2 gets no vote from S1: it still has 1 of the 3 it needs.',
      '1 < 3',
    ],
    [
      note('voteCounted', 'countsVote', { voter: 'S1', granted: true, votes: 3, needed: 2 }),
      'S2 counts S1’s reply: it has 3 votes, but doesn’t lead. Only a joint configuration, with its two majorities, needs more.',
      '3 ≥ 2',
    ],
  ],
  replyIgnored: [
    [
      note('replyIgnored', 'countsVote', { peer: 'S1', askedTerm: 2, currentTerm: 4, role: 'leader', why: 'earlierTerm' }),
      'S2 ignores S1’s reply: it refers to what S2 sent in term 2, and S2 is in term 4.',
      '2 ≠ 4',
    ],
    [
      note('replyIgnored', 'countsVote', { peer: 'S1', askedTerm: 4, currentTerm: 4, role: 'leader', why: 'notWaiting' }),
      'S2 ignores S1’s reply: it already leads, and needs no more votes.',
      null,
    ],
    [
      note('replyIgnored', 'countsAck', { peer: 'S6', askedTerm: 4, currentTerm: 4, role: 'leader', why: 'stranger' }),
      'S2 ignores S6’s reply: S6 is not in its configuration.',
      null,
    ],
    [
      note('replyIgnored', 'countsAckAfterRejoin', { peer: 'S6', askedTerm: 4, currentTerm: 4, role: 'leader', why: 'earlierMembership' }),
      'S2 ignores S6’s reply: it refers to what S2 sent before S6 was removed and added again.',
      null,
    ],
    [
      note('replyIgnored', 'countsVote', { peer: 'S1', askedTerm: 4, currentTerm: 4, role: 'candidate', why: 'saidBefore' }),
      'S2 ignores S1’s reply: S1 has replied already.',
      null,
    ],
    [
      note('replyIgnored', 'countsVote', { peer: 'S1', askedTerm: 4, currentTerm: 4, role: 'preCandidate', why: 'earlierRound' }),
      'S2 ignores S1’s reply: S2 has asked again since, and waits for the reply to that.',
      null,
    ],
  ],
  heartbeatSent: [
    [
      note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 4 }),
      'S2’s heartbeat timer fires: it sends AppendEntries to 4 other nodes.',
      null,
    ],
    [
      note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 0 }),
      'S2’s heartbeat timer fires: there is no other member to send to.',
      null,
    ],
  ],
  heartbeatAccepted: [
    [note('heartbeatAccepted', 'resetsElectionTimer', { leader: 'S5', term: 4 }), 'S2 accepts S5’s heartbeat from term 4.', null],
  ],
  appendRefused: [
    [
      note('appendRefused', 'isStale', { ...refusedAppend, messageTerm: 2 }),
      'S2 refuses S3’s AppendEntries: the message is from term 2, and S2 is already in term 4.',
      '2 < 4',
    ],
    [
      note('appendRefused', 'matchesPrevious', refusedAppend),
      'S2 refuses S3’s AppendEntries: it builds on entry 18, and S2’s log ends at 15.',
      '18 > 15',
    ],
    [
      note('appendRefused', 'matchesPrevious', { ...refusedAppend, haveTerm: 2, lastLogIndex: 18 }),
      'S2 refuses S3’s AppendEntries: it builds on entry 18 from term 4, and S2 has term 2 there.',
      't4 ≠ t2',
    ],
    [
      note('appendRefused', 'matchesPrevious', { ...refusedAppend, lastLogIndex: 0 }),
      'S2 refuses S3’s AppendEntries: it builds on entry 18, and S2’s log is empty.',
      '18 > 0',
    ],
  ],
  truncated: [
    [
      note('truncated', 'truncationPoint', { from: 16, to: 18, haveTerm: 2, newTerm: 3 }),
      'S2 deletes entries 16–18: its entry 16 is from term 2, and the leader’s is from term 3.',
      't2 ≠ t3',
    ],
  ],
  ackedLess: [
    [
      note('ackedLess', 'ackedIndex', { leader: 'S3', acked: 16, lastLogIndex: 18 }),
      'S2 acknowledges only up to entry 16: its log ends at entry 18, but S3’s AppendEntries doesn’t cover the rest.',
      '16 < 18',
    ],
    [
      note('ackedLess', 'ackedIndex', { leader: 'S3', acked: 0, lastLogIndex: 2 }),
      'S2 acknowledges nothing: its log ends at entry 2, but S3’s AppendEntries doesn’t cover the rest.',
      '0 < 2',
    ],
  ],
  appended: [
    [note('appended', 'matchesPrevious', { from: 16, to: 18, already: 0 }), 'S2 appends entries 16–18.', '16–18'],
    [note('appended', 'matchesPrevious', { from: 18, to: 18, already: 2 }), 'S2 appends entry 18: it already had the 2 before.', '18'],
    [note('appended', 'matchesPrevious', { from: 19, to: 18, already: 3 }), 'S2 already has all 3 entries: nothing to append.', null],
  ],
  proposed: [
    [note('proposed', 'noOpOnElection', { index: 16, term: 3, request: null }), 'S2 appends a no-op at index 16 in term 3.', null],
    [note('proposed', 'leaderAppends', { index: 17, term: 3, request: 5 }), 'S2 appends the client’s command at index 17 in term 3.', null],
  ],
  proposalRefused: [
    [
      note('proposalRefused', 'onlyLeaderAccepts', { request: 5, leader: 'S5', role: 'follower' }),
      'S2 refuses the client: it is a follower and names S5.',
      null,
    ],
    [
      note('proposalRefused', 'onlyLeaderAccepts', { request: 5, leader: null, role: 'candidate' }),
      'S2 refuses the client: it is a candidate and knows no leader.',
      null,
    ],
  ],
  proposalLost: [
    [
      note('proposalLost', 'leaderLost', { request: 5, index: 17 }),
      'S2 can’t tell its client what will happen to entry 17: it no longer leads.',
      null,
    ],
  ],
  durable: [[note('durable', 'persistsFirst', { lastIndex: 19 }), 'S2’s disk has its log up to entry 19.', null]],
  matchAdvanced: [
    [
      note('matchAdvanced', 'matchAfterAck', { peer: 'S1', from: 17, to: 18 }),
      'S2 learns that S1 has its log up to entry 18: matchIndex was 17.',
      '17 → 18',
    ],
  ],
  ackStale: [
    [
      note('ackStale', 'matchAfterAck', { peer: 'S1', acked: 17, matchIndex: 18 }),
      'S2 learns nothing new: S1 acknowledges entry 17, and matchIndex is already 18.',
      '17 ≤ 18',
    ],
    [
      note('ackStale', 'backtrack', { peer: 'S1', acked: 17, matchIndex: 0 }),
      'S2 ignores S1’s refusal: it’s no longer waiting for a reply about entry 17.',
      null,
    ],
    [
      note('ackStale', 'backtrack', { peer: 'S1', acked: 17, matchIndex: 18 }),
      'S2 ignores S1’s refusal: S1 has acknowledged its log up to 18, and S2 relies on that.',
      '17 ≤ 18',
    ],
  ],
  rolledBack: [
    [
      note('rolledBack', 'backtrack', { peer: 'S3', from: 19, to: 16, conflictTerm: 2, conflictIndex: 14, rollbacks: 1 }),
      'S2 goes back to entry 16 for S3: S3 replied that it has entries from term 2 there, starting at 14.',
      '19 → 16',
    ],
    [
      note('rolledBack', 'backtrack', { peer: 'S4', from: 19, to: 18, conflictTerm: null, conflictIndex: 18, rollbacks: 2 }),
      'S2 goes back to entry 18 for S4: S4 replied that its log ends at entry 17.',
      '19 → 18',
    ],
  ],
  commitAdvanced: [
    [
      note('commitAdvanced', 'mayCommit', { from: 17, to: 19, copies: 3, needed: 3, leaderCommit: null, proven: null }),
      'S2 commits entries 18–19: 3 nodes have them, and 3 are needed.',
      '3 ≥ 3',
    ],
    [
      note('commitAdvanced', 'followerCommit', { from: 17, to: 18, copies: null, needed: null, leaderCommit: 19, proven: 18 }),
      'S2 learns that entry 18 is committed: the leader has committed up to 19, and the logs agree up to 18.',
      'min(19, 18) = 18',
    ],
  ],
  commitHeld: [
    [
      note('commitHeld', 'mayCommit', { index: 16, entryTerm: 2, currentTerm: 4 }),
      'S2 may not commit entry 16 by counting copies: the entry is from term 2, and S2 leads term 4.',
      't2 ≠ t4',
    ],
  ],
  applied: [[note('applied', 'appliesInOrder', { from: 16, to: 18 }), 'S2 applies entries 16–18 to its data.', '16–18']],
};

const byMessage = traceEvent({ message: testEnvelope(appendEntries({ entries: noOpEntries(16, 18, 4) })) });
const byTimer = traceEvent({ kind: 'timer' });

const said = (event: TraceEvent, each: Note): string => plainText(describeNote(event, each).full);

describe('describeNote', () => {
  const cases = Object.values(told).flat();
  it.each(cases.map(([each, text]) => [text, each] as const))('%s', (text, each) => {
    const event = ['electionStarted', 'heartbeatSent'].includes(each.what) ? byTimer : byMessage;
    expect(said(event, each)).toBe(text);
    expect(findUnlinkedMentions(describeNote(event, each).full)).toEqual([]);
  });

  it.each(cases.map(([each, , comparison]) => [each.what, comparison, each] as const))('%s compares %s', (_what, comparison, each) => {
    expect(describeNote(byMessage, each).numbers).toBe(comparison);
  });

  it('says when a won pre-vote or a TimeoutNow started the election', () => {
    const started = note('electionStarted', 'startElection', { term: 5, timeoutMs: 214 });
    const won = traceEvent({ node: 'S5', message: testEnvelope(preVoteReply()) });
    expect(said(won, started)).toMatchInlineSnapshot(`"S5 has won its pre-vote: it becomes a candidate for term 5 and votes for itself."`);
    const told = traceEvent({ message: testEnvelope(timeoutNow()) });
    expect(said(told, started)).toMatchInlineSnapshot(
      `"S2 starts an election because S3 hands over: it becomes a candidate for term 5 and votes for itself."`,
    );
  });

  it('describes the vote that completes a majority like any other counted vote', () => {
    const counted = note('voteCounted', 'countsVote', { voter: 'S1', granted: true, votes: 3, needed: 3 });
    const won = traceEvent({ notes: [counted, note('becameLeader', 'quorumSize', { term: 4, votes: 3, needed: 3 })] });
    expect(said(won, counted)).toMatchInlineSnapshot(`"S2 counts S1’s vote: it has 3 of the 3 it needs."`);
  });

  it('takes the appended configuration from the event’s disk write, if there is one', () => {
    const config = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
    const entry = { index: 19, term: 4, command: { config } };
    const write = { id: 1, hardState: null, truncateFrom: null, snapshot: null, append: [entry] };
    const proposed = note('proposed', 'configTakesEffect', { index: 19, term: 4, request: null });
    const text = 'S2 appends members S1 S2 +S3 at index 19 in term 4.';
    expect(said(traceEvent({ persist: [write] }), proposed)).toBe(text);
    expect(said(traceEvent(), proposed)).toMatchInlineSnapshot(`"S2 appends a configuration at index 19 in term 4."`);
  });

  it('calls a failed AppendEntries reply a refusal', () => {
    const event = traceEvent({ node: 'S3', message: testEnvelope(appendEntriesReply()) });
    const down = note('steppedDown', 'stepsDown', { from: 'leader', currentTerm: 2, messageTerm: 4 });
    expect(said(event, down)).toMatchInlineSnapshot(`"S3 steps down: S2’s refusal carries term 4, and S3 led term 2."`);
  });
});
