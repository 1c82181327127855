// Finds a student's earlier work on a homework task among the runs that are saved in this browser.

import type { SavedRun } from '../contract/engineProtocol.ts';
import type { SavedRunCollection } from '../page/storage/savedRunCollection.ts';
import { normalizeStudentName } from './taskStart.ts';

export interface SavedAttempt {
  /** The student's name. */
  readonly name: string;
  readonly run: SavedRun;
}

/**
 * Returns the most recently used run in which a student acted on the task with this title and link, or null if there is none.
 * Answers that were opened for review don't count. If `student` is given, only the runs with that name do.
 */
export async function findSavedAttempt(
  runs: SavedRunCollection,
  title: string,
  link: string,
  student?: string,
): Promise<SavedAttempt | null> {
  for (const row of await runs.refresh()) {
    const saved = row.title === title ? await runs.read(row.id) : null;
    if (saved === null || !('run' in saved)) continue;
    const { run } = saved;
    const mark = run.story?.task;
    if (mark?.link !== link || mark.name === null || mark.answer !== null) continue;
    if (student !== undefined && normalizeStudentName(student) !== normalizeStudentName(mark.name)) continue;
    if (run.branches.some(({ commands }) => commands.length > mark.begins.commands)) return { name: mark.name, run };
  }
  return null;
}
