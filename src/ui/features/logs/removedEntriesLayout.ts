/** The space that a lesson's removed entries take in the log matrix, where they are drawn struck through after the node's log. */
import type { Frame } from '../../../session/contract/frame.ts';
import { lastLogIndex } from '../../../session/facts/clusterFacts.ts';
import { useLessonAnnotations } from '../../state/highlights.ts';
import { logColumnRangeOf } from './geometry.ts';

/** The most removed entries that are shown next to a log. */
export const MAX_REMOVED_ENTRIES = 3;
/** The gap in px between a log and its removed entries. */
export const REMOVED_GAP_PX = 14;
/** The width in px of the caption that says when the entries were removed. */
export const REMOVED_CAPTION_PX = 84;

/** Returns how many columns the matrix has to fit, and how many px after them, so that it shows the removed entries without scrolling. */
export function useColumnsToFit(frame: Frame): { readonly columns: number; readonly extraPx: number } {
  const { base, last, hasSnapshot } = logColumnRangeOf(frame.nodes);
  const removed = useLessonAnnotations()?.gone.filter(({ event }) => event <= frame.eventCount) ?? [];
  const ends = frame.nodes.map(
    (node) => lastLogIndex(node) + Math.min(MAX_REMOVED_ENTRIES, removed.filter((each) => each.node === node.id).length),
  );
  return {
    // The snapshot slot counts as a column.
    columns: Math.max(last, ...ends) - base + (hasSnapshot ? 1 : 0),
    extraPx: removed.length === 0 ? 0 : REMOVED_GAP_PX + REMOVED_CAPTION_PX,
  };
}
