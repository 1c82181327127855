/** Runs `lab` on the stand-in in `labStandIn/`, with Debian's Go on the clock and with a newer Go on virtual time. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { checkLogsCommand } from '../cli/commands/checkLogs.ts';
import { labCommand } from '../cli/commands/lab.ts';
import { LabBuilder } from '../cli/lab/build.ts';
import { findCheckout } from '../cli/lab/checkout.ts';
import { chooseFields } from '../cli/lab/fields.ts';
import { type FinishedRun, runTests } from '../cli/lab/runTests.ts';
import { Workspace } from '../cli/lab/workspace.ts';
import { runWith } from '../cli/parser/command.testkit.ts';
import type { CommandContext } from '../cli/parser/command.ts';
import { checkResults, importTexts } from '../importers/read.testkit.ts';
import { parseLabReport } from '../session/importedLogs/lab/labReport.ts';
import { requireInstalledProgram, requireVirtualTimeGo } from './installed.ts';

const timeout = 900_000;
const standIn = join(import.meta.dirname, 'labStandIn');
const root = mkdtempSync(join(tmpdir(), 'lab-test-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));
afterEach(() => vi.unstubAllEnvs());

/** Copies the stand-in in the layout of an edition, and returns the checkout's folder. */
function checkOut(edition: '2017' | '2020' | '2022' | '2025' | '2026'): string {
  const src = join(mkdtempSync(join(root, 'lab ')), 'src');
  cpSync(standIn, src, { recursive: true });
  const labrpc = { 2017: 'labrpc', 2020: '../labrpc', 2022: undefined, 2025: undefined, 2026: undefined }[edition];
  if (labrpc === undefined) writeFileSync(join(src, 'go.mod'), 'module standin\n\ngo 1.15\n');
  else for (const name of ['raft.go', 'config.go']) edit(join(src, 'raft', name), 'standin/labrpc', labrpc);
  if (edition >= '2025') {
    renameSync(join(src, 'raft/config.go'), join(src, 'raft/server.go'));
    renameSync(join(src, 'raft'), join(src, 'raft1'));
  }
  if (edition === '2026') {
    cpSync(`${standIn}Daemons`, src, { recursive: true });
    edit(join(src, 'raft1/server.go'), '= Make(', '= startDaemon(');
  }
  return join(src, '..');
}

function edit(path: string, before: string, after: string): void {
  writeFileSync(path, readFileSync(path, 'utf8').replace(before, after));
}

function blamedLine(mistake: string): number {
  const lines = readFileSync(join(standIn, 'raft/raft.go'), 'utf8').split('\n');
  return lines.findIndex((line) => line.split('// blame: ')[1]?.split(' ').includes(mistake)) + 1;
}

function useGo(isVirtual: boolean): void {
  if (isVirtual) vi.stubEnv('PATH', requireVirtualTimeGo());
  else requireInstalledProgram('go');
}

const MISTAKES = [
  ['comparesLength', 'OldLeaderReturns', 'leaderLacks', 'RequestVote'],
  ['forgetsVote', 'RivalCandidates', 'twoVotes', 'RequestVote'],
  ['votesTwice', 'RivalCandidates', 'twoVotes', 'RequestVote'],
  ['commitsOldTerm', 'Reelection', 'commitsOldTerm', 'commit'],
  ['commitsAlone', 'OldLeaderReturns', 'leaderLacks', 'commit'],
  ['alwaysTruncates', 'LateRequest', 'removesCommitted', 'truncate'],
  ['skipsPrevTerm', 'DivergedFollower', 'logsDiffer', undefined],
  ['skipsEntry', 'LateRequest', 'applyOrder', 'apply'],
  ['readsPastEnd', 'LaggingFollower', 'panic', 'AppendEntries'],
] as const;

/** These take seconds without virtual time. */
const STALLS = [
  ['keepsLock', 'StaleLeader', 'lockHeld', 'AppendEntries'],
  ['neverBacksUp', 'LaggingFollower', 'followerRefuses', undefined],
  ['neverApplies', 'LaggingFollower', 'neverApplied', undefined],
] as const;

describe.for([
  { edition: '2020', isVirtual: false },
  { edition: '2025', isVirtual: true },
  { edition: '2026', isVirtual: true },
] as const)('the edition of $edition, virtual time: $isVirtual', { timeout }, ({ edition, isVirtual }) => {
  const workspace = new Workspace();
  let run: (tests?: readonly string[]) => Promise<FinishedRun[]>;
  afterAll(() => workspace.dispose());
  beforeAll(async () => {
    useGo(isVirtual);
    const checkout = findCheckout(checkOut(edition));
    const builder = new LabBuilder(checkout, workspace);
    const lab = await builder.inspect();
    const program = await builder.build(chooseFields(lab.fields, []), isVirtual);
    run = async (tests = lab.tests) => {
      const runs: FinishedRun[] = [];
      const plan = { checkout, workspace, tests, program, runs: 1, jobs: 1, timeoutSeconds: 150 };
      await runTests({ ...plan, onFrozen: () => expect.unreachable(), onRun: (each) => runs.push(each) });
      return runs;
    };
  }, timeout);

  it('passes a correct Raft, and confirms every field', async () => {
    const runs = await run();
    expect(runs.map(({ finding }) => finding)).toEqual(Array.from({ length: edition === '2026' ? 10 : 9 }));
    expect(Object.values(runs[0]?.reading ?? {})).toEqual(Array.from({ length: 5 }, () => ({ meaning: expect.anything() as unknown })));
    for (const text of ['"stop":true', '"cut":["S0","S1"]', '"logFrom":1,"log":[null,null,null,null,1,1]'])
      expect(runs[0]?.trace).toContain(text);
    const results = checkResults(importTexts(runs.map(({ trace }) => trace).join('')));
    expect([typeof results['electionMajority'], typeof results['commitMajority']]).toEqual(['number', 'number']);
  });

  const mistakes = { 2020: MISTAKES, 2025: [...MISTAKES, ...STALLS], 2026: MISTAKES.slice(0, 2) }[edition];
  it.for([...mistakes])('names the mistake %s', async ([mistake, test, kind, name]) => {
    vi.stubEnv('STANDIN_MISTAKE', mistake);
    const [{ finding } = {}] = await run([`Test${test}`]);
    expect(finding?.kind).toBe(kind);
    expect(finding?.failedCheck?.function).toBe(mistake === 'skipsPrevTerm' ? 'AppendEntries' : undefined);
    expect(finding?.cause[0]).toEqual(name && { file: 'raft.go', line: blamedLine(mistake), function: name });
  });
});

describe('the lab command', { timeout }, () => {
  let temporary = '';
  beforeEach(() => {
    useGo(false);
    temporary = mkdtempSync(join(root, 'tmp'));
    vi.stubEnv('TMPDIR', temporary);
  });

  async function lab(dir: string, args: readonly string[], context: Partial<CommandContext> = {}) {
    let [stdout, stderr] = ['', ''];
    const output = { print: (text: string) => void (stdout += text), printError: (text: string) => void (stderr += text) };
    const code = await runWith(labCommand, ['--dir', dir, ...args], { ...output, ...context });
    expect(readdirSync(temporary)).toEqual([]);
    return { code, stdout, stderr };
  }

  it('reports a violation with its source, saves a trace that check-logs reads, and leaves the checkout alone', async () => {
    const [dir, out] = [checkOut('2017'), join(root, 'out')];
    const contents = () =>
      readdirSync(dir, { recursive: true, encoding: 'utf8' }).map((name) => name.endsWith('.go') && readFileSync(join(dir, name), 'utf8'));
    const before = contents();
    vi.stubEnv('STANDIN_MISTAKE', 'comparesLength');
    const { code, stdout } = await lab(dir, ['oldleader', '--runs', '3', '--out', out]);
    expect(code).toBe(1);
    expect(stdout).toMatch(/term +rf\.epoch\n +vote +rf\.choice\n +role +rf\.job\n +log +rf\.journal\.entries/);
    expect(stdout).toMatch(/Leader Completeness is violated.*Expected.*What happened.*S2 voted for it.*Why it matters/s);
    expect(stdout).toMatch(new RegExp(`> +${blamedLine('comparesLength')} +rf.choice = args.CandidateId`));
    expect(await runWith(checkLogsCommand, [join(out, 'TestOldLeaderReturns.log')], {})).toBe(1);
    const report = parseLabReport(readFileSync(join(out, 'TestOldLeaderReturns.report.json'), 'utf8'));
    expect(report).toMatchObject({ sources: [{ name: 'raft.go', text: readFileSync(join(dir, 'src/raft/raft.go'), 'utf8') }] });
    expect(stdout).toContain(typeof report === 'string' ? report : report.text);
    expect(contents()).toEqual(before);
  });

  it.for([
    ['if rf.observe(args.Term) && rf.isFresh(args) && rf.isFree()', 'comparesLength', 'OldLeaderReturns', ['isFresh']],
    ['known := rf.observe(args.Term); free := rf.isFree(); if !free { return }\nif known', 'votesTwice', 'Rival', ['isFree']],
    ['if rf.isFresh(args) { last++ }\nif rf.observe(args.Term)', 'comparesLength', 'OldLeaderReturns', []],
  ] as const)('names only the boolean function behind the wrong vote in %j', async ([condition, mistake, test, names]) => {
    const dir = checkOut('2022');
    const source = join(dir, 'src/raft/raft.go');
    const isFresh = 'func (rf *Raft) isFresh(args *VoteArgs) bool { return args.LastIndex >= rf.journal.last() }';
    edit(source, 'type VoteArgs', `${isFresh}\nfunc (rf *Raft) isFree() bool { return rf.choice < 9 }\ntype VoteArgs`);
    edit(source, 'if rf.observe(args.Term)', condition);
    vi.stubEnv('STANDIN_MISTAKE', mistake);
    const { code, stdout } = await lab(dir, [test, '--out', join(dir, 'out')]);
    expect([code, stdout.match(/(?<=depends on the result of )\w+/g) ?? []]).toEqual([1, names]);
  });

  it('gives no verdict on a field that the run contradicts', async () => {
    const { code, stdout } = await lab(checkOut('2022'), ['Snapshots', '--runs', '2', '--field', 'commit=me', '--json']);
    expect(code).toBe(3);
    expect(JSON.parse(stdout)).toMatchObject({
      outcome: 'undecided',
      confirmed: ['term', 'vote', 'role', 'log'],
      conflicts: { commit: expect.stringContaining('before any server had that entry') as string },
      passed: { TestSnapshots: 2 },
      vetErrors: null,
      failure: null,
    });
  });

  it('doesn’t pass a test that calls t.Skip', async () => {
    const dir = checkOut('2022');
    edit(join(dir, 'src/raft/raft_test.go'), 'c := newCluster(t)', 't.Skip(); c := newCluster(t)');
    expect(await lab(dir, ['Snapshots'])).toMatchObject({
      code: 3,
      stdout: expect.stringContaining('TestSnapshots was skipped') as string,
    });
  });

  it('warns if go test would refuse code that passes', async () => {
    const dir = checkOut('2022');
    edit(join(dir, 'src/raft/raft.go'), '"os"', '"os"; "fmt"');
    edit(join(dir, 'src/raft/raft.go'), 'type ApplyMsg', 'func describe() string { return fmt.Sprintf("%d %d", 1) }; type ApplyMsg');
    expect(await lab(dir, ['Snapshots'])).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/“go test” refuses.*\n.*raft\.go:.*reads arg #2/) as string,
    });
  });

  it('marks no line if a vote was saved, but not read back', async () => {
    const dir = checkOut('2022');
    edit(join(dir, 'src/raft/raft.go'), 'persister.vote', '-1');
    const { stdout } = await lab(dir, ['Rival', '--json', '--out', join(dir, 'out')]);
    expect(JSON.parse(stdout)).toMatchObject({ failure: { kind: 'twoVotes', cause: [] } });
  });

  it('reads a log that is a map', async () => {
    const dir = checkOut('2022');
    const source = join(dir, 'src/raft/raft.go');
    const copy = 'rf.byIndex = map[int]Entry{}; for i, entry := range rf.journal.entries { rf.byIndex[rf.journal.base+i] = entry }';
    edit(source, 'type Raft struct {', 'type Raft struct { byIndex map[int]Entry');
    edit(source, 'persist() {', `persist() { ${copy}`);
    edit(source, 'return rf\n', `${copy}; return rf\n`);
    const { stdout } = await lab(dir, ['Snapshots', '--field', 'log=byIndex', '--json']);
    expect(JSON.parse(stdout)).toMatchObject({ outcome: 'passed', confirmed: expect.arrayContaining(['log']) as string[] });
  });

  it('finds labrpc under another name', async () => {
    const dir = checkOut('2022');
    edit(join(dir, 'src/labrpc/labrpc.go'), '\npackage labrpc', '\npackage network');
    for (const name of ['raft.go', 'config.go']) edit(join(dir, 'src/raft', name), '"standin/labrpc"', 'labrpc "standin/labrpc"');
    expect(await lab(dir, ['Snapshots'])).toMatchObject({ code: 0, stderr: '' });
  });

  it('reads an entry whose term is in a nested struct', async () => {
    const dir = checkOut('2022');
    const source = join(dir, 'src/raft/raft.go');
    edit(source, 'type Entry struct {\n\tTerm    int', 'type Stamp struct { Spare, Term int }\ntype Entry struct { Stamp');
    edit(source, 'Entry{rf.epoch,', 'Entry{Stamp{0, rf.epoch},');
    edit(source, '{Term: args.LastIncludedTerm}', '{Stamp: Stamp{0, args.LastIncludedTerm}}');
    const { stdout } = await lab(dir, ['Snapshots', '--json']);
    expect(JSON.parse(stdout)).toMatchObject({
      fields: { entryTerm: 'Stamp.Term' },
      confirmed: expect.arrayContaining(['log']) as string[],
    });
  });

  it('takes a mutex of go-deadlock as the lock', async () => {
    const dir = checkOut('2022');
    mkdirSync(join(dir, 'src/deadlock'));
    writeFileSync(join(dir, 'src/deadlock/mutex.go'), 'package deadlock\nimport "sync"\ntype Mutex struct { sync.RWMutex }\n');
    edit(join(dir, 'src/raft/raft.go'), '"sync"', 'sync "standin/deadlock"');
    const { stdout } = await lab(dir, ['Snapshots', '--json']);
    expect(JSON.parse(stdout)).toMatchObject({ outcome: 'passed', fields: { lock: 'Mutex' } });
  });

  it('rejects a package-level variable if servers run as separate daemons, unless it is for debugging', async () => {
    const dir = checkOut('2026');
    const source = join(dir, 'src/raft1/raft.go');
    edit(source, 'type ApplyMsg', 'var debugLines, votes int; type ApplyMsg');
    edit(source, 'votes := 1', 'debugLines++; votes = 1');
    expect(await lab(dir, [])).toMatchObject({ code: 2, stderr: expect.stringContaining('package-level variable votes.') as string });
  });

  it('blames an old Go if go.mod asks for a newer one', async () => {
    const dir = checkOut('2022');
    edit(join(dir, 'src/go.mod'), '1.15', '1.22');
    edit(join(dir, 'src/raft/config.go'), '"log"', '"log"; _ "slices"');
    expect((await lab(dir, [])).stderr).toMatch(/^The lab’s go.mod asks for Go 1.22, .* Install Go 1.25 or later/);
  });

  it.for(['raft.go', 'raft_test.go'])('shows the compiler’s error in %s', async (name) => {
    const dir = checkOut('2022');
    edit(join(dir, 'src/raft', name), '\nfunc ', '\nvar _ int = "text"\nfunc ');
    expect(await lab(dir, [])).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(`^Your code doesn’t compile:\n./${name}:`) as string,
    });
  });

  it('ends a hanging test at Ctrl+C, and cleans up', async () => {
    const dir = checkOut('2022');
    const started = join(dir, 'started');
    mkdirSync(started);
    const announce = `os.Create(${JSON.stringify(`${started}/`)} + strconv.Itoa(os.Getpid())); select {}; rf := &Raft{`;
    edit(join(dir, 'src/raft/raft.go'), 'rf := &Raft{', announce);
    edit(join(dir, 'src/raft/raft.go'), '"os"', '"os"; "strconv"');
    let interrupt = (): void => undefined;
    const result = lab(dir, ['Snapshots'], { onInterrupt: (listener) => ((interrupt = listener), () => undefined) });
    await expect.poll(() => readdirSync(started), { timeout }).toHaveLength(1);
    interrupt();
    expect(await result).toMatchObject({
      code: 130,
      stderr: expect.stringMatching(/Interrupted\. 0 of 1 run passed\.\s*$/) as string,
    });
    expect(() => process.kill(Number(readdirSync(started)[0]), 0)).toThrow('ESRCH');
  });
});
