/** Checks that the `hunt` and `fuzz` commands don't exit with 0 when runs were abandoned or couldn't be checked to the end. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { rulesWithBugs } from '../../bugs/registry.ts';
import { ClientHistoryChecker } from '../../checking/linearizability/clientHistoryChecker.ts';
import { FUZZ_OPTIONS, parseFuzzSettings } from '../../cli/fuzz/settings.ts';
import { parseArguments } from '../../cli/parser/options.ts';
import { fuzzExportAndReplay } from '../../cli/fuzz/schedules.ts';
import { FuzzTally } from '../../cli/fuzz/tally.ts';
import { findCounterexampleCommand } from '../../cli/commands/hunt.ts';
import { runWith } from '../../cli/parser/command.testkit.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { recheckCounterexample } from '../../fuzzer/explainCounterexample.ts';
import { fuzzOneSeed, type FuzzRunOptions } from '../../fuzzer/fuzzRun.ts';
import * as replayFind from '../../fuzzer/replayCounterexample.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { createLineBlameContext } from '../../grader/blame/locateMistake.ts';
import { onlyInFullTier } from '../sweep.ts';

afterEach(() => vi.restoreAllMocks());

async function hunted(...args: string[]): Promise<{ status: number; said: string }> {
  let said = '';
  const status = await runWith(findCounterexampleCommand, args, { print: (text) => (said += text), printError: (line) => (said += line) });
  return { status, said };
}

async function huntedIn(document: object, ...args: string[]): ReturnType<typeof hunted> {
  const folder = mkdtempSync(join(tmpdir(), 'evidence-'));
  const file = join(folder, 'cluster.json');
  writeFileSync(file, JSON.stringify({ version: 1, ...document }));
  const result = await hunted(file, ...args);
  rmSync(folder, { recursive: true });
  return result;
}

const NO_VERDICT = { status: 3, said: expect.stringMatching(/^No verdict/) as string };
/** Mocked, because random runs rarely produce a history that is too hard to check. */
const giveUpLinearizability = () => vi.spyOn(ClientHistoryChecker.prototype, 'verdict', 'get').mockReturnValue('unknown');

it('hunt fails when it doesn’t find a known bug', async () => {
  expect(await hunted('votes-blindly', '--runs', '1', '--faults', 'none')).toEqual({
    status: 1,
    said: expect.stringMatching(/^No run shows it: 1 run with /),
  });
});

it('hunt has no verdict when its runs are abandoned as too long', async () => {
  const cluster = { nodes: ['S1', 'S2', 'S3'], options: { heartbeatMs: 1, electionTimeoutMs: [100_000, 200_000] } };
  expect(await huntedIn({ cluster }, '--runs', '4', '--faults', 'none')).toEqual(NO_VERDICT);
});

it('hunt has no verdict when linearizability is undecided', async () => {
  giveUpLinearizability();
  expect(await hunted('--core', '--runs', '2')).toEqual(NO_VERDICT);
});

it('hunt has no verdict when a failure can’t be reproduced as a scenario', async () => {
  vi.spyOn(replayFind, 'toCounterexampleSteps').mockImplementation(function* () {
    yield null;
    return null;
  });
  expect(await huntedIn({ cluster: { nodes: ['S1', 'S2'], bugs: ['half-is-enough'] } }, '--runs', '3')).toEqual(NO_VERDICT);
});

onlyInFullTier(it)('rechecking a counterexample gives "unknown" if its steps don’t end or can’t be checked', () => {
  allowUserCode(createUserCodeProgram);
  const steps = [{ campaign: 'S1' }, { settle: true } as const];
  const scenario = { version: 1, network: { mode: 'manual' }, cluster: { nodes: ['S1', 'S2'] }, steps } as const;
  const find = { kept: { scenario, wait: null, property: 'Election Safety' }, origin: { run: 1, events: 1 } };
  const again = (text: string): unknown => runToCompletion(recheckCounterexample(find, { text }, createLineBlameContext()));
  expect(again(WHOLE_RAFT)).toBeNull();
  const endless = WHOLE_RAFT.replace(/function onAppendEntriesReply\(.*\{\n/, '$&  sendEntries(node, node.peers[0]);\n');
  expect(again(endless)).toBe('unknown');
  giveUpLinearizability();
  expect(again(WHOLE_RAFT)).toBe('unknown');
});

it('a regression test doesn’t pass when linearizability is undecided', () => {
  allowUserCode(createUserCodeProgram);
  const scenario = { version: 1, cluster: { nodes: ['S1', 'S2'] }, steps: [{ campaign: 'S1' }, { run: 100 }] } as const;
  const kept = [{ name: 'Kept', find: { scenario, wait: null, property: 'Linearizability' } }];
  const statuses = (): string[] =>
    runToCompletion(gradeUserCode({ code: { text: WHOLE_RAFT }, stages: [], kept })).verdicts.map(({ status }) => status);
  expect(statuses()).toEqual(['passed']);
  giveUpLinearizability();
  expect(statuses()).toEqual(['skipped']);
});

it.each([[['--runs', '0']], [['--events', '0']], [['--seed', '1', '--shard', '1/2']]])('hunt rejects zero runs: %j', async (args) => {
  expect((await hunted('--core', ...args)).status).toBe(2);
});

it.each([
  [['--seed', '1', '--shard', '1/2'], 'no seed'],
  [['--acts', '1..2', '--shard', '4/4'], 'no seed'],
  [['--acts', '1..2', '--bug', 'half-is-enough'], '--bug'],
  [['--zoo', '1', '--schedules', '2'], '--schedules'],
])('fuzz rejects options that conflict or select no run: %j', (words, part) => {
  expect(() => parseFuzzSettings(parseArguments(FUZZ_OPTIONS, words))).toThrow(part);
});

it('fuzz has no verdict when linearizability is undecided', () => {
  const tallyOfOne = (): FuzzTally => {
    const tally = new FuzzTally();
    tally.add(fuzzOneSeed(1, { arm: 'swarm' }));
    return tally;
  };
  expect(tallyOfOne().exitCode).toBe(0);
  giveUpLinearizability();
  const tally = tallyOfOne();
  expect([tally.exitCode, tally.summary(1)]).toEqual([3, expect.stringContaining('1 with linearizability undecided')]);
});

it('fuzz --schedules reports a violation only if no bug was requested', () => {
  const bugs = ['half-is-enough'];
  const seed = [1, 2, 3, 4, 5, 6, 7, 8].find((each) => fuzzOneSeed(each, { bugs, arm: 'broad' }).finding?.harm.kind === 'violated') ?? 0;
  const brokenCore: FuzzRunOptions = {
    rules: rulesWithBugs(bugs),
    adaptSetup: (drawn) => ({ ...drawn, cluster: { ...drawn.cluster, bugs } }),
  };
  expect(fuzzExportAndReplay(seed, { bugs, arm: 'broad' }, 0).finding).toBeNull();
  expect(fuzzExportAndReplay(seed, { ...brokenCore, arm: 'broad' }, 0).finding).toMatchObject({ property: 'Election Safety' });
});
