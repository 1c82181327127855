/** Converts a story's reference to a node, log entry or link into a `Selection`, so that the page can highlight it. */
import type { StoryPointer } from '../../../trace/scenario.ts';
import type { Selection } from '../../contract/cluster.ts';

export function selectionOf(look: StoryPointer): Selection {
  if ('node' in look) return { kind: 'node', node: look.node };
  if ('entry' in look) return { kind: 'entry', ...look.entry };
  return { kind: 'link', a: look.link[0], b: look.link[1] };
}
