/** The draggable divider that resizes the text column, the stage or the open time bar. */
import type { KeyboardEvent } from 'react';
import { pointerPositionIn } from '../../state/highlights.ts';
import { usePointerDrag } from '../../state/pointerDrag.ts';
import { panelSizeLimits, setPanelSize, useLayoutState, type ResizablePanel } from '../../state/layoutStore.ts';
import { useWords } from '../../state/language.tsx';
import styles from './SplitHandle.module.css';

interface HandleKind {
  readonly across: 'x' | 'y';
  /** True if the resized panel is to the left of the handle or above it. */
  readonly before: boolean;
  /** The change in size for one press of an arrow key. */
  readonly step: number;
  /** The factor that turns a size into the whole number that screen readers announce. */
  readonly ariaScale: number;
}

const kinds: Record<ResizablePanel, HandleKind> = {
  stageShare: { across: 'x', before: true, step: 0.02, ariaScale: 100 },
  inspector: { across: 'x', before: true, step: 16, ariaScale: 1 },
  timeline: { across: 'y', before: false, step: 16, ariaScale: 1 },
};

/**
 * Renders a divider between two panels of its parent element. Dragging or the arrow keys resize the panel named by the `of` prop;
 * a double click restores its default size.
 */
export function SplitHandle({ of, usual }: { of: ResizablePanel; usual: number }) {
  const words = useWords().app.split[of];
  const size = useLayoutState((state) => state[of]) ?? usual;
  const { across, before, step, ariaScale } = kinds[of];
  const drag = usePointerDrag((event) => {
    const around = event.currentTarget.parentElement;
    if (around === null) return;
    const all = across === 'x' ? around.clientWidth : around.clientHeight;
    const at = pointerPositionIn(around, event)[across];
    const px = before ? at : all - at;
    setPanelSize(of, of === 'stageShare' ? px / all : px);
  });
  const onKeyDown = (event: KeyboardEvent) => {
    const [less, more] = across === 'x' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
    if (event.key !== less && event.key !== more) return;
    event.preventDefault();
    setPanelSize(of, size + ((event.key === more) === before ? step : -step));
  };
  const [min, max] = panelSizeLimits[of];
  return (
    <div
      className={styles.handle}
      data-across={across}
      role="separator"
      tabIndex={0}
      aria-orientation={across === 'x' ? 'vertical' : 'horizontal'}
      aria-label={words.label}
      aria-valuenow={Math.round(ariaScale * size)}
      aria-valuemin={Math.round(ariaScale * min)}
      aria-valuemax={Math.round(ariaScale * max)}
      title={words.title}
      {...drag}
      onDoubleClick={() => setPanelSize(of, null)}
      onKeyDown={onKeyDown}
    />
  );
}
