/** Lines of a text that is given as bytes, in blocks, so that a long one can be put down in between. */
import type { Pieces } from '../base/pieces.ts';
import type { Encoding, ForeignFile } from './foreignTrace.ts';

/**
 * Bytes as text; what is none becomes U+FFFD, and a mark of the byte order stays away. Plain ECMAScript has no
 * decoder, but browsers and Node have: `(bytes, encoding) => new TextDecoder(encoding).decode(bytes)`.
 */
export type Decode = (bytes: Uint8Array, encoding: Encoding) => string;

const BLOCK = 1 << 20;
/** Longer lines are no log's. */
const LINE_MAX = 1 << 23;
/** More lines aren't read. */
export const LINES_MAX = 5_000_000;

const LF = 10;
const CR = 13;

export interface LineEater {
  /** `text` has neither LF nor CR LF at its end. */
  line(text: string, number: number): void;
  /** What was wrong with a line. `tooMuch`: it and everything after it are left out. */
  complain(kind: 'notText' | 'longLine' | 'tooMuch', number: number): void;
}

export interface ReadLines {
  readonly starts: Uint32Array;
  /** The last line has no line break: it may be half. */
  readonly isOpen: boolean;
}

/**
 * UTF-16 is told by the mark of the byte order, or by its zeros in every second place. What else isn't UTF-8 is Windows-1252.
 * @param within how many bytes are looked at
 */
export function encodingOf(bytes: Uint8Array, within = 1 << 16): Encoding {
  const [a, b] = bytes;
  if (a === 0xff && b === 0xfe) return 'utf-16le';
  if (a === 0xfe && b === 0xff) return 'utf-16be';
  const head = bytes.subarray(0, 64);
  const zeros = [0, 1].map((side) => head.filter((byte, i) => i % 2 === side && byte === 0).length);
  const enough = head.length / 2 - 4;
  if (head.length < 16 || Math.max(...zeros) < enough) return isUtf8(bytes.subarray(0, within)) ? 'utf-8' : 'windows-1252';
  return (zeros[1] ?? 0) >= enough ? 'utf-16le' : 'utf-16be';
}

/** By most of its characters beyond ASCII: a text may be damaged in one place, or cut inside its last character. */
function isUtf8(bytes: Uint8Array): boolean {
  let lead = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte < 0x80) continue;
    const more = byte < 0xc2 || byte > 0xf4 ? 0 : byte < 0xe0 ? 1 : byte < 0xf0 ? 2 : 3;
    const isWhole = more > 0 && bytes.subarray(at + 1, at + 1 + more).every((next) => next >> 6 === 2);
    if (isWhole) at += more;
    if (at < bytes.length) lead += isWhole ? 1 : -1;
  }
  return lead >= 0;
}

/** Feeds every line to `eater`; yields how many bytes are done. */
export function* eatLines(bytes: Uint8Array, encoding: Encoding, decode: Decode, eater: LineEater): Pieces<number, ReadLines> {
  const starts = new Starts();
  let from = 0;
  while (from < bytes.length) {
    const end = endOfBlock(bytes, from, encoding);
    if (end - from > LINE_MAX) {
      starts.add(from);
      eater.complain('longLine', starts.count);
    } else eatBlock(bytes.subarray(from, end), from, encoding, decode, eater, starts);
    from = end;
    if (starts.count >= LINES_MAX && from < bytes.length) {
      eater.complain('tooMuch', starts.count + 1);
      break;
    }
    yield from;
  }
  const last = decode(bytes.subarray(Math.max(0, from - widthOf(encoding)), from), encoding);
  return { starts: starts.closed(from), isOpen: from > 0 && last !== '\n' };
}

/** The text of a line, as it stands in the file; empty when there is no such line. */
export function textOf(
  { lineStarts, firstLine, encoding }: Pick<ForeignFile, 'lineStarts' | 'firstLine' | 'encoding'>,
  bytes: Uint8Array,
  line: number,
  decode: Decode,
): string {
  const from = lineStarts[line - firstLine];
  const to = lineStarts[line - firstLine + 1];
  if (from === undefined || to === undefined) return '';
  return decode(bytes.subarray(from, Math.min(to, from + LINE_MAX)), encoding).replace(/\r?\n$/, '');
}

/** The number of the last line that was read; the one before the first: none was. */
export function lastLineOf({ lineStarts, firstLine }: Pick<ForeignFile, 'lineStarts' | 'firstLine'>): number {
  return firstLine + lineStarts.length - 2;
}

/** The end of the last whole line within a block, or of the first if it is longer than that. */
function endOfBlock(bytes: Uint8Array, from: number, encoding: Encoding): number {
  if (from + BLOCK >= bytes.length) return bytes.length;
  const step = widthOf(encoding);
  for (let at = from + BLOCK; at > from; at -= step) {
    const lf = bytes.lastIndexOf(LF, at - 1);
    if (lf < from) break;
    at = lf - ((lf - from) % step) + step;
    if (lineEnd(bytes, at - step, encoding) === at) return at;
  }
  return lineEnd(bytes, from + BLOCK - (BLOCK % step), encoding);
}

/** Where the line ends in which `from` lies, its line break included. `from` is the beginning of a character. */
function lineEnd(bytes: Uint8Array, from: number, encoding: Encoding): number {
  if (widthOf(encoding) === 1) {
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

/** The bytes of a line break. */
export function widthOf(encoding: Encoding): 1 | 2 {
  return encoding === 'utf-16le' || encoding === 'utf-16be' ? 2 : 1;
}

function eatBlock(block: Uint8Array, offset: number, encoding: Encoding, decode: Decode, eater: LineEater, starts: Starts): void {
  const text = decode(block, encoding);
  // Where every byte is a character, a line begins at the same place in both.
  const isPlain = text.length === block.length;
  const isClean = !text.includes('\uFFFD') && !text.includes('\0');
  let byte = 0;
  for (let from = 0; from < text.length;) {
    const lf = text.indexOf('\n', from);
    const end = lf < 0 ? text.length : lf;
    starts.add(offset + (isPlain ? from : byte));
    const line = text.slice(from, end > from && text.charCodeAt(end - 1) === CR ? end - 1 : end);
    if (!isClean && (line.includes('\uFFFD') || line.includes('\0'))) eater.complain('notText', starts.count);
    eater.line(line, starts.count);
    // Most lines are plain in any block, and their end needs no search.
    if (!isPlain) byte = encoding === 'utf-8' && block[byte + end - from] === LF ? byte + end - from + 1 : lineEnd(block, byte, encoding);
    from = end + 1;
  }
}

/** A list of places that grows without being copied for each. */
class Starts {
  count = 0;
  #places = new Uint32Array(1024);

  add(place: number): void {
    if (this.count === this.#places.length) {
      const larger = new Uint32Array(2 * this.count);
      larger.set(this.#places);
      this.#places = larger;
    }
    this.#places[this.count] = place;
    this.count += 1;
  }

  closed(end: number): Uint32Array {
    this.add(end);
    return this.#places.slice(0, this.count);
  }
}
