/**
 * Checks that the fuzzer finds real bugs, shrinks the counterexample and blames the right line, and that it reports nothing for
 * correct code. Budgets are counted in events.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { findCounterexampleCommand } from '../../cli/commands/hunt.ts';
import { runWith } from '../../cli/parser/command.testkit.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { recheckCounterexample } from '../../fuzzer/explainCounterexample.ts';
import * as hunts from '../../fuzzer/fuzzer.ts';
import type { FuzzBudget, FuzzCounterexample, FuzzTargetSpec } from '../../fuzzer/fuzzTypes.ts';
import { replayCounterexample } from '../../fuzzer/replayCounterexample.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { readRunLink } from '../../session/links/link.ts';
import { raftsByCodingStyle } from '../userRafts/correctRafts.ts';
import { createLineBlameContext } from '../../grader/blame/locateMistake.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { fuzzWords } from '../../i18n/en/fuzzWords.ts';
import { plainText } from '../../i18n/text.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { correctRafts } from '../userRafts/correctRafts.ts';
import { applySourceReplacements } from '../userRafts/sourceEdits.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';

allowUserCode(createUserCodeProgram);

const { runFuzzer } = hunts;

function found(target: FuzzTargetSpec, budget: FuzzBudget = {}): FuzzCounterexample {
  return assertDefined(
    runToCompletion(runFuzzer(target, 1, { events: 600_000, polish: 0, ...budget }, createLineBlameContext())).counterexample,
    'a find',
  );
}

function violatedBy(text: string): string[] {
  const scenario = decodeScenario(text);
  return runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter).state.violations.map(
    ({ property }) => property,
  );
}

const stepsOf = ({ scenario }: FuzzCounterexample): number => scenario.steps?.length ?? Infinity;
const lineWith = (text: string, part: string): number => text.split('\n').findIndex((line) => line.includes(part)) + 1;
const withText = (was: string, is: string): { code: { text: string } } => ({
  code: { text: applySourceReplacements(WHOLE_RAFT, [was, is]) },
});

describe('fuzzing a known bug', () => {
  it.each(
    sampleForTestTier(
      [
        ['votes-blindly', 'Leader Completeness', 6],
        ['truncates-always', 'Truncation Safety', 24],
        ['no-deduplication', 'Linearizability', 12],
      ],
      1,
    ),
  )('%s gives a manual scenario that violates %s in at most %i steps, and passes without the bug', (bug, property, most) => {
    const find = found({ bugs: [bug] }, { polish: chooseByTestTier(3000, 15_000) });
    expect([find.property, find.run.network.mode, find.run.cluster.nodes.length]).toEqual([property, 'manual', 3]);
    expect(stepsOf(find)).toBeLessThanOrEqual(most);
    expect(find.moments.map(({ part }) => part)).toContain('mistake');
    expect(violatedBy(JSON.stringify(find.scenario))).toContain(property);
    expect(violatedBy(JSON.stringify({ ...find.scenario, cluster: { ...find.scenario.cluster, bugs: [] } }))).toEqual([]);
  });

  onlyInFullTier(it)('polishing extends a counterexample until it shows two leaders, deterministically', () => {
    const target = { bugs: ['half-is-enough'] };
    expect(found(target).harm).not.toMatchObject({ violation: { detail: { kind: 'secondLeader' } } });
    const worse = found(target, { polish: 15_000 });
    expect(worse.harm).toMatchObject({ violation: { detail: { kind: 'secondLeader' } } });
    expect(found(target, { polish: 15_000 })).toEqual(worse);
  });

  onlyInFullTier(it)('a liveness counterexample replays as noLeader, and passes without the bug', () => {
    const { kept, harm } = found({ bugs: ['learners-refuse-votes'] });
    expect(replayCounterexample(kept).harm).toEqual(harm);
    expect(harm.kind).toBe('noLeader');
    expect(
      replayCounterexample({ ...kept, scenario: { ...kept.scenario, cluster: { ...kept.scenario.cluster, bugs: [] } } }).harm,
    ).toBeNull();
  });

  onlyInFullTier(it)('doesn’t call two of four voters a majority', () => {
    expect(plainText(fuzzWords.harm(found({ bugs: ['new-voters-count-at-once'] })))).toMatch(
      /would be a majority, but .* without any entry/,
    );
  });

  it('finds nothing without the faults that the bug needs, and keeps a user-supplied cluster', () => {
    const bugs = ['returns-with-empty-disk'];
    const runs = chooseByTestTier(8, 40);
    expect(runToCompletion(runFuzzer({ bugs, faults: ['partitions', 'messages'] }, 1, { runs }))).toMatchObject({
      runs,
      counterexample: null,
    });
    const setup = { cluster: emptyClusterSetup(4, { preVote: true }), network: defaultNetworkSettings, disk: defaultDiskSettings };
    const { nodes, options } = found({ bugs, setup }).run.cluster;
    expect([nodes.length, options]).toEqual([4, setup.cluster.options]);
  });
});

describe('fuzzing user code', () => {
  it('blames the changed line, and tracks it through edits until the bug is fixed', () => {
    const { code } = withText('isFree && isUpToDate', 'isFree');
    const find = found({ code });
    const line = lineWith(WHOLE_RAFT, 'isFree && isUpToDate');
    expect(find).toMatchObject({ property: 'Leader Completeness', blame: { line, by: 'change' }, similarBug: 'votes-blindly' });
    expect(find.moments.find(({ part }) => part === 'mistake')).toMatchObject({ line, divergence: { aspect: 'grants', paper: false } });
    expect(runToCompletion(recheckCounterexample(find, { text: `\n\n${code.text}` }, createLineBlameContext()))).toMatchObject({
      blame: { line: line + 2 },
    });
    expect(runToCompletion(recheckCounterexample(find, { text: WHOLE_RAFT }, createLineBlameContext()))).toBeNull();
  });

  onlyInFullTier(it)('blames the line in a Raft of another style', () => {
    const text = raftsByCodingStyle.literal.replace('  var index = args.prevLogIndex;\n', '$&  n.votedFor = undefined;\n');
    const blame = { line: lineWith(text, 'votedFor = undefined'), by: 'change', function: 'onAppendEntries' };
    expect(found({ code: { text } }).blame).toMatchObject(blame);
  });

  it.each(
    sampleForTestTier(
      [
        ['stopped', 'node.nextIndex[peer] - 1;', 'node.nextIndex[peer];'],
        ['noCommit', 'isMajority(node, holders.length + 1)', 'holders.length === node.peers.length'],
        ['unequal', 'commit(node, Math.min(leaderCommit', 'if (entries.length > 0) commit(node, Math.min(leaderCommit'],
      ],
      1,
    ),
  )('finds a failure of kind %s and blames its line', (kind, was, is) => {
    expect(found(withText(was, is))).toMatchObject({ harm: { kind }, blame: { line: lineWith(WHOLE_RAFT, was) } });
  });

  onlyInFullTier(it)('locates the mistake if the code runs on only one node or replaces only one rule', () => {
    const { code } = withText('isFree && isUpToDate', 'isFree');
    expect(found({ code: { ...code, nodes: ['S2'] } }).moments.find(({ part }) => part === 'mistake')?.event.node).toBe('S2');
    const rule = { rule: 'mayCommit', text: 'function mayCommit(entryTerm, currentTerm) {\n  return true;\n}' };
    expect(found({ code: rule })).toMatchObject({ property: 'Commit Rule', blame: { line: 2 } });
  });

  it.each(
    sampleForTestTier(
      Object.entries(correctRafts).filter((_, i) => i % 5 === 0),
      1,
    ),
  )('finds no counterexample for a correct Raft: %s', (_name, text) => {
    expect(runToCompletion(runFuzzer({ code: { text } }, 3, { events: chooseByTestTier(1000, 12_000) })).counterexample).toBeNull();
  });
});

describe('the hunt command', () => {
  async function call(...args: string[]): Promise<{ code: number; out: string; said: string }> {
    let [out, said] = ['', ''];
    const code = await runWith(findCounterexampleCommand, args, {
      print: (text) => (out += text),
      printError: (line) => (said += `${line}\n`),
    });
    return { code, out, said };
  }
  const folder = mkdtempSync(join(tmpdir(), 'hunt-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  function file(name: string, text: string | Buffer): string {
    const path = join(mkdtempSync(join(folder, 'file-')), name);
    writeFileSync(path, text);
    return path;
  }

  it('exits with 1 for an incorrect Raft saved as UTF-16, and prints the line and a link', async () => {
    // Polishing the counterexample takes most of the time, and the command has no option to limit it.
    const polish = chooseByTestTier({ polish: 0 }, {});
    const spy = vi
      .spyOn(hunts, 'runFuzzer')
      .mockImplementation((target, seed, budget, lens) => runFuzzer(target, seed, { ...budget, ...polish }, lens));
    onTestFinished(() => spy.mockRestore());
    const { text } = withText('isFree && isUpToDate', 'isFree').code;
    const { code, out, said } = await call(
      file('raft.js', Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')),
      '--as',
      'link',
    );
    expect(code).toBe(1);
    expect(said).toContain(`Your line ${lineWith(WHOLE_RAFT, 'isFree && isUpToDate')} did it.`);
    expect(readRunLink(out.trim()).run.setup.cluster.code?.text).toBe(text);
  });

  onlyInFullTier(it)('explains a counterexample from a run beyond --runs', async () => {
    const { said } = await call('half-is-enough', '--runs', '2');
    const [, shown, first] = /Found in random run ([\d,]+),.*\nRun (\d+) was the first to fail\. The search then went on/.exec(said) ?? [];
    expect([Number(first) <= 2, Number(shown?.replace(',', '')) > 2]).toEqual([true, true]);
  });

  it('exits with 0 for the built-in Raft, and runs only its shard’s seeds', async () => {
    const { code, out, said } = await call('--core', '--seeds', '1..4', '--shard', '2/2', '--runs', '5');
    expect([code, out, said.match(/^seed \d/gm)]).toEqual([0, '', ['seed 1', 'seed 3']]);
    expect(said).toMatch(/\nNo failure in 10 runs\.\n$/);
  });

  it.each([
    [['votes-blindy'], 'votes-blindly'],
    [['--core', '--faults', 'crash'], 'crashes'],
    [['--core', '--shard', '3/4'], 'no seed'],
    [['--runs', '5'], 'What should be tested?'],
    [[file('whole.js', WHOLE_RAFT), '--faults', 'members', '--runs', '1'], 'can’t be tested with these faults: members'],
    [['missing.js'], 'There is no file'],
  ])('rejects %j with an error message', async (args, part) => {
    expect(await call(...args)).toMatchObject({ code: 2, out: '', said: expect.stringContaining(part) as string });
  });

  it('needs --run-code for code in a scenario, and reports the line of a syntax error', async () => {
    const scenario = file('run.json', JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2'], code: { text: WHOLE_RAFT } } }));
    expect(await call(scenario)).toMatchObject({ code: 2, said: expect.stringContaining('--run-code') as string });
    expect((await call(scenario, '--run-code', '--runs', '10')).code).toBe(0);
    expect((await call(file('raft.js', '\nexport function onMessage( {'))).said).toContain('raft.js:2: ');
  });
});
