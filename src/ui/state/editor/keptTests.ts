/**
 * Stores the fuzzer's counterexamples that the user has saved as regression tests. They are kept on this device, by the name of
 * the editor document.
 */
import { useStore } from 'zustand';
import type { SavedCounterexample } from '../../../fuzzer/huntFind.ts';
import type { RegressionTest } from '../../../grader/testVerdict.ts';
import { deviceStorage } from '../../../session/page/storage/deviceStorage.ts';
import { fieldsIn, SharedEntries } from '../shared.ts';

function isTest(value: unknown): value is RegressionTest {
  const { name, find } = fieldsIn(value);
  const { property, scenario, wait } = fieldsIn(find);
  return typeof name === 'string' && typeof property === 'string' && typeof scenario === 'object' && typeof wait === 'object';
}

const kept = new SharedEntries(
  deviceStorage('keptTests'),
  (value): value is RegressionTest[] => Array.isArray(value) && value.every(isTest),
);
const NONE: readonly RegressionTest[] = [];

export const keptTestStore = kept.store;

export function useKeptTests(text: string): readonly RegressionTest[] {
  return useStore(kept.store, (all) => all[text] ?? NONE);
}

export function isSameTest({ find }: RegressionTest, other: SavedCounterexample): boolean {
  return JSON.stringify(find.scenario) === JSON.stringify(other.scenario);
}

/**
 * Saves a regression test for a document, replacing any test with the same scenario. The grader identifies tests by name, so a
 * name that is taken gets a number.
 */
export function keepTest(text: string, test: RegressionTest): void {
  kept.put(text, (all = []) => {
    let name = test.name;
    for (let number = 2; all.some((each) => each.name === name); number += 1) name = `${test.name} (${number})`;
    return [...all.filter((each) => !isSameTest(each, test.find)), { ...test, name }];
  });
}

export function dropTest(text: string, find: SavedCounterexample): void {
  kept.put(text, (all = []) => all.filter((each) => !isSameTest(each, find)));
}
