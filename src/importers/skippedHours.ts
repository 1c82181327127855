// Knows the local hours that clocks skip when daylight saving time begins. A table gives the same result on every machine, which the
// runtime's time zone data wouldn't.

import { DAY_MS, daysSince1970, type LogTimeMs, timestampCompletenessOf } from './timestamps.ts';

export const HOUR_MS = 3_600_000;

/** The hours count from the start of the first Sunday on or after `day`. */
type Rule = readonly [month: number, day: number, hours: readonly number[], firstYear?: number, lastYear?: number];

const RULES: readonly Rule[] = [
  [3, 8, [0, 2]], // Cuba; the United States and Canada
  [3, 25, [-46, 0, 1, 2, 3]], // Israel; the Azores and Lebanon; Western, Central and Eastern Europe
  [3, 25, [-1], 2024], // Greenland
  [4, 1, [2], 0, 2022], // Mexico
  [4, 26, [-48], 2023], // Egypt
  [9, 2, [-2, 0], 2019], // Easter Island; Chile
  [9, 24, [2, 2.75]], // New Zealand; the Chatham Islands
  [10, 1, [0], 0, 2024], // Paraguay
  [10, 1, [2]], // Australia
];

const approximateYear = (ms: LogTimeMs): number => 1970 + Math.floor(ms / (365.2425 * DAY_MS));
/** Damaged timestamps can be any distance apart. */
const MAX_YEARS = 50;

/** Returns the start of each hour that is skipped somewhere, and that lies mostly between two local times. */
export function skippedHoursBetween(from: LogTimeMs, to: LogTimeMs): LogTimeMs[] {
  const completeness = timestampCompletenessOf(to);
  if (!(to - from > HOUR_MS / 2) || completeness === 'run' || completeness === 'day') return [];
  const last = approximateYear(to);
  return Array.from({ length: Math.min(MAX_YEARS, last - approximateYear(from) + 1) }, (_, i) => last - i)
    .flatMap((year) =>
      RULES.flatMap((rule) =>
        sundaysOf(rule, year, completeness === 'date').flatMap((day) => rule[2].map((hour) => day * DAY_MS + hour * HOUR_MS)),
      ),
    )
    .filter((start) => Math.min(to, start + HOUR_MS) - Math.max(from, start) > HOUR_MS / 2);
}

/** Returns a rule's Sunday in days since 1970. If the year is only a placeholder, any of seven days may be it. */
function sundaysOf([month, day, , firstYear = 0, lastYear = Infinity]: Rule, year: number, isYearKnown: boolean): number[] {
  const week = Array.from({ length: 7 }, (_, i) => daysSince1970(year, month, day) + i);
  if (!isYearKnown) return lastYear === Infinity ? week : [];
  // 1970 began on a Thursday.
  return year < firstYear || year > lastYear ? [] : week.filter((each) => each % 7 === 3);
}
