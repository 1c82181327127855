/** How fast the log of a real cluster is read: etcd's own lines, repeated until there are a million. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToCompletion } from '../../base/resumable.ts';
import { importLogs } from '../../importers/read.ts';
import { decodeBytes } from '../../session/importedLogs/decodeBytes.ts';

export interface ImportFigures {
  readonly lines: number;
  readonly megabytes: number;
  /** Of the processor: a machine that is busy with other things takes longer. */
  readonly seconds: number;
}

const LINES = 1_000_000;
const SAMPLES = join('src', 'importers', 'samples', 'etcd-text');

/** Three files, as three members write them; a quarter of the lines is Raft's. @throws if lines are missing */
export function benchImport(): ImportFigures {
  const sources = ['n1.log', 'n2.log', 'n3.log'].map((name) => {
    const text = readFileSync(join(SAMPLES, name), 'utf8');
    const lines = text.split('\n').length - 1;
    // Each time on another day, since the same lines twice count once.
    const days = Array.from({ length: Math.ceil(LINES / 3 / lines) }, (_, i) =>
      new Date(Date.UTC(2026, 0, 1 + i)).toISOString().slice(0, 10),
    );
    const all = days.map((day) => text.replaceAll('2026-11-27', day).replaceAll('2026/11/27', day.replaceAll('-', '/')));
    return { name, bytes: new TextEncoder().encode(all.join('')) };
  });
  const before = process.cpuUsage();
  const { files } = runToCompletion(importLogs(sources, decodeBytes));
  const { user, system } = process.cpuUsage(before);
  const lines = files.reduce((sum, { lineStarts }) => sum + lineStarts.length - 1, 0);
  if (lines < LINES) throw new Error(`only ${lines} lines were read`);
  return { lines, megabytes: sources.reduce((sum, { bytes }) => sum + bytes.length, 0) / 1e6, seconds: (user + system) / 1e6 };
}
