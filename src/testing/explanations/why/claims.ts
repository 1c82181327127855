/** Types for splitting the answer to a "why?" question into individual claims, each of which is checked against the run. */
import type { WhyQuestionOf, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';

/** Maps the description of each claim to whether it is true. */
export type TruthByClaim = Readonly<Record<string, boolean>>;

export interface ExplanationClaims {
  /** Claims that must always be true. */
  readonly is: TruthByClaim;
  /** Claims that are only guaranteed under the paper's rules. They are skipped when the explanation is marked as uncertain. */
  readonly underPaperRules?: TruthByClaim;
}

/**
 * One function per kind of "why?" explanation that verifies it against the simulation, so that adding a kind without a check is a
 * compile error.
 */
export type ExplanationTruthChecks<M extends Partial<WhyQuestions>> = {
  readonly [K in keyof M & keyof WhyQuestions]: (question: WhyQuestionOf<K>, now: SimulationGroundTruth) => ExplanationClaims;
};
