/**
 * Finds the servers that lost their stored term, because their data was deleted or restored from a backup, and decides whether each
 * came back into the cluster that it had left. The checks, the report on leader changes and the replay all use this result.
 */
import type { NodeId, Term } from '../raft/types.ts';
import type { EventList } from './eventList.ts';
import type { ImportedEvent, ImportedTrace, TermReset } from './importedTrace.ts';
import type { NodeInfo } from './recorder.ts';
import { type LogTimeMs, MAX_CLOCK_SKEW_MS } from './timestamps.ts';

type MergedLogs = Pick<ImportedTrace, 'files' | 'lanes' | 'events' | 'messages'>;
type OpenReset = { -readonly [K in keyof TermReset]: TermReset[K] };

/** A server without data starts in term 0, and one that `etcdctl snapshot restore` prepared starts in term 1. */
export const MAX_INITIAL_TERM = 1;

/** Follows the terms of one server. Pass its events to `add` in order. */
class TermHistory {
  /** The times of the first and last lines with a term beyond the initial ones. */
  from: LogTimeMs = Infinity;
  until: LogTimeMs = -Infinity;
  /** False if the term ever decreased, or the server restarted with an empty log. */
  keptData = true;
  #term: Term = 0;
  #hasEvent = false;
  /** True from a restart until the new process logs its term. */
  #awaitsTerm = false;

  /** Returns the lost term if this event shows a reset, and null otherwise. */
  add({ kind, time, reported: { term, log } }: ImportedEvent): Term | null {
    const before = this.#term;
    if (kind === 'start') this.#awaitsTerm = this.#hasEvent;
    this.#hasEvent = true;
    const hasTerm = typeof term === 'number';
    const isReset = this.#awaitsTerm && (hasTerm ? term <= MAX_INITIAL_TERM && term < before : kind === 'start' && log?.last === 0);
    if (hasTerm) this.#awaitsTerm = false;
    this.#term = term ?? (isReset ? 0 : before);
    if (isReset || this.#term < before) this.keptData = false;
    if (hasTerm && term > MAX_INITIAL_TERM && time !== null) {
      this.from = Math.min(this.from, time);
      this.until = time;
    }
    return isReset ? before : null;
  }
}

/** Returns the times of the resets in one server's events. Merging needs them before there is a trace. */
export function findTermResetTimes(events: EventList): LogTimeMs[] {
  const history = new TermHistory();
  return events.filter((event) => history.add(event) !== null).flatMap(({ time }) => time ?? []);
}

export function findTermResets(logs: MergedLogs, infoOf: (node: NodeId) => NodeInfo): TermReset[] {
  const resets: OpenReset[] = [];
  const histories = logs.lanes.map(() => new TermHistory());
  logs.events.forEach((event, at) => {
    const lostTerm = logs.files[event.file]?.isServerLog === true ? histories[event.lane]?.add(event) : null;
    if (typeof lostTerm === 'number') resets.push({ lane: event.lane, at, lostTerm, hasRejoined: false });
  });
  if (resets.length > 0) markRejoined(logs, resets, histories);
  return [...resets, ...findRestartsWithNewIds(logs, infoOf)].toSorted((a, b) => a.at - b.at);
}

/** Finds the etcd members that came back under their name, but with a new member id and cluster id, as after a restore with a new token. */
function findRestartsWithNewIds({ lanes, events }: MergedLogs, infoOf: (node: NodeId) => NodeInfo): TermReset[] {
  const servers = lanes
    .map(({ node, lives }, lane) => ({ ...infoOf(node), lane, at: lives[0]?.from ?? -1, until: lives.at(-1)?.until.time ?? Infinity }))
    .filter(({ name, clusterId }) => name !== undefined && clusterId !== undefined)
    .toSorted((a, b) => a.at - b.at);
  return [...Map.groupBy(servers, ({ name }) => name).values()].flatMap((sameName) =>
    sameName.flatMap(({ lane, at, clusterId }, i) => {
      const [previous, start] = [sameName[i - 1], events.get(at)];
      const firstTerm = lanes[lane]?.spans.find(({ term }) => term !== null)?.term ?? Infinity;
      if (previous === undefined || previous.clusterId === clusterId || start?.kind !== 'start' || firstTerm > MAX_INITIAL_TERM) return [];
      return previous.until <= (start.time ?? -Infinity) ? { lane, at, lostTerm: 0, hasRejoined: false, replacedLane: previous.lane } : [];
    }),
  );
}

/**
 * Marks the resets after which the server heard from a peer that had kept its data, or followed the same leader in the same term as such
 * a peer. The peer's terms must reach from the server's previous process to that contact, or else the peer may have been restored too.
 */
function markRejoined(logs: MergedLogs, resets: readonly OpenReset[], histories: readonly TermHistory[]): void {
  const { lanes, events } = logs;
  const keptHistories = new Map<string, TermHistory>();
  const previousEnds = new Map<number, LogTimeMs | null | undefined>();
  lanes.forEach(({ cluster, node, lives }, lane) => {
    const history = histories[lane];
    if (history?.keptData === true) keptHistories.set(`${cluster} ${node}`, history);
    lives.forEach((life, i) => previousEnds.set(life.from, lives[i - 1]?.until.time));
  });
  const keptFollowers = findKeptFollowers(logs, histories);
  const stoppedAt = lanes.map(() => -Infinity);
  const latest = new Map<number, { readonly reset: OpenReset; readonly leftAt: LogTimeMs; readonly backAt: LogTimeMs }>();
  let next = 0;
  events.forEach((event, at) => {
    const [lane, time, reset] = [event.lane, event.time ?? Infinity, resets[next]];
    if (event.kind === 'start') stoppedAt[lane] = previousEnds.get(at) ?? -Infinity;
    if (reset?.at === at) {
      latest.set(lane, { reset, leftAt: stoppedAt[lane] ?? -Infinity, backAt: time });
      next += 1;
    }
    const own = latest.get(lane);
    if (own === undefined || own.reset.hasRejoined) return;
    const kept = keptHistories.get(`${lanes[lane]?.cluster} ${peerHeardFrom(logs, event)}`);
    const spansAbsence = (from = Infinity, until = -Infinity): boolean =>
      from <= own.leftAt && until >= Math.max(own.backAt, time - MAX_CLOCK_SKEW_MS);
    own.reset.hasRejoined =
      spansAbsence(kept?.from, kept?.until) ||
      [...(keptFollowers.get(tenureKey(logs, event)) ?? [])].some(([{ from }, until]) => spansAbsence(from, until));
  });
}

function peerHeardFrom({ messages }: MergedLogs, { receives, reported }: ImportedEvent): NodeId | null {
  return messages[receives ?? -1]?.from ?? reported.leader ?? reported.vote ?? null;
}

const tenureKey = ({ lanes }: MergedLogs, { lane, reported }: ImportedEvent): string =>
  `${lanes[lane]?.cluster} ${reported.leader} ${reported.term}`;

/** Returns, by `tenureKey`, the servers that kept their data and named that leader, each with the last time that it did. */
function findKeptFollowers(logs: MergedLogs, histories: readonly TermHistory[]): Map<string, Map<TermHistory, LogTimeMs>> {
  const followers = new Map<string, Map<TermHistory, LogTimeMs>>();
  for (const event of logs.events) {
    const [{ leader, term }, history] = [event.reported, histories[event.lane]];
    if (typeof leader !== 'string' || typeof term !== 'number' || event.time === null || history?.keptData !== true) continue;
    const key = tenureKey(logs, event);
    followers.set(key, (followers.get(key) ?? new Map<TermHistory, LogTimeMs>()).set(history, event.time));
  }
  return followers;
}
