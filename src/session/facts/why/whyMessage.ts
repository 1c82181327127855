/** Why a message says what it says, and what it will do where it goes. */
import type { Note, NoteKind } from '../../../raft/notes.ts';
import type { Supposition } from '../../../simulation/suppose.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { Foresight } from '../../contract/foresight.ts';
import type { Frame } from '../../contract/frame.ts';
import { nodeOf, termAt } from '../clusterFacts.ts';
import { eventAt, type Events } from '../eventWindow.ts';
import type { MessageFate } from '../requestAttempts.ts';
import { answer, changesOf, ladderOf, remarkOf } from './whatIf.ts';
import { causeOf, chainOf, happened, sent, whyEvent } from './chain.ts';
import type { CauseLink, Why } from './whyQuestions.ts';

/** What has to be foreseen so that a message can be explained. */
export interface MessageForesight {
  /** Its arrival now; null: it can't arrive. */
  readonly arrival: Foresight | null;
  /** For an answer that refuses: what it refuses, heard once more now. */
  readonly again: Foresight | null;
}

/** What to ask the engine about a message, in the order of `MessageForesight`; none: it has been decided. */
export function toForesee(events: Events, envelope: Envelope, fate: MessageFate): readonly Supposition[] {
  if (fate.kind !== 'inFlight' && fate.kind !== 'inbox' && fate.kind !== 'notSent') return NOTHING;
  const refused = refusalBehind(events, envelope)?.event.message ?? null;
  const arrival: Supposition = { kind: 'message', envelope, from: fate.kind === 'inbox' ? 'inbox' : 'network' };
  return refused === null ? [arrival] : [arrival, { kind: 'message', envelope: refused, from: 'process' }];
}

const NOTHING: readonly Supposition[] = [];

/**
 * The answer for one message. A refusal asks why it was refused, with the rules
 * as the refusing node went through them; anything else under way asks what
 * it will do on arrival; what has arrived tells what it did. null: it can't be
 * foreseen.
 */
export function whyMessage(
  frame: Frame,
  events: Events,
  envelope: Envelope,
  fate: MessageFate,
  { arrival, again }: MessageForesight,
): Why | null {
  switch (fate.kind) {
    case 'delivered':
      return whyEvent(events, fate.event, 'did');
    case 'removed':
      return whyEvent(events, fate.event, 'where');
    case 'lost':
      return whyLost(frame, events, envelope, fate.event);
    case 'inbox':
    case 'inFlight':
    case 'notSent':
      if (arrival === null) return null;
      return whyRefused(frame, events, envelope, arrival, again) ?? whatItWillDo(frame, events, envelope, arrival);
  }
}

interface RefusalNote {
  /** The step in which its sender refused. */
  readonly event: TraceEvent;
  readonly note: Note;
}

const refusals: ReadonlySet<NoteKind> = new Set(['appendRefused', 'voteRefused', 'preVoteRefused', 'chunkRefused']);

function refusalIn(event: TraceEvent): RefusalNote | null {
  const note = event.notes.find(({ what }) => refusals.has(what));
  return note === undefined ? null : { event, note };
}

/** Where it was decided to refuse what `envelope` answers; null: it refuses nothing. */
function refusalBehind(events: Events, { message, sentBy }: Envelope): RefusalNote | null {
  const refuses =
    (message.type === 'AppendEntriesReply' && !message.success) ||
    (message.type === 'RequestVoteReply' && !message.voteGranted) ||
    (message.type === 'PreVoteReply' && !message.voteGranted) ||
    (message.type === 'InstallSnapshotReply' && !message.installed);
  let event = refuses ? eventAt(events, sentBy) : null;
  // It left when a write was done: the step before the write decided.
  while (event?.kind === 'disk') event = causeOf(events, event);
  return event === null ? null : refusalIn(event);
}

function whyRefused(frame: Frame, events: Events, envelope: Envelope, arrival: Foresight, again: Foresight | null): Why | null {
  const refusal = refusalBehind(events, envelope);
  if (refusal === null) return null;
  const { event, note } = refusal;
  // Where the node would refuse for the very same reason now, the rules around that one can be told as well;
  // where it has changed since, the recorded reason stands alone.
  const agrees = again !== null && isSame(refusalIn(again.event)?.note, note);
  return answer(
    frame,
    { kind: 'event', asks: 'why', event, only: note },
    agrees ? ladderOf(again) : [],
    withArrival(envelope, chainOf(events, event, 5), arrival),
    agrees ? [remarkOf(frame, again)] : [],
  );
}

/** The same rule, and the same numbers but for how long ago a leader was heard. */
function isSame(a: Note | undefined, b: Note): boolean {
  const told = (note: Note) => JSON.stringify({ ...note, values: { ...note.values, heardMsAgo: null } });
  return a !== undefined && told(a) === told(b);
}

function whatItWillDo(frame: Frame, events: Events, envelope: Envelope, arrival: Foresight): Why {
  return answer(
    frame,
    { kind: 'arrives', foresight: arrival },
    [...ladderOf(arrival), ...changesOf(arrival)],
    withArrival(envelope, [...chainOf(events, eventAt(events, envelope.sentBy), 4), sent(envelope, 'now')], arrival),
    [remarkOf(frame, arrival)],
  );
}

function withArrival(envelope: Envelope, chain: readonly CauseLink[], { event }: Foresight): CauseLink[] {
  return [...upTo(chain), { kind: 'foreseen', state: 'expected', time: envelope.deliverAt, event }];
}

/** Only the last of them is now. */
function upTo(chain: readonly CauseLink[]): CauseLink[] {
  return chain.map((link, i) => (i < chain.length - 1 ? { ...link, state: 'past' } : link));
}

function whyLost(frame: Frame, events: Events, envelope: Envelope, event: TraceEvent | null): Why {
  const gone: CauseLink = event === null ? { kind: 'lostOnItsWay', state: 'now', time: null } : happened(event, 'now');
  const chain = upTo([...chainOf(events, eventAt(events, envelope.sentBy), 4), sent(envelope), gone]);
  const { message } = envelope;
  const to = nodeOf(frame, message.to);
  const entries = message.type === 'AppendEntries' && to !== null ? message.entries : [];
  const lacks = entries.filter(({ index, term }) => to !== null && index > to.snapshotIndex && termAt(to, index) !== term);
  return answer(frame, { kind: 'lost', envelope, event, lacks }, [], chain);
}
