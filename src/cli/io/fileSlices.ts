/** Lists log files and reads them in slices, so that a file of any size can be used without holding it in memory. */
import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isJunkFile } from '../../session/importedLogs/archives.ts';
import type { SliceableFile } from '../../session/importedLogs/fileRanges.ts';

/**
 * Lists all files below a folder, as sorted relative paths. Symbolic links to files are included, because Kubernetes stores its logs
 * that way. Links to folders aren't followed.
 */
export function listFilesRecursively(folder: string): string[] {
  const paths = readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (isJunkFile(entry.name)) return [];
    if (entry.isDirectory()) return listFilesRecursively(path).map((below) => join(entry.name, below));
    return statSync(path, { throwIfNoEntry: false })?.isFile() === true ? [entry.name] : [];
  });
  return paths.toSorted();
}

/** Opens a file for reading in slices. A pipe, such as `<(…)` or `/dev/stdin`, is read whole at once. @throws if it can't be read */
export function openSliceableFile(path: string): SliceableFile {
  const stat = statSync(path);
  if (!stat.isFile()) return new Blob([readFileSync(path)]);
  const { size } = stat;
  return { size, slice: (from = 0, to = size) => ({ arrayBuffer: () => Promise.resolve(readPart(path, from, Math.min(to, size))) }) };
}

function readPart(path: string, from: number, to: number): ArrayBuffer {
  const bytes = new Uint8Array(Math.max(0, to - from));
  const file = openSync(path, 'r');
  try {
    for (let read = 0; read < bytes.length;) {
      const more = readSync(file, bytes, read, Math.min(bytes.length - read, 1 << 30), from + read);
      // The file was truncated after its size was read.
      if (more === 0) return bytes.buffer.slice(0, read);
      read += more;
    }
    return bytes.buffer;
  } finally {
    closeSync(file);
  }
}
