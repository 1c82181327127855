/**
 * Gives brokenRules.test.ts one small scenario for each rule of the advanced features (snapshots, membership, reads, pre-vote,
 * sessions). Each scenario's result depends on its rule.
 */
import { createPrng } from '../base/prng.ts';
import { createNode } from '../raft/node.ts';
import type { Rules } from '../raft/rules.ts';
import {
  appendEntries,
  appendReply,
  deliver,
  electLeader,
  entriesWithTerms,
  feedInput,
  installSnapshot,
  createTestNode,
  persistAll,
  preVote,
  requestVote,
  setXCommand,
  testSnapshot,
  snapshotReply,
  logTermsOf,
  testOptions,
  noteKindsOf,
} from '../raft/node.testkit.ts';
import type { NodeStepEffects } from '../raft/contract.ts';
import type { DurableState, RaftNode } from '../raft/state.ts';
import type { RaftOptions } from '../raft/types.ts';

/** Runs a scenario under `rules` and returns its observable result, to be compared between correct and broken rules. */
export type BrokenRuleTestScenario = (rules: Rules) => unknown;

type FeatureRule =
  | 'recover'
  | 'ignoresVoteRequest'
  | 'mayGrantVotes'
  | 'answersStalePreVote'
  | 'mayCompact'
  | 'keepsLog'
  | 'installsSnapshot'
  | 'keepsTail'
  | 'restoredDict'
  | 'restoredConfig'
  | 'answersPreVote'
  | 'commitAtStart'
  | 'copiesThatCount'
  | 'mayChangeMembers'
  | 'oneChangeAtATime'
  | 'isCaughtUp'
  | 'changeRests'
  | 'mayServeReads'
  | 'countsAck'
  | 'countsAckAfterRejoin'
  | 'confirmsLeadership'
  | 'keepsLease'
  | 'leaseMs'
  | 'isRepeated';

/** Returns the observable part of a step's outcome: the kinds of its notes, its outgoing messages and its client replies. */
function observableOutcome({ sendNow, sendAfterPersist, replies, notes }: NodeStepEffects): unknown {
  return [notes.map(({ what }) => what), sendNow.length, sendAfterPersist, replies.map(({ status, result }) => [status, result])];
}

/** Returns a node that was elected at 1000 ms, with two committed entries from term 1 in its log. */
function createLeader(rules: Rules, options: Partial<RaftOptions> = {}): RaftNode {
  const node = createTestNode({ log: [1, 1], commitIndex: 2, options, rules });
  electLeader(node, 1000, rules);
  return node;
}

const ack = (node: RaftNode, from: string, matchIndex: number, now: number, rules: Rules): NodeStepEffects =>
  deliver(node, appendReply({ from, term: 2, matchIndex, prevLogIndex: matchIndex, round: node.round }), now, rules);

/**
 * Asks a leader for three membership changes: add a learner, add another, then remove the learners. With `commitFirst`, its no-op
 * is committed beforehand.
 */
function requestThreeChanges(rules: Rules, commitFirst: boolean): unknown {
  const node = createLeader(rules, { membership: 'single' });
  const voters = ['S1', 'S2', 'S3'];
  if (commitFirst) ack(node, 'S2', 3, 1000, rules);
  const ask = (request: number, learners: string[]): unknown =>
    observableOutcome(feedInput(node, { kind: 'change', request, voters, learners }, 1000, rules));
  const first = ask(1, ['S4']);
  // Forget the pending request, as a new leader would, so that only the rule under test can notice the uncommitted entry.
  node.change = null;
  const second = ask(2, ['S4', 'S5']);
  persistAll(node, 1000, rules);
  ack(node, 'S2', 5, 1000, rules);
  return [first, second, ask(3, [])];
}

export const brokenRuleTestScenarios: Record<FeatureRule, BrokenRuleTestScenario> = {
  recover: (rules) => {
    const disk: DurableState = {
      currentTerm: 3,
      votedFor: 'S2',
      log: { entries: entriesWithTerms([1, 2]), snapshotIndex: 0, snapshotTerm: 0 },
      snapshot: null,
    };
    const config = { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] };
    const start = { id: 'S1', options: testOptions, config, disk: rules.recover(disk), commitIndex: 0, restarted: true };
    const node = createNode({ ...start, prng: createPrng(1), now: 0 }, rules);
    return [
      logTermsOf(node),
      observableOutcome(deliver(node, requestVote({ from: 'S3', term: 3, lastLogIndex: 2, lastLogTerm: 2 }), 0, rules)),
    ];
  },
  ignoresVoteRequest: (rules) =>
    [10, 149, 150].map((after) => {
      const node = createTestNode({ options: { checkQuorum: true }, rules });
      deliver(node, appendEntries(), 1000, rules);
      return noteKindsOf(deliver(node, requestVote({ from: 'S3', term: 2 }), 1000 + after, rules));
    }),
  mayGrantVotes: (rules) =>
    [createTestNode({ rules }), createTestNode({ id: 'S4', learners: ['S4'], rules })].map((node) => [
      observableOutcome(deliver(node, preVote({ to: node.id }), 0, rules)),
      observableOutcome(deliver(node, requestVote({ to: node.id }), 0, rules)),
    ]),
  answersStalePreVote: (rules) =>
    [2, 3].map((term) => observableOutcome(deliver(createTestNode({ term: 3, rules }), preVote({ term }), 0, rules))),
  mayCompact: (rules) => {
    const node = createTestNode({ log: [1, 1, 1, 1], commitIndex: 3, rules });
    return [2, 1, 3, 4].map((upTo) => {
      try {
        return noteKindsOf(feedInput(node, { kind: 'compact', upTo }, 0, rules));
      } catch (error) {
        return String(error);
      }
    });
  },
  keepsLog: (rules) =>
    // S2 installs a snapshot and acknowledges nothing more, while S3 commits a few entries, or many, or a few much later.
    [
      { writes: 5, now: 1000 },
      { writes: 70, now: 1000 },
      { writes: 5, now: 2000 },
    ].map(({ writes, now }) => {
      const node = createLeader(rules, { snapshotThreshold: 2, maxEntriesPerAppend: 1, maxInflightAppends: 1 });
      deliver(node, appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 2, conflictIndex: 1 }), 1000, rules);
      deliver(node, snapshotReply(2, { term: 2 }), 1000, rules);
      for (let request = 1; request <= writes; request += 1)
        feedInput(node, { kind: 'propose', request, command: setXCommand }, 1000, rules);
      persistAll(node, 1000, rules);
      ack(node, 'S3', 3 + writes, now, rules);
      return node.log.snapshotIndex;
    }),
  installsSnapshot: (rules) =>
    [2, 3, 4].map((index) => {
      const node = createTestNode({ log: [1, 1, 1, 1], commitIndex: 3, rules });
      return [noteKindsOf(deliver(node, installSnapshot(testSnapshot(index, 1)), 0, rules)), node.log.snapshotIndex];
    }),
  keepsTail: (rules) =>
    [1, 2].map((term) => {
      const node = createTestNode({ log: [1, 1, 1, 1], rules });
      deliver(node, installSnapshot(testSnapshot(2, term), { term: 2 }), 0, rules);
      return logTermsOf(node);
    }),
  restoredDict: (rules) => {
    const node = createTestNode({ rules });
    node.dict.set('deleted since', '1');
    deliver(node, installSnapshot(testSnapshot(2, 1)), 0, rules);
    return [...node.dict];
  },
  restoredConfig: (rules) => {
    const node = createTestNode({ rules });
    const config = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
    deliver(node, installSnapshot(testSnapshot(2, 1, { config, configIndex: 2 })), 0, rules);
    return node.config;
  },
  answersPreVote: (rules) =>
    [false, true].map((asks) => {
      const node = createTestNode({ options: { preVote: true }, rules });
      if (asks) feedInput(node, { kind: 'campaign' }, 0, rules);
      return observableOutcome(deliver(node, preVote(), 0, rules));
    }),
  commitAtStart: (rules) => createTestNode({ log: [1, 1, 1], commitIndex: 1, rules }).commitIndex,
  copiesThatCount: (rules) => {
    const node = createLeader(rules, { membership: 'single' });
    ack(node, 'S2', 3, 1000, rules);
    const before = node.commitIndex;
    feedInput(node, { kind: 'change', request: 1, voters: ['S2', 'S3'], learners: [] }, 1000, rules);
    persistAll(node, 1000, rules);
    ack(node, 'S2', 4, 1010, rules);
    return [before, node.commitIndex];
  },
  mayChangeMembers: (rules) => [requestThreeChanges(rules, false), requestThreeChanges(rules, true)],
  oneChangeAtATime: (rules) => requestThreeChanges(rules, true),
  isCaughtUp: (rules) => {
    const node = createLeader(rules);
    ack(node, 'S2', 3, 1000, rules);
    const asked = feedInput(node, { kind: 'change', request: 1, voters: ['S1', 'S2', 'S3', 'S4'], learners: [] }, 1000, rules);
    return [asked, ack(node, 'S4', 2, 1010, rules), ack(node, 'S4', 3, 1020, rules)].map(noteKindsOf);
  },
  changeRests: (rules) => {
    // Once with a transfer while S4 catches up, once without.
    return [true, false].map((handsOver) => {
      const node = createLeader(rules);
      ack(node, 'S2', 3, 1000, rules);
      feedInput(node, { kind: 'change', request: 1, voters: ['S1', 'S2', 'S3', 'S4'], learners: [] }, 1000, rules);
      if (handsOver) feedInput(node, { kind: 'transfer', request: 2, target: 'S3' }, 1000, rules);
      return noteKindsOf(ack(node, 'S4', 3, 1010, rules));
    });
  },
  mayServeReads: (rules) => {
    const node = createLeader(rules);
    const asked = feedInput(node, { kind: 'read', request: 1, key: 'k', mode: 'readIndex' }, 1000, rules);
    return [asked, ack(node, 'S2', 2, 1000, rules), ack(node, 'S2', 3, 1000, rules), ack(node, 'S2', 3, 1000, rules)].map(
      observableOutcome,
    );
  },
  countsAck: (rules) =>
    [1, 2].map((term) => {
      const node = createLeader(rules);
      deliver(node, appendReply({ from: 'S2', term, matchIndex: 2, prevLogIndex: 2 }), 1000, rules);
      return node.progress['S2']?.matchIndex;
    }),
  countsAckAfterRejoin: (rules) => {
    const node = createLeader(rules, { membership: 'single' });
    ack(node, 'S2', 3, 1000, rules);
    feedInput(node, { kind: 'change', request: 1, voters: ['S1', 'S2'], learners: [] }, 1000, rules);
    persistAll(node, 1000, rules);
    ack(node, 'S2', 4, 1000, rules);
    const removedInRound = node.round;
    feedInput(node, { kind: 'change', request: 2, voters: ['S1', 'S2'], learners: ['S3'] }, 1000, rules);
    return [removedInRound, node.round].map((round) =>
      noteKindsOf(deliver(node, appendReply({ from: 'S3', term: 2, round }), 1000, rules)),
    );
  },
  confirmsLeadership: (rules) => {
    const node = createLeader(rules);
    ack(node, 'S2', 3, 1000, rules);
    const asked = feedInput(node, { kind: 'read', request: 1, key: 'k', mode: 'readIndex' }, 1000, rules);
    return [asked, ack(node, 'S2', 3, 1000, rules)].map(observableOutcome);
  },
  keepsLease: (rules) =>
    [false, true].map((isTransferring) => {
      const node = createLeader(rules, { checkQuorum: true });
      ack(node, 'S2', 3, 1000, rules);
      if (isTransferring) feedInput(node, { kind: 'transfer', request: 1, target: 'S2' }, 1000, rules);
      return noteKindsOf(feedInput(node, { kind: 'read', request: 2, key: 'k', mode: 'lease' }, 1010, rules));
    }),
  leaseMs: (rules) => {
    const node = createLeader(rules, { checkQuorum: true, clockDriftBound: 0.5 });
    ack(node, 'S2', 3, 1000, rules);
    return [99, 100, 149, 150].map((after) =>
      noteKindsOf(feedInput(node, { kind: 'read', request: 1, key: 'k', mode: 'lease' }, 1000 + after, rules)),
    );
  },
  isRepeated: (rules) => {
    const node = createTestNode({ voters: ['S1'], rules });
    electLeader(node, 0, rules);
    return [1, 1, 3, 2, 4].map((seq) => {
      feedInput(node, { kind: 'propose', request: 1, command: { append: ['l', `${seq}`], client: 'A', seq } }, 0, rules);
      return [persistAll(node, 0, rules).map(observableOutcome), node.dict.get('l')];
    });
  },
};
