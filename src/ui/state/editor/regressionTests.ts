/**
 * Stores the fuzzer's counterexamples that the user has saved as regression tests. They are kept on this device, by the name of
 * the editor document.
 */
import { useStore } from 'zustand';
import type { SavedCounterexample } from '../../../fuzzer/fuzzTypes.ts';
import type { RegressionTest } from '../../../grader/testVerdict.ts';
import { createLocalStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { asRecord, PersistentMap } from '../persistentStore.ts';

function isTest(value: unknown): value is RegressionTest {
  const { name, find } = asRecord(value);
  const { property, scenario, wait } = asRecord(find);
  return typeof name === 'string' && typeof property === 'string' && typeof scenario === 'object' && typeof wait === 'object';
}

const savedTests = new PersistentMap(
  createLocalStorageItem('keptTests'),
  (value): value is RegressionTest[] => Array.isArray(value) && value.every(isTest),
);
const NONE: readonly RegressionTest[] = [];

export const regressionTestStore = savedTests.store;

export function useRegressionTests(documentName: string): readonly RegressionTest[] {
  return useStore(savedTests.store, (all) => all[documentName] ?? NONE);
}

export function isTestOfCounterexample({ find }: RegressionTest, other: SavedCounterexample): boolean {
  return JSON.stringify(find.scenario) === JSON.stringify(other.scenario);
}

/**
 * Saves a regression test for a document, replacing any test with the same scenario. The grader identifies tests by name, so a
 * name that is taken gets a number.
 */
export function saveRegressionTest(documentName: string, test: RegressionTest): void {
  savedTests.put(documentName, (all = []) => {
    let name = test.name;
    for (let number = 2; all.some((each) => each.name === name); number += 1) name = `${test.name} (${number})`;
    return [...all.filter((each) => !isTestOfCounterexample(each, test.find)), { ...test, name }];
  });
}

export function deleteRegressionTest(documentName: string, find: SavedCounterexample): void {
  savedTests.put(documentName, (all = []) => all.filter((each) => !isTestOfCounterexample(each, find)));
}
