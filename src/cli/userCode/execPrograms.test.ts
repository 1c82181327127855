/** Tests `test --exec`: the examples pass, and a program that breaks the protocol gets an error message. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { requireInstalledProgram } from '../../testing/installed.ts';
import { onlyInFullTier } from '../../testing/sweep.ts';
import { testUserRaftCommand } from '../commands/test.ts';
import { runWith } from '../parser/command.testkit.ts';

const folder = mkdtempSync(join(tmpdir(), 'exec-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function tested(command: string, args: readonly string[], patienceMs = 60_000): Promise<{ code: number | null; said: string }> {
  let said = '';
  const print = (text: string): void => void (said += text);
  const serve = (): never => expect.unreachable();
  const code = await runWith(testUserRaftCommand, ['--exec', command, ...args], { print, printError: print, serve, patienceMs });
  return { code, said };
}

onlyInFullTier(it)('passes the example in Python', { timeout: 600_000 }, async () => {
  requireInstalledProgram('python3');
  expect(await tested('python3 docs/examples/raft_node.py', ['--quick'])).toMatchObject({ code: 0 });
});

onlyInFullTier(it)('passes the example in Go', { timeout: 600_000 }, async () => {
  requireInstalledProgram('go');
  const built = join(folder, 'node');
  execFileSync('go', ['build', '-o', built, 'docs/examples/raft_node.go']);
  expect(await tested(`"${built}"`, ['--quick'])).toMatchObject({ code: 0 });
});

let programs = 0;

/** A program that answers `start`, and does `then` with every other line. */
function program(then: string): string {
  const file = join(folder, `program${(programs += 1)}.cjs`);
  const each = `(text) => { const line = JSON.parse(text); if (line.input === 'start') console.log('{}'); else { ${then} } }`;
  writeFileSync(file, `require('node:readline').createInterface({ input: process.stdin }).on('line', ${each});`);
  return `"${process.execPath}" "${file}"`;
}

it.each([
  [
    'console.log("electing")',
    ['one JSON object, and wrote this: electing', 'Testing was aborted. The last line that S2 read:\n  → {"input":"electionTimeout"'],
  ],
  ['console.log(\'{"sends":[]}\')', ['unknown field, sends. Did you mean send?']],
])('reports a program that does %s', { timeout: 60_000 }, async (then, sentences) => {
  const { code, said } = await tested(program(then), ['--stage', 'stand']);
  for (const sentence of sentences) expect([code, said]).toEqual([1, expect.stringContaining(sentence)]);
});

it.skipIf(process.platform === 'win32')('takes a command that the shell can’t find for invalid input', { timeout: 60_000 }, async () => {
  expect(await tested('pyhton3 raft.py', ['--stage', 'stand'])).toMatchObject({
    code: 2,
    said: expect.stringContaining('pyhton3') as string,
  });
  expect((await tested('exit 3', ['--stage', 'stand'])).code).toBe(1);
});

it('ignores a byte order mark before a reply', { timeout: 60_000 }, async () => {
  expect((await tested(program('console.log("\\uFEFF{}")'), ['--stage', 'stand', '--runs', folder])).said).toContain('Failed test');
});

it('refuses a file as the folder for runs before it starts the program', async () => {
  expect(await tested('unused', ['--runs', import.meta.filename])).toMatchObject({
    code: 2,
    said: expect.stringContaining('is a file') as string,
  });
});

it('kills a program that gives no answer', { timeout: 60_000 }, async () => {
  const { code, said } = await tested(program('for (;;);'), ['--stage', 'stand'], 200);
  expect([code, said]).toEqual([1, expect.stringContaining('didn’t answer electionTimeout within 0.2 seconds')]);
});

it('prints and saves the input that a failing program received', { timeout: 60_000 }, async () => {
  const { code, said } = await tested(program('console.log("{}")'), ['--stage', 'stand', '--runs', folder]);
  expect([code, said]).toEqual([1, expect.stringMatching(/→ \{"input":"electionTimeout".*\n {2}← \{\}/)]);
  expect(said).toContain('count only once they are in a "save"');
  const saved = /< (.*\.jsonl)/.exec(said)?.[1] ?? '';
  expect(readFileSync(saved, 'utf8')).toMatch(/^\{"input":"start".*\n\{"input":"electionTimeout"/);
});

// A shell starts much faster than Node.js, and this program is started for every case.
it.skipIf(process.platform === 'win32')('shows the test, node, error output and input of an exit', { timeout: 60_000 }, async () => {
  const command = `while read -r line; do case $line in *'"start"'*) echo {};; *) printf 'out\\nof luck' >&2; exit 3;; esac; done`;
  const { code, said } = await tested(command, ['--stage', 'stand', '--stage', 'holdOut', '--runs', folder]);
  expect(code).toBe(1);
  expect(said).toMatch(
    /Failed test: .*S2 stopped. The program ended \(exit code 3\).*said:\n +out\n +of luck\n.*→ \{"input":"electionTimeout"/s,
  );
  expect(said).toMatch(/Determinism: 1 waits\nThe MIT lab: \d+ wait.*\nRandom faults: 1 waits/);
});

it('says how a program declares snapshots', { timeout: 60_000 }, async () => {
  expect((await tested(program(''), ['--stage', 'snapshots'])).said).toContain('reply to start has no "snapshots": true');
});
