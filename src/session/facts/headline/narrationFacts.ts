/**
 * Chooses what the headline of free play is about. It is the first of these that applies:
 *
 * 1. a broken property;
 * 2. the fate of the user's latest write;
 * 3. the result of the user's latest fault, repair or change of members;
 * 4. the state of the cluster (headlineFacts.ts): trouble with the leader, an election, or nothing unusual.
 *
 * A failed test or assertion ranks between 1 and 2. It comes with the run's story (`failureAtPlayhead`), not from the frame.
 *
 * An outcome under 2 or 3 stays until the user acts again. A write that is still undecided then keeps the headline.
 */
import { allVoters } from '../../../raft/members.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../contract/frame.ts';
import { latestViolationBeforeCursor } from '../brokenInvariants.ts';
import { currentLeader, entryCommitStatus, logEntryAt, mayShowPredictions } from '../clusterFacts.ts';
import { displayedClusterMembership, membershipStatus } from '../members/memberFacts.ts';
import { type FaultResult, latestFaultResult } from './faultResults.ts';
import { type UncommittedConfig, uncommittedConfig } from './memberChanges.ts';
import { type WriteFate, writeFates } from './writeFates.ts';

export type NarrationFacts =
  | { readonly kind: 'broken' }
  /** `fault` is the result of a later command. `noOp` is the index of the no-op before the user's first write. */
  | { readonly kind: 'write'; readonly write: WriteFate; readonly fault: FaultResult | null; readonly noOp: LogIndex | null }
  /** The write was committed before the leader `node` crashed, and `successor` has been elected since. */
  | { readonly kind: 'survived'; readonly write: WriteFate; readonly node: NodeId; readonly successor: NodeId }
  /** After a change of members, the `removed` nodes still act as voters. */
  | { readonly kind: 'fault'; readonly fault: FaultResult; readonly removed: readonly NodeId[] }
  /** `elected` is the leader if other nodes voted for it and nothing has been written yet. The `removed` nodes still act as voters. */
  | {
      readonly kind: 'cluster';
      readonly elected: NodeId | null;
      readonly removed: readonly NodeId[];
      readonly newConfig: UncommittedConfig | null;
      readonly brokenAssumption: Frame['brokenAssumption'];
    };

export function narrationFacts(frame: Frame): NarrationFacts {
  if (latestViolationBeforeCursor(frame) !== null) return { kind: 'broken' };
  const [write] = writeFates(frame);
  const fault = latestFaultResult(frame);
  if (write !== undefined && isLatestWriteCurrent(frame))
    return { kind: 'write', write, fault, noOp: fault === null ? noOpBeforeFirstWrite(frame) : null };
  if (write?.kind === 'committed' && !write.hadNoEffect && fault?.kind === 'tookOver') return { ...fault, kind: 'survived', write };
  if (fault !== null) return { kind: 'fault', fault, removed: fault.kind === 'membersChanged' ? unawareOfRemoval(frame) : [] };
  return {
    kind: 'cluster',
    elected: leaderWithoutWrites(frame),
    removed: unawareOfRemoval(frame),
    newConfig: uncommittedConfig(frame),
    brokenAssumption: frame.hidesConclusions ? undefined : frame.brokenAssumption,
  };
}

/** Returns whether nothing has happened since the user's latest action, although something would if time passed. */
export function isLatestEventUserAction(frame: Frame): boolean {
  return frame.userActions?.latest?.event === frame.endEvents && frame.nextEventAt !== null;
}

/** Returns whether the latest write was undecided when the user last acted, or was the last action before the network healed. */
function isLatestWriteCurrent({ userActions }: Frame): boolean {
  const write = userActions?.writes.at(-1);
  const latest = userActions?.latest ?? null;
  if (write === undefined || latest === null) return false;
  return (write.settledAfter ?? Infinity) >= latest.number || (latest.command.type === 'heal' && write.number === latest.number - 1);
}

/** The first write opens the logs, where the user finds an entry that they didn't write. */
function noOpBeforeFirstWrite(frame: Frame): LogIndex | null {
  const write = frame.userActions?.writes.at(-1);
  const leader = currentLeader(frame);
  if (leader === null || frame.userActions?.writes.length !== 1 || leader.currentTerm !== write?.entry?.term) return null;
  const before = logEntryAt(leader, write.entry.index - 1);
  return before?.command === null ? before.index : null;
}

function leaderWithoutWrites(frame: Frame): NodeId | null {
  const leader = currentLeader(frame);
  if (leader === null || !mayShowPredictions(frame) || leader.config.voters.length < 2 || leader.snapshotIndex > 0) return null;
  return leader.entries.every(({ command }) => command === null) ? leader.id : null;
}

/** Returns the running followers and candidates that lack the committed entry that removed them (thesis §4.2.3). */
function unawareOfRemoval(frame: Frame): NodeId[] {
  const { config, index } = displayedClusterMembership(frame);
  const unaware = frame.nodes.filter(
    ({ id, status, role, config: own }) =>
      status === 'up' && role !== 'leader' && membershipStatus(config, id) === 'outside' && allVoters(own).includes(id),
  );
  if (unaware.length === 0 || !mayShowPredictions(frame)) return [];
  const isCommitted = frame.nodes.some((node) => node.config === config && entryCommitStatus(frame, node, index) === 'committed');
  return isCommitted ? unaware.filter(({ configIndex }) => configIndex < index).map(({ id }) => id) : [];
}
