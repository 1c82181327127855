import { KnownNode } from '../../importers/known.ts';
import type { ForeignTrace } from '../../importers/trace.ts';

/** For each event the term of its node after it; -1: unknown. */
export function termsOf({ lanes, events }: ForeignTrace): Int32Array {
  const nodes = lanes.map(() => new KnownNode());
  return Int32Array.from(events, (event) => {
    const node = nodes[event.lane];
    node?.add(event);
    return node?.term ?? -1;
  });
}

/** The terms that are known to have had a leader, each with the first event that shows it. `terms`: from termsOf. */
export function ledTermsOf({ events }: ForeignTrace, terms: Int32Array): { term: number; event: number }[] {
  const first = new Map<number, number>();
  events.forEach(({ says }, event) => {
    const term = terms[event] ?? -1;
    if (term > 0 && !first.has(term) && (says.role === 'leader' || (says.leader ?? null) !== null)) first.set(term, event);
  });
  return [...first].map(([term, event]) => ({ term, event }));
}
