/** Measures how fast logs are imported. The input is a real etcd cluster's log, repeated up to a million lines. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToCompletion } from '../../base/resumable.ts';
import { importLogs } from '../../importers/read.ts';
import { decodeBytes } from '../../session/importedLogs/decodeBytes.ts';

export interface LogImportBenchResult {
  readonly lines: number;
  readonly megabytes: number;
  /** Processor time. The wall-clock time is longer on a busy machine. */
  readonly seconds: number;
}

const LINES = 1_000_000;
const SAMPLES = join('src', 'importers', 'samples', 'etcd-text');

/**
 * Benchmarks the import of three members' logs, in which a quarter of the lines come from Raft.
 * @throws if too few lines were read
 */
export function benchImport(): LogImportBenchResult {
  const sources = ['n1.log', 'n2.log', 'n3.log'].map((name) => {
    const text = readFileSync(join(SAMPLES, name), 'utf8');
    const lines = text.split('\n').length - 1;
    // Give each repetition a different date, because the importer discards duplicate lines.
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
