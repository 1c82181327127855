/**
 * Configures the fuzzer for the Raft implementation under test: which clusters to generate, which faults to inject, and which
 * failures to report.
 */
import { rulesWithBugs } from '../bugs/registry.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { CommandType, RunCommand } from '../trace/command.ts';
import { type ClusterUserCode, emptyClusterSetup, type RunSetup } from '../trace/run.ts';
import { type FailureKind, FAULT_CATEGORIES, type FaultCategory, type FuzzTargetSpec } from './fuzzTypes.ts';
import { CheckedRun } from './checkedRun.ts';
import { isAllowedByPaper, isHarmlessViolation } from './severity.ts';
import type { NodeOverrides } from '../trace/nodeOverrides.ts';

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
  /** Whether the `operations` strategy is used. User code lacks most of what it tests, and no known bug needs it. */
  readonly usesOperations: boolean;
}

/** The category of faults that each command belongs to. Commands without a category are always allowed. */
const faultOfCommand: Readonly<Record<CommandType, FaultCategory | null>> = {
  crash: 'crashes',
  pause: 'pauses',
  partition: 'partitions',
  cut: 'partitions',
  drop: 'messages',
  duplicate: 'messages',
  delay: 'messages',
  hold: 'messages',
  network: 'messages',
  clockRate: 'clocks',
  advance: 'clocks',
  disk: 'disks',
  slow: 'disks',
  wipe: 'disks',
  replace: 'disks',
  restoreDisk: 'disks',
  loseWrites: 'disks',
  recover: 'disks',
  keepDisk: 'disks',
  nodeDisk: 'disks',
  compact: 'snapshots',
  change: 'members',
  addNode: 'members',
  transfer: 'members',
  // Repairs.
  restart: null,
  resume: null,
  heal: null,
  // Client requests.
  propose: null,
  read: null,
  startClient: null,
  stopClient: null,
  // Manual control of what otherwise happens by itself.
  campaign: null,
  heartbeat: null,
  timer: null,
  write: null,
  take: null,
  deliver: null,
  // The fuzzer doesn't generate code.
  code: null,
};

/**
 * Builds the fuzzer's configuration from a description of the Raft implementation to test. A user's complete Raft gets no
 * membership changes, and gets snapshots only if it implements them.
 * @throws RangeError for an unknown bug name
 */
export function createFuzzTarget(spec: FuzzTargetSpec): FuzzTarget {
  const { setup, safetyOnly = false } = spec;
  const code = spec.code ?? setup?.cluster.code;
  const bugs = [...new Set([...(setup?.cluster.bugs ?? []), ...(spec.bugs ?? [])])];
  const completeRaft = code?.rule === undefined ? code : undefined;
  const faults = (spec.faults ?? FAULT_CATEGORIES).filter((fault) => !unsupportedFaultsOf(code).includes(fault));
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
      // The options of a user's cluster are what is being tested, and new options might turn on snapshots.
      if (command.type === 'restart' && (setup !== undefined || !faults.includes('snapshots')))
        return { type: 'restart', node: command.node };
      // A failed write is a disk fault that also ends the process.
      const failsWrite = (command.type === 'write' && command.fails) || (command.type === 'nodeDisk' && command.mode === 'full');
      if (failsWrite && !(faults.includes('disks') && faults.includes('crashes'))) return null;
      const fault = faultOfCommand[command.type];
      return fault === null || faults.includes(fault) ? command : null;
    },
    isFailure: (failure) =>
      completeRaft === undefined ||
      failure.kind !== 'violated' ||
      !(isAllowedByPaper(failure.violation) || isHarmlessViolation(failure.violation)),
    safetyOnly,
    hasFixedSetup: setup !== undefined,
    usesOperations: code === undefined && bugs.length === 0,
  };
}

/** Returns the faults that can't be injected into a cluster that runs `code`. */
export function unsupportedFaultsOf(code: ClusterUserCode | undefined): FaultCategory[] {
  if (code === undefined || code.rule !== undefined) return [];
  return supportsSnapshots(code) ? ['members'] : ['members', 'snapshots'];
}

function withTimedNetwork({ cluster, network, disk }: Omit<RunSetup, 'seed'>, seed: number): RunSetup {
  return { seed, cluster, network: { ...network, mode: 'timed' }, disk: { fsyncMs: disk.fsyncMs } };
}

const RARE_SIZES = [2, 6, 7];

/**
 * Restricts a generated setup to what a Raft that implements only Figure 2 can run: at least two nodes, including those that run
 * the user's code, all of them voters, and no extensions such as PreVote.
 */
function figure2Setup(generated: RunSetup, { nodes = [] }: ClusterUserCode): RunSetup {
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
  return { ...generated, cluster: emptyClusterSetup(Math.max(minSize, size), options) };
}

/** Removes from a generated setup the faults whose categories aren't in `faults`. */
function restrictToFaults(faults: readonly FaultCategory[], generated: RunSetup): RunSetup {
  const { cluster, network, disk } = generated;
  return {
    seed: generated.seed,
    cluster: faults.includes('snapshots') ? cluster : { ...withoutSnapshots(cluster), nodes: cluster.nodes.map(withoutSnapshots) },
    network: faults.includes('messages') ? network : { ...network, loss: 0, duplicate: 0, reorder: false },
    disk: faults.includes('disks') ? disk : { fsyncMs: [0, 0] },
  };
}

function withoutSnapshots<T extends NodeOverrides>(owner: T): T {
  return owner.options ? { ...owner, options: { ...owner.options, snapshotThreshold: null } } : owner;
}

/** Returns whether the user's code mentions both snapshot handlers. Code that doesn't is never asked to take a snapshot, or sent one. */
function supportsSnapshots({ text }: ClusterUserCode): boolean {
  return /\bonSnapshot\b/.test(text) && /\bonInstallSnapshot\b/.test(text);
}

/**
 * Creates a run from the starting configuration `setup` in which every node is the built-in Raft with the paper's rules, without
 * user code or bugs.
 */
export function createCorrectRaftRun(setup: RunSetup): CheckedRun {
  const { code: _code, ...cluster } = setup.cluster;
  return new CheckedRun(
    { ...setup, cluster: { ...cluster, nodes: cluster.nodes.map(({ bugs: _bugs, ...node }) => node), bugs: [] } },
    paperRules,
    [],
    { skipNeedlessRepairs: true },
  );
}
