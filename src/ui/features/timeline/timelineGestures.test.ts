import { expect, test } from 'vitest';
import { playheadKeyAction } from './timelineGestures.ts';
import { distanceToSegment } from './hitTest.ts';

test('distanceToSegment measures to the nearest end for a point beyond the segment', () => {
  expect(distanceToSegment(5, 3, 0, 0, 10, 0)).toBe(3);
  expect(distanceToSegment(13, 4, 0, 0, 10, 0)).toBe(5);
  expect(distanceToSegment(1, 1, 1, 1, 1, 1)).toBe(0);
});

test('the playhead handles an arrow key, but not with Alt or an unrelated key', () => {
  const press = (key: string, is: Partial<KeyboardEvent> = {}) =>
    playheadKeyAction({ key, altKey: false, ctrlKey: false, metaKey: false, ...is });
  expect(press('ArrowLeft')).not.toBeNull();
  expect(press('x')).toBeNull();
  expect(press('ArrowLeft', { altKey: true })).toBeNull();
});
