// Prepares files for `importLogs`: detects each file's format and loads the selected range of its bytes. The page and the command
// line share this code. It also previews a user's regular expression.

import { etcdFormat } from '../../importers/formats/etcd.ts';
import { hashicorpFormat } from '../../importers/formats/hashicorp.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { detectArchiveKind } from '../../importers/archiveKind.ts';
import { LogLineRegex } from '../../importers/formats/expression.ts';
import { scanLines, detectEncoding } from '../../importers/lines.ts';
import type { LogInputFile } from '../../importers/logFile.ts';
import { logFormats, firstLinesOfFile, detectFormat, type DetectedFormat } from '../../importers/sniff.ts';
import { LogFileLayout } from '../../importers/wrappers/fileLayout.ts';
import { decodeBytes } from './decodeBytes.ts';
import {
  readBytes,
  type FileByteRange,
  type SeekableLogFile,
  type LogSelectionRange,
  selectFileByteRanges,
  LOG_IMPORT_SIZE_LIMITS,
  type SliceableFile,
  type OversizedLogs,
  widenTimeRange,
} from './fileRanges.ts';
import { findKnownMembers } from './knownMembers.ts';
import type { LogRegexPreview, LogFormatChoice } from './workerProtocol.ts';

/** A log file whose format, encoding and layout have been detected, but which hasn't been loaded yet. */
export interface InspectedLogFile extends SeekableLogFile {
  readonly name: string;
  readonly head: readonly string[];
  /** The detected format. Null if it is unknown. */
  readonly detected: DetectedFormat | null;
  readonly choice: LogFormatChoice;
  readonly expression: LogLineRegex | undefined;
  /**
   * The first bytes of an archive that wasn't unpacked. They are enough for the warning, whatever the archive's size and the
   * selected range.
   */
  readonly archive: Uint8Array | null;
}

/** Most logs reveal their format within this many bytes. */
const INITIAL_READ_BYTES = 1 << 20;

/** Detects a file's format, encoding and layout. It reads only the start of the file, and more only if the format isn't found there. */
export async function inspectLogFile(name: string, file: SliceableFile, choice: LogFormatChoice): Promise<InspectedLogFile> {
  const bytes = await readBytes(file, 0, INITIAL_READ_BYTES);
  const archive = detectArchiveKind(bytes) === null ? null : bytes;
  const blob = archive === null ? file : new Blob();
  let detected = detectFormat(bytes, decodeBytes);
  // Keep looking further in, since Raft may be silent for days while the rest of the program logs.
  const maxBytes = choice.expression === undefined && choice.format === undefined ? Math.min(blob.size, LOG_IMPORT_SIZE_LIMITS.bytes) : 0;
  for (let seen = INITIAL_READ_BYTES; detected === null && seen < maxBytes; seen *= 32)
    detected = detectFormat(await readBytes(blob, 0, 32 * seen), decodeBytes);
  const expression = choice.expression === undefined ? undefined : new LogLineRegex(choice.expression);
  const head = firstLinesOfFile(bytes, decodeBytes);
  const format =
    expression?.format('') ??
    logFormats.find(({ id }) => id === (choice.format ?? detected?.format)) ??
    // A rotated file without a Raft line has no known format yet, but a range of times applies to it too.
    [hashicorpFormat, etcdFormat].find(({ stampOf }) => head.some((line) => stampOf(line) !== null));
  const layout = format === undefined ? undefined : new LogFileLayout(head, format);
  return {
    name,
    blob,
    head,
    encoding: detectEncoding(bytes),
    detected,
    choice,
    expression,
    archive,
    isNewestFirst: layout?.isNewestFirst === true,
    stampOf: (line) => layout?.stampOf(layout.unwrap(line)) ?? null,
  };
}

/** The loaded bytes of each file, ready for `importLogs`. */
export interface LoadedLogSources {
  readonly sources: readonly LogInputFile[];
  /** The range that was loaded from each file. Null if the files were loaded whole. */
  readonly parts: readonly FileByteRange[] | null;
}

/**
 * Loads the selected range of each file into memory, or returns an `OversizedLogs` if that would exceed the limits.
 * @param range null if the user hasn't chosen a range
 */
export async function loadLogSources(
  files: readonly InspectedLogFile[],
  range: LogSelectionRange | null,
): Promise<LoadedLogSources | OversizedLogs> {
  const parts = await selectFileByteRanges(files, range);
  if (parts !== null && 'offered' in parts) return parts;
  const chosen = files.map((file) => ({
    ...file,
    format: file.expression === undefined ? (file.choice.format ?? file.detected?.format) : undefined,
  }));
  const knownMembers = parts === null ? undefined : await findKnownMembers(chosen, parts);
  const sources = files.map(async ({ name, blob, head, expression, choice, detected, archive }, i): Promise<LogInputFile> => ({
    name,
    bytes: archive ?? (await readBytes(blob, parts?.[i]?.from, parts?.[i]?.to)),
    head,
    expression,
    // Pass on the detected format, since a part of the file may have no line that identifies it.
    format: parts === null ? choice.format : (choice.format ?? detected?.format),
    firstLine: parts?.[i]?.firstLine,
    knownMembers,
  }));
  return { sources: await Promise.all(sources), parts };
}

/** So many bytes take a few seconds to read. */
const MAX_SURROUNDING_BYTES = 32e6;

/**
 * Loads a range of times with the lines around it, for the report on leaders. Its own lines can mislead: a member that wakes from a
 * freeze reports an old loss as if it were new. Returns null unless the files are server logs, and a margin fits.
 */
export async function loadWithSurroundings(files: readonly InspectedLogFile[], range: LogSelectionRange): Promise<LogInputFile[] | null> {
  const isServerLog = ({ expression, choice, detected }: InspectedLogFile): boolean =>
    expression === undefined && logFormats.find(({ id }) => id === (choice.format ?? detected?.format))?.isServerLog === true;
  const wider = range.of === 'time' && files.some(isServerLog) ? await widenTimeRange(files, range, MAX_SURROUNDING_BYTES) : null;
  const loaded = wider && (await loadLogSources(files, wider.to === Infinity ? null : wider));
  // The end of the range includes all of its millisecond.
  const reportPeriod = { from: range.from, to: Math.floor(range.to) + 0.999 };
  return loaded === null || 'offered' in loaded ? null : loaded.sources.map((source) => ({ ...source, reportPeriod }));
}

/** Limits on the number and length of the sample lines in the preview of a regular expression. */
const MAX_SAMPLE_LINES = 40;
const MAX_SAMPLE_LENGTH = 400;

/**
 * Applies a user's regular expression to each line of `bytes`, and returns counts and sample matches.
 * @param onLine is called before each line is matched, so that the line is known if the expression hangs
 */
export function runRegexPreview(bytes: Uint8Array, source: string, onLine: (line: number) => void): LogRegexPreview {
  const expression = new LogLineRegex(source);
  const sampleLines: LogRegexPreview['sampleLines'][number][] = [];
  let [lines, parsedLines] = [0, 0];
  const line = (text: string, number: number): void => {
    onLine(number);
    const matches = expression.matchGroups(text);
    lines = number;
    if (matches.length > 0) parsedLines += 1;
    if (text !== '' && sampleLines.length < MAX_SAMPLE_LINES)
      sampleLines.push({ text: text.slice(0, MAX_SAMPLE_LENGTH), matches: matches.filter(({ to }) => to <= MAX_SAMPLE_LENGTH) });
  };
  runToCompletion(scanLines(bytes, detectEncoding(bytes), decodeBytes, { line, warn: () => undefined }));
  return { lines, parsedLines, sampleLines };
}
