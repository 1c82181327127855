/**
 * Lists the scenarios in which a learner's implementation of one Raft rule is tried. They are imported one by one instead of as
 * the whole library, because everything imported here is bundled into the sandbox's script.
 */
import { assertDefined } from '../../base/assert.ts';
import addNode from '../../scenarios/library/add-node.json' with { type: 'json' };
import appendRefusedConflict from '../../scenarios/library/append-refused-conflict.json' with { type: 'json' };
import clientsRetry from '../../scenarios/library/clients-retry.json' with { type: 'json' };
import figure7 from '../../scenarios/library/figure-7.json' with { type: 'json' };
import firstElection from '../../scenarios/library/first-election.json' with { type: 'json' };
import lostVote from '../../scenarios/library/lost-vote.json' with { type: 'json' };
import oldLeaderReturns from '../../scenarios/library/old-leader-returns.json' with { type: 'json' };
import partitionMinority from '../../scenarios/library/partition-minority.json' with { type: 'json' };
import readIndexOldAnswer from '../../scenarios/library/read-index-old-answer.json' with { type: 'json' };
import readIndex from '../../scenarios/library/read-index.json' with { type: 'json' };
import snapshotKeepsTail from '../../scenarios/library/snapshot-keeps-tail.json' with { type: 'json' };
import splitVote from '../../scenarios/library/split-vote.json' with { type: 'json' };
import voteOnce from '../../scenarios/library/vote-once.json' with { type: 'json' };
import commitsOldTerm from '../../scenarios/zoo/01-commits-old-term.json' with { type: 'json' };
import forgetsItsVote from '../../scenarios/zoo/02-forgets-its-vote.json' with { type: 'json' };
import writesTermAndVoteApart from '../../scenarios/zoo/03-writes-term-and-vote-apart.json' with { type: 'json' };
import clearsItsVote from '../../scenarios/zoo/04-clears-its-vote.json' with { type: 'json' };
import truncatesAlways from '../../scenarios/zoo/06-truncates-always.json' with { type: 'json' };
import keepsConflicts from '../../scenarios/zoo/07-keeps-conflicts.json' with { type: 'json' };
import believesEveryAck from '../../scenarios/zoo/09-believes-every-ack.json' with { type: 'json' };
import readsBeforeNoOp from '../../scenarios/zoo/10-reads-before-no-op.json' with { type: 'json' };
import restartsTimerOnEveryRequest from '../../scenarios/zoo/11-restarts-timer-on-every-request.json' with { type: 'json' };
import keepsTimerOnGrant from '../../scenarios/zoo/12-keeps-timer-on-grant.json' with { type: 'json' };
import changesMembersTooEarly from '../../scenarios/zoo/13-changes-members-too-early.json' with { type: 'json' };
import keepsTailAfterSnapshot from '../../scenarios/zoo/15-keeps-tail-after-snapshot.json' with { type: 'json' };
import takesCompactedForConflict from '../../scenarios/zoo/18-takes-compacted-for-conflict.json' with { type: 'json' };
import noDeduplication from '../../scenarios/zoo/19-no-deduplication.json' with { type: 'json' };
import countsStaleVotes from '../../scenarios/zoo/20-counts-stale-votes.json' with { type: 'json' };
import halfIsEnough from '../../scenarios/zoo/21-half-is-enough.json' with { type: 'json' };
import type { LogDocument, ScenarioDocument } from '../../trace/scenario.ts';

const libraryRuns: Readonly<Record<string, unknown>> = {
  'add-node': addNode,
  'append-refused-conflict': appendRefusedConflict,
  'believes-every-ack': believesEveryAck,
  'changes-members-too-early': changesMembersTooEarly,
  'clears-its-vote': clearsItsVote,
  'clients-retry': clientsRetry,
  'commits-old-term': commitsOldTerm,
  'counts-stale-votes': countsStaleVotes,
  'figure-7': figure7,
  'first-election': firstElection,
  'forgets-its-vote': forgetsItsVote,
  'half-is-enough': halfIsEnough,
  'keeps-conflicts': keepsConflicts,
  'keeps-tail-after-snapshot': keepsTailAfterSnapshot,
  'keeps-timer-on-grant': keepsTimerOnGrant,
  'lost-vote': lostVote,
  'no-deduplication': noDeduplication,
  'old-leader-returns': oldLeaderReturns,
  'partition-minority': partitionMinority,
  'read-index': readIndex,
  'read-index-old-answer': readIndexOldAnswer,
  'reads-before-no-op': readsBeforeNoOp,
  'restarts-timer-on-every-request': restartsTimerOnEveryRequest,
  'snapshot-keeps-tail': snapshotKeepsTail,
  'split-vote': splitVote,
  'takes-compacted-for-conflict': takesCompactedForConflict,
  'truncates-always': truncatesAlways,
  'vote-once': voteOnce,
  'writes-term-and-vote-apart': writesTermAndVoteApart,
};

/** Builds a log of four entries: x and y are set in term 1, and set again in term `later`. */
const logWith = (later: number): LogDocument[] =>
  [1, later].flatMap((term) => ['x', 'y'].map((key) => ({ term, set: [key, `${term}`] as const })));

/** Scenarios for common mistakes that neither the known bugs nor the library demonstrate. */
const extraRuns: Readonly<Record<string, ScenarioDocument>> = {
  'old-tail': {
    version: 1,
    cluster: {
      nodes: [
        { id: 'S1', term: 3, log: logWith(3), commitIndex: 4 },
        { id: 'S2', term: 3, log: logWith(2), commitIndex: 2 },
        { id: 'S3', term: 3, log: logWith(3), commitIndex: 4 },
      ],
      options: { noOpOnElection: false, probeWithEntries: false },
    },
    network: { mode: 'manual' },
    steps: [{ campaign: 'S1' }, { settle: true }],
  },
  'long-old-log': {
    version: 1,
    cluster: {
      nodes: [
        { id: 'S1', term: 2, log: [1, 2], commitIndex: 2 },
        { id: 'S2', term: 2, log: [1, 2], commitIndex: 2 },
        { id: 'S3', term: 2, log: [1, 1, 1, 1], commitIndex: 1 },
      ],
    },
    network: { mode: 'manual' },
    steps: [{ campaign: 'S3' }, { quiesce: true }],
  },
  'short-new-log': {
    version: 1,
    cluster: {
      nodes: [
        { id: 'S1', term: 2, log: [1, 2], commitIndex: 2 },
        { id: 'S2', term: 2, log: [1, 1, 1], commitIndex: 1 },
        { id: 'S3', term: 2, log: [1, 2], commitIndex: 2, up: false },
      ],
    },
    steps: [{ campaign: 'S1' }, { run: 1500 }],
  },
  'slow-retry': {
    version: 1,
    cluster: { nodes: ['S1', 'S2', 'S3'] },
    network: { mode: 'manual' },
    steps: [
      { campaign: 'S1' },
      { quiesce: true },
      ...[1, 2, 1].flatMap((seq) => [
        { propose: { to: 'S1', append: ['list', `${seq}`], client: 'Ann', seq } } as const,
        { quiesce: true } as const,
      ]),
    ],
  },
  'one-copy-ahead': {
    version: 1,
    cluster: { nodes: ['S1', 'S2', 'S3', 'S4', 'S5'] },
    network: { mode: 'manual' },
    steps: [
      { campaign: 'S1' },
      { quiesce: true },
      {
        partition: [
          ['S1', 'S2'],
          ['S3', 'S4', 'S5'],
        ],
      },
      { propose: { to: 'S1', set: ['x', '1'] } },
      { quiesce: true },
      { campaign: 'S3' },
      { quiesce: true },
    ],
  },
};

/** Returns the scenario of the built-in example run with this name, as the JSON that a file would contain. */
export function exampleRunScenarioJson(name: string): string {
  return JSON.stringify(assertDefined(libraryRuns[name] ?? extraRuns[name], `the run ${name}`));
}
