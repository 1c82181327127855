import { expect, test } from 'vitest';
import type { RequestFailureReason } from '../../raft/failureReasons.ts';
import type { EngineRefusalReason } from '../../session/contract/refusalReason.ts';
import { plainText } from '../text.ts';
import { describeCommandRefusal, describeRequestFailure, describeRequestRefusal } from './refusals.ts';

test.each<[EngineRefusalReason, string]>([
  [{ kind: 'unknownNode', node: 'S9', known: ['S1', 'S2', 'S3'] }, 'There is no node S9 here; the nodes are S1, S2, S3.'],
  [{ kind: 'isAlready', node: 'S1', status: 'down' }, 'S1 is down already.'],
  [{ kind: 'isNot', node: 'S1', status: 'down' }, 'S1 is not down.'],
  [{ kind: 'nothingWaits', node: 'S3', length: 0, nth: 1 }, 'Nothing waits in S3’s inbox.'],
  [{ kind: 'nothingWaits', node: 'S3', length: 1, nth: 2 }, 'S3’s inbox holds no more than 1, so nothing is at 2.'],
  [
    { kind: 'nothingToCompact', node: 'S1', snapshotIndex: 0, index: 0 },
    'S1 has applied nothing yet, so there is nothing to snapshot (P7).',
  ],
  [{ kind: 'nameLength', of: 'client', most: 64, length: 0 }, 'A client’s name has 1 to 64 characters, not 0.'],
  [{ kind: 'belowLeast', setting: 'clockRate', value: 0, least: 0.01 }, 'A clock rate has to be a number of at least 0.01, not 0.'],
  [{ kind: 'noRange', setting: 'latency', low: 20, high: 10 }, 'The latency has to be a range from low to high in ms, not 20 to 10.'],
  [{ kind: 'noProbability', setting: 'loss', value: 1.5 }, 'Loss has to be a probability from 0 to 1, not 1.5.'],
  [
    { kind: 'tooLong', part: 'expectedValue', length: 10_240, most: 8_192 },
    'The expected value is 10,240 characters long; at most 8,192 are allowed.',
  ],
  [
    { kind: 'timeStandsStill', now: 0, events: 100_000 },
    'Virtual time is stuck at 0 ms: 100000 events have followed one another in that one moment.',
  ],
  [
    { kind: 'tooManyInFlight', now: 0, inFlight: 20_001, most: 20_000 },
    '20001 messages are in flight at 0 ms; a run has at most 20000 at once.',
  ],
  [
    { kind: 'noSuchMessage', type: 'RequestVoteReply', term: 1, from: 'S1', to: 'S2' },
    'No RequestVoteReply of term 1 is on its way from S1 to S2.',
  ],
])('describes the command refusal %j', (why, sentence) => {
  expect(plainText(describeCommandRefusal(why))).toBe(sentence);
});

test('a refused request names the section of the rule that decided', () => {
  const refusal = { node: 'S1', reason: { kind: 'changeUnderWay', node: 'S1' } as const };
  expect(plainText(describeRequestRefusal({ ...refusal, section: 'P6, T4.1' }))).toBe(
    'S1 refuses (paper §6, dissertation §4.1): S1 has another change under way; one at a time.',
  );
  expect(plainText(describeRequestRefusal({ ...refusal, section: null }))).toBe(
    'S1 refuses: S1 has another change under way; one at a time.',
  );
});

test.each<[RequestFailureReason, string]>([
  [{ kind: 'notLeader', node: 'S2', leader: 'S5' }, 'S2 is not the leader; ask S5'],
  [{ kind: 'notLeader', node: 'S2', leader: null }, 'S2 is not the leader; it knows of none'],
  [{ kind: 'anotherLeads', leader: 'S3', term: 2, target: 'S2', between: false }, 'S3 leads term 2, not S2'],
  [{ kind: 'anotherLeads', leader: 'S1', term: 3, target: 'S2', between: true }, 'S1 leads term 3, not S2, which may have led before it'],
  [{ kind: 'targetLeft', node: 'S1', target: 'S3' }, 'S3 is no voter of S1’s configuration any more'],
  [{ kind: 'severalVoters', moved: ['S3', 'S4'] }, 'this changes 2 voters (S3, S4); without joint consensus it is one at a time'],
  [{ kind: 'tooFarBehind', joining: ['S4'], rounds: 10 }, 'S4 did not come near enough in 10 rounds; the cluster stays as it is'],
  [
    { kind: 'silent', peer: 'S4', timeoutMs: 300, matchIndex: 0, lastIndex: 2 },
    'S4 has not answered for 300 ms and is at entry 0 of 2; the cluster stays as it is',
  ],
  [{ kind: 'sequencePassed', client: 'A', seq: 1, lastSeq: 2 }, 'command 1 of A came after its command 2; what it returned is not kept'],
  [{ kind: 'leadLostBeforeApplied', node: 'S1', index: 2 }, 'S1 stopped leading before entry 2 was applied; it may still commit'],
  [{ kind: 'stopped', node: 'S1', error: 'boom' }, 'S1 stopped: boom'],
])('describes the request failure %j', (reason, clause) => {
  expect(plainText(describeRequestFailure(reason))).toBe(clause);
});

test('a term in a request failure is a clickable reference', () => {
  expect(describeRequestFailure({ kind: 'ownTermUncommitted', node: 'S1', currentTerm: 2, commitTerm: 1 })).toContainEqual({
    text: 'term 2',
    names: { term: 2 },
  });
});

test('a node gives up a transfer that it had accepted', () => {
  const reason = { kind: 'targetTooSlow', node: 'S2', target: 'S1', timeoutMs: 150 } as const;
  expect(plainText(describeRequestRefusal({ node: 'S2', reason, section: null }))).toMatch(/^S2 gives up: /);
});
