/** A hook that measures a DOM element with a ResizeObserver. */
import { useLayoutEffect, useState, type RefObject } from 'react';

export interface MeasuredSize {
  readonly width: number;
  readonly height: number;
}

/**
 * Returns the element's client size in px, and re-renders when it changes. Null until the first measurement.
 * If the contents' height follows from this width, their scrolling ancestor needs `scrollbar-gutter: stable`. Otherwise its scrollbar
 * can appear and disappear in every frame.
 */
export function useElementSize(ref: RefObject<HTMLElement | null>): MeasuredSize | null {
  const [box, setBox] = useState<MeasuredSize | null>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = element;
      // An element that is hidden keeps its last size.
      if (width === 0 && height === 0) return;
      setBox((before) => (before?.width === width && before.height === height ? before : { width, height }));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return box;
}
