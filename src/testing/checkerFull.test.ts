/**
 * Runs the incremental and the full checker on random runs with every feature: snapshots, membership changes, joining nodes,
 * leadership transfers, pre-votes, all read modes, and sessions with retries. The paper's rules must violate nothing, and the
 * full comparison must find no more than the incremental one.
 */
import { describe, expect, it } from 'vitest';
import { runMixedFaults } from '../fuzzer/fuzzRun.ts';
import type { Checker } from '../checking/checker.ts';
import { attachChecker } from '../hosts/inline/harness.ts';
import { chooseByTestTier } from './sweep.ts';

const SEEDS_PER_TEST = chooseByTestTier(6, 20);
const TESTS = chooseByTestTier(1, 6);

describe('the paper’s rules with all features enabled', () => {
  const batches = Array.from({ length: TESTS }, (_, i) => 5001 + i * SEEDS_PER_TEST);
  it.each(batches)(`pass the incremental and the full checker: seeds from %i, ${SEEDS_PER_TEST} of them`, (first) => {
    for (let seed = first; seed < first + SEEDS_PER_TEST; seed += 1) {
      let thorough: Checker | null = null;
      const run = runMixedFaults(seed, {
        events: 700,
        watch: (simulation) => {
          thorough = attachChecker(simulation, { thorough: true });
        },
      });
      const found = thorough as Checker | null;
      expect([run.finding, found?.violations], `npm run fuzz -- --arm broad --seed ${seed} --events 700`).toEqual([null, []]);
    }
  });
});
