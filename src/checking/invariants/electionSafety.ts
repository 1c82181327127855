// Checks the invariants about votes and elections: Election Safety (1), One Vote (2), Votes For Oneself (12) and Won Elections (16).

import type { PreVoteReply, RequestVoteReply } from '../../raft/messages.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { WhereVoteWasSeen } from '../../trace/verdict.ts';
import { lastEntryOf, lastIndexOf, type ObservedDisk, type ObservedNodeMemory } from '../logView.ts';
import { hasQuorum } from '../quorums.ts';
import type { InvariantCheckContext, PreviousNodeState } from '../checkContext.ts';

// Invariants 1 and 12: Election Safety and Votes For Oneself (paper §5.2).

/**
 * Checks that a leader has voted for itself, and that a new leader has a quorum of votes and is the only one in its term. Call it
 * when a node's role, term or vote has changed. Returns true if the node has just been elected.
 */
export function checkLeaderWasElected(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory): boolean {
  if (node.role !== 'leader') return false;
  if (node.votedFor !== node.id) {
    context.report(
      'Votes For Oneself',
      { kind: 'leadsWithoutOwnVote', node: node.id, term: node.currentTerm, votedFor: node.votedFor },
      [node.id],
      null,
    );
  }
  if (previous.role === 'leader' && previous.currentTerm === node.currentTerm) return false;
  recordLeader(context, node);
  checkLeaderHasQuorum(context, previous, node);
  return true;
}

/**
 * Checks that a new leader has the votes of a quorum of the configuration in which it campaigned. Another node's vote counts only
 * if it is on that node's disk or was sent in a message.
 */
function checkLeaderHasQuorum(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory): void {
  const config = previous.config ?? node.config;
  const { ids, ghost, observed } = context;
  const voted = (id: NodeId): boolean => {
    if (id === node.id) return node.votedFor === id;
    const at = ids.indexOf(id);
    if (ghost.votes[at]?.get(node.currentTerm) === node.id) return true;
    // The voter may have lost its disk since it sent the vote.
    if (context.previousStates[at]?.lostDisk && previous.votesReceived.includes(id)) return true;
    const disk = observed[at]?.disk;
    return disk?.currentTerm === node.currentTerm && disk.votedFor === node.id;
  };
  if (hasQuorum(config, voted)) return;
  const voters = [...new Set([...config.voters, ...config.votersOutgoing])].filter(voted);
  context.report(
    'Election Safety',
    { kind: 'electedWithoutQuorum', node: node.id, term: node.currentTerm, voters, config },
    [node.id],
    null,
  );
}

function recordLeader(context: InvariantCheckContext, node: ObservedNodeMemory): void {
  const { ghost } = context;
  const term = node.currentTerm;
  const before = ghost.leaders.get(term);
  if (before !== undefined && before.node !== node.id) {
    context.report('Election Safety', { kind: 'secondLeader', node: node.id, term, first: before.node }, [before.node, node.id], null);
    return;
  }
  const { log } = node;
  ghost.leaders.set(term, {
    node: node.id,
    lastIndex: lastIndexOf(log),
    lastTerm: lastEntryOf(log)?.term ?? log.snapshotTerm,
    log: ghost.copyLogIfNeeded(log),
  });
  ghost.highestLedTerm = Math.max(ghost.highestLedTerm, term);
}

// Invariant 2: One Vote (paper §5.2).
//
// A node must keep its vote for the rest of the term, in memory too, because after clearing it the node could vote again. A vote
// becomes binding once it is durable or has been sent, either as a granted reply or as a candidate's own RequestVote. A vote that
// existed only in memory may change after a crash, since no other node knew of it.
//
// Two ways of changing a vote can't produce a second leader, and some Raft implementations use them (`isVoteForElectedLeader` and
// `isSelfVoteWithdrawn`). They are allowed in user code. The built-in Raft uses neither, so there they are reported.
//
// A node that saves its new term before it updates its vote puts a vote on disk that it never cast in that term. No other node has
// heard of that vote, so it isn't binding, and is reported as `savesOldVote`.

/**
 * Returns true if user code votes for the node that has already won the term. Such a vote elects nobody; the earlier vote stays
 * binding.
 */
function isVoteForElectedLeader({ ghost, previousStates }: InvariantCheckContext, at: number, term: Term, vote: NodeId | null): boolean {
  return previousStates[at]?.runsUserCode === true && vote !== null && ghost.leaders.get(term)?.node === vote;
}

/**
 * Returns true if `vote` is the self-vote of a candidate that runs user code and has given up without winning. Only the candidate
 * itself counts that vote, so it can safely vote again in the same term.
 */
export function isSelfVoteWithdrawn(
  { ghost, ids, observed, previousStates }: InvariantCheckContext,
  at: number,
  term: Term,
  vote: NodeId,
): boolean {
  if (previousStates[at]?.runsUserCode !== true || vote !== ids[at] || ghost.leaders.get(term)?.node === vote) return false;
  const node = observed[at]?.node;
  return node?.currentTerm !== term || (node.role !== 'candidate' && node.role !== 'leader');
}

/** Checks that a node hasn't cleared or changed its in-memory vote within a term. Call it whenever the term or the vote has changed. */
export function checkVoteNotChanged(
  context: InvariantCheckContext,
  at: number,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  event: TraceEvent | null,
): void {
  const { currentTerm: term, votedFor: vote } = node;
  const votes = context.ghost.votes[at];
  const earlierVote = term === previous.currentTerm ? previous.voteInTerm : null;
  previous.voteInTerm = vote ?? earlierVote;
  const bound = votes?.get(term);
  const before = earlierVote ?? bound ?? null;
  if (before === null || before === vote) return;
  if (isVoteForElectedLeader(context, at, term, vote)) {
    previous.voteInTerm = earlierVote;
    return;
  }
  // No Raft withdraws because it was granted a vote. Code that seems to do so is clearing its vote on every message of its term.
  const received = event?.kind === 'deliver' ? event.message?.message : undefined;
  const wasGranted = received?.type === 'RequestVoteReply' && received.voteGranted;
  if (!wasGranted && isSelfVoteWithdrawn(context, at, term, before)) return;
  if (vote === null) {
    context.report('One Vote', { kind: 'voteTakenBack', node: node.id, term, votedFor: before }, [...new Set([node.id, before])], null);
    return;
  }
  reportSecondVote(context, node.id, term, before, vote, 'memory');
  // Record the later vote, so that one double vote is reported only once.
  if (bound !== undefined) votes?.set(term, vote);
}

/** Checks that a step which enters a new term doesn't first save that term with the old vote. Call it when the term has risen. */
export function checkOldVoteNotSaved(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  { persist }: TraceEvent,
): void {
  const { currentTerm: earlierTerm, votedFor } = previous;
  if (votedFor === null) return;
  const term = node.currentTerm;
  const savedVotes = persist.flatMap(({ hardState }) => (hardState?.currentTerm === term ? [hardState.votedFor] : []));
  if (savedVotes[0] !== votedFor || [...savedVotes, node.votedFor].every((vote) => vote === votedFor)) return;
  // Only a few violations of a property are kept, so repeating this one could hide a real second vote.
  if (context.previousStates.every(({ carriedVotes }) => carriedVotes.length === 0))
    context.report('One Vote', { kind: 'savesOldVote', node: node.id, term, votedFor, earlierTerm }, [node.id], null);
  previous.carriedVotes = [...previous.carriedVotes.filter((each) => each.term >= previous.diskTerm), { term, votedFor }];
}

/** Records the vote on a node's disk as binding, unless it was only carried over from an earlier term. */
export function recordVoteOnDisk(context: InvariantCheckContext, at: number, previous: PreviousNodeState, disk: ObservedDisk): void {
  const { currentTerm, votedFor } = disk;
  if (votedFor === null || previous.carriedVotes.some((each) => each.term === currentTerm && each.votedFor === votedFor)) return;
  recordDurableVote(context, at, currentTerm, votedFor, 'disk');
}

/**
 * Records that the node at position `at` has durably saved or sent its vote for `candidate` in `term`, and reports a violation if
 * it has already voted for another node. `shown` says where the vote was observed.
 */
export function recordDurableVote(
  context: InvariantCheckContext,
  at: number,
  term: Term,
  candidate: NodeId,
  shown: Exclude<WhereVoteWasSeen, 'memory'>,
): void {
  const votes = context.ghost.votes[at];
  if (votes === undefined) return;
  const bound = votes.get(term);
  if (bound === candidate) return;
  if (bound !== undefined) {
    if (isVoteForElectedLeader(context, at, term, candidate)) return;
    if (!isSelfVoteWithdrawn(context, at, term, bound)) reportSecondVote(context, context.ids[at] ?? '', term, bound, candidate, shown);
  }
  votes.set(term, candidate);
}

function reportSecondVote(
  context: InvariantCheckContext,
  voter: NodeId,
  term: Term,
  first: NodeId,
  second: NodeId,
  shown: WhereVoteWasSeen,
): void {
  const nodes = [...new Set([voter, first, second])];
  context.report('One Vote', { kind: 'secondVote', node: voter, term, first, second, shown }, nodes, null);
}

// The second half of invariant 12 (dissertation §9.6): asking for or granting a pre-vote changes neither term nor vote, and with
// PreVote enabled a node starts an election only after a quorum of pre-votes.

/** Records that a node has sent a PreVote of `round`. A new round discards the pre-votes received so far. */
export function recordPreVoteRound(previous: PreviousNodeState | undefined, round: number): void {
  if (previous === undefined || round === previous.preVoteRound) return;
  previous.preVoteRound = round;
  previous.preVotes = [];
}

/** Records a granted pre-vote that a pre-candidate has received, if it belongs to the current term and round. */
export function recordPreVote(previous: PreviousNodeState, { from, forTerm, round, voteGranted }: PreVoteReply): void {
  if (previous.role !== 'preCandidate' || !voteGranted || forTerm !== previous.currentTerm + 1 || round !== previous.preVoteRound) return;
  if (!previous.preVotes.includes(from)) previous.preVotes = [...previous.preVotes, from];
}

/**
 * Checks that handling a pre-vote message didn't wrongly change the node's term or vote, and that with PreVote enabled a new
 * candidate had a quorum of pre-votes. Call it when `event` has changed the term or the vote.
 */
export function checkPreVoteRules(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  event: TraceEvent,
): void {
  const message = event.kind === 'deliver' ? (event.message?.message ?? null) : null;
  const type = message?.type ?? null;
  if (type === 'PreVote') {
    reportPreVoteChangedState(context, previous, node, 'answers');
    return;
  }
  const campaigns = node.currentTerm > previous.currentTerm && node.votedFor === node.id;
  if (message?.type === 'PreVoteReply' && !campaigns) {
    // The only change allowed is adopting the later term of the reply.
    const learned = node.currentTerm === message.term && node.currentTerm > previous.currentTerm && node.votedFor === null;
    if (!learned) reportPreVoteChangedState(context, previous, node, 'hears');
    return;
  }
  // The target of a leadership transfer skips the pre-vote (dissertation §3.10).
  if (campaigns && node.options.preVote && type !== 'TimeoutNow') checkPreVoteQuorum(context, previous, node);
}

function checkPreVoteQuorum(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory): void {
  const config = previous.config ?? node.config;
  const has = (id: NodeId): boolean => id === node.id || previous.preVotes.includes(id);
  if (hasQuorum(config, has)) return;
  const voters = [...new Set([...config.voters, ...config.votersOutgoing])].filter(has);
  context.report('Votes For Oneself', { kind: 'campaignsUnasked', node: node.id, term: node.currentTerm, voters }, [node.id], null);
}

function reportPreVoteChangedState(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  did: 'answers' | 'hears',
): void {
  const before = { term: previous.currentTerm, votedFor: previous.votedFor };
  const after = { term: node.currentTerm, votedFor: node.votedFor };
  context.report('Votes For Oneself', { kind: 'preVoteBinds', node: node.id, did, before, after }, [node.id], null);
}

// Invariant 16: Won Elections (paper §5.2).
//
// A candidate that has received the votes of a majority must become leader. Other nodes' votes are counted from the replies
// delivered to it. Its own vote counts once it is on disk and the process has handled the completion of all its writes. The
// exception is a candidate that delays its own vote because the old leader may still hold a read lease; it sets `ownVoteAt`.

/** Records a granted vote that a candidate has received, if it belongs to the current term. */
export function recordReceivedVote(previous: PreviousNodeState, { from, forTerm, voteGranted }: RequestVoteReply): void {
  if (previous.role !== 'candidate' || !voteGranted || forTerm !== previous.currentTerm) return;
  if (!previous.votesReceived.includes(from)) previous.votesReceived = [...previous.votesReceived, from];
}

/**
 * Updates the count of disk writes that a node has issued and not yet seen complete. A frozen node sees completions only after it
 * resumes.
 */
export function trackPendingWrites(previous: PreviousNodeState, { status }: ReadonlyNodeView, { kind, persist }: TraceEvent): void {
  if (kind === 'disk' && status === 'up' && previous.pendingWrites > 0) previous.pendingWrites -= 1;
  previous.pendingWrites += persist.length;
}

/**
 * Reports a violation if a node is still a candidate although it has a quorum of votes. Call it after each of the candidate's
 * events, once `previous`, the checker's record of the node's state, has been updated.
 */
export function checkMajorityBecomesLeader(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  { disk }: ReadonlyNodeView,
): void {
  const { id, config, currentTerm: term } = node;
  const ownVote = previous.pendingWrites === 0 && disk.currentTerm === term && disk.votedFor === id && node.ownVoteAt === null;
  const has = (voter: NodeId): boolean => (voter === id ? ownVote : previous.votesReceived.includes(voter));
  if (!hasQuorum(config, has)) return;
  const voters = [...new Set([...config.voters, ...config.votersOutgoing])].filter(has);
  context.report('Won Elections', { kind: 'wonAndDoesNotLead', node: id, term, voters, config }, [id], null);
}
