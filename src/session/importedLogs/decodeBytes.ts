// Decodes the bytes of users' files to text.

import { type TextDecodeFunction, detectEncoding } from '../../importers/lines.ts';
import type { TextEncoding } from '../../importers/importedTrace.ts';

const decoders: Partial<Record<TextEncoding, TextDecoder>> = {};

/**
 * Decodes bytes in the given encoding. Windows-1252 is decoded in streaming mode, because some versions of Node otherwise treat
 * it as Latin-1, which lacks ’ and €.
 */
export const decodeBytes: TextDecodeFunction = (bytes, encoding) =>
  (decoders[encoding] ??= new TextDecoder(encoding)).decode(bytes, { stream: encoding === 'windows-1252' });

/** Decodes a whole file after detecting its encoding, since spreadsheets and shells don't always save UTF-8. */
export function decodeFileBytes(bytes: Uint8Array): string {
  return decodeBytes(bytes, detectEncoding(bytes, bytes.length));
}

/** Reads a file as text, detecting its encoding. */
export async function readFileText(file: Blob): Promise<string> {
  return decodeFileBytes(new Uint8Array(await file.arrayBuffer()));
}
