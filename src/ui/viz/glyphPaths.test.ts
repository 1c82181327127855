import { expect, it } from 'vitest';
import type { Message } from '../../raft/messages.ts';
import { messageBadgeNumber, messageLegendEntries } from './glyphPaths.ts';

const append: Message = {
  type: 'AppendEntries',
  from: 'S1',
  to: 'S2',
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 1,
};
const full: Message = { ...append, entries: [{ index: 1, term: 1, command: null }] };
const vote: Message = { type: 'RequestVoteReply', from: 'S1', to: 'S2', term: 1, forTerm: 1, voteGranted: true };

it('the message legend lists only the kinds on screen, each once, in a fixed order', () => {
  expect(messageLegendEntries([append, vote, full, append], true)).toEqual(['granted', 'entries', 'heartbeat', 'lost']);
  expect(messageLegendEntries([{ ...vote, voteGranted: false }], false)).toEqual(['denied']);
  expect(messageLegendEntries([], false)).toEqual([]);
});

const chunk: Message = {
  type: 'InstallSnapshot',
  from: 'S1',
  to: 'S2',
  term: 1,
  lastIncludedIndex: 12,
  lastIncludedTerm: 1,
  offset: 0,
  data: '…',
  done: false,
  round: 1,
};

it('the message legend has separate entries for pre-votes, TimeoutNow, snapshots and chunks', () => {
  const preVote: Message = { type: 'PreVote', from: 'S1', to: 'S2', term: 2, round: 1, lastLogIndex: 0, lastLogTerm: 0 };
  const yes: Message = { type: 'PreVoteReply', from: 'S2', to: 'S1', term: 1, forTerm: 2, round: 1, voteGranted: true };
  const now: Message = { type: 'TimeoutNow', from: 'S1', to: 'S2', term: 1 };
  expect(messageLegendEntries([chunk, { ...chunk, done: true }, preVote, yes, now], false)).toEqual([
    'preRequest',
    'preGranted',
    'timeoutNow',
    'snapshot',
    'chunk',
  ]);
  expect(messageLegendEntries([{ ...chunk, offset: 40, done: true }], false)).toEqual(['chunk']);
});

it('a message’s badge shows its entry count or snapshot index', () => {
  expect([append, full, chunk, vote].map(messageBadgeNumber)).toEqual([null, 1, 12, null]);
});
