// The entry point of the importers. `importLogs` parses a set of log files, merges their events, assigns the nodes to clusters
// and returns one `ImportedTrace`.

import type { EventList } from './eventList.ts';
import type { Resumable } from '../base/resumable.ts';
import type {
  ImportedEvent,
  ImportedFile,
  ImportedMessage,
  ImportedTrace,
  ImportedNodeTimeline,
  ProcessLifetime,
} from './importedTrace.ts';
import type { TextDecodeFunction } from './lines.ts';
import { type LogInputFile, LogFileReader, parseRotatedName } from './logFile.ts';
import { mergeEventStreams, pairSendsWithReceives, type EventStream, orderNodeEvents } from './merge.ts';
import { buildNodeTimelines } from './lanes.ts';
import { CrossFileImportState, type KeyedSendOrReceive, ParsedEventCollector } from './recorder.ts';
import { withFormatsOfRotatedFiles } from './rotatedFormats.ts';
import { findTermResets, findTermResetTimes } from './termResets.ts';
import { inferMissingTimeZones, inferNewYear } from './timeZones.ts';
import { WarningCollector } from './importWarnings.ts';
import { explainLeaderChanges } from './why/explainLeaders.ts';
import { splitLogsIntoClusters } from './splitClusters.ts';

/**
 * The progress of an import: `bytes` of the `of` bytes in file number `file` have been read. After the last file, while the
 * results are being merged, `file` equals the number of files.
 */
export interface ImportProgress {
  readonly file: number;
  readonly bytes: number;
  readonly of: number;
  /** The number of the last line that was read. */
  readonly line: number;
  /** The number of this file's lines that have been read. */
  readonly lines: number;
  /** The number of events that have been found in all files. */
  readonly events: number;
}

/**
 * Parses log files into one trace, and yields its progress on the way. Never throws: input that can't be read is skipped, with a
 * warning in the trace's `warnings`.
 */
export function* importLogs(sources: readonly LogInputFile[], decode: TextDecodeFunction): Resumable<ImportProgress, ImportedTrace> {
  const warnings = new WarningCollector();
  const shared = new CrossFileImportState();
  const logs = withFormatsOfRotatedFiles(sources, decode).map((source, file) => {
    // Files with the same name come from different folders, so they get distinct paths.
    const sameNameCount = sources.slice(0, file).filter(({ name }) => name === source.name).length;
    const { path: plainPath, age } = parseRotatedName(source.name);
    const path = plainPath + (sameNameCount > 0 ? ` (${sameNameCount + 1})` : '');
    return new LogFileReader(source, new ParsedEventCollector(file, source.name, { path, age }, shared, warnings), warnings, decode);
  });
  const clocks = logs.flatMap(({ timeZoneInfo }) => timeZoneInfo ?? []);
  inferMissingTimeZones(clocks);
  inferNewYear(clocks, sources[0]?.reportPeriod?.from);
  let events = 0;
  for (const log of inReadingOrder(logs)) {
    const { file } = log.record;
    const count = (): number => events + log.record.countEvents(log.format?.isServerLog === true);
    for (const bytes of log.read())
      yield { file, bytes, of: sources[file]?.bytes.length ?? 0, line: log.record.line, lines: log.linesRead, events: count() };
    events = count();
  }
  const files = logs.map((log) => log.end());
  shared.events.trim();
  if (new Set(files.flatMap(({ clock }) => clock ?? [])).size > 1) warnings.add('clocksUnlike', { file: 0, line: 1 });
  const done: ImportProgress = { file: files.length, bytes: 0, of: 0, line: 0, lines: 0, events };
  yield done;
  const { merged, messageOf } = mergeFiles(shared, buildStreams(logs, warnings), logs);
  yield done;
  const clusters = splitLogsIntoClusters(shared, merged, files);
  for (let i = 1; i < clusters; i += 1) warnings.add('otherCluster', shared.clusters.at(-i) ?? done);
  yield done;
  const messages = numberMessages(merged, shared, messageOf);
  shared.endpoints.length = 0;
  warnOfClockSkew(messages, merged, files, warnings);
  const endOf = (last: ImportedEvent, start: number | null): ProcessLifetime['until'] =>
    logs[last.file]?.endOfLifetime(last, start ?? startOfReplacement(shared, merged, last)) ?? last;
  const lanes = buildNodeTimelines(labelLanes(shared, merged, logs), merged, endOf);
  const trace = {
    files,
    clusters: shared.clusters,
    lanes,
    events: merged,
    messages,
    termResets: findTermResets({ files, lanes, events: merged, messages }, (node) => shared.nodeInfo(node)),
    operations: shared.operations.toSorted(
      (a, b) => a.asked.file - b.asked.file || a.asked.line - b.asked.line || (a.asked.nth ?? 0) - (b.asked.nth ?? 0),
    ),
    warnings: warnings.all,
    stateFindings: shared.stateFindings,
  };
  yield done;
  const records = logs.map(({ record }) => record);
  const explaining = explainLeaderChanges(
    trace,
    records,
    ({ file, line }) => logs[file]?.textAt(line) ?? '',
    sources[0]?.knownMembers ?? [],
    sources[0]?.reportPeriod,
  );
  for (let next = explaining.next(); ; next = explaining.next()) {
    if (next.done === true) return { ...trace, why: next.value };
    yield done;
  }
}

/** Puts rotated files of `@raft` lines first, from oldest to newest, because a test can continue in the next file. */
function inReadingOrder(logs: readonly LogFileReader[]): LogFileReader[] {
  const ageOf = ({ format, record }: LogFileReader): number => (format?.id === 'raftLine' ? record.age : 0);
  return logs.toSorted((a, b) => ageOf(b) - ageOf(a));
}

/** Returns the line after a node's last event at which a server starts in the same file, with the same name but a new id. */
function startOfReplacement(shared: CrossFileImportState, events: EventList, last: ImportedEvent): number | null {
  const nameOf = (lane: number): string | undefined => shared.nodeInfo(shared.lanes[lane]?.node ?? '').name;
  const isReplacement = (lane: number): boolean => lane !== last.lane && nameOf(lane) === nameOf(last.lane);
  if (nameOf(last.lane) === undefined || !shared.lanes.some((_, lane) => isReplacement(lane))) return null;
  const start = events.find(
    ({ kind, file, lane, time }) => kind === 'start' && file === last.file && (time ?? 0) > (last.time ?? 0) && isReplacement(lane),
  );
  return start?.line ?? null;
}

function mergeFiles(
  { events, endpoints }: CrossFileImportState,
  streams: readonly EventStream[],
  logs: readonly LogFileReader[],
): { readonly merged: EventList; readonly messageOf: Int32Array } {
  const messageOf = pairSendsWithReceives(streams, endpoints, (stream) =>
    logs[stream.get(0)?.file ?? -1]?.format?.isServerLog === true ? findTermResetTimes(stream) : [],
  );
  const { file, line } = events.columns;
  const byLine = (a: number, b: number): number =>
    (file[a] ?? 0) - (file[b] ?? 0) || ((line[a] ?? 0) - (line[b] ?? 0)) * (logs[file[a] ?? 0]?.step ?? 1);
  return { merged: events.list(mergeEventStreams(streams, messageOf, byLine)), messageOf };
}

/**
 * Divides the events into streams for merging. A file that a single process wrote, such as a test's output, is one stream. Lines
 * from several processes are split by node, because the tool that collected them may have interleaved them in any order.
 */
function buildStreams(logs: readonly LogFileReader[], warnings: WarningCollector): EventStream[] {
  const streams: EventStream[] = [];
  const ofNodes = new Map<number, EventList>();
  for (const { format, record } of logs) {
    const lanes = record.events.groupBy(({ lane }) => lane);
    const isByNode = format?.isServerLog === true || record.lanesByWriter.size > 1 || (logs.length > 1 && lanes.size === 1);
    if (isByNode) for (const [lane, events] of lanes) ofNodes.set(lane, ofNodes.get(lane)?.concat([events]) ?? events);
    else if (lanes.size === 0) continue;
    else if (logs.slice(0, record.file).some((other) => other.isCopyOf(logs[record.file])))
      for (const event of record.events) warnings.add('repeated', event);
    else streams.push(record.events);
  }
  const textOf = ({ file, line }: ImportedEvent): string => logs[file]?.textAt(line) ?? '';
  const ageOf = (file: number): number => logs[file]?.record.age ?? 0;
  for (const events of ofNodes.values()) streams.push(orderNodeEvents(events, textOf, ageOf, (event) => warnings.add('repeated', event)));
  return streams;
}

/** Builds the list of messages in the order of their first mention, and replaces the endpoint indexes in `events` with message indexes. */
function numberMessages(events: EventList, { endpoints, events: store }: CrossFileImportState, messageOf: Int32Array): ImportedMessage[] {
  const messages: { -readonly [K in keyof ImportedMessage]: ImportedMessage[K] }[] = [];
  const numbers = new Int32Array(endpoints.length).fill(-1);
  const number = (endpoint: number): number => {
    const own = messageOf[endpoint] ?? endpoint;
    const known = numbers[own] ?? -1;
    if (known >= 0) return known;
    const { type, from, to, term, granted = null, isSendLogged = false } = endpoints[own] as KeyedSendOrReceive;
    numbers[own] = messages.length;
    return messages.push({ type, from, to, term, granted, sent: null, received: null, isTraced: isSendLogged }) - 1;
  };
  events.rows.forEach((row, i) =>
    store.renumberMessages(row, (endpoint, end) => {
      const message = number(endpoint);
      (messages[message] as (typeof messages)[number])[end] ??= i;
      return message;
    }),
  );
  return messages;
}

/** Warns if a message was received before it was sent, by more than the precision of the timestamps can explain. */
function warnOfClockSkew(
  messages: readonly ImportedMessage[],
  events: EventList,
  files: readonly ImportedFile[],
  warnings: WarningCollector,
): void {
  for (const { sent, received } of messages) {
    if (sent === null || received === null) continue;
    const [from, to] = [events.get(sent), events.get(received)];
    if (from === undefined || to === undefined || from.time === null || to.time === null || from.file === to.file) continue;
    const apart = Math.max(files[from.file]?.resolution ?? 0, files[to.file]?.resolution ?? 0);
    if (from.time - to.time > apart) warnings.add('clocksDiffer', to, { ms: from.time - to.time });
  }
}

/** Matches the paths that say nothing about a node: a pipe from the shell's `<(…)`, a paste on the page, and Docker's file for a container. */
const GENERATED_PATH = /^\/(?:dev|proc\/self)\/fd\/\d+$|^Pasted text(?: \(\d+\))?$|(?:[\da-f]{64}[\\/])?[\da-f]{64}-json$/;

/**
 * Chooses each lane's label: the writer in front of its lines, else the name of its file, else that of an enclosing folder, else
 * the name that the node logs for itself. A name is used only if no other node has it. A member and its replacement share all of
 * these, so the start of their ids is added.
 */
function labelLanes(
  shared: CrossFileImportState,
  events: EventList,
  logs: readonly LogFileReader[],
): Omit<ImportedNodeTimeline, 'spans' | 'lives' | 'faults'>[] {
  const { lanes } = shared;
  const filesOf = lanes.map(() => new Set<number>());
  for (const { file, lane } of events) filesOf[lane]?.add(file);
  const writersOf = lanes.map(() => new Set<string>());
  // An `@raft` line names its node, and the text before it may be a log level or a thread.
  for (const { record } of logs.filter(({ format }) => format?.id !== 'raftLine'))
    for (const [writer, own] of record.lanesByWriter) for (const lane of own) writersOf[lane]?.add(writer);
  const isSeveral = new Set(logs.map(({ record }) => record.path)).size > 1;
  const partOfPath = (at: number): Set<string>[] =>
    filesOf.map(
      (own) =>
        new Set(
          Array.from(
            isSeveral ? own : [],
            (file) =>
              logs[file]?.record.path
                .replace(GENERATED_PATH, '')
                .split(/[\\/]/)
                .at(at)
                ?.replace(/\.(?:zip|tar|tgz)$/, '') ?? '',
          ),
        ),
    );
  const labels = lanes.map((): string | undefined => undefined);
  const taken = new Set<string>();
  // A process with many Raft groups has the same name in each.
  const hasManyGroups = logs.some(({ format }) => format?.profiles?.[0]?.hostsManyGroups === true);
  const scoped = (lane: number, name: string): string => (hasManyGroups ? `${lanes[lane]?.cluster} ${name}` : name);
  const ownNames = lanes.map(({ node }) => new Set([shared.nodeInfo(node).name ?? '']));
  const namesWithIds = lanes.map(({ node }) => new Set([shared.nodeInfo(node).name?.concat(` (${node.slice(0, 4)})`) ?? '']));
  // A folder is useful as a label only when there are other nodes to distinguish.
  const pathParts = lanes.length === 1 ? [-1] : [-1, -2, -3, -4];
  for (const namesOf of [writersOf, ...pathParts.map(partOfPath), ownNames, namesWithIds]) {
    const usesByName = Map.groupBy(
      namesOf.flatMap((names, lane) => Array.from(names, (name) => scoped(lane, name))),
      (name) => name,
    );
    namesOf.forEach((names, lane) => {
      const [name, other] = [...names].filter((each) => each !== '');
      const isUnique =
        name !== undefined && other === undefined && usesByName.get(scoped(lane, name))?.length === 1 && !taken.has(scoped(lane, name));
      if (!isUnique || labels[lane] !== undefined) return;
      labels[lane] = name;
      taken.add(scoped(lane, name));
    });
  }
  return lanes.map(({ cluster, node }, i) => ({
    cluster,
    node,
    label: labels[i] ?? node,
    isOnlyFile: shared.nodeInfo(node).isOnlyFile === true,
    hidesStarts: shared.nodeInfo(node).hidesStarts,
  }));
}
