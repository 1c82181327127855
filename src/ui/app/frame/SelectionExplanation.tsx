// The explanation of the selected item, which takes the place of the text column's text.

import { ArrowLeft } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { ViolationBar } from '../../features/statusLine/CurrentEvent.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useLayoutBreakpoint } from '../../state/layoutStore.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { inspectorPanel as panel } from '../panels.ts';
import { PanelView } from '../PanelView.tsx';
import { SplitHandle } from './SplitHandle.tsx';
import styles from './SelectionExplanation.module.css';

const NetworkSettings = lazyComponent(async () => (await import('../../features/faults/NetworkSettings.tsx')).NetworkSettings);

/** The text column's width in free play, in px. */
const USUAL_WIDTH = 336;

/** Shows the inspector. `back` labels the button that returns to the text. */
export function SelectionExplanation({ back }: { back: string }) {
  const cluster = useCluster();
  const words = useAllWords();
  const isDesktop = useLayoutBreakpoint() === 'desktop';
  const ofLink = useClusterState(({ selection }) => selection?.kind === 'link');
  const selectedEvent = useClusterState(({ selection }) => (selection?.kind === 'event' ? selection.event : null));
  // Keep a violation visible while its event is selected, or else is the current one.
  const broken = useClusterState(({ frame }) => latestViolation(frame)?.event === (selectedEvent ?? frame.eventCount));
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The question's button had the focus and has been removed.
    if (document.activeElement === document.body) answer.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div ref={answer} className={styles.answer} role="group" aria-label={panel.words(words).label} data-region={panel.id} tabIndex={-1}>
      <Button
        look="quiet"
        className={styles.back}
        icon={<ArrowLeft size={15} aria-hidden />}
        aria-label={words.yourTurn.back(back)}
        aria-keyshortcuts="Escape"
        onClick={() => cluster.select(null)}
      >
        <span className="clip">{back}</span>
      </Button>
      {broken && (
        <div className={styles.broken}>
          <ViolationBar hasButtons={selectedEvent === null} />
        </div>
      )}
      <div className={styles.scroll}>
        <PanelView panel={panel} />
        {ofLink && (
          <div className={styles.dials}>
            <LazyBoundary>
              <NetworkSettings />
            </LazyBoundary>
          </div>
        )}
      </div>
      {isDesktop && <SplitHandle of="inspector" usual={USUAL_WIDTH} />}
    </div>
  );
}
