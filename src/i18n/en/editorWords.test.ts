import { expect, it } from 'vitest';
import type { Message } from '../../raft/messages.ts';
import { appendEntries, appendEntriesReply, requestVote, requestVoteReply } from '../../trace/event.testkit.ts';
import { editorWords } from './editorWords.ts';

function titleOf(received: Message | null, sent: readonly Message[], short = false): string {
  const marks = sent.map((message) => ({ kind: 'sent', line: 1, round: 1, message }) as const);
  const handlers = [`on${received?.type ?? 'HeartbeatTimeout'}`];
  return editorWords.strip.step(
    { node: 'S2', text: '', handlers, lines: [], marks, decided: null, cut: false, slip: null },
    received,
    short,
  );
}

it('says that a node sends heartbeats only if its code did', () => {
  expect(titleOf(null, [appendEntries({ from: 'S2', to: 'S1' })])).toBe('S2 sends heartbeats');
  expect(titleOf(null, [])).toBe('S2’s heartbeat timer fires');
  expect(titleOf(null, [requestVote({ from: 'S2', to: 'S1' })])).toBe('S2’s heartbeat timer fires');
  expect(titleOf(null, [], true)).toBe('S2’s timer fires');
});

it('says that a node replies only if its code sent something to the sender', () => {
  expect(titleOf(requestVote(), [requestVoteReply()])).toBe('S2 replies to S5’s request for a vote');
  expect(titleOf(requestVote(), [requestVoteReply({ to: 'S1' })])).toBe('S2 gets S5’s request for a vote');
  expect(titleOf(appendEntries(), [appendEntriesReply()])).toBe('S2 replies to S3’s heartbeat');
  expect(titleOf(appendEntries(), [])).toBe('S2 gets S3’s heartbeat');
  expect(titleOf(requestVote(), [requestVoteReply()], true)).toBe('S2 replies to S5');
  expect(titleOf(requestVote(), [], true)).toBe('S2 hears from S5');
});
