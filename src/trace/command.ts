// The commands that a user or a scenario step can apply to a run, and the reasons for refusing one. Commands are recorded, and a
// run is replayed from them.

import type { ClientId, DictCommand, LogIndex, NodeId, ReadMode } from '../raft/types.ts';
import type { AutoClientSettings } from './client.ts';
import type { EventId, MessageId, VirtualMs } from './ids.ts';
import type { NodeOverrides } from './nodeOverrides.ts';
import type { DiskCommand } from './diskCommand.ts';

/** One direction of the network link between two nodes. */
export interface LinkEnd {
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * The behaviour of the network. `loss` and `duplicate` are probabilities from 0 to 1. With `reorder` off, each link is first in,
 * first out.
 */
export interface NetworkSettings {
  /**
   * `timed`: virtual time runs, timers fire and messages arrive. `manual`: nothing happens by itself, and messages wait until a
   * command delivers them.
   */
  readonly mode: 'timed' | 'manual';
  readonly latencyMs: readonly [low: number, high: number];
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: boolean;
}

/** The network settings that can be changed during a run. Omitted ones stay unchanged. */
export type LinkSettings = Partial<Omit<NetworkSettings, 'mode'>>;

/** One direction of a link that was given its own settings, with all settings that apply to it. */
export type CustomLink = LinkEnd & NetworkSettings;

/** The behaviour of the nodes' disks. Each write takes a random time in the range `fsyncMs` to become durable. */
export interface DiskSettings {
  readonly fsyncMs: readonly [low: number, high: number];
  /** If set, a write becomes durable only by a `write` command, instead of after `fsyncMs`. */
  readonly mode?: 'manual';
}

/** The ways in which one node is slower than the others. Omitted fields mean normal speed, so `{}` ends all slowness. */
export interface NodeSlownessSettings {
  /** The range of this node's fsync time in ms, which replaces the cluster's. */
  readonly fsyncMs?: readonly [low: number, high: number];
  /** Whether the process blocks while it writes, so that a slow write also delays heartbeats. */
  readonly waitsForDisk?: boolean;
  /** Periodic pauses, as from a garbage collector: the process runs for `everyMs`, freezes for `forMs`, and repeats. */
  readonly pauses?: { readonly everyMs: readonly [low: number, high: number]; readonly forMs: readonly [low: number, high: number] };
  /** The fraction of time, from 0 to 1, in which other programs have the processor, in slices shorter than 100 ms. */
  readonly busy?: number;
  /** The range of the time in ms that the state machine takes to apply one entry. The node goes on with its other work meanwhile. */
  readonly applyMs?: readonly [low: number, high: number];
}

/**
 * A period in which a slow node's process is frozen: the cause, and when it ends. `until` is null if it ends when the disk has
 * finished.
 */
export interface NodeStallPeriod {
  readonly by: 'disk' | 'pause' | 'busy';
  readonly until: VirtualMs | null;
}

/**
 * The timer to fire. `due` fires all whose deadline has passed. `election` and `heartbeat` fire that timer regardless of its
 * deadline. `clock` checks all other deadlines.
 */
export type TimerKind = 'due' | 'election' | 'heartbeat' | 'clock';

/** An external action on a run, such as a fault, a repair, a client request or a change of settings. */
export type RunCommand =
  | { readonly type: 'campaign'; readonly node: NodeId }
  | { readonly type: 'heartbeat'; readonly node: NodeId }
  /** `reason` is set if the crash wasn't requested: the process died of something outside the run, such as its worker being closed. */
  | { readonly type: 'crash'; readonly node: NodeId; readonly reason?: string }
  /** The overrides are added to those that the node already has, and last through later restarts. */
  | ({ readonly type: 'restart'; readonly node: NodeId } & NodeOverrides)
  | { readonly type: 'pause'; readonly node: NodeId }
  /** With `keepInbox`, the inputs that arrived during the pause keep waiting until `take` commands release them. */
  | { readonly type: 'resume'; readonly node: NodeId; readonly keepInbox?: true }
  | { readonly type: 'timer'; readonly node: NodeId; readonly which: TimerKind }
  /** Completes the node's oldest pending disk write, or makes it fail. */
  | { readonly type: 'write'; readonly node: NodeId; readonly fails?: true }
  | DiskCommand
  /** Makes the node handle the `nth` item in its inbox, counted from 1. */
  | { readonly type: 'take'; readonly node: NodeId; readonly nth: number }
  /** Separates the groups from each other, and isolates nodes that are in no group. Replaces all earlier cuts. */
  | { readonly type: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly type: 'cut'; readonly links: readonly LinkEnd[] }
  /** Heals the given links, or all links if null. */
  | { readonly type: 'heal'; readonly links: readonly LinkEnd[] | null }
  | { readonly type: 'propose'; readonly to: NodeId; readonly command: DictCommand | null }
  | { readonly type: 'read'; readonly to: NodeId; readonly key: string; readonly mode: ReadMode }
  /** Asks node `via` for a membership change (paper §6, thesis §4). */
  | {
      readonly type: 'change';
      readonly via: NodeId;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    }
  /** Asks node `from` to transfer leadership (thesis §3.10). */
  | { readonly type: 'transfer'; readonly from: NodeId; readonly to: NodeId }
  /** Takes a snapshot through `upTo`, or through `lastApplied` if null (paper §7). */
  | { readonly type: 'compact'; readonly node: NodeId; readonly upTo: LogIndex | null }
  /** Starts a new node with an empty disk. It isn't in any configuration yet. */
  | ({ readonly type: 'addNode'; readonly node: NodeId } & NodeOverrides)
  /** Starts an automatic client, or changes the settings of an existing one. */
  | { readonly type: 'startClient'; readonly client: ClientId; readonly settings: AutoClientSettings }
  | { readonly type: 'stopClient'; readonly client: ClientId }
  | { readonly type: 'deliver'; readonly message: MessageId }
  | { readonly type: 'drop'; readonly message: MessageId }
  | { readonly type: 'duplicate'; readonly message: MessageId }
  | { readonly type: 'delay'; readonly message: MessageId; readonly byMs: number }
  /** Holds the message back until another command delivers or drops it. */
  | { readonly type: 'hold'; readonly message: MessageId }
  /** Changes the settings of one link, or of all links if `link` is null. */
  | { readonly type: 'network'; readonly link: LinkEnd | null; readonly settings: LinkSettings }
  | { readonly type: 'disk'; readonly settings: DiskSettings }
  | { readonly type: 'slow'; readonly node: NodeId; readonly settings: NodeSlownessSettings }
  /**
   * Switches `nodes` to the source `text` from their next step or start, keeping their memory and disks. Without `nodes`, applies
   * to all that run user code. `lines` are the first and last changed line, shown on the timeline's flag.
   */
  | { readonly type: 'code'; readonly text: string; readonly nodes?: readonly NodeId[]; readonly lines?: readonly [number, number] }
  /** Makes the node's clock run `rate` times as fast as virtual time. */
  | { readonly type: 'clockRate'; readonly node: NodeId; readonly rate: number }
  /**
   * Moves the clock of one node forward, or all clocks if `node` is null. In manual mode the node then checks its deadlines,
   * unless `look` is false.
   */
  | { readonly type: 'advance'; readonly node: NodeId | null; readonly byMs: number; readonly look?: false };

export type CommandType = RunCommand['type'];

/** The commands that send a client request to a node, and so get a reply. */
export type ClientRequestCommand = Extract<RunCommand, { type: 'propose' | 'read' | 'change' | 'transfer' }>;

/** A command with its position in the run: it is executed at `time`, after `afterEvents` events. */
export interface RecordedCommand {
  readonly time: VirtualMs;
  readonly afterEvents: EventId;
  readonly command: RunCommand;
}

// The reasons for refusing a command or stopping a run, as structured data with the values involved. The sentences are built in
// `i18n/en/refusals.ts`.

/** The reason why a command can't be executed in the current state of the run. */
export type CommandRefusal =
  | NodeCommandRefusal
  | AutoClientCommandRefusal
  | NetworkCommandRefusal
  | InvalidSettingRefusal
  | InvalidDictWriteRefusal
  | InFlightLimitReached;

/** A reason for refusing a command that concerns a node, its process or its disk. */
export type NodeCommandRefusal =
  | { readonly kind: 'unknownNode'; readonly node: NodeId; readonly known: readonly NodeId[] }
  | { readonly kind: 'isAlready'; readonly node: NodeId; readonly status: 'paused' | 'down' }
  | { readonly kind: 'isNot'; readonly node: NodeId; readonly status: 'paused' | 'down' }
  | { readonly kind: 'notUp'; readonly node: NodeId; readonly status: 'paused' | 'down' }
  | { readonly kind: 'unknownBackup'; readonly name: string }
  | { readonly kind: 'tooFewWrites'; readonly node: NodeId; readonly most: number }
  | { readonly kind: 'writesNothing'; readonly node: NodeId }
  /** The command asked for inbox item `nth`, counted from 1, but the inbox has only `length` items. */
  | { readonly kind: 'nothingWaits'; readonly node: NodeId; readonly length: number; readonly nth: number }
  /** A snapshot through `index` would include entries that aren't applied (paper §7). */
  | { readonly kind: 'notApplied'; readonly node: NodeId; readonly lastApplied: LogIndex; readonly index: LogIndex }
  /** A snapshot through `index` would add nothing to the existing one through `snapshotIndex`. If that is 0, nothing is applied yet. */
  | { readonly kind: 'nothingToCompact'; readonly node: NodeId; readonly snapshotIndex: LogIndex; readonly index: LogIndex }
  /** The cluster runs no user code that could be changed. */
  | { readonly kind: 'noCode' }
  /** `node` runs a user's Raft implementation, which lacks this feature. */
  | {
      readonly kind: 'notInCode';
      readonly node: NodeId;
      readonly feature: 'members' | 'replace' | 'recover' | 'transfer' | 'reads' | 'snapshots' | 'slowApply';
    }
  | { readonly kind: 'nodeExists'; readonly node: NodeId }
  | { readonly kind: 'clusterFull'; readonly most: number }
  | { readonly kind: 'nameLength'; readonly of: 'node' | 'client'; readonly most: number; readonly length: number };

/** A reason for refusing a command that concerns an automatic client. */
export type AutoClientCommandRefusal =
  | { readonly kind: 'manualMode' }
  | { readonly kind: 'clientsFull'; readonly most: number }
  | { readonly kind: 'unknownClient'; readonly client: ClientId }
  | { readonly kind: 'clientStopped'; readonly client: ClientId }
  /** The client has neither think time nor latency, so virtual time would never advance. */
  | { readonly kind: 'clientWithoutTime' };

export type NetworkCommandRefusal =
  | { readonly kind: 'inTwoGroups'; readonly node: NodeId }
  | { readonly kind: 'linkToItself'; readonly node: NodeId }
  | { readonly kind: 'notInFlight'; readonly message: MessageId };

/** A refusal because a numeric setting is below its minimum, or isn't a valid range or probability. */
export type InvalidSettingRefusal =
  | { readonly kind: 'belowLeast'; readonly setting: InvalidSettingName; readonly value: number; readonly least: number }
  | { readonly kind: 'noRange'; readonly setting: InvalidSettingName; readonly low: number; readonly high: number }
  | { readonly kind: 'noProbability'; readonly setting: InvalidSettingName; readonly value: number };

/** The name of the numeric setting that an `InvalidSettingRefusal` is about. */
export type InvalidSettingName =
  | 'delay'
  | 'pauses'
  | 'busy'
  | 'apply'
  | 'clockRate'
  | 'advance'
  | 'fsync'
  | 'latency'
  | 'loss'
  | 'duplicate'
  | 'clientRest'
  | 'clientLatency'
  | 'clientTimeout'
  | 'clientLoss';

/** A reason for refusing a write to the key-value store: an empty key, or a key or value that is too long. Lengths are in characters. */
export type InvalidDictWriteRefusal =
  | { readonly kind: 'emptyKey' }
  | {
      readonly kind: 'tooLong';
      readonly part: 'key' | 'value' | 'expectedValue' | 'newValue';
      readonly length: number;
      readonly most: number;
    };

/** The size limit at which a run has stopped. `now` is the virtual time at which it did. */
export type ReachedRunLimit =
  /** Too many events occurred without virtual time advancing. */
  | { readonly kind: 'timeStandsStill'; readonly now: VirtualMs; readonly events: number }
  | { readonly kind: 'tooManyRequests'; readonly now: VirtualMs; readonly most: number }
  | InFlightLimitReached;

export interface InFlightLimitReached {
  readonly kind: 'tooManyInFlight';
  readonly now: VirtualMs;
  readonly inFlight: number;
  readonly most: number;
}
