/** What the stage says of messages. */
import type { InstallSnapshot, Message } from '../../raft/messages.ts';
import { messageKind, type LegendMark } from '../../session/facts/messageKind.ts';
import type { MessageDetail } from '../../session/facts/stageMessage.ts';
import type { Envelope } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { spanOf } from './messages.ts';
import { characters, counted, indexRange } from './nouns.ts';

export const stageMessages = {
  name,
  detail,
  spoken,
  lost: ({ type, from, to }: Message) => `${type} from ${from} to ${to}: lost`,
  /** The key of glyphs. */
  legend: {
    request: 'vote request',
    granted: 'vote granted',
    denied: 'vote refused',
    preRequest: 'pre-vote asked',
    preGranted: 'pre-vote yes',
    preDenied: 'pre-vote no',
    timeoutNow: 'TimeoutNow',
    snapshot: 'snapshot',
    chunk: 'snapshot chunk',
    entries: 'entries',
    heartbeat: 'heartbeat',
    ack: 'answer',
    refusal: 'refusal',
    lost: 'lost',
  } satisfies Record<LegendMark, string>,
  /** What letting go of a message in hand does. */
  drag: (outcome: { readonly kind: 'none' | 'drop' } | { readonly kind: 'delay'; readonly byMs: number }) =>
    outcome.kind === 'drop'
      ? 'drop'
      : outcome.kind === 'delay'
        ? `delay by ${outcome.byMs} ms`
        : 'drag back to delay, or off the link to drop',
};

/** A few words beside a glyph. */
function name(message: Message): string {
  switch (messageKind(message)) {
    case 'request':
      return 'asks for a vote';
    case 'granted':
      return 'granted';
    case 'denied':
    case 'refusal':
      return 'refused';
    case 'preRequest':
      return 'asks if it could win';
    case 'preGranted':
      return 'would vote for it';
    case 'preDenied':
      return 'wouldn’t vote for it';
    case 'snapshot':
      return message.type === 'InstallSnapshot' ? `snapshot through ${message.lastIncludedIndex}` : 'snapshot';
    case 'chunk':
      return 'snapshot chunk';
    case 'timeoutNow':
      return 'start an election';
    case 'entries':
      return entriesName(message);
    case 'heartbeat':
      return 'heartbeat';
    case 'ack':
      return ackName(message);
  }
}

function ackName(message: Message): string {
  if (message.type === 'AppendEntriesReply') return `has up to ${message.matchIndex}`;
  if (message.type !== 'InstallSnapshotReply') return 'answer';
  return message.installed ? `has up to ${message.lastIncludedIndex}` : `has ${counted(message.nextOffset, 'character')}`;
}

function entriesName(message: Message): string {
  const span = message.type === 'AppendEntries' ? spanOf(message.entries) : null;
  if (span === null) return 'entries';
  return span.from === span.to ? `entry ${span.from}` : `entries ${indexRange(span.from, span.to)}`;
}

/** The line below it. */
function detail(fact: MessageDetail): string {
  switch (fact.kind) {
    case 'aboutTerm':
      return `about term ${fact.term}`;
    case 'carriesTerm':
      return `carries term ${fact.term}`;
    case 'chunk':
      return chunk(fact.message);
    case 'noMatch':
      return `no match at ${fact.at}`;
  }
}

/** `AppendEntries S5 to S1, 1 entry, arrives in 14 ms`. Without `now` the time is left out. */
function spoken({ message, deliverAt }: Envelope, now: VirtualMs | null): string {
  const told = `${types[message.type]} ${message.from} to ${message.to}, ${contents(message)}`;
  if (deliverAt === null) return `${told}, waits to be delivered`;
  return now === null ? told : `${told}, arrives in ${Math.max(0, Math.ceil(deliverAt - now))} ms`;
}

const types: Record<Message['type'], string> = {
  RequestVote: 'RequestVote',
  RequestVoteReply: 'RequestVote reply',
  AppendEntries: 'AppendEntries',
  AppendEntriesReply: 'AppendEntries reply',
  PreVote: 'PreVote',
  PreVoteReply: 'PreVote reply',
  InstallSnapshot: 'InstallSnapshot',
  InstallSnapshotReply: 'InstallSnapshot reply',
  TimeoutNow: 'TimeoutNow',
};

function contents(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return `term ${message.term}`;
    case 'RequestVoteReply':
      return message.voteGranted ? 'granted' : 'refused';
    case 'AppendEntries':
      return message.entries.length === 0 ? 'heartbeat' : counted(message.entries.length, 'entry', 'entries');
    case 'AppendEntriesReply':
      return message.success ? 'accepted' : 'refused';
    case 'PreVote':
      return `about term ${message.term}`;
    case 'PreVoteReply':
      return message.voteGranted ? 'would vote' : 'would not vote';
    case 'InstallSnapshot':
      return `through ${message.lastIncludedIndex}, ${chunk(message)}`;
    case 'InstallSnapshotReply':
      return message.installed ? 'installed' : `waits for character ${message.nextOffset + 1}`;
    case 'TimeoutNow':
      return 'start an election now';
  }
}

/** Which part of the snapshot it is. */
function chunk({ offset, data, done }: InstallSnapshot): string {
  return `${characters(offset, data.length)}${done ? ', the last' : ''}`;
}
