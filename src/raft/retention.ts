/**
 * Decides how far a leader may compact its log while a follower catches up from a snapshot (paper §7).
 *
 * Writes continue during a snapshot transfer. If the leader compacted those entries before the follower had them, it would have
 * to send another snapshot, and the same could happen for ever. An automatic snapshot therefore waits while one is being sent,
 * and afterwards for as long as it would discard entries that the follower hasn't been sent.
 *
 * Usually the rest of the log is sent at once and arrives. If that isn't enough, the follower is *lagging*: its backlog exceeded
 * the in-flight limit, or it needed a second snapshot although it kept replying. From then on, the leader compacts only entries
 * that this follower has acknowledged.
 *
 * `rules.keepsLog` bounds the wait, which ends when the follower goes silent or keeps falling further behind.
 */
import { lastIndex } from './log.ts';
import type { InstallSnapshotReply } from './messages.ts';
import { note } from './notes.ts';
import type { FollowerProgress, FollowerSnapshotCatchUp } from './state.ts';
import { recordDecisionNote, type StepInProgress } from './step.ts';
import type { LogIndex, NodeId } from './types.ts';

/** A lagging follower may be silent for this many minimum election timeouts, because on a lossy link a single one passes easily. */
const LAGGING_TIMEOUTS = 4;
/** A backlog up to this size never counts as too slow, since a single lost message can cause it. */
const MIN_BACKLOG_LIMIT = 64;

/**
 * Updates the leader's record of a follower's catch-up by snapshot (`progress.recovery`) from that follower's reply to
 * InstallSnapshot. Must be called before the reply is applied to `progress`.
 */
export function trackSnapshotCatchUp({ node }: StepInProgress, progress: FollowerProgress, reply: InstallSnapshotReply): void {
  const { lastIncludedIndex: snapshotIndex, installed, nextOffset } = reply;
  const before = progress.recovery;
  if (node.options.snapshotThreshold === null || snapshotIndex <= progress.matchIndex) return;
  // Ignore chunks of a snapshot that has since been replaced, and late replies about older snapshots.
  if ((!installed && snapshotIndex !== node.log.snapshotIndex) || snapshotIndex < (before?.snapshotIndex ?? 0)) return;
  const phase = before === null ? 'catchingUp' : 'lagging';
  const recovery: FollowerSnapshotCatchUp =
    before?.snapshotIndex === snapshotIndex ? before : { snapshotIndex, backlogEnd: null, phase, reportedFor: null };
  // A transfer that only moves forward will finish. One that starts over, after the follower restarts, may never finish, so it
  // gets a backlog limit.
  const startsOver = !installed && nextOffset === 0 && progress.snapshotOffset > 0 && recovery.backlogEnd === null;
  progress.recovery = installed || startsOver ? { ...recovery, backlogEnd: lastIndex(node.log) } : recovery;
}

/**
 * Returns the last index that the leader's next automatic snapshot may cover. Called after every step, even when no snapshot is
 * due, because it also detects followers that have caught up or gone silent.
 */
export function maxCompactableIndex(step: StepInProgress, threshold: number): LogIndex {
  const { node } = step;
  const isDue = node.lastApplied - node.log.snapshotIndex >= threshold;
  let limit = node.lastApplied;
  for (const peer in node.progress) {
    const progress = node.progress[peer];
    if (progress === undefined || (progress.recovery === null && progress.state !== 'snapshot')) continue;
    if (isDue && wouldLoseEntries(step, progress) && keepsLogFor(step, peer, progress, threshold)) {
      limit = Math.min(limit, progress.state === 'snapshot' ? node.log.snapshotIndex : progress.matchIndex);
    } else {
      progress.recovery = advanceRecovery(step, progress);
    }
  }
  return limit;
}

/** Returns true if a snapshot through lastApplied would restart this follower's transfer, or discard entries retained for it. */
function wouldLoseEntries({ node }: StepInProgress, { state, recovery, matchIndex, nextIndex }: FollowerProgress): boolean {
  if (state === 'snapshot') return true;
  if (recovery?.phase === 'lagging') return matchIndex < node.lastApplied;
  return recovery?.phase === 'catchingUp' && nextIndex <= node.lastApplied;
}

/**
 * Returns whether `rules.keepsLog` retains entries for this follower. Records a note if the follower is lagging or has been given
 * up on.
 */
function keepsLogFor(step: StepInProgress, peer: NodeId, progress: FollowerProgress, threshold: number): boolean {
  const { node, rules, now } = step;
  const { recovery, matchIndex } = progress;
  const [leastTimeoutMs] = node.options.electionTimeoutMs;
  const inTransfer = progress.state === 'snapshot';
  const isLagging = recovery?.phase === 'lagging';
  const silentMs = now - progress.heardAt;
  const timeoutMs = leastTimeoutMs * (isLagging ? LAGGING_TIMEOUTS : 1);
  const backlog = node.lastApplied - (inTransfer ? progress.snapshotIndex : matchIndex);
  const backlogLimit = backlogLimitOf(progress, threshold);
  const keeps = rules.keepsLog({ inTransfer, silentMs, timeoutMs, leastTimeoutMs, backlog, backlogLimit });
  if (recovery === null) return keeps;
  const { snapshotIndex } = node.log;
  if (keeps && (isLagging || !inTransfer) && recovery.reportedFor !== snapshotIndex) {
    progress.recovery = { ...recovery, phase: 'lagging', reportedFor: snapshotIndex };
    const from = Math.max(matchIndex, snapshotIndex) + 1;
    recordDecisionNote(step, note('logKept', 'keepsLog', { peer, from, lastApplied: node.lastApplied }));
  } else if (!keeps && (isLagging || silentMs < timeoutMs)) {
    progress.recovery = null;
    recordDecisionNote(step, note('logReleased', 'keepsLog', { peer, silentMs, timeoutMs, backlog, backlogLimit }));
  }
  return keeps;
}

/**
 * Returns the backlog at which the leader gives up: twice what the follower lacked after installing its snapshot, subject to
 * lower bounds. Null while a transfer is making progress.
 */
function backlogLimitOf({ recovery, state, snapshotIndex }: FollowerProgress, threshold: number): number | null {
  if (recovery === null) return null;
  if (state === 'snapshot' && (recovery.backlogEnd === null || snapshotIndex !== recovery.snapshotIndex)) return null;
  return Math.max(MIN_BACKLOG_LIMIT, 2 * threshold, 2 * ((recovery.backlogEnd ?? 0) - recovery.snapshotIndex));
}

/**
 * Returns the follower's next recovery state. A silent follower's state is dropped, so a snapshot that it needs on its return
 * counts as its first.
 */
function advanceRecovery(
  { node, now }: StepInProgress,
  { recovery, state, heardAt, matchIndex, nextIndex }: FollowerProgress,
): FollowerSnapshotCatchUp | null {
  if (recovery === null) return null;
  const timeouts = recovery.phase === 'caughtUp' ? 1 : LAGGING_TIMEOUTS;
  if (now - heardAt >= timeouts * node.options.electionTimeoutMs[0]) return null;
  if (recovery.phase !== 'catchingUp' || state !== 'stream' || nextIndex <= lastIndex(node.log)) return recovery;
  return matchIndex >= Math.max(recovery.backlogEnd ?? 0, node.log.snapshotIndex) ? { ...recovery, phase: 'caughtUp' } : recovery;
}
