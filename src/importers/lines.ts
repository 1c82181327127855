/**
 * Splits a file's bytes into lines and detects their text encoding. The bytes are processed in blocks of about 1 MB, so that
 * reading a large file can be paused or cancelled between blocks.
 */
import { NumberColumn } from './numberColumn.ts';
import type { Resumable } from '../base/resumable.ts';
import type { TextEncoding, ImportedFile } from './importedTrace.ts';
import type { LineRef } from './references.ts';
import { stripPadding } from './truncationPadding.ts';

/**
 * Decodes bytes to text, replacing invalid bytes with U+FFFD and dropping a byte order mark. The caller supplies this function,
 * because plain ECMAScript has no decoder. In browsers and Node it can be
 * `(bytes, encoding) => new TextDecoder(encoding).decode(bytes)`.
 */
export type TextDecodeFunction = (bytes: Uint8Array, encoding: TextEncoding) => string;

const BLOCK_BYTES = 1 << 20;
/** Longer lines can't be log lines, and are skipped. */
const MAX_LINE_BYTES = 1 << 23;
/** The maximum number of lines to read. The rest of the input is skipped with a warning. */
export const MAX_IMPORTED_LINES = 5_000_000;

const LF = 10;
const CR = 13;

/** Receives the lines of a file from `scanLines`. Line numbers start at 1. */
export interface ScannedLineHandler {
  /** Called for each line. `text` doesn't include the line break (LF or CR LF). */
  line(text: string, number: number): void;
  /** Called when a line has a problem. `tooMuch` means that this line and all later ones are skipped. */
  warn(kind: 'notText' | 'nulBytes' | 'halfLine' | 'longLine' | 'tooMuch', number: number): void;
}

/** The result of `scanLines`. `starts` has the byte offset of each line, plus one offset for the end. */
export interface LineOffsets {
  readonly starts: Uint32Array;
  /** True if the last line has no line break, and so may be truncated. */
  readonly isOpen: boolean;
}

/**
 * Detects the text encoding of `bytes`. UTF-16 is recognised by its byte order mark, or by a zero in every second byte. Anything
 * else is UTF-8 if it is mostly valid as such, and otherwise Windows-1252.
 * @param sampleSize the number of bytes to examine for UTF-8
 */
export function detectEncoding(bytes: Uint8Array, sampleSize = 1 << 16): TextEncoding {
  const [a, b] = bytes;
  if (a === 0xff && b === 0xfe) return 'utf-16le';
  if (a === 0xfe && b === 0xff) return 'utf-16be';
  const head = bytes.subarray(0, 64);
  const zeros = [0, 1].map((side) => head.filter((byte, i) => i % 2 === side && byte === 0).length);
  const enough = head.length / 2 - 4;
  if (head.length < 16 || Math.max(...zeros) < enough) return isUtf8(bytes.subarray(0, sampleSize)) ? 'utf-8' : 'windows-1252';
  return (zeros[1] ?? 0) >= enough ? 'utf-16le' : 'utf-16be';
}

/** Returns whether at least half of the non-ASCII sequences are valid UTF-8. This tolerates local damage and a truncated last character. */
function isUtf8(bytes: Uint8Array): boolean {
  let validSurplus = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte < 0x80) continue;
    const more = byte < 0xc2 || byte > 0xf4 ? 0 : byte < 0xe0 ? 1 : byte < 0xf0 ? 2 : 3;
    const isWhole = more > 0 && bytes.subarray(at + 1, at + 1 + more).every((next) => next >> 6 === 2);
    if (isWhole) at += more;
    if (at < bytes.length) validSurplus += isWhole ? 1 : -1;
  }
  return validSurplus >= 0;
}

/** Passes each line of `bytes` to `handler`, and returns the line offsets. Yields the number of bytes processed after each block. */
export function* scanLines(
  bytes: Uint8Array,
  encoding: TextEncoding,
  decode: TextDecodeFunction,
  handler: ScannedLineHandler,
): Resumable<number, LineOffsets> {
  const starts = new NumberColumn(Uint32Array);
  let from = 0;
  while (from < bytes.length) {
    const end = endOfBlock(bytes, from, encoding);
    if (end - from > MAX_LINE_BYTES) {
      starts.push(from);
      const text = decode(readablePart(bytes.subarray(from, end)), encoding).replace(/\r?\n$/, '');
      if (text.startsWith('\0')) {
        handler.line(repairLine(text, starts.length, handler), starts.length);
        if (bytes[from] !== 0) handler.warn('halfLine', starts.length);
      } else handler.warn('longLine', starts.length);
    } else scanBlock(bytes.subarray(from, end), from, encoding, decode, handler, starts);
    from = end;
    if (starts.length >= MAX_IMPORTED_LINES && from < bytes.length) {
      handler.warn('tooMuch', starts.length + 1);
      break;
    }
    yield from;
  }
  const last = decode(bytes.subarray(Math.max(0, from - bytesPerCodeUnit(encoding)), from), encoding);
  starts.push(from);
  return { starts: starts.trim(), isOpen: from > 0 && last !== '\n' };
}

/** Returns the raw text of a line without its line break, or an empty string if there is no such line. */
export function lineText(
  { lineStarts, firstLine, encoding }: Pick<ImportedFile, 'lineStarts' | 'firstLine' | 'encoding'>,
  bytes: Uint8Array,
  line: number,
  decode: TextDecodeFunction,
): string {
  const from = lineStarts[line - firstLine];
  const to = lineStarts[line - firstLine + 1];
  if (from === undefined || to === undefined) return '';
  return stripPadding(decode(readablePart(bytes.subarray(from, to)), encoding).replace(/\r?\n$/, '')).text;
}

/** Shortens a line that is too long: to its end if NULs precede that, else to its start. */
function readablePart(line: Uint8Array): Uint8Array {
  if (line.length <= MAX_LINE_BYTES) return line;
  const end = line.subarray(-BLOCK_BYTES);
  return end[0] === 0 && end[1] === 0 ? end : line.subarray(0, MAX_LINE_BYTES);
}

/** Warns of a line's damage, and returns what can be read of it. */
function repairLine(line: string, number: number, handler: ScannedLineHandler): string {
  const { text, isTorn } = stripPadding(line);
  if (text.length < line.length) handler.warn('nulBytes', number);
  if (isTorn) handler.warn('halfLine', number);
  if (text.includes('\uFFFD') || text.includes('\0')) handler.warn('notText', number);
  return text;
}

/** Returns the number of the last line that was read from the file, or `firstLine - 1` if none was. */
export function lastLineNumber({ lineStarts, firstLine }: Pick<ImportedFile, 'lineStarts' | 'firstLine'>): number {
  return firstLine + lineStarts.length - 2;
}

/** Returns the number to display for a line. It differs from `line` only in followed logs from which lines were left out. */
export function sourceLineOf(files: readonly ImportedFile[], { file, line }: LineRef): number {
  const { sourceLines, firstLine = 1 } = files[file] ?? {};
  return sourceLines?.[line - firstLine] ?? line;
}

/** Returns the end of the last complete line in the block at `from`, or the end of the first line if that is longer than a block. */
function endOfBlock(bytes: Uint8Array, from: number, encoding: TextEncoding): number {
  if (from + BLOCK_BYTES >= bytes.length) return bytes.length;
  const step = bytesPerCodeUnit(encoding);
  for (let at = from + BLOCK_BYTES; at > from; at -= step) {
    const lf = bytes.lastIndexOf(LF, at - 1);
    if (lf < from) break;
    at = lf - ((lf - from) % step) + step;
    if (lineEnd(bytes, at - step, encoding) === at) return at;
  }
  return lineEnd(bytes, from + BLOCK_BYTES - (BLOCK_BYTES % step), encoding);
}

/** Returns the offset just after the line that contains `from`, including its line break. `from` must be on a character boundary. */
function lineEnd(bytes: Uint8Array, from: number, encoding: TextEncoding): number {
  if (bytesPerCodeUnit(encoding) === 1) {
    const lf = bytes.indexOf(LF, from);
    return lf < 0 ? bytes.length : lf + 1;
  }
  const low = encoding === 'utf-16le' ? 0 : 1;
  for (let lf = bytes.indexOf(LF, from); lf >= 0; lf = bytes.indexOf(LF, lf + 1)) {
    const at = lf - low;
    if ((at - from) % 2 === 0 && bytes[lf + 1 - 2 * low] === 0) return at + 2;
  }
  return bytes.length;
}

/** Returns the size of one code unit in bytes, which is also the size of a line feed. */
export function bytesPerCodeUnit(encoding: TextEncoding): 1 | 2 {
  return encoding === 'utf-16le' || encoding === 'utf-16be' ? 2 : 1;
}

function scanBlock(
  block: Uint8Array,
  offset: number,
  encoding: TextEncoding,
  decode: TextDecodeFunction,
  handler: ScannedLineHandler,
  starts: NumberColumn<Uint32Array>,
): void {
  const text = decode(block, encoding);
  // If every character is one byte, offsets in the text equal offsets in the block.
  const isPlain = text.length === block.length;
  const isClean = !text.includes('\uFFFD') && !text.includes('\0');
  let byte = 0;
  for (let from = 0; from < text.length;) {
    const lf = text.indexOf('\n', from);
    const end = lf < 0 ? text.length : lf;
    starts.push(offset + (isPlain ? from : byte));
    const line = text.slice(from, end > from && text.charCodeAt(end - 1) === CR ? end - 1 : end);
    handler.line(isClean ? line : repairLine(line, starts.length, handler), starts.length);
    // Fast path: most lines are pure ASCII even in such a block, so their end needs no search.
    if (!isPlain) byte = encoding === 'utf-8' && block[byte + end - from] === LF ? byte + end - from + 1 : lineEnd(block, byte, encoding);
    from = end + 1;
  }
}
