// The panel that combines the cluster diagram (the stage) with its status headline and its toolbar.

import { MousePointer2, SquareTerminal } from 'lucide-react';
import { type PointerEvent, type ReactNode, type RefObject, useLayoutEffect, useRef } from 'react';
import type { StagePointerTool } from '../../../session/contract/pageState.ts';
import { animationFrameLoop, oncePerFrame } from '../../../session/page/animationFrameLoop.ts';
import { Button } from '../../components/Button.tsx';
import { useWords } from '../../state/language.tsx';
import { usePage, usePageState } from '../../state/PageProvider.tsx';
import { showTab } from '../../state/uiStore.ts';
import { StageHeadline, useElementSize } from './StageHeadline.tsx';
import { Stage } from './Stage.tsx';
import styles from './StagePanel.module.css';
import stageStyles from './Stage.module.css';

/**
 * Keeps a row from overflowing. Sets its `data-tight` attribute to the lowest level from 0 to `maxLevel` at which the content
 * fits; the style sheet decides what each level hides. The fit is measured, so it works with any font and language.
 */
function useCompactToFit(maxLevel: number): RefObject<HTMLDivElement | null> {
  const row = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    const fit = (): void => {
      for (let tight = 0; tight <= maxLevel; tight += 1) {
        element.dataset['tight'] = String(tight);
        if (element.scrollWidth <= element.clientWidth) return;
      }
    };
    fit();
    const soon = oncePerFrame<null>(animationFrameLoop, 'dom', fit);
    const observer = new ResizeObserver(() => soon(null));
    observer.observe(element);
    for (const part of element.querySelectorAll('button')) observer.observe(part);
    return () => {
      observer.disconnect();
      soon.cancel();
    };
  }, [maxLevel]);
  return row;
}

/** Draws the icon of the tool that cuts links: a line across a link. */
function SliceIcon() {
  return (
    <svg width={15} height={15} viewBox="0 0 15 15" fill="none" stroke="currentColor" strokeWidth={1.5} aria-hidden>
      <path d="M2.5 12.5L12.5 2.5M2 3l3.2 3.2M9.8 8.8L13 12" strokeLinecap="round" />
    </svg>
  );
}

const tools: readonly { tool: StagePointerTool; icon: ReactNode }[] = [
  { tool: 'select', icon: <MousePointer2 size={15} aria-hidden /> },
  { tool: 'slice', icon: <SliceIcon /> },
  { tool: 'client', icon: <SquareTerminal size={15} aria-hidden /> },
];

/** The highest level of compaction. A label's `data-yields` attribute gives the level at which it is hidden. */
const MAX_COMPACTION_LEVEL = 6;

/** Renders the buttons that choose the pointer tool, followed by the layout's extra controls. */
function Toolbar({ extras }: { extras: ReactNode }) {
  const page = usePage();
  const words = useWords().stage;
  const tool = usePageState((state) => state.tool);
  const choose = (next: StagePointerTool) => {
    page.setTool(next);
    // On a phone, the client bar is in the Logs tab.
    if (next === 'client') showTab('phone', 'logs');
  };
  const row = useCompactToFit(MAX_COMPACTION_LEVEL);
  return (
    <div ref={row} className={styles.bar} role="toolbar" aria-label={words.toolbar}>
      {tools.map(({ tool: each, icon }) => (
        <Button
          key={each}
          look="quiet"
          icon={icon}
          className={styles.tool}
          title={words.tools[each].title}
          aria-label={words.tools[each].name}
          aria-pressed={tool === each}
          onClick={() => choose(each)}
        >
          <span data-yields={each === 'select' ? 4 : 1}>{words.tools[each].name}</span>
        </Button>
      ))}
      {extras}
    </div>
  );
}

/**
 * Renders the cluster diagram with its headline and toolbar. `underCaption` is shown below the headline, and `hideToolbar` omits
 * the toolbar.
 */
export function StagePanel({
  underCaption,
  toolbarExtras,
  hideToolbar = false,
}: {
  underCaption?: ReactNode;
  toolbarExtras?: ReactNode;
  hideToolbar?: boolean;
}) {
  const slicing = usePageState((state) => state.tool === 'slice');
  // A cut line drawn from top to bottom may start on the headline, so forward the press to the stage.
  const forwardToStage = (event: PointerEvent<HTMLElement>) => {
    if (!(slicing || event.altKey) || (event.target as Element).closest('button') !== null) return;
    event.preventDefault();
    const stage = event.currentTarget.parentElement?.querySelector('svg[data-tool]');
    stage?.dispatchEvent(new window.PointerEvent('pointerdown', event.nativeEvent));
  };
  return (
    <div className={stageStyles.panel}>
      <div data-slices={slicing || undefined} onPointerDown={forwardToStage}>
        <StageHeadline />
        {underCaption}
      </div>
      <AutoSizedStage />
      {!hideToolbar && <Toolbar extras={toolbarExtras} />}
    </div>
  );
}

/** Renders the cluster diagram at the size of the available space. */
export function AutoSizedStage() {
  const field = useRef<HTMLDivElement>(null);
  const size = useElementSize(field);
  return (
    <div ref={field} className={stageStyles.field}>
      {size !== null && <Stage widthPx={size.width} heightPx={size.height} />}
    </div>
  );
}
