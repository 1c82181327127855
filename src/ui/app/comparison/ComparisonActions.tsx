// The suggested actions of a comparison. Both clusters get the same commands, but they can have different leaders.

import { useMemo } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { suggestActions } from '../../../session/facts/suggestions.ts';
import { sendToBothLeaders } from '../../state/clusterActions.ts';
import { useAllWords, useLazyDialogWords } from '../../state/language.tsx';
import { useGivenClusterState, usePage } from '../../state/PageProvider.tsx';
import { type ActionScript, SuggestedActions } from '../freePlay/SuggestedActions.tsx';

/** Sends the suggested write to both leaders, so that it doesn't fail in B only because it went to A's leader. */
export function ComparisonActions({ second, away }: { second: ClusterHandle; away: boolean }) {
  const page = usePage();
  const { offer: labelOf } = useAllWords().yourTurn;
  const { atLeaders } = useLazyDialogWords().compare.panel;
  const inA = useGivenClusterState(page.first, ({ frame }) => currentLeader(frame)?.id);
  const inB = useGivenClusterState(second, ({ frame }) => currentLeader(frame)?.id);
  const script = useMemo((): ActionScript => {
    const leaders = [...new Set([inA, inB])].filter((id) => id !== undefined);
    return {
      suggest: (frame) => suggestActions(frame, leaders[0]),
      label: (offer) => (offer.kind === 'write' && inA !== inB ? atLeaders(labelOf(offer), leaders) : null),
      act: (command) => void sendToBothLeaders(page, page.first, command),
    };
  }, [page, inA, inB, labelOf, atLeaders]);
  return <SuggestedActions away={away} script={script} />;
}
