/**
 * Reads one log file. It detects the file's format, strips wrappers such as journald prefixes, rejoins hard-wrapped lines, and
 * passes the lines to the format's reader from oldest to newest.
 */
import type { Resumable } from '../base/resumable.ts';
import { detectArchiveKind } from './archiveKind.ts';
import { detectCopyDamage, detectPagerWidth } from './copyDamage.ts';
import type { LogFormatDefinition, LogLineParser, ParsedEventCollector } from './recorder.ts';
import type { LogLineRegex } from './formats/expression.ts';
import { raftosFormat } from './formats/raftos.ts';
import { isRaftosStateMachine } from './formats/raftosFiles.ts';
import { FORMAT_DETECTION_BYTES, logFormats, firstLinesOfFile, detectFormat, detectSignificantLineFormat } from './sniff.ts';
import { parseWrapperTimestamp, timestampCompletenessOf, type Timestamp } from './timestamps.ts';
import type { LogFormatId } from './references.ts';
import { type TextDecodeFunction, scanLines, detectEncoding, lastLineNumber, lineText } from './lines.ts';
import type { ImportedEvent, ImportedFile, ProcessLifetime } from './importedTrace.ts';
import type { FileTimeZoneInfo } from './timeZones.ts';
import type { WarningCollector } from './importWarnings.ts';
import { detectUnsupportedSystem } from './unsupportedSystems.ts';
import type { KnownMember } from './why/memberNameResolver.ts';
import type { UnwrappedLine } from './wrappers/storeRecords.ts';
import { LogFileLayout } from './wrappers/fileLayout.ts';
import { LineStamper, type StampedLine } from './wrappers/lineStamper.ts';
import type { ReportPeriod } from './why/reportPeriod.ts';

/** One input file for `importLogs`, with options for reading it. */
export interface LogInputFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The format that the user chose. If absent, the format is detected. */
  readonly format?: LogFormatId | undefined;
  /** The user's regular expression, which is used instead of a format. */
  readonly expression?: LogLineRegex | undefined;
  /** If `bytes` are only a part of the file: the number of the part's first line. */
  readonly firstLine?: number | undefined;
  /** If `bytes` are only a part of the file: the first lines of the whole file. */
  readonly head?: readonly string[] | undefined;
  /** If `bytes` are only a part of the file: the members that wrote the logs. All files of an import have the same list. */
  readonly knownMembers?: readonly KnownMember[] | undefined;
  /** Limits the report on leaders. All files of an import have the same period. */
  readonly reportPeriod?: ReportPeriod;
}

/** The number of lines per writer to search for a timestamp or a startup message. */
const SEARCHED_LINES = 100;
/** The number of lines between two yields, for files that can't be read block by block. */
const LINES_PER_YIELD = 10_000;
/** The number of bytes at each end of a file that are searched for a time zone. */
const ZONE_SEARCH_BYTES = 8192;

/** Matches the heading that `tail` and `head` print above each file's lines. */
const FILE_HEADING = /^==> (?:.*[/\\])?([^/\\]+) <==$/;

/** Reads one file into a `ParsedEventCollector`. Call `read` on every file first, and then `end` on each. */
export class LogFileReader {
  readonly record: ParsedEventCollector;
  /** Undefined if the file can't be read in any format. */
  readonly format: LogFormatDefinition | undefined;
  linesRead = 0;
  readonly #source: LogInputFile;
  readonly #warnings: WarningCollector;
  readonly #decode: TextDecodeFunction;
  readonly #layout: LogFileLayout | undefined;
  readonly #reader: LogLineParser | undefined;
  readonly #pagerWidth: number | undefined;
  #lines: Pick<ImportedFile, 'lineStarts' | 'firstLine' | 'encoding' | 'isOpen'>;
  /** The number of the newest line of each writer (host, pod or container). */
  readonly #lastLineByWriter = new Map<string, number>();
  /** The `tail` headings in this file, in ascending line order. */
  readonly #headings: { readonly line: number; readonly writer: string }[] = [];
  #checksForOtherFormat = false;

  constructor(source: LogInputFile, record: ParsedEventCollector, warnings: WarningCollector, decode: TextDecodeFunction) {
    const { bytes, firstLine = 1 } = source;
    this.record = record;
    this.#source = source;
    this.#warnings = warnings;
    this.#decode = decode;
    this.#lines = { lineStarts: new Uint32Array(1), firstLine, encoding: detectEncoding(bytes), isOpen: false };
    this.format = this.#chooseFormat();
    if (this.format === undefined) return;
    const head = this.#head();
    this.#layout = new LogFileLayout(head, this.format);
    this.#pagerWidth = this.format.isServerLog === true ? detectPagerWidth(head) : undefined;
    record.collector.profiles = this.format.profiles ?? [];
    record.collector.searchesPhrases = this.format.findsEvidence !== true;
    this.#reader = this.format.reader(record);
  }

  /** The step in line numbers from a line to the one logged after it: -1 if the file has the newest line first, else 1. */
  get step(): 1 | -1 {
    return this.#layout?.isNewestFirst === true ? -1 : 1;
  }

  /** The file's input to `inferMissingTimeZones`, which must run before `read`. Undefined unless the file is a server log. */
  get timeZoneInfo(): FileTimeZoneInfo | undefined {
    const [layout, format, { bytes }] = [this.#layout, this.format, this.#source];
    if (layout === undefined || format?.isServerLog !== true) return undefined;
    // An even offset keeps the two bytes of a UTF-16 character together.
    const tailFrom = 2 * Math.floor((bytes.length - ZONE_SEARCH_BYTES) / 2);
    const parts = tailFrom > 0 ? [bytes.subarray(0, ZONE_SEARCH_BYTES), bytes.subarray(tailFrom)] : [bytes];
    const lines = (): string[] => parts.flatMap((part) => this.#decode(part, this.#lines.encoding).split('\n'));
    const outerStamps = (): Timestamp[] => {
      // Skip lines with a wrapper's timestamp. The layout has already aligned those with the program's clock, so such a file
      // keeps that clock.
      return lines()
        .map((line) => layout.unwrap(line))
        .flatMap(({ text, time }) => (time === '' ? (format.stampOf(text) ?? []) : []));
    };
    const timeOf = (line = ''): number[] => {
      const { text, time } = layout.unwrap(line);
      const stamp = format.stampOf(text) ?? parseWrapperTimestamp(time);
      return stamp === null ? [] : [stamp.ms];
    };
    const span = (): number[] => {
      const [all, hasTime] = [layout.isNewestFirst ? lines().reverse() : lines(), (line: string) => timeOf(line).length > 0];
      return [all.find(hasTime), all.findLast(hasTime)].flatMap((line) => timeOf(line));
    };
    return { zone: layout.zone, outerStamps, span };
  }

  /** Passes all lines to the format's reader. Yields the number of bytes processed. */
  *read(): Resumable<number, void> {
    const { record } = this;
    const [layout, reader] = [this.#layout, this.#reader];
    if (layout === undefined || reader === undefined) return;
    const { bytes } = this.#source;
    const { firstLine, encoding } = this.#lines;
    const isServerLog = this.format?.isServerLog === true;
    // The readers of the other formats extract the timestamp themselves.
    const needsStamp = isServerLog || this.format?.id === 'jepsen';
    const readLine = ({ found: current, line, stamp }: StampedLine): void => {
      if (current.writer !== record.writer) this.#lastLineByWriter.set(record.writer, record.line);
      this.linesRead += 1;
      record.line = line;
      record.writer = current.writer;
      if (needsStamp) record.stamp = stamp;
      if (isServerLog) record.collector.line(current.text, line, current.writer || null, record.stamp);
      reader.line(current.text);
      if (this.#checksForOtherFormat) this.#noteOtherFormat(current.text);
    };
    const stamper = new LineStamper(layout, readLine);
    const handleLine = (text: string, line: number): void => {
      const heading = isServerLog && !layout.isNewestFirst && text.startsWith('==> ') ? FILE_HEADING.exec(text.trimEnd())?.[1] : undefined;
      if (heading !== undefined) return void this.#headings.push({ line, writer: parseRotatedName(heading).path });
      const current = this.#withHeading(layout.unwrap(this.#withoutCutWord(text, line)), line);
      if (needsStamp) stamper.add(current, line);
      else readLine({ found: current, line, stamp: null });
    };
    const isPlain = !layout.isNewestFirst && !layout.isHardWrapped;
    const { starts, isOpen } = yield* scanLines(bytes, encoding, this.#decode, {
      line: isPlain ? (text, number) => handleLine(text, firstLine - 1 + number) : () => undefined,
      warn: (kind, number) => this.#warnings.add(kind, { file: record.file, line: firstLine - 1 + number }),
    });
    this.#lines = { lineStarts: starts, firstLine, encoding, isOpen };
    if (layout.isNewestFirst) this.#warnings.add('newestFirst', { file: record.file, line: firstLine });
    for (let i = 0; !isPlain && i < starts.length - 1; i += 1) {
      const line = layout.isNewestFirst ? lastLineNumber(this.#lines) - i : firstLine + i;
      if (!layout.isHardWrapped || layout.continuation(this.#rawLine(line - 1), this.#rawLine(line)) === null)
        handleLine(this.#joinedLine(line), line);
      if (i % LINES_PER_YIELD === 0) yield bytes.length;
    }
    stamper.flush();
    this.#lastLineByWriter.set(record.writer, record.line);
    record.collector.endOfLines();
  }

  #head(): readonly string[] {
    return this.#source.head ?? firstLinesOfFile(this.#source.bytes, this.#decode, this.#lines.encoding);
  }

  #tail(): readonly string[] {
    const { bytes } = this.#source;
    // An even offset keeps the two bytes of a UTF-16 character together.
    const from = Math.max(0, 2 * Math.ceil((bytes.length - FORMAT_DETECTION_BYTES) / 2));
    return firstLinesOfFile(bytes.subarray(from), this.#decode, this.#lines.encoding);
  }

  /** Warns of a line that a pager has cut off, and drops its last word, which may be the start of a longer term or id. */
  #withoutCutWord(text: string, line: number): string {
    if (text.length !== this.#pagerWidth || !text.endsWith('>')) return text;
    this.#warnings.add('cutByPager', { file: this.record.file, line });
    return text.slice(0, Math.max(text.lastIndexOf(' '), text.lastIndexOf(',')));
  }

  /** Attributes a line that names no writer to the file in the nearest `tail` heading above it. */
  #withHeading(found: UnwrappedLine, line: number): UnwrappedLine {
    if (found.writer !== '' || this.#headings.length === 0) return found;
    return { ...found, writer: this.#headings.findLast((heading) => heading.line < line)?.writer ?? '' };
  }

  /** Warns once if a line belongs to another format. Detection looks only at the start of a file, so it can miss such lines. */
  #noteOtherFormat(text: string): void {
    const format = detectSignificantLineFormat(text);
    if (format === undefined || format === this.format?.id) return;
    this.#warnings.add('mixed', this.record, { format });
    this.#checksForOtherFormat = false;
  }

  /** Finishes the file and returns its description. Call this only after all files have been read. */
  end(): ImportedFile {
    this.#reader?.end?.();
    if (this.format?.isServerLog === true && this.step > 0) this.record.dropTruncatedTerm((line) => this.textAt(line));
    const lastLine = lastLineNumber(this.#lines);
    if (this.format?.isServerLog === true && this.#pagerWidth === undefined)
      this.record.warnIfTruncatedJson(this.textAt(lastLine), lastLine);
    const { file, first, latest: last, parsedLines, resolution, beginning } = this.record;
    if (this.format !== undefined && parsedLines === 0 && !this.record.collector.hasEvidence)
      this.#warnings.add('nothingTold', { file, line: this.#lines.firstLine });
    if (beginning === 'missing') this.#warnings.add('noBeginning', { file, line: this.#lines.firstLine });
    const { lineStarts, firstLine, encoding, isOpen } = this.#lines;
    return {
      lineStarts,
      firstLine,
      encoding,
      isOpen: isOpen && !/[})\]]\s*$/.test(this.#rawLine(lastLine).slice(-10)),
      name: this.#source.name,
      format: this.format?.id ?? null,
      isServerLog: this.format?.isServerLog === true,
      beginning,
      told: parsedLines,
      clock: first === null ? null : timestampCompletenessOf(first),
      resolution: first === null ? 0 : resolution,
      first,
      last,
    };
  }

  /** Returns whether both files have exactly the same bytes. */
  isCopyOf(other: LogFileReader | undefined): boolean {
    const [own, theirs] = [this.#source.bytes, other === undefined ? undefined : other.#source.bytes];
    return own.length === theirs?.length && own.every((byte, i) => byte === theirs[i]);
  }

  /** Returns a line as the program logged it, without any wrapper. */
  textAt(line: number): string {
    return this.#layout?.unwrap(this.#joinedLine(line)).text ?? '';
  }

  /**
   * Returns the position and time of the last line that a process logged, even if that line has nothing to do with Raft.
   * @param last the last event of the process
   * @param start the line at which the next process starts, or null if none does
   */
  endOfLifetime(last: ImportedEvent, start: number | null): ProcessLifetime['until'] {
    const { step, format } = this;
    const layout = this.#layout;
    const { file } = last;
    const lastEvent = { file, line: last.line, time: last.time };
    if (layout === undefined || format === undefined) return lastEvent;
    const own = this.#withHeading(layout.unwrap(this.#joinedLine(last.line)), last.line);
    const unwrapped = (line: number): UnwrappedLine => this.#withHeading(layout.unwrap(this.#rawLine(line)), line);
    // If the program writes timestamps, a line without one comes from systemd or the shell.
    const hasOwnTimes = format.stampOf(own.text) !== null;
    const reach = SEARCHED_LINES * Math.min(10, this.#lastLineByWriter.size);
    const linesUpTo = (line: number): number => Math.min(reach, (line - last.line) * step);
    let end = start === null ? (this.#lastLineByWriter.get(own.writer) ?? last.line) : start - step;
    for (let back = start === null || format.startupPattern === undefined ? 0 : linesUpTo(end); back > 0; back -= 1) {
      const { text, writer } = unwrapped(end - (back - 1) * step);
      if (writer !== own.writer || format.startupPattern?.test(text) !== true) continue;
      end -= back * step;
      break;
    }
    for (let back = 0; back < linesUpTo(end); back += 1) {
      const line = end - back * step;
      const found = unwrapped(line);
      const stamp = found.writer !== own.writer ? null : hasOwnTimes ? layout.ownStampOf(found.text) : layout.stampOf(found);
      if (stamp !== null && stamp.ms + stamp.resolution > (last.time ?? 0)) return { file, line, time: stamp.ms };
    }
    return lastEvent;
  }

  #rawLine(line: number): string {
    return lineText(this.#lines, this.#source.bytes, line, this.#decode);
  }

  /** Returns a line joined with the continuation lines that a terminal or mail program wrapped it into. */
  #joinedLine(line: number): string {
    let whole = this.#rawLine(line);
    if (this.#layout?.isHardWrapped !== true) return whole;
    for (let [above, at] = [whole, line + 1]; ; at += 1) {
      const below = this.#rawLine(at);
      const more = this.#layout.continuation(above, below);
      if (more === null) return whole;
      whole += more;
      above = below;
    }
  }

  #chooseFormat(): LogFormatDefinition | undefined {
    const { name, bytes, format, expression, firstLine } = this.#source;
    const place = { file: this.record.file, line: firstLine ?? 1 };
    const archive = detectArchiveKind(bytes);
    if (archive !== null) {
      this.#warnings.add('archive', place, { archive });
      return undefined;
    }
    if (bytes.length === 0) {
      this.#warnings.add(firstLine === undefined ? 'empty' : 'outside', place);
      return undefined;
    }
    if (expression !== undefined) return expression.format(name);
    if (format === undefined && isRaftosStateMachine(name)) return raftosFormat;
    const detected = format === undefined ? detectFormat(bytes, this.#decode, this.#lines.encoding) : { format, also: null };
    const chosen = logFormats.find(({ id }) => id === detected?.format);
    const damage = chosen === undefined || chosen.isServerLog === true ? detectCopyDamage(this.#head(), () => this.#tail()) : undefined;
    if (damage !== undefined) {
      this.#warnings.add(damage, place);
      return undefined;
    }
    if (detected === null) {
      const system = detectUnsupportedSystem(firstLinesOfFile(bytes, this.#decode, this.#lines.encoding));
      this.#warnings.add('unknownFormat', place, system && { system });
      return undefined;
    }
    const { also } = detected;
    this.#checksForOtherFormat = also === null;
    if (also !== null) this.#warnings.add('mixed', { ...place, line: also.line }, { format: also.format });
    return chosen;
  }
}

/**
 * Splits the name of a rotated log file into its base path and its rotation number, `age`. For example, `logs/n1.log`,
 * `logs/n1.log.2` and `logs/n1-2024-05-02T09-00-00.000.log` all have the path `logs/n1`. The second has age 2, and the others
 * have age 0.
 */
export function parseRotatedName(name: string): { readonly path: string; readonly age: number } {
  const plain = name.replace(/\.gz$| \(records\)$/, '');
  const [, current = plain, age = '0'] = /^(.*[a-z])(?:\.(\d{1,3})|[.-]\d{4}-?\d\d-?\d\d[\d:.T-]*)$/i.exec(plain) ?? [];
  return { path: current.replace(/(?:-\d{4}-\d\d-\d\dT[\d.-]+|-\d{19})?\.[a-z]\w*$/i, ''), age: Number(age) };
}
