/**
 * Chooses the most important thing to say about a cluster at one moment, such as who leads or who is campaigning, for the
 * headline above the cluster diagram. The result is data, which the i18n layer puts into words.
 */
import { allVoters } from '../../../raft/quorum.ts';
import type { NodeId, RaftOptions, Term } from '../../../raft/types.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { clusterConfig } from '../members/memberFacts.ts';
import { latestViolation } from '../brokenInvariants.ts';
import { highestTerm, isSound, leadership, votesNeeded } from '../clusterFacts.ts';
import { followersOf, type Hindrance, isUp } from '../whoLeads.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';
import type { TimelineAxis } from '../timeline/timelineData.ts';
import { stuck, type Stuck } from '../stuck.ts';
import {
  type Absent,
  absentOf,
  canWin,
  type Challenge,
  challengeOf,
  firstToTimeOut,
  type Vote,
  voteOf,
  votersUp,
} from './electionFacts.ts';
import { askersIn, leaderDetail, leaderTask, type LeaderDetail, type LeaderTask } from './leaderFacts.ts';

/** The content of the headline, with one variant for each situation that a cluster can be in. */
export type HeadlineFacts =
  | { readonly kind: 'starting' }
  /** A lesson is hiding conclusions, so only the self-declared leaders and the unavailable nodes are listed. */
  | {
      readonly kind: 'asked';
      readonly leaders: readonly LedOnce[];
      readonly absent: Absent;
      readonly axis: TimelineAxis;
      readonly at: number;
    }
  /** No leader is elected although one could be. `violated` is true if a property has been violated in this run. */
  | ({ readonly kind: 'stuck'; readonly violated: boolean } & Stuck)
  /** `sound` is true if Raft's guarantees apply: no bug is on, no user code runs and no property is violated. */
  | { readonly kind: 'everybodyDown'; readonly sound: boolean }
  | {
      readonly kind: 'leads';
      readonly leader: NodeId;
      /** Other leaders of the same term. */
      readonly rivals: readonly NodeId[];
      readonly term: Term;
      readonly hindrance: Hindrance | null;
      /** How many voters follow the leader. Set only if some nodes are in a later term but the leader can still commit. */
      readonly followed: { readonly by: number; readonly of: number } | null;
      readonly replaced: readonly LedOnce[];
      readonly challenge: Challenge | null;
      readonly task: LeaderTask | null;
      readonly detail: LeaderDetail;
    }
  | ({ readonly kind: 'election'; readonly detail: ElectionDetail } & Vote)
  | { readonly kind: 'tooFewUp'; readonly up: number; readonly voters: number; readonly needed: number }
  /** There is no leader, and the pre-candidates in `askers` are holding a pre-vote (dissertation §9.6). */
  | {
      readonly kind: 'asking';
      readonly term: Term;
      readonly nextTerm: Term;
      readonly askers: readonly NodeId[];
      readonly promised: VoteCount;
      readonly replaced: readonly LedOnce[];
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
  | { readonly kind: 'quiet'; readonly term: Term; readonly replaced: readonly LedOnce[]; readonly detail: QuietDetail };

/** A node that considers itself the leader of `term`. */
export interface LedOnce {
  readonly node: NodeId;
  readonly term: Term;
  /** True if it can still commit although a newer leader was elected. This is possible only with a bug switched on. */
  readonly commits?: boolean;
}

export interface ElectionDetail {
  /** After a split vote, the node whose election timer fires next. */
  readonly next: NodeId | null;
  readonly absent: Absent;
  /** The only candidate, if it cannot win. */
  readonly hopeless: NodeId | null;
  readonly replaced: readonly LedOnce[];
}

/** Extra information for the headline when there is neither a leader nor an election. */
export type QuietDetail =
  /** The run is in manual mode. `recorded` is true if it has recorded events after the cursor. */
  | { readonly kind: 'manual'; readonly inFlight: number; readonly recorded: boolean }
  | { readonly kind: 'timed'; readonly absent: Absent; readonly next: NextTimeout | null };

/** Chooses the content of the headline for this frame, in a run with these Raft options. */
export function headlineFacts(frame: Frame, options: RaftOptions): HeadlineFacts {
  if (frame.hidesConclusions !== true) return factsOfMoment(frame, options);
  const manual = frame.network.mode === 'manual';
  const leaders = frame.nodes
    .filter(({ role, status }) => role === 'leader' && status !== 'down')
    .sort((a, b) => b.currentTerm - a.currentTerm);
  return {
    kind: 'asked',
    leaders: leaders.map(({ id, currentTerm }) => ({ node: id, term: currentTerm })),
    absent: absentOf(frame.nodes),
    axis: manual ? 'events' : 'time',
    at: manual ? frame.eventCount : frame.time,
  };
}

function factsOfMoment(frame: Frame, options: RaftOptions): HeadlineFacts {
  if (frame.nodes.length === 0) return { kind: 'starting' };
  if (!frame.nodes.some((node) => node.status !== 'down')) return { kind: 'everybodyDown', sound: isSound(frame) };
  const still = stuck(frame, options);
  if (still !== null) return { kind: 'stuck', violated: latestViolation(frame) !== null, ...still };
  const { leader } = leadership(frame);
  if (leader !== null) return leads(frame, leader, options);
  const term = highestTerm(frame);
  const candidates = frame.nodes.filter((node) => isUp(node) && node.role === 'candidate' && node.currentTerm === term);
  if (candidates.length > 0) return election(frame, candidates, term);
  return beginning(frame, term, options) ?? nobodyLeads(frame, term);
}

function leads(frame: Frame, leader: NodeFrame, { checkQuorum }: RaftOptions): HeadlineFacts {
  const { rivals, hindrance, replaced } = leadership(frame);
  const { id, currentTerm: term, config } = leader;
  const challenge = challengeOf(frame, leader);
  const free = hindrance === null && rivals.length === 0;
  return {
    kind: 'leads',
    leader: id,
    rivals: rivals.map((rival) => rival.id),
    term,
    hindrance,
    followed:
      free && challenge !== null && config.votersOutgoing.length === 0
        ? { by: followersOf(frame, leader).length, of: config.voters.length }
        : null,
    replaced: replacedIn(frame),
    challenge,
    task: free && replaced.length === 0 && challenge === null ? leaderTask(frame, leader) : null,
    detail: leaderDetail(frame, leader, checkQuorum),
  };
}

function replacedIn(frame: Frame): LedOnce[] {
  const { replaced, old } = leadership(frame);
  return replaced.map(({ id, currentTerm }) => ({ node: id, term: currentTerm, ...(old.has(id) ? null : { commits: true }) }));
}

function election(frame: Frame, candidates: readonly NodeFrame[], term: Term): HeadlineFacts {
  const vote = voteOf(frame, candidates, term);
  const only = candidates.length === 1 ? candidates[0] : undefined;
  return {
    kind: 'election',
    ...vote,
    detail: {
      next: vote.split ? (firstToTimeOut(frame)?.id ?? null) : null,
      absent: absentOf(frame.nodes),
      hopeless: only !== undefined && !canWin(frame, only) ? only.id : null,
      replaced: replacedIn(frame),
    },
  };
}

/** The next election timeout. `first` is false if something else, such as a recorded command, is known to come before it. */
interface NextTimeout {
  readonly node: NodeId;
  readonly term: Term;
  readonly first: boolean;
}

function nextTimeout(frame: Frame, term: Term): NextTimeout | null {
  const node = firstToTimeOut(frame);
  if (node === null) return null;
  const first = frame.inFlightCount > 0 || frame.nextEventAt === null || (node.electionAt ?? 0) <= frame.nextEventAt;
  return { node: node.id, term: Math.max(term, node.currentTerm) + 1, first };
}

/**
 * Returns the headline for a run before its first event. Null if an event has happened, or the first event will not be an
 * election timeout.
 */
function beginning(frame: Frame, term: Term, { preVote }: RaftOptions): HeadlineFacts | null {
  const next = firstToTimeOut(frame);
  if (frame.eventCount > 0 || next === null || next.electionAt === null || next.electionAt !== frame.nextEventAt) return null;
  const others = allVoters(next.config).filter((voter) => voter !== next.id);
  return { kind: 'beginning', node: next.id, at: next.electionAt, term: term + 1, voters: others.length, preVote };
}

function nobodyLeads(frame: Frame, term: Term): HeadlineFacts {
  const { config } = clusterConfig(frame);
  const up = votersUp(frame);
  const needed = votesNeeded(config, frame);
  if (up < needed) return { kind: 'tooFewUp', up, voters: allVoters(config).length, needed };
  const replaced = replacedIn(frame);
  const askers = askersIn(frame);
  const [asker] = askers;
  if (asker !== undefined) {
    const promised = countVotes(asker.config, (voter) => asker.votes[voter] === true, frame);
    return { kind: 'asking', term, nextTerm: asker.currentTerm + 1, askers: askers.map(({ id }) => id), promised, replaced };
  }
  if (frame.network.mode === 'manual')
    return {
      kind: 'quiet',
      term,
      replaced,
      detail: { kind: 'manual', inFlight: frame.inFlightCount, recorded: frame.eventCount < frame.endEvents },
    };
  return { kind: 'quiet', term, replaced, detail: { kind: 'timed', absent: absentOf(frame.nodes), next: nextTimeout(frame, term) } };
}
