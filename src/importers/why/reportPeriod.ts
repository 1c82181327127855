/** Limits a report on leaders to a period. The lines outside it are still evidence for what happened in it. */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { EvidenceIndex, type TimestampedLines } from './evidenceIndex.ts';
import { isMissing, type LeaderChange, type MemberStateSpan } from './leaderReport.ts';
import type { LeaderTenure } from './leaderTenures.ts';
import { isNotRunning } from './stateIndex.ts';

/** Both ends are inclusive. */
export interface ReportPeriod {
  readonly from: LogTimeMs;
  readonly to: LogTimeMs;
}

export const ALL_TIME: ReportPeriod = { from: -Infinity, to: Infinity };

/** Returns whether the outage of a change reaches into the period. It can begin long before the first line that shows it. */
export function isChangeIn({ from, to }: ReportPeriod, change: LeaderChange): boolean {
  const { at, until, withoutLeaderMs, missing } = change;
  const leaderGoneAt = missing.find((span) => span.member === change.from && isNotRunning(span))?.from ?? Infinity;
  return until >= from && Math.min(at, until - (withoutLeaderMs?.[0] ?? 0), leaderGoneAt) <= to;
}

/** Returns the last tenure that began before the period, and those that began in it. */
export function tenuresIn({ from, to }: ReportPeriod, tenures: readonly LeaderTenure[]): LeaderTenure[] {
  const first = tenures.findLastIndex(({ proof }) => proof.latest < from);
  return tenures.filter(({ proof }, i) => i >= first && proof.at <= to);
}

/** Returns the spans that reach into the period. An absence keeps its whole length. */
export function spansIn({ from, to }: ReportPeriod, spans: readonly MemberStateSpan[]): MemberStateSpan[] {
  return spans
    .filter((span) => span.from <= to && span.until >= from)
    .map((span) => (isMissing(span) ? span : { ...span, from: Math.max(from, span.from), until: Math.min(to, span.until) }));
}

export function evidenceIn({ from, to }: ReportPeriod, evidence: EvidenceIndex): EvidenceIndex {
  if (from <= evidence.from && to >= evidence.until) return evidence;
  const { parts } = evidence;
  const cut = <Log extends Pick<TimestampedLines, 'lines' | 'times'> & Partial<TimestampedLines>>(log: Log): Log => {
    const ends = [partitionPoint(log.times, (at) => !(at >= from)), partitionPoint(log.times, (at) => !(at > to))] as const;
    return { ...log, lines: log.lines.subarray(...ends), times: log.times.subarray(...ends), slacks: log.slacks?.subarray(...ends) };
  };
  return new EvidenceIndex({
    ...parts,
    items: parts.items.filter(({ kind, at }) => kind === 'electionTimeout' || (at >= from && at <= to)),
    linesByMember: new Map(Array.from(parts.linesByMember, ([member, logs]) => [member, logs.map(cut)])),
    logs: parts.logs.map(cut),
  });
}

/** Extends the period to the whole of its changes. */
export const extendedToChanges = (period: ReportPeriod, changes: readonly LeaderChange[]): ReportPeriod => ({
  from: Math.min(period.from, changes[0]?.at ?? Infinity),
  to: Math.max(period.to, changes.at(-1)?.until ?? -Infinity),
});
