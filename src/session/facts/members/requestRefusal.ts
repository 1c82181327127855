/**
 * Describes why a node refused a client request: the reason that it gave, and the section of the Raft paper or dissertation that
 * has the deciding rule.
 */
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import type { RequestRecord, TraceEvent } from '../../../trace/event.ts';
import type { ClientRequestRefusal } from '../../contract/refusalReason.ts';

/** Describes a refused request, searching `events` (oldest first) for the rule that refused it. */
export function describeClientRequestRefusal(request: RequestRecord, events: readonly TraceEvent[]): ClientRequestRefusal {
  return { node: request.to, reason: request.reason, section: sectionOf(request, events) };
}

function sectionOf({ id, submittedAt }: RequestRecord, events: readonly TraceEvent[]): string | null {
  for (let i = events.length - 1; i >= 0; i -= 1) {
    const event = events[i];
    if (event === undefined || event.time < submittedAt) return null;
    for (const { what, rule, values } of event.notes) {
      if ((what === 'requestRefused' || what === 'proposalRefused') && values.request === id) return ruleDescriptions[rule].section;
    }
  }
  return null;
}
