// Infers the time zone and year of timestamps that lack them, from nearby lines or from the other files. This is needed because a
// Raft library and the program that embeds it often use different timestamp formats.

import {
  beforeNewYear,
  crossesNewYear,
  isBeforeNewYear,
  timestampCompletenessOf,
  moveToNearestYear,
  type LogTimeMs,
  type Timestamp,
} from './timestamps.ts';

const MINUTE_MS = 60_000;

/**
 * Fills in the missing time zone and year of one file's timestamps, from the last timestamp that had a zone.
 *
 * Some programs write UTC without saying so, next to a library that writes local time. This is detected when a timestamp, read as
 * UTC, is within a minute of its neighbour, and it is remembered for the following lines.
 */
export class TimeZoneResolver {
  /** True if the logs have no years, and cross New Year. */
  crossesNewYear = false;
  #neighbour: Timestamp | undefined;
  #writesUtc = false;
  /** The zone to use, in minutes east of UTC, while no timestamp in this file has named one. */
  #fallbackZone = 0;

  /** @param head the file's first timestamps, so that lines before the first one with a zone get that zone too */
  constructor(head: readonly Timestamp[]) {
    this.#neighbour = head.find(hasZone);
    for (const stamp of head) this.resolve(stamp);
  }

  /** The file's time zone in minutes east of UTC. Undefined if no timestamp has named one. */
  get minutes(): number | undefined {
    return this.#neighbour?.zone ?? undefined;
  }

  setFallbackZone(minutes: number): void {
    this.#fallbackZone = minutes;
  }

  /** Returns `stamp` with its zone and year filled in. Call it on the file's timestamps in order. */
  resolve(stamp: Timestamp | null): Timestamp | null {
    if (stamp === null) return null;
    if (hasZone(stamp)) return (this.#neighbour = stamp);
    if (stamp.zone === undefined) return stamp;
    if (this.#neighbour === undefined && this.crossesNewYear && timestampCompletenessOf(stamp.ms) === 'year')
      return { ...stamp, ms: beforeNewYear(stamp.ms) };
    if (this.#neighbour === undefined)
      return this.#fallbackZone === 0
        ? stamp
        : { ms: stamp.ms - this.#fallbackZone * MINUTE_MS, resolution: stamp.resolution, zone: this.#fallbackZone };
    const { ms: near, zone } = this.#neighbour;
    const asUtc = timestampCompletenessOf(stamp.ms) === 'year' ? moveToNearestYear(near, stamp.ms) : stamp.ms;
    const asLocal = asUtc - (zone ?? 0) * MINUTE_MS;
    if (Math.abs(asLocal - near) < MINUTE_MS) this.#writesUtc = false;
    else if (Math.abs(asUtc - near) < MINUTE_MS) this.#writesUtc = true;
    return { ms: this.#writesUtc ? asUtc : asLocal, resolution: stamp.resolution, zone: this.#writesUtc ? 0 : (zone ?? 0) };
  }
}

const hasZone = ({ zone, ms }: Timestamp): boolean => typeof zone === 'number' && timestampCompletenessOf(ms) === 'date';

/** The information about one file that `inferMissingTimeZones` needs. */
export interface FileTimeZoneInfo {
  readonly zone: TimeZoneResolver;
  /** Returns the timestamps of the file's first and last lines, without any inferred zone. */
  readonly outerStamps: () => readonly Timestamp[];
  /** Returns the file's oldest and newest time, also if only a wrapper has them. */
  readonly span: () => readonly LogTimeMs[];
}

/**
 * Chooses a time zone for each file whose first lines name none: the zone of its last lines, or else that of the other files if
 * they all agree. The file stays in UTC if that puts it closer in time to the others, because containers often log UTC on hosts
 * that don't.
 */
export function inferMissingTimeZones(files: readonly FileTimeZoneInfo[]): void {
  if (files.every(({ zone }) => zone.minutes !== undefined)) return;
  const stamps = files.map((file) => file.outerStamps());
  const zoned = stamps.flat().filter(hasZone);
  const [common, another] = new Set(zoned.map(({ zone }) => zone));
  const [from, to] = timeSpanOf(zoned);
  files.forEach(({ zone }, i) => {
    const own = stamps[i] ?? [];
    const minutes = own.find(hasZone)?.zone ?? (another === undefined ? common : undefined) ?? 0;
    const [first, last] = timeSpanOf(own.filter((stamp) => stamp.zone === null && timestampCompletenessOf(stamp.ms) === 'date'));
    const apart = (shift: number): number => Math.max(0, from - (last - shift), first - shift - to);
    if (first <= last && apart(minutes * MINUTE_MS) <= apart(0)) zone.setFallbackZone(minutes);
  });
}

/** Tells the files whether their times cross New Year. @param known a time that has been placed already, from more lines of these logs */
export function inferNewYear(files: readonly FileTimeZoneInfo[], known: LogTimeMs = NaN): void {
  const unzoned = files.filter(({ zone }) => zone.minutes === undefined);
  if (isBeforeNewYear(known) || crossesNewYear(unzoned.map(({ span }) => span())))
    for (const { zone } of unzoned) zone.crossesNewYear = true;
}

function timeSpanOf(stamps: readonly Timestamp[]): [LogTimeMs, LogTimeMs] {
  const times = stamps.map(({ ms }) => ms);
  return [times.reduce((a, b) => Math.min(a, b), Infinity), times.reduce((a, b) => Math.max(a, b), -Infinity)];
}
