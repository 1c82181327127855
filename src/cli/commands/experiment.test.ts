import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ReplayableTrial, planExperiment, runTrial } from '../../experiments/trials.ts';
import { builtInExperiment, builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import type { ExperimentMetricName } from '../../experiments/experimentDefinition.ts';
import { experimentSettingNames } from '../../experiments/experimentSettings.ts';
import { assertDefined } from '../../base/assert.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../../testing/sweep.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { experimentWords } from '../../i18n/en/experimentWords.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { explainExperimentTrial } from '../../i18n/en/trialReasons.ts';
import { plainText } from '../../i18n/text.ts';
import * as trialThreads from '../experiments/trialThreads.ts';
import { experimentCommand } from './experiment.ts';
import { runWith } from '../parser/command.testkit.ts';

const folder = mkdtempSync(join(tmpdir(), 'ask-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function call(...args: string[]) {
  let [out, err] = ['', ''];
  const terminal = { print: (text: string) => void (out += text), printError: (line: string) => void (err += line) };
  const code = await runWith(experimentCommand, ['--threads', '1', ...args], terminal);
  return { code, out, err };
}

const says = (event: TraceEvent, what: string): boolean => event.notes.some((note) => note.what === what);

/** Recomputes each measure from the events of the replayed run alone. */
const MEASURED: Record<ExperimentMetricName, (events: readonly TraceEvent[], simulation: Simulation, played: ReplayableTrial) => number> = {
  failover: (events) =>
    assertDefined(events.at(-1), 'an event').time - (events.find(({ command }) => command?.type === 'crash')?.time ?? 0),
  write(_events, { requests }) {
    const own = requests.filter((request) => JSON.stringify(request).includes('measured'));
    return (own.at(-1)?.resolvedAt ?? NaN) - (own[0]?.submittedAt ?? NaN);
  },
  read(_events, { requests, operations }) {
    const { submittedAt, result } = assertDefined(
      requests.findLast(({ op }) => op === 'read'),
      'the read',
    );
    const overwritten = operations[operations.findIndex(({ asks }) => JSON.stringify(asks).includes(JSON.stringify(result))) + 1]?.endedAt;
    return Math.max(0, submittedAt - (overwritten ?? Infinity));
  },
  stall: gapsOf,
  rollingRestart: gapsOf,
};

/** Returns the time from a leader's stop, transfer or step-down until a node wins an election or the leader resumes. */
function gapsOf(events: readonly TraceEvent[]): number {
  let leader: string | null = null;
  let since: number | null = 0;
  let sum = 0;
  for (const event of events) {
    const byHand = event.stall === undefined && event.node === leader ? event.command?.type : undefined;
    if (says(event, 'becameLeader') || byHand === 'resume') {
      sum += event.time - (since ?? event.time);
      [leader, since] = [event.node, null];
    } else if (byHand === 'crash' || byHand === 'pause' || byHand === 'transfer' || (event.node === leader && says(event, 'steppedDown')))
      since ??= event.time;
  }
  return sum;
}

describe('a trial', () => {
  it.each(Object.keys(builtInExperimentJson))('of %s replays with the same measurement and no unexpected violation', async (id) => {
    const plan = planExperiment(assertDefined(builtInExperiment(id), id));
    for (const column of sampleForTestTier([1, plan.columns.length - 1], 1))
      for (const number of chooseByTestTier([1], [1, 2, 3])) {
        const played = runTrial(plan, column, number);
        const scenario = decodeScenario((await call(id, '--play', `${column + 1}:${number}`)).out);
        const events: TraceEvent[] = [];
        const world = createSameThreadSimulation(scenario.setup, { listener: (event) => events.push(event) });
        const { state, reports } = runScenario(scenario, world, englishScenarioReasonFormatter);
        // A local read may be stale, which is what that experiment measures.
        const broken = state.violations.filter(({ property }) => id !== 'stale-reads' || !/linear/i.test(property));
        expect([reports, broken, state.time, events.length]).toEqual([[], [], played.endTime, played.endEvents]);
        if (played.dot.ms === null) expect(world.simulation.requests.findLast(({ op }) => op === 'read')?.status).toBe('refused');
        else expect(MEASURED[plan.question.measure](events, world.simulation, played)).toBeCloseTo(played.dot.ms, 3);
        if (played.reason.kind !== 'failover') continue;
        const winners = events.filter((event) => says(event, 'becameLeader'));
        expect(scenario.description).toContain(`${winners.at(-1)?.node} won term ${state.nodes[winners.at(-1)?.node ?? '']?.term}`);
      }
  });

  it('doesn’t say that all candidates asked in every split term', () => {
    const lost = ['S4', 'S5'].map((other, i) => ({ term: i + 2, candidates: ['S3', other], by: 'split' as const }));
    const elections = { waitedMs: 1, lost, won: [], slowestWrite: null };
    expect(plainText(explainExperimentTrial({ kind: 'failover', elections }, null))).toMatch(/^At least two of S3, S4 and S5 asked/);
  });

  it('names the terms in which the vote was split', () => {
    const plan = planExperiment(assertDefined(builtInExperiment('election-timeout'), 'the question'));
    const dot = assertDefined(
      Array.from({ length: 20 }, (_, i) => runTrial(plan, 6, i + 1).dot).find(({ elections }) => elections === 3),
      'a trial',
    );
    expect(plainText(experimentWords.why(runTrial(plan, 6, dot.number)))).toMatch(
      /^S2 and S3 asked for votes at the same time in terms 2 and 3\. S\d won term 4\./,
    );
  });
});

describe('experiment', () => {
  it.each(Object.keys(builtInExperimentJson))('prints a report for %s without undefined, NaN or null', async (id) => {
    const { code, out } = await call(id, '--times', chooseByTestTier('1', '2'));
    expect([code, out]).toEqual([0, expect.stringContaining('What this leaves out')]);
    expect(out).not.toMatch(/undefined|NaN|null|nobody|Infinity|Counting/);
  });

  it('accepts field values, and prints every trial with --csv or the system’s flags with --for', async () => {
    const fields = ['election-timeout', 'roundTripMs=2', 'writeMs=1-10', 'stallMs=1.5s', '--times', '5'];
    const lines = (await call(...fields, '--csv')).out.trimEnd().split('\n');
    expect([lines.length, lines[0]]).toEqual([1 + 14 * 5, 'timeoutMs,number,ms,elections,why']);
    const { code, out, err } = await call(...fields, '--for', 'etcd');
    expect([code, out]).toEqual([0, '--heartbeat-interval=100 --election-timeout=2000\n']);
    for (const said of ['default is 1,000 ms', 'nodes: 3 (preset)', 'round trip: 2 ms (roundTripMs)', 'leaves out'])
      expect(err).toContain(said);
    expect(JSON.parse((await call(...fields, '--for', 'consul', '--json')).out)).toMatchObject({
      system: 'Consul',
      flags: { timeoutMs: 4000 },
    });
    expect(await call(...fields, 'failing=2', '--for', 'etcd')).toMatchObject({ code: 1, out: '' });
  });

  it('warns of too few trials wherever it prints advice', async () => {
    const args = ['election-timeout', '--trials', '1'];
    const { code, err } = await call(...args, '--for', 'etcd');
    expect([code, err]).toEqual([0, expect.stringContaining('trials for each timeout: 1 ')]);
    for (const text of [err, (await call(...args)).out]) expect(text).toMatch(/^Warning: .* only 1 trial .* at least 200/m);
    const warned = { warnings: expect.arrayContaining([expect.stringContaining('only 1 trial')]) as string[] };
    expect(JSON.parse((await call(...args, '--for', 'etcd', '--json')).out)).toMatchObject({ advice: warned, flags: warned });
    expect((await call('wide-area', '--trials', '100')).out).not.toContain('Warning');
  });

  it('plays a trial with the system’s timers', async () => {
    const scenario = decodeScenario((await call('election-timeout', '--for', 'consul', '--play', '1:3')).out);
    const played = runTrial(planExperiment(assertDefined(builtInExperiment('election-timeout'), 'the question'), {}, 'Consul'), 0, 3);
    const events: TraceEvent[] = [];
    const { state } = runScenario(
      scenario,
      createSameThreadSimulation(scenario.setup, { listener: (event) => events.push(event) }),
      englishScenarioReasonFormatter,
    );
    expect([state.violations, state.time, events.some((event) => says(event, 'contactChecked'))]).toEqual([[], played.endTime, true]);
  });

  it('prints no control character from an experiment’s file', async () => {
    const odd = 'a \u001b[2J \u009b b';
    const base = { version: 1, name: odd, measure: 'failover', times: 1, leavesOut: [odd], fields: { nodes: { label: odd, value: 3 } } };
    const [labelled, advising] = [{ columns: [{ label: odd }] }, { vary: { timeoutMs: [1000] }, advice: 'timeout' }].map((rest, i) => {
      writeFileSync(join(folder, `odd${i}.json`), JSON.stringify({ ...base, ...rest }));
      return join(folder, `odd${i}.json`);
    }) as [string, string];
    for (const args of [[labelled], [labelled, '--csv'], [advising, '--for', 'etcd']]) {
      const { code, out, err } = await call(...args);
      expect([code, /[^\P{Cc}\n]/u.test(out + err)]).toEqual([0, false]);
    }
  });

  it('reads the docs’ example with a code fence, BOM, CRLF or UTF-16, and the docs list every setting', async () => {
    const page = readFileSync('docs/operate/experiments.md', 'utf8');
    const [fenced = '', text = ''] = /```json\n([^]*?)```/.exec(page) ?? [];
    const saved = [text, fenced, `\uFEFF${text.replaceAll('\n', '\r\n')}`, Buffer.from(`\uFEFF${text}`, 'utf16le')];
    const answers = await Promise.all(
      saved.map((bytes, i) => {
        writeFileSync(join(folder, `${i}.json`), bytes);
        return call(join(folder, `${i}.json`), '--times', '3');
      }),
    );
    expect(answers).toEqual(saved.map(() => ({ code: 0, out: answers[0]?.out, err: '' })));
    expect([...experimentSettingNames, ...Object.keys(builtInExperimentJson)].filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
  });

  it.each([
    [['election-timeot'], 'did you mean "election-timeout"'],
    [['election-timeout', 'node=5'], 'did you mean "nodes"'],
    [['election-timeout', 'nodes=50'], 'nodes takes a whole number from 3 to 9, not “50”.'],
    [['election-timeout', '--times', '0'], '--times takes a whole number'],
    [['election-timeout', '--play', '15:1'], 'from 1 to 14'],
    [['election-timeout', '--csv', '--json'], 'Choose one'],
    [['slow-nodes', '--for', 'etcd'], 'advises a timeout'],
    [['package.json'], 'package.json: version: expected the version 1'],
    [[], 'Name an experiment'],
  ])('refuses %j', async (args, sentence) => {
    expect(await call(...args)).toEqual({ code: 2, out: '', err: expect.stringContaining(sentence) as string });
  });

  it('asks for as many threads as --threads says', async () => {
    const runTrials = vi.spyOn(trialThreads, 'runTrialsOnThreads').mockResolvedValue([]);
    onTestFinished(() => runTrials.mockRestore());
    await call('election-timeout', '--csv', '--threads', '11');
    expect(runTrials.mock.lastCall?.[2]).toBe(11);
  });

  onlyInFullTier(it)('gives the same trial results on three threads as on one', { timeout: 120_000 }, async () => {
    const args = ['election-timeout', '--times', '100', '--csv'];
    const out = execFileSync(process.execPath, ['tools/cli.mjs', 'ask', ...args, '--threads', '3'], { encoding: 'utf8' });
    expect(out).toBe((await call(...args)).out);
  });
});

it('writes the fields, trials and system into the file of --source, which then gives the same result', async () => {
  const choices = ['election-timeout', 'roundTripMs=3', '--trials', '3', '--for', 'Consul'];
  const file = join(folder, 'consul.json');
  writeFileSync(file, (await call(...choices, '--source')).out);
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ system: 'Consul', times: 3 });
  expect((await call(file, '--csv')).out).toBe((await call(...choices, '--csv')).out);
  expect((await call(file)).out).toContain('  system: Consul\n');
  expect(JSON.parse((await call(file, '--for', 'etcd', '--json')).out)).toMatchObject({ system: 'etcd' });
});
