/** The container that slides in over the page for overlay panels (those whose position is `over`), such as the inspector. */
import { AnimatePresence } from 'framer-motion';
import type { HTMLAttributes, ReactNode } from 'react';
import { type StyleAnimation, useEnterExitAnimation } from '../components/OneShotAnimation.tsx';
import { useWords } from '../state/language.tsx';
import styles from './OverlayPanel.module.css';
import { panelsInDock, DEFAULT_INSPECTOR_WIDTH, type PanelDefinition, useAvailablePanels } from './panel.ts';
import { PanelView } from './PanelView.tsx';
import { SplitHandle } from './SplitHandle.tsx';

const slide = (from: string, to: string): StyleAnimation => ({ styles: { transform: [from, to] }, seconds: 0.24 });
const slides = {
  right: { come: slide('translateX(100%)', 'none'), go: slide('none', 'translateX(100%)') },
  below: { come: slide('translateY(100%)', 'none'), go: slide('none', 'translateY(100%)') },
};

interface OverlayPanelProps {
  /** Where the panel appears: `beside` the other panels of a column, `over` the main area, or as a bottom `sheet`. */
  readonly place: 'beside' | 'over' | 'sheet';
  readonly panels: readonly PanelDefinition[];
  /** A heading that says which cluster the panel belongs to, during a comparison. */
  readonly head?: ReactNode;
}

/** Slides in the first available panel that is configured as an overlay (position `over`). Renders nothing if none is available. */
export function OverlayPanel({ place, panels, head }: OverlayPanelProps) {
  const [panel] = useAvailablePanels(panelsInDock(panels, 'over'));
  const words = useWords();
  return (
    <AnimatePresence>
      {panel !== undefined && (
        <Sliding
          from={place === 'sheet' ? 'below' : 'right'}
          key={`${panel.id} ${place}`}
          className={styles.panel}
          data-place={place}
          data-region={panel.id}
          aria-label={panel.words(words).label}
          tabIndex={-1}
        >
          {place === 'beside' && <SplitHandle of="inspector" usual={DEFAULT_INSPECTOR_WIDTH} />}
          <div className={styles.inner}>
            {head}
            <PanelView panel={panel} />
          </div>
        </Sliding>
      )}
    </AnimatePresence>
  );
}

function Sliding({ from, ...rest }: HTMLAttributes<HTMLElement> & { from: keyof typeof slides }) {
  return <aside ref={useEnterExitAnimation(slides[from].come, slides[from].go)} {...rest} />;
}
