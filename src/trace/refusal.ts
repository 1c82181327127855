/**
 * Why a command can't be carried out, and why a run can't go on, as data: each kind with the values compared. Sentences
 * are made in `words/en/refusals.ts`.
 */
import type { ClientId, LogIndex, NodeId } from '../raft/types.ts';
import type { MessageId, VirtualMs } from './names.ts';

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
