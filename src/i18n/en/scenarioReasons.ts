/**
 * Provides the English reasons that scenario results contain: why a step did nothing, why a request failed, and how a property
 * was violated.
 */
import type { IneffectiveStepReason, FailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { plainText, say, type RichText } from '../text.ts';
import { describeCommandRefusal, describeRequestFailure } from './refusals.ts';
import { describeViolationExactly } from './violations.ts';

/** Explains why a scenario step had no effect. */
export function describeIneffectiveScenarioStep(reason: IneffectiveStepReason): RichText {
  return reason.kind === 'noMessageMatches' ? say`No message in flight matches.` : describeCommandRefusal(reason);
}

/**
 * Formats reasons for scenario results. They are always English, whatever the page's language, because a scenario's `expect`
 * compares them as text.
 */
export const englishScenarioReasonFormatter: FailureReasonFormatter = {
  reply: (reason) => plainText(describeRequestFailure(reason)),
  idle: (reason) => plainText(describeIneffectiveScenarioStep(reason)),
  violation: (breach) => plainText(describeViolationExactly(breach)),
};
