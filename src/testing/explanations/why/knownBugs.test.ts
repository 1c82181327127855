// Checks the explanations in the stories of the known bugs, where a sentence may assume the very rule that the bug breaks.

import { expect, it } from 'vitest';
import { describeNote } from '../../../i18n/en/events/describeEvent.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { knownBugScenarios } from '../../../scenarios/scenarioZoo.ts';
import { chooseByTestTier } from '../../sweep.ts';
import { ExplanationCoverage, findFalseClaimsInRun } from './checkRun.ts';
import { replayAllEvents } from './moments.ts';
import { runOfScenario } from './runs.ts';

/** Reads an operand such as `3`, `t2`, `t2@7`, `150 ms` or `min(4, 2)`. NaN for anything else. */
function valueOf(operand: string): number {
  const [, a, b] = /^min\((\d+), (\d+)\)$/.exec(operand) ?? [];
  if (a !== undefined) return Math.min(Number(a), Number(b));
  const [, whole, index = 0] = /^t?([\d.]+)(?:@(\d+)|\sms)?$/.exec(operand) ?? [];
  return Number(whole) + Number(index) / 1e6;
}

function isFalseComparison(text: string): boolean {
  const [left = '', sign = '', right = ''] = text.split(/ ([<≤=≠≥>]) /);
  const difference = valueOf(left) - valueOf(right);
  return !Number.isNaN(difference) && !(difference < 0 ? '<≤≠' : difference > 0 ? '>≥≠' : '≤=≥').includes(sign);
}

it('every comparison beside an event is true', () => {
  const comparisons = knownBugScenarios
    .flatMap(({ text }) => replayAllEvents(runOfScenario(decodeScenario(text))))
    .flatMap((event) => event.notes.flatMap((note) => describeNote(event, note).numbers ?? []));
  expect(comparisons).toContain('2 ≥ 2');
  expect(new Set(comparisons.filter(isFalseComparison))).toEqual(new Set());
});

it.each(chooseByTestTier([], knownBugScenarios))('the "Why?" answers are true in $id', ({ text }) => {
  const run = runOfScenario(decodeScenario(text));
  const intervals = { nodesAndEntries: Math.ceil(run.events / 100), dryRuns: Math.ceil(run.events / 12) };
  expect(findFalseClaimsInRun(run, intervals, new ExplanationCoverage())).toEqual([]);
});
