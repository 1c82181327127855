import { expect, it, onTestFinished, vi } from 'vitest';
import * as trial from '../formatFuzz/tryDocument.ts';
import { runWith } from '../parser/command.testkit.ts';
import { fuzzScenarioParserCommand } from './fuzzFormat.ts';

it.each([
  ['--events 7', [7, 7, 7, 7]],
  ['--events 7 --run-every 2', [0, 7, 0, 7]],
  ['--run-every 0', [0, 0, 0, 0]],
])('fuzz-format 1..4 %s limits the runs to %j events', async (args, limits) => {
  const tried = vi.spyOn(trial, 'tryFuzzedScenario').mockReturnValue({ ending: 'read', findings: [], longestSliceMs: 0, events: 0 });
  onTestFinished(() => tried.mockRestore());
  await runWith(fuzzScenarioParserCommand, ['1..4', ...args.split(' ')], {});
  expect(tried.mock.calls.map(([, { events }]) => events)).toEqual(limits);
});
