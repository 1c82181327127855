/** What an answer claims, claim by claim, and whether it is so. */
import type { WhyQuestionOf, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { Now } from './now.ts';

/** By what is claimed. */
export type Claims = Readonly<Record<string, boolean>>;

export interface Held {
  readonly is: Claims;
  /** What is said only while the paper’s rules hold. */
  readonly promised?: Claims;
}

/** One entry a kind: an answer that nobody holds against the run doesn’t compile. */
export type Checks<M extends Partial<WhyQuestions>> = {
  readonly [K in keyof M & keyof WhyQuestions]: (question: WhyQuestionOf<K>, now: Now) => Held;
};
