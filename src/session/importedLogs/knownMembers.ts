/** A short range of a server's log rarely says who wrote it. This file finds that out from the lines outside the range. */
import { runToCompletion } from '../../base/resumable.ts';
import { bytesPerCodeUnit } from '../../importers/lines.ts';
import type { LogInputFile } from '../../importers/logFile.ts';
import { importLogs } from '../../importers/read.ts';
import { logFormats } from '../../importers/sniff.ts';
import type { KnownMember } from '../../importers/why/memberNameResolver.ts';
import { decodeBytes } from './decodeBytes.ts';
import { type FileByteRange, readBytes, type SeekableLogFile } from './fileRanges.ts';

const SAMPLE_BYTES = 1 << 18;
const LF = 10;

/** Returns the members whose own logs are among the files. */
export async function findKnownMembers(
  files: readonly (SeekableLogFile & Pick<LogInputFile, 'name' | 'format'>)[],
  parts: readonly FileByteRange[],
): Promise<KnownMember[]> {
  const samples: LogInputFile[] = [];
  for (const [i, file] of files.entries())
    if (logFormats.find(({ id }) => id === file.format)?.isServerLog === true)
      samples.push({ name: file.name, format: file.format, bytes: await readSample(file, parts[i]?.to ?? 0) });
  return runToCompletion(importLogs(samples, decodeBytes)).why.flatMap(({ members, coverage, isTimed }) =>
    members.flatMap(({ name, ids, hasLog }) => (hasLog ? { name, ids, isFiltered: !isTimed || coverage.filtered.includes(name) } : [])),
  );
}

/** Reads the start of a file, and the lines up to the offset `end`. Later lines may be those of a replacement. */
async function readSample({ blob, encoding, isNewestFirst }: SeekableLogFile, end: number): Promise<Uint8Array> {
  const to = isNewestFirst === true ? Math.min(blob.size, end + SAMPLE_BYTES) : end;
  if (to <= 2 * SAMPLE_BYTES || bytesPerCodeUnit(encoding) > 1) return readBytes(blob, 0, Math.min(to, 2 * SAMPLE_BYTES));
  const [head, tail] = [await readBytes(blob, 0, SAMPLE_BYTES), await readBytes(blob, to - SAMPLE_BYTES, to)];
  return readBytes(new Blob([head.subarray(0, head.lastIndexOf(LF) + 1), tail.subarray(tail.indexOf(LF) + 1)]));
}
