/** Gives the title and the fields of a Raft message for the inspector, using the field names of the paper's Figure 2. */
import { truncateText } from '../../base/truncateText.ts';
import { unreachable } from '../../base/assert.ts';
import type { InstallSnapshot, InstallSnapshotReply, Message } from '../../raft/messages.ts';
import { formatLogEntryCommand } from './entryCommandWords.ts';
import { isWholeSnapshot } from './messageWords.ts';
import { countWithNoun } from './nouns.ts';

export const messageDetailWords = { title: messageTitle, fields: messageFields };

/** The maximum number of characters of a snapshot's data to display. */
const MAX_DATA_LENGTH = 2000;

/** One field of a Raft message, formatted for display. */
export interface MessageField {
  readonly name: string;
  readonly value: string;
  /** Explains the field's purpose. Present only for fields that Figure 2 doesn't define this way. */
  readonly hint?: string;
}

/** Returns a heading for a message: `AppendEntries reply: refused`. */
export function messageTitle(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return 'RequestVote';
    case 'RequestVoteReply':
      return `RequestVote reply: ${message.voteGranted ? 'granted' : 'refused'}`;
    case 'AppendEntries':
      return message.entries.length === 0
        ? 'AppendEntries: heartbeat'
        : `AppendEntries: ${countWithNoun(message.entries.length, 'entry', 'entries')}`;
    case 'AppendEntriesReply':
      return `AppendEntries reply: ${message.success ? 'accepted' : 'refused'}`;
    case 'PreVote':
      return 'PreVote';
    case 'PreVoteReply':
      return `PreVote reply: ${message.voteGranted ? 'granted' : 'refused'}`;
    case 'InstallSnapshot':
      return `InstallSnapshot: ${chunkName(message)}`;
    case 'InstallSnapshotReply':
      return `InstallSnapshot reply: ${message.installed ? 'installed' : `continue at ${message.nextOffset}`}`;
    case 'ReadIndex':
      return 'ReadIndex: asks for the read index';
    case 'ReadIndexReply':
      return `ReadIndex reply: ${message.readIndex ?? 'not the leader'}`;
    case 'TimeoutNow':
      return 'TimeoutNow: start an election';
    default:
      return unreachable(message);
  }
}

/**
 * Lists a message's fields for display, in the order of the paper's Figure 2. The sender appears only as `leaderId` or
 * `candidateId`, and the receiver is omitted.
 */
export function messageFields(message: Message): MessageField[] {
  switch (message.type) {
    case 'RequestVote':
      return [
        field('term', message.term),
        field('candidateId', message.from),
        field('lastLogIndex', message.lastLogIndex),
        field('lastLogTerm', message.lastLogTerm),
        fieldWithHint('transfer', message.transfer, 'the leader itself asked for this election, so no node ignores it'),
      ];
    case 'RequestVoteReply':
      return [field('term', message.term), forTermField(message.forTerm), field('voteGranted', message.voteGranted)];
    case 'AppendEntries':
      return [
        field('term', message.term),
        field('leaderId', message.from),
        field('prevLogIndex', message.prevLogIndex),
        field('prevLogTerm', message.prevLogTerm),
        field('entries[]', formatEntries(message)),
        field('leaderCommit', message.leaderCommit),
        roundField(message.round),
      ];
    case 'AppendEntriesReply':
      return [
        field('term', message.term),
        forTermField(message.forTerm),
        field('success', message.success),
        ...(message.success
          ? [fieldWithHint('matchIndex', message.matchIndex, 'both logs match up to this index')]
          : refusalHints(message)),
        roundField(message.round),
      ];
    case 'PreVote':
      return [
        fieldWithHint('term', message.term, 'the term that the sender asks about. No node switches to it yet'),
        preVoteRoundField(message.round),
        field('candidateId', message.from),
        field('lastLogIndex', message.lastLogIndex),
        field('lastLogTerm', message.lastLogTerm),
      ];
    case 'PreVoteReply':
      return [
        fieldWithHint('term', message.term, 'the sender’s own term, so that a node that is behind can catch up'),
        forTermField(message.forTerm),
        preVoteRoundField(message.round),
        field('voteGranted', message.voteGranted),
      ];
    case 'InstallSnapshot':
    case 'InstallSnapshotReply':
      return snapshotFields(message);
    case 'ReadIndex':
      return [field('term', message.term), field('request', message.request)];
    case 'ReadIndexReply':
      return [field('term', message.term), field('request', message.request), field('readIndex', message.readIndex ?? 'none')];
    case 'TimeoutNow':
      return [field('term', message.term), field('leaderId', message.from)];
    default:
      return unreachable(message);
  }
}

/** Lists the fields of a snapshot message in the order of the paper's Figure 13. */
function snapshotFields(message: InstallSnapshot | InstallSnapshotReply): MessageField[] {
  if (message.type === 'InstallSnapshot') {
    return [
      field('term', message.term),
      field('leaderId', message.from),
      field('lastIncludedIndex', message.lastIncludedIndex),
      field('lastIncludedTerm', message.lastIncludedTerm),
      field('offset', message.offset),
      field('data[]', message.data === '' ? 'none' : truncateText(message.data, MAX_DATA_LENGTH)),
      field('done', message.done),
      roundField(message.round),
    ];
  }
  return [
    field('term', message.term),
    forTermField(message.forTerm),
    fieldWithHint('lastIncludedIndex', message.lastIncludedIndex, 'the snapshot that this replies to'),
    fieldWithHint('installed', message.installed, 'whether the sender now has everything up to that index'),
    ...(message.installed ? [] : [fieldWithHint('nextOffset', message.nextOffset, 'where the next chunk should begin')]),
    roundField(message.round),
  ];
}

/** Says which part of a snapshot a message carries: `whole, up to 12`, `up to 12, from 40 on`, `up to 12, last chunk`. */
function chunkName(message: InstallSnapshot): string {
  const { lastIncludedIndex, offset, done } = message;
  if (isWholeSnapshot(message)) return `whole, up to ${lastIncludedIndex}`;
  return `up to ${lastIncludedIndex}, ${done ? 'last chunk' : offset === 0 ? 'first chunk' : `from ${offset} on`}`;
}

function forTermField(forTerm: number): MessageField {
  return fieldWithHint('forTerm', forTerm, 'the term of the request. A reply to an earlier term’s request doesn’t count');
}

function preVoteRoundField(round: number): MessageField {
  return fieldWithHint('round', round, 'how many times the node has asked. Only replies to its latest request count');
}

function roundField(round: number): MessageField {
  return fieldWithHint('round', round, 'the leader’s heartbeat round: replies confirm that it still led when the round began');
}

function refusalHints(message: Extract<Message, { type: 'AppendEntriesReply' }>): MessageField[] {
  return [
    fieldWithHint('prevLogIndex', message.prevLogIndex, 'the AppendEntries that this replies to'),
    fieldWithHint('conflictTerm', message.conflictTerm ?? 'none', 'the follower’s term at that index, or none if its log is shorter'),
    fieldWithHint(
      'conflictIndex',
      message.conflictIndex,
      'where that term begins in the follower’s log, or the index after its last entry',
    ),
  ];
}

function formatEntries(message: Extract<Message, { type: 'AppendEntries' }>): string {
  if (message.entries.length === 0) return 'none';
  return message.entries.map((entry) => `${entry.index}: t${entry.term} ${formatLogEntryCommand(entry.command)}`).join('\n');
}

function field(name: string, value: string | number | boolean): MessageField {
  return { name, value: String(value) };
}

function fieldWithHint(name: string, value: string | number | boolean, hint: string): MessageField {
  return { name, value: String(value), hint };
}
