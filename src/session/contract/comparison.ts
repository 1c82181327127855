// Types for comparing two runs side by side: how their starting configurations differ, how their playback positions are kept in
// sync, and the metrics by which they are compared.

import type { RaftOptions } from '../../raft/types.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { ComparedSteps } from '../../trace/scenario.ts';
import type { EngineRefusalReason } from './refusalReason.ts';

/** The settings in which the second cluster of a comparison differs from the first, usually a single Raft option. */
export interface ComparisonSetupChange {
  readonly options?: Partial<RaftOptions>;
  /** The cluster's bugs. An empty list also removes the bugs of single nodes. */
  readonly bugs?: readonly string[];
  /** If set, every node runs the built-in Raft instead of the user's code. */
  readonly core?: true;
  /** The second cluster takes the steps `b` in place of the steps `a`, with which the first cluster's run begins. */
  readonly steps?: ComparedSteps;
}

/** Returns a copy of a run's starting configuration, `setup`, with `change` applied. The seed, nodes, network and disks stay the same. */
export function applySetupChange(setup: RunSetup, change: ComparisonSetupChange): RunSetup {
  const { cluster } = setup;
  return {
    ...setup,
    cluster: {
      ...cluster,
      options: { ...cluster.options, ...change.options },
      bugs: change.bugs ?? cluster.bugs,
      nodes: cluster.nodes.map((node) => withoutRemovedBugs(node, change)),
      ...(change.core && cluster.code && { code: { ...cluster.code, nodes: [] } }),
    },
  };
}

/** Returns `run` with commands that give no node a bug, if `change` removes all bugs. */
export function applyChangeToCommands(run: RunSimulatedSoFar, change: ComparisonSetupChange): RunSimulatedSoFar {
  return { ...run, commands: run.commands.map((each) => ({ ...each, command: withoutRemovedBugs(each.command, change) })) };
}

function withoutRemovedBugs<T extends object>(own: T, { bugs }: ComparisonSetupChange): T {
  return 'bugs' in own && bugs?.length === 0 ? { ...own, bugs } : own;
}

/** A run as far as it has been simulated, including the part after the current playback position. */
export interface RunSimulatedSoFar {
  readonly setup: RunSetup;
  readonly title: string | null;
  readonly commands: readonly RecordedCommand[];
  readonly endTime: VirtualMs;
  readonly endEvents: EventId;
  /**
   * The number of events at `endTime` since the last command; more may still be due at that time. Null if time has advanced since
   * the last event.
   */
  readonly endInInstant: number | null;
}

/**
 * In a side-by-side comparison of two clusters, a command (such as a crash or a write) that was given to the first and that the
 * second could not carry out.
 */
export interface SecondClusterRefusedCommand {
  /** The command's zero-based position in the first cluster's run. */
  readonly index: number;
  readonly time: VirtualMs;
  readonly command: RunCommand;
  readonly reason: EngineRefusalReason;
}

/** Statistics for comparing two clusters, accumulated from the start of a run up to some moment. Times are in virtual ms. */
export interface RunMetrics {
  /** Elections started: a node incremented its term and requested votes. */
  readonly elections: number;
  /** Elections won. */
  readonly leaders: number;
  /** Messages sent, including lost ones. */
  readonly messages: number;
  /** AppendEntries requests that a follower rejected (paper §5.3). */
  readonly refusals: number;
  /** How often a leader moved a follower's nextIndex back (paper §5.3). */
  readonly rollbacks: number;
  /** Write requests that were refused. Each attempt of a client counts. */
  readonly refusedWrites: number;
  /** Total time without a leader that a majority of voters followed. */
  readonly leaderlessMs: VirtualMs;
}

export const emptyRunMetrics: RunMetrics = {
  elections: 0,
  leaders: 0,
  messages: 0,
  refusals: 0,
  rollbacks: 0,
  refusedWrites: 0,
  leaderlessMs: 0,
};

/**
 * A position in a run that can be carried over to another run with the same commands, where event ids would differ. It consists
 * of the virtual time, the number of commands applied, and the number of events at this same time since the last command (null
 * means all that were due).
 */
export interface RunIndependentPosition {
  readonly time: VirtualMs;
  readonly commands: number;
  readonly events: number | null;
}

export const runStartMoment: RunIndependentPosition = { time: 0, commands: 0, events: null };

export function isSameMoment(a: RunIndependentPosition, b: RunIndependentPosition): boolean {
  return a.time === b.time && a.commands === b.commands && a.events === b.events;
}
