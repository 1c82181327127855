/** Tests the behaviour that all commands share: help, the syntax of options, suggestions, and errors about files. */
import fs, { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import tty from 'node:tty';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { BENCH_COMMAND_SPEC } from './bench/benchArguments.ts';
import { createAnsiTextStyles } from './io/style.ts';
import { createStdioTerminal } from './io/terminal.ts';
import { Workspace } from './lab/workspace.ts';
import { COMMANDS, dispatchCliCommand } from './main.ts';
import { silentContext } from './parser/command.testkit.ts';
import type { CommandContext } from './parser/command.ts';
import { parseArguments } from './parser/options.ts';

const folder = mkdtempSync(join(tmpdir(), 'cli-'));
afterAll(() => rmSync(folder, { recursive: true }));

const commands = await Promise.all(COMMANDS.map(async (entry) => ({ ...entry, ...(await entry.load()) })));

async function run(args: readonly string[], context: Partial<CommandContext> = {}) {
  let [stdout, stderr] = ['', ''];
  const print = (text: string): void => void (stdout += text);
  const code = await dispatchCliCommand(args, { ...silentContext, print, printError: (line) => (stderr += `${line}\n`), ...context });
  return { code, stdout, stderr };
}

const refusal = (text: string) => ({ code: 2, stdout: '', stderr: expect.stringContaining(text) as string });
const withTypo = (word: string): string => word + word.slice(-1);

describe.each(commands)('$name', ({ name, alias, options }) => {
  it('prints the same help, with every option and an example, for --help, -h and help', async () => {
    const help = await run([name, '--help']);
    expect(help).toMatchObject({
      code: 0,
      stderr: '',
      stdout: expect.stringMatching(`Examples:\n.*\n  raft-playground ${name} `) as string,
    });
    for (const option of Object.keys(options)) expect(help.stdout).toContain(`--${option} `);
    for (const args of [
      [name, '-h'],
      ['help', name],
      ['--help', name],
      [name, 'file', '--wrong', '--help'],
      [alias ?? name, '--help'],
    ])
      expect(await run(args)).toEqual(help);
  });

  it('is listed in the program’s help and in the manual', async () => {
    expect((await run(['help'])).stdout).toContain(`\n  ${name} `);
    expect(readFileSync('docs/reference/command-line.md', 'utf8')).toContain(`| \`${name}`);
  });

  it('is suggested for a typo, and so is each of its options', async () => {
    expect(await run([withTypo(name), '--json'])).toEqual(refusal(`did you mean "${name}"`));
    expect(await run(['help', withTypo(name)])).toEqual(refusal(`did you mean "${name}"`));
    for (const option of Object.keys(options)) {
      const typo = `--${option.charAt(0)}${option}`;
      expect(await run([name, typo])).toEqual(refusal(`did you mean "--${option}"`));
    }
  });
});

/** At least one of these is valid for each option that takes a value. */
const VALUES = ['3', '9', '1/2', 'etcd', 'vote', 'S1', 'logIsUpToDate', 'none', 'link', 'swarm', 'jepsen'];

describe.each([...commands, BENCH_COMMAND_SPEC])('the options of $name', ({ options, examples }) => {
  const parse = (...args: string[]) => parseArguments(options, args);
  const isValid = (option: string, value: string): boolean => {
    try {
      return parse(option, value).given.length === 1;
    } catch {
      return false;
    }
  };

  it('may appear anywhere, as --x 3, as --x=3, and under their aliases', () => {
    for (const [name, spec] of Object.entries(options as (typeof commands)[number]['options'])) {
      const value = spec.value === undefined ? [] : [VALUES.find((each) => isValid(`--${name}`, each)) ?? expect.unreachable(name)];
      const expected = parse(`--${name}`, ...value, 'a', 'b');
      expect(expected).toMatchObject({ operands: ['a', 'b'], given: [name] });
      expect(parse('a', `--${spec.alias ?? name}`, ...value, 'b')).toEqual(expected);
      expect(parse('a', 'b', [`--${name}`, ...value].join('='))).toEqual(expected);
      expect(parse('--', `--${name}`).operands).toEqual([`--${name}`]);
      if (value.length === 0) expect(() => parse(`--${name}=1`)).toThrow('takes no value');
      else for (const next of [[], ['--help']]) expect(() => parse(`--${name}`, ...next)).toThrow('needs a value');
    }
  });

  it('accept the examples', () => {
    for (const [args] of examples) expect(() => parse(...(args.match(/"[^"]*"|\S+/g) ?? []))).not.toThrow();
  });
});

it('former names of commands and options remain as aliases', () => {
  const aliases = commands.flatMap(({ alias, options }) => [alias, ...Object.values(options).map((option) => option.alias)]);
  expect(aliases).toEqual(expect.arrayContaining(['judge', 'ask', 'documents', 'kept', 'times', 'acts']));
});

describe('files', () => {
  const [missing, subfolder, empty, loop] = ['missing.js', 'folder.js', 'empty.js', 'loop.js'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
    string,
  ];
  mkdirSync(subfolder);
  writeFileSync(empty, '');
  const readers = commands.filter(({ operands = {} }) => 'FILE' in operands).map(({ name }) => name);

  it.each(readers)('%s reports file errors as the other commands do', async (name) => {
    expect(await run([name, missing])).toEqual(refusal(`There is no file ${missing}.`));
    // The page itself reports what it can't use.
    if (name === 'serve') return;
    expect(await run([name, empty])).toEqual(refusal(`${empty} is empty.`));
    const readsFolders = name === 'check-logs' || name === 'homework';
    expect(await run([name, subfolder])).toEqual(refusal(readsFolders ? `${subfolder} is empty.` : `${subfolder} is a folder.`));
  });

  // A link to itself is unreadable even for root.
  it.skipIf(process.platform === 'win32')('an unreadable file gets the same message from every command', async () => {
    symlinkSync(loop, loop);
    for (const name of readers) expect(await run([name, loop])).toEqual(refusal(`Can’t read ${loop}: `));
  });
});

it.each([
  [['check-logs', 'n1.log', '--format', 'jepsn'], 'Jepsen'],
  [['experiment', 'election-timeout', '--for=etdc'], 'etcd'],
  [['hunt', '--core', '--as', 'lnik'], 'link'],
  [['hunt', '--rule', 'logIsUptoDat'], 'logIsUpToDate'],
  [['fuzz', '--arm', 'swarn'], 'swarm'],
  [['fuzz', '--bug', 'votes-blindy'], 'votes-blindly'],
  [['figure-8-overwriten'], 'figure-8-overwritten'],
  [['serve', 'a-wrte'], 'a-write'],
])('%j suggests %s', async (args, meant) => {
  expect(await run(args)).toMatchObject({ code: 2, stderr: expect.stringMatching(new RegExp(`did you mean "${meant}"`, 'i')) as string });
});

it.each([
  ['scenario', 'figure-8-overwritten'],
  ['lesson', 'first-election'],
  ['experiment', 'election-timeout'],
  ['hunt', 'votes-blindly'],
])('%s --list has %s', async (command, name) => {
  expect(await run([command, '--list'])).toEqual({
    code: 0,
    stdout: expect.stringMatching(new RegExp(`^${name} `, 'm')) as string,
    stderr: '',
  });
});

const samples = join(import.meta.dirname, '..', 'importers', 'samples');

it.each([
  [['scenario', 'first-election'], 0, /^✓ /],
  [['scenario', 'commits-old-term'], 1, /^✗ Leader Completeness/],
  [['check-logs', join(samples, 'etcd-text')], 0, /^✓ /],
  [['check-logs', join(samples, 'jepsen.log')], 1, /^✗ Linearizability/],
])('%j prints a summary on a terminal, and JSON in a pipe or with --json', async (args, code, verdict) => {
  const piped = await run(args);
  expect([piped.code, JSON.parse(piped.stdout)]).toEqual([code, expect.any(Object)]);
  expect(await run([...args, '--json'], { isInteractive: true, style: createAnsiTextStyles(true) })).toEqual(piped);
  const shown = await run(args, { isInteractive: true });
  const lines = shown.stdout.split('\n');
  expect([shown.code, lines.length < 30]).toEqual([code, true]);
  expect(lines).toContainEqual(expect.stringMatching(verdict));
  expect(lines.some((line) => line.startsWith('✓'))).toBe(code === 0);
});

it.each([
  ['fuzz --seed 1 --events 1', '1 run,'],
  ['fuzz-format 1..1', '1 document:'],
  ['explore --nodes 1 --terms 1 --entries 0 --crashes 0', '1 transition,'],
])('%s uses the singular for a count of one', async (line, expected) => {
  expect((await run(line.split(' '))).stdout).toContain(expected);
});

it('check-logs warns that times are unreliable after a clock was set back by an hour', async () => {
  const file = join(folder, 'autumn.log');
  writeFileSync(
    file,
    ['01:59:59', '01:00:01'].map((time, i) => `raft2026/11/01 ${time} INFO: a1 became leader at term ${i + 2}\n`).join(''),
  );
  expect((await run(['check-logs', file])).stderr).toContain('leader changes and durations around it may be wrong');
});

it.runIf(process.platform === 'linux')('a full disk under a trace is reported', async () => {
  expect(await run(['scenario', 'figure-8-overwritten', '--trace', '/dev/full'])).toEqual(refusal('Can’t write /dev/full'));
});

it('a missing temporary folder is reported', () => {
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, join(folder, 'missing'));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => new Workspace()).toThrow('Can’t write');
});

it.each([
  ['EPIPE', 'check-logs --follow src/importers/samples/etcd-faults/killed', 0],
  ['EPIPE', `scenario figure-8-overwritten --trace ${devNull}`, 0],
  ['ENOSPC', 'scenario --list', 2],
  ['ENOSPC', 'scenario --help', 2],
  ['ENOSPC', 'help', 2],
])('if writes fail with %s, %s ends with exit code %i', async (code, line, expected) => {
  vi.spyOn(tty, 'isatty').mockReturnValue(false);
  vi.spyOn(fs, 'writeSync').mockImplementation(() => {
    throw Object.assign(new Error(code), { code });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
  let time = 0;
  const { print, isOutputClosed } = createStdioTerminal();
  expect(await run(line.split(' '), { print, isOutputClosed, now: () => (time += 1000) })).toMatchObject({ code: expected });
});
