// Keeps what a teacher has entered in a homework form across reloads, until the tab is closed.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { asRecord, parseJsonOrNull } from '../persistentStore.ts';

/** Creates a store that is saved as JSON under `name`. The same tab writes and reads it, so its fields aren't validated. */
export function createDraftStore<T extends object>(name: string, initial: T): StoreApi<T> {
  const storage = createSessionStorageItem(name);
  const store = createStore<T>(() => ({ ...initial, ...asRecord(parseJsonOrNull(storage.read())) }));
  store.subscribe((state) => storage.write(JSON.stringify(state)));
  return store;
}

/** The link of the task that the teacher last opened with *Try it*. Leaving that task returns to the form. */
export const triedTaskLink = createSessionStorageItem('triedTask');
