// After logrotate's `copytruncate`, a program that doesn't append goes on writing at its old position. The file then starts with as
// many NUL bytes as it had bytes before. A power loss leaves NULs too, in place of the lines that hadn't reached the disk.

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

/** Fewer NULs in the middle of a line may be part of a logged value. */
const PADDING = '\0'.repeat(16);

/** Removes the NULs around a line. If a run of them follows the start of another line, drops that too, and sets `isTorn`. */
export function stripPadding(line: string): { readonly text: string; readonly isTorn: boolean } {
  let [from, to] = [0, line.length];
  while (line[from] === '\0') from += 1;
  while (to > from && line[to - 1] === '\0') to -= 1;
  const text = line.slice(from, to);
  const run = text.lastIndexOf(PADDING);
  return { text: run < 0 ? text : text.slice(run + PADDING.length), isTorn: run >= 0 };
}
