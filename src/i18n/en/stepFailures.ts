/** Explains why a step of a scenario could not be carried out. */
import type { StepFailureReason, UnresolvedReference } from '../../scenarios/decodedScenario.ts';
import { say, type SentenceBuildersByKind, type RichText, buildSentenceForKind } from '../text.ts';
import { countWithNoun } from './nouns.ts';
import { describeCommandRefusal } from './refusals.ts';

/** Reasons why a scenario step failed. Each continues a sentence that begins with the step, such as `Step 3`. */
const stepFailures: SentenceBuildersByKind<StepFailureReason> = {
  unsupported: (of) => say`was left out. ${describeCommandRefusal(of.refusal)}`,
  notChecked: (of) => say`couldn’t be checked. ${describeUnresolvedReference(of.reason)}`,
  fewerEvents: (of) => say`finds only ${of.done} of ${countWithNoun(of.count, 'event')}: nothing else is due`,
  cannotWait: (of) =>
    say`can’t leave virtual time at ${of.until} ms after ${countWithNoun(of.count, 'event')}: ${of.until < of.now ? `it is ${of.now} ms by then` : `another is due at ${String(of.next)} ms`}`,
  tooManyEvents: (of) => say`is where the run ends. ${of.most} events have happened, the most that a scenario can have.`,
  limit: (of) => say`is where the run ends. ${describeCommandRefusal(of.limit)}`,
};

/** Explains why a scenario step failed. The caller puts the subject, such as `Step 3`, in front. */
export function describeScenarioStepFailure(fault: StepFailureReason): RichText {
  return buildSentenceForKind(stepFailures, fault);
}

/** Explains why a step's `{"who": …}` gave no node that the step can use. */
export function describeUnresolvedReference(reason: UnresolvedReference): RichText {
  if (reason.kind === 'nodesConflict') return say`${reason.defect}.`;
  const { who, nth = 1 } = reason.reference;
  if (nth > 1) return say`There are fewer than ${nth} followers.`;
  return who === 'leader' || who === 'follower' ? say`There is no ${who}.` : say`No node has the name “${who}”: its let step was refused.`;
}
