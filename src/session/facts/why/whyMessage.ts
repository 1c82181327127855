/** Explains a selected message: why it is a rejection, what it will do on arrival, what it did, or how it was lost. */
import type { Note, NoteKind } from '../../../raft/notes.ts';
import type { HypotheticalInput } from '../../../simulation/hypothetical.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { DryRunResult } from '../../contract/dryRun.ts';
import type { Frame } from '../../contract/frame.ts';
import { findNode, termAt } from '../clusterFacts.ts';
import { eventAt, type EventWindow } from '../eventWindow.ts';
import type { MessageDeliveryStatus } from '../messageStatus.ts';
import { makeExplanation } from './makeExplanation.ts';
import { dryRunStateChanges, buildDryRunEvidence, dryRunClosingRemark } from './whatIf.ts';
import { findCauseEvent, buildCauseChain, eventCauseLink, messageSentCauseLink, explainEvent } from './causeChain.ts';
import type { CauseChainStep, Explanation } from './whyQuestions.ts';

/** The results of the hypothetical events (dry runs) that `explainMessage` needs for a message that has not been handled yet. */
export interface MessageDeliveryPredictions {
  /** The result of delivering the message now. Null if it cannot be delivered. */
  readonly arrival: DryRunResult | null;
  /** If the message is a rejection: the result of handling the rejected request again now. Otherwise null. */
  readonly again: DryRunResult | null;
}

/**
 * Returns the hypothetical inputs to try on a copy of the simulation so that `explainMessage` can predict a message's effect.
 * They are in the order of the fields of `MessageDeliveryPredictions`. Empty if the message has already been delivered, lost or removed.
 */
export function dryRunInputsForMessage(
  events: EventWindow,
  envelope: Envelope,
  status: MessageDeliveryStatus,
): readonly HypotheticalInput[] {
  if (status.kind !== 'inFlight' && status.kind !== 'inbox' && status.kind !== 'notSent') return NO_INPUTS;
  const refused = refusalBehind(events, envelope)?.event.message ?? null;
  const arrival: HypotheticalInput = { kind: 'message', envelope, from: status.kind === 'inbox' ? 'inbox' : 'network' };
  return refused === null ? [arrival] : [arrival, { kind: 'message', envelope: refused, from: 'process' }];
}

const NO_INPUTS: readonly HypotheticalInput[] = [];

/**
 * Explains one message. For a rejection that has not arrived yet, the explanation shows the rules that led its sender to reject.
 * For any other such message, it shows what the message will do on arrival. For a delivered message, it shows what happened. Null
 * if a dry run is needed but unavailable.
 */
export function explainMessage(
  frame: Frame,
  events: EventWindow,
  envelope: Envelope,
  status: MessageDeliveryStatus,
  { arrival, again }: MessageDeliveryPredictions,
): Explanation | null {
  switch (status.kind) {
    case 'delivered':
      return explainEvent(events, status.event, 'did');
    case 'removed':
      return explainEvent(events, status.event, 'where');
    case 'lost':
      return explainLostMessage(frame, events, envelope, status.event);
    case 'inbox':
    case 'inFlight':
    case 'notSent':
      if (arrival === null) return null;
      return explainRefusal(frame, events, envelope, arrival, again) ?? explainArrival(frame, events, envelope, arrival);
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
function refusalBehind(events: EventWindow, { message, sentBy }: Envelope): RefusalNote | null {
  const refuses =
    (message.type === 'AppendEntriesReply' && !message.success) ||
    (message.type === 'RequestVoteReply' && !message.voteGranted) ||
    (message.type === 'PreVoteReply' && !message.voteGranted) ||
    (message.type === 'InstallSnapshotReply' && !message.installed);
  let event = refuses ? eventAt(events, sentBy) : null;
  // The reply was sent when a disk write completed; the decision was made in the step that requested the write.
  while (event?.kind === 'disk') event = findCauseEvent(events, event);
  return event === null ? null : refusalIn(event);
}

function explainRefusal(
  frame: Frame,
  events: EventWindow,
  envelope: Envelope,
  arrival: DryRunResult,
  again: DryRunResult | null,
): Explanation | null {
  const refusal = refusalBehind(events, envelope);
  if (refusal === null) return null;
  const { event, note } = refusal;
  // If the node would reject for the same reason now, the dry run also shows the other rules that it evaluates. If its state has
  // changed since, only the recorded reason is shown.
  const agrees = again !== null && isSameRefusal(refusalIn(again.event)?.note, note);
  return makeExplanation(
    frame,
    { kind: 'event', asks: 'why', event, only: note },
    agrees ? buildDryRunEvidence(again) : [],
    withArrival(envelope, buildCauseChain(events, event, 5), arrival),
    agrees ? [dryRunClosingRemark(frame, again)] : [],
  );
}

/** Returns whether two notes have the same rule and values, ignoring the time since a leader was last heard. */
function isSameRefusal(a: Note | undefined, b: Note): boolean {
  const serialize = (note: Note) => JSON.stringify({ ...note, values: { ...note.values, heardMsAgo: null } });
  return a !== undefined && serialize(a) === serialize(b);
}

function explainArrival(frame: Frame, events: EventWindow, envelope: Envelope, arrival: DryRunResult): Explanation {
  return makeExplanation(
    frame,
    { kind: 'arrives', dryRun: arrival },
    [...buildDryRunEvidence(arrival), ...dryRunStateChanges(arrival)],
    withArrival(
      envelope,
      [...buildCauseChain(events, eventAt(events, envelope.sentBy), 4), messageSentCauseLink(envelope, 'now')],
      arrival,
    ),
    [dryRunClosingRemark(frame, arrival)],
  );
}

function withArrival(envelope: Envelope, chain: readonly CauseChainStep[], { event }: DryRunResult): CauseChainStep[] {
  return [...markEarlierLinksPast(chain), { kind: 'foreseen', state: 'expected', time: envelope.deliverAt, event }];
}

/** Marks every link except the last as `past`. */
function markEarlierLinksPast(chain: readonly CauseChainStep[]): CauseChainStep[] {
  return chain.map((link, i) => (i < chain.length - 1 ? { ...link, state: 'past' } : link));
}

function explainLostMessage(frame: Frame, events: EventWindow, envelope: Envelope, event: TraceEvent | null): Explanation {
  const gone: CauseChainStep = event === null ? { kind: 'lostOnItsWay', state: 'now', time: null } : eventCauseLink(event, 'now');
  const chain = markEarlierLinksPast([
    ...buildCauseChain(events, eventAt(events, envelope.sentBy), 4),
    messageSentCauseLink(envelope),
    gone,
  ]);
  const { message } = envelope;
  const to = findNode(frame, message.to);
  const entries = message.type === 'AppendEntries' && to !== null ? message.entries : [];
  const lacks = entries.filter(({ index, term }) => to !== null && index > to.snapshotIndex && termAt(to, index) !== term);
  return makeExplanation(frame, { kind: 'lost', envelope, event, wasInInbox: event !== null && event.kind !== 'lost', lacks }, [], chain);
}
