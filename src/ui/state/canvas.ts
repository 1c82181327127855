// Prepares canvases for drawing in page px at the screen's resolution, and reports when they need repainting.

import { pixelRatio } from './layoutStore.ts';
import type { MeasuredSize } from './useElementSize.ts';

/** Resizes and clears a canvas, and returns its context, scaled to page px. Null if the browser provides none. */
export function resizeCanvas(canvas: HTMLCanvasElement | null, { width, height }: MeasuredSize): CanvasRenderingContext2D | null {
  const ctx = canvas?.getContext('2d') ?? null;
  if (ctx === null) return null;
  const ratio = pixelRatio();
  ctx.canvas.width = Math.round(width * ratio);
  ctx.canvas.height = Math.round(height * ratio);
  ctx.scale(ratio, ratio);
  return ctx;
}

/**
 * Calls `repaint` when the colours or the screen's resolution change, and when the browser has lost a canvas's pixels, as after a
 * reset of the graphics driver. `repaint` must read the palette and scale its context again. Returns a function that unsubscribes.
 */
export function onCanvasInvalidated(repaint: () => void): () => void {
  const observer = new MutationObserver(repaint);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-terms'] });
  const stop = new AbortController();
  const { signal } = stop;
  matchMedia('(forced-colors: active)').addEventListener('change', repaint, { signal });
  window.addEventListener('contextrestored', repaint, { signal, capture: true });
  // A media query reports only that its own resolution was entered or left, so each change needs a new query.
  const watchResolution = (): void => {
    const query = matchMedia(`(resolution: ${devicePixelRatio}dppx)`);
    for (const listener of [repaint, watchResolution]) query.addEventListener('change', listener, { signal, once: true });
  };
  watchResolution();
  return () => {
    observer.disconnect();
    stop.abort();
  };
}
