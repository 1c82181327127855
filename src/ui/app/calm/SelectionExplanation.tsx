// The explanation of the selected item, which replaces the text column of the default, simplified layout.

import { ArrowLeft } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { ViolationBar } from '../../features/statusLine/CurrentEvent.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { violationAtPlayhead } from '../../state/statusLineStore.ts';
import type { PanelDefinition } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './Questions.module.css';

const NetworkSettings = lazyComponent(async () => (await import('../../features/faults/NetworkSettings.tsx')).NetworkSettings);

/**
 * Shows `panel`, the details of the selected item, in place of the text beside the cluster diagram. `back` labels the button that
 * returns to that text.
 */
export function SelectionExplanation({ panel, back }: { panel: PanelDefinition; back: string }) {
  const cluster = useCluster();
  const words = useAllWords();
  const ofLink = useClusterState(({ selection }) => selection?.kind === 'link');
  // Keep the violation visible, unless the user has selected an event.
  const broken = useClusterState((state) => violationAtPlayhead(state) !== null && state.selection?.kind !== 'event');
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
          <ViolationBar />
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
    </div>
  );
}
