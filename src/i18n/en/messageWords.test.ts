import { describe, expect, it } from 'vitest';
import { messageFields, messageTitle } from './messageDetails.ts';
import { messageNoun } from './messageWords.ts';
import {
  appendEntries,
  appendEntriesReply,
  installSnapshot,
  installSnapshotReply,
  noOpEntries,
  preVote,
  preVoteReply,
  requestVote,
  requestVoteReply,
  timeoutNow,
} from '../../trace/event.testkit.ts';

const values = (message: Parameters<typeof messageFields>[0]) => messageFields(message).map((each) => [each.name, each.value]);

describe('a message', () => {
  it('has a heading and a noun', () => {
    const entries = appendEntries({ entries: noOpEntries(16, 18, 2) });
    const messages = [
      requestVote(),
      requestVoteReply(),
      requestVoteReply({ voteGranted: false }),
      appendEntries(),
      appendEntries({ entries: noOpEntries(16, 16, 2) }),
      entries,
      appendEntriesReply(),
      appendEntriesReply({ success: true }),
      preVote(),
      preVoteReply(),
      preVoteReply({ voteGranted: false }),
      installSnapshot(),
      installSnapshot({ done: false }),
      installSnapshot({ offset: 40, done: false }),
      installSnapshot({ offset: 40 }),
      installSnapshotReply(),
      installSnapshotReply({ installed: false, nextOffset: 40 }),
      timeoutNow(),
    ];
    expect(messages.map((message) => `${messageTitle(message)} | ${messageNoun(message)}`)).toMatchInlineSnapshot(`
      [
        "RequestVote | vote request",
        "RequestVote reply: granted | vote",
        "RequestVote reply: refused | refusal of a vote",
        "AppendEntries: heartbeat | heartbeat",
        "AppendEntries: 1 entry | AppendEntries 16",
        "AppendEntries: 3 entries | AppendEntries 16–18",
        "AppendEntries reply: refused | refusal",
        "AppendEntries reply: accepted | reply",
        "PreVote | pre-vote request",
        "PreVote reply: granted | pre-vote",
        "PreVote reply: refused | refusal of a pre-vote",
        "InstallSnapshot: whole, up to 12 | snapshot up to 12",
        "InstallSnapshot: up to 12, first chunk | chunk of the snapshot up to 12",
        "InstallSnapshot: up to 12, from 40 on | chunk of the snapshot up to 12",
        "InstallSnapshot: up to 12, last chunk | chunk of the snapshot up to 12",
        "InstallSnapshot reply: installed | reply to a snapshot",
        "InstallSnapshot reply: continue at 40 | reply to a chunk",
        "TimeoutNow: start an election | TimeoutNow",
      ]
    `);
  });

  it('shows every field under its name in Figure 2', () => {
    expect(values(requestVote({ lastLogIndex: 17, lastLogTerm: 3 }))).toEqual([
      ['term', '4'],
      ['candidateId', 'S5'],
      ['lastLogIndex', '17'],
      ['lastLogTerm', '3'],
      ['transfer', 'false'],
    ]);
    expect(values(requestVoteReply())).toEqual([
      ['term', '4'],
      ['forTerm', '4'],
      ['voteGranted', 'true'],
    ]);
    const message = appendEntries({
      prevLogIndex: 15,
      prevLogTerm: 2,
      leaderCommit: 14,
      entries: [
        { index: 16, term: 2, command: { set: ['x', '9'] } },
        { index: 17, term: 2, command: null },
      ],
    });
    expect(values(message)).toEqual([
      ['term', '2'],
      ['leaderId', 'S3'],
      ['prevLogIndex', '15'],
      ['prevLogTerm', '2'],
      ['entries[]', '16: t2 x = 9\n17: t2 no-op'],
      ['leaderCommit', '14'],
      ['round', '1'],
    ]);
    expect(values(appendEntries()).find(([name]) => name === 'entries[]')).toEqual(['entries[]', 'none']);
  });

  it('shows only the reply fields that apply to the outcome, with hints for those not in Figure 2', () => {
    expect(values(appendEntriesReply({ success: true, matchIndex: 18 }))).toEqual([
      ['term', '4'],
      ['forTerm', '4'],
      ['success', 'true'],
      ['matchIndex', '18'],
      ['round', '1'],
    ]);
    const refusal = messageFields(appendEntriesReply({ prevLogIndex: 18, conflictTerm: 2, conflictIndex: 14 }));
    expect(refusal.map((each) => each.name)).toEqual([
      'term',
      'forTerm',
      'success',
      'prevLogIndex',
      'conflictTerm',
      'conflictIndex',
      'round',
    ]);
    expect(refusal.slice(3).every((each) => each.hint !== undefined)).toBe(true);
  });

  it('shows a snapshot’s chunk as Figure 13 has it', () => {
    expect(values(installSnapshot({ offset: 40, data: '…' }))).toEqual([
      ['term', '2'],
      ['leaderId', 'S3'],
      ['lastIncludedIndex', '12'],
      ['lastIncludedTerm', '1'],
      ['offset', '40'],
      ['data[]', '…'],
      ['done', 'true'],
      ['round', '1'],
    ]);
    const names = (message: Parameters<typeof messageFields>[0]) => messageFields(message).map((each) => each.name);
    expect(names(installSnapshotReply())).not.toContain('nextOffset');
    expect(values(installSnapshotReply({ installed: false, nextOffset: 40 }))).toContainEqual(['nextOffset', '40']);
  });

  it('distinguishes a pre-vote’s proposed term from the current term', () => {
    expect(values(preVoteReply())).toEqual([
      ['term', '4'],
      ['forTerm', '5'],
      ['round', '1'],
      ['voteGranted', 'true'],
    ]);
    expect(messageFields(preVote())[0]?.hint).toContain('No node switches to it');
  });
});
