/**
 * Embeds a run's share link in an exported image, and extracts it again. A PNG holds the link's URL fragment in a text chunk, and
 * an SVG in its metadata; links/link.ts decodes it like any other link. Many programs strip such text when they send or convert
 * an image, which then no longer contains the run.
 */
import { strFromU8, strToU8, unzlibSync } from 'fflate';
import { replaceInvalidXmlChars } from '../../base/xmlText.ts';

const SIGNATURE = Uint8Array.of(137, 80, 78, 71, 13, 10, 26, 10);
/** The keyword of the PNG text chunk that holds the run. */
const KEYWORD = 'Raft Playground run';
/** The length of the PNG signature and the IHDR chunk, after which text chunks may be inserted. */
const AFTER_HEADER = 33;
/** The bytes that each chunk needs for its length, type and CRC. */
const AROUND = 12;
/** The limit for an inflated text chunk. Every valid link is shorter. */
const TEXT_MAX = 300_000;
const TEXTS: ReadonlySet<string> = new Set(['iTXt', 'tEXt', 'zTXt']);
const RUN = /#v\d{1,6}\.[a-z]{1,20}\.[\w-]+/;

export function isPng(bytes: Uint8Array): boolean {
  return SIGNATURE.every((byte, i) => bytes[i] === byte);
}

/** Returns a copy of `png` with two text chunks added: `run`, which is a link's URL fragment, and a description of the image. */
export function withRun(png: Uint8Array, run: string, description: string): Uint8Array<ArrayBuffer> {
  const parts = [
    png.subarray(0, AFTER_HEADER),
    textPart(KEYWORD, run),
    textPart('Description', replaceInvalidXmlChars(description)),
    png.subarray(AFTER_HEADER),
  ];
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/**
 * Returns the URL fragment of the run that is embedded in a PNG or SVG file, or null if there is none. Accepts arbitrary bytes,
 * including a partial file.
 */
export function runIn(picture: Uint8Array): string | null {
  const text = isPng(picture) ? pngText(picture) : strFromU8(picture, true);
  return RUN.exec(text)?.[0] ?? null;
}

/** Builds an uncompressed iTXt chunk. */
function textPart(keyword: string, text: string): Uint8Array {
  const data = strToU8(`iTXt${keyword}\0\0\0\0\0${text}`);
  const part = new Uint8Array(data.length + 8);
  const view = new DataView(part.buffer);
  view.setUint32(0, data.length - 4);
  part.set(data, 4);
  view.setUint32(data.length + 4, checksum(data));
  return part;
}

/** Computes the CRC-32 that ends a PNG chunk. */
function checksum(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

function pngText(png: Uint8Array): string {
  const view = new DataView(png.buffer, png.byteOffset, png.length);
  for (let at = SIGNATURE.length; at + AROUND <= png.length;) {
    const length = view.getUint32(at);
    const text = textOf(strFromU8(png.subarray(at + 4, at + 8), true), png.subarray(at + 8, at + 8 + length));
    if (text !== null) return text;
    at += AROUND + length;
  }
  return '';
}

/**
 * Returns the chunk's text if it has the run's keyword, and otherwise null. All three types of text chunk are accepted, because
 * image programs may rewrite one as another.
 */
function textOf(part: string, data: Uint8Array): string | null {
  if (!TEXTS.has(part)) return null;
  const end = data.indexOf(0);
  if (end !== KEYWORD.length || strFromU8(data.subarray(0, end), true) !== KEYWORD) return null;
  const said = data.subarray(end + 1);
  if (part === 'tEXt') return strFromU8(said, true);
  if (part === 'zTXt') return unpacked(said.subarray(1));
  const text = afterZero(afterZero(said.subarray(2)));
  return said[0] === 1 ? unpacked(text) : strFromU8(text, true);
}

function afterZero(bytes: Uint8Array): Uint8Array {
  return bytes.subarray(bytes.indexOf(0) + 1);
}

function unpacked(bytes: Uint8Array): string {
  try {
    return strFromU8(unzlibSync(bytes, { out: new Uint8Array(TEXT_MAX) }), true);
  } catch {
    return '';
  }
}
