/**
 * Describes the events of a run in plain English.
 *
 * An event can carry several notes, each of which records one decision of a node. For example, one AppendEntries can make a node
 * step down, delete entries and append others. `describeEvent` describes only the note that matters most to the user, which
 * `pickEventSummaryNote` selects. eventEffects.ts describes the remaining notes. An event without notes is described by its kind.
 *
 * Every kind of note has a sentence builder. Those for elections are in electionNotes.ts, those for logs, snapshots and requests
 * are in logNotes.ts, and the rest are here.
 */
import { truncateText } from '../../../base/truncateText.ts';
import { unreachable } from '../../../base/assert.ts';
import type { Note, NoteValuesByKind } from '../../../raft/notes.ts';
import type { LogIndex } from '../../../raft/types.ts';
import type { AutoClientStep } from '../../../trace/client.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { pickEventSummaryNote } from '../../../trace/noteRanking.ts';
import { isClientRequestCommand } from '../../../trace/request.ts';
import { type RichTextTemplateArgument, say, type RichText } from '../../text.ts';
import { formatClientRequestShort } from '../requestLabels.ts';
import { messageNoun, messageWithRoute, messageWithSender } from '../messageWords.ts';
import {
  pluralize,
  describeClusterConfig,
  formatConfigMembers,
  countWithNoun,
  entry,
  index,
  formatMs,
  node,
  nodes,
  term,
} from '../nouns.ts';
import { describeRequestFailure } from '../refusals.ts';
import { describeCommandEvent } from './commandEvents.ts';
import { electionSentences, describeWhyNoVoter } from './electionNotes.ts';
import {
  sentenceWithReason,
  formatNumberComparison,
  type EventSentence,
  type NoteSentenceContext,
  describeMessageFromPeer,
  eventSentence,
  type NoteSentenceTable,
  eventNodeName,
} from './eventSentences.ts';
import { replicationSentences, requestSentences, snapshotSentences } from './logNotes.ts';

// Sentences for the notes about leadership transfer (dissertation §3.10).

const transferSentences = {
  transferStarted: ({ target, matchIndex, lastLogIndex }, { who }) =>
    sentenceWithReason(
      say`${who} begins to hand over to ${node(target)}`,
      matchIndex < lastLogIndex
        ? say`it takes no more commands, and ${node(target)} has confirmed only ${index(matchIndex)} of its ${countWithNoun(lastLogIndex, 'entry', 'entries')}`
        : say`it takes no more commands, and ${node(target)} has its whole log, up to ${index(lastLogIndex)}`,
      formatNumberComparison(matchIndex, lastLogIndex),
    ),
  timeoutNowSent: ({ target }, { who }) =>
    sentenceWithReason(say`${who} tells ${node(target)} to start an election at once`, say`${node(target)} has all of ${who}’s log`),
  timeoutNowTaken: ({ leader, term: of }, { who }) =>
    sentenceWithReason(say`${who} doesn’t wait for its election timer`, say`${node(leader)}, the leader of ${term(of)}, hands over to it`),
  timeoutNowIgnored: ({ leader, messageTerm, currentTerm, role, predecessor }, context) => {
    const done = say`${context.who} ignores ${describeMessageFromPeer(leader, 'TimeoutNow', context)}`;
    if (messageTerm < currentTerm) {
      return sentenceWithReason(
        done,
        say`the message is from ${term(messageTerm)}, and ${context.who} is in ${term(currentTerm)}`,
        formatNumberComparison(messageTerm, currentTerm),
      );
    }
    if (role === 'leader') return sentenceWithReason(done, 'it already leads');
    return sentenceWithReason(done, role === 'learner' ? 'it is a learner, and can’t lead' : describeWhyNoVoter(predecessor));
  },
  transferDone: ({ target, term: of }, { who }) => sentenceWithReason(say`${who} has handed over`, say`${node(target)} leads ${term(of)}`),
  transferGivenUp: ({ target, timeoutMs }, { who }) =>
    sentenceWithReason(
      say`${who} gives up handing over to ${node(target)}`,
      say`as far as ${who} knows, ${node(target)} doesn’t lead after ${formatMs(timeoutMs)}`,
    ),
  transferTargetLeft: ({ target }, { who }) =>
    eventSentence(say`${who} gives up handing over to ${node(target)}`, ', which is no longer a voter'),
  changeRests: ({ target }, { who }) =>
    sentenceWithReason(say`${who} puts the change of members on hold until it has handed over`, say`${node(target)} needs the whole log`),
} satisfies Partial<NoteSentenceTable<keyof NoteValuesByKind>>;

// Sentences for the notes about membership changes (paper §6, dissertation chapter 4).

const memberSentences = {
  configInForce: ({ index, config, before }, { event, who }) => {
    const isMember = event.node === null || [...config.voters, ...config.votersOutgoing, ...config.learners].includes(event.node);
    return sentenceWithReason(
      say`${who} now uses the ${config.votersOutgoing.length > 0 ? 'joint configuration' : 'configuration'} ${source(index)}`,
      say`${describeClusterConfig(config)}${isMember ? '' : say`. ${who} itself is not in it`}`,
      `${formatConfigMembers(before)} → ${formatConfigMembers(config)}`,
    );
  },
  configReverted: ({ index, config, before }, { who }) =>
    sentenceWithReason(
      say`${who} goes back to the configuration ${source(index)}`,
      say`the entry with the newer one was deleted, and ${describeClusterConfig(config)}`,
      `${formatConfigMembers(before)} → ${formatConfigMembers(config)}`,
    ),
  catchUpStarted: ({ peers, round, target }, { who }) =>
    sentenceWithReason(
      say`${who} lets ${nodes(peers)} catch up before ${pluralize(peers.length, 'it', 'they')} may vote`,
      say`round ${round} goes up to ${entry(target)}`,
    ),
  caughtUp: ({ peers, rounds }, { who }) =>
    sentenceWithReason(
      say`${who} sees that ${nodes(peers)} ${pluralize(peers.length, 'has', 'have')} caught up`,
      `it took ${countWithNoun(rounds, 'round')}`,
    ),
  catchUpGivenUp: ({ peer, matchIndex, target }, { who }) =>
    sentenceWithReason(
      say`${who} gives up waiting for ${node(peer)}`,
      say`${node(peer)} has confirmed ${matchIndex} of ${countWithNoun(target, 'entry', 'entries')} and doesn’t reply`,
      formatNumberComparison(matchIndex, target),
    ),
  changeDone: ({ index, config }, { who }) =>
    sentenceWithReason(say`${who} has changed the members`, say`${entry(index)} is committed, and ${describeClusterConfig(config)}`),
} satisfies Partial<NoteSentenceTable<keyof NoteValuesByKind>>;

/** Says where a configuration came from: a log entry, or the node's initial state. */
function source(index: LogIndex): RichTextTemplateArgument {
  return index === 0 ? 'it started with' : say`from ${entry(index)}`;
}

const noteSentences: NoteSentenceTable<keyof NoteValuesByKind> = {
  ...electionSentences,
  ...replicationSentences,
  ...snapshotSentences,
  ...memberSentences,
  ...transferSentences,
  ...requestSentences,
};

/** Describes an event of any kind in a full sentence, or in two if the reason needs its own. */
export function describeEvent(event: TraceEvent): RichText {
  return withOwner(buildEventSentence(event).full, event);
}

/** Describes an event without its reason and without a full stop: `S2 refuses S3’s AppendEntries`. */
export function describeEventBriefly(event: TraceEvent): RichText {
  return withOwner(buildEventSentence(event).brief, event);
}

/** Makes every reference to a log entry point to the copy on the event's node. */
export function withOwner(text: RichText, { node: of }: TraceEvent): RichText {
  if (of === null) return text;
  return text.map((part) => (typeof part === 'object' && 'entry' in part.names ? { ...part, names: { ...part.names, of } } : part));
}

/** Describes one note of an event: a recorded reason for a node's decision, with the values that it compared. */
export function describeNote(event: TraceEvent, note: Note): EventSentence {
  // The table's type ties each builder to its kind of note, but the compiler can't see that this note has that kind.
  const buildSentence = noteSentences[note.what] as (values: Note['values'], context: NoteSentenceContext) => EventSentence;
  return buildSentence(note.values, { event, rule: note.rule, who: eventNodeName(event) });
}

export function buildEventSentence(event: TraceEvent): EventSentence {
  const { kind, error, message } = event;
  const who = eventNodeName(event);
  if (error !== null) {
    return { brief: say`${who} stops with an error`, full: say`${who} stops with an error: ${error}`, numbers: null };
  }
  const note = pickEventSummaryNote(event);
  switch (kind) {
    case 'command':
      return describeCommandAndReaction(event, note);
    case 'lost':
      return message === null ? eventSentence('A message is lost') : describeLostMessage(message);
    case 'inbox':
      return message === null
        ? sentenceWithReason('A message waits', say`${who} is frozen`)
        : sentenceWithReason(
            say`${messageWithSender(message)} waits in ${node(message.message.to)}’s inbox`,
            say`${node(message.message.to)} is frozen`,
          );
    case 'timer':
      return note === null
        ? sentenceWithReason(say`${who}’s timer fires`, describeVisibleEffect(event, 'it') ?? 'it takes no action')
        : describeNote(event, note);
    case 'disk':
      return note === null || note.what === 'durable'
        ? describeCompletedWrite(event, note?.values.lastIndex ?? 0)
        : describeNote(event, note);
    case 'deliver':
      if (note !== null) return describeNote(event, note);
      return message === null
        ? eventSentence(say`${who} gets a message`)
        : describeIdleDelivery(message, describeVisibleEffect(event, ', which'));
    case 'client':
      return event.client === undefined ? eventSentence('A client acts') : describeClientStep(event.client);
    default:
      return unreachable(kind);
  }
}

/**
 * Describes a command event together with the node's reaction. For a client's request, the sentence covers both the request and
 * the node's response.
 */
function describeCommandAndReaction(event: TraceEvent, note: Note | null): EventSentence {
  const asked = describeCommandEvent(event);
  if (note === null || event.command === null) return asked;
  const { full, numbers } = describeNote(event, note);
  if (!isClientRequestCommand(event.command)) return { brief: asked.brief, full, numbers };
  // The previous sentence has already named the command, so say "it" instead of repeating it.
  const answer =
    note.what === 'proposed' && event.command.type === 'propose'
      ? say`${eventNodeName(event)} appends it at index ${index(note.values.index)} in ${term(note.values.term)}.`
      : full;
  return { brief: asked.brief, full: say`${asked.full} ${answer}`, numbers };
}

/** Describes the delivery of a message that causes no decision, which is usually the reply to a heartbeat. */
function describeIdleDelivery(envelope: Envelope, effect: string | null): EventSentence {
  const { message } = envelope;
  return (message.type === 'AppendEntriesReply' && message.success) || message.type === 'PreVoteReply'
    ? eventSentence(say`${node(message.to)} gets ${messageWithSender(envelope)}`)
    : eventSentence(say`${messageWithSender(envelope)} reaches ${node(message.to)}${effect ?? ' and changes nothing'}`);
}

/** Says what an event without a note did, or returns null. User code can act in ways that no note describes, such as holding a pre-vote. */
function describeVisibleEffect({ sent, persist }: TraceEvent, subject: string): string | null {
  const count = sent.filter(({ copyOf }) => copyOf === null).length;
  if (count > 0) return `${subject} sends ${countWithNoun(count, 'message')}`;
  return persist.length > 0 ? `${subject} writes to its disk` : null;
}

export function describeLostMessage(envelope: Envelope): EventSentence {
  return sentenceWithReason(say`${messageWithRoute(envelope)} is lost`, messageLossReason(envelope));
}

/** Says why a message was lost, as a clause: `S1 is down`, `the link from S1 to S2 is cut`, `the network dropped it by chance`. */
export function messageLossReason({ lost, message: { from, to } }: Envelope, is: 'is' | 'was' = 'is'): RichText {
  if (lost === 'cut') return say`the link from ${node(from)} to ${node(to)} ${is} cut`;
  return lost === 'loss' ? ['the network dropped it by chance'] : say`${node(to)} ${is} down`;
}

/** Describes a completed disk write by its effects: how much of the log is durable, and which waiting messages can be sent. */
function describeCompletedWrite(event: TraceEvent, lastIndex: number): EventSentence {
  const durable = lastIndex > 0 ? say`: it has saved its log up to entry ${index(lastIndex)}` : '';
  const released = event.sent.length > 0 ? say`. Now it can send ${outgoing(event.sent)}` : '';
  return eventSentence(say`${eventNodeName(event)}’s write is on disk`, say`${durable}${released}`);
}

function outgoing(sent: readonly Envelope[]): RichText {
  const [first, second] = sent;
  if (first !== undefined && second === undefined) {
    return say`its ${{ text: messageNoun(first.message), names: { message: first.id } }} to ${node(first.message.to)}`;
  }
  const requests = sent.every(({ message }) => message.type === 'RequestVote');
  return say`its ${requests ? 'vote requests' : 'messages'} to ${nodes([...new Set(sent.map(({ message }) => message.to))])}`;
}

// Describes a step of an automatic client (paper §8, dissertation §6.3).

function describeClientStep({ client, did, node: id, attempt, reply, asks: asked, known }: AutoClientStep): EventSentence {
  const what = truncateText(formatClientRequestShort(asked));
  switch (did) {
    case 'sends':
      return attempt === 1
        ? sentenceWithReason(say`${client} asks ${node(id)}`, what)
        : sentenceWithReason(say`${client} asks again, now ${node(id)}`, `${what} (try ${attempt})`);
    case 'loses':
      return sentenceWithReason(say`${client} asks ${node(id)}`, `${what}, but the request is lost`);
    case 'timesOut':
      return eventSentence(say`${client} has no reply to “${what}” from ${node(id)} and will try another node`);
    case 'hears': {
      const heard = say`${client} hears from ${node(id)}`;
      if (reply?.status === 'ok') return sentenceWithReason(heard, `OK for “${what}”`);
      const leader = reply?.status === 'refused' && reply.leader !== id ? reply.leader : null;
      const next =
        leader === null
          ? 'It will ask another node'
          : known
            ? say`It was sent to ${node(leader)} before, and will ask another node`
            : say`It asks ${node(leader)} next`;
      return sentenceWithReason(
        heard,
        say`${reply === null || reply.reason === null ? 'no' : describeRequestFailure(reply.reason)}. ${next}`,
      );
    }
    default:
      return unreachable(did);
  }
}
