/**
 * Defines a run (version, seed, cluster, settings and recorded commands) and the defaults for new runs. A run contains everything
 * that the simulation needs to reproduce the same trace.
 */
import type { NodeUserCode } from '../raft/state.ts';
import type { Entry, LogIndex, NodeId, RaftOptions, Term } from '../raft/types.ts';
import type { DiskSettings, NetworkSettings, RecordedCommand } from './command.ts';
import { bugsOfNodes, type NodeOverrides } from './nodeOverrides.ts';

/** The version of the simulation's behaviour. Increment it whenever an existing run would produce a different trace. */
export const RUN_VERSION = 11;

/** The initial state of one node in a run. Its term, vote and log count as durable. */
export interface InitialNodeState extends NodeOverrides {
  readonly id: NodeId;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly log: readonly Entry[];
  readonly commitIndex: LogIndex;
  readonly up: boolean;
}

/** The user code of a cluster, and the nodes that run it. */
export interface ClusterUserCode extends NodeUserCode {
  /** The nodes that run the code, while the others run the built-in implementation. Defaults to all nodes. */
  readonly nodes?: readonly NodeId[];
}

/** The initial state of a cluster: its nodes, configuration, options, enabled bugs and user code. */
export interface ClusterSetup {
  readonly nodes: readonly InitialNodeState[];
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly options: RaftOptions;
  /** The names of the known bugs that are enabled (see src/bugs). */
  readonly bugs: readonly string[];
  readonly code?: ClusterUserCode;
}

/** The starting conditions of a run, before any command. */
export interface RunSetup {
  readonly seed: number;
  readonly cluster: ClusterSetup;
  readonly network: NetworkSettings;
  readonly disk: DiskSettings;
}

/** A complete run: its starting configuration, and the commands to replay. */
export interface Run extends RunSetup {
  readonly version: typeof RUN_VERSION;
  readonly commands: readonly RecordedCommand[];
}

export const defaultRaftOptions: RaftOptions = {
  electionTimeoutMs: [150, 300],
  heartbeatMs: 50,
  noOpOnElection: true,
  fastBacktracking: true,
  maxEntriesPerAppend: null,
  maxInflightAppends: null,
  probeWithEntries: true,
  preVote: false,
  checkQuorum: false,
  snapshotThreshold: null,
  snapshotChunkBytes: 1024,
  membership: 'joint',
  clockDriftBound: 0.1,
  maxSessions: null,
  hashicorpTimers: false,
  keepEntries: 0,
};

export const defaultNetworkSettings: NetworkSettings = {
  mode: 'timed',
  latencyMs: [10, 15],
  loss: 0,
  duplicate: 0,
  reorder: true,
};

export const defaultDiskSettings: DiskSettings = { fsyncMs: [0, 0] };

/** Returns a node that is up, in term 0, with an empty log. */
export function emptyInitialNode(id: NodeId): InitialNodeState {
  return { id, term: 0, votedFor: null, log: [], commitIndex: 0, up: true };
}

/** Returns a cluster of `size` voters named S1, S2, …, all with empty logs. */
export function emptyClusterSetup(size: number, options: Partial<RaftOptions> = {}): ClusterSetup {
  const ids = Array.from({ length: size }, (_, i) => `S${i + 1}`);
  return {
    nodes: ids.map(emptyInitialNode),
    voters: ids,
    learners: [],
    options: { ...defaultRaftOptions, ...options },
    bugs: [],
  };
}

/** Returns the known bugs that any node has at the start, or gets from one of `commands`. */
export function bugsInRun(cluster: ClusterSetup, commands: readonly Pick<RecordedCommand, 'command'>[]): readonly string[] {
  const later = commands.flatMap(({ command }) =>
    command.type === 'addNode' || (command.type === 'restart' && command.bugs) ? [command] : [],
  );
  return bugsOfNodes(cluster, [...cluster.nodes, ...later]);
}
