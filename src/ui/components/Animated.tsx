/**
 * What fades and slides. The browser plays it, through the small `animate` of framer-motion: its motion components would cost 25 kB
 * more. The stage has none of this, since it follows virtual time.
 */
import { usePresence } from 'framer-motion';
import { animate } from 'framer-motion/dom/mini';
import { type HTMLAttributes, type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { useReducedMotion } from '../state/roomStore.ts';

export interface StyleChange {
  /** Each property from … to. */
  readonly styles: Partial<Record<'opacity' | 'transform' | 'clipPath', [string, string]>>;
  readonly seconds: number;
  readonly linear?: true;
}

const EASE_OUT = [0.2, 0.7, 0.2, 1] as const;

/** Plays a change on the element that gets the ref, and each later one as it is given: so a change has to be a constant. */
function useStyleChange<E extends HTMLElement>(change: StyleChange, onDone: () => void): RefObject<E | null> {
  const element = useRef<E>(null);
  const still = useReducedMotion();
  const done = useEffectEvent(onDone);
  useLayoutEffect(() => {
    if (element.current === null) return;
    let wanted = true;
    const playing = animate(element.current, structuredClone(change.styles), {
      duration: still ? 0 : change.seconds,
      ease: change.linear === true ? 'linear' : EASE_OUT,
    });
    void playing.finished.then(() => wanted && done());
    return () => {
      wanted = false;
    };
  }, [change, still]);
  return element;
}

/** A decoration that plays once, and then asks to be taken away. */
export function Animated({ change, onDone, ...rest }: HTMLAttributes<HTMLElement> & { change: StyleChange; onDone: () => void }) {
  return <div ref={useStyleChange<HTMLDivElement>(change, onDone)} aria-hidden {...rest} />;
}

/** For a child of `AnimatePresence`, which keeps it until it has gone. */
export function useComeAndGo<E extends HTMLElement>(come: StyleChange, go: StyleChange): RefObject<E | null> {
  const [present, remove] = usePresence();
  return useStyleChange<E>(present ? come : go, () => remove?.());
}
