import { spawnSync } from 'node:child_process';
import { existsSync, linkSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ClientHistoryChecker } from '../../checking/linearizability/clientHistoryChecker.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { sampleForTestTier } from '../../testing/sweep.ts';
import type { Terminal } from '../io/terminal.ts';
import { runScenarioFileCommand } from './scenario.ts';
import { runWith } from '../parser/command.testkit.ts';
import { rejectionFacts } from '../../scenarios/decode/rejection.testkit.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const folder = mkdtempSync(join(tmpdir(), 'scenario-'));
afterAll(() => rmSync(folder, { recursive: true }));

const head = { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'manual' } };
const election = [{ campaign: 'S1' }, { settle: true }];

function fileOf(document: unknown): string {
  const file = join(folder, 'scenario.json');
  writeFileSync(file, typeof document === 'string' ? document : JSON.stringify(document));
  return file;
}

/** Runs the command in a child process, as `npm run --silent scenario -- …` does. */
function spawned(args: readonly string[], input = '') {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['tools/cli.mjs', 'scenario', ...args], {
    cwd: root,
    input,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

/** Runs the command in this process. */
async function scenario(args: readonly string[], terminal: Partial<Terminal> = {}) {
  let stdout = '';
  let stderr = '';
  const status = await runWith(runScenarioFileCommand, args, {
    print: (text) => (stdout += text),
    printError: (line) => (stderr += `${line}\n`),
    ...terminal,
  });
  return { status, stdout, stderr };
}

const run = (steps: readonly unknown[], ...more: string[]) => scenario([fileOf({ ...head, steps }), ...more]);

describe('as a process', () => {
  it.each(
    sampleForTestTier(
      [
        [0, { ...head, steps: election }, ''],
        [1, { ...head, steps: [{ expect: { time: 1 } }] }, 'step 1 of 1 (steps[0]): time: expected 1, got 0\n'],
        [2, { ...head, version: 3 }, 'version: expected the version 1, found 3\n'],
      ],
      ([status]) => status === 1,
    ),
  )('exits with %i, prints the same stdout as in-process, and sends errors to stderr', async (status, document, stderr) => {
    const args = [fileOf(document)];
    expect(spawned(args)).toEqual({ status, stdout: (await scenario(args)).stdout, stderr });
  });
});

describe('scenario FILE', () => {
  it('prints nodes whose names look like numbers in the order of the cluster, in the state and in the trace', async () => {
    const nodes = ['10', '2', 'b', '1'];
    const out = join(folder, 'numbers.ndjson');
    const steps = [{ campaign: '2' }, { settle: true }, { addNode: '0' }];
    const { status, stdout } = await scenario([fileOf({ ...head, cluster: { nodes }, steps }), '--trace', out, '--full']);
    expect(status).toBe(0);
    const named = (text: string, is: string): (string | undefined)[] =>
      [...text.matchAll(new RegExp(`"(\\w+)": ?${is}`, 'g'))].map(([, id]) => id);
    expect(named(stdout, '\\{\\n {6}"up"')).toEqual([...nodes, '0']);
    const last = readFileSync(out, 'utf8').trimEnd().split('\n').at(-1) ?? '';
    expect(named(last, '\\{"up"')).toEqual([...nodes, '0']);
    expect(named(last, '\\{"status"')).toEqual([...nodes, '0']);
    // The second nextIndex and matchIndex in the output are the leader's.
    const table = (text: string, name: string) => named(text.split(`"${name}":`)[2]?.split('}')[0] ?? '', '\\d');
    for (const text of [stdout, last]) {
      expect(table(text, 'nextIndex')).toEqual(['10', 'b', '1']);
      expect(table(text, 'matchIndex')).toEqual(['10', 'b', '1']);
    }
  });

  it('prints the final state and nothing else, and exits with 0', async () => {
    const { status, stdout, stderr } = await run([...election, { expect: { nodes: { S1: { role: 'leader', log: [1] } } } }]);
    expect([status, stderr]).toEqual([0, '']);
    const state = JSON.parse(stdout) as Record<string, unknown>;
    expect(Object.keys(state)).toEqual([
      'time',
      'nodes',
      'leader',
      'leaders',
      'inFlight',
      'requests',
      'refusals',
      'violations',
      'linearizable',
      'core',
      'traceHash',
    ]);
    expect(state).toMatchObject({ time: 0, nodes: { S1: { role: 'leader', commitIndex: 1 } }, inFlight: [], linearizable: true });
    expect(state['traceHash']).toMatch(/^[0-9a-f]{16}$/);
  });

  it('exits with 1 when an expectation fails, and says which, what was expected and what it got', async () => {
    const { status, stdout, stderr } = await run([...election, { expect: { nodes: { S2: { commitIndex: 7 } } } }]);
    expect(status).toBe(1);
    expect(stderr).toBe('step 3 of 3 (steps[2]): nodes.S2.commitIndex: expected 7, got 1\n');
    expect(JSON.parse(stdout)).toMatchObject({ nodes: { S2: { commitIndex: 1 } } });
  });

  it('exits with 1 when a property is violated, and names it', async () => {
    const log = (value: string) => [{ term: 1, set: ['x', value] }];
    const nodes = [
      { id: 'S1', log: log('1'), commitIndex: 1 },
      { id: 'S2', log: log('2'), commitIndex: 1 },
    ];
    const { status, stdout, stderr } = await scenario([fileOf({ version: 1, cluster: { nodes }, network: { mode: 'manual' } })]);
    expect(status).toBe(1);
    expect(stderr).toMatch(/^violated: State Machine Safety, at 0 ms in event \d+: /m);
    expect((JSON.parse(stdout) as { violations: unknown[] }).violations.length).toBeGreaterThan(0);
  });

  it('exits with 3 when a check gives up, unless that is expected or a step fails', async () => {
    const verdict = vi.spyOn(ClientHistoryChecker.prototype, 'verdict', 'get').mockReturnValue('unknown');
    onTestFinished(() => verdict.mockRestore());
    expect((await run(election)).status).toBe(3);
    expect((await run([{ expect: { linearizable: null } }])).status).toBe(0);
    expect((await run([{ expect: { time: 1 } }])).status).toBe(1);
  });

  it('--schedule writes the run as a schedule, and --event keeps only that event’s causes', async () => {
    const out = join(folder, 'schedule.json');
    const document = { version: 1, name: 'three', cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ campaign: 'S1' }, { run: 60 }] };
    const written = () => JSON.parse(readFileSync(out, 'utf8')) as { steps: object[]; description: string };
    const { status, stdout, stderr } = await scenario([fileOf(document), '--schedule', out]);
    const events = /^note: (\d+) steps for (\d+) events in /.exec(stderr);
    expect([status, events?.[1]]).toEqual([0, String(written().steps.length)]);
    expect(written().description).toBe(
      `Events 1 to ${events?.[2] ?? ''} of a run, by hand: every delivery, loss, timer and write is a step.`,
    );
    const state = JSON.parse(stdout) as { nodes: object };
    expect(JSON.parse((await scenario([out])).stdout)).toMatchObject({ time: 0, nodes: state.nodes });
    await scenario([fileOf(document), '--schedule', out, '--event', '3']);
    expect(written()).toMatchObject({
      name: 'three',
      network: { mode: 'manual' },
      steps: [{ campaign: 'S1' }, { deliver: { from: 'S1', type: 'RequestVote' } }],
    });
  });

  it.each([
    [['--schedule'], '--schedule needs a value: --schedule FILE'],
    [['--event', '3'], '--event needs --schedule.'],
    [['--schedule', 'x.json', '--event', 'first'], '--event takes a whole number from 1 on, not "first".'],
    [['--schedule', 'x.json', '--event', '99'], 'There is no event 99: the run has 0.'],
  ])('exits with 2 and a usage error for %j', async (words, sentence) => {
    const { status, stderr } = await run([], ...words);
    expect([status, stderr.split('\n')[0]]).toEqual([2, sentence]);
  });

  it('exits with 0 and a note when a step had nothing to do', async () => {
    const { status, stderr } = await run([{ heal: true }, { drop: {} }]);
    expect([status, stderr]).toEqual([0, 'note: step 2 of 2 (steps[1]) had nothing to do: No message in flight matches.\n']);
  });

  it('exits with 2 for a broken document, naming the path, and prints no state', async () => {
    const withFacts = <T extends { stderr: string }>(result: T) => ({
      ...result,
      stderr: rejectionFacts(result.stderr.replace(/\n$/, '')),
    });
    expect(withFacts(await run([{ campaign: 'S9' }]))).toEqual({
      status: 2,
      stdout: '',
      stderr: { path: 'steps[0].campaign', expected: '"S1" "S2" "S3"', found: '"S9"' },
    });
    expect(withFacts(await scenario([fileOf('{"version": 1,')]))).toEqual({
      status: 2,
      stdout: '',
      stderr: { path: expect.stringMatching(/scenario\.json: line 1, column 15$/) as string },
    });
  });

  it.each([
    ['no file', []],
    ['two files', ['a.json', 'b.json']],
    ['an unknown option', ['a.json', '--ful']],
    ['a trace without a name', ['a.json', '--trace']],
    ['a file that is not there', ['nowhere.json']],
    ['a folder', ['.']],
  ])('exits with 2 for %s', async (_what, args) => {
    const { status, stdout, stderr } = await scenario(args);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^\S.*\n/);
    expect(stderr).not.toContain('    at ');
  });

  it('exits with 2 when the trace cannot be written', async () => {
    const { status, stdout, stderr } = await run(election, '--trace', join(folder, 'no', 'such', 'folder.ndjson'));
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^Can’t write /);
  });

  it('reads standard input as -', async () => {
    const { status, stdout } = spawned(['-'], JSON.stringify(head));
    expect([status, (JSON.parse(stdout) as { time: number }).time]).toEqual([0, 0]);
  });

  it('gives the same trace hash for the same seed, and a different one for another seed', async () => {
    const timed = { ...head, network: { loss: 0.1, duplicate: 0.1 }, steps: [{ run: 3000 }] };
    const hashOf = async (seed: number) =>
      (JSON.parse((await scenario([fileOf({ ...timed, seed })])).stdout) as { traceHash: string }).traceHash;
    const first = await hashOf(1);
    expect(await hashOf(1)).toBe(first);
    expect(await hashOf(2)).not.toBe(first);
  });
});

describe('a long run', () => {
  const long = { ...head, network: { mode: 'timed' }, steps: [{ run: 60_000 }] };

  it('reports progress', async () => {
    const told: string[] = [];
    let now = 0;
    const { status } = await scenario([fileOf(long)], { now: () => (now += 10), progress: (line) => told.push(line) });
    expect(status).toBe(0);
    expect(told.length).toBeGreaterThan(2);
    expect(told.at(-1)).toMatch(/^9\d %, step 1 of 1, [\d,]+ events, 5\d,\d{3} ms of virtual time$/);
  });

  it('exits with 130 and a message on Ctrl-C, and prints no state', async () => {
    let now = 0;
    let interrupt = (): void => undefined;
    const terminal: Partial<Terminal> = {
      now: () => (now += 10),
      progress: () => now > 1000 && interrupt(),
      onInterrupt(listener) {
        interrupt = listener;
        return () => undefined;
      },
    };
    const { status, stdout, stderr } = await scenario([fileOf(long)], terminal);
    expect([status, stdout]).toEqual([130, '']);
    expect(stderr).toMatch(/^stopped at step 1 of 1, [\d,]+ events, [\d,]+ ms of virtual time; the state was not printed\n$/);
  });
});

describe('--trace', () => {
  const trace = join(folder, 'trace.ndjson');
  const lines = () =>
    readFileSync(trace, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);

  it('writes one event a line, and the same state to standard output', async () => {
    const { stdout: plain } = await run(election);
    expect((await run(election, '--trace', trace)).stdout).toBe(plain);
    expect(lines().map(({ id }) => id)).toEqual(lines().map((_, i) => i + 1));
    expect(lines()[0]).toMatchObject({ kind: 'command', command: { type: 'campaign', node: 'S1' }, format: 2 });
    expect(lines()[1]).not.toHaveProperty('format');
    expect(lines()[0]).not.toHaveProperty('nodes');
  });

  it('lists each violation once, in the line of its event', async () => {
    const cluster = { nodes: ['S1', 'S2'], bugs: ['half-is-enough'] };
    const steps = [
      { campaign: 'S1' },
      { propose: { to: 'S1', set: ['x', '1'] } },
      { campaign: 'S2' },
      { propose: { to: 'S2', set: ['x', '2'] } },
    ];
    const { stdout } = await scenario([fileOf({ ...head, cluster, steps }), '--trace', trace]);
    const listed = lines().flatMap(({ id, violations = [] }) =>
      (violations as { property: string }[]).map(({ property }) => ({ property, event: id })),
    );
    expect(new Set(listed.map(({ event }) => event)).size).toBeGreaterThan(1);
    expect(JSON.parse(stdout)).toMatchObject({ violations: listed });
  });

  it('with --full every line carries the nodes and the messages in flight after it', async () => {
    const { stdout } = await run([{ campaign: 'S1' }], `--trace=${trace}`, '--full');
    const [start, first, last] = [lines()[0], lines()[1], lines().at(-1)];
    expect(start).toMatchObject({ id: 0, kind: 'start', format: 2, run: { seed: 1 }, nodes: { S1: { role: 'follower', term: 0 } } });
    expect(first).toMatchObject({ id: 1, nodes: { S1: { role: 'candidate', term: 1 }, S2: { term: 0 } } });
    const state = JSON.parse(stdout) as { nodes: unknown };
    expect(last?.['nodes']).toEqual(state.nodes);
    expect(last?.['inFlight']).toMatchObject([
      { id: 1, type: 'RequestVote', from: 'S1', to: 'S2', term: 1, lastLogIndex: 0 },
      { id: 2, type: 'RequestVote', from: 'S1', to: 'S3', term: 1, lastLogIndex: 0 },
    ]);
  });
});

describe('a scenario with code', () => {
  const blind = WHOLE_RAFT.replace('isFree && isUpToDate', 'isFree');
  const nodes = ['S1', { id: 'S2', log: [1], commitIndex: 1 }, { id: 'S3', log: [1], commitIndex: 1 }];
  const steps = [{ campaign: 'S1' }, ...election];
  const fromStart = { ...head, cluster: { nodes, code: { text: blind.split('\n') } }, steps };
  const later = { ...head, cluster: { nodes, code: { text: WHOLE_RAFT } }, steps: [{ code: { text: blind } }, ...steps] };

  it.each([fromStart, later])('is refused without --run-code, and runs the code with it', async (document) => {
    const refused = await scenario([fileOf(document)]);
    expect([refused.status, refused.stdout]).toEqual([2, '']);
    expect(refused.stderr).toContain('Read it first, then add --run-code.');
    const ran = await scenario([fileOf(document), '--run-code']);
    expect(ran.status).toBe(1);
    expect(ran.stderr).toContain('Leader Completeness');
  });
});

describe('an output file', () => {
  const at = (name: string): string => `${folder}/${name}`;

  it('can’t be the input, under any name', async () => {
    const text = JSON.stringify({ ...head, steps: election });
    const file = fileOf(text);
    symlinkSync(file, at('soft'));
    linkSync(file, at('hard'));
    for (const option of ['--trace', '--schedule']) {
      for (const name of [file, at('./scenario.json'), at('soft'), at('hard')]) {
        const { status, stderr } = await scenario([file, option, name]);
        expect([status, readFileSync(file, 'utf8')]).toEqual([2, text]);
        expect(stderr).toContain('would overwrite the input');
      }
    }
  });

  it('can’t be the other output, unless it is a device', async () => {
    symlinkSync('both', at('dangling'));
    symlinkSync(folder, at('here'));
    for (const name of ['both', 'dangling', 'here/both']) {
      const { status } = await run(election, '--trace', at('both'), '--schedule', at(name));
      expect([status, existsSync(at('both'))]).toEqual([2, false]);
    }
    expect((await run(election, '--trace', devNull, '--schedule', devNull)).status).toBe(0);
    expect((await run(election, '--trace', at('one'), '--schedule', at('two'))).status).toBe(0);
  });
});

it.each([
  [{ time: 150 }, 'figure-7', ''],
  [{ time: 900 }, 'figure-7', 'warning: the chapter “B” ends at 900 ms, after the run (200 ms)'],
  [{ step: 1 }, 'figure-7', 'warning: the chapter “B” ends at 50 ms, before the previous chapter (100 ms)'],
  [{ step: 2 }, 'figure-9', 'warning: "try" names “figure-9”, which isn’t in --list'],
])('checks a story whose second chapter ends at %j, and which links to %s', async (until, name, warning) => {
  const chapters = [
    { name: 'A', text: 'One.', until: { time: 100 } },
    { name: 'B', text: 'Two.', until },
  ];
  const ending = { try: [{ text: 'More', scenario: name }] };
  const { status, stderr } = await scenario([fileOf({ ...head, network: {}, steps: [{ run: 50 }, { run: 150 }], chapters, ending })]);
  expect([status, stderr.trim()]).toEqual([0, warning]);
});

it('warns of a chapter’s link to an entry that doesn’t exist yet when the chapter ends', async () => {
  const look = [{ text: 'the no-op', entry: { node: 'S1', index: 1 } }];
  const chapters = [
    { name: 'A', text: 'One.', until: { step: 1 }, look },
    { name: 'B', text: 'Two.', look },
  ];
  const steps = [{ campaign: 'S1' }, { settle: true }];
  const { status, stderr } = await scenario([fileOf({ ...head, cluster: { nodes: ['S1', 'S2'] }, steps, chapters })]);
  expect([status, stderr.trim()]).toEqual([0, 'warning: “the no-op” links to entry 1 of S1, which isn’t there when the chapter “A” ends']);
});

it('says that a lesson file isn’t a scenario', async () => {
  expect((await scenario([join(root, 'src/scenarios/lessons/04-a-write.json')])).stderr).toContain('found a lesson');
});
