// Infers the time zone and year of timestamps that lack them, from nearby lines or from the other files. This is needed because a
// Raft library and the program that embeds it often use different timestamp formats.

import { clockOf, inYearOf, type LogMs, type Stamp } from './stamps.ts';

const MINUTE_MS = 60_000;

/**
 * Fills in the missing time zone and year of one file's timestamps, from the last timestamp that had a zone.
 *
 * Some programs write UTC without saying so, next to a library that writes local time. This is detected when a timestamp, read as
 * UTC, is within a minute of its neighbour, and it is remembered for the following lines.
 */
export class NeighbourZone {
  #neighbour: Stamp | undefined;
  #writesUtc = false;
  /** The zone to use, in minutes east of UTC, while no timestamp in this file has named one. */
  #adopted = 0;

  /** @param head the file's first timestamps, so that lines before the first one with a zone get that zone too */
  constructor(head: readonly Stamp[]) {
    this.#neighbour = head.find(hasZone);
    for (const stamp of head) this.completed(stamp);
  }

  /** The file's time zone in minutes east of UTC. Undefined if no timestamp has named one. */
  get minutes(): number | undefined {
    return this.#neighbour?.zone ?? undefined;
  }

  adopt(minutes: number): void {
    this.#adopted = minutes;
  }

  /** Returns `stamp` with its zone and year filled in. Call it on the file's timestamps in order. */
  completed(stamp: Stamp | null): Stamp | null {
    if (stamp === null) return null;
    if (hasZone(stamp)) return (this.#neighbour = stamp);
    if (stamp.zone === undefined) return stamp;
    if (this.#neighbour === undefined)
      return this.#adopted === 0 ? stamp : { ms: stamp.ms - this.#adopted * MINUTE_MS, resolution: stamp.resolution, zone: this.#adopted };
    const { ms: near, zone } = this.#neighbour;
    const asUtc = clockOf(stamp.ms) === 'year' ? inYearOf(near, stamp.ms) : stamp.ms;
    const asLocal = asUtc - (zone ?? 0) * MINUTE_MS;
    if (Math.abs(asLocal - near) < MINUTE_MS) this.#writesUtc = false;
    else if (Math.abs(asUtc - near) < MINUTE_MS) this.#writesUtc = true;
    return { ms: this.#writesUtc ? asUtc : asLocal, resolution: stamp.resolution, zone: this.#writesUtc ? 0 : (zone ?? 0) };
  }
}

const hasZone = ({ zone, ms }: Stamp): boolean => typeof zone === 'number' && clockOf(ms) === 'date';

/** The information about one file that `shareTimeZones` needs. */
export interface ZonedFile {
  readonly zone: NeighbourZone;
  /** Returns the timestamps of the file's first and last lines, without any inferred zone. */
  readonly outerStamps: () => readonly Stamp[];
}

/**
 * Chooses a time zone for each file whose first lines name none: the zone of its last lines, or else that of the other files if
 * they all agree. The file stays in UTC if that puts it closer in time to the others, because containers often log UTC on hosts
 * that don't.
 */
export function shareZones(files: readonly ZonedFile[]): void {
  if (files.every(({ zone }) => zone.minutes !== undefined)) return;
  const stamps = files.map((file) => file.outerStamps());
  const zoned = stamps.flat().filter(hasZone);
  const [common, another] = new Set(zoned.map(({ zone }) => zone));
  const [from, to] = spanOf(zoned);
  files.forEach(({ zone }, i) => {
    const own = stamps[i] ?? [];
    const minutes = own.find(hasZone)?.zone ?? (another === undefined ? common : undefined) ?? 0;
    const [first, last] = spanOf(own.filter((stamp) => stamp.zone === null && clockOf(stamp.ms) === 'date'));
    const apart = (shift: number): number => Math.max(0, from - (last - shift), first - shift - to);
    if (first <= last && apart(minutes * MINUTE_MS) <= apart(0)) zone.adopt(minutes);
  });
}

function spanOf(stamps: readonly Stamp[]): [LogMs, LogMs] {
  const times = stamps.map(({ ms }) => ms);
  return [times.reduce((a, b) => Math.min(a, b), Infinity), times.reduce((a, b) => Math.max(a, b), -Infinity)];
}
