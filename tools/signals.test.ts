import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { requireInstalledProgram } from '../src/testing/installed.ts';
import { onlyInFullTier } from '../src/testing/sweep.ts';

const folder = mkdtempSync(join(tmpdir(), 'signals-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes a script that calls `endOnSignals` first, as the real commands do. */
function command(name: string, work: string): string {
  const signals = JSON.stringify(new URL('./signals.mjs', import.meta.url).href);
  writeFileSync(join(folder, name), `import { endOnSignals } from ${signals}; await endOnSignals(); ${work}`);
  return join(folder, name);
}

// Like `fuzz`, it blocks the event loop. The test fails if it runs to completion.
const busy = command(
  'busy.mjs',
  `console.log('working'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120_000); console.log('not ended');`,
);

/** Gives the exit code and the further output, once all processes that share the output have ended. */
async function endOf(child: ChildProcessWithoutNullStreams, stop: () => void): Promise<[unknown, string]> {
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  let said = '';
  child.stdout.on('data', (piece: Buffer) => (said += piece.toString()));
  stop();
  const [code] = (await once(child, 'close')) as unknown[];
  return [code, said];
}

const namespace = [...(process.getuid?.() === 0 ? [] : ['--map-root-user']), '--pid', '--kill-child'];

onlyInFullTier(describe.runIf(process.platform === 'linux'))('as PID 1', () => {
  beforeAll(() => {
    requireInstalledProgram('unshare');
    const { status, stderr } = spawnSync('unshare', [...namespace, 'true'], { encoding: 'utf8' });
    expect(status, `These tests need the right to create a PID namespace. ${stderr}`).toBe(0);
  });

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ])('a command exits on %s', async (signal, code) => {
    const child = spawn('unshare', [...namespace, process.execPath, busy]);
    const first = (): number => Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8'));
    expect(await endOf(child, () => process.kill(first(), signal))).toEqual([code, '']);
  });

  it('a command’s arguments, stdin and exit code are passed through', () => {
    const echo = command(
      'echo.mjs',
      `const { readFileSync } = await import('node:fs');
       console.log(process.argv[2], readFileSync(0, 'utf8'), readFileSync(process.argv[3], 'utf8')); process.exitCode = 2;`,
    );
    const line = ['-c', 'exec unshare "$@" <(printf substituted)', 'bash', ...namespace, process.execPath, echo, 'a b'];
    expect(spawnSync('bash', line, { input: 'piped', encoding: 'utf8' })).toMatchObject({ status: 2, stdout: 'a b piped substituted\n' });
  });
});

it.skipIf(process.platform === 'win32').each(['node tools/start.mjs', 'node tools/test.mjs quick', "'raft-playground'"])(
  'the script %s exits when the shell that npm runs it in is killed',
  async (script) => {
    // A second command keeps every shell from replacing itself with the first.
    const shell = spawn('sh', ['-c', '"$0" "$1"; true', process.execPath, busy], { env: { ...process.env, npm_lifecycle_script: script } });
    expect(await endOf(shell, () => shell.kill('SIGTERM'))).toEqual([null, '']);
  },
);

it.skipIf(process.platform === 'win32')('SIGTERM to the test runner also ends the suites that it runs', async () => {
  const suite = JSON.stringify({ name: 'busy', command: [busy] });
  const runner = command(
    'runner.mjs',
    `const { runSuite } = await import(${JSON.stringify(new URL('./testRunner/runSuite.mjs', import.meta.url).href)});
     await runSuite(${suite}, { args: [], env: {} }); console.log('went on');`,
  );
  const child = spawn(process.execPath, [runner]);
  expect(await endOf(child, () => child.kill('SIGTERM'))).toEqual([143, '']);
});
