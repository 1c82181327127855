// Defines what the tables of the Why panel's questions and answers have in common.

import type { WhyQuestionOf, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { RichText } from '../../text.ts';

/** The wording of one explanation: the question, its answer, and optional further remarks. */
export interface WhyQuestionAndAnswer {
  readonly question: RichText;
  readonly answer: RichText;
  readonly remark?: RichText;
  /**
   * A conclusion that is valid only if the run follows the paper's rules. If the run may not (a bug, user code or a violation), a
   * warning is shown instead. Set it to an empty text to get that warning when the answer itself depends on the rules.
   */
  readonly promise?: RichText;
}

/**
 * A table with a function for each kind of "Why?" question in `M`, which words the question and its answer. A missing kind is a
 * compile error.
 */
export type WhyAnswerBuilderTable<M extends Partial<WhyQuestions>> = {
  readonly [K in keyof M & keyof WhyQuestions]: (question: WhyQuestionOf<K>, isUserCode: boolean) => WhyQuestionAndAnswer;
};

/** The remark that an explanation adds after saying what is on a node's disk, if an enabled bug makes the node lose that data. */
export const BUG_LOSES_DISK_REMARK = 'But with this bug it finds nothing there when it restarts.';
