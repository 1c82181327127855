/** Explains the grader's remarks. A remark means that user code deviates from the paper in a way that doesn't fail the test. */
import type { GraderTestId } from '../../grader/testList.ts';
import type { TestExpectationMismatch } from '../../grader/testVerdict.ts';

const forgetsMatch = (peer: string): string => `The test still passes: a commit only waits until ${peer} acknowledges the entry again.`;

/** The consequence of the deviation, for each test that can pass with a remark. */
const remarkWords: Readonly<Partial<Record<GraderTestId, string>>> = {
  standsOnTimeout: 'Terms only have to grow. Tests that need two candidates in one term may be skipped.',
  mayAskAgain: 'At worst, a lost reply costs one more election.',
  oldTermGetsNone: 'Figure 2 says to reply false. Silence is like a lost reply: the candidate learns the newer term later.',
  voteRestartsTimer: 'A voter may start an election before the winner’s first heartbeat arrives, which costs one more election.',
  refusalKeepsTimer: 'Elections can take longer, since a node that can’t win holds the others back. etcd does this too.',
  announcesItself: 'This is like a lost heartbeat: at worst it costs one more election.',
  oldLeaderIsRefused: 'Figure 2 says to reply false. Silence is like a lost reply: the old leader learns the newer term later.',
  lateAnswerTakesNothingBack: forgetsMatch('S1'),
  lateVoteChangesNothing: forgetsMatch('S1'),
  commitNeverFalls: 'The leader’s next message raises it again.',
  sendsAgain: 'This only costs bandwidth.',
  followingKeepsVote: 'No other node has counted a loser’s vote for itself, so this can’t elect a second leader.',
  oldLeadersSnapshotIsRefused: 'A snapshot holds only committed commands, so its data is right whoever sends it.',
  InitialElection: 'The lab only prints a warning for this.',
};

/** Explains why a deviation from the paper doesn't fail the test. Null if there is no explanation for this test. */
export function explainToleratedDeviation(test: GraderTestId, mismatch: TestExpectationMismatch): string | null {
  if (mismatch.kind !== 'property') return remarkWords[test] ?? null;
  const { detail } = mismatch.violation;
  if (detail.kind === 'matchFell') return forgetsMatch(detail.peer);
  if (detail.kind === 'savesOldVote')
    return `A crash right after that save leaves ${detail.node} with a vote that it never sent, which costs at most one more election, as long as it compares logs for a repeated request too. Save once, after setting both.`;
  const isEarlyRequest = detail.kind === 'voteNotDurable';
  return isEarlyRequest ? 'This is safe as long as the node doesn’t become leader before its vote is on disk.' : 'No data depends on this.';
}
