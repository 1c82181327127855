/** Checks that the Playwright fixture's driver warns of calls that succeed without doing or checking what they seem to. */
import { beforeEach, expect, it } from 'vitest';
import type { PlaygroundDriver } from '../session/driving/drivingContract.ts';
import type { StepDocument } from '../trace/scenario.ts';
import { WHOLE_RAFT } from '../userCode/sources/wholeRaft.ts';
import { createPageWithAutomation, ELECT_S1_SCENARIO_STEPS, manualNetworkScenario, runScenarioCliCommand } from './driverFixtures.ts';

let driver: PlaygroundDriver;
beforeEach(async () => {
  ({ driver } = await createPageWithAutomation());
});

const NO_VALUE = { nodes: { S1: {} } };

it.each<[string, StepDocument[]]>([
  ['had nothing to do', [{ crash: { who: 'leader' } }]],
  ['checks nothing', [...ELECT_S1_SCENARIO_STEPS, { expect: NO_VALUE }]],
])('playToEnd() warns like the scenario command that a step %s', async (text, steps) => {
  const scenario = manualNetworkScenario(steps);
  await driver.open({ scenario });
  await driver.playToEnd();
  const warnings = await driver.takeWarnings();
  expect(warnings).toEqual([expect.stringContaining(text)]);
  const { stdout, stderr } = await runScenarioCliCommand(scenario);
  expect(stdout + stderr).toContain(`note: ${warnings[0]}`);
  expect(await driver.takeWarnings()).toEqual([]);
});

it('checkProperties() warns that an early command has dropped the scenario’s expectations', async () => {
  const warningsAfterCrash = async (steps: StepDocument[], playsFirst: boolean) => {
    await driver.open({ scenario: manualNetworkScenario(steps) });
    if (playsFirst) await driver.playToEnd();
    await driver.step({ crash: 'S2' });
    await driver.checkProperties();
    return driver.takeWarnings();
  };
  const steps = [...ELECT_S1_SCENARIO_STEPS, { expect: { leader: 'S1' } }];
  expect(await warningsAfterCrash(steps, false)).toEqual([expect.stringContaining('expectations weren’t checked')]);
  expect(await warningsAfterCrash(steps, true)).toEqual([]);
  expect(await warningsAfterCrash([...ELECT_S1_SCENARIO_STEPS], false)).toEqual([]);
});

it.each<[unknown, string]>([
  [{ scenario: undefined }, 'a document or its text'],
  [{ scenario: '../failover.json' }, 'readFileSync'],
  [{ scenario: new Uint8Array(2) }, 'utf8'],
  [{ version: 1, cluster: { nodes: ['S1'] } }, 'open({ scenario })'],
])('open(%o) says what it takes instead', async (source, hint) => {
  await expect(driver.open(source as never)).rejects.toThrow(hint);
});

it('playToEnd() warns of a violation unless the scenario expects it', async () => {
  const split: StepDocument[] = [
    {
      partition: [
        ['S1', 'S2'],
        ['S3', 'S4'],
      ],
    },
    { campaign: 'S1' },
    { campaign: 'S3' },
    { settle: true },
  ];
  const warningsOf = async (steps: StepDocument[]) => {
    await driver.open({ scenario: manualNetworkScenario(steps, { nodes: ['S1', 'S2', 'S3', 'S4'], bugs: ['half-is-enough'] }) });
    await driver.playToEnd();
    return driver.takeWarnings();
  };
  expect(await warningsOf(split)).toEqual([expect.stringMatching(/violates .*Election Safety/)]);
  expect(await warningsOf([...split, { expect: { violated: ['Election Safety'] } }])).toEqual([]);
});

it.each<StepDocument>([{ expect: NO_VALUE }, { until: NO_VALUE }])('step(%j) warns that it checks nothing', async (step) => {
  await driver.open({ nodes: 3 });
  await driver.step(step);
  expect(await driver.takeWarnings()).toEqual(['the expectation names no value, so it checks nothing']);
});

it('warns of a refused change of members, and not of the recipe in the manual', async () => {
  await driver.open({ nodes: 3, seed: 1 });
  const change: StepDocument = { change: { via: await driver.leader(), voters: ['S2', 'S3'] } };
  await driver.step(change);
  expect(await driver.takeWarnings()).toEqual([expect.stringContaining('the request was refused: ')]);
  await driver.agreement();
  await driver.step(change);
  expect((await driver.answer()).status).toBe('ok');
  expect(await driver.takeWarnings()).toEqual([]);
});

it('warns that known bugs don’t apply to user code', async () => {
  await driver.open({ nodes: 3, bugs: ['half-is-enough'], code: { text: WHOLE_RAFT } });
  expect(await driver.takeWarnings()).toEqual([expect.stringContaining('only the built-in Raft')]);
  await driver.open({ nodes: 3, bugs: ['half-is-enough'], code: { text: WHOLE_RAFT, nodes: ['S1'] } });
  expect(await driver.takeWarnings()).toEqual([]);
});

it('warns that a node in an agreement is down', async () => {
  await driver.open({ nodes: 3 });
  await driver.step({ crash: 'S1' });
  await driver.agreement(['S1', 'S2']);
  expect(await driver.takeWarnings()).toEqual(['S1 is down, so only its disk was compared.']);
});

it('rejects a misspelt role, and undefined in an expectation', async () => {
  await driver.open({ nodes: 3 });
  await expect(driver.who({ who: 'leeder' })).rejects.toThrow('did you mean "leader"');
  await expect(driver.step({ expect: { nodes: { S1: { state: { x: undefined as never } } } } })).rejects.toThrow('nodes.S1.state.x');
});
