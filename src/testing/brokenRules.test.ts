/**
 * Checks that every rule of the Raft core is covered: for each variant in brokenVariants.ts, a small scenario must end
 * differently than under the paper's rules.
 */
import { describe, expect, it } from 'vitest';
import { paperRules, type Rules } from '../raft/rules.ts';
import {
  appendEntries,
  appendReply,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  persistAll,
  preVoteReply,
  requestVote,
  requestVoteReply,
  setXCommand,
  logTermsOf,
  TestCluster,
  type TestNodeSpec,
  noteKindsOf,
} from '../raft/node.testkit.ts';
import type { NodeStepEffects } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import type { RaftNode } from '../raft/state.ts';
import { SimulationDriver, testRunSetup } from '../simulation/driver.testkit.ts';
import { brokenRuleVariants } from './brokenVariants.ts';
import { type BrokenRuleTestScenario, brokenRuleTestScenarios } from './featureScenarios.ts';

const replies = ({ sendAfterPersist }: NodeStepEffects): readonly Message[] => sendAfterPersist;

function granted(node: RaftNode, message: Partial<Message> & object, rules: Rules): boolean {
  const [reply] = replies(deliver(node, requestVote(message as object), 0, rules));
  return reply?.type === 'RequestVoteReply' && reply.voteGranted;
}

function append(is: TestNodeSpec, message: Parameters<typeof appendEntries>[0], rules: Rules): unknown {
  const node = createTestNode({ ...is, rules });
  const outcome = deliver(node, appendEntries(message), 0, rules);
  return [logTermsOf(node), node.commitIndex, node.leaderId, replies(outcome)];
}

/** The leader's nextIndex after each round with a follower whose log conflicts. */
function searching(fastBacktracking: boolean, rules: Rules): unknown {
  const options = { fastBacktracking, noOpOnElection: false };
  const cluster = new TestCluster(
    { S1: { log: [1, 4, 4, 4, 4], options }, S2: { log: [1, 2, 2, 3, 3], term: 4, options }, S3: { log: [1], term: 4, options } },
    rules,
  );
  cluster.campaign('S1');
  const next: unknown[] = [];
  for (let round = 0; round < 20; round += 1) {
    cluster.deliver();
    next.push(cluster.node('S1').progress['S2']?.nextIndex);
  }
  return next;
}

const scenarios: Record<keyof Rules, BrokenRuleTestScenario> = {
  ...brokenRuleTestScenarios,
  stepsDown: (rules) => {
    const node = createTestNode({ rules });
    electLeader(node, 0, rules);
    return [appendReply(), requestVote({ term: 3 })].map((message) => {
      deliver(node, message, 0, rules);
      return [node.role, node.currentTerm];
    });
  },
  isStale: (rules) => [1, 2].map((term) => append({ log: [1], term: 2 }, { term, prevLogIndex: 1, prevLogTerm: 1, terms: [2] }, rules)),
  voteAfterTermChange: (rules) => {
    const node = createTestNode({ rules });
    feedInput(node, { kind: 'campaign' }, 0, rules);
    deliver(node, appendEntries(), 0, rules);
    return [granted(node, { from: 'S3', term: 1 }, rules), granted(node, { from: 'S3', term: 2 }, rules)];
  },
  mayCampaign: (rules) =>
    [createTestNode({ rules }), createTestNode({ id: 'S4', learners: ['S4'], rules })].map((node) => {
      try {
        feedInput(node, { kind: 'campaign' }, 0, rules);
      } catch (error) {
        return String(error);
      }
      return [node.role, node.currentTerm, node.electionDeadline !== null];
    }),
  mayVoteFor: (rules) => {
    const node = createTestNode({ rules });
    return ['S2', 'S3', 'S2'].map((from) => granted(node, { from }, rules));
  },
  logIsUpToDate: (rules) =>
    (
      [
        [1, 1],
        [2, 2],
        [1, 9],
        [2, 1],
        [3, 1],
      ] as const
    ).map(([lastLogTerm, lastLogIndex]) => granted(createTestNode({ log: [1, 2], rules }), { term: 5, lastLogTerm, lastLogIndex }, rules)),
  countsVote: (rules) => {
    const node = createTestNode({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'], rules });
    feedInput(node, { kind: 'campaign' }, 0, rules);
    feedInput(node, { kind: 'campaign' }, 0, rules);
    persistAll(node, 0, rules);
    const asking = createTestNode({ options: { preVote: true }, rules });
    for (const now of [0, 400]) feedInput(asking, { kind: 'campaign' }, now, rules);
    deliver(asking, preVoteReply({ round: 1 }), 400, rules);
    return [
      asking.role,
      [
        requestVoteReply({ from: 'S2', term: 1 }),
        requestVoteReply({ from: 'S3', term: 2 }),
        requestVoteReply({ from: 'S3', term: 2 }),
        requestVoteReply({ from: 'S4', term: 2 }),
      ].map((message) => [noteKindsOf(deliver(node, message, 0, rules)), node.role]),
    ];
  },
  quorumSize: (rules) =>
    [
      ['S1', 'S2', 'S3'],
      ['S1', 'S2', 'S3', 'S4'],
    ].map((voters) => {
      const node = createTestNode({ voters, rules });
      feedInput(node, { kind: 'campaign' }, 0, rules);
      persistAll(node, 0, rules);
      deliver(node, requestVoteReply(), 0, rules);
      return node.role;
    }),
  resetsElectionTimer: (rules) =>
    [
      requestVote(),
      requestVote({ lastLogTerm: 1, lastLogIndex: 5 }),
      appendEntries(),
      appendEntries({ prevLogIndex: 4, prevLogTerm: 1 }),
    ].map((message) => {
      const node = createTestNode({ log: [1], term: 1, rules });
      const before = node.electionDeadline;
      deliver(node, message, 100, rules);
      return node.electionDeadline !== before;
    }),
  hardStateWrites: (rules) => {
    // S2 votes for S1, crashes after each of its writes in turn, starts again, and is asked by S3.
    const survives = [1, 2].map((writes) => {
      const driver = new SimulationDriver(testRunSetup({ network: { latencyMs: [1, 1] } }), [], rules);
      driver.apply({ type: 'campaign', node: 'S1' });
      for (let left = writes; left > 0;) {
        const from = driver.events.length;
        if (!driver.step(50)) break;
        if (driver.events[from]?.kind === 'disk' && driver.events[from]?.node === 'S2') left -= 1;
      }
      driver.apply({ type: 'crash', node: 'S2' });
      const { currentTerm, votedFor } = driver.observed('S2').disk;
      return [currentTerm, votedFor];
    });
    return [survives, deliver(createTestNode({ rules }), requestVote(), 0, rules).persist];
  },
  matchesPrevious: (rules) =>
    [
      () => append({ log: [1], term: 2 }, { term: 2, prevLogIndex: 4, prevLogTerm: 2, terms: [2] }, rules),
      () => append({ log: [1], term: 2 }, { term: 2, prevLogIndex: 1, prevLogTerm: 2, terms: [2] }, rules),
    ].map((attempt) => {
      try {
        return attempt();
      } catch (error) {
        return String(error);
      }
    }),
  truncationPoint: (rules) => [
    append({ log: [1, 1, 1] }, { terms: [1] }, rules),
    append({ log: [1, 2, 2] }, { term: 3, prevLogIndex: 1, prevLogTerm: 1, terms: [3] }, rules),
  ],
  ackedIndex: (rules) => append({ log: [1, 1, 1] }, { prevLogIndex: 1, prevLogTerm: 1 }, rules),
  matchAfterAck: (rules) => {
    const node = createTestNode({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'], log: [1, 1, 1], options: { noOpOnElection: false }, rules });
    electLeader(node, 0, rules);
    return [2, 1].map((matchIndex) => {
      deliver(node, appendReply({ term: 2, matchIndex }), 0, rules);
      return node.progress['S2']?.matchIndex;
    });
  },
  backtrack: (rules) => [searching(true, rules), searching(false, rules)],
  sendsAgain: (rules) => {
    const node = createTestNode({ rules });
    electLeader(node, 1000, rules);
    return [1149, 1150].map((now) => [noteKindsOf(feedInput(node, { kind: 'heartbeat' }, now, rules)), node.progress['S2']?.nextIndex]);
  },
  followerCommit: (rules) => [
    append({ log: [1, 1, 2, 2] }, { term: 3, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 4 }, rules),
    append({ log: [1, 1] }, { prevLogIndex: 2, prevLogTerm: 1, terms: [1], leaderCommit: 1 }, rules),
  ],
  mayCommit: (rules) => {
    const node = createTestNode({ log: [1], options: { noOpOnElection: false }, rules });
    electLeader(node, 0, rules);
    deliver(node, appendReply({ term: 2, matchIndex: 1 }), 0, rules);
    const before = node.commitIndex;
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand }, 0, rules);
    persistAll(node, 0, rules);
    deliver(node, appendReply({ term: 2, matchIndex: 2 }), 0, rules);
    return [before, node.commitIndex];
  },
};

describe('a broken variant of a rule changes its scenario’s outcome', () => {
  it.each(brokenRuleVariants.map((variant) => [variant.rule, variant.does, variant.rules] as const))('%s: %s', (rule, _does, rules) => {
    const right = scenarios[rule](paperRules);
    expect(scenarios[rule](paperRules)).toEqual(right);
    expect(scenarios[rule](rules)).not.toEqual(right);
  });

  it('every rule has at least two broken variants', () => {
    const counts = Object.fromEntries(Object.keys(paperRules).map((rule) => [rule, 0]));
    for (const { rule } of brokenRuleVariants) counts[rule] = (counts[rule] ?? 0) + 1;
    expect(Object.entries(counts).filter(([, count]) => count < 2)).toEqual([]);
  });
});
