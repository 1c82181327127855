// Lists the built-in stories whose subject a phone's stage can't show. A phone opens them on the side panel, with that subject on top.

import type { ClusterState } from '../../session/contract/cluster.ts';
import { currentStoryKey } from '../state/storyNavigation.ts';

const subjects: Readonly<Record<string, 'logs' | 'data'>> = {
  'scenario/figure-7': 'logs',
  'scenario/clients-retry-blindly': 'data',
  'bug/keeps-old-keys': 'data',
};

export function offStageSubject(state: ClusterState): 'logs' | 'data' | null {
  return subjects[currentStoryKey(state) ?? ''] ?? null;
}
