/** Nobody leads, although somebody could: what a bug of liveness looks like, which breaks no invariant. P5.2 */
import type { NodeId, RaftOptions } from '../../raft/types.ts';
import { isUpToDate } from '../../raft/upToDate.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { clusterConfig } from './members/memberFacts.ts';
import { lastLogIndex, termAt } from './clusterFacts.ts';
import { canReach, isUp } from './whoLeads.ts';
import { countVotes } from './entryCopies.ts';

/** Split votes cost a healthy cluster an election timeout each; as many as this in a row it doesn't lose. */
const TIMEOUTS_LEAST = 8;

export interface Stuck {
  /** For how many of the longest election timeouts, rounded down. */
  readonly timeouts: number;
  /** Who could win: it reaches a majority whose logs are no newer than its own. */
  readonly could: readonly NodeId[];
}

/** null: somebody leads, or hasn't had the time, or nobody could. */
export function stuck(frame: Frame, { electionTimeoutMs: [shortest, longest] }: RaftOptions): Stuck | null {
  const since = frame.leaderlessSince ?? null;
  const { mode, loss, latencyMs } = frame.network;
  // An election needs a message there and one back within the shortest timeout; where that can't be, no rule helps.
  if (since === null || mode === 'manual' || loss > 0 || 2 * latencyMs[1] >= shortest) return null;
  const timeouts = Math.floor((frame.time - since) / longest);
  if (timeouts < TIMEOUTS_LEAST) return null;
  const could = frame.nodes.filter((node) => couldWin(frame, node)).map(({ id }) => id);
  return could.length === 0 ? null : { timeouts, could };
}

function couldWin(frame: Frame, node: NodeFrame): boolean {
  const { config } = clusterConfig(frame);
  if (!isUp(node) || !(config.voters.includes(node.id) || config.votersOutgoing.includes(node.id))) return false;
  const { peers } = canReach(frame, node);
  const votes = frame.nodes.filter((other) => other === node || (peers.includes(other.id) && isNoNewer(other, node))).map(({ id }) => id);
  return countVotes(config, (voter) => votes.includes(voter), frame).reached;
}

/** Would the paper's rule let `voter` vote for `candidate`? P5.4.1 */
function isNoNewer(voter: NodeFrame, candidate: NodeFrame): boolean {
  const [mine, theirs] = [lastLogIndex(candidate), lastLogIndex(voter)];
  return isUpToDate(termAt(candidate, mine) ?? 0, mine, termAt(voter, theirs) ?? 0, theirs);
}
