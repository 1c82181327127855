import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { fuzzOneSeed, type FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { fuzzCommand } from '../commands/fuzz.ts';
import { runWith } from '../parser/command.testkit.ts';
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

it('the scenario of a failed run violates the same invariant before and after shrinking, and fuzz --out saves the shrunk one', async () => {
  const result = firstFailure();
  const { event, property } = assertDefined(result.finding, 'the finding');
  const small = assertDefined(shrinkFuzzFailure(result, bugs), 'a smaller run');
  expect(small.event).toBeLessThan(event);
  expect(violatedBy(formatCounterexampleScenario({ run: result.run, event, detail: 'whole' }, 'whole'))).toContain(property);
  expect(violatedBy(formatCounterexampleScenario(small, 'reduced'))).toContain(property);

  const folder = mkdtempSync(join(tmpdir(), 'fuzz-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const out = join(folder, 'found');
  expect(await runWith(fuzzCommand, ['--seed', `${result.seed}`, '--bug', ...bugs, '--arm', 'swarm', '--out', out], {})).toBe(1);
  const { setup, steps } = decodeScenario(formatCounterexampleScenario(small, 'reduced'));
  expect(decodeScenario(readFileSync(join(out, `seed-${result.seed}.json`), 'utf8'))).toMatchObject({ setup, steps });
});
