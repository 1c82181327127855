import { expect, it } from 'vitest';
import { shouldUseMessageCanvas } from './canvasThreshold.ts';

/** How often the stage switches between SVG and canvas while time plays through these counts. */
function switches(counts: readonly number[]): number {
  let crowd = false;
  return counts.filter((count) => crowd !== (crowd = shouldUseMessageCanvas(count, true, crowd))).length;
}

it('keeps the messages of five nodes in SVG, and draws 200 on the canvas while time plays', () => {
  for (const wasCrowd of [false, true]) {
    expect(shouldUseMessageCanvas(8, true, wasCrowd)).toBe(false);
    expect(shouldUseMessageCanvas(200, true, wasCrowd)).toBe(true);
  }
});

it('switches at most once while a heartbeat of nine nodes comes and goes, around any count', () => {
  for (let low = 0; low < 60; low += 1) expect(switches([low, low + 8, low, low + 8, low, low + 8, low])).toBeLessThanOrEqual(1);
});

it('goes back to SVG on pause, unless there are too many for that', () => {
  expect(shouldUseMessageCanvas(200, false, true)).toBe(false);
  expect(shouldUseMessageCanvas(1000, false, false)).toBe(true);
});
