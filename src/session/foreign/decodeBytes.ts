/** Bytes of a file as text. */
import { type Decode, encodingOf } from '../../importers/lines.ts';
import type { Encoding } from '../../importers/trace.ts';

const decoders: Partial<Record<Encoding, TextDecoder>> = {};

export const decodeBytes: Decode = (bytes, encoding) => (decoders[encoding] ??= new TextDecoder(encoding)).decode(bytes);

/** The text of a whole file, in whichever encoding a spreadsheet or a shell has saved it. */
export function textOf(bytes: Uint8Array): string {
  return decodeBytes(bytes, encodingOf(bytes, bytes.length));
}
