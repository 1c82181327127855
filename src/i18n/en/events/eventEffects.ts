/** Describes the single decisions in an event, each with its rule and numbers, for the inspector and for Figure 2. */
import type { RuleId } from '../../../raft/ruleDescriptions.ts';
import { citedRuleOf, citedRuleOfEvent } from '../../../trace/citedRule.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { pickEventSummaryNote } from '../../../trace/noteRanking.ts';
import { ruleFiredByNote } from '../../../trace/ruleFirings.ts';
import type { RichText } from '../../text.ts';
import { buildEventSentence, describeLostMessage, describeNote, withOwner } from './describeEvent.ts';

/**
 * The description of one effect of an event, with the rule that decided it and the numbers compared. Both are null where they
 * don't apply.
 */
export interface EventSideEffect {
  readonly text: RichText;
  readonly rule: RuleId | null;
  readonly numbers: string | null;
}

/** Returns the rule behind an event's main decision, and the numbers that the rule compared. */
export function mainRuleDecisionOf(event: TraceEvent): Pick<EventSideEffect, 'rule' | 'numbers'> {
  return { rule: citedRuleOfEvent(event), numbers: buildEventSentence(event).numbers };
}

/** Describes what `rule` decided in `event`, with the numbers that it compared. Null if the rule didn't fire in this event. */
export function describeRuleDecision(event: TraceEvent, rule: RuleId): EventSideEffect | null {
  const note = event.notes.find((each) => ruleFiredByNote(each, event) === rule);
  if (note === undefined) return null;
  // A completed write matters because of what was waiting for it, and only the event's sentence says that.
  const { full, numbers } = note.what === 'durable' ? buildEventSentence(event) : describeNote(event, note);
  return { text: withOwner(full, event), rule, numbers };
}

/**
 * Lists the effects of an event that `describeEvent` leaves out: the other decisions recorded in it (`Note`s) in order, then the
 * messages that were lost as they were sent.
 */
export function listEventSideEffects(event: TraceEvent): readonly EventSideEffect[] {
  const top = pickEventSummaryNote(event);
  const rest = event.notes.filter((note) => note !== top);
  const gone = event.sent.filter(({ lost }) => lost !== null);
  return [
    ...rest.map((note) => {
      const { full, numbers } = describeNote(event, note);
      return { text: withOwner(full, event), rule: citedRuleOf(note, event), numbers };
    }),
    ...gone.map((envelope) => ({ text: describeLostMessage(envelope).full, rule: null, numbers: null })),
  ];
}
