import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { expandGlobArguments } from './shellArguments.ts';

const folder = mkdtempSync(join(tmpdir(), 'arguments-'));
afterAll(() => rmSync(folder, { recursive: true }));
const files = ['logs/n2.log', 'logs/n1.log', 'logs/N3.LOG', 'logs/.n4.log', 'logs/n1xlog', 'logs/old/n1.log', 'a (1)+[b].json', '-x.txt'];
for (const file of [...files, "'quoted'"]) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), '');
}

it.each([
  ['logs/*.log', ['logs/n1.log', 'logs/n2.log']],
  ["'logs/n?.log'", ['logs/n1.log', 'logs/n2.log']],
  ['*/*/n1.log', ['logs/old/n1.log']],
  ['**/n1.log', ['logs/n1.log', 'logs/old/n1.log']],
  ['logs/*/', ['logs/old/']],
  ['logs/.*', ['logs/.n4.log']],
  ['a (1)+[*', ['a (1)+[b].json']],
  ['*.txt', ['./-x.txt']],
  [`${folder}/logs/*2.log`, [`${folder}/logs/n2.log`]],
])('expands %s', (pattern, matches) => {
  expect(expandGlobArguments(['--json', pattern, '-'], folder, 'linux')).toEqual(['--json', ...matches, '-']);
});

it('takes backslashes and ignores case on Windows', () => {
  expect(expandGlobArguments([String.raw`.\logs\*.log`], folder, 'win32')).toEqual(['./logs/N3.LOG', './logs/n1.log', './logs/n2.log']);
});

it.each([
  [["'#v1.r.abc'"], ['#v1.r.abc']],
  [
    ['--from', "'2026-11-27", "17:44:19'", "--to='12'", 'n1.log'],
    ['--from', '2026-11-27 17:44:19', '--to=12', 'n1.log'],
  ],
])('removes the single quotes of %j', (given, meant) => {
  for (const platform of ['linux', 'win32'] as const) expect(expandGlobArguments(given, folder, platform)).toEqual(meant);
});

it('removes the single quotes around an --exec command only on Windows', () => {
  expect(expandGlobArguments(['--exec', "'go", 'run', "./node'"], folder, 'win32')).toEqual(['--exec', 'go run ./node']);
  expect(expandGlobArguments(['--exec', "'my node'"], folder, 'linux')).toEqual(['--exec', "'my node'"]);
});

it.each([
  [['logs/*.gz', 'none/*', 'logs/n1.log/*']],
  [['--expression', '*', '--exec=*']],
  [["'quoted'"]],
  [["'tis", 'open']],
  [["'tis", "Ann's"]],
  [['http://localhost:4173/?embed=1#v1.r.abc', '']],
])('leaves %j as it is', (given) => {
  for (const platform of ['linux', 'win32'] as const) expect(expandGlobArguments(given, folder, platform)).toEqual(given);
});
