/** Checks one explanation against the run, using the check for its kind. */
import type { Explanation, WhyQuestionOf, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { Checks, Held } from './claims.ts';
import { entryChecks } from './entries.ts';
import { eventChecks } from './events.ts';
import { memberChecks } from './members.ts';
import { nodeChecks } from './nodes.ts';
import { beside } from './values.ts';
import type { Now } from './now.ts';

const checks: Checks<WhyQuestions> = { ...nodeChecks, ...memberChecks, ...entryChecks, ...eventChecks };

export const kindsOfAnswers: readonly string[] = Object.keys(checks);

/** Returns the descriptions of the explanation's claims that are false. */
export function untrue(why: Explanation, now: Now): string[] {
  const { about, uncertainty } = why;
  const check = checks[about.kind] as (question: WhyQuestionOf<keyof WhyQuestions>, now: Now) => Held;
  const { is, promised = {} } = check(about, now);
  const claims = { ...is, ...beside(why, now), ...(uncertainty === null ? promised : {}) };
  return Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : [claim]));
}
