/** What a text points at, as a selection. */
import type { StoryPointer } from '../../../trace/scenario.ts';
import type { Selection } from '../../contract/cluster.ts';

export function selectionOf(look: StoryPointer): Selection {
  if ('node' in look) return { kind: 'node', node: look.node };
  if ('entry' in look) return { kind: 'entry', ...look.entry };
  return { kind: 'link', a: look.link[0], b: look.link[1] };
}
