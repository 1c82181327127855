/** The Radix implementation behind `Slider`. It is a separate file so that it can be loaded lazily. */
import { Slider as Radix } from 'radix-ui';
import { useRef } from 'react';
import { useAllWords } from '../state/language.tsx';
import styles from './Slider.module.css';

export interface SliderProps {
  label: string;
  min: number;
  max: number;
  disabled?: boolean;
  /** Formats a value for screen readers, for example as `20 ms`. */
  format: (value: number) => string;
  /** One value, or the two ends of a range. Each gets a handle. */
  value: number[];
  /** Called during the drag. */
  onValueChange: (values: number[]) => void;
  /** Called once when the handle is released. */
  onValueCommit?: (values: number[]) => void;
}

export function SliderTrack({ label, format, ...slider }: SliderProps) {
  const words = useAllWords().ranges;
  const names = slider.value.length === 1 ? [label] : [words.lowest(label), words.highest(label)];
  // A press moves the handle at once. If the finger then scrolls, the browser cancels the press, and the handle goes back.
  const beforePress = useRef(slider.value);
  return (
    <Radix.Root
      className={styles.root}
      // A vertical swipe scrolls. Radix's own inline style would prevent that.
      style={{ touchAction: 'pan-y' }}
      aria-label={label}
      {...slider}
      onPointerDown={() => (beforePress.current = slider.value)}
      onPointerCancel={() => slider.onValueChange(beforePress.current)}
    >
      <Radix.Track className={styles.track}>
        <Radix.Range className={styles.range} />
      </Radix.Track>
      {slider.value.map((value, i) => (
        <Radix.Thumb key={i} className={styles.thumb} aria-label={names[i]} aria-valuetext={format(value)} />
      ))}
    </Radix.Root>
  );
}
