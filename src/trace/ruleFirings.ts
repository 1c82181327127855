// Determines which Raft rules fired in an event. A rule has fired if it decided the result. Merely being called doesn't count.

import type { Note } from '../raft/notes.ts';
import type { RuleId } from '../raft/ruleDescriptions.ts';
import { citedRuleOf } from './citedRule.ts';
import type { TraceEvent } from './event.ts';
import type { EventId, VirtualMs } from './ids.ts';

/** How often a rule has decided something up to a given moment, with the event and time at which it last did. */
export interface RuleFiringStats {
  /** The number of events in which the rule fired. */
  readonly times: number;
  readonly event: EventId;
  readonly time: VirtualMs;
}

/** For each Raft rule that has decided something in a run, how often it has done so and when it last did. */
export type FiringStatsByRule = Readonly<Partial<Record<RuleId, RuleFiringStats>>>;

/** Returns the Raft rule behind the decision that `note`, a reason recorded in `event`, reports. Null if its rule had no effect. */
export function ruleFiredByNote(note: Note, event: Pick<TraceEvent, 'message'>): RuleId | null {
  const { what, rule } = note;
  // A new session repeats nothing, user code didn't follow the cited rule, and a stale refusal causes no backtracking.
  if (what === 'sessionOpened' || what === 'unlikePaper' || (what === 'ackStale' && rule === 'backtrack')) return null;
  const cited = citedRuleOf(note, event);
  // An election after a pre-vote counts for the timeout rule. Another note of the same event already counts for the pre-vote rule.
  return cited === 'preVote' ? rule : cited;
}

/** Returns true if the Raft rule `rule` decided something in `event`. */
export function didRuleAffectEvent(event: TraceEvent, rule: RuleId): boolean {
  return event.notes.some((note) => ruleFiredByNote(note, event) === rule);
}
