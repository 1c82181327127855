import { describe, expect, it } from 'vitest';
import { note, type Note, type NoteKind, type PreVoteDecisionInputs } from '../../../raft/notes.ts';
import type { Configuration } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { plainText } from '../../text.ts';
import { describeNote } from './describeEvent.ts';
import { traceEvent } from '../../../trace/event.testkit.ts';
import { findUnlinkedMentions, type BasicNoteKind, type NoteTestCase } from './notes.testkit.ts';
import { readNoteCases } from './readNotes.testkit.ts';

const asked: PreVoteDecisionInputs = {
  candidate: 'S5',
  proposedTerm: 5,
  currentTerm: 4,
  candidateLastTerm: 3,
  candidateLastIndex: 17,
  lastLogTerm: 3,
  lastLogIndex: 17,
  heardMsAgo: 20,
  leastTimeoutMs: 150,
};
const ignored = { candidate: 'S5', messageTerm: 7, currentTerm: 4, heardMsAgo: 20, leastTimeoutMs: 150 } as const;
const members = (voters: string[], votersOutgoing: string[] = [], learners: string[] = []): Configuration => ({
  voters,
  votersOutgoing,
  learners,
});
const before = members(['S1', 'S2', 'S3']);
const chunk = { leader: 'S3', lastIncludedIndex: 12, offset: 40, bytes: 40 } as const;
const refusedChunk = { leader: 'S3', messageTerm: 4, currentTerm: 4, lastIncludedIndex: 12, offset: 40, expected: 0 } as const;
const installed = { lastIncludedIndex: 12, lastIncludedTerm: 3, haveTerm: 3, kept: 0, dropped: 0 } as const;

/** Every kind of note that Figure 2 doesn't have. */
const told: Record<Exclude<NoteKind, BasicNoteKind>, readonly NoteTestCase[]> = {
  requestRefused: [
    [
      note('requestRefused', 'transfersLeadership', {
        request: 3,
        op: 'change',
        leader: 'S2',
        role: 'leader',
        reason: { kind: 'handsOver', node: 'S2', target: 'S3' },
      }),
      'S2 refuses the change of members: S2 is handing over leadership to S3.',
      null,
    ],
  ],
  requestLost: [
    [
      note('requestLost', 'leaderLost', { request: 3, op: 'read' }),
      'S2 drops its client’s read: it no longer leads, so it can’t confirm the value.',
      null,
    ],
    [
      note('requestLost', 'leaderLost', { request: 3, op: 'change' }),
      'S2 can’t tell what will happen to the change of members: it no longer leads.',
      null,
    ],
  ],
  preVoteStarted: [
    [
      note('preVoteStarted', 'preVote', { term: 4, proposedTerm: 5, timeoutMs: 200 }),
      'S2’s election timer fires: it asks whether it could win term 5, and stays in term 4 meanwhile.',
      null,
    ],
  ],
  preVoteGranted: [
    [
      note('preVoteGranted', 'logIsUpToDate', asked),
      'S2 would vote for S5 in term 5: both logs end with entry 17 from term 3.',
      't3@17 ≥ t3@17',
    ],
  ],
  preVoteRefused: [
    [
      note('preVoteRefused', 'isStale', { ...asked, proposedTerm: 3 }),
      'S2 would not vote for S5 in term 3: S2 is already in term 4.',
      '3 < 4',
    ],
    [
      note('preVoteRefused', 'ignoresVoteRequest', asked),
      'S2 would not vote for S5 in term 5: it heard a leader 20 ms ago, less than 150 ms.',
      '20 ms < 150 ms',
    ],
    [
      note('preVoteRefused', 'mayVoteFor', { ...asked, currentTerm: 5 }),
      'S2 would not vote for S5 in term 5: in that term it has already voted, and not for S5.',
      null,
    ],
    [
      note('preVoteRefused', 'logIsUpToDate', { ...asked, candidateLastIndex: 16 }),
      'S2 would not vote for S5 in term 5: S5’s log ends with entry 16 from term 3, and its own ends with entry 17 from term 3.',
      't3@16 < t3@17',
    ],
  ],
  preVoteDropped: [
    [
      note('preVoteDropped', 'answersStalePreVote', { ...asked, proposedTerm: 3 }),
      'S2 drops S5’s pre-vote without a reply: it is about term 3, and S2 is in term 4.',
      '3 < 4',
    ],
  ],
  preVoteCounted: [
    [
      note('preVoteCounted', 'preVote', { voter: 'S2', granted: true, votes: 1, needed: 3, proposedTerm: 5 }),
      'S2 would vote for itself: it has 1 of the 3 it needs to begin term 5.',
      '1 < 3',
    ],
    [
      note('preVoteCounted', 'preVote', { voter: 'S1', granted: true, votes: 2, needed: 3, proposedTerm: 5 }),
      'S2 counts S1’s pre-vote: it has 2 of the 3 it needs to begin term 5.',
      '2 < 3',
    ],
    [
      note('preVoteCounted', 'preVote', { voter: 'S1', granted: false, votes: 1, needed: 3, proposedTerm: 5 }),
      'S2 gets no pre-vote from S1: it still has 1 of the 3 it needs to begin term 5.',
      '1 < 3',
    ],
  ],
  voteIgnored: [
    [
      note('voteIgnored', 'ignoresVoteRequest', { ...ignored, leader: 'S3' }),
      'S2 ignores S5’s vote request for term 7: it heard its leader S3 20 ms ago, less than 150 ms.',
      '20 ms < 150 ms',
    ],
    [
      note('voteIgnored', 'ignoresVoteRequest', { ...ignored, leader: 'S2' }),
      'S2 ignores S5’s vote request for term 7: it leads, and a majority replied to it 20 ms ago, less than 150 ms.',
      '20 ms < 150 ms',
    ],
    [
      note('voteIgnored', 'ignoresVoteRequest', { ...ignored, leader: null }),
      'S2 ignores S5’s vote request for term 7: it started or heard a leader 20 ms ago, less than 150 ms.',
      '20 ms < 150 ms',
    ],
  ],
  unlikePaper: [
    [note('unlikePaper', 'logIsUpToDate', { did: 'votes', peer: 'S3' }), 'S2 hears S3 and gives its vote. Figure 2 says otherwise.', null],
  ],
  contactChecked: [
    [
      note('contactChecked', 'checksLastContact', { heardMsAgo: 20, leastTimeoutMs: 150, timeoutMs: 210 }),
      'S2’s election timer fires, and only starts again: it heard a leader 20 ms ago, less than 150 ms.',
      '20 ms < 150 ms',
    ],
  ],
  answeredAheadOfDisk: [
    [
      note('answeredAheadOfDisk', 'heartbeatSkipsDisk', { leader: 'S3', acked: 7 }),
      'S2 replies to S3’s heartbeat while it’s still writing: it acknowledges its log only up to index 7, which is on disk.',
      null,
    ],
  ],
  ownVoteWaits: [
    [
      note('ownVoteWaits', 'ignoresVoteRequest', { term: 4, forMs: 130 }),
      'S2 doesn’t lead term 4 yet: its own vote counts in 130 ms, when the last leader that it heard can’t read by a lease any more.',
      null,
    ],
  ],
  quorumLost: [
    [
      note('quorumLost', 'checkQuorum', { term: 4, heard: 1, needed: 2, timeoutMs: 150 }),
      'S2 gives up leading term 4: within 150 ms it heard 1 voter, itself included, and needs 2.',
      '1 < 2',
    ],
  ],
  transferStarted: [
    [
      note('transferStarted', 'transfersLeadership', { target: 'S3', matchIndex: 15, lastLogIndex: 19 }),
      'S2 begins to hand over to S3: it takes no more commands, and S3 has confirmed only 15 of its 19 entries.',
      '15 < 19',
    ],
    [
      note('transferStarted', 'transfersLeadership', { target: 'S3', matchIndex: 0, lastLogIndex: 1 }),
      'S2 begins to hand over to S3: it takes no more commands, and S3 has confirmed only 0 of its 1 entry.',
      '0 < 1',
    ],
    [
      note('transferStarted', 'transfersLeadership', { target: 'S3', matchIndex: 19, lastLogIndex: 19 }),
      'S2 begins to hand over to S3: it takes no more commands, and S3 has its whole log, up to 19.',
      '19 = 19',
    ],
  ],
  timeoutNowSent: [
    [
      note('timeoutNowSent', 'transfersLeadership', { target: 'S3', term: 4 }),
      'S2 tells S3 to start an election at once: S3 has all of S2’s log.',
      null,
    ],
  ],
  timeoutNowTaken: [
    [
      note('timeoutNowTaken', 'transfersLeadership', { leader: 'S3', term: 4 }),
      'S2 doesn’t wait for its election timer: S3, the leader of term 4, hands over to it.',
      null,
    ],
  ],
  timeoutNowIgnored: [
    [
      note('timeoutNowIgnored', 'mayCampaign', { leader: 'S3', messageTerm: 3, currentTerm: 4, role: 'follower' }),
      'S2 ignores S3’s TimeoutNow: the message is from term 3, and S2 is in term 4.',
      '3 < 4',
    ],
    [
      note('timeoutNowIgnored', 'mayCampaign', { leader: 'S3', messageTerm: 4, currentTerm: 4, role: 'learner' }),
      'S2 ignores S3’s TimeoutNow: it is a learner, and can’t lead.',
      null,
    ],
    [
      note('timeoutNowIgnored', 'mayCampaign', { leader: 'S3', messageTerm: 4, currentTerm: 4, role: 'follower' }),
      'S2 ignores S3’s TimeoutNow: it isn’t a voter in its own configuration.',
      null,
    ],
  ],
  transferDone: [[note('transferDone', 'transfersLeadership', { target: 'S3', term: 5 }), 'S2 has handed over: S3 leads term 5.', null]],
  sentAgain: [
    [
      note('sentAgain', 'sendsAgain', { peer: 'S3', from: 7, to: 4, silentMs: 160, timeoutMs: 150 }),
      'S2 hasn’t heard from S3 for 160 ms, so it sends its log again, starting with entry 4.',
      '160 ms ≥ 150 ms',
    ],
  ],
  transferTargetLeft: [
    [note('transferTargetLeft', 'givesUpTransfer', { target: 'S4' }), 'S2 gives up handing over to S4, which is no longer a voter.', null],
  ],
  changeRests: [
    [
      note('changeRests', 'changeRests', { target: 'S4' }),
      'S2 puts the change of members on hold until it has handed over: S4 needs the whole log.',
      null,
    ],
  ],
  transferGivenUp: [
    [
      note('transferGivenUp', 'givesUpTransfer', { target: 'S3', timeoutMs: 150 }),
      'S2 gives up handing over to S3: as far as S2 knows, S3 doesn’t lead after 150 ms.',
      null,
    ],
  ],
  snapshotTaken: [
    [
      note('snapshotTaken', 'mayCompact', { from: 4, to: 12, term: 3, bytes: 84 }),
      'S2 takes a snapshot up to 12: the snapshot has 84 characters, and entries 5–12 are discarded.',
      '4 → 12',
    ],
  ],
  compactRefused: [
    [
      note('compactRefused', 'mayCompact', { upTo: 12, lastApplied: 10, snapshotIndex: 4 }),
      'S2 takes no snapshot up to 12: it has applied entries up to 10 only.',
      '12 > 10',
    ],
    [
      note('compactRefused', 'mayCompact', { upTo: 4, lastApplied: 10, snapshotIndex: 8 }),
      'S2 takes no snapshot up to 4: its last one already goes up to 8.',
      '4 ≤ 8',
    ],
    [
      note('compactRefused', 'mayCompact', { upTo: 0, lastApplied: 0, snapshotIndex: 0 }),
      'S2 takes no snapshot: nothing is applied yet.',
      '0 ≤ 0',
    ],
  ],
  logKept: [
    [
      note('logKept', 'keepsLog', { peer: 'S3', from: 5, lastApplied: 12 }),
      'S2 keeps entries 5–12 in its log: a snapshot is due, but S3 is catching up and hasn’t confirmed them.',
      '5 ≤ 12',
    ],
  ],
  logReleased: [
    [
      note('logReleased', 'keepsLog', { peer: 'S3', silentMs: 20, timeoutMs: 600, backlog: 65, backlogLimit: 64 }),
      'S2 stops keeping its log for S3: as far as S2 knows, S3 has fallen 65 entries behind.',
      '65 > 64',
    ],
    [
      note('logReleased', 'keepsLog', { peer: 'S3', silentMs: 610, timeoutMs: 600, backlog: 9, backlogLimit: null }),
      'S2 stops keeping its log for S3: S3 hasn’t replied for 610 ms.',
      '610 ms ≥ 600 ms',
    ],
  ],
  snapshotSent: [
    [
      note('snapshotSent', 'sendsSnapshot', { peer: 'S3', lastIncludedIndex: 12, nextIndex: 5, offset: 0, bytes: 84, total: 84 }),
      'S2 sends S3 its snapshot up to 12: as far as S2 knows, S3 needs entry 5, which S2 has discarded.',
      '5 ≤ 12',
    ],
    [
      note('snapshotSent', 'sendsSnapshot', { peer: 'S3', lastIncludedIndex: 12, nextIndex: 5, offset: 0, bytes: 40, total: 84 }),
      'S2 sends S3 its snapshot up to 12: as far as S2 knows, S3 needs entry 5, which S2 has discarded; this is characters 1–40 of 84.',
      '5 ≤ 12',
    ],
    [
      note('snapshotSent', 'sendsSnapshot', { peer: 'S3', lastIncludedIndex: 12, nextIndex: 5, offset: 80, bytes: 4, total: 84 }),
      'S2 sends S3 the next chunk of its snapshot up to 12: characters 81–84 of 84.',
      '5 ≤ 12',
    ],
  ],
  chunkTaken: [
    [
      note('chunkTaken', 'sendsSnapshot', { ...chunk, done: false }),
      'S2 keeps characters 41–80 of S3’s snapshot up to 12, and asks for the next.',
      null,
    ],
    [note('chunkTaken', 'sendsSnapshot', { ...chunk, done: true }), 'S2 has all of S3’s snapshot up to 12: 80 characters.', null],
  ],
  chunkRefused: [
    [
      note('chunkRefused', 'sendsSnapshot', refusedChunk),
      'S2 can’t use this chunk of S3’s snapshot up to 12: it begins with character 41, and S2 waits for character 1.',
      '40 ≠ 0',
    ],
    [
      note('chunkRefused', 'isStale', { ...refusedChunk, messageTerm: 3 }),
      'S2 refuses S3’s snapshot: the message is from term 3, and S2 is already in term 4.',
      '3 < 4',
    ],
  ],
  snapshotInstalled: [
    [
      note('snapshotInstalled', 'keepsTail', { ...installed, haveTerm: null }),
      'S2 installs the snapshot up to 12: its log ended before that, and its data now comes from the snapshot.',
      null,
    ],
    [
      note('snapshotInstalled', 'keepsTail', { ...installed, kept: 2 }),
      'S2 installs the snapshot up to 12: its log has term 3 there as well, and the 2 entries after it stay.',
      't3 = t3',
    ],
    [
      note('snapshotInstalled', 'keepsTail', { ...installed, haveTerm: 2, dropped: 1 }),
      'S2 installs the snapshot up to 12: its log has term 2 there, not 3, and the entry after it is deleted as well.',
      't2 ≠ t3',
    ],
    [
      note('snapshotInstalled', 'keepsTail', { ...installed, haveTerm: 2, kept: 2 }),
      'S2 installs the snapshot up to 12: its log has term 2 there, not 3, yet the 2 entries after it stay.',
      't2 ≠ t3',
    ],
  ],
  snapshotStale: [
    [
      note('snapshotStale', 'installsSnapshot', { lastIncludedIndex: 12, commitIndex: 14 }),
      'S2 doesn’t need the snapshot up to 12: it has committed up to 14 already.',
      '12 ≤ 14',
    ],
  ],
  configInForce: [
    [
      note('configInForce', 'configTakesEffect', { index: 20, config: members(['S2', 'S4'], ['S1', 'S2', 'S3'], ['S5']), before }),
      'S2 now uses the joint configuration from entry 20: a majority of S1, S2 and S3 and a majority of S2 and S4 have to agree; S5 listens.',
      'S1 S2 S3 → S1 S2 S3 | S2 S4 +S5',
    ],
    [
      note('configInForce', 'configTakesEffect', { index: 21, config: members(['S1', 'S3']), before }),
      'S2 now uses the configuration from entry 21: S1 and S3 vote. S2 itself is not in it.',
      'S1 S2 S3 → S1 S3',
    ],
  ],
  configReverted: [
    [
      note('configReverted', 'configTakesEffect', { index: 0, config: before, before: members(['S1', 'S2']) }),
      'S2 goes back to the configuration it started with: the entry with the newer one was deleted, and S1, S2 and S3 vote.',
      'S1 S2 → S1 S2 S3',
    ],
  ],
  catchUpStarted: [
    [
      note('catchUpStarted', 'isCaughtUp', { peers: ['S4'], round: 1, target: 19 }),
      'S2 lets S4 catch up before it may vote: round 1 goes up to entry 19.',
      null,
    ],
  ],
  caughtUp: [
    [note('caughtUp', 'isCaughtUp', { peers: ['S4', 'S5'], rounds: 2 }), 'S2 sees that S4 and S5 have caught up: it took 2 rounds.', null],
  ],
  catchUpGivenUp: [
    [
      note('catchUpGivenUp', 'isCaughtUp', { peer: 'S4', matchIndex: 3, target: 19 }),
      'S2 gives up waiting for S4: S4 has confirmed 3 of 19 entries and doesn’t reply.',
      '3 < 19',
    ],
  ],
  changeDone: [
    [
      note('changeDone', 'configTakesEffect', { index: 21, config: members(['S2']) }),
      'S2 has changed the members: entry 21 is committed, and S2 votes.',
      null,
    ],
  ],
  ...readNoteCases,
  sessionOpened: [
    [note('sessionOpened', 'isRepeated', { client: 'c1', index: 12 }), 'S2 opens a session for c1: entry 12 is its first command.', null],
  ],
  sessionExpired: [
    [
      note('sessionExpired', 'sessionExpired', { client: 'c1', index: 30, usedAt: 12 }),
      'S2 lets the session of c1 expire: it was used last at entry 12, longer ago than any other.',
      null,
    ],
  ],
  commandRepeated: [
    [
      note('commandRepeated', 'isRepeated', { client: 'c1', seq: 2, lastSeq: 2, index: 14 }),
      'S2 doesn’t apply entry 14 again: it is command 2 of c1, whose session has had command 2. The client gets the same reply again.',
      '2 ≤ 2',
    ],
  ],
  sessionRefused: [
    [
      note('sessionRefused', 'sessionExpired', { client: 'c1', seq: 2, index: 14, reason: { kind: 'sessionExpired', client: 'c1' } }),
      'S2 doesn’t apply entry 14: the session of c1 has expired; nobody can tell whether this is a retry.',
      null,
    ],
  ],
};

const said = (event: TraceEvent, each: Note): string => plainText(describeNote(event, each).full);

describe('describeNote for Raft extensions', () => {
  const cases = Object.values(told).flat();
  const event = traceEvent({ kind: 'timer' });
  it.each(cases.map(([each, text, comparison]) => [text, comparison, each] as const))('%s (%s)', (text, comparison, each) => {
    expect(said(event, each)).toBe(text);
    // A refused client is quoted.
    if (each.what !== 'requestRefused') expect(findUnlinkedMentions(describeNote(event, each).full)).toEqual([]);
    expect(describeNote(event, each).numbers).toBe(comparison);
  });

  it.each([
    [
      'S2 counts S1’s pre-vote: it has 3 pre-votes, and needs a majority of both the old and the new voters to begin term 5.',
      note('preVoteCounted', 'preVote', { voter: 'S1', granted: true, votes: 3, needed: 2, proposedTerm: 5 }),
    ],
    [
      'S2 gives up leading term 4: within 150 ms it heard 3 voters, itself included, and needs a majority of both the old and the new voters.',
      note('quorumLost', 'checkQuorum', { term: 4, heard: 3, needed: 2, timeoutMs: 150 }),
    ],
  ])('in a joint configuration: %s', (text, each) => {
    const { full, numbers } = describeNote({ ...event, isJoint: true }, each);
    expect([plainText(full), numbers]).toEqual([text, null]);
  });
});
