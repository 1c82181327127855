/**
 * Unpacks the files that users import logs from: gzip, zip and tar archives, including nested ones. It also converts exports that
 * aren't line-based, such as a single JSON document, to one record per line.
 */
import { Gunzip, unzipSync } from 'fflate';
import { ARCHIVE_LIMITS, detectArchiveKind, type ArchiveLimit, archiveLimitExceededMarker } from '../../importers/archiveKind.ts';
import { splitHistoryIntoLines, isHistoryOnOneLine } from '../../importers/formats/jepsen.ts';
import { isRaftosMessagePack } from '../../importers/formats/raftosFiles.ts';
import { detectEncoding } from '../../importers/lines.ts';
import { FORMAT_DETECTION_BYTES } from '../../importers/sniff.ts';
import { looksLikeLogExport, splitExportIntoRecords } from '../../importers/wrappers/storeRecords.ts';
import { decodeFileBytes } from './decodeBytes.ts';
import { readBytes, type SliceableFile } from './fileRanges.ts';
import { looksLikeLabReport } from './lab/labReport.ts';
import { withoutLeadingZeros } from './leadingZeros.ts';

export interface NamedFile<Content extends SliceableFile = SliceableFile> {
  readonly name: string;
  readonly blob: Content;
}

/** The remaining budget of bytes and files for one unpacking. */
interface UnpackBudget {
  bytes: number;
  files: number;
}

class LimitExceeded extends Error {
  readonly limit: ArchiveLimit;

  constructor(limit: ArchiveLimit) {
    super(`past the limit of ${limit}`);
    this.limit = limit;
  }
}

/** An export that is larger than this many bytes can't be parsed in one piece. */
const MAX_EXPORT_BYTES = 400e6;
/** As JSON, MessagePack can be six times as long, and that must fit one string. */
const MAX_MESSAGE_PACK_BYTES = 50e6;

/** Returns whether a path is metadata that file managers or version control leave in folders, such as `.DS_Store` or `.git`. */
export function isJunkFile(path: string): boolean {
  return /(?:^|\/)(?:__MACOSX|\.git|\.DS_Store|Thumbs\.db|\._[^/]*)(?:\/|$)/.test(path);
}

/**
 * Replaces each archive with the files inside it, which are named by their paths. Other files are returned as they are, except
 * that NULs before a text are dropped, CR-only line breaks become LF, and JSON exports and raftos's MessagePack become
 * one record per line.
 *
 * An archive that couldn't be fully unpacked stays in the list after its extracted files, so that the importer warns about it.
 * One that exceeds the byte limit gives no files at all: the part before the limit would be too large to read, and would end at
 * an arbitrary line.
 */
export function unpackArchives<Content extends SliceableFile>(
  files: readonly NamedFile<Content>[],
  maxBytes: number = ARCHIVE_LIMITS.bytes,
): Promise<NamedFile<Content | Blob>[]> {
  return unpackWithin(files, { bytes: maxBytes, files: ARCHIVE_LIMITS.entries }, 0);
}

async function unpackWithin<Content extends SliceableFile>(
  files: readonly NamedFile<Content>[],
  budget: UnpackBudget,
  depth: number,
): Promise<NamedFile<Content | Blob>[]> {
  const all: NamedFile<Content | Blob>[] = [];
  for (const { name, blob } of files) {
    const file = { name, blob: await withoutLeadingZeros(blob) };
    const head = await readBytes(file.blob, 0, FORMAT_DETECTION_BYTES);
    if (isRaftosMessagePack(file.name, head) && file.blob.size <= MAX_MESSAGE_PACK_BYTES) {
      const { messagePackToJsonLines } = await import('./raftos/messagePack.ts');
      all.push({ name: file.name, blob: new Blob([messagePackToJsonLines(await readBytes(file.blob))]) });
      continue;
    }
    const kind = detectArchiveKind(head);
    const open = kind === 'gzip' ? gunzip : kind === 'zip' ? unzip : kind === 'tar' ? untar : null;
    if (open === null) {
      const lined = kind === null && file.blob.size <= budget.bytes && endsLinesWithCr(head) ? await withLineFeeds(file, head) : file;
      all.push((await splitIntoRecords(lined, head)) ?? lined);
      continue;
    }
    const extracted: NamedFile<Blob>[] = [];
    const outcome =
      depth === ARCHIVE_LIMITS.depth
        ? 'depth'
        : await open(file, budget, extracted).then(
            () => (extracted.length > 0 ? 'opened' : 'failed'),
            (error: unknown) => (error instanceof LimitExceeded ? error.limit : 'failed'),
          );
    if (outcome !== 'bytes') all.push(...(await unpackWithin(extracted, budget, depth + 1)));
    if (outcome !== 'opened') all.push(outcome === 'failed' ? file : withLimitMarker(outcome, file));
  }
  return all;
}

/**
 * Puts a limit marker in front of an archive. The archive itself is kept, because the page shows each file's size. This is cheap,
 * since a Blob refers to its parts without copying them.
 */
function withLimitMarker(limit: ArchiveLimit, { name, blob }: NamedFile): NamedFile<Blob> {
  return { name, blob: new Blob([archiveLimitExceededMarker(limit), ...(blob instanceof Blob ? [blob] : [])]) };
}

/** Returns whether lines end with CR alone. A final LF is ignored, since an editor may have added it. */
function endsLinesWithCr(head: Uint8Array): boolean {
  const text = decodeFileBytes(head).trimEnd();
  return text.includes('\r') && !text.includes('\n');
}

const CONVERT_CHUNK_BYTES = 1 << 22;

/** Converts a file to UTF-8 with LF line breaks. */
async function withLineFeeds({ name, blob }: NamedFile, head: Uint8Array): Promise<NamedFile<Blob>> {
  const decoder = new TextDecoder(detectEncoding(head));
  const parts: Blob[] = [];
  for (let at = 0; at < blob.size; at += CONVERT_CHUNK_BYTES) {
    const text = decoder.decode(await readBytes(blob, at, at + CONVERT_CHUNK_BYTES), { stream: true });
    parts.push(new Blob([text.replaceAll(/\r\n?/g, '\n')]));
  }
  return { name, blob: new Blob(parts) };
}

async function splitIntoRecords({ name, blob }: NamedFile, head: Uint8Array): Promise<NamedFile<Blob> | null> {
  // A lab's report is one JSON document with a list of sentences, as an export is.
  if (looksLikeLabReport(decodeFileBytes(head))) return null;
  const split = isHistoryOnOneLine(decodeFileBytes(head))
    ? splitHistoryIntoLines
    : looksLikeLogExport(decodeFileBytes(head))
      ? splitExportIntoRecords
      : null;
  const lines = split !== null && blob.size <= MAX_EXPORT_BYTES ? split(decodeFileBytes(await readBytes(blob))) : [];
  return lines.length === 0 ? null : { name: `${name} (records)`, blob: new Blob([lines.join('\n'), '\n']) };
}

function spend(budget: UnpackBudget, bytes: number, files: number): void {
  if (!(bytes >= 0)) throw new RangeError('the size of an entry is damaged');
  if (files > budget.files) throw new LimitExceeded('entries');
  if (bytes > budget.bytes) throw new LimitExceeded('bytes');
  budget.bytes -= bytes;
  budget.files -= files;
}

/**
 * The number of compressed bytes per step. It is small enough that the page can draw between steps, and that one step can't
 * exhaust memory.
 */
const GUNZIP_CHUNK_BYTES = 1 << 16;

/** Decompresses a gzip file. If the file is truncated, the data before the cut is kept. */
async function gunzip({ name, blob }: NamedFile, budget: UnpackBudget, extracted: NamedFile<Blob>[]): Promise<void> {
  const parts: Blob[] = [];
  // A gzip file can consist of several members, each of which ends with its size.
  let memberBytes = 0;
  const stream = new Gunzip((part) => {
    memberBytes += part.length;
    spend(budget, part.length, 0);
    if (part.length > 0) parts.push(new Blob([part]));
  });
  stream.onmember = () => (memberBytes = 0);
  try {
    for (let at = 0; at < blob.size; at += GUNZIP_CHUNK_BYTES) stream.push(await readBytes(blob, at, at + GUNZIP_CHUNK_BYTES));
    stream.push(new Uint8Array(), true);
    // The decompressor doesn't notice every cut. It also ignores up to three further bytes, such as a line break.
    const end = new DataView(Uint8Array.from(await readBytes(blob, blob.size - 7, blob.size)).buffer);
    if ([0, 1, 2, 3].every((at) => end.getUint32(at, true) !== memberBytes % 2 ** 32)) throw new RangeError('the archive is cut');
  } finally {
    if (parts.length > 0) extracted.push({ name: name.replace(/\.gz$/i, ''), blob: new Blob(parts) });
  }
}

async function unzip({ name, blob }: NamedFile, budget: UnpackBudget, extracted: NamedFile<Blob>[]): Promise<void> {
  if (blob.size > ARCHIVE_LIMITS.bytes) throw new LimitExceeded('bytes');
  const files = unzipSync(await readBytes(blob), {
    filter(entry) {
      spend(budget, Math.max(entry.size, entry.originalSize), 1);
      return entry.originalSize > 0 && !isJunkFile(entry.name);
    },
  });
  for (const [path, bytes] of Object.entries(files)) extracted.push({ name: `${name}/${path}`, blob: new Blob([bytes]) });
}

const TAR_BLOCK = 512;

/**
 * Extracts a tar archive. Each file is preceded by a header block with its name, size and type. A long name is stored as an extra
 * entry before that.
 */
async function untar({ name, blob }: NamedFile, budget: UnpackBudget, extracted: NamedFile<Blob>[]): Promise<void> {
  let longName: string | undefined;
  for (let at = 0; at < blob.size;) {
    const head = await readBytes(blob, at, at + TAR_BLOCK);
    if (head[0] === 0) return;
    const field = (from: number, length: number): string => readCString(head.subarray(from, from + length));
    const [size, kind] = [Number.parseInt(field(124, 12), 8), field(156, 1)];
    // A size that reaches past the end means that the archive is truncated, not that it is too large.
    spend(budget, Math.min(size, blob.size - at), 1);
    const bytes = await readBytes(blob, at + TAR_BLOCK, at + TAR_BLOCK + size);
    const folder = field(257, 6) === 'ustar' ? field(345, 155) : '';
    const path = (longName ?? `${folder}/${field(0, 100)}`).replace(/^(?:\.?\/)+/, '');
    if ((kind === '0' || kind === '') && size > 0 && !isJunkFile(path))
      extracted.push({ name: `${name}/${path}`, blob: new Blob([bytes]) });
    if (bytes.length < size) throw new RangeError('the archive is cut');
    longName = kind === 'L' ? readCString(bytes) : kind === 'x' ? /^\d+ path=(.*)$/m.exec(decodeFileBytes(bytes))?.[1] : undefined;
    at += TAR_BLOCK * (1 + Math.ceil(size / TAR_BLOCK));
  }
}

function readCString(bytes: Uint8Array): string {
  return decodeFileBytes(bytes.includes(0) ? bytes.subarray(0, bytes.indexOf(0)) : bytes);
}
