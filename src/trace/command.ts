// What a person (or a scenario step) does to a run, and why it may be refused. Commands are recorded; a run is replayed from them.

import type { ClientId, DictCommand, LogIndex, NodeId, ReadMode } from '../raft/types.ts';
import type { ClientSettings } from './client.ts';
import type { EventId, MessageId, VirtualMs } from './names.ts';

/** One direction of one link. */
export interface LinkEnd {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** How messages travel. `loss` and `duplicate` are probabilities in [0, 1]; with `reorder` off a link is first in, first out. */
export interface NetworkSettings {
  /** `timed`: virtual time runs. `manual`: nothing happens by itself, messages wait until delivered. */
  readonly mode: 'timed' | 'manual';
  readonly latencyMs: readonly [low: number, high: number];
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: boolean;
}

/** What can be changed of the network while it runs. */
export type LinkSettings = Partial<Omit<NetworkSettings, 'mode'>>;

export interface DiskSettings {
  readonly fsyncMs: readonly [low: number, high: number];
  /** A write becomes durable when somebody says so, and not by itself; absent: after its time. */
  readonly mode?: 'manual';
}

/** How one node is slower than the rest. What is left out is as on any node, so `{}` ends all of it. */
export interface Slowness {
  /** Its own disk, in place of the cluster's. */
  readonly fsyncMs?: readonly [low: number, high: number];
  /** Its process does nothing else while it writes, so a slow write holds up heartbeats, too. */
  readonly waitsForDisk?: boolean;
  /** Its process runs for `everyMs`, then stands still for `forMs`, over and over. */
  readonly pauses?: { readonly everyMs: readonly [low: number, high: number]; readonly forMs: readonly [low: number, high: number] };
  /** The share of the time in which other programs have the processor, in turns of less than 100 ms. */
  readonly busy?: number;
}

/** Why a slow node's process stands still, and until when; null: until its disk is done. */
export interface Stall {
  readonly by: 'disk' | 'pause' | 'busy';
  readonly until: VirtualMs | null;
}

/** Which of a node's timers run out: one, whatever its deadline says, or `due`, every one whose time has come. `clock`: quorum, transfer, catch-up. */
export type TimerKind = 'due' | 'election' | 'heartbeat' | 'clock';

export type RunCommand =
  | { readonly type: 'campaign'; readonly node: NodeId }
  | { readonly type: 'heartbeat'; readonly node: NodeId }
  /** With `reason` nobody asked for it: the process died of something that no run decides, such as its thread's end. */
  | { readonly type: 'crash'; readonly node: NodeId; readonly reason?: string }
  | { readonly type: 'restart'; readonly node: NodeId }
  | { readonly type: 'pause'; readonly node: NodeId }
  /** `keepInbox`: what came meanwhile waits on, until it is taken by hand. */
  | { readonly type: 'resume'; readonly node: NodeId; readonly keepInbox?: true }
  | { readonly type: 'timer'; readonly node: NodeId; readonly which: TimerKind }
  /** The oldest write under way becomes durable. */
  | { readonly type: 'write'; readonly node: NodeId }
  /** The node handles the `nth` thing in its inbox, from 1. */
  | { readonly type: 'take'; readonly node: NodeId; readonly nth: number }
  /** Nodes in different groups don't reach each other; a node in no group is alone. Replaces every earlier cut. */
  | { readonly type: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly type: 'cut'; readonly links: readonly LinkEnd[] }
  /** null heals every link. */
  | { readonly type: 'heal'; readonly links: readonly LinkEnd[] | null }
  | { readonly type: 'propose'; readonly to: NodeId; readonly command: DictCommand | null }
  | { readonly type: 'read'; readonly to: NodeId; readonly key: string; readonly mode: ReadMode }
  /** Proposes a configuration to `via`. P6, T4 */
  | {
      readonly type: 'change';
      readonly via: NodeId;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    }
  /** Leadership transfer. T3.10 */
  | { readonly type: 'transfer'; readonly from: NodeId; readonly to: NodeId }
  /** Snapshot through `upTo` (null: through what is applied). P7 */
  | { readonly type: 'compact'; readonly node: NodeId; readonly upTo: LogIndex | null }
  /** A process with an empty disk starts under a new name, outside every configuration. */
  | { readonly type: 'addNode'; readonly node: NodeId }
  /** A client begins to ask by itself, or goes on with other settings. */
  | { readonly type: 'startClient'; readonly client: ClientId; readonly settings: ClientSettings }
  | { readonly type: 'stopClient'; readonly client: ClientId }
  | { readonly type: 'deliver'; readonly message: MessageId }
  | { readonly type: 'drop'; readonly message: MessageId }
  | { readonly type: 'duplicate'; readonly message: MessageId }
  | { readonly type: 'delay'; readonly message: MessageId; readonly byMs: number }
  /** Keeps the message back until it is delivered or dropped by hand. */
  | { readonly type: 'hold'; readonly message: MessageId }
  /** Changes every link (null) or one direction of one. */
  | { readonly type: 'network'; readonly link: LinkEnd | null; readonly settings: LinkSettings }
  | { readonly type: 'disk'; readonly settings: DiskSettings }
  | { readonly type: 'slow'; readonly node: NodeId; readonly settings: Slowness }
  /**
   * These nodes run this text from their next step or start on, and keep memory and disk. Left out: all that run code.
   * `lines`: the first and the last that were changed, for its flag.
   */
  | { readonly type: 'code'; readonly text: string; readonly nodes?: readonly NodeId[]; readonly lines?: readonly [number, number] }
  /** The node's clock runs `rate` times as fast as virtual time. */
  | { readonly type: 'clockRate'; readonly node: NodeId; readonly rate: number }
  /** Moves the clock of one node, or of all (null). In manual mode the node looks at it, unless `look` is false. */
  | { readonly type: 'advance'; readonly node: NodeId | null; readonly byMs: number; readonly look?: false };

export type CommandType = RunCommand['type'];

/** The commands that are answered: each is a request. */
export type RequestCommand = Extract<RunCommand, { type: 'propose' | 'read' | 'change' | 'transfer' }>;

/** A command and its place: it takes effect at `time`, when `afterEvents` events have happened. */
export interface RecordedCommand {
  readonly time: VirtualMs;
  readonly afterEvents: EventId;
  readonly command: RunCommand;
}

// Why a command can't be carried out, and why a run can't go on, as data: each kind with the values compared. Sentences are made in
// `i18n/en/refusals.ts`.

/** Why a command can't be carried out now. */
export type CommandRefusal = NodeRefusal | ClientRefusal | NetworkRefusal | SettingRefusal | DictRefusal | InFlightLimit;

/** About a node, its process, its disk. */
export type NodeRefusal =
  | { readonly kind: 'unknownNode'; readonly node: NodeId; readonly known: readonly NodeId[] }
  | { readonly kind: 'isAlready'; readonly node: NodeId; readonly status: 'paused' | 'down' }
  | { readonly kind: 'isNot'; readonly node: NodeId; readonly status: 'paused' | 'down' }
  | { readonly kind: 'notUp'; readonly node: NodeId; readonly status: 'paused' | 'down' }
  | { readonly kind: 'writesNothing'; readonly node: NodeId }
  /** `length`: how many messages wait in the inbox; asked for was the one at `nth`, from 1. */
  | { readonly kind: 'nothingWaits'; readonly node: NodeId; readonly length: number; readonly nth: number }
  /** A snapshot through `index` would hold what isn't applied. P7 */
  | { readonly kind: 'notApplied'; readonly node: NodeId; readonly lastApplied: LogIndex; readonly index: LogIndex }
  /** There is a snapshot through `snapshotIndex` (0: none, and nothing applied), so one through `index` is none the wiser. */
  | { readonly kind: 'nothingToCompact'; readonly node: NodeId; readonly snapshotIndex: LogIndex; readonly index: LogIndex }
  /** The cluster has no code that could be changed. */
  | { readonly kind: 'noCode' }
  /** `node` runs somebody's own Raft, which has no such feature. */
  | { readonly kind: 'notInCode'; readonly node: NodeId; readonly feature: 'members' | 'transfer' | 'reads' | 'snapshots' }
  | { readonly kind: 'nodeExists'; readonly node: NodeId }
  | { readonly kind: 'clusterFull'; readonly most: number }
  | { readonly kind: 'nameLength'; readonly of: 'node' | 'client'; readonly most: number; readonly length: number };

/** About a client that acts by itself. */
export type ClientRefusal =
  | { readonly kind: 'manualMode' }
  | { readonly kind: 'clientsFull'; readonly most: number }
  | { readonly kind: 'unknownClient'; readonly client: ClientId }
  | { readonly kind: 'clientStopped'; readonly client: ClientId }
  /** It neither rests nor do its messages take time. */
  | { readonly kind: 'clientWithoutTime' };

export type NetworkRefusal =
  | { readonly kind: 'inTwoGroups'; readonly node: NodeId }
  | { readonly kind: 'linkToItself'; readonly node: NodeId }
  | { readonly kind: 'notInFlight'; readonly message: MessageId };

/** A setting that has a value it can't have. */
export type SettingRefusal =
  | { readonly kind: 'belowLeast'; readonly setting: Setting; readonly value: number; readonly least: number }
  | { readonly kind: 'noRange'; readonly setting: Setting; readonly low: number; readonly high: number }
  | { readonly kind: 'noProbability'; readonly setting: Setting; readonly value: number };

export type Setting =
  | 'delay'
  | 'pauses'
  | 'busy'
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

/** What is wrong with a command for the dict. Lengths in characters. */
export type DictRefusal =
  | { readonly kind: 'emptyKey' }
  | {
      readonly kind: 'tooLong';
      readonly part: 'key' | 'value' | 'expectedValue' | 'newValue';
      readonly length: number;
      readonly most: number;
    };

/** At which limit a run stops. `now`: its virtual time by then. */
export type RunLimit =
  /** So many events have followed one another in one moment. */
  | { readonly kind: 'timeStandsStill'; readonly now: VirtualMs; readonly events: number }
  | { readonly kind: 'tooManyRequests'; readonly now: VirtualMs; readonly most: number }
  | InFlightLimit;

export interface InFlightLimit {
  readonly kind: 'tooManyInFlight';
  readonly now: VirtualMs;
  readonly inFlight: number;
  readonly most: number;
}
