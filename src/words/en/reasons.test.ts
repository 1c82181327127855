import { expect, test } from 'vitest';
import type { ReplyReason } from '../../raft/notes.ts';
import { plain } from '../text.ts';
import { replyReason } from './refusals.ts';

test.each<[ReplyReason, string]>([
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
])('%j', (reason, clause) => {
  expect(plain(replyReason(reason))).toBe(clause);
});

test('nodes, terms and entries can be clicked', () => {
  expect(replyReason({ kind: 'ownTermUncommitted', node: 'S1', currentTerm: 2, commitTerm: 1 })).toContainEqual({
    text: 'term 2',
    names: { term: 2 },
  });
});
