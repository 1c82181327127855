// Turns the wheel events of a mouse or trackpad into zooming and panning, in the same way on every timeline.

import { type RefObject, useEffect, useEffectEvent } from 'react';

/** Scrolling by this many px doubles or halves the scale. */
const DOUBLING_PX = 500;
/** Browsers report a pinch on a trackpad as scrolling with Ctrl, by this many px times the logarithm of its factor. */
const PINCH_PX = 100;
/** A notch of a mouse wheel with Ctrl is reported like a very large pinch, so one event counts for at most this many px. */
const MAX_PINCH_STEP_PX = 40;

/** Returns by how many px the event scrolls sideways, or null if it zooms. Firefox reports px only while `deltaMode` isn't read. */
export function wheelPanPx({ deltaX, deltaY, shiftKey }: WheelEvent): number | null {
  if (Math.abs(deltaX) > Math.abs(deltaY)) return deltaX;
  return shiftKey ? deltaY : null;
}

/** Returns the factor by which the event zooms in. */
export function wheelZoomFactor({ deltaY, ctrlKey }: WheelEvent): number {
  if (!ctrlKey) return 2 ** (-deltaY / DOUBLING_PX);
  return Math.exp(-Math.max(-MAX_PINCH_STEP_PX, Math.min(MAX_PINCH_STEP_PX, deltaY)) / PINCH_PX);
}

/** Handles an element's wheel events. React's `onWheel` is passive, so with it the browser would also zoom the page or go back. */
export function useWheel(ref: RefObject<HTMLElement | null>, onWheel: (event: WheelEvent, element: HTMLElement) => void): void {
  const handle = useEffectEvent(onWheel);
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const listener = (event: WheelEvent): void => {
      event.preventDefault();
      handle(event, element);
    };
    element.addEventListener('wheel', listener, { passive: false });
    return () => element.removeEventListener('wheel', listener);
  }, [ref]);
}
