/** Grades the pasted answers that are code, one after the other, each in workers of its own. */
import { createStore } from 'zustand/vanilla';
import type { CodeAnswerBatch, CodeAnswerRow } from '../../../session/homework/codeBatch.ts';
import type { GradingConditions } from '../../../session/homework/codeGrade.ts';
import { gradeAnswer } from '../../../session/homework/codeGrading.ts';
import { saveGrades, withGradingConditions } from '../../../session/homework/savedGrades.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { startSandboxThread } from '../../../session/sandbox/sandboxThread.ts';
import { answersStore, savedAnswers } from './openHomework.ts';

/** `isSaved`: the browser has kept the answers and the grades so far. */
export const savingStore = createStore(() => ({ isSaved: true }));

let running = new AbortController();

export function stopGrading(): void {
  running.abort();
}

/** Grades the answers that haven't run under `terms`, or `only` this one again. */
export async function gradeAnswers(given: CodeAnswerBatch, terms: GradingConditions, only?: CodeAnswerRow): Promise<void> {
  running.abort();
  const { signal } = (running = new AbortController());
  let batch = withGradingConditions(given, terms);
  const open = batch.rows.filter((row) =>
    only === undefined ? row.verdict.kind === 'notRun' : row.row === only.row && row.link === only.link,
  );
  const hasText = savedAnswers.text.write(answersStore.getState().text);
  const save = (next: CodeAnswerRow | null): void =>
    savingStore.setState({ isSaved: saveGrades(savedAnswers.grades, batch, next) && hasText });
  // A page that is left in good order hasn't crashed.
  const leave = (): void => save(null);
  addEventListener('pagehide', leave);
  answersStore.setState({ codeBatch: batch });
  for (const [done, row] of open.entries()) {
    const code = row.answer?.code ?? '';
    answersStore.setState({ progress: { done, of: open.length } });
    save(row);
    // The click holds for "Open code", too.
    trustCode(code);
    const verdict = await gradeAnswer(batch.task, code, { start: startSandboxThread, seed: terms.seed, signal });
    if (verdict === null || answersStore.getState().codeBatch !== batch) break;
    batch = { ...batch, rows: batch.rows.map((each) => (each === row ? { ...row, verdict } : each)) };
    answersStore.setState({ codeBatch: batch });
  }
  removeEventListener('pagehide', leave);
  if (running.signal !== signal) return;
  save(null);
  answersStore.setState({ progress: null });
}

/** Back to the empty form. Nothing of the class stays on this device. */
export function forgetAnswers(): void {
  savedAnswers.text.write('');
  savedAnswers.grades.write('');
  answersStore.setState({ codeBatch: null });
}
