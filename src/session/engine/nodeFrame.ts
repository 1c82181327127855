// Converts a simulated node's state into the immutable `NodeFrame` that the UI displays, translating the node's local clock
// readings into virtual time.

import { rulesWithBugs } from '../../bugs/registry.ts';
import { configAt, needsElectionTimer } from '../../raft/configAt.ts';
import { leaseStartedAt } from '../../raft/leadership.ts';
import { lastIndex, termAt } from '../../raft/log.ts';
import { decodeSnapshotState } from '../../raft/snapshotState.ts';
import type { FollowerProgress, RaftNode } from '../../raft/state.ts';
import { beginStep } from '../../raft/step.ts';
import type { ActiveConfig, Entry, Snapshot } from '../../raft/types.ts';
import { actualDurableIndex } from '../../simulation/disk.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';
import type {
  ConfigChangeDisplayData,
  IncomingSnapshotDisplayData,
  NodeFrame,
  NodeSnapshotDisplayData,
  LeaderTransferDisplayData,
} from '../contract/frame.ts';
import { overridesOf } from '../../trace/nodeOverrides.ts';
import { bootConfigOfNode } from '../../simulation/slots.ts';
import { paperRules } from '../../raft/rules.ts';
import { quorumSizesOfNode } from './quorumSizes.ts';

/**
 * Builds the display state of a node, reusing the unchanged parts of its previous display state `before`. A node that is down
 * shows the contents of its disk.
 */
export function buildNodeFrame(simulation: Simulation, observed: ReadonlyNodeView, before: NodeFrame | null): NodeFrame {
  const { id, status, error, node, clockRate, slow } = observed;
  const timers = simulation.timersOf(id);
  const heardAt = node?.leaderHeardAt ?? null;
  const enough = quorumSizesOfNode(simulation, observed);
  return {
    id,
    status,
    error,
    ...persistentStateOf(simulation, observed, before),
    ...unnoticedWritesOf(observed),
    role: node?.role ?? 'follower',
    leaderId: node?.leaderId ?? null,
    votes: { ...node?.votes },
    preVoteRound: node?.preVoteRound ?? 0,
    progress: peerProgressOf(simulation, observed),
    dict: sameMap(before?.dict, node?.dict) ?? new Map(node?.dict),
    sessions: sameMap(before?.sessions, node?.sessions) ?? new Map(node?.sessions),
    incoming: incomingFrame(simulation, node),
    transfer: transferFrame(simulation, node),
    change: changeFrame(simulation, node),
    reads: node?.reads.slice() ?? [],
    round: node?.round ?? 0,
    ...leaseOf(simulation, node),
    leaderHeardAt: heardAt === null ? null : simulation.virtualTimeOf(id, heardAt),
    electionAt: timers.electionAt,
    ...(node?.options.hashicorpTimers === true && { timerRunsFreely: true }),
    electionTimeoutMs: node === null ? 0 : node.electionTimeoutMs / clockRate,
    heartbeatAt: timers.heartbeatAt,
    clockRate,
    ...overridesOf(observed),
    ...(enough && { enough }),
    ...(observed.isDiskChanged && { isDiskChanged: true }),
    ...(observed.lastDiskChange && { lastDiskChange: observed.lastDiskChange }),
    ...(observed.isReplacement && awaitsOwnConfig(node) && { awaitsOwnConfig: true }),
    ...(node !== null &&
      !paperRules.mayCampaign(node.config, id) &&
      needsElectionTimer(node as RaftNode, paperRules) && { isBeingRemoved: true }),
    ...(observed.diskMode && { diskMode: observed.diskMode }),
    ...(node !== null && node.followerReads.length > 0 && { followerReads: node.followerReads }),
    ...(slow && { slow: { settings: slow.settings, stall: slow.stall } }),
  };
}

function unnoticedWritesOf({ node, disk }: ReadonlyNodeView): Pick<NodeFrame, 'savedIndex'> {
  if (node === null) return {};
  let index = Math.min(lastIndex(node.log), lastIndex(disk.log));
  while (index > node.durableIndex && termAt(node.log, index) !== termAt(disk.log, index)) index -= 1;
  return index > node.durableIndex ? { savedIndex: index } : {};
}

function awaitsOwnConfig(node: Memory): boolean {
  return node !== null && (node.config.voters.length === 0 || node.configIndex <= (node.predecessorIndex ?? -1));
}

type PersistentState = Pick<
  NodeFrame,
  | 'currentTerm'
  | 'votedFor'
  | 'entries'
  | 'snapshotIndex'
  | 'snapshotTerm'
  | 'snapshot'
  | 'logBeforeSnapshot'
  | 'commitIndex'
  | 'lastApplied'
  | 'durableIndex'
  | 'diskTerm'
  | 'diskVotedFor'
  | 'config'
  | 'configIndex'
>;

/** Returns the node's term, vote, log and configuration as it has them in memory, or from its disk if it is down. */
function persistentStateOf(simulation: Simulation, observed: ReadonlyNodeView, before: NodeFrame | null): PersistentState {
  const { node, disk } = observed;
  const log = node === null ? disk.log : node.log;
  const entries = sameEntries(before?.entries, log.entries);
  const unchanged = entries !== null && before?.snapshotIndex === log.snapshotIndex;
  const { config, index } = configOf(simulation, observed, unchanged ? before : null);
  return {
    currentTerm: node?.currentTerm ?? disk.currentTerm,
    votedFor: node === null ? disk.votedFor : node.votedFor,
    entries: entries ?? log.entries.slice(),
    snapshotIndex: log.snapshotIndex,
    snapshotTerm: log.snapshotTerm,
    snapshot: snapshotFrame(node === null ? disk.snapshot : node.snapshot),
    ...(disk.log.snapshotIndex < log.snapshotIndex && {
      logBeforeSnapshot: { snapshotIndex: disk.log.snapshotIndex, lastIndex: lastIndex(disk.log) },
    }),
    commitIndex: node?.commitIndex ?? log.snapshotIndex,
    lastApplied: node?.lastApplied ?? log.snapshotIndex,
    durableIndex: node === null ? lastIndex(disk.log) : actualDurableIndex(simulation.setup, node, disk.log),
    diskTerm: disk.currentTerm,
    diskVotedFor: disk.votedFor,
    config,
    configIndex: index,
  };
}

/**
 * Returns the configuration in force at the node (paper §6). For a node that is down this means searching its log, so the result
 * from `before` is reused if the node was already down with the same log.
 */
function configOf({ setup }: Simulation, observed: ReadonlyNodeView, before: NodeFrame | null): ActiveConfig {
  const { node, disk } = observed;
  if (node !== null) return { config: node.config, index: node.configIndex };
  if (before?.status === 'down' && !observed.isDiskChanged) return { config: before.config, index: before.configIndex };
  return configAt(disk.log, disk.snapshot, bootConfigOfNode(setup.cluster, observed), lastIndex(disk.log));
}

function peerProgressOf(simulation: Simulation, { id, node }: ReadonlyNodeView): NodeFrame['progress'] {
  const progress: Record<string, FollowerProgress> = {};
  for (const [peer, known] of Object.entries(node?.progress ?? {})) {
    progress[peer] = {
      ...known,
      inflight: known.inflight.slice(),
      heardAt: simulation.virtualTimeOf(id, known.heardAt) as number,
      sentAgainAt: simulation.virtualTimeOf(id, known.sentAgainAt) as number,
    };
  }
  return progress;
}

function sameEntries(before: readonly Entry[] | undefined, now: readonly Entry[]): readonly Entry[] | null {
  if (before?.length !== now.length) return null;
  return now.every((entry, i) => entry === before[i]) ? before : null;
}

/** Returns `before` if it has the same entries as `now`, otherwise null. A node that is down passes undefined, which counts as empty. */
function sameMap<K, V>(before: ReadonlyMap<K, V> | undefined, now: ReadonlyMap<K, V> = new Map<K, V>()): ReadonlyMap<K, V> | null {
  if (before?.size !== now.size) return null;
  for (const [key, value] of now) if (before.get(key) !== value) return null;
  return before;
}

type Memory = ReadonlyNodeView['node'];

/** Snapshots are immutable, so each is decoded only once. */
const snapshotFrameCache = new WeakMap<Snapshot, NodeSnapshotDisplayData>();

function snapshotFrame(snapshot: Snapshot | null): NodeSnapshotDisplayData | null {
  if (snapshot === null) return null;
  const known = snapshotFrameCache.get(snapshot);
  if (known !== undefined) return known;
  const { dict, sessions, config } = decodeSnapshotState(snapshot);
  const frame = {
    bytes: snapshot.data.length,
    keys: dict.size,
    sessions: sessions.size,
    config,
    ...(snapshot.trailing && { trailing: snapshot.trailing.entries }),
  };
  snapshotFrameCache.set(snapshot, frame);
  return frame;
}

function incomingFrame(simulation: Simulation, node: Memory): IncomingSnapshotDisplayData | null {
  const incoming = node?.incoming ?? null;
  if (incoming === null) return null;
  const { leader, lastIncludedIndex, lastIncludedTerm, data } = incoming;
  const whole = simulation.observed
    .map((other) => other.node?.snapshot ?? other.disk.snapshot)
    .find((snapshot) => snapshot?.lastIncludedIndex === lastIncludedIndex && snapshot.lastIncludedTerm === lastIncludedTerm);
  return { leader, lastIncludedIndex, lastIncludedTerm, bytes: data.length, total: whole?.data.length ?? null };
}

function transferFrame(simulation: Simulation, node: Memory): LeaderTransferDisplayData | null {
  const transfer = node?.transfer ?? null;
  if (node === null || transfer === null) return null;
  const { request, target, told, deadline } = transfer;
  return { request, target, told, until: deadlineInVirtualTime(simulation, node, deadline) };
}

function changeFrame(simulation: Simulation, node: Memory): ConfigChangeDisplayData | null {
  const change = node?.change ?? null;
  if (node === null || change === null) return null;
  const { request, voters, learners, catchUp } = change;
  return {
    request,
    voters,
    learners,
    catchUp:
      catchUp === null
        ? null
        : {
            round: catchUp.round,
            target: catchUp.target,
            beganAt: simulation.virtualTimeOf(node.id, catchUp.beganAt),
            until: deadlineInVirtualTime(simulation, node, catchUp.deadline),
          },
  };
}

/** Returns the lease under which a leader would serve a read (thesis §6.4.1), and the time of its next CheckQuorum check (thesis §6.2). */
function leaseOf(simulation: Simulation, node: Memory): Pick<NodeFrame, 'leaseSince' | 'leaseUntil' | 'quorumDeadline'> {
  const none = { leaseSince: null, leaseUntil: null, quorumDeadline: null };
  if (node?.role !== 'leader') return none;
  const { quorumDeadline } = node;
  const quorumAt = quorumDeadline === null ? null : deadlineInVirtualTime(simulation, node, quorumDeadline);
  const { checkQuorum, clockDriftBound, electionTimeoutMs } = node.options;
  const rules = rulesWithBugs(node.bugs ?? simulation.setup.cluster.bugs);
  const mayRead = rules.mayServeReads(termAt(node.log, node.commitIndex) ?? 0, node.currentTerm);
  // This doesn't modify the node. The step object is only needed because the core's functions take one.
  const since = checkQuorum && rules.keepsLease(node.leaseVoid) && mayRead ? leaseStartedAt(beginStep(node as RaftNode, rules, 0)) : null;
  if (since === null || !simulation.isLeaseSafe(node.id)) return { ...none, quorumDeadline: quorumAt };
  return {
    leaseSince: simulation.virtualTimeOf(node.id, since),
    // Also in manual mode, because null would mean that there is no lease.
    leaseUntil: simulation.virtualTimeOf(node.id, since + rules.leaseMs(electionTimeoutMs[0], clockDriftBound)),
    quorumDeadline: quorumAt,
  };
}

/** Converts a deadline on the node's clock to virtual time. Null in manual mode, where clocks don't advance by themselves. */
function deadlineInVirtualTime(simulation: Simulation, node: NonNullable<Memory>, local: number): number | null {
  return simulation.setup.network.mode === 'manual' ? null : simulation.virtualTimeOf(node.id, local);
}
