/** Tests the options that `check-logs --follow` handles apart from a single check. src/testing/liveLogs has the following itself. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runWith } from '../parser/command.testkit.ts';
import { checkLogsCommand } from './checkLogs.ts';

const folder = mkdtempSync(join(tmpdir(), 'follow-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Follows a log on a terminal whose output closes after the first check. */
async function follow(text: string, ...args: string[]): Promise<{ code: number; lines: string[] }> {
  const file = join(folder, 'n1.log');
  writeFileSync(file, text);
  const lines: string[] = [];
  const terminal = { isInteractive: true, isOutputClosed: () => true, print: (line: string) => void lines.push(line) };
  return { code: await runWith(checkLogsCommand, ['--follow', file, ...args], terminal), lines };
}

const TWO_LEADERS = ['a1', 'b2'].map((node) => `raft2026/11/01 10:00:00 INFO: ${node} became leader at term 2\n`).join('');

it('--json prints JSON on a terminal too', async () => {
  const { lines } = await follow(TWO_LEADERS, '--json');
  expect(lines.map((line): unknown => JSON.parse(line))).toContainEqual(expect.objectContaining({ check: 'electionSafety' }));
});

it('--format replaces the detected format', async () => {
  expect((await follow(TWO_LEADERS, '--format', 'etcd')).code).toBe(1);
  expect(await follow(TWO_LEADERS, '--format', 'jepsen')).toEqual({ code: 2, lines: [] });
});

it('--expression reads lines of an unknown format', async () => {
  const text = 'S1 is leader in 1\nS2 is leader in 1\n';
  expect((await follow(text)).code).toBe(2);
  expect((await follow(text, '--expression', String.raw`(?<node>S\d) is (?<role>\w+) in (?<term>\d)`)).code).toBe(1);
});
