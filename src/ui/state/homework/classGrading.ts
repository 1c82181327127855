/** Grades a class's pasted code answers one at a time, each in its own sandboxed workers, and saves the grades as it goes. */
import { createStore } from 'zustand/vanilla';
import type { ClassCodeAnswers, CodeAnswerRow } from '../../../session/homework/codeBatch.ts';
import type { GradingSeedAndVersion } from '../../../session/homework/codeGrade.ts';
import { gradeCodeAnswer } from '../../../session/homework/codeGrading.ts';
import { serializeAnswers } from '../../../session/homework/savedAnswers.ts';
import { saveGrades, applySeedAndVersion } from '../../../session/homework/savedGrades.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { startSandboxThread } from '../../../session/sandbox/sandboxThread.ts';
import { onPageHide } from '../../../session/page/storage/pageHide.ts';
import { pastedAnswersStore, answersStorage } from './openHomework.ts';

/** A store for the grading of a class's homework. Its `isSaved` is true if the browser has stored the answers and all grades so far. */
export const gradeSaveStatusStore = createStore(() => ({ isSaved: true }));

let running = new AbortController();

export function stopGrading(): void {
  running.abort();
}

/**
 * Grades the students' code answers that haven't been run under the grading conditions `terms` yet, or regrades the row `only`.
 * Cancels any grading in progress.
 */
export async function gradeCodeAnswers(given: ClassCodeAnswers, terms: GradingSeedAndVersion, only?: CodeAnswerRow): Promise<void> {
  running.abort();
  const { signal } = (running = new AbortController());
  let batch = applySeedAndVersion(given, terms);
  const open = batch.rows.filter((row) =>
    only === undefined ? row.verdict.kind === 'notRun' : row.row === only.row && row.link === only.link,
  );
  const hasText = answersStorage.text.write(serializeAnswers(pastedAnswersStore.getState().input));
  const save = (next: CodeAnswerRow | null): void =>
    gradeSaveStatusStore.setState({ isSaved: saveGrades(answersStorage.grades, batch, next) && hasText });
  // If the page is closed normally, record that no answer is running, so that it isn't mistaken for a crash.
  const finished = new AbortController();
  onPageHide(() => save(null), finished.signal);
  pastedAnswersStore.setState({ codeBatch: batch });
  for (const [done, row] of open.entries()) {
    const code = row.answer?.code ?? '';
    pastedAnswersStore.setState({ progress: { done, of: open.length } });
    save(row);
    // The consent to grade this code also covers "Open code".
    trustCode(code);
    const verdict = await gradeCodeAnswer(batch.task, code, { start: startSandboxThread, seed: terms.seed, signal });
    if (verdict === null || pastedAnswersStore.getState().codeBatch !== batch) break;
    batch = { ...batch, rows: batch.rows.map((each) => (each === row ? { ...row, verdict } : each)) };
    pastedAnswersStore.setState({ codeBatch: batch });
  }
  finished.abort();
  if (running.signal !== signal) return;
  save(null);
  pastedAnswersStore.setState({ progress: null });
}
