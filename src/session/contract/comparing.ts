// What a comparison of two runs goes by: what differs, the moment that both are brought to, and what each has cost.

import type { RaftOptions } from '../../raft/types.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { Refused } from './refused.ts';

// In what a second cluster differs from the first.

/** Options (one, as a rule) and bugs of the second cluster; everything else is as in the first. */
export interface SetupChange {
  readonly options?: Partial<RaftOptions>;
  readonly bugs?: readonly string[];
  /** No node runs the cluster's code: all run the core. */
  readonly core?: true;
}

/** A setup with `change` made. Seed, nodes, network and disks stay. */
export function changedSetup(setup: RunSetup, change: SetupChange): RunSetup {
  const { cluster } = setup;
  return {
    ...setup,
    cluster: {
      ...cluster,
      options: { ...cluster.options, ...change.options },
      bugs: change.bugs ?? cluster.bugs,
      ...(change.core && cluster.code && { code: { ...cluster.code, nodes: [] } }),
    },
  };
}

/** A run as far as it has been played, its known future included. */
export interface PlayedRun {
  readonly setup: RunSetup;
  readonly title: string | null;
  readonly commands: readonly RecordedCommand[];
  readonly endTime: VirtualMs;
  readonly endEvents: EventId;
  /** Events at `endTime` since the last command: more may be due then; null: time has run on since the last event. */
  readonly endInInstant: number | null;
}

/** A command of the first cluster that the second could not carry out. */
export interface RefusedCommand {
  /** Which command of the first run, from 0. */
  readonly index: number;
  readonly time: VirtualMs;
  readonly command: RunCommand;
  readonly reason: Refused;
}

// What a run has cost and reached so far, counted over all of its events: what two runs are compared by.

/** Counts up to a moment; times in virtual ms. */
export interface Figures {
  /** Elections begun: a node raised its term and asked for votes. */
  readonly elections: number;
  /** Elections won. */
  readonly leaders: number;
  /** Messages put on the network, the lost ones included. */
  readonly messages: number;
  /** AppendEntries that a follower refused. P5.3 */
  readonly refusals: number;
  /** Times that a leader moved a nextIndex back. P5.3 */
  readonly rollbacks: number;
  /** How long there was no leader that a majority of the voters followed. */
  readonly leaderlessMs: VirtualMs;
}

export const noFigures: Figures = {
  elections: 0,
  leaders: 0,
  messages: 0,
  refusals: 0,
  rollbacks: 0,
  leaderlessMs: 0,
};

// The cursor, told so that another run of the same commands can be brought there.

/**
 * A moment of one run, told so that a run of the same commands can be brought
 * to the same: virtual time, how many commands have taken effect, and how many
 * events since then within this instant (null: all that were due).
 */
export interface Moment {
  readonly time: VirtualMs;
  readonly commands: number;
  readonly events: number | null;
}

export const startMoment: Moment = { time: 0, commands: 0, events: null };

export function sameMoment(a: Moment, b: Moment): boolean {
  return a.time === b.time && a.commands === b.commands && a.events === b.events;
}
