/** Tests the text that commands print for people: summaries, lists and hints. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import * as fuzzer from '../fuzzer/fuzzer.ts';
import { loadExcerpts } from '../importers/read.testkit.ts';
import { dispatchCliCommand } from './main.ts';
import { silentContext } from './parser/command.testkit.ts';
import { TestReportPrinter } from './reports/testReportPrinter.ts';

const folder = mkdtempSync(join(tmpdir(), 'terminal-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function run(args: readonly string[], isInteractive = true) {
  let [stdout, stderr] = ['', ''];
  const print = (text: string): void => void (stdout += text);
  const code = await dispatchCliCommand(args, { ...silentContext, isInteractive, print, printError: (line) => (stderr += `${line}\n`) });
  return { code, stdout, stderr };
}

const headingsOf = (text: string): string[] => text.match(/^\S.*(?=:$)/gm) ?? [];

describe('check-logs', () => {
  const samples = join(import.meta.dirname, '..', 'importers', 'samples');
  const paused = [1, 2, 3].map((n) => join(samples, 'incidents', 'etcd-paused', `n${n}.log`));

  it('begins with the answer, and has a heading for the rule checks', async () => {
    const { stdout } = await run(['check-logs', ...paused]);
    expect(stdout).toMatch(/^Read .*\n\nAnswer:\nn2 lost the lead\./);
    expect(stdout).toMatch(/\nRule checks:\n(.+\n)+✓ No violation of the 4 rules that could be checked\.\n/);
  });

  const recordings = loadExcerpts('etcdMaintenance.txt');
  const checkRecording = (name: string) =>
    run(['check-logs', ...(recordings.get(name) ?? []).map(([path, text]) => file(basename(path), text))]);

  it('begins the answer with lost entries, and names their range', async () => {
    const { stdout } = await checkRecording('lostWrites');
    expect(stdout).toMatch(/\nAnswer:\nLeader Completeness is violated .* a committed entry\.\n/);
    expect(stdout).toMatch(/n1 leads term 3 .* without the entries 10 to 18 that /);
  });

  it('begins the answer with a second cluster', async () => {
    expect((await checkRecording('forcedBeside')).stdout).toContain(
      'Answer:\nThere were probably two clusters. n3 led the old one after n1',
    );
  });

  it('cites a restart without data once in the explanation', async () => {
    expect((await checkRecording('lostWrites')).stdout.match(/a loss of data\. \(/g)).toHaveLength(1);
  });

  it('warns of lost entries after a start from an old copy of the data directory', async () => {
    expect((await checkRecording('oldDisk')).stdout).toContain('an old copy of its disk');
  });

  it.each(['restored', 'harmlessWipe', 'lateVoter'])('warns in place of a check mark if entries may have been lost: %s', async (name) => {
    const { code, stdout } = await checkRecording(name);
    expect(code).toBe(0);
    expect(stdout).toMatch(/Committed entries may have been lost.*\n\? No violation/);
  });

  it('names the stall, and ends with an experiment that runs', async () => {
    const { stdout } = await run(['check-logs', ...paused]);
    expect(stdout).toContain('The longest stall took 1.2 s.');
    const [, command = ''] = / (experiment election-timeout .*)\n$/.exec(stdout) ?? [];
    expect(command).toMatch(/ nodes=3 .*stallMs=1[12]\d\d .*--for etcd$/);
    expect((await run([...command.split(' '), '--trials', '1', '--threads', '1'])).stdout).toContain('--election-timeout=');
  });

  it.each(['incidents/etcd-upgrade/node1.log', 'etcd-text'])('suggests no experiment for %s, which has no long stall', async (logs) => {
    expect((await run(['check-logs', join(samples, logs)])).stdout).not.toContain('stallMs');
  });

  it('ends with an error that points to the formats if none fits', async () => {
    const { code, stdout, stderr } = await run(['check-logs', file('prose.log', 'hello\n')]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/prose\.log[^]*Nothing could be checked[^]*etcd[^]*log-formats\.md\n$/);
    expect(stderr).not.toContain('note:');
  });
});

describe('experiment', () => {
  const experiment = (...args: string[]) => run(['experiment', 'election-timeout', '--trials', '1', '--threads', '1', ...args]);

  it('marks only default values as presets, and doesn’t repeat a label', async () => {
    for (const text of [(await experiment('roundTripMs=20', '--for', 'etcd')).stderr, (await experiment('roundTripMs=20')).stdout])
      expect(text).toContain('  nodes: 3 (preset)\n  round trip: 20 ms (roundTripMs)\n');
  });

  it('warns when the heartbeat in etcd’s flags differs from the simulated one', async () => {
    const { stdout, stderr } = await experiment('stallMs=3.2s', '--for', 'etcd');
    expect(stdout).toBe('--heartbeat-interval=25 --election-timeout=5000\n');
    expect(stderr).toMatch(/heartbeat of 500 ms .* flags set 25 ms \(200 ticks\).* 950 ms later/);
    const same = await experiment('roundTripMs=2', 'writeMs=1', 'stallMs=790', '--for', 'etcd');
    expect(same.stdout).toBe('--heartbeat-interval=100 --election-timeout=1000\n');
    expect(same.stderr).not.toContain('flags set');
  });

  it('hints that a field takes no dashes', async () => {
    expect((await experiment('--roundTripMs=20')).stderr).toContain('without dashes: roundTripMs=20\n');
    expect((await experiment('--wrong=20')).stderr).not.toContain('dashes');
  });
});

it.each([
  [['scenario', 'figure-8'], /did you mean "figure-8-\w+".* "figure-8-\w+"/],
  [['serve', 'figure-8-o'], /did you mean "figure-8-overwritten"/],
  [['figure-8-o'], /did you mean "figure-8-overwritten"/],
  [['lesson', 'first'], /did you mean .*"first-election"/],
  [['experiment', 'election'], /did you mean .*"election-timeout"/],
  [['hunt', 'votes'], /did you mean .*"votes-blindly"/],
])('%j suggests the names that start with it', async (args, suggestion) => {
  expect((await run(args)).stderr).toMatch(suggestion);
});

describe('scenario', () => {
  it('prints a story’s ending and request outcomes, and omits virtual time in manual mode', async () => {
    const { stdout } = await run(['scenario', 'figure-8-overwritten']);
    expect(stdout).toContain('An entry on three of five disks was overwritten.');
    expect(stdout).toMatch(/Client requests: 1 succeeded, 3 with unknown outcome \(.+\)/);
    expect(stdout).not.toContain('virtual time');
    expect((await run(['scenario', 'first-election'])).stdout).toContain('ms of virtual time');
  });

  it('doesn’t print the ending if an expectation failed', async () => {
    const story = { version: 1, cluster: { nodes: ['S1'] }, steps: [{ expect: { time: 1 } }], ending: { saw: 'All went well.' } };
    const { code, stdout } = await run(['scenario', file('story.json', JSON.stringify(story))]);
    expect([code, stdout.includes('All went well.')]).toEqual([1, false]);
  });
});

it.each(['scenario', 'lesson', 'hunt'])('%s names a file that isn’t JSON', async (command) => {
  expect((await run([command, file('prose.json', 'hello')])).stderr).toContain('prose.json: line 1, column 1 (not valid JSON)');
});

describe('--list', () => {
  it.each([
    ['scenario', { name: 'figure-8-overwritten', group: 'stories' }],
    ['lesson', { name: 'find-1', group: 'find-the-bug' }],
    ['hunt', { name: 'votes-blindly', number: expect.any(Number) as number }],
    ['experiment', { name: 'election-timeout', fields: expect.objectContaining({ nodes: 3 }) as object }],
  ])('of %s prints JSON with --json', async (command, item) => {
    const { stdout } = await run([command, '--list', '--json']);
    expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ ...item, title: expect.any(String) as string }));
  });

  it.each([
    ['scenario', ['Stories', 'Bugs', 'Comparisons']],
    ['lesson', ['Lessons', 'Challenges', 'Find-the-bug']],
  ])('of %s has groups on a terminal, and only names in a pipe', async (command, headings) => {
    expect(headingsOf((await run([command, '--list'])).stdout)).toEqual(headings);
    expect(headingsOf((await run([command, '--list'], false)).stdout)).toEqual([]);
  });

  it('is mentioned in the help as the way to find stories', async () => {
    expect((await run(['--help'])).stdout).toMatch(/\n {2}scenario .*stories[^]*scenario --list/);
  });
});

describe('hunt', () => {
  it('prints the prepared state that a counterexample starts from, and how it was found', async () => {
    const { runFuzzer } = fuzzer;
    const spy = vi.spyOn(fuzzer, 'runFuzzer').mockImplementation((target, seed) => runFuzzer(target, seed, { polish: 0 }));
    onTestFinished(() => spy.mockRestore());
    const { stdout } = await run(['hunt', 'votes-blindly']);
    expect(stdout).toMatch(/prepared state:\n {2}node +term +voted for +commit +log \(terms\)\n {2}S\d +\d/);
    expect(stdout).toMatch(/Found in random run \d+, after [\d,]+ events, and shrunk to \d+ steps?\./);
  });

  it('rejects a folder where a file is expected', async () => {
    mkdirSync(join(folder, 'sources'));
    const spy = vi.spyOn(process, 'cwd').mockReturnValue(folder);
    onTestFinished(() => spy.mockRestore());
    expect((await run(['hunt', 'sources'])).stderr).toBe('sources is a folder. Name a file.\n');
  });
});

it('test names its groups as the manual does, and marks the title of a failed test as such', () => {
  let text = '';
  const printer = new TestReportPrinter({ name: 'raft.js', text: '' }, { verbose: true, links: false }, (more) => void (text += more));
  for (const test of ['sameAgain', 'kept', 'randomFaults', 'sameAgain'] as const) printer.add({ test, status: 'failed', finding: null });
  expect(text.match(/^\w[^:]*/gm)).toEqual(['Determinism', 'Regression tests', 'Random faults']);
  expect(text).toContain('✗ Failed test: “No property breaks under random faults.”');
});

it('an option before the command gets a hint', async () => {
  expect((await run(['--json', 'scenario', 'first-election'])).stderr).toContain('Options go after the command');
});

it('lesson ticks the right answer, and prints no empty list of notes', async () => {
  const { stdout } = await run(['lesson', 'first-election']);
  expect(stdout).toContain('  ✓ S2 voted for S3 and refused S1.');
  expect(stdout).not.toMatch(/^ {2}x |\[\]/m);
});
