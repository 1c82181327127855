// Recognises a two-finger pinch on an element that also follows a single pointer with `usePointerDrag`.

import { type PointerEvent, useRef } from 'react';
import { distance, type Point } from '../viz/geometry.ts';
import { pointerPositionIn } from './highlights.ts';

/** Receives the fingers' distance relative to the start of the pinch, and the x of their midpoint in the element. */
type PinchListener = (factor: number, x: number) => void;

/**
 * Returns the handlers for a pinch. `onStart` receives the x of the fingers' midpoint when the second one lands. From then until
 * all fingers have lifted, the element's other handlers get no touch input, so a pinch doesn't end as a drag or tap.
 */
export function usePinch(onStart: (x: number) => PinchListener, onFirstFinger?: () => void) {
  const fingers = useRef(new Map<number, Point>()).current;
  const pinch = useRef<{ readonly gap: number; readonly listener: PinchListener } | null>(null);
  const track = (event: PointerEvent) => {
    fingers.set(event.pointerId, pointerPositionIn(event.currentTarget, event));
    const [a, b] = fingers.values();
    return a && b && { gap: Math.max(1, distance(a, b)), x: (a.x + b.x) / 2 };
  };
  const lift = (event: PointerEvent): void => {
    if (fingers.delete(event.pointerId) && pinch.current !== null) event.stopPropagation();
  };
  return {
    onPointerDownCapture(event: PointerEvent): void {
      if (event.pointerType !== 'touch') return;
      // No other finger is on the screen, even if the element missed its lifting.
      if (event.isPrimary) fingers.clear();
      if (fingers.size > 0) event.stopPropagation();
      if (fingers.size === 2) return;
      const pair = track(event);
      pinch.current = pair ? { gap: pair.gap, listener: onStart(pair.x) } : null;
      if (!pair) onFirstFinger?.();
    },
    onPointerMoveCapture(event: PointerEvent): void {
      if (!fingers.has(event.pointerId)) return;
      const pair = track(event);
      if (pinch.current === null) return;
      event.stopPropagation();
      if (pair) pinch.current.listener(pair.gap / pinch.current.gap, pair.x);
    },
    onPointerUpCapture: lift,
    onPointerCancelCapture: lift,
  };
}
