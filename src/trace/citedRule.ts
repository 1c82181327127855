// Chooses the Raft rule that the page cites for a node's decision.
//
// A note's own `rule` names the code that recorded it, which isn't always what decided the outcome. Notes are hashed into links,
// so the correction is made here, on the way to the page.

import type { Note } from '../raft/notes.ts';
import type { RuleId } from '../raft/ruleDescriptions.ts';
import type { TraceEvent } from './event.ts';
import { pickEventSummaryNote } from './noteRanking.ts';

/** Returns the rule that decided what `note` reports. `message` is the message of the note's event. */
export function citedRuleOf({ what, rule, values }: Note, { message }: Pick<TraceEvent, 'message'>): RuleId {
  switch (what) {
    case 'electionStarted': {
      const trigger = message?.message.type;
      return trigger === 'PreVoteReply' ? 'preVote' : trigger === 'TimeoutNow' ? 'transfersLeadership' : rule;
    }
    case 'timeoutNowIgnored':
      return values.messageTerm < values.currentTerm ? 'isStale' : rule;
    case 'changeDone':
      return 'mayCommit';
    case 'sessionRefused':
      return values.reason.kind === 'sequencePassed' ? 'isRepeated' : rule;
    default:
      return rule;
  }
}

/** Returns the rule that decided the most important thing in `event`, or null if there is none. */
export function citedRuleOfEvent(event: TraceEvent): RuleId | null {
  const note = pickEventSummaryNote(event);
  if (note !== null) return citedRuleOf(note, event);
  // A completed write matters because of the messages that waited for it.
  return event.kind === 'disk' && event.error === null ? 'persistsFirst' : null;
}
