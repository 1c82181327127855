/** Adds the trace's term resets to the evidence about lost leaders. */
import type { ImportedTrace } from '../importedTrace.ts';
import { MAX_INITIAL_TERM } from '../termResets.ts';
import type { LossEvidenceLine } from './evidenceLine.ts';

/** Returns a function that inserts a `termReset` before the evidence of each line that shows one. */
export function termResetInserter({
  termResets,
  events,
}: Pick<ImportedTrace, 'termResets' | 'events'>): (items: LossEvidenceLine[]) => LossEvidenceLine[] {
  const byLine = new Map(termResets.map((reset) => [`${events.get(reset.at)?.file} ${events.lineOf(reset.at)}`, reset]));
  const withReset = (item: LossEvidenceLine, reached: Set<string | undefined>): LossEvidenceLine | LossEvidenceLine[] => {
    if (item.kind === 'reachedByLeader') reached.add(item.by);
    else if (item.kind === 'linkUp' && item.detail === 'asLeader') reached.add(item.peer);
    const key = `${item.file} ${item.line}`;
    const reset = byLine.get(key);
    if (reset === undefined) return item;
    byLine.delete(key);
    // A server that had only its initial term lost nothing. A hashicorp/raft follower logs no term, but has that of the leader that reached it.
    const wasReached = reached.delete(item.by);
    if (reset.lostTerm <= MAX_INITIAL_TERM && !wasReached) return item;
    return [item.with({ kind: 'termReset', peer: undefined, detail: reset.hasRejoined ? 'rejoined' : undefined }), item];
  };
  return (items) => {
    const reached = new Set<string | undefined>();
    return byLine.size === 0 ? items : items.flatMap((item) => withReset(item, reached));
  };
}
