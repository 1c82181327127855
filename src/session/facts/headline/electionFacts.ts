// Derives the facts about elections for the headline above the cluster diagram: who is available to vote, who is a candidate, and
// whether a candidate can win or depose the leader.

import { allVoters } from '../../../raft/members.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { canSend, settingsOfLink, mayShowPredictions, isLinkCut, votesForMajority } from '../clusterFacts.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';
import { membershipStatus } from '../members/memberFacts.ts';
import { isMajority, isUp, reachablePeers } from '../../../trace/whoLeads.ts';

// Node availability and election timers.

/** Returns the running non-leader node whose election timer is due next. Null if no such timer is running. */
export function firstToTimeOut(frame: Pick<Frame, 'nodes'>): NodeFrame | null {
  let first: NodeFrame | null = null;
  for (const node of frame.nodes) {
    if (!isUp(node) || node.role === 'leader' || node.electionAt === null) continue;
    if (first === null || node.electionAt < (first.electionAt ?? Infinity)) first = node;
  }
  return first;
}

/**
 * Returns the node that will time out first, of those that get no heartbeats. Null if there is none, if one of their timers may be
 * restarted, or if another node's heartbeat may come too late.
 */
export function predictFirstTimeout(frame: Frame): NodeFrame | null {
  // A stall can end, or begin, before any timer fires.
  if (frame.nodes.some(({ slow }) => slow?.stall || slow?.settings.pauses || slow?.settings.busy)) return null;
  const running = frame.nodes.filter(isUp);
  const waiting: NodeFrame[] = [];
  for (const node of running.filter(({ role }) => role !== 'leader')) {
    const { id, currentTerm } = node;
    const leader = running.find(
      (each) =>
        each.role === 'leader' &&
        membershipStatus(each.config, id) !== 'outside' &&
        each.currentTerm >= currentTerm &&
        canSend(frame, each.id, id),
    );
    if (leader === undefined) {
      waiting.push(node);
      continue;
    }
    const { loss, latencyMs } = settingsOfLink(frame, leader.id, id);
    if (loss > 0 || node.clockRate > leader.clockRate || (node.electionAt ?? Infinity) < (leader.heartbeatAt ?? 0) + latencyMs[1])
      return null;
  }
  // A candidate's requests are still to come if it hasn't saved its own vote.
  const mayRestartTimer = ({ id, timerRunsFreely, role, votes }: NodeFrame) =>
    (role === 'candidate' ? !votes[id] : timerRunsFreely) ||
    frame.inFlight.some(({ message: { from, to } }) => to === id && !isLinkCut(frame, from, to));
  return waiting.some(mayRestartTimer) ? null : firstToTimeOut({ nodes: waiting });
}

/** The nodes that are down and the nodes that are paused. */
export interface UnavailableNodes {
  readonly down: readonly NodeId[];
  readonly paused: readonly NodeId[];
}

export function unavailableNodes(nodes: readonly NodeFrame[]): UnavailableNodes {
  const of = (status: NodeFrame['status']) => nodes.filter((node) => node.status === status).map((node) => node.id);
  return { down: of('down'), paused: of('paused') };
}

// A candidate and the number of votes that it has received (paper §5.2).

export interface CandidateFacts {
  readonly node: NodeId;
  /** Votes granted so far. The candidate's own vote counts once it is on disk. */
  readonly votes: number;
  /** True if the candidate has no votes because its vote for itself isn't on disk yet. */
  readonly isOwnVoteUnsaved: boolean;
}

/** The state of an election in progress. */
export interface ElectionTally {
  readonly term: Term;
  readonly candidates: readonly CandidateFacts[];
  /** The number of votes needed to win. Null if the candidates have different voters or quorum sizes, or need two majorities. */
  readonly needed: number | null;
  /** True if no candidate can reach a majority any more. */
  readonly split: boolean;
  /** The votes among the old and the new voters, if there is a single candidate in a joint configuration (paper §6). Otherwise null. */
  readonly joint: VoteCount | null;
}

/**
 * Counts the votes of the candidates in `term`.
 * @throws if `candidates` is empty
 */
export function tallyElection(frame: Frame, candidates: readonly NodeFrame[], term: Term): ElectionTally {
  const [first, ...others] = candidates;
  if (first === undefined) throw new Error('a vote has a candidate');
  const { config, votes } = first;
  const needed = votesForMajority(config, first);
  const isUniform = candidates.every(
    (each) =>
      each.config.votersOutgoing.length === 0 &&
      each.config.voters.join() === config.voters.join() &&
      votesForMajority(config, each) === needed,
  );
  const granted = candidates.map((each) => grantedVoters(each).length);
  const free = granted.reduce((left, count) => left - count, config.voters.length);
  return {
    term,
    candidates: candidates.map(candidateFacts),
    needed: isUniform ? needed : null,
    split: isUniform && others.length > 0 && Math.max(...granted) + free < needed,
    joint: others.length === 0 && config.votersOutgoing.length > 0 ? countVotes(config, (voter) => votes[voter] === true, first) : null,
  };
}

function candidateFacts(candidate: NodeFrame): CandidateFacts {
  const { id, config, currentTerm, votedFor, diskTerm, diskVotedFor } = candidate;
  const votes = grantedVoters(candidate).length;
  const isSaved = diskTerm === currentTerm && diskVotedFor === id;
  return { node: id, votes, isOwnVoteUnsaved: votes === 0 && votedFor === id && !isSaved && allVoters(config).includes(id) };
}

/** Returns the running candidates whose term is higher than `after`. */
export function candidatesAboveTerm(frame: Frame, after: Term): NodeFrame[] {
  return frame.nodes.filter((node) => isUp(node) && node.role === 'candidate' && node.currentTerm > after);
}

/**
 * Returns whether the candidate might still reach a majority, counting votes already granted, granted votes in flight, and all
 * peers that it can reach.
 */
export function canWinElection(frame: Frame, candidate: NodeFrame): boolean {
  const { id, currentTerm, config } = candidate;
  const coming = frame.inFlight.flatMap(({ message }) =>
    message.type === 'RequestVoteReply' && message.to === id && message.forTerm === currentTerm && message.voteGranted
      ? [message.from]
      : [],
  );
  return isMajority(frame, config, [
    id,
    ...grantedVoters(candidate),
    ...coming,
    ...reachablePeers(frame, candidate).map((peer) => peer.id),
  ]);
}

/** A candidate that is being removed votes for itself, but that vote doesn't count. */
function grantedVoters(candidate: NodeFrame): NodeId[] {
  return allVoters(candidate.config).filter((voter) => candidate.votes[voter] === true);
}

// Describes the nodes that are in a later term than the leader, and whether they are holding an election (paper §5.1).

export type HigherTermRivals =
  /** There are candidates, but none of them reaches enough voters to win. */
  | { readonly kind: 'hopeless'; readonly candidates: readonly NodeId[]; readonly term: Term }
  | { readonly kind: 'vote'; readonly vote: ElectionTally }
  /** Some nodes are in a later term, but none is a candidate at the moment. */
  | { readonly kind: 'ahead'; readonly nodes: readonly NodeId[]; readonly term: Term };

/** Describes the running nodes that are in a later term than `leader`. Null if there are none. */
export function findHigherTermRivals(frame: Frame, leader: NodeFrame): HigherTermRivals | null {
  const ahead = nodesInLaterTerm(frame, leader);
  if (ahead.length === 0) return null;
  const candidates = candidatesAboveTerm(frame, leader.currentTerm);
  const term = Math.max(...(candidates.length > 0 ? candidates : ahead).map(({ currentTerm }) => currentTerm));
  const newest = ({ currentTerm }: NodeFrame) => currentTerm === term;
  if (candidates.length === 0) return { kind: 'ahead', term, nodes: ahead.filter(newest).map(({ id }) => id) };
  if (candidates.some((candidate) => canWinElection(frame, candidate)))
    return { kind: 'vote', vote: tallyElection(frame, candidates.filter(newest), term) };
  return { kind: 'hopeless', term, candidates: candidates.map(({ id }) => id) };
}

/** A prediction that the higher term of node `by` will force `leader` to step down. */
export interface PredictedStepDown {
  readonly leader: NodeId;
  readonly by: NodeId;
  /** If cut links keep that term from reaching the leader for now, the peers that `by` can reach. Otherwise null. */
  readonly behindCut: readonly NodeId[] | null;
}

/**
 * Finds a node whose later term will force `leader` to step down, even if that node wins no election. Null if no such outcome is
 * certain.
 *
 * The term can reach the leader in two ways. A member replies to the leader's heartbeat with its term. A candidate also sends its
 * term in RequestVote, but with CheckQuorum, nodes ignore that while they hear from a leader.
 */
export function predictStepDown(frame: Frame, leader: NodeFrame, checkQuorum: boolean): PredictedStepDown | null {
  if (!mayShowPredictions(frame)) return null;
  const ahead = nodesInLaterTerm(frame, leader).sort((a, b) => Number(b.role === 'candidate') - Number(a.role === 'candidate'));
  const answers = (node: NodeFrame) => membershipStatus(leader.config, node.id) !== 'outside';
  const asks = (node: NodeFrame) => !checkQuorum && node.role === 'candidate';
  const leaderSide = new Set([leader, ...reachablePeers(frame, leader)]);
  const now = ahead.find(
    (node) => (answers(node) && leaderSide.has(node)) || (asks(node) && [...leaderSide].some((other) => canSend(frame, node.id, other.id))),
  );
  if (now !== undefined) return { leader: leader.id, by: now.id, behindCut: null };
  const later = ahead.find((node) => answers(node) || asks(node));
  return later === undefined ? null : { leader: leader.id, by: later.id, behindCut: reachablePeers(frame, later).map(({ id }) => id) };
}

function nodesInLaterTerm(frame: Frame, { currentTerm }: NodeFrame): NodeFrame[] {
  return frame.nodes.filter((node) => isUp(node) && node.currentTerm > currentTerm);
}
