/**
 * Handles a stream in which several members' lines have no names in front, as after `cat` or `tail -q`. Raft's own lines name their
 * member, but a stop signal or a connection error usually doesn't.
 */
import type { EventList } from '../eventList.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import type { SystemProfile } from '../systems/systemProfile.ts';
import type { LeaderLossEvidence } from './evidence.ts';
import type { LogLinesOfWriter } from './evidenceCollector.ts';
import type { LossEvidenceLine, MemberLog } from './evidenceIndex.ts';
import type { LeaderChangeReport, LeaderLossStatement } from './leaderReport.ts';

type LanesAndMessages = Pick<ImportedTrace, 'lanes' | 'messages'>;

/** A step back in time of more than this starts another log. A smaller one may come from timestamps in whole seconds. */
export const STEP_BACK_MS = 1500;
const MAX_PARTS = 50;

/**
 * Splits a log in which several nodes follow one another: where the time steps back, and where a server restarts under a new id. Returns
 * the log unsplit unless each part is one node's.
 */
export function splitConcatenatedLog(log: LogLinesOfWriter, events: EventList, trace: LanesAndMessages): LogLinesOfWriter[] {
  const { times, lines } = log;
  const stepsBack = new Set<number>();
  for (let i = 1; i < times.length; i += 1) if ((times[i] ?? 0) < (times[i - 1] ?? 0) - STEP_BACK_MS) stepsBack.add(startOfBanner(log, i));
  const mayChangeId = log.profile?.product === 'etcd' && events.rows.some((_, i) => events.laneOf(i) !== events.laneOf(0));
  if ((stepsBack.size === 0 && !mayChangeId) || stepsBack.size >= MAX_PARTS) return [log];
  const nodeAt = new Map(events.map(({ line, lane }) => [line, trace.lanes[lane]?.node]));
  const starts = [0, ...stepsBack, ...(mayChangeId ? findStartsWithNewId(log, nodeAt, stepsBack) : [])].sort((a, b) => a - b);
  if (starts.length === 1) return [log];
  const nodes = starts.map((start, i) => [...new Set([...lines.subarray(start, starts[i + 1])].flatMap((line) => nodeAt.get(line) ?? []))]);
  if (nodes.some(({ length }) => length !== 1) || new Set(nodes.flat()).size === 1) return [log];
  if (starts.some((start, i) => i > 0 && !stepsBack.has(start) && haveTalked(nodes[i - 1]?.[0], nodes[i]?.[0], trace))) return [log];
  return starts.map((start, i) => ({
    ...log,
    self: undefined,
    inactivePeers: undefined,
    isReplaced: i + 1 < starts.length && !stepsBack.has(starts[i + 1] ?? 0),
    lines: lines.slice(start, starts[i + 1]),
    times: times.slice(start, starts[i + 1]),
    slacks: log.slacks.slice(start, starts[i + 1]),
    evidence: log.evidence.slice(start, starts[i + 1]),
  }));
}

/** Returns where the startup banner above line `i` begins, or `i` if there is none. A banner has no timestamps. */
function startOfBanner({ slacks, evidence }: LogLinesOfWriter, i: number): number {
  let start = i;
  for (let above = i - 1; Number.isNaN(slacks[above]); above -= 1) if (evidence[above]?.kind === 'start') start = above;
  return start;
}

/** Returns the positions of the lines at which an etcd server starts as a new member, because it was replaced or restored from a backup. */
function findStartsWithNewId(
  { lines, evidence }: LogLinesOfWriter,
  nodeAt: ReadonlyMap<number, string | undefined>,
  stepsBack: ReadonlySet<number>,
): number[] {
  const starts: number[] = [];
  let lastNode: string | undefined;
  let start: number | undefined;
  lines.forEach((line, i) => {
    if (stepsBack.has(i)) lastNode = undefined;
    if (evidence[i]?.kind === 'start') start ??= i;
    const node = nodeAt.get(line);
    if (node === undefined) return;
    if (start !== undefined && node !== (lastNode ?? node)) starts.push(start);
    [lastNode, start] = [node, undefined];
  });
  return starts;
}

function alternates<T>(writers: readonly T[]): boolean {
  const turns = writers.filter((writer, i) => writer !== writers[i - 1]);
  return turns.length > new Set(turns).size;
}

/** Returns the ids that a log's lines give for their writers, if these alternate. At level warn, nothing else shows several nodes. */
export function alternatingWriters({ evidence }: LogLinesOfWriter): string[] {
  const ids = evidence.flatMap((item) => item?.writer ?? []);
  return alternates(ids) ? [...new Set(ids)] : [];
}

/** Returns whether each further id first appears in a start at term 0, as when one etcd server loses its data and joins again. */
function changesIdOnlyWhenWiped(events: EventList): boolean {
  return events.rows.every((_, i) => {
    if (i === 0 || events.laneOf(i) === events.laneOf(i - 1)) return true;
    const [before, first, second] = [events.get(i - 1), events.get(i), events.get(i + 1)];
    // The members of a new cluster start at term 0 too, but together.
    const isLater = (first?.time ?? 0) - (before?.time ?? 0) > STEP_BACK_MS;
    return isLater && first?.kind === 'start' && (first.reported.term ?? second?.reported.term) === 0;
  });
}

/**
 * Returns whether a log of several nodes is interleaved, rather than pasted node by node. The Raft line above another line then says nothing
 * about who wrote that line.
 */
export function isInterleaved(log: LogLinesOfWriter, events: EventList, onlyRolesAreNamed: boolean): boolean {
  if (log.hasRolesOfOneServer === true) return false;
  if (alternates(events.map(({ lane }) => lane)) || alternatingWriters(log).length > 0) return true;
  if (log.profile?.product === 'etcd' && changesIdOnlyWhenWiped(events)) return false;
  // Nodes that each log one burst of Raft lines don't alternate even in an interleaved log.
  const isInTimeOrder = log.times.every((time, i) => !(time < (log.times[i - 1] ?? time) - STEP_BACK_MS));
  const named = new Set(events.flatMap(({ kind, line }) => (onlyRolesAreNamed && kind !== 'role' ? [] : line)));
  return isInTimeOrder && log.evidence.some((item, i) => item !== undefined && item.writer === undefined && !named.has(log.lines[i] ?? 0));
}

/** hashicorp/raft logs a new role within this time of the reason for it. */
const ROLE_DELAY_MS = 50;

/**
 * Returns whether the writer of an event in an interleaved log of hashicorp/raft is known. Only a change of role has an address, and it also
 * accounts for the line that led to it.
 */
export function isTiedToAddress(events: EventList, i: number, item: LeaderLossEvidence | undefined): boolean {
  const [event, next] = [events.get(i), events.get(i + 1)];
  if (event?.kind === 'role') return true;
  if (event === undefined || next?.lane !== event.lane || (next.time ?? 0) - (event.time ?? 0) > ROLE_DELAY_MS) return false;
  const { role } = next.reported;
  if (event.kind === 'timeout') return role === 'candidate' || role === 'preCandidate';
  return role === 'follower' && (event.kind === 'start' || item?.kind === 'quorumLost');
}

/**
 * Returns whether roles follow each other as those of one hashicorp/raft server can't: a follower never leads without a candidacy, and
 * a leader never stands without stepping down. A filter has the same effect, but removes every line about the role in between.
 */
export function hasRolesOfSeveralServers(log: LogLinesOfWriter, events: EventList): boolean {
  if (log.writer !== null || log.hasRolesOfOneServer === true) return false;
  const changes = events.flatMap((event) => (event.kind === 'role' || event.kind === 'start' ? event : []));
  // Rotated files may have been joined in any order.
  changes.sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  const roles = changes.map(({ reported: { role } }) => (role === 'preCandidate' ? 'candidate' : role));
  const skips = (from: (typeof roles)[number], between: typeof from, to: typeof from): boolean =>
    roles.includes(between) && roles.some((role, i) => role === from && roles[i + 1] === to);
  // A log store may swap two lines that have the same timestamp.
  const isOrderKnown = new Set(changes.map(({ time }) => time)).size === changes.length;
  return isOrderKnown && (skips('follower', 'candidate', 'leader') || skips('leader', 'follower', 'candidate'));
}

/** A server whose configuration is out of date may call its own address, but then it gets an answer. */
const isUnanswered = ({ kind, detail, error }: LeaderLossEvidence): boolean =>
  kind === 'noContact' || (kind === 'link' && detail !== 'anyPeer' && (error === 'refused' || error === 'timeout'));

/** Returns whether two nodes exchanged a message. One didn't replace the other then. */
function haveTalked(a: string | undefined, b: string | undefined, { messages }: LanesAndMessages): boolean {
  return a !== b && messages.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

/** Returns whether an etcd log with one member's Raft lines also has a line by one of its peers. */
export function hasLineOfPeer(log: LogLinesOfWriter, events: EventList, trace: LanesAndMessages): boolean {
  if (log.writer !== null || log.profile?.product !== 'etcd' || events.length === 0) return false;
  const self = trace.lanes[events.laneOf(0)]?.node ?? '';
  const writers = new Set(log.evidence.flatMap((item) => item?.writer ?? []));
  return log.inactivePeers?.has(self) === true || [...writers].slice(0, MAX_PARTS).some((id) => haveTalked(self, id, trace));
}

/** With default settings, a follower waits at least twice as long before an election. */
const TOO_SOON_TO_LEAD_MS = 500;

/** Returns the lines that only a leader logs, but that come right after their supposed writer started or had no data, without an election. */
function findUnelectedLeaders(items: readonly LossEvidenceLine[]): LossEvidenceLine[] {
  // Vault can win as soon as it starts, so a start with data counts only if no filter has removed the wins.
  const hasWins = items.some(({ kind }) => kind === 'won');
  const [startedAt, followedAt] = [new Map<string, number>(), new Map<string, number>()];
  return items.filter(({ kind, detail, by, at, latest }) => {
    if (kind === 'start') startedAt.set(by, at);
    const startsAsFollower = hasWins && kind === 'follower' && latest - (startedAt.get(by) ?? -Infinity) <= ROLE_DELAY_MS;
    if (startsAsFollower || kind === 'reachedByLeader' || (kind === 'start' && detail === 'empty')) followedAt.set(by, at);
    else if (kind === 'timerFired' || kind === 'stands' || kind === 'won') followedAt.delete(by);
    return detail === 'asLeader' && latest - (followedAt.get(by) ?? -Infinity) < TOO_SOON_TO_LEAD_MS;
  });
}

/** Marks each log that was taken for one member's, but has lines that this member can't have written. */
export function markLinesOfOthers(
  logs: readonly MemberLog[],
  items: readonly LossEvidenceLine[],
  { product }: SystemProfile,
  isTimed: boolean,
): MemberLog[] {
  // etcd names its peers by id, and has no connection to its own.
  const isSelfReport = (item: LossEvidenceLine): boolean =>
    item.by === item.peer &&
    (isUnanswered(item) || (product === 'etcd' && (item.kind === 'link' || item.kind === 'linkUp') && item.detail !== 'anyPeer'));
  const ofOthers = [...items.filter(isSelfReport), ...(isTimed ? findUnelectedLeaders(items) : [])];
  const writers = new Set(ofOthers.map(({ file, by }) => `${file} ${by}`));
  const isAlone = (log: MemberLog): boolean => logs.every(({ by }) => by === log.by);
  return logs.map((log) => (writers.has(`${log.file} ${log.by}`) && isAlone(log) ? { ...log, isInterleaved: true } : log));
}

/** Withdraws every certainty from a report on interleaved lines, since a line without a known writer may tell another story. */
export function doubtIfInterleaved(report: LeaderChangeReport): LeaderChangeReport {
  if (report.coverage.isInterleaved !== true) return report;
  const doubt = <T extends { readonly certain: boolean }>(claim: T): T => ({ ...claim, certain: false });
  const doubtSpan = (each: LeaderLossStatement): LeaderLossStatement =>
    each.span === undefined ? each : { ...each, span: doubt(each.span) };
  return {
    ...report,
    memberStates: report.memberStates.map(doubt),
    remarks: report.remarks.map(doubtSpan),
    changes: report.changes.map((change) => ({
      ...doubt(change),
      went: change.went.map(doubtSpan),
      missing: change.missing.map(doubt),
      delay: change.delay && doubt(change.delay),
    })),
  };
}
