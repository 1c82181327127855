/** Looks up the states of a cluster's members by time. */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { isMissing, type MemberInLeaderReport, type MemberStateSpan } from './leaderReport.ts';

/** A hanging connection may be reported this much later. hashicorp/raft waits 10 s. etcd 3.4 waits 5 s, and probes every 5 s. */
export const REPORT_DELAY_MS = 12_000;
/** A member that wakes up has worked off what was waiting for it within this time. */
export const WAKING_MS = 1000;
/** No real cluster has more members than this. */
export const MAX_MEMBERS = 50;
/** A cluster is assumed to have this many members, unless a line shows fewer. */
export const MIN_CLUSTER_SIZE = 3;

/** Returns whether the member's Raft isn't running. */
export const isNotRunning = ({ state }: MemberStateSpan): boolean => state === 'stopped' || state === 'sealed' || state === 'down';

export class MemberStateIndex {
  readonly #names: readonly string[];
  /** By member: its spans in time order. */
  readonly #spans: ReadonlyMap<string, readonly MemberStateSpan[]>;

  private constructor(names: readonly string[], spans: ReadonlyMap<string, readonly MemberStateSpan[]>) {
    this.#names = names;
    this.#spans = spans;
  }

  static of(members: readonly MemberInLeaderReport[], spans: readonly MemberStateSpan[]): MemberStateIndex {
    return new MemberStateIndex(
      members.slice(0, MAX_MEMBERS).map(({ name }) => name),
      Map.groupBy(spans, ({ member }) => member),
    );
  }

  /** Returns an index whose queries about all members cover only these. */
  limitedTo(names: readonly string[]): MemberStateIndex {
    return new MemberStateIndex(
      this.#names.filter((name) => names.includes(name)),
      this.#spans,
    );
  }

  /** Returns the span in which a member was missing at `time`, if it was. */
  absenceAt(member: string, time: LogTimeMs): MemberStateSpan | undefined {
    return this.spansOf(member, time, time).findLast(isMissing);
  }

  /** Returns the spans in which members were missing at some time from `from` to `to`, member by member. */
  absencesBetween(from: LogTimeMs, to: LogTimeMs): MemberStateSpan[] {
    return this.#names.flatMap((member) => this.spansOf(member, from, to).filter(isMissing));
  }

  /** Returns the span in which a member was frozen at some time from `from` to `to`, if it was. */
  freezeBetween(member: string, from: LogTimeMs, to: LogTimeMs): MemberStateSpan | undefined {
    return this.spansOf(member, from, to).find(({ state }) => state === 'frozen');
  }

  /** Returns the members that hadn't been removed from the cluster at `time`. */
  membersAt(time: LogTimeMs): string[] {
    return this.#names.filter((member) => this.absenceAt(member, time)?.state !== 'removed');
  }

  /** Returns a member's spans that include some time from `from` to `to`. */
  spansOf(member: string, from: LogTimeMs, to: LogTimeMs): readonly MemberStateSpan[] {
    const spans = this.#spans.get(member) ?? [];
    // A span that no return has ended includes its last moment, which may be the end of the logs.
    return spans.slice(
      partitionPoint(spans, ({ until, end }) => (end === null ? until < from : until <= from)),
      partitionPoint(spans, (span) => span.from <= to),
    );
  }
}
