/** Provides a slider with two thumbs, for choosing a range. */
import { useWords } from '../state/language.tsx';
import { type CommonSliderProps, LazySliderTrack, type SliderRange } from './Slider.tsx';

/** Renders a slider with two handles, for the minimum and maximum of a range. */
export function RangeSlider({
  value,
  onChange,
  onCommit,
  ...rest
}: CommonSliderProps & {
  value: SliderRange;
  onChange: (value: SliderRange) => void;
  onCommit?: (value: SliderRange) => void;
}) {
  const words = useWords().forms;
  return (
    <LazySliderTrack
      {...rest}
      thumbs={[words.lowest(rest.label), words.highest(rest.label)]}
      values={[...value]}
      onChange={([low = value[0], high = value[1]]) => onChange([low, high])}
      onCommit={([low = value[0], high = value[1]]) => onCommit?.([low, high])}
    />
  );
}
