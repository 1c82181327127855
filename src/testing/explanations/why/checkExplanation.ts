/** Checks one explanation against the run, using the check for its kind. */
import type { Explanation, WhyQuestionOf, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { ExplanationChecks, ExplanationClaims } from './claims.ts';
import { entryChecks } from './entryChecks.ts';
import { eventChecks } from './eventChecks.ts';
import { memberChecks } from './memberChecks.ts';
import { nodeChecks } from './nodeChecks.ts';
import { checkExplanationDetails } from './detailChecks.ts';
import type { GroundTruth } from './groundTruth.ts';

const checks: ExplanationChecks<WhyQuestions> = { ...nodeChecks, ...memberChecks, ...entryChecks, ...eventChecks };

export const explanationKinds: readonly string[] = Object.keys(checks);

/** Returns the descriptions of the explanation's claims that are false. */
export function falseClaimsOf(why: Explanation, now: GroundTruth): string[] {
  const { about, uncertainty } = why;
  const check = checks[about.kind] as (question: WhyQuestionOf<keyof WhyQuestions>, now: GroundTruth) => ExplanationClaims;
  const { is, underPaperRules = {} } = check(about, now);
  const claims = { ...is, ...checkExplanationDetails(why, now), ...(uncertainty === null ? underPaperRules : {}) };
  return Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : [claim]));
}
