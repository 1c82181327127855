// Implements the one-click fault that crashes the current leader.

import type { ClusterHandle } from '../contract/cluster.ts';
import type { PageController } from '../contract/page.ts';
import { currentLeader } from '../facts/clusterFacts.ts';

/**
 * Crashes the leader with the highest term in `cluster`. Notifies the user if there is none, or if that node isn't also the
 * leader of the second cluster during a side-by-side comparison.
 */
export function crashLeader(page: PageController, cluster: ClusterHandle): void {
  const leaderOf = (of: ClusterHandle): string | null => currentLeader(of.store.getState().frame)?.id ?? null;
  const { second } = page.store.getState();
  const crashed = leaderOf(cluster);
  if (crashed === null) {
    page.notify('info', { kind: 'noLeaderToCrash', inB: cluster === second });
    return;
  }
  void cluster.command({ type: 'crash', node: crashed });
  if (second === null || cluster === second) return;
  const leader = leaderOf(second);
  if (leader !== crashed) page.notify('info', { kind: 'crashesFollowerInB', crashed, leader });
}
