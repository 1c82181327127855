import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import tty from 'node:tty';
import { expect, it, onTestFinished, vi } from 'vitest';
import { launchCommandFor, shellQuoted } from './invocation.ts';
import { alignColumns, supportsColor } from './style.ts';
import { createStdioTerminal, writeStdout } from './terminal.ts';

/** The command's file as npx installs it from `source`, in a cache of its own. */
function runByNpx(source: string): string {
  const cache = mkdtempSync(join(tmpdir(), 'npm-cache-'));
  onTestFinished(() => rmSync(cache, { recursive: true }));
  const folder = join(cache, '_npx', '0123abcd');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: { 'raft-playground': source } }));
  return join(folder, 'node_modules', '.bin', 'raft-playground');
}

it.each([
  ['git+https://git.example/raft.git', 'npx --allow-git=root git+https://git.example/raft.git'],
  ['git+https://name:token@git.example/raft.git', 'npx --allow-git=root git+https://git.example/raft.git'],
  ['git+ssh://git@git.example/raft.git', 'npx --allow-git=root git+ssh://git@git.example/raft.git'],
  ['github:course/raft#v1', `npx --allow-git=root ${shellQuoted('github:course/raft#v1')}`],
  ['^1.0.0', 'npx raft-playground'],
])('the launch command for an npx install of %s reruns that source', (source, command) => {
  expect(launchCommandFor(runByNpx(source), '')).toBe(command);
});

it('the launch command matches a local install, a global install or a clone', () => {
  expect(launchCommandFor('/course/node_modules/.bin/raft-playground', 'raft-playground')).toBe('npx raft-playground');
  expect(launchCommandFor('/usr/local/bin/raft-playground', '')).toBe('raft-playground');
  expect(launchCommandFor('/clone/tools/start.mjs', 'node tools/start.mjs test')).toBe('npm start --silent --');
});

it('writeStdout passes a string to a TTY, not bytes, so that Node can convert it for a Windows console', () => {
  const isatty = vi.spyOn(tty, 'isatty').mockReturnValue(true);
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  syncBuiltinESMExports();
  onTestFinished(() => {
    isatty.mockRestore();
    write.mockRestore();
    syncBuiltinESMExports();
  });
  writeStdout('✓');
  expect(write).toHaveBeenCalledExactlyOnceWith('✓');
});

it('there is colour only on a terminal, and not with NO_COLOR', () => {
  expect([supportsColor(true, {}), supportsColor(true, { NO_COLOR: '' })]).toEqual([true, true]);
  expect([supportsColor(false, {}), supportsColor(true, { NO_COLOR: '1' }), supportsColor(true, { TERM: 'dumb' })]).toEqual([
    false,
    false,
    false,
  ]);
});

it.each([
  [true, ['\r\x1b[Klate', '\r\x1b[Klogged', '\r\x1b[K', 'done\n']],
  [false, ['logged\n', 'done\n']],
])('progress is one line that other output erases, and is logged only on request (terminal: %s)', (isTerminal, expected) => {
  const written: unknown[] = [];
  let now = 0;
  vi.stubEnv('TERM', 'xterm');
  vi.spyOn(tty, 'isatty').mockReturnValue(isTerminal);
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(text) > 0);
  vi.spyOn(console, 'error').mockImplementation((line: string) => void written.push(`${line}\n`));
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    syncBuiltinESMExports();
  });
  const terminal = createStdioTerminal();
  terminal.progress('early');
  now = 1000;
  terminal.progress('late');
  now = 6000;
  terminal.progress('logged', 5000);
  terminal.printError('done');
  expect(written).toEqual(expected);
});

it.each(['李雷', 'ゆき', '민수', '𠮷田', 'Zoe\u0308y', '🙂ab'])('gives %s four columns of a table', (name) => {
  expect(
    alignColumns([
      [name, 'x'],
      ['a', 'y'],
    ]),
  ).toEqual([`${name}  x`, 'a     y']);
});
