/**
 * Detects a cluster that has had no leader for a long time although some node could win an election. This is the symptom of a
 * liveness bug, which no safety invariant catches (paper §5.2).
 */
import type { NodeId, RaftOptions } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { displayedClusterMembership } from './members/memberFacts.ts';
import { canSend, hasNoNewerLog } from './clusterFacts.ts';
import { quorumReachabilityOf, isUp } from '../../trace/whoLeads.ts';
import { countVotes } from './entryCopies.ts';
import { optionsOfNode } from '../../trace/nodeOverrides.ts';

/** A split vote costs one election timeout, and a healthy cluster is not expected to have this many in a row. */
const MIN_LEADERLESS_TIMEOUTS = 8;

/** Describes a cluster that fails to elect a leader although it could. */
export interface StuckElection {
  /** The time without a leader, in whole multiples of the longest election timeout. */
  readonly timeouts: number;
  /** The nodes that could win, because they reach a majority whose logs are no newer than their own. */
  readonly could: readonly NodeId[];
}

/**
 * Detects that the cluster should have elected a leader by now. Returns null if it has a leader, has not had enough time, or has
 * no node that could win, and also if links, disks or processes are too slow or unreliable for an election.
 */
export function detectStuckElection(frame: Frame, options: RaftOptions): StuckElection | null {
  const since = frame.leaderlessSince ?? null;
  if (since === null) return null;
  const limits = frame.nodes.flatMap((node) => optionsOfNode({ options }, node).electionTimeoutMs.map((ms) => ms / node.clockRate));
  const [shortest, longest] = [Math.min(...limits), Math.max(...limits)];
  // Even a correct Raft may fail to elect a leader if a timeout can come before the votes.
  if (longestVoteMs(frame) >= shortest) return null;
  const timeouts = Math.floor((frame.time - since) / longest);
  if (timeouts < MIN_LEADERLESS_TIMEOUTS) return null;
  const possibleWinners = frame.nodes.filter((node) => couldWin(frame, node)).map(({ id }) => id);
  return possibleWinners.length === 0 ? null : { timeouts, could: possibleWinners };
}

/** Returns the longest time for a vote, which takes two messages and two disk writes. Infinity if there is no limit. */
function longestVoteMs(frame: Frame): number {
  const links = [frame.network, ...(frame.customLinks ?? []).filter(({ from, to }) => canSend(frame, from, to))];
  const messageMs = links.map(({ mode, loss, latencyMs }) => (mode === 'manual' || loss > 0 ? Infinity : latencyMs[1]));
  const writeMs = frame.nodes
    .filter(({ status }) => status !== 'down')
    .map(({ diskMode, slow }) =>
      (diskMode ?? frame.diskMode) === 'manual' || slow?.settings.pauses || slow?.settings.busy
        ? Infinity
        : (slow?.settings.fsyncMs ?? frame.fsyncMs)[1],
    );
  return 2 * (Math.max(...messageMs) + Math.max(0, ...writeMs));
}

function couldWin(frame: Frame, node: NodeFrame): boolean {
  const { config } = displayedClusterMembership(frame);
  if (!isUp(node) || !(config.voters.includes(node.id) || config.votersOutgoing.includes(node.id))) return false;
  const { peers } = quorumReachabilityOf(frame, node);
  const votes = frame.nodes
    .filter((other) => other === node || (peers.includes(other.id) && hasNoNewerLog(other, node)))
    .map(({ id }) => id);
  return countVotes(config, (voter) => votes.includes(voter), frame).reached;
}
