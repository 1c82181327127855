// Keeps the screen on. A class can discuss one slide for longer than a laptop waits before it turns the projector off.

import { useEffect } from 'react';

/** Holds a screen wake lock while the component is mounted and the page is visible, if the browser grants one. */
export function useWakeLock(): void {
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    const acquire = async (): Promise<void> => {
      try {
        const lock = await navigator.wakeLock.request('screen');
        if (signal.aborted) await lock.release();
        else signal.addEventListener('abort', () => void lock.release());
      } catch {
        // The API is missing on plain HTTP. It refuses a hidden page, and may refuse on a low battery.
      }
    };
    void acquire();
    // Hiding the page releases its lock.
    document.addEventListener('visibilitychange', () => void acquire(), { signal });
    return () => stop.abort();
  }, []);
}
