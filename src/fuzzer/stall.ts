/** Finds the part of a run in which a cluster makes no progress. What happens there says more about the cause than the run's start. */
import type { TraceEvent } from '../trace/event.ts';
import type { EventId } from '../trace/ids.ts';
import type { CheckedRun } from './checkedRun.ts';
import type { FailureKind } from './fuzzTypes.ts';

const STALLS: readonly FailureKind['kind'][] = ['storm', 'restless', 'noLeader', 'noCommit', 'unequal', 'neverCatchesUp'];

/**
 * Returns the event after which a failed run only repeats itself, or null if its failure isn't a stall. The first half of the
 * liveness check is left out, because the cluster may still be recovering from the faults there.
 */
export function stallStartOf({ finding, waiting }: CheckedRun): EventId | null {
  if (finding === null || waiting === null || !STALLS.includes(finding.harm.kind)) return null;
  return Math.floor((waiting.events + finding.event) / 2);
}

/**
 * Returns the last round of a message storm, oldest first: the final two deliveries of the longest chain in which each message was
 * sent in reply to the one before. `events` is the whole run.
 */
export function findStormRound(events: readonly TraceEvent[]): TraceEvent[] {
  const lengths = new Map<EventId | null, number>();
  let [last, longest]: [TraceEvent | undefined, number] = [undefined, 2];
  for (const event of events) {
    if (event.kind !== 'deliver') continue;
    const length = (lengths.get(event.cause) ?? 0) + 1;
    lengths.set(event.id, length);
    // End with a reply, so that the round reads as a request and its answer.
    if (length >= longest && event.message?.message.type.endsWith('Reply') === true) [last, longest] = [event, length];
  }
  return events.filter(({ id }) => id === last?.id || id === last?.cause);
}
