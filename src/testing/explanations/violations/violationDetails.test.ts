/**
 * Checks that every detail which a checker reports about a violation is true, by comparing it with a plain copy of the run's
 * history. Covers the run of each known bug, and random runs with each bug that continue past the first violation.
 */
import { describe, expect, it } from 'vitest';
import { bugZoo } from '../../../bugs/zoo.ts';
import { SimulationHarness } from '../../../hosts/inline/harness.ts';
import { Simulation } from '../../../simulation/simulation.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { knownBugScenarios } from '../../../scenarios/scenarioZoo.ts';
import type { ViolationDetail } from '../../../trace/verdict.ts';
import { describeViolationExactly } from '../../../i18n/en/violations.ts';
import { plainText } from '../../../i18n/text.ts';
import { fuzzedRun, type ReplayableRun, runOfScenario } from '../why/runs.ts';
import { chooseByTestTier } from '../../sweep.ts';
import { isViolationDetailTrue } from './claims.ts';
import { NodeStateHistory } from './history.ts';

/** Returns the violation details that the run's history contradicts. */
function untrueIn(
  { setup, commands, events }: ReplayableRun,
  bugs: readonly string[],
  heard: (detail: ViolationDetail) => ViolationDetail = (detail) => detail,
): string[] {
  const cluster = { ...setup.cluster, bugs };
  const simulation = Simulation.create({ ...setup, cluster }, commands);
  const untrue: string[] = [];
  const harness = new SimulationHarness(simulation, {
    onEvent(event, violations) {
      history.add(event, simulation.observed);
      for (const { detail } of violations) {
        if (!isViolationDetailTrue(heard(detail), history))
          untrue.push(`event ${event.id}: ${detail.kind}: ${plainText(describeViolationExactly(detail))}`);
      }
    },
  });
  const history = new NodeStateHistory(simulation.observed);
  harness.runToEventCount(events);
  return untrue;
}

/** Seeds for which a checker once reported an incorrect detail. */
const seeds = [4, 10, 16, 17, 21, 28, 29, 35, 36, 40, 58, 71, 195, 210, 247, 250];
const random = seeds.map((seed) => ({ name: `seed ${seed}`, run: fuzzedRun(seed).make() }));
const infected = knownBugScenarios.map(({ id, text }) => ({ name: id, run: runOfScenario(decodeScenario(text)) }));

describe('the details of a violation', () => {
  it.each(bugZoo.map(({ name }) => name))(
    'match the run’s history with the bug %s',
    (bug) => {
      // The quick tier has each seed with one bug, the full tier with every bug.
      const place = bugZoo.findIndex(({ name }) => name === bug);
      const seeded = chooseByTestTier(
        random.filter((_, i) => 2 * i === place),
        random,
      );
      const runs = [...infected.filter(({ name }) => name === bug), ...seeded];
      expect(runs.flatMap(({ name, run }) => untrueIn(run, [bug]).map((text) => `${name}, ${text}`))).toEqual([]);
    },
    600_000,
  );

  it('are detected as false when changed to name the wrong node', () => {
    const { run } = infected.find(({ name }) => name === 'commits-old-term') ?? { run: null };
    expect(run === null ? [] : untrueIn(run, ['commits-old-term'], (detail) => ({ ...detail, node: 'S4' })).length).toBeGreaterThan(3);
  });
});
