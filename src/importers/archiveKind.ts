/** Detects archives and compressed files by their magic bytes, and defines the limits for unpacking them. */

/** Limits on the entries, total bytes and nesting depth of one unpacking, since a few kilobytes can expand to terabytes. */
export const ARCHIVE_LIMITS = { entries: 5000, bytes: 2e9, depth: 4 } as const;

export type ArchiveLimit = keyof typeof ARCHIVE_LIMITS;

/**
 * Returns the marker that is put in front of an archive that exceeds a limit. The reason has to be stored in the bytes, because
 * only a file's name and bytes are sent to the worker, saved for a reload, and unpacked again when more files are added.
 */
export function archiveLimitExceededMarker(limit: ArchiveLimit): string {
  return `\0archive past the limit of ${limit}\0`;
}

/** Each row has a kind of archive, a byte offset, and the bytes that are found at that offset. */
const MAGIC_BYTES = [
  ['tooManyEntries', 0, archiveLimitExceededMarker('entries')],
  ['tooLarge', 0, archiveLimitExceededMarker('bytes')],
  ['tooDeep', 0, archiveLimitExceededMarker('depth')],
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

/** An archive or compression format, or the limit that an archive exceeded (see `archiveLimitExceededMarker`). */
export type ArchiveKind = (typeof MAGIC_BYTES)[number][0];

/** Returns the kind of archive that `bytes` start with, or null if they aren't an archive. */
export function detectArchiveKind(bytes: Uint8Array): ArchiveKind | null {
  return (
    MAGIC_BYTES.find(
      ([, at, mark]) => bytes[at] === mark.charCodeAt(0) && String.fromCharCode(...bytes.subarray(at, at + mark.length)) === mark,
    )?.[0] ?? null
  );
}
