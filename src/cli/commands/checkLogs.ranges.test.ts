/** Compares the answers for a range of real logs, or for a damaged copy, with those for the whole logs. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, sep } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { runWith } from '../parser/command.testkit.ts';
import { checkLogsCommand } from './checkLogs.ts';

interface CheckedLogs {
  readonly files: readonly { readonly firstLine: number; readonly lines: number }[];
  readonly why: { readonly says: string; readonly changes: readonly object[] };
}

async function check(files: readonly NamedText[], ...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'ranges-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of files) writeFileSync(join(folder, basename(name)), text);
  let [out, notes] = ['', ''];
  await runWith(checkLogsCommand, [folder, ...args], { print: (text) => void (out += text), printError: (text) => void (notes += text) });
  return { ...(JSON.parse(out.replaceAll(JSON.stringify(folder + sep).slice(1, -1), '') || '{}') as CheckedLogs), notes };
}

const recording = (collection: string, name: string) => assertDefined(loadExcerpts(collection).get(name), name);

it.each([
  ['witnesses.txt', 'nomadTwoFrozen', '--from 13:47:39'],
  ['witnesses.txt', 'etcdTwoFrozen', '--from 13:53:46 --to 13:53:50'],
  ['etcdIncidents.txt', 'lateTransfer', '--from 06:54:40'],
  ['etcdLateEvidence.txt', 'two-frozen-then-killed', '--from 17:48:16'],
  ['vaultAndNomad.txt', 'nomadTwoCutOff', '--to 18:11:47'],
])('%s: %s is explained in full with %s', async (collection, name, range) => {
  const files = recording(collection, name);
  const [whole, part] = [await check(files), await check(files, ...range.split(' '))];
  expect(whole.why.changes).toContainEqual(part.why.changes[0]);
  expect(part.files).not.toEqual(whole.files);
  expect(part.notes).toContain('outside the range');
});

it('a leader that wakes in the range was replaced before it', async () => {
  const { why, notes } = await check(recording('vaultAndNomad.txt', 'nomadFrozen'), '--from', '17:48:28');
  expect(why.changes).toEqual([]);
  expect(notes).toMatch(/host3 was (?:probably )?frozen/);
});

it('a range before the incident says nothing of it', async () => {
  const { why, notes } = await check(recording('vaultAndNomad.txt', 'nomadTwoCutOff'), '--to', '18:11:45');
  expect(why.changes).toEqual([]);
  expect(notes).not.toMatch(/cut off|no reply|term 3/);
});

it('an empty range is answered with the times of the logs', async () => {
  const { notes } = await check(recording('vaultAndNomad.txt', 'nomadFrozen'), '--from', '19:48:28', '--to', '19:49:00');
  expect(notes).toMatch(/^No line is in this range\. The logs go from 2026-12-29 17:48.* UTC/);
});
