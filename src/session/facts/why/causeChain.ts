// Builds the chains of causes that "why?" explanations show.

import type { Note } from '../../../raft/notes.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { eventAt, type EventWindow } from '../eventWindow.ts';
import { findDeletionCauses } from './deletionCauses.ts';
import type { CauseChainStep, EventWhyQuestions, Explanation } from './whyQuestions.ts';

/**
 * Builds the "why?" explanation of a recorded event, with its chain of causes. It lists no evaluated conditions, because the
 * event's description already names the deciding Raft rule. `only` restricts that description to one of the decisions (`Note`s)
 * recorded in the event.
 */
export function explainEvent(
  events: EventWindow,
  event: TraceEvent,
  asks: EventWhyQuestions['event']['asks'] = 'why',
  only?: Note,
): Explanation {
  const about = { kind: 'event', asks, event, ...(only === undefined ? null : { only }) } as const;
  const earlier = only === undefined || only.what === 'truncated' ? findDeletionCauses(events, event) : [];
  // After such a history, only the message that deleted the entries is of interest: its sending, and its arrival.
  const chain = [
    ...earlier.map((each) => eventCauseLink(each, 'past')),
    ...buildCauseChain(events, event, earlier.length > 0 ? 2 : undefined),
  ];
  chain.sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  return { about, checks: [], remarks: [], chain, uncertainty: null };
}

// Chains of causes. Each event records the event that caused it.

/** The number of links that fit beside an explanation. */
const MAX_CHAIN_LINKS = 6;

/**
 * Returns the last `lines` links of the chain of causes that led to `event`, oldest first. The event itself comes last, and its
 * link is marked `now`. The chain goes back to a timer or a command, and the sending of a message is a link of its own. For
 * example: S1's timer fires, S1 sends RequestVote, S2 grants its vote.
 */
export function buildCauseChain(events: EventWindow, event: TraceEvent | null, lines = MAX_CHAIN_LINKS): CauseChainStep[] {
  const links: CauseChainStep[] = [];
  for (let at = event; at !== null && links.length < lines;) {
    links.unshift(eventCauseLink(at, at === event ? 'now' : 'past'));
    if (at.kind === 'timer' || at.kind === 'command') break;
    const cause = findCauseEvent(events, at);
    if (at.message !== null && cause?.id === at.message.sentBy) links.unshift(messageSentCauseLink(at.message));
    at = cause;
  }
  return links.map((link, i) => withoutOtherPeers(link, links[i + 1])).slice(-lines);
}

/** A leader's timer serves every follower, but what it does for the others isn't the cause of the `next` message. */
function withoutOtherPeers(link: CauseChainStep, next: CauseChainStep | undefined): CauseChainStep {
  if (link.kind !== 'event' || link.event.kind !== 'timer' || next?.kind !== 'sent') return link;
  const notes = link.event.notes.filter(({ values }) => !('peer' in values) || [null, next.envelope.message.to].includes(values.peer));
  return notes.length === link.event.notes.length ? link : { ...link, notes };
}

/** Returns the event that caused `event`, or null if there is none among the events that the page holds in memory. */
export function findCauseEvent(events: EventWindow, event: TraceEvent): TraceEvent | null {
  const cause = eventAt(events, event.cause);
  // Guards against a malformed trace: a cause that is not older than its effect could make callers loop for ever.
  return cause === null || cause.id >= event.id ? null : cause;
}

export function eventCauseLink(event: TraceEvent, state: CauseChainStep['state']): CauseChainStep {
  return { kind: 'event', state, time: event.time, event };
}

/** Builds the "message was sent" step for an explanation's chain of causes. */
export function messageSentCauseLink(envelope: Envelope, state: CauseChainStep['state'] = 'past'): CauseChainStep {
  return { kind: 'sent', state, time: envelope.sentAt, envelope };
}
