// The button that plays and pauses the run.

import { Pause, Play, RotateCcw } from 'lucide-react';
import type { PageController } from '../../../session/contract/page.ts';
import { canPlaybackAdvance } from '../../../session/facts/clusterFacts.ts';
import { Button, type ButtonProps } from '../../components/Button.tsx';
import { useAccidentalClickGuard } from '../../components/useAccidentalClickGuard.ts';
import { useWords } from '../../state/language.tsx';
import { useClusterState, useGivenClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { isStoryFinished, togglePlayOrRestart } from '../../state/storyNavigation.ts';

/** Returns what a click would do. `again` replays a narrated run that has ended, and `off` means that nothing is left to play. */
function usePlayAction(): 'pause' | 'play' | 'again' | 'off' {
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

interface PlayButtonProps {
  /**
   * `primary` is the black button of the text column. `plain` is for the time bar, where the text has its own *Again*. `icon` is for
   * embedded pages, which have no keyboard shortcuts.
   */
  readonly variant: 'primary' | 'plain' | 'icon';
  readonly className: string | undefined;
  /** Labels the button *Start*. */
  readonly isFirst?: boolean;
  /** Replaces the label and the action. The button remains the same element, so it keeps the focus. */
  readonly instead?: ButtonProps | null;
  readonly onToggle?: (page: PageController) => unknown;
}

export function PlayButton({ variant, className, isFirst = false, instead = null, onToggle = togglePlayOrRestart }: PlayButtonProps) {
  const page = usePage();
  const { playButton: words, freePlay } = useWords();
  const action = usePlayAction();
  const { ignoresClicks, guardClick } = useAccidentalClickGuard(action);
  if (instead !== null) return <Button className={className} {...instead} />;
  // Start needs no guard against stray clicks, because it didn't replace another button.
  const isGuarded = variant === 'primary' && !isFirst;
  const isAgain = action === 'again' && variant !== 'plain';
  const again = variant === 'icon' ? words.again : freePlay.again;
  const label = isFirst ? freePlay.start : isAgain ? again : action === 'pause' ? words.pause : words.play;
  const title = isFirst ? freePlay.startTitle : action === 'again' ? words.again : words.playTitle(action === 'pause');
  const Icon = isAgain ? RotateCcw : action === 'pause' ? Pause : Play;
  const toggle = () => void onToggle(page);
  return (
    <Button
      look={variant === 'plain' ? 'plain' : 'strong'}
      icon={<Icon size={variant === 'plain' ? 13 : 16} fill={isAgain ? 'none' : 'currentColor'} strokeWidth={Icon === Pause ? 1 : 2} />}
      className={className}
      aria-label={variant === 'icon' ? label : undefined}
      title={variant === 'icon' ? label : title}
      data-fresh={(isGuarded && ignoresClicks) || undefined}
      disabledReason={action === 'off' ? words.atEnd : null}
      onClick={isGuarded ? guardClick(toggle) : toggle}
    >
      {variant !== 'icon' && label}
    </Button>
  );
}
