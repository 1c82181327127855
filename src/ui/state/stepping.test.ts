import { expect, test } from 'vitest';
import { nextPlaybackSpeed } from './stepping.ts';

test('nextPlaybackSpeed moves to the adjacent speed and stops at the limits', () => {
  expect(nextPlaybackSpeed(1, 1)).toBe(2);
  expect(nextPlaybackSpeed(1 / 20, -1)).toBe(1 / 50);
  expect(nextPlaybackSpeed(0.07, 1)).toBe(1 / 10);
  expect(nextPlaybackSpeed(100, 1)).toBe(100);
  expect(nextPlaybackSpeed(1 / 1000, -1)).toBe(1 / 1000);
  expect(nextPlaybackSpeed(Infinity, -1)).toBe(100);
});
