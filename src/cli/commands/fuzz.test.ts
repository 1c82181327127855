/** Tests that the options of `fuzz` reach the fuzzers. src/testing/fuzz/args.test.ts tests how they are parsed. */
import { afterEach, expect, it, vi } from 'vitest';
import * as fuzzer from '../../fuzzer/fuzzRun.ts';
import * as firstFailure from '../fuzz/firstFailure.ts';
import * as schedules from '../fuzz/schedules.ts';
import { runWith } from '../parser/command.testkit.ts';
import * as userActions from '../sessionFuzz/runActions.ts';
import { fuzzCommand } from './fuzz.ts';

afterEach(() => vi.restoreAllMocks());

async function fuzz(line: string, exitCode = 0): Promise<string> {
  let printed = '';
  expect(await runWith(fuzzCommand, line.split(' '), { print: (text) => (printed += text) })).toBe(exitCode);
  return printed;
}

/** Stands in for every run whose result doesn't matter. */
const passed = fuzzer.fuzzOneSeed(1, { arm: 'broad', events: 1 });

it('runs the seeds of --seeds and --shard with --arm, --events and --bug', async () => {
  const run = vi.spyOn(fuzzer, 'fuzzOneSeed').mockReturnValue(passed);
  await fuzz('--seeds 5..8 --shard 2/2 --arm slow --events 9 --bug votes-blindly');
  expect(run.mock.calls).toEqual(
    [5, 7].map((seed) => [seed, { arm: 'slow', events: 9, bugs: ['votes-blindly'], breakAssumptions: false }]),
  );
});

it('--break-assumptions adds its faults to the operations strategy, and counts their harm apart', async () => {
  const run = vi.spyOn(fuzzer, 'fuzzOneSeed').mockReturnValue(passed);
  expect(await fuzz('--seed 3 --break-assumptions')).toContain('0 harmed after a broken assumption');
  expect(run.mock.calls).toMatchObject([[3, { arm: 'operations', breakAssumptions: true }]]);
});

it('--counts prints how often each decision occurred', async () => {
  expect(await fuzz('--seed 1 --arm broad --events 1 --counts')).toMatch(/^ +\d+ {2}decision becameLeader$/m);
});

it('--schedules compares each run with its schedule and that many causal cones', async () => {
  const compare = vi.spyOn(schedules, 'fuzzExportAndReplay').mockReturnValue({ ...passed, arm: 'broad', finding: null });
  await fuzz('--seed 3 --events 9 --schedules 4');
  expect(compare.mock.calls).toMatchObject([[3, { events: 9 }, 4]]);
});

it('says that --schedules doesn’t count the violations that --bug causes', async () => {
  vi.spyOn(schedules, 'fuzzExportAndReplay').mockReturnValue({ ...passed, arm: 'broad', finding: null });
  expect(await fuzz('--seed 3 --schedules 1 --bug half-is-enough')).toContain('Only the schedules were compared');
  expect(await fuzz('--seed 3 --schedules 1')).not.toContain('Only the schedules');
});

it('names the seeds that it leaves out after five failures', async () => {
  const finding = { property: 'A schedule is the same run', detail: 'S1 differs', event: 1, time: 0 };
  vi.spyOn(schedules, 'fuzzExportAndReplay').mockReturnValue({ ...passed, arm: 'broad', finding });
  expect(await fuzz('--seeds 1..9 --schedules 1', 1)).toContain('The seeds from 6 on weren’t run');
  expect(await fuzz('--seeds 1..5 --schedules 1', 1)).not.toContain('Stopped');
});

it('--zoo searches for the known bugs from that many starting seeds', async () => {
  const measure = vi.spyOn(firstFailure, 'measureKnownBugDetection').mockReturnValue(true);
  await fuzz('--zoo 4 --seeds 5..6 --arm slow --events 9');
  expect(measure.mock.calls).toEqual([[5, 2, 4, { arm: 'slow', events: 9 }, expect.anything()]]);
});

it('--actions fuzzes user actions with its seeds', async () => {
  const tryActions = vi.spyOn(userActions, 'fuzzUserActions').mockResolvedValue(0);
  await fuzz('--actions 5..8 --shard 2/2');
  expect(tryActions.mock.lastCall?.[0]).toMatchObject({ first: 5, last: 8, shard: 1, shards: 2 });
});
