/** Remembers which saved run was open last, and reopens it on the next visit. */
import type { InitialRunSource } from '../initialRun.ts';
import { createInheritedTabStorage } from './deviceStorage.ts';

/**
 * The id of the saved run that was open last, or empty if that run wasn't worth saving. It is stored here because startup needs
 * it synchronously.
 */
const lastRunId = createInheritedTabStorage('run');

/** Opens the run that was open when the page was last closed, reloaded or crashed. Resolves to false if there is none. */
export const openLastRun: InitialRunSource = async (page) => {
  const id = lastRunId.read() ?? '';
  if (id === '') return false;
  const { getAutosaver } = await import('./autosave.ts');
  return getAutosaver(page).openLast(id);
};

/**
 * Remembers the id of the current saved run for the next page load. Pass null if the run isn't worth restoring, such as the
 * untouched default run.
 */
export function rememberLastRun(id: string | null): void {
  if (id === null) lastRunId.clear();
  else lastRunId.write(id);
}
