/** Files of any size, of which only what is asked for is held. */
import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isJunkFile } from '../../session/importedLogs/archives.ts';
import type { SliceableFile } from '../../session/importedLogs/fileRanges.ts';

/** The paths of all files below a folder, from there. Links to files count, as Kubernetes keeps its logs so; links to folders don't. */
export function filesBelow(folder: string): string[] {
  const paths = readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (isJunkFile(entry.name)) return [];
    if (entry.isDirectory()) return filesBelow(path).map((below) => join(entry.name, below));
    return statSync(path, { throwIfNoEntry: false })?.isFile() === true ? [entry.name] : [];
  });
  return paths.toSorted();
}

/** What another program hands over as it comes (`<(…)`, `/dev/stdin`) is read at once. @throws Error, why it can't be read */
export function fileSlices(path: string): SliceableFile {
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
      // It has become shorter meanwhile.
      if (more === 0) return bytes.buffer.slice(0, read);
      read += more;
    }
    return bytes.buffer;
  } finally {
    closeSync(file);
  }
}
