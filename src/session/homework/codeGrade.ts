/** Defines the grade of an answer to a coding task. codeGrading.ts computes it. */
import type { CodeErrorReport } from '../../grader/grading/gradingProtocol.ts';
import type { CodeTestResult } from './codeHomework.ts';

export type CodeGrade =
  /**
   * `needsSeed` means that the code passes with the editor's seed but fails with the teacher's. `loadError` means that it can't run
   * at all, and `runtimeError` that a node stopped in the test `first`.
   */
  | (CodeTestResult & { readonly needsSeed?: true; readonly loadError?: CodeErrorReport; readonly runtimeError?: CodeErrorReport })
  | { readonly kind: 'outOfMemory' }
  /** The page was closed or crashed while this answer was running. */
  | { readonly kind: 'interrupted' }
  /** A worker died, or the grader rejected the output of the code's worker. */
  | { readonly kind: 'gradingFailed'; readonly error: string };

/** The result of the editor's tests. */
export type EditorTestResult = CodeTestResult | Extract<CodeGrade, { kind: 'gradingFailed' }>;

/** The kinds of grade that say nothing about a student's submission, because a slow or failing machine can cause them. */
export const INCONCLUSIVE_GRADES: readonly string[] = ['stuck', 'interrupted', 'gradingFailed'] satisfies CodeGrade['kind'][];

/** The random seed and the program version used for grading. With the same two, a grade can be reproduced. */
export interface GradingSeedAndVersion {
  readonly seed: number;
  readonly version: string;
}

/** Parses a seed of up to 15 decimal digits. Null if the text is anything else. */
export function parseSeed(text: string): number | null {
  return /^\d{1,15}$/.test(text.trim()) ? Number(text) : null;
}
