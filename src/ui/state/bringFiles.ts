// Takes in files that are no scenario: a picture with a run in it, a run as the browser keeps it, answers to homework, or logs of other
// systems.

import { escapeAndTruncate } from '../../base/quote.ts';
import type { Page } from '../../session/contract/page.ts';
import { readFileText } from '../../session/importedLogs/decodeBytes.ts';
import { findSubmissions } from '../../session/homework/batch.ts';
import { isPng, extractRunFromImage } from '../../session/links/runInPicture.ts';
import { whileBusy } from '../../session/page/busy.ts';
import { SAVED_RUN_PREFIX, parseSavedRun } from '../../session/page/storage/readKept.ts';
import { openRunWithView } from '../../session/page/opening.ts';
import { openAddress } from './address/openAddress.ts';
import { bringLogs } from './importedLogs/bringLogs.ts';
import { judgeText } from './homework/openHomework.ts';
import { loadWords } from './language.tsx';
import { showOverRun } from './uiStore.ts';

// Takes in a run that was saved as a file since the page couldn’t read or make it: another version of the page may.

/** Most characters of a file's name in a sentence. */
const NAME_SHOWN = 60;

/** Opens what `file` holds if it is a kept run, or says why that can’t be; false: it is none, and nothing was done. */
async function bringKept(page: Page, file: File): Promise<boolean> {
  if (!SAVED_RUN_PREFIX.test(await readFileText(file.slice(0, 200)))) return false;
  const kept = parseSavedRun(await readFileText(file));
  const failure = 'run' in kept ? await openRunWithView(page, kept) : kept;
  if (failure !== null) {
    const reason = typeof failure === 'string' ? { kind: 'notMade' as const, error: failure } : failure;
    page.notify('bad', { kind: 'documentRefused', document: escapeAndTruncate(file.name, NAME_SHOWN), reason });
  }
  return true;
}

// Takes a picture in: the run that rides in it is opened, at the moment that it shows.

/** Bytes that tell what a file is. */
const PICTURE_HEAD = 1000;
/** Bytes that are looked through: a run stands near the beginning. */
const READ_MAX = 20_000_000;

/** Opens what `file` holds if it is a picture, or says that it holds nothing; false: it is none, and nothing was done. */
async function bringPicture(page: Page, file: File): Promise<boolean> {
  if (!(await isPicture(file))) return false;
  await whileBusy(page.store, async () => {
    const run = extractRunFromImage(new Uint8Array(await file.slice(0, READ_MAX).arrayBuffer()));
    if (run === null) page.notify('info', (await loadWords('asked')).pictures.noRun);
    else await openAddress(page, run);
  });
  return true;
}

async function isPicture(file: File): Promise<boolean> {
  if (file.type.startsWith('image/')) return true;
  const head = await file.slice(0, PICTURE_HEAD).arrayBuffer();
  return isPng(new Uint8Array(head)) || /^\s*(<[?!][^>]*>\s*)*<svg\b/.test(new TextDecoder().decode(head));
}

// Takes in a file of answers to homework, as a course's own system or a spreadsheet saves it.

/** Bytes in which the first answer stands, if there is one. */
const ANSWERS_HEAD = 100_000;

/** Judges the answers in `file`, beside the form for a task; false: there is none, and nothing was done. */
async function bringAnswers(file: File): Promise<boolean> {
  const head = await readFileText(file.slice(0, ANSWERS_HEAD));
  // Findable at a glance: logs are long, and mostly have none.
  if (!/(#|%23)v\d/i.test(head) || findSubmissions(head).submissions.every(({ link }) => link === null)) return false;
  showOverRun('homework');
  await judgeFile(file);
  return true;
}

export async function judgeFile(file: File): Promise<void> {
  await judgeText(await readFileText(file), null);
}

/** Larger than any question. */
const QUESTION_MAX = 200_000;

/** Shows the question of "Ask with numbers" in `file`, or says what is wrong with it; false: it is none, and nothing was done. */
async function bringQuestion(page: Page, file: File): Promise<boolean> {
  const text = file.size > QUESTION_MAX ? '' : await readFileText(file);
  // A scenario has none of these keys, and a question with a slip in one still has another.
  if (!/^\s*(?:(?:```|~~~).*\s*)?\{/.test(text) || !/"(?:measure|vary|leavesOut)"\s*:/.test(text) || /"cluster"\s*:/.test(text))
    return false;
  await (await import('./experiments/askStore.ts')).openExperimentFile(page, escapeAndTruncate(file.name, NAME_SHOWN), text);
  return true;
}

export { filesIn } from './importedLogs/bringLogs.ts';
export { readFileText as fileText } from '../../session/importedLogs/decodeBytes.ts';

/** Opens the first picture, kept run, question or file of answers, or all logs; false: there are none, and nothing was done. */
export async function bringOthers(page: Page, files: readonly File[]): Promise<boolean> {
  const [first] = files;
  if (first !== undefined && files.length === 1 && /\.[cm]?[jt]s$/i.test(first.name))
    return (await import('./editor/openWrite.ts')).bringCode(page, first).then(() => true);
  if (
    first !== undefined &&
    ((await bringPicture(page, first)) ||
      (await bringKept(page, first)) ||
      (await bringQuestion(page, first)) ||
      (await bringAnswers(first)))
  )
    return true;
  return bringLogs(files);
}
