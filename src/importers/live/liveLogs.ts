// Holds the text of logs that are still being written, in bounded memory. Nothing is parsed incrementally: each look at the logs
// imports the retained text again, so the result can't depend on the order or the pieces in which the files grew.

import type { LogCheckId } from '../checks/checkVerdict.ts';
import { sourceLineOf, type TextDecodeFunction } from '../lines.ts';
import { firstLinesOfFile } from '../sniff.ts';
import { GrowingFile, type RetainedLine } from './growingFile.ts';
import { keepNewestLines, type LiveLogLimits } from './oldestLines.ts';
import { type ClassifiedLine, classifyLines, eventTimes, summariseQuietStretches } from './quietStretches.ts';
import { type CheckedLogs, checkLiveSnapshot, type LiveLogSnapshot, type LiveLogStatus, type LogImportFunction } from './snapshot.ts';
import { TailSplitter } from './tailSplitter.ts';

/** So much text can be imported several times a second. */
const DEFAULT_LIMITS: LiveLogLimits = { lines: 20_000, bytes: 6_000_000 };
/** The limits are enforced after at most this many bytes. */
const SLICE_BYTES = 1 << 16;
/** The share of each file's lines, at its end, that is never summarised. */
const NEWEST_SHARE = 0.05;
/** The share of the limits that may stay in use when they are reached. */
const RETAINED_SHARE = 0.4;
/** A summary with a larger share of the lines isn't worth the import that verifies it. */
const MAX_SUMMARY_SHARE = 2 / 3;
/** The longest intervals of a summary, tried in turn. The second keeps repeated connection errors close enough to be one absence. */
const MAX_INTERVALS_MS = [Infinity, 16_384];

/** Receives the bytes of one file or pipe. */
export interface LiveLogInput {
  /** Adds bytes, which the caller must not change afterwards. */
  write(bytes: Uint8Array): void;
  /** Declares that the file was rotated or truncated, so that the next bytes start a line. */
  restart(): void;
  end(): void;
}

type LinesByFile = readonly (readonly RetainedLine[])[];
const countLines = (files: LinesByFile): number => files.reduce((sum, { length }) => sum + length, 0);

export class LiveLogs {
  /** Increases with every change of the input. */
  version = 0;
  onChange: (() => void) | undefined;
  /** Is called with the findings in all retained lines, just before the oldest are discarded. */
  onDiscard: ((checked: CheckedLogs) => void) | undefined;
  readonly #files: GrowingFile[] = [];
  readonly #importFiles: LogImportFunction;
  readonly #decode: TextDecodeFunction;
  readonly #limits: LiveLogLimits;
  readonly #removed = { summarisedLines: 0, discardedLines: 0, discardedChanges: 0 };
  readonly #discardedViolations = new Set<LogCheckId>();
  #openInputs = 0;

  constructor(importFiles: LogImportFunction, decode: TextDecodeFunction, limits = DEFAULT_LIMITS) {
    this.#importFiles = importFiles;
    this.#decode = decode;
    this.#limits = limits;
  }

  /** Adds an input. The logs have ended when all inputs have. */
  open(name: string): LiveLogInput {
    const addFile = (fileName: string): GrowingFile => {
      const file = new GrowingFile(fileName);
      this.#files.push(file);
      return file;
    };
    const splitter = new TailSplitter(name, addFile, this.#decode);
    this.#openInputs += 1;
    return {
      write: (bytes) => {
        for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
          splitter.write(bytes.subarray(at, at + SLICE_BYTES));
          if (this.#sum(({ lines }) => lines.length) > this.#limits.lines || this.#sum(({ size }) => size) > this.#limits.bytes)
            this.#shrink();
        }
        this.#markChanged();
      },
      restart: () => {
        splitter.endLines('abandonLine');
        this.#markChanged();
      },
      end: () => {
        splitter.endLines('finishLine');
        this.#openInputs -= 1;
        this.#markChanged();
      },
    };
  }

  get status(): LiveLogStatus {
    return {
      ...this.#removed,
      hasEnded: this.#openInputs === 0,
      receivedLines: this.#sum((file) => file.receivedLines),
      unreadLines: this.#sum((file) => file.unreadLines),
      discardedViolations: [...this.#discardedViolations],
    };
  }

  snapshot(): LiveLogSnapshot {
    return { status: this.status, files: this.#files.map((file) => file.snapshot()) };
  }

  check(): CheckedLogs {
    return checkLiveSnapshot(this.snapshot(), this.#importFiles);
  }

  /** Checks the complete lines so far as if the inputs had ended, since a file never does. */
  checkFinally(): CheckedLogs {
    return checkLiveSnapshot({ ...this.snapshot(), status: { ...this.status, hasEnded: true } }, this.#importFiles);
  }

  #markChanged(): void {
    this.version += 1;
    this.onChange?.();
  }

  #checkOnly(lines: LinesByFile): CheckedLogs {
    return checkLiveSnapshot({ status: this.status, files: this.#files.map((file, i) => file.snapshot(lines[i])) }, this.#importFiles);
  }

  #sum(valueOf: (file: GrowingFile) => number): number {
    return this.#files.reduce((sum, file) => sum + valueOf(file), 0);
  }

  /** Makes room by summarising quiet stretches, and if that isn't enough, by discarding the oldest lines. */
  #shrink(): void {
    const before = this.check();
    this.#files.forEach((file, i) => {
      const format = before.trace.files[i]?.format ?? null;
      if (format !== null && file.detected.format === undefined)
        file.detected = { format, head: firstLinesOfFile(file.snapshot().bytes, this.#decode) };
    });
    const all = classifyLines(this.#files, before.trace, this.#decode);
    const summary = this.#summarise(all, before);
    const kept = keepNewestLines(summary, { lines: this.#limits.lines * RETAINED_SHARE, bytes: this.#limits.bytes * RETAINED_SHARE });
    if (countLines(kept) < countLines(summary)) this.#recordDiscardedFindings(before, kept);
    this.#removed.summarisedLines += countLines(all) - countLines(summary);
    this.#removed.discardedLines += countLines(summary) - countLines(kept);
    this.#files.forEach((file, i) => file.retain(kept[i] ?? []));
  }

  /** Returns a summary that has the same findings as all lines, or else all lines. */
  #summarise(all: ClassifiedLine[][], before: CheckedLogs): ClassifiedLine[][] {
    const times = eventTimes(before.trace);
    for (const intervalMs of MAX_INTERVALS_MS) {
      const summary = all.map((lines) => summariseQuietStretches(lines, times, Math.ceil(NEWEST_SHARE * lines.length), intervalMs));
      if (countLines(summary) > MAX_SUMMARY_SHARE * countLines(all)) break;
      if (findingsOf(this.#checkOnly(summary)) === findingsOf(before)) return summary;
    }
    return all;
  }

  #recordDiscardedFindings(checked: CheckedLogs, kept: LinesByFile): void {
    const firstLines = kept.map((lines) => lines[0]?.number ?? Infinity);
    const isWaiting = checked.verdicts.some((verdict) => verdict.result === 'undecided' && verdict.why === 'linesMayBeLate');
    const before = isWaiting ? checkLiveSnapshot(this.snapshot(), this.#importFiles, firstLines) : checked;
    this.onDiscard?.(before);
    const { events, files, why } = before.trace;
    const firstKept = events.findIndex((event) => sourceLineOf(files, event) >= (firstLines[event.file] ?? Infinity));
    for (const { changes, isTimed } of why) {
      const keptFrom = firstKept < 0 ? Infinity : isTimed ? (events.get(firstKept)?.time ?? 0) : firstKept;
      this.#removed.discardedChanges += changes.filter(({ until }) => until <= keptFrom).length;
    }
    const violated = violatedChecks(before);
    const remaining = violated.length === 0 ? [] : violatedChecks(this.#checkOnly(kept));
    for (const check of violated) if (!remaining.includes(check)) this.#discardedViolations.add(check);
  }
}

const violatedChecks = ({ verdicts }: CheckedLogs): LogCheckId[] =>
  verdicts.flatMap(({ check, result }) => (result === 'violated' ? check : []));

/** Returns what a summary must not change, as a text for comparing. */
function findingsOf({ trace, verdicts }: CheckedLogs): string {
  return JSON.stringify([
    verdicts.map((verdict) => verdict.result === 'violated' && verdict.count),
    trace.why.map(({ changes, memberStates }) => [
      changes.map(({ from, to, term, cause, certain, delay }) => [from, to, term, cause, certain, delay?.cause, delay?.certain]),
      memberStates.map(({ member, state, certain }) => [member, state, certain]),
    ]),
  ]);
}
