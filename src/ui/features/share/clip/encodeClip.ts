// Draws every frame of a clip, and passes it to the format's encoder, which is loaded only now.

import type { Theme } from '../picture/OffscreenImageContent.tsx';
import { CLIP_FORMATS, type ClipFormat } from './clipFormats.ts';
import { clipFramePositions, type ClipPlan } from './clipPlan.ts';
import type { ClipRenderer } from './ClipRenderer.tsx';
import { assertCanvasReadable } from '../../../viz/canvasPixels.ts';

interface ClipJob {
  readonly plan: ClipPlan;
  readonly theme: Theme;
  readonly format: ClipFormat;
  readonly signal: AbortSignal;
  /** Receives the whole percentage of frames that are done. */
  readonly onProgress: (percent: number) => void;
}

/** Resolves to the clip's file. Rejects if `signal` is aborted. */
export async function encodeClip(renderer: ClipRenderer, { plan, theme, format, signal, onProgress }: ClipJob): Promise<Blob> {
  if (format === 'gif') assertCanvasReadable();
  const { width, height, framesPerSecond } = CLIP_FORMATS[format];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error(`there is no room for ${width} × ${height} px`);
  const encoder =
    format === 'gif'
      ? (await import('./gifEncoder.ts')).createGifEncoder(() => context.getImageData(0, 0, width, height))
      : await (await import('./videoEncoder.ts')).createVideoEncoder(canvas, format);
  const positions = clipFramePositions(plan, framesPerSecond);
  try {
    for (const [i, position] of positions.entries()) {
      await renderer.draw(context, { position, lastEvent: plan.lastEvent, speed: plan.speed, theme }, signal);
      await encoder.addFrame();
      onProgress(Math.floor((100 * (i + 1)) / positions.length));
    }
  } catch (error) {
    await encoder.cancel?.();
    throw error;
  }
  const file = await encoder.finish();
  signal.throwIfAborted();
  return file;
}
