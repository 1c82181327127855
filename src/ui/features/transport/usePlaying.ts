import { canPlay } from '../../../session/facts/clusterFacts.ts';
import { useClusterState, usePage, usePageState, useStateOf } from '../../state/PageProvider.tsx';
import { isToldToEnd } from '../../state/storyWalk.ts';

/** What a play button would do: pause, play, begin again, or nothing where nothing is left to play. */
export function usePlaying(): 'pause' | 'play' | 'again' | 'off' {
  const page = usePage();
  const playing = usePageState((state) => state.playing);
  const second = usePageState((state) => state.second);
  const more = useClusterState(canPlay);
  const moreInSecond = useStateOf(second ?? page.first, canPlay);
  const told = useClusterState(isToldToEnd) && second === null;
  if (playing) return 'pause';
  if (told) return 'again';
  return more || moreInSecond ? 'play' : 'off';
}
