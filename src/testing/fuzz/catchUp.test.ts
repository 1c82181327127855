/**
 * Tests the fuzzer's check that followers catch up while writes continue: it must reach a verdict, and must catch a leader that
 * compacts entries which a follower still needs.
 */
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { findFirstFailingSeed } from '../../cli/fuzz/firstFailure.ts';
import { runWriteLoadStrategy } from '../../fuzzer/catchUp.ts';
import { fuzzStrategyForSeed, fuzzOneSeed } from '../../fuzzer/fuzzRun.ts';
import { createFuzzTarget } from '../../fuzzer/fuzzTarget.ts';
import { shrinkFailedRun } from '../../fuzzer/shrink.ts';
import { CheckedRun } from '../../fuzzer/checkedRun.ts';
import { paperRules } from '../../raft/rules.ts';
import { rulesWithBrokenVariant } from '../brokenVariants.ts';
import { onlyInFullTier, chooseByTestTier } from '../sweep.ts';

const rules = rulesWithBrokenVariant('keepsLog', 'keeps the log only while the snapshot is being sent');
const PROPERTY = 'Followers catch up under load';

describe('a leader that compacts away what follows the snapshot it has just sent', () => {
  it('is found by the seeds that `npm run fuzz` runs by default, and the same seed is clean with the right rule', () => {
    const seeds = Array.from({ length: 200 }, (_, i) => i + 1).filter((seed) => fuzzStrategyForSeed(seed) === 'load');
    const seed = seeds.find((each) => fuzzOneSeed(each, { rules }).finding?.property === PROPERTY) ?? expect.fail('not found');
    expect(fuzzOneSeed(seed).finding).toBeNull();
  });

  onlyInFullTier(it)('is found within ten seeds of the load strategy, in a run that can be shrunk', () => {
    const found = findFirstFailingSeed(1, 10, { rules, arm: 'load' }).found ?? expect.fail('not found');
    expect(found.finding.property).toBe(PROPERTY);
    const trial = runToCompletion(shrinkFailedRun({ ...createFuzzTarget({}), rules }, found));
    expect(trial?.wait?.for).toBe('catchUp');
    expect(trial?.moves.length).toBeLessThan(found.waiting?.commands ?? 0);
  });
});

it('with the paper’s rules, followers catch up under load, and some runs need log retention', () => {
  let needed = 0;
  for (let seed = 101; seed <= chooseByTestTier(105, 140); seed += 1) {
    let isKept = false;
    const { verdict } = runWriteLoadStrategy(seed, (drawn) => {
      const run = new CheckedRun(drawn, paperRules);
      run.simulation.onEvent(({ notes }) => void (isKept ||= notes.some(({ what }) => what === 'logKept')));
      return run;
    });
    expect(verdict, `npm run fuzz -- --arm load --seed ${seed}`).toBe('caughtUp');
    needed += Number(isKept);
  }
  expect(needed).toBeGreaterThan(chooseByTestTier(0, 5));
});
