/**
 * Fade and slide animations for DOM elements. They use the small `animate` function of framer-motion, because its motion
 * components would add 25 kB to the bundle. The cluster diagram doesn't use them, since its movement follows virtual time.
 */
import { usePresence } from 'framer-motion';
import { animate } from 'framer-motion/dom/mini';
import { type HTMLAttributes, type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { useReducedMotion } from '../state/layoutStore.ts';

/** An animation of CSS properties from one value to another. Eases out unless `linear` is set. */
export interface StyleAnimation {
  /** The start and end value of each animated property. */
  readonly styles: Partial<Record<'opacity' | 'transform' | 'clipPath', [string, string]>>;
  readonly seconds: number;
  readonly linear?: true;
}

const EASE_OUT = [0.2, 0.7, 0.2, 1] as const;

/**
 * Plays an animation on the element that gets the returned ref. It plays again whenever `change` is a different object, so pass a
 * constant.
 */
function useStyleAnimation<E extends HTMLElement>(change: StyleAnimation, onDone: () => void): RefObject<E | null> {
  const element = useRef<E>(null);
  const reducedMotion = useReducedMotion();
  const done = useEffectEvent(onDone);
  useLayoutEffect(() => {
    if (element.current === null) return;
    let isCurrent = true;
    const playing = animate(element.current, structuredClone(change.styles), {
      duration: reducedMotion ? 0 : change.seconds,
      ease: change.linear === true ? 'linear' : EASE_OUT,
    });
    void playing.finished.then(() => isCurrent && done());
    return () => {
      isCurrent = false;
    };
  }, [change, reducedMotion]);
  return element;
}

/** Renders a decorative element that plays one animation and then calls `onDone`, so that its parent can remove it. */
export function OneShotAnimation({
  change,
  onDone,
  ...rest
}: HTMLAttributes<HTMLElement> & { change: StyleAnimation; onDone: () => void }) {
  return <div ref={useStyleAnimation<HTMLDivElement>(change, onDone)} aria-hidden {...rest} />;
}

/**
 * Returns a ref whose element plays `enter` when it is mounted and `exit` when it is removed. Use it in a child of
 * `AnimatePresence`, which keeps the child mounted until the exit animation has finished.
 */
export function useEnterExitAnimation<E extends HTMLElement>(enter: StyleAnimation, exit: StyleAnimation): RefObject<E | null> {
  const [present, remove] = usePresence();
  return useStyleAnimation<E>(present ? enter : exit, () => remove?.());
}
