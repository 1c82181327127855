// Derives from a snapshot of the cluster (`Frame`) the data needed to draw nodes and label messages in the animated cluster
// diagram (the stage).

import type { InstallSnapshot, Message } from '../../raft/messages.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { NodeStallPeriod } from '../../trace/command.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import type { MessageId, VirtualMs } from '../../trace/ids.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import {
  logEntryAt,
  entryCommitStatus,
  type EntryCommitStatus,
  isStaleLeader,
  lastLogIndex,
  leadershipInFrame,
  currentLeader,
} from './clusterFacts.ts';
import { countVotes, type VoteCount } from './entryCopies.ts';
import { displayedClusterMembership, type MembershipStatus, membershipStatus } from './members/memberFacts.ts';
import { messageKind, type MessageKind } from './messageKind.ts';

/** Selects the shape with which a node is drawn: its Raft role, or that it is a stale leader or has crashed. */
export type NodeAppearance = 'follower' | 'preCandidate' | 'candidate' | 'leader' | 'oldLeader' | 'learner' | 'crashed';

/** One of a node's newest log entries, drawn as a small square at the node. */
export interface LogEntrySquare {
  readonly index: LogIndex;
  readonly term: Term;
  readonly fate: EntryCommitStatus;
}

/** One voter's reply to a candidate or pre-candidate. */
export interface VoteIndicator {
  readonly voter: NodeId;
  /** Null if the voter has not replied yet. */
  readonly granted: boolean | null;
}

/** The activity that a node's status label describes. `at` is the virtual time at which its timer fires, or null if the timer is off. */
export type DisplayedNodeActivity =
  | { readonly kind: 'crashed' | 'stopped' | 'diskChanged' | 'diskFull' | 'writesHeld' | 'paused' }
  /** The node is paused by a stall, because it was made slow. */
  | ({ readonly kind: 'stalled' } & NodeStallPeriod)
  /** The node is receiving a snapshot up to index `through`. `share` is the fraction received, or null if the total size is unknown. */
  | { readonly kind: 'snapshot'; readonly through: LogIndex; readonly share: number | null }
  | { readonly kind: 'transfer'; readonly target: NodeId }
  | { readonly kind: 'catchUp'; readonly round: number }
  | { readonly kind: 'heartbeat'; readonly at: VirtualMs | null }
  /** `first` is true if there is no leader and this node's election timer will be the next to fire. */
  | { readonly kind: 'timeout'; readonly at: VirtualMs | null; readonly first: boolean }
  /** A stale leader that was replaced. `by` is the current leader, or null if there is none. */
  | { readonly kind: 'replaced'; readonly by: NodeId | null }
  /** A stale leader that has not been replaced yet. */
  | { readonly kind: 'powerless' }
  /** `given` votes have been granted. `tally` is null while a lesson hides whether they are enough. */
  | { readonly kind: 'votes' | 'preVotes'; readonly given: number; readonly tally: VoteCount | null }
  /** A learner (`listens`), or a learner that does not yet know that it was promoted to voter (`votesUntold`). */
  | { readonly kind: 'listens' | 'votesUntold' }
  /** A node that is in no configuration (`outside`), or a follower that does not yet know that its membership changed (`untold`). */
  | { readonly kind: 'outside' | 'untold' }
  /** A follower that is a member by its own configuration, but not by the cluster's. */
  | { readonly kind: 'believesMember' };

/** The data needed to draw one node in the cluster diagram. */
export interface NodeDisplayData {
  readonly id: NodeId;
  readonly form: NodeAppearance;
  readonly membership: MembershipStatus;
  readonly paused: boolean;
  readonly term: Term;
  /** True if the node is down because it threw an error. */
  readonly stopped: boolean;
  readonly clockRate: number;
  readonly slow: boolean;
  readonly doing: DisplayedNodeActivity;
  /** The election timer, drawn as an arc. `frozenAt` is the time at which the node was paused, which freezes the arc. */
  readonly timer: { readonly at: VirtualMs; readonly frozenAt: VirtualMs | null } | null;
  readonly pips: readonly VoteIndicator[];
  /** The snapshot's term, if a snapshot is drawn before the squares. Otherwise null. */
  readonly compacted: Term | null;
  readonly squares: readonly LogEntrySquare[];
  readonly lastIndex: LogIndex;
}

const MAX_LOG_SQUARES = 6;

/** Builds the data for drawing one node. `pausedAt` is the time at which the node was paused, if it is paused. */
export function buildNodeDisplayData(frame: Frame, node: NodeFrame, pausedAt: VirtualMs | null): NodeDisplayData {
  const form = appearanceOf(frame, node);
  const membership = membershipStatus(displayedClusterMembership(frame).config, node.id);
  const squares = squaresOf(frame, node);
  return {
    id: node.id,
    form,
    membership,
    paused: node.status === 'paused',
    term: node.currentTerm,
    stopped: form === 'crashed' && node.error !== null,
    clockRate: node.clockRate,
    // Waiting for a disk of normal speed is how etcd works, and doesn't make a node slow.
    slow: Object.keys(node.slow?.settings ?? {}).some((setting) => setting !== 'waitsForDisk'),
    doing: activityOf(frame, node, form, membership),
    timer: timerOf(node, form, pausedAt),
    pips: form === 'candidate' || form === 'preCandidate' ? voteIndicatorsOf(node) : [],
    compacted: node.snapshotIndex > 0 && squares.length < MAX_LOG_SQUARES ? node.snapshotTerm : null,
    squares,
    lastIndex: lastLogIndex(node),
  };
}

function appearanceOf(frame: Frame, node: NodeFrame): NodeAppearance {
  if (node.status === 'down') return 'crashed';
  return isStaleLeader(node, frame) ? 'oldLeader' : node.role;
}

function activityOf(frame: Frame, node: NodeFrame, form: NodeAppearance, membership: MembershipStatus): DisplayedNodeActivity {
  if (node.isDiskChanged) return { kind: 'diskChanged' };
  if (form === 'crashed' && node.diskMode === 'full') return { kind: 'diskFull' };
  if (form === 'crashed') {
    // The displayed configuration is that of a running node, which may know less than this one.
    const isOutside =
      membership === 'outside' &&
      (node.configIndex < displayedClusterMembership(frame).index || membershipStatus(node.config, node.id) === 'outside');
    return { kind: node.error !== null ? 'stopped' : isOutside ? 'outside' : 'crashed' };
  }
  if (node.status === 'paused') return node.slow?.stall ? { kind: 'stalled', ...node.slow.stall } : { kind: 'paused' };
  if (node.diskMode === 'full' || node.diskMode === 'manual') return { kind: node.diskMode === 'full' ? 'diskFull' : 'writesHeld' };
  const busy = backgroundActivityOf(node);
  if (busy !== null) return busy;
  switch (form) {
    case 'leader':
      return { kind: 'heartbeat', at: node.heartbeatAt };
    case 'oldLeader':
      return leadershipInFrame(frame).replaced.includes(node)
        ? { kind: 'replaced', by: currentLeader(frame)?.id ?? null }
        : { kind: 'powerless' };
    case 'candidate':
    case 'preCandidate': {
      const given = Object.values(node.votes).filter((granted) => granted).length;
      const tally = frame.hidesConclusions === true ? null : countVotes(node.config, (voter) => node.votes[voter] === true, node);
      return { kind: form === 'candidate' ? 'votes' : 'preVotes', given, tally };
    }
    case 'learner':
      return { kind: membership === 'joining' || membership === 'voter' ? 'votesUntold' : 'listens' };
    case 'follower':
      if (membership === 'outside' && node.electionAt === null) return { kind: 'outside' };
      if (membership !== 'voter' && membershipStatus(node.config, node.id) !== membership)
        return { kind: membership === 'outside' ? 'believesMember' : 'untold' };
      return { kind: 'timeout', at: node.electionAt, first: timesOutFirst(frame, node) };
  }
}

function timesOutFirst(frame: Frame, { electionAt }: NodeFrame): boolean {
  if (electionAt === null || frame.hidesConclusions === true || currentLeader(frame) !== null) return false;
  return frame.nodes.every((other) => other.status !== 'up' || other.electionAt === null || other.electionAt >= electionAt);
}

/** Returns the node's snapshot transfer, leadership transfer or catch-up, or null if none is in progress. */
function backgroundActivityOf({ incoming, transfer, change, role }: NodeFrame): DisplayedNodeActivity | null {
  if (incoming !== null) {
    const { bytes, total, lastIncludedIndex } = incoming;
    return { kind: 'snapshot', through: lastIncludedIndex, share: total === null || total === 0 ? null : bytes / total };
  }
  if (transfer !== null && role === 'leader') return { kind: 'transfer', target: transfer.target };
  if (change !== null && change.catchUp !== null) return { kind: 'catchUp', round: change.catchUp.round };
  return null;
}

function timerOf(node: NodeFrame, form: NodeAppearance, pausedAt: VirtualMs | null): NodeDisplayData['timer'] {
  if (form !== 'follower' || node.electionAt === null || node.electionTimeoutMs <= 0) return null;
  return { at: node.electionAt, frozenAt: node.status === 'paused' ? pausedAt : null };
}

function voteIndicatorsOf(node: NodeFrame): VoteIndicator[] {
  const voters = new Set([...node.config.voters, ...node.config.votersOutgoing]);
  return [...voters].map((voter) => ({ voter, granted: node.votes[voter] ?? null }));
}

function squaresOf(frame: Frame, node: NodeFrame): LogEntrySquare[] {
  const last = lastLogIndex(node);
  const squares: LogEntrySquare[] = [];
  for (let index = Math.max(1, last - MAX_LOG_SQUARES + 1); index <= last; index += 1) {
    const entry = logEntryAt(node, index);
    if (entry !== null) squares.push({ index, term: entry.term, fate: entryCommitStatus(frame, node, index) });
  }
  return squares;
}

/**
 * Returns the remaining time of an election timer at `now`, as a fraction (0…1) of a full circle. All nodes use the same
 * `circleMs`, so the shortest arc belongs to the next candidate.
 */
export function electionTimerArcFraction(
  { at, frozenAt }: NonNullable<NodeDisplayData['timer']>,
  now: VirtualMs,
  circleMs: VirtualMs,
): number {
  return Math.min(1, Math.max(0, (at - (frozenAt ?? now)) / circleMs));
}

/** Returns the time of the latest `pause` command for `node` up to event `eventCount`, or null if `events` has none. */
export function nodePausedSince(node: NodeId, events: readonly TraceEvent[], eventCount: number): VirtualMs | null {
  const first = events[0]?.id ?? 1;
  for (let i = Math.min(events.length, eventCount - first + 1) - 1; i >= 0; i -= 1) {
    const event = events[i];
    if (event?.command?.type === 'pause' && event.command.node === node) return event.time;
  }
  return null;
}

// Labels for messages in flight.

/** The part of a message that matters most to its receiver, for the message's label. */
export type MessageLabelDetail =
  | { readonly kind: 'aboutTerm' | 'carriesTerm'; readonly term: Term }
  | { readonly kind: 'chunk'; readonly message: InstallSnapshot }
  /** The follower's log does not match the leader's at index `at`. */
  | { readonly kind: 'noMatch'; readonly at: LogIndex };

export interface MessageLabelFacts {
  readonly message: Message;
  readonly detail: MessageLabelDetail | null;
}

/** If more messages than this are in flight, or more decisive ones than the second limit, only the selected message is labelled. */
const MAX_LABELLED_IN_FLIGHT = 12;
const MAX_LABELLED_REPLIES = 3;

/** Returns whether few enough messages are in flight for their labels to fit on the cluster diagram. */
export function canFitMessageLabels({ inFlight, inFlightCount }: Pick<Frame, 'inFlight' | 'inFlightCount'>): boolean {
  return inFlightCount <= MAX_LABELLED_IN_FLIGHT && inFlight.filter(({ message }) => isDecisive(message)).length <= MAX_LABELLED_REPLIES;
}

const decisiveKinds: ReadonlySet<MessageKind> = new Set(['granted', 'denied', 'preGranted', 'preDenied', 'refusal', 'timeoutNow']);

/** Returns whether the message is a vote reply, a rejected AppendEntries or a TimeoutNow. */
function isDecisive(message: Message): boolean {
  return decisiveKinds.has(messageKind(message));
}

const MAX_LABELLED_CARRIERS = 3;

/**
 * Chooses the messages whose labels say which entries they carry. Of those with the same entries from the same node, it takes only the
 * last to arrive, so that labels don't pile up and stay for the whole flight. Takes none if there would be too many.
 */
export function chooseLabelledCarriers(inFlight: readonly Envelope[]): MessageId[] {
  const byContent = new Map<string, Envelope>();
  for (const envelope of inFlight) {
    const { message, deliverAt } = envelope;
    if (message.type !== 'AppendEntries' || message.entries.length === 0) continue;
    const content = `${message.from} ${message.entries[0]?.index} ${message.entries.length}`;
    const other = byContent.get(content);
    if (other === undefined || (deliverAt ?? Infinity) > (other.deliverAt ?? Infinity)) byContent.set(content, envelope);
  }
  return byContent.size > MAX_LABELLED_CARRIERS ? [] : [...byContent.values()].map(({ id }) => id);
}

/**
 * Returns the content of a message's label in the cluster diagram, or null for no label. The selected message always has one.
 * Vote replies, rejections and TimeoutNow have one if `hasRoom` is true, and so does a message from `chooseLabelledCarriers`.
 */
export function messageLabelFacts(
  frame: Frame,
  message: Message,
  selected: boolean,
  hasRoom: boolean,
  isCarrier = false,
): MessageLabelFacts | null {
  if (!selected && !(hasRoom && (isCarrier || isDecisive(message)))) return null;
  return { message, detail: selected || messageKind(message) === 'refusal' ? detailOf(frame, message) : null };
}

function detailOf(frame: Frame, message: Message): MessageLabelDetail | null {
  const receiver = frame.nodes.find((node) => node.id === message.to);
  const { term } = message;
  if (message.type === 'PreVote') return { kind: 'aboutTerm', term };
  if (message.type === 'InstallSnapshot') return { kind: 'chunk', message };
  if (receiver !== undefined && term !== receiver.currentTerm) return { kind: 'carriesTerm', term };
  if (message.type === 'AppendEntriesReply' && !message.success)
    return message.forTerm < term ? { kind: 'carriesTerm', term } : { kind: 'noMatch', at: message.prevLogIndex };
  return null;
}
