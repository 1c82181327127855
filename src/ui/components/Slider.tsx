/** Sliders for a value or a range, and for the playback position. */
import type { ComponentProps, KeyboardEvent, PointerEvent } from 'react';
import { usePage } from '../state/PageProvider.tsx';
import { pointerPositionIn } from '../state/highlights.ts';
import { usePointerDrag } from '../state/pointerDrag.ts';
import { stepBack, stepForward } from '../state/stepping.ts';
import { LazyBoundary, lazyComponent } from './lazyComponent.tsx';
import styles from './Slider.module.css';
import type { SliderProps } from './SliderTrack.tsx';

// Every value slider is inside a popover, so the slider library can be loaded after the page.
const LazyTrack = lazyComponent(async () => (await import('./SliderTrack.tsx')).SliderTrack);

export function Slider(props: SliderProps) {
  return (
    <LazyBoundary fallback={<div className={styles.root} />}>
      <LazyTrack {...props} />
    </LazyBoundary>
  );
}

/**
 * Wraps a drawing of the run's time axis so that it works as a slider: dragging scrubs, and the arrow keys step. `onScrub`
 * receives the pointer's distance from the left edge in px. The caller must keep the `aria-value*` attributes up to date.
 */
export function PlayheadSlider({ onScrub, ...rest }: ComponentProps<'div'> & { onScrub: (px: number) => void }) {
  const page = usePage();
  const scrub = (event: PointerEvent): void => onScrub(pointerPositionIn(event.currentTarget, event).x);
  const drag = usePointerDrag(scrub, scrub);
  const onKey = (event: KeyboardEvent): void => {
    if (event.shiftKey || event.altKey || event.metaKey) return;
    // The timeline would replace this slider, which has the focus.
    if (event.key === 'ArrowLeft' || event.key === 'ArrowDown') stepBack(page, { opensTimeline: false });
    else if (event.key === 'ArrowRight' || event.key === 'ArrowUp') stepForward(page);
    else if (event.key === 'Home') page.seekStart();
    else if (event.key === 'End') page.seekEnd();
    else return;
    event.preventDefault();
  };
  return <div {...rest} role="slider" tabIndex={0} aria-valuemin={0} aria-valuemax={0} aria-valuenow={0} {...drag} onKeyDown={onKey} />;
}
