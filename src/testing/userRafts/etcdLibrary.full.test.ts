/** Runs the grader on etcd's Raft library through `test --exec`. Needs Go and Debian's golang-etcd-server-dev. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { testUserRaftCommand } from '../../cli/commands/test.ts';
import { runWith } from '../../cli/parser/command.testkit.ts';
import { requireInstalledProgram } from '../installed.ts';

const GOPATH = '/usr/share/gocode';
const folder = mkdtempSync(join(tmpdir(), 'etcd-'));
const program = join(folder, 'node');
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Report {
  readonly tests: readonly { readonly test: string; readonly status: string; readonly did?: string }[];
}

test.for([
  { options: 'its default options', flags: '', mostSkipped: 1 },
  { options: 'PreVote', flags: '-prevote', mostSkipped: 9 },
  { options: 'PreVote and CheckQuorum', flags: '-prevote -checkquorum', mostSkipped: 10 },
])('etcd’s library passes with $options', { timeout: 900_000 }, async ({ flags, mostSkipped }) => {
  requireInstalledProgram('go');
  expect(existsSync(join(GOPATH, 'src/go.etcd.io/etcd/raft')), 'Install the Debian package golang-etcd-server-dev.').toBe(true);
  const env = { ...process.env, GOPATH, GO111MODULE: 'off', CGO_ENABLED: '0' };
  if (!existsSync(program)) execFileSync('go', ['build', '-o', program, join(import.meta.dirname, 'etcdNode.go')], { env });
  let printed = '';
  const print = (text: string): void => void (printed += text);
  const args = ['--exec', `"${program}" ${flags}`, '--json', '--quick'];
  const code = await runWith(testUserRaftCommand, args, {
    print,
    printError: print,
    serve: () => expect.unreachable(),
    patienceMs: 60_000,
  });
  const { tests } = JSON.parse(printed) as Report;
  expect(tests.find(({ status }) => status === 'failed')).toBeUndefined();
  const skipped = tests.filter(({ status }) => status === 'skipped');
  expect(skipped.length, JSON.stringify(skipped)).toBeLessThanOrEqual(mostSkipped);
  expect(code).toBe(0);
});
