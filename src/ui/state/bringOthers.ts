/** Takes in files that are no scenario: a picture with a run in it, a run as the browser keeps it, answers to homework, or logs of other systems. */
import { isLitter } from '../../session/foreign/archives.ts';
import type { Page } from '../../session/contract/page.ts';
import { bringKept } from './bringKept.ts';
import { bringLogs } from './foreign/bringLogs.ts';
import { bringAnswers } from './homework/bringAnswers.ts';
import { bringPicture } from './pictures/bringPicture.ts';

export { fileText } from '../../session/foreign/decodeBytes.ts';

/** Opens the first picture, kept run or file of answers, or all logs; false: there are none, and nothing was done. */
export async function bringOthers(page: Page, files: readonly File[]): Promise<boolean> {
  const [first] = files;
  if (first !== undefined && ((await bringPicture(page, first)) || (await bringKept(page, first)) || (await bringAnswers(first))))
    return true;
  return bringLogs(files);
}

/** The files that were dropped, and those in the folders that were, named by their paths. */
export async function filesIn(entries: readonly FileSystemEntry[]): Promise<File[]> {
  const files: File[] = [];
  for (const entry of entries.filter(({ name }) => !isLitter(name))) {
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      files.push(new File([file], entry.fullPath.slice(1)));
      continue;
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    // A browser lists a folder a hundred entries at a time.
    const more = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    for (let some = await more(); some.length > 0; some = await more()) files.push(...(await filesIn(some)));
  }
  return files.toSorted((a, b) => a.name.localeCompare(b.name));
}
