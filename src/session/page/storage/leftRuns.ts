// Finds a run that this tab left before a reload. Autosave has stored the run, so the tab only keeps the hash of its contents.

import type { SavedRun } from '../../contract/engineProtocol.ts';
import type { PageController } from '../../contract/page.ts';
import { firstVisitSetup } from '../initialRun.ts';
import { getAutosaver } from './autosave.ts';
import { createSessionStorageItem, type StoredString } from './deviceStorage.ts';
import { hashRunContents, isUntouchedRun } from './savedRunRow.ts';

/** Stored in place of a hash for the untouched default run, which autosave skips. */
const DEFAULT_RUN = 'default';

function storageFor(key: string): StoredString {
  return createSessionStorageItem(`left.${key}`);
}

/** Remembers `run` under `key` until the tab is closed. Null forgets the key. */
export function rememberLeftRun(key: string, run: SavedRun | null): void {
  storageFor(key).write(run === null ? '' : run.story === null && isUntouchedRun(run) ? DEFAULT_RUN : hashRunContents(run));
}

/** Opens the run that is remembered under `key`. Resolves to false if there is none, or it has been changed or deleted since. */
export async function openLeftRun(page: PageController, key: string): Promise<boolean> {
  const contents = storageFor(key).read();
  if (!contents) return false;
  if (contents === DEFAULT_RUN) return page.newRun(firstVisitSetup);
  const autosaver = getAutosaver(page);
  const row = (await autosaver.runs.refresh()).find((each) => each.contents === contents);
  return row !== undefined && (await autosaver.open(row.id)) === null;
}
