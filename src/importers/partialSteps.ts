/** Recognises a state that shows only because a program prints its new role and its new term in separate lines. */
import type { ImportedNodeTimeline, ImportedTrace } from './importedTrace.ts';

/** Two lines of a node that are closer than this are taken for one step, rather than for two timeouts. */
const SAME_STEP_MS = 20;

/** Returns the events after which a node seems to be a candidate in a term, until its next line completes the step. */
export function findFalseCandidacies(events: ImportedTrace['events'], lanes: readonly ImportedNodeTimeline[]): Set<number> {
  const found = new Set<number>();
  for (const { spans } of lanes)
    spans.forEach(({ role, from }, i) => {
      const next = spans[i + 1];
      if (role !== 'candidate' || next === undefined) return;
      const line = events.get(from);
      const isPartial =
        next.role === 'candidate' ? line?.reported.term === undefined : next.role === 'follower' && line?.reported.role === undefined;
      if (isPartial && (events.get(next.from)?.time ?? Infinity) - (line?.time ?? 0) < SAME_STEP_MS) found.add(from);
    });
  return found;
}
