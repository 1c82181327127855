/**
 * Configures the fuzzer's generators for tests that need random runs of basic Raft: elections and replication under faults, without
 * snapshots, membership changes, reads, PreVote or CheckQuorum.
 */
import { createPrng } from '../base/prng.ts';
import { pickRandomElement } from '../base/random.ts';
import { CheckedRun, type CheckedRunOptions } from '../fuzzer/checkedRun.ts';
import { randomRunSetup } from '../fuzzer/randomSetup.ts';
import { type SwarmCommandMix, runSwarmFuzzing } from '../fuzzer/swarm.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { CommandType } from '../trace/command.ts';
import { emptyClusterSetup, type InitialNodeState } from '../trace/run.ts';

export interface BasicRaftFuzzOptions extends Pick<CheckedRunOptions, 'isFailure'> {
  /** The rules that differ from the paper's. */
  readonly rules?: Partial<Rules>;
  /** The number of nodes. By default, a random number from two to five. */
  readonly size?: number | undefined;
  /** The nodes' initial state. Fresh nodes by default. */
  readonly nodes?: readonly InitialNodeState[];
}

export interface BasicRaftFuzzRun {
  readonly run: CheckedRun;
  /** Continues the run with random faults and writes for about `events` more events, or until it fails. */
  readonly advance: (events: number) => void;
}

const EXCLUDED_COMMANDS = new Set<CommandType>(['read', 'transfer', 'change', 'addNode', 'compact', 'startClient', 'advance']);

/** Creates the random test run for `seed`, at time 0. It uses only basic Raft: elections and replication under faults. */
export function startBasicRaftFuzzing(
  seed: number,
  { rules, nodes, size = nodes?.length, ...options }: BasicRaftFuzzOptions = {},
): BasicRaftFuzzRun {
  const prng = createPrng(seed);
  const generated = randomRunSetup(prng, seed, size === undefined ? [2, 3, 4, 5] : [size]);
  const { electionTimeoutMs, heartbeatMs, noOpOnElection, fastBacktracking, maxEntriesPerAppend, maxInflightAppends } =
    generated.cluster.options;
  const basicOptions = { electionTimeoutMs, heartbeatMs, noOpOnElection, fastBacktracking, maxEntriesPerAppend, maxInflightAppends };
  const cluster = emptyClusterSetup(generated.cluster.nodes.length, basicOptions);
  const setup = { ...generated, cluster: { ...cluster, nodes: nodes ?? cluster.nodes } };
  const run = new CheckedRun(setup, { ...paperRules, ...rules }, [], { ...options, compareSteps: null });
  const mix: SwarmCommandMix = {
    excludedCommands: EXCLUDED_COMMANDS,
    faults: pickRandomElement(prng, [0.02, 0.05, 0.15]),
    requests: 0.05,
    staleLeaderProbes: 0,
    manualCommands: 0,
  };
  return { run, advance: (events) => runSwarmFuzzing(run, prng, mix, events) };
}
