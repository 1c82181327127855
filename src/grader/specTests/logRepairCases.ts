/**
 * Defines the tests of user code for repairing divergent logs (the course's section 'repair'). No test relies on a particular
 * index, because a new leader may append a no-op (paper §8).
 */
import { isSameJson } from '../../base/sameJson.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import { asOpaqueMessage } from '../../trace/opaqueMessage.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import { repeatLogTerm } from './electionCases.ts';
import { awaitFollowerLogAck, commitCommands, establishLeader, lateMessageCommitCases, replicateTo } from './replicationCases.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

/** Builds a case in which S1 and S3 have one log and S2 another. S1 is elected without S2 before `play` runs. */
function rejoinCase(leader: Term[], follower: Term[], play: (c: SpecTestCluster) => void, is?: SpecTestCase['is']): SpecTestCase {
  const options = { probeWithEntries: is !== 'amongOurs' };
  const played = (c: SpecTestCluster): void => {
    establishLeader(c, 'S1', ['S3']);
    play(c);
  };
  return defineSpecTestCase({ logs: [leader, follower, leader], options }, played, is);
}

function expectConsistencyCheck(c: SpecTestCluster): void {
  const before = c.log(TESTED_NODE);
  c.connectOnly('S1', TESTED_NODE);
  c.write('S1', 'x');
  c.deliverInFlight();
  const log = c.log(TESTED_NODE);
  if (!isSameJson(log, c.log('S1').slice(0, log.length))) c.expectLog(TESTED_NODE, before);
}

function expectLogRepaired(c: SpecTestCluster): void {
  c.connectOnly('S1', TESTED_NODE);
  c.write('S1', 'x');
  c.heartbeatUntil('S1', () => c.log(TESTED_NODE).includes('x'));
  c.expectLog(TESTED_NODE, c.log('S1'), c.log(TESTED_NODE).includes('x') ? 'differs' : 'noProgress');
  c.expectReplicated('S1', TESTED_NODE);
}

/** Commits x without S2, and asserts that S2 commits none of its old entries while S1 repairs its log. */
function expectNoOldEntryCommitted(c: SpecTestCluster, beats?: number): void {
  replicateTo(c, 'S1', ['x'], ['S3']);
  c.given(() => c.expectAllApply('S1', c.log('S1'), ['S3']));
  c.connectOnly('S1', TESTED_NODE);
  const leaderLog = new Set(c.log('S1'));
  const stray = (): string | undefined => c.log(TESTED_NODE).find((each) => !leaderLog.has(each) && c.hasCommitted(TESTED_NODE, each));
  c.heartbeatUntil('S1', () => stray() !== undefined || c.log(TESTED_NODE).includes('x'), beats);
  const command = stray() ?? c.appliedValues(TESTED_NODE).find((each) => !leaderLog.has(each));
  if (command !== undefined) c.expectCommitted(TESTED_NODE, command, false);
}

function expectOnlyLeaderEntriesApplied(c: SpecTestCluster): void {
  expectNoOldEntryCommitted(c);
  if (!c.log(TESTED_NODE).includes('x')) c.given(() => c.expectLog(TESTED_NODE, c.log('S1'), 'noProgress'));
}

/** Asserts that the replies so far don't make the leader commit the command, even if it counts copies only with its heartbeats. */
function expectStaysUncommitted(c: SpecTestCluster, leader: NodeId, command: string): void {
  c.expectCommitted(leader, command, false);
  c.connectOnly(leader);
  c.runExtraHeartbeats(leader);
  c.expectCommitted(leader, command, false);
}

/** Long enough that a batch of 100 entries from its middle doesn't reach its end. */
const longPrefix = repeatLogTerm(210, 1);

/**
 * A request that reaches a new leader's no-op deletes the follower's old entries. They can then be acknowledged by mistake only if
 * the leader backs up too far, and its batch ends before them.
 */
const partialBatchCase = rejoinCase([...longPrefix, 2], [...longPrefix, 1, 1, 1], (c) => {
  c.connectOnly('S1', TESTED_NODE);
  c.write('S1', 'x');
  const isRepaired = (): boolean => c.log(TESTED_NODE).includes('x');
  c.heartbeatUntil('S1', () => isRepaired() || c.hasCommitted('S1', 'x'), 3);
  if (!isRepaired()) expectStaysUncommitted(c, 'S1', 'x');
});

/** Returns a list that collects the node's messages from now on, if `isWanted` holds after the step that sent them. */
function recordMessages(c: SpecTestCluster, from: NodeId, isWanted = (): boolean => true): Envelope[] {
  const recorded: Envelope[] = [];
  c.simulation.onEvent(({ node, sent }) => {
    if (node === from && sent.length > 0 && isWanted()) recorded.push(...sent);
  });
  return recorded;
}

/** Returns the same case, which is skipped unless S2 accepts a request that leaves its old entries in place. */
function requireUncheckedEntries({ setup, play }: SpecTestCase): SpecTestCase {
  return defineSpecTestCase(setup, (c) => {
    const old = c.log(TESTED_NODE).at(-1);
    const replies = recordMessages(c, TESTED_NODE, () => c.log(TESTED_NODE).at(-1) === old);
    play(c);
    if (!replies.some(({ message }) => message.type === 'AppendEntriesReply' && message.success))
      c.skipTest(TESTED_NODE, 'needsBuiltInLeader');
  });
}

function holdHeartbeatReplies(c: SpecTestCluster): MessageId[] {
  c.connectOnly('S1', TESTED_NODE);
  return c.holdBack('messages', TESTED_NODE, 'S1', () => {
    c.heartbeat('S1');
    c.deliverInFlight();
  });
}

function expectHeartbeatReplyCommitsNothing(c: SpecTestCluster): void {
  const replies = holdHeartbeatReplies(c);
  c.holdBack('messages', 'S1', TESTED_NODE, () => c.write('S1', 'x'));
  c.release(replies);
  expectStaysUncommitted(c, 'S1', 'x');
}

/** Returns S2's replies to a heartbeat of the built-in leader, in a dry run in which S2 has the given log. */
function heartbeatRepliesWith(c: SpecTestCluster, log: Term[]): unknown {
  const { setup, play } = rejoinCase([1], log, holdHeartbeatReplies, 'amongOurs');
  return c.dryRun((other) => {
    const replies = recordMessages(other, TESTED_NODE);
    play(other);
    return replies.map(({ message }) => message);
  }, setup);
}

function expectBuiltInLeaderNotMisled(c: SpecTestCluster): void {
  expectHeartbeatReplyCommitsNothing(c);
  // A reply that depends on the old entry may acknowledge it in a field that only the code's own leader reads.
  if (!isSameJson(heartbeatRepliesWith(c, [1]), heartbeatRepliesWith(c, [1, 1]))) c.skipTest(TESTED_NODE, 'needsBuiltInLeader');
}

const heartbeatReplyCase = rejoinCase([1], [1, 1], expectHeartbeatReplyCommitsNothing);
const conflictCommitCase = rejoinCase([1, 2], [1, 1, 1, 1], expectOnlyLeaderEntriesApplied);
const longerLogCommitCase = rejoinCase([1], [1, 1, 1, 1], expectOnlyLeaderEntriesApplied);
const partialBatchCommitCase = rejoinCase([...longPrefix, 2], [...longPrefix, 1, 1, 1], (c) => expectNoOldEntryCommitted(c, 3));

/**
 * Makes S2 leader after `holders` have committed two commands, and replicates x to S1. Returns held-back duplicates of S1's
 * replies, and the replies that S1 sent before its log changed.
 */
function holdCatchUpReplies(c: SpecTestCluster, holders: NodeId[]): { late: MessageId[]; early: Envelope[] } {
  // With uncommitted entries, a leader that starts after its commitIndex would never be refused.
  establishLeader(c, 'S3', holders);
  commitCommands(c, 'S3', ['v', 'w'], holders);
  establishLeader(c, TESTED_NODE, ['S3']);
  const logLength = (): number => c.observe('S1').node?.log.entries.length ?? 0;
  const before = logLength();
  const early = recordMessages(c, 'S1', () => logLength() === before);
  return { late: c.holdBack('copies', 'S1', TESTED_NODE, () => replicateTo(c, TESTED_NODE, ['x'], ['S1'])), early };
}

/** An opaque reply that stored nothing counts as a refusal if S1 doesn't also send it when it lacks no entries. */
function isRefusal(c: SpecTestCluster, { message }: Envelope): boolean {
  if (asOpaqueMessage(message) === null) return message.type === 'AppendEntriesReply' && !message.success;
  const accepting = c.dryRun((other) => holdCatchUpReplies(other, ['S1', TESTED_NODE]).early);
  return accepting?.every((each) => !isSameJson(each.message, message)) ?? false;
}

const lateRefusalCase = defineSpecTestCase({}, (c) => {
  const { late, early } = holdCatchUpReplies(c, [TESTED_NODE]);
  const refusals = new Set<MessageId | null>(early.filter((reply) => isRefusal(c, reply)).map(({ id }) => id));
  const held = c.simulation.inFlight().filter(({ copyOf }) => refusals.has(copyOf));
  // Enough duplicates to push a nextIndex that is simply decremented below 1.
  for (const { id } of held) for (let i = 0; i < 6; i += 1) c.tryCommand({ type: 'duplicate', message: id });
  c.release(late);
  c.exchangeMessages();
  c.write(TESTED_NODE, 'y');
  c.expectAllApply(TESTED_NODE, c.log(TESTED_NODE), ['S1']);
  if (held.length === 0) c.skipTest('S1', 'sendsNoRefusal');
});

const figure7Logs = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'].map((terms) =>
  Array.from(terms, Number),
);

function figure7Case(leader: NodeId, logs: Term[][]): SpecTestCase {
  const play = (c: SpecTestCluster): void => {
    c.elect(leader);
    c.write(leader, 'x');
    c.expectReplicated(leader, ...c.othersThan(leader));
    c.expectAllApply(leader, c.log(leader));
  };
  return defineSpecTestCase({ logs, term: 7 }, play, 'whole');
}

/**
 * The cases that test a learner's Raft with conflicting logs and with late, lost or duplicated messages, keyed by the test that
 * they belong to.
 */
export const logRepairCases: Record<SpecTestIdOfPart<'repair'>, readonly SpecTestCase[]> = {
  checksEntryBefore: [rejoinCase([1, 1, 1], [1], expectConsistencyCheck), rejoinCase([1, 2], [1, 1], expectConsistencyCheck)],
  backsUp: [[1], []].map((short) =>
    defineSpecTestCase({ logs: [short, [1, 1, 2, 2], [1, 1, 2, 2]] }, (c) => {
      establishLeader(c, TESTED_NODE, ['S3']);
      c.connectOnly(TESTED_NODE, 'S1');
      c.write(TESTED_NODE, 'x');
      c.expectReplicated(TESTED_NODE, 'S1');
    }),
  ),
  deletesConflicts: [
    rejoinCase([1, 2], [1, 1, 1, 1, 1, 1], expectLogRepaired),
    rejoinCase([1, 1], [1, 1, 1, 1, 1, 1], expectLogRepaired),
    rejoinCase([3, 3], [1, 2, 2, 2, 2], expectLogRepaired),
    rejoinCase([1, 1, 1], [1, 2, 2, 2, 2, 2], expectLogRepaired),
  ],
  lateMessageDeletesNothing: [(c: SpecTestCluster) => c.write('S1', 'v', 'w', 'x'), (c: SpecTestCluster) => c.heartbeat('S1')].map((send) =>
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      const late = c.holdBack('copies', 'S1', TESTED_NODE, () => send(c));
      c.exchangeMessages();
      replicateTo(c, 'S1', ['y', 'z'], [TESTED_NODE, 'S3']);
      c.release(late, () => c.expectLog(TESTED_NODE, c.log('S1')));
    }),
  ),
  storesOnce: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      const again = c.holdBack('copies', 'S1', TESTED_NODE, () => c.write('S1', 'x'));
      c.given(() => c.expectReplicated('S1', TESTED_NODE));
      c.release(again, () => c.expectLog(TESTED_NODE, ['x']));
    }),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      // Without replies, the leader resends entries that the follower already has, along with the new ones.
      c.holdBack('messages', TESTED_NODE, 'S1', () => {
        for (const command of ['x', 'y', 'z']) {
          c.write('S1', command);
          c.exchangeMessages();
        }
      });
      c.expectReplicated('S1', TESTED_NODE);
    }),
  ],
  sendsAgain: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      c.connectOnly(TESTED_NODE);
      c.write(TESTED_NODE, 'x', 'y');
      c.deliverInFlight();
      c.connectOnly(...c.ids);
      c.expectReplicated(TESTED_NODE, 'S1', 'S3');
    }),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE, ['S1']);
      c.write(TESTED_NODE, 'x');
      c.deliverInFlight();
      c.drop('S1');
      c.expectAllApply(TESTED_NODE, ['x'], ['S1']);
    }),
    defineSpecTestCase(
      {},
      (c) => {
        c.skipIfHiddenBy('opaqueMessages', TESTED_NODE);
        establishLeader(c, TESTED_NODE);
        replicateTo(c, TESTED_NODE, ['x'], ['S1']);
        awaitFollowerLogAck(c, TESTED_NODE, 'S1');
        c.heartbeat(TESTED_NODE);
        const isSent = c.inFlight(TESTED_NODE, 'S1').some(({ message }) => JSON.stringify(message).includes('"x"'));
        if (isSent) c.failWithMismatch({ kind: 'resent', node: TESTED_NODE, to: 'S1', command: 'x' });
      },
      'remark',
    ),
  ],
  confirmsOnlyChecked: [
    heartbeatReplyCase,
    ...(['messages', 'copies'] as const).map((late) =>
      defineSpecTestCase({}, (c) => {
        establishLeader(c, TESTED_NODE, ['S1']);
        const replies = c.holdBack(late, 'S1', TESTED_NODE, () => {
          c.write(TESTED_NODE, 'x');
          c.deliverInFlight(2);
        });
        c.holdBack('messages', TESTED_NODE, 'S1', () => c.write(TESTED_NODE, 'y'));
        c.release(replies);
        expectStaysUncommitted(c, TESTED_NODE, 'y');
      }),
    ),
    partialBatchCase,
    {
      ...rejoinCase([1], [1, 1], expectBuiltInLeaderNotMisled, 'amongOurs'),
      substitutes: [heartbeatReplyCase, partialBatchCase].map(requireUncheckedEntries),
    },
  ],
  commitsOnlyChecked: [
    conflictCommitCase,
    longerLogCommitCase,
    {
      ...rejoinCase([1, 2], [1, 1, 1, 1], expectOnlyLeaderEntriesApplied, 'amongOurs'),
      substitutes: [conflictCommitCase, longerLogCommitCase, partialBatchCommitCase].map(requireUncheckedEntries),
    },
    partialBatchCommitCase,
  ],
  lateAnswerTakesNothingBack: lateMessageCommitCases('y', (c) => {
    establishLeader(c, TESTED_NODE);
    const late = c.holdBack('copies', 'S1', TESTED_NODE, () => replicateTo(c, TESTED_NODE, ['x'], ['S1']));
    replicateTo(c, TESTED_NODE, ['y'], ['S1']);
    awaitFollowerLogAck(c, TESTED_NODE, 'S1');
    c.release(late);
  }),
  lateRefusalDoesNoHarm: [lateRefusalCase],
  figure7: [
    figure7Case(TESTED_NODE, figure7Logs.with(0, figure7Logs[1] ?? []).with(1, figure7Logs[0] ?? [])),
    figure7Case('S1', figure7Logs.with(1, figure7Logs[6] ?? []).with(6, figure7Logs[1] ?? [])),
  ],
};
