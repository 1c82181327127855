// Defines the interface between the importer and the log formats. A format implements `LogFormatDefinition`, and reports the events,
// client operations and problems that it finds in a file to that file's `ParsedEventCollector`.

import type { EventList } from './eventList.ts';
import { EventStore } from './eventStore.ts';
import { parseJsonObject } from './jsonFields.ts';
import { NumberColumn } from './numberColumn.ts';
import type { SystemProfile } from './systems/systemProfile.ts';
import type { NodeId, Term } from '../raft/types.ts';
import type { TraceStateCheckResult } from './checks/traceStates.ts';
import type {
  ImportedCluster,
  ImportedEventKind,
  ImportedFile,
  ImportedMessageType,
  ImportedOperation,
  LoggedNodeState,
  SourcePositions,
} from './importedTrace.ts';
import type { LogTimeMs, Timestamp } from './timestamps.ts';
import { DayResolver } from './timesOfDay.ts';
import type { LogFormatId } from './references.ts';
import type { ImportWarningKind, WarningCollector } from './importWarnings.ts';
import { EvidenceCollector } from './why/evidenceCollector.ts';

/** The send or the receipt of a message, as one log line reports it. `pairSendsWithReceives` later joins the two into a message. */
export interface LoggedSendOrReceive {
  readonly type: ImportedMessageType;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term | null;
  readonly granted?: boolean | null;
  /**
   * A send and a receive with equal keys are paired, the oldest first. The default key is made of `type`, `from`, `to`, `term`
   * and `granted`.
   */
  readonly key?: string;
  /** True if different messages may share this key. Such endpoints are paired only if the key has exactly one send and one receive. */
  readonly isAmbiguous?: boolean;
  /** For a receive: true if the format always logs the sending of such a message, so that a missing send is significant. */
  readonly isSendLogged?: boolean;
}

/** The sending or receiving of a message in imported logs, with the key by which it is paired with the other end. */
export interface KeyedSendOrReceive extends LoggedSendOrReceive {
  readonly key: string;
}

/** Facts about a node that don't change from line to line. */
export interface NodeInfo {
  /** The name of the program, such as etcd or Consul. */
  product?: string | undefined;
  /** The last one that the node logged. A restore can change it. */
  clusterId?: string;
  hasChangedClusterId?: boolean;
  /** The name that an operator gave the node, if one of its lines has it. */
  name?: string;
  /** True if only the name of its file identifies the node. */
  isOnlyFile?: boolean;
  /** True if the node's lines were read with an expression that can't show a restart. */
  hidesStarts?: boolean;
  /** The number of files that have `@raft` lines from this node. */
  files?: number;
}

/**
 * The state shared by the parsers of all log files during one import: clusters, nodes, message sends and receives, and client
 * operations.
 */
export class CrossFileImportState {
  readonly clusters: ImportedCluster[] = [];
  readonly lanes: { readonly cluster: number; readonly node: NodeId }[] = [];
  /** Until the events are merged, their `sends` and `receives` are indexes into `endpoints`. */
  readonly events = new EventStore();
  readonly endpoints: KeyedSendOrReceive[] = [];
  readonly operations: ImportedOperation[] = [];
  readonly stateFindings: TraceStateCheckResult[] = [];
  readonly days = new DayResolver();
  readonly #laneOf: Map<NodeId, number>[] = [];
  readonly #nodeInfos = new Map<NodeId, NodeInfo>();
  readonly #clusterOf = new Map<string, number>();
  readonly #names = new Map<string, string>();

  /**
   * Returns the single shared copy of a name. A substring of a line would keep the whole decoded block in memory, and is slow to
   * compare.
   */
  intern(name: string): string {
    const known = this.#names.get(name);
    if (known !== undefined) return known;
    const copy = name.split('').join('');
    this.#names.set(copy, copy);
    return copy;
  }

  /** Returns the mutable facts about a node, creating them on first use. */
  nodeInfo(node: NodeId): NodeInfo {
    const known = this.#nodeInfos.get(node) ?? {};
    this.#nodeInfos.set(node, known);
    return known;
  }

  /** Returns the index of a node's lane, creating the lane on first use. */
  lane(cluster: number, node: NodeId): number {
    const lanes = (this.#laneOf[cluster] ??= new Map<NodeId, number>());
    const known = lanes.get(node);
    if (known !== undefined) return known;
    lanes.set(node, this.lanes.length);
    return this.lanes.push({ cluster, node }) - 1;
  }

  /**
   * Returns the index of the cluster with this title, creating it on first use. Files that use the same title describe the same
   * cluster.
   */
  cluster(title: string | null, place: { readonly file: number; readonly line: number }): number {
    const known = this.#clusterOf.get(title ?? '');
    if (known !== undefined) return known;
    this.#clusterOf.set(title ?? '', this.clusters.length);
    return this.clusters.push({ title, passed: null, file: place.file, line: place.line }) - 1;
  }
}

/** A node's next term is assumed to be less than this far above its previous one. */
const MAX_TERM_JUMP = 10;

/** Matches the start of a JSON object, however short, but no Erlang tuple such as `{"Kernel pid terminated",…}`. */
const JSON_OBJECT_START = /^\{(?:$|"[^"]*"?$|"[^"]*":)/;

const NO_SENDS: readonly number[] = [];
const NO_STATE: LoggedNodeState = {};

/** Collects the events, client operations and warnings that a format's reader finds in one file, in the order of reading. */
export class ParsedEventCollector {
  readonly shared: CrossFileImportState;
  readonly file: number;
  readonly name: string;
  /** The file's path without its extension and its rotation number. */
  readonly path: string;
  /** The file's rotation number. Higher is older. */
  readonly age: number;
  /** The lanes that have events under each `writer`. */
  readonly lanesByWriter = new Map<string, Set<number>>();
  /** Collects evidence about lost leaders. It receives every line of a server log, including those that aren't about Raft. */
  readonly collector: EvidenceCollector;
  /** The number of the current line. */
  line = 0;
  /** The host, pod or container that the current line's wrapper names. Empty if there is none. */
  writer = '';
  /** The current line's timestamp: the program's own if it has one, else the wrapper's. */
  stamp: Timestamp | null = null;
  beginning: ImportedFile['beginning'] = 'there';
  latest: LogTimeMs | null = null;
  time: LogTimeMs | null = null;
  resolution = Infinity;
  first: LogTimeMs | null = null;
  parsedLines = 0;
  hasZonelessTimes = false;
  readonly #warnings: WarningCollector;
  readonly #rows = new NumberColumn(Int32Array);
  #cluster: number | null = null;
  #lastParsedLine = 0;
  #lastMalformedLine = 0;
  #raftLines = 0;
  readonly #clocks = new Map<string, LogTimeMs>();

  constructor(
    file: number,
    name: string,
    { path, age }: Pick<ParsedEventCollector, 'path' | 'age'>,
    shared: CrossFileImportState,
    warnings: WarningCollector,
  ) {
    this.file = file;
    this.name = name;
    this.path = path;
    this.age = age;
    this.collector = new EvidenceCollector(file, (name) => shared.intern(name));
    this.shared = shared;
    this.#warnings = warnings;
  }

  /** The file's events so far. */
  get events(): EventList {
    return this.shared.events.list(this.#rows.values);
  }

  /** The number of events so far. Some readers of server logs record theirs only at the end, but call `setTime` for each Raft line. */
  countEvents(isServerLog: boolean): number {
    return Math.max(this.#rows.length, isServerLog ? this.#raftLines : 0);
  }

  /**
   * Sets the time of the current line, and of later lines that have no timestamp. Warns if the clock has stepped backwards.
   * @param clockOwner identifies the clock, since one file can interleave lines from several machines
   */
  setTime(stamp: Timestamp | null, clockOwner = this.writer): void {
    this.#raftLines += 1;
    if (stamp === null) return;
    const before = this.#clocks.get(clockOwner) ?? stamp.ms;
    if (stamp.ms < before) this.#warnings.add('clockBack', this, { ms: before - stamp.ms });
    this.#clocks.set(clockOwner, stamp.ms);
    this.time = stamp.ms;
    this.hasZonelessTimes ||= stamp.zone === null;
    this.first = Math.min(this.first ?? Infinity, stamp.ms);
    this.latest = Math.max(this.latest ?? -Infinity, stamp.ms);
    if (stamp.resolution < this.resolution) this.resolution = stamp.resolution;
  }

  /** Declares that the log's clock starts again, so that an earlier timestamp causes no warning. */
  restartClock(): void {
    this.time = null;
    this.#clocks.clear();
  }

  /** Assigns the following events to the cluster with this title, or to the default cluster if `title` is null. */
  setCluster(title: string | null): void {
    this.#cluster = this.shared.cluster(title, this);
  }

  /** Records the result of the test that the current cluster represents. */
  setTestResult(passed: boolean): void {
    const cluster = this.#cluster === null ? undefined : this.shared.clusters[this.#cluster];
    if (this.#cluster !== null && cluster !== undefined) this.shared.clusters[this.#cluster] = { ...cluster, passed };
  }

  /** Records that the current cluster no longer exists after the current line. */
  endCluster(): void {
    const cluster = this.shared.clusters[this.#cluster ?? -1];
    if (this.#cluster === null || cluster === undefined || this.time === null) return;
    this.shared.clusters[this.#cluster] = { ...cluster, endedAt: Math.min(this.time, cluster.endedAt ?? Infinity) };
  }

  /**
   * Records an event at `node` for the current line, with the state that the line reports and the messages that it sends or receives.
   * Returns its row in `shared.events`.
   */
  addEvent(
    node: NodeId,
    kind: ImportedEventKind,
    reported: LoggedNodeState = NO_STATE,
    messages?: { readonly sends?: readonly LoggedSendOrReceive[]; readonly receives?: LoggedSendOrReceive },
    source?: SourcePositions,
  ): number {
    const cluster = (this.#cluster ??= this.shared.cluster(null, this));
    const lane = this.shared.lane(cluster, node);
    const row = this.shared.events.add({
      file: this.file,
      line: this.line,
      time: this.time,
      lane,
      kind,
      reported,
      sends: messages?.sends === undefined ? NO_SENDS : messages.sends.map((endpoint) => this.#addEndpoint(endpoint, cluster)),
      receives: messages?.receives === undefined ? null : this.#addEndpoint(messages.receives, cluster),
      source,
    });
    this.#rows.push(row);
    if (this.lanesByWriter.get(this.writer)?.add(lane) === undefined) this.lanesByWriter.set(this.writer, new Set([lane]));
    this.markLineParsed();
    return row;
  }

  /** Counts the current line as parsed. A line is counted once, however many events it has. */
  markLineParsed(): void {
    if (this.line !== this.#lastParsedLine) this.parsedLines += 1;
    this.#lastParsedLine = this.line;
  }

  addOperation(operation: ImportedOperation): void {
    this.shared.operations.push(operation);
  }

  /**
   * Drops the file's last event if its term looks truncated, such as "term 1" after "term 12". A pasted log can be cut anywhere,
   * and an editor then adds a line break, which hides the cut.
   */
  dropTruncatedTerm(textAt: (line: number) => string): void {
    const row = this.events.sortedByLine(1).rows.at(-1) ?? -1;
    const at = this.events.rows.lastIndexOf(row);
    const last = this.events.get(at);
    if (last === undefined || typeof last.reported.term !== 'number' || last.kind === 'start') return;
    const digits = String(last.reported.term);
    const before =
      this.events.findLast(({ lane, line, reported }) => lane === last.lane && line < last.line && typeof reported.term === 'number')
        ?.reported.term ?? 0;
    const couldFollow = Array.from({ length: MAX_TERM_JUMP }, (_, i) => String(before + i)).some((term) => term.startsWith(digits));
    if (digits.length >= String(before).length || !couldFollow || !textAt(last.line).endsWith(digits)) return;
    this.#rows.values.copyWithin(at, at + 1);
    this.#rows.length -= 1;
    this.parsedLines -= 1;
    this.#warnings.add('halfLine', last);
  }

  /** Warns that a line is truncated or malformed. */
  warnMalformed(line = this.line): void {
    this.#lastMalformedLine = Math.max(this.#lastMalformedLine, line);
    this.#warnings.add('halfLine', { file: this.file, line });
  }

  /** Warns if the file's last line is truncated JSON. A format's reader notices that only if enough of a Raft message is left. */
  warnIfTruncatedJson(text: string, line: number): void {
    if (line > this.#lastMalformedLine && JSON_OBJECT_START.test(text) && parseJsonObject(text) === null) this.warnMalformed(line);
  }

  warnMixedTypes(line: number): void {
    this.#warnings.add('mixedTypes', { file: this.file, line });
  }

  /** Warns that information in or before the current line is missing or unusable. */
  warnMissing(kind: ImportWarningKind, field?: string): void {
    this.#warnings.add(kind, this, field === undefined ? {} : { field });
  }

  #addEndpoint(endpoint: LoggedSendOrReceive, cluster: number): number {
    const from = this.shared.intern(endpoint.from);
    const to = this.shared.intern(endpoint.to);
    const { type, term, granted = null, isAmbiguous = false, isSendLogged = false } = endpoint;
    // `join` creates one flat string, whereas a template literal creates a rope that keeps all its parts in memory.
    const key = [cluster, endpoint.key ?? `${type} ${from} ${to} ${term} ${granted}`].join(' ');
    return this.shared.endpoints.push({ type, from, to, term, granted, isAmbiguous, isSendLogged, key }) - 1;
  }
}

// The interfaces that a log format implements.

/** A log format: creates a reader for each file, and extracts the timestamp of a line. */
export interface LogFormatDefinition {
  readonly id: LogFormatId;
  readonly reader: (record: ParsedEventCollector) => LogLineParser;
  /** Returns the timestamp of any line in this format, including lines that yield no event. */
  readonly stampOf: (line: string) => Timestamp | null;
  /** Matches the lines that a new process logs before its first Raft line. The previous lifetime ends before the first match. */
  readonly startupPattern?: RegExp;
  /**
   * True for the logs of production servers. These pass through journals, log stores and pastes, which preserve neither the order
   * between nodes nor the order of lines with equal times.
   */
  readonly isServerLog?: boolean;
  /** The systems that write this format. The first whose signature matches applies, or else the one without a signature. */
  readonly profiles?: readonly SystemProfile[];
  /** True if the reader reports the evidence about lost leaders, so that lines aren't searched for the phrases in why/parseEvidence.ts. */
  readonly findsEvidence?: boolean;
}

/** A log format that can be detected from a file's contents. */
export interface DetectableFormat extends LogFormatDefinition {
  /** Matches lines that identify this format, and that no other format has. */
  readonly signature: RegExp;
}

/** Parses the lines of one file, and reports what it finds to a `ParsedEventCollector`. */
export interface LogLineParser {
  /** Parses one line, whose wrapper has already been removed. */
  line(text: string): void;
  /** Called once, after the lines of all files have been read. */
  end?(): void;
}
