/** Works out which messages in flight will still arrive, and how far they can advance a leader's commit index. */
import type { Message } from '../../../raft/messages.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { isLinkCut, lastLogIndex, findNode, termAt } from '../clusterFacts.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward } from '../findEvents.ts';
import { voterSetsOf } from '../members/memberFacts.ts';
import type { CauseChainStep } from './whyQuestions.ts';

/**
 * Returns the messages in flight that match `predicate` and can still arrive, earliest first. A message cannot arrive if it is
 * lost, its link is cut or its receiver is down.
 */
export function deliverableMessages(frame: Frame, predicate: (message: Message) => boolean): Envelope[] {
  return frame.inFlight
    .filter(
      ({ message, lost }) =>
        lost === null &&
        predicate(message) &&
        !isLinkCut(frame, message.from, message.to) &&
        findNode(frame, message.to)?.status !== 'down',
    )
    .sort((a, b) => (a.deliverAt ?? Infinity) - (b.deliverAt ?? Infinity));
}

/** Returns whether a message that matches `predicate` arrived while `node` was paused and is still queued there. */
export function isWaitingInInbox(frame: Frame, events: EventWindow, node: NodeId, predicate: (message: Message) => boolean): boolean {
  const last = (fits: (event: EventWindow[number]) => boolean) =>
    findEventBackward(events, frame.eventCount, (event) => event.node === node && fits(event));
  const came = last(({ kind, message }) => kind === 'inbox' && message !== null && predicate(message.message));
  return (
    came !== null &&
    last(
      ({ id, kind, command, message }) =>
        id > came.id && (command?.type === 'crash' || (kind === 'deliver' && message?.id === came.message?.id)),
    ) === null
  );
}

/** Returns whether both nodes are up and their link works in both directions. */
export function canCommunicate(frame: Frame, a: NodeId, b: NodeId): boolean {
  return findNode(frame, a)?.status === 'up' && findNode(frame, b)?.status === 'up' && !isLinkCut(frame, a, b) && !isLinkCut(frame, b, a);
}

/** Returns whether the message is a reply that confirms to `leader` that its sender holds the entry at `index`. */
export function acknowledgesEntry(message: Message, leader: NodeFrame, index: LogIndex): boolean {
  return acknowledgedIndex(message, leader) >= index;
}

/** Returns the index up to which the message acknowledges the log of `leader`, or 0 if it acknowledges nothing in the leader's term. */
function acknowledgedIndex(message: Message, { id, currentTerm }: NodeFrame): LogIndex {
  if (message.to !== id) return 0;
  if (message.type === 'AppendEntriesReply') return message.success && message.forTerm === currentTerm ? message.matchIndex : 0;
  return message.type === 'InstallSnapshotReply' && message.installed && message.forTerm === currentTerm ? message.lastIncludedIndex : 0;
}

/**
 * Returns the highest index that `leader` could still commit, or null if it can commit nothing more. This counts acknowledgements
 * that it has received, those in flight or waiting for a disk write, and voters that can still follow it. The entry must be from
 * the leader's own term (paper §5.4.2).
 */
export function highestCommittableIndex(frame: Frame, leader: NodeFrame): LogIndex | null {
  const last = lastLogIndex(leader);
  const held = new Map(frame.nodes.map((voter) => [voter.id, Math.min(last, attainableMatchIndex(frame, leader, voter))]));
  const limit = voterSetsOf(leader.config).map(
    ({ voters, majority }) => voters.map((voter) => held.get(voter) ?? 0).sort((a, b) => b - a)[majority - 1] ?? 0,
  );
  const index = Math.min(...limit);
  return index > leader.commitIndex && termAt(leader, index) === leader.currentTerm ? index : null;
}

function attainableMatchIndex(frame: Frame, leader: NodeFrame, voter: NodeFrame): LogIndex {
  if (voter === leader) return Infinity;
  const known = leader.progress[voter.id]?.matchIndex ?? 0;
  if (voter.currentTerm <= leader.currentTerm && canCommunicate(frame, leader.id, voter.id)) return Infinity;
  const acksInFlight = deliverableMessages(frame, (message) => message.from === voter.id && acknowledgedIndex(message, leader) > 0).map(
    ({ message }) => acknowledgedIndex(message, leader),
  );
  return Math.max(known, indexAwaitingDisk(frame, leader, voter), ...acksInFlight);
}

/** Returns the index up to which `voter` will acknowledge the leader's log once its pending disk write completes, or 0. */
function indexAwaitingDisk(frame: Frame, leader: NodeFrame, voter: NodeFrame): LogIndex {
  const last = lastLogIndex(voter);
  if (
    voter.status === 'down' ||
    isLinkCut(frame, voter.id, leader.id) ||
    (last === voter.durableIndex && voter.diskTerm === voter.currentTerm)
  )
    return 0;
  let index = Math.min(last, lastLogIndex(leader));
  while (index > 0 && termAt(voter, index) !== termAt(leader, index)) index -= 1;
  return index;
}

/**
 * Builds the steps of an explanation's chain of causes for the next `limit` arrivals of messages that match `predicate`, earliest
 * first.
 */
export function buildExpectedArrivalSteps(
  frame: Frame,
  predicate: (message: Message) => boolean,
  limit = 3,
): Extract<CauseChainStep, { kind: 'arrives' }>[] {
  return deliverableMessages(frame, predicate)
    .slice(0, limit)
    .map((envelope) => ({ kind: 'arrives', state: 'expected', time: envelope.deliverAt, envelope }));
}
