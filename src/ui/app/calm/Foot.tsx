import { Pause, Play, RotateCcw } from 'lucide-react';
import { Button } from '../../components/Button.tsx';
import { Late } from '../../components/Late.tsx';
import { useFresh } from '../../components/useFresh.ts';
import { usePlaying } from '../../features/transport/usePlaying.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { toggleOrAgain } from '../../state/storyWalk.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import styles from './Foot.module.css';
import { StepsAndSpeed } from './laterParts.ts';

/** Time in the reader's hand. Before the first click there is only that to do. */
export function Foot({ first }: { first: boolean }) {
  return (
    <div className={styles.foot}>
      <PlayWord first={first} />
      <Late>{!first && <StepsAndSpeed />}</Late>
    </div>
  );
}

const icons = {
  play: <Play size={16} fill="currentColor" />,
  off: <Play size={16} fill="currentColor" />,
  pause: <Pause size={16} fill="currentColor" strokeWidth={1} />,
  again: <RotateCcw size={16} />,
};

/** The one black button: *Start*, then *Pause* and *Play* in the same place. `first`: nothing has happened yet. */
function PlayWord({ first }: { first: boolean }) {
  const page = usePage();
  const { transport, calm } = useWords();
  const does = usePlaying();
  const { fresh, guarded } = useFresh(does);
  const label = { play: first ? calm.start : transport.play, off: transport.play, pause: transport.pause, again: calm.again }[does];
  const title = {
    play: first ? calm.startTitle : transport.playTitle(false),
    off: undefined,
    pause: transport.playTitle(true),
    again: transport.again,
  };
  return (
    <Button
      look="strong"
      icon={icons[does]}
      className={styles.play}
      data-fresh={(fresh && !first) || undefined}
      title={title[does]}
      disabledReason={does === 'off' ? transport.atEnd : null}
      // Nothing was here before Start, so no click can be meant for something else.
      onClick={first ? () => page.play() : guarded(() => toggleOrAgain(page))}
    >
      {label}
    </Button>
  );
}
