/**
 * Converts a reference to a node, log entry or link in a story (a narrated run) into a `ClusterSelection`, so that the page can
 * highlight it.
 */
import type { StoryPointer } from '../../../trace/scenario.ts';
import type { ClusterSelection } from '../../contract/cluster.ts';

export function storyPointerToSelection(pointer: StoryPointer): ClusterSelection {
  if ('node' in pointer) return { kind: 'node', node: pointer.node };
  if ('entry' in pointer) return { kind: 'entry', ...pointer.entry };
  return { kind: 'link', a: pointer.link[0], b: pointer.link[1] };
}
