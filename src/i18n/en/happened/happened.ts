/**
 * Describes the events of a run in plain English.
 *
 * An event can carry several notes, each of which records one decision of a node. For example, one AppendEntries can make a node
 * step down, delete entries and append others. `describeEvent` describes only the note that matters most to the user, which
 * `noteOnTop` selects. `listSideEffects` describes the remaining notes in the order in which they happened. An event without
 * notes is described by its kind.
 *
 * Every kind of note has a sentence builder. Those for elections are in electionNotes.ts, those for logs, snapshots and requests
 * are in logNotes.ts, and the rest are here.
 */
import { unreachable } from '../../../base/assert.ts';
import type { Note, NoteValues } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleBook.ts';
import type { LogIndex } from '../../../raft/types.ts';
import type { ClientStep } from '../../../trace/client.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { firedBy, isRequest, noteOnTop, rulingOf } from '../../../trace/reasonRanks.ts';
import { type Piece, say, type Text } from '../../text.ts';
import { asks } from '../clientWords.ts';
import { messageNoun, messageOnItsWay, messageWithSender } from '../messageWords.ts';
import { agree, clip, configClause, configLabel, counted, entry, index, milliseconds, node, nodes, term } from '../nouns.ts';
import { replyReason } from '../refusals.ts';
import { act } from './acts.ts';
import { elections } from './happenedInElections.ts';
import { because, compared, type EventSentence, type NoteSite, sentBy, tell, type Tellers, whoOf } from './eventSentences.ts';
import { log, requests, snapshots } from './happenedToLogs.ts';

// Sentences for the notes about leadership transfer (dissertation §3.10).

const handover = {
  transferStarted: ({ target, matchIndex, lastLogIndex }, { who }) =>
    because(
      say`${who} begins to hand over to ${node(target)}`,
      matchIndex < lastLogIndex
        ? say`it takes no more commands, and ${node(target)} has confirmed only ${index(matchIndex)} of its ${lastLogIndex} entries`
        : say`it takes no more commands, and ${node(target)} has its whole log, up to ${index(lastLogIndex)}`,
      compared(matchIndex, lastLogIndex),
    ),
  timeoutNowSent: ({ target }, { who }) =>
    because(say`${who} tells ${node(target)} to start an election at once`, say`${node(target)} has all of ${who}’s log`),
  timeoutNowTaken: ({ leader, term: of }, { who }) =>
    because(say`${who} doesn’t wait for its election timer`, say`${node(leader)}, the leader of ${term(of)}, hands over to it`),
  timeoutNowIgnored: ({ leader, messageTerm, currentTerm, role }, place) => {
    const done = say`${place.who} ignores ${sentBy(leader, 'TimeoutNow', place)}`;
    if (messageTerm < currentTerm) {
      return because(
        done,
        say`the message is from ${term(messageTerm)}, and ${place.who} is in ${term(currentTerm)}`,
        compared(messageTerm, currentTerm),
      );
    }
    if (role === 'leader') return because(done, 'it already leads');
    return because(done, role === 'learner' ? 'it is a learner, and can’t lead' : 'it isn’t a voter in its own configuration');
  },
  transferDone: ({ target, term: of }, { who }) => because(say`${who} has handed over`, say`${node(target)} leads ${term(of)}`),
  transferGivenUp: ({ target, timeoutMs }, { who }) =>
    because(
      say`${who} gives up handing over to ${node(target)}`,
      say`as far as ${who} knows, ${node(target)} doesn’t lead after ${milliseconds(timeoutMs)}`,
    ),
  transferTargetLeft: ({ target }, { who }) => tell(say`${who} gives up handing over to ${node(target)}`, ', which is no longer a voter'),
  changeRests: ({ target }, { who }) =>
    because(say`${who} puts the change of members on hold until it has handed over`, say`${node(target)} needs the whole log`),
} satisfies Partial<Tellers<keyof NoteValues>>;

// Sentences for the notes about membership changes (paper §6, dissertation chapter 4).

const members = {
  configInForce: ({ index, config, before }, { event, who }) => {
    const isMember = event.node === null || [...config.voters, ...config.votersOutgoing, ...config.learners].includes(event.node);
    return because(
      say`${who} now uses the ${config.votersOutgoing.length > 0 ? 'joint configuration' : 'configuration'} ${source(index)}`,
      say`${configClause(config)}${isMember ? '' : say`. ${who} itself is not in it`}`,
      `${configLabel(before)} → ${configLabel(config)}`,
    );
  },
  configReverted: ({ index, config, before }, { who }) =>
    because(
      say`${who} goes back to the configuration ${source(index)}`,
      say`the entry with the newer one was deleted, and ${configClause(config)}`,
      `${configLabel(before)} → ${configLabel(config)}`,
    ),
  catchUpStarted: ({ peers, round, target }, { who }) =>
    because(
      say`${who} lets ${nodes(peers)} catch up before ${agree(peers.length, 'it', 'they')} may vote`,
      say`round ${round} goes up to ${entry(target)}`,
    ),
  caughtUp: ({ peers, rounds }, { who }) =>
    because(say`${who} sees that ${nodes(peers)} ${agree(peers.length, 'has', 'have')} caught up`, `it took ${counted(rounds, 'round')}`),
  catchUpGivenUp: ({ peer, matchIndex, target }, { who }) =>
    because(
      say`${who} gives up waiting for ${node(peer)}`,
      say`${node(peer)} is at ${entry(matchIndex)} of ${target} and doesn’t answer`,
      compared(matchIndex, target),
    ),
  changeDone: ({ index, config }, { who }) =>
    because(say`${who} has changed the members`, say`${entry(index)} is committed, and ${configClause(config)}`),
} satisfies Partial<Tellers<keyof NoteValues>>;

/** Says where a configuration came from: a log entry, or the node's initial state. */
function source(index: LogIndex): Piece {
  return index === 0 ? 'it started with' : say`from ${entry(index)}`;
}

/**
 * The description of one effect of an event, with the rule that decided it and the numbers compared. Both are null where they
 * don't apply.
 */
export interface SideEffect {
  readonly text: Text;
  readonly rule: RuleId | null;
  readonly numbers: string | null;
}

const tellers: Tellers<keyof NoteValues> = { ...elections, ...log, ...snapshots, ...members, ...handover, ...requests };

/** Describes an event of any kind in a full sentence, or in two if the reason needs its own. */
export function happened(event: TraceEvent): Text {
  return withOwner(ofEvent(event).full, event);
}

/** Describes an event without its reason and without a full stop: `S2 refuses S3’s AppendEntries`. */
export function briefly(event: TraceEvent): Text {
  return withOwner(ofEvent(event).brief, event);
}

/** Returns the rule behind an event's main decision, and the numbers that the rule compared. */
export function decided(event: TraceEvent): Pick<SideEffect, 'rule' | 'numbers'> {
  return { rule: rulingOf(event), numbers: ofEvent(event).numbers };
}

/** Describes what `rule` decided in `event`, with the numbers that it compared. Null if the rule didn't fire in this event. */
export function ruled(event: TraceEvent, rule: RuleId): SideEffect | null {
  const note = event.notes.find((each) => firedBy(each) === rule);
  if (note === undefined) return null;
  // A completed write matters because of what was waiting for it, and only the event's sentence says that.
  const { full, numbers } = note.what === 'durable' ? ofEvent(event) : ofNote(event, note);
  return { text: withOwner(full, event), rule, numbers };
}

/**
 * Lists the effects of an event that `describeEvent` leaves out: its other notes in order, then the messages that were lost as
 * they were sent.
 */
export function followed(event: TraceEvent): readonly SideEffect[] {
  const top = noteOnTop(event);
  const rest = event.notes.filter((note) => note !== top);
  const gone = event.sent.filter(({ lost }) => lost !== null);
  return [
    ...rest.map((note) => {
      const { full, numbers } = ofNote(event, note);
      return { text: withOwner(full, event), rule: note.rule, numbers };
    }),
    ...gone.map((envelope) => ({ text: isLost(envelope).full, rule: null, numbers: null })),
  ];
}

/** Makes every reference to a log entry point to the copy on the event's node. */
function withOwner(text: Text, { node: of }: TraceEvent): Text {
  if (of === null) return text;
  return text.map((part) => (typeof part === 'object' && 'entry' in part.names ? { ...part, names: { ...part.names, of } } : part));
}

/** Describes one note of an event. */
export function ofNote(event: TraceEvent, note: Note): EventSentence {
  // The table's type ties each builder to its kind of note, but the compiler can't see that this note has that kind.
  const teller = tellers[note.what] as (values: Note['values'], place: NoteSite) => EventSentence;
  return teller(note.values, { event, rule: note.rule, who: whoOf(event) });
}

function ofEvent(event: TraceEvent): EventSentence {
  const { kind, error, message } = event;
  const who = whoOf(event);
  if (error !== null) {
    return { brief: say`${who} stops with an error`, full: say`${who} stops with an error: ${error}`, numbers: null };
  }
  const note = noteOnTop(event);
  switch (kind) {
    case 'command':
      return ofCommand(event, note);
    case 'lost':
      return message === null ? tell('A message is lost') : isLost(message);
    case 'inbox':
      return message === null
        ? because('A message waits', say`${who} is paused`)
        : because(
            say`${messageWithSender(message)} waits in ${node(message.message.to)}’s inbox`,
            say`${node(message.message.to)} is paused`,
          );
    case 'timer':
      return note === null ? because(say`${who}’s timer fires`, 'there is nothing to do') : ofNote(event, note);
    case 'disk':
      return note === null || note.what === 'durable' ? written(event, note?.values.lastIndex ?? 0) : ofNote(event, note);
    case 'deliver':
      if (note !== null) return ofNote(event, note);
      return message === null ? tell(say`${who} gets a message`) : decidesNothing(message);
    case 'client':
      return event.client === undefined ? tell('A client acts') : clientStep(event.client);
    default:
      return unreachable(kind);
  }
}

/**
 * Describes a command event together with the node's reaction. For a client's request, the sentence covers both the request and
 * the node's response.
 */
function ofCommand(event: TraceEvent, note: Note | null): EventSentence {
  const asked = act(event);
  if (note === null || event.command === null) return asked;
  const { full, numbers } = ofNote(event, note);
  if (!isRequest(event.command)) return { brief: asked.brief, full, numbers };
  // The previous sentence has already named the command, so say "it" instead of repeating it.
  const answer =
    note.what === 'proposed' && event.command.type === 'propose'
      ? say`${whoOf(event)} appends it at index ${index(note.values.index)} in ${term(note.values.term)}.`
      : full;
  return { brief: asked.brief, full: say`${asked.full} ${answer}`, numbers };
}

/** Describes the delivery of a message that causes no decision, which is usually the reply to a heartbeat. */
function decidesNothing(envelope: Envelope): EventSentence {
  const { message } = envelope;
  return message.type === 'AppendEntriesReply' && message.success
    ? tell(say`${messageWithSender(envelope)} tells ${node(message.to)} that ${node(message.from)} has heard it`)
    : tell(say`${messageWithSender(envelope)} reaches ${node(message.to)} and changes nothing`);
}

function isLost(envelope: Envelope): EventSentence {
  return because(say`${messageOnItsWay(envelope)} is lost`, whyLost(envelope));
}

/** Says why a message was lost, as a clause: `S1 is down`, `the link from S1 to S2 is cut`, `the network dropped it by chance`. */
export function whyLost({ lost, message: { from, to } }: Envelope, is: 'is' | 'was' = 'is'): Text {
  if (lost === 'cut') return say`the link from ${node(from)} to ${node(to)} ${is} cut`;
  return lost === 'loss' ? ['the network dropped it by chance'] : say`${node(to)} ${is} down`;
}

/** Describes a completed disk write by its effects: how much of the log is durable, and which waiting messages can be sent. */
function written(event: TraceEvent, lastIndex: number): EventSentence {
  const durable = lastIndex > 0 ? say`: it has saved its log up to entry ${index(lastIndex)}` : '';
  const released = event.sent.length > 0 ? say`. Now it can send ${outgoing(event.sent)}` : '';
  return tell(say`${whoOf(event)}’s write is on disk`, say`${durable}${released}`);
}

function outgoing(sent: readonly Envelope[]): Text {
  const [first, second] = sent;
  if (first !== undefined && second === undefined) {
    return say`its ${{ text: messageNoun(first.message), names: { message: first.id } }} to ${node(first.message.to)}`;
  }
  const requests = sent.every(({ message }) => message.type === 'RequestVote');
  return say`its ${requests ? 'vote requests' : 'messages'} to ${nodes([...new Set(sent.map(({ message }) => message.to))])}`;
}

// Describes a step of an automatic client (paper §8, dissertation §6.3).

function clientStep({ client, did, node: id, attempt, reply, asks: asked, known }: ClientStep): EventSentence {
  const what = clip(asks(asked));
  switch (did) {
    case 'sends':
      return attempt === 1
        ? because(say`${client} asks ${node(id)}`, what)
        : because(say`${client} asks again, now ${node(id)}`, `${what} (try ${attempt})`);
    case 'loses':
      return because(say`${client} asks ${node(id)}`, `${what}, but the request is lost`);
    case 'timesOut':
      return tell(say`${client} has no answer to “${what}” from ${node(id)} and will try another node`);
    case 'hears': {
      const heard = say`${client} hears from ${node(id)}`;
      if (reply?.status === 'ok') return because(heard, `“${what}” is done`);
      const leader = reply?.status === 'refused' && reply.leader !== id ? reply.leader : null;
      const next =
        leader === null
          ? 'It will ask another node'
          : known
            ? say`It was sent to ${node(leader)} before, and will ask another node`
            : say`It asks ${node(leader)} next`;
      return because(heard, say`${reply === null || reply.reason === null ? 'no' : replyReason(reply.reason)}. ${next}`);
    }
    default:
      return unreachable(did);
  }
}
