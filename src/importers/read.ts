// The entry point of the importers. `importLogs` parses a set of log files, merges their events, assigns the nodes to clusters
// and returns one `ImportedTrace`. This file also works out which node led which term.

import type { Resumable } from '../base/resumable.ts';
import type { NodeId, Term } from '../raft/types.ts';
import type { ImportedEvent, ImportedFile, ImportedMessage, ImportedTrace, NodeLane, ProcessLifetime } from './importedTrace.ts';
import { NodeStateTracker } from './knownState.ts';
import type { DecodeBytes } from './lines.ts';
import { type LogSource, LogFileReader, parseRotatedName } from './logFile.ts';
import { buildLanes, mergeStreams, pairMessageEndpoints, type EventStream, buildNodeStream } from './merge.ts';
import { type ImportedEventDraft, SharedImportState, type KeyedMessageEndpoint, LogRecorder } from './recorder.ts';
import type { LogTimeMs } from './timestamps.ts';
import { shareTimeZones } from './timeZones.ts';
import { WarningCollector } from './importWarnings.ts';
import { explainLeaderChanges } from './why/explainLeaders.ts';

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
}

/**
 * Parses log files into one trace, and yields its progress on the way. Never throws: input that can't be read is skipped, with a
 * warning in the trace's `troubles`.
 */
export function* importLogs(sources: readonly LogSource[], decode: DecodeBytes): Resumable<ImportProgress, ImportedTrace> {
  const warnings = new WarningCollector();
  const shared = new SharedImportState();
  const logs = sources.map((source, file) => {
    // Files with the same name come from different folders, so they get distinct paths.
    const sameNameCount = sources.slice(0, file).filter(({ name }) => name === source.name).length;
    const path = parseRotatedName(source.name).path + (sameNameCount > 0 ? ` (${sameNameCount + 1})` : '');
    return new LogFileReader(source, new LogRecorder(file, path, shared, warnings), warnings, decode);
  });
  shareTimeZones(logs.flatMap(({ timeZoneInfo }) => timeZoneInfo ?? []));
  for (const [file, log] of logs.entries())
    for (const bytes of log.read()) yield { file, bytes, of: sources[file]?.bytes.length ?? 0, line: log.record.line };
  const files = logs.map((log) => log.end());
  if (new Set(files.flatMap(({ clock }) => clock ?? [])).size > 1) warnings.add('clocksUnlike', { file: 0, line: 1 });
  const done: ImportProgress = { file: files.length, bytes: 0, of: 0, line: 0 };
  yield done;
  const streams = buildStreams(logs, files, warnings);
  const messageOf = pairMessageEndpoints(streams, shared.endpoints);
  yield done;
  const merged = mergeStreams(streams, messageOf, (a, b) => a.file - b.file || (a.line - b.line) * (logs[a.file]?.step ?? 1));
  const clusters = splitClusters(
    shared,
    merged.filter(({ file }) => files[file]?.isServerLog === true),
  );
  for (let i = 1; i < clusters; i += 1) warnings.add('otherCluster', shared.clusters.at(-i) ?? done);
  yield done;
  const messages = numberMessages(merged, shared.endpoints, messageOf);
  warnOfClockSkew(messages, merged, files, warnings);
  const endOf = (last: ImportedEvent, start: number | null): ProcessLifetime['until'] =>
    logs[last.file]?.endOfLifetime(last, start) ?? last;
  const trace = {
    files,
    clusters: shared.clusters,
    lanes: buildLanes(labelLanes(shared, merged, logs), merged, endOf),
    events: merged,
    messages,
    operations: shared.operations.toSorted(
      (a, b) => a.asked.file - b.asked.file || a.asked.line - b.asked.line || (a.asked.nth ?? 0) - (b.asked.nth ?? 0),
    ),
    troubles: warnings.all,
    stateFindings: shared.stateFindings,
  };
  yield done;
  const records = logs.map(({ record }) => record);
  return { ...trace, why: explainLeaderChanges(trace, records) };
}

/**
 * Divides the events into streams for merging. A file that a single process wrote, such as a test's output, is one stream. Lines
 * from several processes are split by node, because the tool that collected them may have interleaved them in any order.
 */
function buildStreams(logs: readonly LogFileReader[], files: readonly ImportedFile[], warnings: WarningCollector): EventStream[] {
  const streams: EventStream[] = [];
  const ofNodes = new Map<number, ImportedEventDraft[]>();
  for (const { format, record } of logs) {
    const lanes = groupBy(record.events, ({ lane }) => lane);
    const isByNode = format?.isServerLog === true || record.lanesByWriter.size > 1 || (logs.length > 1 && lanes.size === 1);
    if (isByNode) for (const [lane, events] of lanes) ofNodes.set(lane, ofNodes.get(lane)?.concat(events) ?? events);
    else if (lanes.size === 0) continue;
    else if (logs.slice(0, record.file).some((other) => other.isCopyOf(logs[record.file])))
      for (const event of record.events) warnings.add('repeated', event);
    else streams.push(record.events);
  }
  const textOf = ({ file, line }: ImportedEventDraft): string => logs[file]?.textAt(line) ?? '';
  const ageOf = (file: number): number => parseRotatedName(files[file]?.name ?? '').age;
  for (const events of ofNodes.values()) streams.push(buildNodeStream(events, textOf, ageOf, (event) => warnings.add('repeated', event)));
  return streams;
}

/** Builds the list of messages in the order of their first mention, and replaces the endpoint indexes in `events` with message indexes. */
function numberMessages(
  events: ImportedEventDraft[],
  endpoints: readonly KeyedMessageEndpoint[],
  messageOf: Int32Array,
): ImportedMessage[] {
  const messages: { -readonly [K in keyof ImportedMessage]: ImportedMessage[K] }[] = [];
  const numbers = new Int32Array(endpoints.length).fill(-1);
  const number = (endpoint: number): number => {
    const own = messageOf[endpoint] ?? endpoint;
    const known = numbers[own] ?? -1;
    if (known >= 0) return known;
    const { type, from, to, term, granted = null, isSendLogged = false } = endpoints[own] as KeyedMessageEndpoint;
    numbers[own] = messages.length;
    return messages.push({ type, from, to, term, granted, sent: null, received: null, isTraced: isSendLogged }) - 1;
  };
  events.forEach((event, i) => {
    if (event.sends.length > 0) event.sends = event.sends.map(number);
    for (const message of event.sends) (messages[message] as { sent: number | null }).sent ??= i;
    if (event.receives === null) return;
    event.receives = number(event.receives);
    (messages[event.receives] as { received: number | null }).received ??= i;
  });
  return messages;
}

/** Warns if a message was received before it was sent, by more than the precision of the timestamps can explain. */
function warnOfClockSkew(
  messages: readonly ImportedMessage[],
  events: readonly ImportedEvent[],
  files: readonly ImportedFile[],
  warnings: WarningCollector,
): void {
  for (const { sent, received } of messages) {
    if (sent === null || received === null) continue;
    const [from, to] = [events[sent], events[received]];
    if (from === undefined || to === undefined || from.time === null || to.time === null || from.file === to.file) continue;
    const apart = Math.max(files[from.file]?.resolution ?? 0, files[to.file]?.resolution ?? 0);
    if (from.time - to.time > apart) warnings.add('clocksDiffer', to, { ms: from.time - to.time });
  }
}

/**
 * Chooses each lane's label: the writer in front of its lines, else the name of its file, else that of an enclosing folder. A
 * name is used only if no other node has it.
 */
function labelLanes(
  shared: SharedImportState,
  events: readonly ImportedEventDraft[],
  logs: readonly LogFileReader[],
): Omit<NodeLane, 'spans' | 'lives'>[] {
  const { lanes } = shared;
  const filesOf = lanes.map(() => new Set<number>());
  for (const { file, lane } of events) filesOf[lane]?.add(file);
  const writersOf = lanes.map(() => new Set<string>());
  for (const { record } of logs) for (const [writer, own] of record.lanesByWriter) for (const lane of own) writersOf[lane]?.add(writer);
  const isSeveral = new Set(logs.map(({ record }) => record.path)).size > 1;
  const partOfPath = (at: number): Set<string>[] =>
    filesOf.map(
      (own) =>
        new Set(
          Array.from(
            isSeveral ? own : [],
            (file) =>
              logs[file]?.record.path
                .split(/[\\/]/)
                .at(at)
                ?.replace(/\.(?:zip|tar|tgz)$/, '') ?? '',
          ),
        ),
    );
  const labels = lanes.map((): string | undefined => undefined);
  const taken = new Set<string>();
  for (const namesOf of [writersOf, ...[-1, -2, -3, -4].map(partOfPath)]) {
    const usesByName = groupBy(
      namesOf.flatMap((names) => [...names]),
      (name) => name,
    );
    namesOf.forEach((names, lane) => {
      const [name, other] = [...names].filter((each) => each !== '');
      const isUnique = name !== undefined && other === undefined && usesByName.get(name)?.length === 1 && !taken.has(name);
      if (!isUnique || labels[lane] !== undefined) return;
      labels[lane] = name;
      taken.add(name);
    });
    // A path is useful as a label only when there are other nodes to distinguish.
    if (lanes.length === 1 && namesOf !== writersOf) break;
  }
  return lanes.map(({ cluster, node }, i) => ({
    cluster,
    node,
    label: labels[i] ?? node,
    isOnlyFile: shared.nodeInfo(node).isOnlyFile === true,
  }));
}

// Separating clusters whose logs were imported together, such as the two etcd clusters of Kubernetes, or Consul and Nomad on the
// same hosts.

/** A group of nodes that are connected because their lines mention each other. */
interface NodeGroup {
  /** The first event of each node in the group. */
  readonly firstEvents: ImportedEventDraft[];
  product: string | undefined;
  clusterId: string | undefined;
  /** True if some line lists the group's members. */
  isListed: boolean;
}

/**
 * Splits the untitled default cluster if the logs prove that its nodes belong to several clusters. Proof is a different product,
 * port or cluster id, or member lists that have no node in common. Following different leaders is no proof, since a broken
 * cluster looks the same.
 *
 * @param events the events from server logs
 * @returns the number of clusters that the default cluster has become
 */
function splitClusters(shared: SharedImportState, events: readonly ImportedEventDraft[]): number {
  const only = shared.clusters.findIndex(({ title }) => title === null);
  const nodeGroups = findNodeGroups(
    shared,
    events.filter(({ lane }) => shared.lanes[lane]?.cluster === only),
  );
  const sole = nodeGroups.find(({ product }) => product !== undefined && product !== 'etcd')?.product;
  // Nodes on one machine each have their own port, so a port identifies a cluster only if several nodes share it.
  const portOf = (first: ImportedEventDraft | undefined): string => /:\d+$/.exec(shared.lanes[first?.lane ?? -1]?.node ?? '')?.[0] ?? '';
  const ports = [
    ...groupBy(
      nodeGroups.flatMap(({ firstEvents }) => firstEvents),
      portOf,
    ),
  ];
  const isByPort = ports.length > 1 && ports.every(([port, nodes]) => port !== '' && nodes.length > 1);
  const products = groupBy(
    nodeGroups,
    ({ product, firstEvents }) => (product ?? sole ?? 'hashicorp/raft') + (isByPort ? portOf(firstEvents[0]) : ''),
  );
  const clusters = [...products].flatMap(([product, all]) => {
    const known = all.filter(({ isListed, clusterId }) => isListed || clusterId !== undefined);
    // An etcd member has the same id in every line, so an unlisted node belongs to another cluster. In other products, a node may
    // have two names.
    const isSplit = known.length > 1 || (product === 'etcd' && known[0]?.isListed === true);
    const parts = isSplit ? [...groupBy(all, (nodeGroup) => (known.includes(nodeGroup) ? nodeGroup : null)).values()] : [all];
    return parts.map((part) => {
      const firsts = part.flatMap((nodeGroup) => nodeGroup.firstEvents);
      const name = part[0]?.clusterId ?? shared.lanes[firsts[0]?.lane ?? -1]?.node;
      return { firsts, title: parts.length > 1 ? `${product} ${name}` : product };
    });
  });
  if (clusters.length < 2) return clusters.length;
  clusters.forEach(({ firsts, title }, i) => {
    const cluster = i === 0 ? only : shared.clusters.length;
    shared.clusters[cluster] = { title, passed: null, file: firsts[0]?.file ?? 0, line: firsts[0]?.line ?? 1 };
    for (const { lane } of firsts) shared.lanes[lane] = { cluster, node: shared.lanes[lane]?.node ?? '' };
  });
  return clusters.length;
}

/** Groups the nodes that mention each other or share a cluster id, using union-find. */
function findNodeGroups(shared: SharedImportState, events: readonly ImportedEventDraft[]): NodeGroup[] {
  const parents = new Map<string, string>();
  const rootOf = (name: string): string => {
    let found = name;
    for (let next = parents.get(found); next !== undefined; next = parents.get(found)) found = next;
    if (found !== name) parents.set(name, found);
    return found;
  };
  const join = (node: NodeId, other: string | null | undefined): void => {
    if (typeof other === 'string' && rootOf(node) !== rootOf(other)) parents.set(rootOf(other), rootOf(node));
  };
  const firsts = new Map<NodeId, ImportedEventDraft>();
  const listed = new Set<NodeId>();
  const lists = new Map<readonly NodeId[], NodeId>();
  const lastVoteTarget = new Map<NodeId, NodeId>();
  for (const event of events) {
    const { says, sends, receives } = event;
    const node = shared.lanes[event.lane]?.node ?? '';
    if (!firsts.has(node)) firsts.set(node, event);
    join(node, says.leader);
    if (receives !== null) join(node, shared.endpoints[receives]?.from);
    // Skip a member list that was already handled for this node, since logs repeat it often.
    const voters = says.voters === undefined || lists.get(says.voters) === node ? [] : says.voters;
    if (voters.length > 0) lists.set(voters, node);
    for (const voter of voters) {
      join(node, voter);
      listed.add(node);
    }
    for (const endpoint of sends) {
      const { to = node, type } = shared.endpoints[endpoint] ?? {};
      join(node, to);
      if (type !== 'RequestVote' && type !== 'PreVote') continue;
      // A candidate sends its request to every voter, so requests to several nodes count as a member list.
      if ((lastVoteTarget.get(node) ?? to) !== to) listed.add(node);
      lastVoteTarget.set(node, to);
    }
  }
  for (const node of firsts.keys()) join(node, shared.nodeInfo(node).clusterId?.concat(' as a whole'));
  return Array.from(groupBy([...firsts], ([node]) => rootOf(node)).values(), (members) => {
    const facts = members.map(([node]) => shared.nodeInfo(node));
    return {
      firstEvents: members.map(([, first]) => first),
      product: facts.find(({ product }) => product !== undefined)?.product,
      clusterId: facts.find(({ clusterId }) => clusterId !== undefined)?.clusterId,
      isListed: members.some(([node]) => listed.has(node)),
    };
  });
}

/** Groups `items` by key, like `Map.groupBy`. */
export function groupBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return groups;
}

// Working out which node led which term, from the leaders' own lines and from the lines of their followers.

/**
 * Returns the leader and term that an event proves, or null if it proves none. Besides a leader's own line, two kinds of line in
 * a server log are proof: a follower names a leader only after hearing from it, and only a leader sends AppendEntries.
 * @param term the term of the event's node after the event
 */
export function leaderProvenBy(trace: ImportedTrace, event: ImportedEvent, term: Term | null): Pick<LeaderTerm, 'leader' | 'term'> | null {
  const { says, lane, receives, file } = event;
  if (says.role === 'leader') return { leader: trace.lanes[lane]?.node ?? '', term };
  if (trace.files[file]?.isServerLog !== true) return null;
  if (typeof says.leader === 'string' && typeof says.term === 'number') return { leader: says.leader, term: says.term };
  const message = receives === null ? undefined : trace.messages[receives];
  return message?.type === 'AppendEntries' && message.term !== null ? { leader: message.from, term: message.term } : null;
}

/** One term of one leader, with the times at which the logs show it starting and ending. */
export interface LeaderTerm {
  readonly cluster: number;
  /** Null if the term isn't logged. */
  readonly term: Term | null;
  readonly leader: NodeId;
  /** The time of the first line that shows this leadership. */
  readonly from: LogTimeMs | null;
  /** The time at which the leader stepped down, its process ended, or a later term got a leader. Null if the logs show no end. */
  until: LogTimeMs | null;
}

/** Lists each leader and term that the trace proves, in the order of their first evidence. */
export function findLeaderTerms(trace: ImportedTrace): readonly LeaderTerm[] {
  const nodes = trace.lanes.map(() => ({ known: new NodeStateTracker(), lives: 0, led: undefined as LeaderTerm | undefined }));
  const terms = new Map<string, LeaderTerm>();
  const open = trace.clusters.map(() => new Map<NodeId, LeaderTerm>());
  trace.events.forEach((event, at) => {
    const [lane, node] = [trace.lanes[event.lane], nodes[event.lane]];
    const leading = open[lane?.cluster ?? -1];
    if (lane === undefined || node === undefined || leading === undefined) return;
    const end = (led: LeaderTerm | undefined, time: LogTimeMs | null): void => {
      if (led !== undefined && leading.delete(led.leader)) led.until = time;
    };
    const wasLeader = node.known.role === 'leader';
    node.known.add(event);
    if (lane.lives[node.lives]?.from === at) node.lives += 1;
    const own = leading.get(lane.node);
    if (event.kind === 'start') {
      end(own, event.time);
      // Only the restart reveals that the previous process ended at its last line.
      const died = lane.lives[node.lives - 2]?.until.time ?? null;
      if (wasLeader && node.led !== undefined && died !== null) node.led.until = Math.min(node.led.until ?? died, died);
    } else if (
      wasLeader ? node.known.role !== 'leader' : event.says.role === 'follower' && (node.known.term ?? Infinity) >= (own?.term ?? 0)
    )
      end(own, event.time);
    const proved = leaderProvenBy(trace, event, node.known.term);
    if (proved === null || (proved.term === null && wasLeader)) return;
    const key = `${lane.cluster} ${proved.term ?? `at ${at}`} ${proved.leader}`;
    const led = terms.get(key) ?? { cluster: lane.cluster, ...proved, from: event.time, until: null };
    if (proved.leader === lane.node) node.led = led;
    if (terms.has(key)) return;
    for (const other of leading.values()) if ((other.term ?? -1) < (proved.term ?? Infinity)) end(other, event.time);
    terms.set(key, led);
    leading.set(led.leader, led);
  });
  return [...terms.values()];
}
