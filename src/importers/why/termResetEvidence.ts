/** Adds the trace's term resets to the evidence about lost leaders. */
import type { ImportedTrace } from '../importedTrace.ts';
import { MAX_INITIAL_TERM } from '../termResets.ts';
import type { LossEvidenceLine } from './evidenceLine.ts';

/** Returns a function that inserts a `termReset` before the evidence of each line that shows one. */
export function termResetInserter({
  termResets,
  events,
}: Pick<ImportedTrace, 'termResets' | 'events'>): (items: LossEvidenceLine[]) => LossEvidenceLine[] {
  // A server that had only its initial term lost nothing that could explain a change of leader.
  const lost = termResets.filter(({ lostTerm }) => lostTerm > MAX_INITIAL_TERM);
  const byLine = new Map(lost.map((reset) => [`${events.get(reset.at)?.file} ${events.lineOf(reset.at)}`, reset]));
  const withReset = (item: LossEvidenceLine): LossEvidenceLine | LossEvidenceLine[] => {
    const key = `${item.file} ${item.line}`;
    const reset = byLine.get(key);
    if (reset === undefined) return item;
    byLine.delete(key);
    return [item.with({ kind: 'termReset', peer: undefined, detail: reset.hasRejoined ? 'rejoined' : undefined }), item];
  };
  return (items) => (byLine.size === 0 ? items : items.flatMap(withReset));
}
