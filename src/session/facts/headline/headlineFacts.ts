/**
 * Chooses the most important thing to say about a cluster at one moment, such as who leads or who is campaigning, for the
 * headline above the cluster diagram. The result is data, which the i18n layer puts into words.
 */
import { allVoters, otherMembers } from '../../../raft/members.ts';
import type { NodeId, RaftOptions, Term } from '../../../raft/types.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { displayedClusterMembership } from '../members/memberFacts.ts';
import { latestViolation } from '../brokenInvariants.ts';
import { canSend, highestTerm, raftGuaranteesApply, leadershipInFrame, votesForMajority } from '../clusterFacts.ts';
import { votersSupportingLeader, type LeaderCannotCommitReason, isAvailable, isMajority, isUp } from '../../../trace/whoLeads.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';
import type { TimelineAxis } from '../timeline/timelineData.ts';
import { detectStuckElection, type StuckElection } from '../stuckElection.ts';
import {
  type UnavailableNodes,
  unavailableNodes,
  canWinElection,
  type HigherTermRivals,
  findHigherTermRivals,
  firstToTimeOut,
  type ElectionTally,
  predictFirstTimeout,
  tallyElection,
} from './electionFacts.ts';
import {
  preCandidatesIn,
  leaderHeadlineDetail,
  ongoingLeaderOperation,
  type LeaderHeadlineDetail,
  type OngoingLeaderOperation,
} from './leaderFacts.ts';
import { optionsOfNode } from '../../../trace/nodeOverrides.ts';

/** The data for the headline above the cluster diagram, with one variant for each situation that a cluster can be in. */
export type ClusterHeadlineFacts =
  | { readonly kind: 'starting' }
  /** A lesson is hiding conclusions, so only the self-declared leaders and the unavailable nodes are listed. */
  | {
      readonly kind: 'asked';
      readonly leaders: readonly SelfDeclaredLeader[];
      readonly absent: UnavailableNodes;
      readonly axis: TimelineAxis;
      readonly at: number;
    }
  /** No leader is elected although one could be. `violated` is true if a property has been violated in this run. */
  | ({ readonly kind: 'stuck'; readonly violated: boolean } & StuckElection)
  /** `sound` is true if Raft's guarantees apply: no bug is on, no user code runs and no property is violated. */
  | { readonly kind: 'everybodyDown'; readonly sound: boolean; readonly fullDisks: readonly NodeId[] }
  | {
      readonly kind: 'leads';
      readonly leader: NodeId;
      /** Other leaders of the same term. */
      readonly rivals: readonly NodeId[];
      readonly term: Term;
      readonly hindrance: LeaderCannotCommitReason | null;
      /** How many voters follow the leader. Set only if some nodes are in a later term but the leader can still commit. */
      readonly followed: { readonly by: number; readonly of: number } | null;
      readonly replaced: readonly SelfDeclaredLeader[];
      readonly challenge: HigherTermRivals | null;
      readonly task: OngoingLeaderOperation | null;
      readonly detail: LeaderHeadlineDetail;
      readonly hasOneWayCut: boolean;
      /** True if a node whose reachable peers may be listed lacks another node in its configuration. The list leaves that node out. */
      readonly hasOutsiders: boolean;
    }
  /** `wasLed` is true if a leader was already elected in this term or a later one. */
  | ({ readonly kind: 'election'; readonly wasLed: boolean; readonly detail: ElectionHeadlineDetail } & ElectionTally)
  | {
      readonly kind: 'tooFewUp';
      readonly up: number;
      readonly voters: number;
      readonly needed: number;
      readonly hasNonVoters: boolean;
      readonly isAnyDown: boolean;
      readonly fullDisks: readonly NodeId[];
    }
  /** There is no leader, and the pre-candidates in `askers` are holding a pre-vote (dissertation §9.6). */
  | {
      readonly kind: 'asking';
      readonly term: Term;
      /** Null if the askers are in different terms. */
      readonly nextTerm: Term | null;
      readonly askers: readonly NodeId[];
      readonly promised: VoteCount;
      readonly replaced: readonly SelfDeclaredLeader[];
    }
  /**
   * No event has happened yet, and the election timer of `node` will fire first, at time `at`. `voters` counts the other voters,
   * and `preVote` says whether it will start with a pre-vote.
   */
  | {
      readonly kind: 'beginning';
      readonly node: NodeId;
      readonly at: VirtualMs;
      readonly term: Term;
      readonly voters: number;
      readonly preVote: boolean;
    }
  | {
      readonly kind: 'quiet';
      readonly term: Term;
      readonly replaced: readonly SelfDeclaredLeader[];
      readonly detail: NoLeaderHeadlineDetail;
    };

/** A node that considers itself the leader of `term`. */
export interface SelfDeclaredLeader {
  readonly node: NodeId;
  readonly term: Term;
  /** True if it can still commit although a newer leader was elected. This is possible only with a bug switched on. */
  readonly commits?: boolean;
}

export interface ElectionHeadlineDetail {
  /** After a split vote, the node whose election timer fires next. */
  readonly next: NodeId | null;
  readonly absent: UnavailableNodes;
  /** The only candidate, if it cannot win. */
  readonly hopeless: NodeId | null;
  readonly hasOneWayCut: boolean;
  readonly replaced: readonly SelfDeclaredLeader[];
}

/** Extra information for the one-line summary of the cluster's state when there is neither a leader nor an election. */
export type NoLeaderHeadlineDetail =
  /** The run is in manual mode. `recorded` is true if it has recorded events after the cursor. */
  | { readonly kind: 'manual'; readonly inFlight: number; readonly recorded: boolean }
  | { readonly kind: 'timed'; readonly absent: UnavailableNodes; readonly next: NextTimeout | null };

/** Chooses the content of the headline that summarises this snapshot of the cluster, in a run with these Raft options. */
export function clusterHeadlineFacts(frame: Frame, options: RaftOptions): ClusterHeadlineFacts {
  if (frame.hidesConclusions !== true) return unmaskedHeadline(frame, options);
  const manual = frame.network.mode === 'manual';
  const leaders = frame.nodes
    .filter(({ role, status }) => role === 'leader' && status !== 'down')
    .sort((a, b) => b.currentTerm - a.currentTerm);
  return {
    kind: 'asked',
    leaders: leaders.map(({ id, currentTerm }) => ({ node: id, term: currentTerm })),
    absent: unavailableNodes(frame.nodes),
    axis: manual ? 'events' : 'time',
    at: manual ? frame.eventCount : frame.time,
  };
}

function unmaskedHeadline(frame: Frame, options: RaftOptions): ClusterHeadlineFacts {
  if (frame.nodes.length === 0) return { kind: 'starting' };
  if (!frame.nodes.some((node) => node.status !== 'down'))
    return { kind: 'everybodyDown', sound: raftGuaranteesApply(frame), fullDisks: fullDisksOf(frame.nodes) };
  const stuckElection = detectStuckElection(frame, options);
  if (stuckElection !== null) return { kind: 'stuck', violated: latestViolation(frame) !== null, ...stuckElection };
  const { leader } = leadershipInFrame(frame);
  if (leader !== null) return leaderHeadline(frame, leader, optionsOfNode({ options }, leader));
  const term = highestTerm(frame);
  const candidates = frame.nodes.filter((node) => isUp(node) && node.role === 'candidate' && node.currentTerm === term);
  if (candidates.length > 0) return electionHeadline(frame, candidates, term);
  return startHeadline(frame, term, options) ?? leaderlessHeadline(frame, term);
}

function leaderHeadline(frame: Frame, leader: NodeFrame, { checkQuorum }: RaftOptions): ClusterHeadlineFacts {
  const { rivals, blockedBy, replaced } = leadershipInFrame(frame);
  const { id, currentTerm: term, config } = leader;
  const challenge = findHigherTermRivals(frame, leader);
  const free = blockedBy === null && rivals.length === 0;
  const detail = leaderHeadlineDetail(frame, leader, checkQuorum);
  const described = frame.nodes.filter(({ id, role }) => role === 'leader' || (detail.kind === 'deposed' && detail.by === id));
  return {
    kind: 'leads',
    leader: id,
    rivals: rivals.map((rival) => rival.id),
    term,
    hindrance: blockedBy,
    followed:
      free && challenge !== null && config.votersOutgoing.length === 0
        ? { by: votersSupportingLeader(frame, leader).length, of: config.voters.length }
        : null,
    replaced: replacedLeaders(frame),
    challenge,
    task: free && replaced.length === 0 && challenge === null ? ongoingLeaderOperation(frame, leader) : null,
    detail,
    hasOneWayCut: hasOneWayCut(frame),
    hasOutsiders: described.some(({ id, config }) => otherMembers(config, id).length < frame.nodes.length - 1),
  };
}

function fullDisksOf(nodes: readonly NodeFrame[]): NodeId[] {
  return nodes.filter(({ diskMode }) => diskMode === 'full').map(({ id }) => id);
}

function hasOneWayCut(frame: Frame): boolean {
  return [...frame.cuts, ...(frame.deadLinks ?? [])].some(({ from, to }) => canSend(frame, to, from));
}

function replacedLeaders(frame: Frame): SelfDeclaredLeader[] {
  const { replaced, old } = leadershipInFrame(frame);
  return replaced.map(({ id, currentTerm }) => ({ node: id, term: currentTerm, ...(old.has(id) ? null : { commits: true }) }));
}

function electionHeadline(frame: Frame, candidates: readonly NodeFrame[], term: Term): ClusterHeadlineFacts {
  const vote = tallyElection(frame, candidates, term);
  const only = candidates.length === 1 ? candidates[0] : undefined;
  return {
    kind: 'election',
    wasLed: (frame.ledTerm ?? 0) >= term,
    ...vote,
    detail: {
      next: vote.split ? (predictFirstTimeout(frame)?.id ?? null) : null,
      absent: unavailableNodes(frame.nodes),
      hopeless: only !== undefined && !canWinElection(frame, only) ? only.id : null,
      hasOneWayCut: hasOneWayCut(frame),
      replaced: replacedLeaders(frame),
    },
  };
}

/** The next election timeout. `first` is false if something else, such as a recorded command or a heartbeat, may come before it. */
interface NextTimeout {
  readonly node: NodeId;
  readonly term: Term;
  readonly first: boolean;
}

function nextTimeout(frame: Frame): NextTimeout | null {
  const node = firstToTimeOut(frame);
  if (node === null) return null;
  const first =
    node === predictFirstTimeout(frame) &&
    (frame.inFlightCount > 0 || frame.nextEventAt === null || (node.electionAt ?? 0) <= frame.nextEventAt);
  return { node: node.id, term: node.currentTerm + 1, first };
}

/**
 * Returns the headline for a run before its first event. Null if an event has happened, or the first event will not be an
 * election timeout.
 */
function startHeadline(frame: Frame, term: Term, { preVote }: RaftOptions): ClusterHeadlineFacts | null {
  const next = firstToTimeOut(frame);
  if (frame.eventCount > 0 || next === null || next.electionAt === null || next.electionAt !== frame.nextEventAt) return null;
  const others = allVoters(next.config).filter((voter) => voter !== next.id);
  return {
    kind: 'beginning',
    node: next.id,
    at: next.electionAt,
    term: term + 1,
    voters: others.length,
    preVote: next.options?.preVote ?? preVote,
  };
}

function leaderlessHeadline(frame: Frame, term: Term): ClusterHeadlineFacts {
  const { config } = displayedClusterMembership(frame);
  const voters = frame.nodes.filter(({ id }) => allVoters(config).includes(id));
  const running = frame.nodes.filter(isAvailable);
  const up = voters.filter(isAvailable).length;
  const needed = votesForMajority(config, frame);
  // A node that hasn't got the latest configuration may win by an earlier one.
  if (
    up < needed &&
    !running.some((node) =>
      isMajority(
        frame,
        node.config,
        running.map(({ id }) => id),
      ),
    )
  )
    return {
      kind: 'tooFewUp',
      up,
      voters: voters.length,
      needed,
      hasNonVoters: voters.length < frame.nodes.length,
      fullDisks: fullDisksOf(voters),
      isAnyDown: voters.some(({ status }) => status === 'down'),
    };
  const replaced = replacedLeaders(frame);
  const preCandidates = preCandidatesIn(frame);
  const [preCandidate] = preCandidates;
  if (preCandidate !== undefined) {
    const promised = countVotes(preCandidate.config, (voter) => preCandidate.votes[voter] === true, preCandidate);
    const nextTerm = preCandidates.every(({ currentTerm }) => currentTerm === preCandidate.currentTerm)
      ? preCandidate.currentTerm + 1
      : null;
    return { kind: 'asking', term, nextTerm, askers: preCandidates.map(({ id }) => id), promised, replaced };
  }
  if (frame.network.mode === 'manual')
    return {
      kind: 'quiet',
      term,
      replaced,
      detail: { kind: 'manual', inFlight: frame.inFlightCount, recorded: frame.eventCount < frame.endEvents },
    };
  return {
    kind: 'quiet',
    term,
    replaced,
    detail: { kind: 'timed', absent: unavailableNodes(frame.nodes), next: nextTimeout(frame) },
  };
}
