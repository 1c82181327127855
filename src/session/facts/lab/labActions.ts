// Chooses the actions that the raftos lab offers: those of free play, with the lab's values, and with the next step marked.

import type { NodeId } from '../../../raft/types.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { ClusterState } from '../../contract/cluster.ts';
import type { Frame } from '../../contract/frame.ts';
import { currentLeader } from '../clusterFacts.ts';
import { repairOfNode, type SuggestedAction, suggestActions } from '../suggestions.ts';
import { labFacts, type LabSituation, type LabStep } from './labFacts.ts';

/** The key and the two values of the original lab. */
const KEY = 'BEST_HACKATHON';
const VALUES: Partial<Record<LabStep, string>> = { write: 'HashCode', secondWrite: 'HashCode 11.0; Go register!' };

const nextActions: Partial<Record<LabSituation['kind'], SuggestedAction['kind']>> = {
  mayWrite: 'write',
  mayCrash: 'crash',
  partitioned: 'heal',
};

export function suggestLabActions(frame: Frame): SuggestedAction[] {
  const { step, situation } = labFacts(frame);
  const needsRepair = situation.kind === 'down' || situation.kind === 'mayRestart' || situation.kind === 'frozen';
  const absent = frame.nodes.find(({ id, status, slow }) => needsRepair && id === situation.node && (status === 'down' || !slow?.stall));
  return suggestActions(frame).map((action): SuggestedAction => {
    const isNext = action.kind === nextActions[situation.kind];
    if (action.kind === 'write') {
      const value = (step === null ? undefined : VALUES[step]) ?? `HashCode, take ${(frame.requests.at(-1)?.id ?? 0) + 1}`;
      const command = action.command?.type === 'propose' ? { ...action.command, command: { set: [KEY, value] as const } } : null;
      return { kind: 'write', key: KEY, value, command, isNext };
    }
    // With two nodes down, it matters which of them comes back.
    if (absent !== undefined && 'node' in action) return { ...repairOfNode(absent), isNext: true };
    return { ...action, isNext };
  });
}

/**
 * Returns the earliest time from `now` at which a restart of `node` makes the leader search for the matching entry.
 *
 * Once per election timeout, a leader sends a silent follower its whole log. If that were the first message after the restart,
 * there would be no search to watch, so the restart waits until it has been lost. That takes about one heartbeat at most.
 */
export function restartTimeForSearch({ frame, setup }: Pick<ClusterState, 'frame' | 'setup'>, node: NodeId, now: VirtualMs): VirtualMs {
  const leader = currentLeader(frame);
  const progress = leader?.progress[node];
  const heartbeatAt = leader?.heartbeatAt ?? null;
  if (progress === undefined || heartbeatAt === null) return now;
  const [timeoutMs] = setup.cluster.options.electionTimeoutMs;
  // The margin covers rounding: a silence of exactly one timeout is the usual case.
  if (heartbeatAt - Math.max(progress.heardAt, progress.sentAgainAt) > timeoutMs - 1) return heartbeatAt + frame.network.latencyMs[1] + 1;
  const arrivals = frame.inFlight.flatMap(({ message, deliverAt }) => (message.to === node && deliverAt !== null ? [deliverAt + 1] : []));
  return Math.max(now, ...arrivals);
}
