/** Tests how a mouse wheel with a modifier key is read. `e2e/controls/scrolling.spec.ts` covers a trackpad. */
import { expect, it } from 'vitest';
import { wheelPanPx, wheelZoomFactor } from './wheel.ts';

const wheel = (fields: Partial<WheelEvent>) => ({ deltaX: 0, deltaY: 0, ...fields }) as WheelEvent;

it('pans with Shift, whichever axis the browser reports', () => {
  expect(wheelPanPx(wheel({ deltaY: 120, shiftKey: true }))).toBe(120);
  expect(wheelPanPx(wheel({ deltaX: 120, shiftKey: true }))).toBe(120);
  expect(wheelPanPx(wheel({ deltaY: 120 }))).toBeNull();
});

it('zooms by a factor of about 1.5 for a notch with Ctrl, in both directions', () => {
  expect(wheelZoomFactor(wheel({ deltaY: -120, ctrlKey: true }))).toBeCloseTo(1.5, 1);
  expect(wheelZoomFactor(wheel({ deltaY: 120, ctrlKey: true }))).toBeCloseTo(1 / 1.5, 1);
});
