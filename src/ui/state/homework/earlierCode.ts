// Finds the code that a student wrote for another coding task on the same part of the course. A task's code is saved under a hash
// of its link, so a task that the teacher has reworded starts blank.

import type { CodeTask } from '../../../session/homework/codeHomework.ts';
import { createLocalStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import type { EditorDocumentSpec } from '../editor/editorStore.ts';
import { getSavedCodeDocument } from '../editor/savedSources.ts';
import { asRecord, PersistentMap } from '../persistentStore.ts';

interface OpenedTask {
  readonly title: string;
  readonly stage: string;
  /** When the task was last opened, in ms since 1970. */
  readonly at: number;
}

/** The coding tasks that have been opened on this device, by the name of their editor document. */
const openedTasks = new PersistentMap(createLocalStorageItem('codeTasks'), (value): value is OpenedTask => {
  const { title, stage, at } = asRecord(value);
  return typeof title === 'string' && typeof stage === 'string' && typeof at === 'number';
});

export function rememberCodeTask(documentName: string, { title, stage }: CodeTask): void {
  openedTasks.put(documentName, () => ({ title, stage, at: Date.now() }));
}

/** Returns the most recently opened other task on the same part as `open` that has code written for it, or null. */
export function findEarlierCode(open: EditorDocumentSpec): { readonly title: string; readonly code: string } | null {
  const tasks = openedTasks.store.getState();
  for (const [name, { title, stage }] of Object.entries(tasks).sort(([, a], [, b]) => b.at - a.at)) {
    if (name === open.name || stage !== tasks[open.name]?.stage) continue;
    const { text: code } = getSavedCodeDocument(name, open.start).store.getState();
    if (code !== open.start) return { title, code };
  }
  return null;
}
