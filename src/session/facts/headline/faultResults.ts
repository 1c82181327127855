// Describes the result of the user's latest command, if that was a fault or a repair: who has taken over, and who is catching up.
// A change of members that was committed, lost or given up since that command takes its place, and so does a handover that was given up.

import type { RequestFailureReason } from '../../../raft/failureReasons.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import { WRITE_FAILED } from '../../../trace/diskCommand.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import type { EntryPosition, InstalledSnapshot, TrackedCommand } from '../../contract/userActions.ts';
import {
  currentLeader,
  entryCommitStatus,
  findNode,
  lastDiscardedIndex,
  lastLogIndex,
  mayShowPredictions,
  termAt,
} from '../clusterFacts.ts';
import { displayedClusterMembership, membershipStatus } from '../members/memberFacts.ts';
import { listPartitionGroups, partitionFromCuts } from '../partitionGroups.ts';
import { reachablePeers } from '../../../trace/whoLeads.ts';
import { type LostMemberChange, lostMemberChange, type MemberChangeResult, memberChangeResult } from './memberChanges.ts';

export type FaultResult =
  /** `down` is for a node that wasn't the leader, and `leaderDown` for a leader that has no successor yet. */
  | { readonly kind: 'down' | 'leaderDown' | 'frozen' | 'diskHeld' | 'backedUp'; readonly node: NodeId }
  | { readonly kind: 'diskFull'; readonly node: NodeId; readonly hasStopped: boolean }
  | { readonly kind: 'loss'; readonly probability: number; readonly hasDuplicates: boolean }
  /** Some links, but not all, lose every new message. */
  | { readonly kind: 'deadLinks' }
  | { readonly kind: 'nothingToHeal' }
  /** The leader `node` had accepted a change of members or a handover, and has abandoned it. */
  | { readonly kind: 'gaveUp'; readonly node: NodeId; readonly reason: GivingUpReason }
  | MemberChangeResult
  | LostMemberChange
  | { readonly kind: 'tookOver'; readonly node: NodeId; readonly successor: NodeId }
  /** `side` is the smaller side if the cuts split the cluster cleanly in two, and otherwise null. */
  | { readonly kind: 'partitioned'; readonly side: readonly NodeId[] | null }
  /**
   * The node was restarted or resumed, and lacks `missing` of the entries committed before that. `from` is a leader that can bring it
   * up to date. `discarded` is the first of those entries if that leader no longer has it.
   */
  | {
      readonly kind: 'catchingUp';
      readonly node: NodeId;
      readonly missing: number;
      readonly from: NodeId | null;
      readonly discarded: LogIndex | null;
    }
  /** The node was restarted or resumed. `back` means that it had missed no committed entry, and `saving` that it has them only in memory. */
  | { readonly kind: 'back' | 'saving'; readonly node: NodeId }
  | { readonly kind: 'caughtUp'; readonly node: NodeId; readonly snapshots: readonly InstalledSnapshot[] }
  /** Of the running nodes, those in `missed` lacked a committed entry when the network healed, and those in `behind` haven't saved it. */
  | {
      readonly kind: 'healed';
      readonly missed: readonly NodeId[];
      readonly behind: readonly NodeId[];
      readonly snapshots: readonly InstalledSnapshot[];
    };

export type GivingUpReason = Extract<RequestFailureReason, { kind: 'silent' | 'tooFarBehind' | 'targetTooSlow' | 'targetLeft' }>;

/** Returns null if the latest command has no such result, a lesson hides conclusions, or Raft's guarantees don't apply. */
export function latestFaultResult(frame: Frame): FaultResult | null {
  const latest = frame.userActions?.latest ?? null;
  if (latest === null || !mayShowPredictions(frame)) return null;
  const { command, leader, successor } = latest;
  const general =
    givenUpResult(frame, latest) ?? memberChangeResult(frame, latest) ?? lostMemberChange(frame, latest) ?? lossResult(frame, latest);
  if (general !== null) return general;
  if (command.type === 'partition' || command.type === 'cut' || command.type === 'heal') {
    if (frame.cuts.length > 0) return { kind: 'partitioned', side: smallerSide(frame) };
    return command.type === 'heal' ? healResult(frame, latest) : null;
  }
  const node = 'node' in command && command.node !== null ? findNode(frame, command.node) : null;
  if (node === null) return null;
  const disk = diskResult(node, latest);
  if (disk !== null) return disk;
  if (command.type === 'crash' && node.status === 'down') {
    if (leader !== node.id) return { kind: 'down', node: node.id };
    return successor === null ? { kind: 'leaderDown', node: node.id } : { kind: 'tookOver', node: node.id, successor };
  }
  if (command.type === 'pause' && node.status === 'paused') return { kind: 'frozen', node: node.id };
  const isBack = (command.type === 'restart' || command.type === 'resume') && isRunningMember(frame, node);
  return isBack ? returnResult(frame, node, latest) : null;
}

function givenUpResult({ requests, firings }: Frame, latest: TrackedCommand): FaultResult | null {
  for (const { to, reason, resolvedAt } of requests.toReversed()) {
    const isChange = reason?.kind === 'silent' || reason?.kind === 'tooFarBehind';
    if (!isChange && reason?.kind !== 'targetTooSlow' && reason?.kind !== 'targetLeft') continue;
    // A request has only a time. The firing of the rule that ended it tells whether that was after the command.
    const firing = firings[isChange ? 'isCaughtUp' : 'givesUpTransfer'];
    return firing?.time === resolvedAt && firing.event >= latest.event ? { kind: 'gaveUp', node: to, reason } : null;
  }
  return null;
}

function diskResult({ id: node, error, diskMode, status }: NodeFrame, { command }: TrackedCommand): FaultResult | null {
  if (command.type === 'keepDisk') return { kind: 'backedUp', node };
  const hasStopped = error === WRITE_FAILED;
  const isNewMode = command.type === 'nodeDisk' && status !== 'down';
  if (diskMode === 'full' && (hasStopped || isNewMode)) return { kind: 'diskFull', node, hasStopped };
  return diskMode === 'manual' && isNewMode ? { kind: 'diskHeld', node } : null;
}

function lossResult({ network, nodes, deadLinks = [] }: Frame, { command }: TrackedCommand): FaultResult | null {
  if (command.type === 'network' && command.link === null && (command.settings.loss ?? 0) > 0 && network.mode === 'timed')
    return { kind: 'loss', probability: network.loss, hasDuplicates: network.duplicate > 0 };
  const isAboutLinks = command.type === 'heal' || (command.type === 'network' && command.settings.loss === 1);
  if (!isAboutLinks || deadLinks.length === 0) return null;
  return deadLinks.length < nodes.length * (nodes.length - 1)
    ? { kind: 'deadLinks' }
    : { kind: 'loss', probability: 1, hasDuplicates: false };
}

function returnResult(frame: Frame, node: NodeFrame, latest: TrackedCommand): FaultResult {
  const { committed, behind } = latest;
  if (committed === null || !behind.includes(node.id)) return { kind: 'back', node: node.id };
  if (hasSavedEntry(node, committed)) return { kind: 'caughtUp', node: node.id, snapshots: snapshotsOf([node], latest) };
  if (hasCommittedEntry(node, committed)) return { kind: 'saving', node: node.id };
  let matched = Math.min(lastLogIndex(node), committed.index - 1);
  while (matched > 0 && entryCommitStatus(frame, node, matched) !== 'committed') matched -= 1;
  const leader = currentLeader(frame);
  const canSend =
    leader?.status === 'up' &&
    leader.currentTerm >= node.currentTerm &&
    hasCommittedEntry(leader, committed) &&
    reachablePeers(frame, leader).includes(node);
  const discarded = canSend && matched < lastDiscardedIndex(leader) ? matched + 1 : null;
  return { kind: 'catchingUp', node: node.id, missing: committed.index - matched, from: canSend ? leader.id : null, discarded };
}

function healResult(frame: Frame, latest: TrackedCommand): FaultResult {
  const { committed, behind, hadCuts } = latest;
  if (!hadCuts) return { kind: 'nothingToHeal' };
  const missed = frame.nodes.filter((node) => behind.includes(node.id) && isRunningMember(frame, node));
  return {
    kind: 'healed',
    missed: missed.map(({ id }) => id),
    behind: missed.filter((node) => committed !== null && !hasSavedEntry(node, committed)).map(({ id }) => id),
    snapshots: snapshotsOf(missed, latest),
  };
}

function snapshotsOf(nodes: readonly NodeFrame[], { snapshots }: TrackedCommand): InstalledSnapshot[] {
  return nodes.flatMap(({ id }) => snapshots?.[id] ?? []);
}

function hasCommittedEntry(node: NodeFrame, { index, term }: EntryPosition): boolean {
  return index <= node.snapshotIndex || termAt(node, index) === term;
}

function hasSavedEntry(node: NodeFrame, entry: EntryPosition): boolean {
  return hasCommittedEntry(node, entry) && entry.index <= (node.savedIndex ?? node.durableIndex);
}

function isRunningMember(frame: Frame, { id, status }: NodeFrame): boolean {
  return status !== 'down' && membershipStatus(displayedClusterMembership(frame).config, id) !== 'outside';
}

function smallerSide({ nodes, cuts }: Frame): NodeId[] | null {
  const ids = nodes.map(({ id }) => id);
  const [small, large, third] = listPartitionGroups(ids, partitionFromCuts(ids, cuts)).sort((a, b) => a.length - b.length);
  const isClean = small !== undefined && large !== undefined && third === undefined && cuts.length === 2 * small.length * large.length;
  return isClean ? small : null;
}
