/** Tests what `test --exec` does with a failed run, and what it reports about a program with opaque messages. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { labTests } from '../../grader/lab/labTests.ts';
import { runLabTest } from '../../grader/lab/runLabTest.ts';
import { createNodeProgram } from '../../hosts/nodeProgram.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import { parseLabReport } from '../../session/importedLogs/lab/labReport.ts';
import { type TestCommandContext, testUserRaftCommand } from '../commands/test.ts';
import { formatTrace } from '../lab/traceLines.ts';
import { runWith } from '../parser/command.testkit.ts';
import { replayAsTraceLines } from './failureTrace.ts';

const folder = mkdtempSync(join(tmpdir(), 'exec-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let programs = 0;

/** A program that replies to each `line` with the value of the expression `reply`. */
function program(reply: string): string {
  const file = join(folder, `program${(programs += 1)}.cjs`);
  const each = `(text) => { const line = JSON.parse(text); console.log(JSON.stringify(${reply})); }`;
  writeFileSync(file, `require('node:readline').createInterface({ input: process.stdin }).on('line', ${each});`);
  return `"${process.execPath}" "${file}"`;
}

const IDLE = program('{}');
const OPAQUE = program('{ opaqueMessages: true }');

async function printedBy(command: string, args: readonly string[], context: Partial<TestCommandContext> = {}): Promise<string> {
  let printed = '';
  const print = (text: string): void => void (printed += text);
  await runWith(testUserRaftCommand, ['--exec', command, '--stage', 'stand', ...args], { print, patienceMs: 60_000, ...context });
  return printed;
}

describe('a failed run', { timeout: 120_000 }, () => {
  it('has its own files for each regression test', async () => {
    const regressions = ['S1', 'S2'].flatMap((node) => {
      const file = join(folder, `${node}.json`);
      const steps = [{ campaign: node }, { run: 10 }];
      writeFileSync(file, JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps }));
      return ['--regression', file];
    });
    const exitsAtTimeout = program(`line.input === 'start' ? {} : process.exit(1)`);
    await printedBy(exitsAtTimeout, ['--runs', folder, ...regressions]);
    const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
    for (const [name, node] of Object.entries({ kept: 'S1', 'kept-2': 'S2' })) {
      expect(read(`${name}.jsonl`)).toContain(`"id":"${node}"`);
      expect(read(`${name}.report.json`)).toContain(`${node} input and output`);
      expect(read(`${name}.log`)).toContain(`"report":"${name}.report.json"`);
    }
  });

  it('is saved up to the failure, in a temporary folder by default', async () => {
    const files = JSON.parse(await printedBy(IDLE, ['--json'])) as { trace: string; report: string };
    const [trace, report] = [readFileSync(files.trace, 'utf8'), readFileSync(files.report, 'utf8')];
    rmSync(dirname(files.trace), { recursive: true });
    expect(importTexts(trace).clusters).toMatchObject([{ title: 'standsOnTimeout', passed: false }]);
    expect(parseLabReport(report)).toMatchObject({
      traceBytes: Buffer.byteLength(trace),
      traceLine: trace.trimEnd().split('\n').length - 1,
      happened: [{ text: 'S2 is in term 0.' }],
      sources: [{ text: expect.stringMatching(/→ \{"input":"electionTimeout".*\n← \{\}$/) }],
    });
  });

  it.each([
    { args: [], isInteractive: true, opens: true },
    { args: ['--open'], isInteractive: false, opens: true },
    { args: [], isInteractive: false, opens: false },
    { args: ['--no-open'], isInteractive: true, opens: false },
    { args: ['--json'], isInteractive: true, opens: false },
  ])('with $args, on a terminal: $isInteractive, opens: $opens', async ({ args, isInteractive, opens }) => {
    const served = new Error('The page was asked for.');
    const outcome = printedBy(IDLE, [...args, '--runs', folder], { isInteractive, site: () => Promise.reject(served) });
    expect(await outcome.catch((error: unknown) => error)).toEqual(opens ? served : expect.stringContaining('standsOnTimeout.log'));
  });

  it.each(['SnapshotInstallUnCrash', 'Persist2'] as const)('of a correct Raft in %s would show no violation', (test) => {
    const { cluster } = runToCompletion(runLabTest(labTests[test], { program: createNodeProgram({ bugs: [] }) }));
    const text = formatTrace(test, replayAsTraceLines(cluster.createFinding({ kind: 'noLeader', ms: 0 }, 'noProgress')), false);
    const verdicts = runToCompletion(checkImportedTrace(importTexts(text)));
    const checksWith = (wanted: string): string[] => verdicts.flatMap(({ check, result }) => (result === wanted ? [check] : []));
    expect(checksWith('violated')).toEqual([]);
    expect(checksWith('holds')).toEqual(
      expect.arrayContaining(['oneVote', 'receiveHasSend', 'stateMachineSafety', 'electionMajority', 'commitMajority']),
    );
    for (const field of ['"stop":true', '"cut":["', '"logFrom"']) expect(text).toContain(field);
  });
});

describe('with opaque messages', { timeout: 120_000 }, () => {
  it('the summary says what wasn’t checked', async () => {
    expect(await printedBy(OPAQUE, ['--runs', folder])).toContain('Not checked: Match Index, Persist Before Send, Won Elections');
    expect(await printedBy(IDLE, ['--runs', folder])).not.toContain('Not checked');
  });

  it('a regression test is skipped only if it selects messages by type', async () => {
    const regressions = [{ type: 'RequestVote' }, { from: 'S1' }].flatMap((deliver, i) => {
      const file = join(folder, `scenario${i}.json`);
      writeFileSync(file, JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ deliver }] }));
      return ['--regression', file];
    });
    const report = JSON.parse(await printedBy(OPAQUE, ['--json', '--runs', folder, ...regressions])) as {
      tests: { test: string; status: string }[];
    };
    expect(report.tests.filter(({ test }) => test === 'kept').map(({ status }) => status)).toEqual(['skipped', 'passed']);
  });

  it('--among-ours is refused', async () => {
    const errors: string[] = [];
    await printedBy(OPAQUE, ['--among-ours'], { printError: (text) => void errors.push(text) });
    expect(errors.join()).toContain('--among-ours doesn’t work with opaque messages');
  });

  it('testing ends before large values fill the memory', async () => {
    const command = program(`{ opaqueMessages: true, wakeAt: line.now + 1, save: { extra: 'x'.repeat(900000) } }`);
    expect(await printedBy(command, ['--stage', 'holdOut', '--quick'])).toContain('more than 200 MB in one test');
  });
});
