// Fits a slide's text into the presenter's text column.

import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { useElementSize } from '../../state/useElementSize.ts';
import styles from './SlideView.module.css';

/** The range of a slide's base font size, in px of the scaled page. */
const FONT_SIZE = { max: 17, min: 11 } as const;

/**
 * Renders its children in the largest type at which they fit, because a class can't scroll. If they don't fit in the smallest, it
 * leaves out those marked `data-optional`.
 */
export function FittedSlide({ children }: { children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  // Render again, and so fit again, when the box is resized.
  useElementSize(box);
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const shrinkToFit = (): boolean => {
      for (let size: number = FONT_SIZE.max; size >= FONT_SIZE.min; size -= 1) {
        element.style.fontSize = `${size}px`;
        if (element.scrollHeight <= element.clientHeight) return true;
      }
      return false;
    };
    const fit = (): void => {
      element.toggleAttribute('data-crowded', false);
      if (shrinkToFit()) return;
      element.toggleAttribute('data-crowded', true);
      shrinkToFit();
    };
    fit();
    // Children also change by themselves, as when test results arrive.
    const observer = new MutationObserver(fit);
    observer.observe(element, { subtree: true, childList: true, characterData: true });
    return () => observer.disconnect();
  });
  return (
    <div ref={box} className={styles.slide}>
      {children}
    </div>
  );
}
