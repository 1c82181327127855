// Parses the timestamps that logs and their wrappers use, and defines the types for times in imported logs.

/** A parsed timestamp, with its precision and its time zone. */
export interface Timestamp {
  readonly ms: LogTimeMs;
  /** The precision in ms. Timestamps that are closer than this can't be ordered. */
  readonly resolution: number;
  /**
   * The time zone in minutes east of UTC. Null if the timestamp names no zone, in which case `ms` treats it as UTC. Absent if the
   * time is a plain number, such as seconds since 1970.
   */
  readonly zone?: number | null;
}

/**
 * The kind of time that a log has: a full date (`date`), a date without a year (`year`), only a time of day (`day`), or the time
 * since the start of a run (`run`).
 */
export type TimestampCompleteness = 'date' | 'year' | 'day' | 'run';

const DATE_TIME = /\d{4}[-/.]\d\d[-/.]\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?/y;
const ZONE = / ?[+-]\d\d:?\d\d/y;

/**
 * Parses the date and time that start at offset `at`, such as `2026-11-27 17:44:19.074589` or `2026/11/27T17:44:19+08:00`.
 * Returns null if there are none.
 */
export function parseDateTimeAt(text: string, at = 0): Timestamp | null {
  DATE_TIME.lastIndex = at;
  if (!DATE_TIME.test(text)) return null;
  const end = DATE_TIME.lastIndex;
  const days = daysSince1970(digitsAt(text, at, 4), digitsAt(text, at + 5, 2), digitsAt(text, at + 8, 2));
  const zone = zoneMinutes(text, end);
  const minutes = (days * 24 + digitsAt(text, at + 11, 2)) * 60 + digitsAt(text, at + 14, 2) - (zone ?? 0);
  const ms = minutes * 60_000 + digitsAt(text, at + 17, 2) * 1000;
  const places = Math.min(9, end - at - 20);
  if (places < 1) return { ms, resolution: 1000, zone };
  return { ms: ms + (digitsAt(text, at + 20, places) * 1000) / (POWERS_OF_TEN[places] ?? 1), resolution: 1, zone };
}

const POWERS_OF_TEN = [1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9];

/** Parses `count` digits without allocating a substring, because this runs for every line. */
function digitsAt(text: string, at: number, count: number): number {
  let value = 0;
  for (let i = at; i < at + count; i += 1) value = 10 * value + text.charCodeAt(i) - 0x30;
  return value;
}

/** The placeholder date for times that have no date. No real log is from this day. */
const PLACEHOLDER_DATE = '2000-01-01';
/** The placeholder year for dates that have no year, as in syslog. It is a leap year, and no real log is from it. */
const PLACEHOLDER_YEAR = 1996;
export const DAY_MS = 86_400_000;
/** Times of day that cross midnight move to the days around the placeholder date. This many on each side still count as undated. */
const PLACEHOLDER_DAYS = 31;

/** Returns when a month, from 1 to 12, begins in the placeholder year. */
const startOfMonth = (month: number): LogTimeMs => daysSince1970(PLACEHOLDER_YEAR, month, 1) * DAY_MS;

/**
 * Returns how complete a parsed log timestamp was: a full date, a date without a year, only a time of day, or the time since a
 * run began. It tells by the placeholder date and year that stand in for missing parts.
 */
export function timestampCompletenessOf(ms: LogTimeMs): TimestampCompleteness {
  // A run starts at 0, and no real log is from the early 1970s.
  if (ms < 1e11) return 'run';
  if (ms < daysSince1970(PLACEHOLDER_YEAR + 1, 1, 1) * DAY_MS) return 'year';
  const begin = daysSince1970(2000, 1, 1) * DAY_MS;
  return Math.abs(ms - begin) < PLACEHOLDER_DAYS * DAY_MS ? 'day' : 'date';
}

/**
 * Gives a year to a timestamp that was logged without one. `ms` has a placeholder year, which is replaced by the year that brings
 * it closest to `near`.
 */
export function moveToNearestYear(near: LogTimeMs, ms: LogTimeMs): LogTimeMs {
  // Counting from 1 March keeps the dates after a leap day correct.
  const month = ms < startOfMonth(3) ? 1 : 3;
  const inYear = (year: number): LogTimeMs => ms + (daysSince1970(year, month, 1) - daysSince1970(PLACEHOLDER_YEAR, month, 1)) * DAY_MS;
  return inYear(PLACEHOLDER_YEAR + Math.round((near - ms) / (365.2425 * DAY_MS)));
}

/**
 * Returns whether logs without years cross New Year: they have times in the last and the first quarter, and none of them runs
 * through the year from the first to the last.
 * @param spans the oldest and the newest time of each file
 */
export function crossesNewYear(spans: readonly (readonly LogTimeMs[])[]): boolean {
  const quarters = spans.map((span) =>
    span
      .filter((ms) => timestampCompletenessOf(ms) === 'year')
      .map((ms) => (isBeforeNewYear(ms) ? 3 : [4, 7, 10].filter((month) => ms >= startOfMonth(month)).length)),
  );
  const leavesFirstHalf = ([first = 0, last = first]: readonly number[]): boolean => first < 2 && last >= 2;
  return quarters.flat().includes(0) && quarters.flat().includes(3) && !quarters.some(leavesFirstHalf);
}

/** For logs that cross New Year: moves a time without a year, from July on, to the year before. */
export function beforeNewYear(ms: LogTimeMs): LogTimeMs {
  return timestampCompletenessOf(ms) === 'year' && ms >= startOfMonth(7) ? ms - 366 * DAY_MS : ms;
}

/** Returns whether `beforeNewYear` has moved this time. */
export const isBeforeNewYear = (ms: LogTimeMs): boolean => ms < startOfMonth(1) && ms >= startOfMonth(1) - 365 * DAY_MS;

/**
 * Parses a time in any supported form: a date and time, a time of day (`17:44:19.074`), or a number of milliseconds. Returns null
 * if `text` is none of these.
 */
export function parseTimestamp(text: string): Timestamp | null {
  const trimmed = text.trim();
  if (/^\d+(?:\.\d+)?$/.test(trimmed)) return { ms: Number(trimmed), resolution: 1 };
  return parseDateTimeAt(trimmed) ?? parseNamedMonth(trimmed) ?? parseDateTimeAt(`${PLACEHOLDER_DATE} ${trimmed.replace(/^\d:/, '0$&')}`);
}

/** Parses the timestamp that journald or a log store has added to a line. Returns null if `text` isn't one. */
export function parseWrapperTimestamp(text: string): Timestamp | null {
  if (text === '') return null;
  const sinceBoot = /^\[ *(\d+\.\d+)/.exec(text)?.[1];
  if (sinceBoot !== undefined) return { ms: Number(sinceBoot) * 1000, resolution: 1 };
  return /^[\d.]+$/.test(text) ? parseUnixTimestamp(text) : parseTimestamp(text);
}

/** Parses a Unix time. Its magnitude decides whether the unit is seconds, milliseconds, microseconds or nanoseconds. */
export function parseUnixTimestamp(digits: string): Timestamp | null {
  const count = Number(digits);
  if (!(count < 1e20)) return null;
  const ms = count < 1e11 ? count * 1000 : count < 1e14 ? count : (count < 1e17 ? count : Math.round(count / 1e3)) / 1e3;
  return { ms, resolution: count < 1e11 && !digits.includes('.') ? 1000 : 1 };
}

/** Builds a timestamp from a month (1 to 12), a day and a time of day. Without `year`, it uses the placeholder year. */
export function timestampFromParts(month: number, day: number, clock: string, year = PLACEHOLDER_YEAR): Timestamp | null {
  return parseDateTimeAt(`${year}-${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')} ${clock}`);
}

/** Patterns for the month names in several languages, since journald prints them in the machine's locale. */
const MONTHS = [
  'j[aä]n|ene|gen|oca|янв',
  'f[eé][bv]|şub|фев',
  'm[aä]r|mrt|мар',
  'a[pbv]r|nis|апр',
  'ma[yigj]|mei|ма[яй]',
  'jun|juin|giu|haz|июн',
  'jul|juil|lug|tem|июл',
  'aug|ago|aoû|ağu|авг',
  'se[pt]|eyl|сен',
  'o[cktu]t|eki|окт',
  'nov|kas|ноя',
  'd[eéi][cz]|ara|дек',
].map((names, i) => new RegExp(`^(?:${names}|${i + 1}[月월])`, 'i'));

/** Parses a date with a month name, as syslog (`May 12 10:17:50`) and Kibana (`Nov 27, 2026 @ 17:44:46.328`) write it. */
function parseNamedMonth(text: string): Timestamp | null {
  const [, day, year = PLACEHOLDER_YEAR, clock] = /^\S{2,6} +(\d\d?)(?:, (\d{4}) @)? (\S+)$/.exec(text) ?? [];
  const month = MONTHS.findIndex((name) => name.test(text)) + 1;
  return clock === undefined || month === 0 ? null : timestampFromParts(month, Number(day), clock, Number(year));
}

function zoneMinutes(text: string, at: number): number | null {
  if (text[at] === 'Z' || text.startsWith(' UTC', at)) return 0;
  const sign = text[at] === ' ' ? at + 1 : at;
  ZONE.lastIndex = at;
  if ((text[sign] !== '+' && text[sign] !== '-') || !ZONE.test(text)) return null;
  const minutes = digitsAt(text, sign + 1, 2) * 60 + digitsAt(text, ZONE.lastIndex - 2, 2);
  return text[sign] === '-' ? -minutes : minutes;
}

/** Converts a Gregorian date to days since 1970. Years are counted from March, so that a leap day is the last day of its year. */
export function daysSince1970(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year;
  const dayOfYear = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5) + day - 1;
  return y * 365 + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + dayOfYear - 719_468;
}

/**
 * A time in an imported log, in milliseconds. It counts from 1970 if the log has dates, and otherwise from the start of the log's
 * clock. See timeZones.ts for dates without a time zone.
 */
export type LogTimeMs = number;

/** The clock difference between two servers that is tolerated. etcd warns about anything larger. */
export const MAX_CLOCK_SKEW_MS = 1000;
