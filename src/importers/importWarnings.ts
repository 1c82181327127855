/** Defines the warnings about problems in imported files. Each kind is reported once per file, with its first line and a count. */
import type { ArchiveKind } from './archiveKind.ts';
import type { LogFormatId, LineRef } from './references.ts';
import type { UnsupportedSystem } from './unsupportedSystems.ts';

export type CopyDamage = 'quotedPrintable' | 'sideBySide' | 'lineBreaksLost';

/** The kinds of problem that an imported file can have. */
export type ImportWarningKind =
  /** No line matches a known format, so the file was skipped. */
  | 'unknownFormat'
  /** The file is a damaged or unsupported archive, and was skipped. */
  | 'archive'
  /** The file was damaged in copying, and was skipped. */
  | CopyDamage
  /** A pager has cut off the end of a line. */
  | 'cutByPager'
  /** The file has its newest line first, and was read backwards. */
  | 'newestFirst'
  /** Duplicates of lines that were already read, in this file or in another. */
  | 'repeated'
  /** The logs contain a further, unrelated cluster. The warning points to its first line. */
  | 'otherCluster'
  /** A client history starts in the middle. */
  | 'noBeginning'
  /** A client history skips values of `:index`. Either it has been filtered, such as by key, or lines were lost. */
  | 'indexSkips'
  /** A client history has a key or value both with and without quotes, such as `1` and `"1"`. They count as equal. */
  | 'mixedTypes'
  | 'empty'
  /** No line of the file is in the selected range. */
  | 'outside'
  /** The format was detected, but no line reports anything about a cluster. */
  | 'nothingTold'
  /** A line is truncated or malformed. */
  | 'halfLine'
  /** A field has a value that the format doesn't allow, and was ignored. */
  | 'badField'
  /** An `@raft` line has a field such as `votedFor` instead of `vote`, which was ignored. */
  | 'misnamedField'
  /** The `t` of an `@raft` line isn't a number, and was ignored. */
  | 'timeNotNumber'
  /** The `t` of an `@raft` line looks like seconds since 1970, and was read as milliseconds. */
  | 'timeInSeconds'
  /** A trace file of the playground skips event numbers. */
  | 'eventsMissing'
  /** A trace file of the playground has neither node states nor the results of its run's checks. */
  | 'onlyMessages'
  /** Several nodes log under one name, and these lines don't identify their node, so the checks ignore them. */
  | 'writerUnknown'
  /** No line names the node that wrote a log, so it was inferred from the other logs. */
  | 'writerInferred'
  /** A line has bytes that aren't valid text in the file's encoding. */
  | 'notText'
  /** NUL bytes before or after a line were skipped. */
  | 'nulBytes'
  /** A line exceeds the maximum length, and was skipped. */
  | 'longLine'
  /** The file also has lines in another format, which weren't read. */
  | 'mixed'
  /** A timestamp is earlier than that of the previous line. */
  | 'clockBack'
  /** A message was received before it was sent, by more than the timestamps' precision. Either the clocks differ or a line is wrong. */
  | 'clocksDiffer'
  /** The files' times can't be compared, for example dates in one file and milliseconds since the start of a run in another. */
  | 'clocksUnlike'
  /** The file has too many lines, and the rest was skipped. */
  | 'tooMuch';

/** One kind of problem in one imported file. `line` is its first occurrence, and `count` is the number of occurrences. */
export interface ImportWarning extends LineRef {
  readonly kind: ImportWarningKind;
  readonly count: number;
  readonly archive?: ArchiveKind;
  /** For `unknownFormat`: the system that wrote the file, if it was recognised. */
  readonly system?: UnsupportedSystem;
  /** For `badField` and `misnamedField`: the name of the first invalid field. For `writerUnknown`: the group of an expression that didn't match. */
  readonly field?: string;
  /** For `mixed`: the format of the other lines. */
  readonly format?: LogFormatId;
  /** For `clockBack` and `clocksDiffer`: the largest difference, in ms. */
  readonly ms?: number;
}

/** Collects import warnings and merges those of the same kind and file, so that a million bad lines produce one warning. */
export class WarningCollector {
  readonly #warnings = new Map<string, { -readonly [K in keyof ImportWarning]: ImportWarning[K] }>();

  add(kind: ImportWarningKind, place: LineRef, details: Pick<ImportWarning, 'format' | 'ms' | 'archive' | 'field' | 'system'> = {}): void {
    const key = `${place.file} ${kind} ${details.format ?? ''}`;
    const known = this.#warnings.get(key);
    if (known === undefined) this.#warnings.set(key, { kind, file: place.file, line: place.line, count: 1, ...details });
    else {
      known.count += 1;
      if (details.ms !== undefined) known.ms = Math.max(details.ms, known.ms ?? 0);
    }
  }

  get all(): readonly ImportWarning[] {
    return [...this.#warnings.values()].toSorted((a, b) => a.file - b.file || a.line - b.line);
  }
}
