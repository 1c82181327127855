/**
 * Defines the spec tests for the course part "The forgotten rule": entries, replies and state from an earlier term must not count
 * in a later one (paper §5.4.2 and Figure 8).
 */
import type { MessageId } from '../../trace/names.ts';
import type { SentenceOf } from '../testList.ts';
import { times } from './electionScenes.ts';
import { commitsAfterLateMessage, confirm, copy, establish, followAsCandidate } from './logScenes.ts';
import { scene, type SmallCluster, type SmallScene, YOURS } from './smallCluster.ts';
import { commandsOf } from './smallStart.ts';

function expectNoOldCommit(c: SmallCluster): void {
  const violation = c.violations.find(({ detail }) => detail.kind === 'commitsOfOldTerm' && detail.node === YOURS);
  if (violation !== undefined) c.fail({ kind: 'property', violation }, 'unsafe', { event: violation.event, node: YOURS });
}

/**
 * Makes S2 leader twice. In its first term it replicates only to S1, and S3 then overwrites S2's entries. In its second term only
 * S4 receives its command z. Returns S1's held-back replies from the first term.
 */
function leadTwice(c: SmallCluster, answers: 'messages' | 'copies'): MessageId[] {
  return c.given(() => {
    establish(c, YOURS);
    c.only(YOURS, 'S1');
    const kept = c.keep(answers, 'S1', YOURS, () => {
      c.write(YOURS, 't', 'u', 'v', 'w', 'x');
      c.lead(YOURS, () => c.log('S1').includes('x'), answers === 'copies' ? 8 : 1);
      c.talk();
    });
    establish(c, 'S3', ['S4', 'S5']);
    copy(c, 'S3', ['y'], [YOURS, 'S4', 'S5']);
    establish(c, YOURS, ['S4', 'S5']);
    copy(c, YOURS, ['z'], ['S4']);
    return kept;
  });
}

/** Makes all nodes apply x and y. Returns held-back copies of the messages that S1 sent to S2 before x was committed. */
function commitPastLateCopies(c: SmallCluster): MessageId[] {
  establish(c, 'S1');
  const late = c.keep('copies', 'S1', YOURS, () => c.write('S1', 'x'));
  c.write('S1', 'y');
  c.given(() => c.expectAllApply('S1', ['x', 'y']));
  return late;
}

/** Plays Figure 8 (a) to (c), with S2 as the paper's S1. Afterwards its entry from term 2 is on a majority. */
function figure8(c: SmallCluster): void {
  c.elect(YOURS, ['S1', 'S3']);
  c.given(() => c.lead(YOURS, () => c.log('S3').includes('b2')));
}

const beforeFigure8 = { logs: [[1, 2], [1, 2], [1], [1], [1, 3]] };

/** The test cases about entries and messages from earlier terms, by spec test. */
export const forgottenScenes: Record<SentenceOf<'forgotten'>, readonly SmallScene[]> = {
  oldEntryIsNotCounted: [
    scene({ logs: [[1], [1, 2]] }, (c) => {
      c.elect(YOURS, ['S1']);
      c.given(() => c.expectCopies(YOURS, 'S1'));
      c.linger(YOURS);
      expectNoOldCommit(c);
    }),
    scene(
      {
        logs: [
          [1, 2],
          [1, 2],
        ],
        term: 3,
      },
      (c) => {
        c.elect(YOURS, ['S1']);
        const answers = c.keep('messages', 'S1', YOURS, () => c.lead(YOURS, () => false, 1));
        c.keep('messages', YOURS, 'S1', () => c.write(YOURS, 'x'));
        c.release(answers);
        expectNoOldCommit(c);
      },
    ),
    // A leader that starts with a no-op reaches this situation only if the old entries fill a whole message.
    scene({ logs: [[], times(70, 1)], term: 3 }, (c) => {
      c.elect(YOURS, ['S1']);
      c.given(() => c.expectCopies(YOURS, 'S1'));
      c.talk();
      expectNoOldCommit(c);
    }),
  ],
  newEntryCommitsOld: [
    scene({ logs: [[1], [1, 2], [1]], term: 3 }, (c) => {
      establish(c, YOURS);
      c.write(YOURS, 'x');
      c.expectAllApply(YOURS, [...commandsOf([1, 2]), 'x']);
    }),
  ],
  keepsUncommitted: [
    scene({}, (c) => {
      establish(c, YOURS);
      copy(c, YOURS, ['x'], ['S1', 'S3']);
      copy(c, YOURS, ['y'], []);
      c.only('S3');
      c.restart('S3');
      c.stand('S3');
      c.only(YOURS, 'S3');
      c.beat(YOURS);
      c.hop(2);
      c.expectLog(YOURS, ['x', 'y']);
      c.elect(YOURS, ['S3']);
      c.expectLog(YOURS, ['x', 'y']);
    }),
  ],
  // A leader that sends few entries at a time needs replies to make progress, so the second case delays copies of them instead.
  oldAnswerIsVoid: (['messages', 'copies'] as const).map((answers) =>
    scene({ size: 5 }, (c) => {
      const late = leadTwice(c, answers);
      c.given(() => c.expectCommitted(YOURS, 'z', false));
      c.only(YOURS, 'S1');
      c.release(late, () => c.expectCommitted(YOURS, 'z', false));
    }),
  ),
  leadsAfresh: [
    scene({ size: 5 }, (c) => {
      leadTwice(c, 'copies');
      c.expectCommitted(YOURS, 'z', false);
      c.only(...c.ids);
      c.expectAllApply(YOURS, ['y', 'z']);
    }),
  ],
  commitNeverFalls: [
    scene({}, (c) => {
      c.release(commitPastLateCopies(c));
      c.linger('S1');
      c.expectApplied(YOURS, ['x', 'y']);
    }),
    // Only a remark: the dissertation's TLA+ specification also lets commitIndex decrease.
    scene(
      {},
      (c) => {
        const late = commitPastLateCopies(c);
        const wanted = c.node(YOURS).commitIndex;
        c.release(late, () => {
          const got = c.node(YOURS).commitIndex;
          if (got < wanted) c.mismatch({ kind: 'commitIndex', node: YOURS, wanted, got });
        });
      },
      'remark',
    ),
  ],
  followingKeepsVote: [
    scene(
      {},
      (c) => {
        c.given(() => followAsCandidate(c));
        // Recording the leader as its vote is fine too, since that also prevents a second vote.
        if (c.node(YOURS).votedFor !== 'S1') c.expectVotedFor(YOURS, YOURS);
      },
      'remark',
    ),
    scene({}, (c) => {
      establish(c, 'S1');
      c.expectVotedFor(YOURS, 'S1');
    }),
  ],
  lateVoteChangesNothing: [
    ...commitsAfterLateMessage('x', (c) => {
      const late = c.keep('messages', 'S5', YOURS, () => c.elect(YOURS));
      c.talk();
      copy(c, YOURS, ['x'], ['S1']);
      confirm(c, YOURS, 'S1');
      c.only(YOURS, 'S5');
      c.keep('messages', YOURS, 'S5', () => c.release(late));
    }),
    scene({ size: 5, terms: { S5: 4 } }, (c) => {
      c.only(YOURS, 'S1', 'S3');
      c.stand(YOURS);
      c.hop();
      const late = ['S1', 'S3'].flatMap((voter) => c.keep('messages', voter, YOURS, () => undefined));
      c.only('S5', YOURS);
      c.stand('S5');
      c.hop();
      c.given(() => c.expectRole(YOURS, 'follower'));
      c.only(YOURS, 'S1', 'S3');
      c.release(late, () => c.expectRole(YOURS, 'follower'));
    }),
  ],
  figure8: [
    scene(beforeFigure8, (c) => {
      figure8(c);
      c.talk();
      // If an entry from the leader's own term is on a majority, this is already case (e).
      if (c.node('S3').log.entries.at(-1)?.term !== 2) return;
      const told = [...c.applied(YOURS)];
      c.do({ type: 'crash', node: YOURS });
      c.elect('S5', ['S3', 'S4']);
      c.do({ type: 'restart', node: YOURS });
      c.only(...c.ids);
      c.write('S5', 'x');
      c.expectAllApply('S5', ['a1', 'b3', 'x']);
      if (told.includes('b2')) c.fail(c.brokenFinding()?.mismatch ?? { kind: 'applied', node: YOURS, wanted: [], got: told }, 'losesData');
    }),
    scene(beforeFigure8, (c) => {
      figure8(c);
      c.write(YOURS, 'x');
      c.expectAllApply(YOURS, ['a1', 'b2', 'x'], ['S1', 'S3']);
      c.do({ type: 'crash', node: YOURS });
      c.only(...c.ids);
      for (let attempt = 0; attempt < 2 && !c.leads('S5'); attempt += 1) {
        c.tryToStand('S5');
        c.hop(2);
      }
      if (c.leads('S5')) c.expectRole('S5', 'candidate');
    }),
  ],
};
