/** The grades of the class that is being graded on the page, saved after each answer: a tab that dies loses none of them. */
import type { TextStorage } from '../page/storage/deviceStorage.ts';
import type { CodeBatch, CodeRow } from './codeBatch.ts';
import type { CodeGrade, GradingTerms } from './codeGrade.ts';

interface SavedGrades {
  readonly terms: GradingTerms;
  /** By the answer's link, which holds the task and the code. */
  readonly grades: Readonly<Record<string, CodeGrade>>;
}

const GRADES: Readonly<Record<CodeGrade['kind'], true>> = {
  passed: true,
  notYet: true,
  evades: true,
  outOfMemory: true,
  stuck: true,
  interrupted: true,
  gradingFailed: true,
};

const isGrade = (verdict: CodeRow['verdict'] | undefined): verdict is CodeGrade => Object.hasOwn(GRADES, verdict?.kind ?? '');

/**
 * `running`: the row that is about to run. It's saved as interrupted, which is what stays if the tab dies. Returns whether the
 * browser has taken it.
 */
export function saveGrades(storage: TextStorage, { rows, terms }: CodeBatch, running: CodeRow | null): boolean {
  if (terms === undefined) return true;
  const grades: Record<string, CodeGrade> = {};
  for (const { link, verdict } of rows) if (link !== null && isGrade(verdict)) grades[link] = verdict;
  if (typeof running?.link === 'string') grades[running.link] = { kind: 'interrupted' };
  return storage.write(JSON.stringify({ terms, grades } satisfies SavedGrades));
}

/** A batch that has just been read, with the grades that were saved for its answers. */
export function withSavedGrades(storage: TextStorage, batch: CodeBatch): CodeBatch {
  try {
    const { terms, grades } = JSON.parse(storage.read() ?? '') as SavedGrades;
    const rows = batch.rows.map((row) => {
      const verdict = grades[row.link ?? ''];
      return row.verdict.kind === 'notRun' && isGrade(verdict) ? { ...row, verdict } : row;
    });
    const fits = Number.isSafeInteger(terms.seed) && typeof terms.version === 'string' && rows.some(({ verdict }) => isGrade(verdict));
    return fits ? { ...batch, rows, terms } : batch;
  } catch {
    // Nothing was saved, or it's damaged.
    return batch;
  }
}

/** The batch as it's to be graded under `terms`. Grades from another seed or version don't stay. */
export function underTerms(batch: CodeBatch, terms: GradingTerms): CodeBatch {
  if (batch.terms?.seed === terms.seed && batch.terms.version === terms.version) return batch;
  return { ...batch, terms, rows: batch.rows.map((row) => (isGrade(row.verdict) ? { ...row, verdict: { kind: 'notRun' } } : row)) };
}
