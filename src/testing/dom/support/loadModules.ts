/**
 * Loads all of the page's modules, and lets a test undo what it did to their stores. Loading them again for each test would take
 * several times as long as the test.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { createStore, type StateCreator, type StoreApi } from 'zustand/vanilla';

const stores: StoreApi<unknown>[] = [];
const unsubscribers: (() => void)[] = [];
/** Stores and subscriptions that are made while this is true belong to modules. Later ones belong to a test's page. */
let isLoading = true;

function createTrackedStore<T>(create: StateCreator<T>): StoreApi<T> {
  const store = createStore(create);
  if (!isLoading) return store;
  const { subscribe } = store;
  store.subscribe = (listener) => {
    const unsubscribe = subscribe(listener);
    if (!isLoading) unsubscribers.push(unsubscribe);
    return unsubscribe;
  };
  stores.push(store);
  return store;
}

vi.doMock('zustand/vanilla', () => ({ createStore: createTrackedStore }));
// With `import.meta.glob`, the check for dead code would count every file as used.
for (const folder of ['ui', 'session/page'].map((name) => join(import.meta.dirname, '../../..', name))) {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => /(?<!\.test|\.testkit|\.d)\.tsx?$/.test(file));
  for (const file of files.toSorted()) await import(/* @vite-ignore */ join(folder, file));
}
vi.doUnmock('zustand/vanilla');
isLoading = false;

/** Removes the subscriptions that a test's page has added to the modules' stores, and restores each store's first state. */
export function resetModuleStores(): void {
  for (const unsubscribe of unsubscribers.splice(0)) unsubscribe();
  for (const store of stores) store.setState(store.getInitialState(), true);
}
