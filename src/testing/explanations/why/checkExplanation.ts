/** Checks one "Why?" explanation against the run that it describes, using the check for its kind. */
import type { Explanation, WhyQuestionOf, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { ExplanationTruthChecks, ExplanationClaims } from './claims.ts';
import { entryExplanationChecks } from './entryChecks.ts';
import { eventExplanationChecks } from './eventChecks.ts';
import { membershipExplanationChecks } from './memberChecks.ts';
import { nodeExplanationChecks } from './nodeChecks.ts';
import { checkExplanationDetails } from './detailChecks.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';
import { storageExplanationChecks } from './storageChecks.ts';

const checks: ExplanationTruthChecks<WhyQuestions> = {
  ...nodeExplanationChecks,
  ...storageExplanationChecks,
  ...membershipExplanationChecks,
  ...entryExplanationChecks,
  ...eventExplanationChecks,
};

export const explanationKinds: readonly string[] = Object.keys(checks);

/** Returns the descriptions of a "Why?" explanation's claims that are false. */
export function falseClaimsInExplanation(why: Explanation, now: SimulationGroundTruth): string[] {
  const { about, uncertainty } = why;
  const check = checks[about.kind] as (question: WhyQuestionOf<keyof WhyQuestions>, now: SimulationGroundTruth) => ExplanationClaims;
  const { is, underPaperRules = {} } = check(about, now);
  const claims = { ...is, ...checkExplanationDetails(why, now), ...(uncertainty === null ? underPaperRules : {}) };
  return Object.keys(claims).filter((claim) => !claims[claim]);
}
