import type { ComponentProps, KeyboardEvent, PointerEvent } from 'react';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { pointIn } from '../state/pointing.ts';
import { stepBack, stepOn } from '../state/stepping.ts';
import { Late, lazyPart } from './lazyPart.tsx';
import styles from './Slider.module.css';
import type { TrackProps } from './SliderTrack.tsx';

// Every slider is in a popover, so the library behind it can come later than the page.
const LazyTrack = lazyPart(async () => (await import('./SliderTrack.tsx')).SliderTrack);

type Common = Omit<TrackProps, 'thumbs' | 'values' | 'onChange' | 'onCommit'>;

function Track(props: TrackProps) {
  return (
    <Late fallback={<div className={styles.root} />}>
      <LazyTrack {...props} />
    </Late>
  );
}

/** One value. `onCommit` comes once, when the handle is let go. */
export function Slider({
  value,
  onChange,
  onCommit,
  ...rest
}: Common & {
  value: number;
  onChange: (value: number) => void;
  onCommit?: (value: number) => void;
}) {
  return (
    <Track
      {...rest}
      thumbs={[rest.label]}
      values={[value]}
      onChange={([next = value]) => onChange(next)}
      onCommit={([next = value]) => onCommit?.(next)}
    />
  );
}

export type SliderRange = readonly [low: number, high: number];

/** A low and a high value. */
export function RangeSlider({
  value,
  onChange,
  onCommit,
  ...rest
}: Common & {
  value: SliderRange;
  onChange: (value: SliderRange) => void;
  onCommit?: (value: SliderRange) => void;
}) {
  const words = useWords().forms;
  return (
    <Track
      {...rest}
      thumbs={[words.lowest(rest.label), words.highest(rest.label)]}
      values={[...value]}
      onChange={([low = value[0], high = value[1]]) => onChange([low, high])}
      onCommit={([low = value[0], high = value[1]]) => onCommit?.([low, high])}
    />
  );
}

/** A picture of time that is dragged and stepped through. Whoever draws it keeps its values; `onScrub` hears px from its left end. */
export function PlayheadSlider({ onScrub, ...rest }: ComponentProps<'div'> & { onScrub: (px: number) => void }) {
  const page = usePage();
  const scrub = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) onScrub(pointIn(event.currentTarget, event).x);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'ArrowLeft' || event.key === 'ArrowDown') stepBack(page);
    else if (event.key === 'ArrowRight' || event.key === 'ArrowUp') stepOn(page);
    else if (event.key === 'Home') page.seekStart();
    else if (event.key === 'End') page.seekEnd();
    else return;
    event.preventDefault();
  };
  return (
    <div
      {...rest}
      role="slider"
      tabIndex={0}
      aria-valuemin={0}
      aria-valuemax={0}
      aria-valuenow={0}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        scrub(event);
      }}
      onPointerMove={scrub}
      onKeyDown={onKey}
    />
  );
}
