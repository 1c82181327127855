import { beforeEach, expect, it, vi } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { LiveLogs } from '../../importers/live/liveLogs.ts';
import type { LogImportFunction } from '../../importers/live/snapshot.ts';
import { decode, importTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { importLogs } from '../../importers/read.ts';
import type { Terminal } from '../io/terminal.ts';
import { checkLiveLogs } from './checkLiveLogs.ts';
import { FollowedInputs } from './followedInputs.ts';

/** The leader and a follower fail at this time, and the survivor's lines arrive on a virtual clock. */
const FAULT_AT = Date.parse('2026-12-31T17:49:32.264Z');
const survivor = loadExcerpts('etcdLateEvidence.txt').get('frozen-and-killed')?.[2]?.[1] ?? '';
const timeOf = (line = ''): number => Date.parse(/"ts":"(.*?)"/.exec(line)?.[1] ?? '') - FAULT_AT;
let now = 0;

beforeEach(() => {
  const check = vi.spyOn(LiveLogs.prototype, 'check');
  vi.spyOn(FollowedInputs.prototype, 'run').mockImplementation((onCaughtUp) => {
    const [input, lines] = [(check.mock.contexts[0] as LiveLogs).open('n3.log'), survivor.split(/(?<=\n)/)];
    for (now = 0; now < 12_000; now += 100) {
      while (timeOf(lines[0]) <= now) input.write(new TextEncoder().encode(lines.shift()));
      onCaughtUp?.();
    }
    return Promise.resolve();
  });
  return () => vi.restoreAllMocks();
});

it.each([
  [10, 5000],
  [1000, 7000],
  [1500, 8000],
])('if a check takes %i ms, prints a loss without a successor within %i ms of the fault', async (checkMs, limit) => {
  const printedAt: number[] = [];
  const importSlowly: LogImportFunction = (files) => {
    now += checkMs;
    return runToCompletion(importLogs(files, decode));
  };
  const terminal: Partial<Terminal> = {
    print: (text) => {
      if (text.includes('"to":null')) printedAt.push(now);
    },
    isOutputClosed: () => false,
    printError: () => undefined,
    now: () => now,
    onInterrupt: () => () => undefined,
  };
  await checkLiveLogs([], importSlowly, true, terminal as Terminal);
  expect(printedAt[0]).toBeGreaterThan(3000);
  expect(printedAt[0]).toBeLessThanOrEqual(limit);
});

it.each([
  [['a1', 'b2', 'a1', 'b2'], 1],
  [['a1', 'a1', 'a1', 'a1'], 0],
])('for lines by %j, prints the note on interleaved logs %i times', async (writers, count) => {
  const text = writers.map((id, i) => `raft2026/12/29 00:36:4${i} INFO: ${id.repeat(8)} became leader at term ${i + 2}\n`).join('');
  const notes: string[] = [];
  const terminal: Partial<Terminal> = {
    print: () => undefined,
    isOutputClosed: () => false,
    printError: (note) => void notes.push(note),
    now: () => now,
    onInterrupt: () => () => undefined,
  };
  await checkLiveLogs([], () => importTexts(text), true, terminal as Terminal);
  expect(notes.filter((note) => note.includes('interleaved'))).toHaveLength(count);
});
