import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { fuzzOneSeed, type FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { shrinkFuzzFailure, formatCounterexampleScenario } from './counterexample.ts';

const bugs = ['votes-blindly'];

function firstFailure(): FuzzRunResult {
  for (let seed = 1; seed <= 300; seed += 1) {
    const result = fuzzOneSeed(seed, { bugs, arm: 'swarm' });
    if (result.finding !== null) return result;
  }
  throw new Error('No seed shows the bug.');
}

function violatedBy(text: string): string[] {
  const scenario = decodeScenario(text);
  const world = createSameThreadSimulation(scenario.setup);
  runScenario(scenario, world, minimalFailureReasonFormatter);
  return world.violations().map(({ property }) => property);
}

it('the scenario of a failed run violates the same invariant before and after shrinking', () => {
  const result = firstFailure();
  const { event, property } = assertDefined(result.finding, 'the finding');
  const small = assertDefined(shrinkFuzzFailure(result, bugs), 'a smaller run');
  expect(small.event).toBeLessThan(event);
  expect(violatedBy(formatCounterexampleScenario({ run: result.run, event, detail: 'whole' }, 'whole'))).toContain(property);
  expect(violatedBy(formatCounterexampleScenario(small, 'reduced'))).toContain(property);
});
