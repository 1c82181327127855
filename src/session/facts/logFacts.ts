// Compares the nodes' logs with each other, to distinguish conflicting entries from mere lag.

import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import {
  highestCommittedIndex,
  committedTermAt,
  firstConflictIndex,
  logEntryAt,
  mayShowPredictions,
  lastLogIndex,
  currentLeader,
  termAt,
  votesForMajority,
} from './clusterFacts.ts';
import { votersOf } from './entryCopies.ts';

// A block of log entries that conflict with the committed log or the leader's log. It spans adjacent rows of the log matrix (the
// grid with one row per node's log), which shows one explanation beside each block.

export interface DoomedEntryBlock {
  /** The rows of the first and last node, as zero-based positions in cluster order. */
  readonly fromRow: number;
  readonly toRow: number;
  /** `from` is the first conflicting index, and `to` the last index in any of these nodes' logs. */
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** The number of voters that hold the first conflicting entry, out of `voters`. */
  readonly copies: number;
  readonly voters: number;
  /**
   * Why the entries are expected to be removed.
   * - `never`: a different entry is committed there, and this one is on a minority of voters.
   * - `many`: a different entry is committed there, although this one is on a majority (paper §5.4.2, Figure 8).
   * - `leader`: nothing is committed there yet, but the leader's entries will overwrite these if they arrive.
   * - `believed`: Raft's guarantees do not apply to this run, and `believers` consider a different entry committed.
   */
  readonly why: 'never' | 'many' | 'leader' | 'believed';
  readonly believers: readonly NodeId[];
  readonly leader: NodeId | null;
}

/**
 * Returns the blocks of conflicting entries in the log matrix, which will be overwritten, from top to bottom. Adjacent nodes
 * share a block if their first conflicting entry is the same. Empty while a lesson hides what would give away its answer.
 */
export function findDoomedEntryBlocks(frame: Frame): DoomedEntryBlock[] {
  const blocks: DoomedEntryBlock[] = [];
  if (frame.hidesConclusions === true) return blocks;
  frame.nodes.forEach((node, row) => {
    const from = firstConflictIndex(frame, node);
    if (from === Infinity) return;
    const to = lastLogIndex(node);
    const before = blocks.at(-1);
    if (before !== undefined && before.toRow === row - 1 && sameEntry(frame, before, node, from)) {
      blocks[blocks.length - 1] = { ...before, toRow: row, to: Math.max(before.to, to) };
      return;
    }
    const classified = classifyConflict(frame, node, from);
    if (classified !== null) blocks.push({ fromRow: row, toRow: row, from, to, ...classified });
  });
  return blocks;
}

function sameEntry(frame: Frame, block: DoomedEntryBlock, node: NodeFrame, from: LogIndex): boolean {
  const other = frame.nodes[block.fromRow];
  return block.from === from && other !== undefined && termOf(other, from) === termOf(node, from);
}

/**
 * Explains the node's conflict at index `from`. Null if the conflict is neither with the leader's log nor with a node that
 * considers its own entry committed.
 */
function classifyConflict(
  frame: Frame,
  node: NodeFrame,
  from: LogIndex,
): Pick<DoomedEntryBlock, 'copies' | 'voters' | 'why' | 'leader' | 'believers'> | null {
  const voters = votersOf(frame);
  const copies = voters.filter((voter) => termOf(voter, from) === termOf(node, from)).length;
  const leader = currentLeader(frame);
  const about = { copies, voters: voters.length, leader: leader?.id ?? null };
  if (!mayShowPredictions(frame)) {
    const believers = nodesCommittingOtherEntry(frame, node, from);
    if (believers.length > 0) return { ...about, why: 'believed', believers };
    return leader === null || termOf(leader, from) === termOf(node, from) ? null : { ...about, why: 'leader', believers };
  }
  const decided = from <= highestCommittedIndex(frame) && committedTermAt(frame, from) !== termOf(node, from);
  if (!decided) return { ...about, why: 'leader', believers: [] };
  const many = copies >= votesForMajority(node.config, frame);
  return { ...about, why: many ? 'many' : 'never', believers: [] };
}

/** Returns the nodes that consider `index` committed but have a different entry there than `node`. */
function nodesCommittingOtherEntry(frame: Frame, node: NodeFrame, index: LogIndex): NodeId[] {
  return frame.nodes.filter((each) => each.commitIndex >= index && termAt(each, index) !== termOf(node, index)).map(({ id }) => id);
}

function termOf(node: NodeFrame, index: LogIndex): number | null {
  return logEntryAt(node, index)?.term ?? null;
}
