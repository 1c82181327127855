/** Works out how far the messages that will still arrive can advance a leader's commit index. */
import type { Message } from '../../../raft/messages.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { currentLeader, canSend, lastLogIndex, findNode, termAt } from '../clusterFacts.ts';
import { deliverableMessages, isStuckOnLostEntries } from '../deliveryProspects.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward } from '../findEvents.ts';
import { voterSetsOf } from '../members/memberFacts.ts';
import { endsProcess } from '../messageStatus.ts';
import type { CauseChainStep, ExplanationRemark } from './whyQuestions.ts';
import { quorumSizesOfNode } from './nodeQuorum.ts';

/** Returns the messages that arrived while `node` was paused and are still queued there. */
export function messagesInInbox(frame: Frame, events: EventWindow, node: NodeId): Message[] {
  const handled = new Set<Envelope['id']>();
  const waiting: Message[] = [];
  findEventBackward(events, frame.eventCount, (event) => {
    const { node: at, kind, message: envelope } = event;
    if (at !== node) return false;
    if (envelope !== null && kind === 'deliver') handled.add(envelope.id);
    if (envelope !== null && kind === 'inbox' && !handled.has(envelope.id)) waiting.push(envelope.message);
    return endsProcess(event);
  });
  return waiting;
}

/** Returns the remark on those of `peers` that are stuck on lost entries, if there are any. */
export function lostEntriesRemarks(frame: Frame, peers: readonly NodeFrame[]): ExplanationRemark[] {
  const leader = currentLeader(frame);
  if (leader === null) return [];
  const nodes = peers.filter((peer) => isStuckOnLostEntries(frame, leader, peer)).map(({ id }) => id);
  return nodes.length === 0 ? [] : [{ kind: 'lostEntries', leader: leader.id, nodes }];
}

/** Returns whether both nodes are up and their link works in both directions. */
export function canCommunicate(frame: Frame, a: NodeId, b: NodeId): boolean {
  return findNode(frame, a)?.status === 'up' && findNode(frame, b)?.status === 'up' && canSend(frame, a, b) && canSend(frame, b, a);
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
 * that it has received, those in flight, in its inbox or waiting for a disk write, and voters that can still follow it. The entry must be from
 * the leader's own term (paper §5.4.2).
 */
export function highestCommittableIndex(frame: Frame, events: EventWindow, leader: NodeFrame): LogIndex | null {
  const coming = [
    ...messagesInInbox(frame, events, leader.id),
    ...deliverableMessages(frame, ({ to }) => to === leader.id).map(({ message }) => message),
  ];
  const last = lastLogIndex(leader);
  const held = new Map(frame.nodes.map((voter) => [voter.id, Math.min(last, attainableMatchIndex(frame, leader, voter, coming))]));
  const limit = voterSetsOf(leader.config, quorumSizesOfNode(frame, leader)).map(
    ({ voters, majority }) => voters.map((voter) => held.get(voter) ?? 0).sort((a, b) => b - a)[majority - 1] ?? 0,
  );
  const index = Math.min(...limit);
  return index > leader.commitIndex && termAt(leader, index) === leader.currentTerm ? index : null;
}

function attainableMatchIndex(frame: Frame, leader: NodeFrame, voter: NodeFrame, coming: readonly Message[]): LogIndex {
  if (voter === leader) return Infinity;
  const known = leader.progress[voter.id]?.matchIndex ?? 0;
  if (voter.currentTerm <= leader.currentTerm && canCommunicate(frame, leader.id, voter.id)) return Infinity;
  const acks = coming.filter(({ from }) => from === voter.id).map((message) => acknowledgedIndex(message, leader));
  return Math.max(known, indexAwaitingDisk(frame, leader, voter), ...acks);
}

/** Returns the index up to which `voter` will acknowledge the leader's log once its pending disk write completes, or 0. */
function indexAwaitingDisk(frame: Frame, leader: NodeFrame, voter: NodeFrame): LogIndex {
  const last = lastLogIndex(voter);
  if (
    voter.status === 'down' ||
    !canSend(frame, voter.id, leader.id) ||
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
