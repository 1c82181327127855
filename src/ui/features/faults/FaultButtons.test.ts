import { expect, test } from 'vitest';
import { sliderMax } from './FaultButtons.tsx';

test('the slider’s maximum grows to fit the value', () => {
  expect(sliderMax(40, 200)).toBe(200);
  expect(sliderMax(1500, 200)).toBe(1600);
});
