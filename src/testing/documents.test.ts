// Runs a fixed sample of `npm run documents`, the file format fuzzer. Each malformed document must be rejected with a short
// message, or else load or run normally.

import { describe, expect, it } from 'vitest';
import { generateMutatedScenario } from '../cli/formatFuzz/mutate.ts';
import { tryFuzzedScenario, type ScenarioFuzzOutcome } from '../cli/formatFuzz/tryDocument.ts';
import { chooseByTestTier } from './sweep.ts';

const READ = chooseByTestTier(300, 9000);
const RUN_EVERY = 6;
const EVENTS = 5000;

describe('fuzzed scenario files', () => {
  it('are either rejected with a short message, or load and run normally', () => {
    const came: Record<ScenarioFuzzOutcome['ending'], number> = { refused: 0, read: 0, ran: 0, calledOff: 0 };
    for (let number = 1; number <= READ; number += 1) {
      const trial = tryFuzzedScenario(generateMutatedScenario(number), { events: number % RUN_EVERY === 0 ? EVENTS : 0, clock: () => 0 });
      expect([number, trial.findings]).toEqual([number, []]);
      came[trial.ending] += 1;
    }
    // The sample includes rejected, loaded and executed files.
    expect(Math.min(came.refused, came.read)).toBeGreaterThan(READ / 4);
    expect(came.ran).toBeGreaterThan(READ / RUN_EVERY / 4);
  }, 120_000);

  // The sample changes with the library, and may have no such document.
  it('can be cancelled if they run for long', () => {
    const text = JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ run: 600_000 }] });
    expect(tryFuzzedScenario(text, { events: EVENTS, clock: () => 0 })).toMatchObject({ ending: 'calledOff', findings: [] });
  });

  it('are deterministic, and differ between seeds', () => {
    expect(generateMutatedScenario(77)).toBe(generateMutatedScenario(77));
    expect(new Set(Array.from({ length: 100 }, (_, i) => generateMutatedScenario(i))).size).toBe(100);
  });
});
