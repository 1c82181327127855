/** Detects the properties of a whole log file that affect how it is read, such as table columns, reversed order and hard-wrapped lines. */
import type { LogFormatDefinition } from '../recorder.ts';
import {
  beforeNewYear,
  type LogTimeMs,
  moveToNearestYear,
  type Timestamp,
  parseWrapperTimestamp,
  timestampCompletenessOf,
} from '../timestamps.ts';
import { TimeZoneResolver } from '../timeZones.ts';
import { detectHardWrapping, type HardWrapping, continuationOf } from './hardWrapping.ts';
import { findTableHeader, type LogTableColumnLayout, type UnwrappedLine } from './storeRecords.ts';
import { UniqueLogWriterNames } from './writers.ts';
import { LOG_LINE_PREFIXES, MAX_LINE_PREFIX_LENGTH, stripLogLineWrappers } from './unwrap.ts';

const hasKnownPrefix = (line: string): boolean =>
  /^\s*\{/.test(line) || LOG_LINE_PREFIXES.some((prefix) => prefix.test(line.slice(0, MAX_LINE_PREFIX_LENGTH).trim()));

// Detecting from a file's first lines how it was saved: as a table, with long lines hard-wrapped, or with the newest line first.

/** A table's header must be within this many lines. It may be preceded by a title. */
const MAX_HEADER_LINES = 6;
const MAX_QUERY_LINES = 40;
/** Time zones differ by multiples of 15 minutes. */
const ZONE_STEP_MS = 900_000;

/** Rounds the difference between two clocks to one between time zones. Returns null if it isn't close to one. */
function asZoneDifference(ms: number): number | null {
  const rounded = Math.round(ms / ZONE_STEP_MS) * ZONE_STEP_MS;
  return Math.abs(ms - rounded) < 5000 ? rounded : null;
}

/** Returns the table layout of a file that starts with these lines, or null if the file isn't an exported table. */
export function detectLogTableColumns(head: readonly string[]): LogTableColumnLayout | null {
  // CloudWatch prints its query above a Markdown table, and the query's list of fields looks like a header too.
  const rule = head.slice(0, MAX_QUERY_LINES).findIndex((line) => /^\| ?:?---/.test(line));
  // A ticket may have some other table above the log.
  const header = head[rule - 1] ?? '';
  return findTableHeader([header.includes('@message') ? header : '', ...head.slice(0, MAX_HEADER_LINES)]);
}

/**
 * Describes how one log file was saved (wrappers, table columns, line order, hard wrapping and time zone), as detected from its
 * first lines. It unwraps the file's lines and reads their timestamps accordingly.
 */
export class LogFileLayout {
  readonly isNewestFirst: boolean;
  readonly zone: TimeZoneResolver;
  readonly #format: LogFormatDefinition;
  readonly #columns: LogTableColumnLayout | null;
  readonly #writers: UniqueLogWriterNames;
  readonly #hardWrapping: HardWrapping | null;
  /** The first line, if the paste seems to start in the middle of a line. Its leading text then isn't the name of a writer. */
  readonly #partialFirstLine: string | undefined;
  /** The first line, if only it lacks a date, as after a cut inside its timestamp. Its time is ignored. */
  readonly #firstLineWithoutDate: UnwrappedLine | undefined;
  /** The offset in ms from a wrapper's time to the program's own clock, which may use another time zone. */
  readonly #shift: number = 0;
  /** The program's own time in the last line that had one. It gives the year to a wrapper's time. */
  #lastOwnTime: LogTimeMs = 0;
  #isZoneless = false;
  /** Both times of each writer's last line that had two. They show when only one of the clocks changes to or from summer time. */
  readonly #lastTimes = new Map<string, readonly [own: LogTimeMs, wrapper: string]>();
  /** True if lines have both a wrapper's timestamp and their own. */
  readonly #isWrapped: boolean;

  /** @param head the first lines of the file */
  constructor(head: readonly string[], format: LogFormatDefinition) {
    this.#format = format;
    this.#columns = detectLogTableColumns(head);
    const stripped = head.map((line) => stripLogLineWrappers(line, this.#columns));
    this.#writers = new UniqueLogWriterNames(stripped);
    this.#hardWrapping = format.isServerLog === true && this.#columns === null ? detectHardWrapping(head) : null;
    const [first = '', ...rest] = head.filter((line) => line.trim() !== '');
    const isUnnamed = (line: string): boolean => stripLogLineWrappers(line, this.#columns).writer === '';
    this.#partialFirstLine =
      !isUnnamed(first) && rest.length > 0 && rest.every(isUnnamed) && !hasKnownPrefix(first) ? first.trim() : undefined;
    // A user's regular expression is written for the raw lines, so don't unwrap them.
    const lines = format.id === 'expression' ? [] : stripped.map((found, i) => this.#withWriter(found, head[i] ?? ''));
    const [opening, ...later] = lines
      .map(({ text, time }) => format.stampOf(text) ?? parseWrapperTimestamp(time))
      .map((stamp) => stamp && timestampCompletenessOf(stamp.ms));
    const losesDate = opening === 'day' && later.includes('date') && !later.includes('day');
    this.#firstLineWithoutDate = losesDate ? lines[0] : undefined;
    // If a line's only timestamp is in its prefix, that is really the program's own, in a form that the format doesn't know.
    this.#isWrapped = lines.some(({ text, time }) => time !== '' && format.stampOf(text) !== null);
    this.zone = new TimeZoneResolver(
      lines.flatMap(({ text, time }) => format.stampOf(text) ?? (this.#isWrapped ? null : parseWrapperTimestamp(time)) ?? []),
    );
    for (const { text, time } of lines) {
      const outer = parseWrapperTimestamp(time);
      const own = outer === null ? null : this.ownStampOf(text);
      if (outer === null || own === null) continue;
      const apart = own.ms - this.#withYear(outer.ms);
      this.#shift = asZoneDifference(apart) ?? apart;
      break;
    }
    this.isNewestFirst = format.id !== 'jepsen' && this.#detectNewestFirst(lines);
    this.#lastTimes.clear();
  }

  unwrap(line: string): UnwrappedLine {
    if (this.#format.id === 'expression') return { text: line, writer: '', time: '' };
    return this.#withWriter(stripLogLineWrappers(line, this.#columns, this.#format.isServerLog !== true), line);
  }

  #withWriter(stripped: UnwrappedLine, line: string): UnwrappedLine {
    const found = this.#writers.disambiguate(stripped);
    return this.#partialFirstLine !== undefined && line.trim() === this.#partialFirstLine ? { ...found, writer: '' } : found;
  }

  /** Returns the timestamp that the program itself wrote, with its time zone resolved. */
  ownStampOf(text: string): Timestamp | null {
    const stamp = this.zone.resolve(this.#format.stampOf(text));
    if (stamp === null) return null;
    this.#lastOwnTime = stamp.ms;
    this.#isZoneless = stamp.zone === null;
    return stamp;
  }

  #withYear(ms: LogTimeMs): LogTimeMs {
    if (timestampCompletenessOf(ms) !== 'year') return ms;
    if (timestampCompletenessOf(this.#lastOwnTime) === 'date') return moveToNearestYear(this.#lastOwnTime, ms);
    return this.zone.crossesNewYear ? beforeNewYear(ms) : ms;
  }

  /** Returns the program's own timestamp if the line has one, else the wrapper's. */
  stampOf({ text, time, writer }: UnwrappedLine): Timestamp | null {
    if (text === this.#firstLineWithoutDate?.text && time === this.#firstLineWithoutDate.time) return null;
    const own = this.ownStampOf(text);
    if (own !== null && time !== '') this.#lastTimes.set(writer, [own.ms, time]);
    const outer = own === null ? parseWrapperTimestamp(time) : null;
    if (outer !== null && !this.#isWrapped) return this.zone.resolve(outer);
    if (outer === null) return own;
    return { ms: this.#withYear(outer.ms) + this.shiftOf(writer), resolution: outer.resolution, ...(this.#isZoneless && { zone: null }) };
  }

  /** Returns both times of the writer's last line that had two. Each such line gives a new array. */
  lastTimesOf(writer: string): readonly [own: LogTimeMs, wrapper: string] | undefined {
    return this.#lastTimes.get(writer);
  }

  /** Returns the offset in ms from the wrapper's clock to the program's, as of the writer's last line. */
  shiftOf(writer: string): number {
    const [own = 0, time = ''] = this.#lastTimes.get(writer) ?? [];
    const outer = parseWrapperTimestamp(time);
    return outer === null ? this.#shift : this.#shift + (asZoneDifference(own - this.#withYear(outer.ms) - this.#shift) ?? 0);
  }

  get isHardWrapped(): boolean {
    return this.#hardWrapping !== null;
  }

  /** Returns the text that `line` adds to the hard-wrapped line above it, or null if they are separate lines. */
  continuation(above: string, line: string): string | null {
    return this.#hardWrapping === null ? null : continuationOf(this.#hardWrapping, above, line);
  }

  /**
   * Returns whether the lines run from newest to oldest. A single step back in time may just be where a second node's log was
   * pasted, so in that case the terms must decrease too.
   */
  #detectNewestFirst(lines: readonly UnwrappedLine[]): boolean {
    const times = countSteps(lines.flatMap((line) => this.stampOf(line)?.ms ?? []));
    if (times.down <= 2 * times.up) return false;
    const terms = countSteps(lines.flatMap(({ text }) => /(?:at term | term=|"term": ?)(\d+)/.exec(text)?.[1] ?? []).map(Number));
    return terms.down > terms.up || times.down > 2 + terms.up || (times.down > 1 && terms.up === 0);
  }
}

function countSteps(values: readonly number[]): { readonly up: number; readonly down: number } {
  const steps = values.map((value, i) => value - (values[i - 1] ?? value));
  return { up: steps.filter((step) => step > 0).length, down: steps.filter((step) => step < 0).length };
}
