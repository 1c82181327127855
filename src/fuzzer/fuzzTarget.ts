/**
 * Configures the fuzzer for one target: which clusters to generate, which faults to inject, and which failures to report. Also
 * ranks failures by severity.
 */
import { rulesWithBugs } from '../bugs/registry.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { CommandType, RunCommand } from '../trace/command.ts';
import { type ClusterCode, freshCluster, type RunSetup } from '../trace/run.ts';
import type { Violation } from '../trace/verdict.ts';
import { type FailureKind, FAULT_CATEGORIES, type FaultCategory, type FuzzTargetSpec } from './fuzzTypes.ts';
import { CheckedRun } from './checkedRun.ts';

export interface FuzzTarget {
  readonly rules: Rules;
  /** Converts a randomly generated setup into one that suits the target. */
  readonly adaptSetup: (generated: RunSetup) => RunSetup;
  /** Returns the command to apply in place of a generated one. Null if the command isn't allowed for this target. */
  readonly mapFault: (command: RunCommand) => RunCommand | null;
  /** Returns whether a failure should be reported for this target. */
  readonly isFailure: (failure: FailureKind) => boolean;
  readonly safetyOnly: boolean;
  /** True if the user supplied the cluster, its options, the network and the disk. Shrinking then keeps the nodes and the options. */
  readonly hasFixedSetup: boolean;
}

/** The commands in each category of faults. Repairs, client requests and timer commands are in no category, so they are always allowed. */
const commandsByFault: Readonly<Record<FaultCategory, readonly CommandType[]>> = {
  crashes: ['crash'],
  pauses: ['pause'],
  partitions: ['partition', 'cut'],
  messages: ['drop', 'duplicate', 'delay', 'hold', 'network'],
  clocks: ['clockRate', 'advance'],
  disks: ['disk', 'slow'],
  snapshots: ['compact'],
  members: ['change', 'addNode', 'transfer'],
};

/**
 * Builds the fuzzer's configuration from a description of the target. A user's complete Raft gets no membership changes, and gets
 * snapshots only if it implements them.
 * @throws RangeError for an unknown bug name
 */
export function createFuzzTarget(spec: FuzzTargetSpec): FuzzTarget {
  const { setup, safetyOnly = false } = spec;
  const code = spec.code ?? setup?.cluster.code;
  const bugs = [...new Set([...(setup?.cluster.bugs ?? []), ...(spec.bugs ?? [])])];
  const completeRaft = code?.rule === undefined ? code : undefined;
  const unsupportedFaults: readonly FaultCategory[] =
    completeRaft === undefined ? [] : supportsSnapshots(completeRaft) ? ['members'] : ['members', 'snapshots'];
  const faults = (spec.faults ?? FAULT_CATEGORIES).filter((fault) => !unsupportedFaults.includes(fault));
  const disabledCommands = new Set(FAULT_CATEGORIES.filter((fault) => !faults.includes(fault)).flatMap((fault) => commandsByFault[fault]));
  return {
    rules: rulesWithBugs(bugs),
    adaptSetup(generated) {
      const chosen =
        setup === undefined
          ? restrictToFaults(faults, completeRaft === undefined ? generated : figure2Setup(generated, completeRaft))
          : withTimedNetwork(setup, generated.seed);
      return { ...chosen, cluster: { ...chosen.cluster, bugs, ...(code && { code }) } };
    },
    mapFault(command) {
      // Fault scripts use a leadership transfer to get a particular leader. A user's Raft has no transfer, so the successor
      // starts an election instead.
      if (completeRaft !== undefined && command.type === 'transfer') return { type: 'campaign', node: command.to };
      return disabledCommands.has(command.type) ? null : command;
    },
    isFailure: (failure) =>
      completeRaft === undefined ||
      failure.kind !== 'violated' ||
      !(isAllowedByPaper(failure.violation) || isHarmlessViolation(failure.violation)),
    safetyOnly,
    hasFixedSetup: setup !== undefined,
  };
}

/** Returns whether a violation describes something that the built-in Raft never does, but that a correct implementation may do. */
export function isAllowedByPaper({ detail }: Violation): boolean {
  // A duplicated rejection lowers nextIndex twice, which only resends some entries.
  if (detail.kind === 'nextNotAfterMatch') return true;
  // Figure 2's own min(leaderCommit, index of last new entry) lowers commitIndex when a message ends before it.
  if (detail.kind === 'fell' && detail.what === 'commitIndex') return true;
  return detail.kind === 'indexesOutOfOrder' && Math.max(detail.commitIndex, detail.lastApplied) <= detail.lastIndex;
}

/**
 * Returns whether a violation contradicts the paper without endangering any data or election. In a user's complete Raft, such a
 * violation is only a remark and not a failure.
 */
export function isHarmlessViolation({ detail }: Violation): boolean {
  // A vote request promises nothing. If the candidate also becomes leader before its vote is saved, it can break Election Safety,
  // which is reported.
  if (detail.kind === 'voteNotDurable') return detail.isSaving === true;
  // A leader that lowers a follower's matchIndex just asks again. A later term may be adopted at any time, and a second vote
  // would break One Vote. A candidate that ignores its win is like one that crashed; if it always does, the liveness check fails.
  return detail.kind === 'matchFell' || detail.kind === 'preVoteBinds' || detail.kind === 'wonAndDoesNotLead';
}

function withTimedNetwork({ cluster, network, disk }: Omit<RunSetup, 'seed'>, seed: number): RunSetup {
  return { seed, cluster, network: { ...network, mode: 'timed' }, disk: { fsyncMs: disk.fsyncMs } };
}

const RARE_SIZES = [2, 6, 7];

/**
 * Restricts a generated setup to what a Raft that implements only Figure 2 can run: at least two nodes, including those that run
 * the user's code, all of them voters, and no extensions such as PreVote.
 */
function figure2Setup(generated: RunSetup, { nodes = [] }: ClusterCode): RunSetup {
  const minSize = Math.max(2, ...nodes.map((id) => Number(id.slice(1)) || 0));
  const options = {
    ...generated.cluster.options,
    noOpOnElection: false,
    preVote: false,
    checkQuorum: false,
    hashicorpTimers: false,
    snapshotChunkBytes: null,
    maxSessions: null,
  };
  // User code counts its own majorities, and may get that wrong only for cluster sizes that are otherwise rarely generated.
  const size = RARE_SIZES[generated.seed % 24] ?? generated.cluster.nodes.length;
  return { ...generated, cluster: freshCluster(Math.max(minSize, size), options) };
}

/** Removes from a generated setup the faults whose categories aren't in `faults`. */
function restrictToFaults(faults: readonly FaultCategory[], generated: RunSetup): RunSetup {
  const { cluster, network, disk } = generated;
  return {
    seed: generated.seed,
    cluster: faults.includes('snapshots') ? cluster : { ...cluster, options: { ...cluster.options, snapshotThreshold: null } },
    network: faults.includes('messages') ? network : { ...network, loss: 0, duplicate: 0, reorder: false },
    disk: faults.includes('disks') ? disk : { fsyncMs: [0, 0] },
  };
}

/** Returns whether the user's code mentions both snapshot handlers. Code that doesn't is never asked to take a snapshot, or sent one. */
function supportsSnapshots({ text }: ClusterCode): boolean {
  return /\bonSnapshot\b/.test(text) && /\bonInstallSnapshot\b/.test(text);
}

/** Creates a run with the same setup in which every node is the built-in Raft with the paper's rules, without user code or bugs. */
export function createReferenceRun(setup: RunSetup): CheckedRun {
  const { code: _code, ...cluster } = setup.cluster;
  return new CheckedRun({ ...setup, cluster: { ...cluster, bugs: [] } }, paperRules, [], { skipNeedlessRepairs: true });
}

/**
 * The properties whose violation clients can observe, or soon will. The other invariants are intermediate guarantees that lead up
 * to these.
 */
const SEVERE_PROPERTIES = new Set([
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  'Truncation Safety',
  'Linearizability',
]);

export const MAX_SEVERITY = 2;

/**
 * Ranks a failure from 0 to 2.
 * - 2: data is lost, two nodes lead one term, or a client gets a wrong reply.
 * - 1: another invariant is violated, or a node throws an error.
 * - 0: the cluster makes no progress.
 */
export function severityOf(failure: FailureKind): number {
  if (failure.kind === 'stopped') return 1;
  if (failure.kind === 'misled' || failure.kind === 'wrongResult') return MAX_SEVERITY;
  if (failure.kind !== 'violated') return 0;
  const { property, detail } = failure.violation;
  // A leader without a majority is bad because a second leader can follow. Rank it lower, so that the fuzzer looks for the run
  // that shows both.
  return SEVERE_PROPERTIES.has(property) && detail.kind !== 'electedWithoutQuorum' ? MAX_SEVERITY : 1;
}
