/** Finds the leader changes that may look an hour too long, because daylight saving time began during them. */
import type { EventList } from '../eventList.ts';
import { HOUR_MS, skippedHoursBetween } from '../skippedHours.ts';
import { type LogTimeMs, MAX_CLOCK_SKEW_MS } from '../timestamps.ts';
import type { EvidenceIndex } from './evidenceIndex.ts';
import type { LeaderChange, LeaderChangeReport } from './leaderReport.ts';

/** Sets `maySpanClockChange` in the reports on logs whose timestamps have no time zone. */
export function markClockChanges(
  reports: readonly LeaderChangeReport[],
  indexes: readonly EvidenceIndex[],
  events: EventList,
): LeaderChangeReport[] {
  const silences = new Map<LogTimeMs, boolean>();
  const isSilent = (start: LogTimeMs): boolean => {
    // A coarse or missing timestamp may have been estimated to lie just inside the hour.
    const [from, to] = [start + MAX_CLOCK_SKEW_MS, start + HOUR_MS - MAX_CLOCK_SKEW_MS];
    const hasLine = (index: EvidenceIndex): boolean =>
      [...index.parts.linesByMember.keys()].some((by) => (index.lineFrom(by, from)?.at ?? to) < to);
    if (!silences.has(start))
      silences.set(start, !indexes.some(hasLine) && !events.some(({ time }) => time !== null && time >= from && time < to));
    return silences.get(start) === true;
  };
  const mark = (change: LeaderChange): LeaderChange => {
    const { at, until, withoutLeaderMs } = change;
    const hours = skippedHoursBetween(Math.min(at, until - (withoutLeaderMs?.[1] ?? 0)), until);
    return hours.some(isSilent) ? { ...change, maySpanClockChange: true } : change;
  };
  return reports.map((report) => (report.isUtc ? report : { ...report, changes: report.changes.map(mark) }));
}
