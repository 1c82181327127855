import { expect, it } from 'vitest';
import { chooseByTestTier } from '../../testing/sweep.ts';
import type { RunCommand } from '../../trace/command.ts';
import { TestPage, threeNodeSetup } from '../engine/page.testkit.ts';
import { RandomFaultAutopilot, autopilotFaultIntervals } from './randomFaultAutopilot.ts';

/** Plays `ms` of virtual time with random faults. Returns the page and the commands issued. */
async function troubled(seed: number, ms = chooseByTestTier(3000, 20_000)): Promise<{ page: TestPage; done: RunCommand[] }> {
  const page = new TestPage();
  await page.open();
  const pilot = new RandomFaultAutopilot(seed, 'wild', threeNodeSetup.cluster.options.electionTimeoutMs[1]);
  const done: RunCommand[] = [];
  while (page.state.frame.time < ms) {
    await page.play(page.state.frame.time + 50);
    for (const command of pilot.commandsFor(page.state.frame)) {
      done.push(command);
      await page.command(command, page.state.frame.time);
    }
  }
  return { page, done };
}

it('injects and repairs faults, and the cluster survives it', async () => {
  const { page, done } = await troubled(4, 20_000);
  const kinds = new Set(done.map(({ type }) => type));
  for (const kind of ['propose', 'crash', 'restart', 'heal'] as const) expect(kinds).toContain(kind);
  expect(page.state.frame.invariants.filter(({ violation }) => violation !== null)).toEqual([]);
  expect(page.state.frame.nodes.reduce((most, { commitIndex }) => Math.max(most, commitIndex), 0)).toBeGreaterThan(5);
});

it('issues the same commands for the same seed, and different ones for another seed', async () => {
  const [one, again, other] = [await troubled(1), await troubled(1), await troubled(2)];
  expect(again.done).toEqual(one.done);
  expect(other.done).not.toEqual(one.done);
});

it('issues no commands while the cursor is in the past', async () => {
  const { page } = await troubled(1);
  page.applyUpdate(await page.engine.seekEvent(10));
  const pilot = new RandomFaultAutopilot(1, 'wild', 300);
  const far = { ...page.state.frame, time: 1e9 };
  expect(pilot.commandsFor(page.state.frame)).toEqual([]);
  expect(pilot.commandsFor(far)).toEqual([]);
});

it('the fault interval shrinks from calm to lively to wild', () => {
  expect(autopilotFaultIntervals.wild).toBeLessThan(autopilotFaultIntervals.lively);
  expect(autopilotFaultIntervals.lively).toBeLessThan(autopilotFaultIntervals.calm);
});
