/**
 * Tracks the evidence that a leader is still the leader: when each follower last replied, and to which heartbeat round (thesis
 * §6.2, §6.4).
 *
 * Each heartbeat broadcast starts a numbered round, and replies echo the number. Once a majority has replied to round 7, the node
 * is known to have still been leader when round 7 began. ReadIndex uses this by waiting for a round that began after the read
 * arrived. A lease runs from the start of the latest confirmed round. CheckQuorum uses the times of the replies.
 */
import type { AppendEntriesReply, InstallSnapshotReply } from './messages.ts';
import { quorumIndex } from './quorum.ts';
import type { StepInProgress } from './step.ts';
import type { FollowerProgress, RaftNode } from './state.ts';
import { noteIgnoredReply, noteReplyFromBeforeRejoin } from './rejections.ts';
import type { LocalMs, NodeId } from './types.ts';

/**
 * Validates a reply to AppendEntries or InstallSnapshot. For a valid reply, records when its sender was heard and in which round,
 * and returns the sender's progress. Returns null for a reply from an earlier term or an earlier membership, which must not move
 * an index, confirm a read, extend a lease or satisfy CheckQuorum.
 */
export function acceptFollowerReply(step: StepInProgress, reply: AppendEntriesReply | InstallSnapshotReply): FollowerProgress | null {
  const { node, rules } = step;
  const progress = node.progress[reply.from];
  if (node.role !== 'leader' || !rules.countsAck(reply.forTerm, node.currentTerm) || progress === undefined) {
    noteIgnoredReply(step, reply);
    return null;
  }
  const removedInRound = Object.hasOwn(node.removedInRound, reply.from) ? node.removedInRound[reply.from] : undefined;
  if (removedInRound !== undefined && !rules.countsAckAfterRejoin(reply.round, removedInRound)) {
    noteReplyFromBeforeRejoin(step, reply);
    return null;
  }
  progress.heardAt = step.now;
  if (reply.round > progress.ackedRound) progress.ackedRound = reply.round;
  return progress;
}

/**
 * Returns the latest time since which a majority has replied to this leader. The leader counts itself as heard at the current
 * time (thesis §6.2).
 */
export function majorityHeardAt(step: StepInProgress): LocalMs {
  return quorumIndex(step.rules, step.node.config, heardAt, step);
}

function heardAt(id: NodeId, { node, now }: StepInProgress): LocalMs {
  return id === node.id ? now : (node.progress[id]?.heardAt ?? 0);
}

/**
 * Returns the latest heartbeat round that a majority has acknowledged. This node was still the leader when that round began
 * (thesis §6.4).
 */
export function confirmedHeartbeatRound({ node, rules }: StepInProgress): number {
  return quorumIndex(rules, node.config, ackedRound, node);
}

function ackedRound(id: NodeId, node: RaftNode): number {
  return id === node.id ? node.round : (node.progress[id]?.ackedRound ?? 0);
}

/** Starts the next heartbeat round. With CheckQuorum, also records its start time, from which leases are measured. */
export function beginHeartbeatRound(step: StepInProgress): void {
  const { node, now } = step;
  node.round += 1;
  if (!node.options.checkQuorum) return;
  node.roundsBegan.push({ round: node.round, at: now });
  pruneRoundStarts(step);
}

/**
 * Returns when the leader's read lease began: the start of the latest round acknowledged by a majority (thesis §6.4.1). Null if
 * no such round is on record.
 */
export function leaseStartedAt(step: StepInProgress): LocalMs | null {
  const confirmed = confirmedHeartbeatRound(step);
  let since: LocalMs | null = null;
  for (const { round, at } of step.node.roundsBegan) if (round <= confirmed) since = at;
  return since;
}

/**
 * Drops the start times that no lease can use: those before the latest confirmed round, and those older than four minimum
 * election timeouts.
 */
function pruneRoundStarts(step: StepInProgress): void {
  const { node, now } = step;
  const [minTimeoutMs] = node.options.electionTimeoutMs;
  const confirmed = confirmedHeartbeatRound(step);
  let dropCount = 0;
  for (let next = node.roundsBegan[dropCount + 1]; next !== undefined; next = node.roundsBegan[dropCount + 1]) {
    const isObsolete = next.round <= confirmed || (node.roundsBegan[dropCount]?.at ?? 0) + 4 * minTimeoutMs < now;
    if (!isObsolete) break;
    dropCount += 1;
  }
  if (dropCount > 0) node.roundsBegan.splice(0, dropCount);
}
