/** Runs the grader on etcd's Raft library through `test --exec`, with both adapters. Needs Go and Debian's golang-etcd-server-dev. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { testUserRaftCommand } from '../../cli/commands/test.ts';
import { runWith } from '../../cli/parser/command.testkit.ts';
import { startExternalNodePrograms } from '../../cli/userCode/execPrograms.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { labTests } from '../../grader/lab/labTests.ts';
import { runLabTest } from '../../grader/lab/runLabTest.ts';
import type { ProgramUnderTest } from '../../grader/testRun.ts';
import { allowUserCode, createNodeProgram } from '../../hosts/nodeProgram.ts';
import { ExternalProgramAdapter } from '../../userCode/execNode.ts';
import { requireInstalledProgram } from '../installed.ts';

const GOPATH = '/usr/share/gocode';
const TRANSLATING = readFileSync(join(import.meta.dirname, 'etcdNode.go'), 'utf8');
const EXAMPLE = readFileSync(join(import.meta.dirname, '../../../docs/examples/etcd_node.go'), 'utf8');
const PATIENCE_MS = 60_000;

const folder = mkdtempSync(join(tmpdir(), 'etcd-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const built = new Map<string, string>();

/** Compiles an adapter, once, and returns the command that starts it. */
function build(source: string, goPath = GOPATH): string {
  requireInstalledProgram('go');
  expect(existsSync(join(GOPATH, 'src/go.etcd.io/etcd/raft')), 'Install the Debian package golang-etcd-server-dev.').toBe(true);
  const program = built.get(source) ?? join(folder, `node${built.size}`);
  if (!built.has(source)) {
    writeFileSync(`${program}.go`, source);
    const env = { ...process.env, GOPATH: goPath, GO111MODULE: 'off', CGO_ENABLED: '0' };
    execFileSync('go', ['build', '-ldflags=-s -w', '-o', program, `${program}.go`], { env });
    built.set(source, program);
  }
  return `"${program}"`;
}

function exampleWith(right: string, wrong: string): string {
  expect(EXAMPLE).toContain(right);
  return build(EXAMPLE.replace(right, wrong));
}

interface Report {
  readonly tests: readonly { readonly test: string; readonly status: string; readonly did?: string }[];
}

async function grade(command: string, ...flags: string[]): Promise<{ code: number; having: (status: string) => Report['tests'] }> {
  let printed = '';
  const args = ['--exec', command, '--json', '--quick', '--runs', folder, ...flags];
  const code = await runWith(testUserRaftCommand, args, { print: (text) => void (printed += text), patienceMs: PATIENCE_MS });
  const { tests } = JSON.parse(printed) as Report;
  return { code, having: (wanted) => tests.filter(({ status }) => status === wanted) };
}

/** Gives `use` the program, for single long tests. All of them together would take a minute. */
function withProgram(command: string, use: (subject: Required<ProgramUnderTest>) => void): void {
  const programs = startExternalNodePrograms(command, folder, PATIENCE_MS);
  try {
    const adapter = new ExternalProgramAdapter(programs.ask);
    allowUserCode(adapter.createProgram);
    const code = { text: command };
    use({ code, program: createNodeProgram({ bugs: [], code }), seed: 1, traits: adapter.traits });
    expect(adapter.fatalError).toBeNull();
  } finally {
    programs.end();
  }
}

/** With its default options, etcd ignores every request from an earlier term, so no reply ever has a higher term. */
function expectSkippedForNoRefusal(skipped: Report['tests']): void {
  expect(skipped.filter(({ did }) => did?.includes('the refusal')).map((each) => each.test)).toEqual([
    'takesHigherTerm',
    'leaderStepsDown',
  ]);
}

describe('with translated messages', { timeout: 900_000 }, () => {
  test.for([
    { options: 'its default options', flags: '', mostSkipped: 2 },
    { options: 'PreVote', flags: '-prevote', mostSkipped: 8 },
    { options: 'PreVote and CheckQuorum', flags: '-prevote -checkquorum', mostSkipped: 9 },
  ])('etcd’s library passes with $options', async ({ flags, mostSkipped }) => {
    const { code, having } = await grade(`${build(TRANSLATING)} ${flags}`);
    expect(having('failed')).toEqual([]);
    expect(having('skipped').length, JSON.stringify(having('skipped'))).toBeLessThanOrEqual(mostSkipped);
    if (flags === '') expectSkippedForNoRefusal(having('skipped'));
    expect(code).toBe(0);
  });
});

describe('with opaque messages', { timeout: 900_000 }, () => {
  test.for([
    { options: 'its default options', flags: '', mostSkipped: 11 },
    { options: 'PreVote and CheckQuorum', flags: '-prevote -checkquorum', mostSkipped: 16 },
  ])('etcd’s library passes with $options', async ({ flags, mostSkipped }) => {
    const command = `${build(EXAMPLE)} ${flags}`;
    const { code, having } = await grade(command);
    expect(having('failed')).toEqual([]);
    expect(having('skipped').length, JSON.stringify(having('skipped'))).toBeLessThanOrEqual(mostSkipped);
    if (flags === '') expectSkippedForNoRefusal(having('skipped'));
    const skippedFor = (reason: string): string[] => having('skipped').flatMap((each) => (each.did?.includes(reason) ? [each.test] : []));
    expect(skippedFor('opaque messages')).toEqual([
      'sendsAgain',
      'confirmsOnlyChecked',
      'commitsOnlyChecked',
      'snapshotIsHeartbeat',
      'oldLeadersSnapshotIsRefused',
    ]);
    expect(skippedFor('own timers')).toEqual(['voteRestartsTimer', 'refusalKeepsTimer', 'leaderRestartsTimer', 'oldLeaderKeepsTimer']);
    expect(code).toBe(0);
    withProgram(command, (subject) => {
      for (const name of ['ReElection', 'Persist1', 'SnapshotInstallCrash'] as const)
        expect(runToCompletion(runLabTest(labTests[name], subject)).finding?.mismatch, name).toBeUndefined();
      expect(runToCompletion(runFuzzer({ code: subject.code }, 1, { events: 5000, polish: 0 })).counterexample).toBeNull();
    });
  });

  const FORGETS_VOTE = ['Vote: number(in.VotedFor), ', ''] as const;

  test.for([
    { mistake: 'saves no vote', edit: ['name(ready.Vote)', 'nil'], stage: 'stand', fails: 'votesForItself' },
    { mistake: 'forgets its vote in a crash', edit: FORGETS_VOTE, stage: 'disk', fails: 'keepsVote' },
    {
      mistake: 'applies uncommitted entries',
      edit: ['range ready.CommittedEntries', 'range ready.Entries'],
      stage: 'copy',
      fails: 'minorityCommitsNothing',
    },
    { mistake: 'ignores heartbeats', edit: ['if heardLeader ||', 'if heardLeader && false ||'], stage: 'holdOut', fails: 'leaderStays' },
  ] as const)('an adapter that $mistake fails $fails', async ({ edit: [right, wrong], stage, fails }) => {
    const { code, having } = await grade(exampleWith(right, wrong), '--stage', stage);
    expect([code, having('failed').map((each) => each.test)]).toEqual([1, expect.arrayContaining([fails])]);
  });

  test('the library fails Figure 8 if it commits entries of earlier terms, and large batches skip that test', async () => {
    const library = 'src/go.etcd.io/etcd/raft';
    const copy = join(folder, 'mutant');
    cpSync(join(GOPATH, library), join(copy, library), { recursive: true });
    const log = join(copy, library, 'log.go');
    writeFileSync(log, readFileSync(log, 'utf8').replace(' && l.zeroTermOnErrCompacted(l.term(maxIndex)) == term {', ' {'));
    const having = async (status: string, source: string): Promise<string[]> =>
      (await grade(build(`${source}// With the mutant.\n`, `${copy}:${GOPATH}`))).having(status).map((each) => each.test);
    expect(await having('failed', EXAMPLE)).toContain('figure8');
    expect(await having('skipped', EXAMPLE.replace('MaxSizePerMsg: 0', 'MaxSizePerMsg: 64 << 10'))).toContain('figure8');
  });

  test('an adapter that never restores is told so', async () => {
    let printed = '';
    const args = ['--exec', exampleWith('reply.Restore = true', ''), '--quick', '--runs', folder];
    await runWith(testUserRaftCommand, args, { print: (text) => void (printed += text), patienceMs: PATIENCE_MS });
    expect(printed).toContain('No reply had "restore": true.');
  });

  test('random faults find a forgotten vote, and the run is shrunk', () => {
    withProgram(exampleWith(...FORGETS_VOTE), ({ code }) => {
      const { counterexample, unreproduced } = runToCompletion(runFuzzer({ code }, 1, { events: 20_000, polish: 0 }));
      expect([counterexample?.harm.kind, unreproduced]).toEqual(['violated', 0]);
    });
  });
});
