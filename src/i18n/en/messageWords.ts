/** Names Raft messages (RPCs and their replies) inside sentences. */
import { unreachable } from '../../base/assert.ts';
import type { InstallSnapshot, Message } from '../../raft/messages.ts';
import type { Entry, LogIndex } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import { say, type RichText } from '../text.ts';
import { formatIndexRange, node } from './nouns.ts';

/** Names a message for use inside a sentence: `heartbeat`, `AppendEntries 16–18`, `vote request`, `vote`, `refusal`. */
export function messageNoun(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return 'vote request';
    case 'RequestVoteReply':
      return message.voteGranted ? 'vote' : 'refusal of a vote';
    case 'AppendEntries': {
      const span = getEntryIndexRange(message.entries);
      return span === null ? 'heartbeat' : `AppendEntries ${formatIndexRange(span.from, span.to)}`;
    }
    case 'AppendEntriesReply':
      return message.success ? 'reply' : 'refusal';
    case 'PreVote':
      return 'pre-vote request';
    case 'PreVoteReply':
      return message.voteGranted ? 'pre-vote' : 'refusal of a pre-vote';
    case 'InstallSnapshot':
      return isWholeSnapshot(message)
        ? `snapshot up to ${message.lastIncludedIndex}`
        : `chunk of the snapshot up to ${message.lastIncludedIndex}`;
    case 'InstallSnapshotReply':
      return message.installed ? 'reply to a snapshot' : 'reply to a chunk';
    case 'ReadIndex':
      return 'ReadIndex';
    case 'ReadIndexReply':
      return 'ReadIndex reply';
    case 'TimeoutNow':
      return 'TimeoutNow';
    default:
      return unreachable(message);
  }
}

/** Names a message and its sender as clickable text: `S3’s heartbeat`. */
export function messageWithSender({ id, message }: Envelope): RichText {
  return say`${node(message.from)}’s ${{ text: messageNoun(message), names: { message: id } }}`;
}

/** Names a message, its sender and its receiver as clickable text: `S3’s heartbeat to S2`. */
export function messageWithRoute(envelope: Envelope): RichText {
  return say`${messageWithSender(envelope)} to ${node(envelope.message.to)}`;
}

/** Returns the first and last index of `entries`, or null if there are none. */
export function getEntryIndexRange(entries: readonly Entry[]): { from: LogIndex; to: LogIndex } | null {
  const first = entries[0];
  const last = entries.at(-1);
  return first === undefined || last === undefined ? null : { from: first.index, to: last.index };
}

export function isWholeSnapshot({ offset, done }: InstallSnapshot): boolean {
  return offset === 0 && done;
}
