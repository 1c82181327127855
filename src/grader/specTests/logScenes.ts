/**
 * Defines the spec tests for log replication (the part 'copy') and for repairing divergent logs (the part 'repair'). No test
 * relies on a particular index, because a new leader may append a no-op (paper §8).
 */
import { lastIndex } from '../../raft/log.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { SentenceOf } from '../testList.ts';
import type { CodeHarm } from '../testVerdict.ts';
import { isSame, scene, type SmallCluster, type SmallScene, YOURS } from './smallCluster.ts';

/** Elects `leader`, and runs until its first messages as leader have been answered. A failure here counts as a setup failure. */
export function establish(c: SmallCluster, leader: NodeId, voters?: NodeId[]): void {
  c.given(() => {
    c.elect(leader, voters);
    if (c.underWay(leader).length === 0) c.beat(leader);
    c.talk();
    c.expectRole(leader, 'leader');
  });
}

/** Proposes the commands to the leader, and replicates them to the nodes in `to` only. A failure here counts as a setup failure. */
export function copy(c: SmallCluster, leader: NodeId, commands: string[], to: NodeId[]): void {
  c.given(() => {
    c.only(leader, ...to);
    c.write(leader, ...commands);
    c.expectCopies(leader, ...to);
    c.talk();
  });
}

/**
 * Sends up to two heartbeats, until the leader knows that `node` has its whole log. Some followers confirm that only in reply to
 * a later message.
 */
export function confirm(c: SmallCluster, leader: NodeId, node: NodeId): void {
  c.lead(leader, () => (c.node(leader).progress[node]?.matchIndex ?? 0) >= lastIndex(c.node(leader).log), 2);
}

/**
 * Builds two cases which check that a late message doesn't keep a leader from committing. S2 leads five nodes. In `prepare`, S1
 * acknowledges the command, and then a late message may make S2 forget that.
 *
 * S2 must commit once it reaches S1 and S3. Needing to hear from S1 again earns only a remark, because the dissertation's TLA+
 * specification also lets a late reply lower matchIndex.
 */
export function commitsAfterLateMessage(command: string, prepare: (c: SmallCluster) => void): SmallScene[] {
  const commitsWith =
    (nodes: NodeId[], harm: CodeHarm) =>
    (c: SmallCluster): void => {
      prepare(c);
      c.only(YOURS, ...nodes);
      c.lead(YOURS, () => c.hasCommitted(YOURS, command));
      // If the code has a readable matchIndex, the checker has already made a more precise remark.
      if (harm !== 'differs' || c.remark === null) c.expectCommitted(YOURS, command, true, harm);
    };
  return [scene({ size: 5 }, commitsWith(['S3'], 'differs'), 'remark'), scene({ size: 5 }, commitsWith(['S1', 'S3'], 'noProgress'))];
}

function expectSentToAll(c: SmallCluster): void {
  const to = c.othersThan(YOURS).filter((id) => c.underWay(YOURS, id).length === 0);
  if (to.length > 0) c.mismatch({ kind: 'unsent', node: YOURS, to });
}

/** Makes S1 leader of term 1 without S2, which is in a later term. Then connects the two and calls `act`. */
function meetOldLeader(c: SmallCluster, act: () => void): void {
  establish(c, 'S1', ['S3']);
  c.given(() => c.expectTerm('S1', 1));
  c.only('S1', YOURS);
  act();
}

function heldBy(size: number, holders: number): SmallScene {
  return scene({ size }, (c) => {
    establish(c, YOURS);
    copy(c, YOURS, ['x'], c.othersThan(YOURS).slice(0, holders - 1));
    if (holders > size / 2) c.lead(YOURS, () => c.hasCommitted(YOURS, 'x'));
    else c.linger(YOURS);
    c.expectCommitted(YOURS, 'x', holders > size / 2);
  });
}

const sizes = [3, 5, 4, 7, 2];

/** The test cases for heartbeats, replication, committing and applying, by spec test. */
export const copyScenes: Record<SentenceOf<'copy'>, readonly SmallScene[]> = {
  // Only a remark: delaying the first heartbeat until the timer fires is no worse than losing it.
  announcesItself: [
    scene(
      { size: 5, logs: [[], [1]] },
      (c) => {
        c.elect(YOURS);
        expectSentToAll(c);
      },
      'remark',
    ),
  ],
  sendsHeartbeats: [
    scene({ size: 5 }, (c) => {
      establish(c, YOURS);
      for (let round = 0; round < 2; round += 1) {
        c.beat(YOURS);
        expectSentToAll(c);
        c.talk();
      }
    }),
  ],
  leaderRestartsTimer: [
    scene({}, (c) => {
      establish(c, 'S1');
      hearsLeader(c);
    }),
    scene({ logs: [[1, 1], [], [1, 1]], terms: { S2: 2 } }, (c) => {
      establish(c, 'S1', ['S3']);
      c.only('S1', YOURS);
      hearsLeader(c);
    }),
  ],
  candidateFollows: [
    scene({}, (c) => {
      followAsCandidate(c);
      c.expectRole(YOURS, 'follower');
    }),
  ],
  leaderStepsDown: [
    scene({ size: 5 }, (c) => {
      establish(c, YOURS);
      establish(c, 'S5', ['S4', 'S3']);
      c.only('S5', YOURS);
      c.beat('S5');
      c.hop();
      c.expectRole(YOURS, 'follower');
      c.expectTerm(YOURS, c.node('S5').currentTerm);
    }),
    scene({ terms: { S3: 4 } }, (c) => {
      establish(c, YOURS, ['S1']);
      c.given(() => c.expectTerm(YOURS, 1));
      c.only(YOURS, 'S3');
      c.beat(YOURS);
      c.hop();
      if (c.underWay('S3', YOURS).length === 0) return;
      c.hop();
      c.expectRole(YOURS, 'follower');
      c.expectTerm(YOURS, 4);
    }),
  ],
  oldLeaderIsRefused: [
    scene({ terms: { S2: 2 } }, (c) => {
      meetOldLeader(c, () => c.write('S1', 'x'));
      c.hop();
      c.expectLog(YOURS, []);
      c.expectTerm(YOURS, 2);
    }),
    scene({ terms: { S2: 2 } }, (c) => {
      c.only(YOURS);
      c.stand(YOURS);
      meetOldLeader(c, () => c.beat('S1'));
      c.hop();
      c.expectRole(YOURS, 'candidate');
    }),
    scene({ terms: { S2: 2 } }, (c) => {
      meetOldLeader(c, () => c.beat('S1'));
      c.hop();
      if (c.underWay(YOURS, 'S1').length === 0) return;
      c.hop();
      c.expectRole('S1', 'follower');
    }),
  ],
  oldLeaderKeepsTimer: [
    scene({ terms: { S2: 2 } }, (c) => {
      meetOldLeader(c, () => c.beat('S1'));
      c.expectTimer(YOURS, false, () => c.hop());
    }),
  ],
  onlyLeaderTakes: [
    scene({}, (c) => {
      c.propose(YOURS, 'x');
      c.expectLog(YOURS, []);
      c.only(YOURS);
      c.stand(YOURS);
      c.propose(YOURS, 'y');
      c.expectLog(YOURS, []);
    }),
    scene({}, (c) => {
      establish(c, YOURS);
      c.take(YOURS, 'x');
    }),
  ],
  copiesCommands: ['S1', YOURS].map((leader) =>
    scene({}, (c) => {
      establish(c, leader);
      c.write(leader, 'x');
      c.expectCopies(leader, ...c.othersThan(leader));
    }),
  ),
  appliesInOrder: [
    ...['S1', YOURS].map((leader) =>
      scene({}, (c) => {
        establish(c, leader);
        c.write(leader, 'x');
        c.expectAllApply(leader, ['x']);
        c.write(leader, 'y', 'z');
        c.expectAllApply(leader, ['x', 'y', 'z']);
        c.linger(leader);
        c.expectAllApply(leader, ['x', 'y', 'z']);
        const open = c.simulation.requests.findIndex(({ status }) => status !== 'ok');
        if (open >= 0) c.mismatch({ kind: 'unanswered', node: leader, command: 'xyz'.charAt(open) }, 'noProgress');
      }),
    ),
  ],
  majorityCommits: sizes.map((size) => heldBy(size, Math.floor(size / 2) + 1)),
  minorityCommitsNothing: [
    scene({ size: 5 }, (c) => {
      establish(c, 'S1');
      copy(c, 'S1', ['x'], [YOURS]);
      c.linger('S1');
      c.given(() => c.expectCommitted('S1', 'x', false));
      c.expectCommitted(YOURS, 'x', false);
    }),
    scene({ size: 5 }, (c) => {
      establish(c, YOURS);
      c.release(c.keep('copies', 'S1', YOURS, () => copy(c, YOURS, ['x'], ['S1'])));
      c.expectCommitted(YOURS, 'x', false);
    }),
    ...sizes.map((size) => heldBy(size, Math.floor(size / 2))),
  ],
};

function hearsLeader(c: SmallCluster): void {
  c.beat('S1');
  c.expectTimer(YOURS, true, () => c.hop());
}

/** Makes S2 a candidate in the term that S1 wins, and then delivers S1's heartbeat to it. */
export function followAsCandidate(c: SmallCluster): void {
  c.only(YOURS);
  c.stand(YOURS);
  c.hop();
  establish(c, 'S1', ['S3']);
  c.only('S1', YOURS);
  c.beat('S1');
  c.hop();
}

/** Builds a case in which S1 and S3 have one log and S2 another. S1 is elected without S2 before `play` runs. */
function rejoining(leader: Term[], own: Term[], play: (c: SmallCluster) => void, is?: SmallScene['is']): SmallScene {
  const options = { probeWithEntries: is !== 'amongOurs' };
  const played = (c: SmallCluster): void => {
    establish(c, 'S1', ['S3']);
    play(c);
  };
  return scene({ logs: [leader, own, leader], options }, played, is);
}

function takesNothingUnchecked(c: SmallCluster): void {
  const before = c.log(YOURS);
  c.only('S1', YOURS);
  c.write('S1', 'x');
  c.hop();
  const log = c.log(YOURS);
  if (!isSame(log, c.log('S1').slice(0, log.length))) c.expectLog(YOURS, before);
}

function isRepaired(c: SmallCluster): void {
  c.only('S1', YOURS);
  c.write('S1', 'x');
  c.lead('S1', () => c.log(YOURS).includes('x'));
  c.expectLog(YOURS, c.log('S1'), c.log(YOURS).includes('x') ? 'differs' : 'noProgress');
  c.expectCopies('S1', YOURS);
}

function appliesOnlyLeaders(c: SmallCluster): void {
  copy(c, 'S1', ['x'], ['S3']);
  c.given(() => c.expectAllApply('S1', c.log('S1'), ['S3']));
  c.only('S1', YOURS);
  const stray = (): string | undefined => c.log(YOURS).find((each) => c.hasCommitted(YOURS, each) && !c.log('S1').includes(each));
  c.lead('S1', () => stray() !== undefined || c.log(YOURS).includes('x'));
  const command = stray() ?? c.applied(YOURS).find((each) => !c.log('S1').includes(each));
  if (command !== undefined) c.expectCommitted(YOURS, command, false);
}

const figure7 = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'].map((terms) =>
  Array.from(terms, Number),
);

function figure7With(leader: NodeId, logs: Term[][]): SmallScene {
  const play = (c: SmallCluster): void => {
    c.elect(leader);
    c.write(leader, 'x');
    c.expectCopies(leader, ...c.othersThan(leader));
    c.expectAllApply(leader, c.log(leader));
  };
  return scene({ logs, term: 7 }, play, 'whole');
}

/** The test cases for conflicting logs and for late, lost or duplicated messages, by spec test. */
export const repairScenes: Record<SentenceOf<'repair'>, readonly SmallScene[]> = {
  checksEntryBefore: [rejoining([1, 1, 1], [1], takesNothingUnchecked), rejoining([1, 2], [1, 1], takesNothingUnchecked)],
  backsUp: [[1], []].map((short) =>
    scene({ logs: [short, [1, 1, 2, 2], [1, 1, 2, 2]] }, (c) => {
      establish(c, YOURS, ['S3']);
      c.only(YOURS, 'S1');
      c.write(YOURS, 'x');
      c.expectCopies(YOURS, 'S1');
    }),
  ),
  deletesConflicts: [
    rejoining([1, 2], [1, 1, 1, 1, 1, 1], isRepaired),
    rejoining([1, 1], [1, 1, 1, 1, 1, 1], isRepaired),
    rejoining([3, 3], [1, 2, 2, 2, 2], isRepaired),
    rejoining([1, 1, 1], [1, 2, 2, 2, 2, 2], isRepaired),
  ],
  lateMessageDeletesNothing: [(c: SmallCluster) => c.write('S1', 'v', 'w', 'x'), (c: SmallCluster) => c.beat('S1')].map((send) =>
    scene({}, (c) => {
      establish(c, 'S1');
      const late = c.keep('copies', 'S1', YOURS, () => send(c));
      c.talk();
      copy(c, 'S1', ['y', 'z'], [YOURS, 'S3']);
      c.release(late, () => c.expectLog(YOURS, c.log('S1')));
    }),
  ),
  storesOnce: [
    scene({}, (c) => {
      establish(c, 'S1');
      const again = c.keep('copies', 'S1', YOURS, () => c.write('S1', 'x'));
      c.given(() => c.expectCopies('S1', YOURS));
      c.release(again, () => c.expectLog(YOURS, ['x']));
    }),
    scene({}, (c) => {
      establish(c, 'S1');
      // Without replies, the leader resends entries that the follower already has, along with the new ones.
      c.keep('messages', YOURS, 'S1', () => {
        for (const command of ['x', 'y', 'z']) {
          c.write('S1', command);
          c.talk();
        }
      });
      c.expectCopies('S1', YOURS);
    }),
  ],
  sendsAgain: [
    scene({}, (c) => {
      establish(c, YOURS);
      c.only(YOURS);
      c.write(YOURS, 'x', 'y');
      c.hop();
      c.only(...c.ids);
      c.expectCopies(YOURS, 'S1', 'S3');
    }),
    scene({}, (c) => {
      establish(c, YOURS, ['S1']);
      c.write(YOURS, 'x');
      c.hop();
      c.drop('S1');
      c.expectAllApply(YOURS, ['x'], ['S1']);
    }),
    scene(
      {},
      (c) => {
        establish(c, YOURS);
        copy(c, YOURS, ['x'], ['S1']);
        confirm(c, YOURS, 'S1');
        c.beat(YOURS);
        const isSent = c.underWay(YOURS, 'S1').some(({ message }) => JSON.stringify(message).includes('"x"'));
        if (isSent) c.mismatch({ kind: 'resent', node: YOURS, to: 'S1', command: 'x' });
      },
      'remark',
    ),
  ],
  confirmsOnlyChecked: [
    rejoining([1], [1, 1], (c) => {
      c.only('S1', YOURS);
      const answers = c.keep('messages', YOURS, 'S1', () => {
        c.beat('S1');
        c.hop();
      });
      c.keep('messages', 'S1', YOURS, () => c.write('S1', 'x'));
      c.release(answers);
      c.expectCommitted('S1', 'x', false);
    }),
    ...(['messages', 'copies'] as const).map((late) =>
      scene({}, (c) => {
        establish(c, YOURS, ['S1']);
        const answers = c.keep(late, 'S1', YOURS, () => {
          c.write(YOURS, 'x');
          c.hop(2);
        });
        c.keep('messages', YOURS, 'S1', () => c.write(YOURS, 'y'));
        c.release(answers);
        c.expectCommitted(YOURS, 'y', false);
      }),
    ),
  ],
  commitsOnlyChecked: [
    rejoining([1, 2], [1, 1, 1, 1], appliesOnlyLeaders),
    rejoining([1], [1, 1, 1, 1], appliesOnlyLeaders),
    rejoining([1, 2], [1, 1, 1, 1], appliesOnlyLeaders, 'amongOurs'),
  ],
  lateAnswerTakesNothingBack: commitsAfterLateMessage('y', (c) => {
    establish(c, YOURS);
    const late = c.keep('copies', 'S1', YOURS, () => copy(c, YOURS, ['x'], ['S1']));
    copy(c, YOURS, ['y'], ['S1']);
    confirm(c, YOURS, 'S1');
    c.release(late);
  }),
  lateRefusalDoesNoHarm: [
    scene({ logs: [[], [1, 1], [1, 1]] }, (c) => {
      establish(c, YOURS, ['S3']);
      const late = c.keep('copies', 'S1', YOURS, () => copy(c, YOURS, ['x'], ['S1']));
      // Deliver the first rejection several times. That pushes a nextIndex that is simply decremented below 1.
      for (const message of late.slice(0, 1)) for (let i = 0; i < 6; i += 1) c.do({ type: 'duplicate', message });
      c.release(late);
      c.talk();
      c.write(YOURS, 'y');
      c.expectAllApply(YOURS, c.log(YOURS), ['S1']);
    }),
  ],
  figure7: [
    figure7With(YOURS, figure7.with(0, figure7[1] ?? []).with(1, figure7[0] ?? [])),
    figure7With('S1', figure7.with(1, figure7[6] ?? []).with(6, figure7[1] ?? [])),
  ],
};
