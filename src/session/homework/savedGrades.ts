/** Saves a class's code grades in the browser after each answer, so that none is lost if the tab crashes during grading. */
import type { StoredString } from '../page/storage/deviceStorage.ts';
import type { ClassCodeAnswers, CodeAnswerRow } from './codeBatch.ts';
import type { CodeGrade, GradingSeedAndVersion } from './codeGrade.ts';

interface SavedGrades {
  readonly terms: GradingSeedAndVersion;
  /** The grades by the answer's link, which contains both the task and the code. */
  readonly grades: Readonly<Record<string, CodeGrade>>;
}

const GRADE_KINDS: Readonly<Record<CodeGrade['kind'], true>> = {
  passed: true,
  notYet: true,
  evades: true,
  outOfMemory: true,
  stuck: true,
  interrupted: true,
  gradingFailed: true,
};

const isGrade = (verdict: CodeAnswerRow['verdict'] | undefined): verdict is CodeGrade => Object.hasOwn(GRADE_KINDS, verdict?.kind ?? '');

/**
 * Saves the grades of a class's code submissions, and returns false if the browser could not store them. `running` is the
 * submission that is about to be graded. It is saved as `interrupted`, which remains its grade if the tab crashes.
 */
export function saveGrades(storage: StoredString, { rows, terms }: ClassCodeAnswers, running: CodeAnswerRow | null): boolean {
  if (terms === undefined) return true;
  const grades: Record<string, CodeGrade> = {};
  for (const { link, verdict } of rows) if (link !== null && isGrade(verdict)) grades[link] = verdict;
  if (typeof running?.link === 'string') grades[running.link] = { kind: 'interrupted' };
  return storage.write(JSON.stringify({ terms, grades } satisfies SavedGrades));
}

/**
 * Restores the saved grades of a freshly parsed batch of students' code submissions. Returns the batch unchanged if none of them
 * has a saved grade.
 */
export function withSavedGrades(storage: StoredString, batch: ClassCodeAnswers): ClassCodeAnswers {
  try {
    const { terms, grades } = JSON.parse(storage.read() ?? '') as SavedGrades;
    const rows = batch.rows.map((row) => {
      const verdict = grades[row.link ?? ''];
      return row.verdict.kind === 'notRun' && isGrade(verdict) ? { ...row, verdict } : row;
    });
    const fits = Number.isSafeInteger(terms.seed) && typeof terms.version === 'string' && rows.some(({ verdict }) => isGrade(verdict));
    return fits ? { ...batch, rows, terms } : batch;
  } catch {
    // Nothing was saved, or the saved data is damaged.
    return batch;
  }
}

/**
 * Sets the seed and version with which a class's code submissions (`batch`) are to be graded. If they differ from the current
 * ones, all grades are reset.
 */
export function applySeedAndVersion(batch: ClassCodeAnswers, terms: GradingSeedAndVersion): ClassCodeAnswers {
  if (batch.terms?.seed === terms.seed && batch.terms.version === terms.version) return batch;
  return { ...batch, terms, rows: batch.rows.map((row) => (isGrade(row.verdict) ? { ...row, verdict: { kind: 'notRun' } } : row)) };
}
