/** Tells packed files by their first bytes. */

/** Where each has which bytes. */
const MARKS = [
  ['gzip', 0, '\u001F\u008B'],
  ['zip', 0, 'PK\u0003\u0004'],
  ['tar', 257, 'ustar\0'],
  ['tar', 257, 'ustar  \0'],
  ['xz', 0, '\u00FD7zXZ'],
  ['zstd', 0, '(\u00B5/\u00FD'],
  ['bzip2', 4, '1AY&SY'],
  ['lz4', 0, '\u0004"M\u0018'],
  ['7z', 0, '7z\u00BC\u00AF'],
  ['rar', 0, 'Rar!\u001A'],
  ['journal', 0, 'LPKSHHRH'],
] as const;

export type ArchiveKind = (typeof MARKS)[number][0];

export function archiveKind(bytes: Uint8Array): ArchiveKind | null {
  return MARKS.find(([, at, mark]) => String.fromCharCode(...bytes.subarray(at, at + mark.length)) === mark)?.[0] ?? null;
}
