import { mkdtempSync, readFileSync, rmSync, unwatchFile, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import * as grader from '../../grader/gradeCode.ts';
import { UNTRACKED_ALLOCATION_SOURCE } from '../../userCode/code.testkit.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { STORM, STORMY_RAFT } from '../../grader/storm.testkit.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { readRunLink } from '../../session/links/link.ts';
import { onlyInFullTier, sampleForTestTier } from '../../testing/sweep.ts';
import * as page from '../site/servePage.ts';
import { loadBundledStartCodeProcess } from '../userCode/bundledProcess.testkit.ts';
import * as execPrograms from '../userCode/execPrograms.ts';
import { type SourceFileTestRequest, testUserSourceFile } from '../userCode/testFile.ts';
import { testUserRaftCommand, type TestCommandContext } from './test.ts';
import { runWith } from '../parser/command.testkit.ts';

const folder = mkdtempSync(join(tmpdir(), 'own-raft-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function file(name: string, contents: string | Uint8Array): string {
  writeFileSync(join(folder, name), contents);
  return join(folder, name);
}

async function run(args: string[], more: Partial<TestCommandContext> = {}): Promise<{ code: number; out: string; err: string }> {
  const said = { out: '', err: '' };
  const code = await runWith(testUserRaftCommand, args, {
    print: (text) => void (said.out += text),
    printError: (line) => void (said.err += line),
    serve: () => Promise.reject(new Error('no page is wanted')),
    patienceMs: 120_000,
    // A process takes a second to load the sources, so only the tests that need one start it.
    start: (_role, listener) => ({
      send: (order) => void testUserSourceFile(order as SourceFileTestRequest, (said) => listener.onMessage(said)),
      terminate: () => undefined,
    }),
    ...more,
  });
  return { code, ...said };
}

const TWO_VOTES = WHOLE_RAFT.replace('&& isFree', '');
const twoVotes = file('two-votes.js', TWO_VOTES);

test('--new writes a Raft that passes, and doesn’t overwrite an existing file', async () => {
  const name = join(folder, 'new.js');
  expect((await run(['--new', name])).code).toBe(0);
  expect(await run([name, '--stage', 'stand,Vote'])).toMatchObject({
    code: 0,
    out: expect.stringContaining('All 24 tests pass.') as string,
  });
  expect((await run(['--new', twoVotes])).code).toBe(2);
  expect(readFileSync(twoVotes, 'utf8')).toBe(TWO_VOTES);
});

test('--new --snapshots writes a Raft that takes snapshots', async () => {
  const name = join(folder, 'snapshots.js');
  await run(['--new', '--snapshots', name]);
  expect(readFileSync(name, 'utf8')).toBe(SNAPSHOT_RAFT_SOURCE);
});

test('a failed test is reported with its line, and the exit code is 1', async () => {
  const { code, out } = await run([twoVotes, '--stage', 'vote']);
  expect(code).toBe(1);
  expect(out).toContain('✗ Failed test: “A second candidate in the same term gets no vote.”');
  expect(out).toContain('two-votes.js:71  const voteGranted');
});

test('a failed run is exported as a link, and as a scenario that --kept replays against other code', async () => {
  const runs = join(folder, 'runs');
  const { out } = await run([twoVotes, '--stage', 'vote', '--json', '--link', '--runs', runs]);
  const { tests } = JSON.parse(out) as { tests: { status: string; event: number; link: string }[] };
  const { event, link } = tests.find(({ status }) => status === 'failed') ?? expect.unreachable();
  expect(readRunLink(link).run).toMatchObject({ events: event, setup: { cluster: { code: { text: TWO_VOTES } } } });
  const kept = join(runs, 'secondGetsNone.json');
  expect(decodeScenario(readFileSync(kept, 'utf8')).setup.cluster.code?.text).toBe(TWO_VOTES);
  expect((await run([twoVotes, '--stage', 'stand', '--kept', kept])).out).toContain('✗ Failed test: “secondGetsNone.json”');
  expect((await run([file('right.js', WHOLE_RAFT), '--stage', 'stand', '--kept', kept])).code).toBe(0);
});

test('--runs doesn’t replace a file that is given as a regression test', async () => {
  const text = JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ run: 10 }] });
  const regression = file('secondGetsNone.json', text);
  const { err } = await run([twoVotes, '--stage', 'vote', '--regression', regression, '--runs', `${folder}/.`]);
  expect(readFileSync(regression, 'utf8')).toBe(text);
  expect(err).toContain('secondGetsNone.json is a regression test, so it wasn’t replaced.');
});

test.each([
  [{ expect: { everyNode: { state: { x: '1' } } } }, 0, 'Regression tests: 1 passes'],
  [{ expect: { everyNode: { state: { x: '2' } } } }, 1, 'expected "2", got "1"'],
  [{ transfer: { from: 'S1', to: 'S2' } }, 1, 'step 5 of 5'],
  [{ expect: { violated: ['Election Safety'] } }, 0, 'its assertions aren’t checked'],
  [{ repeat: 1, steps: [{ transfer: { from: 'S1', to: 'S2' } }, { expect: { violated: ['Election Safety'] } }] }, 1, 'step 5 of 5'],
])('a regression test that ends with %j exits with %i', async (last, code, text) => {
  const steps = [{ campaign: 'S1' }, { run: 100 }, { propose: { to: 'S1', set: ['x', '1'] } }, { run: 200 }, last];
  const scenario = file('asserts.json', JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps }));
  const result = await run([file('whole.js', WHOLE_RAFT), '--stage', 'stand', '--regression', scenario]);
  expect([result.code, (result.out + result.err).replace(/\s+/g, ' ')]).toEqual([code, expect.stringContaining(text)]);
});

const STORM_DESCRIPTION = 'All faults have ended, but the nodes keep exchanging messages without a pause.';
const REPLAY_ONLY = 'These steps replay the failure, but no assertion detects it. To check a fix, run the fuzzer again.';

test.each(
  sampleForTestTier(
    [
      ['a lack of progress', 'A majority commits nothing.', SNAPSHOT_RAFT_SOURCE, 0, /Regression tests: .*1 skipped.*has no assertion/],
      ['a storm', STORM_DESCRIPTION, STORMY_RAFT, 1, /keep exchanging messages/],
      ['a storm that is fixed', STORM_DESCRIPTION, SNAPSHOT_RAFT_SOURCE, 0, /Regression tests: 1 passes/],
    ] as const,
    1,
  ),
)('the fuzzer’s file for %s passes only if it was checked, although it has no assertion', async (_, failure, source, code, text) => {
  const scenario = file('found.json', JSON.stringify({ ...STORM.scenario, description: `${failure} ${REPLAY_ONLY}` }));
  const result = await run([file('found.js', source), '--stage', 'stand', '--regression', scenario]);
  expect([result.code, (result.out + result.err).replace(/\s+/g, ' ')]).toEqual([code, expect.stringMatching(text)]);
});

test.each(
  sampleForTestTier(
    [
      ['a byte order mark and CRLF', `\uFEFF${TWO_VOTES.replaceAll('\n', '\r\n')}`],
      ['UTF-16', Buffer.from(`\uFEFF${TWO_VOTES}`, 'utf16le')],
      ['a Markdown fence', `\`\`\`js\n${TWO_VOTES}\`\`\`\n`],
    ],
    1,
  ),
)('a file with %s gets the same report as a plain one', async (_, contents) => {
  const clean = await run([file('saved.js', TWO_VOTES), '--stage', 'vote']);
  expect(await run([file('saved.js', contents), '--stage', 'vote'])).toEqual(clean);
});

test.each([
  [[], 'Name the file'],
  [[join(folder, 'none.js')], 'There is no file'],
  [[folder], 'is a folder'],
  [[file('empty.js', '\n')], 'is empty'],
  [[twoVotes, '--stage', 'votes'], 'did you mean "vote"'],
  [[twoVotes, '--seed', '1.5'], 'whole number'],
  [[twoVotes, '--jsn'], '--json'],
  [[twoVotes, '--kept', twoVotes], 'isn’t a scenario'],
])('%j is a usage error', async (args, says) => {
  expect(await run(args)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(says) as string });
});

test('a syntax error is reported with its line', async () => {
  const { code, out } = await run([file('open.js', WHOLE_RAFT.replace('node.votes.add(from)', 'node.votes.add(from')), '--json']);
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({ passed: false, slips: [{ line: 82 }] });
});

test('code that hangs is killed', { timeout: 120_000 }, async () => {
  const text = WHOLE_RAFT.replace('node.currentTerm += 1;', "/(a+)+b/.test('a'.repeat(60));");
  const { code, out } = await run([file('stuck.js', text)], { patienceMs: 300, start: await loadBundledStartCodeProcess() });
  expect([code, out]).toEqual([1, expect.stringContaining('hung')]);
});

onlyInFullTier(
  test.each([
    ['in a loop', 'const all = []; while (node.role !== "leader") all.push(new Array(1e6).fill(0.5));', 'number'],
    ['where the instrumentation can’t see it', UNTRACKED_ALLOCATION_SOURCE, 'object'],
  ]),
)('code that runs out of memory %s fails with an error message', { timeout: 120_000 }, async (_, code, lineType) => {
  const ended = await run([file('full.js', WHOLE_RAFT.replace('node.currentTerm += 1;', code)), '--json'], {
    start: await loadBundledStartCodeProcess(),
  });
  const { passed, slips } = JSON.parse(ended.out) as { passed: boolean; slips: { line: number | null; says: string }[] };
  expect([ended.code, passed, typeof slips[0]?.line]).toEqual([1, false, lineType]);
  expect(slips[0]?.says).toContain('too much memory');
});

test('--watch tests a file again when it comes back unchanged', async () => {
  const name = file('moved.js', WHOLE_RAFT);
  const lines: string[] = [];
  await run([name, '--watch', '--stage', 'stand'], {
    serve: () => Promise.resolve(() => undefined),
    printError: (line) => void lines.push(line),
  });
  rmSync(name);
  await expect.poll(() => lines.join()).toContain('There is no file');
  file('moved.js', WHOLE_RAFT);
  await expect.poll(() => lines.join()).toContain('has changed');
  unwatchFile(name);
});

test('the summary doesn’t reassure while tests wait for a leader', async () => {
  const { out } = await run([file('strict.js', WHOLE_RAFT.replace('>= myLastIndex', '> myLastIndex')), '--quick']);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('the waiting tests may find more');
});

test('--watch sends each saved version of the source to the page', async () => {
  const name = file('watched.js', WHOLE_RAFT);
  const shown: string[] = [];
  const { code } = await run([name, '--watch', '--stage', 'stand'], { serve: () => Promise.resolve((text) => void shown.push(text)) });
  expect(code).toBe(0);
  await expect
    .poll(() => {
      file('watched.js', TWO_VOTES);
      return shown;
    })
    .toEqual([WHOLE_RAFT, TWO_VOTES]);
  unwatchFile(name);
});

/** Replaces the program of `--exec` with one in this process that never acts, and so fails. */
function stubProgram(): void {
  vi.spyOn(execPrograms, 'startExternalNodePrograms').mockReturnValue({ ask: () => '{}', end: () => undefined });
}

describe.each([
  ['a file', [twoVotes]],
  ['--exec', ['--exec', 'idle', '--runs', join(folder, 'idle')]],
])('with %s', (_, target) => {
  const runStage = (...args: string[]) => (stubProgram(), run([...target, '--stage', 'stand', ...args]));

  test('--seed, --quick and --among-ours reach the grader', async () => {
    const grade = vi.spyOn(grader, 'gradeUserCode');
    await runStage();
    await runStage('--seed', '42', '--quick', '--among-ours');
    expect(grade.mock.calls.map(([{ seed, quick, code }]) => ({ seed, quick, nodes: code.nodes }))).toEqual([
      { seed: undefined, quick: false, nodes: undefined },
      { seed: 42, quick: true, nodes: ['S2'] },
    ]);
  });

  test('--verbose lists every test that --json does', async () => {
    const { tests } = JSON.parse((await runStage('--json')).out) as { tests: { title: string }[] };
    const unlisted = ({ out }: { out: string }) => tests.filter(({ title }) => !out.replaceAll(/\s+/g, ' ').includes(title));
    expect(unlisted(await runStage())).not.toEqual([]);
    expect(unlisted(await runStage('--verbose'))).toEqual([]);
  });
});

test.each(['open', 'no-open'])('--port and --%s apply to the page of --watch and to that of a failed program', async (flag) => {
  const args = ['--stage', 'stand', '--port', '8123', `--${flag}`];
  const options = { port: 8123, [flag]: true };
  // The error ends the command before it begins to watch the file.
  const serve = vi.spyOn(page, 'servePage').mockRejectedValue(new Error('served'));
  await expect(runWith(testUserRaftCommand, [twoVotes, '--watch', ...args], {})).rejects.toThrow('served');
  expect(serve.mock.lastCall?.[0]).toMatchObject({ options });

  stubProgram();
  const show = vi.spyOn(page, 'showFailedRun').mockResolvedValue();
  await run(['--exec', 'idle', '--runs', join(folder, 'idle'), ...args]);
  expect(show.mock.lastCall?.[1]).toMatchObject(options);
});
