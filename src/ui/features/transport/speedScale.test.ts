import { expect, test } from 'vitest';
import { presets, SLIDER_MAX, SLIDER_MIN, sliderOf, speedAt } from './Transport.tsx';

test('the slider goes from the slowest to the fastest and has a last notch of its own', () => {
  expect(speedAt(SLIDER_MIN)).toBe(1 / 1000);
  expect(speedAt(SLIDER_MAX)).toBe(Infinity);
  expect(speedAt(sliderOf(100))).toBe(100);
  expect(sliderOf(Infinity)).toBe(SLIDER_MAX);
  // Every preset is a place of the slider, so choosing one doesn't move when touched.
  for (const speed of presets) expect(speedAt(sliderOf(speed))).toBeCloseTo(speed, 9);
});

test('each step of the slider is faster than the one before', () => {
  for (let at = SLIDER_MIN + 1; at <= SLIDER_MAX; at += 1) expect(speedAt(at)).toBeGreaterThanOrEqual(speedAt(at - 1));
});
