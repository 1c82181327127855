/**
 * Embeds a run's share link in an exported image, and extracts it again. A PNG holds the link's URL fragment in a text chunk, and
 * an SVG in its metadata; links/link.ts decodes it like any other link. Many programs strip such text when they send or convert
 * an image, which then no longer contains the run.
 */
import { strFromU8, strToU8, unzlibSync } from 'fflate';
import { replaceInvalidXmlChars } from '../../base/xmlText.ts';

const PNG_SIGNATURE = Uint8Array.of(137, 80, 78, 71, 13, 10, 26, 10);
/** The keyword of the PNG text chunk that holds the run. */
const KEYWORD = 'Raft Playground run';
/** The length of the PNG signature and the IHDR chunk, after which text chunks may be inserted. */
const HEADER_END_OFFSET = 33;
/** The bytes that each chunk needs for its length, type and CRC. */
const CHUNK_OVERHEAD_BYTES = 12;
/** The limit for an inflated text chunk. Every valid link is shorter. */
const MAX_INFLATED_BYTES = 300_000;
const TEXT_CHUNK_TYPES: ReadonlySet<string> = new Set(['iTXt', 'tEXt', 'zTXt']);
const LINK_PATTERN = /#v\d{1,6}\.[a-z]{1,20}\.[\w-]+/;

export function isPng(bytes: Uint8Array): boolean {
  return PNG_SIGNATURE.every((byte, i) => bytes[i] === byte);
}

/** Returns a copy of `png` with two text chunks added: `run`, which is a link's URL fragment, and a description of the image. */
export function embedRunInPng(png: Uint8Array, run: string, description: string): Uint8Array<ArrayBuffer> {
  const chunks = [
    png.subarray(0, HEADER_END_OFFSET),
    textChunk(KEYWORD, run),
    textChunk('Description', replaceInvalidXmlChars(description)),
    png.subarray(HEADER_END_OFFSET),
  ];
  const whole = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
}

/**
 * Returns the URL fragment of the run that is embedded in a PNG or SVG file, or null if there is none. Accepts arbitrary bytes,
 * including a partial file.
 */
export function extractRunFromImage(picture: Uint8Array): string | null {
  const text = isPng(picture) ? findRunText(picture) : strFromU8(picture, true);
  return LINK_PATTERN.exec(text)?.[0] ?? null;
}

/** Builds an uncompressed iTXt chunk. */
function textChunk(keyword: string, text: string): Uint8Array {
  const data = strToU8(`iTXt${keyword}\0\0\0\0\0${text}`);
  const chunk = new Uint8Array(data.length + 8);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, data.length - 4);
  chunk.set(data, 4);
  view.setUint32(data.length + 4, crc32(data));
  return chunk;
}

/** Computes the CRC-32 that ends a PNG chunk. */
function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

function findRunText(png: Uint8Array): string {
  const view = new DataView(png.buffer, png.byteOffset, png.length);
  for (let at = PNG_SIGNATURE.length; at + CHUNK_OVERHEAD_BYTES <= png.length;) {
    const length = view.getUint32(at);
    const text = readRunChunk(strFromU8(png.subarray(at + 4, at + 8), true), png.subarray(at + 8, at + 8 + length));
    if (text !== null) return text;
    at += CHUNK_OVERHEAD_BYTES + length;
  }
  return '';
}

/**
 * Returns the chunk's text if it has the run's keyword, and otherwise null. All three types of text chunk are accepted, because
 * image programs may rewrite one as another.
 */
function readRunChunk(chunk: string, data: Uint8Array): string | null {
  if (!TEXT_CHUNK_TYPES.has(chunk)) return null;
  const end = data.indexOf(0);
  if (end !== KEYWORD.length || strFromU8(data.subarray(0, end), true) !== KEYWORD) return null;
  const body = data.subarray(end + 1);
  if (chunk === 'tEXt') return strFromU8(body, true);
  if (chunk === 'zTXt') return inflateText(body.subarray(1));
  const text = skipPastNul(skipPastNul(body.subarray(2)));
  return body[0] === 1 ? inflateText(text) : strFromU8(text, true);
}

function skipPastNul(bytes: Uint8Array): Uint8Array {
  return bytes.subarray(bytes.indexOf(0) + 1);
}

function inflateText(bytes: Uint8Array): string {
  try {
    return strFromU8(unzlibSync(bytes, { out: new Uint8Array(MAX_INFLATED_BYTES) }), true);
  } catch {
    return '';
  }
}
