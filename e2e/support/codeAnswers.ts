/** Answers to the stage "Stand" as homework, and the teacher's way to their table. */
import { WHOLE_RAFT } from '../../src/userCode/texts/wholeRaft.ts';
import { writeCodeAnswerLink } from '../../src/session/homework/codeHomework.ts';
import { Playground } from './playground.ts';
import type { Page } from './test.ts';

/** The page's Raft, with `code` first in onElectionTimeout. */
export const electing = (code: string): string => WHOLE_RAFT.replace('function onElectionTimeout(node) {', (head) => `${head} ${code}`);

/** One link a line. */
export function classOf(codes: Readonly<Record<string, string>>): string {
  const task = { title: 'Elections', text: '', stage: 'stand' } as const;
  return Object.entries(codes)
    .map(([name, code]) => writeCodeAnswerLink({ task, name, code }))
    .join('\n');
}

/** Opens Homework, and pastes `links` if there are any. */
export async function showAnswers(page: Page, links?: string): Promise<void> {
  await new Playground(page).find('homework', /set a task/);
  if (links === undefined) return;
  await page.getByRole('textbox', { name: 'Links or a table' }).fill(links);
  await page.getByRole('button', { name: 'Judge answers' }).click();
}
