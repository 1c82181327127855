// The entry point of the importers. `importLogs` parses a set of log files, merges their events, assigns the nodes to clusters
// and returns one `ImportedTrace`. This file also works out which node led which term.

import type { Pieces } from '../base/pieces.ts';
import type { NodeId, Term } from '../raft/types.ts';
import type { ForeignEvent, ForeignFile, ForeignMessage, ForeignTrace, Lane, Life } from './foreignTrace.ts';
import { KnownNode } from './known.ts';
import type { Decode } from './lines.ts';
import { type ForeignSource, LogFile, rotationOf } from './logFile.ts';
import { makeLanes, mergeEvents, pairLetters, type Strand, strandOf } from './merge.ts';
import { type ForeignEventDraft, Gathered, type KeptLetter, Recorder } from './recorder.ts';
import type { LogMs } from './stamps.ts';
import { shareZones } from './timeZones.ts';
import { Troubles } from './trouble.ts';
import { explainLeaders } from './why/explainLeaders.ts';

/**
 * The progress of an import: `bytes` of the `of` bytes in file number `file` have been read. After the last file, while the
 * results are being merged, `file` equals the number of files.
 */
export interface ReadProgress {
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
export function* readForeign(sources: readonly ForeignSource[], decode: Decode): Pieces<ReadProgress, ForeignTrace> {
  const troubles = new Troubles();
  const gathered = new Gathered();
  const logs = sources.map((source, file) => {
    // Files with the same name come from different folders, so they get distinct paths.
    const namesakes = sources.slice(0, file).filter(({ name }) => name === source.name).length;
    const path = rotationOf(source.name).path + (namesakes > 0 ? ` (${namesakes + 1})` : '');
    return new LogFile(source, new Recorder(file, path, gathered, troubles), troubles, decode);
  });
  shareZones(logs.flatMap(({ zoned }) => zoned ?? []));
  for (const [file, log] of logs.entries())
    for (const bytes of log.read()) yield { file, bytes, of: sources[file]?.bytes.length ?? 0, line: log.record.line };
  const files = logs.map((log) => log.end());
  if (new Set(files.flatMap(({ clock }) => clock ?? [])).size > 1) troubles.add('clocksUnlike', { file: 0, line: 1 });
  const done: ReadProgress = { file: files.length, bytes: 0, of: 0, line: 0 };
  yield done;
  const strands = strandsOf(logs, files, troubles);
  const messageOf = pairLetters(strands, gathered.letters);
  yield done;
  const merged = mergeEvents(strands, messageOf, (a, b) => a.file - b.file || (a.line - b.line) * (logs[a.file]?.step ?? 1));
  const clusters = splitClusters(
    gathered,
    merged.filter(({ file }) => files[file]?.isServerLog === true),
  );
  for (let i = 1; i < clusters; i += 1) troubles.add('otherCluster', gathered.clusters.at(-i) ?? done);
  yield done;
  const messages = numberMessages(merged, gathered.letters, messageOf);
  compareClocks(messages, merged, files, troubles);
  const endOf = (last: ForeignEvent, start: number | null): Life['until'] => logs[last.file]?.endOfLife(last, start) ?? last;
  const trace = {
    files,
    clusters: gathered.clusters,
    lanes: makeLanes(labelled(gathered, merged, logs), merged, endOf),
    events: merged,
    messages,
    operations: gathered.operations.toSorted(
      (a, b) => a.asked.file - b.asked.file || a.asked.line - b.asked.line || (a.asked.nth ?? 0) - (b.asked.nth ?? 0),
    ),
    troubles: troubles.all,
    stateFindings: gathered.stateFindings,
  };
  yield done;
  const records = logs.map(({ record }) => record);
  return { ...trace, why: explainLeaders(trace, records) };
}

/**
 * Divides the events into streams for merging. A file that a single process wrote, such as a test's output, is one stream. Lines
 * from several processes are split by node, because the tool that collected them may have interleaved them in any order.
 */
function strandsOf(logs: readonly LogFile[], files: readonly ForeignFile[], troubles: Troubles): Strand[] {
  const strands: Strand[] = [];
  const ofNodes = new Map<number, ForeignEventDraft[]>();
  for (const { format, record } of logs) {
    const lanes = groupBy(record.events, ({ lane }) => lane);
    const isByNode = format?.isServerLog === true || record.lanesOf.size > 1 || (logs.length > 1 && lanes.size === 1);
    if (isByNode) for (const [lane, events] of lanes) ofNodes.set(lane, ofNodes.get(lane)?.concat(events) ?? events);
    else if (lanes.size === 0) continue;
    else if (logs.slice(0, record.file).some((other) => other.isCopy(logs[record.file])))
      for (const event of record.events) troubles.add('repeated', event);
    else strands.push(record.events);
  }
  const textOf = ({ file, line }: ForeignEventDraft): string => logs[file]?.textAt(line) ?? '';
  const ageOf = (file: number): number => rotationOf(files[file]?.name ?? '').age;
  for (const events of ofNodes.values()) strands.push(strandOf(events, textOf, ageOf, (event) => troubles.add('repeated', event)));
  return strands;
}

/** Builds the list of messages in the order of their first mention, and replaces the endpoint indexes in `events` with message indexes. */
function numberMessages(events: ForeignEventDraft[], letters: readonly KeptLetter[], messageOf: Int32Array): ForeignMessage[] {
  const messages: { -readonly [K in keyof ForeignMessage]: ForeignMessage[K] }[] = [];
  const numbers = new Int32Array(letters.length).fill(-1);
  const number = (letter: number): number => {
    const own = messageOf[letter] ?? letter;
    const known = numbers[own] ?? -1;
    if (known >= 0) return known;
    const { type, from, to, term, granted = null, hasSend = false } = letters[own] as KeptLetter;
    numbers[own] = messages.length;
    return messages.push({ type, from, to, term, granted, sent: null, received: null, isTraced: hasSend }) - 1;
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
function compareClocks(
  messages: readonly ForeignMessage[],
  events: readonly ForeignEvent[],
  files: readonly ForeignFile[],
  troubles: Troubles,
): void {
  for (const { sent, received } of messages) {
    if (sent === null || received === null) continue;
    const [from, to] = [events[sent], events[received]];
    if (from === undefined || to === undefined || from.time === null || to.time === null || from.file === to.file) continue;
    const apart = Math.max(files[from.file]?.resolution ?? 0, files[to.file]?.resolution ?? 0);
    if (from.time - to.time > apart) troubles.add('clocksDiffer', to, { ms: from.time - to.time });
  }
}

/**
 * Chooses each lane's label: the writer in front of its lines, else the name of its file, else that of an enclosing folder. A
 * name is used only if no other node has it.
 */
function labelled(gathered: Gathered, events: readonly ForeignEventDraft[], logs: readonly LogFile[]): Omit<Lane, 'spans' | 'lives'>[] {
  const { lanes } = gathered;
  const filesOf = lanes.map(() => new Set<number>());
  for (const { file, lane } of events) filesOf[lane]?.add(file);
  const writersOf = lanes.map(() => new Set<string>());
  for (const { record } of logs) for (const [writer, own] of record.lanesOf) for (const lane of own) writersOf[lane]?.add(writer);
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
    const bearers = groupBy(
      namesOf.flatMap((names) => [...names]),
      (name) => name,
    );
    namesOf.forEach((names, lane) => {
      const [name, other] = [...names].filter((each) => each !== '');
      const isItsOwn = name !== undefined && other === undefined && bearers.get(name)?.length === 1 && !taken.has(name);
      if (!isItsOwn || labels[lane] !== undefined) return;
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
    isOnlyFile: gathered.about(node).isOnlyFile === true,
  }));
}

// Separating clusters whose logs were imported together, such as the two etcd clusters of Kubernetes, or Consul and Nomad on the
// same hosts.

/** A group of nodes that are connected because their lines mention each other. */
interface Circle {
  /** The first event of each node in the group. */
  readonly firsts: ForeignEventDraft[];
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
function splitClusters(gathered: Gathered, events: readonly ForeignEventDraft[]): number {
  const only = gathered.clusters.findIndex(({ title }) => title === null);
  const circles = circlesOf(
    gathered,
    events.filter(({ lane }) => gathered.lanes[lane]?.cluster === only),
  );
  const sole = circles.find(({ product }) => product !== undefined && product !== 'etcd')?.product;
  // Nodes on one machine each have their own port, so a port identifies a cluster only if several nodes share it.
  const portOf = (first: ForeignEventDraft | undefined): string => /:\d+$/.exec(gathered.lanes[first?.lane ?? -1]?.node ?? '')?.[0] ?? '';
  const ports = [
    ...groupBy(
      circles.flatMap(({ firsts }) => firsts),
      portOf,
    ),
  ];
  const isByPort = ports.length > 1 && ports.every(([port, nodes]) => port !== '' && nodes.length > 1);
  const products = groupBy(circles, ({ product, firsts }) => (product ?? sole ?? 'hashicorp/raft') + (isByPort ? portOf(firsts[0]) : ''));
  const clusters = [...products].flatMap(([product, all]) => {
    const known = all.filter(({ isListed, clusterId }) => isListed || clusterId !== undefined);
    // An etcd member has the same id in every line, so an unlisted node belongs to another cluster. In other products, a node may
    // have two names.
    const isSplit = known.length > 1 || (product === 'etcd' && known[0]?.isListed === true);
    const parts = isSplit ? [...groupBy(all, (circle) => (known.includes(circle) ? circle : null)).values()] : [all];
    return parts.map((part) => {
      const firsts = part.flatMap((circle) => circle.firsts);
      const name = part[0]?.clusterId ?? gathered.lanes[firsts[0]?.lane ?? -1]?.node;
      return { firsts, title: parts.length > 1 ? `${product} ${name}` : product };
    });
  });
  if (clusters.length < 2) return clusters.length;
  clusters.forEach(({ firsts, title }, i) => {
    const cluster = i === 0 ? only : gathered.clusters.length;
    gathered.clusters[cluster] = { title, passed: null, file: firsts[0]?.file ?? 0, line: firsts[0]?.line ?? 1 };
    for (const { lane } of firsts) gathered.lanes[lane] = { cluster, node: gathered.lanes[lane]?.node ?? '' };
  });
  return clusters.length;
}

/** Groups the nodes that mention each other or share a cluster id, using union-find. */
function circlesOf(gathered: Gathered, events: readonly ForeignEventDraft[]): Circle[] {
  const above = new Map<string, string>();
  const top = (name: string): string => {
    let found = name;
    for (let next = above.get(found); next !== undefined; next = above.get(found)) found = next;
    if (found !== name) above.set(name, found);
    return found;
  };
  const join = (node: NodeId, other: string | null | undefined): void => {
    if (typeof other === 'string' && top(node) !== top(other)) above.set(top(other), top(node));
  };
  const firsts = new Map<NodeId, ForeignEventDraft>();
  const listed = new Set<NodeId>();
  const lists = new Map<readonly NodeId[], NodeId>();
  const asked = new Map<NodeId, NodeId>();
  for (const event of events) {
    const { says, sends, receives } = event;
    const node = gathered.lanes[event.lane]?.node ?? '';
    if (!firsts.has(node)) firsts.set(node, event);
    join(node, says.leader);
    if (receives !== null) join(node, gathered.letters[receives]?.from);
    // Skip a member list that was already handled for this node, since logs repeat it often.
    const voters = says.voters === undefined || lists.get(says.voters) === node ? [] : says.voters;
    if (voters.length > 0) lists.set(voters, node);
    for (const voter of voters) {
      join(node, voter);
      listed.add(node);
    }
    for (const letter of sends) {
      const { to = node, type } = gathered.letters[letter] ?? {};
      join(node, to);
      if (type !== 'RequestVote' && type !== 'PreVote') continue;
      // A candidate sends its request to every voter, so requests to several nodes count as a member list.
      if ((asked.get(node) ?? to) !== to) listed.add(node);
      asked.set(node, to);
    }
  }
  for (const node of firsts.keys()) join(node, gathered.about(node).clusterId?.concat(' as a whole'));
  return Array.from(groupBy([...firsts], ([node]) => top(node)).values(), (members) => {
    const facts = members.map(([node]) => gathered.about(node));
    return {
      firsts: members.map(([, first]) => first),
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
export function leaderProved(
  trace: ForeignTrace,
  event: ForeignEvent,
  term: Term | null,
): Pick<LoggedLeadership, 'leader' | 'term'> | null {
  const { says, lane, receives, file } = event;
  if (says.role === 'leader') return { leader: trace.lanes[lane]?.node ?? '', term };
  if (trace.files[file]?.isServerLog !== true) return null;
  if (typeof says.leader === 'string' && typeof says.term === 'number') return { leader: says.leader, term: says.term };
  const message = receives === null ? undefined : trace.messages[receives];
  return message?.type === 'AppendEntries' && message.term !== null ? { leader: message.from, term: message.term } : null;
}

/** One term of one leader, with the times at which the logs show it starting and ending. */
export interface LoggedLeadership {
  readonly cluster: number;
  /** Null if the term isn't logged. */
  readonly term: Term | null;
  readonly leader: NodeId;
  /** The time of the first line that shows this leadership. */
  readonly from: LogMs | null;
  /** The time at which the leader stepped down, its process ended, or a later term got a leader. Null if the logs show no end. */
  until: LogMs | null;
}

/** Lists each leader and term that the trace proves, in the order of their first evidence. */
export function ledTerms(trace: ForeignTrace): readonly LoggedLeadership[] {
  const nodes = trace.lanes.map(() => ({ known: new KnownNode(), lives: 0, led: undefined as LoggedLeadership | undefined }));
  const terms = new Map<string, LoggedLeadership>();
  const open = trace.clusters.map(() => new Map<NodeId, LoggedLeadership>());
  trace.events.forEach((event, at) => {
    const [lane, node] = [trace.lanes[event.lane], nodes[event.lane]];
    const leading = open[lane?.cluster ?? -1];
    if (lane === undefined || node === undefined || leading === undefined) return;
    const end = (led: LoggedLeadership | undefined, time: LogMs | null): void => {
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
    const proved = leaderProved(trace, event, node.known.term);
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
