/** Takes in files that are no scenario: a picture with a run in it, a run as the browser keeps it, answers to homework, or logs of other systems. */
import type { Page } from '../../session/contract/page.ts';
import { bringKept } from './bringKept.ts';
import { bringLogs } from './foreign/bringLogs.ts';
import { bringAnswers } from './homework/bringAnswers.ts';
import { bringPicture } from './pictures/bringPicture.ts';

export { filesIn } from './foreign/bringLogs.ts';
export { fileText } from '../../session/foreign/decodeBytes.ts';

/** Opens the first picture, kept run or file of answers, or all logs; false: there are none, and nothing was done. */
export async function bringOthers(page: Page, files: readonly File[]): Promise<boolean> {
  const [first] = files;
  if (first !== undefined && ((await bringPicture(page, first)) || (await bringKept(page, first)) || (await bringAnswers(first))))
    return true;
  return bringLogs(files);
}
