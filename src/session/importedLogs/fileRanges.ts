/**
 * Selects a part of log files that are too large to read whole. It converts a range of times or line numbers to a byte range in
 * each file, and suggests a range that fits the limits.
 *
 * A time is found by binary search on the byte offset: the search reads a little at the middle of the file, takes the first
 * timestamp there, and continues in one half. Line numbers come from counting line breaks in chunks of 4 MB. No more than a chunk
 * of a file is held in memory at a time.
 */
import { MAX_IMPORTED_LINES, bytesPerCodeUnit } from '../../importers/lines.ts';
import {
  beforeNewYear,
  crossesNewYear,
  DAY_MS,
  timestampCompletenessOf,
  type LogTimeMs,
  type Timestamp,
  parseTimestamp,
} from '../../importers/timestamps.ts';
import type { TextEncoding } from '../../importers/importedTrace.ts';
import { firstLineOfNextTime } from '../../importers/why/unstampedLines.ts';
import { decodeBytes } from './decodeBytes.ts';
import { stripPadding } from '../../importers/truncationPadding.ts';
import { DayResolver } from '../../importers/timesOfDay.ts';

/** The maximum number of bytes and lines to read, for all files of an import together. */
export interface LogImportSizeLimits {
  readonly bytes: number;
  readonly lines: number;
}
export const LOG_IMPORT_SIZE_LIMITS: LogImportSizeLimits = { bytes: 1e9, lines: MAX_IMPORTED_LINES };

/** An inclusive range of times or line numbers that selects a part of the logs. A range of lines applies to every file. */
export interface LogSelectionRange {
  readonly of: 'time' | 'line';
  readonly from: number;
  readonly to: number;
}

/** The part of one file to read, from byte offset `from` up to but excluding `to`. */
export interface FileByteRange {
  readonly from: number;
  readonly to: number;
  /** The number of the part's first line. */
  readonly firstLine: number;
  readonly lines: number;
}

/** The result when logs are too large to read: their size, their full range, and a smaller range that would fit. */
export interface OversizedLogs {
  readonly bytes: number;
  readonly lines: number;
  /** Set if the bytes and lines fit, but have more events than this. */
  readonly maxEvents?: number;
  /** The full range of the logs. */
  readonly whole: LogSelectionRange;
  /** The suggested range: as much of the end of the logs as the limits allow. */
  readonly offered: LogSelectionRange;
}

/** A file that can be read in slices, so that gigabytes needn't be held in memory. A browser's `Blob` satisfies this interface. */
export interface SliceableFile {
  readonly size: number;
  slice(from?: number, to?: number): Pick<Blob, 'arrayBuffer'>;
}

/** A log file with the information that is needed to search it by time or line number without reading all of it. */
export interface SeekableLogFile {
  readonly blob: SliceableFile;
  readonly encoding: TextEncoding;
  readonly stampOf: (line: string) => Timestamp | null;
  readonly isNewestFirst?: boolean;
}

/** The number of bytes per chunk. It is even, so that no UTF-16 code unit is split. */
const CHUNK_BYTES = 1 << 22;
/** The number of bytes to read when probing one position. */
const PROBE_BYTES = 1 << 16;
/** The suggested range uses only this fraction of the limits, because lines vary in length. */
const SAFETY_FACTOR = 0.9;
const MAX_SUGGESTIONS = 8;

/** Formats a log time as a user would type it for one end of a range. `parseTimestamp` reads it back. */
export function formatLogTime(ms: LogTimeMs): string {
  const clock = timestampCompletenessOf(ms);
  if (clock === 'run') return String(ms);
  if (clock === 'year') {
    const day = new Date(ms).toLocaleDateString('en-US', { month: 'short', day: 'numeric', timeZone: 'UTC' });
    return `${day} ${new Date(ms).toISOString().slice(11, 23)}`;
  }
  return new Date(ms)
    .toISOString()
    .slice(clock === 'day' ? 11 : 0, 23)
    .replace('T', ' ');
}

/**
 * Parses the two ends of a range that the user typed. They are times or line numbers, depending on `whole.of`. A time without a
 * date is accepted if the logs pass it only once. Returns null if an end is invalid, or if the range ends before it starts.
 */
export function parseLogRange(whole: LogSelectionRange, from: string, to: string): LogSelectionRange | null {
  const [first, last] = [from, to].map((text) =>
    whole.of === 'time' ? parseRangeTime(whole, text) : { ms: /^\s*[1-9]\d*\s*$/.test(text) ? Number(text) : NaN, resolution: 1 },
  ) as [Timestamp, Timestamp];
  // An end that is given in whole seconds includes all of that second.
  const end = last.ms + last.resolution - 1;
  return first.ms <= end ? { of: whole.of, from: first.ms, to: end } : null;
}

/** Matches an hour, minute or second that is too large, which `parseTimestamp` would carry over to the next unit. */
const IMPOSSIBLE_TIME = /(?<!:)(?:2[4-9]|[3-9]\d):\d\d:\d\d|\d:[6-9]\d:\d\d|\d:\d\d:(?:6[1-9]|[7-9]\d)/;

/** Gives a time without a date or a year the one that puts it within the logs, or else nearest to them. It is NaN if several do. */
function parseRangeTime(whole: LogSelectionRange, text: string): Timestamp {
  const { ms, resolution } = (IMPOSSIBLE_TIME.test(text) ? null : parseTimestamp(text)) ?? { ms: NaN, resolution: 1 };
  const distance = (time: LogTimeMs): number => Math.max(0, whole.from - (time + resolution - 1), time - whole.to);
  const [best = NaN, second = NaN] = [...new Set(possibleTimes(whole, ms))].sort((a, b) => distance(a) - distance(b));
  return { ms: distance(second) === 0 ? NaN : best, resolution };
}

/** Places a time on the first days or in the first years of the logs. Three are enough to show whether it is ambiguous. */
function possibleTimes({ from, to }: LogSelectionRange, ms: LogTimeMs): LogTimeMs[] {
  const [given, wanted] = [timestampCompletenessOf(ms), timestampCompletenessOf(from)];
  const firstThree = (unitOf: (time: LogTimeMs) => number): number[] => [0, 1, 2].map((i) => Math.min(unitOf(from) + i, unitOf(to)));
  if (given === 'day' && wanted !== 'run')
    return firstThree((time) => Math.floor(time / DAY_MS)).map((day) => day * DAY_MS + (ms % DAY_MS));
  if (given === 'year' && (wanted === 'year' || wanted === 'date'))
    return firstThree((time) => new Date(time).getUTCFullYear()).map((year) => new Date(ms).setUTCFullYear(year) + (ms % 1));
  return given === wanted ? [ms] : [];
}

/** A time of day that is this much before a file's first one is on the next day. */
const MAX_DISORDER_MS = 3_600_000;

/** Makes times without a date or a year go on rising after midnight or New Year, which the search for a time relies on. */
async function withRisingTimes(files: readonly SeekableLogFile[]): Promise<SeekableLogFile[]> {
  const spans = await Promise.all(files.map(async (file) => (await timeSpanOf(file)).filter((ms) => ms !== undefined)));
  const [isNewYear, days] = [crossesNewYear(spans), new DayResolver()];
  return files.map((file, i) => {
    const [first = NaN, last = first] = spans[i] ?? [];
    const [shift = 0] = [first, last].map((ms) => days.shiftOf(ms, String(i)));
    const move = (ms: LogTimeMs): LogTimeMs => {
      if (timestampCompletenessOf(ms) === 'day') return ms + shift + (ms < first - MAX_DISORDER_MS ? DAY_MS : 0);
      return isNewYear ? beforeNewYear(ms) : ms;
    };
    const stampOf = (line: string): Timestamp | null => {
      const stamp = file.stampOf(line);
      return stamp && { ...stamp, ms: move(stamp.ms) };
    };
    return { ...file, stampOf };
  });
}

/** Returns a file's oldest and newest time. */
async function timeSpanOf(file: SeekableLogFile): Promise<(LogTimeMs | undefined)[]> {
  const ends = [(await lineWithTime(file, 0))?.ms, await lastTime(file)];
  return file.isNewestFirst === true ? ends.toReversed() : ends;
}

/** Returns the range that covers all of the logs: times if all files have comparable timestamps, else line numbers. */
export async function findFullLogRange(files: readonly SeekableLogFile[]): Promise<LogSelectionRange> {
  return (await suggestRanges(files, wholeFileRanges(files, await Promise.all(files.map(LineIndex.count))), 1)).whole;
}

/**
 * Returns the part of each file that lies in `range`, or an `OversizedLogs` if those parts exceed the limits. Returns null if no
 * range is given and the whole files fit.
 * @param range null if the user hasn't chosen a range
 */
export async function selectFileByteRanges(
  files: readonly SeekableLogFile[],
  range: LogSelectionRange | null,
  limits: LogImportSizeLimits = LOG_IMPORT_SIZE_LIMITS,
): Promise<readonly FileByteRange[] | OversizedLogs | null> {
  const size = files.reduce((sum, { blob }) => sum + blob.size, 0);
  // Each line has at least one byte, so small files fit without counting their lines.
  if (range === null && size <= Math.min(limits.bytes, limits.lines)) return null;
  const counts = await Promise.all(files.map(LineIndex.count));
  const all = wholeFileRanges(files, counts);
  const parts = range === null ? all : await selectParts(files, counts, range);
  const { bytes, lines } = sizeOfParts(parts);
  if (bytes <= limits.bytes && lines <= limits.lines) return range === null ? null : parts;
  return { ...(await suggestSmallerRange(files, limits, counts)), bytes, lines };
}

/**
 * Describes the whole logs, and suggests as much of their end as `limits` allow.
 * @param counted the files' lines, if they have been counted already
 */
export async function suggestSmallerRange(
  files: readonly SeekableLogFile[],
  limits: LogImportSizeLimits,
  counted?: readonly LineIndex[],
): Promise<OversizedLogs> {
  const counts = counted ?? (await Promise.all(files.map(LineIndex.count)));
  const all = wholeFileRanges(files, counts);
  const size = sizeOfParts(all);
  const fittingShare = ({ bytes, lines }: LogImportSizeLimits): number => Math.min(1, limits.bytes / bytes, limits.lines / lines);
  // The last lines may be shorter or longer than the others, so check the suggestion.
  for (let attempt = 1, share = SAFETY_FACTOR * fittingShare(size); ; attempt += 1) {
    const ranges = await suggestRanges(files, all, share);
    const fitting = fittingShare(sizeOfParts(await selectParts(files, counts, ranges.offered)));
    if (fitting === 1 || attempt === MAX_SUGGESTIONS) return { ...size, ...ranges };
    share *= SAFETY_FACTOR * fitting;
  }
}

/** The margins that `widenTimeRange` tries. */
const MARGINS_MS = [Infinity, 86_400_000, 3_600_000, 600_000, 60_000];

/** Adds the widest margin with which a range of times has at most `maxBytes`. Returns null if none fits. */
export async function widenTimeRange(
  files: readonly SeekableLogFile[],
  range: LogSelectionRange,
  maxBytes: number,
): Promise<LogSelectionRange | null> {
  const rising = await withRisingTimes(files);
  for (const margin of MARGINS_MS) {
    const [from, to] = [range.from - margin, range.to + margin];
    let bytes = 0;
    for (const file of rising) bytes += Math.abs((await offsetOfTime(file, to)) - (await offsetOfTime(file, from)));
    if (bytes <= maxBytes) return { of: 'time', from, to };
  }
  return null;
}

function sizeOfParts(parts: readonly FileByteRange[]): LogImportSizeLimits {
  return { bytes: parts.reduce((sum, { from, to }) => sum + to - from, 0), lines: parts.reduce((sum, { lines }) => sum + lines, 0) };
}

function wholeFileRanges(files: readonly SeekableLogFile[], counts: readonly LineIndex[]): FileByteRange[] {
  return counts.map(({ lines }, i) => ({ from: 0, to: files[i]?.blob.size ?? 0, firstLine: 1, lines }));
}

async function suggestRanges(
  files: readonly SeekableLogFile[],
  all: readonly FileByteRange[],
  share: number,
): Promise<Pick<OversizedLogs, 'whole' | 'offered'>> {
  const nonEmpty = (await withRisingTimes(files)).filter(({ blob }) => blob.size > 0);
  const times = await Promise.all(
    nonEmpty.map(async (file) => {
      const [first, last] = await timeSpanOf(file);
      const from = Math.floor(file.blob.size * (file.isNewestFirst === true ? share : 1 - share));
      return { first, last, offered: share === 1 ? first : (await lineWithTime(file, from))?.ms };
    }),
  );
  const [firsts, lasts, offered] = (['first', 'last', 'offered'] as const).map((key) => times.flatMap((each) => each[key] ?? []));
  const areAlike = new Set(firsts?.map(timestampCompletenessOf)).size === 1;
  if (areAlike && firsts?.length === nonEmpty.length && lasts?.length === nonEmpty.length && offered?.length === nonEmpty.length) {
    const to = Math.max(...lasts);
    return { whole: { of: 'time', from: Math.min(...firsts), to }, offered: { of: 'time', from: Math.max(...offered), to } };
  }
  const to = Math.max(...all.map(({ lines }) => lines));
  return { whole: { of: 'line', from: 1, to }, offered: { of: 'line', from: to - Math.floor(to * share) + 1, to } };
}

async function selectParts(
  files: readonly SeekableLogFile[],
  counts: readonly LineIndex[],
  range: LogSelectionRange,
): Promise<FileByteRange[]> {
  return Promise.all((await withRisingTimes(files)).map((file, i) => selectFileRange(file, counts[i] as LineIndex, range)));
}

async function selectFileRange(file: SeekableLogFile, lineIndex: LineIndex, range: LogSelectionRange): Promise<FileByteRange> {
  if (range.of === 'line') {
    const firstLine = Math.min(range.from, lineIndex.lines + 1);
    const end = Math.max(firstLine, Math.min(range.to, lineIndex.lines) + 1);
    return { from: await lineIndex.offsetOf(firstLine), to: await lineIndex.offsetOf(end), firstLine, lines: end - firstLine };
  }
  // The end of the range includes all of its millisecond.
  const ends = [await offsetOfTime(file, range.from), await offsetOfTime(file, Math.floor(range.to) + 1)];
  const [from = 0, end = 0] = file.isNewestFirst === true ? ends.toReversed() : ends;
  const to = Math.max(from, end);
  const firstLine = await lineIndex.lineAt(from);
  return { from, to, firstLine, lines: (await lineIndex.lineAt(to)) - firstLine };
}

/**
 * Returns the byte offset at which the timestamps cross `ms`, or the file's size if they never do. Assumes that the timestamps
 * are sorted.
 */
async function offsetOfTime(file: SeekableLogFile, ms: LogTimeMs): Promise<number> {
  let [low, high] = [0, file.blob.size];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const line = await lineWithTime(file, middle);
    if (line === null || (file.isNewestFirst === true ? line.ms < ms : line.ms >= ms)) high = middle;
    else low = line.at + 1;
  }
  const next = await lineWithTime(file, low);
  if (next === null || file.isNewestFirst === true) return next?.at ?? file.blob.size;
  const unstamped = [];
  for await (const line of linesFrom(file, Math.max(low, next.at - PROBE_BYTES))) {
    if (line.at >= next.at) break;
    unstamped.push(line);
  }
  return (firstLineOfNextTime(unstamped) ?? next).at;
}

/** The maximum number of lines to search for a timestamp. */
const MAX_SEARCHED_LINES = 10_000;

/** Returns the first line with a timestamp that starts at or after offset `from`, or null if there is none nearby. */
async function lineWithTime(file: SeekableLogFile, from: number): Promise<{ readonly at: number; readonly ms: LogTimeMs } | null> {
  let searched = 0;
  for await (const { at, text } of linesFrom(file, from)) {
    const stamp = file.stampOf(text);
    if (stamp !== null) return { at, ms: stamp.ms };
    searched += 1;
    if (searched === MAX_SEARCHED_LINES) break;
  }
  return null;
}

async function lastTime(file: SeekableLogFile): Promise<LogTimeMs | undefined> {
  let last: LogTimeMs | undefined;
  // A log can end in a long stack trace, or in NULs.
  for (const bytes of [PROBE_BYTES, CHUNK_BYTES, 8 * CHUNK_BYTES]) {
    for await (const { text } of linesFrom(file, Math.max(0, file.blob.size - bytes))) last = file.stampOf(text)?.ms ?? last;
    if (last !== undefined || bytes >= file.blob.size || (await lineWithTime(file, 0)) === null) break;
  }
  return last;
}

/** Yields the lines that start at or after offset `from`, with their byte offsets. Skips lines that are too long to be log lines. */
async function* linesFrom(
  { blob, encoding }: SeekableLogFile,
  from: number,
): AsyncGenerator<{ readonly at: number; readonly text: string }, void, undefined> {
  const width = bytesPerCodeUnit(encoding);
  // Start one character early, to see whether a line starts exactly at `from`.
  let isInside = from > 0;
  let at = from + (from % width) - (isInside ? width : 0);
  let length = PROBE_BYTES;
  while (at < blob.size) {
    const bytes = await readBytes(blob, at, at + length);
    let begin = 0;
    for (let end = nextLineStart(bytes, 0, encoding); end >= 0; end = nextLineStart(bytes, begin, encoding)) {
      if (!isInside) yield { at: at + begin, text: decodeLine(bytes.subarray(begin, end), encoding) };
      isInside = false;
      begin = end;
    }
    const isEnd = at + bytes.length >= blob.size;
    if (isEnd && !isInside && begin < bytes.length) yield { at: at + begin, text: decodeLine(bytes.subarray(begin), encoding) };
    if (isEnd) return;
    if (begin === 0 && (isInside || length >= CHUNK_BYTES)) {
      isInside = true;
      at += bytes.length;
    } else {
      length = begin === 0 ? 2 * length : PROBE_BYTES;
      at += begin;
    }
  }
}

function decodeLine(bytes: Uint8Array, encoding: TextEncoding): string {
  return stripPadding(decodeBytes(bytes, encoding).trimEnd()).text;
}

/**
 * Converts between line numbers and byte offsets. It stores the line count at the start of each chunk, and scans within a chunk
 * on demand.
 */
class LineIndex {
  readonly #file: SeekableLogFile;
  /** The number of line breaks before each chunk. */
  readonly #before: readonly number[];
  readonly lines: number;

  static async count(this: void, file: SeekableLogFile): Promise<LineIndex> {
    const before = [0];
    let last = new Uint8Array();
    for (let at = 0; at < file.blob.size; at += CHUNK_BYTES) {
      last = await readBytes(file.blob, at, at + CHUNK_BYTES);
      before.push((before.at(-1) ?? 0) + countLineBreaks(last, file.encoding));
    }
    const isOpen = last.length > 0 && nextLineStart(last, last.length - bytesPerCodeUnit(file.encoding), file.encoding) < 0;
    return new LineIndex(file, before, (before.at(-1) ?? 0) + Number(isOpen));
  }

  private constructor(file: SeekableLogFile, before: readonly number[], lines: number) {
    this.#file = file;
    this.#before = before;
    this.lines = lines;
  }

  /** Returns the number of the line that starts at a byte offset. The end of the file gives the last line's number plus one. */
  async lineAt(offset: number): Promise<number> {
    if (offset === this.#file.blob.size) return this.lines + 1;
    const chunk = Math.floor(offset / CHUNK_BYTES);
    return (
      (this.#before[chunk] ?? 0) + countLineBreaks(await readBytes(this.#file.blob, chunk * CHUNK_BYTES, offset), this.#file.encoding) + 1
    );
  }

  /** Returns the byte offset at which a line starts, or the file's size if the line is past the end. */
  async offsetOf(line: number): Promise<number> {
    if (line > this.lines) return this.#file.blob.size;
    if (line <= 1) return 0;
    const chunk = this.#before.findLastIndex((before) => before < line - 1);
    const bytes = await readBytes(this.#file.blob, chunk * CHUNK_BYTES, (chunk + 1) * CHUNK_BYTES);
    let at = 0;
    for (let left = line - 1 - (this.#before[chunk] ?? 0); left > 0; left -= 1) at = nextLineStart(bytes, at, this.#file.encoding);
    return chunk * CHUNK_BYTES + at;
  }
}

/** Reads a range of bytes from a file. The default is the whole file. */
export async function readBytes(blob: SliceableFile, from?: number, to?: number): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await blob.slice(from, to).arrayBuffer());
}

function countLineBreaks(bytes: Uint8Array, encoding: TextEncoding): number {
  let count = 0;
  for (let at = nextLineStart(bytes, 0, encoding); at >= 0; at = nextLineStart(bytes, at, encoding)) count += 1;
  return count;
}

/**
 * Returns the offset just after the first line break at or after `from`, or -1 if there is none. `from` must be on a character
 * boundary.
 */
function nextLineStart(bytes: Uint8Array, from: number, encoding: TextEncoding): number {
  if (bytesPerCodeUnit(encoding) === 1) return bytes.indexOf(LF, from) + 1 || -1;
  const [offset, other] = encoding === 'utf-16le' ? [0, 1] : [1, -1];
  for (let lf = bytes.indexOf(LF, from); lf >= 0; lf = bytes.indexOf(LF, lf + 1))
    if (lf % 2 === offset && bytes[lf + other] === 0) return lf - offset + 2;
  return -1;
}

const LF = 10;
