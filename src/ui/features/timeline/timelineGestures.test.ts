import { expect, test, vi } from 'vitest';
import type { PageController } from '../../../session/contract/page.ts';
import { playheadKeyAction } from './timelineGestures.ts';
import { distanceToSegment } from './hitTest.ts';

test('distanceToSegment measures to the nearest end for a point beyond the segment', () => {
  expect(distanceToSegment(5, 3, 0, 0, 10, 0)).toBe(3);
  expect(distanceToSegment(13, 4, 0, 0, 10, 0)).toBe(5);
  expect(distanceToSegment(1, 1, 1, 1, 1, 1)).toBe(0);
});

const press = (key: string, is: Partial<KeyboardEvent> = {}) =>
  playheadKeyAction({ key, altKey: false, ctrlKey: false, metaKey: false, ...is });

test.each([
  ['ArrowLeft', 'stepBackTo'],
  ['ArrowDown', 'stepBackTo'],
  ['ArrowRight', 'stepTo'],
  ['ArrowUp', 'stepTo'],
  ['Home', 'seekStart'],
  ['End', 'seekEnd'],
  [' ', 'toggle'],
])('the key %j on the playhead calls %s', (key, method) => {
  const action = vi.fn<() => void>();
  const first = { store: { getState: () => ({ story: null, frame: { eventCount: 0 } }) } };
  press(key)?.({ first, [method]: action } as unknown as PageController);
  expect(action).toHaveBeenCalledOnce();
});

test('the playhead ignores an unrelated key, and an arrow key with Alt, Ctrl or Meta', () => {
  expect(press('x')).toBeNull();
  for (const modifier of ['altKey', 'ctrlKey', 'metaKey']) expect(press('ArrowLeft', { [modifier]: true })).toBeNull();
});
