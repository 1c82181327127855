// What led to an event, and what is still under way.

import type { Message } from '../../../raft/messages.ts';
import type { Note } from '../../../raft/notes.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { isCut, lastLogIndex, nodeOf, termAt } from '../clusterFacts.ts';
import { eventAt, type Events, findBack } from '../eventWindow.ts';
import { halvesOf } from '../members/memberFacts.ts';
import type { CauseLink, EventQuestions, Why } from './whyQuestions.ts';

/** An event as an answer: what it did, or what `only` says of it, and its causes. Its sentence names the rule that decided. */
export function whyEvent(events: Events, event: TraceEvent, asks: EventQuestions['event']['asks'] = 'why', only?: Note): Why {
  const about = { kind: 'event', asks, event, ...(only === undefined ? null : { only }) } as const;
  return { about, checks: [], remarks: [], chain: chainOf(events, event), unsure: null };
}

// The chain of causes: each event names the one without which it would not be.

/** Most lines of a chain: what fits beside its answer. */
const CHAIN_LINES = 6;

/**
 * How `event` came about, oldest first, the event itself last and marked `now`.
 * It goes back to what nothing else made happen at once: a timer that fired or
 * somebody's command. Messages get a line of their own for the time they left.
 */
export function chainOf(events: Events, event: TraceEvent | null, lines = CHAIN_LINES): CauseLink[] {
  const links: CauseLink[] = [];
  for (let at = event; at !== null && links.length < lines;) {
    links.unshift(happened(at, at === event ? 'now' : 'past'));
    if (at.kind === 'timer' || at.kind === 'command') break;
    const cause = causeOf(events, at);
    if (at.message !== null && cause?.id === at.message.sentBy) links.unshift(sent(at.message));
    at = cause;
  }
  return links.slice(-lines);
}

/** The event that brought `event` about; null: it isn't at hand. */
export function causeOf(events: Events, event: TraceEvent): TraceEvent | null {
  const cause = eventAt(events, event.cause);
  // A cause that isn't older would be a fault of the trace, and must not hang the page.
  return cause === null || cause.id >= event.id ? null : cause;
}

export function happened(event: TraceEvent, state: CauseLink['state']): CauseLink {
  return { kind: 'event', state, time: event.time, event };
}

/** A message leaves. */
export function sent(envelope: Envelope, state: CauseLink['state'] = 'past'): CauseLink {
  return { kind: 'sent', state, time: envelope.sentAt, envelope };
}

/** Messages under way that matter and will arrive, the next first. */
export function coming(frame: Frame, matters: (message: Message) => boolean, most = 3): Extract<CauseLink, { kind: 'arrives' }>[] {
  return arriving(frame, matters)
    .slice(0, most)
    .map((envelope) => ({ kind: 'arrives', state: 'expected', time: envelope.deliverAt, envelope }));
}

// Messages on their way, as far as they will arrive: a cut link loses what is on it, and so does a node that is down.

/** The next to arrive first. */
export function arriving(frame: Frame, matters: (message: Message) => boolean): Envelope[] {
  return frame.inFlight
    .filter(
      ({ message, lost }) =>
        lost === null && matters(message) && !isCut(frame, message.from, message.to) && nodeOf(frame, message.to)?.status !== 'down',
    )
    .sort((a, b) => (a.deliverAt ?? Infinity) - (b.deliverAt ?? Infinity));
}

/** Has `node` got such a message that it hasn't handled yet? It waited while the node was paused. */
export function waitsInInbox(frame: Frame, events: Events, node: NodeId, matters: (message: Message) => boolean): boolean {
  const last = (fits: (event: Events[number]) => boolean) =>
    findBack(events, frame.eventCount, (event) => event.node === node && fits(event));
  const came = last(({ kind, message }) => kind === 'inbox' && message !== null && matters(message.message));
  return (
    came !== null &&
    last(
      ({ id, kind, command, message }) =>
        id > came.id && (command?.type === 'crash' || (kind === 'deliver' && message?.id === came.message?.id)),
    ) === null
  );
}

/** Can both hear each other, and are both up? */
export function canTalk(frame: Frame, a: NodeId, b: NodeId): boolean {
  return nodeOf(frame, a)?.status === 'up' && nodeOf(frame, b)?.status === 'up' && !isCut(frame, a, b) && !isCut(frame, b, a);
}

/** Does the message tell `leader` that its sender holds the entry at `index`? */
export function acknowledges(message: Message, leader: NodeFrame, index: LogIndex): boolean {
  return acknowledged(message, leader) >= index;
}

/** Up to where the message tells `leader` that its sender holds its log. */
function acknowledged(message: Message, { id, currentTerm }: NodeFrame): LogIndex {
  if (message.to !== id) return 0;
  if (message.type === 'AppendEntriesReply') return message.success && message.forTerm === currentTerm ? message.matchIndex : 0;
  return message.type === 'InstallSnapshotReply' && message.installed && message.forTerm === currentTerm ? message.lastIncludedIndex : 0;
}

/**
 * Up to where `leader` may still commit: by what is acknowledged, by answers on their way or waiting for a disk, and by
 * nodes that can still follow it. Null: nothing more. P5.4.2
 */
export function mayStillCommit(frame: Frame, leader: NodeFrame): LogIndex | null {
  const last = lastLogIndex(leader);
  const held = new Map(frame.nodes.map((voter) => [voter.id, Math.min(last, heldBy(frame, leader, voter))]));
  const most = halvesOf(leader.config).map(
    ({ voters, majority }) => voters.map((voter) => held.get(voter) ?? 0).sort((a, b) => b - a)[majority - 1] ?? 0,
  );
  const index = Math.min(...most);
  return index > leader.commitIndex && termAt(leader, index) === leader.currentTerm ? index : null;
}

function heldBy(frame: Frame, leader: NodeFrame, voter: NodeFrame): LogIndex {
  if (voter === leader) return Infinity;
  const known = leader.progress[voter.id]?.matchIndex ?? 0;
  if (voter.currentTerm <= leader.currentTerm && canTalk(frame, leader.id, voter.id)) return Infinity;
  const told = arriving(frame, (message) => message.from === voter.id && acknowledged(message, leader) > 0).map(({ message }) =>
    acknowledged(message, leader),
  );
  return Math.max(known, waitingForDisk(frame, leader, voter), ...told);
}

/** What `voter` has taken of `leader`, and acknowledges once it is on its disk. */
function waitingForDisk(frame: Frame, leader: NodeFrame, voter: NodeFrame): LogIndex {
  const last = lastLogIndex(voter);
  if (voter.status === 'down' || isCut(frame, voter.id, leader.id) || (last === voter.durableIndex && voter.diskTerm === voter.currentTerm))
    return 0;
  let index = Math.min(last, lastLogIndex(leader));
  while (index > 0 && termAt(voter, index) !== termAt(leader, index)) index -= 1;
  return index;
}
