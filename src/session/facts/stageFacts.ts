// Nodes and messages as the stage draws them: everything their glyphs and labels need, and nothing else.

import type { InstallSnapshot, Message } from '../../raft/messages.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { Stall } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { entryAt, entryFate, type EntryFate, isOldLeader, lastLogIndex, leadership, newestLeader } from './clusterFacts.ts';
import { countVotes, type VoteCount } from './entryCopies.ts';
import { clusterConfig, type Membership, membershipIn } from './members/memberFacts.ts';
import { messageKind, type MessageKind } from './messageKind.ts';

export type NodeForm = 'follower' | 'preCandidate' | 'candidate' | 'leader' | 'oldLeader' | 'learner' | 'crashed';

export interface LogSquare {
  readonly index: LogIndex;
  readonly term: Term;
  readonly fate: EntryFate;
}

export interface VotePip {
  readonly voter: NodeId;
  /** null: no answer yet. */
  readonly granted: boolean | null;
}

/** What a node is about. `at`: when its timer fires, in virtual time; null: it is off. */
export type NodeDoing =
  | { readonly kind: 'crashed' | 'stopped' | 'paused' }
  /** Paused by its own slowness. */
  | ({ readonly kind: 'stalled' } & Stall)
  /** It gets one `through` that index; `share` of it is there, null: unknown of how much. */
  | { readonly kind: 'snapshot'; readonly through: LogIndex; readonly share: number | null }
  | { readonly kind: 'transfer'; readonly target: NodeId }
  | { readonly kind: 'catchUp'; readonly round: number }
  | { readonly kind: 'heartbeat'; readonly at: VirtualMs | null }
  /** `first`: nobody leads, and it is the next to ask for votes if nothing comes before. */
  | { readonly kind: 'timeout'; readonly at: VirtualMs | null; readonly first: boolean }
  /** An old leader: who leads now; null: that one is gone as well. */
  | { readonly kind: 'replaced'; readonly by: NodeId | null }
  /** An old leader that nobody has replaced yet. */
  | { readonly kind: 'powerless' }
  /** `tally` null: that many were given, and what that is worth isn’t said. */
  | { readonly kind: 'votes' | 'preVotes'; readonly given: number; readonly tally: VoteCount | null }
  /** A learner, and one that has a vote and hasn't heard of it. */
  | { readonly kind: 'listens' | 'votesUntold' }
  /** A follower in no configuration, and one that hasn't heard of its part in it. */
  | { readonly kind: 'outside' | 'untold' };

export interface NodeView {
  readonly id: NodeId;
  readonly form: NodeForm;
  readonly membership: Membership;
  readonly paused: boolean;
  readonly term: Term;
  /** Down by an error of its own. */
  readonly stopped: boolean;
  readonly clockRate: number;
  readonly slow: boolean;
  readonly doing: NodeDoing;
  /** The election timer's arc. `frozenAt`: the node was paused then, and its arc stands still. */
  readonly timer: { readonly at: VirtualMs; readonly frozenAt: VirtualMs | null } | null;
  readonly pips: readonly VotePip[];
  /** The term of the snapshot that the squares begin with; null: entries only. */
  readonly compacted: Term | null;
  readonly squares: readonly LogSquare[];
  readonly lastIndex: LogIndex;
}

const SQUARES = 6;

/** `pausedAt`: since when the node is paused, if it is. */
export function nodeView(frame: Frame, node: NodeFrame, pausedAt: VirtualMs | null): NodeView {
  const form = formOf(frame, node);
  const membership = membershipIn(clusterConfig(frame).config, node.id);
  const squares = squaresOf(frame, node);
  return {
    id: node.id,
    form,
    membership,
    paused: node.status === 'paused',
    term: node.currentTerm,
    stopped: form === 'crashed' && node.error !== null,
    clockRate: node.clockRate,
    slow: Object.keys(node.slow?.settings ?? {}).length > 0,
    doing: doingOf(frame, node, form, membership),
    timer: timerOf(node, form, pausedAt),
    pips: form === 'candidate' || form === 'preCandidate' ? pipsOf(node) : [],
    compacted: node.snapshotIndex > 0 && squares.length < SQUARES ? node.snapshotTerm : null,
    squares,
    lastIndex: lastLogIndex(node),
  };
}

function formOf(frame: Frame, node: NodeFrame): NodeForm {
  if (node.status === 'down') return 'crashed';
  return isOldLeader(node, frame) ? 'oldLeader' : node.role;
}

function doingOf(frame: Frame, node: NodeFrame, form: NodeForm, membership: Membership): NodeDoing {
  if (form === 'crashed') return { kind: node.error === null ? 'crashed' : 'stopped' };
  if (node.status === 'paused') return node.slow?.stall ? { kind: 'stalled', ...node.slow.stall } : { kind: 'paused' };
  const busy = workOf(node);
  if (busy !== null) return busy;
  switch (form) {
    case 'leader':
      return { kind: 'heartbeat', at: node.heartbeatAt };
    case 'oldLeader':
      return leadership(frame).replaced.includes(node) ? { kind: 'replaced', by: newestLeader(frame)?.id ?? null } : { kind: 'powerless' };
    case 'candidate':
    case 'preCandidate': {
      const given = Object.values(node.votes).filter((granted) => granted).length;
      const tally = frame.asked === true ? null : countVotes(node.config, (voter) => node.votes[voter] === true, frame);
      return { kind: form === 'candidate' ? 'votes' : 'preVotes', given, tally };
    }
    case 'learner':
      return { kind: membership === 'joining' || membership === 'voter' ? 'votesUntold' : 'listens' };
    case 'follower':
      if (membership === 'outside' && node.electionAt === null) return { kind: 'outside' };
      if (membership !== 'voter' && membershipIn(node.config, node.id) !== membership) return { kind: 'untold' };
      return { kind: 'timeout', at: node.electionAt, first: isFirst(frame, node) };
  }
}

function isFirst(frame: Frame, { electionAt }: NodeFrame): boolean {
  if (electionAt === null || frame.asked === true || newestLeader(frame) !== null) return false;
  return frame.nodes.every((other) => other.status !== 'up' || other.electionAt === null || other.electionAt >= electionAt);
}

/** What a node is busy with besides its role; null: nothing. */
function workOf({ incoming, transfer, change, role }: NodeFrame): NodeDoing | null {
  if (incoming !== null) {
    const { bytes, total, lastIncludedIndex } = incoming;
    return { kind: 'snapshot', through: lastIncludedIndex, share: total === null || total === 0 ? null : bytes / total };
  }
  if (transfer !== null && role === 'leader') return { kind: 'transfer', target: transfer.target };
  if (change !== null && change.catchUp !== null) return { kind: 'catchUp', round: change.catchUp.round };
  return null;
}

function timerOf(node: NodeFrame, form: NodeForm, pausedAt: VirtualMs | null): NodeView['timer'] {
  if (form !== 'follower' || node.electionAt === null || node.electionTimeoutMs <= 0) return null;
  return { at: node.electionAt, frozenAt: node.status === 'paused' ? pausedAt : null };
}

function pipsOf(node: NodeFrame): VotePip[] {
  const voters = new Set([...node.config.voters, ...node.config.votersOutgoing]);
  return [...voters].map((voter) => ({ voter, granted: node.votes[voter] ?? null }));
}

function squaresOf(frame: Frame, node: NodeFrame): LogSquare[] {
  const last = lastLogIndex(node);
  const squares: LogSquare[] = [];
  for (let index = Math.max(1, last - SQUARES + 1); index <= last; index += 1) {
    const entry = entryAt(node, index);
    if (entry !== null) squares.push({ index, term: entry.term, fate: entryFate(frame, node, index) });
  }
  return squares;
}

/**
 * How much of a full circle is left of the election timer at `now`, 0…1. One
 * circle for all nodes, so that the shortest arc is the next candidate’s.
 */
export function timerShare({ at, frozenAt }: NonNullable<NodeView['timer']>, now: VirtualMs, circleMs: VirtualMs): number {
  return Math.min(1, Math.max(0, (at - (frozenAt ?? now)) / circleMs));
}

/** Since when `node` is paused, by the newest such command among the events that have happened. */
export function pausedSince(node: NodeId, events: readonly TraceEvent[], eventCount: number): VirtualMs | null {
  const first = events[0]?.id ?? 1;
  for (let i = Math.min(events.length, eventCount - first + 1) - 1; i >= 0; i -= 1) {
    const event = events[i];
    if (event?.command?.type === 'pause' && event.command.node === node) return event.time;
  }
  return null;
}

// What there is to tell beside a message on its way.

/** Of what a message says, that which matters to its receiver. */
export type MessageDetail =
  | { readonly kind: 'aboutTerm' | 'carriesTerm'; readonly term: Term }
  | { readonly kind: 'chunk'; readonly message: InstallSnapshot }
  /** The follower's log and the leader's differ at `at`. */
  | { readonly kind: 'noMatch'; readonly at: LogIndex };

export interface MessageLabelFacts {
  readonly message: Message;
  readonly detail: MessageDetail | null;
}

/** With more than this on their way, or more than so many of them answers, only the selected message is labelled. */
const CALM = 12;
const CALM_ANSWERS = 3;

/** Whether there is room beside the messages for words. */
export function isCalm({ inFlight, inFlightCount }: Pick<Frame, 'inFlight' | 'inFlightCount'>): boolean {
  return inFlightCount <= CALM && inFlight.filter(({ message }) => decides(message)).length <= CALM_ANSWERS;
}

const deciding: ReadonlySet<MessageKind> = new Set(['granted', 'denied', 'preGranted', 'preDenied', 'refusal', 'timeoutNow']);

/** Answers that decide something. */
function decides(message: Message): boolean {
  return deciding.has(messageKind(message));
}

/** What is told beside a message: while it is calm beside what decides, always beside the selected one. */
export function messageLabel(frame: Frame, message: Message, selected: boolean, calm: boolean): MessageLabelFacts | null {
  if (!selected && !(calm && decides(message))) return null;
  return { message, detail: selected || messageKind(message) === 'refusal' ? detailOf(frame, message) : null };
}

function detailOf(frame: Frame, message: Message): MessageDetail | null {
  const receiver = frame.nodes.find((node) => node.id === message.to);
  const { term } = message;
  if (message.type === 'PreVote') return { kind: 'aboutTerm', term };
  if (message.type === 'InstallSnapshot') return { kind: 'chunk', message };
  if (receiver !== undefined && term !== receiver.currentTerm) return { kind: 'carriesTerm', term };
  if (message.type === 'AppendEntriesReply' && !message.success) return { kind: 'noMatch', at: message.prevLogIndex };
  return null;
}
