/**
 * Checks that the Playwright fixture and the `scenario` command reach the same verdict, and that neither reports success for
 * something it hasn't checked.
 */
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WHOLE_RAFT } from '../userCode/sources/wholeRaft.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';
import type { PageController } from '../session/contract/page.ts';
import type { PlaygroundDriver } from '../session/driving/drivingContract.ts';
import { codeConsent } from '../session/page/code/consent.ts';
import type { ScenarioDocument, ScenarioState, StepDocument } from '../trace/scenario.ts';
import { exportRunText } from '../ui/app/exportRunText.ts';
import {
  createPageWithAutomation,
  ELECT_S1_SCENARIO_STEPS,
  rejectionMessageOf,
  manualNetworkScenario,
  injectIntoTimeoutHandler,
  runScenarioCliCommand,
  TIMEOUT_HANDLER_SOURCE_LINE,
  UNDECIDED_LINEARIZABILITY_STEPS,
} from './driverFixtures.ts';
import { onlyInFullTier, sampleForTestTier } from './sweep.ts';

let page: PageController;
let driver: PlaygroundDriver;
beforeEach(async () => {
  ({ page, driver } = await createPageWithAutomation());
});

const verdict = async (): Promise<string> => (await driver.checkProperties()).verdict;
const unknownBecause = (text: string) => ({ verdict: 'unknown', reasons: [expect.stringContaining(text) as string] });
const zooText = (bug: string): string => knownBugScenarios.find(({ id }) => id === bug)?.text ?? '';
const FALSE_EXPECT = manualNetworkScenario([...ELECT_S1_SCENARIO_STEPS, { expect: { nodes: { S1: { term: 42 } } } }, { crash: 'S3' }]);

describe.each(sampleForTestTier(knownBugScenarios, ({ id }) => id === 'forgets-its-vote'))('known bug $id', ({ text }) => {
  const document = JSON.parse(text) as ScenarioDocument;
  it.each([
    ['with its bug', document],
    ['without it', { ...document, ending: {}, cluster: { ...document.cluster, bugs: [] } }],
  ])('%s: the driver and the scenario command give the same result', async (_, scenario) => {
    const { status, stdout, stderr } = await runScenarioCliCommand(scenario);
    await driver.open({ scenario });
    expect(await verdict()).not.toBe('holds');

    const thrown = (await rejectionMessageOf(driver.playToEnd()))?.replace(/ \(after event \d+\)/g, '').split('\n') ?? [];
    expect(thrown).toEqual(stderr.split('\n').filter((line) => line.startsWith('step ')));
    const { violations, traceHash, leader, leaders } = JSON.parse(stdout) as ScenarioState;
    expect(await driver.now()).toMatchObject({ leader, leaders });
    await driver.step({ expect: { violations, traceHash } });
    expect(await verdict()).toBe(violations.length > 0 ? 'violated' : status === 0 ? 'holds' : 'unknown');
  });
});

describe('an expected violation', () => {
  const twoLeaders = (...steps: StepDocument[]): ScenarioDocument =>
    manualNetworkScenario(
      [
        {
          partition: [
            ['S1', 'S2'],
            ['S3', 'S4'],
          ],
        },
        { campaign: 'S3' },
        ...ELECT_S1_SCENARIO_STEPS,
        ...steps,
      ],
      { nodes: ['S1', 'S2', 'S3', 'S4'], bugs: ['half-is-enough'] },
    );
  const expected = { expect: { violated: ['Election Safety'] } };

  it('passes the scenario, but checkProperties still reports "violated"', async () => {
    const scenario = twoLeaders(expected);
    const { status, stdout } = await runScenarioCliCommand(scenario, { isInteractive: true });
    expect(status).toBe(0);
    expect(stdout).toContain('Violated as expected: Election Safety.');
    expect(stdout).not.toContain('no property');
    await driver.open({ scenario });
    await driver.playToEnd();
    expect(await verdict()).toBe('violated');
  });

  it('doesn’t hide a failed assertion, and isn’t implied by `violations`', async () => {
    expect((await runScenarioCliCommand(twoLeaders(expected, { expect: { time: 1 } }))).status).toBe(1);
    expect((await runScenarioCliCommand(twoLeaders({ expect: { violations: { not: [] } } }))).status).toBe(1);
  });

  it('fails in the CLI and on the page if one listed property isn’t violated', async () => {
    const scenario = twoLeaders({ expect: { violated: ['Election Safety', 'One Vote'] } });
    const { status, stderr } = await runScenarioCliCommand(scenario);
    expect([status, stderr.includes('as expected')]).toEqual([1, false]);
    await driver.open({ scenario });
    expect(page.first.store.getState().story?.failure).toMatchObject({ step: 5, path: 'violated' });
  });
});

it('code inside a repeat needs permission to run', async () => {
  const scenario = manualNetworkScenario([{ repeat: 1, steps: [{ code: { text: WHOLE_RAFT, nodes: [{ who: 'follower' }] } }] }]);
  const { status, stderr } = await runScenarioCliCommand(scenario, { flags: [] });
  expect([status, stderr]).toEqual([2, expect.stringContaining('--run-code')]);
});

describe('playToEnd', () => {
  it('throws for a failing expect with its step and both values, after playing all steps', async () => {
    await driver.open({ scenario: FALSE_EXPECT });
    await expect(driver.playToEnd()).rejects.toThrow(
      /^step 3 of 4 \(steps\[2\]\): nodes\.S1\.term: expected 42, got 1 \(after event \d+\)$/,
    );
    expect((await driver.now()).nodes['S3']?.up).toBe(false);
  });

  it('throws at a step that can’t be done', async () => {
    await driver.open({ scenario: manualNetworkScenario([{ runEvents: 5 }, ...ELECT_S1_SCENARIO_STEPS]) });
    await expect(driver.playToEnd()).rejects.toThrow('step 1 of 3');
    expect(await verdict()).toBe('unknown');
  });

  it('throws when a command has dropped the scenario’s later steps', async () => {
    await driver.open({ scenario: FALSE_EXPECT });
    await driver.step({ crash: 'S2' });
    await expect(driver.playToEnd()).rejects.toThrow('dropped its later steps');
  });

  it('checks the expectations against the code that changeCode gave', async () => {
    await driver.open({ scenario: manualNetworkScenario([...ELECT_S1_SCENARIO_STEPS, { expect: { nodes: { S1: { role: 'leader' } } } }]) });
    await driver.changeCode(injectIntoTimeoutHandler('return;'));
    await expect(driver.playToEnd()).rejects.toThrow('expected "leader", got "follower"');
    await driver.changeCode(WHOLE_RAFT);
    await driver.playToEnd();
    expect(await verdict()).toBe('holds');
  });
});

it('runs the code of a stranger’s link only with runCode, and names that option', async () => {
  await driver.open({ nodes: 3, code: { text: WHOLE_RAFT } });
  const link = await driver.link();
  ({ page, driver } = await createPageWithAutomation());
  const holdReason = vi.spyOn(codeConsent, 'holdReason').mockReturnValue('foreign');
  onTestFinished(() => holdReason.mockRestore());
  const code = (): string | undefined => page.first.store.getState().setup.cluster.code?.text;
  await expect(driver.open({ link })).rejects.toThrow('chose not to run that. To run it, use open({ link, runCode: true }).');
  expect(code()).toBeUndefined();
  await driver.open({ link, runCode: true });
  expect(code()).toBe(WHOLE_RAFT);
});

describe('checkProperties reports "unknown"', () => {
  it('while steps of its scenario are unplayed', async () => {
    await driver.open({ scenario: manualNetworkScenario(ELECT_S1_SCENARIO_STEPS) });
    expect(await driver.checkProperties()).toEqual(unknownBecause('cluster.playToEnd()'));
    await driver.until(({ leader }) => leader !== null);
    expect(await driver.checkProperties()).toEqual(unknownBecause('step 2 of 2'));
    await driver.playToEnd();
    expect(await verdict()).toBe('holds');
  });

  it('after a failing expect, even without playToEnd', async () => {
    await driver.open({ scenario: FALSE_EXPECT });
    await driver.until(({ nodes }) => nodes['S3']?.up === false);
    await driver.step({ restart: 'S3' });
    expect(await driver.checkProperties()).toEqual(unknownBecause('expected 42'));
    await driver.open({ scenario: manualNetworkScenario([{ expect: { time: 1 } }]) });
    expect(await driver.checkProperties()).toEqual(unknownBecause('expected 1'));
  });

  it('while a link’s recorded commands are unplayed', async () => {
    await driver.open({ nodes: 3 });
    await driver.step({ crash: await driver.leader() });
    const end = await driver.step({ run: 500 });
    page.first.seekEvent(3);
    await driver.open({ link: await driver.link() });
    expect(await driver.checkProperties()).toEqual(unknownBecause('1 of its recorded commands'));
    expect(await driver.playToEnd()).toEqual(end);
    expect(await verdict()).toBe('holds');
  });

  it('when it is rewound to before its violation', async () => {
    const { cluster } = JSON.parse(zooText('half-is-enough')) as ScenarioDocument;
    await driver.open({ nodes: 2, bugs: cluster.bugs ?? [] });
    await driver.step({ partition: [['S1'], ['S2']] });
    const { event } = await driver.until(({ violations }) => violations.length > 0);
    expect(await verdict()).toBe('violated');
    page.first.seekEvent(event - 1);
    expect(await driver.checkProperties()).toEqual(unknownBecause(`in event ${event}`));
  });

  onlyInFullTier(it)('when linearizability is undecided, and the command exits with 3 unless an expect says so', async () => {
    const scenario = manualNetworkScenario(UNDECIDED_LINEARIZABILITY_STEPS);
    await driver.open({ scenario });
    await driver.playToEnd();
    expect(await driver.checkProperties()).toEqual(unknownBecause('Linearizability is undecided'));
    expect(await runScenarioCliCommand(scenario)).toMatchObject({ status: 3, stderr: expect.stringContaining('undecided') as string });
    const expected = manualNetworkScenario([...UNDECIDED_LINEARIZABILITY_STEPS, { expect: { linearizable: null } }]);
    expect(await runScenarioCliCommand(expected)).toMatchObject({ status: 0, stderr: '' });
  });

  it('when a node’s code threw, even if it was restarted since', async () => {
    const code = { text: injectIntoTimeoutHandler("throw new Error('boom');") };
    const steps: StepDocument[] = [{ campaign: 'S1' }, { restart: 'S1' }];
    const said = new RegExp(`S1 stopped by itself: .*line ${TIMEOUT_HANDLER_SOURCE_LINE}.*boom`);
    expect(await runScenarioCliCommand(manualNetworkScenario(steps, { code }))).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(said) as string,
    });
    await driver.open({ nodes: 3, code });
    for (const step of steps) await driver.step(step);
    expect(await driver.checkProperties()).toEqual({ verdict: 'unknown', reasons: [expect.stringMatching(said)] });
  });
});

describe('a scenario gets an error or a warning', () => {
  const clients = (count: number): ScenarioDocument => ({
    version: 1,
    cluster: { nodes: ['S1'] },
    steps: [...Array.from({ length: count }, (_, i) => ({ startClient: { client: `c${i}` } })), { startClient: { client: 'c0' } }],
  });

  it('with one automatic client too many', async () => {
    const message = 'steps[1000]: expected at most 1000 automatic clients';
    expect(await runScenarioCliCommand(clients(1001))).toEqual({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(message) as string,
    });
    await expect(driver.open({ scenario: clients(1001) })).rejects.toThrow(message);
    expect(await runScenarioCliCommand(clients(1000))).toMatchObject({ status: 0, stderr: '' });
  });

  it.each<[StepDocument, hasCode: boolean]>([
    [{ code: { text: WHOLE_RAFT } }, false],
    [{ read: { to: 'S1', key: 'x' } }, true],
    [{ transfer: { from: 'S1', to: 'S2' } }, true],
    [{ change: { via: 'S1', voters: ['S1', 'S2'] } }, true],
    [{ addNode: 'S4' }, true],
  ])('with a step that the nodes’ implementation doesn’t support: %#', async (step, hasCode) => {
    const cluster = hasCode ? { code: { text: WHOLE_RAFT } } : {};
    const scenario = manualNetworkScenario([...ELECT_S1_SCENARIO_STEPS, step, { crash: 'S3' }], cluster);
    expect(await runScenarioCliCommand(scenario)).toMatchObject({ status: 1, stderr: expect.stringMatching(/^step 3 of 4/) as string });
    await driver.open({ scenario });
    expect(page.store.getState().notices).toContainEqual(expect.objectContaining({ tone: 'bad' }));
    await expect(driver.playToEnd()).rejects.toThrow('step 3 of 4');
    expect((await driver.now()).nodes['S3']?.up).toBe(false);
    const expected = manualNetworkScenario([...ELECT_S1_SCENARIO_STEPS, step, { expect: { refusals: [{ step: 3 }] } }], cluster);
    expect((await runScenarioCliCommand(expected)).status).toBe(0);
  });

  it.each([
    [{}, 'names no value'],
    [{ nodes: { S1: {} } }, 'names no value'],
    [{ nodes: { S1: { term: 1, state: {} } } }, 'nodes.S1.state'],
    [{ nodes: { S1: { term: 1, sessions: {} } }, requests: [{}] }, null],
  ])('with an expect that checks nothing: %j', async (partial, note) => {
    const steps: StepDocument[] = [
      ...ELECT_S1_SCENARIO_STEPS,
      { propose: { to: 'S1', set: ['x', '1'] } },
      { settle: true },
      { expect: partial },
    ];
    const { status, stderr } = await runScenarioCliCommand(manualNetworkScenario(steps));
    expect([status, stderr]).toEqual([0, note === null ? '' : expect.stringContaining(note)]);
  });
});

describe('settings beside a scenario', () => {
  const scenario = manualNetworkScenario(ELECT_S1_SCENARIO_STEPS);

  it('replace its own, and leave the rest', async () => {
    const testCase = { title: 'not a setting', scenario: JSON.stringify({ ...scenario, seed: 4 }), seed: 9, bugs: ['votes-blindly'] };
    await driver.open(testCase);
    expect(JSON.parse(await driver.scenario())).toMatchObject({
      seed: 9,
      cluster: { bugs: ['votes-blindly'] },
      network: { mode: 'manual' },
    });
    expect((await driver.playToEnd()).leader).toBe('S1');
  });

  it('run it with the given code', async () => {
    await driver.open({
      scenario,
      code: { text: WHOLE_RAFT.replace('export function onElectionTimeout(node) {', "$& throw new Error('boom');") },
    });
    expect(await rejectionMessageOf(driver.playToEnd())).toContain('boom');
  });
});

it('the title of a test exported from a run claims only what the test checks', async () => {
  await driver.open({ scenario: { ...FALSE_EXPECT, name: 'S1 reaches term 42' } });
  expect(await exportRunText(page.first, 'test')).toContain('replaying “S1 reaches term 42” violates none');
});
