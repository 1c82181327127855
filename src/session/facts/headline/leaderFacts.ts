// What there is to say of a leader: what keeps it from leading, what it is busy with, how its log stands.

import type { Configuration, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { believersOf, committedIndex, entryFate, isSound, lastLogIndex, leadership, newestLeader, votesNeeded } from '../clusterFacts.ts';
import { commitNeed, countVotes, type HalfCount } from '../entryCopies.ts';
import { membershipIn } from '../members/memberFacts.ts';
import { canReach, isUp } from '../whoLeads.ts';
import { type Absent, absentOf, candidatesAfter, type Deposing, deposingOf, firstToTimeOut } from './electionFacts.ts';

/** A task beside leading. T3.10, P6, T4.2.1, T9.6 */
export type LeaderTask =
  | { readonly kind: 'transfer'; readonly target: NodeId; readonly told: boolean }
  /** `until`: the entry that has to commit; null: the configuration that follows isn't appended yet. */
  | { readonly kind: 'joint'; readonly config: Configuration; readonly until: LogIndex | null }
  | {
      readonly kind: 'catchUp';
      readonly target: LogIndex;
      readonly joining: readonly { readonly node: NodeId; readonly matchIndex: LogIndex }[];
    }
  | { readonly kind: 'asked'; readonly askers: readonly NodeId[] };

/** A leader of an earlier term, and why it can do no harm. */
export type OldLeader = { readonly node: NodeId; readonly term: Term } & (
  | { readonly because: 'told'; readonly by: NodeId }
  /** It does harm: with a bug on, it has followers enough. */
  | { readonly because: 'commits' }
  | { readonly because: 'paused' | 'reachesMajority' }
  | { readonly because: 'reachesFew'; readonly peers: readonly NodeId[] }
);

export type LogState =
  | { readonly kind: 'ownTerm'; readonly term: Term }
  /** `waiting` entries up to `last` need so many more copies; none: the leader has yet to hear of them. */
  | { readonly kind: 'copies'; readonly last: LogIndex; readonly waiting: number; readonly missing: number }
  | { readonly kind: 'empty' }
  /** With a bug on, or a property broken, nothing more is known than who goes by what. */
  | { readonly kind: 'believed'; readonly commit: LogIndex; readonly by: readonly NodeId[]; readonly everybody: boolean }
  | { readonly kind: 'behind'; readonly commit: LogIndex; readonly nodes: readonly NodeId[] }
  /** `outsiders`: nodes are up that aren't in the configuration, and so get nothing. */
  | { readonly kind: 'whole'; readonly commit: LogIndex; readonly outsiders: boolean };

export type SnapshotState =
  | { readonly kind: 'several'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'one'; readonly node: NodeId; readonly through: LogIndex; readonly bytes: number; readonly total: number | null };

export type LeaderDetail =
  /** Somebody in a later term will make it step down. */
  | ({ readonly kind: 'deposed' } & Deposing)
  | { readonly kind: 'paused'; readonly leader: NodeId; readonly next: NodeId | null }
  | {
      readonly kind: 'noMajority';
      readonly leader: NodeId;
      readonly peers: readonly NodeId[];
      /** In a joint configuration, the halves without a majority. P6 */
      readonly short: readonly HalfCount[];
      readonly checkQuorum: boolean;
      readonly next: NodeId | null;
    }
  | { readonly kind: 'task'; readonly leader: NodeId; readonly task: LeaderTask }
  | { readonly kind: 'olds'; readonly olds: readonly OldLeader[] }
  | {
      readonly kind: 'log';
      readonly absent: Absent;
      readonly cutOff: readonly NodeId[];
      readonly snapshot: SnapshotState | null;
      readonly log: LogState;
    };

export function leaderDetail(frame: Frame, leader: NodeFrame, checkQuorum: boolean): LeaderDetail {
  const { hindrance, replaced } = leadership(frame);
  const { peers } = canReach(frame, leader);
  // A slow leader may be back before any timer runs out.
  const isStalled = Boolean(leader.slow?.stall);
  if (hindrance === 'paused') return { kind: 'paused', leader: leader.id, next: isStalled ? null : (firstToTimeOut(frame)?.id ?? null) };
  if (hindrance === 'reach') {
    const asked = candidatesAfter(frame, leader.currentTerm).length > 0;
    const next = asked ? null : (firstToTimeOut(frame, new Set([leader.id, ...peers]))?.id ?? null);
    return {
      kind: 'noMajority',
      leader: leader.id,
      peers,
      short: shortHalves(frame, leader, peers),
      checkQuorum: leader.quorumDeadline !== null,
      next,
    };
  }
  if (replaced.length > 0) return { kind: 'olds', olds: replaced.map((old) => oldLeader(frame, old)) };
  const deposing = deposingOf(frame, leader, checkQuorum);
  if (deposing !== null) return { kind: 'deposed', ...deposing };
  const task = leaderTask(frame, leader);
  if (task !== null) return { kind: 'task', leader: leader.id, task };
  const members = frame.nodes.filter((node) => isMember(leader, node));
  return {
    kind: 'log',
    absent: absentOf(members),
    cutOff: members.filter((node) => node !== leader && isUp(node) && !peers.includes(node.id)).map(({ id }) => id),
    snapshot: snapshotState(frame, leader),
    log: logState(frame, leader),
  };
}

/** What a reader should know of the leader beside that it leads; null: nothing. */
export function leaderTask(frame: Frame, leader: NodeFrame): LeaderTask | null {
  const { transfer, change, config, configIndex, commitIndex } = leader;
  if (transfer !== null) return { kind: 'transfer', target: transfer.target, told: transfer.told };
  if (config.votersOutgoing.length > 0) return { kind: 'joint', config, until: configIndex > commitIndex ? configIndex : null };
  if (change !== null && change.catchUp !== null) {
    const joining = change.voters
      .filter((peer) => peer !== leader.id && !config.voters.includes(peer))
      .map((peer) => ({ node: peer, matchIndex: leader.progress[peer]?.matchIndex ?? 0 }));
    return { kind: 'catchUp', target: change.catchUp.target, joining };
  }
  const askers = askersIn(frame).map(({ id }) => id);
  return askers.length === 0 ? null : { kind: 'asked', askers };
}

/** Nodes that ask whether they could win, at the cursor. T9.6 */
export function askersIn(frame: Frame): NodeFrame[] {
  return frame.nodes.filter((node) => isUp(node) && node.role === 'preCandidate');
}

function oldLeader(frame: Frame, old: NodeFrame): OldLeader {
  const { id: node, currentTerm: term } = old;
  if (!leadership(frame).old.has(node)) return { node, term, because: 'commits' };
  const told = frame.inFlight.findLast(({ message }) => message.to === node && message.term > term && message.type.endsWith('Reply'));
  if (told !== undefined) return { node, term, because: 'told', by: told.message.from };
  if (old.status === 'paused') return { node, term, because: 'paused' };
  const { peers, majority } = canReach(frame, old);
  return majority ? { node, term, because: 'reachesMajority' } : { node, term, because: 'reachesFew', peers };
}

function shortHalves(frame: Frame, { id, config }: NodeFrame, peers: readonly NodeId[]): readonly HalfCount[] {
  if (config.votersOutgoing.length === 0) return [];
  const { halves } = countVotes(config, (voter) => voter === id || peers.includes(voter), frame);
  return halves.filter(({ have, majority }) => have < majority);
}

/** Who gets a snapshot, and how much of it is there; null: nobody does. P7 */
function snapshotState(frame: Frame, leader: NodeFrame): SnapshotState | null {
  const receivers = frame.nodes.filter((node) => {
    const known = leader.progress[node.id];
    return isUp(node) && known?.state === 'snapshot' && known.snapshotIndex > Math.min(node.commitIndex, lastLogIndex(node));
  });
  const [first] = receivers;
  if (first === undefined) return null;
  if (receivers.length > 1) return { kind: 'several', nodes: receivers.map(({ id }) => id) };
  const { incoming, id: node } = first;
  return {
    kind: 'one',
    node,
    through: leader.progress[node]?.snapshotIndex ?? 0,
    bytes: incoming?.bytes ?? 0,
    total: incoming?.total ?? null,
  };
}

function logState(frame: Frame, leader: NodeFrame): LogState {
  const commit = committedIndex(frame);
  // Where rules are broken, equal terms don't make equal entries.
  const need = commitNeed(frame, isSound(frame) ? 'disks' : 'leader');
  if (need.kind === 'ownTerm') return { kind: 'ownTerm', term: need.term };
  if (need.kind === 'copies') {
    const last = lastLogIndex(leader);
    return { kind: 'copies', last, waiting: last - commit, missing: need.missing };
  }
  if (commit === 0) return { kind: 'empty' };
  const by = believersOf(frame);
  if (by !== null) return { kind: 'believed', commit, by, everybody: by.length > 1 && by.length === frame.nodes.filter(isUp).length };
  const holdsAll = (node: NodeFrame) => lastLogIndex(node) >= commit && entryFate(frame, node, commit) === 'committed';
  const behind = frame.nodes.filter((node) => isUp(node) && isMember(leader, node) && !holdsAll(node)).map(({ id }) => id);
  return behind.length > 0
    ? { kind: 'behind', commit, nodes: behind }
    : { kind: 'whole', commit, outsiders: frame.nodes.some((node) => isUp(node) && !isMember(leader, node)) };
}

/** Is the node in the leader's configuration, in whichever part? Who isn't is neither behind nor missed. */
function isMember(leader: NodeFrame, node: NodeFrame): boolean {
  return membershipIn(leader.config, node.id) !== 'outside';
}

// A leader's log as a beginner cares about it: what has happened to the last value that was written.

export type PlainLog =
  /** The log has no command yet. */
  | { readonly kind: 'elected' }
  /** `copying`: `needed` of the `voters` have to save it. `inherited`: it's committed, and an earlier leader took it. */
  | {
      readonly kind: 'copying' | 'committed' | 'inherited';
      readonly index: LogIndex;
      readonly key: string;
      readonly value: string;
      readonly needed: number;
      readonly voters: number;
    };

/** Null: it isn't as simple as that. */
export function plainLog(frame: Frame): PlainLog | null {
  const leader = newestLeader(frame);
  if (leader === null || !isSound(frame)) return null;
  const { config, currentTerm } = leader;
  const voters = config.voters.length;
  if (voters < 2 || config.votersOutgoing.length > 0) return null;
  const last = leader.entries.findLast(({ command }) => command !== null);
  if (last === undefined) return leader.snapshotIndex === 0 ? { kind: 'elected' } : null;
  if (last.command === null || !('set' in last.command)) return null;
  const [key, value] = last.command.set;
  const write = { index: last.index, key, value, voters, needed: votesNeeded(config, frame) };
  if (last.index <= committedIndex(frame)) return { kind: last.term === currentTerm ? 'committed' : 'inherited', ...write };
  // Copies alone don't commit an entry from an earlier term. P5.4.2
  return last.term === currentTerm ? { kind: 'copying', ...write } : null;
}
