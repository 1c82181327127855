// Checks the invariants about votes and elections: Election Safety (1), One Vote (2), Votes For Oneself (12) and Won Elections (16).

import type { PreVoteReply, RequestVoteReply } from '../../raft/messages.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { VoteShown } from '../../trace/verdict.ts';
import { hasQuorum, lastEntryOf, lastIndexOf, type SeenNode } from '../logView.ts';
import type { Scene, Shadow } from '../shadow.ts';

// Invariants 1 and 12: Election Safety and Votes For Oneself (paper §5.2).

/**
 * Checks that a leader has voted for itself, and that a new leader has a quorum of votes and is the only one in its term. Call it
 * when a node's role, term or vote has changed. Returns true if the node has just been elected.
 */
export function checkLeadership(scene: Scene, s: Shadow, n: SeenNode): boolean {
  if (n.role !== 'leader') return false;
  if (n.votedFor !== n.id) {
    scene.report('Votes For Oneself', { kind: 'leadsWithoutOwnVote', node: n.id, term: n.currentTerm, votedFor: n.votedFor }, [n.id], null);
  }
  if (s.role === 'leader' && s.currentTerm === n.currentTerm) return false;
  noteLeader(scene, n);
  checkVotes(scene, s, n);
  return true;
}

/**
 * Checks that a new leader has the votes of a quorum of the configuration in which it campaigned. Another node's vote counts only
 * if it is on that node's disk or was sent in a message.
 */
function checkVotes(scene: Scene, s: Shadow, n: SeenNode): void {
  const config = s.config ?? n.config;
  const { ids, ghost, observed } = scene;
  const voted = (id: NodeId): boolean => {
    if (id === n.id) return n.votedFor === id;
    const at = ids.indexOf(id);
    if (ghost.votes[at]?.get(n.currentTerm) === n.id) return true;
    const disk = observed[at]?.disk;
    return disk?.currentTerm === n.currentTerm && disk.votedFor === n.id;
  };
  if (hasQuorum(config, voted)) return;
  const voters = [...new Set([...config.voters, ...config.votersOutgoing])].filter(voted);
  scene.report('Election Safety', { kind: 'electedWithoutQuorum', node: n.id, term: n.currentTerm, voters, config }, [n.id], null);
}

function noteLeader(scene: Scene, n: SeenNode): void {
  const { ghost } = scene;
  const term = n.currentTerm;
  const before = ghost.leaders.get(term);
  if (before !== undefined && before.node !== n.id) {
    scene.report('Election Safety', { kind: 'secondLeader', node: n.id, term, first: before.node }, [before.node, n.id], null);
    return;
  }
  const { log } = n;
  ghost.leaders.set(term, {
    node: n.id,
    lastIndex: lastIndexOf(log),
    lastTerm: lastEntryOf(log)?.term ?? log.snapshotTerm,
    log: ghost.kept(log),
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

/**
 * Returns true if user code votes for the node that has already won the term. Such a vote elects nobody; the earlier vote stays
 * binding.
 */
function isForElected({ ghost, shadows }: Scene, at: number, term: Term, vote: NodeId | null): boolean {
  return shadows[at]?.isOwn === true && vote !== null && ghost.leaders.get(term)?.node === vote;
}

/**
 * Returns true if `vote` is the self-vote of a candidate that runs user code and has given up without winning. Only the candidate
 * itself counts that vote, so it can safely vote again in the same term.
 */
export function isWithdrawn({ ghost, ids, observed, shadows }: Scene, at: number, term: Term, vote: NodeId): boolean {
  if (shadows[at]?.isOwn !== true || vote !== ids[at] || ghost.leaders.get(term)?.node === vote) return false;
  const node = observed[at]?.node;
  return node?.currentTerm !== term || (node.role !== 'candidate' && node.role !== 'leader');
}

/** Checks that a node hasn't cleared or changed its in-memory vote within a term. Call it whenever the term or the vote has changed. */
export function checkVoteInMemory(scene: Scene, at: number, s: Shadow, n: SeenNode, event: TraceEvent | null): void {
  const { currentTerm: term, votedFor: vote } = n;
  const votes = scene.ghost.votes[at];
  const kept = term === s.currentTerm ? s.keptVote : null;
  s.keptVote = vote ?? kept;
  const bound = votes?.get(term);
  const before = kept ?? bound ?? null;
  if (before === null || before === vote) return;
  if (isForElected(scene, at, term, vote)) {
    s.keptVote = kept;
    return;
  }
  // No Raft withdraws because it was granted a vote. Code that seems to do so is clearing its vote on every message of its term.
  const heard = event?.kind === 'deliver' ? event.message?.message : undefined;
  const wasGranted = heard?.type === 'RequestVoteReply' && heard.voteGranted;
  if (!wasGranted && isWithdrawn(scene, at, term, before)) return;
  if (vote === null) {
    scene.report('One Vote', { kind: 'voteTakenBack', node: n.id, term, votedFor: before }, [...new Set([n.id, before])], null);
    return;
  }
  reportSecondVote(scene, n.id, term, before, vote, 'memory');
  // Record the later vote, so that one double vote is reported only once.
  if (bound !== undefined) votes?.set(term, vote);
}

/**
 * Records that the node at position `at` has durably saved or sent its vote for `candidate` in `term`, and reports a violation if
 * it has already voted for another node. `shown` says where the vote was observed.
 */
export function bindVote(scene: Scene, at: number, term: Term, candidate: NodeId, shown: Exclude<VoteShown, 'memory'>): void {
  const votes = scene.ghost.votes[at];
  if (votes === undefined) return;
  const bound = votes.get(term);
  if (bound === candidate) return;
  if (bound !== undefined) {
    if (isForElected(scene, at, term, candidate)) return;
    if (!isWithdrawn(scene, at, term, bound)) reportSecondVote(scene, scene.ids[at] ?? '', term, bound, candidate, shown);
  }
  votes.set(term, candidate);
}

function reportSecondVote(scene: Scene, voter: NodeId, term: Term, first: NodeId, second: NodeId, shown: VoteShown): void {
  const nodes = [...new Set([voter, first, second])];
  scene.report('One Vote', { kind: 'secondVote', node: voter, term, first, second, shown }, nodes, null);
}

// The second half of invariant 12 (dissertation §9.6): asking for or granting a pre-vote changes neither term nor vote, and with
// PreVote enabled a node starts an election only after a quorum of pre-votes.

/** Records that a node has sent a PreVote of `round`. A new round discards the pre-votes received so far. */
export function notePreVoteRound(s: Shadow | undefined, round: number): void {
  if (s === undefined || round === s.preVoteRound) return;
  s.preVoteRound = round;
  s.preVotes = [];
}

/** Records a granted pre-vote that a pre-candidate has received, if it belongs to the current term and round. */
export function notePreVote(s: Shadow, { from, forTerm, round, voteGranted }: PreVoteReply): void {
  if (s.role !== 'preCandidate' || !voteGranted || forTerm !== s.currentTerm + 1 || round !== s.preVoteRound) return;
  if (!s.preVotes.includes(from)) s.preVotes = [...s.preVotes, from];
}

/**
 * Checks that handling a pre-vote message didn't wrongly change the node's term or vote, and that with PreVote enabled a new
 * candidate had a quorum of pre-votes. Call it when `event` has changed the term or the vote.
 */
export function checkPreVote(scene: Scene, s: Shadow, n: SeenNode, event: TraceEvent): void {
  const message = event.kind === 'deliver' ? (event.message?.message ?? null) : null;
  const type = message?.type ?? null;
  if (type === 'PreVote') {
    reportChanged(scene, s, n, 'answers');
    return;
  }
  const campaigns = n.currentTerm > s.currentTerm && n.votedFor === n.id;
  if (message?.type === 'PreVoteReply' && !campaigns) {
    // The only change allowed is adopting the later term of the reply.
    const learned = n.currentTerm === message.term && n.currentTerm > s.currentTerm && n.votedFor === null;
    if (!learned) reportChanged(scene, s, n, 'hears');
    return;
  }
  // The target of a leadership transfer skips the pre-vote (dissertation §3.10).
  if (campaigns && n.options.preVote && type !== 'TimeoutNow') checkCampaign(scene, s, n);
}

function checkCampaign(scene: Scene, s: Shadow, n: SeenNode): void {
  const config = s.config ?? n.config;
  const has = (id: NodeId): boolean => id === n.id || s.preVotes.includes(id);
  if (hasQuorum(config, has)) return;
  const voters = [...new Set([...config.voters, ...config.votersOutgoing])].filter(has);
  scene.report('Votes For Oneself', { kind: 'campaignsUnasked', node: n.id, term: n.currentTerm, voters }, [n.id], null);
}

function reportChanged(scene: Scene, s: Shadow, n: SeenNode, did: 'answers' | 'hears'): void {
  const before = { term: s.currentTerm, votedFor: s.votedFor };
  const after = { term: n.currentTerm, votedFor: n.votedFor };
  scene.report('Votes For Oneself', { kind: 'preVoteBinds', node: n.id, did, before, after }, [n.id], null);
}

// Invariant 16: Won Elections (paper §5.2).
//
// A candidate that has received the votes of a majority must become leader. Other nodes' votes are counted from the replies
// delivered to it. Its own vote counts once it is on disk and the process has handled the completion of all its writes. The
// exception is a candidate that delays its own vote because the old leader may still hold a read lease; it sets `ownVoteAt`.

/** Records a granted vote that a candidate has received, if it belongs to the current term. */
export function noteVote(s: Shadow, { from, forTerm, voteGranted }: RequestVoteReply): void {
  if (s.role !== 'candidate' || !voteGranted || forTerm !== s.currentTerm) return;
  if (!s.votesHeard.includes(from)) s.votesHeard = [...s.votesHeard, from];
}

/**
 * Updates the count of disk writes that a node has issued and not yet seen complete. A frozen node sees completions only after it
 * resumes.
 */
export function noteWrites(s: Shadow, { status }: ObservedNode, { kind, persist }: TraceEvent): void {
  if (kind === 'disk' && status === 'up' && s.writesUnheard > 0) s.writesUnheard -= 1;
  s.writesUnheard += persist.length;
}

/**
 * Reports a violation if a node is still a candidate although it has a quorum of votes. Call it after each of the candidate's
 * events, once `previous` has been updated.
 */
export function checkWon(scene: Scene, s: Shadow, n: SeenNode, { disk }: ObservedNode): void {
  const { id, config, currentTerm: term } = n;
  const ownVote = s.writesUnheard === 0 && disk.currentTerm === term && disk.votedFor === id && n.ownVoteAt === null;
  const has = (voter: NodeId): boolean => (voter === id ? ownVote : s.votesHeard.includes(voter));
  if (!hasQuorum(config, has)) return;
  const voters = [...new Set([...config.voters, ...config.votersOutgoing])].filter(has);
  scene.report('Won Elections', { kind: 'wonAndDoesNotLead', node: id, term, voters, config }, [id], null);
}
