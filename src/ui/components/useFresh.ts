/** Protects a button against clicks that were meant for whatever was in its place a moment earlier. */
import { type MouseEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';

/** Nobody reads and clicks a button within this many ms, so an earlier click was meant for what was there before. */
const READ_MS = 300;

interface Freshness {
  /** True during the short time in which the button ignores pointer clicks. */
  readonly fresh: boolean;
  /**
   * Wraps an action in a click handler that ignores pointer clicks that come too early. Activation by keyboard or screen reader
   * always works.
   */
  guarded(act: () => void): (event: MouseEvent) => void;
}

/**
 * Ignores pointer clicks on a button for 300 ms after it appears, is clicked or changes its `meaning`. A double click then counts
 * once, even if the first click changes what the button does.
 */
export function useFresh(meaning: string): Freshness {
  const since = useRef(0);
  const [ready, setReady] = useState<string | null>(null);
  useLayoutEffect(() => {
    since.current = performance.now();
  }, [meaning]);
  useEffect(() => {
    const timer = setTimeout(() => setReady(meaning), READ_MS);
    return () => clearTimeout(timer);
  }, [meaning]);
  return {
    fresh: ready !== meaning,
    guarded: (act) => (event) => {
      if (event.detail > 0 && performance.now() - since.current < READ_MS) return;
      // Restart the delay right away, because the second click may arrive before the new meaning is rendered.
      since.current = performance.now();
      act();
    },
  };
}
