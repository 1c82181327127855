/** Explains a selected message: why it is a rejection, what it will do on arrival, what it did, or how it was lost. */
import type { Note, NoteKind } from '../../../raft/notes.ts';
import type { Supposition } from '../../../simulation/suppose.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { DryRunResult } from '../../contract/foresight.ts';
import type { Frame } from '../../contract/frame.ts';
import { nodeOf, termAt } from '../clusterFacts.ts';
import { eventAt, type Events } from '../eventWindow.ts';
import type { MessageFate } from '../requestAttempts.ts';
import { answer, changesOf, ladderOf, remarkOf } from './whatIf.ts';
import { causeOf, chainOf, happened, sent, whyEvent } from './chain.ts';
import type { CauseLink, Why } from './whyQuestions.ts';

/** The dry runs that `explainMessage` needs for a message that has not been handled yet. */
export interface MessageForesight {
  /** The result of delivering the message now. Null if it cannot be delivered. */
  readonly arrival: DryRunResult | null;
  /** If the message is a rejection: the result of handling the rejected request again now. Otherwise null. */
  readonly again: DryRunResult | null;
}

/**
 * Returns the inputs to dry-run for `explainMessage`, in the order of the fields of `MessageDryRuns`. Empty if the message has
 * already been delivered, lost or removed.
 */
export function toForesee(events: Events, envelope: Envelope, fate: MessageFate): readonly Supposition[] {
  if (fate.kind !== 'inFlight' && fate.kind !== 'inbox' && fate.kind !== 'notSent') return NOTHING;
  const refused = refusalBehind(events, envelope)?.event.message ?? null;
  const arrival: Supposition = { kind: 'message', envelope, from: fate.kind === 'inbox' ? 'inbox' : 'network' };
  return refused === null ? [arrival] : [arrival, { kind: 'message', envelope: refused, from: 'process' }];
}

const NOTHING: readonly Supposition[] = [];

/**
 * Explains one message. For a rejection that has not arrived yet, the explanation shows the rules that led its sender to reject.
 * For any other such message, it shows what the message will do on arrival. For a delivered message, it shows what happened. Null
 * if a dry run is needed but unavailable.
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
  /** The event in which the sender decided to reject. */
  readonly event: TraceEvent;
  readonly note: Note;
}

const refusals: ReadonlySet<NoteKind> = new Set(['appendRefused', 'voteRefused', 'preVoteRefused', 'chunkRefused']);

function refusalIn(event: TraceEvent): RefusalNote | null {
  const note = event.notes.find(({ what }) => refusals.has(what));
  return note === undefined ? null : { event, note };
}

/**
 * Finds the event and note in which the request that `envelope` replies to was rejected. Null if the message is not a rejection,
 * or that event is outside the window.
 */
function refusalBehind(events: Events, { message, sentBy }: Envelope): RefusalNote | null {
  const refuses =
    (message.type === 'AppendEntriesReply' && !message.success) ||
    (message.type === 'RequestVoteReply' && !message.voteGranted) ||
    (message.type === 'PreVoteReply' && !message.voteGranted) ||
    (message.type === 'InstallSnapshotReply' && !message.installed);
  let event = refuses ? eventAt(events, sentBy) : null;
  // The reply was sent when a disk write completed; the decision was made in the step that requested the write.
  while (event?.kind === 'disk') event = causeOf(events, event);
  return event === null ? null : refusalIn(event);
}

function whyRefused(frame: Frame, events: Events, envelope: Envelope, arrival: DryRunResult, again: DryRunResult | null): Why | null {
  const refusal = refusalBehind(events, envelope);
  if (refusal === null) return null;
  const { event, note } = refusal;
  // If the node would reject for the same reason now, the dry run also shows the other rules that it evaluates. If its state has
  // changed since, only the recorded reason is shown.
  const agrees = again !== null && isSame(refusalIn(again.event)?.note, note);
  return answer(
    frame,
    { kind: 'event', asks: 'why', event, only: note },
    agrees ? ladderOf(again) : [],
    withArrival(envelope, chainOf(events, event, 5), arrival),
    agrees ? [remarkOf(frame, again)] : [],
  );
}

/** Returns whether two notes have the same rule and values, ignoring the time since a leader was last heard. */
function isSame(a: Note | undefined, b: Note): boolean {
  const told = (note: Note) => JSON.stringify({ ...note, values: { ...note.values, heardMsAgo: null } });
  return a !== undefined && told(a) === told(b);
}

function whatItWillDo(frame: Frame, events: Events, envelope: Envelope, arrival: DryRunResult): Why {
  return answer(
    frame,
    { kind: 'arrives', foresight: arrival },
    [...ladderOf(arrival), ...changesOf(arrival)],
    withArrival(envelope, [...chainOf(events, eventAt(events, envelope.sentBy), 4), sent(envelope, 'now')], arrival),
    [remarkOf(frame, arrival)],
  );
}

function withArrival(envelope: Envelope, chain: readonly CauseLink[], { event }: DryRunResult): CauseLink[] {
  return [...upTo(chain), { kind: 'foreseen', state: 'expected', time: envelope.deliverAt, event }];
}

/** Marks every link except the last as `past`. */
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
