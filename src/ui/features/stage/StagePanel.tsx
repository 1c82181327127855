import { useRef, type PointerEvent, type ReactNode } from 'react';
import { Caption } from './Caption.tsx';
import { Stage } from './Stage.tsx';
import styles from './Stage.module.css';
import { Toolbar } from './Toolbar.tsx';
import { useAreaSize } from './useAreaSize.ts';
import { usePageState } from '../../state/usePageState.ts';

/** The cluster: its headline and what that asks for, the ring with every message on its way, and the tools, unless they are `away`. */
export function StagePanel({
  underCaption,
  toolbarExtras,
  away = false,
}: {
  underCaption?: ReactNode;
  toolbarExtras?: ReactNode;
  away?: boolean;
}) {
  const slicing = usePageState((state) => state.tool === 'slice');
  // A stroke from top to bottom begins on the headline. The stage takes the pointer over from there.
  const handOver = (event: PointerEvent<HTMLElement>) => {
    if (!(slicing || event.altKey) || (event.target as Element).closest('button') !== null) return;
    event.preventDefault();
    const stage = event.currentTarget.parentElement?.querySelector('svg[data-tool]');
    stage?.dispatchEvent(new window.PointerEvent('pointerdown', event.nativeEvent));
  };
  return (
    <div className={styles.panel}>
      <div data-slices={slicing || undefined} onPointerDown={handOver}>
        <Caption />
        {underCaption}
      </div>
      <StageField />
      {!away && <Toolbar extras={toolbarExtras} />}
    </div>
  );
}

/** The ring in as much room as there is. */
export function StageField() {
  const field = useRef<HTMLDivElement>(null);
  const size = useAreaSize(field);
  return (
    <div ref={field} className={styles.field}>
      {size !== null && <Stage widthPx={size.width} heightPx={size.height} />}
    </div>
  );
}
