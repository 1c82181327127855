import { beforeEach, expect, it } from 'vitest';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import { classifyEventSignificance } from '../../trace/eventSignificance.ts';
import { RequestRefusedError } from './cancellableWork.ts';
import { openScenario } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';

let page: TestPage;

beforeEach(async () => {
  page = new TestPage();
  await page.open();
});

const at = (): number => page.state.frame.eventCount;
const notes = (): string[] => page.state.events.find(({ id }) => id === at())?.notes.map(({ what }) => what) ?? [];

async function on(grain: StepUnit): Promise<number> {
  page.applyUpdate(await page.engine.stepTo(grain));
  return at();
}

async function back(grain: StepUnit): Promise<number> {
  page.applyUpdate(await page.engine.stepBackTo(grain));
  return at();
}

it('steps to the next term, election and commit, and finds the same events again in the recorded run', async () => {
  const term = await on('term');
  expect(notes()).toContain('electionStarted');
  const election = await on('election');
  expect(notes()).toContain('becameLeader');
  const commit = await on('commit');
  expect(notes()).toContain('commitAdvanced');
  expect([term, election, commit]).toEqual([term, election, commit].toSorted((a, b) => a - b));
  await page.play(3000);
  const { endEvents } = page.state.frame;
  expect(await back('election')).toBe(election);
  expect(await back('term')).toBe(term);
  expect(await back('term')).toBe(0);
  expect([await on('term'), await on('election'), await on('commit')]).toEqual([term, election, commit]);
  expect(page.state.frame.endEvents).toBe(endEvents);
});

it('refuses to step to an event that doesn’t occur within the search limit, and leaves the frame unchanged', async () => {
  await on('commit');
  const before = page.state.frame;
  // Nobody sends a command, so there is nothing more to commit.
  await expect(page.engine.stepTo('commit')).rejects.toThrow(RequestRefusedError);
  page.applyUpdate(await page.engine.advance(before.time, 0));
  expect(page.state.frame).toEqual(before);
});

it('steps forward and back to a violation', async () => {
  const zoo = knownBugScenarios.find(({ id }) => id === 'half-is-enough');
  page.applyUpdate(await openScenario(page.engine, zoo?.text ?? '', minimalFailureReasonFormatter));
  const first = await on('violation');
  const broken = () => page.state.frame.invariants.filter(({ violation }) => violation?.event === at());
  expect(broken()).not.toEqual([]);
  page.applyUpdate(await page.engine.seekEvent(Infinity));
  let last = at();
  while (last > first) last = await back('violation');
  expect(last).toBe(first);
  expect(await back('violation')).toBe(0);
});

it('auto steps stop at each decision of an election, forward and back', async () => {
  const stops: number[] = [];
  while (!notes().includes('commitAdvanced')) stops.push(await on('auto'));
  expect(stops).toEqual(page.state.events.filter((event) => classifyEventSignificance(event) === 'decision').map(({ id }) => id));
  for (const stop of [0, ...stops].toReversed().slice(1)) expect(await back('auto')).toBe(stop);
});

it('in a healthy cluster, each of 20 auto steps lets the next message arrive, and so does each step back', async () => {
  await page.play(1000);
  const from = at();
  const stops: number[] = [];
  while (stops.length < 20) stops.push(await on('auto'));
  expect(stops).toEqual(page.state.events.filter(({ id, kind }) => id > from && kind === 'deliver').map(({ id }) => id));
  for (const stop of stops.toReversed().slice(1)) expect(await back('auto')).toBe(stop);
});

it('auto steps move by one event when no more messages are delivered', async () => {
  await on('commit');
  for (const { id, role } of page.state.frame.nodes)
    if (role !== 'leader') await page.command({ type: 'crash', node: id }, page.state.frame.time);
  await page.play(2000);
  const from = at();
  expect([await on('auto'), await back('auto')]).toEqual([from + 1, from]);
});
