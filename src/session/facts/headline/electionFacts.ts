// Elections as a headline needs them: who is there to vote, who asks, and what will come of it.

import type { NodeId, Term } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { foretells, isCut, votesNeeded } from '../clusterFacts.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';
import { membershipIn } from '../members/memberFacts.ts';
import { isMajority, isUp, peersOf } from '../whoLeads.ts';

// Who is up and who isn’t, and whose timer fires first: what sentences over the stage depend on.

/** How many voters are up and running. */
export function votersUp(frame: Frame): number {
  return frame.nodes.filter((node) => isUp(node) && isVoter(node)).length;
}

function isVoter(node: NodeFrame): boolean {
  const { voters, votersOutgoing } = node.config;
  return voters.includes(node.id) || votersOutgoing.includes(node.id);
}

/** The follower (or candidate) whose election timer is the next to fire; null: none runs. `except` are not asked. */
export function firstToTimeOut(frame: Frame, except: ReadonlySet<NodeId> = new Set()): NodeFrame | null {
  let first: NodeFrame | null = null;
  for (const node of frame.nodes) {
    if (!isUp(node) || node.role === 'leader' || node.electionAt === null || except.has(node.id)) continue;
    if (first === null || node.electionAt < (first.electionAt ?? Infinity)) first = node;
  }
  return first;
}

/** Who is down and who is paused. */
export interface Absent {
  readonly down: readonly NodeId[];
  readonly paused: readonly NodeId[];
}

export function absentOf(nodes: readonly NodeFrame[]): Absent {
  const of = (status: NodeFrame['status']) => nodes.filter((node) => node.status === status).map((node) => node.id);
  return { down: of('down'), paused: of('paused') };
}

// An election under way: who asks for votes, how many each has, and whether it can still win. P5.2

export interface CandidateFacts {
  readonly node: NodeId;
  /** Votes heard, its own once that is on its disk. */
  readonly votes: number;
}

export interface Vote {
  readonly term: Term;
  readonly candidates: readonly CandidateFacts[];
  /** Votes that make a leader. */
  readonly needed: number;
  /** No candidate can reach a majority any more. */
  readonly split: boolean;
  /** The one candidate's votes where two majorities have to agree. P6 */
  readonly joint: VoteCount | null;
}

/** Those who ask for votes in this term; `candidates` has at least one of them. */
export function voteOf(frame: Frame, candidates: readonly NodeFrame[], term: Term): Vote {
  const [first, ...others] = candidates;
  if (first === undefined) throw new Error('a vote has a candidate');
  const { config, votes } = first;
  return {
    term,
    candidates: candidates.map((each) => ({ node: each.id, votes: grants(each).length })),
    needed: votesNeeded(config, frame),
    split: isSplit(frame, candidates),
    joint: others.length === 0 && config.votersOutgoing.length > 0 ? countVotes(config, (voter) => votes[voter] === true, frame) : null,
  };
}

/** Who asks for votes in a term later than `after`. */
export function candidatesAfter(frame: Frame, after: Term): NodeFrame[] {
  return frame.nodes.filter((node) => isUp(node) && node.role === 'candidate' && node.currentTerm > after);
}

/** Is a majority left from which a candidate has a vote, will get one that is on its way, or can ask for one? */
export function canWin(frame: Frame, candidate: NodeFrame): boolean {
  const { id, currentTerm, config } = candidate;
  const coming = frame.inFlight.flatMap(({ message }) =>
    message.type === 'RequestVoteReply' && message.to === id && message.forTerm === currentTerm && message.voteGranted
      ? [message.from]
      : [],
  );
  return isMajority(frame, config, [id, ...grants(candidate), ...coming, ...peersOf(frame, candidate).map((peer) => peer.id)]);
}

/** No candidate can reach a majority any more, every voter having voted. */
function isSplit(frame: Frame, candidates: readonly NodeFrame[]): boolean {
  const config = candidates[0]?.config;
  if (config === undefined || candidates.length < 2 || config.votersOutgoing.length > 0) return false;
  const granted = candidates.map((each) => grants(each).length);
  const free = config.voters.length - granted.reduce((sum, count) => sum + count, 0);
  return Math.max(...granted) + free < votesNeeded(config, frame);
}

function grants(candidate: NodeFrame): NodeId[] {
  return Object.keys(candidate.votes).filter((voter) => candidate.votes[voter] === true);
}

// Nodes in a later term than the leader: who asks for votes there, and what will come of it. P5.1

export type Challenge =
  /** They ask, and too few can hear them. */
  | { readonly kind: 'hopeless'; readonly candidates: readonly NodeId[]; readonly term: Term }
  | { readonly kind: 'vote'; readonly vote: Vote }
  /** Nobody asks just now. */
  | { readonly kind: 'ahead'; readonly nodes: readonly NodeId[]; readonly term: Term };

/** Null: no node that is up is in a later term. */
export function challengeOf(frame: Frame, leader: NodeFrame): Challenge | null {
  const ahead = aheadOf(frame, leader);
  if (ahead.length === 0) return null;
  const candidates = candidatesAfter(frame, leader.currentTerm);
  const term = Math.max(...(candidates.length > 0 ? candidates : ahead).map(({ currentTerm }) => currentTerm));
  const newest = ({ currentTerm }: NodeFrame) => currentTerm === term;
  if (candidates.length === 0) return { kind: 'ahead', term, nodes: ahead.filter(newest).map(({ id }) => id) };
  if (candidates.some((candidate) => canWin(frame, candidate)))
    return { kind: 'vote', vote: voteOf(frame, candidates.filter(newest), term) };
  return { kind: 'hopeless', term, candidates: candidates.map(({ id }) => id) };
}

/** By whom a leader will be made to step down. */
export interface Deposing {
  readonly leader: NodeId;
  readonly by: NodeId;
  /** Whom that node reaches as long as the network is cut; null: nothing is in its way. */
  readonly behindCut: readonly NodeId[] | null;
}

/**
 * Whose later term ends this leader's, though it wins nothing. A member answers the leader's heartbeat with its term. A
 * candidate asks for votes, which nodes with CheckQuorum pass over as long as they hear a leader. Null: it isn't certain.
 */
export function deposingOf(frame: Frame, leader: NodeFrame, checkQuorum: boolean): Deposing | null {
  if (!foretells(frame)) return null;
  const ahead = aheadOf(frame, leader).sort((a, b) => Number(b.role === 'candidate') - Number(a.role === 'candidate'));
  const answers = (node: NodeFrame) => membershipIn(leader.config, node.id) !== 'outside';
  const asks = (node: NodeFrame) => !checkQuorum && node.role === 'candidate';
  const told = new Set([leader, ...peersOf(frame, leader)]);
  const now = ahead.find(
    (node) => (answers(node) && told.has(node)) || (asks(node) && [...told].some((other) => !isCut(frame, node.id, other.id))),
  );
  if (now !== undefined) return { leader: leader.id, by: now.id, behindCut: null };
  const later = ahead.find((node) => answers(node) || asks(node));
  return later === undefined ? null : { leader: leader.id, by: later.id, behindCut: peersOf(frame, later).map(({ id }) => id) };
}

function aheadOf(frame: Frame, { currentTerm }: NodeFrame): NodeFrame[] {
  return frame.nodes.filter((node) => isUp(node) && node.currentTerm > currentTerm);
}
