/** Time under the stage of a lesson, a story or a task. The black button is the text's, so these are plain. */
import { Pause, Play } from 'lucide-react';
import { useRef } from 'react';
import { cursorOf, knownEndOf, positionOf } from '../../../session/facts/timeline/timeline.ts';
import type { StoryMoment } from '../../../trace/storyText.ts';
import { Button, type ButtonProps } from '../../components/Button.tsx';
import { BranchMenu } from '../../features/transport/BranchMenu.tsx';
import { GrainChoice } from '../../features/transport/GrainControl.tsx';
import { SpeedControl } from '../../features/transport/SpeedControl.tsx';
import { StepBackButton, StepOnButton } from '../../features/transport/StepButtons.tsx';
import { stripPx, stripSpan } from '../../features/transport/strip.ts';
import { Strip } from '../../features/transport/Strip.tsx';
import { usePlaying } from '../../features/transport/usePlaying.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { toggleOrAgain } from '../../state/storyWalk.ts';
import { timelineOf } from '../../state/timelineModel.ts';
import { useBox } from '../../state/useBox.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import styles from './ToldTime.module.css';

/** px from one numbered moment to the next, at least. */
const APART = 24;

/** `instead`: what it says and does where there is nothing to play. It stays one button, and keeps the focus. */
function PlayButton({ instead = null }: { instead?: ButtonProps | null }) {
  const page = usePage();
  const { transport: words } = useWords();
  const does = usePlaying();
  const Icon = does === 'pause' ? Pause : Play;
  const props = instead ?? {
    icon: <Icon size={13} fill="currentColor" />,
    disabledReason: does === 'off' ? words.atEnd : null,
    onClick: () => toggleOrAgain(page),
    children: does === 'pause' ? words.pause : words.play,
  };
  return <Button className={styles.play} {...props} />;
}

/** The whole run, in the reader's hand. */
export function RunTime() {
  return (
    <div className={styles.time}>
      <PlayButton />
      <span className={styles.back}>
        <StepBackButton />
      </span>
      <StepOnButton />
      <div className={styles.line}>
        <Strip />
      </div>
      <BranchMenu />
      <SpeedControl inWords more={<GrainChoice />} />
    </div>
  );
}

interface StretchProps {
  readonly instead: ButtonProps | null;
  readonly moments: readonly (StoryMoment & { readonly number: number; readonly label: string })[];
}

/** One stretch to watch. The strip marks where it ends, and the numbered moments in it. */
export function StretchTime({ instead, moments }: StretchProps) {
  const cluster = useCluster();
  const marks = useRef<HTMLDivElement>(null);
  const width = useBox(marks)?.width ?? 0;
  const end = useClusterState(({ story }) => story?.end ?? null);
  const span = useClusterState((state) => stripSpan(timelineOf(cluster), knownEndOf(state), cursorOf(state, state.frame.time)), 'shallow');
  const px = ({ event, time }: StoryMoment): number =>
    stripPx({ left: 0, right: width }, span, positionOf(timelineOf(cluster).axis, { id: event, time }));
  const inOrder = moments.toSorted((a, b) => a.event - b.event);
  return (
    <div className={styles.time}>
      <PlayButton instead={instead} />
      <div className={styles.line}>
        <Strip bare />
        <div ref={marks} className={styles.marks}>
          {end !== null && instead === null && <i className={styles.end} style={{ left: px(end) }} />}
          {inOrder.map(({ number, label, event }, i) => (
            <button
              key={number}
              type="button"
              // By keyboard they are reached in the text.
              tabIndex={-1}
              className={styles.moment}
              style={{ left: Math.min(...inOrder.slice(i).map((later, after) => px(later) - after * APART)) }}
              aria-label={label}
              onClick={() => cluster.seekEvent(event)}
            >
              {number}
            </button>
          ))}
        </div>
      </div>
    </div>
  );
}
