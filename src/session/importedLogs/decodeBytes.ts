/** Bytes of a file as text. */
import { type Decode, encodingOf } from '../../importers/lines.ts';
import type { Encoding } from '../../importers/foreignTrace.ts';

const decoders: Partial<Record<Encoding, TextDecoder>> = {};

/** Some versions of Node take Windows-1252 for Latin-1, which has no ’ and no €, unless it comes as a stream. */
export const decodeBytes: Decode = (bytes, encoding) =>
  (decoders[encoding] ??= new TextDecoder(encoding)).decode(bytes, { stream: encoding === 'windows-1252' });

/** The text of a whole file, in whichever encoding a spreadsheet or a shell has saved it. */
export function textOf(bytes: Uint8Array): string {
  return decodeBytes(bytes, encodingOf(bytes, bytes.length));
}

/** Code as editors and assistants hand it over: without a byte order mark, carriage returns, or a Markdown fence around all of it. */
export function plainCode(given: string): string {
  const text = given.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  const [, , fenced] = /^(`{3,}|~{3,})[^\n]*\n([^]*\n)\1$/.exec(text.trim()) ?? [];
  return fenced ?? text;
}

export async function fileText(file: Blob): Promise<string> {
  return textOf(new Uint8Array(await file.arrayBuffer()));
}
