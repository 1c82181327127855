/** Assembles the bytes of one followed file into complete lines, and holds those that are retained. */
import { skipZeros } from '../truncationPadding.ts';
import type { RetainedLogFile } from './snapshot.ts';

export const LINE_FEED = 10;
/** A longer line is skipped, so that input without line breaks can't fill the memory. */
export const MAX_LIVE_LINE_BYTES = 1 << 20;

export interface RetainedLine {
  /** The line, with its line break. */
  readonly bytes: Uint8Array;
  /** Its number among all lines of the file, from 1. */
  readonly number: number;
}

/** Returns a copy of the parts, joined. */
export function concatBytes(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

export class GrowingFile {
  readonly name: string;
  lines: RetainedLine[] = [];
  /** The size of `lines` in bytes. */
  size = 0;
  receivedLines = 0;
  unreadLines = 0;
  /** What was detected before any line was removed, since the remaining lines may not reveal it. */
  detected: Pick<RetainedLogFile, 'format' | 'head'> = {};
  /** The parts of the line that is being written. */
  #unfinished: Uint8Array[] = [];
  #unfinishedSize = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** Adds bytes, which the caller must not change afterwards. */
  write(bytes: Uint8Array): void {
    for (let from = 0; from < bytes.length;) {
      if (this.#unfinishedSize === 0) from = skipZeros(bytes, from);
      if (from === bytes.length) return;
      const to = bytes.indexOf(LINE_FEED, from) + 1 || bytes.length;
      this.#unfinishedSize += to - from;
      if (this.#unfinishedSize <= MAX_LIVE_LINE_BYTES) this.#unfinished.push(bytes.subarray(from, to));
      if (bytes[to - 1] === LINE_FEED) this.finishLine();
      from = to;
    }
  }

  /** Takes the unfinished line as it is. */
  finishLine(): void {
    if (this.#unfinishedSize === 0) return;
    if (this.#unfinishedSize > MAX_LIVE_LINE_BYTES) return this.abandonLine();
    const [first, second] = this.#unfinished;
    const bytes = first !== undefined && second === undefined ? first : concatBytes(this.#unfinished);
    this.lines.push({ bytes, number: this.receivedLines + 1 });
    this.size += bytes.length;
    this.#startNextLine();
  }

  /** Skips the unfinished line. Half a line can't be read, because a truncated number looks like another number. */
  abandonLine(): void {
    if (this.#unfinishedSize === 0) return;
    this.unreadLines += 1;
    this.#startNextLine();
  }

  /** Takes back the line break that was written last. */
  reopenLine(): void {
    const last = this.lines.at(-1);
    if (last?.number !== this.receivedLines || this.#unfinishedSize > 0) return;
    this.lines.pop();
    this.size -= last.bytes.length;
    this.receivedLines -= 1;
    this.write(last.bytes.subarray(0, -1));
  }

  /** Keeps only these lines. They are copied, because each would otherwise keep a whole chunk of the input in memory. */
  retain(lines: readonly RetainedLine[]): void {
    const copy = concatBytes(lines.map(({ bytes }) => bytes));
    let at = 0;
    this.lines = lines.map(({ bytes, number }) => ({ bytes: copy.subarray(at, (at += bytes.length)), number }));
    this.size = copy.length;
  }

  snapshot(lines: readonly RetainedLine[] = this.lines): RetainedLogFile {
    const [first = 1, last = 0] = [lines[0]?.number, lines.at(-1)?.number];
    return {
      name: this.name,
      bytes: concatBytes(lines.map(({ bytes }) => bytes)),
      ...this.detected,
      ...(first > 1 && { firstLine: first }),
      ...(last - first >= lines.length && { sourceLines: lines.map(({ number }) => number) }),
    };
  }

  #startNextLine(): void {
    this.receivedLines += 1;
    this.#unfinished = [];
    this.#unfinishedSize = 0;
  }
}
