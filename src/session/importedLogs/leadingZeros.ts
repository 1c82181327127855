/** Removes the NUL bytes that a truncation leaves at the start of a log, without holding them in memory. */
import { mayBePaddedText, skipZeros, TEXT_SAMPLE_BYTES } from '../../importers/truncationPadding.ts';
import { readBytes, type SliceableFile } from './fileRanges.ts';

const CHUNK_BYTES = 1 << 22;

/** Returns the text behind a file's leading NULs, or the file itself if it isn't of that kind. A Blob stays a Blob. */
export function withoutLeadingZeros<Content extends SliceableFile>(file: Content): Promise<Content | Blob>;
export async function withoutLeadingZeros(file: SliceableFile): Promise<SliceableFile> {
  if (!mayBePaddedText(await readBytes(file, 0, TEXT_SAMPLE_BYTES))) return file;
  let start = 0;
  for (let zeros = CHUNK_BYTES; zeros === CHUNK_BYTES; start += zeros) zeros = skipZeros(await readBytes(file, start, start + CHUNK_BYTES));
  const size = file.size - start;
  if (size === 0 || !mayBePaddedText(await readBytes(file, Math.max(0, start - 2), start + TEXT_SAMPLE_BYTES))) return file;
  return file instanceof Blob ? file.slice(start) : { size, slice: (from = 0, to = size) => file.slice(start + from, start + to) };
}
