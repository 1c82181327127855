/**
 * Defines the tests of a learner's Raft for elections: starting one and counting votes (the course part 'stand'), and granting
 * votes (the course part 'vote'). Unless a test is about comparing logs, the candidate's log is ahead in both term and length.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import type { LastLogPosition } from '../testVerdict.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE, type SpecTestSetup } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

const sizes = [3, 5, 4, 7, 6, 2];

/** Fails unless a message from the tested node is in flight to every other node. */
export function expectSentToAll(c: SpecTestCluster): void {
  const to = c.othersThan(TESTED_NODE).filter((id) => c.inFlight(TESTED_NODE, id).length === 0);
  if (to.length > 0) c.failWithMismatch({ kind: 'unsent', node: TESTED_NODE, to });
}

function withS2Ahead(size: number, more: SpecTestSetup = {}): SpecTestSetup {
  return { size, logs: [[], [1]], ...more };
}

/** Makes S2 start an election in which these nodes vote for it. Their replies are left in flight. */
function collectVotes(c: SpecTestCluster, voters: NodeId[]): void {
  c.given(() => {
    c.connectOnly(TESTED_NODE, ...voters);
    c.startElection(TESTED_NODE);
    c.deliverInFlight();
    for (const voter of voters) {
      c.expectTerm(voter, c.node(TESTED_NODE).currentTerm);
      c.expectVotedFor(voter, TESTED_NODE);
      if (c.inFlight(voter, TESTED_NODE).length === 0)
        c.failWithMismatch({ kind: 'unsent', node: voter, to: [TESTED_NODE], isReply: true });
    }
  });
}

function expectElected(c: SpecTestCluster, wanted: boolean, votes: number): void {
  if (c.isLeader(TESTED_NODE) !== wanted) c.failWithMismatch({ kind: 'elected', node: TESTED_NODE, wanted, votes, size: c.ids.length });
}

function voteCountCase(size: number, votes: number): SpecTestCase {
  return defineSpecTestCase(withS2Ahead(size), (c) => {
    collectVotes(c, c.othersThan(TESTED_NODE).slice(0, votes - 1));
    c.deliverInFlight();
    expectElected(c, votes > size / 2, votes);
  });
}

/** Asserts whether `voter` grants its vote to `candidate`, in a cluster of three where that one vote decides the election. */
export function expectVoteDecision(
  c: SpecTestCluster,
  candidate: NodeId,
  wanted: boolean,
  { voter = TESTED_NODE, byLogs = false } = {},
): void {
  const endOf = (id: NodeId): LastLogPosition => {
    const { entries, snapshotIndex, snapshotTerm } = c.node(id).log;
    return { index: snapshotIndex + entries.length, term: entries.at(-1)?.term ?? snapshotTerm };
  };
  const logs = byLogs ? { candidate: endOf(candidate), voter: endOf(voter) } : null;
  c.connectOnly(candidate, voter);
  c.startElection(candidate);
  const before = c.node(voter).votedFor;
  c.deliverInFlight(2);
  const hasRecordedVote = before !== candidate && c.node(voter).votedFor === candidate;
  if (wanted ? !c.isLeader(candidate) : c.isLeader(candidate) || hasRecordedVote)
    c.failWithMismatch({ kind: 'vote', node: voter, candidate, wanted, isRecorded: hasRecordedVote, logs });
}

/**
 * Asserts that S2 doesn't vote twice in a term. S3 starts an election, and its request is held back while the callback makes S2
 * vote in the same term. S2 must then refuse S3. S3 goes first so that a Raft with pre-vote can reach this situation too.
 */
export function expectSecondCandidateRefused(c: SpecTestCluster, votes: () => void): void {
  c.connectOnly('S3', TESTED_NODE);
  c.startElection('S3');
  const late = c.holdBack('messages', 'S3', TESTED_NODE, () => undefined);
  c.given(votes);
  const { role, votedFor } = c.node(TESTED_NODE);
  c.connectOnly('S3', TESTED_NODE);
  c.release(late);
  const hasRecordedVote = votedFor !== 'S3' && c.node(TESTED_NODE).votedFor === 'S3';
  // A candidate may withdraw and vote for its rival, because no other node has counted its vote for itself.
  if (hasRecordedVote && role === 'candidate' && c.node(TESTED_NODE).role === 'follower') return;
  c.deliverInFlight();
  if (hasRecordedVote || c.isLeader('S3'))
    c.failWithMismatch({ kind: 'vote', node: TESTED_NODE, candidate: 'S3', wanted: false, isRecorded: hasRecordedVote, logs: null });
}

function voterLogCase(candidate: Term[], voter: Term[], wanted: boolean): SpecTestCase {
  return defineSpecTestCase({ logs: [candidate, voter] }, (c) => expectVoteDecision(c, 'S1', wanted, { byLogs: true }));
}

function candidateLogCase(candidate: Term[], voter: Term[], wanted: boolean): SpecTestCase {
  return defineSpecTestCase({ logs: [voter, candidate], term: 5 }, (c) =>
    expectVoteDecision(c, TESTED_NODE, wanted, { voter: 'S1', byLogs: true }),
  );
}

/** A pre-candidate is still in the term of its lost election, so it could add a late vote from that term to its pre-votes. */
function expectLateVoteKeptApart(c: SpecTestCluster): void {
  collectVotes(c, ['S1']);
  const late = c.holdBack('messages', 'S1', TESTED_NODE, () => c.deliverInFlight());
  c.connectOnly(TESTED_NODE, 'S3');
  c.timeOut(TESTED_NODE);
  c.deliverInFlight(2);
  c.connectOnly(TESTED_NODE, 'S1');
  c.release(late);
  // A candidate may also ask again in the same term, and so win.
  const { currentTerm } = c.node(TESTED_NODE);
  const votes = c.ids.filter((id) => c.node(id).currentTerm === currentTerm && c.node(id).votedFor === TESTED_NODE).length;
  if (votes < 3) expectElected(c, false, votes);
}

/** Returns the terms of a log with `count` entries from the same term. */
export function repeatLogTerm(count: number, term: Term): Term[] {
  return Array.from({ length: count }, () => term);
}

/** The test cases that check the candidate's side of an election in a learner's Raft, keyed by the test that they belong to. */
export const candidateCases: Record<SpecTestIdOfPart<'stand'>, readonly SpecTestCase[]> = {
  standsOnTimeout: [
    ...[0, 9].map((term) =>
      defineSpecTestCase({ term }, (c) => {
        c.tryStartElection(TESTED_NODE);
        c.expectTermAbove(TESTED_NODE, term);
        c.expectRole(TESTED_NODE, 'candidate');
      }),
    ),
    defineSpecTestCase(
      {},
      (c) => {
        c.startElection(TESTED_NODE);
        c.expectTerm(TESTED_NODE, 1);
      },
      'remark',
    ),
  ],
  votesForItself: [{}, { term: 1, votes: { S2: 'S1' } }].map((start) =>
    defineSpecTestCase(start, (c) => {
      c.startElection(TESTED_NODE);
      c.expectVotedFor(TESTED_NODE, TESTED_NODE);
    }),
  ),
  asksEveryone: [3, 7].map((size) =>
    defineSpecTestCase({ size }, (c) => {
      c.startElection(TESTED_NODE);
      expectSentToAll(c);
    }),
  ),
  standsAgain: [
    defineSpecTestCase({}, (c) => {
      c.connectOnly(TESTED_NODE);
      c.startElection(TESTED_NODE);
      for (let again = 0; again < 2; again += 1) {
        const { currentTerm } = c.node(TESTED_NODE);
        if (!c.hasElectionTimer(TESTED_NODE)) c.failWithMismatch({ kind: 'timer', node: TESTED_NODE, wanted: true });
        c.deliverInFlight();
        c.tryStartElection(TESTED_NODE);
        c.expectTermAbove(TESTED_NODE, currentTerm);
      }
    }),
  ],
  staysCandidate: [
    defineSpecTestCase(withS2Ahead(7), (c) => {
      collectVotes(c, ['S1']);
      c.deliverInFlight();
      if (!c.isLeader(TESTED_NODE)) c.expectRole(TESTED_NODE, 'candidate');
      c.expectVotedFor(TESTED_NODE, TESTED_NODE);
    }),
    defineSpecTestCase(withS2Ahead(3, { terms: { S1: 2 }, votes: { S1: 'S3' } }), (c) => {
      c.connectOnly(TESTED_NODE, 'S1');
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      c.deliverRefusal('S1');
      if (!c.isLeader(TESTED_NODE)) c.expectRole(TESTED_NODE, 'candidate');
    }),
  ],
  majorityWins: sizes.map((size) => voteCountCase(size, Math.floor(size / 2) + 1)),
  halfIsTooFew: sizes.map((size) => voteCountCase(size, Math.floor(size / 2))),
  refusalIsNoVote: [
    defineSpecTestCase(withS2Ahead(3, { terms: { S1: 2, S3: 2 }, votes: { S1: 'S3', S3: 'S3' } }), (c) => {
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      c.given(() => ['S1', 'S3'].forEach((id) => c.expectVotedFor(id, 'S3')));
      c.deliverRefusal('S1');
      expectElected(c, false, 1);
    }),
  ],
  voteCountsOnce: [
    defineSpecTestCase(withS2Ahead(5), (c) => {
      collectVotes(c, ['S1']);
      c.release(c.holdBack('copies', 'S1', TESTED_NODE, () => c.deliverInFlight()));
      expectElected(c, false, 2);
    }),
  ],
  oldVoteIsVoid: [
    defineSpecTestCase(withS2Ahead(3), (c) => {
      collectVotes(c, ['S1']);
      const late = c.holdBack('messages', 'S1', TESTED_NODE, () => c.deliverInFlight());
      c.startElection(TESTED_NODE);
      c.release(late);
      expectElected(c, false, 1);
    }),
  ],
  countsAfresh: [
    defineSpecTestCase(withS2Ahead(5), (c) => {
      for (const voter of ['S1', 'S3']) {
        collectVotes(c, [voter]);
        c.deliverInFlight();
      }
      expectElected(c, false, 2);
    }),
    defineSpecTestCase(withS2Ahead(3), (c) => {
      c.connectOnly(TESTED_NODE);
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      collectVotes(c, ['S1']);
      c.deliverInFlight();
      expectElected(c, true, 2);
    }),
    defineSpecTestCase(withS2Ahead(5), expectLateVoteKeptApart),
  ],
  tellsItsLog: [
    defineSpecTestCase({ logs: [[1], [1, 1, 2]] }, (c) => {
      const log = c.log(TESTED_NODE);
      collectVotes(c, ['S1']);
      c.expectLog(TESTED_NODE, log);
      c.deliverInFlight();
      c.expectLog(TESTED_NODE, log);
    }),
    candidateLogCase([1, 1, 2], [1, 1, 2], true),
    candidateLogCase([1, 2], [1, 2, 2], false),
    candidateLogCase([1, 1, 1], [1, 2], false),
    candidateLogCase([1, 3], [1, 2, 2], true),
  ],
};

/** A setup in which S2's log is behind those of S1 and S3. */
const s2Behind: SpecTestSetup = { logs: [[1], [], [1]] };

/**
 * The test cases for the voter's side of an election, grouped by the spec test (a test of one statement of Raft's specification)
 * that they belong to.
 */
export const voterCases: Record<SpecTestIdOfPart<'vote'>, readonly SpecTestCase[]> = {
  takesHigherTerm: [
    // The term must be adopted even from a candidate that can't win. Otherwise two such nodes could stay ahead of the only one that can.
    defineSpecTestCase({ logs: [[1], [1, 1]], term: 9 }, (c) => {
      c.connectOnly('S1', TESTED_NODE);
      c.startElection('S1');
      c.deliverInFlight();
      c.expectTerm(TESTED_NODE, c.node('S1').currentTerm);
    }),
    defineSpecTestCase({ ...s2Behind, terms: { S1: 4 } }, (c) => {
      c.connectOnly(TESTED_NODE);
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      c.connectOnly('S1', TESTED_NODE);
      c.startElection('S1');
      c.deliverInFlight();
      c.expectTerm(TESTED_NODE, 5);
      c.expectRole(TESTED_NODE, 'follower');
    }),
    defineSpecTestCase({ terms: { S1: 4 } }, (c) => {
      c.connectOnly('S1', TESTED_NODE);
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      c.deliverRefusal('S1');
      c.expectTerm(TESTED_NODE, 4);
      c.expectRole(TESTED_NODE, 'follower');
    }),
    // The refusal arrives after the election is won, so that a leader is tested without replication.
    defineSpecTestCase({ terms: { S3: 4 } }, (c) => {
      const refusal = c.holdBack('messages', 'S3', TESTED_NODE, () => c.elect(TESTED_NODE));
      if (refusal.length === 0) c.skipTest('S3', 'sendsNoRefusal');
      c.release(refusal);
      c.expectTerm(TESTED_NODE, 4);
      c.expectRole(TESTED_NODE, 'follower');
    }),
  ],
  firstGetsVote: [defineSpecTestCase(s2Behind, (c) => expectVoteDecision(c, 'S1', true))],
  secondGetsNone: [
    defineSpecTestCase(s2Behind, (c) => expectSecondCandidateRefused(c, () => expectVoteDecision(c, 'S1', true))),
    defineSpecTestCase({}, (c) =>
      expectSecondCandidateRefused(c, () => {
        c.connectOnly(TESTED_NODE);
        c.startElection(TESTED_NODE);
        c.deliverInFlight();
      }),
    ),
  ],
  mayAskAgain: [defineSpecTestCase(s2Behind, expectRepeatedVote, 'remark')],
  newTermFreesVote: [
    defineSpecTestCase({ ...s2Behind, terms: { S3: 2 } }, (c) => {
      c.given(() => expectVoteDecision(c, 'S1', true));
      expectVoteDecision(c, 'S3', true);
    }),
    defineSpecTestCase({ logs: [[], [1], [1, 2]], votes: { S2: 'S2' } }, (c) => {
      c.given(() => expectVoteDecision(c, 'S1', false));
      expectVoteDecision(c, 'S3', true);
    }),
  ],
  oldTermGetsNone: [
    defineSpecTestCase({ ...s2Behind, terms: { S1: 8, S2: 10 } }, (c) => {
      expectVoteDecision(c, 'S1', false);
      c.expectTerm(TESTED_NODE, 10);
    }),
    defineSpecTestCase({ ...s2Behind, terms: { S1: 8, S2: 10 } }, (c) => {
      c.connectOnly('S1', TESTED_NODE);
      c.startElection('S1');
      if (!c.deliverStaleRequest('S1', TESTED_NODE)) return;
      c.deliverInFlight();
      c.expectTerm('S1', 10);
    }),
  ],
  equalLogIsEnough: [
    voterLogCase([1, 2], [1, 2], true),
    voterLogCase([], [], true),
    voterLogCase(repeatLogTerm(10, 1), repeatLogTerm(9, 1), true),
  ],
  shorterLogGetsNone: [
    voterLogCase([1, 1], [1, 1, 1], false),
    voterLogCase([], [1], false),
    voterLogCase(repeatLogTerm(9, 1), repeatLogTerm(10, 1), false),
    defineSpecTestCase(
      { size: 5, logs: [[], [1], [1]], votes: { S1: 'S1', S2: 'S1', S3: 'S3', S4: 'S3', S5: 'S3' } },
      expectOldVoteNotRepeated,
    ),
  ],
  laterTermWins: [
    voterLogCase([1, 2], [1, 1, 1], true),
    voterLogCase([1, 1, 1], [1, 2], false),
    voterLogCase([1, 2], [1, 3], false),
    voterLogCase([1, 10], [1, 9, 9], true),
    voterLogCase([1, ...repeatLogTerm(12, 9)], [1, 10], false),
    defineSpecTestCase(
      {
        logs: [
          [1, 2],
          [1, 1, 1],
        ],
        term: 6,
      },
      (c) => expectVoteDecision(c, 'S1', true, { byLogs: true }),
    ),
    defineSpecTestCase(
      {
        logs: [
          [1, 1, 1],
          [1, 2],
        ],
        term: 6,
      },
      (c) => expectVoteDecision(c, 'S1', false, { byLogs: true }),
    ),
  ],
  // Only a remark: without the reset a voter sometimes times out too early, which costs one extra election.
  voteRestartsTimer: [s2Behind, { ...s2Behind, terms: { S2: 2 } }].map((start) =>
    defineSpecTestCase(start, (c) => c.expectTimer(TESTED_NODE, true, () => c.given(() => expectVoteDecision(c, 'S1', true))), 'remark'),
  ),
  refusalKeepsTimer: [
    defineSpecTestCase({ ...s2Behind, terms: { S2: 2 }, votes: { S2: 'S3' } }, expectRefusalKeepsTimer),
    defineSpecTestCase({ ...s2Behind, terms: { S2: 5 } }, expectRefusalKeepsTimer),
    defineSpecTestCase({ logs: [[], [1]], terms: { S2: 2 } }, expectRefusalKeepsTimer),
    defineSpecTestCase({ logs: [[], [1]] }, expectRefusalKeepsTimer, 'remark'),
    defineSpecTestCase({ logs: [[], [1]], terms: { S2: 2 } }, (c) => {
      c.connectOnly('S1', TESTED_NODE);
      c.timeOut('S1');
      if (c.node('S1').currentTerm === 1) c.expectTimer(TESTED_NODE, false, () => c.deliverInFlight());
    }),
  ],
  voterKeepsLog: [[1, 2], [1]].map((candidate) =>
    defineSpecTestCase({ logs: [candidate, [1, 1, 1]] }, (c) => {
      const log = c.log(TESTED_NODE);
      c.connectOnly('S1', TESTED_NODE);
      c.startElection('S1');
      c.deliverInFlight();
      c.expectLog(TESTED_NODE, log);
    }),
  ),
};

function expectRepeatedVote(c: SpecTestCluster): void {
  c.connectOnly('S1', TESTED_NODE);
  c.startElection('S1');
  const again = c.holdBack('copies', 'S1', TESTED_NODE, () => c.deliverInFlight());
  c.given(() => c.expectVotedFor(TESTED_NODE, 'S1'));
  c.drop(TESTED_NODE);
  c.release(again);
  c.deliverInFlight();
  if (!c.isLeader('S1')) c.failWithMismatch({ kind: 'vote', node: TESTED_NODE, candidate: 'S1', wanted: true, logs: null });
}

/**
 * Crashes S2 after it has saved S1's new term together with its old vote for S1, if it ever does. Code that grants a repeated request
 * without comparing logs then votes for a shorter log, as in hashicorp/raft #661. Either of the two is safe by itself.
 */
function expectOldVoteNotRepeated(c: SpecTestCluster): void {
  c.tryStartElection('S1');
  if (c.node('S1').role !== 'candidate' || !c.tryCommand({ type: 'nodeDisk', node: TESTED_NODE, mode: 'manual' })) return;
  c.connectOnly('S1', TESTED_NODE, 'S4');
  const again = c.holdBack('copies', 'S1', TESTED_NODE, () => undefined);
  c.deliverInFlight();
  c.tryCommand({ type: 'write', node: TESTED_NODE });
  c.wait(0);
  const { currentTerm, votedFor } = c.observe(TESTED_NODE).disk;
  const isStillWriting = c.simulation.checkCommand({ type: 'write', node: TESTED_NODE }) === null;
  if (!isStillWriting || currentTerm !== c.node('S1').currentTerm || votedFor !== 'S1' || c.node(TESTED_NODE).votedFor === 'S1') return;
  c.restart(TESTED_NODE);
  c.tryCommand({ type: 'nodeDisk', node: TESTED_NODE, mode: 'timed' });
  c.release(again);
  c.deliverInFlight(2);
  const logs = { candidate: { index: 0, term: 0 }, voter: { index: 1, term: 1 } };
  if (c.isLeader('S1')) c.failWithMismatch({ kind: 'vote', node: TESTED_NODE, candidate: 'S1', wanted: false, logs });
}

function expectRefusalKeepsTimer(c: SpecTestCluster): void {
  c.expectTimer(TESTED_NODE, false, () => c.given(() => expectVoteDecision(c, 'S1', false)));
}
