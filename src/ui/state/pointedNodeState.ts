// Remembers which part of a node's state a story's link names, so that the inspector can unfold that table and scroll to it.

import { createStore } from 'zustand/vanilla';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { StoryPointer } from '../../trace/scenario.ts';

export type NodeStateTopic = 'disk' | 'lease' | 'voters' | 'sessions';

const keywords: readonly (readonly [NodeStateTopic, RegExp])[] = [
  ['lease', /\blease\b/],
  ['sessions', /\bsessions?\b/],
  ['voters', /\bvoters\b/],
  ['disk', /(’s disk|\bon disk|\bvoted|\bits vote)\b/],
];

/** The topic applies only as long as `about` is the selection. */
export const pointedNodeStateStore = createStore<{ readonly about: ClusterState['selection']; readonly topic: NodeStateTopic | null }>(
  () => ({ about: null, topic: null }),
);

/** Records the topic of the link that has just selected `about`, judging by keywords. */
export function pointAtNodeState(about: ClusterState['selection'], { text }: StoryPointer): void {
  pointedNodeStateStore.setState({ about, topic: keywords.find(([, pattern]) => pattern.test(text))?.[0] ?? null });
}
