// Defines `ImportedTrace`, the common form into which the logs of every other system (etcd, Consul, Jepsen, …) are parsed. Apart
// from the methods of its `EventList`, it is plain data, so it can be sent from a worker.
//
// Unlike a run, an imported trace is only an observation and can't be simulated. Anything that the logs don't state is null or
// absent, never guessed. Each item records its source line, so the page can go from an event to its line and back.
//
// Items refer to each other by index. For example, `event.lane` is an index into `trace.lanes`.

import type { OperationReturnValue, KeyValueOperation, RegisterCall } from '../checking/linearizability/objectModel.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId, Role, Term } from '../raft/types.ts';
import type { TraceStateCheckResult } from './checks/traceStates.ts';
import type { TimestampCompleteness, LogTimeMs } from './timestamps.ts';
import type { LogFormatId, LineRef } from './references.ts';
import type { EventList } from './eventList.ts';
import type { ImportWarning } from './importWarnings.ts';
import type { LeaderChangeReport } from './why/leaderReport.ts';

export type * from './importedEvent.ts';

/** Describes one input file of an import: its format, its line offsets and the time span that it covers. */
export interface ImportedFile {
  readonly name: string;
  /** Null if the file was skipped. `ImportedTrace.warnings` then has a warning with the reason. */
  readonly format: LogFormatId | null;
  /** The byte offset of each line that was read, plus one offset for the end. Use `lineText` to get a line's text. */
  readonly lineStarts: Uint32Array;
  /** The number of the first line that was read. This is 1 unless only a part of the file was read. */
  readonly firstLine: number;
  /** If lines were left out between those that were read: the number that each line has in its source. See `sourceLineOf`. */
  readonly sourceLines?: readonly number[] | undefined;
  readonly encoding: TextEncoding;
  /** Copied from the file's format; see `LogFormatDefinition.isServerLog`. */
  readonly isServerLog: boolean;
  /** For a client history: whether the file starts with the history's first operation. */
  readonly beginning: 'there' | 'missing' | 'unknown';
  /** The number of lines that yielded an event or a client operation. The name is part of the JSON that `judge` prints. */
  readonly told: number;
  /** The kind of clock that the timestamps use. Null if no line has a timestamp. */
  readonly clock: TimestampCompleteness | null;
  /** The precision of the timestamps in ms, such as 1,000 for whole seconds. Times that are closer than this can't be ordered. */
  readonly resolution: number;
  /** The earliest timestamp among the parsed lines (`last` is the latest). Null if they have none. */
  readonly first: LogTimeMs | null;
  readonly last: LogTimeMs | null;
  /** True if the last line may be truncated, because it ends with neither a line break nor a closing bracket. */
  readonly isOpen: boolean;
}

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';

/** A message between two nodes, reconstructed from the log lines about its send and its receipt. Either line may be missing. */
export interface ImportedMessage {
  readonly type: ImportedMessageType;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term | null;
  /** For a reply: whether the request was granted. Null otherwise. */
  readonly granted: boolean | null;
  /** The index of the send event (`received` is that of the receive event). Null if no line reports it. */
  readonly sent: number | null;
  readonly received: number | null;
  /** True if the format always logs the sending of such a message, so that a null `sent` means that a line is missing. */
  readonly isTraced: boolean;
}

export type ImportedMessageType = Exclude<Message['type'], 'ReadIndex' | 'ReadIndexReply'> | 'other';

/** A period in which a node kept the same role and term. */
export interface RoleAndTermPeriod {
  readonly role: Role | null;
  readonly term: Term | null;
  /** The index of the event that started the span. */
  readonly from: number;
  /** The index of the event that ended the span. Null if the span lasts to the end of the process's lifetime. */
  readonly to: number | null;
}

/**
 * One lifetime of a node's process, from its first event to the last line that it logged. Nothing is known about the time between
 * two lifetimes.
 */
export interface ProcessLifetime {
  readonly from: number;
  readonly until: LineRef & { readonly time: LogTimeMs | null };
  /** How the lifetime ended: another start follows (`restart`), a line reports the stop (`stop`), or the file just ends (`file`). */
  readonly end: 'restart' | 'stop' | 'file';
}

/**
 * A period in which a node was down, or cut off from other nodes that were up. A `partitioned` node has no links to a majority. One
 * with `linksCut` has, but lacks those to `peers`, which aren't partitioned either.
 */
export interface FaultPeriod {
  readonly state: 'down' | 'partitioned' | 'linksCut';
  readonly peers: readonly NodeId[];
  /** The indexes of the events that started and ended the period. `to` is null if it lasts to the end of the logs. */
  readonly from: number;
  readonly to: number | null;
}

/** The timeline of one node in one cluster: its process lifetimes, and the roles and terms that it had. */
export interface ImportedNodeTimeline {
  readonly cluster: number;
  readonly node: NodeId;
  /** The name to display: the host or container in front of the node's lines, else the name of its file, else `node`. */
  readonly label: string;
  /** True if no line identifies the node, so that it is named after its file. Such a file may interleave the lines of several nodes. */
  readonly isOnlyFile: boolean;
  /** True if the node's lines were read with an expression that can't show a restart. */
  readonly hidesStarts?: boolean | undefined;
  readonly spans: readonly RoleAndTermPeriod[];
  readonly lives: readonly ProcessLifetime[];
  readonly faults: readonly FaultPeriod[];
}

/** One cluster in the imported logs. A file can hold several, such as the successive tests of an MIT lab or the regions of TiKV. */
export interface ImportedCluster extends LineRef {
  /** Null if the logs don't distinguish between clusters. */
  readonly title: string | null;
  /** For a cluster that is a test: whether the test passed. Null otherwise. */
  readonly passed: boolean | null;
  /** The time at which the cluster ceased to exist, as a deleted queue does. */
  readonly endedAt?: LogTimeMs;
}

/** A restart after which a server is back in its initial term, because its data was deleted or restored from a backup. */
export interface TermReset {
  readonly lane: number;
  /** The index of the event that shows it. */
  readonly at: number;
  /** The last term that the server had logged before, or 0 if it had logged none under this id. */
  readonly lostTerm: Term;
  /** True if the server then heard from, or shared a leader with, a peer that had kept its data. Otherwise all may have started again. */
  readonly hasRejoined: boolean;
  /** The lane of the server's old id, if it came back with a new one. */
  readonly replacedLane?: number;
}

/** Everything that was parsed from a set of log files. `importLogs` produces it. */
export interface ImportedTrace {
  readonly files: readonly ImportedFile[];
  readonly clusters: readonly ImportedCluster[];
  readonly lanes: readonly ImportedNodeTimeline[];
  /**
   * All events, merged so that each node's events keep their order, each receive follows its send, and the rest is sorted by
   * time. For events from different files whose times are closer than `resolution`, the order proves nothing beyond the first two
   * rules.
   */
  readonly events: EventList;
  readonly messages: readonly ImportedMessage[];
  /** In the order of their events. */
  readonly termResets: readonly TermReset[];
  /** The client operations, in the order in which they were invoked. */
  readonly operations: readonly ImportedOperation[];
  /** The warnings about problems in the input, such as malformed lines or skipped files. */
  readonly warnings: readonly ImportWarning[];
  /** The results of the checks that run while the playground's own trace files are parsed. */
  readonly stateFindings: readonly TraceStateCheckResult[];
  /** For each cluster, the report on its leader changes and their causes. */
  readonly why: readonly LeaderChangeReport[];
}

// Client operations, as client histories report them.

/**
 * A client's operation on a versioned register (a single stored value). `version` is the register's version after the operation,
 * if the response includes it.
 */
export type VersionedRegisterCall = RegisterCall & { readonly version?: number };

/** The request of a client operation, tagged with the kind of object that it acts on. */
export type ClientCall =
  | { readonly of: 'register'; readonly call: VersionedRegisterCall }
  | { readonly of: 'dict'; readonly call: KeyValueOperation }
  /** An operation that none of our models supports. It is displayed as `words`, but not checked. */
  | { readonly of: 'unread'; readonly words: string };

/** The position of an invocation or a response in a client history. */
export interface ClientHistoryPosition extends LineRef {
  /** The number of invocations and responses that precede this one on the same line. */
  readonly nth?: number;
  readonly time: LogTimeMs | null;
}

/** One client operation from an imported history, with its invocation and its response. */
export interface ImportedOperation {
  /** The client that made the call (a "process" in Jepsen). A client has at most one operation in progress. */
  readonly client: string;
  /** The key that the operation acts on. Empty if the history has a single register. */
  readonly key: string;
  /** The number of earlier tests in the same file. Each test has its own registers. Absent in the first. */
  readonly test?: number;
  readonly what: ClientCall;
  /** The position of the invocation. */
  readonly asked: ClientHistoryPosition;
  /** The position of the response. Null if none was logged. */
  readonly answered: ClientHistoryPosition | null;
  /** `refused` means that the operation had no effect. `unknown` means that it may have taken effect at any time after `asked`. */
  readonly outcome: 'ok' | 'refused' | 'unknown';
  /** The value that the client received, if `outcome` is `ok`. */
  readonly answer: OperationReturnValue;
}
