/** Scenarios: why a step did nothing, and reasons as the format has them. */
import type { IdleReason, Wording } from '../../scenarios/decodedScenario.ts';
import { plain, say, type Text } from '../text.ts';
import { refused, replyReason } from './refusals.ts';
import { violation } from './violations.ts';

export function idleReason(reason: IdleReason): Text {
  return reason.kind === 'noMessageMatches' ? say`No message in flight matches.` : refused(reason);
}

/** The text of the scenario format is English, whatever the page speaks. */
export const wording: Wording = {
  reply: (reason) => plain(replyReason(reason)),
  idle: (reason) => plain(idleReason(reason)),
  breach: (breach) => plain(violation(breach)),
};
