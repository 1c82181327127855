/** Takes in a file of answers to homework, as a course's own system or a spreadsheet saves it. */
import { fileText } from '../../../session/foreign/decodeBytes.ts';
import { findAnswers } from '../../../session/homework/answerTable.ts';
import { showOverRun } from '../uiStore.ts';
import { judgeText } from './pastedAnswers.ts';

/** Bytes in which the first answer stands, if there is one. */
const HEAD = 100_000;

/** Judges the answers in `file`, beside the form for a task; false: there is none, and nothing was done. */
export async function bringAnswers(file: File): Promise<boolean> {
  const head = await fileText(file.slice(0, HEAD));
  // Findable at a glance: logs are long, and mostly have none.
  if (!/(#|%23)v\d/i.test(head) || findAnswers(head).handed.every(({ link }) => link === null)) return false;
  showOverRun('homework');
  await judgeFile(file);
  return true;
}

export async function judgeFile(file: File): Promise<void> {
  await judgeText(await fileText(file), null);
}
