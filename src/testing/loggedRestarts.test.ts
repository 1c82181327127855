// Tests that the checks of terms and votes across restarts don't accuse the `@raft` lines of a correct Raft.
import { expect, it } from 'vitest';
import { replayAsTraceLines } from '../cli/userCode/failureTrace.ts';
import { runMixedFaults } from '../fuzzer/fuzzRun.ts';
import { checkResults, importTexts } from '../importers/read.testkit.ts';
import { chooseByTestTier } from './sweep.ts';

it('fuzzed runs with crashes and slow disks keep their terms and votes', () => {
  let restarts = 0;
  const failures = Array.from({ length: chooseByTestTier(4, 100) }, (_, seed) => {
    const { simulation } = runMixedFaults(seed, { events: 500 });
    const lines = replayAsTraceLines({ run: simulation.toRun(), event: simulation.eventCount });
    restarts += lines.filter((line) => line.start === true && line.t > 0).length;
    const { monotoneTerm = 0, oneVote = 0 } = checkResults(importTexts(lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join('')));
    return typeof monotoneTerm === 'number' && typeof oneVote === 'number' ? [] : { seed, monotoneTerm, oneVote };
  }).flat();
  expect(failures).toEqual([]);
  expect(restarts).toBeGreaterThan(0);
});
