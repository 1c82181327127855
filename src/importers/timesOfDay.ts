// Infers where timestamps without a date cross midnight.

import { DAY_MS, type LogTimeMs, timestampCompletenessOf } from './timestamps.ts';

/** A clock's first time moves to another day only if that brings it this close to the times so far. */
const NEARBY_MS = 3_600_000;
/** Lines around midnight may be out of order by this much. */
const DISORDER_MS = 60_000;

/** Assigns the times of day in all files of an import to days. */
export class DayResolver {
  readonly #previous = new Map<string, { readonly ms: LogTimeMs; readonly shift: number }>();
  #earliest = Infinity;
  #latest = -Infinity;

  /** Returns the whole days, in ms, to add to a time. That is 0 unless it is a time of day. Pass the times of each clock in order. */
  shiftOf(ms: LogTimeMs, clock: string): number {
    if (timestampCompletenessOf(ms) !== 'day') return 0;
    const previous = this.#previous.get(clock);
    const step = ms - (previous?.ms ?? ms);
    const days = step < -DAY_MS / 2 ? 1 : step > DAY_MS - DISORDER_MS ? -1 : 0;
    const shift = previous === undefined ? this.#firstShift(ms) : previous.shift + days * DAY_MS;
    this.#previous.set(clock, { ms, shift });
    this.#earliest = Math.min(this.#earliest, ms + shift);
    this.#latest = Math.max(this.#latest, ms + shift);
    return shift;
  }

  #firstShift(ms: LogTimeMs): number {
    return [0, DAY_MS, -DAY_MS].find((shift) => this.#earliest - NEARBY_MS <= ms + shift && ms + shift <= this.#latest + NEARBY_MS) ?? 0;
  }
}
