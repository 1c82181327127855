/** Decides what the play button does at the current moment. */
import { canPlaybackAdvance } from '../../../session/facts/clusterFacts.ts';
import { useClusterState, usePage, usePageState, useGivenClusterState } from '../../state/PageProvider.tsx';
import { isStoryFinished } from '../../state/storyNavigation.ts';

/**
 * Returns what the play button would do: `pause`, `play`, `again` to replay a narrated run that has ended, or `off` if there is
 * nothing left to play.
 */
export function usePlayButtonAction(): 'pause' | 'play' | 'again' | 'off' {
  const page = usePage();
  const playing = usePageState((state) => state.playing);
  const second = usePageState((state) => state.second);
  const more = useClusterState(canPlaybackAdvance);
  const moreInSecond = useGivenClusterState(second ?? page.first, canPlaybackAdvance);
  const storyEnded = useClusterState(isStoryFinished) && second === null;
  if (playing) return 'pause';
  if (storyEnded) return 'again';
  return more || moreInSecond ? 'play' : 'off';
}
