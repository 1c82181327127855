// Describes what has become of each of the user's latest writes: whether it is waiting, committed or gone, and which nodes have it.

import { allVoters } from '../../../raft/members.ts';
import type { DictCommand, NodeId, Term } from '../../../raft/types.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { hasFailedCondition } from '../../../trace/writeEffect.ts';
import type { Frame } from '../../contract/frame.ts';
import type { TrackedWrite } from '../../contract/userActions.ts';
import { currentLeader, mayShowPredictions, termAt, votesForMajority } from '../clusterFacts.ts';
import { displayedClusterMembership } from '../members/memberFacts.ts';

/** The state of one write, which was sent to node `to`. `copies` counts only voters. */
export type WriteFate = Pick<TrackedWrite, 'number' | 'to' | 'reply'> & {
  readonly command: DictCommand;
  readonly voterCount: number;
  readonly hasNonVoters: boolean;
  readonly reason: RequestRecord['reason'];
} &
  /** `unhandled`: it is in the inbox of a frozen node. `refused`: the node didn't append it. */
  (
    | { readonly kind: 'unhandled' | 'refused' }
    /**
     * It may still be committed. `needed` is the size of a majority, or null if not all nodes count equally. `leader` is the current
     * leader if that appended the entry, and so commits it by counting copies (paper §5.4.2).
     */
    | {
        readonly kind: 'waiting';
        readonly copies: number;
        readonly needed: number | null;
        readonly leader: NodeId | null;
        /** True during a joint configuration, in which it needs two majorities. */
        readonly isJoint: boolean;
        /** True if only a message or a disk still has a copy. */
        readonly isInNoLog: boolean;
        /** The voters that have it only in memory, and whose disks the user has told to hold their writes. */
        readonly heldOn: readonly NodeId[];
      }
    /** A copy still exists, but a conflicting entry has been committed. */
    | { readonly kind: 'doomed'; readonly holders: readonly NodeId[] }
    /** `hadNoEffect` is true if the reply shows that a condition failed, or that the client's session rejected or skipped the command. */
    | { readonly kind: 'committed'; readonly copies: number; readonly hadNoEffect: boolean; readonly isRetry: boolean }
    /**
     * No log, disk or message has it. `minority` is true if the nodes that `had` it were too few to commit it. `replacedBy` is the
     * last leader that made a node delete it, or null if it was lost only with nodes that went down.
     */
    | {
        readonly kind: 'gone';
        readonly had: readonly NodeId[];
        readonly minority: boolean;
        readonly deletedFrom: readonly NodeId[];
        readonly replacedBy: { readonly leader: NodeId; readonly term: Term } | null;
      }
  );

/** Returns the fates of the user's last three writes, newest first. Empty if a lesson hides conclusions or Raft's guarantees don't apply. */
export function writeFates(frame: Frame): WriteFate[] {
  return mayShowPredictions(frame) ? (frame.userActions?.writes ?? []).map((write) => writeFate(frame, write)).reverse() : [];
}

function writeFate(
  frame: Frame,
  { number, to, reply, result = null, reason = null, isRetry = false, command, entry, fate, holders, had, deletions }: TrackedWrite,
): WriteFate {
  const { config } = displayedClusterMembership(frame);
  const voters = frame.nodes.filter(({ id }) => allVoters(config).includes(id));
  const hasNonVoters = voters.length < frame.nodes.length;
  const write = { number, to, reply, reason, command, voterCount: voters.length, hasNonVoters };
  const inClusterOrder = (ids: readonly NodeId[]) => frame.nodes.map(({ id }) => id).filter((id) => ids.includes(id));
  const needed = hasNonVoters || frame.nodes.some(({ configIndex }) => configIndex > 0) ? null : votesForMajority(config);
  if (entry === null && reply !== 'unknown') return { ...write, kind: reply === 'pending' ? 'unhandled' : 'refused' };
  if (entry === null || fate === 'gone') {
    const last = deletions.at(-1);
    return {
      ...write,
      kind: 'gone',
      had: inClusterOrder(had),
      minority: needed !== null && had.length < needed,
      deletedFrom: inClusterOrder(deletions.map(({ node }) => node)),
      replacedBy: last === undefined ? null : { leader: last.leader, term: last.term },
    };
  }
  const { index, term } = entry;
  if (fate === 'committed')
    return {
      ...write,
      kind: 'committed',
      isRetry,
      hadNoEffect: isRetry || reply === 'refused' || (reply === 'ok' && hasFailedCondition(command, result)),
      copies: voters.filter((node) => index <= node.snapshotIndex || termAt(node, index) === term).length,
    };
  // Terms never decrease along a log, so the entry can't follow a committed entry of a later term either.
  if (fate === 'superseded' || (frame.committedEver?.term ?? 0) > term)
    return { ...write, kind: 'doomed', holders: inClusterOrder(holders) };
  const leader = currentLeader(frame);
  return {
    ...write,
    kind: 'waiting',
    copies: voters.filter(({ id }) => holders.includes(id)).length,
    isInNoLog: holders.length === 0,
    heldOn: voters
      .filter((node) => node.diskMode === 'manual' && holders.includes(node.id) && index > (node.savedIndex ?? node.durableIndex))
      .map(({ id }) => id),
    isJoint: config.votersOutgoing.length > 0,
    needed,
    leader: leader?.currentTerm === term ? leader.id : null,
  };
}
