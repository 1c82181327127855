// Builds the `EvidenceIndex` of each cluster in imported logs, which is used to explain why it lost a leader. There are two
// sources: the parsed Raft events, and the other relevant lines that each file's `EvidenceCollector` kept.

import type { EventList } from '../eventList.ts';
import { type SystemProfile, UNKNOWN_SYSTEM } from '../systems/systemProfile.ts';
import type { ImportedEvent, ImportedTrace } from '../importedTrace.ts';
import { EvidenceIndex, type MemberLog, type TimestampedLines } from './evidenceIndex.ts';
import { LossEvidenceLine, type SharedEvidenceFields } from './evidenceLine.ts';
import { RecentEvidence } from './recentEvidence.ts';
import { UNKNOWN_WRITER } from './leaderReport.ts';
import type { LeaderLossEvidence, LeaderLossEvidenceKind } from './evidence.ts';
import type { EvidenceCollector, LogLinesOfWriter } from './evidenceCollector.ts';
import { createLineNumbering } from './lineNumbering.ts';
import { findUnidentifiedLogs } from './logCoverage.ts';
import { type KnownMember, MemberNameResolver } from './memberNameResolver.ts';
import {
  alternatingWriters,
  hasLineOfPeer,
  hasRolesOfSeveralServers,
  isInterleaved,
  isTiedToAddress,
  markLinesOfOthers,
  splitConcatenatedLog,
} from './interleavedLogs.ts';
import { RestoreBoundaries } from '../restoreBoundaries.ts';
import { termResetInserter } from './termResetEvidence.ts';
import { interpretVaultSeals } from './vaultSeals.ts';
import { createFaultLookup } from './loggedFaults.ts';
import { ProgramStates } from './programStates.ts';
import { type VoterList, VoterLists } from './voterLists.ts';
import { withJoinTimes } from './votersAtLoss.ts';
import { withoutFailedSecondStarts } from './failedStarts.ts';
import { groupRotatedLogs, removeDuplicateEvidence } from './rotatedLogs.ts';
import { timeOfLine } from './unstampedLines.ts';
import { narrowWholeSeconds } from './wholeSeconds.ts';

/** The events parsed from imported logs, before the analysis of why the leader changed has been added. */
export type TraceBeforeLeaderAnalysis = Omit<ImportedTrace, 'why'>;

/**
 * The evidence about lost leaders from one log file: the `EvidenceCollector` that gathered it, and the file's Raft events,
 * including those that duplicate events of another file.
 */
export interface FileLeaderLossEvidence {
  readonly collector: EvidenceCollector;
  readonly events: EventList;
  readonly hasZonelessTimes: boolean;
}

interface ClusterEvidence {
  readonly roster: MemberNameResolver;
  /** The evidence so far. Each `peer` is still named as in its line. */
  readonly items: LossEvidenceLine[];
  readonly recent: RecentEvidence<SharedEvidenceFields>;
  readonly linesByMember: Map<string, TimestampedLines[]>;
  readonly logs: MemberLog[];
  /** Each voter is still named by its id. */
  readonly voterLists: VoterList[];
  readonly leaderLists: VoterList[];
  /** The members that lines merely mention. */
  readonly mentioned: Set<string>;
  /** The members whose logs have routine lines, and so don't look filtered. */
  readonly unfiltered: Set<string>;
  readonly replaced: Set<string>;
  profile: SystemProfile;
}

/** The cluster member that wrote some lines. */
interface EvidenceAuthor {
  readonly cluster: ClusterEvidence;
  readonly name: string;
}

/** If a process hosts more Raft groups than this, the further ones get only its starts, signals and crashes. */
const MAX_GROUPS = 16;
const PROCESS_WIDE_KINDS: ReadonlySet<LeaderLossEvidenceKind> = new Set(['start', 'signal', 'crash']);
/** These lines are evidence about their peer or about the cluster, whoever wrote them. */
const ANY_WRITER_KINDS: ReadonlySet<LeaderLossEvidenceKind> = new Set([
  'link',
  'linkUp',
  'noContact',
  'content',
  'lateHeartbeat',
  'slowSync',
  'electionTimeout',
  'full',
  'forcedMembers',
  'discardedEntries',
]);

function newClusterEvidence(addresses: ReadonlyMap<string, string>, known: readonly KnownMember[]): ClusterEvidence {
  return {
    roster: new MemberNameResolver(addresses, known),
    items: [],
    recent: new RecentEvidence((a, b) => a.by === b.by && a.file === b.file && a.slack === b.slack),
    linesByMember: new Map(),
    logs: [],
    voterLists: [],
    leaderLists: [],
    mentioned: new Set(),
    unfiltered: new Set(),
    replaced: new Set(),
    profile: UNKNOWN_SYSTEM,
  };
}

/** Returns one `EvidenceIndex` for each cluster of the trace, in the order of the clusters. Takes the evidence out of `records`. */
export function buildEvidenceIndexes(
  trace: TraceBeforeLeaderAnalysis,
  records: readonly FileLeaderLossEvidence[],
  known: readonly KnownMember[],
): EvidenceIndex[] {
  const { lanes, events } = trace;
  const addresses = new Map(records.flatMap(({ collector }) => [...collector.addresses]));
  const clusters = Array.from({ length: Math.max(1, trace.clusters.length) }, () => newClusterEvidence(addresses, known));
  const logs = records.map((record) =>
    [...record.collector.logs.values()].flatMap((log) => splitConcatenatedLog(log, record.events, trace)),
  );
  const [none, byFile] = [events.slice(0, 0), events.groupBy(({ file }) => file)];
  const eventsOf = eventsByLog(logs, (file) => records[file]?.events ?? none);
  const countedOf = eventsByLog(logs, (file) => byFile.get(file) ?? none);
  const called = namesOfLanes(eventsOf, trace);
  const authors = lanes.map(({ cluster: at, node, label }, lane): EvidenceAuthor => {
    const cluster = clusters[at] as ClusterEvidence;
    return { cluster, name: cluster.roster.addWriter(node, label, called.get(lane)) };
  });
  const isTimed = hasComparableTimes(trace) && (events.length > 0 || logs.flat().some(({ times }) => !Number.isNaN(times.at(-1))));
  const inLineOrder = isTimed ? undefined : createLineNumbering(trace);
  const hasAnyEvidence = events.length > 0 || records.some(({ collector }) => collector.hasEvidence);
  for (const rotated of groupRotatedLogs(eventsOf, trace.files)) {
    if (isTimed) narrowWholeSeconds(rotated.logs);
    for (const log of rotated.logs) {
      const ownLanes = rotated.lane === undefined ? [...(eventsOf.get(log) ?? none).groupBy(({ lane }) => lane).keys()] : [rotated.lane];
      const ofLanes = ownLanes.flatMap((lane) => authors[lane] ?? []);
      const ofLog = withAuthorsById(log, ofLanes, clusters);
      const all = ofLog.length > 0 ? ofLog : authorWithoutEvents(log, trace, clusters, hasAnyEvidence);
      addWriterLog(inLineOrder?.(log) ?? log, countedOf.get(log) ?? none, all, authors, trace);
    }
  }
  // The clusters have the evidence now, so the collectors' copies can be released.
  for (const { evidence } of eventsOf.keys()) evidence.length = 0;
  const serverLogFiles = new Set(Array.from(eventsOf.keys(), ({ file }) => file));
  addProgramEvidence(trace, authors, serverLogFiles, isTimed);
  const addTermResets = termResetInserter(trace);
  const restores = new RestoreBoundaries(trace);
  const listed = listedVoters(trace);
  const isUtc = [...eventsOf.keys()].some(({ hasZone }) => hasZone);
  return clusters.map(({ roster, items, mentioned, recent: _, ...parts }, i) => {
    for (const id of mentioned) roster.resolveOrAdd(id);
    const { endedAt = Infinity } = trace.clusters[i] ?? {};
    const current = endedAt === Infinity ? items : items.filter(({ at }) => at <= endedAt);
    const sorted = removeDuplicateEvidence(resolvePeers(current, roster, parts.profile).sort((a, b) => a.at - b.at));
    for (const name of roster.knownUnfiltered) parts.unfiltered.add(name);
    const ofMembers = withoutFailedSecondStarts(sorted);
    const interpreted = parts.profile.product === 'vault' ? interpretVaultSeals(ofMembers, parts.unfiltered) : ofMembers;
    const named = isTimed && parts.logs.length > 0 ? addTermResets(interpreted) : interpreted;
    const observers = parts.profile.hasObservers === true ? findObservers(trace, i, roster) : new Set<string>();
    return new EvidenceIndex({
      ...parts,
      logs: markLinesOfOthers(parts.logs, sorted, parts.profile, isTimed),
      // Without times, a silence can't be measured.
      ...(!isTimed && { linesByMember: new Map() }),
      isTimed,
      isUtc,
      restores,
      faultAt: createFaultLookup(trace, i, isTimed, (id) => roster.resolve(id)),
      unidentified: findUnidentifiedLogs({ profile: parts.profile, members: roster.members, items: named }),
      listedVoters: listed[i] ?? 0,
      voterLists: new VoterLists(resolveVoters(parts.voterLists, roster)),
      leaderLists: resolveVoters(parts.leaderLists, roster).sort((a, b) => a.at - b.at),
      members: withJoinTimes({ ...parts, isTimed, items: named, members: roster.members.filter(({ name }) => !observers.has(name)) }),
      items: observers.size === 0 ? named : named.filter((item) => !observers.has(item.by) || isAboutVoters(item)),
    });
  });
}

/** Returns the name of each lane's log, if that name can stand for its member. */
function namesOfLanes(eventsOf: ReadonlyMap<LogLinesOfWriter, EventList>, trace: TraceBeforeLeaderAnalysis): Map<number, string> {
  const called = new Map<number, string>();
  for (const [log, own] of eventsOf) {
    const [name, lane] = [nameOf(log, trace), own.get(0)?.lane ?? -1];
    // A name like `etcd-2.log` identifies a member, but `etcd.log` doesn't.
    if (/^\D.{0,30}$/.test(name) && /\d/.test(name) && own.every((event) => event.lane === lane)) called.set(lane, name);
  }
  return called;
}

const resolveVoters = (lists: readonly VoterList[], roster: MemberNameResolver): VoterList[] =>
  lists.map(({ by, at, voters }) => ({ by, at, voters: voters.map((id) => roster.resolveOrAdd(id)) }));

/** Adds the evidence of the events that aren't from a server's log. */
function addProgramEvidence(
  trace: TraceBeforeLeaderAnalysis,
  authors: readonly EvidenceAuthor[],
  serverLogFiles: ReadonlySet<number>,
  isTimed: boolean,
): void {
  const { events, files } = trace;
  const states = new ProgramStates(trace);
  events.forEach((event, i) => {
    const author = authors[event.lane];
    if (serverLogFiles.has(event.file) || author === undefined) return;
    author.cluster.unfiltered.add(author.name);
    const [at, resolution] = isTimed ? [event.time ?? 0, files[event.file]?.resolution ?? 0] : [i, 0];
    const voters = states.newVoters(event);
    if (voters !== undefined) author.cluster.voterLists.push({ by: author.name, at, voters });
    for (const item of evidenceOfEvent(states.complete(event, i), trace))
      if (!states.isRepeated(item, event)) addEvidence(author, item, event.file, event.line, at, resolution > 1 ? resolution : 0);
  });
}

/** Returns whether an observer's line says something about the voters. Only they can begin a term. */
const isAboutVoters = ({ kind, term }: LeaderLossEvidence): boolean =>
  kind === 'follows' || kind === 'follower' || kind === 'link' || kind === 'stated' || (kind === 'leaderless' && term !== undefined);

/** Returns the nodes that are in none of a cluster's lists of voters. A node that is known only by its file may be a voter all the same. */
function findObservers({ events, lanes }: TraceBeforeLeaderAnalysis, cluster: number, roster: MemberNameResolver): Set<string> {
  const voters = new Set(events.flatMap(({ lane, reported }) => (lanes[lane]?.cluster === cluster ? (reported.voters ?? []) : [])));
  if (voters.size === 0) return new Set();
  for (const { node, isOnlyFile, spans } of lanes) if (isOnlyFile || spans.some(({ role }) => role === 'leader')) voters.add(node);
  return new Set(roster.members.filter(({ ids }) => !ids.some((id) => voters.has(id))).map(({ name }) => name));
}

/**
 * Returns, for each cluster, the number of voters in its last logged configuration. Without a configuration, a candidate that
 * asks the same peer twice in a row shows that there are two, because a candidate asks every voter.
 */
function listedVoters({ events, lanes, messages }: TraceBeforeLeaderAnalysis): number[] {
  const counts: number[] = [];
  const lastAsked = new Map<number, string>();
  for (const { lane, reported, sends } of events) {
    const cluster = lanes[lane]?.cluster ?? 0;
    if (reported.voters !== undefined) counts[cluster] = reported.voters.length;
    for (const sent of sends) {
      const { type, to = '' } = messages[sent] ?? {};
      if (type !== 'RequestVote' && type !== 'PreVote') continue;
      if (lastAsked.get(lane) === to) counts[cluster] ??= 2;
      lastAsked.set(lane, to);
    }
  }
  return counts;
}

/** Divides each file's events among the logs of its writers. */
function eventsByLog(
  logsOfFiles: readonly (readonly LogLinesOfWriter[])[],
  eventsOfFile: (file: number) => EventList,
): Map<LogLinesOfWriter, EventList> {
  const byLog = new Map<LogLinesOfWriter, EventList>();
  logsOfFiles.forEach((logs, file) => {
    const events = eventsOfFile(file);
    const logAt = new Map<number, LogLinesOfWriter>();
    if (logs.length > 1) for (const log of logs) for (const line of log.lines) logAt.set(line, log);
    const groups = logs.length > 1 ? events.groupBy(({ line }) => logAt.get(line)) : new Map([[logs[0], events]]);
    for (const log of logs) byLog.set(log, groups.get(log) ?? events.slice(0, 0));
  });
  return byLog;
}

function nameOf({ writer, file }: LogLinesOfWriter, { files }: TraceBeforeLeaderAnalysis): string {
  return writer ?? (files[file]?.name ?? '').replace(/^.*[\\/]/, '').replace(/\.(?:log|txt|json|out)\b.*$/, '');
}

/** Adds the members that have no Raft line in an interleaved log, but name themselves in other lines. */
function withAuthorsById(log: LogLinesOfWriter, authors: EvidenceAuthor[], [cluster, other]: readonly ClusterEvidence[]): EvidenceAuthor[] {
  if (cluster === undefined || other !== undefined) return authors;
  const ids = alternatingWriters(log).filter((id) => !authors.some(({ name }) => name === cluster.roster.resolve(id)));
  return [...authors, ...ids.map((id) => ({ cluster, name: cluster.roster.addWriter(id, id, undefined) }))];
}

/** Returns whether the reader of a log's file found lines that any of several nodes may have written. */
const hasUnattributedLines = (log: LogLinesOfWriter, { warnings }: TraceBeforeLeaderAnalysis): boolean =>
  warnings.some(({ kind, file, line }) => kind === 'writerUnknown' && file === log.file && log.lines.includes(line));

/**
 * Finds the author of a log that has no Raft events. A log at level warn has none, but can still have plenty of evidence.
 * @param hasAnyEvidence false if no log has any, so that only their details can be reported
 */
function authorWithoutEvents(
  log: LogLinesOfWriter,
  trace: TraceBeforeLeaderAnalysis,
  clusters: readonly ClusterEvidence[],
  hasAnyEvidence: boolean,
): EvidenceAuthor[] {
  const name = nameOf(log, trace);
  const id = log.self ?? log.evidence.find((item) => item !== undefined)?.writer ?? name;
  // A node that has no line about a group may not be a member of it.
  const isOnlyCluster = clusters.length === 1 && (log.profile?.hostsManyGroups !== true || !hasAnyEvidence);
  const cluster = isOnlyCluster ? clusters[0] : clusters.find(({ roster }) => roster.resolve(id) !== undefined);
  return cluster === undefined || (hasAnyEvidence && log.evidence.every((item) => item === undefined))
    ? []
    : [{ cluster, name: cluster.roster.addWriter(id, name, name) }];
}

/**
 * Adds the evidence from one writer's log to its clusters.
 * @param all the members that wrote this log
 * @param authors the member of each lane
 */
function addWriterLog(
  log: LogLinesOfWriter,
  events: EventList,
  all: readonly EvidenceAuthor[],
  authors: readonly EvidenceAuthor[],
  trace: TraceBeforeLeaderAnalysis,
): void {
  const { file, lines, times, slacks } = log;
  // If several members' logs were pasted one after another, each line belongs to the member that the last Raft line named.
  const groups = new Set(all.map(({ cluster }) => cluster)).size;
  const isHashicorp = trace.files[file]?.format === 'hashicorp';
  // hashicorp/raft's reader also warns of logs that follow one another, which have been split by now.
  const isUnattributed = !isHashicorp && hasUnattributedLines(log, trace);
  const hasSeveralWriters = groups < all.length || isUnattributed;
  const step = (lines[0] ?? 0) <= (lines.at(-1) ?? 0) ? 1 : -1;
  const ordered = events.sortedByLine(step);
  const isWriterUnknown = isUnattributed || (hasSeveralWriters && isInterleaved(log, ordered, isHashicorp));
  const seemsInterleaved =
    isWriterUnknown || (!hasSeveralWriters && (isHashicorp ? hasRolesOfSeveralServers(log, ordered) : hasLineOfPeer(log, ordered, trace)));
  const timestamped = timestampedLines(log);
  for (const { cluster, name } of all) {
    if (!hasSeveralWriters && log.self !== undefined) cluster.roster.addOwnId(name, log.self);
    if (cluster.logs.at(-1)?.lines !== lines)
      cluster.logs.push({
        file,
        lines,
        times,
        by: hasSeveralWriters ? UNKNOWN_WRITER : name,
        isShared: groups > 1,
        isInterleaved: seemsInterleaved,
      });
    if (log.isReplaced === true) cluster.replaced.add(name);
    if (log.filters.length === 0) cluster.unfiltered.add(name);
    if (log.profile !== undefined && (log.profile.product !== 'other' || cluster.profile === UNKNOWN_SYSTEM)) cluster.profile = log.profile;
    if (groups === all.length) cluster.linesByMember.set(name, [...(cluster.linesByMember.get(name) ?? []), timestamped]);
  }
  let next = 0;
  lines.forEach((line, i) => {
    const from = next;
    while (next < ordered.length && step * (ordered.lineOf(next) - line) <= 0) next += 1;
    const item = log.evidence[i];
    if (item === undefined && from === next) return;
    const at = timeOfLine(log, i) ?? ordered.get(from)?.time ?? times[i] ?? NaN;
    const author = ordered.length === 0 ? undefined : authors[ordered.laneOf(Math.max(0, next - 1))];
    if (Number.isNaN(at)) return;
    const isNamed = from < next && (!isWriterUnknown || !isHashicorp || isTiedToAddress(ordered, from, item));
    const cluster = (author ?? all[0])?.cluster;
    if (item !== undefined && cluster !== undefined && !isNamed && hasSeveralWriters && (isWriterUnknown || item.writer !== undefined)) {
      const name = cluster.roster.resolve(item.writer ?? '');
      if (name !== undefined || ANY_WRITER_KINDS.has(item.kind))
        addEvidence({ cluster, name: name ?? UNKNOWN_WRITER }, item, file, line, at, slacks[i] || 0);
    } else if (item !== undefined) {
      const isOwn = author !== undefined && (from < next || hasSeveralWriters);
      const owners = isOwn ? [author] : PROCESS_WIDE_KINDS.has(item.kind) ? all : all.slice(0, MAX_GROUPS);
      for (const owner of owners) addEvidence(owner, item, file, line, at, slacks[i] || 0);
    }
    if (!isNamed) return;
    for (let place = from; place < next; place += 1) {
      const event = ordered.get(place) as ImportedEvent;
      const [own, { voters }] = [authors[event.lane] as EvidenceAuthor, event.reported];
      for (const each of evidenceOfEvent(event, trace)) addEvidence(own, each, file, line, at, slacks[i] || 0);
      // The list in `newRaft` may be out of date, because etcd 3.3 logs no later one.
      if (voters !== undefined && event.kind !== 'log' && (log.profile?.product === 'etcd' || log.profile?.product === 'mongodb'))
        own.cluster.voterLists.push({ by: own.name, at, voters });
      if (voters !== undefined && event.kind === 'members' && log.profile?.leaderLogsMembers === true)
        own.cluster.leaderLists.push({ by: own.name, at, voters });
    }
  });
}

function addEvidence(
  { cluster, name }: EvidenceAuthor,
  { kind, peer, term, ms, error, detail }: LeaderLossEvidence,
  file: number,
  line: number,
  at: number,
  slack: number,
): void {
  if (kind === 'naming') cluster.mentioned.add(peer ?? name);
  else
    cluster.items.push(
      new LossEvidenceLine(cluster.recent.share({ kind, peer, ms, error, detail, file, slack, by: name }), term, line, at),
    );
}

function timestampedLines(log: LogLinesOfWriter): TimestampedLines {
  const { file, lines, times, slacks } = log;
  if (times.every((time, i) => time >= (times[i - 1] ?? time) && !Number.isNaN(slacks[i]))) return log;
  const order: number[] = [];
  for (let i = 0; i < lines.length; i += 1) if (!Number.isNaN(slacks[i])) order.push(i);
  order.sort((a, b) => (times[a] ?? 0) - (times[b] ?? 0));
  const sorted = (list: ArrayLike<number>): number[] => order.map((i) => list[i] ?? 0);
  return { file, lines: new Int32Array(sorted(lines)), times: new Float64Array(sorted(times)), slacks: new Float64Array(sorted(slacks)) };
}

/** Creates evidence with the same object shape as that from an `EvidenceCollector`. */
function makeEvidence(kind: LeaderLossEvidenceKind, peer?: string, term?: number): LeaderLossEvidence {
  return { kind, peer, term, ms: undefined, error: undefined, detail: undefined, writer: undefined };
}

function evidenceOfEvent(
  { kind, reported, sends, receives, file }: ImportedEvent,
  { messages, files }: TraceBeforeLeaderAnalysis,
): LeaderLossEvidence[] {
  const items: LeaderLossEvidence[] = [];
  const term = reported.term ?? undefined;
  if (kind === 'start') items.push({ ...makeEvidence('start'), detail: reported.log?.last === 0 || term === 0 ? 'empty' : undefined });
  else if (reported.role === 'leader') items.push(makeEvidence('won', undefined, term));
  else if (reported.role === 'follower' || kind === 'stop') items.push(makeEvidence('follower', undefined, term));
  else if (reported.role === 'candidate') items.push(makeEvidence('stands', undefined, term));
  else if (reported.role === 'preCandidate') items.push({ ...makeEvidence('stands', undefined, term), detail: 'preVote' });
  // A simulated node has no orderly shutdown, and `stop` in an `@raft` line means a crash or a kill.
  if (kind === 'stop' && ['playground', 'raftLine'].includes(files[file]?.format ?? ''))
    items.push({ ...makeEvidence('crash'), detail: 'simulated' });
  if (kind === 'timeout') items.push(makeEvidence('timerFired'));
  if (typeof reported.leader === 'string') items.push(makeEvidence('follows', reported.leader, term));
  if (typeof reported.vote === 'string') items.push(makeEvidence('votes', reported.vote, term));
  const messageIndex = sends[0] ?? receives;
  const message = messageIndex === null ? undefined : messages[messageIndex];
  if (message?.granted === false && message.type.endsWith('VoteReply')) items.push(makeEvidence('refuses', message.from));
  if (message !== undefined && receives !== null) items.push(makeEvidence('heard', messages[receives]?.from, term));
  else if (message !== undefined) items.push(makeEvidence('naming', message.to));
  for (const index of receives === null ? sends : [receives]) {
    const { type, from, to, term: asked } = messages[index] ?? {};
    if (type !== 'RequestVote' && type !== 'PreVote') continue;
    const request = receives === null ? makeEvidence('asks', to) : makeEvidence('askedBy', from);
    items.push(type === 'PreVote' ? { ...request, detail: 'preVote' } : { ...request, term: asked ?? undefined });
  }
  for (const peer of reported.voters ?? []) items.push(makeEvidence('naming', peer));
  return items;
}

/** Resolves each `peer` to a member's name. Gossip and TLS lines can also name clients, so they don't add members. */
function resolvePeers(items: ClusterEvidence['items'], roster: MemberNameResolver, { hostsManyGroups }: SystemProfile): LossEvidenceLine[] {
  const mayNameClient = ({ kind, detail }: LeaderLossEvidence): boolean =>
    kind === 'announced' ||
    kind === 'stated' ||
    detail === 'notVoter' ||
    detail === 'anyPeer' ||
    (kind === 'link' && hostsManyGroups === true);
  const distinct = new Set(items.map(({ shared }) => shared));
  for (const item of distinct) if (item.peer !== undefined && !mayNameClient(item)) item.peer = roster.resolveOrAdd(item.peer);
  for (const item of distinct) {
    if (item.peer === undefined || !mayNameClient(item)) continue;
    const found = roster.resolve(item.peer);
    // A closed connection may name only a host, which the writer can share with the other end.
    const member = item.detail === 'connectionClosed' && found === item.by ? undefined : found;
    // The node may not be in this group, so the error is reported, but counts towards no member's state.
    if (member === undefined && item.kind === 'link' && hostsManyGroups === true)
      [item.kind, item.detail] = [
        'stated',
        item.error === 'address' ? 'badAddress' : item.error === 'closed' ? 'connectionClosed' : 'unreachable',
      ];
    item.peer = member ?? (item.kind === 'announced' || item.kind === 'stated' || item.detail === 'notVoter' ? item.peer : undefined);
  }
  return items.filter(({ kind, peer, error }) => kind !== 'link' || peer !== undefined || error === 'certificate');
}

/** Returns whether all events can be ordered by time. A pasted server log may begin in the middle of its first timestamp. */
function hasComparableTimes({ files, events }: Pick<ImportedTrace, 'files' | 'events'>): boolean {
  if (new Set(files.flatMap(({ clock }) => clock ?? [])).size > 1) return false;
  const untimed = events.filter(({ time }) => time === null).map(({ file }) => files[file]);
  return new Set(untimed).size === untimed.length && untimed.every((file) => file?.isServerLog === true && file.clock !== null);
}
