/**
 * Defines the spec tests for elections: starting one and counting votes (the part 'stand'), and granting votes (the part 'vote').
 * Unless a test is about comparing logs, the candidate's log is ahead in both term and length.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import type { SentenceOf } from '../testList.ts';
import type { LogEnd } from '../testVerdict.ts';
import { scene, type SmallCluster, type SmallScene, YOURS } from './smallCluster.ts';
import type { SmallStart } from './smallStart.ts';

const sizes = [3, 5, 4, 7, 6, 2];

function ahead(size: number, more: SmallStart = {}): SmallStart {
  return { size, logs: [[], [1]], ...more };
}

/** Makes S2 start an election in which these nodes vote for it. Their replies are left in flight. */
function getVotes(c: SmallCluster, voters: NodeId[]): void {
  c.given(() => {
    c.only(YOURS, ...voters);
    c.stand(YOURS);
    c.hop();
    for (const voter of voters) {
      c.expectTerm(voter, c.node(YOURS).currentTerm);
      c.expectVotedFor(voter, YOURS);
    }
  });
}

function expectElected(c: SmallCluster, wanted: boolean, votes: number): void {
  if (c.leads(YOURS) !== wanted) c.mismatch({ kind: 'elected', node: YOURS, wanted, votes, size: c.ids.length });
}

function withVotes(size: number, votes: number): SmallScene {
  return scene(ahead(size), (c) => {
    getVotes(c, c.othersThan(YOURS).slice(0, votes - 1));
    c.hop();
    expectElected(c, votes > size / 2, votes);
  });
}

/** Asserts whether `voter` grants its vote to `candidate`, in a cluster of three where that one vote decides the election. */
export function expectVote(c: SmallCluster, candidate: NodeId, wanted: boolean, { voter = YOURS, byLogs = false } = {}): void {
  const endOf = (id: NodeId): LogEnd => {
    const { entries, snapshotIndex, snapshotTerm } = c.node(id).log;
    return { index: snapshotIndex + entries.length, term: entries.at(-1)?.term ?? snapshotTerm };
  };
  const logs = byLogs ? { candidate: endOf(candidate), voter: endOf(voter) } : null;
  c.only(candidate, voter);
  c.stand(candidate);
  const before = c.node(voter).votedFor;
  c.hop(2);
  const isNoted = before !== candidate && c.node(voter).votedFor === candidate;
  if (wanted ? !c.leads(candidate) : c.leads(candidate) || isNoted) c.mismatch({ kind: 'vote', node: voter, candidate, wanted, logs });
}

/**
 * Asserts that S2 doesn't vote twice in a term. S3 starts an election, and its request is held back while the callback makes S2
 * vote in the same term. S2 must then refuse S3. S3 goes first so that a Raft with pre-vote can reach this situation too.
 */
export function expectRivalRefused(c: SmallCluster, votes: () => void): void {
  c.only('S3', YOURS);
  c.stand('S3');
  const late = c.keep('messages', 'S3', YOURS, () => undefined);
  c.given(votes);
  const { role, votedFor } = c.node(YOURS);
  c.only('S3', YOURS);
  c.release(late);
  const isNoted = votedFor !== 'S3' && c.node(YOURS).votedFor === 'S3';
  // A candidate may withdraw and vote for its rival, because no other node has counted its vote for itself.
  if (isNoted && role === 'candidate' && c.node(YOURS).role === 'follower') return;
  c.hop();
  if (isNoted || c.leads('S3')) c.mismatch({ kind: 'vote', node: YOURS, candidate: 'S3', wanted: false, logs: null });
}

function byLogs(candidate: Term[], voter: Term[], wanted: boolean): SmallScene {
  return scene({ logs: [candidate, voter] }, (c) => expectVote(c, 'S1', wanted, { byLogs: true }));
}

function askingWith(own: Term[], voter: Term[], wanted: boolean): SmallScene {
  return scene({ logs: [voter, own], term: 5 }, (c) => expectVote(c, YOURS, wanted, { voter: 'S1', byLogs: true }));
}

/** Returns the terms of a log with `count` entries from the same term. */
export function times(count: number, term: Term): Term[] {
  return Array.from({ length: count }, () => term);
}

/** The test cases for the candidate's side of an election, by spec test. */
export const standScenes: Record<SentenceOf<'stand'>, readonly SmallScene[]> = {
  standsOnTimeout: [
    ...[0, 9].map((term) =>
      scene({ term }, (c) => {
        c.tryToStand(YOURS);
        c.expectTermAbove(YOURS, term);
        c.expectRole(YOURS, 'candidate');
      }),
    ),
    scene(
      {},
      (c) => {
        c.stand(YOURS);
        c.expectTerm(YOURS, 1);
      },
      'remark',
    ),
  ],
  votesForItself: [{}, { term: 1, votes: { S2: 'S1' } }].map((start) =>
    scene(start, (c) => {
      c.stand(YOURS);
      c.expectVotedFor(YOURS, YOURS);
    }),
  ),
  asksEveryone: [3, 7].map((size) =>
    scene({ size }, (c) => {
      c.stand(YOURS);
      const to = c.othersThan(YOURS).filter((id) => c.underWay(YOURS, id).length === 0);
      if (to.length > 0) c.mismatch({ kind: 'unsent', node: YOURS, to });
    }),
  ),
  standsAgain: [
    scene({}, (c) => {
      c.only(YOURS);
      c.stand(YOURS);
      for (let again = 0; again < 2; again += 1) {
        const { currentTerm } = c.node(YOURS);
        if (c.node(YOURS).electionDeadline === null) c.mismatch({ kind: 'timer', node: YOURS, wanted: true });
        c.hop();
        c.tryToStand(YOURS);
        c.expectTermAbove(YOURS, currentTerm);
      }
    }),
  ],
  staysCandidate: [
    scene(ahead(7), (c) => {
      getVotes(c, ['S1']);
      c.hop();
      if (!c.leads(YOURS)) c.expectRole(YOURS, 'candidate');
      c.expectVotedFor(YOURS, YOURS);
    }),
    scene(ahead(3, { terms: { S1: 2 }, votes: { S1: 'S3' } }), (c) => {
      c.only(YOURS, 'S1');
      c.stand(YOURS);
      c.hop(2);
      if (!c.leads(YOURS)) c.expectRole(YOURS, 'candidate');
    }),
  ],
  majorityWins: sizes.map((size) => withVotes(size, Math.floor(size / 2) + 1)),
  halfIsTooFew: sizes.map((size) => withVotes(size, Math.floor(size / 2))),
  refusalIsNoVote: [
    scene(ahead(3, { terms: { S1: 2, S3: 2 }, votes: { S1: 'S3', S3: 'S3' } }), (c) => {
      c.stand(YOURS);
      c.hop();
      c.given(() => ['S1', 'S3'].forEach((id) => c.expectVotedFor(id, 'S3')));
      c.hop();
      expectElected(c, false, 1);
    }),
  ],
  voteCountsOnce: [
    scene(ahead(5), (c) => {
      getVotes(c, ['S1']);
      c.release(c.keep('copies', 'S1', YOURS, () => c.hop()));
      expectElected(c, false, 2);
    }),
  ],
  oldVoteIsVoid: [
    scene(ahead(3), (c) => {
      getVotes(c, ['S1']);
      const late = c.keep('messages', 'S1', YOURS, () => c.hop());
      c.stand(YOURS);
      c.release(late);
      expectElected(c, false, 1);
    }),
  ],
  countsAfresh: [
    scene(ahead(5), (c) => {
      for (const voter of ['S1', 'S3']) {
        getVotes(c, [voter]);
        c.hop();
      }
      expectElected(c, false, 2);
    }),
    scene(ahead(3), (c) => {
      c.only(YOURS);
      c.stand(YOURS);
      c.hop();
      getVotes(c, ['S1']);
      c.hop();
      expectElected(c, true, 2);
    }),
  ],
  tellsItsLog: [
    scene({ logs: [[1], [1, 1, 2]] }, (c) => {
      const log = c.log(YOURS);
      getVotes(c, ['S1']);
      c.expectLog(YOURS, log);
      c.hop();
      c.expectLog(YOURS, log);
    }),
    askingWith([1, 1, 2], [1, 1, 2], true),
    askingWith([1, 2], [1, 2, 2], false),
    askingWith([1, 1, 1], [1, 2], false),
    askingWith([1, 3], [1, 2, 2], true),
  ],
};

/** A setup in which S2's log is behind those of S1 and S3. */
const behind: SmallStart = { logs: [[1], [], [1]] };

/** The test cases for the voter's side of an election, by spec test. */
export const voteScenes: Record<SentenceOf<'vote'>, readonly SmallScene[]> = {
  takesHigherTerm: [
    // The term must be adopted even from a candidate that can't win. Otherwise two such nodes could stay ahead of the only one that can.
    scene({ logs: [[1], [1, 1]], term: 9 }, (c) => {
      c.only('S1', YOURS);
      c.stand('S1');
      c.hop();
      c.expectTerm(YOURS, c.node('S1').currentTerm);
    }),
    scene({ ...behind, terms: { S1: 4 } }, (c) => {
      c.only(YOURS);
      c.stand(YOURS);
      c.hop();
      c.only('S1', YOURS);
      c.stand('S1');
      c.hop();
      c.expectTerm(YOURS, 5);
      c.expectRole(YOURS, 'follower');
    }),
    scene({ terms: { S1: 4 } }, (c) => {
      c.only('S1', YOURS);
      c.stand(YOURS);
      c.hop();
      // A node may ignore a request from an earlier term, as etcd does.
      if (c.underWay('S1', YOURS).length === 0) return;
      c.hop();
      c.expectTerm(YOURS, 4);
      c.expectRole(YOURS, 'follower');
    }),
  ],
  firstGetsVote: [scene(behind, (c) => expectVote(c, 'S1', true))],
  secondGetsNone: [
    scene(behind, (c) => expectRivalRefused(c, () => expectVote(c, 'S1', true))),
    scene({}, (c) =>
      expectRivalRefused(c, () => {
        c.only(YOURS);
        c.stand(YOURS);
        c.hop();
      }),
    ),
  ],
  mayAskAgain: [scene(behind, asksTwice, 'remark')],
  newTermFreesVote: [
    scene({ ...behind, terms: { S3: 2 } }, (c) => {
      c.given(() => expectVote(c, 'S1', true));
      expectVote(c, 'S3', true);
    }),
    scene({ logs: [[], [1], [1, 2]], votes: { S2: 'S2' } }, (c) => {
      c.given(() => expectVote(c, 'S1', false));
      expectVote(c, 'S3', true);
    }),
  ],
  oldTermGetsNone: [
    scene({ ...behind, terms: { S1: 8, S2: 10 } }, (c) => {
      expectVote(c, 'S1', false);
      c.expectTerm(YOURS, 10);
    }),
  ],
  equalLogIsEnough: [byLogs([1, 2], [1, 2], true), byLogs([], [], true), byLogs(times(10, 1), times(9, 1), true)],
  shorterLogGetsNone: [byLogs([1, 1], [1, 1, 1], false), byLogs([], [1], false), byLogs(times(9, 1), times(10, 1), false)],
  laterTermWins: [
    byLogs([1, 2], [1, 1, 1], true),
    byLogs([1, 1, 1], [1, 2], false),
    byLogs([1, 2], [1, 3], false),
    byLogs([1, 10], [1, 9, 9], true),
    byLogs([1, ...times(12, 9)], [1, 10], false),
    scene(
      {
        logs: [
          [1, 2],
          [1, 1, 1],
        ],
        term: 6,
      },
      (c) => expectVote(c, 'S1', true, { byLogs: true }),
    ),
    scene(
      {
        logs: [
          [1, 1, 1],
          [1, 2],
        ],
        term: 6,
      },
      (c) => expectVote(c, 'S1', false, { byLogs: true }),
    ),
  ],
  // Only a remark: without the reset a voter sometimes times out too early, which costs one extra election.
  voteRestartsTimer: [behind, { ...behind, terms: { S2: 2 } }].map((start) =>
    scene(start, (c) => c.expectTimer(YOURS, true, () => c.given(() => expectVote(c, 'S1', true))), 'remark'),
  ),
  refusalKeepsTimer: [
    scene({ ...behind, terms: { S2: 2 }, votes: { S2: 'S3' } }, refusesCalmly),
    scene({ ...behind, terms: { S2: 5 } }, refusesCalmly),
    scene({ logs: [[], [1]], terms: { S2: 2 } }, refusesCalmly),
    scene({ logs: [[], [1]] }, refusesCalmly, 'remark'),
  ],
  voterKeepsLog: [[1, 2], [1]].map((candidate) =>
    scene({ logs: [candidate, [1, 1, 1]] }, (c) => {
      const log = c.log(YOURS);
      c.only('S1', YOURS);
      c.stand('S1');
      c.hop();
      c.expectLog(YOURS, log);
    }),
  ),
};

function asksTwice(c: SmallCluster): void {
  c.only('S1', YOURS);
  c.stand('S1');
  const again = c.keep('copies', 'S1', YOURS, () => c.hop());
  c.given(() => c.expectVotedFor(YOURS, 'S1'));
  c.drop(YOURS);
  c.release(again);
  c.hop();
  if (!c.leads('S1')) c.mismatch({ kind: 'vote', node: YOURS, candidate: 'S1', wanted: true, logs: null });
}

function refusesCalmly(c: SmallCluster): void {
  c.expectTimer(YOURS, false, () => c.given(() => expectVote(c, 'S1', false)));
}
