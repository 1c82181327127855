/** The Radix implementation behind `Slider` and `RangeSlider`. It is a separate file so that it can be loaded lazily. */
import { Slider as Radix } from 'radix-ui';
import styles from './Slider.module.css';

export interface SliderTrackProps {
  label: string;
  min: number;
  max: number;
  step?: number;
  disabled?: boolean;
  /** Formats a value for screen readers, for example as `20 ms`. */
  format?: (value: number) => string;
  /** The accessible name of each handle, in order. */
  thumbs: readonly string[];
  values: number[];
  onChange: (values: number[]) => void;
  onCommit: (values: number[]) => void;
}

/** Renders a slider's track and handles. Slider.tsx loads this component when the first slider is shown. */
export function SliderTrack({ label, thumbs, values, min, max, step, disabled = false, format, onChange, onCommit }: SliderTrackProps) {
  return (
    <Radix.Root
      className={styles.root}
      aria-label={label}
      value={values}
      min={min}
      max={max}
      step={step ?? 1}
      disabled={disabled}
      minStepsBetweenThumbs={0}
      onValueChange={onChange}
      onValueCommit={onCommit}
    >
      <Radix.Track className={styles.track}>
        <Radix.Range className={styles.range} />
      </Radix.Track>
      {thumbs.map((name, i) => (
        <Radix.Thumb key={name} className={styles.thumb} aria-label={name} aria-valuetext={format?.(values[i] ?? min)} />
      ))}
    </Radix.Root>
  );
}
