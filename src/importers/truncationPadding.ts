// After logrotate's `copytruncate`, a program that doesn't append goes on writing at its old position. The file then starts with as
// many NUL bytes as it had bytes before.

/** So many bytes after the NULs decide whether text follows. */
export const TEXT_SAMPLE_BYTES = 256;
/** Tab, line feed, carriage return, and the escape of colour codes. */
const TEXT_CONTROLS: ReadonlySet<number> = new Set([9, 10, 13, 27]);

/** Returns the offset of the first byte from `from` on that isn't NUL, or the length if there is none. */
export function skipZeros(bytes: Uint8Array, from = 0): number {
  let at = from;
  while (at < bytes.length && bytes[at] === 0) at += 1;
  return at;
}

/** Returns whether the bytes start with NULs, and no binary data or UTF-16 follows those. */
export function mayBePaddedText(head: Uint8Array): boolean {
  const start = skipZeros(head);
  // Big-endian UTF-16 starts with a single NUL.
  return start > 1 && head.subarray(start, start + TEXT_SAMPLE_BYTES).every((byte) => byte >= 32 || TEXT_CONTROLS.has(byte));
}
