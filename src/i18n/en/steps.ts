/**
 * Provides the English reasons that scenario results contain: why a step did nothing, why a request failed, and how a property
 * was violated.
 */
import type { IdleReason, Wording } from '../../scenarios/decodedScenario.ts';
import { plain, say, type Text } from '../text.ts';
import { refused, replyReason } from './refusals.ts';
import { violation } from './violations.ts';

/** Explains why a scenario step had no effect. */
export function idleReason(reason: IdleReason): Text {
  return reason.kind === 'noMessageMatches' ? say`No message in flight matches.` : refused(reason);
}

/**
 * Formats reasons for scenario results. They are always English, whatever the page's language, because a scenario's `expect`
 * compares them as text.
 */
export const wording: Wording = {
  reply: (reason) => plain(replyReason(reason)),
  idle: (reason) => plain(idleReason(reason)),
  breach: (breach) => plain(violation(breach)),
};
