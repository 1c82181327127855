import { type MouseEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';

/** Nobody has read a button and clicked it within this many ms: the click was meant for what was there before. */
const READ_MS = 300;

interface Freshness {
  /** Not ready for a pointer yet. */
  readonly fresh: boolean;
  /** `act`, but for a pointer that came too early. Keys and screen readers are never too early. */
  guarded(act: () => void): (event: MouseEvent) => void;
}

/** For a button that appears under the pointer, or means something else than a moment ago: a double click counts once. */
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
      // Its new meaning may come later than the second click.
      since.current = performance.now();
      act();
    },
  };
}
