// Opens the files that the user has chosen, dropped or pasted. This module is prefetched, so that a scenario opens even if no more
// scripts can be downloaded. openFiles.ts handles the other kinds of file.

import { escapeAndTruncate } from '../../../base/escapeText.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { errorToFailure } from '../../../session/page/channel/engineClient.ts';
import { isChunkLoadError } from '../../../base/downloadError.ts';
import { loadWords } from '../../state/language.tsx';
import { navigateAfter } from '../../state/navigation.ts';
import type { FileOpener } from './openFiles.ts';

/** A size limit above that of any accepted scenario. Larger files aren't read, and larger pastes aren't parsed. */
const MAX_SCENARIO_BYTES = 20_000_000;

/** The most characters of a file name to quote in a message. */
const MAX_NAME_LENGTH = 60;

/** Opens `files` or, if `entries` includes a folder, all files in `entries`. */
export async function navigateToFiles(page: PageController, files: readonly File[], entries: readonly FileSystemEntry[]): Promise<void> {
  await navigateAfter(page, findOpener(page, files, entries), (open, isCurrent) => open?.(isCurrent));
}

async function findOpener(page: PageController, given: readonly File[], entries: readonly FileSystemEntry[]): Promise<FileOpener | null> {
  // If the module that recognises other file types fails to load, treat the file as a scenario. The scenario parser then reports
  // what is wrong with it.
  const others = await import('./openFiles.ts').catch(() => null);
  const inFolders = entries.some(({ isDirectory }) => isDirectory) ? await others?.listDroppedFiles(entries).catch(() => []) : [];
  const files = inFolders !== undefined && inFolders.length > 0 ? inFolders : given;
  const [file] = files;
  if (file === undefined) return null;
  const name = escapeAndTruncate(file.name, MAX_NAME_LENGTH);
  const openOther = await others?.findNonScenarioOpener(page, files, name).catch((error: unknown) => {
    // A script is missing for a file that was recognised, so the scenario parser's error would mislead.
    if (isChunkLoadError(error)) throw error;
    return null;
  });
  return async (isCurrent) => {
    try {
      if (openOther) await openOther(isCurrent);
      else if (file.size > MAX_SCENARIO_BYTES) page.notify('bad', (await loadWords('first')).files.tooLarge(name, file.size));
      else await page.openScenario(await (others?.readFileText(file) ?? file.text()), name);
    } catch (error) {
      page.notify('bad', { kind: 'fileNotOpened', name, reason: errorToFailure(error) });
    }
  };
}
