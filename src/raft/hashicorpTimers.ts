/**
 * Implements the `hashicorpTimers` option, which times elections as hashicorp/raft (Consul, Nomad, Vault) does instead of as the
 * paper does.
 *
 * A follower's timer runs freely: messages from the leader don't restart it. Each time it fires, the follower checks when it last
 * heard from the leader, and starts an election only after a full timeout of silence. Until then it keeps its leader and refuses
 * to vote for anyone else. Electing a new leader therefore needs the timers of a majority to fire, where the paper needs only
 * one.
 *
 * In addition, followers reply to heartbeats without waiting for the disk, and with CheckQuorum a leader steps down after half a
 * timeout without replies (the library's `LeaderLeaseTimeout`).
 */
import { termAt } from './log.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';
import { note } from './notes.ts';
import { startElectionTimer } from './roles.ts';
import type { RaftNode } from './state.ts';
import { recordDecisionNote, sendNow, type StepInProgress } from './step.ts';
import type { NodeId } from './types.ts';

/** Includes learners, because a demoted voter keeps its timer until the demotion is committed. */
function isFollowerOrLearner({ role }: RaftNode): boolean {
  return role === 'follower' || role === 'learner';
}

/**
 * Called when the election timer fires. With `hashicorpTimers`, restarts the timer and returns true if the leader was heard
 * within the minimum timeout, so that no election starts.
 */
export function hasRecentLeaderContact(step: StepInProgress): boolean {
  const { node, now } = step;
  if (!node.options.hashicorpTimers || !isFollowerOrLearner(node) || node.leaderHeardAt === null) return false;
  const [leastTimeoutMs] = node.options.electionTimeoutMs;
  const heardMsAgo = now - node.leaderHeardAt;
  if (heardMsAgo >= leastTimeoutMs) return false;
  startElectionTimer(step);
  recordDecisionNote(step, note('contactChecked', 'checksLastContact', { heardMsAgo, leastTimeoutMs, timeoutMs: node.electionTimeoutMs }));
  return true;
}

/**
 * Returns true if, with `hashicorpTimers`, this follower refuses `candidate` because it still has a leader. Only the election
 * timer makes it give that leader up, so this is false for a node without a timer, which would otherwise refuse for ever.
 */
export function refusesBecauseLeaderKnown(node: RaftNode, candidate: NodeId): boolean {
  const { options, leaderId, electionDeadline } = node;
  return options.hashicorpTimers && isFollowerOrLearner(node) && electionDeadline !== null && leaderId !== null && leaderId !== candidate;
}

/**
 * With `hashicorpTimers`, replies to an accepted heartbeat without waiting for pending writes. The reply may claim only what is
 * durable, including the term; an entry of the current term on disk proves that the term is there too. Returns false if the
 * caller has to send the usual reply.
 */
export function ackHeartbeatBeforePersist(step: StepInProgress, message: AppendEntries, usual: AppendEntriesReply): boolean {
  const { node } = step;
  if (!node.options.hashicorpTimers || message.entries.length > 0 || node.writes.length === 0) return false;
  if (termAt(node.log, node.durableIndex) !== node.currentTerm) return false;
  const matchIndex = Math.min(usual.matchIndex, node.durableIndex);
  recordDecisionNote(step, note('answeredAheadOfDisk', 'heartbeatSkipsDisk', { leader: message.from, acked: matchIndex }));
  sendNow(step, { ...usual, matchIndex, prevLogIndex: Math.min(usual.prevLogIndex, matchIndex) });
  return true;
}
