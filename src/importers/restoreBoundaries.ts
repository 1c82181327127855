/**
 * Decides whether log lines may be from different sides of a restore, with at most the servers' clocks to say otherwise. Such lines can't
 * contradict each other, because a restored cluster uses its terms and indexes again.
 */
import { partitionPoint } from '../base/partitionPoint.ts';
import type { NodeId } from '../raft/types.ts';
import type { ImportedNodeTimeline, ImportedTrace, TermReset } from './importedTrace.ts';
import type { LineRef } from './references.ts';
import type { LogTimeMs } from './timestamps.ts';

type Trace = Pick<ImportedTrace, 'termResets' | 'events' | 'files' | 'lanes' | 'messages'>;

/** The nodes that a server's lines name between two of its resets. */
interface NamedPeers {
  readonly nodes: Set<NodeId>;
  hasVoterList: boolean;
}

/** The time between two resets of a server, as far as its Raft lines cover it. Other lines may be from a restored process. */
interface LoggedPeriod {
  readonly from: LogTimeMs;
  until: LogTimeMs;
  /** A restored process begins as a follower, so a log with such lines would show it. */
  showsStarts: boolean;
}

/** Stopping a cluster, restoring it and holding an election is assumed to take longer than this. */
const MIN_RESTORE_MS = 2000;
/** etcd's member ids are 64-bit hashes. Other programs with its Raft library number their nodes, and lack its `snapshot restore`. */
const ETCD_MEMBER_ID = /^[\da-f]{12,16}$/;

/** Scans the events only when first asked, since most logs have no contradiction to ask about. */
export class RestoreBoundaries {
  readonly #trace: Trace;
  /** Only the resets without a rejoin. */
  readonly #resetsByLane: ReadonlyMap<number, readonly TermReset[]>;
  readonly #clustersWithReset: ReadonlySet<number | undefined>;
  /** By lane and number of past resets. */
  #peers: NamedPeers[][] | undefined;
  /** By cluster. Only those in which a restore would show. */
  #periods: LoggedPeriod[][] | undefined;
  /** By file and line: the index of the line's last event. */
  #eventsByLine: Map<number, number>[] | undefined;

  constructor(trace: Trace) {
    const resets = trace.termResets.filter(({ hasRejoined }) => !hasRejoined);
    this.#trace = trace;
    this.#resetsByLane = Map.groupBy(resets, ({ lane }) => lane);
    this.#clustersWithReset = new Set(resets.map(({ lane }) => trace.lanes[lane]?.cluster));
  }

  maySeparateEvents(cited: readonly number[]): boolean {
    return cited.some((one) =>
      cited.some((other) => this.#isResetAhead(one, other) || this.#mayHaveOtherMembers(one, other) || this.#mayHideRestore(one, other)),
    );
  }

  maySeparateLines(cited: readonly LineRef[]): boolean {
    const events = (this.#eventsByLine ??= indexEventsByLine(this.#trace));
    return this.maySeparateEvents(cited.flatMap(({ file, line }) => events[file]?.get(line) ?? []));
  }

  #resetsOf(event: number): readonly TermReset[] {
    return this.#resetsByLane.get(this.#trace.events.laneOf(event)) ?? [];
  }

  #countPastResets(event: number): number {
    return partitionPoint(this.#resetsOf(event), ({ at }) => at <= event);
  }

  /** Returns whether the first event's server still has a reset ahead that the second one's has been through. */
  #isResetAhead(one: number, other: number): boolean {
    return this.#countPastResets(one) < Math.min(this.#resetsOf(one).length, this.#countPastResets(other));
  }

  /**
   * Returns whether no etcd member's log rules out a restore from the first event to the second. Equal member and cluster ids don't,
   * because a restore with the same flags keeps both.
   */
  #mayHideRestore(earlier: number, later: number): boolean {
    const { events, files, lanes } = this.#trace;
    const [first, last] = [events.get(earlier), events.get(later)];
    if (first === undefined || last === undefined || files[last.file]?.format !== 'etcd') return false;
    if (!ETCD_MEMBER_ID.test(lanes[last.lane]?.node ?? '')) return false;
    const [start, end] = [first.time, last.time];
    if (start === null || end === null || end - start <= MIN_RESTORE_MS) return false;
    const periods = (this.#periods ??= this.#findLoggedPeriods())[lanes[last.lane]?.cluster ?? -1] ?? [];
    return !periods.some(({ from, until }) => from <= start && end <= until);
  }

  #findLoggedPeriods(): LoggedPeriod[][] {
    const { events, lanes } = this.#trace;
    const byLane: LoggedPeriod[][] = [];
    events.forEach(({ lane, kind, time, reported }, at) => {
      if (time === null) return;
      const period = ((byLane[lane] ??= [])[this.#countPastResets(at)] ??= { from: time, until: time, showsStarts: false });
      // Only its term shows whether a new process has kept its data.
      if (typeof reported.term === 'number') period.until = time;
      period.showsStarts ||= kind === 'start' || reported.role === 'follower';
    });
    const byCluster: LoggedPeriod[][] = [];
    lanes.forEach(({ cluster }, lane) => {
      byCluster[cluster] = (byCluster[cluster] ?? []).concat(byLane[lane]?.filter(({ showsStarts }) => showsStarts) ?? []);
    });
    return byCluster;
  }

  /**
   * Returns whether the first event's server may never have been in a cluster with the second one's. After one etcd member is restored,
   * the others are added with new ids, and so show no reset. In other systems, a node may have two names.
   */
  #mayHaveOtherMembers(one: number, other: number): boolean {
    const { events, files, lanes } = this.#trace;
    const [lane, otherLane] = [lanes[events.laneOf(one)], lanes[events.laneOf(other)]];
    if (lane === undefined || otherLane === undefined || lane === otherLane) return false;
    if (files[events.get(one)?.file ?? -1]?.format !== 'etcd') return false;
    const peers = this.#peersAt(one);
    if (peers === undefined || peers.nodes.has(otherLane.node)) return false;
    if (this.#mayBeInOtherCluster(lane, peers)) return true;
    if (peers.nodes.size === 0) return false;
    return this.#clustersWithReset.has(lane.cluster) || (peers.hasVoterList && this.#peersAt(other)?.nodes.has(lane.node) === false);
  }

  /** Returns whether a server of another cluster names this one, and every node that this one names. A restored member keeps its id. */
  #mayBeInOtherCluster({ cluster, node }: ImportedNodeTimeline, peers: NamedPeers): boolean {
    const names = [node, ...peers.nodes];
    return this.#trace.lanes.some(
      (other, i) => other.cluster !== cluster && this.#peers?.[i]?.some(({ nodes }) => names.every((name) => nodes.has(name))) === true,
    );
  }

  #peersAt(event: number): NamedPeers | undefined {
    return (this.#peers ??= this.#findNamedPeers())[this.#trace.events.laneOf(event)]?.[this.#countPastResets(event)];
  }

  #findNamedPeers(): NamedPeers[][] {
    const { events, messages } = this.#trace;
    const all: NamedPeers[][] = [];
    events.forEach(({ lane, reported: { leader, voters = [] }, sends, receives }, at) => {
      const peers = ((all[lane] ??= [])[this.#countPastResets(at)] ??= { nodes: new Set(), hasVoterList: false });
      peers.hasVoterList ||= voters.length > 0;
      for (const node of [leader, messages[receives ?? -1]?.from, ...voters, ...sends.map((id) => messages[id]?.to)])
        if (typeof node === 'string') peers.nodes.add(node);
    });
    return all;
  }
}

function indexEventsByLine({ events }: Trace): Map<number, number>[] {
  const index: Map<number, number>[] = [];
  events.forEach(({ file, line }, at) => (index[file] ??= new Map()).set(line, at));
  return index;
}
