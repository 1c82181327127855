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
import { findTableHeader, type LogTableColumnLayout, type UnwrappedLine } from './storeRecords.ts';
import { UniqueLogWriterNames } from './writers.ts';
import { UNPREFIXED_LOG_LINE_PATTERN, LOG_LINE_PREFIXES, MAX_LINE_PREFIX_LENGTH, stripLogLineWrappers } from './unwrap.ts';

/** Returns whether this text is the start of a log line. If not, it may be the continuation of a hard-wrapped line. */
function beginsLine(line: string): boolean {
  const { text, writer, time } = stripLogLineWrappers(line);
  return writer !== '' || time !== '' || UNPREFIXED_LOG_LINE_PATTERN.test(text) || text.startsWith('{"log"');
}

const hasKnownPrefix = (line: string): boolean =>
  /^\s*\{/.test(line) || LOG_LINE_PREFIXES.some((prefix) => prefix.test(line.slice(0, MAX_LINE_PREFIX_LENGTH).trim()));

// Detecting from a file's first lines how it was saved: as a table, with long lines hard-wrapped, or with the newest line first.

/** A table's header must be within this many lines. It may be preceded by a title. */
const MAX_HEADER_LINES = 6;
/** Time zones differ by multiples of 15 minutes. */
const ZONE_STEP_MS = 900_000;

/** Rounds the difference between two clocks to one between time zones. Returns null if it isn't close to one. */
function asZoneDifference(ms: number): number | null {
  const rounded = Math.round(ms / ZONE_STEP_MS) * ZONE_STEP_MS;
  return Math.abs(ms - rounded) < 5000 ? rounded : null;
}

/** Returns the table layout of a file that starts with these lines, or null if the file isn't an exported table. */
export function detectLogTableColumns(head: readonly string[]): LogTableColumnLayout | null {
  return findTableHeader(head.slice(0, MAX_HEADER_LINES));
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
    return this.#withWriter(stripLogLineWrappers(line, this.#columns), line);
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

  /** Returns the text with which to rejoin two parts of a hard-wrapped line, or null if they are separate lines. */
  joiner(above: string, line: string): string | null {
    return this.#hardWrapping === null ? null : joinerOf(this.#hardWrapping, above, line);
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

interface HardWrapping {
  readonly width: number;
  /** True if lines were wrapped between words, as a mail program does. A terminal wraps in the middle of a word. */
  readonly isBetweenWords: boolean;
}

const MIN_MAIL_WIDTH = 60;
const MAX_TERMINAL_WIDTH = 250;
const MAX_MAIL_WIDTH = 80;
/** Matches the typical ends of a complete log line. A line that follows one isn't evidence of hard wrapping. */
const COMPLETE_LINE_END = /(?:term[ =]\d+|"\}|\]"?)\s?$/;

function detectHardWrapping(head: readonly string[]): HardWrapping | null {
  // Ignore a long line without spaces, since a mail program doesn't split a long word.
  const lengths = head.filter((line) => line.length <= MAX_MAIL_WIDTH || line.includes(' ')).map(({ length }) => length);
  const [longest = 0, next = 0] = lengths.toSorted((a, b) => b - a);
  // The longest line may be a prompt or a comment that was added later, so try the second longest too.
  return hardWrappingAt(Math.max(MIN_MAIL_WIDTH, longest), head) ?? (next === MAX_MAIL_WIDTH ? hardWrappingAt(next, head) : null);
}

function hardWrappingAt(width: number, head: readonly string[]): HardWrapping | null {
  if (width > MAX_TERMINAL_WIDTH) return null;
  const [inside = 0, between = 0] = [false, true].map(
    (isBetweenWords) =>
      head.filter(
        (line, i) => !COMPLETE_LINE_END.test(head[i - 1] ?? '') && joinerOf({ width, isBetweenWords }, head[i - 1] ?? '', line) !== null,
      ).length,
  );
  const enough = Math.max(width === MAX_MAIL_WIDTH ? 1 : 3, head.length / 10);
  if (width >= MAX_MAIL_WIDTH && inside >= enough && inside >= 0.9 * between) return { width, isBetweenWords: false };
  return between >= enough && width <= MAX_MAIL_WIDTH ? { width, isBetweenWords: true } : null;
}

function joinerOf({ width, isBetweenWords }: HardWrapping, above: string, line: string): string | null {
  const word = isBetweenWords ? line.indexOf(' ') + 1 || line.length : 0;
  // Allow for one space that may have been dropped at the break.
  if (
    /^[\s.…`-]*$/.test(line) ||
    above === '' ||
    (above.length > width && !isBetweenWords) ||
    above.length + 1 + word < width ||
    beginsLine(line)
  )
    return null;
  if (!isBetweenWords) return above.length < width ? ' ' : '';
  return above.endsWith(' ') || (above.length === MAX_MAIL_WIDTH && !above.includes(' ')) ? '' : ' ';
}
