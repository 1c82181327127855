/** Test helpers for followed logs. */
import { readdirSync } from 'node:fs';
import { runToCompletion } from '../../base/resumable.ts';
import { decode, type NamedText, sampleBytes } from '../../importers/read.testkit.ts';
import { importLogs } from '../../importers/read.ts';
import { LiveLogs } from '../../importers/live/liveLogs.ts';
import type { LiveLogLimits } from '../../importers/live/oldestLines.ts';
import type { CheckedLogs, LogImportFunction } from '../../importers/live/snapshot.ts';

export const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
export const linesOf = (text: string): string[] => text.split(/(?<=\n)/);
export const importFiles: LogImportFunction = (files) => runToCompletion(importLogs(files, decode));
export const newLiveLogs = (limits?: LiveLogLimits, importer = importFiles): LiveLogs => new LiveLogs(importer, decode, limits);
export const retainedTexts = (logs: LiveLogs): NamedText[] =>
  logs.snapshot().files.map(({ name, bytes }) => [name, decode(bytes, 'utf-8')]);

export const listSamples = (folder: string): string[] =>
  readdirSync(new URL(`../../importers/samples/${folder}`, import.meta.url)).toSorted();
export const sampleTexts = (folder: string): NamedText[] =>
  listSamples(folder).map((name) => [name, decode(sampleBytes(`${folder}/${name}`), 'utf-8')]);

export const violationKinds = ({ verdicts }: CheckedLogs): string[] =>
  verdicts.flatMap((verdict) => (verdict.result === 'violated' ? verdict.found.map(({ kind }) => kind) : []));

export const explainedChanges = ({ trace }: Pick<CheckedLogs, 'trace'>): string[] =>
  trace.why.flatMap(({ changes }) =>
    changes.map(({ from, to, cause, certain }) => `${from} → ${to}: ${certain ? '' : 'probably '}${cause}`),
  );

/** Returns a line of etcd's JSON logger. */
export const etcdLine = (ms: number, message: string, caller = 'raft/raft.go:1'): string =>
  `${JSON.stringify({ level: 'info', ts: new Date(ms).toJSON(), caller, msg: message })}\n`;

export const START_MS = Date.UTC(2026, 11, 26);
export const TWO_LEADERS = etcdLine(START_MS, 'a1 became leader at term 4') + etcdLine(START_MS + 1, 'b2 became leader at term 4');
