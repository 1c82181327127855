// The rules for dragging that the stage, the timelines and the dividers share.

import { type PointerEvent, useRef } from 'react';

/** Returns how far a press must move to be a drag rather than a click, in px. A finger or pen slips more than a mouse. */
export function dragThreshold({ pointerType }: { readonly pointerType: string }): number {
  return pointerType === 'mouse' ? 5 : 12;
}

type PointerHandler = (event: PointerEvent<HTMLElement>) => void;

/** Returns the handlers for an element that follows the first pointer pressed on it, and ignores a second finger or a palm. */
export function usePointerDrag(
  onMove: PointerHandler,
  onPress?: PointerHandler,
): Record<'onPointerDown' | 'onPointerMove', PointerHandler> {
  const held = useRef(-1);
  return {
    onPointerDown(event) {
      if (event.button !== 0) return;
      // A finger is captured from the start, and may have the same ID as the last one.
      if (event.pointerId !== held.current && event.currentTarget.hasPointerCapture(held.current)) return;
      held.current = event.pointerId;
      event.currentTarget.setPointerCapture(event.pointerId);
      onPress?.(event);
    },
    onPointerMove(event) {
      if (event.pointerId === held.current && event.currentTarget.hasPointerCapture(held.current)) onMove(event);
    },
  };
}
