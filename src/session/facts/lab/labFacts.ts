// Says where the user is in the raftos lab, and what they should do next. Everything follows from the frame at the cursor.

import type { NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import type { LabEntry, LabProgress, NextIndexSearch } from '../../contract/labProgress.ts';
import { findNode, lastLogIndex, leadershipInFrame, termAt } from '../clusterFacts.ts';
import { isUp, quorumReachabilityOf, reachablePeers } from '../../../trace/whoLeads.ts';

export const labSteps = ['start', 'write', 'crash', 'secondWrite', 'restart', 'rebuild'] as const;
export type LabStep = (typeof labSteps)[number];

/** Something that the user has to repair before the lab can go on. */
export type LabObstacle =
  | { readonly kind: 'down'; readonly node: NodeId; readonly hasMajority: boolean; readonly isDiskFull: boolean }
  | { readonly kind: 'frozen'; readonly node: NodeId }
  | { readonly kind: 'partitioned' }
  | { readonly kind: 'membersChanged' };

export type LabSituation =
  | LabObstacle
  | { readonly kind: 'introduction' }
  | { readonly kind: 'electing'; readonly candidates: readonly NodeId[] }
  | { readonly kind: 'mayWrite' | 'writing' | 'mayCrash'; readonly leader: NodeId }
  | { readonly kind: 'mayRestart'; readonly node: NodeId; readonly isDiskFull: boolean }
  /** `node` lacks `missing` of the leader's entries. `search` is null until this leader has sent it something. */
  | {
      readonly kind: 'rebuilding';
      readonly node: NodeId;
      readonly leader: NodeId;
      readonly missing: number;
      readonly search: NextIndexSearch | null;
    }
  | { readonly kind: 'finished'; readonly node: NodeId; readonly rebuilt: NonNullable<LabProgress['rebuilt']> };

export interface LabFacts {
  readonly progress: LabProgress;
  /** The first step that hasn't been done. Null at the end. */
  readonly step: LabStep | null;
  readonly situation: LabSituation;
  /** What went wrong with the user's latest action, if that was a write. */
  readonly failedWrite: 'refused' | 'lost' | null;
  /** The nodes whose log has the first value. */
  readonly firstWriteOn: readonly NodeId[];
  /** True if the old leader has heard from the leader of `progress.search` since its restart. */
  readonly follows: boolean;
}

export function labFacts(frame: Frame): LabFacts {
  const progress = frame.userActions?.lab ?? {};
  const { firstLeader, firstWrite, crash, secondWrite, restartedIn, rebuilt, search } = progress;
  const step = labSteps[[firstLeader, firstWrite, crash, secondWrite, restartedIn, rebuilt].indexOf(undefined)] ?? null;
  return {
    progress,
    step,
    situation: situationOf(frame, progress, step),
    failedWrite: step === null ? null : failedWrite(frame),
    firstWriteOn: frame.nodes.filter((node) => firstWrite !== undefined && hasCommitted(node, firstWrite)).map(({ id }) => id),
    follows: search?.probes.some(({ matches }) => matches !== null) === true,
  };
}

function hasCommitted(node: NodeFrame, { index, term }: LabEntry): boolean {
  return index <= node.snapshotIndex || termAt(node, index) === term;
}

function situationOf(frame: Frame, { crash, search, rebuilt }: LabProgress, step: LabStep | null): LabSituation {
  const old = crash === undefined ? null : findNode(frame, crash.node);
  if (old !== null && rebuilt !== undefined) return { kind: 'finished', node: old.id, rebuilt };
  if (frame.eventCount === 0) return { kind: 'introduction' };
  if (frame.nodes.length !== 3 || frame.nodes.some(({ config }) => config.voters.length !== 3)) return { kind: 'membersChanged' };
  if (old !== null && step === 'restart') return { kind: 'mayRestart', node: old.id, isDiskFull: old.diskMode === 'full' };

  const { leader, blockedBy } = leadershipInFrame(frame);
  const hasMajority = frame.nodes.some((node) => isUp(node) && quorumReachabilityOf(frame, node).majority);
  const obstacle = findObstacle(frame, step === 'secondWrite' ? old : null, hasMajority);
  const reachesOld = leader !== null && old !== null && reachablePeers(frame, leader).includes(old);
  // The two nodes that remain after the crash must be able to elect a leader, so that step needs a healthy cluster.
  const isStuck = step === 'crash' || !hasMajority || blockedBy !== null || (step === 'rebuild' && leader !== null && !reachesOld);
  if (obstacle !== null && isStuck) return obstacle;
  if (leader === null || blockedBy !== null)
    return { kind: 'electing', candidates: frame.nodes.filter((node) => isUp(node) && node.role === 'candidate').map(({ id }) => id) };
  if (step === 'crash') return { kind: 'mayCrash', leader: leader.id };
  if (old !== null && step === 'rebuild') {
    const current = search?.term === leader.currentTerm ? search : null;
    return { kind: 'rebuilding', node: old.id, leader: leader.id, missing: countMissing(old, leader), search: current };
  }
  const isWriting = frame.userActions?.writes.some(({ fate, entry }) => fate === 'open' && entry?.term === leader.currentTerm);
  return { kind: isWriting === true ? 'writing' : 'mayWrite', leader: leader.id };
}

/** Returns a fault to repair. The node `staysDown` is meant to be down. */
function findObstacle({ nodes, cuts }: Frame, staysDown: NodeFrame | null, hasMajority: boolean): LabObstacle | null {
  const absent = nodes.find((node) => !isUp(node) && node !== staysDown);
  if (absent === undefined) return cuts.length > 0 ? { kind: 'partitioned' } : null;
  return absent.status === 'down'
    ? { kind: 'down', node: absent.id, hasMajority, isDiskFull: absent.diskMode === 'full' }
    : { kind: 'frozen', node: absent.id };
}

function countMissing(node: NodeFrame, leader: NodeFrame): number {
  let shared = Math.min(lastLogIndex(node), lastLogIndex(leader));
  while (shared > Math.max(node.snapshotIndex, leader.snapshotIndex) && termAt(node, shared) !== termAt(leader, shared)) shared -= 1;
  return lastLogIndex(leader) - shared;
}

function failedWrite({ userActions }: Frame): LabFacts['failedWrite'] {
  const write = userActions?.writes.at(-1);
  if (write?.fate !== 'gone' || write.number !== userActions?.latest?.number) return null;
  return write.entry === null ? 'refused' : 'lost';
}
