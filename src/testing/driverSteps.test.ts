/** Checks that the driver's `step` accepts every kind of scenario step and produces the same trace as the scenario file does. */
import { beforeEach, expect, it } from 'vitest';
import type { PlaygroundDriver } from '../session/driving/drivingContract.ts';
import { createPageWithAutomation, ELECT_S1_SCENARIO_STEPS, manualNetworkScenario, runScenarioCliCommand } from './driverFixtures.ts';
import { stepExamples } from './stepExamples.ts';

let driver: PlaygroundDriver;
beforeEach(async () => {
  ({ driver } = await createPageWithAutomation());
});

it.each(Object.entries(stepExamples))('driver.step gives the same state as the scenario command for %s', async (action, scenario) => {
  const { steps = [], version: _version, cluster, ...rest } = scenario;
  expect(steps.some((step) => action in step)).toBe(true);
  const { status, stdout, stderr } = await runScenarioCliCommand(scenario);
  expect([status, stderr]).toEqual([0, '']);
  await driver.open({ ...cluster, ...rest });
  for (const step of steps) await driver.step(step);
  // The whole state, with the hash of the trace.
  await driver.step({ expect: JSON.parse(stdout) as Record<string, never> });
});

it('a failing expect step throws with the expected and actual values', async () => {
  await driver.open({ nodes: 3 });
  await expect(driver.step({ expect: { nodes: { S1: { term: 42 } } } })).rejects.toThrow('nodes.S1.term: expected 42, got 0');
  await expect(driver.step({ expect: { traceHash: 'other' } })).rejects.toThrow('traceHash');
});

it('a step with no effect throws, and is listed in refusals', async () => {
  await driver.open({ nodes: 3 });
  await expect(driver.step({ deliver: {} })).rejects.toThrow('No message in flight matches');
  await expect(driver.step({ restart: 'S1' })).rejects.toThrow('S1');
  await driver.step({ expect: { refusals: [{ step: 1 }, { step: 2 }] } });
});

it('runEvents throws when there are fewer events', async () => {
  await driver.open({ nodes: 3, network: { mode: 'manual' } });
  await expect(driver.step({ runEvents: 2 })).rejects.toThrow('only 0 of 2 events');
});

it('settle in the middle of a scenario doesn’t run its remaining steps', async () => {
  await driver.open({ scenario: manualNetworkScenario([{ campaign: 'S1' }, { crash: 'S1' }]) });
  await driver.step({ runEvents: 1 });
  expect((await driver.step({ settle: true })).leader).toBe('S1');
});

it('an until step that times out throws, and leaves the clock at its deadline', async () => {
  await driver.open({ nodes: 3 });
  await driver.step({ run: 7 });
  await expect(driver.step({ until: { leader: { not: null } }, within: 20 })).rejects.toThrow(
    'leader: expected {"not":null} within 20 ms, got null',
  );
  expect((await driver.now()).time).toBe(27);
});

it('let bindings outlive their scenario, and a repeat counts as one step', async () => {
  await driver.open({ scenario: manualNetworkScenario([...ELECT_S1_SCENARIO_STEPS, { let: { old: { who: 'leader' } } }]) });
  await driver.playToEnd();
  await expect(driver.step({ repeat: 3, steps: [{ crash: { who: 'leader' } }] })).rejects.toThrow(
    'step.steps[0], round 2: There is no leader.',
  );
  await driver.step({ restart: { who: 'old' } });
  await driver.step({ expect: { refusals: [{ step: 4 }], nodes: { S1: { up: true } } } });
});
